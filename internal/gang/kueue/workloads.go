package kueue

import (
	"maps"
	"slices"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// workloads holds the occupancy of each Workload that a ServingGroup has or will have, by the Workload's name.
type workloads map[string]*occupancy

// occupancy records which Pods use the slots of one Workload. Each PodSet has as many slots as its count.
type occupancy struct {
	// observed is nil until Kueue has created the Workload.
	observed *Workload
	// staying counts all Pods of the replicas that are assigned to the Workload, including missing Pods. leaving counts
	// the Pods that are still in the Workload but are not meant to stay, such as the Pods of other replicas.
	staying, leaving podCounts
	// expected is the number of Pods that a new main Workload must have, even if some of their replicas cannot be assigned yet.
	expected int
	// kept names the PodSets that must not shrink, even if they have unused slots.
	kept []string
	// versions lists the distinct role templates of the assigned replicas as role=hash, sorted.
	versions []string
	// wantedVersions lists the role templates that the group's replicas are moving to, in the same format.
	wantedVersions []string
	hasPods        bool
	// isClosed is true if the Workload must be deleted before its name can be used for new Pods.
	isClosed bool
}

func readWorkloads(objects []gang.Object, wantedVersions []string) workloads {
	all := workloads{}
	for _, o := range objects {
		w := all.get(o.GetName())
		w.observed, w.isClosed = o.(*Workload), o.GetDeletionTimestamp() != nil
		w.wantedVersions = wantedVersions
	}
	return all
}

func (all workloads) get(name string) *occupancy {
	if all[name] == nil {
		all[name] = &occupancy{staying: podCounts{}, leaving: podCounts{}}
	}
	return all[name]
}

// count records the Workload slots that a replica's Pods use. Terminating Pods are included, because Kueue counts them
// too, and deletes the newest Pods if there are too many.
func (all workloads) count(r *replica) {
	own := podCounts{}
	if r.assigned != nil && r.Template != nil {
		own = r.assigned.shape.pods(r.workers())
		all.get(r.assigned.workload).staying.add(own)
	}
	if r.assigned != nil {
		all.get(r.assigned.workload).addVersion(r.assigned.shape.role, r.Version)
	}
	for i, pod := range slices.Concat(r.Active, r.Terminating) {
		name, podSet := API.GangOf(pod), pod.Annotations[annotationPodSet]
		if name == "" {
			continue
		}
		w, isAssigned := all.get(name), r.assigned != nil && r.assigned.workload == name
		w.hasPods = true
		switch {
		case isAssigned && own[podSet] > 0:
			own[podSet]--
		case isAssigned && i < len(r.Active):
			w.staying[podSet]++
		default:
			w.leaving[podSet]++
		}
	}
}

// closeAbandoned marks for deletion the Workloads whose Pods were deleted while they were waiting. Those Pods may not
// come back soon, and Kueue would reserve quota for them. An evicted or deactivated Workload is kept, because it
// records Kueue's decision.
func (all workloads) closeAbandoned() {
	for _, w := range all {
		if w.observed != nil && !w.hasPods && !w.observed.isAdmitted() && !w.observed.has(conditionEvicted) && w.observed.isActive() {
			w.isClosed = true
		}
	}
}

// hasUnfinishedEviction reports whether an evicted Workload still has its quota but no Pods. Kueue releases that quota
// only when it processes one of the Workload's Pods, so the preempting job waits until Gangway creates a Pod for the
// Workload. A deactivated Workload does not count, because its successor would be active.
func (w *occupancy) hasUnfinishedEviction() bool {
	o := w.observed
	return o != nil && !w.hasPods && o.has(conditionEvicted) && o.has(conditionQuotaReserved) && o.isActive()
}

func (all workloads) closeUnfinishedEvictions() {
	for _, w := range all {
		w.isClosed = w.isClosed || w.hasUnfinishedEviction()
	}
}

// findVacancy returns the name of a Workload that has enough vacant slots for the given Pods, or "" if there is none.
// It prefers an admitted Workload, and then the Workloads that the preferred argument names.
func (all workloads) findVacancy(pods podCounts, preferred ...string) (found string) {
	for _, name := range slices.Concat(preferred, slices.Sorted(maps.Keys(all))) {
		switch w := all[name]; {
		case w == nil || !w.hasVacancy(pods):
		case w.observed.isAdmitted():
			return name
		case found == "":
			found = name
		}
	}
	return found
}

func (w *occupancy) hasVacancy(pods podCounts) bool {
	if w.observed == nil || w.isClosed {
		return false
	}
	counts := w.observed.counts()
	for name, n := range pods {
		if w.staying[name]+w.leaving[name]+n > counts[name] {
			return false
		}
	}
	return true
}

// nameFor returns the name for a replica's new Workload, which is normally the usual argument. If another replica has
// moved into the Workload with that name, nameFor adds a numeric suffix.
func (all workloads) nameFor(usual string) string {
	name := usual
	for n := 1; all[name] != nil && len(all[name].staying) > 0; n++ {
		name = usual + "-" + strconv.Itoa(n)
	}
	return name
}

// isInUse reports whether a Workload with this name exists, or any Pod refers to it.
func (all workloads) isInUse(name string) bool {
	w := all[name]
	return w != nil && (w.observed != nil || w.hasPods)
}

// find returns the observed Workload of a membership. It returns nil if either of them does not exist.
func (all workloads) find(m *membership) *Workload {
	if m == nil {
		return nil
	}
	return all.get(m.workload).observed
}

// admits reports whether a replica is assigned to an admitted Workload.
func (all workloads) admits(r *replica) bool {
	w := all.find(r.assigned)
	return w != nil && w.isAdmitted()
}

// omits reports whether a replica's Pods have joined an admitted Workload that has no PodSet for them, so that Kueue would never
// start them. Kueue can create a Workload for earlier Pods just before Gangway replaces those, and Gangway may observe it too late.
func (all workloads) omits(r *replica) bool {
	w := all.find(r.current)
	return w != nil && w.isAdmitted() && w.counts()[r.current.shape.podSet(true)] == 0
}

// total returns the value of annotationTotal for the Workload's Pods. Until Kueue has created the Workload, the total
// includes the Pods that are leaving the Workload, so that Kueue does not count them in place of missing Pods.
func (w *occupancy) total() int {
	total := max(w.staying.total(), w.expected)
	if w.observed == nil {
		total += w.leaving.total()
	}
	return total
}

// addWrite adds the write that a Workload needs to layout. It deletes a Workload that no replica needs. Otherwise it
// makes the model an owner, records the Workload's versions, and releases the quota of unused slots.
func (w *occupancy) addWrite(layout *gang.Layout, ms *workloadv1alpha1.ModelServing, group string) {
	switch {
	case w.observed == nil || w.observed.DeletionTimestamp != nil:
	case !w.hasPods && (w.isClosed || len(w.staying) == 0):
		layout.Delete = append(layout.Delete, w.observed)
	case w.hasUnfinishedEviction():
		layout.DeleteUnlessJoined = append(layout.DeleteUnlessJoined, w.observed)
	case !isAdopted(w.observed, ms, group) || w.canShrink() || w.versionRecord() != w.observed.Annotations[annotationVersions]:
		updated := w.observed.DeepCopy()
		adopt(updated, ms, group)
		if record := w.versionRecord(); record != "" {
			metav1.SetMetaDataAnnotation(&updated.ObjectMeta, annotationVersions, record)
		}
		if w.canShrink() {
			for i, set := range updated.Spec.PodSets {
				updated.Spec.PodSets[i].Count -= w.releasable(set)
			}
		}
		layout.Update = append(layout.Update, updated)
	}
}

// releasable returns how many of the Pods in a PodSet's count the ServingGroup no longer needs.
func (w *occupancy) releasable(set PodSet) int {
	if slices.Contains(w.kept, set.Name) {
		return 0
	}
	return max(0, set.Count-w.staying[set.Name]-w.leaving[set.Name])
}

// canShrink reports whether the Workload's PodSet counts can be lowered to release unused quota. Kueue must have
// noticed the missing Pods first. If it saw the lower count before that, it would delete a running Pod as excess.
func (w *occupancy) canShrink() bool {
	hasUnusedSlots := slices.ContainsFunc(w.observed.Spec.PodSets, func(set PodSet) bool { return w.releasable(set) > 0 })
	return hasUnusedSlots && w.leaving.total() == 0 && !w.isClosed && w.expected <= w.staying.total() && w.observed.has(conditionLacksPods)
}

func isOwnedBy(w *Workload, ms *workloadv1alpha1.ModelServing) bool {
	return slices.ContainsFunc(w.OwnerReferences, func(ref metav1.OwnerReference) bool { return ref.UID == ms.UID })
}

func isAdopted(w *Workload, ms *workloadv1alpha1.ModelServing, group string) bool {
	return isOwnedBy(w, ms) && w.Labels[podmeta.LabelModelServing] == ms.Name && w.Labels[podmeta.LabelGroup] == group
}

func adopt(w *Workload, ms *workloadv1alpha1.ModelServing, group string) {
	metav1.SetMetaDataLabel(&w.ObjectMeta, podmeta.LabelModelServing, ms.Name)
	metav1.SetMetaDataLabel(&w.ObjectMeta, podmeta.LabelGroup, group)
	if !isOwnedBy(w, ms) {
		owner := podmeta.OwnerReference(ms)
		owner.Controller, owner.BlockOwnerDeletion = nil, nil
		w.OwnerReferences = append(w.OwnerReferences, owner)
	}
}
