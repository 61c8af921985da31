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

// history is what the swapping checks have observed about a model. It is derived from the requests and the Pods, not
// from Gangway's reports.
type history struct {
	// usedAt, bufferedAt and divertedAt are the last times at which a request for the model was being served, was
	// buffered, and was diverted to another model.
	usedAt, bufferedAt, divertedAt time.Time
	// bufferedSince is when requests began to be buffered, ignoring short breaks between retries. gaveUpAt is when the
	// last such break began.
	bufferedSince, gaveUpAt time.Time
	// placedAt is when the model got nodes after it was last scaled to zero. loadsSince is when it began its current
	// period with nodes but without a server.
	placedAt, loadsSince time.Time
	// hadNodesAt, swapInBeganAt and swapInSeenAt are the last times at which a replica had nodes, a swap-in began, and
	// a swap-in was in progress.
	hadNodesAt, swapInBeganAt, swapInSeenAt time.Time
	// othersYieldedAt is when other models yielded their GPUs to this model. It is reset to zero once the model has
	// nodes.
	othersYieldedAt time.Time
	// disruptedAt is the time of the last event that no capacity estimate can foresee. changedAt is the time of the
	// last script step for this model.
	disruptedAt, changedAt time.Time
	// overdue is how long the model has waited although it could have been swapped in.
	overdue time.Duration
	// behindLoading is the part of overdue during which an earlier model waited for one of its victims to load.
	behindLoading time.Duration

	// template identifies the Pod template in the spec. failedSwaps counts the swap-ins that may have failed with this
	// template.
	template    string
	failedSwaps int
	// failedAt is when the model was first seen to fail during this swap-in. Other models must not yield their GPUs to
	// it before barredUntil, and do not have to before excusedUntil.
	failedAt, barredUntil, excusedUntil time.Time
	// failedStarts counts only the swap-ins that the manager has declared failed.
	failedStarts int

	// podsAtSwapOut describes the Pods that the model had when it was swapped out. It is cleared when the user changes
	// the model.
	podsAtSwapOut podInventory

	servedRequests, yields, advised int
}

// swapDecision is the part of the control plane's swapping decision for a model that the checks read.
type swapDecision struct {
	phase               swapstate.Phase
	isAsleep, withholds bool
}

func (m *teamMember) decision() swapDecision {
	t := m.swapState()
	return swapDecision{t.Phase, m.isIdle, t.Withholds}
}

func (s swapDecision) isSwappingIn() bool {
	return s.phase == swapstate.Next || s.phase == swapstate.Activated
}

func (m *teamMember) asleepCondition() metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(m.conditions(), workloadv1alpha1.ConditionAsleep), metav1.Condition{})
}

func (m *teamMember) noteRequest(r *request) {
	if r.pod != nil {
		m.noteIdlePeriod()
		m.usedAt = m.now
		return
	}
	if min(m.Since(m.bufferedAt), m.Since(m.gaveUpAt)) > roundTime {
		m.bufferedSince = m.now
	}
	m.bufferedAt = m.now
}

func (t *team) noteDisruption() {
	for _, m := range t.members {
		m.disruptedAt = t.now
	}
}

// noteChange records that the user has changed the model, and forgets earlier failures if the Pod template is
// different. It runs after each script step for the model.
func (m *teamMember) noteChange() {
	m.team.noteDisruption()
	m.changedAt, m.podsAtSwapOut = m.now, nil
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

func (m *teamMember) forgetFailures() {
	clear(m.crashes)
	m.nodeFailures = nodeFailures{failedStartsOn: map[string]int{}, lastCrashOn: m.lastCrashOn}
	m.failedSwaps, m.failedStarts, m.failedAt, m.barredUntil, m.excusedUntil = 0, 0, time.Time{}, time.Time{}, time.Time{}
}

// backOff returns how long no model yields its GPUs to a model after the given number of failed swap-ins.
func backOff(turns int) time.Duration { return min(time.Hour, 5*time.Minute<<min(turns-1, 4)) }

func (m *teamMember) noteFailedSwap() {
	m.failedSwaps++
	m.excusedUntil = m.now.Add(backOff(m.failedSwaps))
}

// observe updates the model's history from its Pods and conditions. It runs after each round.
func (m *teamMember) observe() {
	switch {
	case m.isIdle, m.replicas() == 0:
		m.placedAt, m.loadsSince, m.failedAt = time.Time{}, time.Time{}, time.Time{}
		clear(m.crashes)
	case m.serves():
		m.loadsSince = time.Time{}
		if m.usedAt.After(m.divertedAt) || m.Since(m.divertedAt) > lag {
			m.divertedAt = time.Time{} // The model serves, so diverted requests no longer count as demand for a swap.
		}
		m.forgetFailures()
	case m.hasPlacedReplica():
		m.placedAt, m.loadsSince = cmp.Or(m.placedAt, m.now), cmp.Or(m.loadsSince, m.now)
	case m.team.isCordoned():
		// After a node drain, the model has no capacity to keep, and the progress deadline restarts for its new Pods.
		m.placedAt, m.loadsSince = time.Time{}, time.Time{}
	}
	if m.decision().isSwappingIn() {
		m.swapInSeenAt = m.now
	}
	if m.hasPlacedReplica() {
		m.othersYieldedAt, m.hadNodesAt = time.Time{}, m.now
	}
	isStarting := func(p *corev1.Pod) bool { return isPlaced(p) && !isReady(p) }
	switch {
	case m.hasPlacedReplica() && !slices.ContainsFunc(m.pods(), isStarting):
		m.failedAt = time.Time{} // The engines have started after all, even if the model is swapped out before it gets a request.
	case m.asleepCondition().Reason == swapstate.ReasonFailedToStart:
		m.failedAt = cmp.Or(m.failedAt, m.now)
	}
}

// size returns the number of Pods in one replica, and the number of GPUs for each Pod.
func (m *teamMember) size() (pods, gpus int) {
	ms := m.modelServing()
	if ms == nil {
		return 1, count(m.vllmService().Spec.Resources.Limits[gpu])
	}
	for _, role := range ms.Spec.Template.Roles {
		pods += int(*role.Replicas * (1 + role.WorkerReplicas))
	}
	return pods, count(ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0].Resources.Limits[gpu])
}

