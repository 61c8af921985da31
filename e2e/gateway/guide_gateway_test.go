package gateway

import (
	"fmt"
	"net"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/internal/testing/oidctest"
)

// followQuickStart begins after the installation, which runs on kind. All tests share the GatewayClass, so the Gateway gets
// the parameters that the reader sets in the chart.
func followQuickStart(t *testing.T, g *guide) {
	files := filesOf("chat", 1)
	files["config.json"] = []byte(`{"model_type": "llama", "architectures": ["LlamaForCausalLM"], "num_hidden_layers": 30,
		"num_attention_heads": 9, "num_key_value_heads": 3, "hidden_size": 576, "max_position_embeddings": 8192}`)
	files["chat_template.jinja"] = []byte("{{ messages }}")
	g.hub.Push("HuggingFaceTB/SmolLM2-135M-Instruct", files)

	object := metav1.ObjectMeta{Namespace: g.ns, Name: "llm"}
	gateway := makeGateway(g.ns, listener(nil))
	gateway.Name = object.Name
	gateway.Spec.Infrastructure = &gatewayv1.GatewayInfrastructure{ParametersRef: &gatewayv1.LocalParametersReference{Kind: "ConfigMap", Name: object.Name}}
	create(t, &corev1.ConfigMap{ObjectMeta: object, Data: map[string]string{
		"serviceType": "ClusterIP", "rateLimitStore": g.storeURL, "allowedPrivateRanges": cluster.ServiceCIDR,
	}}, gateway)

	g.replace(t, "go build -o bin/ ./cmd/kubectl-gangway\n", "")
	g.replace(t, "kubectl port-forward service/llm-gangway 8080:80 >/dev/null &\n", "")
	g.follow(t, "Create a Gateway", "Serve a model without a GPU")
	g.forwardPortTo(t, awaitTwoDataPlanes(t, g.ns)[0])
	g.follow(t, "Send a chat request")
	g.awaitOutput(t, "ask chat", `"object":"chat.completion"`)
}

// staffIssuer is the identity provider in docs/guide/sso.md.
const staffIssuer = "https://login.example.com/realms/staff"

// serveIssuer publishes a key of staffIssuer behind the Service login, on port 8080.
func serveIssuer(t *testing.T, ns string, key oidctest.Key) {
	issuer := &oidctest.Issuer{URL: staffIssuer}
	issuer.Publish(key.Public())
	// The node runs nothing in this Pod, so the test can listen on the Pod's address.
	kubectl(t, "-n", ns, "run", "login", "--image=registry.example/mock:1", "--port=8080", "--expose", "--annotations=test.gangway.dev/behavior=ready")
	kubectl(t, "-n", ns, "wait", "pod/login", "--for=condition=Ready", "--timeout="+timeout.String())
	socket, err := net.Listen("tcp", kubectl(t, "-n", ns, "get", "pod/login", "-o=jsonpath={.status.podIP}:8080"))
	if err != nil {
		t.Fatal(err)
	}
	serveUntilTheEnd(t, socket, issuer)
}

// issuerService is the field with which the page's policy reaches serveIssuer.
const issuerService = "  service: {name: login, port: 8080, scheme: http}\n"

// followSignIn has an issuer of its own, which the policy reaches through a Service.
func followSignIn(t *testing.T, g *guide) {
	key := oidctest.NewKey("staff", "ES256")
	serveIssuer(g.wholeTest, g.ns, key)
	tokenOf := func(group string) string {
		return key.Sign(nil, oidctest.Claims(staffIssuer, "llm", "alice").With(oidctest.Object{"groups": []string{group}}))
	}
	g.mustRun(t, "TOKEN="+tokenOf("/research"))
	g.replace(t, "  clientClaim:", issuerService+"  clientClaim:")
	wholePage(t, g)
	g.awaitOutput(t, "KEY="+tokenOf("/sales")+" ask chat -i", "401 Unauthorized")
}

// followHTTPS takes the place of cert-manager and of DNS.
func followHTTPS(t *testing.T, g *guide) {
	secret, _ := certificate(t, g.ns, "llm.example.com")
	secret.Name = "public-tls"
	create(t, secret)
	g.mustRun(t, fmt.Sprintf("echo '%s' >public.crt", secret.Data[corev1.TLSCertKey]))
	g.follow(t, "Create the public Gateway")
	g.mustRun(t, "kubectl wait gateway/public --for=condition=Programmed --timeout=30m")
	public := &gatewayv1.Gateway{Namespace: g.ns, Name: "public"}
	curl := "curl --cacert public.crt --connect-to ::" + addressOf(public) + ": "
	g.replace(t, "$ curl ", "$ "+curl)
	g.follow(t, "Publish the models")

	chat := curl + `-sSi -H "Authorization: Bearer $KEY" -d '{"model": "chat", "stream": true, "messages": [{"role": "user", "content": "Hello"}]}' `
	g.awaitOutput(t, chat+"https://llm.example.com/v1/chat/completions", "data: [DONE]")
	g.awaitOutput(t, chat+"https://llm.example.com/v1/chat/completions", "x-ratelimit-limit-requests: 600")
	g.awaitOutput(t, chat+"http://llm.example.com/v1/chat/completions", "no route matches")
	g.awaitOutput(t, chat+"http://llm.default.internal/v1/chat/completions", "no route matches")
	// The reader's serve has no --gateway, and must still choose the internal Gateway.
	g.awaitOutput(t, "kubectl-gangway serve HuggingFaceTB/SmolLM2-135M-Instruct --cpu --host=staff.default.internal --dry-run", "    name: llm\n")

	// Later pages count the data planes of the namespace.
	g.mustRun(t, "kubectl delete gateway/public httproute/public")
}

// followFallback has llama.cpp in the place of Anthropic.
func followFallback(t *testing.T, g *guide) {
	host := startProvider(t, g.ns)
	g.replace(t, "https://api.anthropic.com", "https://"+host+":8080\n  caConfigMap: provider\n  parameters: {set: [{name: max_tokens, value: 5}]}")
	g.replace(t, "api.anthropic.com", host)
	g.mustRun(t, "ANTHROPIC_API_KEY=sk-provider")
	g.follow(t, "Fall back to your own model", "Add a provider", "Fall back to a provider")
	awaitCondition(t, g.ns, "ms/chat", "FallbackResolved", "True")

	rotate := func(key, want string) {
		g.mustRun(t, "NEW_ANTHROPIC_API_KEY="+key)
		g.follow(t, "Rotate the provider's key")
		g.awaitOutput(t, "ask claude -i", want)
	}
	rotate("sk-unknown", "provider_credential_refused")
	rotate("sk-provider", "200 OK")
	g.mustRun(t, "kubectl delete pod/chat-0-server-0-0 --now --ignore-not-found") // Its preStop hook would wait for 30 seconds.
	g.follow(t, "Restore the primary model")
	g.awaitOutput(t, "ask chat", `"model":"chat"`)
}

// followQueue also follows the two other pages that add to the guide's BackendLBPolicy.
func followQueue(t *testing.T, g *guide) {
	wholePage(t, g)
	g.open(t, "timeouts.md")
	g.follow(t, "Keep-alives")
	g.open(t, "recipes/batch.md")
	g.follow(t, "Give the job the lowest priority")
	g.awaitOutput(t, "KEY=$BATCH_KEY ask chat -i", "200 OK")
}
