package plan_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// twoReplicas returns a ModelServing with role replicas a-0 and a-1 of one Pod each in every group.
func twoReplicas(groups int32) *gangwaytesting.ModelServingWrapper {
	return gangwaytesting.MakeModelServing("ms").Replicas(groups).SchedulerName("default-scheduler").
		Role(gangwaytesting.MakeRole("a").Replicas(2).Obj())
}

func (f *fixture) setRoleReplicas(n int32) {
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Template.Roles[0].Replicas = new(n) })
}

func TestGroupGetsNoNewRevisionWhileOldPodsTerminate(t *testing.T) {
	f := newReadyFixture(t, twoReplicas(1).RecoveryPolicy(workloadv1alpha1.RecoverNone))
	f.Nodes = map[string]*corev1.Node{"node-0": {}}
	f.pod("ms-0-a-0-0").Terminating(f.now)
	f.pod("ms-0-a-1-0").Terminating(f.now)
	f.setImage(0, "registry.example/llm:2")
	f.setRoleReplicas(3)
	f.storeStatus(f.compute())
	f.expectWrites()
	f.removePods("ms-0-a-0-0", "ms-0-a-1-0")
	f.expectWrites("ms-0/0: Create Pod ms-0-a-0-0 (Create)", "ms-0/0: Create Pod ms-0-a-1-0 (Create)", "ms-0/0: Create Pod ms-0-a-2-0 (Create)")
}

func TestNoPodsAreCreatedDuringBackOff(t *testing.T) {
	f := newReadyFixture(t, twoReplicas(1).RecoveryPolicy(workloadv1alpha1.RecoverServingGroup))
	f.ModelServing = f.ModelServing.DeepCopy()
	f.ModelServing.Status.Recoveries = []workloadv1alpha1.RecoveryStatus{{
		Group: "ms-0", Count: 1, LastRecoveryTime: metav1.NewTime(f.now), Revision: f.Revisions[0].Name,
	}}
	f.removePods("ms-0-a-1-0")
	f.expectWrites()
}

func TestOutdatedGroupIsNotScaled(t *testing.T) {
	f := newReadyFixture(t, twoReplicas(2))
	f.setImage(0, "registry.example/llm:2")
	f.setRoleReplicas(1)
	f.expectWrites(createRevision, "ms-1/0: Delete Pod ms-1-a-0-0 (Rollout)", "ms-1/0: Delete Pod ms-1-a-1-0 (Rollout)")
}

// A group that a rollout has deleted gets the update revision even if the rollout is paused since.
func TestGroupDeletedBeforePauseGetsUpdateRevision(t *testing.T) {
	f := newReadyFixture(t, twoReplicas(1))
	f.Nodes = map[string]*corev1.Node{"node-0": {}}
	f.setImage(0, "registry.example/llm:2")
	f.storeStatus(f.compute())
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) {
		ms.Spec.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{Paused: true}
	})
	f.pod("ms-0-a-0-0").Terminating(f.now)
	f.pod("ms-0-a-1-0").Terminating(f.now)
	f.storeStatus(f.compute())
	f.removePods("ms-0-a-0-0", "ms-0-a-1-0")
	p := f.expectWrites("ms-0/0: Create Pod ms-0-a-0-0 (Create)", "ms-0/0: Create Pod ms-0-a-1-0 (Create)")
	for _, a := range p.Sequences[0].Stages[0] {
		if got, want := a.Object.GetLabels()[names.LabelRevision], f.Revisions[1].Labels[names.LabelRevision]; got != want {
			t.Errorf("Pod %s is of revision %s, want %s", a.Object.GetName(), got, want)
		}
	}
}

