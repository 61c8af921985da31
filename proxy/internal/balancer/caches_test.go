package balancer

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/balancer/prefixsync"
	"github.com/gangway-serving/gangway/proxy/internal/health"
	"github.com/gangway-serving/gangway/proxy/internal/load"
	"github.com/gangway-serving/gangway/proxy/internal/load/concurrency"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

// countingEngine has the metrics of vLLM.
type countingEngine struct{ generated, questions atomic.Int32 }

func (e *countingEngine) Send(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	if r.URL.Path == "/metrics" {
		e.questions.Add(1)
		fmt.Fprintln(w, "vllm:num_requests_running{} 0\nvllm:generation_tokens_total{}", e.generated.Load())
	}
	return w.Result(), nil
}

// oneServer returns the only server of a model, with new work.
func oneServer(engine concurrency.Sender) Target {
	mu, work := new(sync.Mutex), load.NewBackend()
	loads := []*load.Server{work.Server(demand.Main, "0")}
	healths := health.NewGroup(mu, work, true).NewServers(health.Port{Address: "0", Loads: loads, Log: new(health.CallLog)})
	record := NewRecords(Port{Address: "0", Engine: engine, Loads: loads, Health: healths})[0]
	config := Config{IsModel: true, Settings: &balancing.Settings{}, Servers: []Server{{Address: "0", Record: record}}}
	return Target{Picker: NewSharedState(mu, work).NewPicker(config), Server: record, Work: new(work.NewWork(load.Weight{}))}
}

func longPrompt(t *testing.T, topic string) *prefix.Prompt {
	t.Helper()
	return promptOf(t, strings.Repeat(topic, 10_000/len(topic)))
}

// isCached reports whether the picture of a server has a prompt, and leaves it so.
func isCached(at Target, p *prefix.Prompt) bool {
	defer at.Server.history.End(1, true)
	return at.Server.history.Begin(prefix.Sequence{ID: 1, Prompt: p}, &at.Picker.shared.caches).Uncached < 2000
}

func TestARestartedEngineHasAnEmptyCache(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		engine := new(countingEngine)
		at, prompt := oneServer(engine), longPrompt(t, "first ")
		send := func(p *prefix.Prompt, after time.Duration) {
			time.Sleep(after)
			var sent SentPrompt
			at.Work.BeginCall(at.Server.Load)
			sent.Begin(at, p, WithResponse, time.Now())
			sent.Responded(at, http.StatusOK)
			synctest.Wait() // The engine has answered the question about its cache.
			sent.End(at)
			at.Work.EndCall(true)
		}
		engine.generated.Store(100)
		send(prompt, 0)
		send(longPrompt(t, "second "), cacheInterval-1)
		send(longPrompt(t, "third "), 1)
		if !isCached(at, prompt) || engine.questions.Load() != 2 {
			t.Errorf("after %d questions to an engine that runs, its prompt is cached: %t", engine.questions.Load(), isCached(at, prompt))
		}
		engine.generated.Store(1)
		send(longPrompt(t, "fourth "), cacheInterval)
		if isCached(at, prompt) {
			t.Error("the prompt has outlived the engine's counters")
		}
	})
}

func TestTheCallsOfPeersTakeRoomUntilTheyEnd(t *testing.T) {
	for name, tc := range map[string]struct {
		then func(Target)
		runs bool
	}{
		"after its first token": {func(at Target) { at.Picker.Hear(prefixsync.Notice{Server: at.Server.ID, ID: 2}) }, true},
		"after its end":         {func(at Target) { at.Picker.Hear(prefixsync.Notice{Server: at.Server.ID, ID: 2, Ended: true}) }, false},
		"without that peer":     {func(at Target) { at.Picker.LosePeer(7) }, false},
		"without another peer":  {func(at Target) { at.Picker.LosePeer(9) }, true},
	} {
		at, prompt := oneServer(nil), longPrompt(t, "first ")
		at.Picker.shared.DescribeCache(at.Server, prefix.Engine{Tokens: 10_000})
		at.Picker.Hear(prefixsync.Notice{From: 7, Server: at.Server.ID, ID: 2, Prompt: prompt})
		tc.then(at)
		for i := range 10 {
			at.Picker.Hear(prefixsync.Notice{Server: at.Server.ID, ID: 3, Prompt: longPrompt(t, fmt.Sprint(i, " ")), Ended: true})
		}
		if runs := isCached(at, prompt); runs != tc.runs {
			t.Errorf("a call %s keeps its prompt from eviction: %t", name, runs)
		}
	}
}
