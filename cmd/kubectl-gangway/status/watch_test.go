package status

import (
	"testing"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
)

func TestWatchNamesAWorkloadByItsKind(t *testing.T) {
	group := modelstatus.Part{Kind: "ServingGroup", Name: "m-0", Parts: []modelstatus.Part{{Kind: "Workload", Name: "m-0", State: "Admitted"}}}
	v := view{runner: &runner{}, models: []modelstatus.Model{{Parts: []modelstatus.Part{group}}}}
	if states := v.states(); states["Workload m-0"] != "Admitted" {
		t.Errorf(`"Workload m-0" is not Admitted in %v`, states)
	}
}
