package kueue

import (
	"testing"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

func TestSubmissionOfAVLLMService(t *testing.T) {
	type labels = map[string]string
	inQueue := labels{LabelQueue: "team", LabelPriorityClass: "low"}
	for name, tc := range map[string]struct {
		ofModel, ofPods         labels
		scheduler, queue, class string
	}{
		"no labels":                       {},
		"the model's labels":              {ofModel: inQueue, queue: "team", class: "low"},
		"a priority class in spec.labels": {ofModel: inQueue, ofPods: labels{LabelPriorityClass: "high"}, queue: "team", class: "high"},
		"the same queue in spec.labels":   {ofModel: inQueue, ofPods: labels{LabelQueue: "team"}, queue: "team", class: "low"},
		"another queue in spec.labels":    {ofModel: inQueue, ofPods: labels{LabelQueue: "other"}, class: "low"},
		"a queue only in spec.labels":     {ofPods: labels{LabelQueue: "team"}},
		"a model that Volcano schedules":  {ofModel: inQueue, scheduler: podmeta.SchedulerVolcano, class: "low"},
	} {
		v := &aiinfrav1alpha1.VLLMService{}
		v.Labels, v.Spec.Labels, v.Spec.SchedulerName = tc.ofModel, tc.ofPods, tc.scheduler
		if queue, class := SubmissionOf(v); queue != tc.queue || class != tc.class {
			t.Errorf("%s: got the queue %q and the class %q, want %q and %q", name, queue, class, tc.queue, tc.class)
		}
	}
}
