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

// Gangway's own Gateway reports the open requests of the entry Pods that have lost their label. Such a Pod, and all that
// come after it, wait until none is left. The time of that loss is on the Pod, so another manager goes on with the same limit.

const (
	// reportGap is how long a drain outlasts a silent control plane or data plane. A new leader reports well within it.
	reportGap = 45 * time.Second
	// firstReport is how long a drain waits to hear from the other data planes, if one has long been silent.
	firstReport = 5 * time.Second
)

// drainState is what the reports mean for the drain of a Pod.
type drainState int

const (
	// byTimer: no request is open, or the reports do not apply, or are missing or old. Only gatewayRef.drainSeconds counts.
	byTimer drainState = iota
	// awaited: requests are open, or the data planes have not confirmed yet that none is.
	awaited
	// timedOut: requests are open, and gatewayRef.maxDrainSeconds is over.
	timedOut
)

// judge returns the verdict for a Pod of a role replica.
func (d *drainer) judge(r *state.Replica, p *state.Pod) drainState {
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

// followsReports reports whether a Pod is out of service, and its requests are worth the wait. In a recovery they are not:
// they may depend on the Pod that has failed, and the model lacks capacity meanwhile.
func (d *drainer) followsReports(r *state.Replica, p *state.Pod) bool {
	if d.o.DrainLimit == 0 || p.DeletionTimestamp != nil || d.selection.valueOf(p) != "" {
		return false
	}
	_, hasServed := d.servedUntil(p)
	return hasServed && d.reason(r, p) != arbiter.ReasonRecovery && !d.hasFailed(r) && !d.cannotLoseLabel(p)
}

// cannotLoseLabel reports whether the last pass could not take a Pod out of service, so that its requests would never end.
// A policy that is newer than a Pod can refuse each update of it, and a rollout is the way out.
func (d *drainer) cannotLoseLabel(p *state.Pod) bool {
	_, isListed := slices.BinarySearch(d.o.Status.UndrainablePods, p.Name)
	return isListed && (isSelected(p) || isStandby(p))
}

// UndrainablePods returns status.undrainablePods after some writes have failed. The result is sorted.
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

// trustedUntil returns how long the report can hold a drain that began at since, unless a newer one arrives.
func (d *drainer) trustedUntil(since time.Time, open int) time.Time {
	report := d.o.Servers
	if open == 0 && report.Missing != "" {
		return latest(since.Add(firstReport), report.MissingSince.Add(reportGap))
	}
	return latest(since, report.Time).Add(reportGap)
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// openRequests returns the entries of the group in status.openRequests, and an Event for each drain whose time has just
// ended. waits is true if a deletion or an update in the group waits.
func (d *drainer) openRequests(waits bool) (requests []workloadv1alpha1.OpenRequestsStatus, timeouts []action.Event) {
	if !waits && !facts.IsAwaited(d.o.Status.OpenRequests, d.g.Name) {
		return nil, nil
	}
	for r, p := range d.g.AllPods() {
		open, _ := d.o.Servers.Left(p.Pod)
		last := d.lastCount(p)
		switch v := d.judge(r, p); {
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

// lastCount returns the open requests of a Pod as the status has them.
func (d *drainer) lastCount(p *state.Pod) int {
	for _, o := range d.o.Status.OpenRequests {
		if o.Pod == p.Name {
			return int(o.Count)
		}
	}
	return 0
}

// cancelableRemovals returns the units that were scaled down, are wanted again, and are still intact. If their removal
// went on, the replacements would wait for the open requests, and then load the model. A unit that fails requests is not
// worth keeping.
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
