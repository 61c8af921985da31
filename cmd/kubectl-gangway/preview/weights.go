package preview

import (
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/footprint"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/vllm"
)

// afterDownload returns a VLLMService's snapshot as it would be once its weights download has succeeded. pending
// describes the download's current progress, or is empty if there is nothing to wait for.
func afterDownload(s vllm.Snapshot, now time.Time) (after vllm.Snapshot, pending string) {
	footprint.AssumePVC(&s.Weights)
	status := vllm.Compute(s, now).Status
	s.VLLMService = s.VLLMService.DeepCopy()
	s.VLLMService.Status.Weights, pending = weightsjob.AssumeComplete(status.Weights, status.Conditions)
	return s, pending
}

func (p *printer) download(pending string) {
	if pending != "" {
		p.line("Weights", nil, pending)
		p.line("", nil, "Pods are not updated until the weights are downloaded; the plan assumes that the download succeeds")
	}
}
