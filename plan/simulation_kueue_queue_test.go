package plan_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/gangway-serving/gangway/internal/gang/kueue"
)

// This file simulates Kueue's Workload controller and its scheduler. All LocalQueues share one ClusterQueue, and each Pod needs one
// unit of its quota.

// These are the reasons of a Workload's conditions.
const (
	reasonPreempted       = "Preempted"
	reasonTimeout         = "PodsReadyTimeout"
	reasonDeactivated     = "Deactivated"
	reasonBackoffLimit    = "DeactivatedDueToRequeuingLimitExceeded"
	reasonWaitForStart    = "WaitForStart"
	reasonWaitForRecovery = "WaitForRecovery"
)

const (
	podsReadyTimeout = 30 * time.Minute
	firstBackoff     = time.Minute
	longestBackoff   = time.Hour
)

// kueueConfig holds the Kueue settings that a script can change. The step "kueue configure" accepts StrictFIFO,
// timestamp=Creation, recoveryTimeout=MINUTES, backoffLimitCount=N, or topology.
type kueueConfig struct {
	isStrictFIFO, requeuesByCreation bool
	// recoveryTimeout is how long a Workload that has been Ready may stay unready before Kueue evicts it, or 0 for no
	// limit.
	recoveryTimeout   time.Duration
	backoffLimitCount *int
	// hasTopology turns on topology-aware scheduling, with one node for each unit of quota.
	hasTopology bool
}

var defaultKueueConfig = kueueConfig{recoveryTimeout: podsReadyTimeout}

func (c *kueueConfig) set(option string) {
	switch key, value, _ := strings.Cut(option, "="); key {
	case "StrictFIFO":
		c.isStrictFIFO = true
	case "timestamp":
		c.requeuesByCreation = value == "Creation"
	case "recoveryTimeout":
		c.recoveryTimeout = time.Duration(number(value)) * time.Minute
	case "backoffLimitCount":
		c.backoffLimitCount = new(number(value))
	case "topology":
		c.hasTopology = true
	default:
		panic("no such option of Kueue: " + option)
	}
}

// kueueJobs is an endless supply of single-Pod Jobs that compete with the model for quota. They wait in the queue like
// any other Workload.
type kueueJobs struct {
	// submitted is when the Jobs entered the queue. It is zero if there are no Jobs.
	submitted          time.Time
	priority, admitted int
}

func (sim *simulation) submitJobs(priority int) {
	jobs := &sim.kueue.jobs
	jobs.submitted, jobs.priority = cmp.Or(jobs.submitted, sim.timestamp().Time), priority
}

func isActive(w *kueue.Workload) bool { return ptr.Deref(w.Spec.Active, true) }

// isHeldBack reports whether a Workload is deactivated or in a backoff. If Kueue itself deactivated the Workload,
// reactivating it has no effect.
func isHeldBack(w *kueue.Workload) bool {
	staysDeactivated := evictionOf(w).Reason == reasonBackoffLimit && meta.IsStatusConditionFalse(w.Status.Conditions, requeued)
	return !isActive(w) || staysDeactivated || !w.Status.RequeueState.RequeueAt.IsZero()
}

// evictionOf returns a Workload's Evicted condition, or the zero value if the Workload is not evicted.
func evictionOf(w *kueue.Workload) metav1.Condition {
	if !hasCondition(w, evicted) {
		return metav1.Condition{}
	}
	return *meta.FindStatusCondition(w.Status.Conditions, evicted)
}

// evictWorkload marks a Workload as evicted and counts the eviction. The same write stores any changes that the caller
// has made to w.
func (sim *simulation) evictWorkload(w *kueue.Workload, reason, message string) {
	sim.log("  Kueue evicts Workload %s (%s)", w.Name, reason)
	updateObject(sim, w, func(w *kueue.Workload) {
		meta.SetStatusCondition(&w.Status.Conditions, metav1.Condition{
			Type: evicted, Status: metav1.ConditionTrue, Reason: reason, Message: message, LastTransitionTime: sim.timestamp(),
		})
		counted, _, _ := strings.Cut(reason, "DueTo")
		stats := &w.Status.SchedulingStats
		if i := slices.IndexFunc(stats.Evictions, func(e kueue.Evictions) bool { return e.Reason == counted }); i >= 0 {
			stats.Evictions[i].Count++
		} else {
			stats.Evictions = append(stats.Evictions, kueue.Evictions{Reason: counted, Count: 1})
		}
	})
}

