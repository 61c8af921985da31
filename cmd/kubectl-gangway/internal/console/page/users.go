package page

import (
	"net/url"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/metricformat"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// UsersPath is the URL path of the page that lists a client's users.
const UsersPath = "/usage/users"

// maxUserBudgets limits the budgets that are shown, so that the table of users stays on the first screen. The user can
// find the other budgets with the filter.
const maxUserBudgets = 8

// Client identifies an API client in a Gateway's usage data. Gateway and Policy have the form NAMESPACE/NAME.
type Client struct{ Gateway, Policy, Name string }

// ClientOf returns the client that is named in the query parameters of a link to the users page.
func ClientOf(values url.Values) Client {
	return Client{values.Get("gateway"), values.Get("policy"), values.Get("client")}
}

func (c Client) usersURL(month time.Time) string {
	return UsersPath + "?" + url.Values{"month": {month.Format(MonthLayout)}, "gateway": {c.Gateway}, "policy": {c.Policy}, "client": {c.Name}}.Encode()
}

// Users holds the data for the page that shows one client's usage in a month, by user. Sums.ByClient is not limited to
// that client: it contains the users of all clients on the same Gateway.
type Users struct {
	Usage
	Client Client
	// Filter limits the page to users whose names contain this text, ignoring case.
	Filter string
}

type usersValues struct {
	Client, Month, MonthInURL, Filter string
	Gaps                              []string
	Total                             usageRow
	Budgets                           budgetList
	Table                             usageTable
	Commands                          []snippet
}

// View returns the users page. The total always covers the whole client, regardless of the filter.
func (u Users) View(frame Frame) View {
	u.Sums.ByClient = u.usersWith("")
	out := usersValues{
		Client: metricformat.QuoteUnprintable(metricformat.OrNone(u.Client.Name)), Month: u.Month.Format("January 2006"), MonthInURL: u.Month.Format(MonthLayout),
		Filter: u.Filter, Gaps: u.gaps(),
	}
	for _, g := range u.Sums.ByClient {
		for _, r := range g.Rows {
			out.Total.Totals = out.Total.Plus(r.Totals)
		}
	}
	price, matching := priceFormat(out.Total.Cost), u.usersWith(u.Filter)
	out.Total.Price = price(out.Total.Cost)
	out.Table = tableOf("Users", "User", matching, price, func(_ string, r spending.Row) (name, link string) {
		return metricformat.OrNone(metricformat.User(r.User)), ""
	})
	if u.Month.Equal(spending.Month.Start(frame.Now)) { // Budgets are known only for the current month.
		out.Budgets = budgetsOf(matching, maxUserBudgets)
	}
	export := frame.Kubectl(frame.Namespace, "gangway", "usage", "--month="+out.MonthInURL, "--by=client,user", "-o", "csv")
	out.Commands = []snippet{{Title: "Export as CSV", Text: export}}
	return View{Tab: "usage", Title: "Users", template: "users.html", values: out}
}

// usersWith returns the usage rows and budgets of the client's users whose names contain part, ignoring case. It
// returns copies, because all browser tabs share the Sums.
func (u Users) usersWith(part string) (found []adminclient.GatewayUsage) {
	part = strings.ToLower(strings.TrimSpace(part))
	matches := func(policy, client, user string) bool {
		return policy == u.Client.Policy && client == u.Client.Name && strings.Contains(strings.ToLower(metricformat.OrNone(user)), part)
	}
	for _, g := range u.Sums.ByClient {
		kept := g
		kept.Rows, kept.Budgets = nil, nil
		for _, r := range g.Rows {
			if matches(r.Policy, r.Client, r.User) {
				kept.Rows = append(kept.Rows, r)
			}
		}
		for _, b := range g.Budgets {
			if b.User != "" && matches(b.FoundBy, b.Client, b.User) {
				kept.Budgets = append(kept.Budgets, b)
			}
		}
		found = append(found, kept)
	}
	return found
}
