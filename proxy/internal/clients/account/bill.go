package account

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
)

// Budget returns that of the client, or nil.
func (a Account) Budget() *spending.Limit { return a.Spending.BudgetOf(a.Client) }

// InLedger returns the client as the ledger knows it.
func (a Account) InLedger() ledger.Client { return ledger.Client{FoundBy: a.FoundBy, Name: a.Client} }

// KeepUsage reports whether any policy has prices, a budget or usage.
func (all Accounts) KeepUsage() bool {
	return slices.ContainsFunc(all, func(a Account) bool { return a.Spending != nil })
}

// Bill enters a request that a cluster has answered: for the budgets of each policy, and once as usage.
//
// A policy takes the prices that it lacks from those above it. It never takes them from below, where another team may set them.
// The usage has the cost under the policy that has found the client or, if nothing up to that one keeps usage, under the first
// that does.
func (all Accounts) Bill(l *ledger.Ledger, arrived time.Time, cluster string, t usage.Tokens) {
	model := spending.ModelOf(cluster)
	totals := spending.Totals{Requests: 1, Input: t.Input, Cached: t.Cached, Output: t.Output}
	finder := max(0, slices.IndexFunc(all, func(a Account) bool { return a.Client != "" }))
	gateway, recorded := "", totals
	for i, a := range all {
		if a.Spending == nil {
			continue
		}
		if price, found := a.Spending.Prices.Of(model); found {
			totals.Cost = price.Cost(t.Input, t.Cached, t.Output)
		}
		l.Charge(arrived, a.Name, a.InLedger(), totals)
		if i <= finder || gateway == "" {
			gateway, recorded = a.Spending.Gateway, totals
		}
	}
	if gateway != "" {
		l.Record(arrived, gateway, ledger.Client{FoundBy: all[finder].Name, Name: all[finder].Client}, model, recorded)
	}
}
