package admin

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/internal/redact"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// gateway is the admin API's view of one Gateway, built from one translation. It is immutable.
type gateway struct {
	key           types.NamespacedName
	name, version string
	// namespaces contains the Gateway's own namespace and the namespaces of its routes.
	namespaces sets.Set[string]
	objects    *input.Resources
	snapshot   *ir.Snapshot
	table      func() (*routing.Table, error)
	envoy      bool

	listeners []adminapi.Listener
	routes    []*route
	policies  []adminapi.Policy
	backends  map[string]adminapi.Backend
	// providers contains the configurations of the valid AIServices, keyed by backend name.
	providers map[string]*aiservice.Config

	sharedAliases func() []adminapi.SharedAlias
}

// parents maps the KIND/NAMESPACE/NAME of each Gateway, and of each of its ListenerSets, to the Gateway.
type parents map[string]*gateway

// find returns the Gateway that a parentRef refers to, or nil. namespace is the referring object's namespace.
func (p parents) find(namespace string, ref gatewayv1.ParentReference) *gateway {
	return p[reference(ptr.Deref(ref.Kind, "Gateway"), ref.Namespace, namespace, ref.Name)]
}

// reference formats an object reference as KIND/NAMESPACE/NAME. The namespace defaults to from, the referring object's
// namespace.
func reference(kind gatewayv1.Kind, namespace *gatewayv1.Namespace, from string, name gatewayv1.ObjectName) string {
	return string(kind) + "/" + string(ptr.Deref(namespace, gatewayv1.Namespace(from))) + "/" + string(name)
}

// newGateways returns the views of the Gateways that this control plane manages, sorted by name.
func newGateways(objects *input.Resources, result *translate.Result, published map[types.NamespacedName]*xds.Resources) []*gateway {
	p := parents{}
	for _, o := range objects.Gateways {
		key := client.ObjectKeyFromObject(o)
		status := result.Gateways[key]
		if status == nil {
			continue
		}
		g := &gateway{
			key: key, name: key.String(), namespaces: sets.New(key.Namespace), objects: objects, snapshot: result.Snapshots[key],
			table: sync.OnceValues(func() (*routing.Table, error) { return compile(published[key]) }),
			envoy: meta.IsStatusConditionTrue(status.Conditions, names.ConditionEnvoy),
		}
		if resources := published[key]; resources != nil {
			g.version = resources.Version
		}
		for i, l := range o.Spec.Listeners {
			g.addListener("", l, status.Listeners[i])
		}
		g.addBackends()
		g.sharedAliases = sync.OnceValue(g.findSharedAliases)
		p["Gateway/"+g.name] = g
	}
	gateways := slices.SortedFunc(maps.Values(p), func(a, b *gateway) int { return cmp.Compare(a.name, b.name) })
	p.addListenerSets(objects, result)
	p.addRoutes(objects, result)
	p.addPolicies(objects, result)
	return gateways
}

func (p parents) addListenerSets(objects *input.Resources, result *translate.Result) {
	for _, o := range slices.SortedFunc(slices.Values(objects.ListenerSets), func(a, b *gatewayv1.ListenerSet) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	}) {
		key := client.ObjectKeyFromObject(o)
		status := result.ListenerSets[key]
		if status == nil {
			continue
		}
		g := p[reference("Gateway", o.Spec.ParentRef.Namespace, o.Namespace, o.Spec.ParentRef.Name)]
		p["ListenerSet/"+key.String()] = g
		for i, l := range o.Spec.Listeners {
			// If the Gateway does not allow the ListenerSet, its listeners have no status, so the ListenerSet's
			// conditions are used.
			own := gatewayv1.ListenerStatus{Conditions: status.Conditions}
			if i < len(status.Listeners) {
				own = gatewayv1.ListenerStatus(status.Listeners[i])
			}
			g.addListener(key.String(), gatewayv1.Listener(l), own)
		}
	}
}

func (g *gateway) addListener(set string, l gatewayv1.Listener, status gatewayv1.ListenerStatus) {
	g.listeners = append(g.listeners, adminapi.Listener{
		Gateway: g.name, ListenerSet: set, Name: string(l.Name), Protocol: string(l.Protocol), Port: l.Port, Hostname: string(ptr.Deref(l.Hostname, "")),
		Accepted: accepted(status.Conditions), Routes: status.AttachedRoutes, Problems: appendProblems(nil, status.Conditions),
	})
}

func accepted(list []metav1.Condition) bool { return meta.IsStatusConditionTrue(list, "Accepted") }

// abnormal maps each condition type to the status that indicates a problem.
var abnormal = map[string]metav1.ConditionStatus{
	"Accepted": metav1.ConditionFalse, "ResolvedRefs": metav1.ConditionFalse, "Programmed": metav1.ConditionFalse,
	"Conflicted": metav1.ConditionTrue, "PartiallyInvalid": metav1.ConditionTrue, conditions.IgnoredFields: metav1.ConditionTrue,
	conditions.DetachedGuard: metav1.ConditionTrue, conditions.DataPlanesBehind: metav1.ConditionTrue, conditions.UnmatchedPrices: metav1.ConditionTrue,
	conditions.Shadowed: metav1.ConditionTrue, conditions.FallbackResolved: metav1.ConditionFalse, conditions.GuardsDiffer: metav1.ConditionTrue,
	conditions.AuditLogReady: metav1.ConditionFalse,
}

func appendProblems(problems []string, list []metav1.Condition) []string {
	for _, c := range list {
		if abnormal[c.Type] != c.Status {
			continue
		}
		message := redact.Condition(c.Message)
		if !slices.ContainsFunc(problems, func(p string) bool { return strings.Contains(p, message) }) {
			problems = append(problems, message)
		}
	}
	return problems
}
