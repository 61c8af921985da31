package issuers_test

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/internal/gateway/httpproxy"
	"github.com/gangway-serving/gangway/internal/pki"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/oidctest"
	"github.com/gangway-serving/gangway/internal/testing/squid"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
)

// company has an issuer, a provider and the module of a plugin, which only squid reaches. All three apply to the route chat.
type company struct {
	*bed
	squid  *squid.Proxy
	token  string
	module []byte
	// hasFirstEvent lets the provider end its stream, so a way that holds back events cannot pass.
	hasFirstEvent chan struct{}
}

// newCompany gives the password to the data planes of the listed namespace. NAMESPACE stands for that of the bed.
func newCompany(t *testing.T, intercepts bool, listed string) *company {
	c := &company{bed: newBed(t), module: wasmtest.Module(t, "deny-text"), hasFirstEvent: make(chan struct{}, 1)}
	issuer := &oidctest.Issuer{}
	issuer.Publish(first.Public())
	c.squid = squid.Start(t, squid.Options{Intercepts: intercepts, Servers: map[string]http.Handler{
		"login.outside.test":   issuer,
		"api.outside.test":     http.HandlerFunc(c.serveStream),
		"plugins.outside.test": http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(c.module) }),
	}})
	issuer.URL = c.squid.HTTPS("login.outside.test")
	c.token = first.Sign(nil, oidctest.Claims(issuer.URL, "llm", "alice"))
	c.httpProxy = httpproxy.Settings{
		URL: c.squid.URL, Secret: "proxy", ConfigMap: "company", Resolves: []string{"outside.test"},
		Namespaces: []string{strings.ReplaceAll(listed, "NAMESPACE", c.namespace)},
	}
	c.setPassword(c.squid.Password)
	c.setAuthority(c.squid.Authority)
	c.applyPolicy(`jwt: [{issuer: %q, audiences: [llm], allowUnlisted: true}]`, issuer.URL)
	c.setProvider(c.squid.HTTPS("api.outside.test"))
	c.apply(`
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: chat}
spec: {parentRefs: [{name: llm}], rules: [{matches: [{path: {value: /v1}}], backendRefs: [{group: gangway.dev, kind: AIService, name: outside}]}]}`)
	c.applyPlugin("no-credentials", "chat")
	return c
}

func (c *company) serveStream(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/event-stream")
	fmt.Fprintf(w, "data: {\"choices\":[{\"delta\":{\"content\":\"over %s%s\"}}]}\n\n", r.Proto, r.Header.Get("Proxy-Authorization"))
	_ = http.NewResponseController(w).Flush()
	select {
	case <-c.hasFirstEvent:
		fmt.Fprint(w, "data: [DONE]\n\n")
	case <-r.Context().Done():
	}
}

func (c *company) setPassword(password string) {
	c.apply(fmt.Sprintf(`{apiVersion: v1, kind: Secret, metadata: {name: proxy}, stringData: {username: %q, password: %q}}`, c.squid.User, password))
}

func (c *company) setAuthority(certificate []byte) {
	c.apply(fmt.Sprintf(`{apiVersion: v1, kind: ConfigMap, metadata: {name: company}, binaryData: {ca.pem: %q}}`, base64.StdEncoding.EncodeToString(certificate)))
}

func (c *company) setProvider(endpoint string) {
	c.apply(fmt.Sprintf(`{apiVersion: gangway.dev/v1alpha1, kind: AIService, metadata: {name: outside}, spec: {provider: openai, model: m, endpoint: %q}}`, endpoint))
}

func (c *company) applyPlugin(name, route string) {
	c.apply(fmt.Sprintf(`{apiVersion: gangway.dev/v1alpha1, kind: WasmPlugin, metadata: {name: %s}, spec: {
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: %s}], wasm: {url: %q, sha256: "%x"},
  hooks: [onRequest], config: github_pat_, sandbox: {maxExecutionTimeMs: 1000}}}`, name, route, c.squid.HTTPS("plugins.outside.test"), sha256.Sum256(c.module)))
}

// ask returns the status and the body of the answer to a chat.
func (c *company) ask(ctx context.Context, d *dataPlane, prompt string) (string, error) {
	chat := fmt.Sprintf(`{"model":"m","stream":true,"messages":[{"role":"user","content":%q}]}`, prompt)
	r, _ := http.NewRequestWithContext(ctx, http.MethodPost, "http://"+d.address+"/v1/chat/completions", strings.NewReader(chat))
	r.Header, r.Close = http.Header{"Authorization": {"Bearer " + c.token}, "Content-Type": {"application/json"}}, true
	response, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body := bufio.NewReader(response.Body)
	start, _ := body.ReadString('\n')
	if strings.HasPrefix(start, "data:") {
		c.hasFirstEvent <- struct{}{}
	}
	rest, err := io.ReadAll(body)
	return fmt.Sprint(response.StatusCode, " ", start, string(rest)), err
}

func (c *company) awaitAnswer(d *dataPlane, prompt string, texts ...string) {
	c.Helper()
	c.awaitTexts("the answer", func(ctx context.Context) (string, error) { return c.ask(ctx, d, prompt) }, texts)
}

func (c *company) awaitPolicy(r *replica, kind, name string, texts ...string) {
	c.Helper()
	policy := translate.PolicyName{Kind: kind, Namespace: c.namespace, Name: name}
	c.awaitTexts("the status of the "+kind, func(context.Context) (string, error) { return fmt.Sprint(r.result.Load().Policies[policy]), nil }, texts)
}

func (c *company) awaitFile(file string, texts ...string) {
	c.Helper()
	c.awaitTexts(file, func(context.Context) (string, error) {
		content, err := os.ReadFile(file)
		return string(content), err
	}, texts)
}