// finishEviction releases an evicted Workload's quota. Only a preempted Workload returns to the queue immediately.
func (sim *simulation) finishEviction(w *kueue.Workload) {
	eviction := evictionOf(w)
	sim.setCondition(w.Name, requeued, eviction.Reason == reasonPreempted, eviction.Reason, eviction.Message)
	sim.setCondition(w.Name, admitted, false, "NoReservation", "The workload has no reservation")
	sim.setCondition(w.Name, quotaReserved, false, "Pending", eviction.Message)
	updateObject(sim, sim.workload(w.Name), func(w *kueue.Workload) { w.Status.Admission = kueue.Admission{} })
}

// timerOf returns the time at which waitForPodsReady will evict a Workload, or the zero time if the Workload's timer is
// not running.
func (sim *simulation) timerOf(w *kueue.Workload) time.Time {
	ready, recoveryTimeout := meta.FindStatusCondition(w.Status.Conditions, podsReady), sim.kueue.config.recoveryTimeout
	switch {
	case !hasCondition(w, admitted) || hasCondition(w, evicted):
	case ready == nil || ready.Reason == reasonWaitForStart:
		return meta.FindStatusCondition(w.Status.Conditions, admitted).LastTransitionTime.Add(podsReadyTimeout)
	case ready.Reason == reasonWaitForRecovery && recoveryTimeout > 0:
		return ready.LastTransitionTime.Add(recoveryTimeout)
	}
	return time.Time{}
}

// reconcileTimers simulates how Kueue's Workload controller handles deactivations, backoffs and timeouts.
func (sim *simulation) reconcileTimers(w *kueue.Workload) {
	w = w.DeepCopy()
	state, deadline := &w.Status.RequeueState, sim.timerOf(w)
	sim.recordTimer(w, !deadline.IsZero())
	switch {
	case !isActive(w) && !hasCondition(w, evicted):
		*state = kueue.RequeueState{}
		sim.evictWorkload(w, reasonDeactivated, "The workload is deactivated")
	case !isActive(w):
		if *state != (kueue.RequeueState{}) {
			*state = kueue.RequeueState{}
			sim.storeObject(w)
		}
	case sim.now.Before(state.RequeueAt.Time), evictionOf(w).Reason == reasonBackoffLimit:
	case !state.RequeueAt.IsZero() && !holdsQuota(w):
		state.RequeueAt = metav1.Time{}
		sim.storeObject(w)
	case meta.IsStatusConditionFalse(w.Status.Conditions, requeued):
		reason := "Reactivated"
		if evictionOf(w).Reason == reasonTimeout {
			reason = "BackoffFinished"
		}
		sim.setCondition(w.Name, requeued, true, reason, "")
	case !deadline.IsZero() && !sim.now.Before(deadline):
		sim.timeOut(w)
	}
}

// timeOut evicts a Workload whose Pods did not become Ready in time. It starts a backoff, or deactivates the Workload
// if it has reached backoffLimitCount. Kueue resets the count of timeouts only when it deactivates a Workload, not when
// the Pods become Ready.
func (sim *simulation) timeOut(w *kueue.Workload) {
	sim.recordTimeout(w)
	state := &w.Status.RequeueState
	if limit := sim.kueue.config.backoffLimitCount; limit != nil && state.Count >= *limit {
		w.Spec.Active, *state = new(false), kueue.RequeueState{}
		sim.evictWorkload(w, reasonBackoffLimit, "The workload is deactivated due to exceeding the maximum number of re-queuing retries")
		return
	}
	state.RequeueAt = metav1.NewTime(sim.timestamp().Add(min(firstBackoff<<min(state.Count, 6), longestBackoff)))
	state.Count++
	sim.evictWorkload(w, reasonTimeout, fmt.Sprintf("Exceeded the PodsReady timeout %s/%s", namespace, w.Name))
}

// releaseHeldWorkloads immediately ends all backoffs and deactivations, so that a run does not have to wait for these
// Workloads or delete them.
func (sim *simulation) releaseHeldWorkloads() {
	for _, w := range sim.workloads() {
		if isHeldBack(w) {
			updateObject(sim, w, func(w *kueue.Workload) {
				w.Spec.Active, w.Status.RequeueState.RequeueAt = nil, metav1.Time{}
				meta.RemoveStatusCondition(&w.Status.Conditions, requeued)
			})
		}
	}
	clear(sim.kueue.history.holds.deleted)
}

