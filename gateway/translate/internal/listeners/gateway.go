package listeners

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/certificates"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/plan/route"
)

// reader translates the listeners of one Gateway and its ListenerSets.
type reader struct {
	cluster *objectindex.Cluster
	keyPair func(keySource) certificates.KeyPair
	gateway *gatewayv1.Gateway
	envoy   bool
}

// read translates the Gateway and its ListenerSets, which must be sorted oldest first. The Gateway's own listeners take
// precedence over the ListenerSets' listeners.
func (r reader) read(sets []*gatewayv1.ListenerSet, limit report.Limit) *Gateway {
	g := &Gateway{Parent: r.parent(objectindex.Gateway, r.gateway), UID: r.gateway.UID, isDefault: HasScope(r.gateway.Spec.DefaultScope)}
	for i := range r.gateway.Spec.Listeners {
		g.Listeners = append(g.Listeners, r.listener(&g.Parent, &r.gateway.Spec.Listeners[i]))
	}
	contenders := markConflicts(nil, g.Listeners)
	for _, s := range sets {
		set := new(r.parent(objectindex.ListenerSet, s))
		g.Sets = append(g.Sets, set)
		if refusal := r.rejectionOfSet(g, s.Namespace); refusal.Found() {
			set.conditions = rejectedSet(refusal, s.Generation)
			continue
		}
		for _, spec := range s.Spec.Listeners {
			set.Listeners = append(set.Listeners, r.listener(set, new(gatewayv1.Listener(spec))))
		}
		contenders = markConflicts(contenders, markExcess(len(contenders), set.Listeners, limit))
		set.conditions = r.setConditions(set)
	}
	markOverlaps(contenders)

	var secrets []ir.Secret
	g.Ports, secrets = openPorts(contenders)
	certificate, unresolved := r.clientCertificate(g.Ref)
	if certificate.Name != "" {
		g.ClientCertificate, secrets = certificate.Name, append(secrets, certificate)
	}
	g.Secrets = SortSecrets(secrets)
	g.conditions = r.gatewayConditions(g, unresolved)
	return g
}

func (r reader) parent(kind string, o metav1.Object) Parent {
	return Parent{Kind: kind, NamespacedName: objectindex.NameOf(o), Gateway: objectindex.NameOf(r.gateway), Generation: o.GetGeneration()}
}

// rejectionOfSet returns why a Gateway does not accept ListenerSets from a namespace, if it does not. The namespace
// rules are the same as for routes, except that no namespace is allowed by default.
func (r reader) rejectionOfSet(g *Gateway, namespace string) report.Problem {
	allowed := gatewayv1.RouteNamespaces{From: new(gatewayv1.NamespacesFromNone)}
	if spec := r.gateway.Spec.AllowedListeners; spec != nil && spec.Namespaces != nil {
		allowed = gatewayv1.RouteNamespaces{From: cmp.Or(spec.Namespaces.From, allowed.From), Selector: spec.Namespaces.Selector}
	}
	asListener := &gatewayv1.Listener{AllowedRoutes: &gatewayv1.AllowedRoutes{Namespaces: &allowed}}
	if why := route.NamespaceNotAllowed(asListener, g.Namespace, namespace, r.cluster.NamespaceLabels(namespace)); why != "" {
		return report.New(gatewayv1.ListenerSetReasonNotAllowed, "spec.allowedListeners of the Gateway does not allow the ListenerSet: "+why)
	}
	if !slices.ContainsFunc(g.Listeners, (*Listener).isAccepted) {
		return report.New(gatewayv1.ListenerSetReasonParentNotAccepted, "The Gateway is not accepted; see its conditions")
	}
	return report.Problem{}
}

// markExcess rejects the listeners of a ListenerSet that would exceed the Gateway's limit, and returns the listeners
// that fit. others is the number of listeners that precede them.
func markExcess(others int, listeners []*Listener, limit report.Limit) []*Listener {
	if !limit.IsExceededBy(others + len(listeners)) {
		return listeners
	}
	available := max(0, int(limit)-others)
	for _, l := range listeners[available:] {
		l.unsupported = report.Newf(gatewayv1.ListenerEntryReasonTooManyListeners,
			"The Gateway and older ListenerSets have %d listeners, and the limit is %d; use another Gateway", others, limit)
	}
	return listeners[:available]
}

// SortSecrets sorts the secrets by name in place, and returns them without duplicate names.
func SortSecrets(secrets []ir.Secret) []ir.Secret {
	slices.SortStableFunc(secrets, func(a, b ir.Secret) int { return cmp.Compare(a.Name, b.Name) })
	return slices.CompactFunc(secrets, func(a, b ir.Secret) bool { return a.Name == b.Name })
}
