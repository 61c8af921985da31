package hosts

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
)

// compareEntries orders entries by the precedence that applies on a host without models. Entries without a rule come
// first.
func compareEntries(a, b entry) int {
	switch {
	case a.Rule != nil && b.Rule != nil:
		return comparePrecedence(a, b, false)
	case a.Rule != nil:
		return 1
	case b.Rule != nil:
		return -1
	default:
		return compareSources(a.source, b.source)
	}
}

// byPrecedence returns a host's rules in order of precedence: the first rule that matches a request applies. entries
// must already be sorted with compareEntries.
func byPrecedence(entries []entry) []entry {
	for len(entries) > 0 && entries[0].Rule == nil {
		entries = entries[1:]
	}
	hasDefault := slices.ContainsFunc(entries, func(e entry) bool { return e.IsHostDefault })
	if hasDefault && slices.ContainsFunc(entries, func(e entry) bool { return routes.ModelOf(e.Route) != "" }) {
		entries = slices.Clone(entries)
		slices.SortFunc(entries, func(a, b entry) int { return comparePrecedence(a, b, true) })
	}
	return entries
}

// pathKinds lists the kinds of path match in order of precedence. The specification does not define a precedence for
// regular expressions. They come before prefixes, because they would never apply after the prefix /.
var pathKinds = []ir.MatchKind{ir.Exact, ir.Regex, ir.Prefix}

// comparePrecedence orders two rules by the precedence that the Gateway API specifies. hasModels is true if the host
// has rules for named models, which lowers the rank of the host's default model; see pathRank.
func comparePrecedence(a, b entry, hasModels bool) int {
	byMatch := cmp.Or(
		cmp.Compare(b.ServiceLength, a.ServiceLength),
		cmp.Compare(slices.Index(pathKinds, a.Match.Path.Kind), slices.Index(pathKinds, b.Match.Path.Kind)),
		cmp.Compare(b.pathRank(hasModels), a.pathRank(hasModels)),
		cmp.Compare(min(1, len(b.Match.Method)), min(1, len(a.Match.Method))),
		cmp.Compare(len(b.Match.Headers), len(a.Match.Headers)),
		cmp.Compare(len(b.Match.Query), len(a.Match.Query)),
		cmp.Compare(b.listedLength(), a.listedLength()),
	)
	if byMatch != 0 {
		return byMatch
	}
	return cmp.Or(compareSources(a.source, b.source), cmp.Compare(a.Index, b.Index))
}

var noSource = &routes.Route{}

// compareSources orders routes by age, oldest first, and then by NAMESPACE/NAME.
func compareSources(a, b *routes.Route) int {
	a, b = cmp.Or(a, noSource), cmp.Or(b, noSource)
	return cmp.Or(a.Created.Compare(b.Created), strings.Compare(a.Path, b.Path))
}

// pathRank returns the path length by which a rule is ranked. On a host that also has named models, the host's default
// model ranks as if it had no paths. Otherwise, it would take the requests for named models whose paths are shorter
// than its own.
func (e entry) pathRank(hasModels bool) int {
	if e.IsHostDefault && hasModels {
		return len(routes.AllPaths.Value)
	}
	return len(e.Match.Path.Value)
}

// listedLength breaks ties between rules of the same rank. A default model's longer paths come first, and the rule that
// returns 404 for unlisted paths comes last.
func (e entry) listedLength() int {
	if e.IsUnlisted {
		return 0
	}
	return len(e.Match.Path.Value)
}
