package hosts

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
)

// teamName is a model name qualified by its namespace. Traffic weights and fallbacks never cross namespaces.
type teamName struct {
	namespace, name string
}

func (e entry) teamName() teamName { return teamName{e.source.Namespace, e.exactName()} }

// exactName returns the model name that a rule matches exactly, or "" if it has no such match.
func (e entry) exactName() string {
	for _, h := range e.Match.Headers {
		if h.Name == routes.ModelHeader && h.Kind == ir.Exact {
			return h.Value.Value
		}
	}
	return ""
}

func (e entry) sharesAliasWith(other entry) bool {
	return e.SharesAlias && other.SharesAlias && e.teamName() == other.teamName()
}

func (e entry) forwards() bool { return len(e.Backends) > 0 && e.served.Closed == "" }

// heaviestFirst reorders the rules that share an alias so that the highest traffic weight comes first, because Envoy
// uses the first matching rule. All other rules get the same requests as before.
func heaviestFirst(entries []entry) []entry {
	positions := map[teamName][]int{}
	for i, e := range entries {
		if e.SharesAlias {
			positions[e.teamName()] = append(positions[e.teamName()], i)
		}
	}
	if len(positions) == 0 {
		return entries
	}
	sorted := slices.Clone(entries)
	for _, ofAlias := range positions {
		for _, group := range interchangeable(entries, ofAlias) {
			byWeight := slices.Clone(group)
			slices.SortStableFunc(byWeight, func(a, b int) int { return cmp.Compare(entries[b].weight(), entries[a].weight()) })
			for i, position := range group {
				sorted[position] = entries[byWeight[i]]
			}
		}
	}
	return sorted
}

// interchangeable divides the positions of one alias's rules into groups whose rules can be reordered among themselves.
// If another rule between them competes for the alias, only rules with the same path can be reordered.
func interchangeable(entries []entry, positions []int) map[ir.Value][]int {
	first, last := positions[0], positions[len(positions)-1]
	alias := entries[first].exactName()
	hasCompetitor := slices.ContainsFunc(entries[first:last], func(e entry) bool {
		return cmp.Or(e.exactName(), alias) == alias && !e.sharesAliasWith(entries[first])
	})
	if !hasCompetitor {
		return map[ir.Value][]int{routes.AllPaths: positions}
	}
	groups := map[ir.Value][]int{}
	for _, i := range positions {
		groups[entries[i].Match.Path] = append(groups[entries[i].Match.Path], i)
	}
	return groups
}

// weight returns the rule's traffic weight. It returns -1 if the rule responds with an error, as when a deleted model's
// Service is removed before its route. That sorts the rule last, because as the first of an alias's rules it would make
// the whole alias fail on Envoy.
func (e entry) weight() int32 {
	if !e.forwards() {
		return -1
	}
	return e.source.Choice.Weight
}
