// Package usageapi implements the endpoint at which a client can read its own usage, budgets and limits.
//
// A Statement reveals nothing about other clients or users. It omits the counters that they share, and also policy
// names, which often contain a model's name.
package usageapi

import (
	"context"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
)

// These are the messages for Statement.Problems. They omit the details of a Valkey failure, which the operator finds in
// the policy's status.
const (
	notKept     = "usage is not tracked; ask your administrator to set usage or prices in the TokenPolicy"
	noValkey    = "the Gateway does not use Valkey, so these numbers come from only one of its proxy Pods"
	unreadable  = "usage cannot be read right now, so actual spending may be higher than shown; try again later"
	behind      = "recent usage is missing, because the Gateway cannot write it to Valkey"
	unnamed     = "the client has too many users this month, so this user is not tracked individually and shares a budget with the other users over the limit"
	onlyOfModel = "the Gateway does not track usage for this user, because only a model's TokenPolicy identifies the user"
)

// Statement is the response of the usage endpoint: one client's usage, budgets and limits. Programs parse it, so the
// JSON names must not change.
type Statement struct {
	Client string `json:"client"`
	// Usage is the client's usage in the current month, or nil if that is unknown.
	Usage    *Usage   `json:"usage"`
	Budgets  []Budget `json:"budgets"`
	Limits   []Limits `json:"limits"`
	Problems []string `json:"problems,omitempty"`
	// User describes the end user who made the request. It is nil if the request does not identify a user.
	User *User `json:"user,omitempty"`
}

// User holds the usage and budgets of the calling end user, who is one of the client's users.
type User struct {
	Name string `json:"name"`
	// Usage is the user's usage in the current month, or nil if that is unknown.
	Usage   *Usage   `json:"usage"`
	Budgets []Budget `json:"budgets"`
}

// Usage is a client's or a user's usage across the whole Gateway in the current month.
type Usage struct {
	Month string `json:"month"`
	// Row holds the totals over all rows in the Models field.
	spending.Row
	Models []spending.Row `json:"models"`
	// Stored and Since have the same meaning as in spending.Report. Stored is true if the numbers come from Valkey.
	Stored bool      `json:"stored"`
	Since  time.Time `json:"since,omitzero"`
}

// Access describes a route that the client can use, with the client's accounts under the route's TokenPolicies.
type Access struct {
	// Model is the model name with which the client selects the route, or "" if there is no such name.
	Model    string
	Accounts account.Accounts
}

// Of returns the Statement for the calling client. A policy on at least one of the routes must have identified the
// client.
func (r *Reader) Of(ctx context.Context, routes []Access) Statement {
	clients, users := payersOf(routes)
	s, now := Statement{Client: clients[0].Name, Budgets: []Budget{}, Limits: []Limits{}}, time.Now()
	gateway := ""
	for _, t := range termsOf(routes) {
		if t.User != "" && s.User == nil {
			s.User = &User{Name: t.User, Budgets: []Budget{}}
		}
		if t.Spending != nil {
			gateway = t.Spending.Gateway
		}
		if limit := t.Budget(); limit != nil {
			s.Budgets = append(s.Budgets, t.budgetAt(now, r.ledger, limit, t.InLedger().Whole()))
		}
		if limit := t.UserBudget(); limit != nil {
			s.User.Budgets = append(s.User.Budgets, t.budgetAt(now, r.ledger, limit, r.ledger.CountsAs(now, t.InLedger())))
		}
		if t.Limits() || t.MaxOpen() > 0 {
			s.Limits = append(s.Limits, t.limits())
		}
	}
	if gateway == "" {
		s.Problems = []string{notKept}
		return s
	}
	s.Usage = r.usage(ctx, now, gateway, clients)
	s.Problems = r.problemsOf(s.Usage)
	switch {
	case s.User == nil || s.Usage == nil:
	case len(users) == 0:
		s.Problems = append(s.Problems, onlyOfModel)
	case r.ledger.CountsAs(now, users[0]).User == spending.OtherUsers:
		s.Problems = append(s.Problems, unnamed)
	default:
		s.User.Usage = r.usage(ctx, now, gateway, users)
		s.Problems = r.problemsOf(s.User.Usage)
	}
	return s
}

// payersOf returns the ledger identities of the caller, as clients and as users. There can be several, because the
// policies of two routes can each know the same API key as a separate client.
func payersOf(routes []Access) (clients, users []ledger.Client) {
	for _, route := range routes {
		payer := route.Accounts.Verified().InLedger()
		if payer.Name != "" && !slices.Contains(clients, payer.Whole()) {
			clients = append(clients, payer.Whole())
		}
		if payer.User != "" && !slices.Contains(users, payer) {
			users = append(users, payer)
		}
	}
	return clients, users
}

func (r *Reader) problemsOf(u *Usage) []string {
	switch {
	case u == nil:
		return []string{unreadable}
	case !u.Stored:
		return []string{noValkey}
	case r.ledger.ValkeyState().Failure != "":
		return []string{behind}
	}
	return nil
}

// usage returns the combined usage of the given clients (the payers argument) in the current month. It returns nil if
// the ledger cannot be read, in which case the ledger has logged the reason.
func (r *Reader) usage(ctx context.Context, now time.Time, gateway string, payers []ledger.Client) *Usage {
	var reports []spending.Report
	for _, payer := range payers {
		report, err := r.read(ctx, spending.Query{
			Gateway: gateway, From: spending.Month.Start(now).Format(time.DateOnly), To: now.UTC().Format(time.DateOnly),
			FoundBy: payer.FoundBy, Client: payer.Name, User: payer.User, ByModel: true,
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
