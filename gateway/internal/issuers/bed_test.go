package issuers_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/yaml"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/source"
	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/gateway/httpproxy"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/proxy"
	"github.com/gangway-serving/gangway/proxy/ads"
)

var server *kubetest.APIServer

func TestMain(m *testing.M) {
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

// bed is a namespace with the Gateway llm, which redirects all requests that it admits. The control plane has the same namespace.
type bed struct {
	*testing.T
	namespace string
	// config has the permissions of the control plane and no others.
	config *rest.Config
	// httpProxy is for the replicas that start from now on.
	httpProxy httpproxy.Settings
}

const admitted = http.StatusFound

func newBed(t *testing.T) *bed {
	t.Helper()
	b := &bed{T: t, namespace: server.Namespace(t, nil)}
	roles, err := os.ReadFile("../../../config/gateway/role.yaml")
	if err != nil {
		t.Fatal(err)
	}
	b.apply(strings.ReplaceAll(string(roles), "gangway-system", b.namespace))
	b.apply(`
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: own}, roleRef: {kind: Role, name: gangway-gateway}, subjects: [{kind: User, name: NAMESPACE}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: NAMESPACE}, roleRef: {kind: ClusterRole, name: gangway-gateway}, subjects: [{kind: User, name: NAMESPACE}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: election}, rules: [{apiGroups: [""], resources: [events], verbs: [create]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: election}, roleRef: {kind: Role, name: election}, subjects: [{kind: User, name: NAMESPACE}]}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: class}, data: {allowedPrivateRanges: 10.1.0.0/16}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: NAMESPACE}
spec: {controllerName: gangway.dev/NAMESPACE, parametersRef: {group: "", kind: ConfigMap, namespace: NAMESPACE, name: class}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: llm}, spec: {gatewayClassName: NAMESPACE, listeners: [{name: http, port: 80, protocol: HTTP}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: all}
spec: {parentRefs: [{name: llm}], rules: [{filters: [{type: RequestRedirect, requestRedirect: {hostname: admitted.example.com}}]}]}`)
	user, err := server.Environment.AddUser(envtest.User{Name: b.namespace}, server.Config)
	if err != nil {
		t.Fatal(err)
	}
	server.AwaitPermission(t, b.namespace, "", "services")
	b.config = user.Config()
	return b
}

// apply creates or changes objects. NAMESPACE stands for that of the bed.
func (b *bed) apply(manifests string) {
	b.Helper()
	for manifest := range strings.SplitSeq(strings.ReplaceAll(manifests, "NAMESPACE", b.namespace), "---\n") {
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(manifest), &o.Object); err != nil {
			b.Fatal(err)
		}
		if len(o.Object) == 0 {
			continue
		}
		if o.GetNamespace() == "" {
			o.SetNamespace(b.namespace)
		}
		if err := server.Client.Apply(b.Context(), client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("test")); err != nil {
			b.Fatal(err)
		}
	}
}

// applyPolicy gives the Gateway a TokenPolicy with these members in its spec.
func (b *bed) applyPolicy(format string, args ...any) {
	b.Helper()
	b.apply(`{apiVersion: gangway.dev/v1alpha1, kind: TokenPolicy, metadata: {name: clients},
  spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: llm}], ` + fmt.Sprintf(format, args...) + "}}")
}

// applyService creates the Service login in a namespace. Its port 80 leads to port 8080 of an address.
func (b *bed) applyService(namespace, address string) {
	b.Helper()
	b.apply(fmt.Sprintf(`
{apiVersion: v1, kind: Service, metadata: {name: login, namespace: %[1]s}, spec: {ports: [{name: admin, port: 9000}, {name: web, port: 80}]}}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: login, namespace: %[1]s, labels: {kubernetes.io/service-name: login}}
addressType: IPv4
ports: [{name: admin, port: 9000}, {name: web, port: 8080}]
endpoints: [{addresses: [%[2]s]}]`, namespace, address))
}

// replica is one of the control plane.
type replica struct {
	*bed
	*source.Source
	address string
	result  atomic.Pointer[translate.Result]
	version atomic.Value
	stop    func()
}

// startReplica starts the leader if it is called for the first time. No other replica ever takes over.
func (b *bed) startReplica() *replica {
	b.Helper()
	mgr, err := ctrl.NewManager(b.config, ctrl.Options{
		Scheme: kubetest.Scheme(), Cache: source.CacheOptions(), Metrics: metricsserver.Options{BindAddress: "0"},
		LeaderElection: true, LeaderElectionID: "leader", LeaderElectionNamespace: b.namespace, LeaseDuration: new(time.Hour), RenewDeadline: new(30 * time.Minute),
	})
	if err != nil {
		b.Fatal(err)
	}
	r, configurations := &replica{bed: b}, store.New(prometheus.NewRegistry())
	r.Source, err = source.SetupWithManager(mgr, source.Options{
		Translate: translate.Options{ControllerName: gatewayv1.GatewayController("gangway.dev/" + b.namespace)},
		Namespace: b.namespace, SettleDelay: time.Millisecond, SettleMax: time.Millisecond, Store: configurations, HTTPProxy: b.httpProxy,
		OnResult: func(result *translate.Result, versions map[types.NamespacedName]string) {
			r.version.Store(versions[b.gateway()])
			r.result.Store(result)
		},
	}, prometheus.NewRegistry())
	if err != nil {
		b.Fatal(err)
	}
	xds := discovery.New(configurations, logr.Discard(), prometheus.NewRegistry())
	xds.RefreshKeySet = r.RefreshKeySet
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	r.address = listener.Addr().String()
	grpc := xds.GRPC(nil)
	ctx, cancel := context.WithCancel(b.Context())
	var running sync.WaitGroup
	running.Go(func() { _ = grpc.Serve(listener) })
	running.Go(func() { _ = mgr.Start(ctx) })
	r.stop = func() {
		cancel()
		grpc.Stop()
		running.Wait()
	}
	b.Cleanup(r.stop)
	gangwaytesting.Eventually(b, "the first translation", func(context.Context) error { return gangwaytesting.Equal("", r.Missing()) })
	return r
}

