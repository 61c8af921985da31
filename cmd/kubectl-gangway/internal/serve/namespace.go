package serve

import (
	"context"
	"errors"
	"fmt"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/namespacecheck"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
)

// readCapacity adds the cluster's nodes and Pods, and the namespace's quotas, to d. The capacity checks use them to
// decide whether the model fits.
func (r *runner) readCapacity(ctx context.Context, d *decision) error {
	config, err := r.Config.ToRESTConfig()
	if err != nil {
		return fmt.Errorf("read the kubeconfig: %w", err)
	}
	d.inventory, err = nodeinventory.Read(ctx, r.client, d.Namespace)
	if err != nil {
		return err
	}
	if d.template != nil {
		d.inventory.View = d.inventory.WithTemplates(*d.template)
	}
	d.quotas, err = namespacecheck.QuotasOf(ctx, config, r.client, d.inventory, d.object, int64(d.Model.FileBytes))
	return err
}

// checkNamespace returns an error if the namespace would reject the model's Pods, and a note if that could not be
// determined. before is nil for a new model.
func (r *runner) checkNamespace(ctx context.Context, d decision, before *workloadv1alpha1.ModelServing) (notes []string, _ error) {
	config, err := r.Config.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	change := namespacecheck.Change{Model: d.object, FileBytes: int64(d.Model.FileBytes), Quotas: d.quotas, Attempts: 10}
	if r.dryRun {
		change.Attempts = 1
	}
	if before != nil {
		change.Model, change.Exists = withManifest(before, d), true
	}
	unchecked, err := namespacecheck.Check(ctx, config, r.client, change)
	if unchecked != "" {
		notes = []string{fmt.Sprintf("could not check whether namespace %s accepts the model's Pods: %s; if no Pods are created, run %s",
			d.Namespace, unchecked, r.kubectl(d.Namespace, "gangway", "why", cli.ModelServing.Argument(d.Name)))}
	}
	return notes, err
}

// noteNamespace runs checkNamespace for --dry-run, and prints a note only if the namespace would reject the Pods. Other
// results are ignored, because a dry run does not write the model, and must print its manifest even for a user with
// only read access.
func (r *runner) noteNamespace(ctx context.Context, d decision, before *workloadv1alpha1.ModelServing) {
	_, err := r.checkNamespace(ctx, d, before)
	if refusal, isRefused := errors.AsType[*namespacecheck.Refusal](err); isRefused {
		r.printNotes([]string{refusal.Error()})
	}
}
