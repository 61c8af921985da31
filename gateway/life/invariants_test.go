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

// checker holds what the invariant checks remember about one model from round to round. It is embedded in world. A new
// check keeps its state here, and updates that state in a method whose name begins with "note". A method whose name
// begins with "check" then calls violate to report a violation.
type checker struct {
	// requiredNames holds the model names that must stay served: each has been served, and nothing has legitimately
	// ended it since.
	requiredNames sets.Set[string]
	// routed holds the model names that were in the route of the model or its peer at the last check.
	routed sets.Set[string]
	// weightComparisons counts how often the traffic split was checked, which happens when both models serve an alias
	// at rest.
	weightComparisons int
	// dropped holds the model names that an edit has removed from the spec since the model was last at rest.
	dropped sets.Set[string]
	// isRolling and isScaled record that a rollout may have run, and that the user has scaled the model, since the
	// model was last at rest.
	isRolling, isScaled bool
	// alarm is the last NameNotServed message that claimed that waiting will not help.
	alarm string
	// affectedByFailure holds the Pods that have failed and the other Pods of their ServingGroups. A recovery may stop
	// these Pods immediately.
	affectedByFailure sets.Set[types.UID]
	// served holds the Pods that were receiving requests at the last check.
	served []*corev1.Pod
	// extraServers holds the Pods in served for which isExtra was true at the last check. They are remembered because a
	// replacement replica can take over, and cease to be extra, between two checks.
	extraServers []*corev1.Pod
	// lastResorts holds the Pods in served for which isLastResort was true at the last check.
	lastResorts []*corev1.Pod
	// idleAt is when the model was last seen to be idle, and editedAt is when the user last changed it.
	idleAt, editedAt time.Time
	// wantedAtRemoval maps each serving Pod that is being removed to the model's desired replica count when the removal
	// began.
	wantedAtRemoval map[types.UID]int32
	// restedAt is the store's version when the model was last healthy and at rest.
	restedAt int
	// deleted holds the reason, by Pod name, for each deletion by the manager since the model was last at rest.
	deleted map[string]string
	// deletedFor holds the reason for every Pod deletion by the manager during the life.
	deletedFor map[types.UID]string
	// replaced holds all Pods that a rollout has deleted.
	replaced sets.Set[types.UID]
	// wereLeaving holds the Pods whose removal had already begun when the spec changed again. Such a removal is not
	// canceled.
	wereLeaving sets.Set[types.UID]
	// pinned holds the commit that Pods must get for each additional repository, keyed by NAME@REVISION.
	pinned map[string]string
	// recordedLinks holds the additional repositories of Pods that an earlier release recorded. Their commits come from
	// a different mock of the Hugging Face Hub.
	recordedLinks []hubLink

	outages
	deletionCauses
	analysis rolloutAnalysis
	// heldPods maps each Pod of a version whose rollout was held to that version.
	heldPods                          map[types.UID]string
	holds, blamedPods, failedRequests int
	startups
	windowHistory
	// aliasRounds counts the rounds in which old Pods have received requests for a model name that a new Pod already
	// serves.
	aliasRounds int
	// lateRounds counts the rounds for which a replacement replica has been overdue.
	lateRounds int
	// hadNodeDisruption is true once a node disruption has affected any of the model's Pods.
	hadNodeDisruption bool
	// expectedAt is the store's version at the script's last "has" step.
	expectedAt int
}

func newChecker() checker {
	return checker{
		requiredNames: sets.New[string](), dropped: sets.New[string](), deleted: map[string]string{}, pinned: map[string]string{},
		replaced: sets.New[types.UID](), wereLeaving: sets.New[types.UID](), affectedByFailure: sets.New[types.UID](),
		heldPods: map[types.UID]string{}, deletedFor: map[types.UID]string{},
		failedGroups: sets.New[string](),
		lastServers:  map[string][]*corev1.Pod{}, excusedNames: map[string]*invariantexceptions.Exception{}, excusedPods: map[types.UID]excusedPod{},
		haveServed: sets.New[types.UID](), servedRevisions: sets.New[string](), failing: map[string]*failingReplica{},
	}
}

