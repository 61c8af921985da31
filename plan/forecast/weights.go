package forecast

import (
	batchv1 "k8s.io/api/batch/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/action"
)

func (c *cluster) writeJob(verb action.Verb, job *batchv1.Job) {
	if job.Name != weightsjob.Name(c.modelServing) {
		c.observed.Weights.NodeJobs = nil // A forecast assumes that the per-node download Jobs finish immediately.
		return
	}
	c.observed.Weights.Job = nil
	if verb == action.Create {
		c.setMetadata(job)
		c.observed.Weights.Job = job
	}
}

// finishDownload changes a planned status as if the weights download had succeeded, and stores the download's real
// progress in Forecast.Download.
func (s *simulation) finishDownload(status *workloadv1alpha1.ModelServingStatus) {
	if status.ObservedGeneration != s.modelServing.Generation {
		return // The plan ended early, before it considered the weights.
	}
	// Remove the download's Pod and the per-node Jobs, or the planner would keep polling their progress.
	s.observed.Weights.JobPod = nil
	s.observed.Weights.NodeJobs = nil
	records, pending := weightsjob.AssumeComplete(status.Weights, status.Conditions)
	if pending != "" {
		status.Weights, s.Download = records, pending
	}
}
