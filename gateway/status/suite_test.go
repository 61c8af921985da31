package status_test

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log/zap"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/nodes"
	"github.com/gangway-serving/gangway/gateway/status"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/plan/names"
)

var sharedStatusKind *kubetest.APIServer

func TestMain(m *testing.M) {
	logger := logr.Discard()
	if os.Getenv("GANGWAY_TEST_LOG") != "" {
		logger = zap.New(zap.UseDevMode(true))
	}
	ctrl.SetLogger(logger)
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &sharedStatusKind)
}

// bed is a namespace with a GatewayClass and a running Writer.
type bed struct {
	*testing.T
	client     client.Client
	ns         string
	controller gatewayv1.GatewayController
	class      *gatewayv1.GatewayClass
	writer     *status.Writer
	nodes      *nodes.Registry
	writes     writes
}

// writes counts the requests that change a status, by resource.
type writes struct {
	mu    sync.Mutex
	count map[string]int
}

func (w *writes) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(r *http.Request) (*http.Response, error) {
		if parts := strings.Split(r.URL.Path, "/"); r.Method != http.MethodGet && parts[len(parts)-1] == "status" {
			w.mu.Lock()
			w.count[parts[len(parts)-3]]++
			w.mu.Unlock()
		}
		return next.RoundTrip(r)
	})
}

func (w *writes) of(resource string) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.count[resource]
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func newBed(t *testing.T) *bed {
	b := &bed{T: t, client: sharedStatusKind.Client, ns: sharedStatusKind.Namespace(t, nil), writes: writes{count: map[string]int{}}}
	b.controller = gatewayv1.GatewayController("example.com/" + b.ns)
	b.class = &gatewayv1.GatewayClass{Name: b.ns, Spec: gatewayv1.GatewayClassSpec{ControllerName: b.controller}}
	b.create(b.class)

	config := rest.CopyConfig(sharedStatusKind.Config)
	config.QPS = -1
	config.WrapTransport = transport.Wrappers(config.WrapTransport, b.writes.wrap)
	mgr, err := ctrl.NewManager(config, ctrl.Options{Scheme: sharedStatusKind.Environment.Scheme, Metrics: server.Options{BindAddress: "0"}})
	if err != nil {
		t.Fatal(err)
	}
	if b.writer, err = status.SetupWithManager(mgr, status.Options{ControllerName: b.controller, Namespace: b.ns, SkipNameValidation: true}); err != nil {
		t.Fatal(err)
	}
	if b.nodes, err = nodes.SetupWithManager(mgr, nodes.Options{Replica: "a", SkipNameValidation: true}, prometheus.NewRegistry()); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			t.Errorf("the manager stopped with: %v", err)
		}
	})
	return b
}

func (b *bed) create(objects ...client.Object) {
	b.Helper()
	for _, o := range objects {
		if err := b.client.Create(b.Context(), o); err != nil {
			b.Fatal(err)
		}
	}
}

// change updates an object after a change, also of its status.
func (b *bed) change(o client.Object, change func()) {
	b.Helper()
	gangwaytesting.Eventually(b, "a change", func(context.Context) error {
		b.get(o)
		change()
		wanted := o.DeepCopyObject().(client.Object)
		if err := b.client.Update(b.Context(), o); err != nil {
			return err
		}
		wanted.SetResourceVersion(o.GetResourceVersion())
		return b.client.Status().Update(b.Context(), wanted)
	})
	b.get(o)
}

func (b *bed) get(o client.Object) {
	b.Helper()
	if err := b.client.Get(b.Context(), client.ObjectKeyFromObject(o), o); err != nil {
		b.Fatal(err)
	}
}

// gateway creates a Gateway with the listener http.
func (b *bed) gateway() *gatewayv1.Gateway {
	g := &gatewayv1.Gateway{
		Namespace: b.ns, Name: "llm",
		Spec: gatewayv1.GatewaySpec{
			GatewayClassName: gatewayv1.ObjectName(b.class.Name),
			Listeners:        []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}},
		},
	}
	b.create(g)
	return g
}

// publish translates all objects as the control plane does, and returns the version of the Gateway's configuration.
func (b *bed) publish() string {
	b.Helper()
	return b.translate(b.read())
}

