package gateway

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const gatewayName = "llm-gateway"

func makeGateway(namespace string, listeners ...gatewayv1.Listener) *gatewayv1.Gateway {
	return &gatewayv1.Gateway{
		Namespace: namespace, Name: gatewayName,
		Spec: gatewayv1.GatewaySpec{GatewayClassName: gatewayv1.ObjectName(*implementation), Listeners: listeners},
	}
}

func refTo(host string) *ref { return &ref{name: gatewayName, section: "http", host: host} }

// hostOf returns a unique host name. All Gateways share one port.
func hostOf(namespace, name string) string { return name + "." + namespace + ".example.local" }

// This test does not use Gangway. If it fails, the fault is in the Gateway or in package node.
func TestRouteWithoutGangway(t *testing.T) {
	t.Parallel()
	ns := namespace(t, nil)
	host, g := hostOf(ns, "plain"), makeGateway(ns, listener(nil))
	create(t, g)
	plainServer(t, ns)
	create(t, plainRoute(ns, "plain", host))
	waitServed(t, httpClient(g, nil), hostURL(host), "plain")
}

// plainServer creates a model server and its Service "plain" without Gangway.
func plainServer(t testing.TB, namespace string) {
	labels := map[string]string{"app": "plain"}
	create(t,
		&appsv1.Deployment{
			Namespace: namespace, Name: "plain",
			Spec: appsv1.DeploymentSpec{
				Selector: &metav1.LabelSelector{MatchLabels: labels},
				Template: corev1.PodTemplateSpec{
					ObjectMeta: metav1.ObjectMeta{Labels: labels},
					Spec:       corev1.PodSpec{Containers: []corev1.Container{vllm("plain")}},
				},
			},
		},
		&corev1.Service{
			Namespace: namespace, Name: "plain",
			Spec: corev1.ServiceSpec{Selector: labels, Ports: []corev1.ServicePort{{Port: 8000}}},
		},
	)
}

// plainRoute returns an HTTPRoute to plainServer.
func plainRoute(namespace, name, host string) *gatewayv1.HTTPRoute {
	return &gatewayv1.HTTPRoute{
		Namespace: namespace, Name: name,
		Spec: gatewayv1.HTTPRouteSpec{
			CommonRouteSpec: gatewayv1.CommonRouteSpec{ParentRefs: []gatewayv1.ParentReference{{Name: gatewayName}}},
			Hostnames:       []gatewayv1.Hostname{gatewayv1.Hostname(host)},
			Rules: []gatewayv1.HTTPRouteRule{{BackendRefs: []gatewayv1.HTTPBackendRef{{
				Name: "plain", Port: ptr.To[gatewayv1.PortNumber](8000),
			}}}},
		},
	}
}

func TestAddressServesTheModel(t *testing.T) {
	t.Parallel()
	eachKind(t, func(t *testing.T, build func(*testing.T, string, string, *ref) *service) {
		ns := namespace(t, nil)
		host := hostOf(ns, "llm")
		s := build(t, ns, "llm", refTo(host))
		g := makeGateway(ns, listener(nil))
		create(t, g, s.Object)
		address := s.waitReady(t)
		if want := hostURL(host); address != want {
			t.Fatalf("address %q, want %q", address, want)
		}
		c := httpClient(g, nil)
		waitServed(t, c, address, "llm")

		r, err := modelserver.Request(t.Context(), c, http.MethodGet, address+"/health", "")
		if err != nil || r.Code != http.StatusOK {
			t.Errorf("/health: %d, %v", r.Code, err)
		}
		r, err = modelserver.Request(t.Context(), c, http.MethodPost, address+"/v1/chat/completions", modelserver.ChatBody("llm", "hello world", true))
		if err != nil || r.Code != http.StatusOK {
			t.Fatalf("/v1/chat/completions: %d, %v", r.Code, err)
		}
		if got := streamedText(t, r.Body); got != "hello world" {
			t.Errorf("streamed text %q, want %q", got, "hello world")
		}
		for _, wrong := range []string{"other." + host, "llm.example.local", "127.0.0.1"} {
			if r, err := modelserver.Request(t.Context(), c, http.MethodGet, hostURL(wrong)+"/v1/models", ""); err != nil || r.Code != http.StatusNotFound {
				t.Errorf("host %s: %d, %v; want 404", wrong, r.Code, err)
			}
		}

		remove(t, s.Object)
		waitNotFound(t, g, host)
		s.waitRoute(t, false)
	})
}

