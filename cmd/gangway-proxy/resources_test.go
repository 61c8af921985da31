package main

import (
	"crypto/x509"
	"math"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"strings"
	"testing"

	"golang.org/x/crypto/x509roots/fallback/bundle"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/proxy"
)

func TestLimitsFollowTheResources(t *testing.T) {
	for r, want := range map[resources][2]int64{
		{math.MaxInt64, 1 << 20}: {50_000, 256 << 20},
		{math.MaxInt64, 4096}:    {1920, 256 << 20},
		{256 << 20, 1 << 20}:     {1365, 64 << 20},
	} {
		var o proxy.Options
		if r.fit(&o); want != [2]int64{int64(o.MaxConnections), o.BodyBufferBudget} {
			t.Errorf("%+v: %d connections and %d bytes, want %v", r, o.MaxConnections, o.BodyBufferBudget, want)
		}
	}
}

func TestTheAuditBufferFollowsTheMemoryLimit(t *testing.T) {
	for memory, want := range map[int64]int64{math.MaxInt64: 128 << 20, 256 << 20: 32 << 20} {
		o := proxy.Options{AuditLog: &auditlog.Settings{}}
		if (resources{memory, 1 << 20}).fit(&o); o.AuditLog.BufferSize != want {
			t.Errorf("a limit of %d bytes gives a buffer of %d, want %d", memory, o.AuditLog.BufferSize, want)
		}
	}
}

func TestFlagsReachTheProxy(t *testing.T) {
	backend := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(backend.Close)
	c, listener := newControlPlane(t), gangwaytesting.FreeAddress(t)
	c.publish(t, listener, backend.Listener.Addr())
	p := start(t, c.address, "--max-connections=77", "--body-buffer-budget=1Ki", "--max-header-size=1Ki")
	for _, metric := range []string{"client_connections_limit 77\n", "buffered_body_bytes_limit 1024\n"} {
		gangwaytesting.Eventually(t, metric, returns("http://"+p.admin+"/metrics", http.StatusOK, metric))
	}
	gangwaytesting.Eventually(t, "a long path is refused", returns("http://"+listener+"/"+strings.Repeat("a", 1024), http.StatusRequestHeaderFieldsTooLarge, "1024 bytes"))
}

// The test runs again as a process without files of certificates, as in the image.
func TestPublicAuthoritiesAreTrustedWithoutFiles(t *testing.T) {
	if os.Getenv("SSL_CERT_FILE") != os.DevNull {
		cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
		cmd.Env = append(os.Environ(), "SSL_CERT_FILE="+os.DevNull, "SSL_CERT_DIR="+t.TempDir())
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Errorf("%v: %s", err, out)
		}
		return
	}
	pool, err := x509.SystemCertPool()
	if err != nil {
		t.Fatal(err)
	}
	for root := range bundle.Roots() {
		if certificate, err := x509.ParseCertificate(root.Certificate); err == nil {
			if _, err := certificate.Verify(x509.VerifyOptions{Roots: pool}); err == nil {
				return
			}
		}
	}
	t.Error("no public authority is trusted")
}

func TestAnAuditBufferTakesAtMostHalfOfTheMemory(t *testing.T) {
	for wanted, want := range map[int64]int64{64 << 20: 64 << 20, 1 << 30: 128 << 20} {
		o := proxy.Options{AuditLog: &auditlog.Settings{BufferSize: wanted}}
		resources{memory: 256 << 20, files: 1 << 20}.fit(&o)
		if o.AuditLog.BufferSize != want {
			t.Errorf("a buffer of %d bytes becomes %d, want %d", wanted, o.AuditLog.BufferSize, want)
		}
	}
}
