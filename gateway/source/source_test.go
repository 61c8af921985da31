package source

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	certutil "k8s.io/client-go/util/cert"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/xds"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
)

const (
	controllerName = "gangway.dev/test"
	timeout        = 30 * time.Second
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

// fixture is a running Source.
type fixture struct {
	*Source
	*testing.T
	server    *kubetest.APIServer
	store     *store.Store
	namespace string
	results   chan *translate.Result
}

func newFixture(t *testing.T, server *kubetest.APIServer, changes ...func(*Options)) *fixture {
	t.Helper()
	mgr, err := ctrl.NewManager(server.Config, ctrl.Options{
		Scheme: kubetest.Scheme(), Cache: CacheOptions(), Metrics: metricsserver.Options{BindAddress: "0"},
	})
	if err != nil {
		t.Fatal(err)
	}
	f := &fixture{T: t, server: server, store: store.New(prometheus.NewRegistry()), namespace: server.Namespace(t, nil), results: make(chan *translate.Result, 1000)}
	o := Options{
		Translate: translate.Options{ControllerName: controllerName}, SettleDelay: 20 * time.Millisecond, SettleMax: 500 * time.Millisecond, Store: f.store,
		OnResult: func(r *translate.Result, _ map[types.NamespacedName]string) { f.results <- r },
	}
	for _, change := range changes {
		change(&o)
	}
	if f.Source, err = SetupWithManager(mgr, o, prometheus.NewRegistry()); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	stopped := make(chan error)
	go func() { stopped <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		stop()
		if err := <-stopped; err != nil {
			t.Error(err)
		}
	})
	return f
}

func (f *fixture) create(objects ...client.Object) {
	f.Helper()
	for _, o := range objects {
		if o.GetNamespace() == "" {
			o.SetNamespace(f.namespace)
		}
		if err := f.server.Client.Create(f.Context(), o); client.IgnoreAlreadyExists(err) != nil {
			f.Fatal(err)
		}
	}
}

// idle waits until no translation follows, and drops the results.
func (f *fixture) idle() {
	for {
		select {
		case <-f.results:
		case <-time.After(time.Second):
			return
		}
	}
}

func class() *gatewayv1.GatewayClass {
	return &gatewayv1.GatewayClass{Name: "gangway", Spec: gatewayv1.GatewayClassSpec{ControllerName: controllerName}}
}

func gateway(name string, listeners ...gatewayv1.Listener) *gatewayv1.Gateway {
	return &gatewayv1.Gateway{Name: name, Spec: gatewayv1.GatewaySpec{GatewayClassName: "gangway", Listeners: listeners}}
}

var http = gatewayv1.Listener{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}

func route(name, gateway, service string) *gatewayv1.HTTPRoute {
	return &gatewayv1.HTTPRoute{Name: name, Spec: gatewayv1.HTTPRouteSpec{
		CommonRouteSpec: gatewayv1.CommonRouteSpec{ParentRefs: []gatewayv1.ParentReference{{Name: gatewayv1.ObjectName(gateway)}}},
		Rules: []gatewayv1.HTTPRouteRule{{BackendRefs: []gatewayv1.HTTPBackendRef{{
			Name: gatewayv1.ObjectName(service), Port: ptr.To(gatewayv1.PortNumber(8000)),
		}}}},
	}}
}

func service(name string, addresses ...string) (*corev1.Service, *discoveryv1.EndpointSlice) {
	slice := &discoveryv1.EndpointSlice{
		Name: name, Labels: map[string]string{discoveryv1.LabelServiceName: name},
		AddressType: discoveryv1.AddressTypeIPv4,
		Ports:       []discoveryv1.EndpointPort{{Name: new(""), Port: ptr.To[int32](8000)}},
	}
	for _, a := range addresses {
		slice.Endpoints = append(slice.Endpoints, discoveryv1.Endpoint{Addresses: []string{a}, NodeName: new("node")})
	}
	return &corev1.Service{Name: name, Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Port: 8000}}}}, slice
}

// update returns the next configuration of a Gateway.
func update(t *testing.T, s *store.Subscription) store.Update {
	t.Helper()
	select {
	case u := <-s.Updates():
		return u
	case <-time.After(timeout):
		t.Fatal("there is no new configuration")
		return store.Update{}
	}
}