func TestGatewayRefRemovedAndAdded(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	eachKind(t, func(t *testing.T, build func(*testing.T, string, string, *ref) *service) {
		ns := namespace(t, nil)
		host, second := hostOf(ns, "llm"), hostOf(ns, "second")
		s := build(t, ns, "llm", refTo(host))
		g := makeGateway(ns, listener(nil))
		create(t, g, s.Object)
		waitServed(t, httpClient(g, nil), s.waitReady(t), "llm")

		s.setGatewayRef(t, nil)
		waitNotFound(t, g, host)
		s.waitRoute(t, false)

		s.setGatewayRef(t, refTo(second))
		waitServed(t, httpClient(g, nil), s.waitReady(t), "llm")
		waitNotFound(t, g, host)
	})
}

func TestGatewayRefChangedToAnotherGateway(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	eachKind(t, func(t *testing.T, build func(*testing.T, string, string, *ref) *service) {
		ns := namespace(t, nil)
		host := hostOf(ns, "llm")
		from, to := makeGateway(ns, listener(nil)), makeGateway(ns, listener(nil))
		to.Name = "second-gateway"
		s := build(t, ns, "llm", refTo(host))
		create(t, from, to, s.Object)
		waitServed(t, httpClient(from, nil), s.waitReady(t), "llm")

		s.setGatewayRef(t, &ref{name: to.Name, section: "http", host: host})
		s.waitReady(t)
		remove(t, from)
		waitServed(t, httpClient(to, nil), s.waitReady(t), "llm")
		remove(t, to)
		s.waitNotRouted(t, workloadv1alpha1.ReasonGatewayNotFound)
		waitNotFound(t, to, host)
	})
}

func TestListenerRemovedAndRestored(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	eachKind(t, func(t *testing.T, build func(*testing.T, string, string, *ref) *service) {
		ns := namespace(t, nil)
		host := hostOf(ns, "llm")
		s, g := build(t, ns, "llm", refTo(host)), makeGateway(ns, listener(nil))
		create(t, g, s.Object)
		waitServed(t, httpClient(g, nil), s.waitReady(t), "llm")

		edit(t, g, func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Name = "renamed" })
		s.waitNotRouted(t, workloadv1alpha1.ReasonListenerNotFound)
		s.waitRoute(t, false)
		waitNotFound(t, g, host)

		edit(t, g, func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Name = "http" })
		waitServed(t, httpClient(g, nil), s.waitReady(t), "llm")

		edit(t, g, func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Protocol = gatewayv1.TCPProtocolType })
		s.waitNotRouted(t, workloadv1alpha1.ReasonListenerProtocolNotHTTP)
		s.waitRoute(t, false)

		edit(t, g, func(g *gatewayv1.Gateway) { g.Spec.Listeners[0].Protocol = gatewayv1.HTTPProtocolType })
		waitServed(t, httpClient(g, nil), s.waitReady(t), "llm")
	})
}

