package facts

import (
	"cmp"
	"encoding/json"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// A model that is restored from a backup has no status and no Pods, which are otherwise the only record of the
// revisions that its rollout is replacing. A partition would then protect nothing, and a revision that has never
// started would reach all replicas. To prevent that, the update revision keeps a copy of those status fields until the
// rollout ends.

// annotationProgress is the annotation that stores a rollout's progress on the update revision. Its value is a JSON map
// from role names to Progress, with the key "" for the groups.
const annotationProgress = "gangway.dev/rollout"

// Progress holds a rollout's progress as ControllerRevision names. Its fields mirror the status fields with the same
// names.
type Progress struct {
	CurrentRevision    string `json:"currentRevision,omitempty"`
	LastServedRevision string `json:"lastServedRevision,omitempty"`
}

// RecordProgress returns the update revision annotated with its rollout's progress, or without the annotation if the
// rollout has ended. It returns a copy if anything changes.
func RecordProgress(update *appsv1.ControllerRevision, byRole map[string]Progress) *appsv1.ControllerRevision {
	isOlder := func(name string) bool { return name != "" && name != update.Name }
	var raw []byte
	for _, p := range byRole {
		if isOlder(p.CurrentRevision) || isOlder(p.LastServedRevision) {
			raw, _ = json.Marshal(byRole) // Marshaling cannot fail, because the map contains only strings.
			break
		}
	}
	if update.Annotations[annotationProgress] == string(raw) {
		return update
	}
	update = update.DeepCopy()
	delete(update.Annotations, annotationProgress)
	if raw != nil {
		metav1.SetMetaDataAnnotation(&update.ObjectMeta, annotationProgress, string(raw))
	}
	return update
}

// HasProgress reports whether a revision has the annotation that RecordProgress sets.
func HasProgress(rev *appsv1.ControllerRevision) bool {
	return rev.Annotations[annotationProgress] != ""
}

// withRecordedProgress restores the rollout progress of a ModelServing whose status was lost, from the annotation on
// its newest revision. It returns a shallow copy in that case, and ms itself otherwise.
func withRecordedProgress(ms *workloadv1alpha1.ModelServing, stored []*appsv1.ControllerRevision) *workloadv1alpha1.ModelServing {
	if ms.Status.UpdateRevision != "" || len(stored) == 0 {
		return ms
	}
	last := slices.MaxFunc(stored, func(a, b *appsv1.ControllerRevision) int {
		return cmp.Or(cmp.Compare(a.Revision, b.Revision), cmp.Compare(a.Name, b.Name))
	})
	var byRole map[string]Progress
	if err := json.Unmarshal([]byte(last.Annotations[annotationProgress]), &byRole); err != nil {
		return ms
	}
	restored := *ms
	status := &restored.Status
	status.CurrentRevision, status.LastServedRevision, status.Roles = byRole[""].CurrentRevision, byRole[""].LastServedRevision, nil
	for i := range ms.Spec.Template.Roles {
		name := ms.Spec.Template.Roles[i].Name
		status.Roles = append(status.Roles, workloadv1alpha1.RoleStatus{
			Name: name, CurrentRevision: byRole[name].CurrentRevision, LastServedRevision: byRole[name].LastServedRevision,
		})
	}
	return &restored
}
