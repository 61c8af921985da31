package scaletozero

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/gateway/internal/swapping"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestAScheduleCountsLikeARequest(t *testing.T) {
	const yes, no = metav1.ConditionTrue, metav1.ConditionFalse
	now, idle := time.Now(), []ProxyReport{{State: demand.Idle, Replica: "leader", Use: string(demand.Spare)}}
	for name, tc := range map[string]struct {
		reports      []ProxyReport
		holds, slept metav1.ConditionStatus
		since        time.Duration
		want         string
	}{
		"it wakes the model":            {idle, yes, yes, 0, reasonSchedule},
		"it needs no report":            {nil, yes, yes, 0, reasonSchedule},
		"it outlasts idleSeconds":       {idle, yes, no, time.Hour, reasonSchedule},
		"idleSeconds begins at its end": {idle, no, no, 59 * time.Second, reasonSchedule},
		"then the model sleeps":         {idle, no, no, time.Minute, reasonIdle},
		"its end wakes no model":        {idle, no, yes, 0, reasonIdle},
	} {
		stored := []metav1.Condition{
			{Type: ConditionSchedule, Status: tc.holds, LastTransitionTime: metav1.NewTime(now.Add(-tc.since))},
			{Type: names.ConditionIdle, Status: tc.slept},
		}
		if c := DecideIdle(tc.reports, stored, time.Minute, now); c.Reason != tc.want || (c.Status == yes) != (tc.want == reasonIdle) {
			t.Errorf("%s: got %+v, want %s", name, c, tc.want)
		}
	}
}

func TestYieldAndIdleSecondsBeginWhenAScheduleEnds(t *testing.T) {
	end, settings := time.Now(), demand.Settings{Yield: time.Minute, Idle: time.Hour}
	unused := swapping.Demand{Use: demand.Spare, Since: end.Add(-24 * time.Hour), IsPastIdleSeconds: true}
	for w, want := range map[schedule]swapping.Demand{
		{}:               unused,
		{isActive: true}: {Use: demand.Spare, HasActiveSchedule: true, IsKeptBySchedule: true},

		{ended: end, now: end.Add(time.Second)}: {Use: demand.Spare, Since: end, IsKeptBySchedule: true},
		{ended: end, now: end.Add(time.Minute)}: {Use: demand.Spare, Since: end},
		{ended: end, now: end.Add(time.Hour)}:   {Use: demand.Spare, Since: end, IsPastIdleSeconds: true},
	} {
		if got := w.addTo(unused, settings); got != want {
			t.Errorf("%+v: got %+v, want %+v", w, got, want)
		}
	}
}
