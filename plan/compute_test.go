package plan_test

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	schedulingv1beta1 "volcano.sh/apis/pkg/apis/scheduling/v1beta1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/schedulers"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

const createRevision = "before: Create *v1.ControllerRevision (Revision)"

func TestGroupIsCreatedInOrder(t *testing.T) {
	f := &fixture{t, state.Snapshot{ModelServing: twoRoles().Obj(), Schedulers: gangtest.Volcano()}, startTime}
	p := f.expectWrites(createRevision,
		"ms-0/0: Create PodGroup ms-0 (Create)",
		"ms-0/1: Create Service ms-0-a-0-0 (Create)",
		"ms-0/2: Create Pod ms-0-a-0-0 (Create)",
		"ms-0/2: Create Pod ms-0-a-0-1 (Create)",
		"ms-0/2: Create Pod ms-0-b-0-0 (Create)",
	)
	if p.StatusFirst {
		t.Error("StatusFirst is true, but the plan deletes nothing")
	}
}

func TestStatusIsWrittenBeforeManyCreates(t *testing.T) {
	for replicas, want := range map[int32]bool{20: false, 60: true} {
		f := &fixture{t, state.Snapshot{ModelServing: twoRoles().Replicas(replicas).Obj(), Schedulers: gangtest.Volcano()}, startTime}
		p := f.compute()
		if p.StatusFirst != want {
			t.Errorf("StatusFirst is %t for %d ServingGroups, want %t", p.StatusFirst, replicas, want)
		}
		if c := meta.FindStatusCondition(p.Status.Conditions, workloadv1alpha1.ConditionReady); c == nil || c.Reason != workloadv1alpha1.ReasonGroupsCreating {
			t.Errorf("condition Ready is %+v, want reason GroupsCreating", c)
		}
	}
}

