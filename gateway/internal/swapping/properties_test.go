package swapping

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

var (
	seed  = flag.Uint64("seed", 1, "the first seed")
	seeds = flag.Uint64("seeds", 100, "how many clusters TestProperties draws; a quarter with -short")
)

// judged is a world whose decisions are checked against the properties of giving way.
type judged struct {
	*world
	t *testing.T
	// turns counts how often models gave way, and compared how often that was compared with all other choices.
	turns, compared int
}

func judge(t *testing.T, w *world) *judged {
	j := &judged{world: w, t: t}
	w.judge = j.check
	return j
}

func (j *judged) fail(format string, args ...any) {
	j.t.Helper()
	j.t.Fatalf("%s\non nodes with %v GPUs, after:\n%s", fmt.Sprintf(format, args...), j.nodes, strings.Join(j.log[max(0, len(j.log)-40):], "\n"))
}

func (j *judged) check(decisions []Decision) {
	gaveWay := map[*simulated][]*simulated{}
	for i, d := range decisions {
		m := j.models[i]
		if j.isScheduled(m) || len(m.held) == 0 {
			m.helps = 0
		}
		if d.IsAtZero && !m.IsAtZero && len(m.running) > 0 {
			j.fail("%s falls asleep with an open request", m.Name)
		}
		isUnderWay := func(other Decision) bool {
			return other.Swap.Phase == swapstate.Asked || other.Swap.Phase == swapstate.Next || other.Swap.Phase == swapstate.Activated || !other.Swap.Submitted.IsZero()
		}
		if d.Swap.Withholds && !slices.ContainsFunc(decisions, isUnderWay) {
			j.fail("%s withholds replicas although no turn is under way", m.Name)
		}
		for _, other := range j.models {
			if other.Namespace != m.Namespace && strings.Contains(d.Swap.Cause.Text, other.Name) {
				j.fail("%s names a model of another namespace: %s", m.Name, d.Swap.Cause.Text)
			}
		}
		if d.Swap.Phase != swapstate.Yielded || m.Swap.Phase == swapstate.Yielded {
			continue
		}
		helped := slices.IndexFunc(decisions, func(other Decision) bool {
			return other.Swap.WaitsSince.Equal(d.Swap.For)
		})
		if helped < 0 {
			j.fail("%s gives way for nobody", m.Name)
		}
		gaveWay[j.models[helped]] = append(gaveWay[j.models[helped]], m)
	}
	for m, others := range gaveWay {
		j.checkConsent(m, others)
		j.checkNeed(m, others, len(gaveWay) == 1)
	}
}

// checkConsent has who may give way, and for whom.
func (j *judged) checkConsent(m *simulated, others []*simulated) {
	for _, other := range others {
		switch {
		case other.Pool != m.Pool, other.Priority > m.Priority:
			j.fail("%s gives way to %s, which has another pool or a lower priority", other.Name, m.Name)
		case !other.holds, !other.isBroken && (len(other.running) > 0 || j.now.Sub(other.lastServed) < other.YieldAfter):
			j.fail("%s is swapped out although it has recently served, or can still receive a request", other.Name)
		case !other.isBroken && len(other.held) > 0 && other.held[0].Before(m.askingSince):
			j.fail("%s is swapped out although its requests arrived before those of %s", other.Name, m.Name)
		case other.LacksReports, m.LacksReports:
			j.fail("%s gives way to %s while a report is missing", other.Name, m.Name)
		case other.CannotYield:
			j.fail("%s gives way although it cannot sleep", other.Name)
		}
	}
}

// checkNeed has that nobody sleeps in vain.
func (j *judged) checkNeed(m *simulated, others []*simulated, isOnlyTurn bool) {
	j.turns++
	m.helps++
	makeRoom := func(set []*simulated) bool {
		return j.couldStart(m, func(r *replica) bool { return !r.goneAt.IsZero() || slices.Contains(set, r.of) })
	}
	switch {
	case len(m.held) == 0, j.isScheduled(m):
		j.fail("models give way for %s, which has a replica or no request", m.Name)
	case m.helps > 1:
		j.fail("models give way for %s a second time", m.Name)
	case j.kueue != nil && j.kueue.hasWaitingJob():
		j.fail("models are swapped out for %s while a Job waits for the quota", m.Name)
	case !makeRoom(others):
		j.fail("%s has no room although models give way for it", m.Name)
	}
	// Beside other turns, failed models and pending replicas, more than the fewest GPUs can be needed.
	isAlone := !slices.ContainsFunc(j.models, func(o *simulated) bool {
		return o != m && (len(o.held) > 0 || o.isBroken || o.Swap.Phase == swapstate.Next)
	}) &&
		!slices.ContainsFunc(j.replicas, func(r *replica) bool { return r.nodes == nil && (j.kueue == nil || r.of != m) })
	// For a second after a Workload is deleted, Kueue's verdict still includes its quota.
	awaitsRequeue := j.kueue != nil && !j.kueue.requeueAt.IsZero()
	if !isOnlyTurn || !isAlone || awaitsRequeue {
		return
	}
	j.compared++
	for i, o := range others {
		if makeRoom(slices.Delete(slices.Clone(others), i, i+1)) {
			j.fail("%s is swapped out, although %s fits without its GPUs", o.Name, m.Name)
		}
	}
	// The greedy selection is only guaranteed to be optimal if one victim is enough for a single Pod.
	if m.size*m.gpus > 1 {
		return
	}
	idle := slices.DeleteFunc(slices.Clone(j.models), func(o *simulated) bool {
		isIdle := o.Use == demand.Spare || o.Use == demand.Released
		return !isIdle || o.Pool != m.Pool || o.Priority > m.Priority || o.CannotYield || !j.isScheduled(o)
	})
	gpus := func(set []*simulated) (sum int) {
		for _, o := range set {
			sum += len(j.staying(o)) * o.size * o.gpus
		}
		return sum
	}
	lastUse := func(set []*simulated) (last int64) {
		for _, o := range set {
			last = max(last, o.lastUse.UnixNano())
		}
		return last
	}
	for mask := range 1 << len(idle) {
		var set []*simulated
		for i, o := range idle {
			if mask&(1<<i) != 0 {
				set = append(set, o)
			}
		}
		if isBetter := gpus(set) < gpus(others) || gpus(set) == gpus(others) && lastUse(set) < lastUse(others); isBetter && makeRoom(set) {
			j.fail("%d GPUs are freed for %s, although %d would do, or those of models that were idle for longer", gpus(others), m.Name, gpus(set))
		}
	}
}

