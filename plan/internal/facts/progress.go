package facts

import (
	"cmp"
	"encoding/json"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// A model that is restored from a backup has neither a status nor Pods, which alone say what its rollout leaves. A partition would
// then protect nothing, and a revision that never started would reach all units. So the update revision repeats these parts of
// the status until the rollout has ended.

// annotationProgress has a map from the name of a role or, for the groups, from "" to its Progress, as JSON.
const annotationProgress = "gangway.dev/rollout"

// Progress has the names of ControllerRevisions, as the fields of the status with these names have them.
type Progress struct {
	CurrentRevision    string `json:"currentRevision,omitempty"`
	LastServedRevision string `json:"lastServedRevision,omitempty"`
}

// RecordProgress returns the update revision with the progress of its rollout. It returns a copy if that changes it.
func RecordProgress(update *appsv1.ControllerRevision, byRole map[string]Progress) *appsv1.ControllerRevision {
	isOlder := func(name string) bool { return name != "" && name != update.Name }
	var raw []byte
	for _, p := range byRole {
		if isOlder(p.CurrentRevision) || isOlder(p.LastServedRevision) {
			raw, _ = json.Marshal(byRole) // It has only strings.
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

// HasProgress reports whether RecordProgress has left something on a revision.
func HasProgress(rev *appsv1.ControllerRevision) bool {
	return rev.Annotations[annotationProgress] != ""
}

// withRecordedProgress returns ms, or a shallow copy if its status is lost and the last update revision has a record.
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