func TestWritesForExistingGroups(t *testing.T) {
	for name, tc := range map[string]struct {
		ms     *gangwaytesting.ModelServingWrapper
		change func(*fixture)
		want   []string
	}{
		"a converged ModelServing: nothing is written": {ms: twoRoles(), change: func(*fixture) {}},
		"a ModelServing that is being deleted is left to the garbage collector": {
			ms: twoRoles(),
			change: func(f *fixture) {
				f.Pods = nil
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.DeletionTimestamp = new(metav1.NewTime(f.now)) })
			},
		},
		"nothing is written for an invalid spec": {
			ms: twoRoles(),
			change: func(f *fixture) {
				f.Pods = nil
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].WorkerTemplate = nil })
			},
		},
		"nothing is written for more Pods than a cluster can have": {
			ms: twoRoles(),
			change: func(f *fixture) {
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](math.MaxInt32) })
			},
		},
		"a Service that another client deleted is created again": {
			ms: twoRoles(), change: func(f *fixture) { f.Services = nil },
			want: []string{"ms-0/0: Create Service ms-0-a-0-0 (Create)"},
		},
		"a changed selector of a Service is restored": {
			ms: twoRoles(),
			change: func(f *fixture) {
				s := f.Services[0].DeepCopy()
				delete(s.Spec.Selector, names.LabelEntry)
				f.Services = []*corev1.Service{s}
			},
			want: []string{"ms-0/0: Update Service ms-0-a-0-0 (Drift)"},
		},
		"a PodGroup that another client deleted is created again, and its Pods are kept": {
			ms: twoRoles(), change: func(f *fixture) { f.Gangs = nil },
			want: []string{"ms-0/0: Create PodGroup ms-0 (Create)"},
		},
		"a change of the gang policy updates the PodGroup": {
			ms: twoRoles(),
			change: func(f *fixture) {
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
					ms.Spec.Template.GangPolicy = &workloadv1alpha1.GangPolicy{MinRoleReplicas: map[string]int32{"a": 1}}
				})
			},
			want: []string{"ms-0/0: Update PodGroup ms-0 (Drift)"},
		},
		"Volcano is installed later: only the PodGroups are created": {
			ms: twoRoles(), change: func(f *fixture) { f.Gangs = nil },
			want: []string{"ms-0/0: Create PodGroup ms-0 (Create)"},
		},
		"Volcano is uninstalled: nothing is written": {
			ms: twoRoles(), change: func(f *fixture) { f.Gangs, f.Schedulers = nil, schedulers.Set{} },
		},
		"a role is scaled up: the gang does not require the new Pods yet": {
			ms: twoRoles(),
			change: func(f *fixture) {
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](2) })
			},
			want: []string{
				"before: Update *v1.ControllerRevision (Revision)",
				"ms-0/0: Create Service ms-0-a-1-0 (Create)",
				"ms-0/1: Create Pod ms-0-a-1-0 (Create)",
				"ms-0/1: Create Pod ms-0-a-1-1 (Create)",
			},
		},
		"a role is scaled down: the entry of the last replica is deleted first": {
			ms: gangwaytesting.MakeModelServing("ms").Role(gangwaytesting.MakeRole("a").Replicas(2).Workers(1).Obj()),
			change: func(f *fixture) {
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](1) })
			},
			want: []string{
				"before: Update *v1.ControllerRevision (Revision)",
				"ms-0/0: Delete Pod ms-0-a-1-0 (ScaleDown)",
				"ms-0/1: Update PodGroup ms-0 (Drift)",
			},
		},
		"a group is removed: its Services are deleted with its last Pods, and then its PodGroup": {
			ms: gangwaytesting.MakeModelServing("ms").Replicas(2).Role(gangwaytesting.MakeRole("a").Workers(1).Obj()),
			change: func(f *fixture) {
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](1) })
				f.storeStatus(f.expectWrites("ms-1/0: Delete Pod ms-1-a-0-0 (ScaleDown)"))
				f.removePods("ms-1-a-0-0")
			},
			want: []string{
				"ms-1/0: Delete Pod ms-1-a-0-1 (ScaleDown)",
				"ms-1/0: Delete Service ms-1-a-0-0 (ScaleDown)",
				"ms-1/1: Delete PodGroup ms-1 (ScaleDown)",
			},
		},
		"scaling down removes the group with the lowest deletion cost": {
			ms: oneRole(3),
			change: func(f *fixture) {
				f.pod("ms-1-a-0-0").DeletionCost("-10")
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](2) })
			},
			want: []string{
				"ms-1/0: Delete Pod ms-1-a-0-0 (ScaleDown)",
				"ms-1/1: Delete PodGroup ms-1 (ScaleDown)",
			},
		},
		"replica 0 is deleted if it is not Ready, and an autoscaler counts another one": {
			ms: gangwaytesting.MakeModelServing("ms").SchedulerName("default-scheduler").Role(gangwaytesting.MakeRole("a").Replicas(2).Obj()),
			change: func(f *fixture) {
				f.pod("ms-0-a-0-0").NotReady(f.now)
				f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = ptr.To[int32](1) })
			},
			want: []string{
				"before: Update *v1.ControllerRevision (Revision)",
				"ms-0/0: Update Pod ms-0-a-1-0 (Select)",
				"ms-0/1: Delete Pod ms-0-a-0-0 (ScaleDown)",
			},
		},
		"a Pod is not created while one of its name is terminating": {
			ms: oneRole(1).RecoveryPolicy(workloadv1alpha1.RecoverNone),
			change: func(f *fixture) {
				f.pod("ms-0-a-0-0").Terminating(f.now)
			},
		},
		"no PodGroup is created while all Pods of the group are terminating": {
			ms: oneRole(1).RecoveryPolicy(workloadv1alpha1.RecoverNone),
			change: func(f *fixture) {
				f.Gangs = nil
				f.pod("ms-0-a-0-0").Terminating(f.now)
			},
		},
		"a Pod with an unexpected name is deleted": {
			ms: oneRole(1),
			change: func(f *fixture) {
				unexpected := f.Pods[0].DeepCopy()
				unexpected.Name, unexpected.UID = "ms-copy", "copy"
				f.Pods = append(slices.Clone(f.Pods), unexpected)
			},
			want: []string{"unexpected/0: Delete Pod ms-copy (Unwanted)"},
		},
		"with another scheduler, existing PodGroups are deleted": {
			ms: oneRole(1).SchedulerName("default-scheduler"),
			change: func(f *fixture) {
				pg := &schedulingv1beta1.PodGroup{Name: "ms-0"}
				f.Gangs = append(f.Gangs, pg)
			},
			want: []string{"ms-0/0: Delete PodGroup ms-0 (Unwanted)"},
		},
		"a Pod that hangs on a deleted node is force deleted": {
			ms: oneRole(1).RecoveryPolicy(workloadv1alpha1.RecoverNone),
			change: func(f *fixture) {
				f.pod("ms-0-a-0-0").Terminating(f.now.Add(-time.Minute))
			},
			want: []string{"ms-0/0: ForceDelete Pod ms-0-a-0-0 (StuckTerminating)"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newReadyFixture(t, tc.ms)
			f.t = t
			f.Nodes = map[string]*corev1.Node{}
			if name != "a Pod that hangs on a deleted node is force deleted" {
				f.Nodes["node-0"] = &corev1.Node{}
			}
			tc.change(f)
			f.expectWrites(tc.want...)
		})
	}
}

