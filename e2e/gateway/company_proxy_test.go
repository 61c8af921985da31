package gateway

import (
	"context"
	"crypto/sha256"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/oidctest"
	"github.com/gangway-serving/gangway/internal/testing/otlptest"
	"github.com/gangway-serving/gangway/internal/testing/squid"
	"github.com/gangway-serving/gangway/internal/wasm/wasmtest"
)

// proxyPage follows docs/recipes/company-proxy.md. The Pods of the Gateway reach only the cluster, so squid is their only way out.
type proxyPage struct {
	squid *squid.Proxy
	// namespace stands for the page's default.
	namespace string
	// dir is where the commands run.
	dir string
}

// This cluster has the Gateway from kustomize, so the page's make only renders the chart, whose flags the control plane then gets.
const renderInsteadOfMake = `make() { helm template gangway "$CHART" --namespace=gangway-system --set=gateway.enabled=true --values=- >chart.yaml; }`

// follow runs the commands under a heading.
func (p *proxyPage) follow(t *testing.T, heading string) {
	t.Helper()
	page := string(readRepositoryFile(t, "docs/recipes/company-proxy.md"))
	block := regexp.MustCompile("(?s)\n## " + heading + "\n.*?```sh\n(.*?)```").FindStringSubmatch(page)
	if block == nil {
		t.Fatalf("the page has no commands under %q", heading)
	}
	commands := strings.NewReplacer("http://proxy.example.com:3128", p.squid.URL, "[default]", "["+p.namespace+"]").Replace(block[1])
	env := append(os.Environ(), "KUBECONFIG="+local.Kubeconfig(), "PATH="+filepath.Join(root, "bin/assets")+":"+os.Getenv("PATH"),
		"CHART="+filepath.Join(root, "charts/gangway"), "PROXY_PASSWORD="+p.squid.Password)
	if _, err := runWith(t, env, "bash", "-eo", "pipefail", "-c", fmt.Sprintf("cd %q\n%s\n%s", p.dir, renderInsteadOfMake, commands)); err != nil {
		t.Fatal(err)
	}
}

// installChart gives the control plane the flags of the rendered chart. It returns the chart, and a function that takes the flags back.
func (p *proxyPage) installChart(t *testing.T) (rendered string, restore func()) {
	t.Helper()
	chart, err := os.ReadFile(filepath.Join(p.dir, "chart.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var flags []string
	for document := range strings.SplitSeq(string(chart), "\n---\n") {
		var d appsv1.Deployment
		if yaml.Unmarshal([]byte(document), &d) == nil && d.Kind == "Deployment" && d.Name == controlPlane.Name {
			flags = d.Spec.Template.Spec.Containers[0].Args
		}
	}
	d := &appsv1.Deployment{Namespace: controlPlane.Namespace, Name: controlPlane.Name}
	var before []string
	edit(t, d, func(d *appsv1.Deployment) {
		before, d.Spec.Template.Spec.Containers[0].Args = d.Spec.Template.Spec.Containers[0].Args, flags
	})
	awaitRollout(t, d)
	return string(chart), func() {
		edit(t, d, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Args = before })
		awaitRollout(t, d)
	}
}

// It is not parallel, because it replaces the control plane.
func TestGuideToACompanysProxy(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	key, issuer, module := oidctest.NewKey("a", "ES256"), &oidctest.Issuer{}, wasmtest.Module(t, "deny-text")
	issuer.Publish(key.Public())
	p := &proxyPage{namespace: namespace(t, nil), dir: t.TempDir()}
	// The addresses of Pods are those of this machine, and no Pod gets the last one.
	records := &otlptest.Receiver{}
	p.squid = squid.Start(t, squid.Options{IP: "10.244.255.254", Intercepts: true, Servers: map[string]http.Handler{
		"audit.example.com":   records,
		"login.example.com":   issuer,
		"plugins.example.com": http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(module) }),
		"api.openai.com": http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "text/event-stream")
			fmt.Fprint(w, `data: {"choices":[{"delta":{"content":"from outside"}}]}`+"\n\ndata: [DONE]\n\n")
		}),
	}})
	issuer.URL = p.squid.HTTPS("login.example.com")
	g, ns := makeGateway(p.namespace, listener(nil)), p.namespace
	g.Spec.GatewayClassName = classWith(t, ns, map[string]string{"auditLogEndpoint": p.squid.HTTPS("audit.example.com"), "auditLogUseProxy": "true"})
	create(t, g)
	objects := fmt.Sprintf(behindProxy, g.Name, issuer.URL, p.squid.HTTPS("api.openai.com"), p.squid.HTTPS("plugins.example.com"), sha256.Sum256(module))
	if err := errors.Join(os.WriteFile(filepath.Join(p.dir, "company-ca.pem"), p.squid.Authority, 0o600),
		os.WriteFile(filepath.Join(p.dir, "objects.yaml"), []byte(objects), 0o600)); err != nil {
		t.Fatal(err)
	}
	kubectl(t, "-n", ns, "apply", "-f", filepath.Join(p.dir, "objects.yaml"))
	c, token := httpClient(g, nil), key.Sign(nil, oidctest.Claims(issuer.URL, "llm", "alice"))
	awaitAnswer := func(prompt, want string) {
		t.Helper()
		chat := fmt.Sprintf(`{"model":"gpt","stream":true,"messages":[{"role":"user","content":%q}]}`, prompt)
		awaitText(t, want, func(ctx context.Context) string {
			return sendWithToken(ctx, c, token, http.MethodPost, hostURL("api.example.local")+"/v1/chat/completions", chat)
		})
	}
	awaitStatus := func(want string) {
		t.Helper()
		awaitText(t, want, func(context.Context) string { return kubectl(t, "-n", ns, "get", "tokenpolicies", "-o", "json") })
	}
	awaitStatus("the name login.example.com cannot be resolved")
	dataPlanes := func() string {
		return kubectl(t, "-n", ns, "get", "deployments", "-o", "jsonpath={.items[*].metadata.generation}")
	}
	before := dataPlanes()
	awaitAuditCondition(t, g, "False ProxyFailed")

	p.follow(t, "Configure the proxy")
	defer kubectl(t, "-n", controlPlane.Namespace, "delete", "secret/http-proxy", "configmap/company-ca")
	chart, restore := p.installChart(t)
	defer restore()
	awaitAnswer("hello", `200 data: {"choices":[{"delta":{"content":"from outside"}}]}`)
	awaitAnswer("my github_pat_1", "400 ")
	if after := dataPlanes(); after != before {
		t.Errorf("the Deployment of the data planes had the generation %s, and now has %s", before, after)
	}

	p.squid.Stop()
	awaitAnswer("hello", "the HTTP proxy cannot be reached")
	p.squid.Password += "-new"
	p.squid.Restart(t)
	awaitAnswer("hello", "rejected the username or password (status 407)")
	p.follow(t, "Change the password")
	awaitAnswer("hello again", "from outside")
	awaitText(t, "hello again", func(context.Context) string { return fmt.Sprint(records.Spans()) })
	awaitAuditCondition(t, g, "True Recording")

	bundle := filepath.Join(p.dir, "bundle.tar.gz")
	command(t, "bin/kubectl-gangway", "debug", "-n", ns, "--file="+bundle)
	unpacked, err := exec.CommandContext(t.Context(), "tar", "--extract", "--to-stdout", "--file="+bundle).Output()
	if err != nil {
		t.Fatal(err)
	}
	for name, tc := range map[string]struct{ text, has string }{
		"the chart":                    {chart, p.squid.URL},
		"the objects":                  {kubectl(t, "get", "-A", "-o", "yaml", "pods,events,configmaps,gateways,tokenpolicies,wasmplugins,aiservices"), p.squid.URL},
		"the log of the control plane": {kubectl(t, "-n", controlPlane.Namespace, "logs", "--tail=-1", "-l", "app.kubernetes.io/component=gateway"), "Starting"},
		"the log of the data planes":   {kubectl(t, "-n", ns, "logs", "--tail=-1", "-l", "gateway.networking.k8s.io/gateway-name"), "(status 407)"},
		"the admin API":                {snapshotInAdminAPI(t, ns), "http-proxy-login"},
		"the bundle":                   {string(unpacked), p.squid.URL},
	} {
		if p.squid.HasPassword(tc.text) || !strings.Contains(tc.text, tc.has) {
			t.Errorf("%s has the password, or lacks %q:\n%.3000s", name, tc.has, tc.text)
		}
	}
}

