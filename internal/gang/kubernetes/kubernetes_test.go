package kubernetes_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/kubernetes"
	. "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/explain"
	"github.com/gangway-serving/gangway/plan/forecast"
)

type spec = workloadv1alpha1.ModelServingSpec

const (
	scheduled = workloadv1alpha1.ReasonGangScheduled
	pending   = workloadv1alpha1.ReasonGangPending
)

// model requires the one replica of role a, and one of the two of role b, which have a worker.
func model() *ModelServingWrapper {
	return MakeModelServing("m").SchedulerName(corev1.DefaultSchedulerName).MinRoleReplicas("a", 1).MinRoleReplicas("b", 1).
		Role(MakeRole("a").Obj()).Role(MakeRole("b").Replicas(2).Workers(1).Obj())
}

const (
	required = "m-0=3: a-0-0 b-0-0 b-0-1"
	optional = "m-0-b-1=2: b-1-0 b-1-1"
)

func setClass(role *workloadv1alpha1.Role, class string) {
	if role.EntryTemplate.Spec.PriorityClassName = class; role.WorkerTemplate != nil {
		role.WorkerTemplate.Spec.PriorityClassName = class
	}
}

func (c *cluster) expectDeletions(want ...string) {
	c.Helper()
	if !slices.Equal(c.deletions, want) {
		c.Fatalf("Pods were deleted for %q, want %q", c.deletions, want)
	}
}

func TestRequiredReplicasGetNodesFirstAndTogether(t *testing.T) {
	c := newCluster(t, model(), 2)
	c.expect(pending, "m-0=3: a-0-0? b-0-0? b-0-1?")
	why := fmt.Sprint(explain.ModelServing(c.snapshot(), explain.Observed{Now: c.now}))
	for _, want := range []string{"0 of the 3 Pods that its gang requires are scheduled: " + noRoom, "creates role replica b-1", "the ServingGroup's required replicas"} {
		if !strings.Contains(why, want) {
			t.Errorf("%q is not in %s", want, why)
		}
	}
	c.room = 4
	c.expect(scheduled, required, "m-0-b-1=2: b-1-0? b-1-1?")
	c.room = 5
	c.expect(scheduled, required, optional)
	c.expectDeletions()
}

func TestLowerMinimumReachesAWaitingGang(t *testing.T) {
	c := newCluster(t, model().MinRoleReplicas("b", 2), 4)
	c.expect(pending, "m-0=5: a-0-0? b-0-0? b-0-1? b-1-0? b-1-1?")
	c.edit(func(s *spec) { s.Template.GangPolicy.MinRoleReplicas["b"] = 1 })
	c.expect(scheduled, required, "m-0-b-1=2: b-1-0? b-1-1?")
	c.expectDeletions("Regroup", "Regroup")
}

func TestAddedReplicasThatDoNotFitKeepNoLostOneFromItsNodes(t *testing.T) {
	ms := model()
	ms.Spec.Template.GangPolicy.MinRoleReplicas = nil
	c := newCluster(t, ms, 6)
	c.settle()
	c.edit(func(s *spec) { s.Template.Roles[1].Replicas = ptr.To[int32](3) })
	c.settle()
	c.delete(c.pod("m-0-a-0-0"))
	c.expect(scheduled, "m-0=5: a-0-0 b-0-0 b-0-1 b-1-0 b-1-1", "m-0-b-2=2: b-2-0? b-2-1?")
	c.edit(func(s *spec) { s.Template.Roles[1].Replicas = ptr.To[int32](1) })
	c.expect(scheduled, required)
}