func TestRoleRollingUpdateReplacesOnlyTheChangedRole(t *testing.T) {
	f := newReadyFixture(t, twoRoles().Rollout(workloadv1alpha1.RoleRollingUpdate).SchedulerName("default-scheduler"))
	f.setImage(1, "registry.example/llm:2")
	p := f.expectWrites(createRevision, "ms-0/0: Delete Pod ms-0-b-0-0 (Rollout)")
	if p.Status.AvailableReplicas != 0 {
		t.Errorf("%d groups are available while the only group is updated", p.Status.AvailableReplicas)
	}
}

func TestChangeOfRolloutTypeRestartsNoPods(t *testing.T) {
	f := newReadyFixture(t, twoRoles().Rollout(workloadv1alpha1.RoleRollingUpdate).SchedulerName("default-scheduler"))
	f.setImage(1, "registry.example/llm:2")
	f.storeStatus(f.compute())
	f.ModelServing.Status.Removals = nil
	update := f.Revisions[1]
	p := f.pod("ms-0-b-0-0")
	p.Labels[names.LabelRevision] = update.Labels[names.LabelRevision]
	p.Labels[names.LabelRoleTemplateHash] = roleHashOf(t, update, "b")
	f.expectWrites()
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.RolloutStrategy.Type = workloadv1alpha1.ServingGroupRollingUpdate
	})
	f.expectWrites()
}

func TestRevisionHistory(t *testing.T) {
	f := newReadyFixture(t, oneRole(1).RevisionHistoryLimit(1))
	for i := range 3 {
		old := f.Revisions[0].DeepCopy()
		old.Name, old.UID = fmt.Sprintf("ms-old%d", i), types.UID(fmt.Sprint(i))
		old.Labels = map[string]string{names.LabelModelServing: "ms", names.LabelRevision: fmt.Sprintf("old%d", i)}
		old.Revision = int64(-3 + i)
		old.Data.Raw = fmt.Appendf(nil, `{"roles":[{"name":"a","entryTemplate":{"spec":{"containers":[{"name":"x%d"}]}}}]}`, i)
		f.Revisions = append(f.Revisions, old)
	}
	f.expectWrites("after: Delete ControllerRevision ms-old0 (RevisionHistory)", "after: Delete ControllerRevision ms-old1 (RevisionHistory)")
}

func TestStatusReportsAnInvalidSpec(t *testing.T) {
	f := newReadyFixture(t, twoRoles())
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].WorkerTemplate = nil })
	p := f.compute()
	c := meta.FindStatusCondition(p.Status.Conditions, workloadv1alpha1.ConditionReady)
	want := "spec.template.roles[a].workerTemplate: required when workerReplicas is above 0; add it or set workerReplicas to 0"
	if c == nil || c.Status != metav1.ConditionFalse || c.Reason != workloadv1alpha1.ReasonInvalidSpec || c.Message != want {
		t.Errorf("Ready is %+v", c)
	}
	if len(p.Events) != 1 || p.Events[0].Reason != workloadv1alpha1.ReasonInvalidSpec {
		t.Errorf("Events %v", p.Events)
	}
	f.storeStatus(p)
	if p := f.compute(); len(p.Events) > 0 {
		t.Errorf("Events again: %v", p.Events)
	}
}
