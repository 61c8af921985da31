package infra

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

// reports waits for a report on the Gateway "llm".
func (f *fixture) reports(want string) {
	f.Helper()
	gangwaytesting.Eventually(f, "the report "+want, func(context.Context) error {
		if got, _ := f.reported.Load("llm"); !strings.Contains(fmt.Sprint(got), want) {
			return fmt.Errorf("it is %v", got)
		}
		return nil
	})
}

func TestParametersOfAGateway(t *testing.T) {
	f := newFixture(t)
	f.namespace = server.Namespace(t, nil) // The control plane is in another one.
	gateway := f.gateway()
	gateway.Spec.Infrastructure = &gatewayv1.GatewayInfrastructure{ParametersRef: &gatewayv1.LocalParametersReference{Group: "example.com", Kind: "Parameters", Name: "llm"}}
	f.create(gateway)
	f.reports(`generation 1, invalid parameters true: spec.infrastructure.parametersRef refers to kind Parameters of group "example.com"`)
	change(f, gateway, "llm", func(g *gatewayv1.Gateway) {
		g.Spec.Infrastructure.ParametersRef.Group, g.Spec.Infrastructure.ParametersRef.Kind = "", "ConfigMap"
	})
	f.reports("generation 2, invalid parameters true: spec.infrastructure.parametersRef refers to ConfigMap llm, which does not exist")
	f.create(&corev1.ConfigMap{Namespace: f.namespace, Name: "llm", Data: map[string]string{"image": "mine", "replicas": "3"}})
	f.reports("invalid parameters true: spec.infrastructure.parametersRef refers to ConfigMap llm, which is not valid: data[image]: Forbidden")
	if err := f.read(&appsv1.Deployment{}); !apierrors.IsNotFound(err) {
		t.Errorf("a Deployment with invalid parameters: %v", err)
	}
	change(f, &corev1.ConfigMap{}, "llm", func(c *corev1.ConfigMap) { delete(c.Data, "image") })
	f.reports("generation 2, invalid parameters false: ")
	if replicas := *f.running().Spec.Replicas; replicas != 3 {
		t.Errorf("%d replicas, want 3", replicas)
	}
}

func TestPortsOfListenerSets(t *testing.T) {
	f := newFixture(t)
	f.create(f.gateway())
	f.hasPorts(80)
	set := &gatewayv1.ListenerSet{Namespace: f.namespace, Name: "more", Spec: gatewayv1.ListenerSetSpec{
		ParentRef: gatewayv1.ParentGatewayReference{Name: "llm"},
		Listeners: []gatewayv1.ListenerEntry{{Name: "other", Port: 8080, Protocol: gatewayv1.HTTPProtocolType}},
	}}
	f.create(set)
	accept := func(status metav1.ConditionStatus) {
		t.Helper()
		set.Status.Conditions = []metav1.Condition{{
			Type: string(gatewayv1.ListenerSetConditionAccepted), Status: status, Reason: "Test", LastTransitionTime: metav1.Now(),
		}}
		if err := server.Client.Status().Update(t.Context(), set); err != nil {
			t.Fatal(err)
		}
	}
	accept(metav1.ConditionTrue)
	f.hasPorts(80, 8080)
	accept(metav1.ConditionFalse)
	f.hasPorts(80)
}

func TestGatewaysOfTheSameName(t *testing.T) {
	f := newFixture(t)
	f.create(f.gateway())
	other := f.gateway()
	other.Namespace = server.Namespace(t, nil)
	other.Spec.Listeners[0].Port = 81
	f.create(other)
	t.Cleanup(func() { _ = server.Client.Delete(context.Background(), other) })
	f.hasPorts(80)
	service := &corev1.Service{}
	key := client.ObjectKey{Namespace: other.Namespace, Name: names.DataPlane("llm", f.class)}
	gangwaytesting.Eventually(f, "the other Gateway has a Service", func(context.Context) error { return server.Client.Get(t.Context(), key, service) })
	if service.Spec.Ports[0].Port != 81 {
		t.Errorf("its port is %d, want 81", service.Spec.Ports[0].Port)
	}
}

func TestClassOfAnotherController(t *testing.T) {
	f := newFixture(t)
	f.create(f.gateway())
	f.running()
	replaceClass := func(controller gatewayv1.GatewayController) {
		t.Helper()
		class := &gatewayv1.GatewayClass{Name: f.class}
		if err := server.Client.Delete(t.Context(), class); err != nil {
			t.Fatal(err)
		}
		f.create(&gatewayv1.GatewayClass{Name: f.class, Spec: gatewayv1.GatewayClassSpec{ControllerName: controller}})
	}
	replaceClass("example.com/other")
	gangwaytesting.Eventually(f, "the data planes are deleted", func(context.Context) error {
		if err := f.read(&appsv1.Deployment{}); !apierrors.IsNotFound(err) {
			return fmt.Errorf("read the Deployment: %w", err)
		}
		return nil
	})
	replaceClass(ours)
	f.running()
}

func TestNamespaceThatIsDeleted(t *testing.T) {
	f := newFixture(t)
	gateway := f.gateway()
	gateway.Namespace = server.Namespace(t, nil)
	f.create(gateway)
	t.Cleanup(func() { _ = server.Client.Delete(context.Background(), gateway) })
	deployment := &appsv1.Deployment{}
	key := client.ObjectKey{Namespace: gateway.Namespace, Name: names.DataPlane("llm", f.class)}
	gangwaytesting.Eventually(f, "the data plane is created", func(context.Context) error { return server.Client.Get(t.Context(), key, deployment) })

	failures := reconcileErrors(t)
	if err := server.Client.Delete(t.Context(), &corev1.Namespace{Name: gateway.Namespace}); err != nil {
		t.Fatal(err)
	}
	f.writes.Store(0)
	if err := server.Client.Delete(t.Context(), deployment); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(f, "the controller tries to restore the Deployment", func(context.Context) error {
		if f.writes.Load() == 0 {
			return errors.New("no write")
		}
		return nil
	})
	f.create(f.gateway()) // The other namespace is not affected.
	f.running()
	if got := reconcileErrors(t) - failures; got != 0 {
		t.Errorf("%v errors, each with a retry", got)
	}
}

// reconcileErrors returns the number of errors of the controller.
func reconcileErrors(t *testing.T) float64 {
	t.Helper()
	families, err := metrics.Registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, family := range families {
		for _, m := range family.GetMetric() {
			if family.GetName() == "controller_runtime_reconcile_errors_total" && ptr.Deref(m.GetLabel()[0].Value, "") == "gateway-infra" {
				return m.GetCounter().GetValue()
			}
		}
	}
	t.Fatal("the controller has no metrics")
	return 0
}
