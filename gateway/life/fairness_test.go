package life_test

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/wire/podreport"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// This file checks that model swapping is fair, which is part of invariant 5:
//
//   - No model starves. If every model on the GPUs that it needs is idle from time to time, it gets them within
//     starvationLimit, even if those models are never idle at the same moment.
//   - Waiting for a model that is never idle does little harm to the others. A model with running Pods is paused only
//     briefly and rarely, and no request times out because GPUs are being kept for another model.
//   - Victims (the models that yield their GPUs) are swapped out together, so a Pending Pod cannot take their GPUs one
//     at a time.
//
// The checks measure waits and pauses from requests and Pods. They do not read the swap phase or the reservations that
// Gangway stores.

const (
	// starvationLimit is the longest time for which a model may wait for GPUs whose models are idle from time to time.
	// It allows for choosing the victims, for one period of their traffic, and for the swap itself.
	starvationLimit = 3 * time.Minute
	// confirmationTime is how long a model must stay idle, beyond its yieldSeconds, for both proxy Pods to confirm that
	// they are buffering its new requests (a pause).
	confirmationTime = 3 * reactionTime
	// maxReservationBackoff is the longest time for which a failed reservation may prevent the next one. In a
	// reservation, Gangway buffers an idle model's requests so that its GPUs can go to a waiting model once the other
	// victims are idle too.
	maxReservationBackoff = 2 * time.Minute
	// maxPause is the longest time for which a running model's requests may be buffered, if its holdSeconds allow that.
	maxPause = yieldTime + time.Minute
	// Over time, a running model may spend one second with buffered requests for every servingPerPause seconds without them.
	// pauseBurst is the allowance on top of that, for each model that waits.
	servingPerPause, pauseBurst = 3, 3 * time.Minute
)

// fairness is what the fairness checks remember about a model.
type fairness struct {
	// hadServer is true if the model could serve at the end of the last round.
	hadServer bool
	// busySince is the start of the model's current busy period: the last time at which it was idle or had no server.
	busySince time.Time
	// pausableAt is like busySince, but ignores the idle periods that are too short for Gangway to pause the model,
	// that is, to start buffering its requests.
	pausableAt time.Time
	// waitingSince is when the current wait for GPUs began. Short gaps between a client's retries do not end a wait.
	waitingSince time.Time
	// starvingSince is when it became possible to get the GPUs from models that are idle from time to time. starvedFor is the
	// part of the time since then that counts against starvationLimit.
	starvingSince time.Time
	starvedFor    time.Duration
	// requestedAt is the start of the wait that ended when the model got its current Pods.
	requestedAt time.Time
	// pausedSince is when requests began to be buffered although the model has a server.
	pausedSince time.Time
	// pauseDebt is the buffering time that counts against pauseBurst. It grows while the model is paused with buffered
	// requests, and shrinks at other times.
	pauseDebt time.Duration
}

// observeFairness updates the model's fairness state. It runs after each round, before checkFairness runs for any
// model.
func (m *teamMember) observeFairness() {
	m.hadServer = m.serves()
	if !m.serves() || !m.isInUse() {
		m.busySince = m.now
	}
	m.noteIdlePeriod()
	switch {
	case m.placedReplicas() > 0:
		m.requestedAt, m.waitingSince = cmp.Or(m.waitingSince, m.requestedAt), time.Time{}
	case m.hasBufferedRequest():
		m.waitingSince = cmp.Or(m.waitingSince, m.now)
	case m.Since(m.bufferedAt) > lag:
		m.waitingSince = time.Time{}
	}
}

// noteIdlePeriod updates pausableAt if the model has no server or has been idle long enough to be paused. Besides
// running after each round, it runs just before a request ends an idle period, because the period can fall entirely
// between two rounds.
func (m *teamMember) noteIdlePeriod() {
	if !m.serves() || min(m.Since(m.usedAt), m.Since(m.windowAt)) > yieldTime+confirmationTime {
		m.pausableAt = m.now
	}
}

func (m *teamMember) checkFairness(elapsed time.Duration) {
	m.checkStarvation(elapsed)
	m.checkPause(elapsed)
}

func (m *teamMember) isWaitingForGPUs() bool { return !m.waitingSince.IsZero() }

func (m *teamMember) isLoading() bool { return m.placedReplicas() > 0 && !m.serves() }

