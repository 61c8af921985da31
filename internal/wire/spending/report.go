package spending

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// RetentionDays is how long the usage of a day is kept after its end.
const RetentionDays = 400

// Query asks for the usage of a Gateway.
type Query struct {
	// Gateway is NAMESPACE/NAME.
	Gateway string `json:"gateway"`
	// From and To are the first and the last day, such as 2026-12-01.
	From string `json:"from"`
	To   string `json:"to"`
	// What is not asked for is summed up, and is empty in the rows. ByClient includes the policy.
	ByDay    bool `json:"byDay,omitempty"`
	ByClient bool `json:"byClient,omitempty"`
	ByModel  bool `json:"byModel,omitempty"`
	// ByUser divides each row of a client into a row for each user, and a row without a user for the rest. It requires ByClient.
	// Releases before 0.7.0 refuse it with status 400.
	ByUser bool `json:"byUser,omitempty"`
	// FoundBy and Client, if set, limit the report to one client of one policy, and User to one user of that client. A data plane
	// sets these fields to tell a client its own usage. They are never sent.
	FoundBy string `json:"-"`
	Client  string `json:"-"`
	User    string `json:"-"`
	// Budgets asks for Report.Budgets. The budgets of users also need ByUser.
	Budgets bool `json:"budgets,omitempty"`
}

// Days returns the start of each day, or why the period is invalid.
func (q Query) Days() (days []time.Time, _ error) {
	from, fromErr := time.Parse(time.DateOnly, q.From)
	to, toErr := time.Parse(time.DateOnly, q.To)
	switch {
	case fromErr != nil || toErr != nil:
		return nil, fmt.Errorf("the period from %.20q to %.20q is invalid; write dates like 2026-12-01", q.From, q.To)
	case to.Before(from):
		return nil, fmt.Errorf("the period from %s to %s ends before it begins; swap the dates", q.From, q.To)
	case to.After(from.AddDate(0, 0, RetentionDays)):
		return nil, fmt.Errorf("the period from %s to %s is longer than the %d days for which usage is kept; choose a shorter one", q.From, q.To, RetentionDays)
	}
	for day := from; !day.After(to); day = Day.End(day) {
		days = append(days, day)
	}
	return days, nil
}

// Validate returns why the period is invalid, or nil.
func (q Query) Validate() error {
	_, err := q.Days()
	return err
}

// Row is what a client has used of a model on a day.
type Row struct {
	Day string `json:"day,omitempty"`
	// Policy is NAMESPACE/NAME of the TokenPolicy that has found the client. Without keys and tokens, Client is empty.
	Policy string `json:"policy,omitempty"`
	Client string `json:"client,omitempty"`
	// User is a name, or OtherUsers. In a report by user, it is empty for the requests without a user.
	User string `json:"user,omitempty"`
	// Model is a result of ModelOf.
	Model string `json:"model,omitempty"`
	Totals
	// CacheWrite is the part of Input that has cost the price for writes to a cache.
	CacheWrite int64 `json:"cacheWrite,omitempty"`
	// Estimated is the part of the Totals from requests whose servers have not reported all their tokens.
	Estimated Totals `json:"estimated,omitzero"`
}

// Add adds the numbers of another row.
func (r *Row) Add(o Row) {
	r.Totals, r.CacheWrite, r.Estimated = r.Plus(o.Totals), add(r.CacheWrite, o.CacheWrite), r.Estimated.Plus(o.Estimated)
}

// Subtract takes the numbers of another row away, down to zero.
func (r *Row) Subtract(o Row) {
	r.Totals, r.CacheWrite, r.Estimated = r.Minus(o.Totals), max(0, r.CacheWrite-o.CacheWrite), r.Estimated.Minus(o.Estimated)
}

// Compare sorts rows by all but their numbers.
func (r Row) Compare(o Row) int {
	return cmp.Or(strings.Compare(r.Day, o.Day), strings.Compare(r.Policy, o.Policy), strings.Compare(r.Client, o.Client),
		strings.Compare(r.User, o.User), strings.Compare(r.Model, o.Model))
}

// Budget is the state of a client's or a user's budget in the current period.
type Budget struct {
	// Policy has the budget, and FoundBy has found the client. Both are NAMESPACE/NAME.
	Policy  string `json:"policy"`
	FoundBy string `json:"foundBy,omitempty"`
	Client  string `json:"client,omitempty"`
	// User is empty for the budget of the whole client.
	User string `json:"user,omitempty"`
	Limit
	Spent  Totals    `json:"spent"`
	Resets time.Time `json:"resets"`
}

// Compare sorts budgets by their policy, client and user.
func (b Budget) Compare(o Budget) int {
	return cmp.Or(strings.Compare(b.Policy, o.Policy), strings.Compare(b.FoundBy, o.FoundBy), strings.Compare(b.Client, o.Client), strings.Compare(b.User, o.User))
}

// Report answers a Query. Its lists are sorted.
type Report struct {
	Rows []Row `json:"rows"`
	// Budgets has the clients that have used something in the current period.
	Budgets []Budget `json:"budgets,omitempty"`
	// Stored says that the numbers come from the store, and cover all data planes. Otherwise they are what one data plane has
	// counted since a time.
	Stored bool      `json:"stored"`
	Since  time.Time `json:"since,omitzero"`
}

// Merge adds up the reports of data planes without a store. Since is the earliest time of the reports.
func Merge(reports ...Report) (sum Report) {
	for _, r := range reports {
		sum.Rows, sum.Budgets = append(sum.Rows, r.Rows...), append(sum.Budgets, r.Budgets...)
		if sum.Since.IsZero() || r.Since.Before(sum.Since) {
			sum.Since = r.Since
		}
	}
	sum.canonicalizeUsers()
	sum.joinEqual()
	return sum
}

// JoinSpellings adds up the rows and budgets that a proxy Pod of release 0.7.0 reports separately for each spelling of a user.
// Names from tokens stay as they are, because a report does not say which claim they came from.
func (r *Report) JoinSpellings() {
	hasChanged := r.canonicalizeUsers()
	if hasChanged {
		r.joinEqual()
	}
}

func (r *Report) canonicalizeUsers() (hasChanged bool) {
	canonicalize := func(name *string) {
		canonical := UserClaims(nil).Canonical("", *name)
		*name, hasChanged = canonical, hasChanged || canonical != *name
	}
	for i := range r.Rows {
		canonicalize(&r.Rows[i].User)
	}
	for i := range r.Budgets {
		canonicalize(&r.Budgets[i].User)
	}
	return hasChanged
}

func (r *Report) joinEqual() {
	r.Rows = join(r.Rows, Row.Compare, (*Row).Add)
	r.Budgets = join(r.Budgets, Budget.Compare, func(b *Budget, o Budget) { b.Spent = b.Spent.Plus(o.Spent) })
}

// join sorts a list, and adds up the elements that compare as equal.
func join[E any](list []E, compare func(a, b E) int, addTo func(*E, E)) (joined []E) {
	slices.SortFunc(list, compare)
	for i := range list {
		if last := len(joined) - 1; last >= 0 && compare(joined[last], list[i]) == 0 {
			addTo(&joined[last], list[i])
		} else {
			joined = append(joined, list[i])
		}
	}
	return joined
}
