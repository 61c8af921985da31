package kueue

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
)

func TestOnlyATimeoutsReasonChoosesItsAdvice(t *testing.T) {
	pod := &corev1.Pod{DeletionTimestamp: &metav1.Time{}}
	for reason, want := range map[string]string{"WorkloadEvictedDueToPodsReadyTimeout": TimeoutAdvice, "WorkloadEvictedDueToPreempted": ""} {
		pod.Status.Conditions = []corev1.PodCondition{{Type: kueuepod.ConditionStopped, Status: corev1.ConditionTrue, Reason: reason, Message: "reworded"}}
		if got := EvictionAdvice(pod); got != want {
			t.Errorf("the advice for %s is %q, want %q", reason, got, want)
		}
	}
}
