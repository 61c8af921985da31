package backendlb

import (
	"cmp"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

func settingsOf(spec *gangwayv1alpha1.BackendLBPolicySpec) balancing.Settings {
	var s balancing.Settings
	if lb := spec.LoadBalancing; lb != nil {
		s.Type, s.ShortPromptsFirst = lb.Type, lb.ShortPromptsFirst
		if s.ShortPromptsFirst {
			s.Type = balancing.PrefixAware // The CRD allows only this type with shortPromptsFirst. Set it explicitly, because a plain Service would default to a different type.
		}
		if h := lb.ConsistentHash; h != nil {
			s.HashKey, s.HashHeader = h.KeyType, strings.ToLower(h.HeaderName)
			if s.HashHeader == "host" {
				// Proxies do not treat Host as an ordinary header.
				s.HashKey, s.HashHeader = balancing.KeyHostname, ""
			}
		}
		if lb.SlowStart != nil {
			s.SlowStart = durationOr(lb.SlowStart.Window, 0)
		}
	}
	if c := spec.CircuitBreaker; c != nil {
		s.MaxInflight = int(c.MaxInflightRequests)
	}
	if h := spec.HealthCheck; h != nil {
		s.HealthCheck = balancing.HealthCheck{
			Path: h.Path, Interval: durationOr(h.Interval, 10*time.Second), Timeout: durationOr(h.Timeout, 5*time.Second),
			HealthyThreshold: cmp.Or(int(h.HealthyThreshold), 1), UnhealthyThreshold: cmp.Or(int(h.UnhealthyThreshold), 3),
			Generate: h.Generate, Model: h.Model, ReplaceAfter: durationOr(h.ReplaceAfter, 0),
		}
	}
	if o, d := spec.OutlierDetection, balancing.DefaultOutliers; o != nil {
		s.Outliers = balancing.Outliers{
			Failures: cmp.Or(int(o.Consecutive5xx), d.Failures), Interval: durationOr(o.Interval, d.Interval),
			BaseEjection: durationOr(o.BaseEjectionTime, d.BaseEjection), MaxPercent: int(ptr.Deref(o.MaxEjectionPercent, int32(d.MaxPercent))),
		}
	}
	if c := spec.Connection; c != nil {
		s.ConnectTimeout, s.IdleTimeout = durationOr(c.ConnectTimeout, 0), durationOr(c.IdleTimeout, 0)
	}
	if t := spec.Timeouts; t != nil {
		s.Timeouts = balancing.Timeouts{FirstToken: durationOr(t.FirstToken, 0), BetweenTokens: durationOr(t.BetweenTokens, 0)}
	}
	if k := spec.KeepAlive; k != nil {
		s.KeepAlive = durationOr(k.Interval, 30*time.Second)
	}
	if q := spec.Quarantine; q != nil {
		s.NoQuarantine = !ptr.Deref(q.Enabled, true)
	}
	if q := spec.Queue; q != nil {
		s.Queue = balancing.Queue{
			RequestsPerServer: cmp.Or(int(q.RequestsPerServer), demand.Guess.Slots), FollowsEngines: q.RequestsPerServer == 0,
			MaxWaiting: cmp.Or(int(q.MaxWaiting), 2000), Timeout: durationOr(q.Timeout, 5*time.Minute),
		}
		if q.ReservedPercent > 0 {
			s.Queue.ReservedPercent, s.Queue.ReservedFor = int(q.ReservedPercent), int(ptr.Deref(q.ReservedForPriority, 1))
		}
	}
	return s
}

// durationOr parses a duration, and returns byDefault if the value is empty. The CRD ensures that any other value is a
// positive duration.
func durationOr(value gangwayv1alpha1.PositiveDuration, byDefault time.Duration) time.Duration {
	if d, err := time.ParseDuration(string(value)); err == nil && d > 0 {
		return d
	}
	return byDefault
}