func (b *bed) read() *input.Resources {
	b.Helper()
	gateways, listenerSets, routes := &gatewayv1.GatewayList{}, &gatewayv1.ListenerSetList{}, &gatewayv1.HTTPRouteList{}
	services, secrets := &corev1.ServiceList{}, &corev1.SecretList{}
	for _, list := range []client.ObjectList{gateways, listenerSets, routes, services, secrets} {
		if err := b.client.List(b.Context(), list, client.InNamespace(b.ns)); err != nil {
			b.Fatal(err)
		}
	}
	return &input.Resources{
		GatewayClasses: []*gatewayv1.GatewayClass{b.class},
		Gateways:       pointers(gateways.Items), ListenerSets: pointers(listenerSets.Items), HTTPRoutes: pointers(routes.Items),
		Services: pointers(services.Items), Secrets: pointers(secrets.Items),
	}
}

func (b *bed) translate(r *input.Resources) string {
	b.Helper()
	result := translate.New(translate.Options{ControllerName: b.controller}).Translate(r)
	versions := map[types.NamespacedName]string{}
	for name, snapshot := range result.Snapshots {
		resources, err := xds.Build(snapshot)
		if err != nil {
			b.Fatal(err)
		}
		versions[name] = resources.Version
	}
	b.writer.Publish(result, versions)
	return versions[types.NamespacedName{Namespace: b.ns, Name: "llm"}]
}

func pointers[T any](items []T) []*T {
	var result []*T
	for i := range items {
		result = append(result, &items[i])
	}
	return result
}

// dataPlane creates the Pod and the Service of the Gateway's data planes.
func (b *bed) dataPlane() (report func(version, failure string)) {
	labels := map[string]string{gatewayv1.GatewayNameLabelKey: "llm", names.LabelManagedBy: names.ManagedByGangway}
	g := &gatewayv1.Gateway{Namespace: b.ns, Name: "llm"}
	b.get(g)
	owners := []metav1.OwnerReference{*metav1.NewControllerRef(g, schema.GroupVersion(gatewayv1.GroupVersion).WithKind("Gateway"))}
	b.create(
		&corev1.Pod{
			Namespace: b.ns, Name: "pod-0", Labels: labels,
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "proxy", Image: "proxy"}}},
		},
		&corev1.Service{
			Namespace: b.ns, Name: "llm-gangway", Labels: labels, OwnerReferences: owners,
			Spec: corev1.ServiceSpec{Type: corev1.ServiceTypeClusterIP, Ports: []corev1.ServicePort{{Port: 80}}},
		},
		// Another implementation had the Gateway before.
		&corev1.Service{
			Namespace: b.ns, Name: "llm-a", Labels: map[string]string{gatewayv1.GatewayNameLabelKey: "llm"}, OwnerReferences: owners,
			Spec: corev1.ServiceSpec{Type: corev1.ServiceTypeClusterIP, Ports: []corev1.ServicePort{{Port: 80}}},
		},
	)
	return func(version, failure string) {
		r := discovery.Report{Node: b.ns + "/llm/pod-0", Version: version}
		if failure != "" {
			r.Errors = map[string]string{"Listener": failure}
		}
		b.nodes.Report(r)
	}
}

// expect waits for a condition. want is a part of "STATUS REASON: MESSAGE".
func (b *bed) expect(o client.Object, conditions func() []metav1.Condition, conditionType, want string) {
	b.Helper()
	gangwaytesting.Eventually(b, fmt.Sprintf("%s of %s", conditionType, o.GetName()), func(context.Context) error {
		b.get(o)
		got := "none"
		for _, c := range conditions() {
			if c.Type != conditionType {
				continue
			}
			got = fmt.Sprintf("%s %s: %s", c.Status, c.Reason, c.Message)
			if c.ObservedGeneration == o.GetGeneration() && strings.Contains(got, want) {
				return nil
			}
			got += fmt.Sprintf(" (generation %d of %d)", c.ObservedGeneration, o.GetGeneration())
		}
		return fmt.Errorf("got %q, want %q", got, want)
	})
}
