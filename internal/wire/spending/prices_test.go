package spending

import (
	"strconv"
	"testing"
)

func TestPricesPassDownAndTheUsageStopsAtTheClient(t *testing.T) {
	money := func(n int) Money {
		parsed, _ := ParseMoney(strconv.Itoa(n))
		return parsed
	}
	costs := func(input int) *Rules {
		return &Rules{Prices: Prices{"chat": {Input: money(99)}, "team/chat": {Input: money(input)}}}
	}
	const nobody = -1
	for name, c := range map[string]struct {
		policies []*Rules
		// finder is the index of the first policy that finds the client.
		finder  int
		budgets []int
		usage   int
	}{
		"a price from above":          {[]*Rules{costs(1), {}}, 0, []int{1, 1}, 1},
		"no price from below":         {[]*Rules{{}, costs(2)}, 0, []int{0, 2}, 0},
		"keys below two prices":       {[]*Rules{costs(1), costs(2), nil, costs(3)}, 2, []int{1, 2, 2, 3}, 2},
		"usage begins below the keys": {[]*Rules{nil, costs(2), costs(3)}, 0, []int{0, 2, 3}, 2},
		"no keys":                     {[]*Rules{costs(1), costs(2)}, nobody, []int{1, 2}, 1},
	} {
		p := Pricing{Model: "team/chat"}
		wantQuote := func(where string, got Quote, want int) {
			if got.Price.Input != money(want) || got.IsListed != (want > 0) {
				t.Errorf("%s: %s has %+v, want %d", name, where, got, want)
			}
		}
		for i, rules := range c.policies {
			p.Pass(rules, c.finder != nobody && i >= c.finder)
			wantQuote("the budget of policy "+strconv.Itoa(i), p.InBudget, c.budgets[i])
		}
		wantQuote("the usage", p.InUsage, c.usage)
	}
}
