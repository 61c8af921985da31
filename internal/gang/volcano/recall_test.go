package volcano_test

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/volcano"
)

func TestRecallFindsTheStateOfAQueueByReason(t *testing.T) {
	for name, tc := range map[string]struct {
		stored metav1.Condition
		want   volcano.QueueState
	}{
		"another wording": {metav1.Condition{Reason: workloadv1alpha1.ReasonQueueNotFound, Message: `there is no queue "q"`}, volcano.QueueMissing},
		"another queue":   {metav1.Condition{Reason: workloadv1alpha1.ReasonQueueNotOpen, Message: `queue "old" is not open`}, volcano.QueueUnknown},
		"another reason":  {metav1.Condition{Reason: workloadv1alpha1.ReasonCrashLooping, Message: `queue "q" does not exist`}, volcano.QueueUnknown},
	} {
		s := &volcano.Scheduler{Queue: volcano.Queue{Name: "q"}}
		if s.Recall([]metav1.Condition{tc.stored}); s.Queue.State != tc.want {
			t.Errorf("%s: the state is %v, want %v", name, s.Queue.State, tc.want)
		}
	}
}

// recallPod returns the obstacles that a client recalls for a Pod that Volcano could not schedule.
func recallPod(conditions []metav1.Condition) gang.Obstacles {
	pod := &corev1.Pod{
		Spec:   corev1.PodSpec{SchedulerName: "volcano"},
		Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodScheduled, Reason: corev1.PodReasonUnschedulable}}},
	}
	return volcano.RecallPodObstacles([]*corev1.Pod{pod}, conditions)[pod.Name]
}

// The messages are literals, because a change of the constants would break clients that read a stored status.
func TestStoredObstaclesKeepTheirKinds(t *testing.T) {
	for message, want := range map[string]gang.ObstacleKind{
		`queue "q" has too little cpu left; raise the capability, or free some of it`:                              gang.QueueShortage,
		`queue "q" is held by a gang; shrink or delete what waits there, or raise the capability`:                  gang.QueueReserved,
		`queue "q" may be held by a gang; if the nodes have room for this gang, shrink or delete what waits there`: gang.ClusterReserved,
	} {
		got := recallPod([]metav1.Condition{{Message: "no nodes; " + message}})
		if !slices.Equal(got, gang.Obstacles{{Kind: want, Message: message}}) {
			t.Errorf("got %v, want kind %v for %q", got, want, message)
		}
	}
}
