package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// Answers of a data plane, as patterns for "STATUS BODY".
const (
	isServed   = "^200 "
	isInvalid  = `^401 .*"invalid_api_key"`
	hasExpired = `^401 .*"expired_api_key"`
	isHidden   = `^404 .*"model_not_found"`
)

func TestKeysAreRotatedAndRevokedUnderLoad(t *testing.T) {
	t.Parallel()
	g := newGatewayWithModels(t)
	key := g.keyCommand()
	controlPlane := g.startReplica("")
	planes := dataPlanes{g.startDataPlane(controlPlane.xds), g.startDataPlane(controlPlane.xds)}
	gangwaytesting.Eventually(t, "the plain key works", planes.answer(firstKey, "small", isServed))

	var current atomic.Value
	current.Store(firstKey)
	stop, served := planes.putUnderLoad(t, &current)
	keys := []string{firstKey}
	for range 3 {
		next := key("rotate", "alice", "--overlap=1h")
		gangwaytesting.Eventually(t, "the new key works", planes.answer(next, "small", isServed))
		noError(t, planes.answer(keys[len(keys)-1], "small", isServed)(t.Context()))
		current.Store(next)
		keys = append(keys, next)
	}

	bob := key("create", "bob", "--expires=90d")
	gangwaytesting.Eventually(t, "the key of bob works", planes.answer(bob, "small", isServed))
	key("revoke", "bob")
	revoked := time.Now()
	gangwaytesting.Eventually(t, "the key of bob is refused", planes.answer(bob, "small", isInvalid))
	t.Logf("both data planes refused it after %s", time.Since(revoked).Round(time.Millisecond))
	stop()
	if served.Load() == 0 {
		t.Error("no request was sent meanwhile")
	}
	t.Logf("%d requests were served meanwhile", served.Load())

	// Whether the key is still valid when it arrives depends on the load of the machine. That it ends does not.
	carol := key("create", "carol", "--expires=4s")
	gangwaytesting.Eventually(t, "the key of carol arrives", planes.answer(carol, "small", isServed+"|"+hasExpired))
	noError(t, controlPlane.Kill())
	gangwaytesting.Eventually(t, "it expires without a control plane", planes.answer(carol, "small", hasExpired))
	noError(t, planes.answer(firstKey, "small", isServed)(t.Context()))
}

func TestHashedKeysAndAClientsModelsReachTheProxy(t *testing.T) {
	t.Parallel()
	g := newGatewayWithModels(t)
	planes := dataPlanes{g.startDataPlane(g.startReplica("").xds)}

	const hashed, expiring = "the-hashed-key", "the-expiring-key"
	later := tokenpolicy.Key{Hash: tokenpolicy.Hash(expiring), Expires: time.Now().Add(time.Hour)}
	g.setKey(firstKey + "\n" + tokenpolicy.NewKey(hashed).Line() + "\n" + later.Line())
	for _, key := range []string{firstKey, hashed, expiring} {
		gangwaytesting.Eventually(t, "the proxy accepts "+key, planes.answer(key, "big", isServed))
	}

	g.patchPolicy(`{"clients": [{"name": "alice", "models": ["small"]}]}`)
	gangwaytesting.Eventually(t, "the proxy hides the other model", planes.answer(firstKey, "big", isHidden))
	noError(t, planes.answer(firstKey, "small", isServed)(t.Context()))
}

const modelObjects = `{apiVersion: v1, kind: Service, metadata: {name: engine}, spec: {ports: [{name: http, port: 80}]}}
{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: models}, spec: {parentRefs: [{name: llm}], hostnames: [llm], rules: [` +
	`{matches: [{headers: [{name: X-Gateway-Model-Name, value: small}]}, {headers: [{name: X-Gateway-Model-Name, value: big}]}], backendRefs: [{name: engine, port: 80}]}]}}
{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: engine, uid: %[1]s, labels: {kubernetes.io/service-name: engine}}, ` +
	`addressType: IPv4, ports: [{name: http, port: %[2]d, protocol: TCP}], endpoints: [{addresses: [127.0.0.1]}]}`

