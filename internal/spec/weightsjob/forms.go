package weightsjob

import (
	"encoding/json"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Only the API server knows which Pods the LimitRanges, quotas and policies of a namespace admit. So a planned Job brings
// other forms of its Pod, and its writer creates the first that passes a dry run.

// annotationForms has those forms on the way from the plan to the writer. No stored Job has it.
const annotationForms = "gangway.dev/weights-other-forms"

// SetOtherForms gives a planned Job the templates to try if its own is refused, best first. They need no command.
func SetOtherForms(job *batchv1.Job, forms []corev1.PodTemplateSpec) {
	data, _ := json.Marshal(forms) // API types always have a JSON form.
	metav1.SetMetaDataAnnotation(&job.ObjectMeta, annotationForms, string(data))
}

// Forms returns the Jobs that a planned one stands for, best first. There is at least one.
func Forms(planned *batchv1.Job) []*batchv1.Job {
	var others []corev1.PodTemplateSpec
	_ = json.Unmarshal([]byte(planned.Annotations[annotationForms]), &others) // Without the annotation, there are none.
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
