package revision

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/names"
)

// annotationRoleReplicas records each role's replica count on a ControllerRevision, as JSON. The count is needed for
// groups that still have a role that was removed from the spec.
const annotationRoleReplicas = "gangway.dev/role-replicas"

// Equal reports whether two revisions create equal Pods. A revision that cannot be decoded equals only a revision with
// identical bytes.
func Equal(a, b *appsv1.ControllerRevision) bool {
	if sameBytes(a, b) {
		return true
	}
	ta, err := Decode(a)
	if err != nil {
		return false
	}
	tb, err := Decode(b)
	if err != nil {
		return false
	}
	if ta.FromKthena || tb.FromKthena {
		ta, tb = sortRoles(ta), sortRoles(tb)
	}
	da, err := serialize(ta)
	if err != nil {
		return false
	}
	db, err := serialize(tb)
	return err == nil && bytes.Equal(da, db)
}

// Resolve returns the ControllerRevision for the current spec of ms, as the result named update. The owned argument
// lists the existing revisions of ms. The result named create tells the caller what to write:
//
//   - If create is true, the caller must create the returned revision.
//   - If create is false and the returned revision is one of the pointers in owned, there is nothing to write.
//   - If create is false and the returned revision is a copy, the caller must update the object. This happens, for
//     example, when a rollback gives an older revision the highest number, or a role's replica count has changed.
//
// The data of an existing revision never changes. A terminating revision is used until it is deleted, and is then
// created again with the same name.
//
// collisionCount is the new value for the status. It increases when a revision with different data already has the
// hash.
func Resolve(ms *workloadv1alpha1.ModelServing, owned []*appsv1.ControllerRevision) (update *appsv1.ControllerRevision, create bool, collisionCount *int32, err error) {
	t := TemplateOf(ms)
	source, err := sourceOf(ms)
	if err != nil {
		return nil, false, nil, err
	}
	replicas, err := json.Marshal(currentReplicas(t))
	if err != nil {
		return nil, false, nil, fmt.Errorf("serialize role replicas: %w", err)
	}
	highest := int64(0)
	for _, r := range owned {
		highest = max(highest, r.Revision)
	}
	collisionCount = ms.Status.CollisionCount
	candidates, inUse := Inherit(ms, owned), names.RevisionName(ms.Name, ms.Status.UpdateRevision)
	if source.written != nil {
		change := edit{ms: ms, source: source, today: t}
		if own := change.findRevision(candidates, inUse); own != nil {
			return refresh(ms, source.recordOn(own), highest, string(replicas)), false, collisionCount, nil
		}
		t = change.template(candidates)
	}

	content, err := serialize(t)
	if err != nil {
		return nil, false, nil, err
	}
	stored, err := source.storedData(content)
	if err != nil {
		return nil, false, nil, err
	}
	desired := &appsv1.ControllerRevision{
		APIVersion: appsv1.SchemeGroupVersion.String(), Kind: "ControllerRevision",
		Namespace:       ms.Namespace,
		Annotations:     map[string]string{annotationRoleReplicas: string(replicas), annotationInherited: nothingInherited},
		OwnerReferences: []metav1.OwnerReference{podmeta.OwnerReference(ms)},
		Data:            runtime.RawExtension{Raw: stored},
	}
	if equal := findEqual(candidates, desired, inUse); equal != nil {
		return refresh(ms, source.recordOn(equal), highest, string(replicas)), false, collisionCount, nil
	}

	taken := make(map[string]bool, len(owned))
	for _, r := range owned {
		taken[names.RevisionHash(ms.Name, r.Name)] = true
	}
	hash := Hash(content, collisionCount)
	for taken[hash] {
		collisionCount = new(ptr.Deref(collisionCount, 0) + 1)
		hash = Hash(content, collisionCount)
	}
	desired.Name = names.Revision(ms.Name, hash)
	desired.Labels = labels(ms.Name, desired.Name)
	desired.Revision = highest + 1
	return source.recordOn(desired), true, collisionCount, nil
}

