package spending

import (
	"iter"
	"strings"
)

// Prices are by NAME, by NAMESPACE/NAME, or by AIService/NAMESPACE/NAME.
type Prices map[string]Price

// PriceNames returns the names in Prices that match a model, the longest first. The model is a result of ModelOf.
func PriceNames(model string) iter.Seq[string] {
	return func(yield func(string) bool) {
		name, hasName := model, true
		for hasName && yield(name) {
			_, name, hasName = strings.Cut(name, "/")
		}
	}
}

// Of returns the price of a model. The longest name counts.
func (all Prices) Of(model string) (Price, bool) {
	for name := range PriceNames(model) {
		if price, found := all[name]; found {
			return price, true
		}
	}
	return Price{}, false
}

// Quote is the price of a model under some policies. A model that none of them lists costs nothing.
type Quote struct {
	Price    Price
	IsListed bool
}

// Pricing chooses the prices of a model while a request passes its TokenPolicies, the widest first. The bill of a data plane and
// the warnings of the control plane all use it, so a model is reported as free exactly if it is billed as free.
type Pricing struct {
	// Model is a result of ModelOf.
	Model string
	// InBudget counts for the budgets of the policy that was passed last. A policy takes a price that it lacks from the policies
	// above it. It never takes a price from below, where another team may set it.
	InBudget Quote
	// InUsage counts for the usage of the Gateway, once all policies are passed. It is the price under the first policy that finds
	// the client or, if no policy down to there keeps usage, under the first policy that does.
	InUsage Quote

	knowsClient, keepsUsage bool
}

// Pass adds the next policy. Its rules are nil if it keeps no usage.
func (p *Pricing) Pass(rules *Rules, findsClient bool) {
	if rules != nil {
		if own, isListed := rules.Prices.Of(p.Model); isListed {
			p.InBudget = Quote{own, true}
		}
	}
	isFirstToFind, isFirstToKeep := findsClient && !p.knowsClient, rules != nil && !p.keepsUsage
	if isFirstToFind || isFirstToKeep {
		p.InUsage = p.InBudget
	}
	p.knowsClient = p.knowsClient || isFirstToFind
	p.keepsUsage = p.keepsUsage || isFirstToKeep
}
