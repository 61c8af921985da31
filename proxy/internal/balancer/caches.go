package balancer

import (
	"cmp"
	"context"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/proxy/internal/load/concurrency"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
)

const (
	// cacheInterval is the minimum time between two polls of an engine's cache state. The polls also reveal an engine
	// restart.
	cacheInterval = time.Minute
	// unknownInterval replaces cacheInterval for a server that has never responded to a cache poll.
	unknownInterval = 10 * time.Minute
)

// cacheWatch polls the engine at one address for the state of its prefix cache. Prompts trigger the polls, so an idle
// model is not polled.
type cacheWatch struct {
	// asker is used only by the polling goroutine. The Picker's mutex guards the other fields.
	asker                   concurrency.Asker
	next                    time.Time
	isPolling, hasResponded bool
	// output is the engine's count of generated tokens at the last poll. A lower count reveals a restart.
	output float64
	// reported is the number of concurrent sequences that the engine says it can run, or zero. vLLM does not report it.
	reported demand.Size
}

// watchCache polls an engine's cache state in the background, if a poll is due. It is called when the engine has
// accepted a prompt.
func (p *Picker) watchCache(at *port) {
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	if w := &at.watch; !w.isPolling && !time.Now().Before(w.next) {
		w.isPolling = true
		go p.shared.pollCache(at)
	}
}

func (ss *SharedState) pollCache(at *port) {
	w := &at.watch
	signal, reading, response := w.asker.Ask(context.Background(), at.engine)
	var engine prefix.Engine
	if signal != nil {
		stated := signal.PrefixCache(response)
		engine = prefix.Engine{Tokens: stated.Tokens / len(at.records), KeepsNothing: stated.Disabled}
	}

	ss.mu.Lock()
	defer ss.mu.Unlock()
	w.isPolling, w.next = false, time.Now().Add(cacheInterval)
	if signal == nil {
		if !w.hasResponded {
			w.next = time.Now().Add(unknownInterval)
		}
		return
	}
	hasRestarted := reading.Output < w.output
	w.hasResponded, w.output = true, reading.Output
	if reading.Size.Origin == demand.Reported {
		w.reported = reading.Size
	}
	for _, rank := range at.records {
		ss.updateSlots(rank)
		if hasRestarted {
			rank.history.Clear()
		}
		ss.DescribeCache(rank, engine)
	}
}

// DescribeCache records what an engine reports about one server's prefix cache. The caller holds the mutex.
func (ss *SharedState) DescribeCache(r *Record, stated prefix.Engine) {
	r.history.Describe(stated, &ss.caches)
}

// ForgetCaches clears the cache index of a server whose engine has exited, and of the other ranks in its Pod. The Pod's
// next engine starts with empty caches, which may have a different size.
func (p *Picker) ForgetCaches(ended *Record) {
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	ended.forgetCache()
	for _, other := range p.shared.latest {
		if other.Record != ended && other.Health.SharesPod(ended.Health) {
			other.forgetCache()
		}
	}
}

func (r *Record) forgetCache() {
	r.history.Clear()
	r.port.watch.next, r.port.watch.output = time.Time{}, 0
}

// Caches returns the assumed size of each server's prefix cache in tokens, and how accurately the cache index has
// predicted the responses' cache hits. With prefill and decode, it describes the prefill servers.
func (p *Picker) Caches() (tokens []int, _ prefix.Accuracy) {
	p = cmp.Or(p.config.Prefill, p)
	p.shared.mu.Lock()
	defer p.shared.mu.Unlock()
	for _, s := range p.config.Servers {
		tokens = append(tokens, p.shared.caches.CacheTokens(&s.history.Cache))
	}
	return tokens, p.shared.caches.Accuracy
}
