package children

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/download/weightsfetch"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/plan/internal/compilecache"
	"github.com/gangway-serving/gangway/plan/internal/loranames"
	"github.com/gangway-serving/gangway/plan/revision"
)

// addWeights gives every Pod a claim, which costs nothing. A download is only for the roles that need it.
func addWeights(ms *workloadv1alpha1.ModelServing, t revision.Template, pod *corev1.Pod, id PodID) {
	if t.Weights == nil {
		return
	}
	var engineImage string
	if t.Weights.ClaimName == "" {
		if slices.Contains(weightsfetch.RolesWithoutFiles(t.Roles), id.Role) {
			return
		}
		engineImage = engine.Read(weightsfetch.EnginePod(t.Roles)).Container().Image
	}
	weightsfetch.Give(&pod.Spec, weightsmount.Files{Spec: t.Weights, Namespace: ms.Namespace, Commit: t.Commit, Format: t.Choice.Found}, engineImage)
	// A revision of Gangway 0.4.0 has no Choice, and its Pods stay as they were.
	if t.Choice != (weightsmount.Choice{}) {
		scripts := weightsfetch.Scripts{DownloadImage: t.Weights.Image, UseShell: !t.Choice.WithoutShell}
		if t.Weights.ClaimName != "" && ms.Spec.Weights != nil {
			scripts.DownloadImage = ms.Spec.Weights.Image // With a claim, it is no part of the revision.
		}
		if t.Choice.WithoutShell {
			weightsfetch.WidenAccess(&pod.Spec, t.Weights.SecretName)
		}
		compilecache.SeparateNodes(&pod.Spec, t.Weights.Model, scripts)
		loranames.AcceptBoth(&pod.Spec, t.Weights.Model, scripts)
	}
}
