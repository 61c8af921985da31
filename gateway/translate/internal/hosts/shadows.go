package hosts

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/routes"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/inference"
)

// The manager divides a host among gatewayRefs, but not among the HTTPRoutes that users write. Those have the precedence of
// the specification, and the status of a model's route says when one gets its requests. shadowed_users.go has the reverse.

// reasonOtherRoute is a reason of the condition Shadowed.
const reasonOtherRoute = "OtherRoute"

func (e entry) shadowed(reason, message string) finding {
	return e.finding(report.True(conditions.Shadowed, report.New(reason, message), e.source.Generation))
}

// findShadowedModels returns a finding for each model that loses requests to a user's route. The entries are those of a host by
// their precedence, and the first own of them are not inherited.
func findShadowedModels(entries []entry, own int, known *comparisons) (findings []finding) {
	var users []entry
	found := sets.New[objectindex.Ref]()
	// reached has the paths on which a shared alias gets its requests. The later sharers get their part of these.
	reached := map[teamName][]ir.Value{}
	for i, e := range entries {
		overlaps := func(path ir.Value) bool { return known.shareOperation(path, e.Match.Path) }
		switch {
		case e.source == nil:
		case !e.source.IsOfModel:
			users = append(users, e)
		case e.IsUnlisted || e.SharesAlias && slices.ContainsFunc(reached[e.teamName()], overlaps):
		default:
			at := slices.IndexFunc(users, func(user entry) bool { return user.shadows(e, i >= own, known) })
			if at < 0 && e.SharesAlias {
				reached[e.teamName()] = append(reached[e.teamName()], e.Match.Path)
			}
			if at >= 0 && !found.Has(e.source.Ref) {
				found.Insert(e.source.Ref)
				findings = append(findings, e.shadowed(reasonOtherRoute, describeShadow(users[at], e)))
			}
		}
	}
	return findings
}

// shadows reports whether e, which has precedence, gets requests that would run a model. A team can still set some of its
// own requests aside, by a header, a query or a narrower host, and can put its own route in front of its model.
func (e entry) shadows(model entry, onNarrowerHost bool, known *comparisons) bool {
	hasOtherHeader := slices.ContainsFunc(e.Match.Headers, func(h ir.NamedValue) bool { return h.Name != routes.ModelHeader })
	conditional := onNarrowerHost || len(e.Match.Query) > 0 || hasOtherHeader
	setAside := conditional && e.source.Namespace == model.source.Namespace
	return !setAside && e.competesWith(model, known) && !e.reaches(model)
}

// competesWith reports whether a request that runs a model can match both rules, of which only one then gets it.
func (e entry) competesWith(model entry, known *comparisons) bool {
	for _, h := range e.Match.Headers {
		if h.Name == routes.ModelHeader && !known.matches(h.Value, routes.ModelOf(model.Route)) {
			return false
		}
	}
	return e.canPost() && !e.sharesAliasWith(model) && known.shareOperation(e.Match.Path, model.Match.Path)
}

func (e entry) canPost() bool { return e.Match.Method == "" || e.Match.Method == http.MethodPost }

// reaches reports whether e has a model, or the Service of its route, as a backend.
func (e entry) reaches(model entry) bool {
	return slices.ContainsFunc(e.Backends, func(b ir.WeightedBackend) bool {
		return b.Weight > 0 && b.Backend != "" && e.source.Backend(b.Backend).ID.NamespacedName == model.source.NamespacedName
	})
}

// comparisons keeps what is costly to find out, since each route of a user is compared with each of a model.
type comparisons struct {
	patterns map[string]*regexp.Regexp
	shared   map[[2]ir.Value]bool
}

func newComparisons() *comparisons {
	return &comparisons{patterns: map[string]*regexp.Regexp{}, shared: map[[2]ir.Value]bool{}}
}

// shareOperation reports whether a path that runs a model matches both. The second is a prefix.
func (c *comparisons) shareOperation(user, model ir.Value) bool {
	pair := [2]ir.Value{user, model}
	if shared, known := c.shared[pair]; known {
		return shared
	}
	runsModel := func(path string) bool {
		if !c.matches(user, path) || !c.matches(model, path) {
			return false
		}
		o := inference.Of(http.MethodPost, path)
		return o.Known() && o.Work != inference.NoWork
	}
	c.shared[pair] = runsModel(user.Value) || runsModel(model.Value) || slices.ContainsFunc(operations, func(o inference.Operation) bool {
		return runsModel("/v1/"+o.Name) || runsModel(strings.TrimSuffix(model.Value, "/")+"/"+o.Name)
	})
	return c.shared[pair]
}

var operations = inference.Operations()

func (c *comparisons) matches(v ir.Value, text string) bool {
	switch v.Kind {
	case ir.Prefix:
		return strings.HasPrefix(text+"/", strings.TrimSuffix(v.Value, "/")+"/")
	case ir.Regex:
		re, known := c.patterns[v.Value]
		if !known {
			re, _ = regexp.Compile("^(?:" + v.Value + ")$") // An invalid one matches nothing.
			c.patterns[v.Value] = re
		}
		return re != nil && re.MatchString(text)
	}
	return text == v.Value
}

// describeShadow names the other route only in the same namespace, whose readers may know it.
func describeShadow(user, model entry) string {
	requests := "requests for this host"
	if name := routes.ModelOf(model.Route); name != "" {
		requests = fmt.Sprintf("requests for the model %.256q", name)
	}
	if user.source.Namespace != model.source.Namespace {
		return "an HTTPRoute in another namespace takes precedence and receives " + requests + "; an administrator can find it with kubectl gangway gateway explain"
	}
	return fmt.Sprintf("HTTPRoute %q takes precedence and receives %s; delete it, or narrow its matches", user.source.Name, requests)
}
