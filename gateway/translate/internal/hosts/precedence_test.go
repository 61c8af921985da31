package hosts

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
)

func TestSortRoutes(t *testing.T) {
	at := func(kind ir.MatchKind, path string) entry {
		return entry{
			Rule:   &routes.Rule{Route: &ir.Route{Match: ir.Match{Path: ir.Value{Kind: kind, Value: path}}}},
			source: &routes.Route{Path: "b/b", Created: time.Unix(2, 0)},
		}
	}
	with := func(change func(*entry)) entry {
		r := at(ir.Prefix, "/a")
		change(&r)
		return r
	}
	named := make([]ir.NamedValue, 2)
	for _, c := range []struct {
		rule          string
		first, second entry
	}{
		{"an exact path precedes a longer prefix", at(ir.Exact, "/a"), at(ir.Prefix, "/a/b")},
		{"an exact path precedes a regular expression", at(ir.Exact, "/a"), at(ir.Regex, "/a.*")},
		{"a regular expression precedes a prefix", at(ir.Regex, "/.*"), at(ir.Prefix, "/a/b")},
		{"the longer prefix precedes a method", at(ir.Prefix, "/ab"), with(func(r *entry) { r.Match.Method = "GET" })},
		{
			"a method precedes headers",
			with(func(r *entry) { r.Match.Method = "GET" }), with(func(r *entry) { r.Match.Headers = named }),
		},
		{
			"the length of the method has no meaning",
			with(func(r *entry) { r.Match.Method = "GET"; r.Match.Headers = named }), with(func(r *entry) { r.Match.Method = "DELETE" }),
		},
		{
			"more headers precede query parameters",
			with(func(r *entry) { r.Match.Headers = named }), with(func(r *entry) { r.Match.Headers = named[:1]; r.Match.Query = named }),
		},
		{
			"more query parameters precede an older HTTPRoute",
			with(func(r *entry) { r.Match.Query = named }), with(func(r *entry) { r.Match.Query = named[:1]; r.source.Created = time.Unix(1, 0) }),
		},
		{
			"the older HTTPRoute precedes the alphabetical order",
			with(func(r *entry) { r.source.Created = time.Unix(1, 0) }), with(func(r *entry) { r.source.Path = "a/a" }),
		},
		{
			"the order of NAMESPACE/NAME precedes the order of the rules",
			with(func(r *entry) { r.source.Path = "a-b/a"; r.Index = 1 }), with(func(r *entry) { r.source.Path = "a/a" }),
		},
		{
			"the longer gRPC service precedes an exact path",
			with(func(r *entry) { r.ServiceLength = 4 }), with(func(r *entry) { r.Match.Path.Kind = ir.Exact; r.ServiceLength = 3 }),
		},
		{"the first rule precedes others", at(ir.Prefix, "/a"), with(func(r *entry) { r.Index = 1 })},
	} {
		t.Run(c.rule, func(t *testing.T) {
			want := []entry{c.first, c.second}
			for _, got := range [][]entry{{c.first, c.second}, {c.second, c.first}} {
				slices.SortFunc(got, compareEntries)
				if diff := cmp.Diff(want, got, cmp.AllowUnexported(entry{})); diff != "" {
					t.Errorf("order (-want +got):\n%s", diff)
				}
			}
		})
	}
}

func TestOrderDoesNotDependOnTheInput(t *testing.T) {
	var sorted []entry
	for i := range 200 {
		sorted = append(sorted, entry{
			Rule:   &routes.Rule{Route: &ir.Route{Match: ir.Match{Path: ir.Value{Kind: ir.Prefix, Value: "/abc"[:1+i%3]}}}, Index: i},
			source: &routes.Route{Path: "demo/route", Created: time.Unix(int64(i%5), 0)},
		})
	}
	slices.SortFunc(sorted, compareEntries)
	shuffled := append([]entry{}, sorted...)
	rand.Shuffle(len(shuffled), func(i, j int) { shuffled[i], shuffled[j] = shuffled[j], shuffled[i] })
	slices.SortFunc(shuffled, compareEntries)
	if diff := cmp.Diff(sorted, shuffled, cmp.AllowUnexported(entry{})); diff != "" {
		t.Errorf("order (-want +got):\n%s", diff)
	}
}
