package page

import (
	"regexp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/plan/explain"
)

// A model's status quotes the cause of a problem in every affected condition and in an Event, because each of them may
// be read alone. The model's page shows them side by side, so this file removes the repetition: a cause appears in the
// finding about the object that it concerns, and is left out of all other texts.

// withoutQuotes finds the places where text quotes one of the given sentences, and replaces each quotation with an
// ellipsis. It recognizes a quotation by the colon or semicolon that Gangway uses to join it to the surrounding
// message.
func withoutQuotes(text string, sentences []string) string {
	for _, sentence := range sentences {
		if sentence == "" || sentence == text || !strings.Contains(text, sentence) {
			continue
		}
		quote := regexp.MustCompile(`(^|[:;] )` + regexp.QuoteMeta(strings.ToValidUTF8(sentence, "")) + `($|[:;,.] | \(|\.$)`)
		text = quote.ReplaceAllString(text, "${1}…${2}")
	}
	return text
}

// unlessShown returns the text argument, or "" if that text repeats one of the sentences that the page already shows.
// The text repeats a sentence if it quotes the sentence or is part of it.
func unlessShown(text string, shown []string) string {
	hasText := func(sentence string) bool { return strings.Contains(sentence, text) }
	if slices.ContainsFunc(shown, hasText) || withoutQuotes(text, shown) != text {
		return ""
	}
	return text
}

// isSummarized reports whether the diagnosis summary merely abbreviates the findings, and so can be omitted. The
// summary of a model that is not Ready names the first problem, and each problem also has its own finding.
func isSummarized(a explain.Answer) bool {
	isProblem := func(f explain.Finding) bool { return f.Subject == "ServingGroup" || f.Subject == "Pod" }
	return !a.Healthy && slices.ContainsFunc(a.Findings, isProblem)
}

// dropRepeats removes repeated text from the model's page, so that each cause of a problem appears only once.
func (v *modelValues) dropRepeats(a explain.Answer) {
	var shown, shownByEvents []string
	for _, f := range v.Findings {
		shown = append(shown, f.Why...)
	}
	if isSummarized(a) {
		v.Summary = ""
	}
	v.Summary, v.Rollout = unlessShown(v.Summary, shown), unlessShown(v.Rollout, shown)
	if v.Download != nil {
		v.Download.Message = unlessShown(v.Download.Message, shown)
	}
	for _, f := range v.Findings {
		for i, why := range f.Why {
			f.Why[i] = withoutQuotes(why, shown)
		}
	}
	shown = append(shown, v.Summary)
	for _, e := range v.Events {
		shownByEvents = append(shownByEvents, unlessShown(e.Message, shown))
	}
	for i, message := range shownByEvents {
		v.Events[i].Message = withoutQuotes(message, shownByEvents)
	}
}

// withEvent adds an Event to a list. Events with the same reason and message share one entry even if they concern
// different objects, such as each Pod of a gang.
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
