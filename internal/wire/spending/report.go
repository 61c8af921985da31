package spending

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// RetentionDays is the number of days for which a day's usage data is kept after that day ends.
const RetentionDays = 400

// Query selects and groups a Gateway's usage data.
type Query struct {
	// Gateway is the Gateway's NAMESPACE/NAME.
	Gateway string `json:"gateway"`
	// From and To are the first and the last day of the period, in the form 2026-12-01.
	From string `json:"from"`
	To   string `json:"to"`
	// ByDay, ByClient and ByModel select the columns to group by. Usage is summed over the other columns, which are
	// empty in the rows. ByClient also groups by policy.
	ByDay    bool `json:"byDay,omitempty"`
	ByClient bool `json:"byClient,omitempty"`
	ByModel  bool `json:"byModel,omitempty"`
	// ByUser splits each client's row into one row per user, plus a row with an empty user for the remaining requests.
	// It requires ByClient.
	ByUser bool `json:"byUser,omitempty"`
	// FoundBy and Client, if set, limit the report to one client of the policy that FoundBy names. User limits it to
	// one user of that client. A proxy Pod sets these fields to show a client its own usage. They are never serialized.
	FoundBy string `json:"-"`
	Client  string `json:"-"`
	User    string `json:"-"`
	// Budgets requests Report.Budgets. The budgets of users are included only if ByUser is also set.
	Budgets bool `json:"budgets,omitempty"`
}

// Days returns the start of each day in the query's period, or an error if the period is invalid.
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

// Validate returns an error if the query's period is invalid.
func (q Query) Validate() error {
	_, err := q.Days()
	return err
}

// Row is one row of a usage report: a client's usage of one model on one day. Columns by which the query does not group
// are empty.
type Row struct {
	Day string `json:"day,omitempty"`
	// Policy is the NAMESPACE/NAME of the TokenPolicy that identified the client. Client is empty if the policy does
	// not require API keys or tokens.
	Policy string `json:"policy,omitempty"`
	Client string `json:"client,omitempty"`
	// User is a user's name, or OtherUsers. In a report grouped by user, it is empty for the requests that had no user.
	User string `json:"user,omitempty"`
	// Model is the model's name, as ModelOf returns it.
	Model string `json:"model,omitempty"`
	Totals
	// CacheWrite is the number of Input tokens that were billed at the cache write price.
	CacheWrite int64 `json:"cacheWrite,omitempty"`
	// Estimated is the part of the Totals that comes from requests for which the server did not report all token
	// counts.
	Estimated Totals `json:"estimated,omitzero"`
}

// Add adds the counts and costs of o to r.
func (r *Row) Add(o Row) {
	r.Totals, r.CacheWrite, r.Estimated = r.Plus(o.Totals), add(r.CacheWrite, o.CacheWrite), r.Estimated.Plus(o.Estimated)
}

// Subtract subtracts the counts and costs of o from r, stopping at zero.
func (r *Row) Subtract(o Row) {
	r.Totals, r.CacheWrite, r.Estimated = r.Minus(o.Totals), max(0, r.CacheWrite-o.CacheWrite), r.Estimated.Minus(o.Estimated)
}

// Compare orders rows by day, policy, client, user and model.
func (r Row) Compare(o Row) int {
	return cmp.Or(strings.Compare(r.Day, o.Day), strings.Compare(r.Policy, o.Policy), strings.Compare(r.Client, o.Client),
		strings.Compare(r.User, o.User), strings.Compare(r.Model, o.Model))
}

// Budget is the state of a client's or a user's budget in the current period.
type Budget struct {
	// Policy is the TokenPolicy that defines the budget, and FoundBy is the TokenPolicy that identified the client.
	// Both have the form NAMESPACE/NAME.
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

// Report is the response to a usage Query. Its lists are sorted.
type Report struct {
	Rows []Row `json:"rows"`
	// Budgets lists the budgets of the clients that have had any usage in the current period.
	Budgets []Budget `json:"budgets,omitempty"`
	// Stored is true if the numbers come from Valkey, and cover all proxy Pods. Otherwise they are what a proxy Pod has
	// counted locally since the time in Since.
	Stored bool      `json:"stored"`
	Since  time.Time `json:"since,omitzero"`
}

// Merge adds up the local reports of proxy Pods that do not use Valkey. The result's Since is the earliest Since of the
// reports.
func Merge(reports ...Report) (sum Report) {
	for _, r := range reports {
		sum.Rows, sum.Budgets = append(sum.Rows, r.Rows...), append(sum.Budgets, r.Budgets...)
		if sum.Since.IsZero() || r.Since.Before(sum.Since) {
			sum.Since = r.Since
		}
	}
	sum.Rows = join(sum.Rows, Row.Compare, (*Row).Add)
	sum.Budgets = join(sum.Budgets, Budget.Compare, func(b *Budget, o Budget) { b.Spent = b.Spent.Plus(o.Spent) })
	return sum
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
