package advicetest

import (
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"
)

const (
	secondListener = `listeners.+: {name: second, port: 8080, protocol: HTTP, allowedRoutes: {namespaces: {from: All}}}`
	// rival is an older model on the same host. It answers for llama.
	rival = `other: ` + aVLLMService + `, other.metadata.name: first, other.spec.modelName: llama`
	// stranger follows rival, and moves it to another namespace.
	stranger = `other.metadata.namespace: strangers, other.spec.gatewayRef.namespace: team, other.spec.gatewayRef.models: [llama]`
)

var gatewayEntries = []entry{
	{
		rule: "gateway-name", given: given(modelServing, `ref.name: LLM`), harm: requestFails(), because: "GatewayNotFound",
		advice: ways{`use lowercase letters`: `ref.name: llm`},
	},
	{
		rule: "gateway-name", given: given(vllmService, `gateway.metadata.namespace: infra, ref.name: infra/llm`), harm: requestFails(), because: "GatewayNotFound",
		advice: ways{`set name to "llm" and namespace to "infra"`: `ref.name: llm, ref.namespace: infra`},
	},
	{
		rule: "gateway-section", given: given(vllmService, `ref.sectionName: null`), harm: requestFails(), because: "must set sectionName",
		advice: ways{`use the name of a listener`: `ref.sectionName: http`},
	},
	{
		rule: "gateway-host", given: given(modelServing, `ref.host: "https://llm.example.com:8443/v1"`), harm: requestFails(), because: "hostnames",
		advice: ways{`use "llm.example.com"`: `ref.host: llm.example.com`},
	},
	{
		rule: "gateway-role", given: given(modelServing, twoRoles, `role.name: server, ref.role: decod`), harm: requestFails(), because: "is not a role",
		advice: ways{`remove it to use "server"`: `ref.role: null`, `did you mean "decode"?`: `ref.role: decode`},
	},
	{
		rule: "gateway-port", given: given(modelServing, `ref.port: 9000`), harm: requestFails(), because: "9000",
		advice: ways{`exposes 8000: use one of them`: `ref.port: 8000`},
	},
	{
		rule: "gateway-missing", given: given(modelServing, `ref.name: public`), harm: requestFails(), because: "GatewayNotFound",
		advice: ways{`create it`: `gateway.metadata.name: public`, `correct gatewayRef.name`: `ref.name: llm`},
	},
	{
		rule: "gateway-required", given: given(vllmService, `cluster.requireGateway: true, ref.name: public`), harm: requestFails(), because: "GatewayNotFound",
		advice: ways{`create it`: `gateway.metadata.name: public`, `correct gatewayRef.name`: `ref.name: llm`},
	},
	{
		rule: "gateway-api-not-installed", given: given(modelServing, `cluster.noGatewayAPI: true`), harm: requestFails(), because: "NotInstalled",
		advice: ways{`install it`: `cluster.noGatewayAPI: null`},
	},
	{
		rule: "listener-protocol", given: given(modelServing, secondListener, `listeners.0.protocol: TCP`), harm: requestFails(), because: "ListenerProtocolNotHTTP",
		advice: ways{`use an HTTP or HTTPS listener`: `ref.sectionName: second`},
	},
	{
		rule: "listener-admits", given: given(modelServing, secondListener, `gateway.metadata.namespace: infra, ref.namespace: infra, listeners.0.allowedRoutes: null`),
		harm: requestFails(), because: "NotAllowedByListener",
		advice: ways{`allow it in the Gateway`: `listeners.0: ` + httpListener, `use another listener`: `ref.sectionName: second`},
	},
	{
		rule: "listener-host", given: given(modelServing, secondListener, `listeners.0.hostname: "*.example.org"`), harm: requestFails(), because: "HostnameMismatch",
		advice: ways{`use a host that matches`: `ref.host: llm.example.org`, `another listener`: `ref.sectionName: second`},
	},
	{
		rule: "host-claimed", given: given(modelServing, rival, secondListener), harm: requestFails(), because: "first",
		advice: ways{`use another host`: `ref.host: chat.example.com`, `or listener`: `ref.sectionName: second`, `set models`: `ref.models: [qwen]`},
	},
	{
		rule: "host-claimed", given: given(modelServing, rival, stranger, secondListener, `other.spec.gatewayRef.models: null`), harm: requestFails(), because: "HostConflict",
		advice: ways{
			`use another host`: `ref.host: chat.example.com`, `or listener`: `ref.sectionName: second`,
			`set models and ask its owner to add "team" to gatewayRef.allowedNamespaces`: `ref.models: [qwen], other.spec.gatewayRef.allowedNamespaces: [team]`,
		},
	},
	{
		rule: "model-claimed", given: given(modelServing, rival, `ref.models: [qwen], ref.aliases: [llama], other.spec.gatewayRef.models: [llama]`), harm: requestFails(), because: "first",
		advice: ways{`use another name`: `ref.aliases: [chat]`, `remove it there`: `other.spec.gatewayRef.models: null`},
	},
	{
		rule: "host-not-shared", given: given(modelServing, rival, stranger, `ref.models: [qwen]`), harm: requestFails(), because: "Host",
		advice: ways{`add "team" to gatewayRef.allowedNamespaces`: `other.spec.gatewayRef.allowedNamespaces: [team]`, `use another host`: `ref.host: chat.example.com`},
	},
	{
		rule: "gateway-allowed-namespaces", harm: requestToFails("other"), because: "Host",
		given:  given(modelServing, rival, stranger, `ref.models: [qwen], ref.allowedNamespaces: ["stranger*"], other.metadata.creationTimestamp: "2026-01-01T00:00:01Z"`),
		advice: ways{`use names that kubectl get namespaces shows`: `ref.allowedNamespaces: [strangers]`},
	},
	{
		rule: "gateway-models", given: given(modelServing, `ref.models: ["qw*"]`), harm: requestFails("qwen"), because: "404",
		advice: ways{`list each name`: `ref.models: [qwen]`, `remove models`: `ref.models: null`},
	},
	{
		rule: "gateway-aliases", given: given(modelServing, `ref.aliases: [chat]`), harm: requestFails("chat"), because: "404",
		advice: ways{`list the engine's served model name`: `ref.models: [qwen]`},
	},
	{
		rule: "model-not-served", given: given(vllmService, `ref.models: [chat]`), harm: requestFails("chat"), because: "the engine answers 404",
		advice: ways{
			`use "qwen" with aliases: ["chat"]`:                           `ref.models: [qwen], ref.aliases: [chat]`,
			`add [--served-model-name, "qwen", "chat"] to spec.extraArgs`: `spec.extraArgs: [--served-model-name, qwen, chat]`,
		},
	},
	{
		rule: "list-in-one-string", given: given(modelServing, `ref.paths: ["/v1,/health"]`), harm: requestFails(), because: "does not serve this path",
		advice: ways{`write ["/v1", "/health"]`: `ref.paths: [/v1, /health]`},
	},
	{
		rule: "list-in-one-string", given: given(vllmService, `spec.modelName: qwen chat`), harm: requestFails("qwen", "chat"), because: "the engine answers 404",
		advice: ways{`keep one name, list it in gatewayRef.models, and list the others in gatewayRef.aliases`: `spec.modelName: qwen, ref.models: [qwen], ref.aliases: [chat]`},
	},
	{
		rule: "gateway-path", given: given(modelServing, `ref.paths: ["/v1/*"]`), harm: requestFails(), because: "does not serve this path",
		advice: ways{`use "/v1"`: `ref.paths: [/v1]`},
	},
	{
		rule: "gateway-path-count", given: given(modelServing, `ref.models: [qwen], ref.aliases: `+list(63, "a")+`, ref.paths: [/v1/chat, /v1/models, /health]`),
		harm: requestFails("qwen"), because: "Too many",
		advice: ways{`list at most 2 prefixes`: `ref.paths: [/v1, /health]`},
	},
	{
		rule: "gateway-timeout", given: given(modelServing, `ref.timeouts.request: "600"`), harm: requestFails(), because: "timeouts.request",
		advice: ways{`600s`: `ref.timeouts.request: 600s`, `1h30m`: `ref.timeouts.request: 1h30m`, `0s for no limit`: `ref.timeouts.request: 0s`},
	},
	{
		rule: "gateway-timeout-order", given: given(modelServing, `ref.timeouts: {request: 1m, backendRequest: 5m}`), harm: requestFails(), because: "backendRequest",
		advice: ways{`use at most 1m0s`: `ref.timeouts.backendRequest: 1m0s`, `raise request`: `ref.timeouts.request: 5m`},
	},
	{
		rule: "gateway-cors-origin", given: given(modelServing, `ref.cors.allowOrigins: ["https://a.example.com/"]`), harm: requestFails(), because: "allowOrigins",
		advice: ways{`use "https://a.example.com"`: `ref.cors.allowOrigins: ["https://a.example.com"]`},
	},
	{
		rule: "gateway-cors-list", given: given(modelServing, `ref.cors: {allowOrigins: ["*"], allowMethods: [post]}`), harm: requestFails(), because: "allowMethods",
		advice: ways{`use one of GET, HEAD, POST`: `ref.cors.allowMethods: [POST]`},
	},
	{
		rule: "max-drain", given: given(vllmService, `ref.maxDrainSeconds: 4`), harm: drainsTooLong, because: "5 s",
		advice: ways{`raise maxDrainSeconds`: `ref.maxDrainSeconds: 5`, `lower drainSeconds`: `ref.drainSeconds: 4`, `use 0`: `ref.maxDrainSeconds: 0`},
	},
	{
		rule: "max-drain", given: given(vllmService, `spec.image: "vllm/vllm-openai:v0.17.0", ref.maxDrainSeconds: 10`), harm: drainsTooLong, because: "30 s",
		advice: ways{`raise maxDrainSeconds`: `ref.maxDrainSeconds: 30`, `lower drainSeconds`: `ref.drainSeconds: 10`, `use 0`: `ref.maxDrainSeconds: 0`},
	},
	{
		rule: "max-drain", given: given(vllmService, `ref.drainSeconds: 30, ref.maxDrainSeconds: 10`), harm: drainsTooLong, because: "30 s",
		advice: ways{`raise maxDrainSeconds`: `ref.maxDrainSeconds: 30`, `lower drainSeconds`: `ref.drainSeconds: 10`, `use 0`: `ref.maxDrainSeconds: 0`},
	},
	{
		rule: "engine-key-bypassed", given: given(vllmService, `spec.extraArgs: [--api-key=secret]`), harm: isOpen("/invocations", chatPath), because: "clients reach",
		advice: ways{`set paths: [/v1]`: `ref.paths: [/v1]`},
	},
	{
		rule: "operator-paths", given: given(modelServing, otherGateway, `container.env: [{name: VLLM_ALLOW_RUNTIME_LORA_UPDATING, value: "true"}]`),
		harm: isOpen("/v1/load_lora_adapter", chatPath), because: "clients reach",
		advice: ways{`[/v1/chat/completions, /v1/models]`: `ref.paths: [/v1/chat/completions, /v1/models]`},
	},
	{
		rule: "operator-paths", given: given(modelServing, `container.args.+: --root-path=/llm`), harm: isOpen("/llm/sleep", chatPath), because: "clients reach",
		advice: ways{`[/v1/chat/completions, /v1/models]`: `ref.paths: [/v1/chat/completions, /v1/models]`},
	},

	{
		rule: "gateway-body-routing", given: given(modelServing, otherGateway, `ref.models: [qwen]`), harm: requestFails(), because: "the Gateway answers 404",
		stays: ways{`set up its body-based routing`: `cluster.gatewayReadsBodies: true`, `have clients send the X-Gateway-Model-Name header`: `cluster.clientsSendHeader: true`},
	},
	{
		rule: "gateway-aliases-not-rewritten", given: given(modelServing, otherGateway, `cluster.gatewayReadsBodies: true, ref.models: [qwen], ref.aliases: [chat]`),
		harm: requestFails("chat"), because: "the engine answers 404",
		advice: ways{
			`use Gangway's own Gateway`:                                       ownGateway,
			`configure the engine to serve the names and move them to models`: `container.args: [Qwen/Qwen3-8B, --served-model-name, qwen, chat], ref.models: [qwen, chat], ref.aliases: null`,
		},
	},
	{
		rule: "default-with-paths", given: given(modelServing, otherGateway, rival, `cluster.gatewayReadsBodies: true, other.spec.gatewayRef.models: [llama], ref.paths: [/v1]`),
		harm: requestToFails("other"), because: "goes to chat",
		advice: ways{`set models`: `ref.models: [qwen]`},
		stays:  ways{`give the other objects on the host the same paths`: `other.spec.gatewayRef.paths: [/v1]`},
	},
	{
		rule: "gateway-default-timeout", given: given(modelServing, `class.spec.controllerName: gateway.envoyproxy.io/gatewayclass-controller`), harm: routeHasNoTimeout, because: "15 s",
		advice: ways{`such as 10m`: `ref.timeouts.request: 10m`, `0s for no limit`: `ref.timeouts.request: 0s`},
	},
	{
		rule: "gateway-scale-to-zero", given: given(modelServing, otherGateway, `ref.scaleToZero: {}`), harm: nothingWakes, because: "wake",
		advice: ways{`use Gangway's own Gateway`: ownGateway, `remove scaleToZero`: `ref.scaleToZero: null`},
	},
	{
		rule: "gateway-yield-order", given: given(modelServing, `ref.scaleToZero: {yieldSeconds: 3600}`), harm: sleepsBeforeItYields, because: "sleeps after",
		advice: ways{`use at most 900`: `ref.scaleToZero.yieldSeconds: 900`, `raise idleSeconds`: `ref.scaleToZero.idleSeconds: 86400`},
	},
	{
		rule: "gateway-transfer-params", given: given(modelServing, otherGateway, `ref.transferParams: Remove`), harm: transferParamsPass, because: "parameters",
		advice: ways{`use Gangway's own Gateway`: ownGateway},
	},
}

