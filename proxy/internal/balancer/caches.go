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
	// cacheInterval is the least time between two questions to an engine about its cache. The answers reveal a restart.
	cacheInterval = time.Minute
	// unknownInterval takes the place of cacheInterval for a server that has never answered such a question.
	unknownInterval = 10 * time.Minute
)

// cacheWatch asks the engine at a port about its cache. Prompts set it off, so a model at rest gets no questions.
type cacheWatch struct {
	// asker belongs to the goroutine that asks. The mutex guards the rest.
	asker                 concurrency.Asker
	next                  time.Time
	isAsking, hasAnswered bool
	// output is the engine's count of tokens at its last answer.
	output float64
	// reported is the size that the engine has reported, or zero. vLLM reports none.
	reported demand.Size
}

// watchCache is for a port that has accepted a prompt.
func (p *Picker) watchCache(at *port) {
	p.memory.mu.Lock()
	defer p.memory.mu.Unlock()
	if w := &at.watch; !w.isAsking && !time.Now().Before(w.next) {
		w.isAsking = true
		go p.memory.askForCache(at)
	}
}

func (m *SharedState) askForCache(at *port) {
	w := &at.watch
	signal, reading, answer := w.asker.Ask(context.Background(), at.engine)
	var engine prefix.Engine
	if signal != nil {
		stated := signal.PrefixCache(answer)
		engine = prefix.Engine{Tokens: stated.Tokens / len(at.records), KeepsNothing: stated.Disabled}
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	w.isAsking, w.next = false, time.Now().Add(cacheInterval)
	if signal == nil {
		if !w.hasAnswered {
			w.next = time.Now().Add(unknownInterval)
		}
		return
	}
	hasRestarted := reading.Output < w.output
	w.hasAnswered, w.output = true, reading.Output
	if reading.Size.Origin == demand.Reported {
		w.reported = reading.Size
	}
	for _, rank := range at.records {
		m.resize(rank)
		if hasRestarted {
			rank.history.Clear()
		}
		m.DescribeCache(rank, engine)
	}
}

// DescribeCache notes what an engine states of the cache of one server. The caller holds the mutex.
func (m *SharedState) DescribeCache(r *Record, stated prefix.Engine) {
	r.history.Describe(stated, &m.caches)
}

// ForgetCaches is for a server whose engine has ended. The next engine in its Pod begins with empty caches, maybe of another size.
func (p *Picker) ForgetCaches(ended *Record) {
	p.memory.mu.Lock()
	defer p.memory.mu.Unlock()
	ended.forgetCache()
	for _, other := range p.memory.latest {
		if other.Record != ended && other.Health.SharesPod(ended.Health) {
			other.forgetCache()
		}
	}
}

func (r *Record) forgetCache() {
	r.history.Clear()
	r.port.watch.next, r.port.watch.output = time.Time{}, 0
}

// Caches returns the size that is assumed for the cache of each server, and how well the pictures of the caches have predicted
// the answers. With pairs, these are the caches of prefill.
func (p *Picker) Caches() (tokens []int, _ prefix.Accuracy) {
	p = cmp.Or(p.config.Prefill, p)
	p.memory.mu.Lock()
	defer p.memory.mu.Unlock()
	for _, s := range p.config.Servers {
		tokens = append(tokens, p.memory.caches.CacheTokens(&s.history.Cache))
	}
	return tokens, p.memory.caches.Accuracy
}
