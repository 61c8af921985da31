package account

import (
	"sync"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// chargeback is the metric that counts tokens by client and model. It has series only for the clients and backends in
// the active configuration, so that neither requests nor configuration changes over time can make the label set grow.
type chargeback struct {
	tokens *prometheus.CounterVec

	mu      sync.Mutex
	clients map[client]bool
	models  map[string]bool
	series  map[clientAndModel]tokenSeries
}

// client identifies a client by its name and the policy that defines its key, because two teams can use the same name.
type client struct{ policy, name string }

type clientAndModel struct {
	client
	model string
}

type tokenSeries struct{ input, output, cached prometheus.Counter }

func newChargeback(factory promauto.Factory) *chargeback {
	return &chargeback{series: map[clientAndModel]tokenSeries{}, tokens: factory.NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_proxy_client_tokens_total",
		Help: "Number of tokens used per client and model, by type: `input`, `output`, or `cached` (a subset of `input`). " +
			"Each request counts once, under the TokenPolicy that defines the request's API key.",
	}, []string{"policy", "client", "model", "type"})}
}

func (c *chargeback) add(who client, cluster string, t usage.Tokens) {
	key := clientAndModel{who, xdsname.Model(cluster)}
	c.mu.Lock()
	defer c.mu.Unlock()
	series, found := c.series[key]
	if !found {
		if !c.exists(key) {
			return // The client or the model was removed while the request was open.
		}
		ofType := func(name string) prometheus.Counter {
			return c.tokens.WithLabelValues(key.policy, key.name, key.model, name)
		}
		series = tokenSeries{ofType("input"), ofType("output"), ofType("cached")}
		c.series[key] = series
	}
	series.input.Add(float64(t.Input))
	series.output.Add(float64(t.Output))
	series.cached.Add(float64(t.Cached))
}

func (c *chargeback) setClients(policies byFilter) {
	clients := map[client]bool{}
	for _, p := range policies {
		clients[client{policy: p.Name}] = true
		for name := range p.names() {
			clients[client{p.Name, name}] = true
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.clients = clients
	c.removeStaleSeries()
}

func (c *chargeback) setModels(clusters map[string]*routing.Cluster) {
	models := make(map[string]bool, len(clusters))
	for name := range clusters {
		models[xdsname.Model(name)] = true
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.models = models
	c.removeStaleSeries()
}

func (c *chargeback) exists(key clientAndModel) bool {
	return c.clients[key.client] && c.models[key.model]
}

func (c *chargeback) removeStaleSeries() {
	for key := range c.series {
		if c.exists(key) {
			continue
		}
		delete(c.series, key)
		for _, name := range [...]string{"input", "output", "cached"} {
			c.tokens.DeleteLabelValues(key.policy, key.name, key.model, name)
		}
	}
}

// LabelOf returns the value of the "client" metric label for an identity, and whether the active configuration contains
// that client. An empty label always exists.
func (all *Policies) LabelOf(who Identity) (label string, exists bool) {
	c := all.Metrics.chargeback
	c.mu.Lock()
	defer c.mu.Unlock()
	label = who.Label()
	return label, label == "" || c.clients[client{who.FoundBy, label}]
}
