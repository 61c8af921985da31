package translate

import (
	"cmp"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

var balancingTargets = []string{kindService, "ServiceImport", workloadv1alpha1.ModelServingKind, aiinfrav1alpha1.VLLMServiceKind}

// balancingPolicy translates a BackendLBPolicy. If it is not accepted, its targets keep the defaults.
func (b *builder) balancingPolicy(p *gangwayv1alpha1.BackendLBPolicy, gateway types.NamespacedName) policyResult {
	var result policyResult
	settings := balancingSettings(&p.Spec)
	if p.Spec.SessionPersistence != nil {
		var err error
		if settings.Session, err = session(p.Spec.SessionPersistence, p, ""); err != nil {
			return policyResult{invalid: policyProblem{gatewayv1.PolicyReasonInvalid, "spec.sessionPersistence." + err.Error()}}
		}
	}
	if b.runsEnvoy(gateway) {
		if field := beyondEnvoy(&settings); field != "" {
			return policyResult{invalid: policyProblem{
				reasonUnsupportedProxy, "The Gateway runs Envoy, which does not support " + field + "; remove it, or set the parameter proxy to gangway",
			}}
		}
		if p.Spec.SessionPersistence != nil {
			result.note = envoySessions
		}
	}
	if h := p.Spec.HealthCheck; h != nil && h.APIKeySecret != "" {
		result.filters, result.unresolved = b.checkKey(p.Namespace, h.APIKeySecret)
	}
	if settings.HealthCheck.ReplaceAfter > 0 {
		result.note = b.describeUnreplaced(p)
	}
	// Backends are compared by pointer.
	byBackend := map[string]*balancing.Settings{}
	result.backend = func(target *ir.Backend, _ *ir.Endpoints) {
		if byBackend[target.Name] == nil {
			own := settings
			if target.Protocol == ir.TCP || target.Protocol == ir.UDP {
				own.HealthCheck, own.Session, own.Queue = balancing.HealthCheck{}, balancing.Session{}, balancing.Queue{}
			} else if s := p.Spec.SessionPersistence; s != nil {
				own.Session, _ = session(s, p, target.Name) // It is valid.
			}
			byBackend[target.Name] = &own
		}
		target.Balancing = byBackend[target.Name]
	}
	return result
}

func balancingSettings(spec *gangwayv1alpha1.BackendLBPolicySpec) balancing.Settings {
	var s balancing.Settings
	if lb := spec.LoadBalancing; lb != nil {
		s.Type = lb.Type
		if h := lb.ConsistentHash; h != nil {
			if s.HashKey, s.HashHeader = h.KeyType, strings.ToLower(h.HeaderName); s.HashHeader == "host" {
				// Data planes do not have it among the headers.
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

// durationOr returns the default for an empty value. The CRD admits no other that is not a positive duration.
func durationOr(value gangwayv1alpha1.PositiveDuration, byDefault time.Duration) time.Duration {
	if d, err := time.ParseDuration(string(value)); err == nil && d > 0 {
		return d
	}
	return byDefault
}

// beyondEnvoy returns a field that Envoy has no configuration for, or "".
func beyondEnvoy(s *balancing.Settings) string {
	switch {
	case s.Type == balancing.PrefixAware:
		return "spec.loadBalancing.type PrefixAware"
	case s.Type == balancing.Random && s.SlowStart > 0:
		return "spec.loadBalancing.slowStart with the type Random"
	case s.Session.Lifetime > 0 && !s.Session.Permanent:
		return "spec.sessionPersistence.absoluteTimeout without a Permanent cookie"
	case s.Timeouts != balancing.Timeouts{}:
		return "spec.timeouts"
	case s.Queue != balancing.Queue{}:
		return "spec.queue"
	case s.HealthCheck.Generate:
		return "spec.healthCheck.generate"
	default:
		return ""
	}
}
