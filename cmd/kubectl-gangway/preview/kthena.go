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

// planKthenaMigration shows what Gangway would do with the existing ModelServings after it replaces Kthena. It does not
// send dry runs, because they would be handled by Kthena's schema and webhooks.
func (o *options) planKthenaMigration(ctx context.Context) error {
	namespace, enforced, err := o.Config.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return fmt.Errorf("read the kubeconfig: %w", err)
	}
	p, err := o.planner(ctx, namespace, nil)
	if err != nil {
		return err
	}
	// The migration affects the whole cluster, so list all namespaces unless --namespace is set.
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

// takeOver predicts what Gangway's schema and controllers would do with a ModelServing that Kthena currently manages.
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
	// An object that is already stored is not rejected, but warn if its manifest would be rejected as a new object.
	end := o.Forecast.End
	errs, warnings := admission.ModelServing(end.ModelServing, nil, end.Route, end.Schedulers.Volcano.Support.PodGroups)
	for _, w := range warnings {
		o.Warnings = append(o.Warnings, w.String())
	}
	o.Warnings = slices.Concat(o.Warnings, ownerWarnings(stored), lostRevisionWarnings(&end))
	for _, err := range errs {
		o.Warnings = append(o.Warnings, err.Error()+" (the stored object is kept, but could not be created again)")
	}
	return o, nil
}

// ownerWarnings warns about each ModelBooster or LeaderWorkerSet from which Kthena created a ModelServing. After the
// migration, these owners look like leftovers, but deleting them would delete the model.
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

// lostRevisionWarnings warns about ServingGroups that would stay on a revision whose ControllerRevision is missing and
// cannot be restored.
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
