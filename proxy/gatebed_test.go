package proxy

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/plan/route"
)

// host has the objects of the host llm, which the real planner and translation turn into the configuration of a data plane.
type host struct {
	t testing.TB
	input.Resources
}

func parse[T any](t testing.TB, text string) *T {
	t.Helper()
	object := new(T)
	if err := yaml.UnmarshalStrict([]byte(text), object); err != nil {
		t.Fatal(err)
	}
	return object
}

func newHost(t testing.TB) *host {
	h := &host{t: t}
	h.GatewayClasses = append(h.GatewayClasses, parse[gatewayv1.GatewayClass](t, `{metadata: {name: own}, spec: {controllerName: own}}`))
	h.Gateways = append(h.Gateways, parse[gatewayv1.Gateway](t,
		`{metadata: {namespace: ai, name: llm}, spec: {gatewayClassName: own, listeners: [{name: http, port: 80, protocol: HTTP}]}}`))
	return h.service("web", "false").service("engine", "true")
}

func (h *host) service(name, modelServer string) *host {
	h.Services = append(h.Services, parse[corev1.Service](h.t, fmt.Sprintf(
		`{metadata: {namespace: ai, name: %s, annotations: {gangway.dev/model-server: %q}}, spec: {ports: [{port: 80}]}}`, name, modelServer)))
	return h
}

// model adds a VLLMService with further fields of its gatewayRef.
func (h *host) model(name, fields string) *host {
	v := parse[aiinfrav1alpha1.VLLMService](h.t, fmt.Sprintf(
		`{metadata: {namespace: ai, name: %s}, spec: {gatewayRef: {name: llm, sectionName: http, host: llm, %s}}}`, name, fields))
	in := route.ForVLLMService(v)
	h.VLLMServices, h.Services, h.HTTPRoutes = append(h.VLLMServices, v), append(h.Services, route.Service(in)), append(h.HTTPRoutes, route.HTTPRoute(in))
	return h
}

// route adds an HTTPRoute of a user, who can refer to the Services web and engine.
func (h *host) route(annotations string, rules ...string) *host {
	h.HTTPRoutes = append(h.HTTPRoutes, parse[gatewayv1.HTTPRoute](h.t, fmt.Sprintf(
		`{metadata: {namespace: ai, name: own-%d, annotations: {%s}}, spec: {parentRefs: [{name: llm}], hostnames: [llm], rules: [%s]}}`,
		len(h.HTTPRoutes), annotations, strings.Join(rules, ","))))
	return h
}

// snapshot gives each Service a server, which answers with its name, and with the path and body that it got.
func (h *host) snapshot() *ir.Snapshot {
	return h.snapshotWith(func(name string, w http.ResponseWriter, r *http.Request) {
		content, _ := io.ReadAll(r.Body)
		fmt.Fprintf(w, "%s got %s %s%s", name, r.URL.EscapedPath(), content, r.Header.Get("X-Override-Bootstrap-Host")+r.Header.Get("X-Override-Disagg-Prefill-Dp-Rank"))
	})
}

func (h *host) snapshotWith(serve func(name string, w http.ResponseWriter, r *http.Request)) *ir.Snapshot {
	s := translate.New(translate.Options{ControllerName: "own"}).Translate(&h.Resources).Snapshots[types.NamespacedName{Namespace: "ai", Name: "llm"}]
	for i, e := range s.Endpoints {
		name := strings.Split(e.Backend, "/")[2]
		s.Endpoints[i].Addresses = []ir.Endpoint{backend(h.t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { serve(name, w, r) }))}
	}
	return s
}

// requireKey guards the HTTPRoute of a model with the key sk-alice.
func (h *host) requireKey(model string) *host {
	h.Secrets = append(h.Secrets, &corev1.Secret{Namespace: "ai", Name: "keys", Data: map[string][]byte{"alice": []byte(aliceKey)}})
	h.Policies = append(h.Policies, parse[gangwayv1alpha1.TokenPolicy](h.t, fmt.Sprintf(
		`{metadata: {namespace: ai, name: keys}, spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: HTTPRoute, name: %s}], apiKeys: {secret: keys}}}`, model)))
	return h
}

const aliceKey = "sk-alice-0123456789"

// answer sends "METHOD TARGET BODY" as it is, and returns "STATUS BODY".
func (b *bed) answer(t testing.TB, request string, headers ...string) string {
	t.Helper()
	parts := append(strings.SplitN(request, " ", 3), "")
	conn, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", b.address("80"))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	headers = append(headers, "Host: llm", fmt.Sprint("Content-Length: ", len(parts[2])))
	fmt.Fprintf(conn, "%s %s HTTP/1.1\r\n%s\r\n\r\n%s", parts[0], parts[1], strings.Join(headers, "\r\n"), parts[2])
	response, err := http.ReadResponse(bufio.NewReader(conn), &http.Request{Method: parts[0]})
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint(response.StatusCode, " ", string(text))
}

// expectAnswers compares each answer with a regular expression.
func (b *bed) expectAnswers(t *testing.T, want map[string]string, headers ...string) {
	t.Helper()
	for request, pattern := range want {
		if got := b.answer(t, request, headers...); !regexp.MustCompile(pattern).MatchString(got) {
			t.Errorf("%s: got %q, want %s", request, got, pattern)
		}
	}
}