// checkChanged checks which resources were created or changed, and that none was removed.
func checkChanged(t *testing.T, before, after store.Update, want ...string) {
	t.Helper()
	versions := func(u store.Update) map[string]string {
		versions := map[string]string{}
		for typeURL, set := range u.Sets {
			for _, r := range set.Resources {
				versions[typeURL+" "+r.GetName()] = r.GetVersion()
			}
		}
		return versions
	}
	was, is := versions(before), versions(after)
	var changed []string
	for name, version := range is {
		if was[name] != version {
			changed = append(changed, name)
		}
	}
	slices.Sort(changed)
	if len(is) != len(was) || !slices.Equal(changed, want) {
		t.Errorf("changed resources: %v, want %v", changed, want)
	}
}

func TestGatewayAPIIsInstalledLater(t *testing.T) {
	server, err := kubetest.StartAPIServer(kubetest.APIServerOptions{Without: []kubetest.Optional{kubetest.GatewayAPI}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := server.Stop(); err != nil {
			t.Error(err)
		}
	})
	oldTCPRoutes(t, server)
	f := newFixture(t, server)
	gangwaytesting.Eventually(f, "the translation starts without the Gateway API", func(context.Context) error {
		if missing := f.Missing(); missing != "" {
			return errors.New(missing)
		}
		return nil
	})
	server.InstallCRDs(t, kubetest.GatewayAPI)
	f.create(class(), gateway("llm", http))
	subscription := f.store.Subscribe(types.NamespacedName{Namespace: f.namespace, Name: "llm"})
	defer subscription.Close()
	update(t, subscription)
	f.create(&gatewayv1.TCPRoute{Name: "tcp", Spec: gatewayv1.TCPRouteSpec{
		Rules: []gatewayv1.TCPRouteRule{{BackendRefs: []gatewayv1.BackendRef{{
			Name: "tcp", Port: ptr.To(gatewayv1.PortNumber(8000)),
		}}}},
	}})
	gangwaytesting.Eventually(f, "the new version of TCPRoute is watched", func(context.Context) error {
		if n := testutil.ToFloat64(f.metrics.objects.WithLabelValues("TCPRoute")); n != 1 {
			return fmt.Errorf("there are %v TCPRoutes", n)
		}
		return nil
	})
}

