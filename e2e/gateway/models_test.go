package gateway

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/openai/openai-go/v3"
	"github.com/openai/openai-go/v3/option"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/plan/names"
)

func TestModelsOfTheSampleShareOneURL(t *testing.T) {
	t.Parallel()
	requiresGangway(t)
	requiresLlamaCpp(t)
	ns := namespace(t, nil)
	kubectl(t, "-n", ns, "apply", "-f", "config/samples/llama-cpp/gateway.yaml", "-f", "config/samples/one-url")
	kubectl(t, "-n", ns, "patch", "ms/gemma", "--type=merge", "-p", "spec: {gatewayRef: {timeouts: {request: 600s}}}")
	kubectl(t, "-n", ns, "wait", "--for=condition=Ready", "ms/gemma", "ms/qwen", "--timeout=5m")
	kubectl(t, "-n", ns, "wait", "--for=jsonpath={.spec.rules[0].timeouts.request}=600s", "httproute/gemma", "--timeout=1m")

	// Each request has a new connection, so that the data planes take turns.
	connections := httpClient(&gatewayv1.Gateway{Namespace: ns, Name: "llm"}, nil)
	api := openai.NewClient(option.WithBaseURL("http://models.example.local/v1"), option.WithHTTPClient(connections))
	conversations := 0
	for _, name := range []string{"gemma", "qwen"} {
		// A data plane may not know all servers yet.
		gangwaytesting.Eventually(t, name+" finds each turn in its cache", func(ctx context.Context) error {
			conversations++
			request, before := openai.ChatCompletionNewParams{Model: name, MaxTokens: openai.Int(1)}, int64(0)
			for range 4 {
				request.Messages = append(request.Messages, openai.UserMessage(fmt.Sprint(conversations, strings.Repeat("a", 256))))
				answer, err := api.Chat.Completions.New(ctx, request)
				if err != nil {
					return err
				}
				if cached := answer.Usage.PromptTokensDetails.CachedTokens; answer.Model != name || cached < before*9/10 {
					return fmt.Errorf("%s answered with %d of %d tokens in its cache", answer.Model, cached, before)
				}
				request.Messages, before = append(request.Messages, openai.AssistantMessage("yes")), answer.Usage.PromptTokens
			}
			return nil
		})
	}
	gangwaytesting.Eventually(t, "both models are listed", func(ctx context.Context) error {
		list, err := api.Models.List(ctx)
		if err != nil {
			return err
		}
		return gangwaytesting.Equal(2, len(list.Data))
	})
}

func TestAnAliasMovesWhileClientsUseIt(t *testing.T) {
	t.Parallel()
	requiresGangway(t)
	requiresLlamaCpp(t)
	ns := namespace(t, nil)
	kubectl(t, "-n", ns, "apply", "-f", "config/samples/llama-cpp/gateway.yaml", "-f", "config/samples/one-url")
	setAliases := func(model, aliases string) {
		kubectl(t, "-n", ns, "patch", "ms/"+model, "--type=merge", "-p", "spec: {gatewayRef: {aliases: "+aliases+"}}")
	}
	setAliases("gemma", "[chat]")
	kubectl(t, "-n", ns, "wait", "--for=condition=Ready", "ms/gemma", "ms/qwen", "--timeout=5m")
	pods := func() string {
		return kubectl(t, "-n", ns, "get", "pods", "-l", names.LabelModelServing, "-o", "jsonpath={..uid}{..restartCount}")
	}
	before := pods()

	connections := httpClient(&gatewayv1.Gateway{Namespace: ns, Name: "llm"}, nil)
	api := openai.NewClient(option.WithBaseURL("http://models.example.local/v1"), option.WithHTTPClient(connections), option.WithMaxRetries(0))
	chat := func(ctx context.Context) error {
		stream := api.Chat.Completions.NewStreaming(ctx, openai.ChatCompletionNewParams{
			Model: "chat", MaxTokens: openai.Int(1), Messages: []openai.ChatCompletionMessageParamUnion{openai.UserMessage("hi")},
		})
		defer stream.Close()
		for stream.Next() {
			if err := gangwaytesting.Equal("chat", stream.Current().Model); err != nil {
				return err
			}
		}
		return stream.Err()
	}
	// Each request has a new connection, so that all data planes get some.
	chats := func(ctx context.Context) (err error) {
		for i := 0; i < 20 && err == nil; i++ {
			err = chat(ctx)
		}
		return err
	}
	gangwaytesting.Eventually(t, "all data planes serve the alias", chats)
	moving, moved := context.WithCancel(t.Context())
	defer moved()
	result := make(chan error, 1)
	go func() {
		var err error
		for err == nil && moving.Err() == nil {
			err = chat(t.Context())
		}
		result <- errors.Join(err, chats(t.Context()))
	}()

	setAliases("qwen", "[chat]")
	kubectl(t, "-n", ns, "wait", "--for=jsonpath={.status.host.standby[0]}=chat", "ms/qwen", "--timeout=1m")
	setAliases("gemma", "null")
	gangwaytesting.Eventually(t, "only the route of qwen has the alias", func(context.Context) error {
		matched := kubectl(t, "-n", ns, "get", "httproute", "gemma", "qwen", "-o", "jsonpath={..headers[0].value}")
		return gangwaytesting.Equal([]string{"gemma", "qwen", "chat"}, slices.Compact(strings.Fields(matched)))
	})
	kubectl(t, "-n", ns, "wait", "--for=condition=Ready", "ms/gemma", "ms/qwen", "--timeout=1m")
	moved()
	if err := errors.Join(<-result, gangwaytesting.Equal(before, pods())); err != nil {
		t.Error(err)
	}
}
