package forecast

import (
	batchv1 "k8s.io/api/batch/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/action"
)

func (c *cluster) writeJob(verb action.Verb, job *batchv1.Job) {
	if job.Name != weightsjob.Name(c.modelServing) {
		c.observed.Weights.SetNodeJobs(nil) // A forecast assumes that all nodes get the files at once.
		return
	}
	c.observed.Weights.Job = nil
	if verb == action.Create {
		c.setMetadata(job)
		c.observed.Weights.Job = job
	}
}

// finishDownload changes a planned status as if the download had succeeded, and notes how far it really is.
func (s *simulation) finishDownload(status *workloadv1alpha1.ModelServingStatus) {
	if status.ObservedGeneration != s.modelServing.Generation {
		return // The plan has ended before it came to the weights.
	}
	// The planner would keep asking for the progress of the Jobs.
	s.observed.Weights.JobPod = nil
	s.observed.Weights.SetNodeJobs(nil)
	records, pending := weightsjob.AssumeComplete(status.Weights, status.Conditions)
	if pending != "" {
		status.Weights, s.Download = records, pending
	}
}
