package scalingschedule

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

type windows = []gangwayv1alpha1.ScheduleWindow

func berlin(name, from, to string, replicas int32, days ...string) gangwayv1alpha1.ScheduleWindow {
	return gangwayv1alpha1.ScheduleWindow{Name: name, Days: days, From: from, To: to, TimeZone: "Europe/Berlin", MinReplicas: replicas}
}

func movedTo(zone string, w gangwayv1alpha1.ScheduleWindow) gangwayv1alpha1.ScheduleWindow {
	w.TimeZone = zone
	return w
}

// Each case lists the changes within three days. The clock of Berlin changes on 2026-03-29 and on 2026-10-25, which are Sundays.
func TestChanges(t *testing.T) {
	const friday, spring, autumn = "2026-01-02", "2026-03-28", "2026-10-24"
	for name, tc := range map[string]struct {
		start   string
		windows windows
		want    string
	}{
		"working days":    {friday, windows{berlin("a", "07:30", "19:00", 1, "Mon", "Fri")}, "Fri 07:30+01 a, Fri 19:00+01"},
		"across midnight": {friday, windows{berlin("a", "22:00", "06:00", 1, "Thu", "Sat")}, "Fri 06:00+01, Sat 22:00+01 a, Sun 06:00+01"},
		"until midnight":  {friday, windows{berlin("a", "22:00", "00:00", 1, "Fri")}, "Fri 22:00+01 a, Sat 00:00+01"},
		"whole days":      {friday, windows{berlin("a", "00:00", "24:00", 1, "Sat", "Sun")}, "Sat 00:00+01 a, Mon 00:00+01"},
		"equal times":     {friday, windows{berlin("a", "08:00", "08:00", 1, "Fri")}, "Fri 08:00+01 a, Sat 08:00+01"},
		"always":          {autumn, windows{berlin("a", "00:00", "24:00", 1)}, ""},
		"overlapping": {
			friday,
			windows{berlin("a", "08:00", "18:00", 2, "Fri"), berlin("b", "11:00", "13:00", 4, "Fri"), berlin("c", "12:00", "20:00", 2, "Fri")},
			"Fri 08:00+01 a, Fri 11:00+01 b, Fri 13:00+01 a, Fri 18:00+01 c, Fri 20:00+01",
		},
		"two zones": {
			friday,
			windows{berlin("a", "08:00", "18:00", 2, "Fri"), movedTo("America/New_York", berlin("b", "08:00", "20:00", 1, "Fri"))},
			"Fri 08:00+01 a, Fri 18:00+01 b, Fri 20:00-05",
		},
		"the day is the zone's":  {friday, windows{movedTo("Pacific/Auckland", berlin("a", "08:00", "09:00", 1, "Mon"))}, "Mon 08:00+13 a, Mon 09:00+13"},
		"the end of a leap year": {"2028-12-30", windows{berlin("a", "22:00", "06:00", 1, "Sun")}, "Sun 22:00+01 a, Mon 06:00+01"},
		"a short night":          {spring, windows{berlin("a", "22:00", "06:00", 1, "Sat")}, "Sat 22:00+01 a, Sun 06:00+02"},
		"a long night":           {autumn, windows{berlin("a", "22:00", "06:00", 1, "Sat")}, "Sat 22:00+02 a, Sun 06:00+01"},
		"a skipped window":       {spring, windows{berlin("a", "02:15", "02:45", 1, "Sun")}, ""},
		"a repeated window":      {autumn, windows{berlin("a", "02:15", "02:45", 1, "Sun")}, "Sun 02:15+02 a, Sun 02:45+02"},
		"adjoining in the skipped hour": {
			spring, windows{berlin("a", "01:00", "02:30", 1, "Sun"), berlin("b", "02:30", "03:15", 1, "Sun")}, "Sun 01:00+01 a, Sun 03:00+02 b, Sun 03:15+02",
		},
		"adjoining in the repeated hour": {
			autumn, windows{berlin("a", "01:00", "02:30", 1, "Sun"), berlin("b", "02:30", "03:00", 1, "Sun")}, "Sun 01:00+02 a, Sun 02:30+02 b, Sun 03:00+01",
		},
		"a skipped midnight": {"2026-03-07", windows{movedTo("America/Havana", berlin("a", "00:00", "24:00", 1, "Sun"))}, "Sun 01:00-04 a, Mon 00:00-04"},
	} {
		t.Run(name, func(t *testing.T) {
			start, err := time.Parse(time.DateOnly, tc.start)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, strings.Join(changes(t, tc.windows, start), ", ")); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// changes also checks that the status changes only at the time that it has announced.
func changes(t *testing.T, all windows, start time.Time) (found []string) {
	spec := &gangwayv1alpha1.ModelAutoscalerSpec{Schedules: &all}
	last, _ := At(spec, start)
	for now := start; now.Sub(start) < 3*day; now = now.Add(5 * time.Minute) {
		status, err := At(spec, now)
		announced, _ := time.Parse(time.RFC3339, last.NextChange)
		if err != nil || (status != last) != now.Equal(announced) {
			t.Fatalf("at %s, %+v follows %+v: %v", now, status, last, err)
		}
		if status != last {
			found = append(found, strings.TrimSpace(announced.Format("Mon 15:04-07 ")+status.Window))
		}
		last = status
	}
	return found
}

func TestMessages(t *testing.T) {
	now := time.Date(2026, 3, 22, 12, 0, 0, 0, time.UTC)
	for want, all := range map[string]windows{
		"": nil,
		`schedule "a" keeps at least 1 replica at all times`:                                                          {berlin("a", "00:00", "24:00", 1)},
		`schedule "a" keeps at least 4 replicas until Sun 2026-03-22 19:00 Europe/Berlin`:                             {berlin("a", "07:30", "19:00", 4)},
		`no schedule is active until Sun 2026-04-05 02:00 Europe/Berlin; then schedule "a" keeps at least 2 replicas`: {berlin("a", "02:00", "03:00", 2, "Sun")},
	} {
		if got, err := At(&gangwayv1alpha1.ModelAutoscalerSpec{Schedules: &all}, now); err != nil || got.Message != want {
			t.Errorf("got %q and %v, want %q", got.Message, err, want)
		}
	}
}

func TestUnknownZoneLeavesOtherWindows(t *testing.T) {
	all := windows{movedTo("Europe/Atlantis", berlin("a", "00:00", "24:00", 4)), berlin("b", "00:00", "24:00", 2)}
	got, err := At(&gangwayv1alpha1.ModelAutoscalerSpec{Schedules: &all}, time.Now())
	if got.Window != "b" || err == nil || err.Error() != `schedule "a": unknown time zone Europe/Atlantis` {
		t.Errorf("got %+v and %v", got, err)
	}
}
