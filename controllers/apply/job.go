package apply

import (
	"cmp"
	"context"
	"slices"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsjob"
	"github.com/gangway-serving/gangway/plan/action"
)

// fitJob returns a planned Job in a form that the cluster admits, and with as few devices as the namespace allows.
func (r *run) fitJob(ctx context.Context, planned *batchv1.Job) *batchv1.Job {
	forms := weightsjob.Forms(planned)
	job := r.admittedForm(ctx, forms)
	pod := podOfJob(job)
	// The first form has only the devices that the user has set for the Job. The last form has the engine's devices, which can exceed the
	// namespace's minimum.
	userSpec, engineSpec := &forms[0].Spec.Template.Spec, &forms[len(forms)-1].Spec.Template.Spec
	for i := range pod.Spec.Containers {
		c := &pod.Spec.Containers[i]
		for _, device := range engine.Devices(c) {
			if !slices.Contains(engine.Devices(&userSpec.Containers[i]), device) {
				delete(c.Resources.Limits, device)
			}
		}
	}
	hasDeclined := r.declineDevices(ctx, pod, engineSpec)
	if hasDeclined {
		job.Spec.Template.Spec = pod.Spec
	}
	return job
}

// admittedForm returns the first form of a Job that the cluster admits. If there is none, it returns the first form that
// only exceeds a quota, or else the very first form, whose rejection the status then reports.
func (r *run) admittedForm(ctx context.Context, forms []*batchv1.Job) *batchv1.Job {
	var lacksRoom *batchv1.Job
	for _, job := range forms {
		err := r.tryJob(ctx, job)
		switch {
		// No form changes the name, or the number of Jobs.
		case err == nil, kindOf(err) == action.Transient, apierrors.IsAlreadyExists(err), strings.Contains(err.Error(), "count/jobs.batch"):
			return job
		case kindOf(err) == action.QuotaExceeded:
			lacksRoom = cmp.Or(lacksRoom, job)
		}
	}
	return cmp.Or(lacksRoom, forms[0])
}

// tryJob tries the Pod too, because most rules see only Pods, and the Job controller would repeat a refused one for ever.
func (r *run) tryJob(ctx context.Context, job *batchv1.Job) error {
	if err := r.Client.Create(ctx, podOfJob(job), client.DryRunAll); err != nil {
		return err
	}
	return r.Client.Create(ctx, job.DeepCopy(), client.DryRunAll)
}

func podOfJob(job *batchv1.Job) *corev1.Pod {
	template := job.Spec.Template.DeepCopy()
	pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	pod.Namespace, pod.GenerateName = job.Namespace, job.Name+"-"
	return pod
}
