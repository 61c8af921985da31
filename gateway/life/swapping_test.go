package life_test

import (
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/testing/invariantexceptions"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// This file has promise 5, for the models of a team:
//   - A model for which requests keep coming gets its turn within a bound, if idle or failing models hold enough room.
//   - Nobody sleeps in vain: the room was needed, and the model for which it was freed gets nodes and loads.
//   - No request is cut, and no model wakes or gives way unless requests ask for that.
//   - Nobody gives way for a lower priority, or for a model whose turn has just failed.
//   - A model keeps its room while it is busy, loads or recovers.
//   - Equal models get their turns in the order of waiting. A model whose Pods the scheduler has refused loses its place.
//   - Only further replicas without nodes are withheld, and only while a turn is under way.
//
// The exception is that GPUs are not reserved, which docs/turns.md has as a limit. A turn can lose its room to Pods
// that take no turns or are never withheld, to a Pod that does not stop, or to a change by the user. A Pod that vanishes at once
// leaves no time to withhold anything, so its room can go to the further replicas of another model.

const (
	// turnTime bounds the wait for a turn, without the time in which Pods stop.
	turnTime = 90 * time.Second
	// lag is how long Gangway may act on a state that has passed.
	lag = 2 * roundTime
)

// checkWait follows each round.
func (m *member) checkWait(elapsed time.Duration) {
	if m.team.hasForeignRival() || m.team.hasStuckPod() {
		m.upsetAt = m.now
	}
	isHelped := !m.helpedAt.IsZero()
	isUpset := isHelped && turnIsUpset.Applies(!m.upsetAt.Before(m.helpedAt.Add(-lag)))
	if isHelped && !m.standing().hasTurn() {
		if !isUpset {
			m.violate("slept in vain: others gave way for %s, which has got no nodes and is %+v", m, m.standing())
		}
		m.helpedAt = time.Time{}
		m.noteFailedTurn()
	}
	switch {
	case !m.isOwedTurn():
		m.overdue = 0
	case !slices.ContainsFunc(m.allPods(), isTerminating):
		m.overdue += elapsed
	}
	if m.overdue > turnTime {
		m.violate("no turn: %s has room without %v, and says: %s", m, m.whoMustGiveWay(), m.asleep().Message)
	}
	if m.sleptWith != nil && !m.isIdle && len(m.pods()) == len(m.sleptWith) && !maps.Equal(m.sleptWith.count(true), m.census().count(true)) {
		m.violate("round trip changes Pods: %s gave way with %v, and has %v", m, m.sleptWith, m.census())
	}
}

func (m *member) isOwedTurn() bool {
	isAsking := m.wasWanted(0) || !m.helpedAt.IsZero()
	if !isAsking || !m.canBeSwappedIn() {
		return false
	}
	gone := m.whoMustGiveWay()
	return m.fitsAvoiding(m.mayExclude, gone) && !turnHasRival.Applies(m.hasRival(gone) || m.team.hasForeignRival())
}

// canBeSwappedIn reports whether a model takes part in swapping and needs a swap to get a replica.
func (m *member) canBeSwappedIn() bool {
	isRecovering := !m.placedAt.IsZero() && !m.waitsForRoom()
	return m.takesTurns() && m.replicas() > 0 && !m.hasPlacedReplica() && !isRecovering
}

func (m *member) whoMustGiveWay() []*member {
	return m.team.those(func(other *member) bool { return m.mayDisplace(other) && (other.hasFailed() || other.isSpare()) })
}

// mayDisplace reports whether another model must be swapped out for m, provided that the other model is idle or has failed.
func (m *member) mayDisplace(other *member) bool {
	switch {
	case other == m, !other.takesTurns(), other.outranks(m), m.now.Before(m.excusedUntil):
		return false
	case other.hasFailed():
		return true
	case m.isInWindow(): // A model in a window does not swap back with a model that answers in its place.
	case other.answersFor(m) && !m.hasHeldRequest(), m.fallsBackSoonTo(other):
		return false
	}
	return other.canYield()
}

func (m *member) canYield() bool { return m.asleep().Reason != swapstate.ReasonCannotYield }

// checkDecision follows each pass of the leader.
func (m *member) checkDecision(before standing) {
	now := m.standing()
	if now.isAsleep && slices.ContainsFunc(only(m.pods(), isPlaced), m.hasOpenRequest) {
		m.violate("request cut: %s is told to sleep while it answers", m)
	}
	if now.isAsleep && !before.isAsleep {
		m.checkSleep()
	}
	if before.isAsleep && !before.hasTurn() && now.hasTurn() {
		m.checkNewTurn()
	}
	if before.phase == swapstate.Yielded && now == (standing{}) && m.serves() && m.Since(m.changedAt) > time.Minute {
		m.violate("gave way in vain: the manager has kept %s awake, and had not said so before", m)
	}
	if now.withholds {
		m.checkWithholding()
	}
}

// checkSleep is for a model that has just been told to sleep.
func (m *member) checkSleep() {
	hasFailed := m.hasFailed() || !m.failedAt.IsZero() || m.asleep().Reason == swapstate.ReasonFailedToStart
	hasLostNodes := !slices.ContainsFunc(m.pods(), isPlaced) && m.waitsForRoom()
	// A model that wakes just as a Pod of an outdated group fails can take its room, which docs/turns.md has as a limit. The spec
	// does not show the roles of that group, so only the record of the recovery keeps the room.
	isLeftBehind := func(p *corev1.Pod) bool { return isPlaced(p) && m.struck.Has(p.UID) && revisionOf(p) != m.newVersion() }
	hasLostPartner := m.waitsForRoom() && m.placedReplicas() == 0 && slices.ContainsFunc(m.pods(), isLeftBehind)
	switch {
	case hasFailed:
		m.noteFailedTurn()
	case turnOutlastsWindow.Applies(m.hasOutlastedWindow()), turnLosesPartner.Applies(hasLostPartner):
	case m.placedAt.IsZero(), m.replicas() == 0, m.isSpare():
	case hasLostNodes:
		m.checkLostNodes()
	case m.isInUse(), m.loadsSince.Equal(m.placedAt):
		m.violate("turn lost: %s is busy or loads, and is %+v", m, m.standing())
	}
	if m.standing().phase != swapstate.Yielded {
		return
	}
	m.gaveWay++
	m.checkGivingWay()
	if !m.failedAt.IsZero() {
		m.failedStarts++
		m.barredUntil = m.failedAt.Add(backOff(m.failedStarts))
	}
	if m.isHealthy() && m.Since(m.changedAt) > time.Minute {
		m.sleptWith = m.census()
	}
}

var foreignPodTookRoom = invariantexceptions.New("another tool's Pod took a recovering model's GPUs before any other model got a turn")

// checkLostNodes is for a model whose new Pods have found no room after a recovery or a rollout.
func (m *member) checkLostNodes() {
	takers := m.team.those(func(other *member) bool { return other.turnAt.After(m.hadNodesAt) && other.placedReplicas() == 1 })
	lostToForeignPod := !m.team.foreignPlacedAt.Before(m.hadNodesAt) &&
		!slices.ContainsFunc(takers, func(other *member) bool { return other.turnAt.Before(m.team.foreignPlacedAt) })
	if len(takers) > 0 && m.fitsWithout(takers) && !foreignPodTookRoom.Applies(lostToForeignPod) {
		m.violate("room not kept: %v got a turn while the Pods of %s were replaced", takers, m)
	}
}

func (m *member) checkGivingWay() {
	helped := m.team.those(func(other *member) bool { return other.standing().hasTurn() })
	if len(helped) == 0 {
		m.violate("slept in vain: %s gives way, and no model has a turn", m)
	}
	if turnsOverlap.Applies(len(helped) != 1) {
		return // The judge cannot tell for which model this model gave way.
	}
	next := helped[0]
	next.helpedAt = m.now
	leaving := m.team.those(func(other *member) bool {
		return other != m && other.isIdle && other.canYield()
	})
	excluded := next.turn().Excluded()
	isNeedless := m.serves() && next.fitsAvoiding(func(node string) bool { return slices.Contains(excluded, node) }, leaving)
	lacksReplacement := m.hasReplacements() && m.placedReplicas() < m.replicas()
	if m.serves() && len(excluded) > 0 {
		next.checkRetry(m)
	}
	switch {
	case m.outranks(next):
		m.violate("priority: %s gives way for %s", m, next)
	case m.now.Before(next.barredUntil) && len(excluded) == 0:
		m.violate("no back-off: %s gives way for %s, whose turn has failed %d times", m, next, next.failedStarts)
	case m.serves() && !next.isInWindow() && (m.answersFor(next) && m.Since(next.heldAt) > lag || next.fallsBackSoonTo(m)):
		m.violate("swap for a wish: %s gives way for %s, whose requests it answers", m, next)
	case roomIsUncertain.Applies(isNeedless && (next.hasRival(nil) || m.team.hasUncertainRoom() || lacksReplacement)):
	case isNeedless:
		m.violate("needless sleep: %s gives way, although %s has room beside it", m, next)
	}
}

// hasUncertainRoom reports whether GPUs that will be free may not count: a Pod is stuck, a recovery keeps them, or a Pod that
// takes no turns waits for them.
func (t *team) hasUncertainRoom() bool {
	isStarting := func(m *member) bool {
		return !m.isIdle && !m.standing().hasTurn() && !m.hasPlacedReplica() && m.replicas() > 0
	}
	return t.hasStuckPod() || slices.ContainsFunc(t.members, isStarting) || t.hasForeignRival()
}

func (t *team) hasStuckPod() bool {
	return slices.ContainsFunc(t.allPods(), func(p *corev1.Pod) bool { return isTerminating(p) && t.Since(p.DeletionTimestamp.Time) > gracePeriod })
}

// checkNewTurn is for a sleeping model whose turn has just come.
func (m *member) checkNewTurn() {
	m.turnAt = m.now
	if !m.wasWanted(lag) {
		m.violate("turn without requests: nobody asks for %s", m)
	}
	pods, gpus := m.size()
	for _, other := range m.team.members {
		otherPods, otherGPUs := other.size()
		isEqual := pods == otherPods && gpus == otherGPUs && !m.outranks(other) && other.failedTurns == 0
		wasFirst := other.hasHeldRequest() && other.heldSince.Add(lag).Before(m.heldSince) && m.divertedAt.IsZero() && m.windowAt.Before(m.heldSince.Add(-lag))
		if isEqual && wasFirst && other.standing().phase == swapstate.Waiting && other.hadTurnAt.Before(other.heldSince) {
			m.violate("out of order: %s gets its turn, and %s has waited longer", m, other)
		}
	}
}

// checkWithholding is for a model that is told to withhold its further replicas.
func (m *member) checkWithholding() {
	isFreeingRoom := slices.ContainsFunc(m.team.members, func(other *member) bool { return other.standing().phase == swapstate.Asked })
	isUnderWay := slices.ContainsFunc(m.team.members, func(other *member) bool {
		s := other.standing()
		isRecovering := !s.isAsleep && !other.hasPlacedReplica()
		return other != m && !m.outranks(other) && (s.hasTurn() || isRecovering || s.phase == swapstate.Waiting && isFreeingRoom)
	})
	if !isUnderWay {
		m.violate("withheld without a turn: no model gets room that %s has to leave to it", m)
	}
}

// checkWithheldPods gets the Pods that a model had before a pass of the manager.
func (m *member) checkWithheldPods(before []*corev1.Pod) {
	if m.isIdle || !m.standing().withholds || withheldOrChanged.Applies(m.Since(m.changedAt) < time.Minute || m.hasFailingImage()) {
		return
	}
	pods, _ := m.size()
	placed, left := len(only(before, isPlaced)), len(only(m.pods(), isPlaced))
	hasLostPending := len(only(m.pods(), isPending)) < len(only(before, isPending))
	switch {
	case left < min(placed, pods*m.replicas()) && !m.hasOutdatedPods() && m.struck.Len() == 0:
		m.violate("wrongly withheld: %s loses Pods that have nodes", m)
	case hasLostPending && len(m.pods()) == 0:
		m.violate("wrongly withheld: %s loses its first replica", m)
	case hasLostPending && placed == pods*m.replicas() && m.autoscaler == nil && m.Since(m.upsetAt) > lag:
		m.violate("wrongly withheld: %s loses a surge or a stand-in", m)
	}
}

// checkNothingIsWithheld is for a team at rest.
func (m *member) checkNothingIsWithheld() {
	if s := m.standing(); s.withholds || s.phase == swapstate.Asked || s.phase == swapstate.Next {
		m.violate("turn left: nothing changes any more, and %s is %+v", m, s)
	}
}
