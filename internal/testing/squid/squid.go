// Package squid runs a real squid as a corporate proxy for a test. The proxy requires a password, and can intercept TLS
// with its own certificate authority. It reaches only the servers that the test names, and makes no DNS queries.
package squid

import (
	"cmp"
	"context"
	"crypto/md5"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	_ "embed"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"text/template"
	"time"

	certutil "k8s.io/client-go/util/cert"
	"k8s.io/client-go/util/keyutil"

	"github.com/gangway-serving/gangway/internal/pki"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

//go:embed squid.conf.tmpl
var configuration string

// Options configures a Proxy and the servers behind it.
type Options struct {
	// Servers maps host names, such as hub.example.test, to their handlers. Only squid can resolve these names.
	Servers map[string]http.Handler
	// Intercepts makes squid decrypt every TLS connection, and present the client with a certificate from its own
	// certificate authority.
	Intercepts bool
	// IP is the address of this machine on which squid listens. Default: 127.0.0.1.
	IP string
}

// Proxy is a squid process that runs until the test ends.
type Proxy struct {
	// URL is the proxy's URL without credentials.
	URL string
	// User and Password are the proxy's credentials. Password contains characters that a URL must escape.
	User, Password string
	// Authority is the CA certificate, in PEM, that a client must trust. It is squid's own CA if squid intercepts TLS,
	// and otherwise the servers' CA.
	Authority []byte

	// secret is the part of the password that no escaping changes.
	secret  string
	options Options
	dir     string
	address string
	// service is a unique service name, which keeps the shared memory of concurrent squid processes separate.
	service string
	// ports holds the port of the servers for each URL scheme.
	ports   map[string]string
	process *exec.Cmd
}

// Start runs the servers on the loopback address, with and without TLS, starts squid, and waits until squid accepts
// connections.
func Start(t testing.TB, o Options) *Proxy {
	t.Helper()
	_, port, _ := net.SplitHostPort(gangwaytesting.FreeAddress(t))
	secret := rand.Text()
	p := &Proxy{User: "gangway", Password: "p#@ss/" + secret, secret: secret, options: o, address: net.JoinHostPort(cmp.Or(o.IP, "127.0.0.1"), port)}
	p.URL, p.service = "http://"+p.address, rand.Text()

	// If root starts squid, it switches to another user, who cannot enter a directory from t.TempDir.
	var err error
	p.dir, err = os.MkdirTemp("", "squid") //nolint:usetesting // See above.
	check(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(p.dir) })
	check(t, os.Chmod(p.dir, 0o777))

	ofServers, ofSquid := newAuthority(t, "servers"), newAuthority(t, "company")
	p.startServers(t, ofServers)
	p.Authority = certificateOf(t, ofServers)
	p.write(t, "servers.pem", string(p.Authority))
	if o.Intercepts {
		p.Authority = certificateOf(t, ofSquid)
		key, err := keyutil.MarshalPrivateKeyToPEM(ofSquid.Key)
		check(t, err)
		p.write(t, "company.pem", string(p.Authority)+string(key))
	}
	p.write(t, "hosts", "127.0.0.1 "+strings.Join(p.names(), " ")+"\n")
	var text strings.Builder
	check(t, template.Must(template.New("").Parse(configuration)).Execute(&text, map[string]any{
		"Dir": p.dir, "Address": p.address, "Intercepts": o.Intercepts, "Names": p.names(), "Ports": p.ports,
	}))
	p.write(t, "squid.conf", text.String())
	t.Cleanup(p.Stop)
	p.Restart(t)
	return p
}

// URLWithPassword returns the proxy's URL with credentials, for use as HTTPS_PROXY.
func (p *Proxy) URLWithPassword() string {
	return (&url.URL{Scheme: "http", User: url.UserPassword(p.User, p.Password), Host: p.address}).String()
}

// HasPassword reports whether text contains the password, whether plain, escaped for a URL, or encoded for a header.
func (p *Proxy) HasPassword(text string) bool {
	return strings.Contains(text, p.secret) || strings.Contains(text, base64.StdEncoding.EncodeToString([]byte(p.User+":"+p.Password)))
}

