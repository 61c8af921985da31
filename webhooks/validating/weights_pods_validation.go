package validating

import (
	"cmp"
	"iter"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// This file applies the rules for weights to the Pod-related fields of a ModelServing and a VLLMService.

var warnModelPathIgnored = newRule(Rule{
	ID: "weights-model-path", Effect: Warns, Field: "spec.modelPath",
	Requirement: "modelPath has no effect because vLLM serves weights.model",
	Example:     "modelPath: Qwen/Qwen3-8B with weights.model: Qwen/Qwen3-4B",
	Fix:         "specify the model only in modelPath, and remove weights.model",
})

func validateModelServingWeights(ms *workloadv1alpha1.ModelServing) field.ErrorList {
	if ms.Spec.Weights == nil {
		return nil
	}
	errs := validateWeights(ms.Spec.Weights, weightsPath.Child("model"))
	for path, pod := range podSpecs(ms) {
		errs = append(errs, validateWeightsInPod(pod, ms.Spec.Weights.ClaimName, path)...)
	}
	return errs
}

func modelServingWeightsWarnings(ms *workloadv1alpha1.ModelServing, s ClusterState) []Warning {
	if ms.Spec.Weights == nil {
		return nil
	}
	warnings := slices.Concat(s.WeightsClaim, podSecurityWarnings(ms.Spec.Weights, s.PodTemplates), patternWarnings(ms.Spec.Weights))
	for path, pod := range podSpecs(ms) {
		for i := 0; i < len(pod.Containers) && len(warnings) < maxErrors; i++ {
			c, at := &pod.Containers[i], path.Child("containers").Index(i)
			warnings = append(warnings, hubCacheWarnings(ms.Spec.Weights, c.Env, at.Child("env"))...)
			if setsVariable(c, weightsmount.EnvModelPath) {
				warnings = append(warnings, warnWeightsUnused.warn(at.Child("env"), "remove your own MODEL_PATH, which overrides Gangway's"))
				continue
			}
			warnings = append(warnings, weightsCommandWarnings(ms.Spec.Weights, c, at)...)
		}
	}
	return warnings
}

// podSpecs yields the field path and Pod spec of each template from which a ModelServing creates Pods.
func podSpecs(ms *workloadv1alpha1.ModelServing) iter.Seq2[*field.Path, *corev1.PodSpec] {
	return func(yield func(*field.Path, *corev1.PodSpec) bool) {
		for i := range ms.Spec.Template.Roles {
			role, path := &ms.Spec.Template.Roles[i], field.NewPath("spec", "template", "roles").Index(i)
			more := yield(path.Child("entryTemplate", "spec"), &role.EntryTemplate.Spec)
			if more && role.WorkerReplicas > 0 && role.WorkerTemplate != nil {
				more = yield(path.Child("workerTemplate", "spec"), &role.WorkerTemplate.Spec)
			}
			if !more {
				return
			}
		}
	}
}

func validateVLLMServiceWeights(s *aiinfrav1alpha1.VLLMServiceSpec, spec *field.Path) field.ErrorList {
	if s.Weights == nil {
		return nil
	}
	modelAt := weightsPath.Child("model")
	if s.Weights.Model == "" {
		modelAt = spec.Child("modelPath")
	}
	return slices.Concat(
		validateWeights(withDefaultModel(s), modelAt),
		validateWeightsInPod(&corev1.PodSpec{Volumes: s.Volumes, InitContainers: s.InitContainers}, s.Weights.ClaimName, spec),
		validateMountsBesideWeights(s.VolumeMounts, spec),
		validatePathBesideWeights(s.Storage.MountPath, spec.Child("storage")))
}

func vllmServiceWeightsWarnings(s *aiinfrav1alpha1.VLLMServiceSpec, state ClusterState, spec *field.Path) []Warning {
	if s.Weights == nil {
		return nil
	}
	w, engine := withDefaultModel(s), &corev1.Container{Args: s.ExtraArgs, Env: s.Env}
	warnings := slices.Concat(state.WeightsClaim, podSecurityWarnings(w, state.PodTemplates), patternWarnings(w), weightsCommandWarnings(w, engine, spec.Child("extraArgs")))
	warnings = append(warnings, hubCacheWarnings(w, s.Env, spec.Child("env"))...)
	if s.ModelPath != w.Model && s.ModelPath != "$(MODEL_PATH)" && download.IsHubName(w.Model) {
		warnings = append(warnings, warnModelPathIgnored.warn(spec.Child("modelPath"), "%s", warnModelPathIgnored.Fix))
	}
	return warnings
}

func withDefaultModel(s *aiinfrav1alpha1.VLLMServiceSpec) *workloadv1alpha1.WeightsSpec {
	w := *s.Weights
	w.Model = cmp.Or(w.Model, s.ModelPath)
	return &w
}
