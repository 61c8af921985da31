package validating

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

// These rules reserve the names and the mount path that Gangway uses for the weights. Gangway's cache directories need
// no rule, because a user's own mount replaces them.
var (
	ruleWeightsVolume = newRule(Rule{
		ID: "weights-volume", Effect: Rejects, Field: "spec.volumes[].name, *Template.spec.volumes[].name",
		Requirement: "this name is reserved for the weights volume",
		Example:     "weights with an emptyDir named " + weightsmount.ClaimVolume,
		Fix:         "rename your volume",
	})
	ruleWeightsContainer = newRule(Rule{
		ID: "weights-container", Effect: Rejects, Field: "*.initContainers[].name, *Template.spec.containers[].name",
		Requirement: "without a claim, this name is reserved for the init container that downloads the weights",
		Example:     "weights with an init container named " + initcontainer.Container,
		Fix:         "rename your container",
	})
	ruleWeightsMount = newRule(Rule{
		ID: "weights-mount", Effect: Rejects, Field: "spec.storage.mountPath, *.volumeMounts[].mountPath",
		Requirement: "the mount must not hide the weights, which Gangway mounts at " + weightsmount.ClaimPath,
		Example:     "weights with mountPath: " + weightsmount.ClaimPath,
		Fix:         "use another path, or remove the mount",
	})
)

// validateWeightsInPod rejects volumes, mounts and container names that would collide with the ones that Gangway adds
// for the weights.
func validateWeightsInPod(pod *corev1.PodSpec, claimName string, path *field.Path) field.ErrorList {
	var errs field.ErrorList
	takesName := func(v corev1.Volume) bool {
		isSameClaim := v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claimName
		return v.Name == weightsmount.ClaimVolume && !isSameClaim
	}
	if i := slices.IndexFunc(pod.Volumes, takesName); i >= 0 {
		errs = append(errs, ruleWeightsVolume.invalid(path.Child("volumes").Index(i).Child("name"), pod.Volumes[i].Name, "%s", ruleWeightsVolume.Fix))
	}
	check := func(containers []corev1.Container, path *field.Path) {
		for i := range limited(len(containers), &errs) {
			if claimName == "" && containers[i].Name == initcontainer.Container {
				errs = append(errs, ruleWeightsContainer.invalid(path.Index(i).Child("name"), containers[i].Name, "%s", ruleWeightsContainer.Fix))
			}
			errs = append(errs, validateMountsBesideWeights(containers[i].VolumeMounts, path.Index(i))...)
		}
	}
	check(pod.InitContainers, path.Child("initContainers"))
	check(pod.Containers, path.Child("containers"))
	return errs
}

func validateMountsBesideWeights(mounts []corev1.VolumeMount, container *field.Path) field.ErrorList {
	var errs field.ErrorList
	for i := range limited(len(mounts), &errs) {
		errs = append(errs, validatePathBesideWeights(mounts[i].MountPath, container.Child("volumeMounts").Index(i))...)
	}
	return errs
}

func validatePathBesideWeights(mountPath string, mount *field.Path) field.ErrorList {
	// The kubelet resolves a relative mount path against the root directory.
	if !isBelow(weightsmount.ClaimPath, "/"+mountPath) {
		return nil
	}
	return field.ErrorList{ruleWeightsMount.invalid(mount.Child("mountPath"), mountPath, "%s", ruleWeightsMount.Fix)}
}
