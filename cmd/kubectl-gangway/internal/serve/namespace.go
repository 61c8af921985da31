package serve

import (
	"context"
	"errors"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/tenancy"
)

// checkNamespace returns an error if the model would get no Pods. before is nil for a new model.
func (r *runner) checkNamespace(ctx context.Context, d decision, before *workloadv1alpha1.ModelServing) error {
	config, err := r.Config.ToRESTConfig()
	if err != nil {
		return fmt.Errorf("read the kubeconfig: %w", err)
	}
	change := tenancy.Change{Model: d.object, FileBytes: int64(d.Model.FileBytes), Attempts: 10}
	if r.dryRun {
		change.Attempts = 1
	}
	if before != nil {
		change.Model, change.Exists = withManifest(before, d), true
	}
	return tenancy.Check(ctx, config, r.client, change)
}

// noteNamespace is checkNamespace for a dry run, which prints its manifest also for a user who may only read.
func (r *runner) noteNamespace(ctx context.Context, d decision) {
	before := &workloadv1alpha1.ModelServing{}
	if r.client.Get(ctx, client.ObjectKeyFromObject(d.object), before) != nil {
		before = nil
	}
	if refusal, isRefused := errors.AsType[*tenancy.Refusal](r.checkNamespace(ctx, d, before)); isRefused {
		r.printNotes([]string{refusal.Error()})
	}
}
