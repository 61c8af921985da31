package report

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/status"
)

func TestOnlyTheCauseTellsThatASchedulerIgnoresPods(t *testing.T) {
	pod := &state.Pod{Pod: &corev1.Pod{}}
	problem := func() podproblem.Problem {
		group := status.Group{Group: &state.Group{Name: "g", Replicas: []*state.Replica{{Pods: []*state.Pod{pod}}}}, Kept: true}
		return status.Problems(status.Input{ModelServing: &workloadv1alpha1.ModelServing{}, Groups: []status.Group{group}, Now: time.Unix(0, 0)})["g"]
	}

	ignored := problem()
	ignored.Message = "reworded"
	if ignored.Reason != workloadv1alpha1.ReasonUnschedulable || lacksCapacity(ignored) {
		t.Errorf("a Pod that no scheduler has looked at has the problem %+v, which must not count as a lack of capacity", ignored)
	}

	pod.Status.Conditions = []corev1.PodCondition{{
		Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, Message: `plugin "a" has not processed node b`,
	}}
	if refused := problem(); !lacksCapacity(refused) {
		t.Errorf("the problem %+v does not count as a lack of capacity", refused)
	}
}
