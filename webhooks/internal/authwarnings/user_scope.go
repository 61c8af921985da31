package authwarnings

import (
	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/gateway/tokenpolicycheck"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

var warnUnlimitedClient = validating.Rule{
	ID: "user-scope-only", Effect: validating.Warns, Field: "spec.scope, spec.clients[] (TokenPolicy)",
	Requirement: "with scope: user, each user gets the full limit",
	Example:     "scope: user in the only policy that has tokensPerMinute",
	Fix:         tokenpolicycheck.LimitBoth,
}

// userScopeWarnings warns if a policy with scope: user leaves a client's total usage unlimited. It considers the
// policies above this policy and on each listener. Policies on routes do not count for a policy above them, because the
// next model to be added would be unlimited.
func (pc PolicyContext) userScopeWarnings() []validating.Warning {
	if pc.Policy.Spec.Scope != tokenpolicy.ScopeUser {
		return nil
	}
	var chains [][]*gangwayv1alpha1.TokenPolicy
	paths, _ := pc.paths() // An unknown path does not cause a warning.
	for _, path := range paths {
		for _, levels := range pc.toListeners(path) {
			chains = append(chains, policies.TokenPoliciesOn(pc.Policies, levels...))
		}
	}
	return warnOf(warnUnlimitedClient, tokenpolicycheck.UnlimitedClients(pc.Policy, chains))
}

// toListeners expands a path that ends at a whole Gateway or ListenerSet into one path per HTTP or HTTPS listener. It
// returns any other path unchanged.
func (pc PolicyContext) toListeners(path []policies.Level) (extended [][]policies.Level) {
	for _, p := range pc.parents() {
		for _, l := range p.listeners {
			if p.Level == path[len(path)-1] && isHTTP(l) {
				extended = append(extended, policies.Levels(p.gateway, p.levelOf(l)))
			}
		}
	}
	if len(extended) == 0 {
		return [][]policies.Level{path}
	}
	return extended
}
