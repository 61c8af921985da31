// Package scalingschedule determines which of a ModelAutoscaler's schedules is active at a given time. The result
// depends only on the spec and the time, so a control plane that was down when a schedule started applies it after
// recovering.
package scalingschedule

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/words"
)

// horizonDays is how many days ahead to search for the next schedule change. It covers two weeks, because a daylight
// saving change can skip a weekly schedule once.
const horizonDays = 15

// At returns the state of a spec's schedules at the given time. The status is empty if there are no schedules.
// Schedules that cannot be parsed are skipped, and the error names the first of them.
func At(spec *gangwayv1alpha1.ModelAutoscalerSpec, now time.Time) (status gangwayv1alpha1.ScheduleStatus, firstErr error) {
	var all spans
	windows := ptr.Deref(spec.Schedules, nil)
	for i := range windows {
		found, err := spansOf(&windows[i], now)
		if err != nil {
			firstErr = cmp.Or(firstErr, fmt.Errorf("schedule %q: %w", windows[i].Name, err))
		}
		all = append(all, found...)
	}
	if len(all) == 0 {
		return status, firstErr
	}
	return all.status(now), firstErr
}

// spans lists the periods in which schedules are active, in the order of the schedules in the spec.
type spans []span

// activeAt returns the schedule with the highest minReplicas that is active at t, or nil if none is active. On a tie,
// the first schedule wins.
func (all spans) activeAt(t time.Time) (best *gangwayv1alpha1.ScheduleWindow) {
	for _, s := range all {
		isOpen := !t.Before(s.from) && t.Before(s.to)
		if isOpen && (best == nil || s.window.MinReplicas > best.MinReplicas) {
			best = s.window
		}
	}
	return best
}

// nextChange returns when the active schedule next changes, in the time zone of the schedule that begins or ends then.
// It returns the zero time if there is no change within horizonDays.
func (all spans) nextChange(now time.Time) time.Time {
	var edges []time.Time
	for _, s := range all {
		edges = append(edges, s.from, s.to)
	}
	slices.SortStableFunc(edges, time.Time.Compare)
	current, horizon := all.activeAt(now), now.AddDate(0, 0, horizonDays)
	for _, t := range edges {
		if t.After(now) && t.Before(horizon) && all.activeAt(t) != current {
			return t
		}
	}
	return time.Time{}
}

func (all spans) status(now time.Time) gangwayv1alpha1.ScheduleStatus {
	status := gangwayv1alpha1.ScheduleStatus{Message: "no schedule is active"}
	if w := all.activeAt(now); w != nil {
		status.Window, status.MinReplicas, status.Message = w.Name, w.MinReplicas, describe(w)
	}
	change := all.nextChange(now)
	if change.IsZero() {
		status.Message += " at all times"
		return status
	}
	status.NextChange = change.Format(time.RFC3339)
	status.Message += fmt.Sprintf(" until %s %s", change.Format("Mon 2006-01-02 15:04"), change.Location())
	if next := all.activeAt(change); next != nil {
		status.Message += "; then " + describe(next)
	}
	return status
}

func describe(w *gangwayv1alpha1.ScheduleWindow) string {
	return fmt.Sprintf("schedule %q keeps at least %s", w.Name, words.Count(int(w.MinReplicas), "replica"))
}
