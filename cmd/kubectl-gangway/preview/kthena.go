package preview

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/admission"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// planMove shows what Gangway would do with the stored ModelServings once it replaces Kthena. It sends no dry runs,
// because Kthena's schema and webhooks would answer them.
func (o *options) planMove(ctx context.Context) error {
	namespace, enforced, err := o.Config.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return fmt.Errorf("read the kubeconfig: %w", err)
	}
	p, err := o.planner(ctx, namespace, nil)
	if err != nil {
		return err
	}
	// The move concerns the whole cluster.
	selected := metav1.NamespaceAll
	if enforced {
		selected = namespace
	}
	models := &unstructured.UnstructuredList{}
	models.SetGroupVersionKind(modelServingKind.GroupVersion().WithKind(modelServingKind.Kind + "List"))
	if err := p.applier.reader.List(ctx, models, client.InNamespace(selected)); err != nil {
		return fmt.Errorf("list the ModelServings: %w", err)
	}
	plan, changed := Plan{Objects: []Object{}}, 0
	for i := range models.Items {
		object, err := p.takeOver(ctx, &models.Items[i])
		if err != nil {
			return err
		}
		if plan.Objects = append(plan.Objects, object); object.Forecast != nil && changedPods(object.Forecast) > 0 {
			changed++
		}
	}
	if err := o.print(plan, namespace); err != nil {
		return err
	}
	o.NoteMissing(p.after.observer.Missing(), "the forecast may differ from what happens")
	o.note(fmt.Sprintf("Gangway would change the Pods of %d of %d ModelServings", changed, len(plan.Objects)))
	if changed == 0 {
		return nil
	}
	return cli.ExitCode(2)
}

// takeOver returns what happens to a stored ModelServing under Gangway's schema and controllers.
func (p *planner) takeOver(ctx context.Context, stored *unstructured.Unstructured) (Object, error) {
	o := newObject(stored)
	o.Result = TakenOver
	unknown, err := p.applier.schemas.Default(stored)
	if err != nil {
		return o, fmt.Errorf("read ModelServing %q: %w", o.Name, err)
	}
	for _, path := range unknown {
		if strings.HasPrefix(path, "spec.") {
			o.Warnings = append(o.Warnings, path+": Gangway does not support this field, so the API server drops it")
		}
	}
	if stored.GetDeletionTimestamp() != nil {
		return o, nil
	}
	result := applied{local: stored, before: stored, after: stored}
	if err := p.modelServing(ctx, result, &o); err != nil {
		return o, err
	}
	// A stored object is not rejected, but its manifest would be as a new one.
	end := o.Forecast.End
	errs, warnings := admission.ModelServing(end.ModelServing, nil, end.Route, end.Gang.PodGroups)
	for _, w := range warnings {
		o.Warnings = append(o.Warnings, w.String())
	}
	o.Warnings = slices.Concat(o.Warnings, ownerWarnings(stored), lostRevisionWarnings(&end))
	for _, err := range errs {
		o.Warnings = append(o.Warnings, err.Error()+" (the stored object is kept, but could not be created again)")
	}
	return o, nil
}

// ownerWarnings names the objects from which Kthena has created a ModelServing. After the move they look like leftovers.
func ownerWarnings(ms *unstructured.Unstructured) (warnings []string) {
	for _, owner := range ms.GetOwnerReferences() {
		if owner.Kind != "ModelBooster" && owner.Kind != "LeaderWorkerSet" {
			continue
		}
		resource := strings.ToLower(schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind).GroupKind().String())
		warnings = append(warnings, fmt.Sprintf("metadata.ownerReferences: deleting %s %q or its CRD would delete this model; "+
			"after you stop Kthena, run: kubectl -n %s delete %s %s --cascade=orphan", owner.Kind, owner.Name, ms.GetNamespace(), resource, owner.Name))
	}
	return warnings
}

// lostRevisionWarnings names the ServingGroups that stay on a revision that does not exist and could not be restored.
func lostRevisionWarnings(end *state.Snapshot) (warnings []string) {
	missing, groups := end.MissingRevisions(), map[string]sets.Set[string]{}
	for _, p := range end.Pods {
		if name := names.Revision(end.ModelServing.Name, p.Labels[names.LabelRevision]); slices.Contains(missing, name) {
			if groups[name] == nil {
				groups[name] = sets.New[string]()
			}
			group, _, _, _, _ := names.ParsePod(end.ModelServing.Name, p.Name)
			groups[name].Insert(names.Group(end.ModelServing.Name, group))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(groups)) {
		warnings = append(warnings, fmt.Sprintf("spec.rolloutStrategy: a lost Pod of %s would not be recreated with the same spec: "+
			"ControllerRevision %q does not exist, and the Pods cannot be copied safely; lower the partition so that the rollout replaces them",
			strings.Join(sets.List(groups[name]), ", "), name))
	}
	return warnings
}
