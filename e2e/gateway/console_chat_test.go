package gateway

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestConsoleChatsWithSmolLM2(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m := newModel(t, llamaCpp(t))
	weights := filepath.Join(root, "bin/smollm2.gguf")
	if _, err := os.Stat(weights); err != nil {
		t.Fatalf("%v; make bin/smollm2.gguf downloads it", err)
	}
	m.Spec.Replicas = new(int32(1))
	m.server().Args = []string{"--model", "/model.gguf", "--alias", "llm", "--threads", "1", "--temp", "0"}
	m.server().Resources, m.server().VolumeMounts = corev1.ResourceRequirements{}, []corev1.VolumeMount{{Name: "model", MountPath: "/model.gguf"}}
	m.role().EntryTemplate.Spec.Volumes = []corev1.Volume{{Name: "model", HostPath: &corev1.HostPathVolumeSource{Path: weights}}}
	m.deploy(t)
	applyIn(t, m.Namespace, keysWithBudget)
	m.awaitKeys(t)
	p := openConsole(t, "--namespace="+m.Namespace)
	p.follow(t, "/chat")
	p.do(t, "fill", "#key", "sk-alice")
	p.ask(t, "What is the capital of France?")
	p.await(t, lastAnswer, `Paris.* first token after .* \d+ out`)

	p.ask(t, "Write a very long story about that city.")
	p.await(t, lastAnswer+"[aria-busy=true] .content", `^(\S+ ){12}`)
	p.do(t, "click", "[name=stop]")
	p.await(t, lastAnswer, "stopped$")
	gangwaytesting.Eventually(t, "llama.cpp stops", func(context.Context) error {
		if log := kubectl(t, "logs", "--namespace="+m.Namespace, m.servers(t)[0]); !strings.Contains(log, "cancel task") {
			return errors.New(log)
		}
		return nil
	})
	p.audit(t, "smollm2")
}

// The model is behind an HTTPS listener with a wildcard and a private CA, and a second Gateway has a model of the same name.
func TestConsoleWakesAModelAndStopsIt(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	m, other := newEcho(t, 5*time.Second), newEcho(t, 0)
	m.Spec.GatewayRef.Host, m.Spec.GatewayRef.ScaleToZero = hostOf(m.Namespace, "*"), &workloadv1alpha1.ScaleToZero{IdleSeconds: 1}
	secret, _ := certificate(t, m.Namespace, m.Spec.GatewayRef.Host)
	l := &m.gateway.Spec.Listeners[0]
	l.Port, l.Protocol, l.Hostname = httpsPort, gatewayv1.HTTPSProtocolType, new(gatewayv1.Hostname(m.Spec.GatewayRef.Host))
	l.TLS = &gatewayv1.ListenerTLSConfig{CertificateRefs: []gatewayv1.SecretObjectReference{{Name: gatewayv1.ObjectName(secret.Name)}}}
	create(t, secret, m.gateway, m.ModelServing)
	other.deploy(t)
	p := openConsole(t)
	p.do(t, "goto", "http://"+p.url.Host+"/chat/"+m.Namespace+"/ms/llm")
	p.await(t, ".state", "^The model is scaled to zero")
	g := &guarded{model: m}
	g.awaitSum(t, "gangway_proxy_control_plane_connected", 2)

	p.do(t, "fill", "#key", "sk-for-the-first")
	// On a slow machine, the model can start before the test looks.
	p.do(t, "evaluate", `const thread = document.querySelector(".thread")
		new MutationObserver(() => { window.firstWords ??= thread.querySelector(".answer").textContent }).observe(thread, {childList: true})`)
	p.ask(t, strings.Repeat("word ", 5000))
	p.awaitTrue(t, `firstWords.includes("The model is scaling up from zero")`)
	p.await(t, lastAnswer+"[aria-busy=true]", "^word word .* first token after")
	g.awaitSum(t, "gangway_proxy_model_open_requests", 1)
	p.do(t, "click", "[name=stop]")
	p.await(t, lastAnswer, "stopped$")
	g.awaitSum(t, "gangway_proxy_model_open_requests", 0)

	p.do(t, "choose", "#partner", other.Namespace+"/ms/llm")
	p.await(t, ".key", "for "+other.Namespace+"/")
	p.awaitTrue(t, `document.querySelector("#key").value === "" && !document.querySelector(".message")`)
	p.ask(t, "the other one")
	p.await(t, lastAnswer, "^the other one first token")

	// No model of this cluster reasons. These are the chunks of vLLM and of SGLang, in pieces that end anywhere.
	stream := `: keep-alive

data: {"choices":[{"delta":{"reasoning":"It asks` + "\u2028" + `"}}]}

data: {"choices":[{"delta":{"content":null,"reasoning_content":"for Zürich."}}]}

data: {"choices":[{"delta":{"tool_calls":[{"index":0,"function":{"name":"get_weather"}}]}}]}

data: {"choices":[{"delta":{"tool_calls":[{"index":0,"function":{"arguments":"{\"city\": \"<b>\"}"}}]}}]}

data: {"error":{"message":"the engine has failed"}}

`
	p.do(t, "evaluate", fmt.Sprintf(`const real = fetch, bytes = [...new TextEncoder().encode(%q)].map(byte => Uint8Array.of(byte))
		window.fetch = (url, init) => init.method !== "POST" ? real(url, init) : new Response(new ReadableStream({start(c) { for (const b of bytes) c.enqueue(b); c.close() }})); 0`, stream))
	p.ask(t, "How is the weather?")
	p.await(t, lastAnswer, `^Reasoning It asks for Zürich\. Calls get_weather ?\{"city": "<b>"\} the engine has failed first token`)
	p.audit(t, "tools")
}