func TestPodsAreKeptWhenTheAPIAppearsOrThePolicyGoes(t *testing.T) {
	c := newCluster(t, model(), 5)
	c.served = false
	c.expect(workloadv1alpha1.ReasonPodGroupsNotServed, "none: a-0-0 b-0-0 b-0-1 b-1-0 b-1-1")
	c.served = true
	c.expect(scheduled, "m-0=1:", "none: a-0-0 b-0-0 b-0-1 b-1-0 b-1-1")
	c.delete(c.pod("m-0-a-0-0"))
	c.expect(scheduled, "m-0=1: a-0-0", "none: b-0-0 b-0-1 b-1-0 b-1-1")
	c.edit(func(s *spec) { s.Template.GangPolicy = nil })
	c.expect(workloadv1alpha1.ReasonSchedulerHasNoGangs, "m-0=1: a-0-0", "none: b-0-0 b-0-1 b-1-0 b-1-1")
	c.delete(c.pod("m-0-a-0-0"))
	c.expect(workloadv1alpha1.ReasonSchedulerHasNoGangs, "none: a-0-0 b-0-0 b-0-1 b-1-0 b-1-1")
	c.expectDeletions()
}

func TestDeletedPodGroupInUseHoldsUpNoRecovery(t *testing.T) {
	c := newCluster(t, model(), 5)
	c.settle()
	c.delete(all[*podGroup](c)[0])
	c.delete(c.pod("m-0-a-0-0"))
	c.expect(scheduled, required, optional)
}

// The scheduler counts a Pod that cannot stop, and its finalizer keeps the PodGroup.
func TestPodThatCannotStop(t *testing.T) {
	for policy, want := range map[workloadv1alpha1.RecoveryPolicy][]string{
		"RoleRecreate":         {"m-0=4: a-0-0 b-0-1 b-1-0 b-1-1"},
		"ServingGroupRecreate": {"m-0=3: b-0-1", "m-1=3: a-0-0 b-0-0 b-0-1"},
	} {
		ms := model().RecoveryPolicy(policy)
		ms.Spec.Template.Roles[1].Replicas = ptr.To[int32](1)
		c := newCluster(t, ms, 4)
		c.settle()
		c.stuck = c.pod("m-0-b-0-1").UID
		c.delete(c.pod("m-0-b-0-1"))
		c.expect(scheduled, want...)
		if st := c.ms.Status; !meta.IsStatusConditionTrue(st.Conditions, workloadv1alpha1.ConditionReady) || len(st.Removals) > 0 {
			t.Errorf("%s: something waits for the Pod: %+v", policy, st)
		}
	}
}

func TestDeletedPodGroupThatAStuckPodKeepsTakesItsStandIn(t *testing.T) {
	c := newCluster(t, model().MinRoleReplicas("b", 0), 6)
	c.settle()
	c.stuck = c.pod("m-0-a-0-0").UID
	c.delete(all[*podGroup](c)[0])
	c.delete(c.pod("m-0-a-0-0"))
	c.expect(scheduled, "m-0=2: a-0-0 a-1-0", "m-0-b-0=2: b-0-0 b-0-1", optional)
	c.stuck = ""
	c.expect(scheduled, "m-0=1: a-1-0", "m-0-b-0=2: b-0-0 b-0-1", optional)
}

func TestEndedPodThatAFinalizerKeepsHoldsUpNoRecovery(t *testing.T) {
	c := newCluster(t, model().MinRoleReplicas("b", 2), 5)
	c.settle()
	ended := c.pod("m-0-b-1-0").DeepCopy()
	ended.Status.Phase, ended.Finalizers, c.stuck = corev1.PodFailed, []string{"example.com/logs"}, ended.UID
	c.delete(ended)
	c.edit(func(s *spec) { s.Template.Roles[1].Replicas = ptr.To[int32](1) })
	c.settle()
	c.delete(c.pod("m-0-a-0-0"))
	c.expect(scheduled, "m-0=3: a-0-0 b-0-0 b-0-1 b-1-0")
}

