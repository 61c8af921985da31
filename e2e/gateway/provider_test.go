package gateway

import (
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/openai/openai-go/v3"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	certutil "k8s.io/client-go/util/cert"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/internal/pki"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// startProvider runs llama.cpp with TLS and the key sk-provider. It returns the host, whose CA is in the ConfigMap provider.
func startProvider(t *testing.T, ns string) string {
	t.Helper()
	host, dir := "provider."+ns+".svc", t.TempDir()
	validity := pki.Validity{From: time.Now().Add(-time.Minute), Until: time.Now().Add(time.Hour)}
	ca, err := pki.NewCA("provider", validity)
	if err != nil {
		t.Fatal(err)
	}
	bundle, bundleErr := certutil.EncodeCertificates(ca.Certificate)
	certificate, key, err := ca.Issue(pki.Leaf{CommonName: host, Usage: x509.ExtKeyUsageServerAuth, Hosts: []string{host}, Validity: validity})
	// llama.cpp sees the files of this machine.
	pair := filepath.Join(dir, "tls.pem")
	if err := errors.Join(err, bundleErr, os.WriteFile(pair, append(certificate, key...), 0o600)); err != nil {
		t.Fatal(err)
	}
	pod := llamaCpp(t).role.EntryTemplate.Spec
	server := &pod.Containers[0]
	server.Args = append(server.Args, "--api-key", "sk-provider", "--ssl-cert-file", pair, "--ssl-key-file", pair)
	server.ReadinessProbe, server.Resources = nil, corev1.ResourceRequirements{}
	meta := metav1.ObjectMeta{Namespace: ns, Name: "provider", Labels: map[string]string{"app": "provider"}}
	create(t, &corev1.ConfigMap{ObjectMeta: meta, Data: map[string]string{"ca.crt": string(bundle)}},
		&corev1.Service{ObjectMeta: meta, Spec: corev1.ServiceSpec{Selector: meta.Labels, Ports: []corev1.ServicePort{{Port: 8080}}}})
	gangwaytesting.Eventually(t, "the namespace admits Pods", func(ctx context.Context) error {
		return k8s.Create(ctx, &corev1.Pod{ObjectMeta: meta, Spec: pod})
	})
	return host
}

func TestModelFallsBackToTheAIServiceOfTheSample(t *testing.T) {
	t.Parallel()
	m := newModel(t, llamaCpp(t))
	ns, host := m.Namespace, startProvider(t, m.Namespace)
	m.Name, m.Spec.Replicas, m.gateway.Name = "chat", new(int32(1)), "llm"
	m.Spec.GatewayRef = &workloadv1alpha1.GatewayReference{
		Name: "llm", SectionName: "http", Host: "chat.example.local", Models: &[]string{"chat"}, Fallback: "claude", DrainSeconds: new(int32(1)),
	}
	m.gateway.Spec.Infrastructure = &gatewayv1.GatewayInfrastructure{ParametersRef: &gatewayv1.LocalParametersReference{Kind: "ConfigMap", Name: "llm"}}
	create(t, &corev1.ConfigMap{
		Namespace: ns, Name: "llm",
		Data: map[string]string{"replicas": "1", "allowedPrivateRanges": cluster.ServiceCIDR},
	}, m.gateway, m.ModelServing)
	patch := func(spec string) {
		kubectl(t, "-n", ns, "patch", "aiservice/claude", "--type=merge", "--patch=spec: "+spec)
	}
	wantStatus := func(want string) {
		gangwaytesting.Eventually(t, "the status has "+want, func(context.Context) error {
			return hasAll(kubectl(t, "-n", ns, "get", "aiservice/claude", "--output=wide"), want)
		})
	}
	api := newChatClient(t, m.gateway, hostURL(m.Spec.GatewayRef.Host), "").api
	wantAnswer := func(model, want string) {
		gangwaytesting.Eventually(t, model+" answers with "+want, func(ctx context.Context) error {
			return hasAll(askBothWays(ctx, &api, model), want)
		})
	}

	// The Secret never allows the endpoint of the sample.
	kubectl(t, "-n", ns, "apply", "--filename=config/samples/ai-service")
	patch(`{endpoint: "https://` + host + `:8080", caConfigMap: provider}`)
	secret := &corev1.Secret{Namespace: ns, Name: "anthropic", Data: map[string][]byte{"apiKey": []byte("sk-expired")}}
	create(t, secret)
	wantStatus("is missing the label gangway.dev/ai-service")
	wantAnswer("chat", "served by chat-0")
	wantAnswer("claude", "no_server")

	kubectl(t, "-n", ns, "label", "secret/anthropic", "gangway.dev/ai-service="+host)
	wantStatus("is accepted")
	wantAnswer("claude", "provider_credential_refused")
	edit(t, secret, func(s *corev1.Secret) { s.Data["apiKey"] = []byte("sk-provider\n") })
	wantAnswer("claude", "served by provider")
	wantAnswer("chat", "served by chat-0")

	m.edit(t, func() { m.Spec.Replicas = new(int32(0)) })
	wantAnswer("chat", "served by provider")
	translated := askBothWays(t.Context(), &api, "chat")
	t.Log(translated)
	patch(`{format: openai-compat}`)
	// The same server counts the same tokens without the translation.
	wantAnswer("chat", strings.Replace(translated, "translated: true", "translated: false", 1))

	// A route of the user's has the same fallback on another host.
	reader := &guide{pageShell: newPageShell(t, ns)}
	reader.open(t, "custom-routes.md")
	reader.follow(t, "A fallback in your route")
	gangwaytesting.Eventually(t, "the model has no Pod", func(context.Context) error { return gangwaytesting.Equal(0, len(m.pods(t))) })
	api = newChatClient(t, m.gateway, hostURL("api.example.com"), "").api
	wantAnswer("chat", "served by provider")
}

// askBothWays asks a question with and without a stream, and describes the answer or what is wrong with it.
func askBothWays(ctx context.Context, api *openai.Client, model string) string {
	question := openai.ChatCompletionNewParams{Model: model, MaxTokens: openai.Int(5), Messages: []openai.ChatCompletionMessageParamUnion{
		openai.SystemMessage("be brief"), openai.UserMessage("hello"),
	}}
	whole, err := api.Chat.Completions.New(ctx, question)
	if err != nil {
		return withBody(err).Error()
	}
	question.StreamOptions.IncludeUsage = openai.Bool(true)
	chunks := api.Chat.Completions.NewStreaming(ctx, question)
	defer chunks.Close()
	var streamed openai.ChatCompletionAccumulator
	for chunks.Next() {
		streamed.AddChunk(chunks.Current())
	}
	for _, c := range []*openai.ChatCompletion{whole, &streamed.ChatCompletion} {
		if chunks.Err() != nil || len(c.Choices) != 1 || c.Choices[0].Message.Content == "" || c.Choices[0].FinishReason != "length" ||
			c.Usage.CompletionTokens != 5 || c.Usage.PromptTokens != whole.Usage.PromptTokens {
			return fmt.Sprintf("%v: %+v", chunks.Err(), c)
		}
	}
	return fmt.Sprintf("served by %s, %d prompt tokens, translated: %t", whole.Model, whole.Usage.PromptTokens, !strings.Contains(whole.RawJSON(), "timings"))
}
