package account

import (
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Budget returns the client's spending budget under this policy, or nil.
func (a Account) Budget() *spending.Limit { return a.Spending.BudgetOf(a.Client) }

// UserBudget returns the user's spending budget under this policy. It returns nil if there is no user or no such
// budget.
func (a Account) UserBudget() *spending.Limit {
	if a.User == "" || a.Spending == nil {
		return nil
	}
	return a.Spending.UserBudgets.OfUser(a.finder.UserClaims, a.FoundBy, a.Client, a.User)
}

// InLedger returns the client and its user as a ledger.Client.
func (a Account) InLedger() ledger.Client {
	return ledger.Client{FoundBy: a.FoundBy, Name: a.Client, User: a.User}
}

// KeepUsage reports whether usage must be recorded in the ledger, because a policy configures prices, a budget or usage
// tracking.
func (all Accounts) KeepUsage() bool {
	return slices.ContainsFunc(all, func(a Account) bool { return a.Spending != nil })
}

// PriceCacheOf reports whether the backend cluster's price depends on how many tokens were cached, in the policy of any
// of the filters.
func (all *Policies) PriceCacheOf(filters []*routing.Filter, cluster string) bool {
	return slices.ContainsFunc(all.OfAll(filters), func(p *Policy) bool {
		if p.Spending == nil {
			return false
		}
		price, _ := p.Spending.Prices.Of(spending.ModelOf(cluster))
		return price.DependsOnCache()
	})
}

// Bill returns the bill for a request that the backend cluster has served, with the payers and prices but no token
// counts yet. Call it only if KeepUsage is true.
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
	b.Usage.Client, b.Usage.Price = ledger.Client{FoundBy: payer.Name, Name: payer.Client, User: payer.User}, pricing.InUsage.Price
	return b
}
