package modellist

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
)

func TestRolloutsOfBothKindsAreUpdating(t *testing.T) {
	for reason, want := range map[string]bool{
		workloadv1alpha1.ReasonRollingUpdate:        true,
		aiinfrav1alpha1.ReasonDeploymentProgressing: true,
		workloadv1alpha1.ReasonGroupsCreating:       false,
	} {
		ready := metav1.Condition{Type: workloadv1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: reason}
		if got := phaseOf(modelstatus.Model{State: modelstatus.State(reason)}, []metav1.Condition{ready}); got.IsUpdating != want {
			t.Errorf("%s: got the phase %+v, want IsUpdating to be %t", reason, got, want)
		}
	}
}
