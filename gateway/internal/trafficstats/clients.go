package trafficstats

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// Clients returns the token rates of the clients that have used tokens, sorted. If namespace is set, only usage whose
// model or policy is in that namespace counts.
func (s *Sum) Clients(namespace string) (clients []adminapi.Client) {
	s.mu.Lock()
	defer s.mu.Unlock()
	isInNamespace := func(name string) bool { return namespace == "" || strings.HasPrefix(name, namespace+"/") }
	found := map[adminapi.Client]bool{}
	for name, rate := range s.rates {
		if name.metric != clientTokens || rate.sum == 0 || !isInNamespace(name.model) && !isInNamespace(name.policy) {
			continue
		}
		of := func(kind string) float64 {
			name.kind = kind
			return s.rates[name].sum
		}
		found[adminapi.Client{
			Name: name.client, Policy: name.policy, Model: name.model,
			InputTokensPerSecond: of("input"), CachedTokensPerSecond: of("cached"), OutputTokensPerSecond: of("output"),
		}] = true
	}
	return slices.SortedFunc(maps.Keys(found), func(a, b adminapi.Client) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Policy, b.Policy), cmp.Compare(a.Model, b.Model))
	})
}
