package plan_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	simulated "github.com/gangway-serving/gangway/internal/testing/fixture"
	"github.com/gangway-serving/gangway/plan"
)

func TestRolloutWaitsForTheQueue(t *testing.T) {
	for name, ms := range map[string]*gangwaytesting.ModelServingWrapper{
		"groups": oneRole(2), "surge": oneRole(2).MaxSurge("1"), "roles": oneRole(2).Rollout(workloadv1alpha1.RoleRollingUpdate),
	} {
		for queue, reason := range map[volcano.QueueState]string{
			volcano.QueueNotOpen: workloadv1alpha1.ReasonQueueNotOpen, volcano.QueueMissing: workloadv1alpha1.ReasonQueueNotFound,
			volcano.QueueOpen: workloadv1alpha1.ReasonRollingUpdate, volcano.QueueUnknown: workloadv1alpha1.ReasonRollingUpdate,
		} {
			f := newReadyFixture(t, ms.Clone())
			f.Schedulers.Volcano.Queue = volcano.Queue{Name: "default", State: queue}
			f.setImage(0, "llm:next")
			p := f.compute()
			if got := meta.FindStatusCondition(p.Status.Conditions, workloadv1alpha1.ConditionUpdateInProgress).Reason; got != reason {
				t.Errorf("%s: the reason is %s, want %s", name, got, reason)
			}
			if strings.Contains(strings.Join(writes(p), "\n"), " Pod ") != (reason == workloadv1alpha1.ReasonRollingUpdate) {
				t.Errorf("%s, %s: writes %v", name, reason, writes(p))
			}
		}
	}
}

func TestEscalationWaitsForTheQueue(t *testing.T) {
	for queue, want := range map[volcano.QueueState]bool{volcano.QueueOpen: true, volcano.QueueNotOpen: false} {
		f := simulated.New(t, gangwaytesting.MakeModelServing("ms").Replicas(2).Role(gangwaytesting.MakeRole("a").Replicas(2).Obj())).Converge()
		f.RemovePod("ms-0-a-0-0")
		f.Reconcile()
		f.Reconcile()
		f.Pod("ms-0-a-0-0").Spec.NodeName = "node-0" // It never becomes Ready.
		f.Schedulers.Volcano.Queue = volcano.Queue{Name: "default", State: queue}
		got := strings.Join(writes(plan.Compute(f.Snapshot, f.Now.Add(time.Hour))), "\n")
		if strings.Contains(got, "Delete Pod ms-0-a-1-0") != want {
			t.Errorf("the queue is open: %v; writes:\n%s", want, got)
		}
	}
}
