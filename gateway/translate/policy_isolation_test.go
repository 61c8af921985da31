package translate

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/translatetest"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/plan/names"
)

var testCacheKey = bytes.Repeat([]byte("k"), 32)

func servingWithImage(name, image string) string {
	return translatetest.Manifest("workload.serving.volcano.sh/v1alpha1", "ModelServing", name, "spec: {template: {roles: [{name: a, entryTemplate: {spec: "+
		"{containers: [{name: a, image: '"+image+"', ports: [{containerPort: 8000}], "+commandOfImage[image]+"}]}}}]}}")
}

var commandOfImage = map[string]string{
	"vllm/vllm-openai": "args: [m]", "lmsysorg/sglang": "command: [sglang, serve, --model-path=m]",
	"ghcr.io/ggml-org/llama.cpp:server": "command: [llama-server, -m, m]", "example/own": "args: [m]",
}

func TestTheStatusNamesTheCachesThatAreNotIsolated(t *testing.T) {
	serving := func(name string) string {
		return "{group: workload.serving.volcano.sh, kind: ModelServing, name: " + name + "}"
	}
	const provider = "{group: gangway.dev, kind: AIService, name: claude}"
	objects := []string{
		servingWithImage("vllm", "vllm/vllm-openai"), servingWithImage("sglang", "lmsysorg/sglang"),
		servingWithImage("llama", "ghcr.io/ggml-org/llama.cpp:server"), servingWithImage("own", "example/own"),
		translatetest.Gangway("AIService", "claude", "model: haiku, endpoint: 'https://api.example.com'"), translatetest.Service("plain"),
		routeFor("hosted", "smart", provider), secretWith("keys", "alice", "sk-alice"),
	}
	const isolating = "apiKeys: {secret: keys}, cacheIsolation: Client"
	toVLLM := routeFor("chat", "chat", serving("vllm"))
	withFallback := strings.Replace(toVLLM, "namespace: demo", "namespace: demo, annotations: {gangway.dev/fallback: smart}, "+
		"ownerReferences: [{apiVersion: workload.serving.volcano.sh/v1alpha1, kind: ModelServing, name: vllm, uid: '', controller: true}]", 1)
	withMirror := strings.Replace(toVLLM, "backendRefs:", "filters: [{type: RequestMirror, requestMirror: {backendRef: "+serving("llama")+"}}], backendRefs:", 1)
	oldPod := strings.Replace(translatetest.Manifest("v1", "Pod", "old", "spec: {containers: [{name: a, command: [llama-server]}]}"), "namespace: demo",
		"namespace: demo, labels: {"+names.LabelModelServing+": vllm, "+names.LabelRole+": a, "+names.LabelEntry+": '"+names.EntryValue+"'}", 1)
	translator := New(Options{ControllerName: controllerName})
	for name, test := range map[string]struct{ spec, route, pod, want string }{
		"vLLM":              {spec: isolating, route: toVLLM},
		"no isolation":      {spec: "cacheIsolation: None, usage: {}", route: routeFor("chat", "chat", provider)},
		"no authentication": {spec: "cacheIsolation: User", route: toVLLM, want: "No policy authenticates the clients of HTTPRoute demo/chat, so all requests share one salt"},
		"SGLang":            {spec: isolating, route: routeFor("chat", "chat", serving("sglang")), want: "reranking and scoring on ModelServing demo/sglang are not isolated"},
		"llama.cpp":         {spec: isolating, route: routeFor("chat", "chat", serving("llama")), want: "llama.cpp ignores cache_salt, so the caches of ModelServing demo/llama are not"},
		"unknown engines": {
			spec: isolating, route: routeFor("chat", "chat", serving("own")+", {name: plain, port: 80}"),
			want: "cannot identify the engine of ModelServing demo/own, Service demo/plain;",
		},
		"a provider":      {spec: isolating, route: routeFor("chat", "chat", serving("vllm")+", "+provider), want: "the caches of AIService demo/claude are not isolated"},
		"a fallback":      {spec: isolating, route: withFallback, want: "the caches of AIService demo/claude are not isolated"},
		"a mirror":        {spec: isolating, route: withMirror, want: "ModelServing demo/llama are not isolated"},
		"an outdated Pod": {spec: isolating, route: toVLLM, pod: oldPod, want: "llama.cpp ignores cache_salt, so the caches of ModelServing demo/vllm"},
	} {
		manifests := append(slices.Clone(objects), test.route, tokenPolicyOn("HTTPRoute, name: chat", "tested", test.spec))
		if test.pod != "" {
			manifests = append(manifests, test.pod)
		}
		got := conditionOfTested(t, translator, conditions.SharedCaches, manifests...)
		if !strings.Contains(got, test.want) || test.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

// isolated returns the objects of a Gateway with one route and a policy with cacheIsolation.
func isolated(t *testing.T) *input.Resources {
	r := translatetest.Parse(t, translatetest.Gateway("name: a, port: 80, protocol: HTTP"), translatetest.Service("plain"),
		translatetest.Route("HTTPRoute", "plain", "plain"), tokenPolicyOn("Gateway, name: gateway", "tested", "cacheIsolation: User"))
	r.CacheKey = testCacheKey
	return r
}

func TestARouteIsClosedWhereCachesCannotBeIsolated(t *testing.T) {
	gateway := types.NamespacedName{Namespace: "demo", Name: "gateway"}
	for want, change := range map[string]func(*input.Resources){
		"True: The TokenPolicy is accepted. The Gateway sets a cache_salt for each user. Audio ": func(*input.Resources) {},
		"False: spec.cacheIsolation: the Secret gangway-gateway-cache-key":                       func(r *input.Resources) { r.CacheKey = []byte("short") },
		"False: The Gateway runs Envoy": func(r *input.Resources) {
			r.Parameters = map[types.NamespacedName]map[string]string{gateway: {"proxy": "envoy"}}
		},
	} {
		r := isolated(t)
		change(r)
		result := New(Options{ControllerName: controllerName}).Translate(r)
		var got string
		for _, status := range result.Policies {
			accepted := meta.FindStatusCondition(status[0].Conditions, "Accepted")
			got = fmt.Sprint(accepted.Status, ": ", accepted.Message)
		}
		route := result.Snapshots[gateway].Tables[0].Hosts[0].Routes[0]
		// A reference that is not optional makes a proxy without the filter close the route.
		isRequired := slices.Contains(route.Filters, ir.FilterRef{Name: tokenpolicy.CacheIsolationFilter, Policy: "TokenPolicy/demo/tested"})
		isAccepted := strings.HasPrefix(want, "True")
		if !strings.HasPrefix(got, want) || isRequired != isAccepted || (route.Closed == "") != isAccepted {
			t.Errorf("want %q, got %q and the route %+v", want, got, route)
		}
	}
}