// freeQuota returns the ClusterQueue's unused quota, in Pods. A deactivated Workload does not count, even before its
// Pods have stopped. Under topology-aware scheduling, reserved nodes stay in use when a Workload shrinks.
func (sim *simulation) freeQuota() int {
	free := sim.kueue.quota - sim.kueue.jobs.admitted
	for _, w := range sim.workloads() {
		if holdsQuota(w) && isActive(w) {
			free -= max(sum(podSetSizes(w)), sim.kueue.reservedNodes[w.UID])
		}
	}
	return max(0, free)
}

// queueEntry is an entry in Kueue's queue: a waiting Workload, or the competing Jobs if workload is nil.
type queueEntry struct {
	workload *kueue.Workload
	priority int
	since    time.Time
}

// waitingWorkloads returns Kueue's queue, ordered by priority and then by waiting time. A Workload cannot enter the
// queue while it lacks Pods, but does not leave the queue for that reason.
func (sim *simulation) waitingWorkloads() (queue []queueEntry) {
	k := &sim.kueue
	for _, w := range sim.workloads() {
		k.isQueued[w.UID] = isActive(w) && !holdsQuota(w) && (k.isQueued[w.UID] || !hasCondition(w, lacksPods))
		if !k.isQueued[w.UID] || isHeldBack(w) || meta.IsStatusConditionFalse(w.Status.Conditions, requeued) {
			continue
		}
		entry := queueEntry{workload: w, since: w.CreationTimestamp.Time}
		if eviction := evictionOf(w); eviction.Reason == reasonTimeout && !k.config.requeuesByCreation {
			entry.since = eviction.LastTransitionTime.Time
		}
		queue = append(queue, entry)
	}
	if !k.jobs.submitted.IsZero() {
		queue = append(queue, queueEntry{priority: k.jobs.priority, since: k.jobs.submitted})
	}
	slices.SortStableFunc(queue, func(a, b queueEntry) int { return cmp.Or(b.priority-a.priority, a.since.Compare(b.since)) })
	return queue
}

// scheduleWorkloads processes Kueue's timers and admits the Workloads that fit. With StrictFIFO, it stops at the first
// Workload that does not fit.
func (sim *simulation) scheduleWorkloads() {
	if sim.kueue.isDown {
		return
	}
	for _, w := range sim.workloads() {
		sim.reconcileTimers(w)
	}
	for _, entry := range sim.waitingWorkloads() {
		w, free := entry.workload, sim.freeQuota()
		switch {
		case w == nil:
			sim.kueue.jobs.admitted += free
		case sum(podSetSizes(w)) > free:
			sim.setCondition(w.Name, quotaReserved, false, "Pending", fmt.Sprintf(
				"couldn't assign flavors to pod set %s: insufficient unused quota for nvidia.com/gpu in flavor default, %d more needed",
				w.Spec.PodSets[0].Name, sum(podSetSizes(w))-free))
		default:
			sim.admitWorkload(w)
			continue
		}
		if sim.kueue.config.isStrictFIFO {
			return
		}
	}
}

func (sim *simulation) admitWorkload(w *kueue.Workload) {
	sim.log("  Kueue admits Workload %s", w.Name)
	sim.checkNoEscape(w)
	sim.kueue.isQueued[w.UID] = false
	var assignment *struct{}
	if sim.kueue.config.hasTopology {
		assignment, sim.kueue.reservedNodes[w.UID] = &struct{}{}, sum(podSetSizes(w))
	}
	updateObject(sim, w, func(w *kueue.Workload) {
		for _, set := range w.Spec.PodSets {
			w.Status.Admission.PodSetAssignments = append(w.Status.Admission.PodSetAssignments, kueue.PodSetAssignment{Name: set.Name, TopologyAssignment: assignment})
		}
	})
	sim.setCondition(w.Name, quotaReserved, true, "QuotaReserved", "Quota reserved in ClusterQueue gpus")
	sim.setCondition(w.Name, admitted, true, "Admitted", "The workload is admitted")
	if hasCondition(w, evicted) {
		sim.setCondition(w.Name, evicted, false, "QuotaReserved", "Previously: "+evictionOf(w).Message)
	}
}
