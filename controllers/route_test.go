package controllers_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

// soon ends a wait before the minute after which a missing Gateway is read again. That retry must not hide
// a missing watch.
const soon = 40 * time.Second

func TestGatewayCreatedAfterTheService(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	r.create(v)
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "GatewayNotFound", r.infra+"/llm")
	r.waitForObject(serviceOf(v))
	if r.exists(routeOf(v)) {
		t.Error("an HTTPRoute was created without a Gateway")
	}
	r.create(r.gateway("llm"))
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	r.accept(v)
	if v.Status.Address != "http://qwen.example.com" || v.Status.HTTPRouteName != "qwen" {
		t.Errorf("address %q, HTTPRoute %q", v.Status.Address, v.Status.HTTPRouteName)
	}
}

func TestGatewayDeletedAndRecreatedWithinASecond(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	gateway := r.gateway("llm")
	r.create(gateway, v)
	r.accept(v)
	for range 3 {
		r.delete(gateway)
		gateway = r.gateway("llm")
		r.create(gateway)
	}
	// The HTTPRoute exists in the end, whether or not a pass saw the deletion.
	r.catchUp(gateway)
	r.accept(v)

	r.delete(gateway)
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionFalse, "GatewayNotFound")
	r.waitForDeletion(routeOf(v))
	if !r.exists(serviceOf(v)) {
		t.Error("the Service was deleted with the Gateway")
	}
}

func TestListenerRenamed(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	gateway := r.gateway("llm")
	r.create(gateway, v)
	r.accept(v)
	change(r, gateway, func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Name = "web" })
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionFalse, "ListenerNotFound", `"web" (HTTP, port 80)`)
	r.waitForDeletion(routeOf(v))
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef.SectionName = "web" })
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	r.accept(v)
}

func TestListenerProtocolChanged(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	gateway := r.gateway("llm")
	r.create(gateway, v)
	r.accept(v)
	change(r, gateway, func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Protocol = gatewayv1.TCPProtocolType })
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionFalse, "ListenerProtocolNotHTTP", "TCP")
	r.waitForDeletion(routeOf(v))
	change(r, gateway, func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Protocol = gatewayv1.HTTPProtocolType })
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	r.accept(v)

	// The address follows the listener; the HTTPRoute does not change.
	change(r, gateway, func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Port = 8080 })
	gangwaytesting.Eventually(r, "address with the port", func(context.Context) error {
		if _, address := r.conditionsOf(v); address != "http://qwen.example.com:8080" {
			return fmt.Errorf("it is %q", address)
		}
		return nil
	})
}

func TestGatewayInAnotherNamespace(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	gateway := r.gateway("llm")
	admit := func(from gatewayv1.FromNamespaces, selector map[string]string) {
		t.Helper()
		change(r, gateway, func(g *gatewayv1.Gateway) {
			n := &gatewayv1.RouteNamespaces{From: new(from)}
			if selector != nil {
				n.Selector = &metav1.LabelSelector{MatchLabels: selector}
			}
			g.Spec.Listeners[0].AllowedRoutes = &gatewayv1.AllowedRoutes{Namespaces: n}
		})
	}
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	r.create(gateway, v)
	r.accept(v)

	admit(gatewayv1.NamespacesFromSame, nil)
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionFalse, "NotAllowedByListener", r.team, "only the namespace")
	if !r.exists(routeOf(v)) {
		t.Error("the HTTPRoute was deleted, but only the Gateway decides")
	}
	admit(gatewayv1.NamespacesFromSelector, map[string]string{"llm": "yes"})
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionFalse, "NotAllowedByListener", "llm=yes")

	ns := &corev1.Namespace{Name: r.team}
	change(r, ns, func(ns *corev1.Namespace) { ns.Labels["llm"] = "yes" })
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionTrue, "RouteAccepted")
	change(r, ns, func(ns *corev1.Namespace) { delete(ns.Labels, "llm") })
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionFalse, "NotAllowedByListener")

	admit(gatewayv1.NamespacesFromAll, nil)
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionTrue, "RouteAccepted")
}

func TestGatewayInUnwatchedNamespace(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	elsewhere := r.server.Namespace(t, nil)
	gateway := r.gateway("llm")
	gateway.Namespace = elsewhere
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"), func(v *aiinfrav1alpha1.VLLMService) {
		v.Spec.GatewayRef.Namespace = elsewhere
	})
	r.create(gateway, v)
	r.accept(v)
}

func TestGatewayNamespaceDefaultsToOwnNamespace(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	gateway := r.gateway("llm", func(l *gatewayv1.Listener) { l.AllowedRoutes = nil })
	gateway.Namespace = r.team
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"), func(v *aiinfrav1alpha1.VLLMService) {
		v.Spec.GatewayRef.Namespace = ""
	})
	r.create(gateway, v)
	r.accept(v)
	if v.Status.GatewayRefNamespace != r.team {
		t.Errorf("the Gateway's namespace is %q, want %q", v.Status.GatewayRefNamespace, r.team)
	}
}

