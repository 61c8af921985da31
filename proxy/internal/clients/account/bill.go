package account

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Budget returns the budget of the client, or nil.
func (a Account) Budget() *spending.Limit { return a.Spending.BudgetOf(a.Client) }

// UserBudget returns the budget of the user, or nil.
func (a Account) UserBudget() *spending.Limit {
	if a.User == "" {
		return nil
	}
	return a.Spending.UserBudgetOf(a.Client)
}

// InLedger returns the client and its user as the ledger knows them. The ledger needs the original spelling of the user's name.
func (a Account) InLedger() ledger.Client {
	return ledger.Client{FoundBy: a.FoundBy, Name: a.Client, User: a.spelling}
}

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
func (all Accounts) Bill(arrived time.Time, cluster string) ledger.Bill {
	b := ledger.Bill{Arrived: arrived, Model: spending.ModelOf(cluster)}
	pricing := spending.Pricing{Model: b.Model}
	for _, a := range all {
		pricing.Pass(a.Spending, a.Client != "")
		if a.Spending != nil {
			b.Usage.Owner = a.Spending.Gateway
			b.Budgets = append(b.Budgets, ledger.Charge{Owner: a.Name, Client: a.InLedger(), Price: pricing.InBudget.Price})
		}
	}
	payer := all.Payer()
	b.Usage.Client, b.Usage.Price = ledger.Client{FoundBy: payer.Name, Name: payer.Client, User: payer.spelling}, pricing.InUsage.Price
	return b
}
