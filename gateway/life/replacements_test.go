package life_test

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
)

// This file checks invariant 11: a replica on a disrupted node gets a replacement replica immediately, within maxSurge,
// and no other replica gets one. A rollout that is not held may need the surge for itself. A VLLMService has only the
// behavior of its Deployment.

// pool is the set of units that one maxSurge applies to: either the ServingGroups of a model, or the replicas of a role
// in one ServingGroup.
type pool struct {
	pods          []*corev1.Pod
	unitOf        func(*corev1.Pod) string
	wanted, surge int
	// surgeOfRollout is the part of the surge that a rollout uses, according to the status.
	surgeOfRollout int
}

func (w *world) pools() (list []pool) {
	m := editable(clone(w.modelServing()))
	newPool := func(pods []*corev1.Pod, unitOf func(*corev1.Pod) string, wanted, ofRollout int32, maxSurge *intstr.IntOrString) pool {
		surge := must(intstr.GetScaledValueFromIntOrPercent(cmp.Or(maxSurge, new(intstr.FromInt32(0))), int(wanted), true))
		return pool{pods, unitOf, int(wanted), surge, int(ofRollout)}
	}
	if !m.rollsRoles() {
		return []pool{newPool(w.pods(), replicaOf, **m.replicas, m.ms.Status.SurgeReplicas, m.strategy().RollingUpdateConfiguration.MaxSurge)}
	}
	ofRollout := map[string]map[string]int32{}
	for _, record := range m.ms.Status.Groups {
		ofRollout[record.Name] = record.SurgeReplicas
	}
	for _, group := range sets.List(replicasOf(w.pods())) {
		for _, role := range m.ms.Spec.Template.Roles {
			pods := only(w.pods(), func(p *corev1.Pod) bool { return replicaOf(p) == group && p.Labels[names.LabelRole] == role.Name })
			list = append(list, newPool(pods, roleReplicaOf, *role.Replicas, ofRollout[group][role.Name], role.MaxSurge))
		}
	}
	return list
}

// unitsWith returns the ServingGroups or role replicas in the pool that have a Pod for which holds returns true.
func (p pool) unitsWith(holds func(*corev1.Pod) bool) sets.Set[string] {
	units := sets.New[string]()
	for _, pod := range only(p.pods, holds) {
		units.Insert(p.unitOf(pod))
	}
	return units
}

func (p pool) units() sets.Set[string] { return p.unitsWith(func(*corev1.Pod) bool { return true }) }

func (w *world) isDisrupted(p *corev1.Pod) bool {
	m := w.machineOf(p)
	return isEvicted(p) || m.isTainted || m.shutsDown() && !m.isUnreachable() || w.hasLasted(m.unreachableAt, time.Minute) && !w.hasLostNetwork()
}

// hasHadNotice reports whether p's node is disrupted, or has disappeared after a termination notice without Kubernetes
// knowing yet.
func (w *world) hasHadNotice(p *corev1.Pod) bool {
	m := w.machineOf(p)
	return w.isDisrupted(p) || m.shutsDown() || !m.noticedAt.IsZero()
}

// checkReplacements checks that replacement replicas are created promptly and within maxSurge. It runs after each
// manager pass, and allows for the manager recording a replacement in one pass and creating it in the next.
func (w *world) checkReplacements() {
	for _, p := range w.pods() {
		w.hadNodeDisruption = w.hadNodeDisruption || w.isDisrupted(p)
		if p.CreationTimestamp.Time.Equal(w.now) {
			w.checkSurge(p)
		}
		w.noteDemand(p)
	}
	lacking := w.lackingReplacements()
	if lacking == nil {
		w.lateRounds = 0
		return
	}
	w.lateRounds++
	if w.lateRounds > 2 {
		w.violate("no stand-in: the nodes of %v are going away, and maxSurge has room", sets.List(lacking))
	}
}

