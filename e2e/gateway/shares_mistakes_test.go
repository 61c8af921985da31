package gateway

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// ownCanaryRoute has a host and a name that the route of a model has too.
const ownCanaryRoute = `
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: own}
spec:
  parentRefs: [{name: %s}]
  hostnames: [%s]
  rules:
  - matches: [{headers: [{name: X-Gateway-Model-Name, value: chat}]}]
    backendRefs:
    - {group: workload.serving.volcano.sh, kind: ModelServing, name: old, weight: 9}
    - {group: workload.serving.volcano.sh, kind: ModelServing, name: next, weight: 1}`

func TestMistakesWithWeightAndFallbackAreExplainedAndHarmless(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	t.Parallel()
	g := makeGateway(namespace(t, nil), listener(func(l *gatewayv1.Listener) {
		l.AllowedRoutes = &gatewayv1.AllowedRoutes{Namespaces: &gatewayv1.RouteNamespaces{From: new(gatewayv1.NamespacesFromAll)}}
	}))
	create(t, g)
	h := sharedHostOn(t, g)
	const allowsAll = `allowedNamespaces: ["*"]`
	old := h.standIn(t, "old", "aliases: [chat], "+allowsAll)
	create(t, old.ModelServing)
	h.awaitNames(t, "chat")
	onlyOld := func(r reply) error { return hasAll(r.ServedBy, "old-") }
	h.keepAsking(t, "chat", onlyOld)
	next, foreign := h.standIn(t, "next", allowsAll), h.standIn(t, "foreign", "namespace: "+h.ns)
	foreign.Namespace = namespace(t, nil)
	create(t, next.ModelServing, foreign.ModelServing)
	h.awaitNames(t, "next", "foreign")

	t.Run("only one model has a weight", func(t *testing.T) {
		t.Log(next.patchRef(t, halfOfChat))
		awaitCondition(t, h.ns, "ms/next", "RouteReady", "False HostConflict", "chat", "weight")
		next.patchRef(t, "aliases: null, weight: null")
		next.waitSettled(t)
	})
	t.Run("the alias is in another namespace", func(t *testing.T) {
		old.patchRef(t, "weight: 50")
		t.Log(foreign.patchRef(t, halfOfChat))
		awaitCondition(t, foreign.Namespace, "ms/foreign", "RouteReady", "False HostConflict", "chat", "namespace")
	})
	t.Run("the fallback is unknown", func(t *testing.T) {
		if err := hasAll(old.patchRef(t, "fallback: nxet"), "Warning: spec.gatewayRef.fallback", `correct "nxet"`); err != nil {
			t.Error(err)
		}
		awaitCondition(t, h.ns, "ms/old", "FallbackResolved", "False", "nxet")
		old.waitSettled(t)
		old.patchRef(t, "fallback: next")
		awaitCondition(t, h.ns, "ms/old", "FallbackResolved", "True")
	})
	t.Run("the fallback is in another namespace", func(t *testing.T) {
		create(t, h.withoutServer(t, "down", "fallback: foreign, "+allowsAll).ModelServing)
		awaitCondition(t, h.ns, "ms/down", "FallbackResolved", "False", "foreign", "namespace")
		h.awaitNames(t, "foreign")
		h.awaitOnEachPlane(t, "the other team gets no prompt", func(ctx context.Context, plane string) error {
			return h.chat(ctx, plane, "down", "hello").refusedWith(http.StatusServiceUnavailable, "no_server")
		})
	})
	t.Run("the route of a model shadows an HTTPRoute", func(t *testing.T) {
		applyIn(t, h.ns, fmt.Sprintf(ownCanaryRoute, g.Name, h.host))
		awaitCondition(t, h.ns, "httproute/own", "gangway.dev/Shadowed", "True", "old", "weight")
	})
	t.Run("the Gateway runs Envoy", testWeightAndFallbackOnEnvoy)
}

// The Pods of Envoy are only simulated, so this test sends no request.
func testWeightAndFallbackOnEnvoy(t *testing.T) {
	g := makeGateway(namespace(t, nil), listener(nil))
	g.Spec.GatewayClassName = classWith(t, g.Namespace, map[string]string{"proxy": "envoy", "image": "registry.example.com/envoy:v1"})
	h := sharedHost{gateway: g, ns: g.Namespace, host: hostOf(g.Namespace, "llm")}
	m := h.withoutServer(t, "old", "aliases: [chat]")
	create(t, g, m.ModelServing, h.withoutServer(t, "small", "").ModelServing)
	awaitCondition(t, h.ns, "ms/small", "RouteReady", "True")
	m.awaitWarning(t, "weight", "90", "90 has no effect")
	m.awaitWarning(t, "fallback", "small", `"small" has no effect, because the Gateway runs Envoy`)
	awaitCondition(t, h.ns, "ms/old", "RouteReady", "True")
}

// awaitWarning sets a field of the gatewayRef until kubectl warns of it. Admission learns that a new Gateway runs Envoy from
// its status, a moment after the Gateway is created.
func (m *model) awaitWarning(t *testing.T, field, value, want string) {
	t.Helper()
	gangwaytesting.Eventually(t, "a warning for "+field, func(context.Context) error {
		m.patchRef(t, field+": null")
		return hasAll(m.patchRef(t, field+": "+value), "Warning: spec.gatewayRef."+field, want)
	})
}