func TestRolloutChangesThePriority(t *testing.T) {
	for _, strategy := range []workloadv1alpha1.RolloutStrategyType{workloadv1alpha1.ServingGroupRollingUpdate, workloadv1alpha1.RoleRollingUpdate} {
		c := newCluster(t, model().Rollout(strategy), 5)
		c.settle()
		c.edit(func(s *spec) { setClass(&s.Template.Roles[0], "high"); setClass(&s.Template.Roles[1], "high") })
		c.settle()
		if n := count(all[*corev1.Pod](c), func(p *corev1.Pod) bool { return isBound(p) && p.Spec.PriorityClassName == "high" }); n != 5 {
			t.Errorf("%s: %d Pods run with the new priority:\n%s", strategy, n, c.describe())
		}
	}
}

func TestPodsThatCannotShareAPodGroupStillRun(t *testing.T) {
	ms := model()
	setClass(&ms.Spec.Template.Roles[1], "high")
	newCluster(t, ms.Clone(), 5).expect(scheduled, "m-0=1: a-0-0", "m-0-b-0=2: b-0-0 b-0-1", optional)
	ms.Spec.Template.Roles[1].WorkerTemplate.Spec.PriorityClassName = ""
	newCluster(t, ms, 5).expect(scheduled, "m-0=1: a-0-0", "none: b-0-0 b-0-1 b-1-0 b-1-1")
	ms = model()
	ms.Spec.Template.Roles[1].WorkerTemplate.Spec.EvictionResponders = []corev1.EvictionResponder{{Name: "example.com/migrate"}}
	newCluster(t, ms, 5).expect(scheduled, "m-0=1: a-0-0", "none: b-0-0 b-0-1 b-1-0 b-1-1")
}

func TestForecastHasThePodGroups(t *testing.T) {
	c := newCluster(t, model(), 5)
	c.settle()
	c.edit(func(s *spec) { s.Template.Roles[0].EntryTemplate.Spec.Containers[0].Image = "new:2" })
	f, err := forecast.Run(forecast.Input{Snapshot: c.snapshot(), Now: c.now})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, p := range f.End.Pods {
		got = append(got, kubernetes.API.GangOf(p))
	}
	slices.Sort(got)
	isReady := meta.IsStatusConditionTrue(f.End.ModelServing.Status.Conditions, workloadv1alpha1.ConditionReady)
	if want := []string{"m-0", "m-0", "m-0", "m-0-b-1", "m-0-b-1"}; !slices.Equal(got, want) || !isReady {
		t.Errorf("the Pods end in %q, want %q; status: %+v", got, want, f.End.ModelServing.Status)
	}
}

func TestIgnored(t *testing.T) {
	with := func(change func(b *workloadv1alpha1.Role)) *ModelServingWrapper {
		ms := model()
		change(&ms.Spec.Template.Roles[1])
		return ms
	}
	high := func(b *workloadv1alpha1.Role) { setClass(b, "high") }
	for _, tc := range []struct {
		ms    *ModelServingWrapper
		field string
	}{
		{model(), ""},
		{model().Queue("gold").SchedulerName("other"), ""},
		{with(high).MinRoleReplicas("b", 0), ""},
		{with(high), "spec.template.roles[1].entryTemplate.spec.priorityClassName"},
		{model().Queue("gold"), "metadata.annotations[scheduling.volcano.sh/queue-name]"},
		{model().Topology(nil, &workloadv1alpha1.NetworkTopologySpec{}), "spec.template.networkTopology"},
		{with(func(b *workloadv1alpha1.Role) { b.WorkerTemplate.Spec.PriorityClassName = "high" }), "spec.template.roles[1].workerTemplate.spec.priorityClassName"},
		{with(func(b *workloadv1alpha1.Role) { b.EntryTemplate.Spec.SchedulingGroup = &corev1.PodSchedulingGroup{} }), "spec.template.roles[1].entryTemplate.spec.schedulingGroup"},
	} {
		var got string
		for _, f := range (kubernetes.Scheduler{Served: true}).Ignored(tc.ms.Obj()) {
			got += f.Field
		}
		if got != tc.field {
			t.Errorf("got findings for %q, want %q", got, tc.field)
		}
	}
}

