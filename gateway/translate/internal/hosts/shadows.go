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

// The manager divides a host among the models' gatewayRefs, but not among user-written HTTPRoutes. Those routes follow
// the precedence in the Gateway API specification, so one of them can take a model's requests. The status of the
// model's route then reports that. shadowed_users.go handles the reverse case.

// reasonOtherRoute is the reason in the Shadowed condition of a model's route that loses requests to a user-written
// route.
const reasonOtherRoute = "OtherRoute"

func (e entry) shadowed(reason, message string) finding {
	return e.finding(report.True(conditions.Shadowed, report.New(reason, message), e.source.Generation))
}

// findShadowedModels returns a finding for each model that loses requests to a user-written route. entries are a host's
// rules in order of precedence. entries[:own] are the host's own rules, and the remainder are inherited.
func findShadowedModels(entries []entry, own int, known *comparisons) (findings []finding) {
	var users []entry
	found := sets.New[objectindex.Ref]()
	// reached contains the paths on which requests reach each shared alias. Later members of the alias get their
	// portion of those requests.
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

// shadows reports whether e, which has precedence, takes inference requests away from a model. It returns false if e
// itself routes to the model. It also returns false if e is in the model's namespace and diverts only some requests, by
// a header, a query parameter or a more specific host.
func (e entry) shadows(model entry, onNarrowerHost bool, known *comparisons) bool {
	hasOtherHeader := slices.ContainsFunc(e.Match.Headers, func(h ir.NamedValue) bool { return h.Name != routes.ModelHeader })
	conditional := onNarrowerHost || len(e.Match.Query) > 0 || hasOtherHeader
	setAside := conditional && e.source.Namespace == model.source.Namespace
	return !setAside && e.competesWith(model, known) && !e.reaches(model)
}

// competesWith reports whether an inference request can match both e and the model's rule, so that only one of them
// gets it.
func (e entry) competesWith(model entry, known *comparisons) bool {
	for _, h := range e.Match.Headers {
		if h.Name == routes.ModelHeader && !known.matches(h.Value, routes.ModelOf(model.Route)) {
			return false
		}
	}
	return e.canPost() && !e.sharesAliasWith(model) && known.shareOperation(e.Match.Path, model.Match.Path)
}

func (e entry) canPost() bool { return e.Match.Method == "" || e.Match.Method == http.MethodPost }

// reaches reports whether e sends traffic to the model, either directly or through the Service that the model's route
// uses. An AIService is never the model, even if it has the same name.
func (e entry) reaches(model entry) bool {
	return slices.ContainsFunc(e.Backends, func(b ir.WeightedBackend) bool {
		if b.Weight == 0 || b.Backend == "" {
			return false
		}
		id := e.source.Backend(b.Backend).ID
		return id.Kind != objectindex.AIService && id.NamespacedName == model.source.NamespacedName
	})
}

// comparisons caches compiled regular expressions and path comparisons, because every user-written rule is compared
// with every model's rule.
type comparisons struct {
	patterns map[string]*regexp.Regexp
	shared   map[[2]ir.Value]bool
}

func newComparisons() *comparisons {
	return &comparisons{patterns: map[string]*regexp.Regexp{}, shared: map[[2]ir.Value]bool{}}
}

// shareOperation reports whether the path of some inference operation satisfies both path matches. model must be a
// prefix match.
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
			re, _ = regexp.Compile("^(?:" + v.Value + ")$") // An invalid regular expression matches nothing.
			c.patterns[v.Value] = re
		}
		return re != nil && re.MatchString(text)
	}
	return text == v.Value
}

// describeShadow returns the Shadowed message for a model that loses requests to a user-written route. It names that
// route only if the route is in the model's namespace, where readers of the message are allowed to know the name.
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
