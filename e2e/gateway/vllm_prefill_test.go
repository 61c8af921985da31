package gateway

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	completionsPath = "/v1/completions"
	// blockTokens is the unit of vLLM's cache.
	blockTokens = 16
	// promptWords are several blocks, and enough for prefix-aware picking.
	promptWords = 120
)

var streamed = members{"stream": true, "stream_options": members{"include_usage": true}}

// onePair is a fleet with one server of each role.
type onePair struct {
	*disaggregated
	prefill, decode *corev1.Pod
	// These are for the Gateway. Many requests can use them at once.
	http *http.Client
	chat *chatClient
}

// All checks share two servers, because each start of one takes many seconds of CPU time.
func TestVLLMPrefillAndDecode(t *testing.T) {
	d := newDisaggregated(t, 1)
	d.model.Spec.GatewayRef.PrefillDecode.MinPromptBytes = promptWords
	d.deploy(t)
	p := &onePair{d, &d.podsOf(t, prefillRole)[0], &d.podsOf(t, decodeRole)[0], httpClient(d.gateway.DeepCopy(), nil), d.client(t)}
	for _, check := range []struct {
		name string
		test func(*testing.T)
	}{
		{"answers equal those of a plain server", p.answersAsAPlainServer},
		{"with the blocks of another prompt they differ", p.answersFromTheBlocks},
		{"later turns are cached", p.cachesLaterTurns},
		{"no blocks stay after mixed requests", p.strandsNoBlocks},
		{"decode crashes if prefill ends before the read", p.crashesWithoutItsPrefill},
	} {
		t.Run(check.name, check.test)
	}
}

// plainAnswer is that of a server which computes all of a request. The salt keeps it from what others left in its cache.
func (p *onePair) plainAnswer(ctx context.Context, path string, request members) (answer, error) {
	ip := p.prefill.Status.PodIP
	r, err := modelserver.Request(ctx, clientFor(ip), http.MethodPost, urlOf("http", ip, modelserver.DefaultPort)+path,
		request.with(members{"cache_salt": rand.Text()}).String())
	return answerOf(r), err
}

// askBoth sends a request to a plain server and through the Gateway.
func (p *onePair) askBoth(ctx context.Context, path string, request members) (plain, got answer, _ error) {
	plain, err := p.plainAnswer(ctx, path, request)
	if err != nil {
		return plain, got, err
	}
	r, err := modelserver.Request(ctx, p.http, http.MethodPost, p.address()+path, request.String())
	return plain, answerOf(r), err
}

func completionRequest(prompt any) members {
	return members{"model": "llm", "max_tokens": 6, "prompt": prompt}
}

func (p *onePair) answersAsAPlainServer(t *testing.T) {
	transferred, computed := p.decodePrompts(t)
	hits := p.metric(t, p.decode, "prefix_cache_hits_total")
	requests := []struct {
		path string
		members
	}{
		{chatPath, chatRequest(words("chat", 2000))},
		{chatPath, chatRequest(words("streamed chat", promptWords)).with(streamed)},
		{completionsPath, completionRequest(words("whole blocks", 8*blockTokens))},
		{completionsPath, completionRequest(words("a token more", 8*blockTokens+1)).with(streamed)},
	}
	for _, r := range requests {
		plain, got, err := p.askBoth(t.Context(), r.path, r.members)
		if err != nil || plain.Texts[0] == "" {
			t.Fatalf("%s: the plain answer is %+v: %v", r.path, plain, err)
		}
		if err := gangwaytesting.Equal(plain, got); err != nil {
			t.Errorf("%s: %v", r.path, err)
		}
	}
	gangwaytesting.Eventually(t, "prompts that decode has got, and has computed", func(context.Context) error {
		nowTransferred, nowComputed := p.decodePrompts(t)
		return gangwaytesting.Equal([]int{len(requests), 0}, []int{nowTransferred - transferred, nowComputed - computed})
	})
	if now := p.metric(t, p.decode, "prefix_cache_hits_total"); now != hits {
		t.Errorf("decode had %v tokens in its own cache, so the test does not show that they came from prefill", now-hits)
	}
}

