package upstream

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/inference/payload"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
	"github.com/gangway-serving/gangway/proxy/internal/engines/responsewatch"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func promptOfBody(t *testing.T, body string) *prefix.Prompt {
	t.Helper()
	p, err := payload.Scan([]byte(body), "")
	if err != nil {
		t.Fatal(err)
	}
	return prefix.Of(new(inference.Of("POST", "/v1/chat/completions")), nil, p)
}

// isCached reports whether the picture of the only server has a prompt, and leaves it so.
func isCached(c *Cluster, p *prefix.Prompt) bool {
	l, _ := c.pick(&Delivery{request: Request{Affinity: balancer.Affinity{Prompt: p}}}, 0)
	defer l.release()
	l.prompt.Failed(false)
	return l.prompt.Uncached() < 2000
}

func longPrompt(t *testing.T, topic string) *prefix.Prompt {
	return promptOfBody(t, `{"prompt":"`+strings.Repeat(topic, 10_000/len(topic))+`"}`)
}

func TestAnEngineThatTakesAPromptIsAskedAboutItsCache(t *testing.T) {
	var questions atomic.Int32
	c := cluster(routing.Cluster{Model: true}, nil, serve(t, func(_ http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/metrics" {
			questions.Add(1)
		}
	}))
	prompt := longPrompt(t, "first ")
	r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", http.NoBody)
	response, err := new(Delivery).Send(c, Request{Prompt: prompt}, r)
	if err != nil {
		t.Fatal(err)
	}
	response.Body.Close()
	gangwaytesting.Eventually(t, "the engine is asked", func(context.Context) error { return gangwaytesting.Equal(true, questions.Load() > 0) })
	if !isCached(c, prompt) {
		t.Error("the picture lacks the prompt")
	}
}

func TestTheCallsOfLostPeersEnd(t *testing.T) {
	c, prompt := cluster(routing.Cluster{Model: true}, nil, numbered(1)...), longPrompt(t, "first ")
	s := &c.servers[0]
	c.picks.DescribeCache(s.Record, prefix.Engine{Tokens: 10_000})
	c.metrics.Hear(prefixsync.Notice{From: 7, Cluster: "llm", Server: s.ID, ID: 2, Prompt: prompt})
	c.metrics.LosePeer(7)
	wasCached := isCached(c, prompt)
	for i := range 10 {
		c.metrics.Hear(prefixsync.Notice{Cluster: "llm", Server: s.ID, ID: 3, Prompt: longPrompt(t, fmt.Sprint(i, " ")), Ended: true})
	}
	if stays := isCached(c, prompt); !wasCached || stays {
		t.Errorf("the prompt of a lost peer is cached: %t, and after other prompts have filled the cache: %t", wasCached, stays)
	}
}

func TestAServerThatRefusesConnectionsHasAnEmptyCache(t *testing.T) {
	c, prompt := cluster(routing.Cluster{Model: true}, nil, routing.Server{Address: gangwaytesting.FreeAddress(t)}), longPrompt(t, "first ")
	c.picker.Hear(prefixsync.Notice{Server: c.servers[0].ID, ID: 2, Prompt: prompt, Ended: true})
	if !isCached(c, prompt) {
		t.Fatal("the prompt of a peer is not cached")
	}
	if _, err := c.Connect(t.Context(), "", 1); err == nil || isCached(c, prompt) {
		t.Errorf("the prompt is still cached after %v", err)
	}
}

// SGLang refuses a prompt that is too long under status 200 if its stream has begun.
func TestAPromptThatAStreamRefusesIsNotCached(t *testing.T) {
	c := cluster(routing.Cluster{Model: true}, nil, serve(t, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		fmt.Fprint(w, `data: {"error":{"message":"The input is longer than the model's context length","type":"BadRequestError","code":400}}`+"\n\n")
	}))
	prompt, call := longPrompt(t, "first "), &responsewatch.Call{Operation: inference.Of("POST", "/v1/chat/completions"), Streams: true}
	r, _ := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://llm/v1/chat/completions", nil) //nolint:gocritic // The transports take nil for no body.
	response, err := new(Delivery).Send(c, Request{Call: call, Prompt: prompt}, r)
	if err != nil {
		t.Fatal(err)
	}
	_, _ = io.Copy(io.Discard, response.Body)
	response.Body.Close()
	if isCached(c, prompt) {
		t.Error("the picture has it")
	}
}
