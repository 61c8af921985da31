package tokenpolicycheck

import (
	"cmp"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// A TokenPolicy has a single scope, and only one policy applies to each target. Limiting both clients and their users
// therefore requires two policies on different targets.

const (
	// Merge is the fix for a conflict between two policies, unless both have limits with different scopes.
	Merge = "merge the two, or delete one"
	// LimitBoth is the fix for a policy that limits only users.
	LimitBoth = "keep keys and per-client limits in a policy with scope: apiKey, and put per-user limits in a second policy " +
		"on a narrower target, such as a listener (sectionName) or an HTTPRoute"
)

// ConflictFix returns advice on resolving a conflict between two policies of any kind, without losing either policy's
// limits.
func ConflictFix(winner, loser metav1.Object) string {
	w, isTokenPolicy := winner.(*gangwayv1alpha1.TokenPolicy)
	l, _ := loser.(*gangwayv1alpha1.TokenPolicy)
	if !isTokenPolicy || l == nil || scopeOf(w) == scopeOf(l) || !hasAnyLimit(w) || !hasAnyLimit(l) {
		return Merge
	}
	moved := l
	if policies.Authenticates(&l.Spec) && !policies.Authenticates(&w.Spec) {
		moved = w // The policy that identifies clients must keep the broader target.
	}
	return fmt.Sprintf("attach %q to a narrower target, such as a listener (sectionName) or an HTTPRoute; "+
		"merging would drop the limits of one scope", moved.Name)
}

// UnlimitedClients returns a mistake if p limits each user, but no policy limits a client's total across its users.
// Each chain lists the policies that some requests pass, in any order.
func UnlimitedClients(p *gangwayv1alpha1.TokenPolicy, chains [][]*gangwayv1alpha1.TokenPolicy) []Mistake {
	if scopeOf(p) != tokenpolicy.ScopeUser {
		return nil
	}
	isUnlimited := func(perUser limit, perClient func(*gangwayv1alpha1.TokenPolicy) limit) bool {
		limitsClient := func(other *gangwayv1alpha1.TokenPolicy) bool {
			isEnforced := other.Spec.OnLimit != tokenpolicy.Warn || p.Spec.OnLimit == tokenpolicy.Warn
			return scopeOf(other) == tokenpolicy.ScopeAPIKey && isEnforced && perClient(other) >= perUser
		}
		lacksLimit := func(chain []*gangwayv1alpha1.TokenPolicy) bool { return !slices.ContainsFunc(chain, limitsClient) }
		return perUser != noLimit && slices.ContainsFunc(chains, lacksLimit)
	}
	// It is enough if another policy limits only the clients that it lists, because that list may include every client.
	if isUnlimited(defaultLimit(p), strongestLimit) {
		return []Mistake{{"spec.scope", "no policy limits the total of each client", LimitBoth}}
	}
	for i := range p.Spec.Clients {
		client := &p.Spec.Clients[i]
		if isUnlimited(ownLimit(client), func(other *gangwayv1alpha1.TokenPolicy) limit { return limitOf(other, client.Name) }) {
			return []Mistake{{fmt.Sprintf("spec.clients[%d]", i), fmt.Sprintf("no policy limits the total of %.64q", client.Name), LimitBoth}}
		}
	}
	return nil
}

// limit classifies a TokenPolicy's limits, from weakest to strongest. The UnlimitedClients check expects each per-user
// limit to be accompanied by a per-client limit that is at least as strong.
type limit int

const (
	noLimit limit = iota
	concurrencyLimit
	rateLimit
)

func kindOf(rates int64, maxOpenRequests int32) limit {
	switch {
	case rates > 0:
		return rateLimit
	case maxOpenRequests > 0:
		return concurrencyLimit
	}
	return noLimit
}

func defaultLimit(p *gangwayv1alpha1.TokenPolicy) limit {
	return kindOf(max(p.Spec.TokensPerMinute, p.Spec.TokensPerHour, p.Spec.RequestsPerMinute), p.Spec.MaxOpenRequests)
}

func ownLimit(c *gangwayv1alpha1.TokenPolicyClient) limit {
	return kindOf(max(c.TokensPerMinute, c.TokensPerHour, c.RequestsPerMinute), c.MaxOpenRequests)
}

func limitOf(p *gangwayv1alpha1.TokenPolicy, client string) limit {
	i := slices.IndexFunc(p.Spec.Clients, func(c gangwayv1alpha1.TokenPolicyClient) bool { return c.Name == client })
	if i < 0 {
		return defaultLimit(p)
	}
	return max(defaultLimit(p), ownLimit(&p.Spec.Clients[i]))
}

func strongestLimit(p *gangwayv1alpha1.TokenPolicy) limit {
	strongest := defaultLimit(p)
	for i := range p.Spec.Clients {
		strongest = max(strongest, ownLimit(&p.Spec.Clients[i]))
	}
	return strongest
}

func hasAnyLimit(p *gangwayv1alpha1.TokenPolicy) bool { return strongestLimit(p) != noLimit }

func scopeOf(p *gangwayv1alpha1.TokenPolicy) string {
	return cmp.Or(p.Spec.Scope, tokenpolicy.ScopeAPIKey)
}