// pauseLimit returns how long the model's requests may be buffered while it has a server.
func (m *teamMember) pauseLimit() time.Duration { return min(m.scaleToZeroSettings().Hold/2, maxPause) }

func (m *teamMember) checkStarvation(elapsed time.Duration) {
	victims, isOwedGPUs := m.intermittentVictims()
	if !isOwedGPUs {
		m.starvingSince, m.starvedFor = time.Time{}, 0
		return
	}
	m.starvingSince = cmp.Or(m.starvingSince, m.now)
	// A model that was requested at about the same time may load first. The loading time of a model that was requested
	// later still counts toward starvationLimit.
	loadsFirst := func(v *teamMember) bool {
		return v.isLoading() && v.requestedAt.Before(m.starvingSince.Add(time.Minute))
	}
	wasAhead := func(other *teamMember) bool {
		return other.placedAt.Equal(m.now) && other.requestedAt.Before(m.waitingSince.Add(lag))
	}
	switch {
	case slices.ContainsFunc(m.team.members, wasAhead):
		m.starvedFor = 0 // A model that was ahead in the swap queue has just got nodes, so the limit starts again.
	case slices.ContainsFunc(victims, loadsFirst), slices.ContainsFunc(m.allPods(), isTerminating):
	case m.fitsBesideRunningPods(): // No further victim is needed, and checkWait limits the rest of the wait.
	default:
		m.starvedFor += elapsed
	}
	if m.starvedFor <= starvationLimit {
		return
	}
	// A backoff can only apply if the model was already waiting before it began to starve.
	backoff := min(m.starvingSince.Sub(m.waitingSince), maxReservationBackoff)
	if !reservationBacksOff.Applies(m.starvedFor <= starvationLimit+backoff) {
		m.violate("starvation: requests have waited for %s for %s, although each of %v is idle from time to time", m, m.Since(m.waitingSince), victims)
	}
}

// intermittentVictims returns the models that hold GPUs, may be swapped out for m, and are idle from time to time. isOwedGPUs is
// true if requests are waiting for m, and swapping out those models would make it fit.
func (m *teamMember) intermittentVictims() (victims []*teamMember, isOwedGPUs bool) {
	if !m.isWaitingForGPUs() || !m.canBeSwappedIn() {
		return nil, false
	}
	victims = m.team.membersWhere(func(v *teamMember) bool {
		return v.placedReplicas() > 0 && m.mayDisplace(v) && !v.isInWindow() && !v.hasFailingImage() && v.Since(v.pausableAt) <= maxPause
	})
	if !m.fitsAvoiding(m.mayExclude, victims) || starvesBesideCompetitor.Applies(m.hasCompetitor(victims) || m.team.hasForeignCompetitor()) {
		return nil, false
	}
	// A victim whose requests time out sooner than maxPause allows cannot be paused until the others are idle. One such
	// victim can still be swapped out last.
	needsLongerHold := func(last *teamMember) bool {
		return !m.fitsWithout(slices.DeleteFunc(slices.Clone(victims), func(v *teamMember) bool { return v != last && v.pauseLimit() < maxPause }))
	}
	cannotPause := needsLongerHold(nil) && !slices.ContainsFunc(victims, func(v *teamMember) bool { return !needsLongerHold(v) })
	return victims, !victimsCannotPause.Applies(cannotPause)
}

// checkPause limits how long and how often a model's requests are buffered while its Pods could serve them.
func (m *teamMember) checkPause(elapsed time.Duration) {
	if !m.serves() {
		m.pausedSince, m.pauseDebt = time.Time{}, 0
		return
	}
	if !m.hasBufferedRequest() {
		m.pausedSince, m.pauseDebt = time.Time{}, max(0, m.pauseDebt-elapsed/servingPerPause)
		return
	}
	m.pausedSince = cmp.Or(m.pausedSince, m.now)
	m.pauseDebt += elapsed
	waiting := m.team.membersWhere(func(other *teamMember) bool {
		return other != m && other.wasWanted(servingPerPause*pauseBurst) && !other.serves()
	})
	switch {
	// Gangway needs one lag period to learn of the request, and another to resume the model in all proxy Pods.
	case m.Since(m.pausedSince) > m.pauseLimit()+2*lag:
		m.violate("paused too long: %s has a server, but its requests have been buffered for %s", m, m.Since(m.pausedSince))
	case m.pauseDebt > pauseBurst*time.Duration(max(1, len(waiting))):
		m.violate("paused too often: %s has a server, but its requests are buffered again and again for %v", m, waiting)
	}
}

