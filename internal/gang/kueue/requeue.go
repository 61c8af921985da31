package kueue

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/gang"
	"github.com/gangway-serving/gangway/internal/gang/kueuepod"
	"github.com/gangway-serving/gangway/internal/podmeta"
)

// Kueue can hold back a Workload even if quota is free. After each waitForPodsReady timeout, Kueue doubles the backoff before it requeues
// the Workload, and at backoffLimitCount it deactivates the Workload. Administrators and admission checks can deactivate it too. A new
// Workload would bypass the backoff or deactivation, so Gangway keeps a Workload that is held back.
//
// However, a Workload also outlives a rollout, and the timeouts of a broken version must not delay the corrected one. Only Kueue can reset
// the timeout count or the running timer, and replacing an admitted Workload would release its quota. Gangway therefore annotates a
// Workload that has inherited a count or a timer, and replaces it only once Kueue holds it back because of a timeout.

const (
	// annotationVersions records the role versions (role=template hash) that a Workload's waitForPodsReady timeouts
	// count against. Its value can also be inheritedTimeouts.
	annotationVersions = "gangway.dev/role-templates"
	// inheritedTimeouts is the value of annotationVersions if the templates changed after a waitForPodsReady timeout,
	// or while its timer was running.
	inheritedTimeouts = "changed"

	// deactivatedByKueue is the prefix of the eviction reason if Kueue itself has deactivated the Workload.
	deactivatedByKueue = "DeactivatedDueTo"
	reasonBackoffLimit = deactivatedByKueue + "RequeuingLimitExceeded"
)

// isHeldBack reports whether Kueue would not admit the Workload, even if it had enough quota. Kueue does not requeue a Workload that it
// has deactivated itself, even after spec.active is set to true again.
func (w *Workload) isHeldBack() bool {
	requeued := meta.FindStatusCondition(w.Status.Conditions, conditionRequeued)
	staysDeactivated := requeued != nil && requeued.Status == metav1.ConditionFalse && strings.HasPrefix(requeued.Reason, deactivatedByKueue)
	return !w.isActive() || staysDeactivated || !w.Status.RequeueState.RequeueAt.IsZero()
}

// isHeldBackByTimeout reports whether waitForPodsReady has caused a backoff or a deactivation. It is false if an administrator or an
// admission check is the cause, because a new version does not change their decision.
func (w *Workload) isHeldBackByTimeout() bool {
	if !w.isHeldBack() || !w.has(conditionEvicted) {
		return false
	}
	reason := meta.FindStatusCondition(w.Status.Conditions, conditionEvicted).Reason
	return reason == reasonBackoffLimit || reason == kueuepod.ReasonPodsReadyTimeout && w.isActive()
}

// hasTimeoutsToInherit reports whether the Workload has had a waitForPodsReady timeout, or its timer may be running. A
// new version of the model would inherit either.
func (w *Workload) hasTimeoutsToInherit() bool {
	return w.Status.RequeueState.Count > 0 || w.isHeldBackByTimeout() || w.isAdmitted() && !w.has(conditionPodsReady)
}

// versionEntry returns one item of the list in annotationVersions.
func versionEntry(role, version string) string { return role + "=" + version }

// wantedVersions returns the target version of each role that has a replica which a rollout may update. A user can
// therefore give up a broken version by scaling its role to zero.
func (a arranger) wantedVersions(replicas []gang.Replica) (wanted []string) {
	for _, role := range a.target.Roles {
		mayUpdate := func(r gang.Replica) bool {
			return r.Template != nil && r.Template.Name == role.Name && !r.KeepsRevision
		}
		if slices.ContainsFunc(replicas, mayUpdate) {
			wanted = append(wanted, versionEntry(role.Name, role.Version))
		}
	}
	return wanted
}

func (w *occupancy) addVersion(role, version string) {
	entry := versionEntry(role, version)
	if i, found := slices.BinarySearch(w.versions, entry); !found && version != "" {
		w.versions = slices.Insert(w.versions, i, entry)
	}
}