const behindProxy = `
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {name: clients}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: %[1]s}]
  jwt: [{issuer: %[2]q, audiences: [llm], allowUnlisted: true}]
---
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata: {name: gpt}
spec: {provider: openai, model: gpt, endpoint: %[3]q}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: api}
spec:
  parentRefs: [{name: %[1]s}]
  rules: [{backendRefs: [{group: gangway.dev, kind: AIService, name: gpt}]}]
---
apiVersion: gangway.dev/v1alpha1
kind: WasmPlugin
metadata: {name: no-credentials}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: api}]
  wasm: {url: %[4]q, sha256: "%[5]x"}
  hooks: [onRequest]
  config: github_pat_
  sandbox: {maxExecutionTimeMs: 1000}
`

// snapshotInAdminAPI returns what a user with full access sees of the configuration in a namespace.
func snapshotInAdminAPI(t *testing.T, ns string) string {
	t.Helper()
	kubectl(t, "create", "clusterrolebinding", ns, "--clusterrole=gangway-gateway-api-full", "--serviceaccount="+ns+":default")
	token := strings.TrimSpace(kubectl(t, "-n", ns, "create", "token", "default"))
	service, authority := &corev1.Service{}, &corev1.Secret{}
	if err := errors.Join(k8s.Get(t.Context(), controlPlane, service),
		k8s.Get(t.Context(), client.ObjectKey{Namespace: controlPlane.Namespace, Name: "gangway-gateway-ca"}, authority)); err != nil {
		t.Fatal(err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(authority.Data[corev1.TLSCertKey])
	c := modelserver.NewHTTPClient(roots, func(port string) string { return net.JoinHostPort(service.Spec.ClusterIP, port) })
	var answer string
	awaitText(t, "200 ", func(ctx context.Context) string {
		answer = sendWithToken(ctx, c, token, http.MethodGet, "https://gangway-gateway.gangway-system.svc:18081/v1/snapshot?namespace="+ns, "")
		return answer
	})
	return answer
}

func awaitText(t *testing.T, want string, read func(context.Context) string) {
	t.Helper()
	gangwaytesting.Eventually(t, "the text "+want, func(ctx context.Context) error {
		if got := read(ctx); !strings.Contains(got, want) {
			return fmt.Errorf("got %s", got)
		}
		return nil
	})
}

// sendWithToken returns the status and the body of the answer, or the error.
func sendWithToken(ctx context.Context, c *http.Client, token, method, url, content string) string {
	r, _ := http.NewRequestWithContext(ctx, method, url, strings.NewReader(content))
	r.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}}
	response, err := c.Do(r)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	return fmt.Sprint(response.StatusCode, " ", string(body), err)
}
