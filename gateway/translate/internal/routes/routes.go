// Package routes is the step of the translator that reads the rules of routes: what they match, and what happens to the
// requests. The result is the same on every listener, and has no policy yet.
package routes

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/backends"
	"github.com/gangway-serving/gangway/gateway/translate/internal/listeners"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/plan/names"
)

// NoDefaultGateways is what the status of a route with spec.useDefaultGateways says.
const NoDefaultGateways = "spec.useDefaultGateways is not supported; list each Gateway in spec.parentRefs"

// Route is an HTTPRoute, GRPCRoute, TLSRoute, TCPRoute or UDPRoute.
type Route struct {
	objectindex.Ref
	// Path is NAMESPACE/NAME.
	Path       string
	Created    time.Time
	Generation int64

	ParentRefs          []gatewayv1.ParentReference
	UsesDefaultGateways bool
	// Hostnames are empty for all host names.
	Hostnames []gatewayv1.Hostname
	// RuleNames have the name of each rule of the spec, or "".
	RuleNames []string
	// IsOfModel: the manager keeps the route as a gatewayRef says.
	IsOfModel bool
	Choice    Choice

	// TooLarge says which limit the route exceeds. Then it has no Content.
	TooLarge string
	Content
}

// Content is what the rules of a route become.
type Content struct {
	Rules []Rule
	// Backends are those that the Rules use, sorted by name.
	Backends []*backends.Backend
	// Invalid is set if no rule is valid, and PartiallyInvalid if only some are. Their requests are still not for other routes.
	Invalid, PartiallyInvalid report.Problem
	Unresolved                report.Problem
	Ignored                   report.Ignored
	Envoy                     OnEnvoy
}

// Rule is one match of a rule of the spec, with what happens to its requests.
type Rule struct {
	*ir.Route
	// Section is the name by which a policy can target the rule, or empty.
	Section string
	// Index is the position in its Route.
	Index int
	// ServiceLength is the length of the gRPC service in the Match.
	ServiceLength int
	// IsHostDefault marks the paths of a gatewayRef without models, and IsUnlisted the 404 for the paths that one does not list.
	IsHostDefault, IsUnlisted bool
	// SharesAlias: the rule matches an alias, and its route has a weight.
	SharesAlias bool
}

// Limits protect the control plane from large routes.
type Limits struct {
	RulesPerRoute, BackendsPerRule report.Limit
}

// New adds the step, and returns the routes that refer to our Gateways.
func New(c *objectindex.Cluster, gateways *listeners.Gateways, all *backends.Backends, limits Limits) *memo.Table[objectindex.Ref, *Route] {
	return memo.Each(c.Routes, func(name objectindex.Ref, o metav1.Object) *Route {
		spec := outlineOf(o)
		namesOurs := slices.ContainsFunc(spec.ParentRefs, func(ref gatewayv1.ParentReference) bool {
			return gateways.IsOurs(listeners.ParentOf(&ref, name.Namespace))
		})
		asksForOurs := listeners.HasScope(spec.UseDefaultGateways) && len(gateways.Defaults()) > 0
		if !namesOurs && !asksForOurs {
			return nil
		}
		return read(c, all, limits, name, o, spec)
	})
}

// Read translates a route without limits, whichever Gateways it refers to.
func Read(c *objectindex.Cluster, all *backends.Backends, name objectindex.Ref) *Route {
	o := c.Routes.Get(name)
	return read(c, all, Limits{}, name, o, outlineOf(o))
}

func read(c *objectindex.Cluster, all *backends.Backends, limits Limits, name objectindex.Ref, o metav1.Object, spec outline) *Route {
	route := &Route{
		Ref: name, Path: name.String(), Created: o.GetCreationTimestamp().Time, Generation: o.GetGeneration(),
		ParentRefs: spec.ParentRefs, UsesDefaultGateways: listeners.HasScope(spec.UseDefaultGateways), Hostnames: spec.hostnames,
		RuleNames: spec.names, IsOfModel: name.Kind == objectindex.HTTPRoute && isOfModel(c, o), TooLarge: limits.exceededBy(name.Kind, spec.sizes),
	}
	if route.TooLarge == "" {
		route.Content = (&reader{backends: all, object: o, route: route}).read()
	}
	return route
}

func (l Limits) exceededBy(kind string, backendsOfRules []int) string {
	if l.RulesPerRoute.IsExceededBy(len(backendsOfRules)) {
		return fmt.Sprintf("The %s has %d rules, but the limit is %d; use several %[1]ss", kind, len(backendsOfRules), l.RulesPerRoute)
	}
	if i := slices.IndexFunc(backendsOfRules, l.BackendsPerRule.IsExceededBy); i >= 0 {
		return fmt.Sprintf("spec.rules[%d] has %d backendRefs, but the limit is %d", i, backendsOfRules[i], l.BackendsPerRule)
	}
	return ""
}

// isOfModel reports whether the manager keeps an HTTPRoute as a gatewayRef says. Anyone can write an owner reference, and the
// manager leaves a model or a route alone once it is being deleted.
func isOfModel(c *objectindex.Cluster, r metav1.Object) bool {
	model := modelinfo.ControllerOf(r)
	if !model.IsModel() || r.GetName() != names.HTTPRoute(model.Name) || r.GetDeletionTimestamp() != nil {
		return false
	}
	if model.Kind == modelinfo.ModelServing {
		ms := c.ModelServings.Get(objectindex.NameOf(r))
		return ms != nil && ms.DeletionTimestamp == nil && metav1.IsControlledBy(r, ms)
	}
	v := c.VLLMServices.Get(objectindex.NameOf(r))
	return v != nil && v.DeletionTimestamp == nil && metav1.IsControlledBy(r, v)
}

// CompareAge sorts by precedence: the oldest first, then by name.
func CompareAge(a, b *Route) int {
	if order := a.Created.Compare(b.Created); order != 0 {
		return order
	}
	return cmp.Or(objectindex.CompareNames(a.NamespacedName, b.NamespacedName), cmp.Compare(a.Kind, b.Kind))
}

// Backend returns the one of the Backends that has a name, or nil.
func (c *Content) Backend(name string) *backends.Backend { return named(c.Backends, name) }

func named(list []*backends.Backend, name string) *backends.Backend {
	if i := slices.IndexFunc(list, func(b *backends.Backend) bool { return b.Name == name }); i >= 0 {
		return list[i]
	}
	return nil
}