// handOver makes the first call without the Gateway, and returns what the second needs beside its prompt.
func (p *onePair) handOver(t *testing.T, prompt string) members {
	t.Helper()
	id := members{"request_id": rand.Text()}
	request := chatRequest(prompt).with(id).with(members{"max_tokens": 1, "kv_transfer_params": members{"do_remote_decode": true}})
	r := p.send(t, p.prefill, http.MethodPost, chatPath, request.String())
	params := gjson.GetBytes(r.Body, "kv_transfer_params")
	if !params.IsObject() {
		t.Fatalf("prefill hands nothing over: %d %s", r.Code, r.Body)
	}
	return id.with(members{"kv_transfer_params": json.RawMessage(params.Raw)})
}

// answersFromTheBlocks is the control: equal answers depend on the transfer, and heldBlocks sees an unread hand-over.
func (p *onePair) answersFromTheBlocks(t *testing.T) {
	p.waitNoBlocksHeld(t)
	other := p.handOver(t, words("another prompt", promptWords))
	if p.heldBlocks(t, p.prefill) == 0 {
		t.Error("prefill holds no blocks for a hand-over")
	}
	request := chatRequest(words("this prompt", promptWords))
	got := answerOf(p.send(t, p.decode, http.MethodPost, chatPath, request.with(other).String()))
	plain, err := p.plainAnswer(t.Context(), chatPath, request)
	if err != nil || got.Texts[0] == "" || got.Texts[0] == plain.Texts[0] {
		t.Errorf("the answer is %+v, want another text than %+v: %v", got, plain, err)
	}
	p.waitNoBlocksHeld(t)
}

// cachesLaterTurns has a chat for each server. Each request has a new connection, so the data planes take turns.
func (d *disaggregated) cachesLaterTurns(t *testing.T) {
	hits := func() (sum float64) {
		for _, pod := range d.podsOf(t, prefillRole) {
			sum += d.metric(t, &pod, "prefix_cache_hits_total")
		}
		return sum
	}
	before, seen := hits(), int64(0)
	for chat := range len(d.pods(t)) {
		var turns []string
		var last answer
		for turn, options := range []members{nil, streamed, nil} {
			turns = append(turns, words(fmt.Sprint("chat ", chat, " turn ", turn), promptWords))
			got := answerOf(d.send(t, nil, http.MethodPost, chatPath, chatRequest(turns...).with(options).String()))
			// Decode alone would report all tokens but one.
			if want := last.PromptTokens / blockTokens * blockTokens; got.PromptTokens == 0 || got.CachedTokens != want {
				t.Errorf("turn %d of chat %d is %+v, want %d cached tokens", turn, chat, got, want)
			}
			turns, last, seen = append(turns, got.Texts[0]), got, seen+got.CachedTokens
		}
	}
	gangwaytesting.Eventually(t, "prefill counts the hits that the clients saw", func(context.Context) error {
		return gangwaytesting.Equal(float64(seen), hits()-before)
	})
}

// crashesWithoutItsPrefill is the control of TestVLLMPrefillAndDecodeKeepServing, and the reason why prefill Pods are drained.
func (p *onePair) crashesWithoutItsPrefill(t *testing.T) {
	gangwaytesting.Variant(t)
	// Without an earlier read, decode would wait for ever for its handshake with prefill.
	first, second := words("read", promptWords), words("never read", promptWords)
	p.send(t, p.decode, http.MethodPost, chatPath, chatRequest(first).with(p.handOver(t, first)).String())
	request := chatRequest(second).with(p.handOver(t, second))
	p.wantNoCrash(t)
	if err := nodes.Kill(p.prefill); err != nil {
		t.Fatal(err)
	}
	if r := p.send(t, p.decode, http.MethodPost, chatPath, request.String()); r.Code != http.StatusInternalServerError {
		t.Errorf("decode answers %d %s", r.Code, r.Body)
	}
	gangwaytesting.Eventually(t, "crashes", func(context.Context) error { return gangwaytesting.Equal(1, p.crashes(t)) })
}
