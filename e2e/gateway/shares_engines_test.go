package gateway

import (
	"cmp"
	"context"
	"fmt"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// halfOfChatOnLlamaCpp returns a model whose servers have room for a long conversation.
func (h sharedHost) halfOfChatOnLlamaCpp(t *testing.T, name string, replicas int32) *model {
	t.Helper()
	m := h.modelWith(t, llamaCpp(t).role, name, halfOfChat)
	m.Spec.Replicas, m.server().Resources = &replicas, corev1.ResourceRequirements{}
	m.server().Args = []string{"--alias", name, "--threads", "1", "--ctx-size", "4096"}
	return m
}

func TestConversationsOfASharedAliasKeepTheirModelAndCache(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	h := newSharedHost(t)
	old, next := h.halfOfChatOnLlamaCpp(t, "old", 2), h.halfOfChatOnLlamaCpp(t, "next", 2)
	create(t, old.ModelServing, next.ModelServing)
	old.waitSettled(t)
	next.waitSettled(t)
	h.awaitAnswers(t, "chat", "old", "next")

	// All of them go to one model in one of half a million runs.
	const conversations = 20
	byModel := map[string]int{}
	var cachedAlone, cachedShared int64
	for i := range conversations {
		_, cached := h.converse(t, "old", fmt.Sprint("alone", i))
		cachedAlone += cached
		model, cached := h.converse(t, "chat", fmt.Sprint("shared", i))
		cachedShared += cached
		byModel[model]++
	}
	t.Logf("conversations: %v; cached tokens: %d, and %d with one model", byModel, cachedShared, cachedAlone)
	if byModel["old"] == 0 || byModel["next"] == 0 {
		t.Error("one model has got all users of the system prompt")
	}
	if cachedAlone == 0 || cachedShared < cachedAlone*97/100 {
		t.Error("the alias has fewer cached tokens than one model")
	}
}

// converse has ten turns, which alternate between the data planes and must all reach one model.
func (h sharedHost) converse(t *testing.T, name, topic string) (model string, cachedTokens int64) {
	t.Helper()
	messages := []members{{"role": "system", "content": words("system", 60)}}
	for turn := range 10 {
		messages = append(messages, members{"role": "user", "content": words(fmt.Sprint(topic, " ", turn), 30)})
		r := h.send(t.Context(), h.planes[turn%2], chatPath, members{"model": name, "max_tokens": 1, "messages": messages})
		model = cmp.Or(model, r.model)
		if err := r.answeredBy(model); err != nil {
			t.Fatalf("turn %d of %s: %v", turn, topic, err)
		}
		cachedTokens += answerOf(r.Response).CachedTokens
		messages = append(messages, members{"role": "assistant", "content": "yes"})
	}
	return model, cachedTokens
}

func TestVLLMSharesAnAliasWithLlamaCpp(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t)
	h := newSharedHost(t)
	onVLLM := h.modelWith(t, vllmRole("serve"), "llm", halfOfChat)
	create(t, onVLLM.ModelServing, h.halfOfChatOnLlamaCpp(t, "llama", 1).ModelServing)
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "vLLM is Ready", func(context.Context) error { return gangwaytesting.Equal(1, len(onVLLM.servers(t))) })
	h.awaitAnswers(t, "chat", "llm", "llama")

	chat := func(text string) members { return chatWith("chat", text) }
	response := func(text string) members {
		return members{"model": "chat", "max_output_tokens": 6, "temperature": 0, "input": text}
	}
	for path, request := range map[string]func(string) members{chatPath: chat, "/v1/messages": chat, "/v1/responses": response} {
		for _, isStream := range []bool{false, true} {
			t.Run(fmt.Sprint(path, " stream=", isStream), func(t *testing.T) {
				for model, r := range h.askBothModels(t, path, func(text string) members { return request(text).with(members{"stream": isStream}) }) {
					// Only vLLM names its Pod.
					if answerOf(r.Response).Texts[0] == "" || r.isFromPodOf("llm") != (model == "llm") {
						t.Error(r)
					}
					if err := hasAll(string(r.Body), `"model":"chat"`); err != nil {
						t.Error(err)
					}
				}
			})
		}
	}
	t.Run("the list has the smallest context", func(t *testing.T) {
		gangwaytesting.Eventually(t, "the list has the contexts of both engines", func(ctx context.Context) error {
			list := h.send(ctx, h.planes[0], "/v1/models", nil).Body
			got := gjson.GetManyBytes(list, `data.#(id=="llm").max_model_len`, `data.#(id=="llama").meta.n_ctx`, `data.#(id=="chat").max_model_len`)
			if smallest := min(got[0].Int(), got[1].Int()); smallest == 0 || got[2].Int() != smallest {
				return fmt.Errorf("got %s", list)
			}
			return nil
		})
	})
	t.Run("a stored response stays with its model", func(t *testing.T) {
		id := gjson.GetBytes(h.askBothModels(t, "/v1/responses", response)["llm"].Body, "id").Str
		for i := range 10 {
			sequel := response(words(fmt.Sprint("sequel", i), 5)).with(members{"previous_response_id": id})
			plane := h.planes[i%2]
			if err := cmp.Or(h.send(t.Context(), plane, "/v1/responses", sequel).answeredBy("llm"), h.send(t.Context(), plane, "/v1/responses/"+id, nil).failure()); err != nil {
				t.Fatal(err)
			}
		}
	})
}

// askBothModels begins conversations until two models have answered, and returns an answer of each.
func (h sharedHost) askBothModels(t *testing.T, path string, request func(text string) members) map[string]reply {
	t.Helper()
	byModel := map[string]reply{}
	for i := range 40 {
		r := h.send(t.Context(), h.planes[i%2], path, request(words(fmt.Sprint(i), 10)))
		if r.failure() != nil || r.model == "" {
			t.Fatal(r)
		}
		byModel[r.model] = r
		if len(byModel) == 2 {
			return byModel
		}
	}
	t.Fatalf("only one model answers: %v", byModel)
	return nil
}
