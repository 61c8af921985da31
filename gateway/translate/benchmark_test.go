package translate_test

import (
	"fmt"
	"runtime"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/vllm"
)

const routes, services = 5000, 1000

// options have the default limits of the control plane, but room for one more route on the listener.
var options = translate.Options{ControllerName: "gangway.example/gateway", Limits: translate.Limits{
	Listeners: 1_000, Routes: 10_000, RoutesPerListener: 10_000, RulesPerRoute: 16, BackendsPerRule: 16, Endpoints: 100_000,
}}

// BenchmarkFullTranslation is what a control plane does when it starts.
func BenchmarkFullTranslation(b *testing.B) {
	r := newCluster()
	measure(b, func(int) { translate.New(options).Translate(r) })
}

// BenchmarkOneNewRoute creates a route beside all others, and deletes it again.
func BenchmarkOneNewRoute(b *testing.B) {
	with := newCluster()
	with.HTTPRoutes = append(with.HTTPRoutes, newRoute(routes))
	without := *with
	without.HTTPRoutes = with.HTTPRoutes[:routes]
	alternate(b, &without, with)
}

// BenchmarkOneChangedEndpointSlice takes an endpoint from a Service, and gives it back.
func BenchmarkOneChangedEndpointSlice(b *testing.B) { changeEndpointSlice(b, newCluster()) }

// BenchmarkFullTranslationOfModels also has to find out that no Pod differs from the spec of its model.
func BenchmarkFullTranslationOfModels(b *testing.B) {
	r := withModels(newCluster())
	measure(b, func(int) { translate.New(options).Translate(r) })
}

func BenchmarkOneChangedEndpointSliceOfAModel(b *testing.B) {
	changeEndpointSlice(b, withModels(newCluster()))
}

func changeEndpointSlice(b *testing.B, before *input.Resources) {
	after := *before
	changed := before.EndpointSlices[services/2].DeepCopy()
	changed.Endpoints = changed.Endpoints[1:]
	after.EndpointSlices = slices.Clone(before.EndpointSlices)
	after.EndpointSlices[services/2] = changed
	alternate(b, before, &after)
}

func alternate(b *testing.B, first, second *input.Resources) {
	translator := translate.New(options)
	translator.Translate(first)
	states := []*input.Resources{second, first}
	measure(b, func(i int) { translator.Translate(states[i%2]) })
}

func measure(b *testing.B, run func(int)) {
	b.ReportAllocs()
	runtime.GC() // The garbage of the setup does not count.
	defer gangwaytesting.ReportCPU(b, gangwaytesting.CPUTime())
	for i := 0; b.Loop(); i++ {
		run(i)
	}
}

// newCluster has one Gateway, HTTPRoutes with a host and two rules each, and Services with two endpoints each.
func newCluster() *input.Resources {
	class := &gatewayv1.GatewayClass{Name: "gangway", Spec: gatewayv1.GatewayClassSpec{ControllerName: options.ControllerName}}
	gateway := &gatewayv1.Gateway{Namespace: "demo", Name: "gateway"}
	gateway.Spec.GatewayClassName, gateway.Spec.Listeners = "gangway", []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}}
	r := &input.Resources{GatewayClasses: []*gatewayv1.GatewayClass{class}, Gateways: []*gatewayv1.Gateway{gateway}}
	for i := range services {
		meta := metav1.ObjectMeta{Namespace: "demo", Name: fmt.Sprint("service-", i)}
		r.Services = append(r.Services, &corev1.Service{ObjectMeta: meta, Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 80}}}})
		meta.Labels = map[string]string{discoveryv1.LabelServiceName: meta.Name}
		slice := &discoveryv1.EndpointSlice{ObjectMeta: meta, AddressType: discoveryv1.AddressTypeIPv4, Ports: []discoveryv1.EndpointPort{{Port: new(int32(8000))}}}
		for j := range 2 {
			slice.Endpoints = append(slice.Endpoints, discoveryv1.Endpoint{Addresses: []string{fmt.Sprintf("10.%d.%d.%d", j, i/250, i%250)}})
		}
		r.EndpointSlices = append(r.EndpointSlices, slice)
	}
	for i := range routes {
		r.HTTPRoutes = append(r.HTTPRoutes, newRoute(i))
	}
	return r
}

// withModels gives each Service to a VLLMService, whose Pods are the endpoints.
func withModels(r *input.Resources) *input.Resources {
	for i, service := range r.Services {
		v := &aiinfrav1alpha1.VLLMService{ObjectMeta: service.ObjectMeta, Spec: aiinfrav1alpha1.VLLMServiceSpec{
			Image: "vllm/vllm-openai", ModelPath: "org/model", ModelName: service.Name, Port: 80,
		}}
		service.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(v, aiinfrav1alpha1.GroupVersion.WithKind(aiinfrav1alpha1.VLLMServiceKind))}
		r.VLLMServices = append(r.VLLMServices, v)
		template := vllm.Deployment(v).Spec.Template
		template.Labels[appsv1.DefaultDeploymentUniqueLabelKey] = "hash"
		for j, e := range r.EndpointSlices[i].Endpoints {
			r.Pods = append(r.Pods, &corev1.Pod{
				Namespace: v.Namespace, Name: fmt.Sprint(v.Name, "-", j), Labels: template.Labels,
				Spec: template.Spec, Status: corev1.PodStatus{PodIPs: []corev1.PodIP{{IP: e.Addresses[0]}}},
			})
		}
	}
	return r
}

func newRoute(i int) *gatewayv1.HTTPRoute {
	route := &gatewayv1.HTTPRoute{Namespace: "demo", Name: fmt.Sprint("route-", i), CreationTimestamp: metav1.Unix(int64(i/50), 0)}
	route.Spec.ParentRefs = []gatewayv1.ParentReference{{Name: "gateway"}}
	route.Spec.Hostnames = []gatewayv1.Hostname{gatewayv1.Hostname(fmt.Sprintf("model-%d.example.com", i))}
	for _, path := range []string{"/v1/models", "/v1"} {
		var ref gatewayv1.HTTPBackendRef
		ref.Name, ref.Port = gatewayv1.ObjectName(fmt.Sprint("service-", i%services)), new(int32(80))
		route.Spec.Rules = append(route.Spec.Rules, gatewayv1.HTTPRouteRule{
			Matches: []gatewayv1.HTTPRouteMatch{{Path: &gatewayv1.HTTPPathMatch{Value: &path}}}, BackendRefs: []gatewayv1.HTTPBackendRef{ref},
		})
	}
	return route
}
