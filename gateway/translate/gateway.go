package translate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/plan/names"
)

// gateway is a Gateway with what its ListenerSets and routes add.
type gateway struct {
	*gatewayv1.Gateway
	parent
	sets []*listenerSet
	// clientCertificate is a problem of the certificate for backends.
	clientCertificate problem
	// fixed is the part of the Snapshot that does not depend on routes.
	fixed ir.Snapshot
	// ports are sorted, and tables have the names of those for HTTP.
	ports  []*openPort
	tables []*table
	// routes is the number of routes, and endpoints that of the addresses of their backends.
	routes, endpoints int
	// full: a route was not accepted because of its endpoints.
	full bool
	// backends have the number of routes that refer to them, and served the number of hosts that send them requests.
	backends, served map[backend]int
	// sorted are the served backends by name, or nil if they changed.
	sorted  []backend
	effects policyEffects
	// rangesFilter was made from ranges, a value of the parameter clusterRanges.
	ranges       string
	rangesFilter ir.Filter
}

func (x *translation) newGateway(g *gatewayv1.Gateway) *gateway {
	result := &gateway{
		Gateway: g, parent: parent{kind: kindGateway, name: nameOf(g), generation: g.Generation},
		fixed: ir.Snapshot{Gateway: nameOf(g)}, backends: map[backend]int{}, served: map[backend]int{},
	}
	result.gateway = result
	for i := range g.Spec.Listeners {
		result.listeners = append(result.listeners, x.newListener(&result.parent, &g.Spec.Listeners[i]))
	}
	listeners := findConflicts(nil, result.listeners)
	for _, s := range x.index.listenerSets[nameOf(g)] {
		set := x.newListenerSet(result, s)
		listeners = findConflicts(listeners, x.limitListeners(len(listeners), set.listeners))
		result.sets = append(result.sets, set)
		x.listenerSets[set.name] = set
	}
	findOverlaps(listeners)
	x.openPorts(result, listeners)
	return result
}

// openPorts adds the accepted listeners, and the certificate for backends, to the Snapshot.
func (x *translation) openPorts(g *gateway, listeners []*listener) {
	ports := map[socket]port{}
	for _, l := range listeners {
		if l.accepted() {
			ports[l.socket()] = append(ports[l.socket()], l)
		}
	}
	secrets := map[string]ir.Secret{}
	for s, p := range ports {
		tables := p.tables()
		if len(tables) == 0 {
			continue
		}
		g.ports = append(g.ports, &openPort{Listener: ir.Listener{Port: s.port, UDP: s.udp}, tables: tables})
		for _, t := range tables {
			if t.chain.Table != "" {
				g.tables = append(g.tables, t)
			}
		}
		for _, l := range p {
			if l.lacksCertificate() {
				continue
			}
			for _, secret := range slices.Concat(l.authorities, l.certificates) {
				secrets[secret.Name] = secret
			}
		}
	}
	if tls := g.Spec.TLS; tls != nil && tls.Backend != nil && tls.Backend.ClientCertificateRef != nil {
		var certificate ir.Secret
		if certificate, g.clientCertificate = x.certificate(&g.parent, tls.Backend.ClientCertificateRef, forBackends); !g.clientCertificate.found() {
			secrets[certificate.Name], g.fixed.ClientCertificate = certificate, certificate.Name
		}
	}
	slices.SortFunc(g.ports, func(a, b *openPort) int { return a.Compare(&b.Listener) })
	slices.SortFunc(g.tables, func(a, b *table) int { return cmp.Compare(a.Name, b.Name) })
	for _, name := range slices.Sorted(maps.Keys(secrets)) {
		g.fixed.Secrets = append(g.fixed.Secrets, secrets[name])
	}
}

func (x *translation) snapshot(g *gateway) *ir.Snapshot {
	s := g.fixed
	for _, p := range g.ports {
		s.Listeners = append(s.Listeners, p.update())
	}
	for _, t := range g.tables {
		s.Tables = append(s.Tables, t.RouteTable)
	}
	if g.sorted == nil {
		g.sorted = slices.SortedFunc(maps.Keys(g.served), func(a, b backend) int { return cmp.Compare(a.Name, b.Name) })
	}
	envoy := (&builder{index: x.index}).runsEnvoy(g.name)
	for _, of := range g.sorted {
		s.Backends = append(s.Backends, of.Backend)
		if envoy { // It can neither hold nor report requests.
			s.Backends[len(s.Backends)-1].ScaleToZero = demand.Settings{}
		}
		servers := x.endpointsOfBackend(of)
		if x.index.mustFinishDrain(of.ofModel.model, servers.Addresses) {
			servers.Addresses = nil
		}
		s.Endpoints = append(s.Endpoints, servers.Endpoints)
		if z := &s.Backends[len(s.Backends)-1].ScaleToZero; z.Model != "" {
			z.Unschedulable = x.index.cannotWake(z.Model, servers.Addresses)
		}
		g.effects.applyTo(&s, &of)
		last := &s.Backends[len(s.Backends)-1]
		if servers.roles != nil && !envoy {
			last.Balancing = withPrefillDecode(last.Balancing, servers.roles)
		}
		last.Balancing = x.withChecked(last.Balancing, of.ofModel)
		if !envoy {
			last.Balancing = x.withSizing(last.Balancing, &of)
		}
	}
	s.Filters = g.effects.filters
	if !envoy {
		s.Filters = g.withClusterRanges(g.withResponseKey(s.Filters), x.resources.Parameters[g.name][egress.ClusterParameter])
	}
	return &s
}

