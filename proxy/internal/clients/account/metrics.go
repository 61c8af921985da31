package account

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
)

// Action is what a policy did with a request that it did not simply admit.
type Action string

// These are the values of the "action" metric label.
const (
	Unauthorized Action = "unauthorized"
	Rejected     Action = "rejected"
	Queued       Action = "queued"
	Warned       Action = "warned"
)

// Metrics holds the TokenPolicy metrics, which are labeled by policy and client.
type Metrics struct {
	Actions, Tokens *prometheus.CounterVec
	chargeback      *chargeback
}

func newMetrics(registry prometheus.Registerer) *Metrics {
	factory := promauto.With(registry)
	return &Metrics{
		chargeback: newChargeback(factory),
		Actions: factory.NewCounterVec(prometheus.CounterOpts{
			Name: "gangway_proxy_token_policy_actions_total",
			Help: "Number of requests that a TokenPolicy acted on, by action: `unauthorized`, `rejected`, `queued`, or `warned`.",
		}, []string{"policy", "client", "action"}),
		Tokens: factory.NewCounterVec(prometheus.CounterOpts{
			Name: "gangway_proxy_token_policy_tokens_total",
			Help: "Number of tokens counted per TokenPolicy and client, by type: `input`, `output`, or `cached` (a subset of `input`).",
		}, []string{"policy", "client", "type"}),
	}
}

// Count records in the metrics that the policy has taken an action on one of the client's requests.
func (a Account) Count(action Action) {
	a.metrics.Actions.WithLabelValues(a.Name, a.Label(), string(action)).Inc()
}

// CountTokens adds a request's tokens to the metrics: once under each policy, and once under the model of the backend
// cluster that served it.
func (all Accounts) CountTokens(cluster string, t usage.Tokens) {
	if len(all) == 0 {
		return
	}
	for _, a := range all {
		a.countTokens(t)
	}
	payer := all.Payer()
	payer.metrics.chargeback.add(client{payer.Name, payer.Label()}, cluster, t)
}

func (a Account) countTokens(t usage.Tokens) {
	label := a.Label()
	a.metrics.Tokens.WithLabelValues(a.Name, label, "input").Add(float64(t.Input))
	a.metrics.Tokens.WithLabelValues(a.Name, label, "output").Add(float64(t.Output))
	a.metrics.Tokens.WithLabelValues(a.Name, label, "cached").Add(float64(t.Cached))
}

// removeStaleSeries removes the series of policies and clients that no longer exist. A client's series stay while any
// policy defines the client, because a policy also counts the clients that higher-level policies define.
func (m *Metrics) removeStaleSeries(last, current byFilter) {
	policies, clients := map[string]bool{}, map[string]bool{}
	for _, p := range current {
		policies[p.Name] = true
		for client := range p.names() {
			clients[client] = true
		}
	}
	for _, p := range last {
		if !policies[p.Name] {
			m.remove(prometheus.Labels{"policy": p.Name})
		}
		for client := range p.names() {
			if !clients[client] {
				m.remove(prometheus.Labels{"client": client})
			}
		}
	}
}

func (m *Metrics) remove(labels prometheus.Labels) {
	m.Actions.DeletePartialMatch(labels)
	m.Tokens.DeletePartialMatch(labels)
}
