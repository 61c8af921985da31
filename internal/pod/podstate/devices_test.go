package podstate_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/pod/podstate"
)

// A forecast keeps the observed failures while it replaces and starts Pods.
func TestDeviceFailureAppliesOnlyToThePodThatStillWaits(t *testing.T) {
	pod := &corev1.Pod{
		Name: "p", UID: "first",
		Spec: corev1.PodSpec{NodeName: "node", ResourceClaims: []corev1.PodResourceClaim{{Name: "gpu"}}},
	}
	failures := podstate.FindDeviceFailures([]*corev1.Pod{pod}, []corev1.Event{{
		InvolvedObject: corev1.ObjectReference{Kind: "Pod", Name: pod.Name, UID: pod.UID},
		LastTimestamp:  metav1.Unix(1, 0),
		Type:           corev1.EventTypeWarning, Reason: podstate.ReasonDevicesNotPrepared, Message: "GPU is lost", Count: 2,
	}})
	if got := failures.Of(pod); got == nil || got.Message != "GPU is lost" || got.Attempts != 2 {
		t.Errorf("got %+v, want two attempts with the Event's message", got)
	}

	successor, started := pod.DeepCopy(), pod.DeepCopy()
	successor.UID = "second"
	started.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}
	for name, other := range map[string]*corev1.Pod{"the successor": successor, "the started Pod": started} {
		if got := failures.Of(other); got != nil {
			t.Errorf("%s has the failure %+v", name, got)
		}
	}
}
