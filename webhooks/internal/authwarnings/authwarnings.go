// Package authwarnings computes admission warnings about a Gateway's authentication and access policies. These problems
// depend on several objects, so whichever object is applied last gets the warning. The package warns about:
//   - API keys that block the ACME challenges with which cert-manager obtains certificates.
//   - Models that are reachable without a key, although other listeners of their Gateway require one.
//   - A spending budget on a Gateway without Valkey.
//   - Prices, clients and limits in a TokenPolicy that do not fit the surrounding policies and models (see
//     PolicyContext).
//   - Models that share an alias but have different access policies (see Aliases).
//   - HTTPRoutes whose CORS filter allows credentials for all origins.
package authwarnings

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

var (
	warnChallenge = validating.Rule{
		ID: "challenge-needs-key", Effect: validating.Warns, Field: "spec.targetRefs (TokenPolicy), spec.listeners (Gateway), spec.acme.solvers (Issuer)",
		Requirement: "Let's Encrypt challenges do not send an API key, so cert-manager cannot issue or renew certificates",
		Example:     "apiKeys for an entire Gateway that also serves http01 challenges",
		Fix:         "restrict the policy to the HTTPS listener with sectionName and move the models there, or add a dns01 solver to the issuer",
	}
	warnOpenModel = validating.Rule{
		ID: "model-without-key", Effect: validating.Warns, Field: "spec.gatewayRef.sectionName, spec.parentRefs (HTTPRoute), spec.targetRefs (TokenPolicy), spec.listeners (Gateway)",
		Requirement: "one listener's API keys do not protect models on another listener",
		Example:     "sectionName: http with apiKeys on the https listener",
		Fix:         "set sectionName to the protected listener, or give the model's HTTPRoute a TokenPolicy with apiKeys",
	}
)

// Rules returns the rules of this package, for the documentation.
func Rules() []validating.Rule {
	return []validating.Rule{
		warnChallenge, warnOpenModel, warnNoValkey, warnPriceOfNoModel, warnUnknownClient, warnNoClientAllowed, warnNoCommonCredential, warnNotPrivate,
		warnAliasPolicies, warnUnlimitedClient, warnRouteCredentials,
	}
}

func warn(rule validating.Rule, field, detail string, args ...any) validating.Warning {
	return validating.Warning{Rule: rule.ID, Field: field, Message: rule.Requirement + "; " + fmt.Sprintf(detail, args...)}
}

// State describes one of Gangway's Gateways and the objects attached to it, as they will be once the object under
// admission is stored.
type State struct {
	Gateway *gatewayv1.Gateway
	// Class is the Gateway's GatewayClass, or nil if it could not be read.
	Class *gatewayv1.GatewayClass
	// Policies are the TokenPolicies in the Gateway's namespace, and in the namespaces of the Routes that attach to a
	// listener without authentication.
	Policies []gangwayv1alpha1.TokenPolicy
	// Issuers are cert-manager's ClusterIssuers, and its Issuers in the Gateway's namespace.
	Issuers []Issuer
	// Routes are the routes that lead to models.
	Routes []Route
}

// Warnings returns the warnings about one Gateway for the object being applied. s.Routes must contain only the routes
// that this object affects.
func Warnings(applied metav1.Object, s State) []validating.Warning {
	switch o := applied.(type) {
	case *Issuer:
		return s.challengeWarnings("spec.acme.solvers")
	case *gatewayv1.Gateway:
		return append(s.challengeWarnings("spec.listeners"), s.openModelWarnings("spec.listeners", applied.GetNamespace())...)
	case *gangwayv1alpha1.TokenPolicy:
		return slices.Concat(s.challengeWarnings("spec.targetRefs"), s.openModelWarnings("spec.targetRefs", o.Namespace), s.valkeyWarnings(o))
	case *gatewayv1.HTTPRoute:
		return s.openModelWarnings("spec.parentRefs", applied.GetNamespace())
	default:
		return s.openModelWarnings("spec.gatewayRef.sectionName", applied.GetNamespace())
	}
}

// authPolicyFor returns the name of a TokenPolicy that requires an API key or token on the given listener or route
// rule, or on a level above it. It returns "" if there is none. A policy that loses a conflict also counts, because its
// target then fails closed.
func (s State) authPolicyFor(level policies.Level) string {
	levels := policies.Levels(s.parent().gateway, level)
	for i := range s.Policies {
		if p := &s.Policies[i]; policies.Authenticates(&p.Spec) && policies.Names(p, levels...) {
			return p.Name
		}
	}
	return ""
}

func (s State) authPolicyForListener(l gatewayv1.Listener) string {
	return s.authPolicyFor(s.parent().levelOf(l))
}

func (s State) parent() parent { return gatewayAsParent(s.Gateway) }

func isHTTP(l gatewayv1.Listener) bool {
	return l.Protocol == gatewayv1.HTTPProtocolType || l.Protocol == gatewayv1.HTTPSProtocolType
}

// listeners splits the Gateway's HTTP and HTTPS listeners into those that require authentication and those that do not.
func (s State) listeners() (protected, open []gatewayv1.Listener) {
	for _, l := range s.Gateway.Spec.Listeners {
		switch {
		case !isHTTP(l):
		case s.authPolicyForListener(l) != "":
			protected = append(protected, l)
		default:
			open = append(open, l)
		}
	}
	return protected, open
}
