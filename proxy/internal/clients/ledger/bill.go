package ledger

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
)

// Bill says who pays for a request, and at which prices. The store keeps the bills of background responses in this form.
type Bill struct {
	Arrived time.Time `json:"arrived"`
	// Model is a result of spending.ModelOf.
	Model string `json:"model"`
	// Usage is the charge in the usage of the Gateway. Budgets has a charge for each policy, also for one without a budget, so that a
	// new or changed budget knows what was used before.
	Usage   Charge   `json:"usage"`
	Budgets []Charge `json:"budgets"`

	Tokens    usage.Tokens `json:"tokens"`
	Estimated bool         `json:"estimated"`
}

// Charge is a client, with its user if there is one, and a price, as a Gateway or a policy knows them.
type Charge struct {
	// Owner is NAMESPACE/NAME of that Gateway or policy.
	Owner  string         `json:"owner"`
	Client Client         `json:"client"`
	Price  spending.Price `json:"price"`
}

func (c *Charge) totals(t usage.Tokens) spending.Totals {
	return spending.Totals{Requests: 1, Input: t.Input, Cached: t.Cached, Output: t.Output, Cost: c.Price.Cost(t.Input, t.Cached, t.CacheWrite, t.Output)}
}

// Enter counts a request.
func (l *Ledger) Enter(b *Bill) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.post(b, charged, b.Tokens, nil)
	l.recordCacheWrites(b, b.Tokens.CacheWrite)
	if b.Estimated {
		l.record(b, estimated, b.Usage.totals(b.Tokens))
	}
}

// correct replaces the estimate of a bill that any data plane has entered. It enters only the differences, so that a data plane of
// 0.5.0, which knows no refunds, does not count the request twice.
func (l *Ledger) correct(b *Bill, reported usage.Tokens) {
	if !b.Estimated {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.post(b, charged, reported, &b.Tokens)
	l.post(b, refunded, b.Tokens, &reported)
	l.recordCacheWrites(b, max(0, reported.CacheWrite-b.Tokens.CacheWrite))
	l.record(b, corrected, b.Usage.totals(b.Tokens))
}

// post adds some tokens to a figure of the usage and of all budgets of a bill. Unless less is nil, it adds only what exceeds these
// other tokens. It requires the lock.
func (l *Ledger) post(b *Bill, f figure, tokens usage.Tokens, less *usage.Tokens) {
	amount := func(c *Charge) spending.Totals {
		if less == nil {
			return c.totals(tokens)
		}
		return c.totals(tokens).Minus(c.totals(*less))
	}
	l.record(b, f, amount(&b.Usage))
	for i := range b.Budgets {
		c := &b.Budgets[i]
		t := amount(c)
		for _, per := range periods {
			l.charge(budgetPage(c.Owner, per, b.Arrived).of(f), row{Client: c.Client}, t)
		}
	}
}

// record adds to a figure of the usage. It requires the lock.
func (l *Ledger) record(b *Bill, f figure, t spending.Totals) {
	if t != (spending.Totals{}) {
		l.charge(usagePage(b.Usage.Owner, b.Arrived).of(f), row{b.Usage.Client, b.Model}, t)
	}
}

// charge adds to the row of a client on a page, and to the row of its user if there is one. It requires the lock.
func (l *Ledger) charge(p page, r row, t spending.Totals) {
	clients, whole := l.sheet(p), row{r.Whole(), r.model}
	l.count(clients, whole, t)
	if r.User == "" {
		return
	}
	user := l.enroll(p.month(), r.Client)
	if !p.forBudget && !p.end().After(l.namesSince) {
		user = user.others() // A late correction must follow its estimate, which forgetOldNames has moved.
	}
	users := l.sheet(p.holding(user))
	if clients.entries[whole] == nil {
		users.spend(user, t) // The rows of users are parts of their client's row, so a client without a row has none.
		return
	}
	l.count(users, row{users.storedAs(user, r.User), r.model}, t)
}

// recordCacheWrites leaves out writes without a price of their own. vLLM reports some for nearly each request, which would double the
// size of the store. It requires the lock.
func (l *Ledger) recordCacheWrites(b *Bill, tokens int64) {
	if b.Usage.Price.CacheWrite != nil {
		l.record(b, cacheWrites, spending.Totals{Input: tokens})
	}
}
