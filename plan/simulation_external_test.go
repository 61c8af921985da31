package plan_test

import (
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/testing/gangtest"
	"github.com/gangway-serving/gangway/plan/names"
)

// originalKeys maps each of Gangway's labels to the annotation in which the simulation saves the label's original
// value.
var originalKeys = func() map[string]string {
	keys := map[string]string{}
	for _, label := range names.ReservedLabels() {
		keys[label] = "original-label/" + label
	}
	return keys
}()

// originalLabel returns the value that Gangway gave a Pod's label, even if another client has changed the label since.
func originalLabel(p *corev1.Pod, label string) string {
	if value, ok := p.Annotations[originalKeys[label]]; ok {
		return value
	}
	return p.Labels[label]
}

// isOnlyEvidenceOfRevision reports whether a Pod's label is the only record of its group's revision. The role template
// hashes do not identify the revision if the group lacks a role, because two revisions can differ in that role alone.
func (sim *simulation) isOnlyEvidenceOfRevision(pod *corev1.Pod) bool {
	hash, roles := originalLabel(pod, names.LabelRevision), map[string]bool{}
	for _, other := range sim.ownedPods() {
		if groupOf(other) != groupOf(pod) || other.DeletionTimestamp != nil {
			continue
		}
		if other.UID != pod.UID && other.Labels[names.LabelRevision] == hash {
			return false
		}
		roles[originalLabel(other, names.LabelRole)] = true
	}
	t, _ := sim.template(hash)
	return len(roles) < len(t.Roles) && sim.stores[podGroups].objects[originalLabel(pod, names.LabelGroup)] == nil
}

// editLabel changes one of Gangway's labels on a Pod on behalf of another client, so that Gangway must restore it. The
// value "-" deletes the label. editLabel skips the edits after which the planner could not determine the Pod's
// revision: making both of the Pod's hashes wrong, changing the only record of the revision, or using the hash of a
// revision with an equal role template.
func (sim *simulation) editLabel(pod *corev1.Pod, key, value string) {
	twins := map[string]string{names.LabelRevision: names.LabelRoleTemplateHash, names.LabelRoleTemplateHash: names.LabelRevision}
	if twin, ok := twins[labelPrefix+key]; ok && pod.Labels[twin] != originalLabel(pod, twin) {
		return
	}
	if labelPrefix+key == names.LabelRevision && exceptOnlyEvidence.Applies(sim.isOnlyEvidenceOfRevision(pod)) {
		return
	}
	if sim.revision(value) != nil {
		if t, _ := sim.template(value); t.RoleHashes[originalLabel(pod, names.LabelRole)] == originalLabel(pod, names.LabelRoleTemplateHash) {
			return
		}
	}
	updateObject(sim, pod, func(p *corev1.Pod) {
		if p.Labels == nil {
			p.Labels = map[string]string{}
		}
		p.Labels[labelPrefix+key] = value
		if value == "-" {
			delete(p.Labels, labelPrefix+key)
		}
	})
}

var labelPrefix = strings.TrimSuffix(names.LabelModelServing, "name")

// isExpectedRevision reports whether a group below the partition may get the given revision when it is recreated. The
// revision of the group's PodGroup or of its Pods in the snapshot is allowed, and so is the status's current revision.
// Any revision is allowed if the current revision does not exist, never got its weights, or has no Pods to create.
func (sim *simulation) isExpectedRevision(group, hash string) bool {
	s := &sim.manager.pass.snapshot
	for _, pg := range gangtest.PodGroups(s.Gangs) {
		if pg.Name == group && pg.Labels[names.LabelRevision] == hash {
			return true
		}
	}
	for _, p := range s.Pods {
		if originalLabel(p, names.LabelGroup) == group && originalLabel(p, names.LabelRevision) == hash {
			return true
		}
	}
	current := s.ModelServing.Status.CurrentRevision
	known := slices.ContainsFunc(s.Revisions, func(r *appsv1.ControllerRevision) bool { return hashOf(r.Name) == hashOf(current) })
	if t, _ := sim.template(hashOf(current)); !sim.volume.has(t.Weights) {
		known = false
	}
	// If no Pod has the current revision any more, an outdated revision that is serving becomes the current revision.
	planned := &sim.manager.pass.plan.Status
	follows := hash == hashOf(planned.CurrentRevision) && planned.CurrentRevision != planned.UpdateRevision
	return !known || follows || hash == hashOf(current) || sim.hasNoPods(s.ModelServing, hashOf(current))
}

// checkUpdateRevision checks that an update revision that Pods use is not replaced by another revision with the same
// content.
func (sim *simulation) checkUpdateRevision(old, wanted string) {
	was, ok := sim.template(hashOf(old))
	now, known := sim.template(hashOf(wanted))
	if hashOf(old) == hashOf(wanted) || !ok || !known || !maps.Equal(was.RoleHashes, now.RoleHashes) || len(was.Roles) != len(now.Roles) {
		return
	}
	for _, p := range sim.ownedPods() {
		if originalLabel(p, names.LabelRevision) == hashOf(old) {
			sim.violate("the content is the same, but the update revision changes from %s, which Pod %s has, to %s", old, p.Name, wanted)
		}
	}
}
