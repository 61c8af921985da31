package crosscheck

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/memo"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/gateway/tokenpolicycheck"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// clients checks each policy's client names and keys against the higher-level policies. If a policy authenticates its
// own clients, its client names do not depend on any route, so package token checks them instead.
type clients struct {
	// chains lists the policy chains that each policy belongs to. Routes that fail closed are omitted, because the
	// policy with the keys may be missing from their chain.
	chains        *memo.Table[objectindex.Ref, []chain]
	authenticator func(objectindex.Ref) *tokenpolicycheck.Authenticator
}

func newClients(c *objectindex.Cluster, flows *memo.Table[objectindex.Ref, *[]requestFlow]) *clients {
	distinct := memo.Count(flows, func(all *[]requestFlow, put func(chain)) {
		for _, p := range *all {
			if !p.isClosed {
				put(p.chain)
			}
		}
	})
	chains := memo.Group(distinct, chain.compare, func(one chain, _ []struct{}, put func(objectindex.Ref, chain)) {
		for _, policy := range one.policies() {
			put(policy, one)
		}
	})
	return &clients{chains, memo.Func(c.Graph, func(name objectindex.Ref) *tokenpolicycheck.Authenticator { return authenticatorOf(c, name) })}
}

func authenticatorOf(c *objectindex.Cluster, name objectindex.Ref) *tokenpolicycheck.Authenticator {
	p := tokenPolicy(c, name)
	if p == nil {
		return nil
	}
	var keys tokenpolicy.Keys
	if p.Spec.APIKeys != nil {
		if secret := c.Secrets.Get(types.NamespacedName{Namespace: p.Namespace, Name: p.Spec.APIKeys.Secret}); secret != nil {
			keys, _ = tokenpolicy.ReadKeys(secret.Data) // That policy's own status reports any problems with its keys.
		}
	}
	return tokenpolicycheck.NewAuthenticator(p, keys)
}

// authenticatorsAbove returns, for each chain, the Authenticators of the policies that precede the named policy.
func (c *clients) authenticatorsAbove(name objectindex.Ref, chains []chain) (result []tokenpolicycheck.AuthenticatorChain) {
	for _, one := range chains {
		var authenticators tokenpolicycheck.AuthenticatorChain
		all := one.policies()
		for _, above := range all[:slices.Index(all, name)] {
			if f := c.authenticator(above); f != nil {
				authenticators = append(authenticators, f)
			}
		}
		result = append(result, authenticators)
	}
	return result
}

// problem returns the client problem to report in a policy's ResolvedRefs condition, if any. A client name is valid if
// it is known on any of the policy's Gateways.
func (c *clients) problem(name objectindex.Ref, p *gangwayv1alpha1.TokenPolicy, gateway types.NamespacedName) report.Problem {
	if own := c.authenticator(name); own != nil {
		here := slices.DeleteFunc(slices.Clone(c.chains.Get(name)), func(one chain) bool { return one.gateway != gateway })
		return problemOf(conditions.ReasonNoCommonCredential, tokenpolicycheck.NoCommonCredential(own, c.authenticatorsAbove(name, here)))
	}
	if len(p.Spec.Clients)+len(p.Spec.AllowedClients) == 0 || len(c.chains.Get(name)) == 0 {
		return report.Problem{}
	}
	authenticators := tokenpolicycheck.NearestAuthenticators(c.authenticatorsAbove(name, c.chains.Get(name)))
	return problemOf(conditions.ReasonUnknownClient, tokenpolicycheck.UnknownClients(p, authenticators...))
}

// note returns a hint for a route's owner who lists a team in spec.clients, and may think that this blocks the
// Gateway's other clients. It is only a hint and not a problem, because the same configuration is how a team gets its
// own limits.
func (c *clients) note(name objectindex.Ref, p *gangwayv1alpha1.TokenPolicy) string {
	isRoute := func(t policies.Target) bool {
		return t.Kind == objectindex.HTTPRoute || t.Kind == objectindex.GRPCRoute
	}
	// If a policy authenticates only with spec.jwt, and no issuer sets allowUnlisted, spec.clients really does list
	// everyone who is admitted.
	admitsUnlisted := len(p.Spec.JWT) == 0 || p.Spec.APIKeys != nil ||
		slices.ContainsFunc(p.Spec.JWT, func(issuer gangwayv1alpha1.TokenPolicyIssuer) bool { return issuer.AllowUnlisted })
	if len(p.Spec.Clients) == 0 || len(p.Spec.AllowedClients) > 0 || !admitsUnlisted || !slices.ContainsFunc(policies.TargetsOf(p), isRoute) {
		return ""
	}
	if len(tokenpolicycheck.NearestAuthenticators(c.authenticatorsAbove(name, c.chains.Get(name)))) == 0 {
		return ""
	}
	return "spec.clients does not block other clients; to make the route private, set allowedClients."
}
