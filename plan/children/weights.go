package children

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/spec/compilecache"
	"github.com/gangway-serving/gangway/internal/spec/loranames"
	"github.com/gangway-serving/gangway/internal/spec/weightsfetch"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
	"github.com/gangway-serving/gangway/plan/revision"
)

// addWeights gives every Pod a claim, which costs nothing. A download is only for the roles that need it.
func addWeights(namespace string, t revision.Template, pod *corev1.Pod, id PodID) {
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
	weightsfetch.Give(&pod.Spec, weightsmount.Files{Spec: t.Weights, Namespace: namespace, Commit: t.Commit, Format: t.Choice.Found}, engineImage)
	// A revision of Gangway 0.4.0 has no Choice, and its Pods stay as they were.
	if t.Choice != (weightsmount.Choice{}) {
		compilecache.SeparateNodes(&pod.Spec, t.Weights.Model)
		loranames.AcceptBoth(&pod.Spec, t.Weights.Model)
	}
}
