package gateway

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// sharedHost is a host with several models, on a Gateway with two data planes.
type sharedHost struct {
	gateway  *gatewayv1.Gateway
	ns, host string
	// planes has the addresses of the data planes.
	planes []string
	// client is the owner of the key that requests have.
	client string
}

func newSharedHost(t *testing.T) sharedHost {
	t.Helper()
	requiresGangway(t)
	g := makeGateway(namespace(t, nil), listener(nil))
	create(t, g)
	return sharedHostOn(t, g)
}

func sharedHostOn(t *testing.T, g *gatewayv1.Gateway) sharedHost {
	t.Helper()
	return sharedHost{gateway: g, ns: g.Namespace, host: hostOf(g.Namespace, "llm"), planes: awaitTwoDataPlanes(t, g.Namespace)}
}

func (h sharedHost) as(client string) sharedHost {
	h.client = client
	return h
}

// steadyTokens makes the stand-in for vLLM write 20 tokens a second.
var steadyTokens = corev1.EnvVar{Name: modelserver.EnvTokenInterval, Value: "50ms"}

// standIn returns a model with one server, which refuses any name but its own. The fields are YAML for its gatewayRef.
func (h sharedHost) standIn(t *testing.T, name, fields string) *model {
	t.Helper()
	server := vllm(name)
	server.Env = []corev1.EnvVar{steadyTokens}
	return h.modelWith(t, workloadv1alpha1.Role{Name: "serve", EntryTemplate: template(server)}, name, fields)
}

func (h sharedHost) withoutServer(t *testing.T, name, fields string) *model {
	t.Helper()
	m := h.standIn(t, name, fields)
	m.Spec.Replicas = new(int32(0))
	return m
}

func (h sharedHost) modelWith(t *testing.T, role workloadv1alpha1.Role, name, fields string) *model {
	t.Helper()
	ref := &workloadv1alpha1.GatewayReference{Name: h.gateway.Name, SectionName: "http", Host: h.host, Models: &[]string{name}, DrainSeconds: new(drainSeconds)}
	if err := yaml.UnmarshalStrict([]byte("{"+fields+"}"), ref); err != nil {
		t.Fatal(err)
	}
	return &model{gateway: h.gateway, ModelServing: &workloadv1alpha1.ModelServing{
		Namespace: h.ns, Name: name,
		Spec: workloadv1alpha1.ModelServingSpec{
			Replicas: new(int32(1)), GatewayRef: ref, Template: workloadv1alpha1.ServingGroup{Roles: []workloadv1alpha1.Role{role}},
		},
	}}
}

// patchRef changes fields of the gatewayRef, and returns the output of kubectl with its warnings.
func (m *model) patchRef(t *testing.T, fields string) string {
	t.Helper()
	return kubectl(t, "-n", m.Namespace, "patch", "ms/"+m.Name, "--type=merge", "-p", "spec: {gatewayRef: {"+fields+"}}")
}

// reply is a response with the model that the Gateway names in it.
type reply struct {
	modelserver.Response
	model string
	err   error
}

func (r reply) String() string {
	return fmt.Sprintf("status %d of model %q and Pod %q (%v): %.400s", r.Code, r.model, r.ServedBy, r.err, r.Body)
}

// failure returns nil for an answer without an error, whose header agrees with the Pod if the response names both.
func (r reply) failure() error {
	namesAnotherModel := r.model != "" && r.ServedBy != "" && !r.isFromPodOf(r.model)
	if r.err != nil || r.Code != http.StatusOK || strings.Contains(string(r.Body), `"error":{`) || namesAnotherModel {
		return errors.New(r.String())
	}
	return nil
}

func (r reply) isFromPodOf(model string) bool { return strings.HasPrefix(r.ServedBy, model+"-") }

// answeredBy returns nil for an answer whose header names the model.
func (r reply) answeredBy(model string) error {
	if r.model != model {
		return fmt.Errorf("want an answer of %s, got %s", model, r)
	}
	return r.failure()
}

func (r reply) refusedWith(status int, text string) error {
	if r.Code != status || !strings.Contains(string(r.Body), text) {
		return fmt.Errorf("want status %d with %q, got %s", status, text, r)
	}
	return nil
}

// send sends a request to one data plane. Without a body, it is a GET.
func (h sharedHost) send(ctx context.Context, plane, path string, body members) reply {
	method, text := http.MethodGet, ""
	if body != nil {
		method, text = http.MethodPost, body.String()
	}
	request, err := http.NewRequestWithContext(ctx, method, hostURL(h.host)+path, strings.NewReader(text))
	if err != nil {
		return reply{err: err}
	}
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Authorization", "Bearer sk-"+h.client)
	c := clientFor(plane)
	c.Timeout = 3 * timeout // A request may hold a slot while the test waits for something else.
	response, err := c.Do(request)
	if err != nil {
		return reply{err: err}
	}
	defer response.Body.Close() //nolint:errcheck // Read only.
	content, err := io.ReadAll(response.Body)
	return reply{
		Code: response.StatusCode, ServedBy: response.Header.Get(modelserver.ServedByHeader), Body: content,
		model: response.Header.Get(modelrouting.RespondingModelHeader), err: err,
	}
}

