package gateway

import (
	"context"
	"errors"
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Each mistake is reported on the object that has it, and no request to another route fails.
func TestMistakesAreContained(t *testing.T) {
	t.Parallel()
	requiresGangway(t)
	ns, other := namespace(t, nil), namespace(t, nil)
	host := hostOf(ns, "llm")
	s, g := slowModelServing(t, ns, refTo(host)), makeGateway(ns, listener(nil))
	create(t, g, s.Object)
	address := s.waitReady(t)
	waitServed(t, httpClient(g, nil), address, "llm")
	stop := modelserver.StartLoad(t.Context(), httpClient(g, nil), address, "llm")

	create(t, &corev1.Secret{
		Namespace: ns, Name: "malformed",
		Type: corev1.SecretTypeTLS,
		Data: map[string][]byte{corev1.TLSCertKey: []byte("no certificate"), corev1.TLSPrivateKeyKey: []byte("no key")},
	})
	https := func(name gatewayv1.SectionName, port gatewayv1.PortNumber, secret gatewayv1.ObjectName) gatewayv1.Listener {
		return gatewayv1.Listener{Name: name, Port: port, Protocol: gatewayv1.HTTPSProtocolType, TLS: &gatewayv1.ListenerTLSConfig{
			CertificateRefs: []gatewayv1.SecretObjectReference{{Name: secret}},
		}}
	}
	edit(t, g, func(g *gatewayv1.Gateway) {
		g.Spec.Listeners = append(g.Spec.Listeners,
			https("missing-secret", 8443, "missing"),
			https("malformed-secret", 8444, "malformed"),
			gatewayv1.Listener{Name: "unknown-protocol", Port: 9000, Protocol: "example.com/unknown"},
			gatewayv1.Listener{Name: "conflict-http", Port: 9001, Protocol: gatewayv1.HTTPProtocolType},
			https("conflict-https", 9001, "missing"),
		)
	})
	for name, want := range map[gatewayv1.SectionName]struct{ condition, reason string }{
		"missing-secret":   {string(gatewayv1.ListenerConditionResolvedRefs), string(gatewayv1.ListenerReasonInvalidCertificateRef)},
		"malformed-secret": {string(gatewayv1.ListenerConditionResolvedRefs), string(gatewayv1.ListenerReasonInvalidCertificateRef)},
		"unknown-protocol": {string(gatewayv1.ListenerConditionAccepted), string(gatewayv1.ListenerReasonUnsupportedProtocol)},
		"conflict-http":    {string(gatewayv1.ListenerConditionConflicted), string(gatewayv1.ListenerReasonProtocolConflict)},
		"conflict-https":   {string(gatewayv1.ListenerConditionConflicted), string(gatewayv1.ListenerReasonProtocolConflict)},
	} {
		gangwaytesting.Eventually(t, "the listener's status", func(ctx context.Context) error {
			if err := k8s.Get(ctx, client.ObjectKeyFromObject(g), g); err != nil {
				return err
			}
			for _, l := range g.Status.Listeners {
				if l.Name == name {
					return reasonDiffers(l.Conditions, want.condition, want.reason)
				}
			}
			return fmt.Errorf("the status has no listener %q", name)
		})
	}

	backend := func(namespace *gatewayv1.Namespace) []gatewayv1.HTTPBackendRef {
		return []gatewayv1.HTTPBackendRef{{
			Namespace: namespace, Name: "missing", Port: ptr.To[gatewayv1.PortNumber](80),
		}}
	}
	for name, tc := range map[string]struct {
		rule              gatewayv1.HTTPRouteRule
		condition, reason string
	}{
		"missing-backend": {
			gatewayv1.HTTPRouteRule{BackendRefs: backend(nil)},
			string(gatewayv1.RouteConditionResolvedRefs), string(gatewayv1.RouteReasonBackendNotFound),
		},
		"backend-not-granted": {
			gatewayv1.HTTPRouteRule{BackendRefs: backend(new(gatewayv1.Namespace(other)))},
			string(gatewayv1.RouteConditionResolvedRefs), string(gatewayv1.RouteReasonRefNotPermitted),
		},
		"regular-expression": {
			gatewayv1.HTTPRouteRule{Matches: []gatewayv1.HTTPRouteMatch{{Headers: []gatewayv1.HTTPHeaderMatch{{
				Type: ptr.To(gatewayv1.HeaderMatchRegularExpression), Name: "model", Value: "(",
			}}}}},
			string(gatewayv1.RouteConditionAccepted), string(gatewayv1.RouteReasonUnsupportedValue),
		},
	} {
		route := &gatewayv1.HTTPRoute{
			Namespace: ns, Name: name,
			Spec: gatewayv1.HTTPRouteSpec{
				CommonRouteSpec: gatewayv1.CommonRouteSpec{ParentRefs: []gatewayv1.ParentReference{{Name: gatewayv1.ObjectName(g.Name)}}},
				Hostnames:       []gatewayv1.Hostname{gatewayv1.Hostname(hostOf(ns, name))},
				Rules:           []gatewayv1.HTTPRouteRule{tc.rule},
			},
		}
		create(t, route)
		gangwaytesting.Eventually(t, "the route's status", func(ctx context.Context) error {
			if err := k8s.Get(ctx, client.ObjectKeyFromObject(route), route); err != nil {
				return err
			}
			if len(route.Status.Parents) != 1 {
				return fmt.Errorf("HTTPRoute %s has the status of %d parents, want 1", name, len(route.Status.Parents))
			}
			return reasonDiffers(route.Status.Parents[0].Conditions, tc.condition, tc.reason)
		})
	}

	if result := stop(); len(result.Failed) > 0 || result.Sent < 10 {
		t.Errorf("%d of %d requests failed, want none of at least 10: %q", len(result.Failed), result.Sent, result.Failed[:min(3, len(result.Failed))])
	}
}

// reasonDiffers returns nil if a condition has the reason.
func reasonDiffers(conditions []metav1.Condition, kind, reason string) error {
	c := meta.FindStatusCondition(conditions, kind)
	if c == nil {
		return errors.New("there is no condition " + kind)
	}
	if c.Reason != reason {
		return fmt.Errorf("%s has reason %s (%s), want %s", kind, c.Reason, c.Message, reason)
	}
	return nil
}
