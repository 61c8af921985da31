package explain

import (
	"fmt"
	"slices"

	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/action"
)

var verbs = map[action.Verb]string{
	action.Create: "creates", action.Update: "updates", action.Delete: "deletes", action.ForceDelete: "force deletes",
}

// describeSequence describes the writes that the current plan requests in the named sequence.
func describeSequence(sequences []action.Sequence, name string) []Step {
	var all []action.Action
	for _, sequence := range sequences {
		if sequence.Name != name {
			continue
		}
		for _, stage := range sequence.Stages {
			all = append(all, stage...)
		}
	}
	return describe(all)
}

// describe returns one Step for each set of writes that have the same verb and reason.
func describe(writes []action.Action) []Step {
	type group struct {
		verb   action.Verb
		reason string
	}
	var order []group
	kinds := map[group][]string{}
	for _, a := range writes {
		key := group{a.Verb, a.Reason}
		if kinds[key] == nil {
			order = append(order, key)
		}
		kinds[key] = append(kinds[key], action.KindOf(a.Object))
	}
	out := make([]Step, 0, len(order))
	for _, key := range order {
		out = append(out, Step{Action: fmt.Sprintf("%s %s, because %s", verbs[key.verb], countKinds(kinds[key]), writeReasons[key.reason])})
	}
	return out
}

// countKinds counts how often each kind occurs, and returns a phrase such as "1 PodGroup and 2 Pods".
func countKinds(kinds []string) string {
	var parts, seen []string
	for _, kind := range kinds {
		if slices.Contains(seen, kind) {
			continue
		}
		seen = append(seen, kind)
		n := 0
		for _, other := range kinds {
			if other == kind {
				n++
			}
		}
		parts = append(parts, words.Count(n, kind))
	}
	return list(parts)
}
