package scaling

import (
	"testing"
	"time"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

const nights = `spec: {schedules: [
  {name: night, days: [Sat], from: "22:00", to: "06:00", timeZone: Europe/Berlin, minReplicas: 4},
  {name: batch, days: [Sun], from: "02:30", to: "04:00", timeZone: Europe/Berlin, minReplicas: 6}]}`

func (b *bed) jumpTo(text string) {
	b.Helper()
	now, err := time.Parse(time.RFC3339, text)
	b.must(err)
	b.time.SetTime(now)
}

func (b *bed) expectWindow(name, nextChange string) {
	b.Helper()
	if got := b.get("a").Status.Schedule; got == nil || got.Window != name || got.NextChange != nextChange {
		b.Fatalf("status.schedule is %+v, want %q until %s", got, name, nextChange)
	}
}

func TestReplicasFollowWindowsAcrossChangesOfTheClock(t *testing.T) {
	for season, at := range map[string]struct{ night, batch, batchEnds, nightEnds string }{
		"spring": {"2026-03-28T22:00:00+01:00", "2026-03-29T03:00:00+02:00", "2026-03-29T04:00:00+02:00", "2026-03-29T06:00:00+02:00"},
		"autumn": {"2026-10-24T22:00:00+02:00", "2026-10-25T02:30:00+02:00", "2026-10-25T04:00:00+01:00", "2026-10-25T06:00:00+01:00"},
	} {
		t.Run(season, func(t *testing.T) {
			b := newBed(t)
			b.autoscale("a", modelServing)
			b.patch(autoscaler("a"), nights)
			b.patch(modelServing, "status: {servingReplicas: 6}")
			// approach runs the last two minutes before a change. That is longer than the scaleDownDelay, so only a window can keep the
			// replicas.
			approach := func(change, window string, replicas int64) {
				b.jumpTo(change)
				b.time.Step(-2 * time.Minute)
				b.expect("a", 10, replicas, "Scaled")
				steady := b.get("a").ResourceVersion
				b.expect("a", 100, replicas, "Scaled")
				b.expectWindow(window, change)
				if b.get("a").ResourceVersion != steady {
					t.Errorf("the status is written before %s", change)
				}
			}
			approach(at.night, "", 1)
			b.expect("a", 10, 4, `Scaled: schedule "night" keeps at least 4 replicas until Sun`)
			b.expectEvents(`; schedule "night" keeps`)
			approach(at.batch, "night", 4)
			b.expect("a", 10, 6, `schedule "batch"`)
			approach(at.batchEnds, "batch", 6)
			b.expect("a", 60, 6, "ScaleDownDelayed")
			b.expect("a", 10, 4, `schedule "night"`)
			approach(at.nightEnds, "night", 4)
			b.expect("a", 60, 4, "ScaleDownDelayed")
			b.expect("a", 10, 2, "ScaleDownDelayed")
			b.expect("a", 80, 1, "Scaled")
		})
	}
}

func TestNewLeaderFollowsAWindowWithoutReports(t *testing.T) {
	b := newBed(t)
	b.autoscale("a", adapter("decode"))
	b.patch(autoscaler("a"), nights)
	b.patch(autoscaler("a"), "spec: {targetRequests: null}")
	b.load(0, 0, "proxy Pod x is not connected")
	b.jumpTo("2026-01-03T21:00:00+01:00")
	b.expect("a", 10, 1, "ReportsMissing")
	b.jumpTo("2026-01-04T01:00:00+01:00")
	b.elect()
	b.expect("a", 10, 4, "ReportsMissing")
	b.expectWindow("night", "2026-01-04T02:30:00+01:00")
}

func TestStoppedModelHasNoWindow(t *testing.T) {
	b := newBed(t)
	b.autoscale("a", modelServing)
	b.patch(autoscaler("a"), nights)
	b.jumpTo("2026-01-03T23:00:00+01:00")
	b.expect("a", 10, 4, "ReplicasLoading")
	b.patch(modelServing, "spec: {replicas: 0}")
	b.expect("a", 10, 0, gangwayv1alpha1.ReasonScaledToZero)
	if got := b.get("a").Status.Schedule; got != nil {
		t.Errorf("status.schedule is %+v", got)
	}
	b.patch(modelServing, "spec: {replicas: 1}")
	b.expect("a", 10, 4, "ReplicasLoading")
}

func TestEndOfAWindowTellsOfAPausedCanary(t *testing.T) {
	b := newBed(t)
	b.autoscale("a", modelServing)
	b.patch(autoscaler("a"), nights)
	b.patch(autoscaler("a"), "spec: {targetRequests: 1}")
	b.patch(modelServing, "spec: {replicas: 4, rolloutStrategy: {paused: true}}")
	b.patch(modelServing, "status: {servingReplicas: 4, currentRevision: qwen-old, updateRevision: qwen-new}")
	b.jumpTo("2026-01-04T05:58:00+01:00")
	b.expect("a", 110, 4, "Scaled")
	b.expect("a", 160, 1, "can handle 1 request, at 1 per replica")
	const warning = "a removed canary is not recreated: to keep one, raise minReplicas, or use a partition"
	b.expectEvents(warning, warning)
}
