package usageapi

import (
	"maps"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
)

// Coverage describes which requests count against a budget or a set of limits.
type Coverage struct {
	// Models lists the names of the covered models on this host. A model that accepts any name is not listed.
	Models []string `json:"models,omitempty"`
	// Shared is true if the requests of other clients count too or, for a user's budget, the requests of other users.
	Shared bool `json:"shared,omitempty"`
}

// Budget is the state of the client's or the user's budget under one policy.
type Budget struct {
	Coverage
	spending.Limit
	// Spent is the amount used in the current period. It is nil for a shared budget, where it would reveal the usage of
	// others.
	Spent  *spending.Totals `json:"spent,omitempty"`
	UsedUp bool             `json:"usedUp"`
	Resets time.Time        `json:"resets"`
}

// Limits are the client's rate and concurrency limits under one policy. The remaining amounts are omitted, because they
// change by the second. The headers of model responses report what remains of the tightest request and token rate
// limits.
type Limits struct {
	Coverage
	tokenpolicy.Rates
	Burst           float64 `json:"burst,omitempty"`
	MaxOpenRequests int     `json:"maxOpenRequests,omitempty"`
	Scope           string  `json:"scope,omitempty"`
	OnLimit         string  `json:"onLimit,omitempty"`
}

// terms is a client's account under one policy, with the names of the models whose routes use that account.
type terms struct {
	account.Account
	models map[string]bool
}

// termsOf returns the distinct accounts on the routes, each with the models that it covers.
func termsOf(routes []Access) (all []terms) {
	type key struct {
		policy string
		who    account.Identity
	}
	models := map[key]map[string]bool{}
	for _, route := range routes {
		for _, a := range route.Accounts {
			k := key{a.Name, a.Identity}
			if models[k] == nil {
				models[k] = map[string]bool{}
				all = append(all, terms{a, models[k]})
			}
			if route.Model != "" {
				models[k][route.Model] = true
			}
		}
	}
	return all
}

// coverage returns the account's Coverage. Its Shared field is true if the policy runs before any API key has
// identified the client, because that policy counts all clients together.
func (t terms) coverage() Coverage {
	return Coverage{Models: slices.Sorted(maps.Keys(t.models)), Shared: t.Client == ""}
}

// budgetAt returns the state of a client's or a user's budget. It uses the same total against which this proxy Pod
// checks requests, so it does not need to query Valkey.
func (t terms) budgetAt(now time.Time, l Ledger, limit *spending.Limit, holder ledger.Client) Budget {
	spent := l.Spent(now, t.Name, limit.Per, holder)
	b := Budget{Coverage: t.coverage(), Limit: *limit, UsedUp: limit.CostIsSpent(spent) || limit.TokensAreSpent(spent), Resets: limit.Per.End(now)}
	b.Shared = b.Shared || holder.User == spending.OtherUsers
	if !b.Shared {
		b.Spent = &spent
	}
	return b
}

func (t terms) limits() Limits {
	l := Limits{
		Coverage: t.coverage(), Burst: t.Burst, MaxOpenRequests: t.MaxOpen(), Scope: t.Scope, OnLimit: t.OnLimit,
		TokensPerMinute: t.TokensPerMinute, TokensPerHour: t.TokensPerHour, RequestsPerMinute: t.RequestsPerMinute,
	}
	l.Shared = l.Shared || t.Scope == tokenpolicy.ScopeModel
	return l
}
