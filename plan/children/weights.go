package children

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/download"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/internal/compilecache"
	"github.com/gangway-serving/gangway/plan/internal/loranames"
	"github.com/gangway-serving/gangway/plan/revision"
)

// addWeights gives a Pod access to the model's weights, and sets up its compile caches. A PersistentVolumeClaim is
// mounted in every Pod, because that costs nothing. Weights that each Pod has to download are added only to the roles
// that need them.
func addWeights(ms *workloadv1alpha1.ModelServing, t revision.Template, pod *corev1.Pod, id PodID) {
	if t.Weights == nil || len(pod.Spec.Containers) == 0 { // Admission also builds the Pods of invalid templates.
		return
	}
	spec := *t.Weights
	if spec.ClaimName != "" && ms.Spec.Weights != nil {
		spec.Image = ms.Spec.Weights.Image // With a PersistentVolumeClaim, the download image is not part of the revision, so it comes from the current spec.
	}
	if slices.Contains(initcontainer.RolesWithoutFiles(t.Roles, &spec), id.Role) {
		if spec.ClaimName == "" {
			return
		}
		spec.Additional = nil // Otherwise, the init container that links the additional weights would pull the engine's image onto a router's node.
	}
	files := weightsmount.Files{Spec: &spec, Namespace: ms.Namespace, Commit: t.Commit, Format: t.Choice.Found, Additional: t.Choice.Additional}
	initcontainer.AddWeights(&pod.Spec, files, engine.Read(initcontainer.EnginePod(t.Roles)).Container().Image)
	initcontainer.AddHubAccess(initcontainer.Of(&pod.Spec), &pod.Spec, spec.SecretName)
	compilecache.SeparateNodes(&pod.Spec, spec.Model, spec.Image)
	loranames.AcceptBoth(&pod.Spec, spec.Model, spec.Image)
	weightsmount.AvoidSubPaths(&pod.Spec)
	if spec.ClaimName == "" && spec.HostPath == "" {
		return // Caches that end with the Pod are not worth extending.
	}
	compilecache.Extend(&pod.Spec, spec.Model)
	if strategy := ms.Spec.RolloutStrategy; strategy != nil && strategy.UpdateMethod == workloadv1alpha1.UpdateInPlace {
		compilecache.PrepareForUpdates(pod)
	}
}

// RemoveWeightsDetails removes from a Pod with weights what its revision does not determine, and what another release may
// therefore have set differently: the compile caches, the plugin for adapters, and the way in which the download reaches
// the Hugging Face Hub. What remains identifies the files, their volume, and the download's image and Secret.
func RemoveWeightsDetails(pod *corev1.PodSpec) {
	pod.Volumes = slices.DeleteFunc(pod.Volumes, func(v corev1.Volume) bool { return strings.HasPrefix(v.Name, weightsmount.ClaimVolume+"-subpath-") })
	pod.InitContainers = slices.DeleteFunc(pod.InitContainers, func(c corev1.Container) bool {
		return c.Name == initcontainer.CachesContainer || c.Name == initcontainer.AdaptersContainer
	})
	if c := initcontainer.Of(pod); c != nil {
		sources := slices.DeleteFunc(c.EnvFrom, func(s corev1.EnvFromSource) bool { return s.Prefix == download.PrefixOfSecret })
		*c = corev1.Container{Name: c.Name, Image: c.Image, EnvFrom: sources}
	}
	for i := range pod.Containers {
		c := &pod.Containers[i]
		c.VolumeMounts = slices.DeleteFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == weightsmount.CachesPath })
		c.Env = slices.DeleteFunc(c.Env, func(v corev1.EnvVar) bool {
			return strings.HasPrefix(v.Name, "GANGWAY_") || strings.Contains(v.Value, weightsmount.CachesPath) || strings.Contains(v.Value, weightsmount.ScratchPath)
		})
	}
}
