package change

import (
	"strings"
	"testing"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/shell"
)

func TestPauseSaysHowToKeepACanary(t *testing.T) {
	for name, tt := range map[string]struct {
		status workloadv1alpha1.ModelServingStatus
		want   bool
	}{
		"no rollout": {},
		"a rollout":  {workloadv1alpha1.ModelServingStatus{UpdateRevision: "new"}, true},
		"a rename":   {workloadv1alpha1.ModelServingStatus{UpdateRevision: "new", NameSplit: &workloadv1alpha1.NameSplitStatus{}}, false},
	} {
		got := describePause(&workloadv1alpha1.ModelServing{Status: tt.status}, shell.Cluster{}.Kubectl)
		if strings.Contains(got, "raise minReplicas or use a partition") != tt.want {
			t.Errorf("%s: %s", name, got)
		}
	}
}
