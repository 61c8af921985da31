package plan_test

import (
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/plan/action"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/plan/state"
)

// listen adds a Gateway with the given controller name to the cluster. The model's HTTPRoute has no cache, so the
// manager sees its writes immediately.
func (sim *simulation) listen(controller string) {
	sim.controller = gatewayv1.GatewayController(controller)
	sim.manager.trigger()
}

func (sim *simulation) observeGateway(s *state.Snapshot) {
	if sim.controller == "" {
		return
	}
	s.Route.Installed, s.Route.ControllerName, s.Route.HTTPRoute = true, sim.controller, sim.httpRoute
	if report := sim.gateway.report; report != nil && sim.httpRoute != nil {
		s.Route.HTTPRoute = sim.httpRoute.DeepCopy()
		s.Route.HTTPRoute.Status.Parents = []gatewayv1.RouteParentStatus{{ParentRef: sim.httpRoute.Spec.ParentRefs[0], Conditions: []metav1.Condition{report.Condition()}}}
	}
	s.Route.Gateway = &gatewayv1.Gateway{Spec: gatewayv1.GatewaySpec{Listeners: []gatewayv1.Listener{{Name: "http", Protocol: gatewayv1.HTTPProtocolType, Port: 80}}}}
	s.Route.Gateway.Namespace, s.Route.Gateway.Name = namespace, "gateway"
}

func (sim *simulation) writeRoute(verb action.Verb, route *gatewayv1.HTTPRoute) {
	sim.httpRoute = nil
	if verb != action.Delete {
		sim.httpRoute = route.DeepCopy()
	}
	sim.manager.trigger()
}

// isRouted reports whether the HTTPRoute matches requests for a model name.
func (sim *simulation) isRouted(name string) bool {
	return slices.ContainsFunc(sim.httpRoute.Spec.Rules, func(r gatewayv1.HTTPRouteRule) bool {
		return slices.ContainsFunc(r.Matches, func(m gatewayv1.HTTPRouteMatch) bool { return len(m.Headers) == 0 || m.Headers[0].Value == name })
	})
}

// isReached reports whether the Gateway sends requests to the port on which a Pod listens. Only Gangway's own Gateway
// knows each Pod's port. Other Gateways use the Service's target port.
func (sim *simulation) isReached(p *corev1.Pod) bool {
	if sim.controller == "" || sim.controller == names.GatewayController || flagOf(p, "--port") == "" {
		return true
	}
	service := sim.stores[services].objects[names.Service(modelServingName)].(*corev1.Service)
	return flagOf(p, "--port") == strconv.Itoa(service.Spec.Ports[0].TargetPort.IntValue())
}

// reachedGroups returns how many of the serving groups have a server that the Gateway reaches.
func (sim *simulation) reachedGroups(c capacity) (n int) {
	for g := range c.serving {
		isFrontOfGroup := func(p *corev1.Pod) bool { return groupOf(p) == g && sim.getsRequests(p) }
		isReached := func(p *corev1.Pod) bool { return isFrontOfGroup(p) && sim.isReached(p) }
		if !slices.ContainsFunc(c.entries, isFrontOfGroup) || slices.ContainsFunc(c.entries, isReached) {
			n++
		}
	}
	return n
}

// checkNamesAtRest checks that the HTTPRoute matches the model name of every server that receives requests, and that it
// does not keep a name that is neither in the spec nor served by a Pod.
func (sim *simulation) checkNamesAtRest() {
	if sim.httpRoute == nil {
		return
	}
	served := map[string]bool{}
	for _, p := range sim.ownedPods() {
		name := flagOf(p, "--served-model-name")
		served[name] = true
		if name != "" && sim.getsRequests(p) && !exceptNameNeverRouted.Applies(!sim.wasRouted[p.UID]) && !sim.isRouted(name) {
			sim.violate("name lost: Pod %s counts as serving, and the HTTPRoute no longer has its name %q", p.Name, name)
		}
	}
	ms := sim.modelServing()
	mayReturnWithOldVersion := sim.isHeld() || isPaused(&ms.Spec) || hasPartition(&ms.Spec)
	if exceptOldNameAtZero.Applies(len(served) == 0 && mayReturnWithOldVersion) {
		return
	}
	for _, name := range servedNames {
		isWanted := ms.Spec.GatewayRef.Models == nil || slices.Contains(*ms.Spec.GatewayRef.Models, name)
		if !isWanted && !served[name] && !exceptNameAwaitsWeights.Applies(!sim.volume.has(ms.Spec.Weights)) && sim.isRouted(name) {
			sim.violate("name kept: the HTTPRoute has %q, which no Pod serves", name)
		}
	}
}

// recordNames records the Pods whose served model name is currently in the HTTPRoute. A route that is its host's
// default matches any name and owns none, so it clears the record.
func (sim *simulation) recordNames() {
	if isDefault := sim.httpRoute == nil || sim.isRouted("any"); isDefault {
		clear(sim.wasRouted)
		return
	}
	for _, p := range sim.ownedPods() {
		sim.wasRouted[p.UID] = sim.wasRouted[p.UID] || sim.isRouted(flagOf(p, "--served-model-name"))
	}
}