// findEqual returns the preferred revision that equals desired, or nil. It compares bytes first, because
// Equal decodes the data. inUse is the name of the current update revision.
func findEqual(owned []*appsv1.ControllerRevision, desired *appsv1.ControllerRevision, inUse string) *appsv1.ControllerRevision {
	if r := preferred(owned, inUse, func(r *appsv1.ControllerRevision) bool {
		return sameBytes(r, desired)
	}); r != nil {
		return r
	}
	return preferred(owned, inUse, func(r *appsv1.ControllerRevision) bool { return Equal(r, desired) })
}

// preferred returns the best of the matching revisions, or nil if none matches. It prefers the revision named inUse,
// because Pods carry its hash, then revisions that are not terminating, and then the newest.
func preferred(owned []*appsv1.ControllerRevision, inUse string, matches func(*appsv1.ControllerRevision) bool) *appsv1.ControllerRevision {
	var found *appsv1.ControllerRevision
	better := func(r *appsv1.ControllerRevision) bool {
		if (r.Name == inUse) != (found.Name == inUse) {
			return r.Name == inUse
		}
		if (r.DeletionTimestamp == nil) != (found.DeletionTimestamp == nil) {
			return r.DeletionTimestamp == nil
		}
		if r.Revision != found.Revision {
			return r.Revision > found.Revision
		}
		return r.Name < found.Name
	}
	for _, r := range owned {
		if matches(r) && (found == nil || better(r)) {
			found = r
		}
	}
	return found
}

// labels returns the labels of a ControllerRevision. The manager's cache selects by them.
func labels(modelServing, name string) map[string]string {
	return map[string]string{names.LabelModelServing: modelServing, names.LabelRevision: names.RevisionHash(modelServing, name)}
}

// RestoreLabels returns rev with the labels that Gangway gave it. The result is a copy if another client changed those
// labels, and rev itself otherwise.
func RestoreLabels(modelServing string, rev *appsv1.ControllerRevision) *appsv1.ControllerRevision {
	restored := maps.Clone(rev.Labels)
	if restored == nil {
		restored = map[string]string{}
	}
	maps.Copy(restored, labels(modelServing, rev.Name))
	if maps.Equal(restored, rev.Labels) {
		return rev
	}
	rev = rev.DeepCopy()
	rev.Labels = restored
	return rev
}

// refresh returns rev with the highest revision number, the current role replica counts and its original labels. The
// result is a copy if any of these had to change.
func refresh(ms *workloadv1alpha1.ModelServing, rev *appsv1.ControllerRevision, highest int64, replicas string) *appsv1.ControllerRevision {
	rev = RestoreLabels(ms.Name, rev)
	if rev.Revision == highest && rev.Annotations[annotationRoleReplicas] == replicas {
		return rev
	}
	c := rev.DeepCopy()
	if c.Revision < highest {
		c.Revision = highest + 1
	}
	metav1.SetMetaDataAnnotation(&c.ObjectMeta, annotationRoleReplicas, replicas)
	return c
}

// RecordReplicas returns rev with new replica counts recorded for some of its roles. The result is a copy if a count
// changes, and rev itself otherwise.
func RecordReplicas(rev *appsv1.ControllerRevision, replicas map[string]int32) *appsv1.ControllerRevision {
	recorded := RecordedReplicas(rev)
	updated := maps.Clone(recorded)
	for role, n := range replicas {
		if _, ok := recorded[role]; ok {
			updated[role] = n
		}
	}
	data, err := json.Marshal(updated)
	if err != nil || maps.Equal(recorded, updated) {
		return rev
	}
	rev = rev.DeepCopy()
	metav1.SetMetaDataAnnotation(&rev.ObjectMeta, annotationRoleReplicas, string(data))
	return rev
}

func currentReplicas(t Template) map[string]int32 {
	all := make(map[string]int32, len(t.Roles))
	for i := range t.Roles {
		all[t.Roles[i].Name] = ptr.Deref(t.Roles[i].Replicas, 1)
	}
	return all
}

// RecordedReplicas returns the replica count of each role as recorded in the revision's annotation, or nil if the
// annotation is absent or malformed.
func RecordedReplicas(rev *appsv1.ControllerRevision) map[string]int32 {
	var all map[string]int32
	if err := json.Unmarshal([]byte(rev.Annotations[annotationRoleReplicas]), &all); err != nil {
		return nil
	}
	return all
}
