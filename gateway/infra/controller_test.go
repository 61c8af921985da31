package infra

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/identity"
	"github.com/gangway-serving/gangway/internal/foreignmutations"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

const ours = "gangway.dev/gateway-controller"

// fixture is a control plane with a GatewayClass of its own, and a Gateway "llm".
type fixture struct {
	*testing.T
	namespace, class string
	// writes counts the requests that are not reads.
	writes atomic.Int64
	// reported has the last problem of each Gateway, by name.
	reported sync.Map
	// lag, while it is locked, keeps all changes from the cache of the data planes' objects.
	lag sync.RWMutex
	// hang makes writes wait until they are canceled.
	hang atomic.Bool
	stop func()
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	f := &fixture{T: t, namespace: server.Namespace(t, nil)}
	f.class = f.namespace
	f.create(&gatewayv1.GatewayClass{Name: f.class, Spec: gatewayv1.GatewayClassSpec{
		ControllerName: ours,
		ParametersRef:  &gatewayv1.ParametersReference{Kind: "ConfigMap", Name: "parameters", Namespace: new(gatewayv1.Namespace(f.namespace))},
	}})
	f.create(&corev1.ConfigMap{Namespace: f.namespace, Name: "parameters"})
	f.create(&corev1.Pod{Namespace: f.namespace, Name: "control-plane-0", Spec: corev1.PodSpec{
		Containers: []corev1.Container{{Name: "sidecar", Image: "sidecar"}, {Name: "control-plane", Image: "registry.example/gangway:v1"}},
	}})
	t.Cleanup(func() {
		for _, object := range []client.Object{f.gateway(), &gatewayv1.GatewayClass{Name: f.class}} {
			if err := client.IgnoreNotFound(server.Client.Delete(context.Background(), object)); err != nil {
				t.Error(err)
			}
		}
	})
	f.start()
	return f
}

// start runs a control plane until the test ends or stop is called.
func (f *fixture) start() {
	f.Helper()
	counted := rest.CopyConfig(server.Config)
	counted.Wrap(func(next http.RoundTripper) http.RoundTripper { return lagging{next, &f.lag} })
	counted.Wrap(func(next http.RoundTripper) http.RoundTripper { return counter{next, &f.writes, &f.hang} })
	mgr, err := ctrl.NewManager(counted, ctrl.Options{
		Scheme:     kubetest.Scheme(),
		Metrics:    metricsserver.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: new(true)},
	})
	if err != nil {
		f.Fatal(err)
	}
	certificates := identity.New(identity.Options{Namespace: f.namespace, Hosts: []string{"localhost"}})
	if err := certificates.SetupWithManager(mgr); err != nil {
		f.Fatal(err)
	}
	if err := SetupWithManager(mgr, Options{
		ControllerName: ours, Namespace: f.namespace, ControlPlaneAddress: "localhost:18080", Identity: certificates,
		Defaults: DefaultParameters("", 2), Pod: "control-plane-0",
		Report: func(g *gatewayv1.Gateway, problem string, invalidParameters bool) {
			f.reported.Store(g.Name, fmt.Sprintf("generation %d, invalid parameters %t: %s", g.Generation, invalidParameters, problem))
		},
	}); err != nil {
		f.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(ctx) }()
	stopped := false
	f.stop = func() {
		if stopped {
			return
		}
		stopped = true
		cancel()
		if err := <-ended; err != nil {
			f.Errorf("the manager returned: %v", err)
		}
	}
	f.Cleanup(f.stop)
}

func (f *fixture) create(object client.Object) {
	f.Helper()
	if err := server.Client.Create(f.Context(), object); err != nil {
		f.Fatal(err)
	}
}

func (f *fixture) gateway() *gatewayv1.Gateway {
	return &gatewayv1.Gateway{Namespace: f.namespace, Name: "llm", Spec: gatewayv1.GatewaySpec{
		GatewayClassName: gatewayv1.ObjectName(f.class),
		Listeners:        []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}},
	}}
}

// change updates an object of the test's namespace.
func change[T client.Object](f *fixture, object T, name string, mutate func(T)) {
	f.Helper()
	patch := func() error {
		if err := server.Client.Get(f.Context(), client.ObjectKey{Namespace: f.namespace, Name: name}, object); err != nil {
			return err
		}
		mutate(object)
		return server.Client.Update(f.Context(), object)
	}
	if err := patch(); err != nil {
		f.Fatal(err)
	}
}

// read reads an object of the data planes.
func (f *fixture) read(object client.Object) error {
	return server.Client.Get(f.Context(), client.ObjectKey{Namespace: f.namespace, Name: names.DataPlane("llm", f.class)}, object)
}

