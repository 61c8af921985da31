package write

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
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

// verdict is what the reports mean for the drain of a Pod.
type verdict int

const (
	// byTimer: no request is open, or the reports do not apply, or are missing or old. Only gatewayRef.drainSeconds counts.
	byTimer verdict = iota
	// awaited: requests are open, or the data planes have not confirmed yet that none is.
	awaited
	// timedOut: requests are open, and gatewayRef.maxDrainSeconds is over.
	timedOut
)

// judge returns the verdict for a Pod of a role replica.
func (w *writer) judge(r *state.Replica, p *state.Pod) verdict {
	if !w.followsReports(r, p) {
		return byTimer
	}
	since, _ := w.servedUntil(p)
	open, known := w.o.Servers.Left(p.Pod)
	switch {
	case known && open == 0, !w.o.Clock.IsBefore(w.trustedUntil(since, open)):
		return byTimer
	case w.o.Clock.IsBefore(since.Add(w.o.DrainLimit)):
		return awaited
	case open > 0:
		return timedOut
	default:
		return byTimer
	}
}

// followsReports reports whether a Pod is out of service, and its requests are worth the wait. In a recovery they are not:
// they may depend on the Pod that has failed, and the model lacks capacity meanwhile.
func (w *writer) followsReports(r *state.Replica, p *state.Pod) bool {
	if w.o.DrainLimit == 0 || p.DeletionTimestamp != nil || w.selection.serving[p] != "" {
		return false
	}
	_, hasServed := w.servedUntil(p)
	return hasServed && w.reason(r, p) != arbiter.ReasonRecovery && !w.hasFailed(r) && !w.cannotLoseLabel(p)
}

// cannotLoseLabel reports whether the last pass could not take a Pod out of service, so that its requests would never end.
// A policy that is newer than a Pod can refuse each update of it, and a rollout is the way out.
func (w *writer) cannotLoseLabel(p *state.Pod) bool {
	c := meta.FindStatusCondition(w.o.Status.Conditions, workloadv1alpha1.ConditionReady)
	return isSelected(p) && c != nil && c.Reason == workloadv1alpha1.ReasonCreateFailed && strings.Contains(c.Message, strconv.Quote(p.Name))
}

// trustedUntil returns how long the report can hold a drain that began at since, unless a newer one arrives.
func (w *writer) trustedUntil(since time.Time, open int) time.Time {
	report := w.o.Servers
	if open == 0 && report.Missing != "" {
		return latest(since.Add(firstReport), report.MissingSince.Add(reportGap))
	}
	return latest(since, report.Time).Add(reportGap)
}

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// noteRequests lists the Pods for whose requests the group waits, and reports those whose time has just ended.
func (w *writer) noteRequests() {
	waits := len(w.Deletions)+len(w.Images) > 0
	if !waits && !facts.IsAwaited(w.o.Status.OpenRequests, w.g.Name) {
		return
	}
	for r, p := range w.g.AllPods() {
		open, _ := w.o.Servers.Left(p.Pod)
		last := w.lastCount(p)
		switch v := w.judge(r, p); {
		case v == awaited && waits && open+last > 0:
			since, _ := w.servedUntil(p)
			w.OpenRequests = append(w.OpenRequests, workloadv1alpha1.OpenRequestsStatus{
				Group: w.g.Name, Pod: p.Name, Count: int32(cmp.Or(open, last)), Deadline: metav1.NewTime(since.Add(w.o.DrainLimit)),
			})
		case v == timedOut && last > 0:
			w.Events = append(w.Events, action.Event{
				Type: corev1.EventTypeWarning, Reason: workloadv1alpha1.EventDrainTimeout, Field: names.UnitField(w.g.Name, r.ID),
				Message: fmt.Sprintf("the drain of Pod %q ends after %s with %s; to let them finish, raise gatewayRef.maxDrainSeconds",
					p.Name, w.o.DrainLimit, facts.DescribeRequests(int32(open))),
			})
		}
	}
}

// lastCount returns the open requests of a Pod as the status has them.
func (w *writer) lastCount(p *state.Pod) int {
	for _, o := range w.o.Status.OpenRequests {
		if o.Pod == p.Name {
			return int(o.Count)
		}
	}
	return 0
}

// takeBack notes the units that were scaled down and are wanted again, if the role replicas that they have left are intact.
// Otherwise their replacements would wait for the open requests, and then load the model.
func (w *writer) takeBack() {
	if len(w.OpenRequests) == 0 || len(w.deletes) > 0 || w.g.LosesReplicas() || !w.g.Wanted {
		return
	}
	isScaledDown := func(key removalKey) bool { return w.earlier[key].Reason == arbiter.ReasonScaleDown }
	isTouched := func(r *state.Replica) bool {
		return w.hasFailed(r) || slices.ContainsFunc(r.Pods, func(p *state.Pod) bool { return p.DeletionTimestamp != nil })
	}
	if key := (removalKey{group: w.g.Name}); isScaledDown(key) && !slices.ContainsFunc(w.g.Replicas, isTouched) {
		w.takenBack = append(w.takenBack, key)
	}
	for r := range w.g.WantedReplicas() {
		if key := (removalKey{group: w.g.Name, roleID: r.ID}); isScaledDown(key) && !isTouched(r.Replica) {
			w.takenBack = append(w.takenBack, key)
		}
	}
}