// oldTCPRoutes installs the CRD of TCPRoutes as earlier versions of the Gateway API have it: without v1.
func oldTCPRoutes(t *testing.T, server *kubetest.APIServer) {
	t.Helper()
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	data, err := os.ReadFile(filepath.Join(root, "bin/manifests/gateway-api/gateway.networking.k8s.io_tcproutes.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	crd := &apiextensionsv1.CustomResourceDefinition{}
	if err := yaml.Unmarshal(data, crd); err != nil {
		t.Fatal(err)
	}
	for i := range crd.Spec.Versions {
		crd.Spec.Versions[i].Served = crd.Spec.Versions[i].Name != "v1"
	}
	if err := server.Client.Create(t.Context(), crd); err != nil {
		t.Fatal(err)
	}
}

func TestOneEndpointSliceChangesOneAssignment(t *testing.T) {
	f := newFixture(t, server)
	a, endpointsOfA := service("a", "10.0.0.1")
	b, endpointsOfB := service("b", "10.0.0.2")
	f.create(class(), gateway("llm", http), a, endpointsOfA, b, endpointsOfB, route("a", "llm", "a"), route("b", "llm", "b"))
	subscription := f.store.Subscribe(types.NamespacedName{Namespace: f.namespace, Name: "llm"})
	defer subscription.Close()
	f.idle()
	before := update(t, subscription)
	if n := len(before.Sets[resource.EndpointType].Resources); n != 2 {
		t.Fatalf("there are %d ClusterLoadAssignments, want 2", n)
	}

	endpointsOfB.Endpoints[0].Addresses = []string{"10.0.0.3"}
	if err := server.Client.Update(t.Context(), endpointsOfB); err != nil {
		t.Fatal(err)
	}
	after := update(t, subscription)
	checkChanged(t, before, after, resource.EndpointType+" Service/"+f.namespace+"/b/8000")
}

func TestOnlyCertificatesOfListenersAreRead(t *testing.T) {
	f := newFixture(t, server)
	certificate, key, err := certutil.GenerateSelfSignedCertKey("llm.example.com", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	secret := func(name string) *corev1.Secret {
		return &corev1.Secret{Name: name, Type: corev1.SecretTypeTLS, Data: map[string][]byte{"tls.crt": certificate, "tls.key": key}}
	}
	https := gatewayv1.Listener{Name: "https", Port: 443, Protocol: gatewayv1.HTTPSProtocolType, TLS: &gatewayv1.ListenerTLSConfig{
		CertificateRefs: []gatewayv1.SecretObjectReference{{Name: "used"}},
	}}
	f.create(class(), gateway("llm", https), secret("other"))
	subscription := f.store.Subscribe(types.NamespacedName{Namespace: f.namespace, Name: "llm"})
	defer subscription.Close()
	count := func(u store.Update) (listeners, secrets int) {
		if u.Sets[resource.SecretType].Get("stored-responses/Gateway/"+f.namespace+"/llm") == nil {
			t.Error("the Gateway has no key for the ids of stored responses")
		}
		return len(u.Sets[resource.ListenerType].Resources), len(u.Sets[resource.SecretType].Resources) - 1
	}
	if listeners, _ := count(update(t, subscription)); listeners != 0 {
		t.Errorf("there are %d listeners without a certificate", listeners)
	}
	used := secret("used")
	f.create(used)
	if listeners, secrets := count(update(t, subscription)); listeners != 1 || secrets != 1 {
		t.Errorf("there are %d listeners and %d secrets, want 1 of each", listeners, secrets)
	}
	f.idle()
	if len(f.secrets.read) != 1 {
		t.Errorf("%d Secrets were read, want 1", len(f.secrets.read))
	}
	if err := server.Client.Delete(t.Context(), used); err != nil {
		t.Fatal(err)
	}
	if _, secrets := count(update(t, subscription)); secrets != 0 {
		t.Error("a deleted certificate is still served")
	}
}

// Also ListenerSets, the validation of certificates, and BackendTLSPolicies refer to Secrets and ConfigMaps.
func TestReferencedObjectsAreRead(t *testing.T) {
	f := newFixture(t, server)
	https := func(secret string) gatewayv1.Listener {
		return gatewayv1.Listener{Name: "https", Port: 443, Protocol: gatewayv1.HTTPSProtocolType, TLS: &gatewayv1.ListenerTLSConfig{
			CertificateRefs: []gatewayv1.SecretObjectReference{{Name: gatewayv1.ObjectName(secret)}},
		}}
	}
	validation := func(configMap string) gatewayv1.TLSConfig {
		return gatewayv1.TLSConfig{Validation: &gatewayv1.FrontendTLSValidation{
			CACertificateRefs: []gatewayv1.ObjectReference{{Kind: "ConfigMap", Name: gatewayv1.ObjectName(configMap)}},
		}}
	}
	g := gateway("llm", https("of-gateway"))
	g.Spec.TLS = &gatewayv1.GatewayTLSConfig{
		Frontend: &gatewayv1.FrontendTLSConfig{
			Default: validation("of-clients"), PerPort: []gatewayv1.TLSPortConfig{{Port: 443, TLS: validation("of-clients-443")}},
		},
		Backend: &gatewayv1.GatewayBackendTLS{ClientCertificateRef: &gatewayv1.SecretObjectReference{Name: "for-backends"}},
	}
	set := func(name, gateway string) *gatewayv1.ListenerSet {
		l := https(name)
		return &gatewayv1.ListenerSet{Name: name, Spec: gatewayv1.ListenerSetSpec{
			ParentRef: gatewayv1.ParentGatewayReference{Name: gatewayv1.ObjectName(gateway)},
			Listeners: []gatewayv1.ListenerEntry{{Name: l.Name, Port: l.Port, Protocol: l.Protocol, TLS: l.TLS}},
		}}
	}
	policy := &gatewayv1.BackendTLSPolicy{Name: "a", Spec: gatewayv1.BackendTLSPolicySpec{
		TargetRefs: []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{Kind: "Service", Name: "a"}},
		Validation: gatewayv1.BackendTLSPolicyValidation{
			Hostname: "a.example.com", CACertificateRefs: []gatewayv1.LocalObjectReference{{Kind: "ConfigMap", Name: "of-backends"}},
		},
	}}
	f.create(class(), g, set("of-set", "llm"), set("of-other-gateway", "other"), policy)
	f.idle()
	secrets, configMaps := []string{"for-backends", "of-gateway", "of-set"}, []string{"of-backends", "of-clients", "of-clients-443"}
	for _, name := range append([]string{"of-other-gateway", "unused"}, secrets...) {
		f.create(&corev1.Secret{Name: name})
	}
	for _, name := range append([]string{"unused"}, configMaps...) {
		f.create(&corev1.ConfigMap{Name: name})
	}
	f.idle()
	if got := namesOf(f.secrets.read); !slices.Equal(got, secrets) {
		t.Errorf("the Secrets %v were read, want %v", got, secrets)
	}
	if got := namesOf(f.configMaps.read); !slices.Equal(got, configMaps) {
		t.Errorf("the ConfigMaps %v were read, want %v", got, configMaps)
	}
}

func namesOf[T any](objects map[types.NamespacedName]T) []string {
	var result []string
	for name := range objects {
		result = append(result, name.Name)
	}
	slices.Sort(result)
	return result
}

func TestChangesWithoutEffectAreNotTranslated(t *testing.T) {
	f := newFixture(t, server)
	g, r := gateway("llm", http), route("a", "llm", "a")
	s, endpoints := service("a", "10.0.0.1")
	f.create(class(), g, s, endpoints, r)
	// A Source that still fills its caches would look idle.
	select {
	case <-f.results:
	case <-time.After(timeout):
		t.Fatal("there is no first translation")
	}
	f.idle()

	update := func(change func() error) {
		t.Helper()
		if err := change(); err != nil {
			t.Fatal(err)
		}
	}
	g.Status.Conditions = []metav1.Condition{{Type: "Test", Status: metav1.ConditionTrue, Reason: "Test", LastTransitionTime: metav1.Now()}}
	update(func() error { return server.Client.Status().Update(t.Context(), g) })
	s.Status.LoadBalancer.Ingress = []corev1.LoadBalancerIngress{{IP: "10.0.0.9"}}
	s.Spec.Type = corev1.ServiceTypeClusterIP
	s.Annotations = map[string]string{"a": "b"}
	update(func() error { return server.Client.Update(t.Context(), s) })
	r.Annotations = map[string]string{"a": "b"}
	update(func() error { return server.Client.Update(t.Context(), r) })
	endpoints.Annotations = map[string]string{"a": "b"}
	update(func() error { return server.Client.Update(t.Context(), endpoints) })
	f.create(gangwaytesting.Sample().Namespace(f.namespace).Obj())
	select {
	case <-f.results: // of the ModelServing
	case <-time.After(timeout):
		t.Fatal("a new ModelServing is not translated")
	}
	select {
	case <-f.results:
		t.Error("a change without effect was translated")
	case <-time.After(time.Second):
	}
	// A change of one HTTPRoute keeps the others, although their resourceVersion has changed.
	before := f.httpRoutes.byUID[r.UID]
	f.create(route("b", "llm", "a"))
	select {
	case <-f.results:
	case <-time.After(timeout):
		t.Fatal("a new HTTPRoute is not translated")
	}
	if now := f.httpRoutes.byUID[r.UID]; before == nil || now != before {
		t.Errorf("the HTTPRoute is %p, want %p", now, before)
	}
}

// If OnResult ran first, the status writer could read the model loads before they were updated. After a restart, it would
// briefly set a BackendLBPolicy's Slots condition to Pending.
func TestOnPublishPrecedesOnResult(t *testing.T) {
	var published *translate.Result
	f := newFixture(t, server, func(o *Options) {
		o.OnPublish = func(_ *input.Resources, result *translate.Result, _ map[types.NamespacedName]*xds.Resources) {
			published = result
		}
		forward := o.OnResult
		o.OnResult = func(result *translate.Result, versions map[types.NamespacedName]string) {
			if result != published {
				t.Error("OnResult received a translation before OnPublish")
			}
			forward(result, versions)
		}
	})
	select {
	case <-f.results:
	case <-time.After(timeout):
		t.Fatal("no translation")
	}
}
