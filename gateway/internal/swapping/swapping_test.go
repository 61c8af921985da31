package swapping

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/internal/capacity"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// start wakes some models, one after the other, and lets them become idle.
func (j *judged) start(models ...*simulated) {
	for _, m := range models {
		j.request(m)
		j.run(20)
	}
	j.expect(models...)
}

// expect checks that just these models have a replica on the nodes.
func (j *judged) expect(scheduled ...*simulated) {
	j.t.Helper()
	for _, m := range j.models {
		if want := slices.Contains(scheduled, m); j.isScheduled(m) != want {
			j.fail("%s is scheduled: %t, want %t", m.Name, !want, want)
		}
	}
}

func (j *judged) expectWhy(m *simulated, want string) {
	j.t.Helper()
	if m.Swap.Phase != swapstate.Waiting || !strings.HasSuffix(m.why, want) {
		j.fail("%s is %q because %q, want it to wait because %q", m.Name, m.Swap.Phase, m.why, want)
	}
}

func TestTurnsGoInTheOrderOfWaiting(t *testing.T) {
	for seed := range uint64(20) {
		j := judge(t, newWorld(seed, 1))
		for i := range 4 {
			j.add(fmt.Sprint("model", i), 1, 1)
		}
		first := j.models[0]
		j.start(first)
		var want, got []string
		for _, i := range j.random.Perm(3) {
			j.request(j.models[1+i])
			j.run(1)
			want = append(want, j.models[1+i].Name)
		}
		// The model that has just given way is asked again at once.
		j.request(first)
		want = append(want, first.Name)
		for range 120 {
			j.run(1)
			for _, m := range j.models {
				if j.isScheduled(m) && !slices.Contains(got, m.Name) {
					got = append(got, m.Name)
				}
			}
		}
		if !slices.Equal(got, want) {
			j.fail("the turns were %v, want %v", got, want)
		}
	}
}

func TestWhoKeepsItsGPUs(t *testing.T) {
	for why, keep := range map[string]func(holder, waiter *simulated){
		"a busy model: ms/holder":                   func(holder, _ *simulated) { holder.isAlwaysBusy = true },
		"in use by a busy model":                    func(holder, _ *simulated) { holder.isAlwaysBusy, holder.Namespace = true, "b" },
		"a model with a higher priority: ms/holder": func(holder, _ *simulated) { holder.Priority = 1 },
		"for example during a rollout: ms/holder":   func(holder, _ *simulated) { holder.CannotYield = true },
		missingReport:                               func(holder, _ *simulated) { holder.LacksReports = true },
		"report is missing":                         func(_, waiter *simulated) { waiter.LacksReports = true },
	} {
		t.Run(why, func(t *testing.T) {
			j := judge(t, newWorld(1, 1))
			holder, waiter := j.add("holder", 1, 1), j.add("waiter", 1, 1)
			j.start(holder)
			keep(holder, waiter)
			j.request(waiter)
			j.run(400)
			j.expect(holder)
			j.expectWhy(waiter, why)
		})
	}
}

func TestModelThatTurnsCannotHelpIsLeftToTheScheduler(t *testing.T) {
	j := judge(t, newWorld(1, 2))
	holder, large := j.add("holder", 1, 1), j.add("large", 1, 4)
	j.start(holder)
	j.request(large)
	j.run(60)
	j.expect(holder)
	if len(j.staying(large)) != 1 {
		j.fail("the large model has no Pods for which nodes could be added")
	}
	large.held = nil
	j.checkRest()
}

func TestNobodyElseGivesWayForAModelThatIsNotScheduled(t *testing.T) {
	j := judge(t, newWorld(1, 1, 1, 1))
	a, b, c, refused, other := j.add("a", 1, 1), j.add("b", 1, 1), j.add("c", 1, 1), j.add("refused", 1, 1), j.add("other", 1, 1)
	j.start(a, b, c)
	j.refuses = refused
	j.request(refused)
	j.run(60)
	j.expect(b, c)
	// Its turn has expired, so the next model gets the GPU that is free.
	j.request(other)
	j.run(200)
	j.expect(b, c, other)
	j.expectWhy(refused, "other models are using the GPUs")
}

func TestTurnThatGoesToAnotherModelIsRepeated(t *testing.T) {
	j := newWorld(1, 1)
	holder, waiter := j.add("holder", 1, 1), j.add("waiter", 1, 1)
	judge(t, j).start(holder)
	j.judge = func([]Decision) {}
	j.request(waiter)
	j.run(2)
	// The estimate has not foreseen this Pod.
	j.replicas = []*replica{{of: holder, name: "again", nodes: []int{0}, createdAt: j.now.Add(-time.Hour), readyAt: j.now.Add(loadTime)}}
	holder.Swap, holder.IsAtZero, holder.HasScaledToZero = swapstate.State{}, false, false
	j.run(30)
	if !j.isScheduled(waiter) {
		t.Errorf("the model still waits:\n%s", strings.Join(j.log, "\n"))
	}
}

