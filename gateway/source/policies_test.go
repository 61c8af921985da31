package source

import (
	"context"
	"errors"
	"maps"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

// awaitRoute waits for a translation in which the only route of a Gateway meets a condition.
func (f *fixture) awaitRoute(gateway types.NamespacedName, what string, is func(*ir.Route) bool) *ir.Route {
	f.Helper()
	for deadline := time.After(3 * timeout); ; {
		select {
		case r := <-f.results:
			if s := r.Snapshots[gateway]; s != nil && len(s.Tables[0].Hosts) > 0 && is(s.Tables[0].Hosts[0].Routes[0]) {
				return s.Tables[0].Hosts[0].Routes[0]
			}
		case <-deadline:
			f.Fatal("the route is not " + what)
		}
	}
}

func TestPolicyWhoseCRDAndSecretArriveLater(t *testing.T) {
	crd := &apiextensionsv1.CustomResourceDefinition{}
	key := client.ObjectKey{Name: "tokenpolicies.gangway.dev"}
	if err := server.Client.Get(t.Context(), key, crd); err != nil {
		t.Fatal(err)
	}
	server.DeleteCRD(t, crd.Name)
	f := newFixture(t, server)
	f.create(class(), gateway("llm", http), route("a", "llm", "a"))
	name, anyRoute := types.NamespacedName{Namespace: f.namespace, Name: "llm"}, func(*ir.Route) bool { return true }
	f.awaitRoute(name, "served without the CRD", anyRoute)

	f.create(&apiextensionsv1.CustomResourceDefinition{Name: crd.Name, Spec: crd.Spec})
	policy := &gangwayv1alpha1.TokenPolicy{Namespace: f.namespace, Name: "keys", Spec: gangwayv1alpha1.TokenPolicySpec{
		APIKeys: &gangwayv1alpha1.TokenPolicyKeys{Secret: "keys"},
		TargetRefs: []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{
			Group: gatewayv1.GroupName, Kind: "HTTPRoute", Name: "a",
		}},
	}}
	gangwaytesting.Eventually(t, "the policy is created", func(ctx context.Context) error { return server.Client.Create(ctx, policy) })
	f.awaitRoute(name, "closed without the Secret", func(r *ir.Route) bool { return r.Closed != "" })

	secret := &corev1.Secret{Name: "keys", Data: map[string][]byte{"alice": []byte("sk-alice")}}
	f.create(secret)
	f.awaitRoute(name, "guarded", func(r *ir.Route) bool { return r.Closed == "" && len(r.Filters) == 1 })
	replica := newFixture(t, server, func(o *Options) { o.SettleDelay, o.SettleMax = time.Hour, time.Hour })
	if r := replica.awaitRoute(name, "served by another replica", anyRoute); len(r.Filters) != 1 {
		t.Errorf("the first translation of another replica has the route %+v", r)
	}

	secret.Data = nil
	if err := server.Client.Update(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(t, "the key is withdrawn without settling", func(context.Context) error {
		select {
		case r := <-replica.results:
			filters := r.Snapshots[name].Filters // The first is the key for stored responses.
			return gangwaytesting.Equal("{}", string(filters[len(filters)-1].Secret))
		default:
			return errors.New("there is no new translation")
		}
	})

	if err := server.Client.Delete(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	f.awaitRoute(name, "closed again", func(r *ir.Route) bool { return r.Closed != "" })
}

func TestGatewayChangesOnlyTheParametersThatItsClassAllows(t *testing.T) {
	c, g := class(), gateway("llm")
	c.Spec.ParametersRef = &gatewayv1.ParametersReference{Kind: "ConfigMap", Name: "class", Namespace: new(gatewayv1.Namespace("system"))}
	g.Spec.Infrastructure = &gatewayv1.GatewayInfrastructure{ParametersRef: &gatewayv1.LocalParametersReference{Kind: "ConfigMap", Name: "own"}}
	r := &input.Resources{GatewayClasses: []*gatewayv1.GatewayClass{c}, Gateways: []*gatewayv1.Gateway{g}, ConfigMaps: []*corev1.ConfigMap{
		{Namespace: "system", Name: "class", Data: map[string]string{"proxy": "envoy\n", "replicas": "many"}},
		{Name: "own", Data: map[string]string{"proxy": "gangway", "replicas": "3"}},
	}}
	for namespace, want := range map[string]map[string]string{"system": {"proxy": "envoy", "replicas": "3"}, "other": {"replicas": "3"}} {
		got := parameters(r, namespace)[client.ObjectKeyFromObject(g)]
		delete(got, auditlog.TargetParameter) // It is derived from the others, and has its own tests.
		if !maps.Equal(got, want) {
			t.Errorf("with the control plane in %s, the parameters are %v, want %v", namespace, got, want)
		}
	}
}

func TestOnlyTheGatewaysInTheStatusOfKeysAreAChange(t *testing.T) {
	before := &gangwayv1alpha1.TokenPolicy{Spec: gangwayv1alpha1.TokenPolicySpec{APIKeys: &gangwayv1alpha1.TokenPolicyKeys{}}}
	served := before.DeepCopy()
	served.Status.Ancestors = []gatewayv1.PolicyAncestorStatus{{AncestorRef: gatewayv1.ParentReference{Name: "llm"}}}
	accepted := served.DeepCopy()
	accepted.Status.Ancestors[0].Conditions = []metav1.Condition{{Type: "Accepted"}}
	if gateway, condition := policyChanged(before, served), policyChanged(served, accepted); !gateway || condition {
		t.Errorf("a new Gateway is a change: %t, and a new condition: %t", gateway, condition)
	}
}
