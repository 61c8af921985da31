package autoscale

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// calmModel has one replica, which has had 10 requests for a while.
func calmModel() *model {
	m := newModel(1)
	m.run(time.Minute, open(10))
	return m
}

func TestClientsThatJoinSlowlyCountInFull(t *testing.T) {
	for _, pause := range []time.Duration{time.Second, 5 * time.Second} {
		m := newModel(1)
		m.Target = 6
		for clients := range 49 {
			m.run(pause, demand.Requests{Open: min(8, clients), Waiting: max(0, clients-8), Seconds: 0.5})
		}
		expect(t, "when the last has joined", m.Replicas, 6)
		expect(t, "soon after", m.run(20*pause, m.Requests), 8)
	}
}

func TestFullQueueIsNotTakenForClients(t *testing.T) {
	m := calmModel()
	for waiting := 0; waiting <= 2000; waiting += 16 {
		m.run(time.Second, demand.Requests{Open: 32, Waiting: waiting, Seconds: 4})
	}
	expect(t, "while it overflows", m.run(3*time.Minute, demand.Requests{Open: 32, Waiting: 2000, TurnedAway: 64, Seconds: 4}), 4+spareReplicas)
}

func TestQueueThatFillsAtOnceIsNotTakenForClients(t *testing.T) {
	full := demand.Requests{Open: 32, Waiting: 1000, TurnedAway: 64, Seconds: 0.1}
	expect(t, "with short requests", calmModel().run(time.Minute, full), 4+spareReplicas)
}

func TestBurstBuysReplicasOnlyIfTheyLoadInTime(t *testing.T) {
	for loadingTime, buys := range map[time.Duration]bool{20 * time.Second: true, 5 * time.Minute: false} {
		m := calmModel()
		m.Replicas = 2
		m.run(loadingTime-time.Second, open(10))
		m.Serving = 2
		m.run(time.Second, open(10))
		if m.last.LoadingTime != loadingTime {
			t.Errorf("it has measured %s, want %s", m.last.LoadingTime, loadingTime)
		}
		for left := 4000; left > 0; left -= 20 {
			m.run(time.Second, demand.Requests{Open: 64, Waiting: left})
		}
		if (m.Replicas > 2) != buys {
			t.Errorf("a burst of 200 s gets %d replicas that load for %s", m.Replicas, loadingTime)
		}
	}
}

func TestWakingShowsTheLoadingTime(t *testing.T) {
	m := calmModel()
	m.Serving, m.ScaledToZero = 0, true
	m.run(time.Minute, open(0))
	m.ScaledToZero = false
	m.run(39*time.Second, demand.Requests{Waiting: 1})
	m.Serving = 1
	m.run(time.Minute, open(1))
	if m.last.LoadingTime != 40*time.Second {
		t.Errorf("it has measured %s, want 40s", m.last.LoadingTime)
	}
}

// The third case of the package comment.
func TestReplicasThatStillLoadGoWithTheirBurst(t *testing.T) {
	for name, tc := range map[string]struct {
		then func(*model)
		want int
	}{
		"one burst":       {func(*model) {}, 1},
		"one has loaded":  {func(m *model) { m.Serving = 2 }, 10},
		"scaled by hand":  {func(m *model) { m.Replicas = 12 }, 12},
		"missing reports": {func(m *model) { m.Complete = false }, 10},
		"none serves":     {func(m *model) { m.Serving = 0 }, 10},
		"a second burst":  {func(m *model) { m.run(time.Minute, open(0)); m.run(20*time.Second, open(240)) }, 10},
	} {
		m := calmModel()
		expect(t, "in the burst", m.run(20*time.Second, open(240)), 10)
		tc.then(m)
		expect(t, name, m.run(12*time.Second, open(0)), tc.want)
	}
}