// noteDemand records whether anything could need the capacity of a Pod that may be on standby on a tainted node. This
// is remembered because the demand can end before the Pod has drained.
func (w *world) noteDemand(pod *corev1.Pod) {
	m, ms := w.machineOf(pod), w.modelServing()
	if ms == nil || !m.isTainted || m.isContested {
		return
	}
	needsCapacity := func(p *corev1.Pod) bool {
		isOtherUnit := replicaOf(p) != replicaOf(pod) || editable(ms).rollsRoles() && roleReplicaOf(p) != roleReplicaOf(pod)
		return isOtherUnit && (isPending(p) || w.hasHadNotice(p) || w.isOnCordonedNode(p) || w.mayBeReplacedForFailedStarts(p))
	}
	m.isContested = slices.ContainsFunc(w.pods(), needsCapacity) || w.hasOutdatedPods() || w.quota() != nil ||
		w.route() != nil && swapstate.Of(w.route()).ReleasesStandby()
}

func (w *world) lackingReplacements() sets.Set[string] {
	ms := w.modelServing()
	if ms == nil || !slices.ContainsFunc(w.pods(), w.isDisrupted) ||
		replacementCannotStart.Applies(w.isIdle || editable(ms).neverStarts()) {
		return nil
	}
	for _, p := range w.pools() {
		leaving := p.unitsWith(func(pod *corev1.Pod) bool { return w.isDisrupted(pod) && w.haveServed.Has(pod.UID) && !hasEnded(pod) })
		// A replica of an unproven revision counts toward the pool even while it yields its GPUs to a recovery, and
		// therefore has no Pods.
		places := p.units().Len()
		if isUnproven := ms.Status.FallbackRevision != ""; isUnproven {
			places = max(places, p.wanted+p.surgeOfRollout)
		}
		// A replica that is being removed counts toward the pool until its Pods are gone.
		isRemoving := slices.ContainsFunc(ms.Status.Removals, func(r workloadv1alpha1.RemovalStatus) bool {
			return !editable(ms).rollsRoles() || len(p.pods) > 0 && r.Group == replicaOf(p.pods[0])
		})
		if leaving.Len() > 0 && !replacementAwaitsRemoval.Applies(isRemoving) && places < p.wanted+min(p.surge, leaving.Len()) {
			return leaving
		}
	}
	return nil
}

// isExtra reports whether the manager may delete p without the user asking for it. A replacement replica is deleted if
// the termination notice is withdrawn, and a held version yields its GPUs to a replacement or to a replica that cannot
// start.
func (w *world) isExtra(p *corev1.Pod) bool {
	return w.modelServing() != nil && (w.belongsToHeldVersion(p) && (w.hadNodeDisruption || !w.isHealthy()) || w.isReplacement(p))
}

// belongsToHeldVersion reports whether p is part of a held version. Unlike isHeldPod, it also covers a Pod that a
// recovery has recreated in a ServingGroup of that version.
func (w *world) belongsToHeldVersion(p *corev1.Pod) bool {
	return w.isHeldPod(p) || !editable(w.model()).rollsRoles() && slices.ContainsFunc(w.pods(), func(other *corev1.Pod) bool {
		return replicaOf(other) == replicaOf(p) && w.isHeldPod(other)
	})
}

// isReplacement reports whether p belongs to a replacement replica that has not taken over from the original yet.
func (w *world) isReplacement(p *corev1.Pod) bool {
	return slices.ContainsFunc(w.modelServing().Status.StandIns, func(s workloadv1alpha1.StandInStatus) bool {
		return s.Node != "" && belongsTo(p, s.Group, s.RoleID)
	})
}

func belongsTo(p *corev1.Pod, group, roleID string) bool {
	return group == replicaOf(p) && (roleID == "" || roleID == p.Labels[names.LabelRoleID])
}

func (w *world) isBeingRemoved(p *corev1.Pod) bool {
	return isTerminating(p) || hasEnded(p) || slices.ContainsFunc(w.modelServing().Status.Removals, func(r workloadv1alpha1.RemovalStatus) bool {
		return belongsTo(p, r.Group, r.RoleID)
	})
}

