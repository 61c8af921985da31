package translate

import (
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/inference"
)

// The manager divides a host among gatewayRefs, but not among the HTTPRoutes that users write. Those have the precedence of
// the specification, and the status of a model's route says when one gets its requests.

// The reasons of the condition Shadowed.
const (
	reasonOtherRoute    = "OtherRoute"
	reasonOtherListener = "OtherListener"
)

func shadowed(r *routeObject, reason, message string) metav1.Condition {
	return metav1.Condition{Type: conditions.Shadowed, Status: metav1.ConditionTrue, Reason: reason, Message: message, ObservedGeneration: r.GetGeneration()}
}

// shadowedByListener returns the condition of a model's route whose listener gets no request for its host, or none.
func shadowedByListener(r *translatedRoute, listeners []*listener) []metav1.Condition {
	isOutranked := func(l *listener) bool { return l.table != nil && len(l.domains(r.routeObject)) == 0 }
	if len(r.routes) == 0 || !r.routes[0].ofModel || !slices.ContainsFunc(listeners, isOutranked) {
		return nil
	}
	return []metav1.Condition{shadowed(r.routeObject, reasonOtherListener,
		"a listener with a more specific hostname gets all requests for this host; name that one in gatewayRef.sectionName, or use another host")}
}

// findShadows returns a message for each model that loses requests to a user's route. The routes are those of a host by
// their precedence, and the first own of them are not inherited.
func findShadows(routes []rankedRoute, own int) (shadows map[RouteName]string) {
	var users []*rankedRoute
	known := &comparisons{patterns: map[string]*regexp.Regexp{}, shared: map[[2]ir.Value]bool{}}
	for i := range routes {
		r := &routes[i]
		if r.source != nil && !r.ofModel {
			users = append(users, r)
		}
		if !r.ofModel || r.unlisted {
			continue
		}
		at := slices.IndexFunc(users, func(user *rankedRoute) bool { return user.shadows(r, i >= own, known) })
		if at < 0 || shadows[r.source.name()] != "" {
			continue
		}
		if shadows == nil {
			shadows = map[RouteName]string{}
		}
		shadows[r.source.name()] = describeShadow(users[at], r)
	}
	return shadows
}

// shadows reports whether r, which has precedence, gets requests that would run a model. A team can still set some of its
// own requests aside, by a header, a query or a narrower host, and can put its own route in front of its model.
func (r *rankedRoute) shadows(model *rankedRoute, onNarrowerHost bool, known *comparisons) bool {
	conditional := onNarrowerHost || len(r.Match.Query) > 0
	for _, h := range r.Match.Headers {
		if h.Name != modelHeader {
			conditional = true
		} else if !known.matches(h.Value, modelOf(model.Route)) {
			return false
		}
	}
	setAside := conditional && r.source.GetNamespace() == model.source.GetNamespace()
	reachesModel := slices.ContainsFunc(r.Backends, func(b ir.WeightedBackend) bool {
		return b.Weight > 0 && strings.Contains(b.Backend, "/"+model.object+"/")
	})
	canPost := r.Match.Method == "" || r.Match.Method == http.MethodPost
	return canPost && !setAside && !reachesModel && known.shareOperation(r.Match.Path, model.Match.Path)
}

// comparisons keeps what is costly to find out, since each route of a user is compared with each of a model.
type comparisons struct {
	patterns map[string]*regexp.Regexp
	shared   map[[2]ir.Value]bool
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
func describeShadow(user, model *rankedRoute) string {
	requests := "requests for this host"
	if name := modelOf(model.Route); name != "" {
		requests = fmt.Sprintf("requests for the model %.256q", name)
	}
	if user.source.GetNamespace() != model.source.GetNamespace() {
		return "an HTTPRoute in another namespace has precedence, and gets " + requests + "; an administrator finds it with kubectl gangway gateway explain"
	}
	return fmt.Sprintf("HTTPRoute %q has precedence, and gets %s; delete it, or narrow its matches", user.source.GetName(), requests)
}

// reportShadows sets the condition on the routes that other routes shadow, and removes it from those that they did.
func (x *translation) reportShadows() {
	found := map[RouteName]metav1.Condition{}
	for _, g := range x.gateways {
		for _, t := range g.tables {
			for _, domain := range slices.Sorted(maps.Keys(t.shadows)) {
				for name, message := range t.shadows[domain] {
					found[name] = shadowed(x.attached[name].routeObject, reasonOtherRoute, message)
				}
			}
		}
	}
	x.shadowed = x.moveCondition(reasonOtherRoute, x.shadowed, found)
}
