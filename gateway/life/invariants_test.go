package life_test

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/testing/invariantexceptions"
)

// judge has what the promises need to know of the past.
type judge struct {
	// owed are the names that have been answered, and that nothing has ended since.
	owed sets.Set[string]
	// routed are the names that the route of the model or of its peer has had at the last check.
	routed sets.Set[string]
	// comparedShares counts how often both have served an alias at rest.
	comparedShares int
	// dropped are the names that an edit has taken out of the spec since the model was last at rest.
	dropped sets.Set[string]
	// These say what has happened since the model was last at rest.
	isRolling, isScaled bool
	// alarm is the last message of NameNotServed which says that waiting will not help.
	alarm string
	// struck are the Pods that have failed, and the others of their ServingGroups, which a recovery may stop at once.
	struck sets.Set[types.UID]
	// served are the Pods that got requests at the last check.
	served []*corev1.Pod
	// extraServers are the extra Pods among them. A replacement can take over and cease to be extra between two checks.
	extraServers []*corev1.Pod
	// idleAt is when the model was last seen to be idle, and editedAt when the user last changed it.
	idleAt, editedAt time.Time
	// wantedAtRemoval has the served Pods that are on their way out, each with the model's replicas when its removal began.
	wantedAtRemoval map[types.UID]int32
	// restedAt is the version of the store when the model was last healthy and at rest.
	restedAt int
	// deleted has the reason for each Pod that the manager has deleted since then.
	deleted map[string]string
	// deletedFor has the reason for each Pod that the manager has ever deleted.
	deletedFor map[types.UID]string
	// replaced are all Pods that a rollout has deleted.
	replaced sets.Set[types.UID]
	// wereLeaving are the Pods whose removal had begun when the spec changed again. It is not called off.
	wereLeaving sets.Set[types.UID]
	// pinned has the commit that Pods get for each additional repository, by NAME@REVISION.
	pinned map[string]string
	// recordedLinks are the additional repositories of the Pods in the record of a release. Their commits are from another mock hub.
	recordedLinks []hubLink

	outages
	grounds
	trial rolloutTrial
	// lastResorts has the Pods of versions that were held, each with that version.
	lastResorts                     map[types.UID]string
	holds, suspects, failedRequests int
	starts
	timetable
	// aliasRounds is for how long old Pods have got a model name that a new Pod serves.
	aliasRounds int
	// lateRounds is for how long a stand-in has been due.
	lateRounds int
	// hasDepartures says that the node of some Pod has been going away.
	hasDepartures bool
	// expectedAt is the version of the store when a script last stated results.
	expectedAt int
}

func newJudge() judge {
	return judge{
		owed: sets.New[string](), dropped: sets.New[string](), deleted: map[string]string{}, pinned: map[string]string{},
		replaced: sets.New[types.UID](), wereLeaving: sets.New[types.UID](), struck: sets.New[types.UID](),
		lastResorts: map[types.UID]string{}, deletedFor: map[types.UID]string{},
		grounds: grounds{failedGroups: sets.New[string]()},
		outages: outages{
			lastServers: map[string][]*corev1.Pod{}, excusedNames: map[string]*invariantexceptions.Exception{}, excusedPods: map[types.UID]excusedPod{},
		},
		starts: starts{haveServed: sets.New[types.UID](), servedRevisions: sets.New[string](), failing: map[string]*failingReplica{}},
	}
}

func (c *cluster) violate(format string, args ...any) {
	if c.violation == nil {
		c.violation = fmt.Errorf(format, args...)
	}
}

// noteEdit ends the names that the user has dropped. Only the name that a rename replaces lives on with its Pods.
func (w *world) noteEdit(before, after manifest) {
	for i, name := range before.names() {
		if slices.Contains(after.names(), name) {
			continue
		}
		w.dropped.Insert(name)
		if i > 0 {
			w.owed.Delete(name)
		}
	}
	w.editedAt = w.now
	w.forgetReplacedRevisions()
	w.noteRollout()
}

func (w *world) noteRollout() {
	if w.modelServing() != nil {
		for _, p := range only(w.pods(), w.isOnItsWayOut) {
			w.wereLeaving.Insert(p.UID)
		}
	}
	w.isRolling = true
	// A partition of all replicas scales the canary away, even one that a surge has brought.
	w.isScaled = w.isScaled || editable(w.model()).holdsAllReplicas()
}

func (w *world) noteFailure(failed []*corev1.Pod) {
	for _, p := range w.pods() {
		if replicasOf(failed).Has(replicaOf(p)) {
			w.struck.Insert(p.UID)
			w.failedGroups.Insert(replicaOf(p))
		}
	}
}

// checkAtRest ends the excuses of the promises.
func (w *world) checkAtRest() {
	isReady := meta.IsStatusConditionTrue(w.conditions(), workloadv1alpha1.ConditionReady)
	if isFalse := w.alarm != "" && isReady; !alarmWithAutoscale.Applies(isFalse && w.autoscaler != nil) && isFalse {
		w.violate("false alarm: the model has become Ready by itself after it said %s", w.alarm)
	}
	if !unhealthyAtRest.Applies(!w.isHealthy()) {
		for _, name := range sets.List(w.owed) {
			if got := w.ask(name); nameGivenUp.Applies(got.failure != "" && !got.wakes && w.hasGivenUp(name, isReady)) {
				w.owed.Delete(name)
			}
		}
		w.isScaled, w.restedAt = false, w.version
		clear(w.excusedNames)
		clear(w.excusedPods)
		clear(w.struck)
		w.checkNoDrainIsLeft()
	}
	w.isRolling = rolloutAwaitsNode.Applies(w.isRolling && w.hasOutdatedPods() && slices.ContainsFunc(w.pods(), w.isOnSilentNode))
	clear(w.dropped)
	clear(w.deleted)
	clear(w.wereLeaving)
	w.checkNames()
}

// isOnSilentNode reports whether a Pod waits for Kubernetes to give up on its node. That takes minutes in which no object changes,
// so the model appears to be at rest although its rollout continues afterwards.
func (w *world) isOnSilentNode(p *corev1.Pod) bool { return w.machineOf(p).isSilent() }

// hasGivenUp reports whether the user has left a name without Pods, by scaling or by holding a rollout back. The model must then
// say so, unless the name has left its route.
func (w *world) hasGivenUp(name string, isReady bool) bool {
	m := editable(w.model())
	saysSo := !isReady || **m.replicas == 0
	// Under a partition of all replicas, a canary that fails comes back with the old revision.
	hasLostCanary := w.excusedNames[name] == nameOfFailedPods && m.holdsAllReplicas()
	isScaledAway := w.excusedNames[name] == nameScaledAway || w.isScaled && !slices.Contains(m.names(), name)
	return isScaledAway || (w.isScaled || w.isRolling || hasLostCanary) && saysSo
}
