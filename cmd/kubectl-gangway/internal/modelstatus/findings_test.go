package modelstatus

import (
	"slices"
	"testing"

	"github.com/gangway-serving/gangway/plan/explain"
)

func TestPodsThatDifferOnlyInTheirAgeShareAFinding(t *testing.T) {
	of := func(pod, why string) explain.Finding {
		return explain.Finding{Subject: "Pod", Names: []string{pod}, Why: []string{"Pod " + pod + ": " + why}}
	}
	merged := Merge([]explain.Finding{of("llm-a", "no node (for 2m31s)"), of("llm-b", "no node (for 2m30s)"), of("llm-c", "no image (for 2m30s)")})
	if len(merged) != 2 || !slices.Equal(merged[0].Names, []string{"llm-a", "llm-b"}) {
		t.Errorf("got %+v", merged)
	}
}
