// Package authwarnings warns if API keys guard too much or too little of a Gateway: the challenges with which cert-manager gets its
// certificates, or not all of its models. Several objects decide that together, so whichever is applied last gets the warning.
// It also warns of a budget on a Gateway without a store, of the prices and clients of a TokenPolicy that do not fit its
// PolicyContext, of models that share Aliases but not their guards, and of routes that allow credentials for all origins.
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
		warnChallenge, warnOpenModel, warnNoStore, warnPriceOfNoModel, warnUnknownClient, warnNobodyAllowed, warnNoCommonCredential, warnNotPrivate,
		warnAliasGuards, warnUnlimitedClient, warnRouteCredentials,
	}
}

func warn(rule validating.Rule, field, detail string, args ...any) validating.Warning {
	return validating.Warning{Rule: rule.ID, Field: field, Message: rule.Requirement + "; " + fmt.Sprintf(detail, args...)}
}

// State is a Gateway of Gangway with what is attached to it, as it will be when the applied object is stored.
type State struct {
	Gateway *gatewayv1.Gateway
	// Class is that of the Gateway, or nil if it is not known.
	Class *gatewayv1.GatewayClass
	// Policies are those of the namespaces of the Gateway and the Routes.
	Policies []gangwayv1alpha1.TokenPolicy
	// Issuers are the ClusterIssuers, and the Issuers of the Gateway's namespace.
	Issuers []Issuer
	// Routes lead to models.
	Routes []Route
}

// Warnings returns those for the object that is applied. The Routes of the State are those that it has a part in.
func Warnings(applied metav1.Object, s State) []validating.Warning {
	switch o := applied.(type) {
	case *Issuer:
		return s.challengeWarnings("spec.acme.solvers")
	case *gatewayv1.Gateway:
		return append(s.challengeWarnings("spec.listeners"), s.openModelWarnings("spec.listeners", applied.GetNamespace())...)
	case *gangwayv1alpha1.TokenPolicy:
		return slices.Concat(s.challengeWarnings("spec.targetRefs"), s.openModelWarnings("spec.targetRefs", o.Namespace), s.storeWarnings(o))
	case *gatewayv1.HTTPRoute:
		return s.openModelWarnings("spec.parentRefs", applied.GetNamespace())
	default:
		return s.openModelWarnings("spec.gatewayRef.sectionName", applied.GetNamespace())
	}
}

// guardOf returns the name of a policy that asks for keys or tokens on the way to a listener or a rule, or "". A policy that loses
// a conflict counts too, because it closes its target.
func (s State) guardOf(stop policies.Level) string {
	levels := policies.Levels(s.parent().gateway, stop)
	for i := range s.Policies {
		if p := &s.Policies[i]; policies.Authenticates(&p.Spec) && policies.Names(p, levels...) {
			return p.Name
		}
	}
	return ""
}

func (s State) guardOfListener(l gatewayv1.Listener) string { return s.guardOf(s.parent().levelOf(l)) }

func (s State) parent() parent { return gatewayAsParent(s.Gateway) }

func isHTTP(l gatewayv1.Listener) bool {
	return l.Protocol == gatewayv1.HTTPProtocolType || l.Protocol == gatewayv1.HTTPSProtocolType
}

// listeners returns those for HTTP and HTTPS that need a key, and those that do not.
func (s State) listeners() (guarded, open []gatewayv1.Listener) {
	for _, l := range s.Gateway.Spec.Listeners {
		switch {
		case !isHTTP(l):
		case s.guardOfListener(l) != "":
			guarded = append(guarded, l)
		default:
			open = append(open, l)
		}
	}
	return guarded, open
}
