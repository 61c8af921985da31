package autoscale

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// model follows the decisions at once. Its replicas serve when the test says so.
type model struct {
	Policy
	Observation
	memory History
	last   Decision
}

func newModel(replicas int) *model {
	return &model{
		Min: 1, Max: 1000, Target: 24, Delay: 5 * time.Minute,
		Time: time.Unix(1, 0), Complete: true, Replicas: replicas, Serving: replicas,
		memory: Fresh(),
	}
}

// run decides once a second for a time, and returns the replicas.
func (m *model) run(d time.Duration, r demand.Requests) int {
	for range d / time.Second {
		m.Time, m.Requests = m.Time.Add(time.Second), r
		m.last, m.memory = Decide(m.Policy, m.memory, m.Observation)
		m.Replicas = m.last.Replicas
		m.Serving = min(m.Serving, m.Replicas)
	}
	return m.Replicas
}

func open(n int) demand.Requests { return demand.Requests{Open: n} }

// overload returns the requests of 2 replicas that run 32 each, for 10 s.
func overload(requests int) demand.Requests {
	return demand.Requests{Open: min(64, requests), Waiting: max(0, requests-64), Finished: 6.4}
}

func expect(t *testing.T, what string, got, want int) {
	t.Helper()
	if got != want {
		t.Errorf("%s: %d replicas, want %d", what, got, want)
	}
}

func TestFormula(t *testing.T) {
	for requests, want := range map[demand.Requests]int{{}: 2, {Open: 72}: 3, {Open: 73}: 4, {Open: 64, Waiting: 33}: 5, {Open: 64, TurnedAway: 60}: 6, {Open: 5000}: 8} {
		m := newModel(1)
		m.Min, m.Max = 2, 8
		if got := m.run(time.Second, requests); got != want || m.last.AboveMax != (want == 8) {
			t.Errorf("%+v: %+v, want %d replicas", requests, m.last, want)
		}
	}
}

// The first case of the package comment.
func TestBatchJob(t *testing.T) {
	m := newModel(1)
	expect(t, "with the job", m.run(time.Second, demand.Requests{Open: 32, Waiting: 208}), 10)
	expect(t, "while they load", m.run(10*time.Minute, demand.Requests{Open: 32, Waiting: 208, Finished: 3.2}), 10)
	m.Serving = 10
	var got []int
	for range 5 {
		got = append(got, m.run(5*time.Minute-5*time.Second, open(0)), m.run(6*time.Second, open(0)))
	}
	if diff := cmp.Diff([]int{10, 5, 5, 3, 3, 2, 2, 1, 1, 1}, got); diff != "" {
		t.Errorf("replicas before and after each Delay (-want +got):\n%s", diff)
	}
}

// The second case of the package comment.
func TestRequestsThatPileUpAddNoReplicas(t *testing.T) {
	m := newModel(2)
	m.run(time.Minute, demand.Requests{Open: 48, Finished: 4.8})
	for second := 1; second <= 300; second++ {
		if got := m.run(time.Second, overload(48+128*second/10)); second == 12 {
			expect(t, "after 12 s", got, 9)
		}
	}
	expect(t, "after 5 minutes", m.Replicas, 12)

	m.Serving = 12
	for left := 3888; left > 192; left -= 192 {
		m.run(10*time.Second, demand.Requests{Open: min(384, left), Waiting: max(0, left-384), Finished: 38.4})
	}
	expect(t, "while the backlog shrinks", m.Replicas, 12)
}

func TestSmallRiseMustLast(t *testing.T) {
	m := newModel(3)
	m.run(time.Minute, open(60))
	expect(t, "for a moment", m.run(25*time.Second, open(80)), 3)
	m.run(time.Second, open(60))
	expect(t, "for half a minute", m.run(31*time.Second, open(73)), 4)

	m.Serving = 4
	long := demand.Requests{Open: 100, Finished: 1}
	expect(t, "for less than a long request takes", m.run(95*time.Second, long), 4)
	expect(t, "for longer", m.run(10*time.Second, long), 5)
}

