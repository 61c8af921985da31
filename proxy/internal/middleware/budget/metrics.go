package budget

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
)

var (
	spentRatio = prometheus.NewDesc("gangway_proxy_budget_spent_ratio",
		"Fraction of a client's daily or monthly budget that is spent.", []string{"policy", "client"}, nil)
	storeDown = prometheus.NewDesc("gangway_proxy_usage_store_down",
		"Equals 1 while the proxy Pod buffers usage data because writes to Valkey (`rateLimitStore`) fail, and 0 otherwise.", nil, nil)
)

// metrics is the Prometheus collector for spending budgets. It reads the ledger at each scrape, so that a series
// disappears together with its period, client or budget.
type metrics struct {
	policies *account.Policies
	ledger   *ledger.Ledger
}

// Describe implements prometheus.Collector.
func (metrics) Describe(to chan<- *prometheus.Desc) {
	to <- spentRatio
	to <- storeDown
}

// Collect implements prometheus.Collector.
func (m metrics) Collect(to chan<- prometheus.Metric) {
	// If several clients share a label, report the client that has spent the largest fraction of its budget.
	highest := map[[2]string]float64{}
	for b := range m.ledger.Budgets(time.Now(), false) {
		if label, exists := m.policies.LabelOf(account.Identity{FoundBy: b.FoundBy, Client: b.Client}); exists {
			series := [2]string{b.Policy, label}
			highest[series] = max(highest[series], b.Ratio(b.Spent))
		}
	}
	for labels, ratio := range highest {
		to <- prometheus.MustNewConstMetric(spentRatio, prometheus.GaugeValue, ratio, labels[:]...)
	}
	down := 0.0
	if m.ledger.ValkeyState().Failure != "" {
		down = 1
	}
	to <- prometheus.MustNewConstMetric(storeDown, prometheus.GaugeValue, down)
}
