// Package backendlb translates a BackendLBPolicy into load balancing settings for its target backends. If a policy is
// not accepted, its targets keep the default settings.
package backendlb

import (
	"strings"

	"k8s.io/apimachinery/pkg/types"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/gateway/translate/internal/sessions"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// Kind describes BackendLBPolicy to the translator.
var Kind = policy.Kind{
	Name:         gangwayv1alpha1.BackendLBPolicyKind,
	Targets:      []string{objectindex.Service, objectindex.ServiceImport, objectindex.ModelServing, objectindex.VLLMService},
	WorksOnEnvoy: true,
	Translate:    policy.Typed(translate),
}

// change applies a policy's load balancing settings to a backend. If session is set, each backend gets its own session
// settings, which are derived from it.
type change struct {
	settings balancing.Settings
	session  *gangwayv1alpha1.SessionPersistence
	owner    types.UID
}

func (c change) Apply(b policy.Backend) policy.Backend {
	own := c.settings
	if b.Protocol == ir.TCP || b.Protocol == ir.UDP {
		own.HealthCheck, own.Session, own.Queue = balancing.HealthCheck{}, balancing.Session{}, balancing.Queue{}
		own.KeepAlive, own.ShortPromptsFirst, own.NoQuarantine = 0, false, false
	} else if c.session != nil {
		own.Session, _ = sessions.OfPolicy(c.session, c.owner, b.Name) // translate has already validated the session settings.
	}
	b.Balancing = &own
	return b
}

func translate(c *objectindex.Cluster, p *gangwayv1alpha1.BackendLBPolicy, gateway types.NamespacedName) (result policy.Result) {
	settings := settingsOf(&p.Spec)
	if p.Spec.SessionPersistence != nil {
		session, err := sessions.OfPolicy(p.Spec.SessionPersistence, p.UID, "")
		if err != nil {
			result.Invalid = report.New(gatewayv1.PolicyReasonInvalid, "spec.sessionPersistence."+err.Error())
			return result
		}
		settings.Session = session
	}
	if c.RunsEnvoy(gateway) {
		if field := unsupportedByEnvoy(&settings); field != "" {
			result.Invalid = report.New(policy.ReasonUnsupportedProxy,
				"The Gateway runs Envoy, which does not support "+field+"; remove it, or set the parameter proxy to gangway")
			return result
		}
		result.Note = describeOnEnvoy(&p.Spec)
	}
	if h := p.Spec.HealthCheck; h != nil && h.APIKeySecret != "" {
		result.Filters, result.Unresolved = healthCheckKey(c, p.Namespace, h.APIKeySecret)
	}
	if settings.HealthCheck.ReplaceAfter > 0 {
		result.Note = describeUnreplaced(c, p)
	}
	result.OnBackend = change{settings, p.Spec.SessionPersistence, p.UID}
	return result
}

// describeOnEnvoy returns a note about the fields that Envoy supports only partially or ignores, or "". The policy's
// other fields still apply.
func describeOnEnvoy(spec *gangwayv1alpha1.BackendLBPolicySpec) string {
	var notes []string
	if spec.SessionPersistence != nil {
		notes = append(notes, sessions.OnEnvoy)
	}
	if spec.KeepAlive != nil {
		notes = append(notes, conditions.NoKeepAliveOnEnvoyNote)
	}
	return strings.Join(notes, ". ")
}

// unsupportedByEnvoy returns the name of a field in use that Envoy cannot be configured for, or "".
func unsupportedByEnvoy(s *balancing.Settings) string {
	switch {
	case s.ShortPromptsFirst:
		return "spec.loadBalancing.shortPromptsFirst"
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