// running waits until the Deployment, which is created last, exists.
func (f *fixture) running() *appsv1.Deployment {
	f.Helper()
	deployment := &appsv1.Deployment{}
	gangwaytesting.Eventually(f, "the data plane is created", func(context.Context) error { return f.read(deployment) })
	return deployment
}

func (f *fixture) hasPorts(want ...int32) {
	f.Helper()
	gangwaytesting.Eventually(f, "the Service has the ports of the listeners", func(context.Context) error {
		service := &corev1.Service{}
		if err := f.read(service); err != nil {
			return err
		}
		var got []int32
		for _, port := range service.Spec.Ports {
			got = append(got, port.Port)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			return errors.New(diff)
		}
		return nil
	})
}

// warned waits for an Event of the Gateway with this text.
func (f *fixture) warned(text string) {
	f.Helper()
	gangwaytesting.Eventually(f, "an Event with "+text, func(context.Context) error {
		events := &eventsv1.EventList{}
		if err := server.Client.List(f.Context(), events, client.InNamespace(f.namespace)); err != nil {
			return err
		}
		var notes []string
		for i := range events.Items {
			if strings.Contains(events.Items[i].Note, text) {
				return nil
			}
			notes = append(notes, events.Items[i].Note)
		}
		return fmt.Errorf("there are only %q", notes)
	})
}

func TestDataPlaneFollowsTheGateway(t *testing.T) {
	f := newFixture(t)
	f.create(f.gateway())
	if got := f.running().Spec.Template.Spec.Containers[0].Image; got != "registry.example/gangway:v1" {
		t.Errorf("image %s, want that of the control plane", got)
	}
	f.hasPorts(80)
	change(f, &gatewayv1.Gateway{}, "llm", func(g *gatewayv1.Gateway) {
		g.Spec.Listeners = append(g.Spec.Listeners, gatewayv1.Listener{Name: "other", Port: 8080, Protocol: gatewayv1.HTTPProtocolType})
	})
	f.hasPorts(80, 8080)
	change(f, &gatewayv1.Gateway{}, "llm", func(g *gatewayv1.Gateway) { g.Spec.Listeners = g.Spec.Listeners[1:] })
	f.hasPorts(8080)
	change(f, &corev1.Service{}, names.DataPlane("llm", f.class), func(s *corev1.Service) { s.Spec.Ports[0].TargetPort = intstr.FromInt32(1234) })
	gangwaytesting.Eventually(f, "the target port is restored", func(context.Context) error {
		service := &corev1.Service{}
		if err := f.read(service); err != nil {
			return err
		}
		if port := service.Spec.Ports[0].TargetPort.IntValue(); port != 8080 {
			return fmt.Errorf("it is %d", port)
		}
		return nil
	})

	if err := server.Client.Delete(t.Context(), &corev1.Service{Namespace: f.namespace, Name: names.DataPlane("llm", f.class)}); err != nil {
		t.Fatal(err)
	}
	f.hasPorts(8080)

	secret := &corev1.Secret{}
	if err := f.read(secret); err != nil {
		t.Fatal(err)
	}
	before := string(secret.Data[corev1.TLSCertKey])
	if err := server.Client.Delete(t.Context(), secret); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(f, "a deleted Secret is replaced", func(context.Context) error {
		if err := f.read(secret); err != nil {
			return err
		}
		if string(secret.Data[corev1.TLSCertKey]) == before {
			return errors.New("the certificate is the earlier one")
		}
		return nil
	})
}

func TestAPassThatHasReadADeletedSecretDoesNotRestoreItsKey(t *testing.T) {
	f := newFixture(t)
	gateway, secret := f.gateway(), &corev1.Secret{}
	f.create(gateway)
	f.running()
	f.stop()
	if err := errors.Join(f.read(secret), server.Client.Delete(t.Context(), secret)); err != nil {
		t.Fatal(err)
	}
	r := &reconciler{owned: server.Client, live: server.Client, writer: server.Client, admitted: foreignmutations.NewTracker()}
	if err := r.apply(t.Context(), gateway, dataPlane{gateway: gateway, certificate: secret.Data, secretUID: secret.UID}.secret()); err != nil {
		t.Fatal(err)
	}
	if err := f.read(secret); !apierrors.IsNotFound(err) {
		t.Errorf("the Secret is back: %v", err)
	}
}

