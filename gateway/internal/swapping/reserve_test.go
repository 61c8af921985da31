package swapping

import (
	"fmt"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// alternating returns a node with two GPUs that are held by two small models, and a large model that needs both. The small
// models get one request in each period, half a period apart, so they are never idle at the same time.
func alternating(t *testing.T, seed uint64, yield time.Duration, period int64, setups ...func(*world)) (j *judged, a, b, large *simulated) {
	t.Helper()
	j = judge(t, newWorld(seed, 2))
	a, b, large = j.add("a", 1, 1), j.add("b", 1, 1), j.add("large", 1, 2)
	for _, setup := range setups {
		setup(j.world)
	}
	j.start(a, b)
	a.YieldAfter, a.period, b.YieldAfter, b.period, b.offset = yield, period, yield, period, period/2
	j.run(int(period))
	a.longestWait, b.longestWait = 0, 0
	return j, a, b, large
}

// runUntil fails the test if a condition does not hold within some seconds.
func (j *judged) runUntil(seconds int, what string, holds func() bool) {
	j.t.Helper()
	for ; !holds(); seconds-- {
		if seconds == 0 {
			j.fail("timed out waiting until %s", what)
		}
		j.run(1)
	}
}

func (j *judged) runUntilPaused(models ...*simulated) (paused *simulated) {
	j.t.Helper()
	j.runUntil(100, "a model is paused", func() bool {
		if i := slices.IndexFunc(models, func(m *simulated) bool { return m.Swap.Pause.IsConfirmed }); i >= 0 {
			paused = models[i]
		}
		return paused != nil
	})
	return paused
}

// retryUntilScheduled acts as a client that sends a request once per period and gives up after timeout. It fails the
// test if the model is not scheduled within limit. All durations are in seconds.
func (j *judged) retryUntilScheduled(m *simulated, limit, timeout, period int) {
	j.t.Helper()
	second := 0
	j.runUntil(limit, m.Name+" is scheduled", func() bool {
		switch second % period {
		case 0:
			j.request(m)
		case timeout:
			m.held = nil
		}
		second++
		return j.isScheduled(m)
	})
}

func TestALargeModelDoesNotStarve(t *testing.T) {
	for yield, period := range map[time.Duration]int64{10 * time.Second: 18, time.Minute: 100, 2 * time.Minute: 200} {
		for seed := range uint64(10) {
			j, a, b, large := alternating(t, seed, yield, period)
			j.run(j.random.IntN(int(period)))
			j.request(large)
			j.runUntil(2*int(period)+10, "the large model is scheduled", func() bool { return j.isScheduled(large) })
			j.runUntil(60, "the small models are back", func() bool { return j.isScheduled(a) || j.isScheduled(b) })
		}
	}
}

func TestAStreamOfSmallModelsDoesNotStarveALargeOne(t *testing.T) {
	for seed := range uint64(20) {
		j := judge(t, newWorld(seed, 2))
		large := j.add("large", 1, 2)
		for i := range int64(5) {
			small := j.add(fmt.Sprint("small", i), 1, 1)
			small.YieldAfter, small.period, small.offset = 70*time.Second, 220, 44*i
		}
		j.run(400 + j.random.IntN(220))
		j.request(large)
		j.runUntil(220, "the large model is scheduled", func() bool { return j.isScheduled(large) })
	}
}

// The proxy Pods can report a loaded model as busy before the manager reports that it serves.
func TestAReservationLastsUntilALoadingVictimIsReportedAsServing(t *testing.T) {
	j := judge(t, newWorld(1, 2))
	idle, loading, large, later := j.add("idle", 1, 1), j.add("loading", 1, 1), j.add("large", 1, 2), j.add("later", 1, 1)
	j.start(idle)
	j.run(int(idle.YieldAfter.Seconds()))
	loading.BufferTimeout, large.BufferTimeout, later.BufferTimeout = 5*time.Minute, 5*time.Minute, 5*time.Minute
	loading.hasStaleStatus = true
	j.request(loading)
	j.runUntil(10, "the model is loading", func() bool { return j.isScheduled(loading) })
	j.staying(loading)[0].readyAt = j.now.Add(2 * headStart)
	j.request(large)
	j.run(1)
	j.request(later)
	j.runUntil(60, "the model has loaded", func() bool { return j.serves(loading) })
	j.run(5)
	if !j.serves(idle) {
		j.fail("a later model has taken the GPU that was reserved for the large model")
	}
}

func TestAModelThatIsNeverIdleCausesNoPause(t *testing.T) {
	j, a, b, large := alternating(t, 1, 10*time.Second, 18)
	b.isAlwaysBusy = true
	j.request(large)
	j.run(1200)
	j.expect(a, b)
	if a.longestWait > time.Second {
		j.fail("a request of the light model waited %s", a.longestWait)
	}
}

func TestTheVictimsAvoidAModelThatIsNeverIdle(t *testing.T) {
	j := judge(t, newWorld(1, 2, 2))
	idle, busy, a, b, large := j.add("idle", 1, 1), j.add("busy", 1, 1), j.add("a", 1, 1), j.add("b", 1, 1), j.add("large", 1, 2)
	j.start(idle, busy, a, b)
	busy.isAlwaysBusy, a.YieldAfter, a.period, b.YieldAfter, b.period, b.offset = true, 10*time.Second, 18, 10*time.Second, 18, 9
	j.run(18)
	j.request(large)
	j.runUntil(46, "the large model is scheduled", func() bool { return j.isScheduled(large) })
	if !j.isScheduled(busy) || busy.longestWait > 10*time.Second {
		j.fail("the busy model was disturbed")
	}
}

func TestAReservationEndsBeforeBufferedRequestsTimeOut(t *testing.T) {
	for hold, limit := range map[time.Duration]time.Duration{20 * time.Second: 10 * time.Second, time.Hour: 70 * time.Second} {
		for _, clientsGiveUp := range []bool{false, true} {
			j, a, b, large := alternating(t, 1, 10*time.Second, 18)
			a.BufferTimeout, b.BufferTimeout = hold, hold
			j.request(large)
			paused := j.runUntilPaused(a, b)
			blocker := map[*simulated]*simulated{a: b, b: a}[paused]
			blocker.isAlwaysBusy = true
			j.runUntil(18, "a request is buffered", func() bool { return len(paused.held) > 0 })
			j.runUntil(int(limit.Seconds())+2, "the paused model resumes", func() bool {
				if clientsGiveUp {
					paused.held = nil
				}
				return j.serves(paused)
			})
			j.expect(a, b)

			paused.longestWait = 0
			j.run(1200)
			if paused.longestWait > time.Second {
				j.fail("the model was paused again behind a model that stays busy")
			}
			blocker.isAlwaysBusy = false
			j.runUntil(46, "the large model is scheduled", func() bool { return j.isScheduled(large) })
		}
	}
}

// The small models are idle so briefly that each reservation fails.
func TestAReservationBacksOffAfterItWasGivenUp(t *testing.T) {
	j := judge(t, newWorld(1, 2))
	a, b, large := j.add("a", 1, 1), j.add("b", 1, 1), j.add("large", 1, 2)
	j.start(a, b)
	a.BufferTimeout, b.BufferTimeout = 20*time.Second, 20*time.Second
	resumed, pauses := map[*simulated]time.Time{}, 0
	for second := range 1200 {
		a.isAlwaysBusy, b.isAlwaysBusy = (second+45)%60 >= 12, (second+15)%60 >= 12
		if second == 5 {
			j.request(large)
		}
		wasPaused := map[*simulated]bool{a: a.Swap.Phase == swapstate.Asked, b: b.Swap.Phase == swapstate.Asked}
		j.run(1)
		for m, was := range wasPaused {
			switch is := m.Swap.Phase == swapstate.Asked; {
			case was && !is:
				resumed[m], pauses = j.now, pauses+1
			case is && !was && j.now.Sub(resumed[m]) < reservationBackoff:
				j.fail("%s is paused again during the backoff", m.Name)
			}
		}
	}
	j.expect(a, b)
	if pauses < 3 {
		j.fail("only %d reservations were attempted", pauses)
	}
}

func TestAReservationDelaysALaterModelOnlyForALimitedTime(t *testing.T) {
	j, a, b, large := alternating(t, 1, 10*time.Second, 18)
	small := j.add("small", 1, 1)
	j.request(large)
	paused := j.runUntilPaused(a, b)
	blocker := map[*simulated]*simulated{a: b, b: a}[paused]
	blocker.isAlwaysBusy, paused.period = true, 0
	j.request(small)
	j.run(60)
	j.expectWhy(small, earlierModels)
	j.runUntil(20, "the small model is scheduled", func() bool { return j.isScheduled(small) })
	j.expect(blocker, small)
}

// An unrelated Pending Pod can take a GPU only if it is freed before the others.
func TestReservedGPUsAreFreedTogether(t *testing.T) {
	j, a, b, large := alternating(t, 1, 10*time.Second, 18)
	j.request(large)
	j.runUntilPaused(a, b)
	j.runUntil(20, "the small models are swapped out", func() bool {
		if j.isScheduled(a) != j.isScheduled(b) {
			j.fail("only one victim has been swapped out")
		}
		return !j.isScheduled(a)
	})
}

func TestAReservationEndsWithTheRequestsOfTheWaitingModel(t *testing.T) {
	j, a, b, large := alternating(t, 1, 10*time.Second, 18)
	j.request(large)
	paused := j.runUntilPaused(a, b)
	large.held = nil
	j.run(int(retryGrace.Seconds()) + 2)
	if !j.serves(paused) {
		j.fail("the model is still paused")
	}
}

func TestAReservationSurvivesTheRetriesOfAnImpatientClient(t *testing.T) {
	j, _, _, large := alternating(t, 1, time.Minute, 100)
	j.retryUntilScheduled(large, 210, 7, 12)
}

func TestAReservationSurvivesKueuesEvaluationOfEachRetry(t *testing.T) {
	for name, quota := range map[string]int{"full quota": 2, "full nodes": 8} {
		t.Run(name, func(t *testing.T) {
			for offset := range 10 {
				j, _, _, large := alternating(t, 1, 15*time.Second, 20, func(w *world) { w.useKueue(quota) })
				j.run(offset)
				j.retryUntilScheduled(large, 240, 7, 12)
			}
		})
	}
}

func TestAModelThatIsIdleOnlyBetweenRetriesIsPaused(t *testing.T) {
	// The attempts and the victims' traffic repeat at fixed intervals, so each offset tests a different alignment.
	for offset := range 10 {
		j, _, _, large := alternating(t, 1, 15*time.Second, 20)
		j.run(offset)
		j.retryUntilScheduled(large, 120, 2, 10)
	}
}

func TestAReservationThatEndsBetweenRetriesBacksOff(t *testing.T) {
	j, a, b, large := alternating(t, 1, 10*time.Second, 18)
	a.BufferTimeout, b.BufferTimeout = 10*time.Second, 10*time.Second
	j.request(large)
	paused := j.runUntilPaused(a, b)
	blocker := map[*simulated]*simulated{a: b, b: a}[paused]
	blocker.isAlwaysBusy, large.held = true, nil
	j.request(paused)
	j.runUntil(7, "the paused model resumes", func() bool { return j.serves(paused) })
	paused.longestWait = 0
	j.request(large)
	j.run(100)
	if paused.longestWait > time.Second {
		j.fail("the model was paused again behind a model that stays busy")
	}
}

func TestOnlyAPodThatWaitsForGPUsPreventsAReservation(t *testing.T) {
	for message, wantSwap := range map[string]bool{
		"0/1 nodes are available: 1 Insufficient nvidia.com/gpu.":          false,
		`0/1 nodes are available: persistentvolumeclaim "data" not found.`: true,
	} {
		j, a, _, large := alternating(t, 1, 10*time.Second, 18)
		pod := a.pod("")
		pod.Name, pod.Labels, pod.Spec.SchedulerName = "job", nil, corev1.DefaultSchedulerName
		pod.Status.Conditions = []corev1.PodCondition{
			{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: message},
		}
		j.unrelated = []corev1.Pod{pod}
		j.request(large)
		j.run(80)
		if isServed := len(large.held) == 0; isServed != wantSwap || !wantSwap && a.longestWait > time.Second {
			j.fail("%s: the large model was served: %t; a request for a waited %s", message, isServed, a.longestWait)
		}
	}
}

func TestALaterModelWithAShortHoldDoesNotEndAReservation(t *testing.T) {
	j, a, b, large := alternating(t, 1, 10*time.Second, 18)
	small := j.add("small", 1, 1)
	small.BufferTimeout, small.isDiverted = time.Second, true
	j.request(large)
	j.runUntilPaused(a, b)
	j.request(small)
	j.runUntil(25, "a model is swapped in", func() bool { return j.isScheduled(large) || j.isScheduled(small) })
	j.expect(large)
}

func TestAModelWithAShortHoldIsNotPausedEarly(t *testing.T) {
	j, a, b, large := alternating(t, 1, 10*time.Second, 18)
	a.BufferTimeout = 2 * time.Second
	j.request(large)
	j.runUntil(64, "the large model is scheduled", func() bool {
		if a.Swap.Phase == swapstate.Asked && b.Swap.Phase != swapstate.Asked {
			j.fail("the model is paused while the other victim is busy")
		}
		return j.isScheduled(large)
	})
}

func TestTheCauseOutlivesTheRequests(t *testing.T) {
	for want, keep := range map[swapstate.Cause]func(holder *simulated){
		{Text: "the GPUs that it needs are in use by a busy model: ms/holder"}: func(h *simulated) { h.isAlwaysBusy = true },
		{Text: "the GPUs that it needs are in use by a model with an active autoscaler schedule: ms/holder", IsLasting: true}: func(h *simulated) {
			h.HasActiveSchedule, h.IsKeptBySchedule = true, true
		},
	} {
		j := judge(t, newWorld(1, 1))
		holder, waiter := j.add("holder", 1, 1), j.add("waiter", 1, 1)
		j.start(holder)
		keep(holder)
		j.request(waiter)
		j.run(10)
		waiter.held = nil
		j.run(600)
		if waiter.Swap.Phase != swapstate.Unneeded || waiter.Swap.Cause != want {
			t.Errorf("got %+v, want the cause %+v", waiter.Swap, want)
		}
	}
}