// HTTPS returns the https URL of the server with the given name. For a name that is not in Options.Servers, squid
// responds with status 403.
func (p *Proxy) HTTPS(name string) string {
	return "https://" + net.JoinHostPort(name, p.ports["https"])
}

// HTTP returns the plain http URL of the server with the given name.
func (p *Proxy) HTTP(name string) string { return "http://" + net.JoinHostPort(name, p.ports["http"]) }

// AccessLog returns squid's access log, which has a line for each finished request, such as "gangway GET
// https://hub.example.test:4711/a 200". A tunnel that squid does not intercept is logged with the method CONNECT.
func (p *Proxy) AccessLog() string { return p.read("access.log") }

// Restart restarts squid with the current value of Password, and waits until it accepts connections.
func (p *Proxy) Restart(t testing.TB) {
	t.Helper()
	p.Stop()
	p.write(t, "passwords", fmt.Sprintf("%s:%x\n", p.User, md5.Sum([]byte(p.Password))))
	program, err := exec.LookPath("squid")
	if err != nil {
		program = "/usr/sbin/squid"
	}
	process := exec.CommandContext(t.Context(), program, "-N", "-n", p.service, "-f", filepath.Join(p.dir, "squid.conf"))
	if err := process.Start(); err != nil {
		t.Fatalf("%v; make need-squid installs it", err)
	}
	p.process = process
	gangwaytesting.Eventually(t, "squid accepts connections", func(ctx context.Context) error {
		conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", p.address)
		if err != nil {
			return fmt.Errorf("%w; its log:\n%s", err, p.read("cache.log"))
		}
		return conn.Close()
	})
}

// Stop kills squid, which closes its connections immediately. A graceful shutdown would take two seconds.
func (p *Proxy) Stop() {
	if p.process == nil {
		return
	}
	_ = p.process.Process.Kill() // The process may have exited already.
	_ = p.process.Wait()
	p.process = nil
	sharedMemory, _ := filepath.Glob("/dev/shm/" + p.service + "-*")
	for _, file := range sharedMemory {
		_ = os.Remove(file)
	}
}

func (p *Proxy) names() (names []string) {
	for name := range p.options.Servers {
		names = append(names, name)
	}
	return names
}

func (p *Proxy) startServers(t testing.TB, authority pki.CA) {
	t.Helper()
	byName := http.NewServeMux()
	for name, handler := range p.options.Servers {
		byName.Handle(name+"/", handler)
	}
	certificate, key, err := authority.Issue(pki.Leaf{CommonName: "server", Usage: x509.ExtKeyUsageServerAuth, Hosts: p.names(), Validity: validity()})
	pair, pairErr := tls.X509KeyPair(certificate, key)
	check(t, errors.Join(err, pairErr))

	plain, encrypted := httptest.NewServer(byName), httptest.NewUnstartedServer(byName)
	encrypted.EnableHTTP2 = true
	encrypted.TLS = &tls.Config{Certificates: []tls.Certificate{pair}, NextProtos: []string{"h2", "http/1.1"}}
	encrypted.StartTLS()
	p.ports = map[string]string{}
	for scheme, server := range map[string]*httptest.Server{"http": plain, "https": encrypted} {
		t.Cleanup(server.Close)
		_, p.ports[scheme], _ = net.SplitHostPort(server.Listener.Addr().String())
	}
}

func (p *Proxy) write(t testing.TB, name, content string) {
	t.Helper()
	file := filepath.Join(p.dir, name)
	check(t, errors.Join(os.WriteFile(file, []byte(content), 0o600), os.Chmod(file, 0o644)))
}

func (p *Proxy) read(name string) string {
	content, _ := os.ReadFile(filepath.Join(p.dir, name)) // squid may not have written the file yet.
	return string(content)
}

func validity() pki.Validity {
	return pki.Validity{From: time.Now().Add(-time.Hour), Until: time.Now().Add(24 * time.Hour)}
}

func newAuthority(t testing.TB, name string) pki.CA {
	t.Helper()
	authority, err := pki.NewCA(name, validity())
	check(t, err)
	return authority
}

func certificateOf(t testing.TB, authority pki.CA) []byte {
	t.Helper()
	certificate, err := certutil.EncodeCertificates(authority.Certificate)
	check(t, err)
	return certificate
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
