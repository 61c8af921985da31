package page

import (
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/plan/explain"
)

// A status quotes the cause of a problem in each condition that it affects, and in an Event, because each of these is read alone.
// A page shows them side by side. There, a cause stands in the finding about its own object, and all other texts leave it out.

// minQuote is the length from which a cause in another text is a quote, and no chance.
const minQuote = 30

// causes are sentences that a page has, such as those under "Why".
type causes []string

func (c *causes) add(texts ...string) {
	for _, text := range texts {
		if len(text) >= minQuote {
			*c = append(*c, text)
		}
	}
}

// cutFrom puts an ellipsis in place of the causes that a text quotes beside words of its own.
func (c causes) cutFrom(text string) string {
	for _, cause := range c {
		if text != cause {
			text = strings.ReplaceAll(text, cause, "…")
		}
	}
	return text
}

// cover reports whether a text is one of the causes, or a part of one, or quotes one.
func (c causes) cover(text string) bool {
	return slices.ContainsFunc(c, func(cause string) bool {
		return strings.Contains(text, cause) || len(text) >= minQuote && strings.Contains(cause, text)
	})
}

// isSummarized reports whether the summary of an answer only shortens its findings. That of a model that is not Ready is
// the first of its problems, each of which has a finding.
func isSummarized(a explain.Answer) bool {
	isProblem := func(f explain.Finding) bool { return f.Subject == "ServingGroup" || f.Subject == "Pod" }
	return !a.Healthy && slices.ContainsFunc(a.Findings, isProblem)
}

// dropRepeats leaves each cause in one place of the view.
func (v *modelValues) dropRepeats(a explain.Answer) {
	var said causes
	for _, f := range v.Findings {
		said.add(f.Why...)
	}
	if isSummarized(a) || said.cover(v.Summary) {
		v.Summary = ""
	}
	if said.cover(v.Rollout) {
		v.Rollout = ""
	}
	if v.Download != nil && said.cover(v.Download.Message) {
		v.Download.Message = ""
	}
	for i := range v.Findings {
		f := &v.Findings[i]
		f.Why = slices.Clone(f.Why) // All tabs share the inspection.
		for j := range f.Why {
			f.Why[j] = said.cutFrom(f.Why[j])
		}
	}
	said.add(v.Summary)
	dropRepeatsOfEvents(v.Events, said)
}

func dropRepeatsOfEvents(events []event, said causes) {
	var ofEvents causes
	for i := range events {
		e := &events[i]
		if said.cover(e.Message) {
			e.Message = ""
		}
		ofEvents.add(e.Message)
	}
	for i := range events {
		events[i].Message = ofEvents.cutFrom(events[i].Message)
	}
}

// withEvent adds an Event to a list. Those that say the same of several objects, such as of each Pod of a gang, share an entry.
func withEvent(events []event, e event) []event {
	i := slices.IndexFunc(events, func(other event) bool { return other.Reason == e.Reason && other.Message == e.Message })
	if i < 0 {
		return append(events, e)
	}
	events[i].Count += e.Count
	if e.Object != events[i].Object && !slices.Contains(events[i].Others, e.Object) {
		events[i].Others = append(events[i].Others, e.Object)
	}
	return events
}
