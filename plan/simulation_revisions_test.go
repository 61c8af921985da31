package plan_test

import (
	"fmt"
	"maps"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/internal/podmeta"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/revision"
)

// template returns the decoded revision with the given hash, and whether it is known. A revision that was decoded
// earlier stays known after it is deleted.
func (sim *simulation) template(hash string) (decodedRevision, bool) {
	rev, known := sim.revision(hash), sim.templates[hash]
	if rev == nil || known.version == rev.ResourceVersion {
		return known, known.version != ""
	}
	t, err := revision.Decode(rev)
	if err != nil {
		sim.violate("%v", err)
		return decodedRevision{}, false
	}
	sim.templates[hash] = decodedRevision{t, rev.Revision, rev.ResourceVersion}
	return sim.templates[hash], true
}

// decodedRevision is a decoded ControllerRevision, together with its revision number and the resourceVersion that was
// decoded.
type decodedRevision struct {
	revision.Template
	number  int64
	version string
}

// damageRevision lets another client delete or change a ControllerRevision that Pods use. An empty hash means the
// update revision. Older revisions can only lose their label, because their content exists nowhere else.
func (sim *simulation) damageRevision(how, hash string) {
	if hash == "" {
		hash = sim.updateHash()
	}
	rev := sim.revision(hash)
	if rev == nil || (how != "unlabel" && hash != sim.updateHash()) ||
		!slices.ContainsFunc(sim.ownedPods(), func(p *corev1.Pod) bool { return originalLabel(p, names.LabelRevision) == hash }) {
		return
	}
	if how == "unlabel" {
		updateObject(sim, rev, func(r *appsv1.ControllerRevision) { delete(r.Labels, names.LabelModelServing) })
		return
	}
	sim.damaged[hash] = rev
	switch how {
	case "remove":
		sim.stores[revisions].remove(rev.Name)
	case "replace":
		sim.stores[revisions].remove(rev.Name)
		sim.createObject(&appsv1.ControllerRevision{Name: rev.Name})
	case "disown":
		updateObject(sim, rev, func(r *appsv1.ControllerRevision) { r.OwnerReferences = nil })
	case "terminate":
		updateObject(sim, rev, func(r *appsv1.ControllerRevision) { r.DeletionTimestamp = new(sim.timestamp()) })
	default:
		panic("no such step: revision " + how)
	}
}

// getRevision reads a ControllerRevision from the API server. It returns nil if there is none.
func (sim *simulation) getRevision(name string) (*appsv1.ControllerRevision, error) {
	rev, _ := sim.stores[revisions].objects[name].(*appsv1.ControllerRevision)
	return rev, nil
}

// hashOf returns the hash in the name of a ControllerRevision.
func hashOf(revision string) string { return names.RevisionHash(modelServingName, revision) }

// updateHash returns the hash of the revision that matches the spec.
func (sim *simulation) updateHash() string {
	var owned []*appsv1.ControllerRevision
	for _, name := range slices.Sorted(maps.Keys(sim.stores[revisions].objects)) {
		if rev := sim.stores[revisions].objects[name].(*appsv1.ControllerRevision); controlledBy(rev, sim.modelServing().UID) {
			owned = append(owned, rev)
		}
	}
	update, _, _, err := revision.Resolve(sim.modelServing(), owned)
	if err != nil {
		panic(err)
	}
	return update.Labels[names.LabelRevision]
}

// repairRevisions completes the deletion of terminating ControllerRevisions. It then recreates the damaged revisions
// that the manager cannot recreate, because they no longer match the spec. keep is the hash of a revision to leave for
// the manager to recreate.
func (sim *simulation) repairRevisions(keep string) {
	live := sim.stores[revisions].objects
	for _, name := range slices.Sorted(maps.Keys(live)) {
		if live[name].GetDeletionTimestamp() != nil {
			sim.stores[revisions].remove(name)
		}
	}
	for _, hash := range slices.Sorted(maps.Keys(sim.damaged)) {
		if hash == keep {
			continue
		}
		if rev := sim.damaged[hash]; sim.revision(hash) == nil && controlledBy(rev, sim.modelServing().UID) {
			sim.createRevision(revision.RestoreLabels(modelServingName, rev), sim.modelServing().UID)
		}
		delete(sim.damaged, hash)
	}
}

// createRevision creates a ControllerRevision as controllers/apply does. If another owner's object has the name, it
// uses an alternative name with the same hash. A revision that was rebuilt from Pods has the number 0, and an existing
// original takes precedence over it.
func (sim *simulation) createRevision(wanted *appsv1.ControllerRevision, owner types.UID) response {
	rev := wanted.DeepCopy()
	for n := 1; ; n++ {
		current, _ := sim.stores[revisions].objects[rev.Name].(*appsv1.ControllerRevision)
		switch {
		case current == nil:
			sim.createObject(rev)
			return success
		case !controlledBy(current, owner):
			rev.Name = podmeta.AlternativeRevision(wanted.Name, n)
			continue
		case current.DeletionTimestamp != nil:
			return response{action.Transient, fmt.Sprintf("ControllerRevision %q is still terminating", current.Name)}
		case wanted.Revision != 0 && !revision.Equal(current, wanted):
			return response{action.HashCollision, fmt.Sprintf("ControllerRevision %q holds other content", current.Name)}
		}
		if restored := revision.RestoreLabels(modelServingName, current); restored != current {
			sim.storeObject(restored)
		}
		return success
	}
}