func TestHostOutsideListenerHostname(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	gateway := r.gateway("llm", func(l *gatewayv1.Listener) { l.Hostname = ptr.To(gatewayv1.Hostname("*.example.com")) })
	v := vllmService("qwen", r.routedTo("llm", "example.com"))
	r.create(gateway, v)
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "HostnameMismatch", `"example.com"`, `"*.example.com"`)
	r.waitForObject(routeOf(v))

	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef.Host = "*.llm.example.com" })
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	gangwaytesting.Eventually(r, "the HTTPRoute has the wildcard", func(context.Context) error {
		route := routeOf(v)
		r.waitForObject(route)
		if diff := cmp.Diff([]gatewayv1.Hostname{"*.llm.example.com"}, route.Spec.Hostnames); diff != "" {
			return fmt.Errorf("hostnames (-want +got):\n%s", diff)
		}
		return nil
	})
	r.accept(v)
}

func TestTwoServicesWithOneHost(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	older := vllmService("first", r.routedTo("llm", "qwen.example.com"))
	newer := vllmService("second", r.routedTo("llm", "qwen.example.com"))
	r.create(r.gateway("llm"), older)
	r.accept(older)
	r.create(newer) // With equal creation times the name decides, with the same result.
	r.waitForCondition(newer, "RouteReady", metav1.ConditionFalse, "HostConflict", `VLLMService "first"`)
	if r.exists(routeOf(newer)) {
		t.Error("the newer VLLMService has an HTTPRoute")
	}
	r.waitForCondition(older, "RouteReady", metav1.ConditionTrue, "RouteAccepted")

	// The older one changes its host, so the newer one gets the host.
	change(r, older, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef.Host = "other.example.com" })
	r.waitForConditionWithin(soon, newer, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	r.accept(newer)
	r.waitForCondition(older, "HostClaimed", metav1.ConditionTrue, "Claimed", "other.example.com")
	// The older one claims the host again, and has to wait.
	change(r, older, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef.Host = "qwen.example.com" })
	r.waitForConditionWithin(soon, older, "RouteReady", metav1.ConditionFalse, "HostConflict")
	r.waitForDeletion(routeOf(older))
	r.waitForCondition(newer, "RouteReady", metav1.ConditionTrue, "RouteAccepted")
	r.delete(newer)
	r.waitForConditionWithin(soon, older, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
}

func TestGatewayRefRemovedAndAdded(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	ref := v.Spec.GatewayRef.DeepCopy()
	r.create(r.gateway("llm"), v)
	r.accept(v)
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef = nil })
	r.waitForDeletion(routeOf(v))
	gangwaytesting.Eventually(r, "status without a route", func(context.Context) error {
		all, address := r.conditionsOf(v)
		for _, c := range all {
			if c.Type == "RouteReady" {
				return fmt.Errorf("RouteReady is %s", c.Status)
			}
		}
		if s := v.Status; address != "" || s.HTTPRouteName != "" || s.GatewayRefName != "" || s.GatewayRefNamespace != "" {
			return fmt.Errorf("the status is %+v", s)
		}
		return nil
	})
	if !r.exists(serviceOf(v)) {
		t.Error("the Service was deleted with the gatewayRef")
	}
	r.expectNoWrites(v)
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef = ref })
	r.accept(v)
}

func TestGatewayRefChangedToAnotherGateway(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen", r.routedTo("one", "qwen.example.com"))
	r.create(r.gateway("one"), r.gateway("two"), v)
	r.accept(v)
	route := routeOf(v)
	r.waitForObject(route)
	uid := route.UID
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef.Name = "two" })
	// The status of Gateway one does not count for Gateway two.
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	r.accept(v)
	r.waitForObject(route)
	if route.UID != uid || route.Spec.ParentRefs[0].Name != "two" {
		t.Errorf("the HTTPRoute was recreated, or its parent is %q", route.Spec.ParentRefs[0].Name)
	}
	if v.Status.GatewayRefName != "two" {
		t.Errorf("the status names Gateway %q", v.Status.GatewayRefName)
	}
}

func TestHTTPRouteOfAnotherOwnerIsNotChanged(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	other := &gatewayv1.HTTPRoute{
		Name: "qwen",
		Spec: gatewayv1.HTTPRouteSpec{Hostnames: []gatewayv1.Hostname{"other.example.com"}},
	}
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	r.create(r.gateway("llm"), other, v)
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "NameConflict", `HTTPRoute "qwen"`, "no controller")
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef = nil })
	gangwaytesting.Eventually(r, "status without a route", func(context.Context) error {
		if all, _ := r.conditionsOf(v); len(all) != 4 {
			return fmt.Errorf("the conditions are %v", all)
		}
		return nil
	})
	now := routeOf(v)
	r.waitForObject(now)
	if now.ResourceVersion != other.ResourceVersion {
		t.Error("the HTTPRoute was changed")
	}
}

