package main

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/kubetest"
	"github.com/gangway-serving/gangway/internal/wire/jwks"
	"github.com/gangway-serving/gangway/plan/names"
	"github.com/gangway-serving/gangway/proxy/ads"
)

// server is the API server of the tests.
var server *kubetest.APIServer

const timeout = 30 * time.Second

func TestMain(m *testing.M) {
	if gangwaytesting.IsProgram() {
		main()
		return
	}
	kubetest.RunWithAPIServer(m, kubetest.APIServerOptions{}, &server)
}

func write(t testing.TB, content []byte) (file string) {
	t.Helper()
	file = filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// program is a running gangway-gateway process.
type program struct {
	*gangwaytesting.Program
	xds, health, metrics string
}

// start runs the program in a namespace with more lines for its configuration, and kills it when the test ends.
func start(t testing.TB, kubeconfig []byte, namespace, lines string, args ...string) *program {
	t.Helper()
	p := &program{xds: gangwaytesting.FreeAddress(t), health: gangwaytesting.FreeAddress(t), metrics: gangwaytesting.FreeAddress(t)}
	configuration := fmt.Appendf(nil, "xds: {bindAddress: %q, hosts: [127.0.0.1]}\nhealthBindAddress: %q\nmetricsBindAddress: %q\n%s", p.xds, p.health, p.metrics, lines)
	if !strings.Contains(lines, "admin:") { // Control planes that run at the same time cannot share the default port.
		configuration = fmt.Appendf(configuration, "\nadmin: {bindAddress: %q}", gangwaytesting.FreeAddress(t))
	}
	args = append(args, "--namespace="+namespace, "--kubeconfig="+write(t, kubeconfig), "--config="+write(t, configuration))
	p.Program = gangwaytesting.StartProgram(t, args...)
	return p
}

func (p *program) ready(ctx context.Context) error {
	_, err := gangwaytesting.Get(ctx, "http://"+p.health+"/readyz")
	return err
}

// wait returns the log of the program after it has exited.
func (p *program) wait(t testing.TB) (log string, failure error) {
	t.Helper()
	select {
	case err := <-p.Ended:
		return p.Stderr.String(), err
	case <-time.After(timeout):
		t.Fatal("the program does not exit")
		return "", nil
	}
}

// connect returns a connection to the control plane with the certificate of a Gateway, which is in a Secret.
func (p *program) connect(t *testing.T, secret client.ObjectKey) *grpc.ClientConn {
	t.Helper()
	certificate, dir := &corev1.Secret{}, t.TempDir()
	gangwaytesting.Eventually(t, "the Gateway has a certificate", func(ctx context.Context) error { return server.Client.Get(ctx, secret, certificate) })
	for name, content := range certificate.Data {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	connection, err := ads.Connect(p.xds, dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = connection.Close() })
	return connection
}

func TestDataPlaneIsServedUntilTheEnd(t *testing.T) {
	namespace := server.Namespace(t, nil)
	p := start(t, server.Environment.KubeConfig, namespace, "dataPlane: {image: gangway:test}")
	for _, o := range []client.Object{
		&gatewayv1.GatewayClass{Name: "gangway", Spec: gatewayv1.GatewayClassSpec{ControllerName: "gangway.dev/gateway-controller"}},
		&gatewayv1.Gateway{Namespace: namespace, Name: "llm", Spec: gatewayv1.GatewaySpec{
			GatewayClassName: "gangway", Listeners: []gatewayv1.Listener{{Name: "http", Port: 80, Protocol: gatewayv1.HTTPProtocolType}},
		}},
	} {
		if err := server.Client.Create(t.Context(), o); err != nil {
			t.Fatal(err)
		}
	}
	gangwaytesting.Eventually(t, "ready", p.ready)
	connection := p.connect(t, client.ObjectKey{Namespace: namespace, Name: names.DataPlane("llm", "gangway")})
	stream, err := discoveryv3.NewAggregatedDiscoveryServiceClient(connection).StreamAggregatedResources(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := stream.Send(&discoveryv3.DiscoveryRequest{Node: &corev3.Node{Id: namespace + "/llm/pod"}, TypeUrl: resource.ListenerType}); err != nil {
		t.Fatal(err)
	}
	response, err := stream.Recv()
	if err != nil || len(response.GetResources()) != 1 {
		t.Fatalf("the response has %d listeners, want 1 (%v)", len(response.GetResources()), err)
	}

	for node, want := range map[string]string{"/llm/pod": "are not fetched for Gateway", "/other/pod": "certificate does not contain the URI"} {
		_, err := jwks.Refresh(t.Context(), connection, jwks.Request{Node: namespace + node, KeySetID: "unknown"})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s asks for the keys of an issuer: got %v, want %s", node, err, want)
		}
	}

	gangwaytesting.Eventually(t, "the leader writes the status", func(ctx context.Context) error {
		gateway := &gatewayv1.Gateway{}
		err := server.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "llm"}, gateway)
		if err == nil && !meta.IsStatusConditionTrue(gateway.Status.Conditions, string(gatewayv1.GatewayConditionAccepted)) {
			err = fmt.Errorf("the Gateway is not accepted: %v", gateway.Status.Conditions)
		}
		return err
	})

	if err := p.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	if _, err := stream.Recv(); status.Code(err) != codes.Unavailable || !strings.Contains(err.Error(), "the control plane is shutting down") {
		t.Errorf("the stream ended with %v", err)
	}
	log, err := p.wait(t)
	if err != nil || !strings.Contains(log, `"reason":"shutdown"`) || !strings.Contains(log, "The control plane has stopped") {
		t.Errorf("%v: %s", err, log)
	}
	lease := &coordinationv1.Lease{}
	if err := server.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: name}, lease); err != nil || ptr.Deref(lease.Spec.HolderIdentity, "") != "" {
		t.Errorf("the Lease is not released: %v %v", lease.Spec, err)
	}
}

