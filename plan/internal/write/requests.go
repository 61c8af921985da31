package write

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/internal/arbiter"
	"github.com/gangway-serving/gangway/plan/internal/facts"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// Gangway's own Gateway reports the open requests of entry Pods that have lost their serving label. Such a Pod, and all
// Pods after it in the drain order, wait until no requests are left. The time at which the label was removed is
// recorded on the Pod, so another manager continues with the same time limit.

const (
	// reportGap is how long a drain keeps waiting when the control plane or a proxy Pod stops reporting. A new leader
	// reports well within this time.
	reportGap = 45 * time.Second
	// firstReport applies if one proxy Pod has been silent for a long time. It is how long a drain then waits for
	// reports from the other proxy Pods.
	firstReport = 5 * time.Second
)

// drainState says what the Gateway's reports of open requests mean for a Pod's drain.
type drainState int

const (
	// byTimer means that only gatewayRef.drainSeconds determines when the drain ends. That is the case if no requests
	// are open, or if the proxy Pods' reports do not apply, are missing or are stale.
	byTimer drainState = iota
	// awaited means that the drain continues, because requests are open or the proxy Pods have not yet confirmed that
	// none are.
	awaited
	// timedOut means that requests are still open, but gatewayRef.maxDrainSeconds has passed.
	timedOut
)

// drainStateOf evaluates the Gateway's reports of open requests for one of a role replica's Pods.
func (d *drainer) drainStateOf(r *state.Replica, p *state.Pod) drainState {
	if !d.followsReports(r, p) {
		return byTimer
	}
	since, _ := d.servedUntil(p)
	open, known := d.o.Servers.Left(p.Pod)
	switch {
	case known && open == 0, !d.o.Clock.IsBefore(d.trustedUntil(since, open)):
		return byTimer
	case d.o.Clock.IsBefore(since.Add(d.o.DrainLimit)):
		return awaited
	case open > 0:
		return timedOut
	default:
		return byTimer
	}
}

// followsReports reports whether a Pod's drain depends on the Gateway's reports. It does if the Pod is out of service
// and its requests are worth waiting for. Requests are not worth waiting for during a recovery, because they may depend
// on the failed Pod, and the model lacks capacity in the meantime.
func (d *drainer) followsReports(r *state.Replica, p *state.Pod) bool {
	if d.o.DrainLimit == 0 || p.DeletionTimestamp != nil || d.selection.valueOf(p) != "" {
		return false
	}
	_, hasServed := d.servedUntil(p)
	return hasServed && d.reason(r, p) != arbiter.ReasonRecovery && !d.hasFailed(r) && !d.cannotLoseLabel(p)
}

// cannotLoseLabel reports whether the last reconciliation failed to take a Pod out of service, so that the Pod would
// keep receiving requests forever. An admission policy that is newer than the Pod can reject every update to it, and
// the fix for that is a rollout.
func (d *drainer) cannotLoseLabel(p *state.Pod) bool {
	_, isListed := slices.BinarySearch(d.o.Status.UndrainablePods, p.Name)
	return isListed && (isSelected(p) || isStandby(p))
}

// UndrainablePods returns the new status.undrainablePods after some writes have failed: the sorted names of the Pods
// whose serving label could not be removed because of a lasting error.
func UndrainablePods(faults []action.Fault) (pods []string) {
	lasting := []action.FaultKind{action.Refused, action.QuotaExceeded, foreignmutations.KindHarmfulChange}
	for _, f := range faults {
		removesLabel := f.Action.Reason == action.ReasonSelect && f.Action.Object.GetLabels()[names.LabelServing] == ""
		if removesLabel && slices.Contains(lasting, f.Kind) {
			pods = append(pods, f.Action.Object.GetName())
		}
	}
	slices.Sort(pods)
	return pods
}

// trustedUntil returns the time until which the Gateway's current report can prolong a drain that began at since,
// unless a newer report arrives.
func (d *drainer) trustedUntil(since time.Time, open int) time.Time {
	report := d.o.Servers
	if open == 0 && report.Missing != "" {
		return latest(since.Add(firstReport), report.MissingSince.Add(reportGap))
	}
	return latest(since, report.Time).Add(reportGap)
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// openRequests returns the group's entries in status.openRequests, and an Event for each drain that has just timed out.
// waits is true if a deletion or an in-place update in the group is waiting.
func (d *drainer) openRequests(waits bool) (requests []workloadv1alpha1.OpenRequestsStatus, timeouts []action.Event) {
	if !waits && !facts.IsAwaited(d.o.Status.OpenRequests, d.g.Name) {
		return nil, nil
	}
	for r, p := range d.g.AllPods() {
		open, _ := d.o.Servers.Left(p.Pod)
		last := d.lastCount(p)
		switch v := d.drainStateOf(r, p); {
		case v == awaited && waits && open+last > 0:
			since, _ := d.servedUntil(p)
			requests = append(requests, workloadv1alpha1.OpenRequestsStatus{
				Group: d.g.Name, Pod: p.Name, Count: int32(cmp.Or(open, last)), Deadline: metav1.NewTime(since.Add(d.o.DrainLimit)),
			})
		case v == timedOut && last > 0:
			timeouts = append(timeouts, action.Event{
				Type: corev1.EventTypeWarning, Reason: workloadv1alpha1.EventDrainTimeout, Field: names.UnitField(d.g.Name, r.ID),
				Message: fmt.Sprintf("the drain of Pod %q timed out after %s with %s; to give requests more time, raise gatewayRef.maxDrainSeconds",
					p.Name, d.o.DrainLimit, facts.DescribeRequests(int32(open))),
			})
		}
	}
	return requests, timeouts
}

// lastCount returns the number of open requests that the stored status records for a Pod.
func (d *drainer) lastCount(p *state.Pod) int {
	for _, o := range d.o.Status.OpenRequests {
		if o.Pod == p.Name {
			return int(o.Count)
		}
	}
	return 0
}

// cancelableRemovals returns the removals that can be canceled, because their group or role replica was scaled down, is
// wanted again, and is still intact. If those removals continued, the replacements would have to wait for the open
// requests and then load the model. A group or replica that fails requests is not worth keeping, and is left out.
func (d *drainer) cancelableRemovals() (keys []removalKey) {
	if d.g.LosesReplicas() || !d.g.Wanted {
		return nil
	}
	isScaledDown := func(key removalKey) bool { return d.earlier[key].Reason == arbiter.ReasonScaleDown }
	mustGo := func(r *state.Replica) bool {
		return d.hasFailed(r) || d.o.FailsRequests(r) || slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return p.DeletionTimestamp != nil })
	}
	if key := (removalKey{group: d.g.Name}); isScaledDown(key) && !slices.ContainsFunc(d.g.Replicas, mustGo) {
		keys = append(keys, key)
	}
	for r := range d.g.WantedReplicas() {
		if key := (removalKey{group: d.g.Name, roleID: r.ID}); isScaledDown(key) && !mustGo(r.Replica) {
			keys = append(keys, key)
		}
	}
	return keys
}