func TestGatewayDeletedAndRecreated(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	eachKind(t, func(t *testing.T, build func(*testing.T, string, string, *ref) *service) {
		ns := namespace(t, nil)
		host := hostOf(ns, "llm")
		s := build(t, ns, "llm", refTo(host))
		create(t, s.Object)
		s.waitNotRouted(t, workloadv1alpha1.ReasonGatewayNotFound)
		s.waitRoute(t, false)

		g := makeGateway(ns, listener(nil))
		create(t, g)
		waitServed(t, httpClient(g, nil), s.waitReady(t), "llm")

		remove(t, g)
		s.waitNotRouted(t, workloadv1alpha1.ReasonGatewayNotFound)
		s.waitRoute(t, false)
		waitNotFound(t, g, host)

		g = makeGateway(ns, listener(nil))
		create(t, g)
		waitServed(t, httpClient(g, nil), s.waitReady(t), "llm")

		// Recreate it immediately, with another port, so that the address is different.
		remove(t, g)
		g = makeGateway(ns, listener(func(l *gatewayv1.Listener) { l.Port = httpsPort }))
		create(t, g)
		want := urlOf("http", host, httpsPort)
		gangwaytesting.Eventually(t, "the new address", func(ctx context.Context) error {
			if missing := s.condition(ctx, workloadv1alpha1.ConditionRouteReady, metav1.ConditionTrue, ""); missing != nil {
				return missing
			}
			if _, _, address := s.status(); address != want {
				return fmt.Errorf("address %q, want %q", address, want)
			}
			return nil
		})
		waitServed(t, httpClient(g, nil), want, "llm")
	})
}

func TestTwoHostsServeTheirOwnModels(t *testing.T) {
	t.Parallel()
	ns := namespace(t, nil)
	one, two := hostOf(ns, "one"), hostOf(ns, "two")
	a, b := modelServing(t, ns, "one", refTo(one)), vllmService(t, ns, "two", refTo(two))
	g := makeGateway(ns, listener(nil))
	create(t, g, a.Object, b.Object)
	waitServed(t, httpClient(g, nil), a.waitReady(t), "one")
	waitServed(t, httpClient(g, nil), b.waitReady(t), "two")
}

// The older of two services with the same host has the route. When it is deleted, the other one gets it.
func TestTwoServicesWithTheSameHost(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	ns := namespace(t, nil)
	host := hostOf(ns, "llm")
	g := makeGateway(ns, listener(nil))
	create(t, g)
	first, second := vllmService(t, ns, "first", refTo(host)), modelServing(t, ns, "second", refTo(host))
	create(t, first.Object)
	waitServed(t, httpClient(g, nil), first.waitReady(t), "first")

	create(t, second.Object)
	second.waitNotRouted(t, workloadv1alpha1.ReasonHostConflict)
	waitServed(t, httpClient(g, nil), hostURL(host), "first")

	remove(t, first.Object)
	waitServed(t, httpClient(g, nil), second.waitReady(t), "second")
}

func TestRouteRestoredAfterEditAndDeletion(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	eachKind(t, func(t *testing.T, build func(*testing.T, string, string, *ref) *service) {
		ns := namespace(t, nil)
		host := hostOf(ns, "llm")
		s := build(t, ns, "llm", refTo(host))
		g := makeGateway(ns, listener(nil))
		create(t, g, s.Object)
		waitServed(t, httpClient(g, nil), s.waitReady(t), "llm")

		route := &gatewayv1.HTTPRoute{Namespace: ns, Name: s.GetName()}
		before := route.DeepCopy()
		if err := k8s.Get(t.Context(), client.ObjectKeyFromObject(before), before); err != nil {
			t.Fatal(err)
		}
		edit(t, route, func(r *gatewayv1.HTTPRoute) {
			r.Spec.Hostnames = []gatewayv1.Hostname{gatewayv1.Hostname(hostOf(ns, "other"))}
		})
		gangwaytesting.Eventually(t, "the route is restored", func(ctx context.Context) error {
			if err := k8s.Get(ctx, client.ObjectKeyFromObject(route), route); err != nil {
				return err
			}
			return gangwaytesting.Equal(before.Spec, route.Spec)
		})
		waitServed(t, httpClient(g, nil), s.waitReady(t), "llm")

		remove(t, route)
		gangwaytesting.Eventually(t, "the route is recreated", func(ctx context.Context) error {
			if err := k8s.Get(ctx, client.ObjectKeyFromObject(route), route); err != nil {
				return err
			}
			if route.UID == before.UID {
				return errors.New("the HTTPRoute has not been recreated")
			}
			return gangwaytesting.Equal(before.Spec, route.Spec)
		})
		waitServed(t, httpClient(g, nil), s.waitReady(t), "llm")
	})
}
