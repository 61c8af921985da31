// Package tenancy tells beforehand whether a namespace would refuse the Pods of a model that serve has written.
//
// The API server judges one Pod, so that every policy counts. Only a quota also depends on the number of Pods.
package tenancy

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// Change is a model that is about to be written.
type Change struct {
	Model *workloadv1alpha1.ModelServing
	// Exists says that the change replaces the spec of a model.
	Exists bool
	// FileBytes is the size of the weights.
	FileBytes int64
	// Attempts is how often admission may be asked. It gives up on a Pod after a second, which a busy API server can take.
	Attempts int
}

// Refusal says why the Pods would not be created, and what the user can do.
type Refusal struct{ Namespace, Why, Way string }

func (r *Refusal) Error() string {
	return fmt.Sprintf("namespace %s would refuse the model's Pods: %s; %s", r.Namespace, r.Why, r.Way)
}

// Check returns a Refusal, or another error if the cluster cannot be asked. c must be a client for config.
func Check(ctx context.Context, config *rest.Config, c client.Client, change Change) error {
	change.Model = withDisk(change.Model, change.FileBytes)
	if err := checkQuotas(ctx, c, change); err != nil {
		return err
	}
	return checkPolicies(ctx, config, c, change)
}

// withDisk returns a copy whose Pods request the room that Gangway adds for weights in each Pod, once it knows their size.
func withDisk(ms *workloadv1alpha1.ModelServing, bytes int64) *workloadv1alpha1.ModelServing {
	ms = ms.DeepCopy()
	if w := ms.Spec.Weights; w == nil || w.ClaimName != "" || w.HostPath != "" {
		return ms
	}
	const disk, mebibyte = corev1.ResourceEphemeralStorage, 1 << 20
	add := func(list corev1.ResourceList) {
		own := list[disk]
		list[disk] = *resource.NewQuantity((own.Value()+bytes+mebibyte-1)/mebibyte*mebibyte, resource.BinarySI)
	}
	resources := &podOf(ms).Containers[0].Resources
	add(resources.Requests)
	if _, isLimited := resources.Limits[disk]; isLimited {
		add(resources.Limits)
	}
	return ms
}

// podOf returns the template of all Pods: serve writes one role, whose workers are like its entry.
func podOf(ms *workloadv1alpha1.ModelServing) *corev1.PodSpec {
	return &ms.Spec.Template.Roles[0].EntryTemplate.Spec
}

// TakesTurns reports whether the model can wait for the room of another one.
func TakesTurns(ms *workloadv1alpha1.ModelServing) bool {
	ref := ms.Spec.GatewayRef
	return ref != nil && ref.ScaleToZero != nil && ref.ScaleToZero.YieldSeconds > 0
}
