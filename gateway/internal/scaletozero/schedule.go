package scaletozero

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/gateway/internal/swapping"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

// schedule is the state of a model's ConditionSchedule at a given time. An active schedule counts as one long request:
// it scales its model up from zero, and idleSeconds and yieldSeconds begin when it ends. The proxy Pods do not know
// about schedules.
type schedule struct {
	description string
	isActive    bool
	ended, now  time.Time
}

func readSchedule(stored []metav1.Condition, now time.Time) schedule {
	switch c := meta.FindStatusCondition(stored, ConditionSchedule); {
	case c == nil:
		return schedule{}
	case c.Status == metav1.ConditionTrue:
		return schedule{description: c.Message, isActive: true}
	default:
		return schedule{description: c.Message, ended: c.LastTransitionTime.Time, now: now}
	}
}

// remaining returns what is left of a delay that began when the schedule ended, or 0.
func (s schedule) remaining(delay time.Duration) time.Duration {
	if s.ended.IsZero() {
		return 0
	}
	return max(0, s.ended.Add(delay).Sub(s.now))
}

// wasActiveWithin reports whether the schedule is active, or ended less than a delay ago.
func (s schedule) wasActiveWithin(delay time.Duration) bool {
	return s.isActive || s.remaining(delay) > 0
}

// runningCondition returns names.ConditionIdle for a model that is running because of the schedule.
func (s schedule) runningCondition(idle time.Duration) metav1.Condition {
	c := metav1.Condition{Type: names.ConditionIdle, Status: metav1.ConditionFalse, Reason: reasonSchedule, Message: s.description + " keeps it running"}
	if !s.isActive {
		c.Message = fmt.Sprintf("%s has ended, and the model scales to zero after %s without a request", s.description, idle)
	}
	return c
}

// addTo adds the schedule to the demand that the proxy Pods report for a model with yieldSeconds.
func (s schedule) addTo(d swapping.Demand, settings demand.Settings) swapping.Demand {
	d.HasActiveSchedule, d.IsKeptBySchedule = s.isActive, s.wasActiveWithin(settings.Yield)
	d.IsPastIdleSeconds = d.IsPastIdleSeconds && !s.wasActiveWithin(settings.Idle)
	switch {
	case d.Use.NeedsServer():
	case s.isActive:
		d.Since = time.Time{} // The end of an old request, such as yesterday's last one, must not determine the model's position in the queue.
	case !d.Since.IsZero() && s.ended.After(d.Since):
		d.Since = s.ended
	}
	return d
}
