package kueue

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/gangway-serving/gangway/internal/spec/kueuepod"
)

// Kueue can hold back a Workload, whatever quota is free. After each waitForPodsReady timeout, it waits twice as long before it
// requeues the Workload, and it deactivates the Workload at backoffLimitCount. Administrators and admission checks can deactivate
// it too. A new Workload would escape all of that, so Gangway keeps a Workload that is held back.
//
// However, a Workload also outlives a rollout, and a corrected model must not pay for the timeouts of a broken one. Only Kueue may
// reset the count or the running timer, and replacing an admitted Workload would give its quota away. Gangway therefore records on
// the Workload that it has inherited them, and replaces the Workload if Kueue holds it back because of a timeout.

const (
	// annotationVersions lists the role templates that are responsible for a Workload's timeouts, or is inheritedTimeouts.
	annotationVersions = "gangway.dev/role-templates"
	// inheritedTimeouts means that the templates changed after a timeout, or while the timer was running.
	inheritedTimeouts = "changed"

	reasonBackoffLimit = "DeactivatedDueToRequeuingLimitExceeded"
)

// isHeldBack reports whether Kueue would not admit the Workload, even if it had enough quota.
func (w *Workload) isHeldBack() bool {
	return !w.isActive() || !w.Status.RequeueState.RequeueAt.IsZero()
}

// isHeldBackByTimeout is false if an administrator or an admission check is the cause, because a new version does not change their
// decision.
func (w *Workload) isHeldBackByTimeout() bool {
	eviction := meta.FindStatusCondition(w.Status.Conditions, conditionEvicted)
	switch {
	case !w.isHeldBack() || !w.has(conditionEvicted):
		return false
	case w.isActive():
		return eviction.Reason == kueuepod.ReasonPodsReadyTimeout
	default:
		return eviction.Reason == reasonBackoffLimit
	}
}

// hasTimeoutsToInherit reports whether the Workload has timed out before, or its timer is running.
func (w *Workload) hasTimeoutsToInherit() bool {
	return w.Status.RequeueState.Count > 0 || w.isHeldBackByTimeout() || w.isAdmitted() && !w.has(conditionPodsReady)
}

func (w *occupancy) addVersion(version string) {
	if i, found := slices.BinarySearch(w.versions, version); !found {
		w.versions = slices.Insert(w.versions, i, version)
	}
}

// versionRecord returns the value that annotationVersions should have. The timeouts of a Workload without the annotation count
// against its current versions, so that an upgrade of Gangway does not end a backoff.
func (w *occupancy) versionRecord() string {
	recorded := w.observed.Annotations[annotationVersions]
	current := cmp.Or(strings.Join(w.versions, ","), recorded)
	if recorded != "" && recorded != current && w.observed.hasTimeoutsToInherit() {
		return inheritedTimeouts
	}
	return current
}

func (w *occupancy) hasInheritedBackoff() bool {
	return w.observed != nil && w.observed.isHeldBackByTimeout() && w.versionRecord() == inheritedTimeouts
}

// holdsBackRequired reports whether a required replica has to wait until Kueue releases its Workload.
func (all workloads) holdsBackRequired(r *replica) bool {
	w := all.find(r.assigned)
	return r.isRequired && w != nil && w.DeletionTimestamp == nil && w.isHeldBack() && !all[w.Name].hasInheritedBackoff()
}

// closeInheritedBackoffs replaces the Workloads that Kueue holds back because of an earlier version, along with their gated Pods.
func (all workloads) closeInheritedBackoffs(replicas []*replica) {
	for _, r := range replicas {
		if w := all.find(r.assigned); w != nil && all[w.Name].hasInheritedBackoff() {
			all[w.Name].isClosed, r.isMisplaced = true, r.isQueued()
		}
	}
}