func TestLargeModelBesideSmallOnes(t *testing.T) {
	for _, staysBusy := range []bool{false, true} {
		j := judge(t, newWorld(1, 1, 1))
		idle, busy, large, small := j.add("idle", 1, 1), j.add("busy", 1, 1), j.add("large", 2, 1), j.add("small", 1, 1)
		j.start(idle, busy)
		busy.isAlwaysBusy = true
		j.request(large)
		j.run(2)
		j.request(small)
		j.run(5)
		j.expect(idle, busy)
		j.expectWhy(small, earlierModels)
		busy.isAlwaysBusy = staysBusy
		for len(large.held) > 0 && len(small.held) > 0 && j.now.Sub(large.held[0]) < time.Minute {
			j.run(1)
		}
		if staysBusy {
			j.expect(busy, small)
		} else {
			j.expect(large)
		}
	}
}

func TestPendingReplicaDoesNotTakeTheTurn(t *testing.T) {
	j := judge(t, newWorld(1, 1, 1, 1, 1))
	a, b, c, d, twice, last := j.add("a", 1, 1), j.add("b", 1, 1), j.add("c", 1, 1), j.add("d", 1, 1), j.add("twice", 1, 1), j.add("last", 1, 1)
	j.start(a, b, c, d)
	twice.Replicas, twice.isAlwaysBusy = 2, true
	j.run(60)
	j.expect(b, c, d, twice)
	j.request(last)
	j.run(60)
	j.expect(c, d, twice, last)
	if len(j.staying(twice)) != 2 {
		j.fail("the second replica is still withheld")
	}
}

func TestModelThatTheManagerKeepsAwakeIsLetGo(t *testing.T) {
	j := judge(t, newWorld(1, 1, 1))
	a, b, waiter := j.add("a", 1, 1), j.add("b", 1, 1), j.add("waiter", 1, 1)
	j.start(a, b)
	j.request(waiter)
	// A rollout begins in the moment in which it gives way.
	j.world.judge = func(decisions []Decision) {
		a.CannotYield = a.CannotYield || decisions[0].Swap.Phase == swapstate.Yielded
	}
	j.run(30)
	j.expect(a, waiter)
	if !j.serves(a) {
		j.fail("the requests of a are still held")
	}
}

func TestNobodyGivesWayForAModelThatWouldGetNoPods(t *testing.T) {
	j := judge(t, newWorld(1, 1))
	holder, empty := j.add("holder", 1, 1), j.add("empty", 1, 1)
	j.start(holder)
	empty.Replicas = 0
	j.request(empty)
	j.run(60)
	j.expect(holder)
	// Its download has ended, or someone has scaled it up.
	empty.Replicas = 1
	j.run(20)
	j.expect(empty)
}

// One of two replicas of a role has lost its node, and the other answers. The request for another model starts a pass.
func TestModelThatServesWithAPartOfItsPodsStaysAwake(t *testing.T) {
	for _, use := range []demand.Use{demand.Busy, demand.Spare} {
		w := newWorld(1, 1, 1)
		partial, holder := w.add("partial", 2, 1), w.add("holder", 1, 1)
		w.replicas = []*replica{{of: partial, name: "partial", nodes: []int{0, 0}}, {of: holder, name: "holder", nodes: []int{1}}}
		for _, m := range w.models {
			m.IsAtZero, m.HasScaledToZero, m.Serves, m.Use = false, false, true, use
		}
		cluster := w.cluster()
		cluster.Pods[1].Spec.NodeName = ""
		cluster.Cluster = capacity.New([]corev1.Node{*cluster.Nodes[0].Node, *cluster.Nodes[1].Node}, cluster.Pods)
		for i, d := range decide([]Model{partial.Model, holder.Model}, cluster, w.now) {
			if d != (Decision{}) {
				t.Errorf("while the models are %s, %s gets %+v, want it to stay as it is", use, w.models[i].Name, d)
			}
		}
	}
}

func TestRolloutWithoutASurgeKeepsItsGPUs(t *testing.T) {
	// A Deployment creates the new Pod at once, and the manager when the old Pod has gone.
	for _, createsAtOnce := range []bool{false, true} {
		j := judge(t, newWorld(1, 1))
		rolling, waiter := j.add("rolling", 1, 1), j.add("waiter", 1, 1)
		j.start(rolling)
		rolling.CannotYield = true
		j.request(waiter)
		j.run(5)
		j.replicas[0].goneAt = j.now.Add(5 * time.Second)
		if createsAtOnce {
			j.runManager(rolling)
		}
		for range 2 {
			j.runLeader()
			j.expectWhy(waiter, "for example during a rollout: ms/rolling")
			j.replicas = j.staying(rolling)
			j.schedule()
		}
		j.run(20)
		j.expect(rolling)
		rolling.CannotYield = false
		j.run(20)
		j.expect(waiter)
	}
}

