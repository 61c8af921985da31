package weights

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The messages are literals, because earlier releases have stored them.
func TestOnlyAJobThatCannotStartLackedAPodOrANode(t *testing.T) {
	for _, tc := range []struct {
		reason, message string
		want            bool
	}{
		{ReasonJobCannotStart, `Job "a" cannot start: it has no Pod: exceeded quota`, true},
		{ReasonJobCannotStart, `Job "a" cannot start: it needs a node that suits both the engine's Pods and the claim`, true},
		{ReasonJobCannotStart, `Job "a" cannot start: its image cannot be pulled`, false},
		{reasonJobFailed, `Job "a" failed: the mirror says that it needs a node`, false},
	} {
		if got := lackedPodOrNode(metav1.Condition{Reason: tc.reason, Message: tc.message}); got != tc.want {
			t.Errorf("%s, %s: got %t, want %t", tc.reason, tc.message, got, tc.want)
		}
	}
}
