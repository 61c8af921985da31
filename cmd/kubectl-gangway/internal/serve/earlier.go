package serve

import (
	"context"

	resourcev1 "k8s.io/api/resource/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

// chooseOrRepeat sizes the model for the current cluster. If that would change an existing model but repeating the model's earlier
// sizing would not, it returns the earlier sizing instead. With --overwrite or --dry-run, it always uses the current cluster.
func (r *runner) chooseOrRepeat(ctx context.Context, m *model.Model, cluster manifest.Cluster) (decision, error) {
	desired, err := r.withAccess(m)
	if err != nil {
		return decision{}, err
	}
	d, err := r.choose(m, cluster)
	existing, exists := manifest.FindExisting(m, cluster, desired)
	if !exists || r.overwrite || r.dryRun || err == nil && r.isUnchanged(ctx, d) {
		return d, err
	}
	existing.Selector = r.readSelector(ctx, existing)
	for choices := range manifest.Repeat(m, cluster, desired, existing) {
		if earlier, err := r.render(choices, cluster); err == nil && r.isUnchanged(ctx, earlier) {
			return earlier, nil
		}
	}
	return d, err
}

// isUnchanged reports whether applying a decision would leave the existing model unchanged. It returns false after an error, because
// apply reports the errors for the final decision.
func (r *runner) isUnchanged(ctx context.Context, d decision) bool {
	choices := *d.Choices // Use a copy, to discard the notes that tryModel adds.
	d.Choices = &choices
	before, after, err := r.tryModel(ctx, &d)
	return err == nil && before != nil && len(compare(before, after)) == 0
}

// readSelector returns the CEL expression in an existing model's ResourceClaimTemplate, or "" if it cannot be read.
func (r *runner) readSelector(ctx context.Context, e manifest.Existing) string {
	var template resourcev1.ResourceClaimTemplate
	if e.TemplateName() == "" || r.client.Get(ctx, client.ObjectKey{Namespace: e.Namespace, Name: e.TemplateName()}, &template) != nil {
		return ""
	}
	for _, request := range template.Spec.Spec.Devices.Requests {
		if exact := request.Exactly; exact != nil && len(exact.Selectors) > 0 && exact.Selectors[0].CEL != nil {
			return exact.Selectors[0].CEL.Expression
		}
	}
	return ""
}
