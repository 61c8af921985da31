package poddryrun

import "testing"

// The texts are literals, because released webhooks send them.
func TestReleasedOutcomesAreRecognized(t *testing.T) {
	if !IsTimeout("the API server or a webhook for Pods did not respond within 1 s") {
		t.Error("a timeout is not recognized")
	}
	if !IsHidden("you are not allowed to create Pods in this namespace; the object's status will show the reason") {
		t.Error("a hidden reason is not recognized")
	}
}

func TestAPolicysMessageIsNoOutcome(t *testing.T) {
	const denial = `admission webhook "a" denied the request: you are not allowed to create Pods, because the scanner did not respond`
	if IsTimeout(denial) || IsHidden(denial) {
		t.Errorf("%q counts as an outcome of Gangway's", denial)
	}
}
