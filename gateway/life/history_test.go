package life_test

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/swapstate"
)

// history is what the judge of turns has seen of a model. It comes from the requests and the Pods, not from Gangway's reports.
type history struct {
	// These are the last times at which a request was being answered, was held, and went to another model.
	usedAt, heldAt, divertedAt time.Time
	// heldSince is when requests began to be buffered, apart from short breaks between retries. gaveUpAt is when such a break began.
	heldSince, gaveUpAt time.Time
	// placedAt is when the model got nodes after its last sleep, and loadsSince when it last had nodes but no server.
	placedAt, loadsSince time.Time
	// These are the last times at which a replica had nodes, a turn came, and a turn was under way.
	hadNodesAt, turnAt, hadTurnAt time.Time
	// helpedAt is when others gave way for it. It is zero once the model has nodes.
	helpedAt time.Time
	// upsetAt is the last time of an event that no estimate can foresee, and changedAt of a step for this model.
	upsetAt, changedAt time.Time
	// overdue is for how long the model could have had its turn.
	overdue time.Duration

	// template identifies the Pods that the spec asks for. failedTurns counts the turns that may have failed with these Pods.
	template    string
	failedTurns int
	// failedAt is when the model was first seen to fail in this turn. Nobody may give way for it before barredUntil, and nobody
	// has to before excusedUntil.
	failedAt, barredUntil, excusedUntil time.Time
	// failedStarts counts only the turns that the manager has declared failed.
	failedStarts int

	// sleptWith has the Pods with which the model gave way, until the user changes it.
	sleptWith census

	answered, gaveWay, advised int
}

// standing is the part of a decision that the judge reads.
type standing struct {
	phase               swapstate.Phase
	isAsleep, withholds bool
}

func (m *member) standing() standing {
	t := m.turn()
	return standing{t.Phase, m.isIdle, t.Withholds}
}

func (s standing) hasTurn() bool { return s.phase == swapstate.Next || s.phase == swapstate.Activated }

func (m *member) asleep() metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(m.conditions(), workloadv1alpha1.ConditionAsleep), metav1.Condition{})
}

func (m *member) noteRequest(r *request) {
	if r.pod != nil {
		m.noteIdlePeriod()
		m.usedAt = m.now
		return
	}
	if min(m.Since(m.heldAt), m.Since(m.gaveUpAt)) > roundTime {
		m.heldSince = m.now
	}
	m.heldAt = m.now
}

func (t *team) noteUpset() {
	for _, m := range t.members {
		m.upsetAt = t.now
	}
}

// noteChange follows each step for a model.
func (m *member) noteChange() {
	m.team.noteUpset()
	m.changedAt, m.sleptWith = m.now, nil
	model := editable(m.model())
	template := fmt.Sprint(*model.containers[0].image, *model.containers[0].args)
	if model.v != nil {
		template += model.v.Spec.ModelPath
	}
	if template != m.template {
		m.template, m.crashesSince = template, m.now.Add(roundTime)
		m.forgetFailures()
	}
	m.failedAt, m.barredUntil, m.failedStarts = time.Time{}, time.Time{}, 0
}

func (m *member) forgetFailures() {
	clear(m.crashes)
	m.nodeFailures = nodeFailures{failedStartsOn: map[string]int{}, lastCrashOn: m.lastCrashOn}
	m.failedTurns, m.failedStarts, m.failedAt, m.barredUntil, m.excusedUntil = 0, 0, time.Time{}, time.Time{}, time.Time{}
}

// backOff returns for how long nobody gives way after so many failed turns.
func backOff(turns int) time.Duration { return min(time.Hour, 5*time.Minute<<min(turns-1, 4)) }

func (m *member) noteFailedTurn() {
	m.failedTurns++
	m.excusedUntil = m.now.Add(backOff(m.failedTurns))
}

// observe follows each round.
func (m *member) observe() {
	switch {
	case m.isIdle, m.replicas() == 0:
		m.placedAt, m.loadsSince, m.failedAt = time.Time{}, time.Time{}, time.Time{}
		clear(m.crashes)
	case m.serves():
		m.loadsSince = time.Time{}
		if m.usedAt.After(m.divertedAt) || m.Since(m.divertedAt) > lag {
			m.divertedAt = time.Time{} // The wish is fulfilled.
		}
		m.forgetFailures()
	case m.hasPlacedReplica():
		m.placedAt, m.loadsSince = cmp.Or(m.placedAt, m.now), cmp.Or(m.loadsSince, m.now)
	case m.team.isCordoned():
		m.placedAt = time.Time{} // A drain leaves the model no room to keep.
	}
	if m.standing().hasTurn() {
		m.hadTurnAt = m.now
	}
	if m.hasPlacedReplica() {
		m.helpedAt, m.hadNodesAt = time.Time{}, m.now
	}
	isStarting := func(p *corev1.Pod) bool { return isPlaced(p) && !isReady(p) }
	switch {
	case m.hasPlacedReplica() && !slices.ContainsFunc(m.pods(), isStarting):
		m.failedAt = time.Time{} // Its engines have started after all, even if it is swapped out before it gets a request.
	case m.asleep().Reason == swapstate.ReasonFailedToStart:
		m.failedAt = cmp.Or(m.failedAt, m.now)
	}
}