// As when a new decode replica lets many requests pass prefill at once.
func TestSurgeThatIsWorkedOffAddsNothing(t *testing.T) {
	m := newModel(1)
	m.run(time.Minute, open(10))
	for left := 1000; left > 0; left -= 80 {
		expect(t, "with a shrinking surge", m.run(time.Second, demand.Requests{Open: left, Finished: 80}), 1)
	}
	m.run(time.Second, open(10))
	expect(t, "with one that stays", m.run(11*time.Second, open(96)), 4)
}

func TestFloodOfShortRequestsCountsInFull(t *testing.T) {
	m := newModel(1)
	m.run(time.Minute, open(0))
	m.run(time.Second, demand.Requests{Open: 60, Finished: 300})
	expect(t, "once it stands", m.run(10*time.Second, demand.Requests{Open: 240, Finished: 300}), 10)
}

// Reports are smoothed, so two in a row can be equal although the requests grow.
func TestReportThatPausesInASurgeAddsNothing(t *testing.T) {
	for pause := range 8 {
		m := newModel(2)
		m.run(time.Minute, demand.Requests{Open: 43, Finished: 14})
		for second := 1; second <= 60; second++ {
			requests := demand.Requests{Open: 64, Waiting: 36*second - 21, Finished: 21}
			if second == pause {
				requests = m.Requests
			}
			m.run(time.Second, requests)
		}
		if m.Replicas < 8 || m.Replicas > 12 {
			t.Errorf("with a pause in second %d: %d replicas, want 8 to 12", pause, m.Replicas)
		}
	}
}

func TestEachRemovalTakesOneDelay(t *testing.T) {
	m := newModel(1)
	for range 3 {
		m.Serving = m.run(20*time.Second, open(96))
		expect(t, "just before the Delay", m.run(m.Delay-time.Second, open(10)), 4)
		expect(t, "after it", m.run(5*time.Second, open(10)), 2)
	}
}

func TestBacklogThatStaysIsLoad(t *testing.T) {
	m, flood := newModel(2), demand.Requests{Open: 64, Waiting: 176, Finished: 600}
	m.memory = History{}
	expect(t, "a new leader", m.run(5*time.Second, flood), 2)
	for range 6 {
		m.Serving = m.run(15*time.Second, flood)
	}
	expect(t, "in the end", m.Replicas, 10)
}

// As in a rollout, or with a replica that crashes.
func TestGrowsWhileAReplicaNeverServes(t *testing.T) {
	start := func() *model {
		m := newModel(3)
		m.Serving = 2
		expect(t, "before the surge", m.run(10*time.Minute, overload(72)), 3)
		return m
	}
	m := start()
	for second := 1; second <= 30; second++ {
		m.run(time.Second, overload(72+128*second/10))
	}
	expect(t, "30 s after a step to the rate for 8", m.Replicas, 10)

	m = start()
	for range 25 {
		m.Serving = m.run(time.Minute, demand.Requests{Open: 64, Waiting: 176, Finished: 600}) - 1
	}
	expect(t, "with 240 clients of short requests", m.Replicas, 10)
}

func TestStuckBacklogCountsItsGrowthOnce(t *testing.T) {
	m := newModel(2)
	m.run(time.Minute, overload(48))
	m.LacksCapacity = true
	m.run(20*time.Second, overload(80))
	m.LacksCapacity = false
	for second := 1; second <= 300; second++ {
		m.run(time.Second, overload(80+second))
	}
	expect(t, "for one request a second too many", m.Replicas, 4+spareReplicas)
}

func TestWakingModelDoesNotGrowToItsMaximum(t *testing.T) {
	m := newModel(1)
	m.Serving = 0
	for second := range 300 {
		m.run(time.Second, demand.Requests{Waiting: 4 * second})
	}
	expect(t, "for 4 requests a second", m.Replicas, 2)
}