// Whatever happens, no part of a replica gets nodes, and with enough room the model ends Ready and without leftovers.
func TestRandomChanges(t *testing.T) {
	seeds := uint64(25)
	if AllVariants() {
		seeds = 300
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 1))
			ms := model().Replicas(1 + r.Int32N(2)).MaxSurge(fmt.Sprint(r.IntN(2))).
				RecoveryPolicy([]workloadv1alpha1.RecoveryPolicy{"RoleRecreate", "ServingGroupRecreate"}[r.IntN(2)])
			if r.IntN(2) == 0 {
				ms.Rollout(workloadv1alpha1.RoleRollingUpdate)
			}
			c := newCluster(t, ms, r.IntN(12))
			c.rand = r
			for step := range 50 {
				c.disturb(step)
				c.reconcile()
				c.advance()
			}
			c.room = 100
			for range 3 { // The backoff of a recovery takes longer than settle waits.
				c.settle()
				c.now = c.now.Add(time.Hour)
			}
			if st := c.ms.Status; !meta.IsStatusConditionTrue(st.Conditions, workloadv1alpha1.ConditionReady) || st.UpdatedReplicas != *c.ms.Spec.Replicas {
				t.Fatalf("not Ready:\n%s\n%+v", c.describe(), st)
			}
			for _, pg := range all[*podGroup](c) {
				isMain := strings.Count(pg.Name, "-") == 1 && kubernetes.IsAskedFor(c.ms)
				if n := len(c.members(pg.Name)); max(n, 1) != int(pg.Spec.SchedulingPolicy.Gang.MinCount) || n == 0 && !isMain {
					t.Errorf("PodGroup %s does not fit its Pods:\n%s", pg.Name, c.describe())
				}
			}
		})
	}
}

func (c *cluster) disturb(step int) {
	pods := all[*corev1.Pod](c)
	edit := func(change func(s *spec, role *workloadv1alpha1.Role)) {
		c.edit(func(s *spec) { change(s, &s.Template.Roles[c.rand.IntN(2)]) })
	}
	switch c.rand.IntN(24) {
	case 0, 1:
		if len(pods) > 0 {
			c.delete(pods[c.rand.IntN(len(pods))])
		}
	case 2, 3:
		c.room = c.rand.IntN(16)
	case 4:
		edit(func(_ *spec, role *workloadv1alpha1.Role) {
			role.EntryTemplate.Spec.Containers[0].Image = fmt.Sprint("new:", step)
		})
	case 5:
		edit(func(_ *spec, role *workloadv1alpha1.Role) { role.Replicas = new(1 + c.rand.Int32N(3)) })
	case 6:
		edit(func(s *spec, _ *workloadv1alpha1.Role) {
			minimum := &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"a": c.rand.Int32N(3), "b": c.rand.Int32N(3)}}
			s.Template.GangPolicy = []*workloadv1alpha1.GangPolicy{minimum, minimum, {}, nil}[c.rand.IntN(4)]
		})
	case 7:
		edit(func(s *spec, _ *workloadv1alpha1.Role) { s.Replicas = new(1 + c.rand.Int32N(3)) })
	case 8:
		edit(func(_ *spec, role *workloadv1alpha1.Role) { setClass(role, []string{"", "high"}[c.rand.IntN(2)]) })
	case 9:
		edit(func(s *spec, _ *workloadv1alpha1.Role) {
			s.SchedulerName = []string{"volcano", corev1.DefaultSchedulerName}[min(1, c.rand.IntN(4))]
		})
	case 10:
		if podGroups := all[*podGroup](c); len(podGroups) > 0 {
			c.delete(podGroups[c.rand.IntN(len(podGroups))])
		}
	}
}
