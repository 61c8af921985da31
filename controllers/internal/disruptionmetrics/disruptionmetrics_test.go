package disruptionmetrics

import (
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func newModel(t *testing.T) *workloadv1alpha1.ModelServing {
	t.Cleanup(func() {
		Delete(types.NamespacedName{Namespace: "ns", Name: "ms"})
		if n := testutil.CollectAndCount(standbyReplicas) + testutil.CollectAndCount(startsFailing) + testutil.CollectAndCount(moves); n != 0 {
			t.Errorf("%d series remain after the model was deleted", n)
		}
	})
	return &workloadv1alpha1.ModelServing{Namespace: "ns", Name: "ms"}
}

func TestOnlyTheCurrentReasonHasASeries(t *testing.T) {
	ms := newModel(t)
	for _, reason := range reasons {
		ms.Status.Conditions = nil
		Report(ms, nil)
		if n := testutil.CollectAndCount(startsFailing); n != 0 {
			t.Errorf("a model without the condition has %d series", n)
		}
		for _, current := range []string{workloadv1alpha1.ReasonMoving, reason} {
			ms.Status.Conditions = []metav1.Condition{{Type: workloadv1alpha1.ConditionStartsFailing, Status: metav1.ConditionTrue, Reason: current}}
			Report(ms, nil)
		}
		if n := testutil.CollectAndCount(startsFailing); n != 1 || testutil.ToFloat64(startsFailing.WithLabelValues("ns", "ms", reason)) != 1 {
			t.Errorf("with the reason %s, there are %d series, want only that reason's", reason, n)
		}
	}
}

func TestEachMoveIsCountedOnce(t *testing.T) {
	type list = []workloadv1alpha1.MoveStatus
	move := func(node string, second int64) workloadv1alpha1.MoveStatus {
		return workloadv1alpha1.MoveStatus{Node: node, Time: metav1.NewTime(time.Unix(second, 0))}
	}
	first, second, third, fourth := move("a", 1), move("b", 2), move("b", 3), move("c", 4)
	ms := newModel(t)
	ms.Status.FailedStarts = []workloadv1alpha1.FailedStartsStatus{{Moves: list{first}}}
	Report(ms, nil)
	for _, step := range []struct {
		name          string
		open, avoided list
		want          float64
	}{
		{"an earlier leader made the first move", list{first}, nil, 0},
		{"the replica moves again", list{first, second}, nil, 1},
		{"it leaves the same node again", list{first, second, third}, nil, 2},
		{"it serves", nil, list{first, third}, 2},
		{"a replacement takes over from another replica", nil, list{first, third, fourth}, 3},
		{"the nodes are no longer avoided", nil, nil, 3},
	} {
		after := workloadv1alpha1.ModelServingStatus{FailedStarts: []workloadv1alpha1.FailedStartsStatus{{Moves: step.open}}, AvoidedNodes: step.avoided}
		RecordMoves(ms, &after)
		ms.Status = after
		if got := testutil.ToFloat64(moves); got != step.want {
			t.Errorf("%s: %v moves are counted, want %v", step.name, got, step.want)
		}
	}
}
