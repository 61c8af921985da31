package apply

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// fitTemplate gives a new template of a Deployment the init containers that its namespace admits, because the controller of
// the ReplicaSet would repeat a refused Pod for ever. That controller also reports a refusal that remains.
func (r *run) fitTemplate(ctx context.Context, d *appsv1.Deployment) {
	template := &d.Spec.Template
	if !hasNewInitContainers(template) {
		return
	}
	pod := &corev1.Pod{ObjectMeta: *template.ObjectMeta.DeepCopy(), Spec: template.Spec}
	pod.Namespace, pod.Name = d.Namespace, d.Name+"-trial"
	_ = r.fitPod(ctx, pod, func(pod *corev1.Pod) error { return r.Client.Create(ctx, pod.DeepCopy(), client.DryRunAll) })
	template.Spec = pod.Spec
}

// hasNewInitContainers reports whether Gangway's init containers were just built by the planner, rather than copied from the stored
// template. Changing the stored ones would restart the Pods. They have a terminationMessagePath, which only the API server sets.
func hasNewInitContainers(template *corev1.PodTemplateSpec) bool {
	i := slices.IndexFunc(template.Spec.InitContainers, initcontainer.IsAdded)
	return i >= 0 && template.Spec.InitContainers[i].TerminationMessagePath == ""
}

// refitTemplate is like fitTemplate, but for an update. If an admission policy mutates templates, the planner rebuilds the template for
// every update. To avoid restarting the Pods, the init containers keep their stored resources unless the update starts a rollout anyway.
func (r *run) refitTemplate(ctx context.Context, d *appsv1.Deployment) error {
	if !hasNewInitContainers(&d.Spec.Template) {
		return nil
	}
	stored, admitted := &appsv1.Deployment{}, d.DeepCopy()
	if err := r.Live.Get(ctx, client.ObjectKeyFromObject(d), stored); err != nil {
		return err
	}
	if err := r.Client.Update(ctx, admitted, client.DryRunAll); err != nil {
		return err
	}
	plain := stored.Spec.Template.DeepCopy()
	initcontainer.RemoveConcessions(&plain.Spec)
	initcontainer.RemoveConcessions(&admitted.Spec.Template.Spec)
	if !equality.Semantic.DeepEqual(*plain, admitted.Spec.Template) {
		r.fitTemplate(ctx, d)
		return nil
	}
	for _, before := range stored.Spec.Template.Spec.InitContainers {
		for i := range d.Spec.Template.Spec.InitContainers {
			if c := &d.Spec.Template.Spec.InitContainers[i]; c.Name == before.Name && initcontainer.IsAdded(before) {
				c.Resources = before.Resources
			}
		}
	}
	return nil
}

// fitPod calls create until the namespace admits Gangway's init containers, which take as few devices as the namespace allows.
func (r *run) fitPod(ctx context.Context, pod *corev1.Pod, create func(*corev1.Pod) error) error {
	return initcontainer.UntilAdmitted(pod, func(pod *corev1.Pod) error {
		if slices.ContainsFunc(pod.Spec.InitContainers, initcontainer.IsAdded) {
			r.declineDevices(ctx, pod, &pod.Spec)
		}
		return create(pod)
	})
}

// declineDevices keeps a LimitRange from giving devices to Gangway's containers in pod, and reports whether it has changed pod. server is
// a Pod spec that has the engine's devices.
func (r *run) declineDevices(ctx context.Context, pod *corev1.Pod, server *corev1.PodSpec) bool {
	devices := engine.Devices(engine.Read(server).Container())
	return initcontainer.DeclineDevices(pod, devices, func(pod *corev1.Pod) error { return r.Client.Create(ctx, pod, client.DryRunAll) })
}
