package scalingschedule

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"
	_ "time/tzdata" // Embed the time zone data, which the image and some machines that run kubectl gangway lack.

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

const day = 24 * time.Hour

// span is one occurrence of a schedule. It includes from and excludes to.
type span struct {
	window   *gangwayv1alpha1.ScheduleWindow
	from, to time.Time
}

// spansOf returns the occurrences of a schedule from yesterday until just after horizonDays from now.
func spansOf(w *gangwayv1alpha1.ScheduleWindow, now time.Time) (all spans, _ error) {
	zone, zoneErr := loadZone(w.TimeZone)
	from, fromErr := sinceMidnight(w.From)
	to, toErr := sinceMidnight(w.To)
	if err := cmp.Or(zoneErr, fromErr, toErr); err != nil {
		return nil, err
	}
	if to <= from {
		to += day
	}
	year, month, today := now.In(zone).Date()
	for i := -1; i <= horizonDays+1; i++ {
		midnight := time.Date(year, month, today+i, 0, 0, 0, 0, time.UTC)
		if len(w.Days) == 0 || slices.Contains(w.Days, midnight.Format("Mon")) {
			all = append(all, span{w, whenClockReaches(midnight.Add(from), zone), whenClockReaches(midnight.Add(to), zone)})
		}
	}
	return all, nil
}

func sinceMidnight(text string) (time.Duration, error) {
	var hours, minutes int
	if _, err := fmt.Sscanf(text, "%d:%d", &hours, &minutes); err != nil {
		return 0, fmt.Errorf("%q is not a time in the form HH:MM", text)
	}
	return time.Duration(60*hours+minutes) * time.Minute, nil
}

// whenClockReaches returns the first moment at which the wall clock in zone shows the given reading or a later one. The
// reading is expressed as a time in UTC.
//
// Daylight saving time makes this differ from time.Date. In Berlin, for example, the result for 02:30 is 03:00 on the
// day that skips 02:30, and the first 02:30 on the day that repeats it. time.Date does not guarantee either result, and
// could return a later moment for 02:30 than for 03:15.
func whenClockReaches(reading time.Time, zone *time.Location) time.Time {
	offsetAt := func(t time.Time) time.Duration {
		_, seconds := t.In(zone).Zone()
		return time.Duration(seconds) * time.Second
	}
	before, after := offsetAt(reading.Add(-day)), offsetAt(reading.Add(day))
	for _, offset := range []time.Duration{before, after} {
		if t := reading.Add(-offset); offsetAt(t) == offset {
			return t.In(zone)
		}
	}
	jump, _ := reading.Add(-before).In(zone).ZoneBounds()
	return jump
}

// zones caches each *time.Location by name, because an autoscaler needs its time zones every second.
var zones sync.Map

func loadZone(name string) (*time.Location, error) {
	if zone, isLoaded := zones.Load(name); isLoaded {
		return zone.(*time.Location), nil
	}
	zone, err := time.LoadLocation(name)
	if err == nil {
		zones.Store(name, zone)
	}
	return zone, err
}
