package hosts

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
)

// teamName is the name of a model within a namespace. Weights and fallbacks never leave their namespace.
type teamName struct {
	namespace, name string
}

func (e entry) teamName() teamName { return teamName{e.source.Namespace, e.exactName()} }

// exactName returns the only model that a rule matches, or "".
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

// heaviestFirst lets the rules that share an alias swap their positions, because Envoy and data planes before 0.6.0 take the
// first rule that matches. All other rules get the same requests as before.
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

// interchangeable divides the positions of one alias into groups that can swap. If a rule between them competes for the alias,
// only rules with the same path can.
func interchangeable(entries []entry, positions []int) map[ir.Value][]int {
	first, last := positions[0], positions[len(positions)-1]
	alias := entries[first].exactName()
	hasRival := slices.ContainsFunc(entries[first:last], func(e entry) bool {
		return cmp.Or(e.exactName(), alias) == alias && !e.sharesAliasWith(entries[first])
	})
	if !hasRival {
		return map[ir.Value][]int{routes.AllPaths: positions}
	}
	groups := map[ir.Value][]int{}
	for _, i := range positions {
		groups[entries[i].Match.Path] = append(groups[entries[i].Match.Path], i)
	}
	return groups
}

// weight is lowest for a rule that answers with an error, as when the Service of a deleted model goes before its route. In the
// first position, such a rule would fail the whole alias in older data planes.
func (e entry) weight() int32 {
	if !e.forwards() {
		return -1
	}
	return e.source.Choice.Weight
}
