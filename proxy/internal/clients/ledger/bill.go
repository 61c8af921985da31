package ledger

import (
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/usage"
)

// Bill says who pays for a request, and at which prices. The bills of background responses are stored in Valkey in this
// form.
type Bill struct {
	Arrived time.Time `json:"arrived"`
	// Model is the model's name as spending.ModelOf returns it.
	Model string `json:"model"`
	// Usage is the charge for the Gateway's usage report. Budgets has a charge for each policy that records usage, even
	// if it has no budget, so that a new or changed budget includes earlier spending.
	Usage   Charge   `json:"usage"`
	Budgets []Charge `json:"budgets"`

	Tokens    usage.Tokens `json:"tokens"`
	Estimated bool         `json:"estimated"`
}

// Charge says which client, and which user if there is one, a Gateway or a policy charges for a request, and at what
// price.
type Charge struct {
	// Owner is the NAMESPACE/NAME of the Gateway or policy that records the charge.
	Owner  string         `json:"owner"`
	Client Client         `json:"client"`
	Price  spending.Price `json:"price"`
}

func (c *Charge) totals(t usage.Tokens) spending.Totals {
	return spending.Totals{Requests: 1, Input: t.Input, Cached: t.Cached, Output: t.Output, Cost: c.Price.Cost(t.Input, t.Cached, t.CacheWrite, t.Output)}
}

// Enter adds a request's bill to the usage and to the budgets.
func (l *Ledger) Enter(b *Bill) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.post(b, charged, b.Tokens, nil)
	l.recordCacheWrites(b, b.Tokens.CacheWrite)
	if b.Estimated {
		l.record(b, estimated, b.Usage.totals(b.Tokens))
	}
}

// correct replaces the estimate in a bill, which any proxy Pod may have entered, with the reported tokens. It records
// only the differences, so that neither the charges nor the refunds contain the request twice.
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

// post adds the given tokens and their cost to figure f (such as charges or refunds) of the bill's usage and of all its
// budgets. If the less argument is not nil, post adds only the amount by which the tokens and their cost exceed those
// of less. The caller holds the lock.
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
			l.charge(budgetPage(c.Owner, per, b.Arrived).withFigure(f), row{Client: c.Client}, t)
		}
	}
}

// record adds t to figure f of the bill's usage, without affecting budgets. The caller holds the lock.
func (l *Ledger) record(b *Bill, f figure, t spending.Totals) {
	if t != (spending.Totals{}) {
		l.charge(usagePage(b.Usage.Owner, b.Arrived).withFigure(f), row{b.Usage.Client, b.Model}, t)
	}
}

// charge adds t to a client's row on page p (a Valkey hash of sums), and to the user's row if the request has a user.
// The caller holds the lock.
func (l *Ledger) charge(p page, r row, t spending.Totals) {
	clients, whole := l.sheet(p), row{r.Whole(), r.model}
	l.count(clients, whole, t)
	if r.User == "" {
		return
	}
	user := l.enroll(p.month(), r.Client)
	if !p.forBudget && !p.end().After(l.namesSince) {
		user = user.others() // A late correction must follow its estimate, which forgetOldNames has moved to spending.OtherUsers.
	}
	users := l.sheet(p.forClient(user))
	if clients.entries[whole] == nil {
		users.spend(user, t) // User rows break down their client's row, so a client without its own row gets no user rows.
		return
	}
	l.count(users, row{user, r.model}, t)
}

// recordCacheWrites records the tokens written to a prompt cache, but only if cache writes have their own price. vLLM
// reports cache writes for nearly every request, and recording them would double the data in Valkey. The caller holds
// the lock.
func (l *Ledger) recordCacheWrites(b *Bill, tokens int64) {
	if b.Usage.Price.CacheWrite != nil {
		l.record(b, cacheWrites, spending.Totals{Input: tokens})
	}
}
