package hosts

import (
	"cmp"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
)

// compareEntries sorts as on a host without models. Entries without a rule come first.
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

// byPrecedence returns the rules among the entries of a host, which compareEntries has sorted. The first that matches applies.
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

// pathKinds are in the order of their precedence. The specification has none for regular expressions; after the prefix / they
// would never apply.
var pathKinds = []ir.MatchKind{ir.Exact, ir.Regex, ir.Prefix}

// comparePrecedence sorts by the precedence of the specification.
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

// compareSources has the oldest route first, then the order of NAMESPACE/NAME.
func compareSources(a, b *routes.Route) int {
	a, b = cmp.Or(a, noSource), cmp.Or(b, noSource)
	return cmp.Or(a.Created.Compare(b.Created), strings.Compare(a.Path, b.Path))
}

// pathRank is the length of the path, by which a rule ranks. Beside models, the default of the host ranks as it does without
// paths: otherwise it would take the requests for those that have a shorter path.
func (e entry) pathRank(hasModels bool) int {
	if e.IsHostDefault && hasModels {
		return len(routes.AllPaths.Value)
	}
	return len(e.Match.Path.Value)
}

// listedLength orders rules of the same rank: the longer paths of a default come first, and the 404 for other paths last.
func (e entry) listedLength() int {
	if e.IsUnlisted {
		return 0
	}
	return len(e.Match.Path.Value)
}
