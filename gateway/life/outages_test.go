package life_test

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/testing/invariantexceptions"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file decides when a name may fail under promise 2. Each Pod that last served the name must have stopped for a reason that
// the user accepts. What happens to other Pods does not excuse the name.

// outages is what the judge of names remembers about Pods.
type outages struct {
	// lastServers has the Pods that could get a name when it was last served.
	lastServers map[string][]*corev1.Pod
	// excusedNames has the names that are failing for an accepted reason. An entry ends when the name is served again, or when the
	// model is healthy and at rest.
	excusedNames map[string]*invariantexceptions.Exception
	// excusedPods has the Pods that are stopping or gone for an accepted reason other than a failure.
	excusedPods map[types.UID]excusedPod
	// seenPods are the Pods at the last check.
	seenPods []*corev1.Pod
}

type excusedPod struct {
	*corev1.Pod
	excuse *invariantexceptions.Exception
}

// noteStoppingPods judges a Pod when it begins to stop, because the model may wake or grow again before the Pod is gone.
func (w *world) noteStoppingPods() {
	pods := w.pods()
	for _, p := range slices.Concat(w.seenPods, pods) {
		current := named[*corev1.Pod](w.store, p.Name)
		reason := w.removalReason(p)
		isStopping := reason != "" || current == nil || current.UID != p.UID || isTerminating(current)
		switch _, isNoted := w.excusedPods[p.UID]; {
		case !isStopping && isReady(current):
			delete(w.excusedPods, p.UID)
		case isStopping && !isNoted:
			if excuse := w.excuseForStopping(p, reason); excuse != nil {
				w.excusedPods[p.UID] = excusedPod{p, excuse}
			}
		}
	}
	w.seenPods = pods
}

// removalReason returns why the manager stops a Pod of a ModelServing, or "".
func (w *world) removalReason(p *corev1.Pod) string {
	ms := w.modelServing()
	if ms == nil {
		return ""
	}
	if reason := w.deletedFor[p.UID]; reason != "" {
		return reason
	}
	for _, r := range ms.Status.Removals {
		if belongsTo(p, r.Group, r.RoleID) && !p.CreationTimestamp.After(r.CreatedUntil.Time) {
			return r.Reason
		}
	}
	if w.isUpdatedInPlace(p) {
		return "Rollout"
	}
	return ""
}

func (w *world) isUpdatedInPlace(p *corev1.Pod) bool {
	ms := w.modelServing()
	return ms != nil && slices.ContainsFunc(ms.Status.InPlaceUpdates, func(update workloadv1alpha1.InPlaceUpdateStatus) bool {
		return update.Group == replicaOf(p) && slices.Contains(update.RoleIDs, p.Labels[names.LabelRoleID])
	})
}

func (w *world) excuseForStopping(p *corev1.Pod, reason string) *invariantexceptions.Exception {
	m := editable(w.model())
	isScaledDown, isReplaced := reason == "ScaleDown", reason == "Rollout"
	if m.v != nil {
		// A scale-down during a rollout takes a second pass of the manager.
		isScaledDown, isReplaced = w.Since(w.deployment.shrankAt) <= 2*roundTime, revisionOf(p) != w.newVersion()
	}
	switch {
	case isScaledDown && w.isScaled:
		return nameScaledAway
	case isScaledDown && (w.maySleep() || m.v != nil && w.deployment.replicas == 0):
		return nameWakes
	case isReplaced && m.allowsDowntime():
		return nameInDowntime
	case isReplaced && m.holdsAllReplicas() && w.surplus.Has(p.UID):
		// The partition leaves no place for this Pod. It would be scaled away if a further edit had not made it outdated.
		return nameOfEndingSurge
	}
	return nil
}

// excuseForName returns nil if the name has to be served. Any other removal, such as an autoscaler's scale-down, is no excuse by
// itself, but it can coincide with the loss of the other servers.
func (w *world) excuseForName(name string) *invariantexceptions.Exception {
	excuse := w.excusedNames[name]
	if excuse != nil {
		return excuse
	}
	for _, p := range w.lastServers[name] {
		switch own := w.excuseForServer(p); {
		case own != nil:
			excuse = own
		case w.removalReason(p) == "":
			return nil
		}
	}
	return excuse
}

// excuseForServer includes the prefill Pods of a decode server's ServingGroup, because it cannot serve without them.
func (w *world) excuseForServer(p *corev1.Pod) *invariantexceptions.Exception {
	if own, isExcused := w.excusedPods[p.UID]; isExcused {
		return own.excuse
	}
	if w.struck.Has(p.UID) {
		return nameOfFailedPods
	}
	var partner excusedPod
	for _, other := range w.excusedPods {
		isPartner := replicaOf(other.Pod) == replicaOf(p) && roleOf(other.Pod) != roleOf(p)
		if isPartner && (partner.Pod == nil || other.UID < partner.UID) {
			partner = other
		}
	}
	return partner.excuse
}

// mayFailNow counts the exceptions for one name, whether it fails or not. The counts show how much of the check is switched off.
func (w *world) mayFailNow(name string) *invariantexceptions.Exception {
	excuse := w.excuseForName(name)
	for _, e := range []*invariantexceptions.Exception{nameOfFailedPods, nameScaledAway, nameOfEndingSurge, nameWakes, nameInDowntime} {
		e.Applies(e == excuse)
	}
	return excuse
}