// newGatewayWithModels has the names small and big on the host llm.
func newGatewayWithModels(t *testing.T) *guardedGateway {
	g := newGuardedGateway(t)
	engine := httptest.NewServer(modelServer("engine"))
	t.Cleanup(engine.Close)
	for line := range strings.Lines(fmt.Sprintf(modelObjects, g.namespace, engine.Listener.Addr().(*net.TCPAddr).Port)) {
		o := &unstructured.Unstructured{}
		noError(t, yaml.Unmarshal([]byte(line), o))
		o.SetNamespace(g.namespace)
		if o.GetUID() != "" {
			server.Store(t, o) // The API rejects loopback addresses.
		} else {
			noError(t, server.Client.Create(t.Context(), o))
		}
	}
	return g
}

func (g *guardedGateway) patchPolicy(spec string) {
	policy := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "gangway.dev/v1alpha1", "kind": "TokenPolicy"}}
	policy.SetNamespace(g.namespace)
	policy.SetName("keys")
	noError(g.t, server.Client.Patch(g.t.Context(), policy, client.RawPatch(types.MergePatchType, []byte(`{"spec": `+spec+`}`))))
}

// keyCommand returns a function that runs kubectl gangway key, and returns its stdout.
func (g *guardedGateway) keyCommand() func(args ...string) string {
	plugin := buildProgram(g.t, "kubectl-gangway")
	flags := []string{"--namespace=" + g.namespace, "--kubeconfig=" + write(g.t, server.Environment.KubeConfig), "--cache-dir=" + g.t.TempDir()}
	return func(args ...string) string {
		return outputOf(g.t, plugin, append(append([]string{"key"}, args...), flags...)...)
	}
}

func outputOf(t *testing.T, program string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	noError(t, err)
	return strings.TrimSpace(string(out))
}

type dataPlanes []guardedDataPlane

// answer returns a check of what each data plane says to a chat with a model. Without a model, it asks for their list.
func (all dataPlanes) answer(key, model, pattern string) func(context.Context) error {
	want := regexp.MustCompile(pattern)
	method, path, body := http.MethodPost, "/v1/chat/completions", fmt.Sprintf(`{"model": %q}`, model)
	if model == "" {
		method, path, body = http.MethodGet, "/v1/models", ""
	}
	return func(ctx context.Context) error {
		for _, p := range all {
			request, err := http.NewRequestWithContext(ctx, method, p.url+path, strings.NewReader(body))
			if err != nil {
				return err
			}
			request.Host, request.Header = "llm", http.Header{"X-Api-Key": {key}}
			response, err := http.DefaultClient.Do(request)
			if err != nil {
				return err
			}
			text, err := io.ReadAll(response.Body)
			response.Body.Close()
			if got := fmt.Sprint(response.StatusCode, " ", string(text)); err != nil || !want.MatchString(got) {
				return errors.Join(err, fmt.Errorf("%s %s%s %s: got %s, want %s", method, p.url, path, body, got, want))
			}
		}
		return nil
	}
}

// putUnderLoad sends chats with the current key until stop is called. None may fail.
func (all dataPlanes) putUnderLoad(t *testing.T, key *atomic.Value) (stop func(), served *atomic.Int64) {
	var clients sync.WaitGroup
	var isStopped atomic.Bool
	served = new(atomic.Int64)
	for range 2 {
		clients.Go(func() {
			for !isStopped.Load() {
				if err := all.answer(key.Load().(string), "small", isServed)(context.Background()); err != nil {
					t.Error(err)
					return
				}
				served.Add(int64(len(all)))
			}
		})
	}
	stop = func() {
		isStopped.Store(true)
		clients.Wait()
	}
	t.Cleanup(stop)
	return stop, served
}
