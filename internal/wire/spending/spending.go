// Package spending defines the prices, spending budgets and usage reports that the control plane, the proxy Pods and
// kubectl gangway exchange.
package spending

import (
	"cmp"
	"strings"
	"time"
)

// Rules contains a TokenPolicy's prices and spending budgets.
type Rules struct {
	// Gateway is the NAMESPACE/NAME of the Gateway under which usage is recorded.
	Gateway string `json:"gateway"`
	Prices  Prices `json:"prices,omitempty"`
	// Budgets apply to each client, and UserBudgets apply to each user of a client.
	Budgets
	UserBudgets Budgets `json:"userBudgets,omitzero"`
}

// Budgets contains a policy's default spending budget and its per-client overrides, either for clients or for their
// users.
type Budgets struct {
	// Budget applies to the clients that are not in ClientBudgets. It can be nil.
	Budget        *Limit            `json:"budget,omitempty"`
	ClientBudgets map[string]*Limit `json:"clientBudgets,omitempty"`
	// Users overrides both fields for individual users. It is set only in Rules.UserBudgets.
	Users ListedUsers `json:"users,omitempty"`
}

// Of returns the budget that applies to a client, or nil.
func (b Budgets) Of(client string) *Limit { return cmp.Or(b.ClientBudgets[client], b.Budget) }

// OfUser returns the budget that applies to one user of a client, or nil. It has the parameters of ListedUsers.Of.
func (b Budgets) OfUser(claims UserClaims, foundBy, client, user string) *Limit {
	return cmp.Or(b.Users.Of(claims, foundBy, client, user), b.Of(client))
}

// Contain reports whether condition returns true for any of the budgets.
func (b Budgets) Contain(condition func(*Limit) bool) bool {
	for _, own := range b.ClientBudgets {
		if condition(own) {
			return true
		}
	}
	return b.Budget != nil && condition(b.Budget) || b.Users.contain(condition)
}

// Exist reports whether there is a default budget or any override.
func (b Budgets) Exist() bool { return b.Budget != nil || len(b.ClientBudgets) > 0 || len(b.Users) > 0 }

// BudgetOf returns the budget of a client, or nil. The Rules can be nil.
func (r *Rules) BudgetOf(client string) *Limit {
	if r == nil {
		return nil
	}
	return r.Of(client)
}

// LimitsUsersOf reports whether any user of a client has a budget. The Rules can be nil.
func (r *Rules) LimitsUsersOf(client string) bool {
	return r != nil && (r.UserBudgets.Of(client) != nil || r.UserBudgets.Users[client] != nil)
}

// HasBudget reports whether the budget of any client or user meets a condition. The Rules can be nil.
func (r *Rules) HasBudget(condition func(*Limit) bool) bool {
	return r != nil && (r.Contain(condition) || r.UserBudgets.Contain(condition))
}

// HasAnyBudget reports whether any client or user has a budget. The Rules can be nil.
func (r *Rules) HasAnyBudget() bool { return r != nil && (r.Exist() || r.UserBudgets.Exist()) }

// HasPrice reports whether the Rules list a price for the model. The Rules can be nil.
func (r *Rules) HasPrice(model string) bool {
	if r == nil {
		return false
	}
	_, found := r.Prices.Of(model)
	return found
}

// HasFreeModel reports whether the Rules list any model as free. The Rules can be nil.
func (r *Rules) HasFreeModel() bool {
	if r == nil {
		return false
	}
	for _, price := range r.Prices {
		if (Quote{price, true}).IsFree() {
			return true
		}
	}
	return false
}

const providerPrefix = "AIService/"

// ModelOf returns the model name under which usage is recorded for a backend named KIND/NAMESPACE/NAME/PORT. The result
// is AIService/NAMESPACE/NAME for a provider. Otherwise it is NAMESPACE/NAME, which is the same for a model and its
// Service.
func ModelOf(backend string) string {
	kind, rest, _ := strings.Cut(backend, "/")
	namespace, rest, hasName := strings.Cut(rest, "/")
	if !hasName {
		return backend
	}
	name, _, _ := strings.Cut(rest, "/")
	object := backend[:len(kind)+1+len(namespace)+1+len(name)]
	if strings.HasPrefix(object, providerPrefix) {
		return object
	}
	return object[len(kind)+1:]
}