func TestChangedOrDeletedHTTPRouteIsRestored(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	r.create(r.gateway("llm"), v)
	r.accept(v)
	route := routeOf(v)
	r.waitForObject(route)
	want := route.Spec.DeepCopy()
	change(r, route, func(route *gatewayv1.HTTPRoute) {
		route.Spec.Hostnames = append(route.Spec.Hostnames, "evil.example.com")
		route.Spec.Rules[0].Timeouts = &gatewayv1.HTTPRouteTimeouts{Request: ptr.To(gatewayv1.Duration("1s"))}
		route.Labels = nil
	})
	restored := func(context.Context) error {
		r.waitForObject(route)
		if diff := cmp.Diff(*want, route.Spec); diff != "" {
			return fmt.Errorf("spec (-want +got):\n%s", diff)
		}
		if len(route.Labels) == 0 {
			return fmt.Errorf("the labels are missing")
		}
		return nil
	}
	gangwaytesting.Eventually(r, "the original HTTPRoute", restored)
	r.accept(v)
	r.delete(route)
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	gangwaytesting.Eventually(r, "the recreated HTTPRoute", restored)
	r.accept(v)
	r.expectNoWrites(v)
}

func TestTwoGatewayControllersWriteStatusParents(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	r.create(r.gateway("llm"), v)
	route := routeOf(v)
	r.setRouteStatus(route, otherController, metav1.ConditionFalse, "NoMatchingParent")
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "RouteNotAccepted", otherController, "NoMatchingParent")
	r.setRouteStatus(route, ourController, metav1.ConditionTrue, "Accepted")
	r.waitForCondition(v, "RouteReady", metav1.ConditionTrue, "RouteAccepted", ourController)

	// Once the class names the controller of the Gateway, only its status counts.
	class := &gatewayv1.GatewayClass{
		Name: "class-" + r.team,
		Spec: gatewayv1.GatewayClassSpec{ControllerName: otherController},
	}
	if err := r.client.Create(background, class); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.delete(class) })
	change(r, r.gateway("llm"), func(g *gatewayv1.Gateway) { g.Spec.GatewayClassName = gatewayv1.ObjectName(class.Name) })
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "RouteNotAccepted", otherController)
	r.setRouteStatus(route, otherController, metav1.ConditionTrue, "Accepted")
	r.waitForCondition(v, "RouteReady", metav1.ConditionTrue, "RouteAccepted", otherController)
	r.expectNoWrites(v)
}

func TestStaleObservedGeneration(t *testing.T) {
	t.Parallel()
	r := newRouteEnv(t)
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"))
	r.create(r.gateway("llm"), v)
	r.accept(v)
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.GatewayRef.Host = "new.example.com" })
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	// A slow controller writes the status of the previous generation.
	r.setRouteStatusAt(routeOf(v), ourController, metav1.ConditionTrue, "Accepted", func(g int64) int64 { return g - 1 })
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController", "generation 1", "generation 2")
	r.accept(v)
}

func testGatewayAPIInstalledLater(t *testing.T, server *kubetest.APIServer) {
	r := newRouteEnvOn(t, server)
	r.start()
	v := vllmService("qwen", r.routedTo("llm", "qwen.example.com"), func(v *aiinfrav1alpha1.VLLMService) {
		v.Spec.Monitoring = &aiinfrav1alpha1.Monitoring{Enabled: true}
	})
	r.createBoundPVC()
	r.create(v)
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "GatewayAPINotInstalled")
	r.waitForCondition(v, "MonitoringReady", metav1.ConditionFalse, "PrometheusOperatorNotInstalled")
	r.waitForObject(serviceOf(v))
	r.setDeploymentReady(deploymentOf(v))
	r.waitForCondition(v, "Available", metav1.ConditionTrue, "ReplicasReady")
	r.expectNoWrites(v)

	installCRDs(t, server)
	r.waitForCondition(v, "RouteReady", metav1.ConditionFalse, "GatewayNotFound")
	r.create(r.gateway("llm"))
	r.waitForConditionWithin(soon, v, "RouteReady", metav1.ConditionFalse, "WaitingForGatewayController")
	r.accept(v)
	r.waitForCondition(v, "MonitoringReady", metav1.ConditionTrue, "ServiceMonitorReady")
	r.waitForCondition(v, "Ready", metav1.ConditionTrue, "Ready")

	monitor := monitorOf(v)
	r.waitForObject(monitor)
	r.delete(monitor)
	r.waitForObject(monitor)
	r.expectNoWrites(v)
	change(r, v, func(v *aiinfrav1alpha1.VLLMService) { v.Spec.Monitoring.Enabled = false })
	r.waitForDeletion(monitor)
}
