package account

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
)

// Action is what a policy has done with a request that it did not simply admit.
type Action string

// The values of the label action.
const (
	Unauthorized Action = "unauthorized"
	Rejected     Action = "rejected"
	Queued       Action = "queued"
	Warned       Action = "warned"
)

// Metrics are those by policy and client.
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

// Count counts an action of the policy against the client.
func (a Account) Count(action Action) {
	a.metrics.Actions.WithLabelValues(a.Name, a.Label(), string(action)).Inc()
}

// CountTokens counts what a request has used of the cluster that has answered it: under each policy, and once for its model.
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

// forget removes the series of the policies and clients that are gone. A client stays while any policy has its key, because
// policies also count the clients of those above them.
func (m *Metrics) forget(last, current byFilter) {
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
