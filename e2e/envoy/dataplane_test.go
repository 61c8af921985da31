// Package envoy tests Gangway's control plane with Envoy itself: the program ENVOY, or else the image ENVOY_IMAGE. Objects pass
// the real translation and the real discovery service, but no API server.
package envoy

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/types"
	certutil "k8s.io/client-go/util/cert"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/infra/envoy"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/store"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/pki"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/port"
)

var gateway = types.NamespacedName{Namespace: "demo", Name: "gateway"}

// trusted has the parameters trustedHops and trustedRanges.
type trusted struct{ hops, ranges string }

// dataPlane is an Envoy with a control plane of its own.
type dataPlane struct {
	store  *store.Store
	report atomic.Pointer[discovery.Report]
	// ports has the free port of this machine that stands for each port of the Gateway.
	ports map[int32]int32
	// output is the file with the log and the access log.
	output string
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// start starts an Envoy that gets its first configuration from apply or publish, as a new Pod does.
func start(t *testing.T, proxies trusted) *dataPlane {
	t.Helper()
	if os.Getenv("ENVOY") == "" && os.Getenv("ENVOY_IMAGE") == "" {
		t.Skip("run make e2e-envoy")
	}
	// The name of t.TempDir can be too long for the socket of the admin API.
	folder, err := os.MkdirTemp("", "envoy")
	must(t, err)
	t.Cleanup(func() { must(t, os.RemoveAll(folder)) })
	d := &dataPlane{store: store.New(prometheus.NewRegistry()), ports: map[int32]int32{}, output: filepath.Join(folder, "output")}
	d.report.Store(&discovery.Report{})
	controlPlane := d.serve(t, folder)
	asInPod := strings.NewReplacer(
		"/etc/gangway/tls", folder, "/var/lib/gangway", folder,
		fmt.Sprint("port_value: ", ir.AdminPort), fmt.Sprint("port_value: ", d.port(t, ir.AdminPort)),
		"$(POD_IP)", "127.0.0.2", "$(POD_IPS)", "127.0.0.2", "$(TRUSTED_HOPS)", proxies.hops, "$(TRUSTED_RANGES)", proxies.ranges,
	)
	for name, content := range envoy.Secrets(controlPlane) {
		must(t, os.WriteFile(filepath.Join(folder, name), []byte(asInPod.Replace(string(content))), 0o600))
	}
	d.run(t, folder,
		"--service-cluster", gateway.String(), "--service-node", gateway.String()+"/envoy-0", "--disable-hot-restart",
		"--config-yaml", asInPod.Replace(envoy.Bootstrap(controlPlane)),
		"--concurrency", "2", "--file-flush-interval-msec", "100", "--log-level", "warning")
	return d
}

// serve starts the control plane, and returns its address. It writes the certificates for Envoy to a folder.
func (d *dataPlane) serve(t *testing.T, folder string) string {
	t.Helper()
	validity := pki.Validity{From: time.Now().Add(-time.Minute), Until: time.Now().Add(time.Hour)}
	ca, err := pki.NewCA("test", validity)
	must(t, err)
	bundle, err := certutil.EncodeCertificates(ca.Certificate)
	must(t, err)
	certificate, key, err := ca.Issue(pki.Leaf{CommonName: "client", Usage: x509.ExtKeyUsageClientAuth, URIs: []*url.URL{discovery.Identity(gateway)}, Validity: validity})
	must(t, err)
	for name, content := range map[string][]byte{"tls.crt": certificate, "tls.key": key, "ca.crt": bundle} {
		must(t, os.WriteFile(filepath.Join(folder, name), content, 0o600))
	}

	certificate, key, err = ca.Issue(pki.Leaf{CommonName: "server", Usage: x509.ExtKeyUsageServerAuth, Hosts: []string{"127.0.0.1"}, Validity: validity})
	must(t, err)
	pair, err := tls.X509KeyPair(certificate, key)
	must(t, err)
	clients := x509.NewCertPool()
	clients.AddCert(ca.Certificate)
	service := discovery.New(d.store, logr.Discard(), prometheus.NewRegistry())
	service.Observer = d
	server := service.GRPC(&tls.Config{
		Certificates: []tls.Certificate{pair}, ClientCAs: clients, ClientAuth: tls.RequireAndVerifyClientCert, MinVersion: tls.VersionTLS12,
	})
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	go func() { _ = server.Serve(l) }()
	t.Cleanup(server.Stop)
	return l.Addr().String()
}

// run runs Envoy until the test ends. It needs the files of a folder.
func (d *dataPlane) run(t *testing.T, folder string, args ...string) {
	t.Helper()
	program := os.Getenv("ENVOY")
	if program == "" {
		program, args = "docker", append([]string{
			"run", "--rm", "--network=host", "--user=0", "--volume=" + folder + ":" + folder, "--entrypoint=/usr/local/bin/envoy", os.Getenv("ENVOY_IMAGE"),
		}, args...)
	}
	output, err := os.Create(d.output)
	must(t, err)
	defer output.Close()
	process := exec.CommandContext(t.Context(), program, args...)
	process.Stdout, process.Stderr = output, output
	process.Cancel = func() error { return process.Process.Signal(os.Interrupt) } // Docker passes it on.
	must(t, process.Start())
	t.Cleanup(func() {
		_ = process.Wait() // The context has ended.
		if t.Failed() {
			text := d.log(t)
			t.Logf("the end of Envoy's output:\n%s", text[max(0, len(text)-4000):])
		}
	})
}

func (d *dataPlane) log(t *testing.T) string {
	t.Helper()
	text, err := os.ReadFile(d.output)
	must(t, err)
	return string(text)
}

// Report implements discovery.Observer.
func (d *dataPlane) Report(r discovery.Report) { d.report.Store(&r) }

// Disconnected implements discovery.Observer.
func (d *dataPlane) Disconnected(string) { d.report.Store(&discovery.Report{}) }

func (d *dataPlane) port(t *testing.T, ofGateway int32) int32 {
	t.Helper()
	if d.ports[ofGateway] == 0 {
		free, err := port.Reserve()
		must(t, err)
		d.ports[ofGateway] = int32(free)
	}
	return d.ports[ofGateway]
}

// address returns where a port of the Gateway is served.
func (d *dataPlane) address(ofGateway string) string {
	number, _ := strconv.Atoi(ofGateway)
	return fmt.Sprint("127.0.0.1:", d.ports[int32(number)])
}

// apply translates objects in YAML, and waits until Envoy has accepted the result.
func (d *dataPlane) apply(t *testing.T, objects ...string) *translate.Result {
	t.Helper()
	result := translateForEnvoy(read(t, objects...))
	if refusals := d.publish(t, result.Snapshots[gateway]); len(refusals) > 0 {
		t.Fatalf("Envoy refuses the configuration: %v", refusals)
	}
	return result
}

// publish waits until Envoy has answered a Snapshot, and returns why it has refused resources.
func (d *dataPlane) publish(t *testing.T, s *ir.Snapshot) (refusals map[string]string) {
	t.Helper()
	local := *s
	local.Listeners = nil
	for _, l := range s.Listeners {
		l.Port = d.port(t, l.Port)
		local.Listeners = append(local.Listeners, l)
	}
	slices.SortFunc(local.Listeners, func(a, b ir.Listener) int { return a.Compare(&b) })
	resources, err := xds.Build(&local)
	must(t, err)
	d.store.Publish(gateway, resources)
	gangwaytesting.Eventually(t, "Envoy answers", func(context.Context) error {
		r := d.report.Load()
		refusals = r.Errors
		if r.Version != resources.Version && len(refusals) == 0 {
			return fmt.Errorf("it has the version %q, want %q", r.Version, resources.Version)
		}
		return nil
	})
	return refusals
}
