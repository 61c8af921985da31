package traffichistory

import (
	"cmp"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// ByModel returns each model's traffic summed over all Gateways, keyed by the model's name.
func ByModel(gateways []adminapi.Traffic) map[string]*adminapi.Model {
	models := map[string]*adminapi.Model{}
	for _, g := range gateways {
		for _, m := range g.Models {
			if other := models[m.Name]; other != nil {
				m = Sum(m, *other)
			}
			models[m.Name] = &m
		}
	}
	return models
}

// Sum adds up the requests and tokens of a and b, and combines their time to first token. All other fields are taken
// from a.
func Sum(a, b adminapi.Model) adminapi.Model {
	a.TimeToFirstToken = join(a.TimeToFirstToken, b.TimeToFirstToken, a.RequestsPerSecond, b.RequestsPerSecond)
	a.Open += b.Open
	a.Waiting += b.Waiting
	a.RequestsPerSecond += b.RequestsPerSecond
	a.ErrorsPerSecond += b.ErrorsPerSecond
	a.LimitedPerSecond += b.LimitedPerSecond
	a.RefusedPerSecond += b.RefusedPerSecond
	a.InputTokensPerSecond += b.InputTokensPerSecond
	a.CachedTokensPerSecond += b.CachedTokensPerSecond
	a.OutputTokensPerSecond += b.OutputTokensPerSecond
	return a
}

// join combines two latency summaries, using the weighted average of their means. Percentiles cannot be combined
// exactly, so it takes the higher P95, which is an upper bound.
func join(a, b *adminapi.Latency, weightA, weightB float64) *adminapi.Latency {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	if weightA+weightB == 0 {
		weightA, weightB = 1, 1
	}
	return &adminapi.Latency{Mean: (a.Mean*weightA + b.Mean*weightB) / (weightA + weightB), P95: max(a.P95, b.P95)}
}