// awaitTexts waits until something has the texts. It must never have the password.
func (c *company) awaitTexts(what string, read func(context.Context) (string, error), texts []string) {
	c.Helper()
	gangwaytesting.Eventually(c, what, func(ctx context.Context) error {
		got, err := read(ctx)
		if c.squid.HasPassword(got) {
			c.Errorf("%s has the password: %q", what, got)
		}
		for _, text := range texts {
			if err == nil && !strings.Contains(got, text) {
				err = fmt.Errorf("got %.2000q, want %q", got, text)
			}
		}
		return err
	})
}

const refusedByProxy = "provider_proxy_failed"

func TestSignInProviderAndPluginBehindSquid(t *testing.T) {
	// A squid that opens TLS speaks only HTTP/1.1.
	for protocol, intercepts := range map[string]bool{"HTTP/1.1": true, "HTTP/2.0": false} {
		t.Run(protocol, func(t *testing.T) {
			c := newCompany(t, intercepts, "NAMESPACE")
			d := c.startReplica().startDataPlane("")
			c.awaitAnswer(d, "hello", "200 ", `"over `+protocol+`"`, "[DONE]")
			c.awaitAnswer(d, "my github_pat_1", "400 ")
			d.expect("stranger", refused, "")

			c.setProvider(c.squid.HTTPS("forbidden.outside.test"))
			c.awaitAnswer(d, "hello", "502 ", refusedByProxy, "rejected the request (status 403)")
			c.awaitFile(d.log, "(status 403)", "forbidden.outside.test")
			c.setProvider(c.squid.HTTP("api.outside.test"))
			c.awaitAnswer(d, "hello", "200 ", `"over HTTP/1.1"`, "[DONE]")
			c.setProvider(c.squid.HTTPS("api.unlisted.test"))
			c.awaitAnswer(d, "hello", "502 ", refusedByProxy, "gateway.httpProxy.resolves")
			if log := c.squid.AccessLog(); strings.Contains(log, "unlisted") {
				t.Errorf("squid was asked for a name that nobody has checked:\n%s", log)
			}

			const withoutDiscovery = "http://fs.outside.test/adfs/services/trust"
			c.applyPolicy("jwt: [{issuer: %q, jwksURL: %q, audiences: [llm], allowUnlisted: true}]", withoutDiscovery, c.squid.HTTPS("login.outside.test")+"/keys")
			d.await(first.Sign(nil, oidctest.Claims(withoutDiscovery, "llm", "alice")), admitted, "")
		})
	}
}

// The issuer and the first plugin keep working with what has been fetched, so the requests reach the provider's link.
func TestFailuresOfSquidAreExplainedAndEnd(t *testing.T) {
	c := newCompany(t, true, "NAMESPACE")
	r := c.startReplica()
	d := r.startDataPlane("")
	c.awaitAnswer(d, "hello", "200 ")
	other, err := pki.NewCA("other", pki.Validity{})
	if err != nil {
		t.Fatal(err)
	}
	for i, tc := range []struct {
		breakIt func()
		want    string
	}{
		{func() { c.setPassword("outdated") }, "rejected the username or password (status 407)"},
		{func() { c.setPassword("") }, "provide the Secret " + c.namespace + "/proxy"},
		{func() { c.setAuthority(other.Certificate.Raw) }, "is signed by an unknown CA"},
		{func() { c.squid.Stop(); c.setPassword("any") }, "the HTTP proxy cannot be reached"},
	} {
		plugin := fmt.Sprint("new-", i)
		tc.breakIt()
		c.awaitAnswer(d, "hello", "502 ", refusedByProxy, tc.want)
		c.awaitFile(d.log, tc.want)
		c.awaitPolicy(r, "TokenPolicy", "clients", "IssuerUnavailable", tc.want)
		c.applyPlugin(plugin, "all")
		c.awaitPolicy(r, "WasmPlugin", plugin, "ModuleNotFound", tc.want)

		c.squid.Password += "-new"
		c.squid.Restart(t)
		c.setPassword(c.squid.Password)
		c.setAuthority(c.squid.Authority)
		c.awaitAnswer(d, "hello", "200 ")
		r.awaitStatus("ResolvedRefs")
		c.awaitPolicy(r, "WasmPlugin", plugin, "is accepted")
	}
}

func TestTheSavedConfigurationLacksThePassword(t *testing.T) {
	c := newCompany(t, true, "NAMESPACE")
	r := c.startReplica()
	d := r.startDataPlane("")
	c.awaitAnswer(d, "hello", "200 ")
	d.stop()
	c.awaitFile(d.file, c.squid.URL)

	d = r.startDataPlane(d.file)
	c.awaitAnswer(d, "hello", "200 ")
	d.stop()
	r.stop()
	c.awaitAnswer(r.startDataPlane(d.file), "hello", "502 ", "password is not kept across restarts")
}

func TestANamespaceWithoutThePasswordHasSignInAndPlugins(t *testing.T) {
	c := newCompany(t, true, "another")
	r := c.startReplica()
	d := r.startDataPlane("")
	const wayOut = "add the namespace to the chart value gateway.httpProxy.namespaces"
	c.awaitAnswer(d, "hello", "502 ", refusedByProxy, wayOut)
	c.awaitAnswer(d, "my github_pat_1", "400 ")
	c.awaitPolicy(r, "AIService", "outside", wayOut)
	for _, f := range r.result.Load().Snapshots[c.gateway()].Filters {
		if c.squid.HasPassword(string(f.Config) + string(f.Secret)) {
			t.Errorf("the filter %s has the password", f.Name)
		}
	}
}