func (m *teamMember) replicas() int { return int(**editable(m.model()).replicas) }

func (m *teamMember) hasHighPriority() bool {
	if ms := m.modelServing(); ms != nil {
		return ms.Spec.Template.Roles[0].EntryTemplate.Spec.PriorityClassName != ""
	}
	return m.vllmService().Spec.PriorityClassName != ""
}

func (m *teamMember) outranks(other *teamMember) bool {
	return m.hasHighPriority() && !other.hasHighPriority()
}

func (m *teamMember) placedReplicas() int {
	pods, _ := m.size()
	return len(only(m.pods(), isPlaced)) / pods
}

func (m *teamMember) hasPlacedReplica() bool {
	return !m.isIdle && (m.serves() || m.placedReplicas() > 0)
}

func (m *teamMember) hasBufferedRequest() bool { return m.bufferedAt.Equal(m.now) }

// wasWanted reports whether there was demand for the model within the given time: a buffered request, an active
// schedule, or a request that was diverted to another model. A diverted request keeps counting for holdSeconds, and for
// at least a minute.
func (m *teamMember) wasWanted(within time.Duration) bool {
	return min(m.Since(m.bufferedAt), m.Since(m.windowAt)) <= within || m.Since(m.divertedAt) < max(time.Minute, m.scaleToZeroSettings().Hold)+within
}

func (m *teamMember) isInWindow() bool { return m.Since(m.windowAt) <= roundTime }

func (m *teamMember) isInUse() bool { return min(m.Since(m.usedAt), m.Since(m.windowAt)) < yieldTime }

func (m *teamMember) isSpare() bool { return m.serves() && !m.isInUse() }

func (m *teamMember) hasFailingImage() bool {
	fails := func(p *corev1.Pod) bool { return failingTags.MatchString(p.Spec.Containers[0].Image) }
	return editable(m.model()).neverStarts() || slices.ContainsFunc(m.pods(), fails)
}

// hasFailed reports whether a model whose spec can never start has nodes but no server, and has either crashed twice in
// one Pod or missed its progress deadline.
func (m *teamMember) hasFailed() bool {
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

// servesInPlaceOf reports whether m can serve other's requests, because it is other's fallback model or shares an alias
// with other.
func (m *teamMember) servesInPlaceOf(other *teamMember) bool {
	model := editable(other.model())
	return m.lists(*model.fallback) || slices.ContainsFunc(list(model.aliases), m.lists)
}

// fallsBackSoonTo reports whether other is m's fallback model, and m's holdSeconds are so short that requests go there
// before a swap can happen.
func (m *teamMember) fallsBackSoonTo(other *teamMember) bool {
	return other.lists(*editable(m.model()).fallback) && m.scaleToZeroSettings().Hold < time.Minute
}

// fitsWithout reports whether a replica of m fits once the models in gone have been swapped out. Terminating Pods do
// not count, and neither do other models' pending Pods that can be withheld.
func (m *teamMember) fitsWithout(gone []*teamMember) bool {
	return m.fitsAvoiding(func(string) bool { return false }, gone)
}

// fitsAvoiding is like fitsWithout, but ignores the nodes for which avoids returns true.
func (m *teamMember) fitsAvoiding(avoids func(node string) bool, gone []*teamMember) bool {
	return m.vacancyAvoiding(avoids, only(m.allPods(), func(p *corev1.Pod) bool {
		owner := m.team.member(modelOf(p))
		if owner == nil || owner != m && owner.keepsPendingPods(m) && isPending(p) {
			return true
		}
		return isPlaced(p) && owner != m && !slices.Contains(gone, owner)
	})).canStart(m.size())
}

// keepsPendingPods reports whether m may keep its pending Pods, instead of withholding them, while other is being
// swapped in.
func (m *teamMember) keepsPendingPods(other *teamMember) bool {
	return !m.isIdle && (!m.usesSwapping() || m.outranks(other) || m.hasReplacements())
}

func (m *teamMember) hasReplacements() bool {
	ms := m.modelServing()
	return m.hasOutdatedPods() || ms != nil && len(ms.Status.StandIns)+len(ms.Status.Recoveries) > 0
}

// hasCompetitor reports whether another model has Pods that wait for capacity and are never withheld, so that they
// could take the GPUs freed by the models in gone.
func (m *teamMember) hasCompetitor(gone []*teamMember) bool {
	return slices.ContainsFunc(m.team.members, func(other *teamMember) bool {
		lacksPods := other.waitsForCapacity() || other.placedReplicas() < other.replicas()
		return other != m && !slices.Contains(gone, other) && other.keepsPendingPods(m) && lacksPods
	})
}

// hasForeignCompetitor reports whether a Pod that does not take part in model swapping is waiting for capacity.
func (t *team) hasForeignCompetitor() bool {
	pod := named[*corev1.Pod](t.store, "foreign")
	return pod != nil && isPending(pod) || slices.ContainsFunc(t.members, func(m *teamMember) bool { return !m.usesSwapping() && m.waitsForCapacity() })
}
