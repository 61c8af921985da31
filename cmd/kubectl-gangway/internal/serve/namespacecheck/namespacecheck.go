// Package namespacecheck tells beforehand whether a namespace would refuse the Pods of a model that serve has written.
//
// The API server judges one Pod, so that every policy counts. Only a quota also depends on the number of Pods.
package namespacecheck

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// Change is a model that is about to be written.
type Change struct {
	Model *workloadv1alpha1.ModelServing
	// Exists says that the change replaces the spec of a model.
	Exists bool
	// FileBytes is the size of the weights.
	FileBytes int64
	Quotas    Quotas
	// Attempts is how often admission may be asked. It gives up on a Pod after a second, which a busy API server can take.
	Attempts int
}

// Refusal says why the Pods would not be created, and what the user can do.
type Refusal struct{ Namespace, Why, Remedy string }

func (r *Refusal) Error() string {
	return fmt.Sprintf("namespace %s would reject the model's Pods: %s; %s", r.Namespace, r.Why, r.Remedy)
}

// Check returns a Refusal, or another error if the cluster cannot be asked. If admission could not try a Pod, unchecked says
// why. c must be a client for config.
func Check(ctx context.Context, config *rest.Config, c client.Client, change Change) (unchecked string, _ error) {
	if err := change.Quotas.check(change); err != nil {
		return "", err
	}
	return checkPolicies(ctx, config, c, change)
}

// newDryRunClient returns a client that writes nothing, and keeps the API server's warnings from the user.
func newDryRunClient(config *rest.Config, like client.Client, handler rest.WarningHandler) (client.Client, error) {
	config = rest.CopyConfig(config)
	config.WarningHandler = handler
	c, err := client.New(config, client.Options{Scheme: like.Scheme(), Mapper: like.RESTMapper(), DryRun: new(true)})
	if err != nil {
		return nil, fmt.Errorf("create a client: %w", err)
	}
	return c, nil
}

// podOf returns the template of all Pods: serve writes one role, whose workers are like its entry.
func podOf(ms *workloadv1alpha1.ModelServing) *corev1.PodSpec {
	return &ms.Spec.Template.Roles[0].EntryTemplate.Spec
}

// UsesSwapping reports whether the model can wait for the room of another one.
func UsesSwapping(ms *workloadv1alpha1.ModelServing) bool {
	ref := ms.Spec.GatewayRef
	return ref != nil && modelinfo.UsesSwapping(ref.ScaleToZero)
}
