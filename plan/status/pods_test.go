package status

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/plan/state"
)

func TestDiagnosePodsReportsTheEvictionOfACrashedPod(t *testing.T) {
	killed := corev1.ContainerStatus{Name: "server", State: corev1.ContainerState{
		Terminated: &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "Error"},
	}}
	pod := &corev1.Pod{
		Name: "a",
		Status: corev1.PodStatus{
			Phase: corev1.PodFailed, Reason: "Evicted", Message: "low on memory",
			ContainerStatuses: []corev1.ContainerStatus{killed},
		},
	}
	reason, message, transient := DiagnosePods(state.Blockers{}, pod)
	const want = `Pod "a" is in phase Failed: Evicted: low on memory; container "server": exit code 137: Error`
	if reason != "PodFailed" || message != want || transient {
		t.Errorf("DiagnosePods: %s, %s, transient %t; want PodFailed, %s", reason, message, transient, want)
	}
}
