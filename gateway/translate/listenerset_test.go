package translate

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate/input"
)

// addListenerSets adds ListenerSets with 10 listeners for HTTPS each to a Gateway.
func addListenerSets(r *input.Resources, gateway gatewayv1.ObjectName, count int) {
	for i := range count {
		s := &gatewayv1.ListenerSet{Namespace: "demo", Name: fmt.Sprint("set-", i)}
		s.Spec.ParentRef.Name = gateway
		for j := range 10 {
			s.Spec.Listeners = append(s.Spec.Listeners, gatewayv1.ListenerEntry{
				Name: gatewayv1.SectionName(fmt.Sprint("l", j)), Port: 443, Protocol: gatewayv1.HTTPSProtocolType,
				Hostname: new(gatewayv1.Hostname(fmt.Sprintf("%d.team-%d.example.com", j, i))),
				TLS:      &gatewayv1.ListenerTLSConfig{CertificateRefs: []gatewayv1.SecretObjectReference{{Name: "certificate"}}},
			})
		}
		r.ListenerSets = append(r.ListenerSets, s)
	}
}

func TestManyListeners(t *testing.T) {
	r := largeCluster(0, 0)
	r.Secrets = readResources(t, "testdata/cluster.yaml").Secrets
	r.Gateways[0].Spec.AllowedListeners = &gatewayv1.AllowedListeners{Namespaces: &gatewayv1.ListenerNamespaces{From: ptr.To(gatewayv1.NamespacesFromSame)}}
	addListenerSets(r, "gateway", 10)
	gateway := types.NamespacedName{Namespace: "demo", Name: "gateway"}

	t.Run("the size of the tables is proportional to their number", func(t *testing.T) {
		hosts := 0
		for _, table := range New(Options{ControllerName: controllerName}).Translate(r).Snapshots[gateway].Tables {
			hosts += len(table.Hosts)
		}
		if hosts != 200 {
			t.Errorf("the tables of 100 listeners have %d hosts, want 2 for each", hosts)
		}
	})
	t.Run("beyond the limit, those of the last ListenerSets are not accepted", func(t *testing.T) {
		// The Gateway has one itself.
		result := New(Options{ControllerName: controllerName, Limits: Limits{Listeners: 96}}).Translate(r)
		if got := len(result.Snapshots[gateway].Tables); got != 96 {
			t.Errorf("%d listeners are served, want 96", got)
		}
		for i, l := range result.ListenerSets[types.NamespacedName{Namespace: "demo", Name: "set-9"}].Listeners {
			want := string(gatewayv1.ListenerReasonAccepted)
			if i >= 5 {
				want = string(gatewayv1.ListenerEntryReasonTooManyListeners)
			}
			if got := l.Conditions[1].Reason; got != want {
				t.Errorf("listener %s has the reason %s, want %s", l.Name, got, want)
			}
		}
	})
}
