package apply

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/download/weightsfetch"
)

// fitTemplate gives a new template of a Deployment the init containers that its namespace admits, because the controller of
// the ReplicaSet would repeat a refused Pod for ever. That controller also reports a refusal that remains.
func (r *run) fitTemplate(ctx context.Context, d *appsv1.Deployment) {
	template := &d.Spec.Template
	i := slices.IndexFunc(template.Spec.InitContainers, weightsfetch.IsAdded)
	// Only the API server sets this path, and a change of a template that it has stored would restart the Pods.
	if i < 0 || template.Spec.InitContainers[i].TerminationMessagePath != "" {
		return
	}
	pod := &corev1.Pod{ObjectMeta: *template.ObjectMeta.DeepCopy(), Spec: template.Spec}
	pod.Namespace, pod.Name = d.Namespace, d.Name+"-trial"
	_ = weightsfetch.UntilAdmitted(pod, func(pod *corev1.Pod) error { return r.Client.Create(ctx, pod.DeepCopy(), client.DryRunAll) })
	template.Spec = pod.Spec
}
