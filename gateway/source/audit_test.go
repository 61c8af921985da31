package source

import (
	"context"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

func TestTheAuditDestinationReachesTheProxyPods(t *testing.T) {
	f := newFixture(t, server, func(o *Options) { o.Namespace = "default" })
	own, g := class(), gateway("llm", http)
	own.Name, g.Spec.GatewayClassName = f.namespace, gatewayv1.ObjectName(f.namespace)
	own.Spec.ParametersRef = &gatewayv1.ParametersReference{Kind: "ConfigMap", Name: f.namespace, Namespace: new(gatewayv1.Namespace("default"))}
	g.Spec.Infrastructure = &gatewayv1.GatewayInfrastructure{ParametersRef: &gatewayv1.LocalParametersReference{Kind: "ConfigMap", Name: "llm"}}
	ofClass := &corev1.ConfigMap{
		Namespace: "default", Name: f.namespace, Data: map[string]string{"auditLogEndpoint": "https://a", "auditLogSecret": "headers"},
	}
	ofGateway := &corev1.ConfigMap{Name: "llm", Data: map[string]string{"auditLogEndpoint": "https://mine"}}
	secret := &corev1.Secret{Name: "headers", StringData: map[string]string{"Authorization": "first"}}
	f.create(ofClass, ofGateway, own, g)
	for _, o := range []client.Object{ofClass, own, g} { // The tests share the API server.
		t.Cleanup(func() { _ = server.Client.Delete(context.Background(), o) })
	}
	await := func(want string) {
		t.Helper()
		got := "no translation"
		for deadline := time.After(3 * timeout); got != want; {
			select {
			case result := <-f.results:
				if snapshot := result.Snapshots[client.ObjectKeyFromObject(g)]; snapshot != nil {
					got = describeDestination(snapshot)
				}
			case <-deadline:
				t.Fatalf("the proxy Pods get %q, want %q", got, want)
			}
		}
	}
	update := func(o client.Object) {
		t.Helper()
		if err := server.Client.Update(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	// The class does not allow the Gateway's endpoint, and that mistake does not exempt the Gateway.
	await("https://a/v1/traces auditLogSecret does not exist in the Gateway's namespace, or has no keys")
	f.create(secret)
	await("https://a/v1/traces first")
	secret.Data["Authorization"] = []byte("rotated\n")
	update(secret)
	await("https://a/v1/traces rotated")

	ofClass.Data["allowedInGateways"] = "auditLogEndpoint auditLogSecret"
	update(ofClass)
	await("https://mine/v1/traces ")
	ofGateway.Data["auditLogSecret"] = "headers" // This would send the class's credential to the Gateway's endpoint.
	update(ofGateway)
	await("none")
}

func describeDestination(s *ir.Snapshot) string {
	i := slices.IndexFunc(s.Filters, func(f ir.Filter) bool { return f.Name == auditlog.Filter })
	if i < 0 {
		return "none"
	}
	d := auditlog.DecodeDestination(s.Filters[i].Secret)
	return d.Endpoint.URL + " " + d.Headers.Get("Authorization") + d.SecretProblem
}

func TestAMistypedKeyStillAsksForAnAuditLog(t *testing.T) {
	own := class()
	own.Spec.ParametersRef = &gatewayv1.ParametersReference{Kind: "ConfigMap", Name: "class", Namespace: new(gatewayv1.Namespace("default"))}
	g := gateway("llm", http)
	for key, want := range map[string]bool{"auditLogEndpont": true, "AuditLogEndpoint": true, "replicsa": false} {
		ofClass := &corev1.ConfigMap{Namespace: "default", Name: "class", Data: map[string]string{key: "https://a"}}
		r := &input.Resources{GatewayClasses: []*gatewayv1.GatewayClass{own}, Gateways: []*gatewayv1.Gateway{g}, ConfigMaps: []*corev1.ConfigMap{ofClass}}
		encoded := parameters(r, "default")[client.ObjectKeyFromObject(g)][auditlog.TargetParameter]
		if target := auditlog.DecodeTarget(encoded); encoded == "" || target != (auditlog.Target{IsMistyped: want}) {
			t.Errorf("%s: the target is %q", key, encoded)
		}
	}
}
