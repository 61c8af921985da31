// Package statement tells a client its own usage, budgets and limits.
//
// A Statement has nothing of other clients: no counter that they share, and no name of a policy, which often names a model.
package statement

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
)

// The Problems of a Statement. The details of a store are for its operator, who finds them in the status of the policy.
const (
	notKept    = "usage is not counted; ask the operator to set usage or prices in the TokenPolicy"
	noStore    = "the Gateway has no store, so these numbers are only what one of its Pods has counted"
	unreadable = "the usage cannot be read now, and more of a budget may be spent than is shown; try again later"
	behind     = "recent usage is missing, because the Gateway's store does not take it"
)

// Statement is the answer to a client. Programs read it, so the names in JSON never change.
type Statement struct {
	Client string `json:"client"`
	// Usage is nil if it is not known.
	Usage    *Usage   `json:"usage"`
	Budgets  []Budget `json:"budgets"`
	Limits   []Limits `json:"limits"`
	Problems []string `json:"problems,omitempty"`
}

// Usage is what the client has used of the whole Gateway in the current month.
type Usage struct {
	Month string `json:"month"`
	// Row has the sums of the Models.
	spending.Row
	Models []spending.Row `json:"models"`
	// Stored and Since are as in a spending.Report.
	Stored bool      `json:"stored"`
	Since  time.Time `json:"since,omitzero"`
}

// Access is a route on which the client has accounts.
type Access struct {
	// Model is the name by which the client asks for the route, or "".
	Model    string
	Accounts account.Accounts
}

// Of returns the Statement of a client, whom a policy of at least one of the routes has found.
func (r *Reader) Of(ctx context.Context, routes []Access) Statement {
	s, now := Statement{Budgets: []Budget{}, Limits: []Limits{}}, time.Now()
	// The policies of two routes can know the same key, each as a client of its own.
	var payers []ledger.Client
	for _, route := range routes {
		if payer := route.Accounts.Verified().InLedger(); payer.Name != "" && !slices.Contains(payers, payer) {
			s.Client, payers = cmp.Or(s.Client, payer.Name), append(payers, payer)
		}
	}
	gateway := ""
	for _, t := range termsOf(routes) {
		if t.Spending != nil {
			gateway = t.Spending.Gateway
		}
		if t.Budget() != nil {
			s.Budgets = append(s.Budgets, t.budgetAt(now, r.ledger))
		}
		if t.Limits() || t.MaxOpen() > 0 {
			s.Limits = append(s.Limits, t.limits())
		}
	}
	if gateway == "" {
		s.Problems = []string{notKept}
		return s
	}
	s.Usage = r.usage(ctx, now, gateway, payers)
	switch {
	case s.Usage == nil:
		s.Problems = []string{unreadable}
	case !s.Usage.Stored:
		s.Problems = []string{noStore}
	case r.ledger.StoreState().Failure != "":
		s.Problems = []string{behind}
	}
	return s
}

// usage returns nil if the ledger cannot be read. The ledger has logged why.
func (r *Reader) usage(ctx context.Context, now time.Time, gateway string, payers []ledger.Client) *Usage {
	var reports []spending.Report
	for _, payer := range payers {
		report, err := r.read(ctx, spending.Query{
			Gateway: gateway, From: spending.Month.Start(now).Format(time.DateOnly), To: now.UTC().Format(time.DateOnly),
			FoundBy: payer.FoundBy, Client: payer.Name, ByModel: true,
		})
		if err != nil {
			return nil
		}
		reports = append(reports, report)
	}
	sum := spending.Merge(reports...)
	u := &Usage{Month: now.UTC().Format("2006-01"), Models: []spending.Row{}, Stored: reports[0].Stored, Since: sum.Since.UTC().Truncate(time.Second)}
	for _, row := range sum.Rows {
		u.Add(row)
		u.Models = append(u.Models, row)
	}
	return u
}
