package translate

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/attachment"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
)

// Only routes and policies change, so that no change of a Gateway repairs a mistake. Conflicts are frequent.
func TestChangesOfRoutesAndPoliciesGiveTheSameResultAsNewTranslation(t *testing.T) {
	conflicts, options := 0, Options{ControllerName: controllerName}
	for seed := range uint64(12) {
		w := &randomWorld{Rand: rand.New(rand.NewPCG(seed, 1)), Resources: readResources(t, "testdata/cluster.yaml"), connections: seed%3 == 0}
		for _, name := range []string{"a", "b", "c"} {
			meta := metav1.ObjectMeta{Namespace: "demo", Name: name}
			g := &gatewayv1.Gateway{ObjectMeta: meta, Spec: gatewayv1.GatewaySpec{GatewayClassName: "gangway", AllowedListeners: w.gateway(meta).Spec.AllowedListeners}}
			g.Spec.Listeners = []gatewayv1.Listener{
				{Name: "l0", Port: 80, Protocol: gatewayv1.HTTPProtocolType},
				{Name: "l1", Port: 80, Protocol: gatewayv1.HTTPProtocolType, Hostname: new(gatewayv1.Hostname("*.example.com"))},
				{Name: "tcp", Port: 1, Protocol: gatewayv1.TCPProtocolType},
				{Name: "tls", Port: 2, Protocol: gatewayv1.TLSProtocolType, TLS: &gatewayv1.ListenerTLSConfig{CertificateRefs: []gatewayv1.SecretObjectReference{{Name: "certificate"}}}},
			}
			w.Gateways, w.ListenerSets = append(w.Gateways, g), append(w.ListenerSets, w.listenerSet(meta))
		}
		translator := New(options)
		translator.Translate(w.Resources)
		for step := range 200 {
			change := w.changeRouteOrPolicy()
			got, computed := translator.work(w.Resources)
			if want, all := New(options).work(w.Resources); !reflect.DeepEqual(want, got) || computed >= all {
				t.Fatalf("seed %d, step %d, %s: a full translation, or (-new +changed):\n%s", seed, step, change, cmp.Diff(want, got))
			}
			if status := fmt.Sprint(got.Routes); strings.Contains(status, attachment.ReasonHostnameConflict) || strings.Contains(status, "older routes receive the connections") {
				conflicts++
			}
		}
	}
	if conflicts < 500 {
		t.Errorf("only %d translations had a conflict", conflicts)
	}
}

func (w *randomWorld) changeRouteOrPolicy() string {
	meta := metav1.ObjectMeta{Namespace: "demo", Name: pick(w, "a", "b", "c", "d", "e", "f", "g", "h")}
	switch w.IntN(8) {
	case 0:
		return put(w, &w.BackendTLSPolicies, w.policy(meta))
	case 1:
		return put[metav1.Object](w, &w.Policies, &gangwayv1alpha1.BackendLBPolicy{ObjectMeta: meta, Spec: gangwayv1alpha1.BackendLBPolicySpec{
			TargetRefs: policyRefs(pick(w, "Service/a", "Service/b")), CircuitBreaker: &gangwayv1alpha1.CircuitBreaker{MaxInflightRequests: w.Int32N(9)},
		}})
	case 2, 3:
		target := func() string {
			return pick(w, policy.RouteTargets...) + pick(w, "/a", "/b", "/c") + pick(w, "", "", "/l1")
		}
		return put[metav1.Object](w, &w.Policies, guard(meta.Name, pick(w, "", "certificate", "missing"), target(), target()))
	default:
		return w.changeRoute(meta)
	}
}
