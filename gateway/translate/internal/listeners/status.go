package listeners

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/plan/names"
)

// Status returns the Gateway's translated status. attachedRoutes returns the number of routes attached to a listener.
func (g *Gateway) Status(attachedRoutes func(*AttachPoint) int) *gatewayv1.GatewayStatus {
	status := &gatewayv1.GatewayStatus{Conditions: slices.Clip(g.conditions)}
	for _, l := range g.Listeners {
		status.Listeners = append(status.Listeners, l.status(attachedRoutes(l.AttachPoint), g.Generation))
	}
	if len(g.Sets) > 0 {
		status.AttachedListenerSets = new(int32)
	}
	for _, s := range g.Sets {
		if slices.ContainsFunc(s.Listeners, (*Listener).isServed) {
			*status.AttachedListenerSets++
		}
	}
	return status
}

// SetStatus returns the translated status of a ListenerSet. attachedRoutes returns the number of routes attached to a
// listener.
func (p *Parent) SetStatus(attachedRoutes func(*AttachPoint) int) *gatewayv1.ListenerSetStatus {
	status := &gatewayv1.ListenerSetStatus{Conditions: p.conditions}
	for _, l := range p.Listeners {
		status.Listeners = append(status.Listeners, gatewayv1.ListenerEntryStatus(l.status(attachedRoutes(l.AttachPoint), p.Generation)))
	}
	return status
}

func (l *Listener) status(attachedRoutes int, generation int64) gatewayv1.ListenerStatus {
	var all []metav1.Condition
	isTrue := func(t gatewayv1.ListenerConditionType, why report.Problem) {
		all = append(all, report.True(t, why, generation))
	}
	isFalse := func(t gatewayv1.ListenerConditionType, why report.Problem) {
		all = append(all, report.False(t, why, generation))
	}
	if l.conflict.Found() {
		isTrue(gatewayv1.ListenerConditionConflicted, l.conflict)
	} else {
		isFalse(gatewayv1.ListenerConditionConflicted, report.New(gatewayv1.ListenerReasonNoConflicts, "No other listener conflicts"))
	}
	switch {
	case l.unsupported.Found():
		isFalse(gatewayv1.ListenerConditionAccepted, l.unsupported)
		isFalse(gatewayv1.ListenerConditionProgrammed, report.New(gatewayv1.ListenerReasonInvalid, "The listener is not accepted"))
	case l.conflict.Found():
		isFalse(gatewayv1.ListenerConditionAccepted, l.conflict)
		isFalse(gatewayv1.ListenerConditionProgrammed, l.conflict)
	default:
		isTrue(gatewayv1.ListenerConditionAccepted, report.New(gatewayv1.ListenerReasonAccepted, "The listener is accepted"))
		if l.lacksCertificate() {
			isFalse(gatewayv1.ListenerConditionProgrammed, report.New(gatewayv1.ListenerReasonInvalid, "The listener has no valid certificate"))
		}
	}
	all = append(all, report.ResolvedRefs(l.unresolved, generation))
	if l.overlap.Found() {
		isTrue(gatewayv1.ListenerConditionOverlappingTLSConfig, l.overlap)
	}
	return gatewayv1.ListenerStatus{Name: l.spec.Name, SupportedKinds: l.kinds, AttachedRoutes: int32(attachedRoutes), Conditions: all}
}

// gatewayConditions returns a Gateway's conditions. unresolved is the problem with its client certificate for backends,
// if any.
func (r reader) gatewayConditions(g *Gateway, unresolved report.Problem) []metav1.Condition {
	if list := g.quote(func(l *Listener) bool { return l.unresolved.Found() }); list != "" {
		unresolved = cmp.Or(unresolved, report.Newf(gatewayv1.GatewayReasonListenersNotResolved,
			"These listeners have references that are not resolved: %s; see their conditions", list))
	}
	all := append(r.acceptance(g), report.ResolvedRefs(unresolved, g.Generation))
	if r.allowsInvalidClients() {
		all = append(all, report.True(gatewayv1.GatewayConditionInsecureFrontendValidationMode, report.New(gatewayv1.GatewayReasonConfigurationChanged,
			"spec.tls.frontend has the mode AllowInsecureFallback: clients without a valid certificate are accepted"), g.Generation))
	}
	if r.envoy {
		all = append(all, report.True(names.ConditionEnvoy, report.New("Configured",
			"The proxy Pods run Envoy, which cannot route by the model in the request body or scale a model up from zero"), g.Generation))
	}
	target := auditlog.DecodeTarget(r.cluster.Parameter(g.Gateway, auditlog.TargetParameter))
	if target.IsMistyped || r.cluster.Parameter(g.Gateway, auditlog.EndpointParameter) != "" {
		// This condition is a placeholder, whose message holds the ID of the audit rules. The status writer replaces it
		// with what the proxy Pods report, and compares their audit rules with that ID.
		all = append(all, metav1.Condition{
			Type: conditions.AuditLogReady, Status: metav1.ConditionUnknown, Reason: conditions.ReasonAuditLogPending, Message: target.Rules,
			ObservedGeneration: g.Generation,
		})
	}
	ignored := r.ignoredInListeners(&g.Parent)
	if g.isDefault {
		ignored.Add("spec.defaultScope is not supported; routes must list the Gateway in spec.parentRefs")
	}
	return append(all, ignored.Conditions(g.Generation)...)
}

