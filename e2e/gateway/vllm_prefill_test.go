package gateway

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net/http"
	"testing"

	"github.com/tidwall/gjson"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// All checks share two servers, because each start of one takes many seconds of CPU time.
func TestVLLMPrefillAndDecode(t *testing.T) {
	d := newDisaggregated(t, 1)
	d.model.Spec.GatewayRef.PrefillDecode.MinPromptBytes = promptWords
	d.deploy(t)
	p := d.onePair(t)
	p.plain = p.prefill
	for _, check := range []struct {
		name string
		test func(*testing.T)
	}{
		{"answers equal those of a plain server", p.answersAsAPlainServer},
		{"with the blocks of another prompt they differ", p.answersFromTheBlocks},
		{"later turns are cached", p.cachesLaterTurns},
		{"teams do not share a cache", p.isolatesTheCachesOfTeams},
		{"no blocks stay after mixed requests", p.strandsNoBlocks},
		{"a request fails if prefill ends before the read", p.failsWithoutItsPrefill},
	} {
		t.Run(check.name, check.test)
	}
}

// The sample has no connector; the plugin adds it.
func TestVLLMPrefillAndDecodeOfTheSample(t *testing.T) {
	gangwaytesting.Variant(t)
	transfersItsCache(t, vllmEngine().modelOf(t, readRepositoryFile(t, "config/samples/prefill-decode/modelserving.yaml")))
}

func TestVLLMPrefillAndDecodeOfADeepModel(t *testing.T) {
	gangwaytesting.Variant(t)
	deployDeep(t, vllmEngine().modelOf(t, readRepositoryFile(t, "config/samples/prefill-decode/modelserving.yaml"))).holdsLongChats(t)
}

// The guide has weights, the plugin, workers and both roles at once.
func TestVLLMPrefillAndDecodeOnTheNodesOfTheGuide(t *testing.T) {
	gangwaytesting.Variant(t)
	transfersItsCache(t, vllmEngine().modelOfPage(t, "docs/recipes/prefill-decode.md", "Disaggregate prefill and decode"))
}

func transfersItsCache(t *testing.T, m *model) {
	d := &disaggregated{m.fleet(), m}
	d.deploy(t)
	p := d.onePair(t)
	p.plain = p.prefill
	p.answersAsAPlainServer(t)
}

// watchNIXL checks that decode has got each prompt from prefill.
func (p *onePair) watchNIXL(t *testing.T) (check func([]answer)) {
	transferred, computed := p.decodePrompts(t)
	hits := p.metric(t, p.decode, "prefix_cache_hits_total")
	return func(answers []answer) {
		gangwaytesting.Eventually(t, "prompts that decode has got, and has computed", func(context.Context) error {
			nowTransferred, nowComputed := p.decodePrompts(t)
			return gangwaytesting.Equal([]int{len(answers), 0}, []int{nowTransferred - transferred, nowComputed - computed})
		})
		if now := p.metric(t, p.decode, "prefix_cache_hits_total"); now != hits {
			t.Errorf("decode had %v tokens in its own cache, so the test does not show that they came from prefill", now-hits)
		}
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

// failsWithoutItsPrefill is the control of TestVLLMPrefillAndDecodeKeepServing, and the reason why prefill Pods are drained.
func (p *onePair) failsWithoutItsPrefill(t *testing.T) {
	gangwaytesting.Variant(t)
	// The earlier read lets decode finish its handshake with prefill.
	first, second := words("read", promptWords), words("never read", promptWords)
	p.send(t, p.decode, http.MethodPost, chatPath, chatRequest(first).with(p.handOver(t, first)).String())
	request := chatRequest(second).with(p.handOver(t, second))
	if err := nodes.Kill(p.prefill); err != nil {
		t.Fatal(err)
	}
	if r := p.send(t, p.decode, http.MethodPost, chatPath, request.String()); r.Code != http.StatusInternalServerError {
		t.Errorf("decode answers %d %s", r.Code, r.Body)
	}
	if r := p.send(t, p.decode, http.MethodPost, chatPath, chatRequest(second).String()); r.Code != http.StatusOK {
		t.Errorf("decode answers the next request with %d %s", r.Code, r.Body)
	}
	p.wantNoCrash(t)
}