func TestConsoleFormatsAnAnswer(t *testing.T) {
	t.Parallel()
	m := newEcho(t, 0)
	m.deploy(t)
	p := openConsole(t, "--namespace="+m.Namespace)
	p.follow(t, "/chat")
	// The browser reports each request for another host, and each dialog.
	p.ask(t, "**See** ![a cat](http://pictures.example/cat.png), [this](javascript:alert(1)) and "+markup)
	p.await(t, lastAnswer, regexp.QuoteMeta("See Image: a cat (http://pictures.example/cat.png), this (javascript:alert(1)) and "+markup+" first token"))
	p.await(t, lastAnswer+" strong", "^See$")
	p.await(t, lastAnswer+" a[target=_blank][rel~=noreferrer]", "^http://pictures.example/cat.png$")

	// The fake engine writes no line breaks, so the test writes this answer itself.
	p.do(t, "evaluate", `const real = fetch
		window.fetch = (url, init) => !url.startsWith("/chat/") ? real(url, init) : new Response(new ReadableStream({start(c) { window.engine = c }})); 0`)
	p.ask(t, "How do I call it?")
	write := func(text, finishReason string) {
		p.awaitTrue(t, `"engine" in window`)
		chunk := fmt.Sprintf(`data: {"choices":[{"delta":{"content":%q},"finish_reason":%q}]}`+"\n\n", text, finishReason)
		p.do(t, "evaluate", fmt.Sprintf("engine.enqueue(new TextEncoder().encode(%q))", chunk))
	}
	write("## Call the model\n1. Install `openai`\n2. Set the key\n   - or any text\n\n```python\nif a < b:\n    pri", "")
	p.await(t, lastAnswer+"[aria-busy=true] pre", "^if a < b: pri$")
	p.await(t, lastAnswer+" ol ul li", "^or any text$")
	p.do(t, "evaluate", "getSelection().selectAllChildren(document.querySelector('.answer h4'))")
	write("nt(client.models.list())\n```\n> It may sleep.\n\n| Model | Quantization | Architecture | Tokens |\n|---|---|---|--:|\n| qwen | compressed-tensors | Qwen3ForCausalLM | 32,768 |", "stop")
	p.do(t, "evaluate", `engine.enqueue(new TextEncoder().encode("data: [DONE]\n\nanswered-by: <b>small\n\n")); engine.close()`)
	p.await(t, lastAnswer+" .meta", "^served by <b>small · first token")
	p.await(t, lastAnswer+"[aria-busy=false] td[align=right]", "^32,768$")
	p.awaitTrue(t, `getSelection().toString() === "Call the model"`)
	p.do(t, "evaluate", "getSelection().empty()")
	p.audit(t, "markdown")
}
