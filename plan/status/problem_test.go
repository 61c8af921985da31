package status

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/plan/internal/podproblem"
)

func TestAPendingRecoveryIsAddedWhateverTheMessageSays(t *testing.T) {
	const recovery = "it will be recreated"
	s := newFixture(t)
	s.starting("ms-1-prefill-0-0").Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name: "c", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull", Message: "not found; " + recovery}},
	}}
	in := s.input(func(in *Input) { in.Groups[1].PendingRecovery = recovery })

	plain := Problems(in)["ms-1"].Message
	if !strings.HasSuffix(plain, recovery) {
		t.Errorf("the message %q has lost a part of the kubelet's", plain)
	}
	if got, want := (&diagnoser{Input: &in}).diagnose(in.Groups).Message, plain+"; "+recovery; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestReadyRepeatsAProblemUnlessTheRolloutNamesIt(t *testing.T) {
	refusal := podproblem.Details{Cause: podproblem.QueueRefusal}
	for name, tc := range map[string]struct {
		update metav1.Condition
		found  podproblem.Problem
		want   bool
	}{
		"a stalled rollout":         {metav1.Condition{Reason: workloadv1alpha1.ReasonRolloutStalled}, podproblem.Problem{Message: "reworded"}, true},
		"a refusal of the queue":    {metav1.Condition{}, podproblem.Problem{Message: "reworded", Details: refusal}, true},
		"a refusal with a recovery": {metav1.Condition{}, podproblem.Problem{Details: refusal, HasPendingRecovery: true}, false},
		"the same words by chance":  {metav1.Condition{Message: "same"}, podproblem.Problem{Message: "same"}, false},
	} {
		if got := isNamedBy(tc.update, &tc.found); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}
