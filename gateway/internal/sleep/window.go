package sleep

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/gateway/internal/sharing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

// window is what ConditionWindow says at some time. A window counts like one long request: it wakes its model, and idleSeconds
// and yieldSeconds begin at its end. The data planes know nothing of it.
type window struct {
	description string
	holds       bool
	ended, now  time.Time
}

func readWindow(stored []metav1.Condition, now time.Time) window {
	switch c := meta.FindStatusCondition(stored, ConditionWindow); {
	case c == nil:
		return window{}
	case c.Status == metav1.ConditionTrue:
		return window{description: c.Message, holds: true}
	default:
		return window{description: c.Message, ended: c.LastTransitionTime.Time, now: now}
	}
}

// left returns what remains of a delay that has begun at the end of the window, or 0.
func (w window) left(delay time.Duration) time.Duration {
	if w.ended.IsZero() {
		return 0
	}
	return max(0, w.ended.Add(delay).Sub(w.now))
}

// heldWithin reports whether the window holds, or has ended less than a delay ago.
func (w window) heldWithin(delay time.Duration) bool { return w.holds || w.left(delay) > 0 }

// awakeCondition returns names.ConditionIdle for a model that is awake because of the window.
func (w window) awakeCondition(idle time.Duration) metav1.Condition {
	c := metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionFalse, Reason: reasonWindow, Message: w.description + " keeps it running"}
	if !w.holds {
		c.Message = fmt.Sprintf("%s has ended, and the model scales to zero after %s without a request", w.description, idle)
	}
	return c
}

// addTo adds the window to what the data planes report of a model with yieldSeconds.
func (w window) addTo(r sharing.Reports, s demand.Settings) sharing.Reports {
	r.IsInWindow, r.IsKeptByWindow = w.holds, w.heldWithin(s.Yield)
	r.IsIdle = r.IsIdle && !w.heldWithin(s.Idle)
	switch {
	case r.Use.AsksForTurn():
	case w.holds:
		r.Since = time.Time{} // The end of yesterday's last request must not become the model's place in the line.
	case !r.Since.IsZero() && w.ended.After(r.Since):
		r.Since = w.ended
	}
	return r
}
