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

// fitTemplate uses dry runs to adjust Gangway's init containers in a Deployment's new template until the namespace
// admits the Pod, because the ReplicaSet controller would retry a rejected Pod forever. If the Pod is still rejected,
// the ReplicaSet controller reports that.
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

// hasNewInitContainers reports whether Gangway's init containers were just built by the planner, rather than copied
// from the stored template. The difference matters because changing stored containers would restart the Pods. A stored
// container is recognized by its terminationMessagePath, which only the API server sets.
func hasNewInitContainers(template *corev1.PodTemplateSpec) bool {
	i := slices.IndexFunc(template.Spec.InitContainers, initcontainer.IsAdded)
	return i >= 0 && template.Spec.InitContainers[i].TerminationMessagePath == ""
}

// refitTemplate adjusts Gangway's init containers to what the namespace admits when a Deployment is updated, as
// fitTemplate does on creation. If an admission policy mutates templates, the planner rebuilds the template for every
// update. To avoid restarting the Pods, the init containers keep their stored resources unless the update starts a
// rollout anyway.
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

// fitPod calls create with pod, and retries with adjustments to Gangway's init containers while the namespace rejects
// them. The init containers request as few devices as the namespace allows.
func (r *run) fitPod(ctx context.Context, pod *corev1.Pod, create func(*corev1.Pod) error) error {
	return initcontainer.UntilAdmitted(pod, func(pod *corev1.Pod) error {
		if slices.ContainsFunc(pod.Spec.InitContainers, initcontainer.IsAdded) {
			r.declineDevices(ctx, pod, &pod.Spec)
		}
		return create(pod)
	})
}

// declineDevices keeps a LimitRange's defaults from assigning devices, such as GPUs, to Gangway's helper containers in
// pod. It reports whether it changed pod. server is a Pod spec that requests the engine's devices.
func (r *run) declineDevices(ctx context.Context, pod *corev1.Pod, server *corev1.PodSpec) bool {
	devices := engine.Devices(engine.Read(server).Container())
	return initcontainer.DeclineDevices(pod, devices, func(pod *corev1.Pod) error { return r.Client.Create(ctx, pod, client.DryRunAll) })
}
