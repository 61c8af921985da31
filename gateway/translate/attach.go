package translate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/plan/route"
)

// attachment is where a route was added.
type attachment struct {
	*routeObject
	gateways  []*gateway
	listeners []*listener
}

// accepted reports whether some of the rules are valid. If none is, the requests are still not for other routes.
func (r *translatedRoute) accepted() bool {
	return r.invalid == nil || r.invalid.Type != string(gatewayv1.RouteConditionAccepted)
}

// attachRoutes adds routes to the listeners that they refer to, the oldest first.
func (x *translation) attachRoutes(all []metav1.Object) {
	var routes []*routeObject
	for _, o := range all {
		r := newRouteObject(o)
		if slices.ContainsFunc(r.ParentRefs, func(ref gatewayv1.ParentReference) bool { return x.parent(r, &ref) != nil }) || x.defaultGatewayStatus(r) != nil {
			routes = append(routes, r)
		}
	}
	slices.SortFunc(routes, compareRoutes)
	for x.pending = routes; len(x.pending) > 0; {
		r := x.pending[0]
		x.pending = x.pending[1:]
		x.attached[r.name()] = &attachment{routeObject: r}
		var parents []gatewayv1.RouteParentStatus
		for _, ref := range r.ParentRefs {
			if p := x.parent(r, &ref); p != nil {
				parents = append(parents, gatewayv1.RouteParentStatus{
					ParentRef: ref, ControllerName: x.options.ControllerName, Conditions: x.attach(p, r, &ref),
				})
			}
		}
		x.result.Routes[r.name()] = append(parents, x.defaultGatewayStatus(r)...)
	}
}

// changeRoutes removes and adds routes. Those that lost a conflict are attached again, since they may win it now.
func (x *translation) changeRoutes(removed, added []metav1.Object) {
	for _, o := range removed {
		x.detach(newRouteObject(o).name())
		delete(x.rules.results, o)
	}
	for name := range x.conflicted {
		added = append(added, x.attached[name].Object)
		x.detach(name)
	}
	x.attachRoutes(added)
}

// outdatedRoutes returns the attached routes whose rules depend on something that changed.
func (x *translation) outdatedRoutes() []metav1.Object {
	var routes []metav1.Object
	for _, a := range x.attached {
		if r := x.rules.results[a.Object]; r != nil && !current(r.answers, x.index) {
			routes = append(routes, a.Object)
		}
	}
	return routes
}

// detach removes a route, and reports whether it was attached.
func (x *translation) detach(name RouteName) bool {
	from := x.attached[name]
	if from == nil {
		return false
	}
	a := x.translated(from.routeObject)
	for _, g := range from.gateways {
		g.routes--
		for _, of := range a.backends {
			if g.backends[of]--; g.backends[of] == 0 {
				delete(g.backends, of)
				g.endpoints -= x.endpointsOfBackend(of).count()
			}
		}
	}
	for _, l := range from.listeners {
		l.remove(a)
	}
	delete(x.attached, name)
	delete(x.conflicted, name)
	delete(x.result.Routes, name)
	return true
}

// translated returns what the rules become.
func (x *translation) translated(r *routeObject) *translatedRoute {
	return x.rules.get(x.index, r.Object, func(b *builder) *translatedRoute { return &translatedRoute{r, b.rules(r)} })
}

// parent returns nil if ref is not for one of our Gateways or one of their ListenerSets.
func (x *translation) parent(r *routeObject, ref *gatewayv1.ParentReference) *parent {
	if ptr.Deref(ref.Group, gatewayv1.GroupName) != gatewayv1.GroupName {
		return nil
	}
	name := types.NamespacedName{Namespace: string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(r.GetNamespace()))), Name: string(ref.Name)}
	return x.parentNamed(string(ptr.Deref(ref.Kind, kindGateway)), name)
}

func (x *translation) parentNamed(kind string, name types.NamespacedName) *parent {
	switch kind {
	case kindGateway:
		if g := x.gateways[name]; g != nil {
			return &g.parent
		}
	case kindListenerSet:
		if s := x.listenerSets[name]; s != nil {
			return &s.parent
		}
	}
	return nil
}

// attach adds a route to the listeners that ref selects, and returns the conditions of ref.
func (x *translation) attach(p *parent, r *routeObject, ref *gatewayv1.ParentReference) []metav1.Condition {
	condition := func(status metav1.ConditionStatus, reason gatewayv1.RouteConditionReason, message string) metav1.Condition {
		return metav1.Condition{
			Type:               string(gatewayv1.RouteConditionAccepted),
			Status:             status,
			Reason:             string(reason),
			Message:            message,
			ObservedGeneration: r.GetGeneration(),
		}
	}
	// Beyond these limits, the rules are not read.
	if message := x.beyondLimits(p.gateway, r); message != "" {
		return []metav1.Condition{condition(metav1.ConditionFalse, ReasonLimitExceeded, message)}
	}
	a := x.translated(r)
	envoy := x.index.runsEnvoy(p.gateway.name)
	if envoy && a.envoy.refusal != "" {
		return []metav1.Condition{condition(metav1.ConditionFalse, gatewayv1.RouteReasonUnsupportedValue, a.envoy.refusal), a.resolvedRefs}
	}
	listeners, refusal := x.selectListeners(p, r, ref)
	if refusal.message != "" {
		return []metav1.Condition{condition(metav1.ConditionFalse, refusal.reason, refusal.message), a.resolvedRefs}
	}
	outranked := shadowedByListener(a, listeners)
	taken, limit := x.add(p.gateway, listeners, a)
	if limit != "" {
		return []metav1.Condition{condition(metav1.ConditionFalse, ReasonLimitExceeded, limit), a.resolvedRefs}
	}
	if !a.accepted() {
		return []metav1.Condition{*a.invalid, a.resolvedRefs}
	}
	message := "The " + r.kind + " is accepted"
	if len(taken) > 0 {
		message += ", but older ones get connections of these listeners: " + strings.Join(taken, ", ")
	}
	if envoy && a.envoy.sessions {
		message += ". " + envoySessions
	}
	conditions := []metav1.Condition{condition(metav1.ConditionTrue, gatewayv1.RouteReasonAccepted, message), a.resolvedRefs}
	if a.invalid != nil {
		conditions = append(conditions, *a.invalid)
	}
	return slices.Concat(conditions, a.ignored, outranked)
}