// Period is a calendar day or month in UTC.
type Period string

// These are the budget periods, spelled as in the TokenPolicy API.
const (
	Day   Period = "Day"
	Month Period = "Month"
)

// Start returns the start of the day or month that contains t.
func (p Period) Start(t time.Time) time.Time {
	if p == Day {
		return t.UTC().Truncate(24 * time.Hour)
	}
	year, month, _ := t.UTC().Date()
	return time.Date(year, month, 1, 0, 0, 0, 0, time.UTC)
}

// End returns the end of the day or month that contains t, which is the start of the next period.
func (p Period) End(t time.Time) time.Time {
	if p == Day {
		return p.Start(t).AddDate(0, 0, 1)
	}
	return p.Start(t).AddDate(0, 1, 0)
}

// Limit is the cost and the number of tokens that a client or a user may use per period. A zero Cost or Tokens means
// that this quantity is not limited.
type Limit struct {
	Per    Period `json:"per"`
	Cost   Money  `json:"cost,omitzero"`
	Tokens int64  `json:"tokens,omitempty"`
	// AllowFreeModels exempts free models from Cost.
	AllowFreeModels bool `json:"allowFreeModels,omitempty"`
	// OnLimit is the action to take when the limit is reached: "reject" or "warn".
	OnLimit string `json:"onLimit"`
}

// Rejects reports whether requests that exceed the limit are rejected. The Limit can be nil.
func (l *Limit) Rejects() bool { return l != nil && l.OnLimit != "warn" }

// IsInMoney reports whether the Limit restricts cost, and therefore depends on prices.
func (l *Limit) IsInMoney() bool { return !l.Cost.IsZero() }

// CostIsSpent reports whether there is a cost limit and spent has reached it.
func (l *Limit) CostIsSpent(spent Totals) bool {
	return l.IsInMoney() && spent.Cost.Compare(l.Cost) >= 0
}

// TokensAreSpent reports whether there is a token limit and spent has reached it.
func (l *Limit) TokensAreSpent(spent Totals) bool { return l.Tokens > 0 && spent.Tokens() >= l.Tokens }

// Ratio returns the fraction of the limit that has been spent, where 1 means all of it. If both cost and tokens are
// limited, it returns the larger fraction.
func (l *Limit) Ratio(spent Totals) (ratio float64) {
	if l.IsInMoney() {
		ratio = spent.Cost.approximate() / l.Cost.approximate()
	}
	if l.Tokens > 0 {
		ratio = max(ratio, float64(spent.Tokens())/float64(l.Tokens))
	}
	return ratio
}

// Totals contains the count, the tokens and the cost of a set of requests.
type Totals struct {
	Requests int64 `json:"requests"`
	Input    int64 `json:"input"`
	// Cached is the number of Input tokens that were served from a cache.
	Cached int64 `json:"cached"`
	Output int64 `json:"output"`
	Cost   Money `json:"cost"`
}

// Tokens returns the number of input and output tokens, which is what counts against a token limit.
func (t Totals) Tokens() int64 { return t.Input + t.Output }

// Plus returns the field-by-field sum of t and o.
func (t Totals) Plus(o Totals) Totals {
	return Totals{add(t.Requests, o.Requests), add(t.Input, o.Input), add(t.Cached, o.Cached), add(t.Output, o.Output), t.Cost.Plus(o.Cost)}
}

// Minus returns the field-by-field difference of t and o. A field that would be negative is zero.
func (t Totals) Minus(o Totals) Totals {
	return Totals{max(0, t.Requests-o.Requests), max(0, t.Input-o.Input), max(0, t.Cached-o.Cached), max(0, t.Output-o.Output), t.Cost.Minus(o.Cost)}
}