func TestAModelLoadsOnceAnotherHasGivenWayForIt(t *testing.T) {
	j := judge(t, newWorld(1, 1))
	holder, waiter := j.add("holder", 1, 1), j.add("waiter", 1, 1)
	j.start(holder)
	j.request(waiter)
	j.run(2)
	waiter.held = nil
	j.run(20)
	j.expect(waiter)
}

func TestTheModelThatAnswersInItsPlaceKeepsItsGPUs(t *testing.T) {
	alias := Names{Aliases: []string{"chat"}, HasWeight: true}
	small, fallsBack := Names{Models: []string{"small"}}, Names{Fallback: "small"}
	for name, test := range map[string]struct {
		holder, waiter    Names
		hold              time.Duration
		isDiverted, waits bool
	}{
		"a share of an alias":                {alias, alias, time.Hour, true, true},
		"a request for its own name":         {alias, alias, time.Second, false, false},
		"a third model has the GPU":          {Names{}, alias, time.Hour, true, false},
		"a request that soon falls back":     {small, fallsBack, time.Second, false, true},
		"a request that can wait for a turn": {small, fallsBack, time.Minute, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			j := judge(t, newWorld(1, 1))
			holder, waiter := j.add("holder", 1, 1), j.add("waiter", 1, 1)
			j.start(holder)
			holder.Names, waiter.Names, waiter.BufferTimeout, waiter.isDiverted = test.holder, test.waiter, test.hold, test.isDiverted
			j.request(waiter)
			j.run(20)
			if test.waits {
				j.expectWhy(waiter, "is serving its requests instead: ms/holder")
			} else {
				j.expect(waiter)
			}
		})
	}
}

func TestAModelThatWaitsBesideFreeGPUsNamesItsQuota(t *testing.T) {
	j := judge(t, newWorld(1, 2))
	holder, waiter := j.add("holder", 1, 1), j.add("waiter", 1, 1)
	j.start(holder)
	holder.Use, waiter.Use = demand.Busy, demand.Wanted
	quota := corev1.ResourceQuota{Spec: corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{"requests." + gpu: resource.MustParse("1")}}}
	quota.Namespace, quota.Name = holder.Namespace, "gpus"
	cluster := j.cluster()
	cluster.Limits = capacity.NewLimits(capacity.Rules{Quotas: []corev1.ResourceQuota{quota}}, cluster.Pods)
	if got := decide([]Model{holder.Model, waiter.Model}, cluster, j.now)[1].Swap.Cause.Text; !strings.HasSuffix(got, "ms/holder; quota gpus is full") {
		t.Errorf("got %q", got)
	}
}

func TestNobodySleepsBeforeTheWithheldPodsHaveGone(t *testing.T) {
	j := judge(t, newWorld(1, 2))
	idle, busy, waiter := j.add("idle", 1, 1), j.add("busy", 1, 1), j.add("waiter", 1, 1)
	busy.Replicas = 2
	j.start(idle, busy)
	cluster := j.cluster()
	idle.Swap, idle.Use, waiter.Use = swapstate.State{Phase: swapstate.Asked, Began: j.now}, demand.Released, demand.Wanted
	busy.Swap.Withholds, busy.Use, busy.Additional = true, demand.Busy, [][]*corev1.Pod{{&cluster.Pods[2]}}
	for after, want := range map[time.Duration]swapstate.Phase{time.Second: swapstate.Asked, managerTimeout: swapstate.Yielded} {
		if got := decide([]Model{idle.Model, busy.Model, waiter.Model}, cluster, j.now.Add(after))[0].Swap.Phase; got != want {
			t.Errorf("after %s, the idle model is %q, want %q", after, got, want)
		}
	}
}

func TestAStandInGetsATurnOnlyIfNoReplicaServes(t *testing.T) {
	for serves, want := range map[bool]swapstate.Phase{false: swapstate.Asked, true: swapstate.None} {
		j := judge(t, newWorld(1, 1, 1))
		lost, idle := j.add("lost", 1, 1), j.add("idle", 1, 1)
		j.start(lost, idle)
		cluster := j.cluster()
		cluster.Nodes[0].Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoSchedule}}
		lost.Use, lost.Serves, lost.LacksCapacity, lost.Urgent = demand.Wanted, serves, !serves, [][]*corev1.Pod{lost.FirstReplica}
		if got := decide([]Model{lost.Model, idle.Model}, cluster, j.now)[1].Swap.Phase; got != want {
			t.Errorf("a replica serves: %t; the idle model is %q, want %q", serves, got, want)
		}
	}
}
