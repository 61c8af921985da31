package serve

import (
	"context"
	"fmt"
	"slices"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/tenancy"
	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

// checkKueue returns admission's warnings about the model's queue, or an error if --queue is set and would have no effect.
func (r *runner) checkKueue(ctx context.Context, d decision) (warnings []string, _ error) {
	if d.QueueName == "" {
		return nil, nil
	}
	config, err := r.Config.ToRESTConfig()
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	warnings, err = tenancy.QueueWarnings(ctx, config, r.client, d.object)
	if i := slices.IndexFunc(warnings, kueue.CannotAdmit); i >= 0 && d.Queue != nil {
		return nil, fmt.Errorf("--queue=%s cannot be used: %s", d.QueueName, warnings[i])
	}
	return warnings, err
}

// noteKueue is checkKueue for a dry run, which prints errors as notes and still prints the manifest.
func (r *runner) noteKueue(ctx context.Context, d decision) {
	warnings, err := r.checkKueue(ctx, d)
	if err != nil {
		warnings = []string{err.Error()}
	}
	r.printNotes(warnings)
}
