package upstream

import (
	"cmp"
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/prefix"
	"github.com/gangway-serving/gangway/proxy/internal/waiting/sizing"
)

const (
	// cacheInterval is the least time between two questions to an engine about its cache. They find one that has restarted.
	cacheInterval = time.Minute
	// unknownInterval is that for a server which has never answered one.
	unknownInterval = 10 * time.Minute
)

// cacheWatch asks the engine at a port about its cache. Prompts set it off, so a model at rest gets no questions.
type cacheWatch struct {
	// asker belongs to the goroutine that asks. The mutex of the Cluster guards the rest.
	asker                 sizing.Asker
	next                  time.Time
	isAsking, hasAnswered bool
	// output is the engine's count of tokens at its last answer.
	output float64
}

// watchCache is for a server that has accepted a prompt.
func (l *lease) watchCache() {
	c, w := l.cluster, &l.state.port.cacheWatch
	c.mu.Lock()
	defer c.mu.Unlock()
	if !w.isAsking && !time.Now().Before(w.next) {
		w.isAsking = true
		go c.askForCache(l.server)
	}
}

func (c *Cluster) askForCache(s *server) {
	port, w := s.state.port, &s.state.port.cacheWatch
	signal, reading, answer := w.asker.Ask(context.Background(), checkedServer{c, s})
	var engine prefix.Engine
	if signal != nil {
		stated := signal.PrefixCache(answer)
		engine = prefix.Engine{Tokens: stated.Tokens / len(port.servers), KeepsNothing: stated.Disabled}
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	w.isAsking, w.next = false, time.Now().Add(cacheInterval)
	if signal == nil {
		if !w.hasAnswered {
			w.next = time.Now().Add(unknownInterval)
		}
		return
	}
	hasRestarted := reading.Output < w.output
	w.hasAnswered, w.output = true, reading.Output
	for _, rank := range port.servers {
		if hasRestarted {
			rank.history.Clear()
		}
		rank.history.Describe(engine, &c.caches)
	}
}

// forgetCaches is for a server whose engine has ended. The next one in its Pod begins with empty caches, maybe of another size.
func (l *lease) forgetCaches() {
	l.cluster.mu.Lock()
	defer l.cluster.mu.Unlock()
	for _, s := range l.cluster.podOf(l.state) {
		s.history.Clear()
		s.port.cacheWatch.next, s.port.cacheWatch.output = time.Time{}, 0
	}
}

var (
	cacheSizes = prometheus.NewDesc("gangway_proxy_prefix_cache_size_tokens",
		"Size that prefix-aware picking assumes for the caches of all servers of a backend together.", []string{"backend"}, nil)
	cacheAccuracy = prometheus.NewDesc("gangway_proxy_prefix_cache_checked_tokens_total",
		"Tokens of the prompts whose answers show their cached tokens, by result: right if they were cached or not as the data plane "+
			"expected, missed if it expected them in the cache, or unexpected if they were there.", []string{"backend", "result"}, nil)
)

// cacheCollector reads the pictures of caches, so a backend that is gone leaves no series.
type cacheCollector struct{ *Metrics }

func (cacheCollector) Describe(out chan<- *prometheus.Desc) {
	out <- cacheSizes
	out <- cacheAccuracy
}

func (m cacheCollector) Collect(out chan<- prometheus.Metric) {
	for _, c := range *m.clusters.Load() {
		if c.role == balancing.Prefill || !c.IsPrefixAware() {
			continue
		}
		size, accuracy := cmp.Or(c.prefill, c).sumOfCaches()
		out <- prometheus.MustNewConstMetric(cacheSizes, prometheus.GaugeValue, float64(size), c.Name())
		for result, tokens := range map[string]int64{"right": accuracy.Right, "missed": accuracy.Missed, "unexpected": accuracy.Unexpected} {
			out <- prometheus.MustNewConstMetric(cacheAccuracy, prometheus.CounterValue, float64(tokens), c.Name(), result)
		}
	}
}

func (c *Cluster) sumOfCaches() (tokens int, _ prefix.Accuracy) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.servers {
		tokens += c.caches.CacheTokens(&s.state.history.Cache)
	}
	return tokens, c.caches.Accuracy
}
