// Package translatetest builds input objects for tests of the translator and its steps.
package translatetest

import (
	"os"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	inferencev1 "sigs.k8s.io/gateway-api-inference-extension/api/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	mcsv1alpha1 "sigs.k8s.io/mcs-api/pkg/apis/v1alpha1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// Read parses the objects in the given YAML files, and fails the test on an error.
func Read(t testing.TB, files ...string) *input.Resources {
	t.Helper()
	var texts []string
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		texts = append(texts, string(data))
	}
	return Parse(t, texts...)
}

// Parse parses the objects in the given YAML texts, and fails the test on an error.
func Parse(t testing.TB, texts ...string) *input.Resources {
	t.Helper()
	scheme := runtime.NewScheme()
	for _, add := range []func(*runtime.Scheme) error{corev1.AddToScheme, discoveryv1.AddToScheme, gatewayv1.Install, workloadv1alpha1.AddToScheme, aiinfrav1alpha1.AddToScheme, inferencev1.Install, mcsv1alpha1.Install, gangwayv1alpha1.AddToScheme} {
		if err := add(scheme); err != nil {
			t.Fatal(err)
		}
	}
	decoder := serializer.NewCodecFactory(scheme, serializer.EnableStrict).UniversalDeserializer()
	r := &input.Resources{}
	for _, text := range texts {
		for document := range strings.SplitSeq(text, "\n---\n") {
			o, _, err := decoder.Decode([]byte(document), nil, nil)
			if err != nil {
				t.Fatalf("%v in\n%s", err, document)
			}
			switch o := o.(type) {
			case *gatewayv1.GatewayClass:
				r.GatewayClasses = append(r.GatewayClasses, o)
			case *gatewayv1.Gateway:
				r.Gateways = append(r.Gateways, o)
			case *gatewayv1.ListenerSet:
				r.ListenerSets = append(r.ListenerSets, o)
			case *gatewayv1.HTTPRoute:
				r.HTTPRoutes = append(r.HTTPRoutes, o)
			case *gatewayv1.GRPCRoute:
				r.GRPCRoutes = append(r.GRPCRoutes, o)
			case *gatewayv1.TLSRoute:
				r.TLSRoutes = append(r.TLSRoutes, o)
			case *gatewayv1.TCPRoute:
				r.TCPRoutes = append(r.TCPRoutes, o)
			case *gatewayv1.UDPRoute:
				r.UDPRoutes = append(r.UDPRoutes, o)
			case *gatewayv1.BackendTLSPolicy:
				r.BackendTLSPolicies = append(r.BackendTLSPolicies, o)
			case *gatewayv1.ReferenceGrant:
				r.ReferenceGrants = append(r.ReferenceGrants, o)
			case *workloadv1alpha1.ModelServing:
				r.ModelServings = append(r.ModelServings, o)
			case *aiinfrav1alpha1.VLLMService:
				r.VLLMServices = append(r.VLLMServices, o)
			case *inferencev1.InferencePool:
				r.InferencePools = append(r.InferencePools, o)
			case *mcsv1alpha1.ServiceImport:
				r.ServiceImports = append(r.ServiceImports, o)
			case *corev1.Pod:
				r.Pods = append(r.Pods, o)
			case *corev1.Namespace:
				r.Namespaces = append(r.Namespaces, o)
			case *corev1.ConfigMap:
				r.ConfigMaps = append(r.ConfigMaps, o)
			case *corev1.Secret:
				r.Secrets = append(r.Secrets, o)
			case *corev1.Service:
				r.Services = append(r.Services, o)
			case *discoveryv1.EndpointSlice:
				r.EndpointSlices = append(r.EndpointSlices, o)
			default:
				if kind, _ := policies.Read(o); kind == nil {
					t.Fatalf("tests do not read a %T", o)
				}
				r.Policies = append(r.Policies, o.(policies.Object))
			}
		}
	}
	return r
}

// RouteNames returns a reference to every route in o, of all kinds.
func RouteNames(o *input.Resources) []objectindex.Ref {
	return slices.Concat(refs(objectindex.HTTPRoute, o.HTTPRoutes), refs(objectindex.GRPCRoute, o.GRPCRoutes),
		refs(objectindex.TLSRoute, o.TLSRoutes), refs(objectindex.TCPRoute, o.TCPRoutes), refs(objectindex.UDPRoute, o.UDPRoutes))
}

func refs[T metav1.Object](kind string, objects []T) (all []objectindex.Ref) {
	for _, o := range objects {
		all = append(all, objectindex.Ref{Kind: kind, NamespacedName: objectindex.NameOf(o)})
	}
	return all
}
