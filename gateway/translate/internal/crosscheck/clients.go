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

// clients compares the names and keys of policies with the policies above them. A policy with its own clients needs no route to
// check its names, so its kind does that.
type clients struct {
	// chains are those that each policy is a part of. Closed routes are left out, since the policy with the keys may be missing.
	chains *memo.Table[objectindex.Ref, []chain]
	finder func(objectindex.Ref) *tokenpolicycheck.Authenticator
}

func newClients(c *objectindex.Cluster, passages *memo.Table[objectindex.Ref, *[]requestFlow]) *clients {
	distinct := memo.Count(passages, func(all *[]requestFlow, put func(chain)) {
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
	return &clients{chains, memo.Func(c.Graph, func(name objectindex.Ref) *tokenpolicycheck.Authenticator { return finderOf(c, name) })}
}

func finderOf(c *objectindex.Cluster, name objectindex.Ref) *tokenpolicycheck.Authenticator {
	p := tokenPolicy(c, name)
	if p == nil {
		return nil
	}
	var keys tokenpolicy.Keys
	if p.Spec.APIKeys != nil {
		if secret := c.Secrets.Get(types.NamespacedName{Namespace: p.Namespace, Name: p.Spec.APIKeys.Secret}); secret != nil {
			keys, _ = tokenpolicy.ReadKeys(secret.Data) // The status of that policy has the problems.
		}
	}
	return tokenpolicycheck.NewAuthenticator(p, keys)
}

// waysTo returns the Authenticators above a policy in each of some chains.
func (c *clients) waysTo(name objectindex.Ref, chains []chain) (ways []tokenpolicycheck.AuthenticatorChain) {
	for _, one := range chains {
		var way tokenpolicycheck.AuthenticatorChain
		all := one.policies()
		for _, above := range all[:slices.Index(all, name)] {
			if f := c.finder(above); f != nil {
				way = append(way, f)
			}
		}
		ways = append(ways, way)
	}
	return ways
}

// problem returns what the condition ResolvedRefs gets. A name may be a client on any Gateway of its policy.
func (c *clients) problem(name objectindex.Ref, p *gangwayv1alpha1.TokenPolicy, gateway types.NamespacedName) report.Problem {
	if own := c.finder(name); own != nil {
		here := slices.DeleteFunc(slices.Clone(c.chains.Get(name)), func(one chain) bool { return one.gateway != gateway })
		return problemOf(conditions.ReasonNoCommonCredential, tokenpolicycheck.NoCommonCredential(own, c.waysTo(name, here)))
	}
	if len(p.Spec.Clients)+len(p.Spec.AllowedClients) == 0 || len(c.chains.Get(name)) == 0 {
		return report.Problem{}
	}
	finders := tokenpolicycheck.NearestAuthenticators(c.waysTo(name, c.chains.Get(name)))
	return problemOf(conditions.ReasonUnknownClient, tokenpolicycheck.UnknownClients(p, finders...))
}

// note is for the owner of a route who lists a team in clients, and may think that this keeps the Gateway's other clients out.
// That is also how a team gets its own limits, so it is no problem.
func (c *clients) note(name objectindex.Ref, p *gangwayv1alpha1.TokenPolicy) string {
	isRoute := func(t policies.Target) bool {
		return t.Kind == objectindex.HTTPRoute || t.Kind == objectindex.GRPCRoute
	}
	// With jwt alone and without allowUnlisted, clients does list all who can pass.
	admitsUnlisted := len(p.Spec.JWT) == 0 || p.Spec.APIKeys != nil ||
		slices.ContainsFunc(p.Spec.JWT, func(issuer gangwayv1alpha1.TokenPolicyIssuer) bool { return issuer.AllowUnlisted })
	if len(p.Spec.Clients) == 0 || len(p.Spec.AllowedClients) > 0 || !admitsUnlisted || !slices.ContainsFunc(policies.TargetsOf(p), isRoute) {
		return ""
	}
	if len(tokenpolicycheck.NearestAuthenticators(c.waysTo(name, c.chains.Get(name)))) == 0 {
		return ""
	}
	return "spec.clients does not block other clients; to make the route private, set allowedClients."
}