// size returns the Pods of a replica, and the GPUs of each Pod.
func (m *member) size() (pods, gpus int) {
	ms := m.modelServing()
	if ms == nil {
		return 1, count(m.vllmService().Spec.Resources.Limits[gpu])
	}
	for _, role := range ms.Spec.Template.Roles {
		pods += int(*role.Replicas * (1 + role.WorkerReplicas))
	}
	return pods, count(ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources.Limits[gpu])
}

func (m *member) replicas() int { return int(**editable(m.model()).replicas) }

func (m *member) hasHighPriority() bool {
	if ms := m.modelServing(); ms != nil {
		return ms.Spec.Template.Roles[0].EntryTemplate.Spec.PriorityClassName != ""
	}
	return m.vllmService().Spec.PriorityClassName != ""
}

func (m *member) outranks(other *member) bool { return m.hasHighPriority() && !other.hasHighPriority() }

func (m *member) placedReplicas() int {
	pods, _ := m.size()
	return len(only(m.pods(), isPlaced)) / pods
}

func (m *member) hasPlacedReplica() bool { return !m.isIdle && (m.serves() || m.placedReplicas() > 0) }

func (m *member) hasHeldRequest() bool { return m.heldAt.Equal(m.now) }

// wasWanted reports whether a request, its wish or a window has asked for a turn, now or up to some time ago.
func (m *member) wasWanted(within time.Duration) bool {
	return min(m.Since(m.heldAt), m.Since(m.windowAt)) <= within || m.Since(m.divertedAt) < max(time.Minute, m.sleepSettings().Hold)+within
}

func (m *member) isInWindow() bool { return m.Since(m.windowAt) <= roundTime }

func (m *member) isInUse() bool { return min(m.Since(m.usedAt), m.Since(m.windowAt)) < yieldTime }

func (m *member) isSpare() bool { return m.serves() && !m.isInUse() }

func (m *member) hasFailingImage() bool {
	fails := func(p *corev1.Pod) bool { return failingTags.MatchString(p.Spec.Containers[0].Image) }
	return editable(m.model()).neverStarts() || slices.ContainsFunc(m.pods(), fails)
}

// hasFailed reports whether a model without a server has crashed twice in one Pod, or has missed its deadline.
func (m *member) hasFailed() bool {
	if m.loadsSince.IsZero() || !editable(m.model()).neverStarts() {
		return false
	}
	deadline := progressDeadline
	if d := named[*appsv1.Deployment](m.store, m.name); d != nil {
		deadline = time.Duration(*d.Spec.ProgressDeadlineSeconds) * time.Second
	}
	for _, n := range m.crashes {
		if n >= 2 {
			return true
		}
	}
	return min(m.Since(m.loadsSince), m.Since(m.changedAt)) > deadline
}

// answersFor reports whether a model is the fallback of another, or shares its alias.
func (m *member) answersFor(other *member) bool {
	model := editable(other.model())
	return m.lists(*model.fallback) || slices.ContainsFunc(list(model.aliases), m.lists)
}

// fallsBackSoonTo reports whether the requests of a model go to the other model, its fallback, before a turn can come about.
func (m *member) fallsBackSoonTo(other *member) bool {
	return other.lists(*editable(m.model()).fallback) && m.sleepSettings().Hold < time.Minute
}

// fitsWithout reports whether a replica has room once some models have gone, and all Pods that are stopping or have no node.
func (m *member) fitsWithout(gone []*member) bool {
	return m.fitsAvoiding(func(string) bool { return false }, gone)
}

// fitsAvoiding is like fitsWithout, but does not use some nodes.
func (m *member) fitsAvoiding(avoids func(node string) bool, gone []*member) bool {
	return m.vacancyAvoiding(avoids, only(m.allPods(), func(p *corev1.Pod) bool {
		owner := m.team.member(modelOf(p))
		if owner == nil || owner != m && owner.keepsPendingPods(m) && isPending(p) {
			return true
		}
		return isPlaced(p) && owner != m && !slices.Contains(gone, owner)
	})).canStart(m.size())
}

// keepsPendingPods reports whether a model may leave Pods waiting during the turn of another.
func (m *member) keepsPendingPods(other *member) bool {
	return !m.isIdle && (!m.takesTurns() || m.outranks(other) || m.hasReplacements())
}

func (m *member) hasReplacements() bool {
	ms := m.modelServing()
	return m.hasOutdatedPods() || ms != nil && len(ms.Status.StandIns)+len(ms.Status.Recoveries) > 0
}

// hasRival reports whether Pods that are never withheld wait for room, and could take what the other models leave.
func (m *member) hasRival(gone []*member) bool {
	return slices.ContainsFunc(m.team.members, func(other *member) bool {
		lacksPods := other.waitsForRoom() || other.placedReplicas() < other.replicas()
		return other != m && !slices.Contains(gone, other) && other.keepsPendingPods(m) && lacksPods
	})
}

// hasForeignRival reports whether Pods wait that take no turns.
func (t *team) hasForeignRival() bool {
	pod := named[*corev1.Pod](t.store, "foreign")
	return pod != nil && isPending(pod) || slices.ContainsFunc(t.members, func(m *member) bool { return !m.takesTurns() && m.waitsForRoom() })
}
