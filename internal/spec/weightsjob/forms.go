package weightsjob

import (
	"encoding/json"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Only the API server knows which Pods a namespace's LimitRanges, quotas and policies admit. A planned Job therefore
// carries alternative Pod templates, called forms, and the controller creates the first form that passes a dry run.

// annotationForms carries a Job's alternative Pod templates from the planner to the controller. It is removed before
// the Job is created.
const annotationForms = "gangway.dev/weights-other-forms"

// SetOtherForms attaches alternative Pod templates to a planned Job, in order of preference, to be tried if its own
// template is rejected. They need no command, because Forms copies it from the Job.
func SetOtherForms(job *batchv1.Job, forms []corev1.PodTemplateSpec) {
	data, _ := json.Marshal(forms) // Marshaling API types cannot fail.
	metav1.SetMetaDataAnnotation(&job.ObjectMeta, annotationForms, string(data))
}

// Forms returns the variants of a planned Job in order of preference: the Job itself, followed by one Job for each
// alternative Pod template.
func Forms(planned *batchv1.Job) []*batchv1.Job {
	var others []corev1.PodTemplateSpec
	_ = json.Unmarshal([]byte(planned.Annotations[annotationForms]), &others) // Without the annotation, there are no alternatives.
	first := planned.DeepCopy()
	delete(first.Annotations, annotationForms)
	jobs := []*batchv1.Job{first}
	for _, template := range others {
		job := first.DeepCopy()
		template.Spec.Containers[0].Command = job.Spec.Template.Spec.Containers[0].Command
		job.Spec.Template = template
		jobs = append(jobs, job)
	}
	return jobs
}