func TestOnlyAKnownCalmRemovesReplicas(t *testing.T) {
	for name, interrupt := range map[string]func(*model){
		"new leader":     func(m *model) { m.memory = History{} },
		"pause":          func(m *model) { m.Time = m.Time.Add(time.Hour) },
		"one busy time":  func(m *model) { m.run(time.Second, open(8*24)) },
		"missing report": func(m *model) { m.Complete = false; m.run(time.Hour, open(0)); m.Complete = true },
		"none serves":    func(m *model) { m.Serving = 0; m.run(time.Hour, open(0)); m.Serving = m.Replicas },
		"scaled by hand": func(m *model) { m.Replicas = 7; m.run(time.Second, open(0)); m.Replicas = 8 },
	} {
		m := newModel(8)
		m.run(4*time.Minute, open(0))
		interrupt(m)
		expect(t, name, m.run(5*time.Minute-time.Second, open(0)), 8)
		expect(t, name+", later", m.run(5*time.Second, open(0)), 4)
	}
}

func TestShortGapsInReportsOnlyPutOffARemoval(t *testing.T) {
	m := newModel(8)
	for range 10 {
		m.Complete = true
		m.run(21*time.Second, open(10))
		m.Complete = false
		expect(t, "in a gap", m.run(10*time.Second, open(0)), 8)
	}
	m.Complete = true
	expect(t, "after the Delay", m.run(time.Second, open(10)), 4)
}

func TestPileCountsOnceWhateverFails(t *testing.T) {
	for name, fail := range map[string]func(m *model, second int){
		"new leader": func(m *model, second int) {
			if second == 100 {
				m.memory = History{}
			}
		},
		"short gaps": func(m *model, second int) { m.Complete = second%60 < 57 },
		"long gap":   func(m *model, second int) { m.Complete = second < 100 || second > 160 },
	} {
		m := newModel(2)
		m.run(time.Minute, demand.Requests{Open: 48, Finished: 4.8})
		for second := 1; second <= 300; second++ {
			r := overload(48 + 128*second/10)
			if fail(m, second); !m.Complete {
				r = demand.Requests{Open: r.Open / 2, Waiting: r.Waiting / 2, Finished: r.Finished / 2}
			}
			m.run(time.Second, r)
		}
		expect(t, name, m.Replicas, 12)
	}
}

func TestMissingReportStillAllowsGrowth(t *testing.T) {
	m := newModel(1)
	m.Complete = false
	m.run(time.Minute, open(0))
	expect(t, "with half of the requests", m.run(15*time.Second, open(48)), 2)
}

func TestNothingIsAddedWithoutRoom(t *testing.T) {
	m := newModel(4)
	m.Serving, m.LacksCapacity = 2, true
	expect(t, "under load", m.run(time.Hour, open(500)), 4)
	expect(t, "when it has fallen", m.run(5*time.Minute+time.Second, open(30)), 2)
	m.Serving = 0
	expect(t, "when none has room", m.run(5*time.Minute+time.Second, open(0)), 1)
}

func TestRandomLoadsKeepTheRules(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 30 {
		m := newModel(1 + random.IntN(20))
		m.Max, m.Delay = 20, time.Minute
		var needs, sizes []int
		gap := 0
		for second := range 1000 {
			if random.IntN(40) == 0 {
				m.Requests = demand.Requests{Open: random.IntN(1 << random.IntN(10)), Waiting: random.IntN(2), Finished: random.Float64() * 9}
				m.Complete, m.LacksCapacity, m.Serving = random.IntN(5) > 0, random.IntN(5) == 0, random.IntN(m.Replicas+1)
			}
			before, serving, need := m.Replicas, m.Serving, m.replicasFor(m.All())
			needs, sizes = append(needs, need), append(sizes, before)
			if gap++; m.Complete {
				gap = 0
			} else if gap > int(maxGap.Seconds()) {
				needs[second] = before
			} else {
				need = slices.Max(needs[max(0, second-gap):])
			}
			got, calm := m.run(time.Second, m.Requests), max(0, second-60)
			mayAdd := !m.LacksCapacity && got <= need
			mayRemove := m.Complete && got >= slices.Max(needs[calm:]) && 2*got >= slices.Max(sizes[calm:])
			mayRemove = mayRemove || m.Complete && m.last.Cancelled && got >= max(serving, need)
			if got > before && !mayAdd || got < before && !mayRemove {
				t.Fatalf("second %d: from %d to %d replicas with %+v", second, before, got, m.Observation)
			}
		}
	}
}
