package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	certutil "k8s.io/client-go/util/cert"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/certs"
	"github.com/gangway-serving/gangway/internal/command"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	timeout   = 2 * time.Minute
	namespace = "gangway-system"
)

// kubeconfig writes a kubeconfig with administrator credentials and returns its path.
func kubeconfig(t testing.TB) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "kubeconfig")
	if err := os.WriteFile(file, server.Environment.KubeConfig, 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// program is a running gangway process.
type program struct {
	*gangwaytesting.Program
	health, metrics, webhook string
}

// start runs gangway as a process, and kills it when the test ends. The metrics are available without
// authentication unless args contain --metrics-secure.
func start(t testing.TB, args ...string) *program {
	t.Helper()
	err := server.Client.Create(t.Context(), &corev1.Namespace{Name: namespace})
	if client.IgnoreAlreadyExists(err) != nil {
		t.Fatal(err)
	}
	p := &program{health: gangwaytesting.FreeAddress(t), metrics: gangwaytesting.FreeAddress(t), webhook: gangwaytesting.FreeAddress(t)}
	args = append([]string{
		"--kubeconfig=" + kubeconfig(t), "--namespace=" + namespace, "--webhook-bind-address=" + p.webhook,
		"--health-probe-bind-address=" + p.health, "--metrics-bind-address=" + p.metrics, "--metrics-secure=false",
	}, args...)
	p.Program = gangwaytesting.StartProgram(t, args...)
	return p
}

func (p *program) ready(ctx context.Context) error {
	_, err := gangwaytesting.Get(ctx, "http://"+p.health+"/readyz")
	return err
}

// measures returns a check that the metrics contain a line.
func (p *program) measures(line string) func(context.Context) error {
	return func(ctx context.Context) error {
		body, err := gangwaytesting.Get(ctx, "http://"+p.metrics+"/metrics")
		if err == nil && !strings.Contains(body, "\n"+line) {
			return fmt.Errorf("no metric %q", line)
		}
		return err
	}
}

const (
	leads   = `leader_election_master_status{name="gangway"} 1`
	follows = `leader_election_master_status{name="gangway"} 0`
)

// stop sends SIGTERM and checks that the process exits without an error.
func (p *program) stop(t *testing.T) {
	t.Helper()
	if err := p.Signal(syscall.SIGTERM); err != nil {
		t.Fatal(err)
	}
	select {
	case err := <-p.Ended:
		if err != nil || !strings.Contains(p.Stderr.String(), `"msg":"Gangway has stopped"`) {
			t.Errorf("gangway exited with %v: %s", err, &p.Stderr)
		}
		if want := `"logger":"controller-runtime.metrics","msg":"Serving metrics server"`; !strings.Contains(p.Stderr.String(), want) {
			t.Errorf("the log does not contain %s", want)
		}
	case <-time.After(timeout):
		t.Fatal("gangway did not exit after SIGTERM")
	}
}

func TestSecondReplicaLeadsAfterFirstStops(t *testing.T) {
	pprof := gangwaytesting.FreeAddress(t)
	first := start(t, "--webhook-host=127.0.0.1", "--leader-election-lease-duration=1h", "--pprof-bind-address="+pprof, "--watch-namespaces=default,"+namespace)
	gangwaytesting.Eventually(t, "the first is ready", first.ready)
	gangwaytesting.Eventually(t, "the first leads", first.measures(leads))
	second := start(t, "--webhook-host=127.0.0.1")
	gangwaytesting.Eventually(t, "the second is ready", second.ready)
	gangwaytesting.Eventually(t, "the second follows", second.measures(follows))

	for _, url := range []string{"http://" + first.health + "/healthz", "http://" + pprof + "/debug/pprof/cmdline"} {
		if _, err := gangwaytesting.Get(t.Context(), url); err != nil {
			t.Error(err)
		}
	}
	secret := &corev1.Secret{}
	if err := server.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: certs.SecretName}, secret); err != nil {
		t.Fatal(err)
	}
	for _, p := range []*program{first, second} {
		if err := p.measures("gangway_webhook_certificate_expiry_timestamp_seconds 1")(t.Context()); err != nil {
			t.Error(err)
		}
		conn, err := tls.Dial("tcp", p.webhook, &tls.Config{MaxVersion: tls.VersionTLS11, InsecureSkipVerify: true})
		if err == nil {
			conn.Close()
			t.Error("the webhook server accepts TLS 1.1")
		}
	}

	// The Lease lasts an hour, so the second leads only if the first releases it.
	first.stop(t)
	gangwaytesting.Eventually(t, "the second leads", second.measures(leads))
	second.stop(t)
	lease := &coordinationv1.Lease{}
	if err := server.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: leaseName}, lease); err != nil {
		t.Fatal(err)
	}
	if holder := ptr.Deref(lease.Spec.HolderIdentity, ""); holder != "" {
		t.Errorf("the Lease is still held by %q", holder)
	}
}