// acceptance returns a Gateway's Accepted condition. If the Gateway is rejected because none of its listeners is
// accepted, it also returns a Programmed condition that is False.
func (r reader) acceptance(g *Gateway) []metav1.Condition {
	const accepted = gatewayv1.GatewayConditionAccepted
	for i, a := range r.gateway.Spec.Addresses {
		if ptr.Deref(a.Type, gatewayv1.IPAddressType) != gatewayv1.IPAddressType {
			// The proxy Pods keep serving, because a mistake in the spec must not stop traffic.
			return []metav1.Condition{report.False(accepted, report.Newf(gatewayv1.GatewayReasonUnsupportedAddress,
				"spec.addresses[%d]: the type %q is not supported; use IPAddress", i, *a.Type), g.Generation)}
		}
		if a.Routability != gatewayv1.GatewayAddressRoutabilityDefault && a.Routability != gatewayv1.GatewayAddressRoutabilityCluster {
			return []metav1.Condition{report.False(accepted, report.Newf(gatewayv1.GatewayReasonUnsupportedAddress,
				"spec.addresses[%d]: the routability %q is not supported; use Cluster, or remove the field", i, a.Routability), g.Generation)}
		}
	}
	list := g.quote(func(l *Listener) bool { return !l.isAccepted() })
	invalid := report.Newf(gatewayv1.GatewayReasonListenersNotValid, "These listeners are not accepted: %s; see their conditions", list)
	switch {
	case list == "":
		return []metav1.Condition{report.True(accepted, report.New(gatewayv1.GatewayReasonAccepted, "The Gateway is accepted"), g.Generation)}
	case slices.ContainsFunc(g.Listeners, (*Listener).isAccepted):
		return []metav1.Condition{report.True(accepted, invalid, g.Generation)}
	default:
		return []metav1.Condition{
			report.False(accepted, invalid, g.Generation),
			report.False(gatewayv1.GatewayConditionProgrammed, report.New(gatewayv1.GatewayReasonInvalid, "No listener is accepted"), g.Generation),
		}
	}
}

func (r reader) setConditions(s *Parent) []metav1.Condition {
	const accepted = gatewayv1.ListenerSetConditionAccepted
	list := s.quote(func(l *Listener) bool { return !l.isServed() })
	invalid := report.Newf(gatewayv1.ListenerSetReasonListenersNotValid, "These listeners are not valid: %s; see their conditions", list)
	var all []metav1.Condition
	switch {
	case !slices.ContainsFunc(s.Listeners, (*Listener).isServed):
		all = rejectedSet(invalid, s.Generation)
	case list != "":
		all = append(all, report.True(accepted, invalid, s.Generation))
	default:
		all = append(all, report.True(accepted, report.New(gatewayv1.ListenerSetReasonAccepted, "The ListenerSet is accepted"), s.Generation))
	}
	return append(all, r.ignoredInListeners(s).Conditions(s.Generation)...)
}

func rejectedSet(why report.Problem, generation int64) []metav1.Condition {
	return []metav1.Condition{
		report.False(gatewayv1.ListenerSetConditionAccepted, why, generation), report.False(gatewayv1.ListenerSetConditionProgrammed, why, generation),
	}
}

// quote returns the quoted, comma-separated names of the listeners for which isMeant returns true.
func (p *Parent) quote(isMeant func(*Listener) bool) string {
	var list []string
	for _, l := range p.Listeners {
		if isMeant(l) {
			list = append(list, strconv.Quote(l.Name))
		}
	}
	return strings.Join(list, ", ")
}

func (r reader) ignoredInListeners(p *Parent) (ignored report.Ignored) {
	for i, l := range p.Listeners {
		if l.spec.TLS != nil && len(l.spec.TLS.Options) > 0 {
			ignored.Add("spec.listeners[%d].tls.options is not supported; remove it", i)
		}
		if l.Passthrough && len(l.spec.TLS.CertificateRefs) > 0 {
			ignored.Add("spec.listeners[%d].tls.certificateRefs has no effect with the mode Passthrough; remove it, or use Terminate", i)
		}
		if config, _ := r.frontendTLS(l.Port); l.Protocol == gatewayv1.TLSProtocolType && !l.Passthrough && config.Validation != nil {
			ignored.Add("spec.tls.frontend of the Gateway has no effect on spec.listeners[%d], so its clients do not need a certificate; use the protocol HTTPS", i)
		}
	}
	return ignored
}
