// Package listeners is the translation step that reads Gateways, ListenerSets and their certificates. It decides which
// listeners are accepted, and how they share ports. It does not depend on routes.
package listeners

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/certificates"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// Gateways contains the translated Gateways of this controller's GatewayClasses.
type Gateways struct {
	All *memo.Table[types.NamespacedName, *Gateway]
	// Parent returns the referenced Gateway or ListenerSet, or nil if it does not belong to this controller.
	Parent func(objectindex.Ref) *Parent
	// IsOurs reports whether Parent would return a result. A caller that uses IsOurs instead of Parent is not
	// recomputed when the listeners change.
	IsOurs func(objectindex.Ref) bool

	defaults *memo.Table[struct{}, []types.NamespacedName]
}

// Gateway is a translated Gateway, together with its ListenerSets.
type Gateway struct {
	Parent
	UID types.UID
	// Sets are the Gateway's ListenerSets, oldest first.
	Sets []*Parent
	// Ports and Secrets are sorted in the same order as the listeners and secrets of an ir.Snapshot.
	Ports   []Port
	Secrets []ir.Secret
	// ClientCertificate is the name of the Secret with the client certificate for backends, or empty.
	ClientCertificate string

	isDefault bool
}

// Parent is a Gateway or ListenerSet, which routes can name in their parentRefs.
type Parent struct {
	objectindex.Ref
	Gateway    types.NamespacedName
	Generation int64
	// Listeners contains all listeners in the spec, including those that are not accepted. It is empty for a
	// ListenerSet if the Gateway does not allow the ListenerSet, or if none of the Gateway's own listeners is accepted.
	Listeners  []*Listener
	conditions []metav1.Condition
}

// New adds the listeners step to the translator. limit is the maximum number of listeners in a Gateway and its
// ListenerSets combined.
func New(c *objectindex.Cluster, controller gatewayv1.GatewayController, limit report.Limit) *Gateways {
	sets := memo.Group(c.ListenerSets, func(a, b *gatewayv1.ListenerSet) int { return policies.CompareAge(a, b) },
		func(_ types.NamespacedName, s *gatewayv1.ListenerSet, put func(types.NamespacedName, *gatewayv1.ListenerSet)) {
			put(policies.GatewayOf(s), s)
		})
	keyPair := memo.Func(c.Graph, func(of keySource) certificates.KeyPair {
		return certificates.ReadKeyPair(c.Secrets.Get(of.secret), of.use, of.envoy)
	})

	gateways := &Gateways{}
	gateways.All = memo.Each(c.Gateways, func(name types.NamespacedName, g *gatewayv1.Gateway) *Gateway {
		class := c.GatewayClasses.Get(types.NamespacedName{Name: string(g.Spec.GatewayClassName)})
		if class == nil || class.Spec.ControllerName != controller {
			return nil
		}
		return reader{cluster: c, keyPair: keyPair, gateway: g, envoy: c.RunsEnvoy(name)}.read(sets.Get(name), limit)
	})
	gateways.Parent = memo.Func(c.Graph, func(ref objectindex.Ref) *Parent { return findParent(c, gateways.All, ref) })
	gateways.IsOurs = memo.Func(c.Graph, func(ref objectindex.Ref) bool { return gateways.Parent(ref) != nil })
	gateways.defaults = memo.Group(gateways.All, objectindex.CompareNames,
		func(name types.NamespacedName, g *Gateway, put func(struct{}, types.NamespacedName)) {
			if g.isDefault {
				put(struct{}{}, name)
			}
		})
	return gateways
}

// Defaults returns the default Gateways, which set spec.defaultScope.
func (g *Gateways) Defaults() []types.NamespacedName { return g.defaults.Get(struct{}{}) }

// HasScope reports whether a Gateway's spec.defaultScope, or a route's spec.useDefaultGateways, is set to a value other
// than None.
func HasScope(scope gatewayv1.GatewayDefaultScope) bool {
	return scope != "" && scope != gatewayv1.GatewayDefaultScopeNone
}

// ParentOf returns the object that a parentRef names, where namespace is the referring object's namespace. The result
// is empty if the reference is to an API group other than the Gateway API.
func ParentOf(ref *gatewayv1.ParentReference, namespace string) objectindex.Ref {
	if ptr.Deref(ref.Group, gatewayv1.GroupName) != gatewayv1.GroupName {
		return objectindex.Ref{}
	}
	return objectindex.NewRef(string(ptr.Deref(ref.Kind, objectindex.Gateway)), string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(namespace))), string(ref.Name))
}

func findParent(c *objectindex.Cluster, gateways *memo.Table[types.NamespacedName, *Gateway], ref objectindex.Ref) *Parent {
	var gateway types.NamespacedName
	switch ref.Kind {
	case objectindex.Gateway:
		gateway = ref.NamespacedName
	case objectindex.ListenerSet:
		if s := c.ListenerSets.Get(ref.NamespacedName); s != nil {
			gateway = policies.GatewayOf(s)
		}
	}
	g := gateways.Get(gateway)
	if g == nil {
		return nil
	}
	if i := slices.IndexFunc(g.Sets, func(s *Parent) bool { return s.Ref == ref }); i >= 0 {
		return g.Sets[i]
	}
	return &g.Parent
}