func TestCertManagerFilesAreServed(t *testing.T) {
	dir := t.TempDir()
	p := start(t, "--cert-mode=cert-manager", "--cert-dir="+dir, "--leader-elect=false")
	gangwaytesting.Eventually(t, "alive", func(ctx context.Context) error {
		_, err := gangwaytesting.Get(ctx, "http://"+p.health+"/healthz")
		return err
	})
	if err := p.ready(t.Context()); err == nil {
		t.Error("ready without a certificate")
	}
	cert, key, err := certutil.GenerateSelfSignedCertKey("gangway-webhook."+namespace+".svc", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string][]byte{"tls.key": key, "tls.crt": cert} {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	gangwaytesting.Eventually(t, "ready", p.ready)
	p.stop(t)
}

func TestStartErrorIsOneLine(t *testing.T) {
	busy, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer busy.Close()
	dir := t.TempDir()
	invalidFile := filepath.Join(dir, "invalid")
	if err := os.WriteFile(invalidFile, []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	unreadable := t.TempDir()
	if err := os.Mkdir(filepath.Join(unreadable, "tls.crt"), 0o700); err != nil { // root can read all files
		t.Fatal(err)
	}
	unused := gangwaytesting.FreeAddress(t)
	unreachable := filepath.Join(dir, "unreachable")
	host, err := url.Parse(server.Config.Host)
	if err != nil {
		t.Fatal(err)
	}
	content := strings.ReplaceAll(string(server.Environment.KubeConfig), host.Host, unused)
	if err := os.WriteFile(unreachable, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	free := []string{
		"--webhook-bind-address=" + gangwaytesting.FreeAddress(t), "--health-probe-bind-address=" + gangwaytesting.FreeAddress(t), "--metrics-bind-address=" + gangwaytesting.FreeAddress(t),
		"--log-level=error",
	}
	tests := map[string]struct {
		args []string
		code int
		want []string // parts of the line, in order
	}{
		"missing kubeconfig": {
			args: []string{"--kubeconfig=" + filepath.Join(dir, "none")}, code: command.ExitUsage,
			want: []string{"--kubeconfig", filepath.Join(dir, "none"), "no such file or directory", "path of a kubeconfig file"},
		},
		"invalid kubeconfig": {
			args: []string{"--kubeconfig=" + invalidFile}, code: command.ExitUsage,
			want: []string{"--kubeconfig", invalidFile, "is not a valid kubeconfig", "cluster-info"},
		},
		"port in use": {
			args: []string{"--kubeconfig=" + kubeconfig(t), "--metrics-bind-address=" + busy.Addr().String()}, code: command.ExitFailed,
			want: []string{"--metrics-bind-address", busy.Addr().String(), "is in use by another process", "use another port"},
		},
		"address of another machine": {
			args: []string{"--kubeconfig=" + kubeconfig(t), "--webhook-bind-address=192.0.2.1:9443"}, code: command.ExitFailed,
			want: []string{"--webhook-bind-address", "192.0.2.1:9443", "is not an address of this machine", "omit the host"},
		},
		"unreadable certificate": {
			args: []string{"--kubeconfig=" + kubeconfig(t), "--cert-mode=cert-manager", "--cert-dir=" + unreadable}, code: command.ExitFailed,
			want: []string{"--cert-dir", unreadable, "tls.crt cannot be read (is a directory)", "needs permission to read it", "set fsGroup"},
		},
		"API server does not run": {
			args: []string{"--kubeconfig=" + unreachable}, code: command.ExitFailed,
			want: []string{"the API server at ", unused, "does not respond", "connection refused", "check that it is running"},
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			got := runWith(t, func(ctx context.Context, o options) error {
				ctx, cancel := context.WithTimeout(ctx, 2*time.Second) // Gangway waits longer for the API server.
				defer cancel()
				return runManager(ctx, o)
			}, append(free, tc.args...)...)
			assertLine(t, got, tc.code, tc.want)
		})
	}
}

// assertLine checks that stderr contains one error with the parts in this order.
func assertLine(t *testing.T, got outcome, code int, parts []string) {
	t.Helper()
	if got.Code != code || strings.Count(got.Stderr, "error:") != 1 {
		t.Errorf("outcome = %+v, want exit code %d and one error", got, code)
	}
	rest := got.Stderr
	for _, part := range parts {
		_, after, found := strings.Cut(rest, part)
		if !found {
			t.Fatalf("stderr = %q, want %q in this order", got.Stderr, parts)
		}
		rest = after
	}
}

// When all nodes restart, Gangway can start before the API server, which then rejects all requests until it has read the
// roles.
func TestStartWaitsForTheAPIServer(t *testing.T) {
	target, err := url.Parse(server.Config.Host)
	if err != nil {
		t.Fatal(err)
	}
	transport, err := rest.TransportFor(server.Config)
	if err != nil {
		t.Fatal(err)
	}
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport = transport
	var requests atomic.Int32
	starting := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch requests.Add(1) {
		case 1:
			panic(http.ErrAbortHandler) // closes the connection
		case 2:
			w.WriteHeader(http.StatusForbidden)
		default:
			proxy.ServeHTTP(w, r)
		}
	}))
	defer starting.Close()
	if err := checkAPIs(t.Context(), &rest.Config{Host: starting.URL}); err != nil {
		t.Error(err)
	}
	if n := requests.Load(); n < 3 {
		t.Errorf("%d requests, want at least 3", n)
	}
}

func TestMissingCRDsAreNamed(t *testing.T) {
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.InstallCRDFiles(t, filepath.Join(root, "config/crd/bases")) })
	name := "vllmservices.aiinfra.example.com"
	server.DeleteCRD(t, name)
	gangwaytesting.Eventually(t, "the API is no longer served", func(ctx context.Context) error {
		if err := checkAPIs(ctx, server.Config); err == nil {
			return errors.New("it is still served")
		}
		return nil
	})
	got := runWith(t, runManager, "--kubeconfig="+kubeconfig(t), "--log-level=error",
		"--webhook-bind-address="+gangwaytesting.FreeAddress(t), "--health-probe-bind-address="+gangwaytesting.FreeAddress(t), "--metrics-bind-address="+gangwaytesting.FreeAddress(t))
	want := outcome{Code: command.ExitFailed, Stderr: fmt.Sprintf("error: the cluster at %s does not have the CustomResourceDefinitions %s: "+
		"install them with `kubectl apply -k config/crd` and restart Gangway\n", strings.TrimSuffix(server.Config.Host, "/"), name)}
	if got != want {
		t.Errorf("outcome = %+v, want %+v", got, want)
	}
}