// selectListeners returns the listeners that ref selects and that allow the route, or why there are none. Whether a
// listener is accepted has no influence, as the specification demands.
func (x *translation) selectListeners(p *parent, r *routeObject, ref *gatewayv1.ParentReference) ([]*listener, fault) {
	labels := x.index.namespaceLabels(r.GetNamespace())
	var result []*listener
	// These are the results of the listeners that come nearest to a match.
	var selected, allowed, conflicted bool
	var why string
	for _, l := range p.listeners {
		if ref.SectionName != nil && *ref.SectionName != l.Name || ref.Port != nil && *ref.Port != l.Port {
			continue
		}
		selected = true
		refusal := route.NamespaceNotAllowed(l.Listener, p.name.Namespace, r.GetNamespace(), labels)
		if !l.allows(r.kind) {
			refusal = "the kind " + r.kind + " is not allowed or not supported"
		}
		if refusal != "" {
			why = cmp.Or(why, fmt.Sprintf("Listener %q does not allow the %s: %s", l.Name, r.kind, refusal))
			continue
		}
		allowed = true
		switch {
		case len(l.hosts(r)) == 0:
		case x.displace(l, r) && l.isHTTP():
			x.conflicted[r.name()], conflicted = true, true
		default:
			result = append(result, l)
		}
	}
	switch {
	case len(result) > 0:
		return result, fault{}
	case len(p.listeners) == 0:
		return nil, fault{gatewayv1.RouteReasonNoMatchingParent, "The " + p.kind + " is not accepted; see its conditions"}
	case conflicted:
		return nil, fault{ReasonHostnameConflict, "An older route of another kind has the same hostname on the listener; use another hostname"}
	case allowed:
		return nil, fault{gatewayv1.RouteReasonNoMatchingListenerHostname, "No hostname matches one of the listeners; they have " + p.describeListeners()}
	case selected:
		return nil, fault{gatewayv1.RouteReasonNotAllowedByListeners, why}
	default:
		return nil, fault{gatewayv1.RouteReasonNoMatchingParent, "No listener has this sectionName and port; the " + p.kind + " has " + p.describeListeners()}
	}
}

func (p *parent) describeListeners() string {
	list := make([]string, 0, len(p.listeners))
	for _, l := range p.listeners {
		list = append(list, fmt.Sprintf("%q (port %d, hostname %q)", l.Name, l.Port, l.hostname))
	}
	return strings.Join(list, ", ")
}

// beyondLimits returns a message if a route is too large, or one too many for the Gateway.
func (x *translation) beyondLimits(g *gateway, r *routeObject) string {
	limits := x.options.Limits
	if beyond(len(r.rules), limits.RulesPerRoute) {
		return fmt.Sprintf("The %s has %d rules, the limit is %d; use several %[1]ss", r.kind, len(r.rules), limits.RulesPerRoute)
	}
	for i, n := range r.rules {
		if beyond(n, limits.BackendsPerRule) {
			return fmt.Sprintf("spec.rules[%d] has %d backendRefs, the limit is %d", i, n, limits.BackendsPerRule)
		}
	}
	if !slices.Contains(x.attached[r.name()].gateways, g) && beyond(g.routes+1, limits.Routes) {
		x.limited = true
		return fmt.Sprintf("The Gateway has %d older routes, which is the limit; use another Gateway", limits.Routes)
	}
	return ""
}

// add returns the names of the listeners on which older routes get some of the connections, or a message if a limit
// prevents that the route is added.
func (x *translation) add(g *gateway, listeners []*listener, a *translatedRoute) (taken []string, limit string) {
	limits, to := x.options.Limits, x.attached[a.name()]
	listeners = slices.DeleteFunc(listeners, func(l *listener) bool { return slices.Contains(to.listeners, l) })
	for _, l := range listeners {
		if beyond(l.routes+1, limits.RoutesPerListener) {
			x.limited = true
			return nil, fmt.Sprintf("Listener %q has %d older routes, which is the limit; use another listener", l.Name, limits.RoutesPerListener)
		}
	}
	if !slices.Contains(to.gateways, g) {
		count := 0
		for _, of := range a.backends {
			if g.backends[of] == 0 {
				count += x.endpointsOfBackend(of).count()
			}
		}
		// After the first one, no younger one is accepted in its place.
		if g.full = g.full || beyond(g.endpoints+count, limits.Endpoints); g.full && count > 0 {
			x.limited = true
			return nil, fmt.Sprintf("The backends have %d addresses, and those of older routes of the Gateway %d; the limit is %d; use another Gateway",
				count, g.endpoints, limits.Endpoints)
		}
		g.endpoints += count
		g.routes++
		for _, of := range a.backends {
			g.backends[of]++
		}
		to.gateways = append(to.gateways, g)
	}
	for _, l := range listeners {
		if !l.add(a) {
			x.conflicted[a.name()] = true
			taken = append(taken, fmt.Sprintf("%q", l.Name))
		}
	}
	to.listeners = append(to.listeners, listeners...)
	return taken, ""
}
