package policies

import (
	"cmp"

	"k8s.io/utils/ptr"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// Spending returns a TokenPolicy's prices and budgets with defaults applied, or nil if the policy does not track usage.
func Spending(s *gangwayv1alpha1.TokenPolicySpec) *spending.Rules {
	rules := &spending.Rules{Prices: spending.Prices{}}
	rules.Budget, rules.UserBudgets.Budget = limitOf(s.Budget), limitOf(s.UserBudget)
	for _, p := range s.Prices {
		price := spending.Price{Input: moneyOf(p.Input), CachedInput: moneyOf(cmp.Or(p.CachedInput, p.Input)), Output: moneyOf(p.Output)}
		if p.CacheWrite != "" {
			price.CacheWrite = new(moneyOf(p.CacheWrite))
		}
		rules.Prices[p.Model] = price
	}
	for _, client := range s.Clients {
		addBudget(&rules.Budgets, client.Name, client.Budget)
		addBudget(&rules.UserBudgets, client.Name, client.UserBudget)
		for _, user := range ptr.Deref(client.Users, nil) {
			rules.UserBudgets.Users.Add(client.Name, user.Name, limitOf(&user.Budget))
		}
	}
	if s.Usage == nil && len(rules.Prices) == 0 && !rules.HasAnyBudget() {
		return nil
	}
	return rules
}

// addBudget records a client's budget, unless b is nil. It allocates the map only when needed, so that the
// configuration sent to proxy Pods does not change for a policy without client budgets.
func addBudget(to *spending.Budgets, client string, b *gangwayv1alpha1.TokenPolicyBudget) {
	if b == nil {
		return
	}
	if to.ClientBudgets == nil {
		to.ClientBudgets = map[string]*spending.Limit{}
	}
	to.ClientBudgets[client] = limitOf(b)
}

func limitOf(b *gangwayv1alpha1.TokenPolicyBudget) *spending.Limit {
	if b == nil {
		return nil
	}
	return &spending.Limit{
		Per: cmp.Or(spending.Period(b.Per), spending.Month), Cost: moneyOf(b.Cost), Tokens: b.Tokens, OnLimit: cmp.Or(b.OnLimit, tokenpolicy.Reject),
		AllowFreeModels: b.AllowFreeModels,
	}
}

func moneyOf(amount gangwayv1alpha1.TokenPolicyAmount) spending.Money {
	money, _ := spending.ParseMoney(string(amount)) // The CRD accepts only valid numbers, and an empty amount is zero.
	return money
}
