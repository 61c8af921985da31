package apply

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/download/weightsfetch"
	"github.com/gangway-serving/gangway/internal/engine"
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
	_ = r.fitPod(ctx, pod, func(pod *corev1.Pod) error { return r.Client.Create(ctx, pod.DeepCopy(), client.DryRunAll) })
	template.Spec = pod.Spec
}

// fitPod calls create until the namespace admits Gangway's init containers, which take as few devices as the namespace allows.
func (r *run) fitPod(ctx context.Context, pod *corev1.Pod, create func(*corev1.Pod) error) error {
	return weightsfetch.UntilAdmitted(pod, func(pod *corev1.Pod) error {
		if slices.ContainsFunc(pod.Spec.InitContainers, weightsfetch.IsAdded) {
			r.declineDevices(ctx, pod, &pod.Spec)
		}
		return create(pod)
	})
}

// declineDevices reports whether it has changed the Pod. server is a Pod with the engine's devices.
func (r *run) declineDevices(ctx context.Context, pod *corev1.Pod, server *corev1.PodSpec) bool {
	devices := engine.Devices(engine.Read(server).Container())
	return weightsfetch.DeclineDevices(pod, devices, func(pod *corev1.Pod) error { return r.Client.Create(ctx, pod, client.DryRunAll) })
}