func (c *cluster) violate(format string, args ...any) {
	if c.violation == nil {
		c.violation = fmt.Errorf(format, args...)
	}
}

// noteEdit records an accepted edit. Names that the user has dropped no longer have to be served, except for the
// model's first name: after a rename, that name must last as long as its Pods.
func (w *world) noteEdit(before, after manifest) {
	for i, name := range before.names() {
		if slices.Contains(after.names(), name) {
			continue
		}
		w.dropped.Insert(name)
		if i > 0 {
			w.requiredNames.Delete(name)
		}
	}
	w.editedAt = w.now
	w.forgetReplacedRevisions()
	w.noteRollout()
}

func (w *world) noteRollout() {
	if w.modelServing() != nil {
		for _, p := range only(w.pods(), w.isBeingRemoved) {
			w.wereLeaving.Insert(p.UID)
		}
	}
	w.isRolling = true
	// A partition that covers all replicas scales the canary away, even a canary that a surge created.
	w.isScaled = w.isScaled || editable(w.model()).holdsAllReplicas()
}

func (w *world) noteFailure(failed []*corev1.Pod) {
	for _, p := range w.pods() {
		if replicasOf(failed).Has(replicaOf(p)) {
			w.affectedByFailure.Insert(p.UID)
			w.failedGroups.Insert(replicaOf(p))
		}
	}
}

// checkAtRest runs when the model has stopped changing. It withdraws the exceptions that apply only during a change,
// and checks the model without them.
func (w *world) checkAtRest() {
	isReady := meta.IsStatusConditionTrue(w.conditions(), workloadv1alpha1.ConditionReady)
	if isFalse := w.alarm != "" && isReady; !alarmWithAutoscale.Applies(isFalse && w.autoscaler != nil) && isFalse {
		w.violate("false alarm: the model has become Ready by itself after it said %s", w.alarm)
	}
	if !unhealthyAtRest.Applies(!w.isHealthy()) {
		for _, name := range sets.List(w.requiredNames) {
			if got := w.ask(name); nameGivenUp.Applies(got.failure != "" && !got.activates && w.hasGivenUp(name, isReady)) {
				w.requiredNames.Delete(name)
			}
		}
		w.isScaled, w.restedAt = false, w.version
		clear(w.excusedNames)
		clear(w.excusedPods)
		clear(w.affectedByFailure)
		w.checkNoDrainIsLeft()
	}
	w.isRolling = rolloutAwaitsNode.Applies(w.isRolling && w.hasOutdatedPods() && slices.ContainsFunc(w.pods(), w.isOnSilentNode))
	clear(w.dropped)
	clear(w.deleted)
	clear(w.wereLeaving)
	w.checkNames()
}

// isOnSilentNode reports whether p's node has stopped reporting, so that p waits for Kubernetes to give up on the node.
// That takes minutes in which no object changes, so the model appears to be at rest although its rollout continues
// afterwards.
func (w *world) isOnSilentNode(p *corev1.Pod) bool { return w.machineOf(p).isSilent() }

// hasGivenUp reports whether the user has left a model name without Pods, by scaling or by holding a rollout back. The
// model's status must then report that, unless the name has left the route.
func (w *world) hasGivenUp(name string, isReady bool) bool {
	m := editable(w.model())
	saysSo := !isReady || **m.replicas == 0
	// If the partition covers all replicas, a failed canary is recreated with the old revision.
	hasLostCanary := w.excusedNames[name] == nameOfFailedPods && m.holdsAllReplicas()
	isScaledAway := w.excusedNames[name] == nameScaledAway || w.isScaled && !slices.Contains(m.names(), name)
	return isScaledAway || (w.isScaled || w.isRolling || hasLostCanary) && saysSo
}
