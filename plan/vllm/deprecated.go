package vllm

import (
	"time"

	"github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/plan/action"
)

// ContainerName is the name of the container that runs vLLM.
//
// Deprecated: Read it from the Deployment.
const ContainerName = containerName

// Settle is the former name of StatusAfter.
//
// Deprecated: Use [Plan.StatusAfter].
func (p Plan) Settle(s Snapshot, faults []action.Fault, now time.Time) (v1alpha1.VLLMServiceStatus, []action.Event) {
	return p.StatusAfter(s, faults, now)
}
