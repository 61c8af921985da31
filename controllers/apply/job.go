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

// fitJob returns a variant of a planned download Job that the cluster admits, and that requests as few devices as the
// namespace allows.
func (r *run) fitJob(ctx context.Context, planned *batchv1.Job) *batchv1.Job {
	forms := weightsjob.Forms(planned)
	job := r.admittedForm(ctx, forms)
	pod := podOfJob(job)
	// The first variant has only the devices that the user has set for the Job. The last variant has the engine's
	// devices, which can exceed the namespace's minimum.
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

// admittedForm returns the first variant of a Job that the cluster admits in a dry run. If all are rejected, it returns
// the first variant that only exceeds a quota, or else the very first variant, whose rejection the status then reports.
func (r *run) admittedForm(ctx context.Context, forms []*batchv1.Job) *batchv1.Job {
	var overQuota *batchv1.Job
	for _, job := range forms {
		err := r.dryRunJob(ctx, job)
		switch {
		// Another variant would not avoid a transient error, a name conflict or a quota on the number of Jobs.
		case err == nil, kindOf(err) == action.Transient, apierrors.IsAlreadyExists(err), strings.Contains(err.Error(), "count/jobs.batch"):
			return job
		case kindOf(err) == action.QuotaExceeded:
			overQuota = cmp.Or(overQuota, job)
		}
	}
	return cmp.Or(overQuota, forms[0])
}

// dryRunJob checks with dry runs whether the cluster admits a Job and its Pod. The Pod is checked too, because most
// admission rules apply only to Pods, and the Job controller would retry a rejected Pod forever.
func (r *run) dryRunJob(ctx context.Context, job *batchv1.Job) error {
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