// checkTimeout checks that a request did not time out because its model was paused, or while idle models occupied the
// GPUs that it needed. It runs when a buffered request reaches holdSeconds.
func (m *teamMember) checkTimeout(r *request) {
	hold := m.scaleToZeroSettings().Hold
	hasServer := len(m.offerFor(r.askedFor).pods) > 0 && m.serves()
	switch {
	case hasServer && !m.pausedSince.IsZero():
		wasSwappingOut := hold <= lag && m.team.couldSwapOutNow(m)
		if !holdEndsDuringSwapOut.Applies(wasSwappingOut) {
			m.violate("timeout while paused: a request for %s timed out after %s, although the model has a server", m, hold)
		}
	case hold >= time.Minute && m.overdue >= hold:
		m.violate("timeout beside idle GPUs: a request for %s timed out after %s, although %v were idle throughout", m, hold, m.requiredVictims())
	}
}

// couldSwapOutNow reports whether some requested model would fit if victim and the other idle models were swapped out.
// If so, the victim's requests are being buffered for an ordinary swap, and not to reserve its GPUs until other models
// become idle.
func (t *team) couldSwapOutNow(victim *teamMember) bool {
	idle := t.membersWhere(func(m *teamMember) bool { return m == victim || m.hasFailed() || m.Since(m.busySince) <= lag })
	return slices.ContainsFunc(t.members, func(m *teamMember) bool { return m != victim && m.wasWanted(lag) && !m.serves() && m.fitsWithout(idle) })
}

// checkVictimsStopTogether checks that when a model begins to stop for a swap, all other models whose GPUs are needed
// are stopping too. It runs after the manager and before the scheduler. before holds the Pods from the start of the
// round.
func (t *team) checkVictimsStopTogether(before []*corev1.Pod) {
	for _, victim := range t.members {
		podsPerReplica, _ := victim.size()
		wasRunning := len(only(victim.runningPods(before), isReady)) >= podsPerReplica && victim.hadServer
		hasStopped := wasRunning && len(victim.runningPods(t.allPods())) == 0 && victim.isIdle
		lastUse := slices.MaxFunc([]time.Time{victim.usedAt, victim.windowAt, victim.placedAt}, time.Time.Compare)
		if !hasStopped || victim.replicas() == 0 || t.Since(lastUse) >= victim.scaleToZeroSettings().Idle {
			continue // The model has not stopped, or it has stopped for a reason other than a swap.
		}
		willFit := func(m *teamMember) bool {
			return m != victim && m.placedReplicas() == 0 && (m.wasWanted(lag) || !m.othersYieldedAt.IsZero()) && m.fitsBesideRunningPods()
		}
		// An edit can start a rollout just as its model is told to stop, and a model keeps its Pods during a rollout.
		wasEditedMeanwhile := func(m *teamMember) bool {
			return m != victim && m.decision().phase == swapstate.Yielded && m.Since(m.changedAt) <= lag
		}
		if !slices.ContainsFunc(t.members, willFit) && !swapIsDisrupted.Applies(slices.ContainsFunc(t.members, wasEditedMeanwhile)) {
			t.violate("swapped out one by one: the Pods of %s are stopping, but no waiting model will fit afterwards", victim)
		}
	}
}

// runningPods returns the model's Pods that have nodes and are not stopping. A ModelServing that scales to zero first drains its
// servers, and deletes all of its Pods in a later round.
func (m *teamMember) runningPods(all []*corev1.Pod) []*corev1.Pod {
	pods := only(all, func(p *corev1.Pod) bool { return modelOf(p) == m.name && isPlaced(p) })
	if m.isIdle && slices.ContainsFunc(pods, func(p *corev1.Pod) bool { return podreport.DrainKey(p) != "" }) {
		return nil
	}
	return pods
}

// fitsBesideRunningPods reports whether a replica would fit once the stopping Pods are gone, if no Pending Pod came first.
func (m *teamMember) fitsBesideRunningPods() bool {
	staying := only(m.allPods(), func(p *corev1.Pod) bool { return isPlaced(p) && modelOf(p) == "" })
	for _, other := range m.team.members {
		if other != m {
			staying = append(staying, other.runningPods(m.allPods())...)
		}
	}
	return m.vacancyBeside(staying).canStart(m.size())
}