func TestInvalidParametersChangeNothing(t *testing.T) {
	f := newFixture(t)
	f.create(f.gateway())
	before := f.running()
	change(f, &corev1.ConfigMap{}, "parameters", func(c *corev1.ConfigMap) { c.Data = map[string]string{"image": "new:1", "replicas": "many"} })
	f.warned(`data[replicas]: Invalid value: "many": must be a number from 1 to 1000`)
	if diff := cmp.Diff(before.Spec, f.running().Spec); diff != "" {
		t.Errorf("the Deployment has changed (-before +after):\n%s", diff)
	}
	secret := &corev1.Secret{}
	change(f, secret, names.DataPlane("llm", f.class), func(s *corev1.Secret) { s.Data[corev1.TLSCertKey] = []byte("expired") })
	gangwaytesting.Eventually(f, "the certificate is renewed", func(context.Context) error {
		if err := f.read(secret); err != nil || string(secret.Data[corev1.TLSCertKey]) != "expired" {
			return err
		}
		return errors.New("it is the earlier one")
	})
	change(f, &corev1.ConfigMap{}, "parameters", func(c *corev1.ConfigMap) { c.Data["replicas"] = "3" })
	gangwaytesting.Eventually(f, "valid parameters are applied", func(context.Context) error {
		if d := f.running(); *d.Spec.Replicas != 3 || d.Spec.Template.Spec.Containers[0].Image != "new:1" {
			return fmt.Errorf("%d replicas of %s", *d.Spec.Replicas, d.Spec.Template.Spec.Containers[0].Image)
		}
		return nil
	})
}

func TestProxyPodsTakeNoGPUsThatALimitRangeOffers(t *testing.T) {
	f := newFixture(t)
	gateway := f.gateway()
	four, one := resource.MustParse("4"), resource.MustParse("1")
	f.create(&corev1.LimitRange{
		Namespace: gateway.Namespace, Name: "devices",
		Spec: corev1.LimitRangeSpec{Limits: []corev1.LimitRangeItem{{
			Type: corev1.LimitTypeContainer,
			Max:  corev1.ResourceList{"nvidia.com/gpu": four, "example.com/nic": four},
			Min:  corev1.ResourceList{"example.com/nic": one},
		}}},
	})
	f.create(gateway)
	want := corev1.ResourceList{"nvidia.com/gpu": resource.MustParse("0"), "example.com/nic": one}
	if err := gangwaytesting.Equal(want, f.running().Spec.Template.Spec.Containers[0].Resources.Limits); err != nil {
		t.Error(err)
	}
}

func TestAnAutoscalerCanChangeTheNumberOfPods(t *testing.T) {
	f := newFixture(t)
	f.create(f.gateway())
	f.running()
	has := func(replicas int32, image string) {
		t.Helper()
		gangwaytesting.Eventually(f, fmt.Sprintf("%d Pods with the image %s", replicas, image), func(context.Context) error {
			if d := f.running(); *d.Spec.Replicas != replicas || d.Spec.Template.Spec.Containers[0].Image != image {
				return fmt.Errorf("%d replicas of %s", *d.Spec.Replicas, d.Spec.Template.Spec.Containers[0].Image)
			}
			return nil
		})
	}
	change(f, &appsv1.Deployment{}, names.DataPlane("llm", f.class), func(d *appsv1.Deployment) { d.Spec.Replicas = ptr.To[int32](5) })
	parameters := func(data map[string]string) {
		t.Helper()
		change(f, &corev1.ConfigMap{}, "parameters", func(c *corev1.ConfigMap) { c.Data = data })
	}
	parameters(map[string]string{"image": "new:1"})
	has(5, "new:1")
	parameters(map[string]string{"image": "new:1", "replicas": "3"})
	has(3, "new:1")
	parameters(map[string]string{"image": "new:2"})
	has(2, "new:2")
}

func TestObjectOfAnotherOwnerIsNotChanged(t *testing.T) {
	f := newFixture(t)
	foreign := &corev1.Service{Namespace: f.namespace, Name: names.DataPlane("llm", f.class), Spec: corev1.ServiceSpec{
		Ports: []corev1.ServicePort{{Port: 9000}},
	}}
	f.create(foreign)
	f.create(f.gateway())
	f.running()
	f.warned("exists and does not belong to Gateway llm: delete it, or create a Gateway with another name")
	after := &corev1.Service{}
	if err := f.read(after); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(foreign, after); diff != "" {
		t.Errorf("the Service has changed (-before +after):\n%s", diff)
	}
}