// addSecret returns a sorted list with another Secret, unless it is there already or has no name.
func addSecret(secrets []ir.Secret, s ir.Secret) []ir.Secret {
	i, found := slices.BinarySearchFunc(secrets, s, func(a, b ir.Secret) int { return cmp.Compare(a.Name, b.Name) })
	if found || s.Name == "" {
		return secrets
	}
	return slices.Insert(slices.Clip(secrets), i, s)
}

// serve adds to the number of hosts that send requests to a backend.
func (g *gateway) serve(of backend, hosts int) {
	before := g.served[of]
	if g.served[of] += hosts; g.served[of] == 0 {
		delete(g.served, of)
	}
	if before == 0 || g.served[of] == 0 {
		g.sorted = nil
	}
}

// countEndpoints sets the number of addresses.
func (x *translation) countEndpoints(g *gateway) int {
	g.endpoints = 0
	for of := range g.backends {
		g.endpoints += x.endpointsOfBackend(of).count()
	}
	return g.endpoints
}

func (g *gateway) status(envoy bool) *gatewayv1.GatewayStatus {
	status := &gatewayv1.GatewayStatus{}
	set := func(t gatewayv1.GatewayConditionType, value metav1.ConditionStatus, reason gatewayv1.GatewayConditionReason, message string) {
		status.Conditions = append(status.Conditions, metav1.Condition{
			Type: string(t), Status: value, Reason: string(reason), Message: message, ObservedGeneration: g.Generation,
		})
	}
	var invalid, unresolved []string
	for _, l := range g.listeners {
		status.Listeners = append(status.Listeners, l.status())
		if !l.accepted() {
			invalid = append(invalid, fmt.Sprintf("%q", l.Name))
		}
		if l.unresolved.found() {
			unresolved = append(unresolved, fmt.Sprintf("%q", l.Name))
		}
	}
	message := fmt.Sprintf("These listeners are not accepted: %s; see their conditions", strings.Join(invalid, ", "))
	unsupported := slices.IndexFunc(g.Spec.Addresses, func(a gatewayv1.GatewaySpecAddress) bool {
		return ptr.Deref(a.Type, gatewayv1.IPAddressType) != gatewayv1.IPAddressType
	})
	switch {
	case unsupported >= 0:
		// Its data planes continue: a mistake in the spec must not stop the traffic.
		set(gatewayv1.GatewayConditionAccepted, metav1.ConditionFalse, gatewayv1.GatewayReasonUnsupportedAddress, fmt.Sprintf(
			"spec.addresses[%d]: the type %q is not supported; use IPAddress", unsupported, *g.Spec.Addresses[unsupported].Type))
	case len(invalid) == 0:
		set(gatewayv1.GatewayConditionAccepted, metav1.ConditionTrue, gatewayv1.GatewayReasonAccepted, "The Gateway is accepted")
	case len(invalid) == len(g.listeners):
		set(gatewayv1.GatewayConditionAccepted, metav1.ConditionFalse, gatewayv1.GatewayReasonListenersNotValid, message)
		set(gatewayv1.GatewayConditionProgrammed, metav1.ConditionFalse, gatewayv1.GatewayReasonInvalid, "No listener is accepted")
	default:
		set(gatewayv1.GatewayConditionAccepted, metav1.ConditionTrue, gatewayv1.GatewayReasonListenersNotValid, message)
	}
	switch {
	case g.clientCertificate.found():
		reason := gatewayv1.GatewayReasonInvalidClientCertificateRef
		if g.clientCertificate.reason == gatewayv1.ListenerReasonRefNotPermitted {
			reason = gatewayv1.GatewayReasonRefNotPermitted
		}
		set(gatewayv1.GatewayConditionResolvedRefs, metav1.ConditionFalse, reason, "spec.tls.backend.clientCertificateRef: "+g.clientCertificate.message)
	case len(unresolved) > 0:
		set(gatewayv1.GatewayConditionResolvedRefs, metav1.ConditionFalse, gatewayv1.GatewayReasonListenersNotResolved,
			fmt.Sprintf("These listeners have references that are not resolved: %s; see their conditions", strings.Join(unresolved, ", ")))
	default:
		set(gatewayv1.GatewayConditionResolvedRefs, metav1.ConditionTrue, gatewayv1.GatewayReasonResolvedRefs, "All references are resolved")
	}
	if g.allowsInvalidClients() {
		set(gatewayv1.GatewayConditionInsecureFrontendValidationMode, metav1.ConditionTrue, gatewayv1.GatewayReasonConfigurationChanged,
			"spec.tls.frontend has the mode AllowInsecureFallback: clients without a valid certificate are accepted")
	}
	if envoy {
		set(names.ConditionEnvoy, metav1.ConditionTrue, "Configured", "The data planes run Envoy, which reads no model from a body and wakes no model")
	}
	status.Conditions = slices.Concat(status.Conditions, g.ignored(), g.detachedGuards())
	if len(g.sets) > 0 {
		attached := int32(0)
		for _, s := range g.sets {
			if s.attached() {
				attached++
			}
		}
		status.AttachedListenerSets = &attached
	}
	return status
}

// gatewayReference names a Gateway in the status of another object.
func gatewayReference(name types.NamespacedName) gatewayv1.ParentReference {
	return gatewayv1.ParentReference{
		Group: ptr.To[gatewayv1.Group](gatewayv1.GroupName), Kind: ptr.To[gatewayv1.Kind](kindGateway),
		Namespace: ptr.To(gatewayv1.Namespace(name.Namespace)), Name: gatewayv1.ObjectName(name.Name),
	}
}
