package life_test

import (
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/testing/invariantexceptions"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// This file checks invariant 5, which covers model swapping in a team:
//
//   - A model that keeps getting requests is swapped in within a time limit, if idle or failing models occupy enough
//     GPUs.
//   - No model is swapped out needlessly: its GPUs were needed, and the model for which they were freed gets nodes and
//     loads.
//   - No request is interrupted, and no model is swapped in or out unless requests call for it.
//   - No model yields its GPUs to a model with a lower priority, or to a model whose last swap-in has just failed.
//   - A model keeps its GPUs while it is busy, loading or recovering.
//   - Equal models are swapped in in the order in which they began to wait. A model whose Pods the scheduler has
//     rejected loses its position.
//   - Only additional replicas without nodes are withheld (removed so that they cannot take the freed GPUs), and only
//     during a swap.
//
// The exception is that the scheduler does not reserve the freed GPUs, which docs/model-swapping.md documents as a limit. A swap
// can lose its GPUs to Pods that do not take part in swapping or are never withheld, to a Pod that does not stop, or to
// a change by the user. A Pod that disappears instantly leaves no time to withhold anything, so its GPUs can go to
// another model's additional replicas.

const (
	// swapTime limits how long a model may wait to be swapped in, excluding the time during which Pods are terminating.
	swapTime = 90 * time.Second
	// lag is how long Gangway may keep acting on outdated state.
	lag = 2 * roundTime
)

// checkWait checks that a requested model is swapped in within swapTime, gets nodes if other models yielded their GPUs
// to it, and returns with the same Pods. It runs after each round.
func (m *teamMember) checkWait(elapsed time.Duration) {
	if m.team.hasForeignCompetitor() || m.team.hasStuckPod() {
		m.disruptedAt = m.now
	}
	isHelped := !m.othersYieldedAt.IsZero()
	isUpset := isHelped && swapIsDisrupted.Applies(!m.disruptedAt.Before(m.othersYieldedAt.Add(-lag)))
	if isHelped && !m.decision().isSwappingIn() {
		if !isUpset {
			m.violate("slept in vain: others gave way for %s, which has got no nodes and is %+v", m, m.decision())
		}
		m.othersYieldedAt = time.Time{}
		m.noteFailedSwap()
	}
	switch {
	case !m.isOwedSwap():
		m.overdue, m.behindLoading = 0, 0
	case pausedForEarlier.Applies(m.isBehindPausedVictim()):
	case !slices.ContainsFunc(m.allPods(), isTerminating):
		m.overdue += elapsed
		if m.isBehindLoadingVictim() {
			m.behindLoading += elapsed
		}
	}
	// Models are swapped in on a first-come, first-served basis (docs/model-swapping.md). If later models could take
	// the idle GPUs whenever another victim is loading, a large model would starve. The delay is limited to half of
	// holdSeconds.
	allowance := min(m.behindLoading, m.scaleToZeroSettings().Hold/2)
	if m.overdue > swapTime && !reservedDuringLoad.Applies(m.overdue <= swapTime+allowance) {
		m.violate("no turn: %s has room without %v, and says: %s", m, m.requiredVictims(), m.asleepCondition().Message)
	}
	if m.podsAtSwapOut != nil && !m.isIdle && len(m.pods()) == len(m.podsAtSwapOut) && !maps.Equal(m.podsAtSwapOut.count(true), m.inventory().count(true)) {
		m.violate("round trip changes Pods: %s gave way with %v, and has %v", m, m.podsAtSwapOut, m.inventory())
	}
}

func (m *teamMember) isOwedSwap() bool {
	isAsking := m.wasWanted(0) || !m.othersYieldedAt.IsZero()
	if !isAsking || !m.canBeSwappedIn() {
		return false
	}
	gone := m.requiredVictims()
	return m.fitsAvoiding(m.mayExclude, gone) && !swapHasCompetitor.Applies(m.hasCompetitor(gone) || m.team.hasForeignCompetitor())
}

// isBehindLoadingVictim reports whether a model that has waited longer than m needs the GPUs of a model that is loading
// to serve its own requests, as well as the GPUs of models that are idle now or from time to time.
func (m *teamMember) isBehindLoadingVictim() bool {
	return slices.ContainsFunc(m.team.members, func(earlier *teamMember) bool {
		if !earlier.isWaitingForGPUs() || !earlier.waitingSince.Before(m.waitingSince) || !earlier.canBeSwappedIn() {
			return false
		}
		idle := earlier.requiredVictims()
		loading := m.team.membersWhere(func(v *teamMember) bool { return earlier.mayDisplace(v) && v.isLoading() && v.hasBufferedRequest() })
		intermittent := m.team.membersWhere(func(v *teamMember) bool {
			return earlier.mayDisplace(v) && v.serves() && v.Since(v.pausableAt) <= maxPause
		})
		needsLoadingBeside := func(others []*teamMember) bool {
			return !earlier.fitsWithout(others) && earlier.fitsWithout(slices.Concat(others, loading))
		}
		return !earlier.fitsWithout(loading) && (needsLoadingBeside(idle) || needsLoadingBeside(slices.Concat(idle, intermittent)))
	})
}

// isBehindPausedVictim reports whether one of m's victims has buffered requests while a model that has waited longer
// than m could use that victim's GPUs. checkPause limits how long that lasts.
func (m *teamMember) isBehindPausedVictim() bool {
	return slices.ContainsFunc(m.requiredVictims(), func(victim *teamMember) bool {
		return !victim.pausedSince.IsZero() && slices.ContainsFunc(m.team.members, func(earlier *teamMember) bool {
			return earlier.isWaitingForGPUs() && earlier.waitingSince.Before(m.waitingSince) && earlier.mayDisplace(victim)
		})
	})
}

// canBeSwappedIn reports whether a model takes part in swapping and needs a swap to get a replica.
func (m *teamMember) canBeSwappedIn() bool {
	isRecovering := !m.placedAt.IsZero() && !m.waitsForCapacity()
	return m.usesSwapping() && m.replicas() > 0 && !m.hasPlacedReplica() && !isRecovering
}

func (m *teamMember) requiredVictims() []*teamMember {
	return m.team.membersWhere(func(other *teamMember) bool { return m.mayDisplace(other) && (other.hasFailed() || other.isSpare()) })
}

// mayDisplace reports whether Gangway is expected to swap out other for m, provided that other is idle or has failed.
func (m *teamMember) mayDisplace(other *teamMember) bool {
	switch {
	case other == m, !other.usesSwapping(), other.outranks(m), m.now.Before(m.excusedUntil):
		return false
	case other.hasFailed():
		return true
	case m.isInWindow(): // While a schedule is active, m does not swap back and forth with a model that serves its requests.
	case other.servesInPlaceOf(m) && !m.hasBufferedRequest(), m.fallsBackSoonTo(other):
		return false
	}
	return other.canYield()
}

func (m *teamMember) canYield() bool {
	return m.asleepCondition().Reason != swapstate.ReasonCannotYield
}

// checkDecision checks how the control plane's leader has changed the model's swapping state from before. It runs after
// each of the leader's passes.
func (m *teamMember) checkDecision(before swapDecision) {
	now := m.decision()
	hasOpenRequest := now.isAsleep && slices.ContainsFunc(only(m.pods(), isPlaced), m.hasOpenRequest)
	if hasOpenRequest && !halfAReplicaDrains.Applies(m.hasLostHalfAReplica()) {
		m.violate("request cut: %s is told to sleep while it answers", m)
	}
	if now.isAsleep && !before.isAsleep {
		m.checkScaleToZero(before)
	}
	if before.isAsleep && !before.isSwappingIn() && now.isSwappingIn() {
		m.checkSwapIn()
	}
	if before.phase == swapstate.Yielded && now == (swapDecision{}) && m.serves() && m.Since(m.changedAt) > time.Minute {
		m.violate("gave way in vain: the manager has kept %s awake, and had not said so before", m)
	}
	if now.withholds {
		m.checkWithholding()
	}
}

// hasLostHalfAReplica reports whether the model has no fully scheduled replica and is waiting for capacity, during a
// node drain or just after one.
func (m *teamMember) hasLostHalfAReplica() bool {
	return m.Since(m.team.cordonedAt) <= lag && m.placedReplicas() == 0 && m.waitsForCapacity()
}

// checkScaleToZero checks the decision to scale the model to zero, right after the control plane has made it.
func (m *teamMember) checkScaleToZero(before swapDecision) {
	hasFailed := m.hasFailed() || !m.failedAt.IsZero() || m.asleepCondition().Reason == swapstate.ReasonFailedToStart
	hasLostNodes := !slices.ContainsFunc(m.pods(), isPlaced) && m.waitsForCapacity()
	// A model that is activated just as a Pod of an outdated ServingGroup fails can take that Pod's GPUs, which
	// docs/model-swapping.md documents as a limit. The spec does not show that group's roles, so only the recovery's status
	// record protects its GPUs.
	isLeftBehind := func(p *corev1.Pod) bool {
		return isPlaced(p) && m.affectedByFailure.Has(p.UID) && revisionOf(p) != m.newVersion()
	}
	hasLostPartner := m.waitsForCapacity() && m.placedReplicas() == 0 && slices.ContainsFunc(m.pods(), isLeftBehind)
	hasJustRestarted := before.phase == swapstate.Asked && !m.isInUse() && max(m.Since(m.placedAt), m.Since(m.disruptedAt)) <= lag
	switch {
	case hasFailed:
		m.noteFailedSwap()
	case swapOutlastsWindow.Applies(m.hasOutlastedWindow()), swapLosesPartner.Applies(hasLostPartner):
	case m.placedAt.IsZero(), m.replicas() == 0, m.isSpare():
	case hasLostNodes:
		m.checkLostNodes()
	case halfAReplicaDrains.Applies(m.hasLostHalfAReplica()):
	case idleVictimRestarts.Applies(hasJustRestarted):
	case m.isInUse(), m.loadsSince.Equal(m.placedAt):
		m.violate("turn lost: %s is busy or loads, and is %+v", m, m.decision())
	}
	if m.decision().phase != swapstate.Yielded {
		return
	}
	m.yields++
	m.checkYield()
	if !m.failedAt.IsZero() {
		m.failedStarts++
		m.barredUntil = m.failedAt.Add(backOff(m.failedStarts))
	}
	if m.isHealthy() && m.Since(m.changedAt) > time.Minute {
		m.podsAtSwapOut = m.inventory()
	}
}

var foreignPodTookGPUs = invariantexceptions.New("another tool's Pod took a recovering model's GPUs before any other model got a turn")

// checkLostNodes runs for a model whose new Pods found no capacity after a recovery or a rollout. It checks that no
// other model was swapped in onto the GPUs in the meantime.
func (m *teamMember) checkLostNodes() {
	takers := m.team.membersWhere(func(other *teamMember) bool {
		return other.swapInBeganAt.After(m.hadNodesAt) && other.placedReplicas() == 1
	})
	lostToForeignPod := !m.team.foreignPlacedAt.Before(m.hadNodesAt) &&
		!slices.ContainsFunc(takers, func(other *teamMember) bool { return other.swapInBeganAt.Before(m.team.foreignPlacedAt) })
	if len(takers) > 0 && m.fitsWithout(takers) && !foreignPodTookGPUs.Applies(lostToForeignPod) {
		m.violate("room not kept: %v got a turn while the Pods of %s were replaced", takers, m)
	}
}

func (m *teamMember) checkYield() {
	helped := m.team.membersWhere(func(other *teamMember) bool { return other.decision().isSwappingIn() })
	if len(helped) == 0 {
		m.violate("slept in vain: %s gives way, and no model has a turn", m)
	}
	if swapsOverlap.Applies(len(helped) != 1) {
		return // The check cannot tell to which model this model yielded its GPUs.
	}
	next := helped[0]
	next.othersYieldedAt = m.now
	leaving := m.team.membersWhere(func(other *teamMember) bool {
		return other != m && other.isIdle && other.canYield()
	})
	excluded := next.swapState().Excluded()
	isNeedless := m.serves() && next.fitsAvoiding(func(node string) bool { return slices.Contains(excluded, node) }, leaving)
	lacksReplacement := m.hasReplacements() && (m.placedReplicas() < m.replicas() || slices.ContainsFunc(m.pods(), isPending))
	if m.serves() && len(excluded) > 0 {
		next.checkRetry(m)
	}
	switch {
	case m.outranks(next):
		m.violate("priority: %s gives way for %s", m, next)
	case m.now.Before(next.barredUntil) && len(excluded) == 0:
		m.violate("no back-off: %s gives way for %s, whose turn has failed %d times", m, next, next.failedStarts)
	case m.serves() && !next.isInWindow() && (m.servesInPlaceOf(next) && m.Since(next.bufferedAt) > lag || next.fallsBackSoonTo(m)):
		m.violate("swap for a wish: %s gives way for %s, whose requests it answers", m, next)
	case capacityIsUncertain.Applies(isNeedless && (next.hasCompetitor(nil) || m.team.hasUncertainCapacity() || lacksReplacement)):
	case isNeedless:
		m.violate("needless sleep: %s gives way, although %s has room beside it", m, next)
	}
}

// hasUncertainCapacity reports whether Gangway may disregard GPUs that are about to be free, because a Pod is stuck
// terminating, a recovery needs them, or a Pod that does not take part in swapping is waiting for them.
func (t *team) hasUncertainCapacity() bool {
	isStarting := func(m *teamMember) bool {
		return !m.isIdle && !m.decision().isSwappingIn() && !m.hasPlacedReplica() && m.replicas() > 0
	}
	return t.hasStuckPod() || slices.ContainsFunc(t.members, isStarting) || t.hasForeignCompetitor()
}

func (t *team) hasStuckPod() bool {
	return slices.ContainsFunc(t.allPods(), func(p *corev1.Pod) bool { return isTerminating(p) && t.Since(p.DeletionTimestamp.Time) > gracePeriod })
}

// checkSwapIn runs when a model that is scaled to zero has just been chosen for a swap. It checks that the model was
// requested, and that no equal model has waited longer.
func (m *teamMember) checkSwapIn() {
	m.swapInBeganAt = m.now
	if !m.wasWanted(lag) {
		m.violate("turn without requests: nobody asks for %s", m)
	}
	pods, gpus := m.size()
	for _, other := range m.team.members {
		otherPods, otherGPUs := other.size()
		isEqual := pods == otherPods && gpus == otherGPUs && !m.outranks(other) && other.failedSwaps == 0
		wasFirst := other.hasBufferedRequest() && other.bufferedSince.Add(lag).Before(m.bufferedSince) && m.divertedAt.IsZero() && m.windowAt.Before(m.bufferedSince.Add(-lag))
		if isEqual && wasFirst && other.decision().phase == swapstate.Waiting && other.swapInSeenAt.Before(other.bufferedSince) {
			m.violate("out of order: %s gets its turn, and %s has waited longer", m, other)
		}
	}
}

// checkWithholding runs for a model that is told to withhold its additional replicas. It checks that another model is
// being swapped in or is recovering.
func (m *teamMember) checkWithholding() {
	isFreeingGPUs := slices.ContainsFunc(m.team.members, func(other *teamMember) bool { return other.decision().phase == swapstate.Asked })
	isUnderWay := slices.ContainsFunc(m.team.members, func(other *teamMember) bool {
		s := other.decision()
		isRecovering := !s.isAsleep && !other.hasPlacedReplica()
		return other != m && !m.outranks(other) && (s.isSwappingIn() || isRecovering || s.phase == swapstate.Waiting && isFreeingGPUs)
	})
	if !isUnderWay {
		m.violate("withheld without a turn: no model gets room that %s has to leave to it", m)
	}
}

// checkWithheldPods checks that withholding removed only the pending Pods of additional replicas. before holds the
// model's Pods before the manager pass.
func (m *teamMember) checkWithheldPods(before []*corev1.Pod) {
	if m.isIdle || !m.decision().withholds || withheldOrChanged.Applies(m.Since(m.changedAt) < time.Minute || m.hasFailingImage()) {
		return
	}
	pods, _ := m.size()
	// A model can be swapped in again while its Pods from before the last swap are still being removed.
	isKept := func(p *corev1.Pod) bool { return isPlaced(p) && m.removalReason(p) != "ScaleDown" }
	placed, left := len(only(before, isKept)), len(only(m.pods(), isKept))
	hasLostPending := len(only(m.pods(), isPending)) < len(only(before, isPending))
	switch {
	case left < min(placed, pods*m.replicas()) && !m.hasOutdatedPods() && m.affectedByFailure.Len() == 0:
		m.violate("wrongly withheld: %s loses Pods that have nodes", m)
	case hasLostPending && len(m.pods()) == 0:
		m.violate("wrongly withheld: %s loses its first replica", m)
	case hasLostPending && placed == pods*m.replicas() && m.autoscaler == nil && m.Since(m.disruptedAt) > lag:
		m.violate("wrongly withheld: %s loses a surge or a stand-in", m)
	}
}

// checkNothingIsWithheld checks that no replicas are withheld and no swap is left unfinished once the team is at rest.
func (m *teamMember) checkNothingIsWithheld() {
	if s := m.decision(); s.withholds || s.phase == swapstate.Next {
		m.violate("turn left: nothing changes any more, and %s is %+v", m, s)
	}
}