func TestDataPlanesOfAnEarlierClassContinueUntilThereAreNewOnes(t *testing.T) {
	f := newFixture(t)
	f.create(f.gateway())
	f.running()
	other := &gatewayv1.GatewayClass{Name: f.class + "-other", Spec: gatewayv1.GatewayClassSpec{ControllerName: ours}}
	f.create(other)
	t.Cleanup(func() { _ = server.Client.Delete(context.Background(), other) })
	change(f, &gatewayv1.Gateway{}, "llm", func(g *gatewayv1.Gateway) { g.Spec.GatewayClassName = gatewayv1.ObjectName(other.Name) })
	next := &appsv1.Deployment{}
	gangwaytesting.Eventually(f, "the new data plane is created", func(context.Context) error {
		return server.Client.Get(t.Context(), client.ObjectKey{Namespace: f.namespace, Name: names.DataPlane("llm", other.Name)}, next)
	})
	// When there is another Gateway, the pass for this one has ended.
	last := f.gateway()
	last.Name = "last"
	f.create(last)
	gangwaytesting.Eventually(f, "another data plane is created", func(context.Context) error {
		return server.Client.Get(t.Context(), client.ObjectKey{Namespace: f.namespace, Name: names.DataPlane("last", f.class)}, &appsv1.Deployment{})
	})
	if err := f.read(&appsv1.Deployment{}); err != nil {
		t.Errorf("the earlier data plane: %v", err)
	}
	next.Status = appsv1.DeploymentStatus{Replicas: 1, ReadyReplicas: 1, AvailableReplicas: 1}
	if err := server.Client.Status().Update(t.Context(), next); err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Eventually(f, "the earlier data plane is deleted", func(context.Context) error {
		if err := f.read(&appsv1.Deployment{}); !apierrors.IsNotFound(err) {
			return fmt.Errorf("read it: %w", err)
		}
		return nil
	})
}

func TestObjectsAreDeletedWhenAnotherControllerTakesOver(t *testing.T) {
	f := newFixture(t)
	gateway := f.gateway()
	f.create(gateway)
	// Other implementations use the labels of the Gateway API for their objects, too.
	foreign := &corev1.Service{
		Namespace: f.namespace, Name: "llm-other", Labels: map[string]string{names.LabelGateway: "llm", names.LabelGatewayClass: "other"},
		OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(gateway, schema.GroupVersion(gatewayv1.GroupVersion).WithKind("Gateway"))},
		Spec:            corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 9000}}},
	}
	f.create(foreign)
	f.running()
	other := &gatewayv1.GatewayClass{Name: f.class + "-other", Spec: gatewayv1.GatewayClassSpec{ControllerName: "example.com/other"}}

	// With a class that does not exist, the data planes continue.
	change(f, &gatewayv1.Gateway{}, "llm", func(g *gatewayv1.Gateway) { g.Spec.GatewayClassName = gatewayv1.ObjectName(other.Name) })
	change(f, &corev1.ConfigMap{}, "parameters", func(c *corev1.ConfigMap) { c.Labels = map[string]string{"changed": "true"} })
	f.running()

	f.create(other)
	t.Cleanup(func() { _ = server.Client.Delete(context.Background(), other) })
	for _, object := range (dataPlane{gateway: f.gateway()}).objects() {
		gangwaytesting.Eventually(f, fmt.Sprintf("%T is deleted", object), func(context.Context) error {
			if err := f.read(object); !apierrors.IsNotFound(err) {
				return fmt.Errorf("read it: %w", err)
			}
			return nil
		})
	}
	if err := server.Client.Get(t.Context(), client.ObjectKeyFromObject(foreign), foreign); err != nil {
		t.Errorf("the Service of another implementation: %v", err)
	}
}

func TestDataPlanesUnderAPolicy(t *testing.T) {
	f := newFixture(t)
	server.Mutate(t, f.namespace, map[string]kubetest.Patch{
		"deployments":          {Path: "/spec/template/spec/containers/0/image", Value: `"mirror.example/gangway:v1"`},
		"poddisruptionbudgets": {Path: "/spec/selector/matchLabels/team", Value: `"a"`},
	})
	f.create(f.gateway())
	f.warned("changes spec.selector of PodDisruptionBudget")
	f.running()
	// Each Service is restored by a later pass, which must leave the Deployment alone.
	before := f.running().ResourceVersion
	for range 2 {
		service := &corev1.Service{}
		if err := errors.Join(f.read(service), server.Client.Delete(t.Context(), service)); err != nil {
			t.Fatal(err)
		}
		gangwaytesting.Eventually(f, "the Service is restored", func(context.Context) error { return f.read(&corev1.Service{}) })
	}
	if d := f.running(); d.ResourceVersion != before {
		t.Errorf("the control plane and the policy overwrite each other: generation %d", d.Generation)
	}
}
