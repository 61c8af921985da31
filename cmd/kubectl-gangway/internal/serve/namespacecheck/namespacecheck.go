// Package namespacecheck predicts whether a namespace would reject a model's Pods. The serve command runs this check on
// the model that it has generated, so that the user learns of a rejection before the model is applied.
//
// The API server evaluates one Pod in a dry run, which covers every admission policy. Quotas need a separate check,
// because unlike the other policies they also depend on the number of Pods.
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

// Change describes a ModelServing that is about to be created or updated.
type Change struct {
	Model *workloadv1alpha1.ModelServing
	// Exists is true if the change replaces the spec of an existing model.
	Exists bool
	// FileBytes is the size of the model's weight files.
	FileBytes int64
	Quotas    Quotas
	// Attempts is the maximum number of dry runs. Gangway's webhook stops checking a Pod after one second, which a busy
	// API server can exceed.
	Attempts int
}

// Refusal is the error for a namespace that would reject a model's Pods. It holds the reason and a suggested remedy.
type Refusal struct{ Namespace, Why, Remedy string }

func (r *Refusal) Error() string {
	return fmt.Sprintf("namespace %s would reject the model's Pods: %s; %s", r.Namespace, r.Why, r.Remedy)
}

// Check returns a *Refusal if the namespace would reject the model's Pods, or another error if the check itself fails.
// If Gangway's webhook could not dry-run a Pod, unchecked holds the reason. c must be a client for config.
func Check(ctx context.Context, config *rest.Config, c client.Client, change Change) (unchecked string, _ error) {
	if err := change.Quotas.check(change); err != nil {
		return "", err
	}
	return checkPolicies(ctx, config, c, change)
}

// newDryRunClient returns a client whose writes are dry runs. The API server's warnings go to handler instead of the
// user's terminal.
func newDryRunClient(config *rest.Config, like client.Client, handler rest.WarningHandler) (client.Client, error) {
	config = rest.CopyConfig(config)
	config.WarningHandler = handler
	c, err := client.New(config, client.Options{Scheme: like.Scheme(), Mapper: like.RESTMapper(), DryRun: new(true)})
	if err != nil {
		return nil, fmt.Errorf("create a client: %w", err)
	}
	return c, nil
}

// podOf returns the Pod spec that represents all of a model's Pods. The serve command generates a single role, whose
// worker Pods resemble its entry Pod.
func podOf(ms *workloadv1alpha1.ModelServing) *corev1.PodSpec {
	return &ms.Spec.Template.Roles[0].EntryTemplate.Spec
}

// UsesSwapping reports whether the model uses model swapping, and so can wait for another model to yield its GPUs.
func UsesSwapping(ms *workloadv1alpha1.ModelServing) bool {
	ref := ms.Spec.GatewayRef
	return ref != nil && modelinfo.UsesSwapping(ref.ScaleToZero)
}