// versionRecord returns the value that annotationVersions should have. A Workload that an earlier release adopted gets
// the annotation only when it needs one. Its past waitForPodsReady timeouts then count against its current role
// templates, so that an upgrade does not end a backoff.
func (w *occupancy) versionRecord() string {
	recorded, hasTimeouts := w.observed.Annotations[annotationVersions], w.observed.hasTimeoutsToInherit()
	// Without waitForPodsReady, Kueue never sets the PodsReady condition.
	needsRecord := hasTimeouts && (!w.observed.isAdmitted() || meta.FindStatusCondition(w.observed.Status.Conditions, conditionPodsReady) != nil)
	switch {
	case recorded == "" && !needsRecord && w.observed.Labels[podmeta.LabelModelServing] != "":
		return ""
	case recorded == "" || !hasTimeouts:
		return cmp.Or(strings.Join(w.versions, ","), recorded)
	case w.differsFrom(strings.Split(recorded, ",")):
		return inheritedTimeouts
	default:
		return recorded
	}
}

// differsFrom reports whether the Workload's replicas have gained a version, or lost one that the group no longer wants.
// Losing a wanted version is not a correction, because a replica can fall back to an earlier version without any edit.
func (w *occupancy) differsFrom(recorded []string) bool {
	isNew := func(version string) bool { return !slices.Contains(recorded, version) }
	isDropped := func(version string) bool {
		return !slices.Contains(w.versions, version) && !slices.Contains(w.wantedVersions, version)
	}
	return slices.ContainsFunc(w.versions, isNew) || len(w.versions) > 0 && slices.ContainsFunc(recorded, isDropped)
}

func (w *occupancy) hasInheritedBackoff() bool {
	return w.observed != nil && w.observed.isHeldBackByTimeout() && w.versionRecord() == inheritedTimeouts
}

// hasTimedOutWith reports whether Kueue holds back the Workload for timeouts that count against a replica's version.
func (w *Workload) hasTimedOutWith(r *replica) bool {
	recorded := strings.Split(w.Annotations[annotationVersions], ",")
	return w.isHeldBackByTimeout() && slices.Contains(recorded, versionEntry(r.Template.Name, r.Version))
}

// returnToHeldWorkloads assigns each replica back to its own Workload if Kueue is holding that Workload back, or to the
// main Workload if the replica's version has timed out there. It returns the other replicas. Without this step, another
// replica could take the Workload's vacant slots and be held back instead. During a rollout, that replica's version
// could also be mistaken for a correction, which would end the backoff or deactivation.
func (a arranger) returnToHeldWorkloads(group string, unplaced []*replica, workloads workloads) (others []*replica) {
	for _, r := range unplaced {
		fits := func(name string) bool {
			return workloads[name] != nil && workloads[name].hasVacancy(a.shapeOf(r).pods(r.workers()))
		}
		switch own := podmeta.ReplicaWorkload(group, r.ID); {
		case fits(own) && workloads[own].observed.isHeldBack():
			a.assign(r, own)
		case fits(group) && workloads[group].observed.hasTimedOutWith(r):
			a.assign(r, group)
		default:
			others = append(others, r)
			continue
		}
		workloads.count(r)
	}
	return others
}

// holdsBack reports whether a replica has to wait until the backoff or deactivation of its Workload ends.
func (all workloads) holdsBack(r *replica) bool {
	w := all.find(r.assigned)
	return w != nil && w.isHeldBack() && !all[w.Name].isClosed
}

// closeInheritedBackoffs finds the Workloads that Kueue holds back because an earlier version of the model timed out.
// It marks them and their gated Pods for replacement.
//
// A replica that waits for such a Workload to be admitted also counts as a new version. With maxUnavailable 0, the
// rollout does not replace any replica before its surge replica is Ready. But the surge replica is optional, so it is
// not queued until the required replicas have quota. The waiting replica counts only if it has the group's target
// revision. It does not correct a replica that a partition or a pause keeps on the version that timed out.
func (all workloads) closeInheritedBackoffs(replicas []*replica, revision string) {
	isBehind := func(r *replica) bool {
		return r.waits && r.Template != nil && r.current == nil && r.Revision == revision
	}
	for _, r := range replicas {
		if !r.isRequired || r.KeepsRevision || !all.holdsBack(r) || !all.find(r.assigned).isHeldBackByTimeout() {
			continue
		}
		for _, other := range replicas {
			if isBehind(other) && other.Template.Name == r.assigned.shape.role {
				all[r.assigned.workload].addVersion(other.Template.Name, other.Version)
			}
		}
	}
	for _, r := range replicas {
		if w := all.find(r.assigned); w != nil && all[w.Name].hasInheritedBackoff() {
			all[w.Name].isClosed, r.isMisplaced = true, r.isQueued()
		}
	}
}
