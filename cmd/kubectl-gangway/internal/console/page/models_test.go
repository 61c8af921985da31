package page

import (
	"testing"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/explain"
)

func TestARolloutKeepsItsMessageWhateverItsWordIs(t *testing.T) {
	for isUpdating, want := range map[bool]string{true: "the rollout's message", false: "a finding"} {
		m := modellist.Model{Phase: modellist.Phase{Tone: modellist.Changing, Word: "Reworded", Message: "the rollout's message", IsUpdating: isUpdating}}
		v := Models{Causes: map[modelinfo.ID][]explain.Finding{m.ID: {{Why: []string{"a finding"}}}}}
		if got := v.row(m, time.Time{}).Why; got != want {
			t.Errorf("IsUpdating is %t: got %q, want %q", isUpdating, got, want)
		}
	}
}