func TestLateComponentIsNamed(t *testing.T) {
	namespace := server.Namespace(t, nil)
	// The other replica does not create the CA.
	lease := &coordinationv1.Lease{Namespace: namespace, Name: name, Spec: coordinationv1.LeaseSpec{
		HolderIdentity: new("other"), LeaseDurationSeconds: ptr.To[int32](600), RenewTime: &metav1.MicroTime{Time: time.Now()},
	}}
	if err := server.Client.Create(t.Context(), lease); err != nil {
		t.Fatal(err)
	}
	p := start(t, server.Environment.KubeConfig, namespace, "startupTimeout: 10s")
	const missing = "missing: CA in Secret gangway-gateway-ca"
	gangwaytesting.Eventually(t, "readyz lists what is missing", func(ctx context.Context) error {
		if err := p.ready(ctx); err == nil || err.Error() != "503 Service Unavailable: "+missing+"\n" {
			return fmt.Errorf("the response is %w", err)
		}
		return nil
	})
	log, err := p.wait(t)
	if want := "it was not ready after 10s; " + missing; err == nil || !strings.Contains(log, want) {
		t.Errorf("%v, want %s: %s", err, want, log)
	}
}

func TestAPIServerDoesNotRespond(t *testing.T) {
	address := gangwaytesting.FreeAddress(t)
	kubeconfig := fmt.Appendf(nil, `{clusters: [{name: a, cluster: {server: "https://%s"}}], contexts: [{name: a, context: {cluster: a}}], current-context: a}`, address)
	log, err := start(t, kubeconfig, "default", "startupTimeout: 1s").wait(t)
	if err == nil || !strings.Contains(log, "error: the API server at https://"+address+" does not respond") {
		t.Errorf("%v: %s", err, log)
	}
}

// stoppable reports what /readyz returns when the manager stops it.
type stoppable struct {
	gate   *startGate
	status int
}

func (s *stoppable) Start(ctx context.Context) error {
	<-ctx.Done()
	response := httptest.NewRecorder()
	s.gate.ServeHTTP(response, nil)
	s.status = response.Code
	return nil
}

func TestReadinessEndsFirst(t *testing.T) {
	mgr, err := ctrl.NewManager(server.Config, ctrl.Options{Metrics: metricsserver.Options{BindAddress: "0"}})
	if err != nil {
		t.Fatal(err)
	}
	s := &stoppable{gate: &startGate{}}
	if err := mgr.Add(s); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	go func() {
		<-mgr.Elected()
		stop()
	}()
	if err := runManager(ctx, mgr, s.gate, time.Minute, time.Minute); err != nil || s.status != http.StatusServiceUnavailable {
		t.Errorf("the status of /readyz was %d, want %d (%v)", s.status, http.StatusServiceUnavailable, err)
	}
}
