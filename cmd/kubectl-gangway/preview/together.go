package preview

import (
	"context"
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/memoryclient"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/route"
)

// A dry run stores nothing, so the API server checks each object only against the existing objects. However, the
// objects in one input affect each other: two models can request the same served name, and a model can be applied
// together with its Gateway, its claims or its canary. The code in this file accounts for those interactions.

// applyAll returns what kubectl apply would do with each planned object, given that the whole input is applied.
// Afterwards, p.after contains the accepted objects.
func (p *planner) applyAll(ctx context.Context, planned []*unstructured.Unstructured) (results []applied, err error) {
	for _, local := range planned {
		result, err := p.applier.apply(ctx, local)
		if isUnavailable := apierrors.IsForbidden(err) || meta.IsNoMatchError(err); isUnavailable && !isModel(local) {
			p.skipped = append(p.skipped, err.Error()+", so the plan ignores it")
			continue
		}
		if err != nil {
			return nil, err
		}
		results = append(results, result)
	}
	if len(p.applier.input) > 1 {
		together := memoryclient.New(p.applier.reader)
		if err := p.putInput(ctx, together, results); err != nil {
			return nil, err
		}
		for i := range results {
			if err := p.reconsider(ctx, &results[i], together); err != nil {
				return nil, err
			}
		}
	}
	return results, p.putInput(ctx, p.after.store, results)
}

// putInput adds the input's objects to a Store, except for the rejected ones.
func (p *planner) putInput(ctx context.Context, store *memoryclient.Store, results []applied) error {
	for _, obj := range p.applier.input {
		if id := idOf(obj); !isPlanned(obj) && !p.rejectedClaims[id] {
			// Load these objects lazily. Most are irrelevant to Gangway, and the user's Secrets should not be read
			// unnecessarily.
			store.PutLazily(id.kind, id.key, func() (*unstructured.Unstructured, error) { return p.mergeUnplanned(ctx, obj) })
		}
	}
	for _, result := range results {
		if result.after == nil {
			continue
		}
		if err := store.Put(result.after); err != nil {
			return err
		}
	}
	return nil
}

// mergeUnplanned returns an input object that the plan does not cover, such as a Gateway, as it would be stored. If the
// CRD rejects the manifest, it returns the existing object, or nil if there is none.
func (p *planner) mergeUnplanned(ctx context.Context, local *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	stored, err := p.applier.stored(ctx, local)
	if err != nil && !apierrors.IsForbidden(err) && !meta.IsNoMatchError(err) {
		return nil, err
	}
	if stored != nil && isClaim(local) {
		convertClaim(stored)
		return stored, nil // A DRA claim's spec is immutable.
	}
	if stored != nil {
		stored.SetAPIVersion(local.GetAPIVersion()) // Set the version, because an object from a file has the version that it was written in, whereas an API server would convert it.
	}
	after, err := p.applier.merged(local, stored)
	if err != nil || len(p.applier.schemas.Validate(ctx, after, stored)) > 0 {
		return stored, err
	}
	return after, nil
}

// reconsider adjusts a result for the other objects in the input. It runs Gangway's webhooks with and without those
// objects, and applies only the difference. That preserves what only the API server can report, such as errors in Pod
// templates and errors from other webhooks.
func (p *planner) reconsider(ctx context.Context, result *applied, together *memoryclient.Store) error {
	candidate := *result
	if result.after == nil {
		if err := p.applier.beforeValidation(ctx, &candidate); err != nil {
			return err
		}
	}
	if candidate.after == nil || result.isNotSent {
		return nil
	}
	errsAlone, warningsAlone, err := validate(ctx, candidate, p.applier.reader)
	if err != nil {
		return err
	}
	errs, warnings, err := validate(ctx, candidate, together)
	if err != nil {
		return err
	}
	result.errors, result.warnings = applyDifference(result.errors, errsAlone, errs), applyDifference(result.warnings, warningsAlone, warnings)
	switch {
	case len(result.errors) > 0:
		result.after = nil
	case result.after == nil:
		result.after = candidate.after
		p.applier.noteNotAsked(result, "%s %q is valid only together with the other objects of the input")
	}
	return nil
}

// applyDifference returns a copy of texts without the entries that are only in from, and with the entries that are only
// in to.
func applyDifference(texts, from, to []string) []string {
	texts = slices.DeleteFunc(slices.Clone(texts), func(text string) bool { return slices.Contains(from, text) && !slices.Contains(to, text) })
	for _, text := range to {
		if !slices.Contains(from, text) && !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	return texts
}

// divideHosts simulates the changed models that share a hostname, so that each model's forecast knows which served
// names the other models end up with.
func (p *planner) divideHosts(ctx context.Context, results []applied) error {
	var changed []*unstructured.Unstructured
	for _, r := range results {
		if r.after != nil && !r.isBeingDeleted() && (r.before == nil || len(changedFields(r.before, r.after, "spec")) > 0) {
			changed = append(changed, r.after)
		}
	}
	routes := routesOf(changed)
	sharingHost := slices.DeleteFunc(changed, func(obj *unstructured.Unstructured) bool {
		i := slices.IndexFunc(routes, func(in route.Input) bool { return isOwner(in.Owner, obj) })
		return i < 0 || !slices.ContainsFunc(routes, func(other route.Input) bool { return shareAHost(routes[i], other) })
	})
	if len(sharingHost) == 0 {
		return nil
	}
	end, err := p.after.fork()
	if err != nil {
		return err
	}
	if err := end.settle(ctx, sharingHost, p.now); err != nil {
		return err
	}
	p.finalClaims = map[modelinfo.ID][]route.Claim{}
	for _, obj := range sharingHost {
		in, err := end.route(ctx, obj)
		if err != nil {
			return err
		}
		p.finalClaims[modelinfo.NewID(obj.GetKind(), obj.GetNamespace(), obj.GetName())] = in.Claims
		final := obj.DeepCopy()
		if err := end.store.Get(ctx, client.ObjectKeyFromObject(obj), final); err != nil {
			return err
		}
		if err := copyHostStatus(obj, final); err != nil {
			return err
		}
	}
	return nil
}

// copyHostStatus copies the names that a model ends up serving into the status from which its forecast starts. That
// forecast sees the other models in their final state. Without the copied status, they would all seem to have claimed
// the hostname before this model.
func copyHostStatus(into, final *unstructured.Unstructured) error {
	host, hasHost, _ := unstructured.NestedMap(final.Object, "status", "host")
	if !hasHost {
		return nil
	}
	isClaimed := func(condition any) bool { return condition.(map[string]any)["type"] == route.ConditionHostClaimed }
	conditions, _, _ := unstructured.NestedSlice(into.Object, "status", "conditions")
	finalConditions, _, _ := unstructured.NestedSlice(final.Object, "status", "conditions")
	if i := slices.IndexFunc(finalConditions, isClaimed); i >= 0 {
		conditions = append(slices.DeleteFunc(conditions, isClaimed), finalConditions[i])
	}
	return errors.Join(
		unstructured.SetNestedMap(into.Object, host, "status", "host"),
		unstructured.SetNestedSlice(into.Object, conditions, "status", "conditions"),
	)
}

// useFinalClaims replaces the other models' claims to the hostname with the final claims that divideHosts computed, if
// there are any.
func (p *planner) useFinalClaims(in *route.Input) {
	if claims, isDivided := p.finalClaims[modelinfo.NewID(in.Owner.Kind, in.Owner.Namespace, in.Owner.Name)]; isDivided {
		in.Claims = claims
	}
}