// checkSurge checks that a Pod which the manager has just created stays within maxSurge, and that any surge has a
// cause. Pods that are being removed or have finished do not count.
func (w *world) checkSurge(pod *corev1.Pod) {
	if w.modelServing() == nil || !w.hasNodeTroubles() || surgeOfScaleDown.Applies((w.isScaled || w.autoscaler != nil) && w.surplus.Len() > 0) {
		return
	}
	for _, p := range w.pools() {
		units := p.units().Difference(p.unitsWith(w.isBeingRemoved))
		// A replica that recovers alongside a replacement does not add to the surge. The replacement was checked when
		// it was created.
		isBesideReplacement := !w.isReplacement(pod) && units.Difference(p.unitsWith(w.isReplacement)).Len() <= p.wanted
		hasCause := w.isRolling || w.hasOutdatedPods() || slices.ContainsFunc(p.pods, w.hasHadNotice) || len(w.modelServing().Status.Drains) > 0 ||
			slices.ContainsFunc(p.pods, w.mayBeReplacedForFailedStarts)
		switch {
		case !units.Has(p.unitOf(pod)):
		case units.Len() > p.wanted+p.surge:
			w.violate("beyond the surge: there are %v, for %d replicas and a maxSurge of %d", sets.List(units), p.wanted, p.surge)
		case units.Len() > p.wanted && !hasCause && !isBesideReplacement:
			w.violate("needless stand-in: Pod %s is created, although no node is going away", pod.Name)
		}
	}
}

// checkDeletionOnNode checks that a manager action neither force-deletes a Pod whose engine may still run, nor deletes
// a working Pod merely because its node is tainted or cordoned. stored is the object before the action.
func (w *world) checkDeletionOnNode(a action.Action, stored client.Object) {
	pod, isPod := stored.(*corev1.Pod)
	if !isPod || named[*corev1.Node](w.store, pod.Spec.NodeName) == nil {
		return
	}
	m := w.machineOf(pod)
	if a.Verb == action.ForceDelete && !w.hasLasted(m.unreachableAt, tolerationTime) {
		w.violate("early force: %s, although its engine may still run", describeAction(a))
	}
	// checkCause verifies these two reasons. An in-place update would stop the replica anyway, so its replacement takes
	// over.
	isAsked := a.Reason == "Rollout" || a.Reason == "ScaleDown" || w.isUpdatedInPlace(pod)
	w.noteDemand(pod)
	isReleased := a.Reason == "StandIn" && m.isContested
	if a.Verb == action.Delete && (m.isTainted || m.isCordoned) && isReady(pod) && isSound(pod) && !w.affectedByFailure.Has(pod.UID) && !isAsked && !isReleased && !w.isExtra(pod) {
		w.violate("deleted for a taint: %s, although it works", describeAction(a))
	}
}

// checkShutdowns checks that new requests avoid a node that is shutting down, if there is another server. pods are the
// Pods that new requests for one model name can reach.
func (w *world) checkShutdowns(pods []*corev1.Pod) {
	doomed := replicasOf(only(w.pods(), func(p *corev1.Pod) bool { return w.machineOf(p).shutsDown() || isEvicted(p) }))
	for _, p := range pods {
		if w.machineOf(p).shutsDown() && !doomed.IsSuperset(replicasOf(pods)) {
			w.violate("request for a node that shuts down: Pod %s gets it, although there is another server", p.Name)
		}
	}
}

// checkWhyNamesNode checks that kubectl gangway why names the failed node, if the model is at rest and that node is its
// only problem.
func (w *world) checkWhyNamesNode() {
	down := only(w.pods(), func(p *corev1.Pod) bool { return !isReady(p) && !hasEnded(p) })
	if len(down) == 0 || editable(w.model()).neverStarts() {
		return
	}
	node := down[0].Spec.NodeName
	isElsewhere := func(p *corev1.Pod) bool { return p.Spec.NodeName != node || isTerminating(p) }
	provesRevision := func(p *corev1.Pod) bool { return w.haveServed.Has(p.UID) && revisionOf(p) == revisionOf(down[0]) }
	// The crash of a serving engine is not a failed startup, and the backoff can delay the next startup for minutes.
	hasFailedToStart := w.failing[roleReplicaOf(down[0])] != nil && !w.failsEverywhere
	isToBlame := w.machine(node).isUnreachable() || w.machine(node).hasBrokenGPU && hasFailedToStart && slices.ContainsFunc(w.pods(), provesRevision)
	if !isToBlame || slices.ContainsFunc(down, isElsewhere) {
		return
	}
	if explanation := w.why(); !strings.Contains(explanation, node) || strings.Contains(explanation, "take a long time to load") {
		w.violate("node not blamed: %s has failed, and why says: %s", node, explanation)
	}
}
