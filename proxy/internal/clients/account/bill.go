package account

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Budget returns that of the client, or nil.
func (a Account) Budget() *spending.Limit { return a.Spending.BudgetOf(a.Client) }

// InLedger returns the client as the ledger knows it.
func (a Account) InLedger() ledger.Client { return ledger.Client{FoundBy: a.FoundBy, Name: a.Client} }

// KeepUsage reports whether any policy has prices, a budget or usage.
func (all Accounts) KeepUsage() bool {
	return slices.ContainsFunc(all, func(a Account) bool { return a.Spending != nil })
}

// PriceCacheOf reports whether the policy of any filter has a price for a cluster that depends on what its servers have cached.
func (all *Policies) PriceCacheOf(filters []*routing.Filter, cluster string) bool {
	return slices.ContainsFunc(all.OfAll(filters), func(p *Policy) bool {
		if p.Spending == nil {
			return false
		}
		price, _ := p.Spending.Prices.Of(spending.ModelOf(cluster))
		return price.DependsOnCache()
	})
}

// Bill returns who pays for a request that a cluster has answered, without its tokens. It requires KeepUsage.
//
// A policy takes the prices that it lacks from those above it. It never takes them from below, where another team may set them.
// The usage has the cost under the policy that has found the client or, if nothing up to that one keeps usage, under the first
// that does.
func (all Accounts) Bill(arrived time.Time, cluster string) ledger.Bill {
	b := ledger.Bill{Arrived: arrived, Model: spending.ModelOf(cluster)}
	finder := max(0, slices.IndexFunc(all, func(a Account) bool { return a.Client != "" }))
	var price spending.Price
	for i, a := range all {
		if a.Spending == nil {
			continue
		}
		if own, found := a.Spending.Prices.Of(b.Model); found {
			price = own
		}
		b.Budgets = append(b.Budgets, ledger.Charge{Owner: a.Name, Client: a.InLedger(), Price: price})
		if i <= finder || b.Usage.Owner == "" {
			b.Usage = ledger.Charge{Owner: a.Spending.Gateway, Client: ledger.Client{FoundBy: all[finder].Name, Name: all[finder].Client}, Price: price}
		}
	}
	return b
}