// chatWith begins a conversation. Each text begins another one.
func chatWith(name, text string) members { return chatRequest(text).with(members{"model": name}) }

func (h sharedHost) chat(ctx context.Context, plane, name, text string) reply {
	return h.send(ctx, plane, chatPath, chatWith(name, text))
}

// chats begins the same n conversations at each call.
func (h sharedHost) chats(ctx context.Context, plane, name, text string, n int) []reply {
	replies := make([]reply, n)
	var clients errgroup.Group
	clients.SetLimit(16)
	for i := range replies {
		clients.Go(func() error {
			replies[i] = h.chat(ctx, plane, name, fmt.Sprint(text, i))
			return nil
		})
	}
	_ = clients.Wait() // The replies have the errors.
	return replies
}

func (h sharedHost) awaitOnEachPlane(t *testing.T, what string, check func(ctx context.Context, plane string) error) {
	t.Helper()
	for _, plane := range h.planes {
		gangwaytesting.Eventually(t, what, func(ctx context.Context) error { return check(ctx, plane) })
	}
}

// awaitAnswers waits until each of the models has answered a new conversation for a name, through each data plane.
func (h sharedHost) awaitAnswers(t *testing.T, name string, models ...string) {
	t.Helper()
	conversation := 0
	for _, model := range models {
		h.awaitOnEachPlane(t, model+" answers for "+name, func(ctx context.Context, plane string) error {
			conversation++
			return h.chat(ctx, plane, name, fmt.Sprint("hello", conversation)).answeredBy(model)
		})
	}
}

// awaitNames waits until each data plane answers the names.
func (h sharedHost) awaitNames(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		h.awaitOnEachPlane(t, name+" is answered", func(ctx context.Context, plane string) error { return h.chat(ctx, plane, name, "hello").failure() })
	}
}

// keepAsking begins new conversations through each data plane until the test ends, and checks each reply.
func (h sharedHost) keepAsking(t *testing.T, name string, check func(reply) error) {
	var clients sync.WaitGroup
	t.Cleanup(clients.Wait)
	for i := range 2 * len(h.planes) {
		clients.Go(func() {
			for n := 0; t.Context().Err() == nil; n++ {
				r := h.chat(context.Background(), h.planes[i%len(h.planes)], name, fmt.Sprintf("client %d asks %d", i, n))
				if err := cmp.Or(r.failure(), check(r)); err != nil {
					t.Errorf("request %d for %s: %v", n, name, err)
					return
				}
			}
		})
	}
}

// requireKeys gives the Gateway a policy with a key for each client, and with more fields in YAML.
func (h sharedHost) requireKeys(t *testing.T, fields string, clients ...string) {
	t.Helper()
	keys := &corev1.Secret{Namespace: h.ns, Name: "api-keys", StringData: map[string]string{}}
	for _, name := range clients {
		keys.StringData[name] = "sk-" + name
	}
	create(t, keys)
	applyIn(t, h.ns, fmt.Sprintf(`
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata: {name: clients}
spec:
  targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: %s}]
  apiKeys: {secret: api-keys}
  %s`, h.gateway.Name, fields))
	h.awaitOnEachPlane(t, "a key is required", func(ctx context.Context, plane string) error {
		return h.as("stranger").send(ctx, plane, "/v1/models", nil).refusedWith(http.StatusUnauthorized, "invalid_api_key")
	})
}

// tellServer sends one of the commands of package modelserver to the model's only server.
func (m *model) tellServer(t *testing.T, path string) {
	t.Helper()
	pod := &m.pods(t)[0]
	r, err := modelserver.Request(t.Context(), clientFor(pod.Status.PodIP), http.MethodPost, podURL(pod)+path, "")
	if err != nil || r.Code != http.StatusOK {
		t.Fatalf("POST %s: status %d: %v", path, r.Code, err)
	}
}

func (m *model) awaitSleep(t *testing.T) {
	t.Helper()
	awaitCondition(t, m.Namespace, "ms/"+m.Name, "Asleep", "True")
	gangwaytesting.Eventually(t, m.Name+" has no Pod", func(context.Context) error { return gangwaytesting.Equal(0, len(m.pods(t))) })
}

// awaitCondition waits until the status, reason and message of a condition together have all parts.
func awaitCondition(t *testing.T, ns, object, condition string, parts ...string) {
	t.Helper()
	path := fmt.Sprintf(`jsonpath={range ..conditions[?(@.type==%q)]}{.status} {.reason}: {.message}{end}`, condition)
	var got string
	gangwaytesting.Eventually(t, condition+" of "+object, func(context.Context) error {
		got = kubectl(t, "-n", ns, "get", object, "-o", path)
		return hasAll(got, parts...)
	})
	t.Logf("%s of %s is %s", condition, object, got)
}

func hasAll(text string, parts ...string) error {
	for _, part := range parts {
		if !strings.Contains(text, part) {
			return fmt.Errorf("want %q in: %s", part, text)
		}
	}
	return nil
}
