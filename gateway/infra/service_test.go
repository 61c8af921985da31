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
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

func (f *fixture) createGateway(name string) *gatewayv1.Gateway {
	f.Helper()
	g := f.gateway()
	g.Name = name
	f.create(g)
	return g
}

// settledService makes the proxy Pods of a Gateway available, and returns the Gateway's only Service after the controller has
// deleted the objects that it no longer needs.
func (f *fixture) settledService(g *gatewayv1.Gateway) *corev1.Service {
	f.Helper()
	obsolete := &corev1.ServiceAccount{ObjectMeta: dataPlane{gateway: g}.meta()}
	obsolete.Name += "-obsolete"
	f.create(obsolete)
	deployment := &appsv1.Deployment{ObjectMeta: dataPlane{gateway: g}.meta()}
	gangwaytesting.Eventually(f, "the proxy Pods of "+g.Name+" are available", func(ctx context.Context) error {
		if err := server.Client.Get(ctx, client.ObjectKeyFromObject(deployment), deployment); err != nil {
			return err
		}
		deployment.Status = appsv1.DeploymentStatus{Replicas: 1, ReadyReplicas: 1, AvailableReplicas: 1}
		return server.Client.Status().Update(ctx, deployment)
	})
	gangwaytesting.Eventually(f, "the obsolete objects of "+g.Name+" are deleted", func(ctx context.Context) error {
		if err := server.Client.Get(ctx, client.ObjectKeyFromObject(obsolete), obsolete); !apierrors.IsNotFound(err) {
			problem, _ := f.reported.Load(g.Name)
			return errors.Join(err, fmt.Errorf("the controller reports %v", problem))
		}
		return nil
	})
	var services corev1.ServiceList
	if err := server.Client.List(f.Context(), &services, client.InNamespace(f.namespace), client.MatchingLabels{names.LabelGateway: g.Name}); err != nil {
		f.Fatal(err)
	}
	if len(services.Items) != 1 || !metav1.IsControlledBy(&services.Items[0], g) {
		f.Fatalf("Gateway %s must have one Service, but has %v", g.Name, services.Items)
	}
	return &services.Items[0]
}

func TestEveryGatewayGetsItsOwnService(t *testing.T) {
	f := newFixture(t)
	// Newer versions of Kubernetes accept a Service name that starts with a digit, so the name needs no prefix or hash there.
	beforeDigit, beforeHash := "gateway-", "-"
	probe := &corev1.Service{
		Namespace: metav1.NamespaceDefault, Name: "70b",
		Spec: corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone},
	}
	if err := server.Client.Create(t.Context(), probe, client.DryRunAll); err == nil {
		beforeDigit, beforeHash = "", ""
	} else if !isInvalidName(err) {
		t.Fatal(err)
	}
	long := strings.Repeat("7", names.MaxLength-1)
	for name, prefix := range map[string]string{
		"70b": beforeDigit + "70b-" + f.class + beforeHash, "gateway-70b": "gateway-70b-" + f.class,
		"3.1": beforeDigit + "3-1-", "3-1": beforeDigit + "3-1-", "llama-3.1": "llama-3-1-",
		long + "a": beforeDigit + "777", long + "b": beforeDigit + "777",
	} {
		if service := f.settledService(f.createGateway(name)); !strings.HasPrefix(service.Name, prefix) {
			t.Errorf("the Service of Gateway %s is named %s, want the prefix %s", name, service.Name, prefix)
		}
	}
}

func TestGatewaysKeepTheirServicesWhereNamesCanStartWithADigit(t *testing.T) {
	relaxed, err := kubetest.StartAPIServer(kubetest.APIServerOptions{FeatureGates: "RelaxedServiceNameValidation=true"})
	if err != nil {
		t.Fatal(err)
	}
	strict := server
	server = relaxed
	t.Cleanup(func() {
		server = strict
		if err := relaxed.Stop(); err != nil {
			t.Error(err)
		}
	})
	f := newFixture(t)
	f.stop()
	existing := map[*gatewayv1.Gateway]*corev1.Service{}
	// The first Service is from an earlier release, and the second is from before an upgrade of Kubernetes.
	for name, serviceName := range map[string]string{"70b": "70b-" + f.class, "8b": prefixedServiceName("8b-" + f.class)} {
		g := f.createGateway(name)
		service := &corev1.Service{ObjectMeta: dataPlane{gateway: g}.meta(), Spec: corev1.ServiceSpec{Ports: dataPlane{gateway: g}.ports()}}
		service.Name = serviceName
		f.create(service)
		existing[g] = service
	}
	f.start()
	for g, want := range existing {
		if got := f.settledService(g); got.UID != want.UID || len(got.Spec.Selector) == 0 {
			t.Errorf("Gateway %s must keep and update Service %s, but has %v", g.Name, want.Name, got)
		}
	}
	if got, want := f.settledService(f.createGateway("405b")).Name, "405b-"+f.class; got != want {
		t.Errorf("the Service of a new Gateway is named %s, want %s", got, want)
	}
}
