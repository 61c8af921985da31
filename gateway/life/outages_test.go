package life_test

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/testing/invariantexceptions"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file decides when requests for a model name may fail under invariant 2. Every Pod that last served the name must
// have stopped for a reason that the user accepts, which the code calls an excuse. What happens to other Pods does not
// excuse the name.

// outages is what checkNames remembers about Pods, to decide whether the outage of a model name is acceptable.
type outages struct {
	// lastServers holds, for each model name, the Pods that could get its requests when it was last served.
	lastServers map[string][]*corev1.Pod
	// excusedNames holds the names that are failing for an accepted reason. An entry is removed when the name is served
	// again, or when the model is healthy and at rest.
	excusedNames map[string]*invariantexceptions.Exception
	// excusedPods holds the Pods that are stopping or gone for an accepted reason other than a failure.
	excusedPods map[types.UID]excusedPod
	// seenPods holds the model's Pods at the last check.
	seenPods []*corev1.Pod
}

type excusedPod struct {
	*corev1.Pod
	excuse *invariantexceptions.Exception
}

// noteStoppingPods records the excuse for each Pod as soon as the Pod begins to stop, because the model may be
// activated or scaled up again before the Pod is gone.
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

// removalReason returns the reason for which the manager is stopping p. It returns "" if the manager is not stopping p,
// or if the model is not a ModelServing.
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
		// A scale-down during a rollout takes a second manager pass.
		isScaledDown, isReplaced = w.Since(w.deployment.shrankAt) <= 2*roundTime, revisionOf(p) != w.newVersion()
	}
	switch {
	case isScaledDown && w.isScaled:
		return nameScaledAway
	case isScaledDown && (w.mayScaleToZero() || m.v != nil && w.deployment.replicas == 0):
		return nameAwaitsColdStart
	case isReplaced && m.allowsDowntime():
		return nameInDowntime
	case isReplaced && m.holdsAllReplicas() && w.surplus.Has(p.UID):
		// The partition leaves no replica for this Pod's revision. The Pod would be scaled away if a further edit had
		// not made it outdated.
		return nameOfEndingSurge
	}
	return nil
}

// excuseForName returns the exception that allows requests for name to fail, or nil if the name must be served. A
// removal without an exception, such as an autoscaler's scale-down, is no excuse by itself, but it may coincide with
// the excused loss of the other servers.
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

// excuseForServer returns the exception that allows p to stop serving, or nil. The excuse of a prefill Pod also covers
// the decode servers in its ServingGroup, because they cannot serve without it.
func (w *world) excuseForServer(p *corev1.Pod) *invariantexceptions.Exception {
	if own, isExcused := w.excusedPods[p.UID]; isExcused {
		return own.excuse
	}
	if w.affectedByFailure.Has(p.UID) {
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

// mayFailNow returns excuseForName's result, and counts the exceptions whether or not the name fails. The counts show
// how much of the check the exceptions disable.
func (w *world) mayFailNow(name string) *invariantexceptions.Exception {
	excuse := w.excuseForName(name)
	for _, e := range []*invariantexceptions.Exception{nameOfFailedPods, nameScaledAway, nameOfEndingSurge, nameAwaitsColdStart, nameInDowntime} {
		e.Applies(e == excuse)
	}
	return excuse
}
