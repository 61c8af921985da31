package children

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
	"github.com/gangway-serving/gangway/plan/internal/compilecache"
	"github.com/gangway-serving/gangway/plan/internal/loranames"
	"github.com/gangway-serving/gangway/plan/revision"
)

// addWeights gives a Pod access to the model's weights, and sets up its compile caches. A PersistentVolumeClaim is
// mounted in every Pod, because that costs nothing. Weights that each Pod has to download are added only to the roles
// that need them.
func addWeights(ms *workloadv1alpha1.ModelServing, t revision.Template, pod *corev1.Pod, id PodID) {
	if t.Weights == nil {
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
	// A revision created by Gangway 0.4.0 has no Choice, and its Pods must not change.
	if t.Choice != (weightsmount.Choice{}) {
		scripts := initcontainer.Scripts{DownloadImage: spec.Image, UseShell: !t.Choice.WithoutShell}
		if t.Choice.WithoutShell {
			initcontainer.AddHubAccess(initcontainer.Of(&pod.Spec), &pod.Spec, t.Weights.SecretName)
		}
		compilecache.SeparateNodes(&pod.Spec, t.Weights.Model, scripts)
		loranames.AcceptBoth(&pod.Spec, t.Weights.Model, scripts)
	}
	if t.Choice.WithoutSubPath {
		weightsmount.AvoidSubPaths(&pod.Spec)
	}
	if t.Choice.ExtendedCaches {
		compilecache.Extend(&pod.Spec, t.Weights.Model)
		if strategy := ms.Spec.RolloutStrategy; strategy != nil && strategy.UpdateMethod == workloadv1alpha1.UpdateInPlace {
			compilecache.PrepareForUpdates(pod)
		}
	}
}
