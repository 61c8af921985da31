package download

import (
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/hubtest"
	"github.com/gangway-serving/gangway/internal/testing/squid"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// hubName is known only to squid, so a download has no other way to the hub.
const hubName = "hub.example.test"

// company is a network with the real squid, which asks for a password and opens TLS with its own authority.
type company struct {
	job
	proxy     *squid.Proxy
	authority string
}

func newCompany(j job) company {
	j.hub = hubtest.New()
	proxy := squid.Start(j.t, squid.Options{Servers: map[string]http.Handler{hubName: j.hub}, Intercepts: true})
	authority := filepath.Join(j.t.TempDir(), "ca.crt")
	must(j.t, os.WriteFile(authority, proxy.Authority, 0o644))
	return company{j, proxy, authority}
}

// run starts a download with some variables. After the test, it checks that no form of the proxy's password is in the output.
func (c company) run(env ...string) pod {
	c.env = append([]string{"HF_ENDPOINT=" + c.proxy.HTTPS(hubName)}, env...)
	p := c.start()
	c.t.Cleanup(func() {
		if output := p.read("log") + p.read("termination-log"); c.proxy.HasPassword(output) {
			c.t.Errorf("the output has the proxy's password:\n%s", output)
		}
	})
	return p
}

func TestADownloadThroughSquid(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		c := newCompany(j)
		commit := c.hub.Push(model, smallModel("1"))
		c.hub.Gate(model, token)
		// The engine has the proxy without a password. The Secret was made from a file, in which nothing is escaped.
		unescaped, err := url.PathUnescape(c.proxy.URLWithPassword())
		must(t, err)
		c.run("https_proxy="+c.proxy.URL, download.PrefixOfSecret+"HTTPS_PROXY="+unescaped+"\r\n",
			"SSL_CERT_FILE="+c.authority, "HF_TOKEN="+token, "HF_HUB_VERBOSITY=debug").publishes(commit, smallModel("1"))

		// By itself, each client reads only some of these variables.
		c.Task = download.Resolve
		for _, name := range []string{"REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE"} {
			c.run("HTTPS_PROXY="+c.proxy.URLWithPassword(), name+"="+c.authority, "HF_TOKEN="+token).ends(0, "")
		}
	})
}

func TestAProxyThatFailsSaysSo(t *testing.T) {
	withEachClient(t, func(_ *testing.T, j job) {
		c := newCompany(j)
		c.hub.Push(model, smallModel("1"))
		proxy, authority := "HTTPS_PROXY="+c.proxy.URLWithPassword(), "SSL_CERT_FILE="+c.authority
		through := "through the proxy " + strings.TrimPrefix(c.proxy.URL, "http://")
		const setPassword, setAuthority, checkProxy = "HTTPS_PROXY with the user and the password", "set SSL_CERT_FILE", "reach the proxy"

		c.run("HTTPS_PROXY="+c.proxy.URL, authority).fails(1, "HubUnavailable", through, "407", setPassword)
		c.run(strings.Replace(proxy, c.proxy.User, "former", 1), authority).fails(1, "HubUnavailable", through, "407", setPassword)
		c.run(proxy).fails(1, "HubUnavailable", through, setAuthority)
		c.run(proxy, authority+".missing").fails(1, "HubUnavailable", setAuthority)
		c.run(proxy, authority, "HF_ENDPOINT="+c.proxy.HTTPS("forbidden.example.test")).fails(1, "HubUnavailable", through, "403", "allows the hub")
		c.proxy.Stop()
		c.run(proxy, authority).fails(1, "HubUnavailable", through, "refused", checkProxy)
	})
}

func TestAMirrorInNoProxyBypassesTheProxy(t *testing.T) {
	withEachClient(t, func(t *testing.T, j job) {
		proxy := squid.Start(t, squid.Options{Servers: map[string]http.Handler{hubName: http.NotFoundHandler()}})
		commit := j.hub.Push(model, smallModel("1"))
		j.env = []string{"HTTP_PROXY=" + proxy.URL, "NO_PROXY=127.0.0.1,127.0.0.2"}
		j.start().publishes(commit, smallModel("1"))
		j.hub.Close()
		j.Task = download.Resolve
		j.start().ends(1, "HubUnavailable", "reach the hub")
	})
}
