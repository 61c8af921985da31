package kueue

import (
	"cmp"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// SubmissionOf returns the queue and the priority class for new Pods of a VLLMService if kueue.enabled is set. The queue is "" if
// the Pods are not submitted. Admission rejects a queue label together with Volcano or with another queue in spec.labels, but a model
// can be older than that rule.
func SubmissionOf(v *aiinfrav1alpha1.VLLMService) (queue, priorityClass string) {
	queue = QueueOf(v)
	if v.Spec.SchedulerName == podmeta.SchedulerVolcano || cmp.Or(v.Spec.Labels[LabelQueue], queue) != queue {
		queue = ""
	}
	return queue, cmp.Or(v.Spec.Labels[LabelPriorityClass], v.Labels[LabelPriorityClass])
}
