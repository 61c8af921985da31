package controllers_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// modelServing returns a ModelServing with a role without ports, a role with port 9000, and a gatewayRef
// to the listener http of Gateway llm. It has no replicas, because these tests need no Pods.
func (r *routeEnv) modelServing(name, host string, mutate ...func(*workloadv1alpha1.ModelServing)) *workloadv1alpha1.ModelServing {
	ms := gangwaytesting.MakeModelServing(name).Replicas(0).
		Role(gangwaytesting.MakeRole("prefill").Obj()).
		Role(gangwaytesting.MakeRole("decode").Port(9000).Obj()).Obj()
	ms.ObjectMeta = metav1.ObjectMeta{Name: name}
	ms.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{Name: "llm", Namespace: r.infra, SectionName: "http", Host: host}
	for _, m := range mutate {
		m(ms)
	}
	return ms
}

func TestModelServingIsRoutedToEntryPodsOfTheRole(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	ms := r.modelServing("sample", "llm.example.com")
	r.create(r.gateway("llm"), ms)
	r.accept(ms)
	if ms.Status.Address != "http://llm.example.com" {
		t.Errorf("the address is %q", ms.Status.Address)
	}
	routesTo := func(role string, port int32) func(context.Context) error {
		return func(context.Context) error {
			service, route := serviceOf(ms), routeOf(ms)
			r.waitForObject(service)
			r.waitForObject(route)
			selector := map[string]string{
				"modelserving.volcano.sh/name": "sample", "modelserving.volcano.sh/role": role, "modelserving.volcano.sh/entry": "true",
				"gangway.dev/serving": "true",
			}
			backend := route.Spec.Rules[0].BackendRefs[0]
			got := []any{service.Spec.Selector, service.Spec.Ports[0].Port, service.Spec.Ports[0].TargetPort.IntVal, string(backend.Name), *backend.Port}
			if diff := cmp.Diff([]any{selector, port, port, "sample", port}, got); diff != "" {
				return fmt.Errorf("(-want +got):\n%s", diff)
			}
			return nil
		}
	}
	gangwaytesting.Eventually(r, "route to the first role with the default port", routesTo("prefill", 8000))
	change(r, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef.Role = "decode" })
	gangwaytesting.Eventually(r, "route to the named role with its own port", routesTo("decode", 9000))
	change(r, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef.Port = ptr.To[int32](9100) })
	gangwaytesting.Eventually(r, "route to the named port", routesTo("decode", 9100))
	r.accept(ms)
	r.expectNoWrites(ms)

	change(r, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef = nil })
	r.waitForDeletion(routeOf(ms))
	r.waitForDeletion(serviceOf(ms))
	gangwaytesting.Eventually(r, "removal of RouteReady", func(context.Context) error {
		all, address := r.conditionsOf(ms)
		for _, c := range all {
			if c.Type == workloadv1alpha1.ConditionRouteReady {
				return fmt.Errorf("it is %s", c.Status)
			}
		}
		if address != "" {
			return fmt.Errorf("the address is %q", address)
		}
		return nil
	})
	r.expectNoWrites(ms)
}

func TestModelServingFollowsItsGateway(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	gateway := r.gateway("llm")
	ms := r.modelServing("sample", "llm.example.com")
	r.create(ms)
	r.waitForCondition(ms, "RouteReady", metav1.ConditionFalse, "GatewayNotFound")
	r.create(gateway)
	r.waitForConditionWithin(soon, ms, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	r.accept(ms)
	change(r, gateway, func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Name = "web" })
	r.waitForConditionWithin(soon, ms, "RouteReady", metav1.ConditionFalse, "ListenerNotFound")
	r.waitForDeletion(routeOf(ms))
	if !r.exists(serviceOf(ms)) {
		t.Error("the Service was deleted with the listener")
	}
	change(r, gateway, func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Name = "http" })
	r.waitForConditionWithin(soon, ms, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	r.waitForObject(routeOf(ms))
	r.delete(routeOf(ms))
	r.waitForObject(routeOf(ms))
	r.accept(ms)
}

func TestModelServingAndVLLMServiceWithOneHost(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	ms := r.modelServing("a-serving", "llm.example.com")
	r.create(r.gateway("llm"), ms)
	r.accept(ms)
	v := vllmService("b-service", r.routedTo("llm", "llm.example.com"))
	r.create(v)
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "HostConflict", `ModelServing "a-serving"`)
	change(r, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef = nil })
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	r.accept(v)
	gangwaytesting.Eventually(r, "the end of the claim", func(context.Context) error {
		r.conditionsOf(ms)
		return gangwaytesting.Equal(ms.Generation, ms.Status.ObservedGeneration)
	})
	ref := r.modelServing("a-serving", "LLM.example.com").Spec.GatewayRef
	change(r, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef = ref })
	r.waitForCondition(ms, "HostClaimed", metav1.ConditionTrue, "Claimed", "llm.example.com")
	r.waitForCondition(ms, "RouteReady", metav1.ConditionFalse, "HostConflict", `VLLMService "b-service"`)
	r.waitForCondition(v, "RouteReady", metav1.ConditionTrue, "RouteAccepted")
}

func TestANameStaysOnHostsThatOverlap(t *testing.T) {
	t.Parallel()
	for _, hosts := range [][2]string{{"llm.example.com", "llm.example.com"}, {"*.example.com", "a.llm.example.com"}, {"llm.example.com", "*.com"}} {
		r := newRouteEnv(t)
		earlier, holder := r.modelServing("a-earlier", hosts[0]), vllmService("b-holder", r.routedTo("llm", hosts[1]))
		earlier.Spec.GatewayRef.Models, holder.Spec.GatewayRef.Models = &[]string{"own"}, &[]string{"qwen"}
		r.create(r.gateway("llm"), earlier, holder)
		r.accept(earlier)
		r.accept(holder)
		change(r, earlier, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef.Aliases = &[]string{"qwen"} })
		r.waitForCondition(earlier, "RouteReady", metav1.ConditionFalse, "HostConflict", `VLLMService "b-holder"`)
		r.waitForCondition(holder, "RouteReady", metav1.ConditionTrue, "RouteAccepted")
		change(r, holder, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef.Models = &[]string{"other"} })
		r.waitForConditionWithin(soon, earlier, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	}
}

func TestServiceOfAnotherOwnerIsNotChanged(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	other := &corev1.Service{
		Name: "sample",
		Spec: corev1.ServiceSpec{Selector: map[string]string{"app": "web"}, Ports: []corev1.ServicePort{{Port: 80}}},
	}
	ms := r.modelServing("sample", "llm.example.com")
	r.create(r.gateway("llm"), other, ms)
	r.waitForCondition(ms, "RouteReady", metav1.ConditionFalse, "NameConflict", `Service "sample"`)
	if r.exists(routeOf(ms)) {
		t.Error("an HTTPRoute was created for the Service of another owner")
	}
	change(r, ms, func(ms *workloadv1alpha1.ModelServing) { ms.Spec.GatewayRef = nil })
	r.expectNoWrites(ms)
	now := serviceOf(ms)
	r.waitForObject(now)
	if now.ResourceVersion != other.ResourceVersion {
		t.Error("the Service was changed")
	}
}
