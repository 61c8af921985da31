package memory

import (
	"testing"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

func TestStartedModelGetsItsPodsBack(t *testing.T) {
	const limit = Limit(base + 10000*perPod)
	for name, tc := range map[string]struct {
		revision       string
		pods, existing int64
		passes         bool
	}{
		"new":                     {"", 10000, 0, true},
		"new and too large":       {"", 11000, 0, false},
		"half replaced":           {"a", 11000, 5500, true},
		"waking":                  {"a", 11000, 0, true},
		"running":                 {"a", 30000, 29000, true},
		"scaled past the webhook": {"a", 30000, 10, false},
	} {
		ms := &workloadv1alpha1.ModelServing{Status: workloadv1alpha1.ModelServingStatus{CurrentRevision: tc.revision}}
		if err := limit.CheckStored(ms, tc.pods, tc.existing); (err == nil) != tc.passes {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
