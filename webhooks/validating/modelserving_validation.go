package validating

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	"github.com/gangway-serving/gangway/internal/modelinfo"
)

// ModelServing validates a new ModelServing. If it returns no errors, all objects that Gangway creates for
// the ModelServing have valid names, and the API server accepts the Pod templates.
func ModelServing(ms *workloadv1alpha1.ModelServing, s ClusterState) (field.ErrorList, []Warning) {
	queued := queuedModelServing(ms)
	errs, _ := validateKueue(queued, nil, s)
	errs = append(errs, modelServingSpec(ms, s.PodTemplates, s)...)
	refErrs, refWarnings := modelServingGateway(engineplugin.Expand(ms), s)
	warnings := slices.Concat(kueueWarnings(queued, nil, s), modelServingWarnings(ms, s), podTemplateWarnings(s.PodTemplates, inPodTemplate, errs))
	return append(errs, refErrs...), withoutPluginRepeats(ms, append(warnings, refWarnings...))
}

// ModelServingUpdate validates an update of a ModelServing. If the old object has the same error in a part that the
// update does not change, the error becomes a warning, so that the labels, finalizers and other fields of an invalid
// object can still be changed. An object that is being deleted is not validated.
func ModelServingUpdate(ms, old *workloadv1alpha1.ModelServing, s ClusterState) (field.ErrorList, []Warning) {
	if ms.DeletionTimestamp != nil {
		return nil, nil
	}
	errs, warnings := ratchet(
		modelServingSpec(ms, s.PodTemplates, s), modelServingSpec(old, s.OldPodTemplates, s),
		modelServingPath(ms), modelServingPath(old),
	)
	isSameSpec := reflect.DeepEqual(ms.Spec, old.Spec)
	queueErrs, queueWarnings := kueueUpdate(queuedModelServing(ms), queuedModelServing(old), isSameSpec, s)
	errs, warnings = append(queueErrs, errs...), append(queueWarnings, warnings...)
	if isSameSpec {
		return errs, append(warnings, modelServingSchedulerWarnings(s)...) // The queue may still have changed, because an annotation selects it.
	}

	refErrs, refWarnings := modelServingGateway(engineplugin.Expand(ms), s)
	if reflect.DeepEqual(ms.Spec.GatewayRef, old.Spec.GatewayRef) {
		refWarnings = append(asWarnings(refErrs), refWarnings...)
		refErrs = nil
	}
	errs = append(errs, refErrs...)
	warnings = append(warnings, sideChannelWarnings(ms, old)...)
	warnings = append(warnings, zeroReplicasWarnings(ms, old)...)
	warnings = append(warnings, modelServingEditWarnings(ms, old, s)...)
	warnings = append(warnings, modelServingWarnings(ms, s)...)
	warnings = append(warnings, podTemplateWarnings(s.PodTemplates, inPodTemplate, errs)...)
	return modelServingEdit(ms, old, s, errs, withoutPluginRepeats(ms, append(warnings, refWarnings...)))
}

// modelServingSpec validates a ModelServing and its Pod templates, after the engine plugins have expanded them.
func modelServingSpec(written *workloadv1alpha1.ModelServing, templates []PodTemplateResult, state ClusterState) field.ErrorList {
	ms := engineplugin.Expand(written)
	spec := field.NewPath("spec")
	var errs field.ErrorList
	errs = append(errs, validateNames(ms)...)
	errs = append(errs, validateQueue(ms)...)
	errs = append(errs, validateRecovery(ms, spec)...)
	errs = append(errs, validateSize(ms, ptr.Deref(ms.Spec.Replicas, 1), spec.Child("replicas"))...)
	errs = append(errs, validateRollout(ms, spec.Child("rolloutStrategy"))...)
	errs = append(errs, validateEviction(ms)...)
	errs = append(errs, validateCoordination(ms)...)
	errs = append(errs, validatePlugins(written, spec.Child("plugins"))...)
	errs = append(errs, validateModelServingWeights(ms)...)
	template := spec.Child("template")
	errs = append(errs, validateGangPolicy(ms, template.Child("gangPolicy", "minRoleReplicas"))...)
	errs = append(errs, validateTopology(ms.Spec.Template.NetworkTopology, template.Child("networkTopology"))...)
	errs = append(errs, validateRoles(ms, template.Child("roles"))...)
	errs = append(errs, validateRequests(ms, template.Child("roles"))...)
	if ref := ms.Spec.GatewayRef; ref != nil {
		path := spec.Child("gatewayRef")
		errs = append(errs, validateCommonRef(modelinfo.Of(ms), path)...)
		errs = append(errs, validatePrefillDecode(ms)...)
		errs = append(errs, validateRefTarget(ms, path)...)
		errs = append(errs, validateDrain(ref, path)...)
	}
	errs = append(errs, podTemplateErrors(templates, inPodTemplate, errs)...)
	isDerived := inDerivedTemplate(written)
	errs = slices.DeleteFunc(errs, func(err *field.Error) bool { return isDerived(err.Field) })
	return append(errs, validateEngines(written, state)...)
}

// roleNames returns the names of the roles, in the order of the spec.
func roleNames(ms *workloadv1alpha1.ModelServing) []string {
	all := make([]string, 0, len(ms.Spec.Template.Roles))
	for i := range ms.Spec.Template.Roles {
		all = append(all, ms.Spec.Template.Roles[i].Name)
	}
	return all
}

// findRole returns the first role with the given name and its index, or nil and -1.
func findRole(ms *workloadv1alpha1.ModelServing, name string) (*workloadv1alpha1.Role, int) {
	for i := range ms.Spec.Template.Roles {
		if ms.Spec.Template.Roles[i].Name == name {
			return &ms.Spec.Template.Roles[i], i
		}
	}
	return nil, -1
}
