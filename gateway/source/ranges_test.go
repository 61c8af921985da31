package source

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/internal/egress"
)

// No data plane runs, so nothing connects to these addresses.
func TestRangesOfTheClusterReachDataPlanes(t *testing.T) {
	f := newFixture(t, server, func(o *Options) { o.Namespace = "default" })
	own, g, r := class(), gateway("llm", http), route("a", "llm", "named")
	own.Name, g.Spec.GatewayClassName = f.namespace, gatewayv1.ObjectName(f.namespace)
	own.Spec.ParametersRef = &gatewayv1.ParametersReference{Kind: "ConfigMap", Name: f.namespace, Namespace: new(gatewayv1.Namespace("default"))}
	backends := make([]gatewayv1.HTTPBackendRef, 2)
	for i, name := range []gatewayv1.ObjectName{"named", "literal"} {
		backends[i].Group, backends[i].Kind, backends[i].Name = new(gatewayv1.Group("gangway.dev")), new(gatewayv1.Kind("AIService")), name
	}
	r.Spec.Rules[0].BackendRefs = backends
	provider := func(name, endpoint string) *gangwayv1alpha1.AIService {
		return &gangwayv1alpha1.AIService{Name: name, Spec: gangwayv1alpha1.AIServiceSpec{Provider: "openai", Model: "m", Endpoint: endpoint}}
	}
	parameters := &corev1.ConfigMap{Namespace: "default", Name: f.namespace, Data: map[string]string{"clusterRanges": "2600:2::/56"}}
	// The tests share the API server.
	create := func(objects ...client.Object) {
		f.create(objects...)
		for _, o := range objects {
			t.Cleanup(func() { _ = server.Client.Delete(context.Background(), o) })
		}
	}
	create(parameters, own, g, r, provider("named", "https://api.example.com"), provider("literal", "https://[2600:1::7]"))
	await := func(ranges, problem string) {
		t.Helper()
		var got, message string
		for deadline := time.After(3 * timeout); got != ranges || !strings.Contains(message, problem); {
			select {
			case result := <-f.results:
				got, message = rangesAndProblem(result, f.namespace)
			case <-deadline:
				t.Fatalf("data planes get %s, want %s; the status is %q", got, ranges, message)
			}
		}
	}
	await(`["2600:2::/56"]`, "")

	create(&corev1.Node{
		Name: f.namespace, Spec: corev1.NodeSpec{PodCIDRs: []string{"10.1.0.0/24", "2600:1::/64"}},
		Status: corev1.NodeStatus{Addresses: []corev1.NodeAddress{{Type: corev1.NodeExternalIP, Address: "1.2.3.4"}, {Type: corev1.NodeHostName, Address: "a"}}},
	})
	await(`["1.2.3.4/32","2600:1::/64","2600:2::/56"]`, "belongs to the cluster")

	cidr := &networkingv1.ServiceCIDR{Name: f.namespace, Spec: networkingv1.ServiceCIDRSpec{CIDRs: []string{"34.118.224.0/20"}}}
	switch err := server.Client.Create(t.Context(), cidr); {
	case meta.IsNoMatchError(err):
		t.Log("This Kubernetes has no ServiceCIDRs, and the translation works without them")
	case err != nil:
		t.Fatal(err)
	default:
		// Otherwise, the Services of later tests could get addresses from it.
		defer server.Client.Delete(t.Context(), cidr) //nolint:errcheck // The test is over.
		await(`["1.2.3.4/32","34.118.224.0/20","2600:1::/64","2600:2::/56"]`, "")
	}
}

func rangesAndProblem(r *translate.Result, namespace string) (ranges, problem string) {
	if s := r.Snapshots[types.NamespacedName{Namespace: namespace, Name: "llm"}]; s != nil {
		for _, f := range s.Filters {
			if f.Name == egress.ClusterFilter {
				ranges = string(f.Config)
			}
		}
	}
	return ranges, fmt.Sprint(r.Policies[translate.PolicyName{Kind: "AIService", Namespace: namespace, Name: "literal"}])
}

func TestSingleAddressesStandInForRanges(t *testing.T) {
	r := &input.Resources{
		Services: []*corev1.Service{
			{Spec: corev1.ServiceSpec{ClusterIPs: []string{"34.118.224.7", "fd00::7"}, ExternalIPs: []string{"1.2.3.4"}}},
			{Spec: corev1.ServiceSpec{ClusterIPs: []string{corev1.ClusterIPNone}}},
		},
		Pods: []*corev1.Pod{{Status: corev1.PodStatus{PodIPs: []corev1.PodIP{{IP: "10.1.0.1"}, {IP: "2600:1::7"}}}}},
	}
	for _, o := range []any{r.Services[0], r.Pods[0]} {
		_, _ = strip(o) // It does not fail.
	}
	if got := fmt.Sprint(reportedRanges(r, nil, nil)); got != "[34.118.224.7/32 2600:1::7/128]" {
		t.Errorf("got %s", got)
	}
}
