package validating

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/names"
)

var (
	ruleServiceName = newRule(Rule{
		ID: "service-name", Effect: Rejects, Field: "metadata.name (VLLMService)",
		Requirement: "must be a DNS-1035 label of at most 63 characters, because the Service has the same name",
		Example:     "name: qwen2.5",
		Fix:         "use the name that the message suggests",
	})
	ruleVLLMRequired = newRule(Rule{
		ID: "vllm-required", Effect: Rejects, Field: "spec.{modelPath,modelName,storage.pvcName}",
		Requirement: "modelPath and modelName are required, and storage requires pvcName",
		Example:     "modelName: \"\"",
		Fix:         "add it",
	})
	ruleVLLMSelector = newRule(Rule{
		ID: "vllm-selector", Effect: Rejects, Field: "spec.labels[]",
		Requirement: "this label is reserved, because the Deployment and Service use it to select Pods",
		Example:     "labels: {gangway.dev/vllmservice: x}",
		Fix:         "remove it, or use another key",
	})
)

// VLLMService validates a new VLLMService. If it returns no errors, the API server accepts the objects that
// Gangway creates for it.
func VLLMService(v *aiinfrav1alpha1.VLLMService, s ClusterState) (field.ErrorList, []Warning) {
	queued := queuedVLLMService(v)
	errs, _ := validateKueue(queued, nil, s)
	errs = append(errs, vllmServiceSpec(v, s.PodTemplates)...)
	refErrs, refWarnings := vllmServiceGateway(v, s)
	warnings := slices.Concat(kueueWarnings(queued, nil, s), vllmServiceWarnings(v, s), podTemplateWarnings(s.PodTemplates, inVLLMService(&v.Spec), errs))
	warnings = append(warnings, schedulerWarnings(s, "spec.podAnnotations", inVLLMService(&v.Spec))...)
	warnings = append(warnings, smallDefaultWarnings(v, nil)...)
	return append(errs, refErrs...), append(warnings, refWarnings...)
}

// VLLMServiceUpdate validates an update of a VLLMService. As in ModelServingUpdate, unchanged errors become warnings,
// and an object that is being deleted is not validated.
func VLLMServiceUpdate(v, old *aiinfrav1alpha1.VLLMService, s ClusterState) (field.ErrorList, []Warning) {
	if v.DeletionTimestamp != nil {
		return nil, nil
	}
	errs, warnings := ratchet(
		vllmServiceSpec(v, s.PodTemplates), vllmServiceSpec(old, s.OldPodTemplates),
		samePath, samePath,
	)
	isSameSpec := reflect.DeepEqual(v.Spec, old.Spec)
	queueErrs, queueWarnings := kueueUpdate(queuedVLLMService(v), queuedVLLMService(old), isSameSpec, s)
	errs, warnings = append(queueErrs, errs...), append(queueWarnings, warnings...)
	if isSameSpec {
		return errs, warnings
	}

	refErrs, refWarnings := vllmServiceGateway(v, s)
	if reflect.DeepEqual(v.Spec.GatewayRef, old.Spec.GatewayRef) {
		refWarnings = append(asWarnings(refErrs), refWarnings...)
		refErrs = nil
	}
	errs = append(errs, refErrs...)
	warnings = append(warnings, vllmServiceWarnings(v, s)...)
	warnings = append(warnings, podTemplateWarnings(s.PodTemplates, inVLLMService(&v.Spec), errs)...)
	warnings = append(warnings, schedulerWarnings(s, "spec.podAnnotations", inVLLMService(&v.Spec))...)
	warnings = append(warnings, smallDefaultWarnings(v, old)...)
	warnings = append(warnings, vllmServiceEditWarnings(v, old, s)...)
	edited, running := []server{vllmServer(&v.Spec)}, []server{vllmServer(&old.Spec)}
	return rejectFailures(append(addedFailures(edited, running), addedClaimedGPUFailures(s, edited, running)...), errs, append(warnings, refWarnings...))
}

func vllmServiceSpec(v *aiinfrav1alpha1.VLLMService, templates []PodTemplateResult) field.ErrorList {
	spec, s := field.NewPath("spec"), &v.Spec
	var errs field.ErrorList
	errs = append(errs, validateServiceName(v.Name)...)
	errs = append(errs, validateImage(s.Image, spec.Child("image"))...)
	errs = append(errs, vllmRequired(s.ModelName, spec.Child("modelName"))...)
	errs = append(errs, validateStorage(s, spec)...)
	errs = append(errs, validateVLLMServiceWeights(s, spec)...)
	errs = append(errs, notNegative(int64(ptr.Deref(s.Replicas, 1)), spec.Child("replicas"))...)
	errs = append(errs, validateEngine(s, spec)...)
	errs = append(errs, validateGPUs(s, spec)...)
	errs = append(errs, validateShutdown(s, spec)...)
	if value, set := s.Labels[names.LabelVLLMService]; set {
		errs = append(errs, ruleVLLMSelector.invalid(spec.Child("labels").Key(names.LabelVLLMService), value, "remove it, or use another key"))
	}
	errs = append(errs, validateVLLMPod(s, spec)...)
	if s.GatewayRef != nil {
		errs = append(errs, validateCommonRef(modelinfo.Of(v), spec.Child("gatewayRef"))...)
	}
	return append(errs, podTemplateErrors(templates, inVLLMService(&v.Spec), errs)...)
}

func vllmServiceWarnings(v *aiinfrav1alpha1.VLLMService, state ClusterState) []Warning {
	spec, s, engine := field.NewPath("spec"), &v.Spec, vllmServer(&v.Spec)
	return slices.Concat(
		modelPathWarnings(s, spec.Child("modelPath")), configWarnings(s, spec.Child("extraArgs")), shutdownWarnings(s, spec),
		serverWarnings(engine), layoutWarnings(state, engine), claimUseWarnings(state, engine), vgpuWarnings(v, state, engine),
		vllmServiceWeightsWarnings(s, state, spec), vllmDowntimeWarnings(v, spec),
		vllmCommandLineWarnings(s, spec), schedulerNameWarnings(s.SchedulerName, spec), topologyKeyWarnings(s.TopologySpreadConstraints, spec))
}

func validateServiceName(name string) field.ErrorList {
	if name == "" {
		return nil // The API server reports this error itself.
	}
	path := field.NewPath("metadata", "name")
	var errs field.ErrorList
	if !isDNS1035Shaped(name) {
		errs = append(errs, ruleServiceName.invalid(path, name, "rename it, for example to %q", dns1035From(name)))
	}
	if tooMany := len(name) - validation.DNS1035LabelMaxLength; tooMany > 0 {
		errs = append(errs, ruleServiceName.invalid(path, name, "remove %s", characters(tooMany)))
	}
	return errs
}

func vllmRequired(value string, path *field.Path) field.ErrorList {
	if value != "" {
		return nil
	}
	return field.ErrorList{ruleVLLMRequired.required(path, "add it")}
}

// samePath is a pathNormalizer that leaves paths unchanged. It is used for VLLMServices, which have no list of roles.
func samePath(path string) string { return path }
