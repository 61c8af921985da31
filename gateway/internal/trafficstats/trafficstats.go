// Package trafficstats computes the current traffic of models, such as request rates and latencies, by scraping the
// proxy Pods' metrics. The admin API serves the results.
package trafficstats

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// Sum adds up the traffic rates of several proxy Pods. It is safe for concurrent use.
type Sum struct {
	mu     sync.Mutex
	rates  map[series]histogram
	checks []adminapi.Check
}

// Measure scrapes the proxy Pod at address (host:port) now and at the end of the window. It adds the Pod's rates during
// that time, and its final gauges and health checks, to the sum.
func (s *Sum) Measure(ctx context.Context, address string, window time.Duration) error {
	first, err := scrape(ctx, address)
	if err != nil {
		return err
	}
	select {
	case <-time.After(window):
	case <-ctx.Done():
		return ctx.Err()
	}
	last, err := scrape(ctx, address)
	if err == nil {
		s.add(first, last)
	}
	return err
}

func (s *Sum) add(first, last sample) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.rates == nil {
		s.rates = map[series]histogram{}
	}
	s.checks = append(s.checks, last.checks...)
	for name, value := range last.series {
		factor := 1.0
		if isGauge := slices.Contains([]string{openRequests, waiting, roleOpen, usedSlots}, name.metric); !isGauge {
			factor /= last.time.Sub(first.time).Seconds()
			// Subtract the first sample only if the counters have not decreased. After a restart, the proxy counts from
			// 0 again.
			if before := first.series[name]; before.count <= value.count && before.sum <= value.sum {
				value = value.plus(before, -1)
			}
		}
		s.rates[name] = s.rates[name].plus(value, factor)
	}
}

// Models returns each model's traffic, sorted by name. If namespace is set, only traffic whose model or route is in
// that namespace counts.
func (s *Sum) Models(namespace string) []adminapi.Model {
	s.mu.Lock()
	defer s.mu.Unlock()
	const all = "*"
	byModel := map[string]map[[2]string]histogram{}
	for name, value := range s.rates {
		if namespace != "" && !strings.HasPrefix(name.model, namespace+"/") && !strings.HasPrefix(name.route, namespace+"/") {
			continue
		}
		if byModel[name.model] == nil {
			byModel[name.model] = map[[2]string]histogram{}
		}
		for _, key := range [][2]string{{name.metric, cmp.Or(name.role, name.kind)}, {name.metric, all}} {
			byModel[name.model][key] = byModel[name.model][key].plus(value, 1)
		}
	}
	models := []adminapi.Model{}
	for _, name := range slices.Sorted(maps.Keys(byModel)) {
		of := func(metric, kind string) histogram { return byModel[name][[2]string{metric, kind}] }
		models = append(models, adminapi.Model{
			Name: name, Open: int(of(openRequests, all).sum), Waiting: int(of(waiting, all).sum),
			RequestsPerSecond:     of(duration, all).count,
			ErrorsPerSecond:       of(duration, "5xx").count + of(duration, "incomplete").count,
			LimitedPerSecond:      of(duration, "429").count,
			RefusedPerSecond:      of(duration, "4xx").count,
			InputTokensPerSecond:  of(tokens, "input").sum,
			CachedTokensPerSecond: of(tokens, "cached").sum,
			OutputTokensPerSecond: of(tokens, "output").sum,
			TimeToFirstToken:      of(firstToken, all).latency(),
			TimePerOutputToken:    of(perToken, all).latency(),
		})
		if used, hasQueue := byModel[name][[2]string{usedSlots, all}]; hasQueue {
			models[len(models)-1].Queue = &adminapi.Queue{UsedSlots: int(used.sum), Wait: of(queueWait, all).latency()}
		}
		// Check for activity, because a proxy Pod keeps these series after a model's prefill and decode roles have been
		// removed.
		if of(roleOpen, all).sum+of(outcomes, all).sum > 0 {
			models[len(models)-1].Roles = &adminapi.Roles{
				PrefillOpen: int(of(roleOpen, balancing.Prefill).sum), DecodeOpen: int(of(roleOpen, balancing.Decode).sum),
				PrefillTime:          of(roleDuration, balancing.Prefill).latency(),
				RequestsPerSecond:    of(outcomes, all).sum,
				TransferredPerSecond: of(outcomes, "transferred").sum,
				NoHandOverPerSecond:  of(outcomes, "no_hand_over").sum,
				NoPrefillPerSecond:   of(outcomes, "no_prefill").sum,
			}
		}
	}
	return models
}

// Checks returns the health checks that fail on at least one proxy Pod, sorted. If namespace is set, only the checks of
// its backends are included.
func (s *Sum) Checks(namespace string) []adminapi.Check {
	s.mu.Lock()
	defer s.mu.Unlock()
	checks := slices.DeleteFunc(slices.Clone(s.checks), func(c adminapi.Check) bool {
		_, name, _ := strings.Cut(c.Backend, "/")
		return namespace != "" && !strings.HasPrefix(name, namespace+"/")
	})
	slices.SortFunc(checks, func(a, b adminapi.Check) int {
		return slices.Compare([]string{a.Backend, a.Server, a.Result, a.Code}, []string{b.Backend, b.Server, b.Result, b.Code})
	})
	return slices.Compact(checks)
}

// histogram is the value of a time series. buckets maps each finite upper bound to a cumulative count. For a gauge or a
// counter, only sum is set.
type histogram struct {
	count, sum float64
	buckets    map[float64]float64
}

func (h histogram) plus(other histogram, factor float64) histogram {
	result := histogram{h.count + factor*other.count, h.sum + factor*other.sum, map[float64]float64{}}
	maps.Copy(result.buckets, h.buckets)
	for bound, count := range other.buckets {
		result.buckets[bound] += factor * count
	}
	return result
}

func (h histogram) latency() *adminapi.Latency {
	if h.count == 0 {
		return nil
	}
	return &adminapi.Latency{Mean: h.sum / h.count, P95: h.quantile(0.95)}
}

// quantile estimates a quantile by interpolating in the same way as Prometheus's histogram_quantile, so that the result
// agrees with dashboards.
func (h histogram) quantile(q float64) float64 {
	rank, lower, below := q*h.count, 0.0, 0.0
	for _, upper := range slices.Sorted(maps.Keys(h.buckets)) {
		if count := h.buckets[upper]; count >= rank {
			return lower + (upper-lower)*(rank-below)/(count-below)
		}
		lower, below = upper, h.buckets[upper]
	}
	return lower
}