// Between the snapshot and the deletion, the group may become Ready.
func TestUnavailableGroupIsDeletedOnlyIfUnchanged(t *testing.T) {
	f := newReadyFixture(t, twoReplicas(2).Role(gangwaytesting.MakeRole("b").Obj()))
	f.pod("ms-1-b-0-0").NotReady(f.now.Add(-probeGrace))
	recovery := workloadv1alpha1.RecoveryStatus{Group: "ms-1", RoleID: "b-0", Count: 2, LastRecoveryTime: metav1.NewTime(f.now)}
	f.ModelServing.Status.Recoveries = []workloadv1alpha1.RecoveryStatus{recovery}
	f.setImage(0, "registry.example/llm:2")
	p := f.expectWrites(createRevision,
		"ms-1/0: Delete Pod ms-1-b-0-0 (Rollout)", "ms-1/1: Delete Pod ms-1-a-0-0 (Rollout)", "ms-1/1: Delete Pod ms-1-a-1-0 (Rollout)")
	first, second := p.Sequences[0].Stages[0][0], p.Sequences[0].Stages[1][0]
	if !first.IfUnchanged || second.IfUnchanged {
		t.Errorf("IfUnchanged is %v for the first Pod and %v for the second, want true and false", first.IfUnchanged, second.IfUnchanged)
	}
	if len(p.Status.Removals) != 1 || len(p.Status.Recoveries) != 0 {
		t.Errorf("removals %v, recoveries %v", p.Status.Removals, p.Status.Recoveries)
	}
	st, _ := p.StatusAfter(f.Snapshot, []action.Fault{{Action: first, Kind: action.Changed}}, f.now)
	if diff := cmp.Diff([]workloadv1alpha1.RecoveryStatus{recovery}, st.Recoveries); diff != "" || len(st.Removals) != 0 {
		t.Errorf("after the Pod has changed: removals %v, recoveries (-want +got):\n%s", st.Removals, diff)
	}
}

// Groups are written in parallel, and the scheduler may not have seen a waiting Pod yet.
func TestWaitingPodsAreWithdrawnBeforeNodesAreFreed(t *testing.T) {
	f := newReadyFixture(t, twoReplicas(2))
	for _, name := range []string{"ms-0-a-1-0", "ms-1-a-1-0"} {
		pod := f.pod(name)
		pod.Spec.NodeName, pod.Status = "", corev1.PodStatus{Phase: corev1.PodPending}
	}
	f.setImage(0, "registry.example/llm:2")
	f.carryOut(createRevision, "ms-0/0: Delete Pod ms-0-a-1-0 (MakeRoom)", "ms-1/0: Delete Pod ms-1-a-1-0 (Rollout)")
	f.removePods("ms-0-a-1-0", "ms-1-a-1-0")
	f.expectWrites("ms-1/0: Delete Pod ms-1-a-0-0 (Rollout)")
}

// Gangway 0.1.0 stored any JSON there.
func TestMalformedEvictionStrategyStopsNoRollout(t *testing.T) {
	for _, raw := range []string{`"text"`, `[1]`, `{"minAvailable":{}}`} {
		f := newRoutedFixture(t, func(s *workloadv1alpha1.ModelServingSpec) {
			s.RolloutStrategy = &workloadv1alpha1.RolloutStrategy{EvictionStrategy: &apiextensionsv1.JSON{Raw: []byte(raw)}}
		})
		f.setImage(0, "registry.example/llm:2")
		f.expectWrites(createRevision, "ms-1/0: Update Pod ms-1-a-0-0 (Select)", "ms-1/1: Delete Pod ms-1-a-0-0 (Rollout)")
	}
}

func TestUnscheduledGroupIsRemovedBeforeOneThatLoads(t *testing.T) {
	f := newReadyFixture(t, gangwaytesting.MakeModelServing("ms").Replicas(3).SchedulerName("default-scheduler").Role(gangwaytesting.MakeRole("a").Obj()))
	unscheduled, loading := f.pod("ms-1-a-0-0"), f.pod("ms-2-a-0-0")
	unscheduled.Spec.NodeName, unscheduled.Status = "", corev1.PodStatus{Phase: corev1.PodPending}
	loading.Status = corev1.PodStatus{Phase: corev1.PodPending}
	f.updateSpec(func(ms *workloadv1alpha1.ModelServing) { ms.Spec.Replicas = ptr.To[int32](2) })
	f.expectWrites("ms-1/0: Delete Pod ms-1-a-0-0 (ScaleDown)")
}