// checkRest has that nothing is written, read or pending for a model once no request waits.
func (j *judged) checkRest() {
	j.run(40)
	for _, m := range j.models {
		if m.NeedsCluster() || !m.IsAtZero && !j.isScheduled(m) {
			j.fail("%s does not come to rest in phase %q", m.Name, m.Swap.Phase)
		}
	}
	j.judge = func(decisions []Decision) {
		for i, d := range decisions {
			if m := j.models[i]; d.Swap != m.Swap || d.IsAtZero != m.IsAtZero {
				j.fail("%s changes at rest from %+v to %+v", m.Name, m.Swap, d.Swap)
			}
		}
	}
	j.run(30)
}

// traffic sends requests at random, and sometimes loses the reports of a model.
func (j *judged) traffic(seconds, secondsBetween int) {
	for range seconds {
		for _, m := range j.models {
			if j.random.IntN(secondsBetween) == 0 {
				j.request(m)
			}
			m.LacksReports = j.random.IntN(100) == 0 || m.LacksReports && j.random.IntN(4) > 0
		}
		j.run(1)
	}
	for _, m := range j.models {
		m.LacksReports = false
	}
}

func drawWorld(seed uint64) *world {
	w := newWorld(seed)
	for range 1 + w.random.IntN(4) {
		w.nodes = append(w.nodes, 1<<w.random.IntN(3))
	}
	for i := range 3 + w.random.IntN(5) {
		m := w.add(fmt.Sprint("model", i), 1+w.random.IntN(3)/2, 1+w.random.IntN(3)/2)
		m.Namespace = []string{"a", "b"}[w.random.IntN(2)]
		// It is new, and so begins awake.
		m.IsAtZero = w.random.IntN(2) == 0
		m.HasScaledToZero = m.IsAtZero
	}
	return w
}

// TestProperties runs drawn clusters. In those with even seeds all models are equal partners, so each request must be answered.
// The others also have priorities, a second pool, several replicas, rollouts, clients that leave, and models that are always busy
// or never start.
func TestProperties(t *testing.T) {
	count, turns, compared := *seeds, 0, 0
	if testing.Short() {
		count /= 4
	}
	for n := *seed; n < *seed+count; n++ {
		t.Run(fmt.Sprint("seed ", n), func(t *testing.T) {
			j := judge(t, drawWorld(n))
			if n%2 == 0 {
				j.answerAll()
			} else {
				j.withTroubles()
			}
			j.checkRest()
			turns, compared = turns+j.turns, compared+j.compared
		})
	}
	t.Logf("models gave way %d times, of which %d were compared with all other choices", turns, compared)
	if count >= 25 && compared < int(count)/2 {
		t.Error("so few turns leave too little to test")
	}
}

func (j *judged) answerAll() {
	j.traffic(150, 10+j.random.IntN(60))
	j.run(120)
	for _, m := range j.models {
		if canEverFit := j.couldStart(m, func(*replica) bool { return true }); canEverFit && len(m.held) > 0 {
			j.fail("%s never gets its turn: %s", m.Name, m.why)
		}
		m.held = nil
	}
}

func (j *judged) withTroubles() {
	oneIn := func(n int) bool { return j.random.IntN(n) == 0 }
	for _, m := range j.models {
		m.Replicas, m.Priority, m.isAlwaysBusy = 1+j.random.IntN(4)/3, int32(j.random.IntN(4)/3), oneIn(8)
		m.isBroken = oneIn(8)
		if m.Namespace == "b" && j.nodes[0] == 1 {
			m.Pool = "b"
		}
	}
	for range 5 {
		for _, m := range j.models {
			m.CannotYield = j.isScheduled(m) && !m.IsAtZero && oneIn(6)
			if oneIn(4) {
				m.held = nil
			}
		}
		j.traffic(30, 40)
	}
	for _, m := range j.models {
		m.held, m.isAlwaysBusy, m.CannotYield = nil, false, false
	}
}
