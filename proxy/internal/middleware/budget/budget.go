// Package budget is the middleware that rejects the requests of a client or user whose daily or monthly spending budget
// is exhausted.
//
// It does not reserve any budget and does not query Valkey, so requests that are in flight when a budget runs out can
// exceed it.
package budget

import (
	"fmt"
	"maps"
	"net/http"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ledger"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
)

// Middleware checks a request against the spending budgets of all of its TokenPolicies.
type Middleware struct {
	policies *account.Policies
	ledger   *ledger.Ledger
	// rules holds the spending rules that were last passed to the ledger, by policy name.
	rules map[string]*spending.Rules
}

// New returns the budget middleware and registers its metrics. The registry can be nil.
func New(policies *account.Policies, l *ledger.Ledger, registry prometheus.Registerer) *Middleware {
	if registry != nil {
		registry.MustRegister(metrics{policies, l})
	}
	return &Middleware{policies: policies, ledger: l}
}

// Configure implements middleware.Middleware.
func (m *Middleware) Configure(c *request.Config) middleware.Func {
	rules, claims := map[string]*spending.Rules{}, spending.UserClaims{}
	for _, f := range c.Table.Filters {
		if f.Name != knownfilters.TokenPolicy {
			continue
		}
		p := m.policies.Of(f)
		if p.Spending != nil {
			rules[p.Name] = p.Spending
		}
		maps.Copy(claims, p.UserClaims)
	}
	m.ledger.SetUserClaims(claims)
	if !maps.Equal(m.rules, rules) {
		m.rules = rules
		m.ledger.Configure(rules)
	}
	return m.wrap
}

func (m *Middleware) wrap(t middleware.Target, next middleware.Handler) middleware.Handler {
	hasBudget := false
	for _, f := range t.Filters(knownfilters.TokenPolicy) {
		hasBudget = hasBudget || m.policies.Of(f).Spending.HasAnyBudget()
	}
	if !hasBudget {
		return next
	}
	return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
		if mayRunModel(attempt, r) {
			if err := m.check(req); err != nil {
				return nil, err
			}
		}
		return next(req, attempt, r)
	}
}

// mayRunModel reports whether a request may cause inference, and so needs budget. A client whose budget is spent can
// still list models, and fetch or cancel responses that it has paid for.
func mayRunModel(attempt *request.Attempt, r *http.Request) bool {
	hidesItsWork := attempt.GRPC || request.IsWebSocket(r.Header)
	return attempt.RunsModel() || hidesItsWork && attempt.ToModel()
}

// check returns an error if the client or the user has spent an enforced budget. It checks the client's budgets under
// all policies first, because raising the user's budget would not help while one of the client's budgets is spent.
func (m *Middleware) check(req *request.Request) error {
	accounts := req.Client.Accounts
	for i, a := range accounts {
		if limit := a.Budget(); limit != nil && needsCheck(req, a, limit) {
			if err := m.checkBudget(req, accounts[:i+1], limit, a.InLedger().Whole()); err != nil {
				return err
			}
		}
	}
	for i, a := range accounts {
		if limit := a.UserBudget(); limit != nil && needsCheck(req, a, limit) {
			if err := m.checkBudget(req, accounts[:i+1], limit, m.ledger.CountsAs(req.Log.Time, a.InLedger())); err != nil {
				return err
			}
		}
	}
	return nil
}

// needsCheck reports whether a budget has yet to admit the request. A budget with allowFreeModels may have admitted a
// rerouted request only because its first model was free. A request that has returned to its first model was already
// admitted for that model.
func needsCheck(req *request.Request, a account.Account, limit *spending.Limit) bool {
	return !req.WasCheckedBy(a) || limit.AllowFreeModels && limit.Rejects() && !req.IsBack()
}

// checkBudget checks one budget of the last of the accounts. The earlier accounts supply inherited prices.
func (m *Middleware) checkBudget(req *request.Request, accounts account.Accounts, limit *spending.Limit, holder ledger.Client) error {
	a, arrived := &accounts[len(accounts)-1], req.Log.Time
	var amount, alternative string
	switch spent := m.ledger.Spent(arrived, a.Name, limit.Per, holder); {
	case limit.CostIsSpent(spent) && !limit.AllowFreeModels:
		amount = limit.Cost.String()
	case limit.TokensAreSpent(spent):
		amount = words.Count(int(limit.Tokens), "token")
	case limit.CostIsSpent(spent) && !accounts.IsFree(req.Attempt.Backend()):
		amount, alternative = limit.Cost.String(), "use a free model, "
	default:
		return nil
	}
	budget := "budget of " + amount + " per " + strings.ToLower(string(limit.Per))
	if a.User != "" {
		budget += " for " + describe(holder) // A user must be able to tell the user's budget from the client's.
	}
	req.Log.Limit = a.Name + ": " + budget
	if limit.Rejects() {
		a.Count(account.Rejected)
		return budgetSpentError(budget, alternative, limit.Per.End(arrived))
	}
	a.Count(account.Warned)
	return nil
}

func describe(holder ledger.Client) string {
	switch holder.User {
	case "":
		return fmt.Sprintf("the client %q", holder.Name)
	case spending.OtherUsers:
		return fmt.Sprintf("all users of the client %q beyond the first %d of this month", holder.Name, spending.MaxUsers)
	}
	return fmt.Sprintf("the user %q", holder.User)
}

// budgetSpentError returns the 429 error for a spent budget. It omits Retry-After, because some clients would sleep for
// weeks. alternative is empty, or is one more item for the message's list of advice.
func budgetSpentError(budget, alternative string, resets time.Time) error {
	return &request.Error{
		Status: http.StatusTooManyRequests, Code: inference.CodeQuotaSpent, Format: request.API, ByPolicy: true,
		Header:  http.Header{"X-Should-Retry": {"false"}}, // The OpenAI and Anthropic SDKs obey this header.
		Message: fmt.Sprintf("the %s is spent; wait until it resets on %s at 00:00 UTC, %sor ask for a higher budget", budget, resets.Format(time.DateOnly), alternative),
	}
}