// list returns so many different names.
func list(n int, prefix string) string {
	text := ""
	for i := range n {
		text += fmt.Sprint(prefix, i, ", ")
	}
	return "[" + text + "]"
}

var drainsTooLong = inEachPod(func(w *world, pod *corev1.Pod) error {
	limit, sleep := w.value("ref.maxDrainSeconds").(int64), pod.Spec.Containers[0].Lifecycle.PreStop.Sleep
	if limit > 0 && sleep != nil && sleep.Seconds > limit {
		return fmt.Errorf("it waits for %d s", sleep.Seconds)
	}
	return nil
})

func routeHasNoTimeout(w *world) error {
	hasNone := func(rule gatewayv1.HTTPRouteRule) bool { return rule.Timeouts == nil || rule.Timeouts.Request == nil }
	if slices.ContainsFunc(w.deploy("model").route.HTTPRoute.Spec.Rules, hasNone) {
		return errors.New("a rule of the HTTPRoute has Envoy's default of 15 s")
	}
	return nil
}

func nothingWakes(w *world) error {
	if w.value("ref.scaleToZero") != nil && w.backend().ScaleToZero.Model == "" {
		return errors.New("no data plane can wake the model")
	}
	return nil
}

func sleepsBeforeItYields(w *world) error {
	if s := w.backend().ScaleToZero; s.Idle < s.Yield {
		return fmt.Errorf("the model sleeps after %s, although nobody needs its GPUs", s.Idle)
	}
	return nil
}

func transferParamsPass(w *world) error {
	got, err := w.send(request{"model", chatPath, "qwen"})
	if err == nil && !got.rules.RemoveTransferParams {
		return errors.New("the engine gets the parameters of the client")
	}
	return err
}
