package validating

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
)

var (
	ruleMountPath = newRule(Rule{
		ID: "mount-path", Effect: Rejects, Field: "spec.storage.mountPath",
		Requirement: "must be an absolute path other than '/' and must not contain ':'",
		Example:     "mountPath: data/models",
		Fix:         "add a '/' at the start",
	})
	ruleModelPath = newRule(Rule{
		ID: "model-path", Effect: Rejects, Field: "spec.modelPath",
		Requirement: "the model path must be absolute and under storage.mountPath",
		Example:     "modelPath: /models/qwen with mountPath: /data",
		Fix:         "use a path under mountPath, or change mountPath",
	})
	ruleClaimName = newRule(Rule{
		ID: "claim-name", Effect: Rejects, Field: "spec.storage.pvcName, spec.weights.claimName",
		Requirement: "must be a PersistentVolumeClaim name (a DNS-1123 subdomain)",
		Example:     "pvcName: My Claim",
		Fix:         "use the name that kubectl get pvc shows",
	})
	warnHubModel = newRule(Rule{
		ID: "hub-model", Effect: Warns, Field: "spec.modelPath",
		Requirement: "this is a model ID rather than a path, so each Pod downloads the model at startup",
		Example:     "modelPath: Qwen/Qwen2.5-1.5B-Instruct",
		Fix:         "to download it once, add weights: {claimName: CLAIM} with a PersistentVolumeClaim",
	})
	warnModelURL = newRule(Rule{
		ID: "model-url", Effect: Warns, Field: "spec.modelPath",
		Requirement: "vLLM accepts only object storage URLs (s3://, gs:// or az://)",
		Example:     "modelPath: oci://registry.example/qwen",
		Fix:         "specify a Hugging Face model as OWNER/NAME and add weights, or mount an OCI image as an image volume and use its path",
	})
	warnModelInImage = newRule(Rule{
		ID: "model-in-image", Effect: Warns, Field: "spec.modelPath",
		Requirement: "no volume is mounted at this path, so the image must contain the model",
		Example:     "modelPath: /models/qwen without storage",
		Fix:         "otherwise add storage or volumeMounts, or use a model ID",
	})
)

func validateStorage(s *aiinfrav1alpha1.VLLMServiceSpec, spec *field.Path) field.ErrorList {
	if s.Storage == (aiinfrav1alpha1.Storage{}) {
		return validateModelPath(s, false, spec.Child("modelPath"))
	}
	storage := spec.Child("storage")
	var errs field.ErrorList
	errs = append(errs, vllmRequired(s.Storage.PVCName, storage.Child("pvcName"))...)
	if name := s.Storage.PVCName; name != "" && !isObjectName(name) {
		errs = append(errs, ruleClaimName.invalid(storage.Child("pvcName"), name, "use the name that kubectl get pvc shows"))
	}
	mount, mountAt := s.Storage.MountPath, storage.Child("mountPath")
	mountValid := false
	switch {
	case mount == "":
		errs = append(errs, ruleMountPath.required(mountAt, "add the path at which to mount the claim, for example %q", clip(mountAbove(s.ModelPath))))
	case !path.IsAbs(mount):
		errs = append(errs, ruleMountPath.invalid(mountAt, mount, "use %q", clip(path.Clean("/"+mount))))
	case strings.Contains(mount, ":") || path.Clean(mount) == "/":
		errs = append(errs, ruleMountPath.invalid(mountAt, mount, "use a path such as %q", clip(mountAbove(s.ModelPath))))
	default:
		mountValid = true
	}
	return append(errs, validateModelPath(s, mountValid, spec.Child("modelPath"))...)
}

// mountAbove suggests a mount path: the model's parent directory if that is usable, or else /data/models.
func mountAbove(model string) string {
	if folder := path.Dir(path.Clean(model)); path.IsAbs(folder) && folder != "/" && !strings.Contains(folder, ":") {
		return folder
	}
	return "/data/models"
}

func validateModelPath(s *aiinfrav1alpha1.VLLMServiceSpec, mountValid bool, modelAt *field.Path) field.ErrorList {
	model, mount := s.ModelPath, s.Storage.MountPath
	var errs field.ErrorList
	switch {
	case model == "":
		return vllmRequired(model, modelAt)
	case !engine.IsPath(model), s.Weights != nil:
		return nil
	case !path.IsAbs(model):
		errs = append(errs, ruleModelPath.invalid(modelAt, model, "use the absolute path, for example %q", clip(path.Join("/", mount, model))))
	case mountValid && !isBelow(mount, model) && !isInVolumeMount(s):
		errs = append(errs, ruleModelPath.invalid(modelAt, model,
			"use a path such as %q, or change storage.mountPath from %q", clip(path.Join(mount, path.Base(path.Clean(model)))), clip(mount)))
	}
	return errs
}

// isBelow reports whether p is inside folder. The folder itself counts too, because it may contain a single model.
func isBelow(folder, p string) bool {
	folder, p = path.Clean(folder), path.Clean(p)
	return p == folder || strings.HasPrefix(p, strings.TrimSuffix(folder, "/")+"/")
}

func isInVolumeMount(s *aiinfrav1alpha1.VLLMServiceSpec) bool {
	return slices.ContainsFunc(s.VolumeMounts, func(m corev1.VolumeMount) bool { return isBelow(m.MountPath, s.ModelPath) })
}

func modelPathWarnings(s *aiinfrav1alpha1.VLLMServiceSpec, at *field.Path) []Warning {
	cached := slices.ContainsFunc(s.Volumes, func(v corev1.Volume) bool { return v.Name == engine.VLLM.CacheVolume() })
	switch {
	case s.Weights != nil, objectStorage.MatchString(s.ModelPath):
		return nil
	case strings.Contains(s.ModelPath, "://"):
		return []Warning{warnModelURL.warn(at, "%s", warnModelURL.Fix)}
	case s.ModelPath != "" && !engine.IsPath(s.ModelPath) && !cached:
		return []Warning{warnHubModel.warn(at, "%s", warnHubModel.Fix)}
	case path.IsAbs(s.ModelPath) && s.Storage.MountPath == "" && !isInVolumeMount(s):
		return []Warning{warnModelInImage.warn(at, "if the image does not contain %q, add storage or volumeMounts, "+
			"or use a model ID with weights", clip(s.ModelPath))}
	}
	return nil
}
