package simulation

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"
)

// storyLines is how many of the latest states and events a failure report shows.
const storyLines = 16

// story is the log of a model's states and events. A failure report quotes it to show what happened before an invariant
// was violated.
type story struct {
	states, events []string
	// failures contains a report for the first violation of each invariant in brokenPromises.
	failures, brokenPromises []string
}

func storyLine(now time.Duration, text string) string {
	return fmt.Sprintf("%6.1fs  %s\n", now.Seconds(), text)
}

func (s *story) note(now time.Duration, format string, args ...any) {
	s.events = append(s.events, storyLine(now, fmt.Sprintf(format, args...)))
}

func (s *story) noteState(now time.Duration, engines []*engine, requests []*request) {
	var places []string
	for _, e := range engines {
		name, held := e.name, tally{}
		if e.isFrozen(now) {
			name += " (frozen)"
		}
		for _, j := range e.jobs {
			held.add(j.request, len(j.sequences))
		}
		places = append(places, fmt.Sprint(name, ": ", held))
	}
	waiting := tally{}
	for _, r := range requests {
		waiting.add(r, r.undelivered())
	}
	places = append(places, fmt.Sprint("waiting: ", waiting))
	s.states = append(s.states, storyLine(now, strings.Join(places, " | ")))
}

func (s *story) fail(now time.Duration, promise string, err error) {
	if slices.Contains(s.brokenPromises, promise) {
		return
	}
	last := func(lines []string) string { return strings.Join(lines[max(0, len(lines)-storyLines):], "") }
	s.brokenPromises = append(s.brokenPromises, promise)
	s.failures = append(s.failures, fmt.Sprintf("%q is broken at %v: %v\nSequences, by client@plane:\n%sThe last events:\n%s",
		promise, now, err, last(s.states), last(s.events)))
}

// tally counts sequences by client and proxy Pod.
type tally map[string]int

func (t tally) add(r *request, sequences int) {
	if r != nil && sequences > 0 {
		t[fmt.Sprint(r.Name, "@", r.plane)] += sequences
	}
}

func (t tally) String() string {
	if len(t) == 0 {
		return "none"
	}
	var counts []string
	for _, name := range slices.Sorted(maps.Keys(t)) {
		counts = append(counts, fmt.Sprint(t[name], " ", name))
	}
	return strings.Join(counts, ", ")
}

func (s *scenario) String() string { return fieldsOf(*s) }
func (m *model) String() string    { return "\n  " + fieldsOf(*m) }
func (c *client) String() string   { return "\n    " + fieldsOf(*c) }

// fieldsOf formats the names and values of a struct's non-zero fields.
func fieldsOf(value any) string {
	var fields []string
	for field, v := range reflect.ValueOf(value).Fields() {
		if !v.IsZero() {
			fields = append(fields, fmt.Sprintf("%s: %+v", field.Name, v))
		}
	}
	return strings.Join(fields, ", ")
}