func (b *bed) gateway() types.NamespacedName {
	return types.NamespacedName{Namespace: b.namespace, Name: "llm"}
}

// awaitStatus waits until the condition ResolvedRefs of the policy has a reason, and texts in its message.
func (r *replica) awaitStatus(reason string, texts ...string) {
	r.Helper()
	name := translate.PolicyName{Kind: "TokenPolicy", Namespace: r.namespace, Name: "clients"}
	gangwaytesting.Eventually(r, "the status of the policy", func(context.Context) error {
		ancestors := r.result.Load().Policies[name]
		if len(ancestors) == 0 {
			return errors.New("there is none")
		}
		c := meta.FindStatusCondition(ancestors[0].Conditions, "ResolvedRefs")
		isRight := c.Reason == reason && meta.IsStatusConditionTrue(ancestors[0].Conditions, "Accepted")
		for _, text := range texts {
			isRight = isRight && strings.Contains(c.Message, text)
		}
		if !isRight {
			return fmt.Errorf("got %+v, want %s with %q", ancestors[0].Conditions, reason, texts)
		}
		return nil
	})
}

// dataPlane serves the Gateway.
type dataPlane struct {
	*bed
	address, file string
	log           string
	stop          func()
}

// startDataPlane starts one with the saved configuration in a file, or without.
func (r *replica) startDataPlane(file string) *dataPlane {
	r.Helper()
	if file == "" {
		file = filepath.Join(r.TempDir(), "configuration")
	}
	connection, err := ads.Connect(r.address, "")
	if err != nil {
		r.Fatal(err)
	}
	d := &dataPlane{bed: r.bed, address: gangwaytesting.FreeAddress(r), file: file, log: filepath.Join(r.TempDir(), "log")}
	log, err := os.Create(d.log)
	if err != nil {
		r.Fatal(err)
	}
	accessLog := proxy.NewAccessLog(log)
	node := r.gateway().String() + "/" + strings.ReplaceAll(d.address, ":", "-")
	p := proxy.New(proxy.Options{
		ControlPlane: connection, Node: node, AccessLog: accessLog, Listen: func(string) (net.Listener, error) { return net.Listen("tcp", d.address) },
	})
	configuration := &ads.Client{Node: node, Connection: connection, Apply: p.Apply, File: file}
	ctx, cancel := context.WithCancel(r.Context())
	var running sync.WaitGroup
	running.Go(func() { configuration.Run(ctx) })
	d.stop = sync.OnceFunc(func() {
		cancel()
		running.Wait()
		p.Close()
		accessLog.Close()
		_ = log.Close()
		_ = connection.Close()
	})
	r.Cleanup(d.stop)
	gangwaytesting.Eventually(r, "the data plane is ready", func(context.Context) error { return gangwaytesting.Equal(true, configuration.Configured()) })
	return d
}

// check returns an error unless a request with a token gets a status, and a text in its body.
func (d *dataPlane) check(token string, status int, text string) error {
	r := httptest.NewRequestWithContext(d.Context(), http.MethodGet, "http://"+d.address+"/", http.NoBody)
	r.RequestURI, r.Close = "", true
	r.Header.Set("Authorization", "Bearer "+token)
	response, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err == nil && (response.StatusCode != status || !bytes.Contains(body, []byte(text))) {
		err = fmt.Errorf("got status %d with %s, want %d with %q", response.StatusCode, body, status, text)
	}
	return err
}

func (d *dataPlane) expect(token string, status int, text string) {
	d.Helper()
	if err := d.check(token, status, text); err != nil {
		d.Error(err)
	}
}

func (d *dataPlane) await(token string, status int, text string) {
	d.Helper()
	gangwaytesting.Eventually(d, "the answer to a token", func(context.Context) error { return d.check(token, status, text) })
}

// awaitLogged waits until a member of the access log has these values, in any order. The log must have no token.
func (d *dataPlane) awaitLogged(member string, want ...string) {
	d.Helper()
	gangwaytesting.Eventually(d, member+" in the access log", func(context.Context) error {
		log, err := os.ReadFile(d.log)
		if err != nil || bytes.Contains(log, []byte("eyJ")) {
			d.Fatalf("%s (%v)", log, err)
		}
		var got []string
		for _, match := range regexp.MustCompile(`"`+member+`":"(.*?)"`).FindAllSubmatch(log, -1) {
			got = append(got, string(match[1]))
		}
		slices.Sort(got)
		return gangwaytesting.Equal(slices.Sorted(slices.Values(want)), got)
	})
}
