package infra

import (
	"context"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

// Kueue's webhook does not let a Deployment with Ready Pods change its queue, and it never removes the labels that it has added. After a
// LocalQueue named default is created, the webhook adds that queue to every update, and then rejects the update as a queue change. After
// the LocalQueue is deleted, new Pods wait for it forever.
//
// In both cases, the controller recreates the Deployment without deleting its Pods. The new Deployment adopts the ReplicaSets, and a
// normal rolling update moves the Pods to the queue that Kueue assigns. A dry run shows which queue that is, so the controller needs
// neither Kueue's API nor its configuration.

// +kubebuilder:rbac:groups="",resources=pods,verbs=list;watch

// recheckQueue is how often the Kueue queue is checked while proxy Pods are gated. Polling is needed because the
// controller does not watch Kueue's objects.
const recheckQueue = 15 * time.Second

// successorKey identifies a Deployment that is being recreated. It includes the Gateway's UID, so that a new Gateway
// with the same name does not inherit the Deployment.
type successorKey struct {
	gateway types.NamespacedName
	uid     types.UID
	name    string
}

func successorOf(gateway *gatewayv1.Gateway, name string) successorKey {
	return successorKey{client.ObjectKeyFromObject(gateway), gateway.UID, name}
}

// forgetSuccessors drops the unfinished Deployment recreations of a Gateway that has been deleted.
func (r *reconciler) forgetSuccessors(gateway types.NamespacedName) {
	for key := range r.successors.Range {
		if key.(successorKey).gateway == gateway {
			r.successors.Delete(key)
		}
	}
}

// recreateAfterDenial recreates a Deployment whose update Kueue has rejected. It always returns an error for the
// Gateway's status.
func (r *reconciler) recreateAfterDenial(ctx context.Context, gateway *gatewayv1.Gateway, wanted *unstructured.Unstructured, denial error) error {
	running := &appsv1.Deployment{}
	switch err := r.live.Get(ctx, client.ObjectKeyFromObject(wanted), running); {
	case apierrors.IsNotFound(err):
		return denial
	case err != nil:
		return fmt.Errorf("read Deployment %s: %w", wanted.GetName(), err)
	}
	next, err := r.createInDryRun(ctx, wanted)
	if err != nil {
		return err
	}
	return r.recreate(ctx, gateway, running, wanted, kueue.QueueOf(next))
}

// leaveObsoleteQueue recreates a Deployment whose Pods are gated because of a default queue that Kueue no longer
// assigns. It ignores queues with a name other than default, because a user has chosen those queues.
func (r *reconciler) leaveObsoleteQueue(ctx context.Context, d dataPlane, running *appsv1.Deployment) error {
	queue := kueue.QueueOf(running)
	if !isManagedByKueue(running) || queue != "" && queue != kueue.DefaultQueue || !r.hasProxyPod(ctx, d.gateway, kueue.IsGated) {
		return nil
	}
	wanted, err := r.configuration(d.deployment())
	if err != nil {
		return err
	}
	next, err := r.createInDryRun(ctx, wanted)
	if err != nil || isManagedByKueue(next) && kueue.QueueOf(next) == queue {
		return err
	}
	return r.recreate(ctx, d.gateway, running, wanted, kueue.QueueOf(next))
}

func isManagedByKueue(d *appsv1.Deployment) bool { return kueue.IsRewritten(&d.Spec.Template) }

// createInDryRun creates the wanted Deployment in a dry run, and returns it with the changes that admission makes. It
// uses a generated name, because the old Deployment still exists.
func (r *reconciler) createInDryRun(ctx context.Context, wanted *unstructured.Unstructured) (*appsv1.Deployment, error) {
	next := &appsv1.Deployment{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(wanted.Object, next); err != nil {
		return nil, fmt.Errorf("convert Deployment %s: %w", wanted.GetName(), err)
	}
	next.Name, next.GenerateName = "", next.Name+"-"
	if err := r.writer.Create(ctx, next, client.DryRunAll); err != nil {
		return nil, fmt.Errorf("check in a dry run whether Deployment %s must move to another Kueue LocalQueue, such as a new one named %s: %w; "+
			"if a ResourceQuota on Deployments is the cause, run kubectl delete deployment %[1]s --namespace=%[4]s --cascade=orphan, which keeps the Pods running",
			wanted.GetName(), kueue.DefaultQueue, err, wanted.GetNamespace())
	}
	return next, nil
}

// recreate deletes a Deployment but not its Pods, and stores the configuration from which createSuccessor creates the
// new Deployment. It always returns an error for the Gateway's status. queue is the LocalQueue that the new Deployment
// will get.
func (r *reconciler) recreate(ctx context.Context, gateway *gatewayv1.Gateway, running *appsv1.Deployment, wanted *unstructured.Unstructured, queue string) error {
	if err := keepReplicas(wanted, running); err != nil {
		return err
	}
	r.successors.Store(successorOf(gateway, running.Name), wanted)
	err := r.writer.Delete(ctx, running, client.PropagationPolicy(metav1.DeletePropagationOrphan), client.Preconditions{UID: &running.UID})
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("delete Deployment %s to change its Kueue LocalQueue: %w", running.Name, err)
	}
	move := "out of Kueue's LocalQueues"
	if queue != "" {
		move = fmt.Sprintf("to Kueue's LocalQueue %q", queue)
	}
	return userError{message: fmt.Sprintf("Gangway is recreating Deployment %s to move it %s; the running Pods keep serving until new ones are Ready", running.Name, move)}
}

// createSuccessor creates the Deployment that recreate has prepared, or returns an error while the old Deployment is
// still being deleted. If the leader changes meanwhile, the new leader creates a Deployment from the parameters, which
// adopts the Pods too.
func (r *reconciler) createSuccessor(ctx context.Context, gateway *gatewayv1.Gateway, name string) error {
	key := successorOf(gateway, name)
	successor, isPrepared := r.successors.Load(key)
	if !isPrepared {
		return nil
	}
	old := &appsv1.Deployment{}
	err := r.live.Get(ctx, client.ObjectKey{Namespace: gateway.Namespace, Name: name}, old)
	switch {
	case apierrors.IsNotFound(err):
		err = r.write(ctx, successor.(*unstructured.Unstructured))
	case err == nil && old.DeletionTimestamp != nil:
		return userError{message: fmt.Sprintf("Gangway is recreating Deployment %s because its Kueue LocalQueue has changed, "+
			"and is waiting for the garbage collector to remove the old one; the running Pods keep serving", name)}
	case err != nil:
		return fmt.Errorf("read Deployment %s: %w", name, err)
	}
	// The configuration is dropped even if the API server rejects it, because retrying it would block corrected parameters.
	r.successors.Delete(key)
	return err
}

// delaysScaleUp reports whether a scale-up must wait, because the Deployment is in a Kueue queue but still has Pods
// from before it joined. Kubernetes would add some of the new replicas to those Pods' ReplicaSet, and Kueue does not
// gate them, so they would run outside the quota.
func (r *reconciler) delaysScaleUp(ctx context.Context, gateway *gatewayv1.Gateway, running *appsv1.Deployment, wanted *unstructured.Unstructured) bool {
	replicas, _, _ := unstructured.NestedInt64(wanted.Object, "spec", "replicas") // The controller always sets spec.replicas.
	if !isManagedByKueue(running) || replicas <= int64(ptr.Deref(running.Spec.Replicas, 1)) {
		return false
	}
	return r.hasProxyPod(ctx, gateway, func(pod *corev1.Pod) bool {
		isActive := pod.DeletionTimestamp == nil && pod.Status.Phase != corev1.PodFailed && pod.Status.Phase != corev1.PodSucceeded
		return isActive && !kueue.IsRewritten(&corev1.PodTemplateSpec{ObjectMeta: pod.ObjectMeta})
	})
}

func (r *reconciler) hasProxyPod(ctx context.Context, gateway *gatewayv1.Gateway, matches func(*corev1.Pod) bool) bool {
	var pods corev1.PodList
	// Listing from a running controller's cache can fail only during shutdown.
	_ = r.owned.List(ctx, &pods, client.InNamespace(gateway.Namespace), client.MatchingLabels(dataPlane{gateway: gateway}.selector()), client.UnsafeDisableDeepCopy)
	return slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool { return matches(&pod) })
}

// ofQueuedPod maps a proxy Pod to its Gateway, if Kueue manages the Pod's Deployment.
func (r *reconciler) ofQueuedPod(ctx context.Context, pod client.Object) []reconcile.Request {
	return r.gatewayIf(ctx, pod, isManagedByKueue)
}
