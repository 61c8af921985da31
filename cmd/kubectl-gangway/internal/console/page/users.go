package page

import (
	"net/url"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/metricformat"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// UsersPath is the path of the view Users.
const UsersPath = "/usage/users"

// maxUserBudgets keeps the table of users on the first screen. The filter finds the other budgets.
const maxUserBudgets = 8

// Client is a client in the usage of a Gateway. Gateway and Policy are NAMESPACE/NAME.
type Client struct{ Gateway, Policy, Name string }

// ClientOf reads the parameters of a link to the users of a client.
func ClientOf(values url.Values) Client {
	return Client{values.Get("gateway"), values.Get("policy"), values.Get("client")}
}

func (c Client) usersURL(month time.Time) string {
	return UsersPath + "?" + url.Values{"month": {month.Format(MonthLayout)}, "gateway": {c.Gateway}, "policy": {c.Policy}, "client": {c.Name}}.Encode()
}

// Users is the view of the users of one client in a month. Sums.ByClient has the users of all clients of its Gateway.
type Users struct {
	Usage
	Client Client
	// Filter is a part of the names to show, in any case.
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

// View arranges the values. The total is always the whole client's.
func (v Users) View(frame Frame) View {
	v.Sums.ByClient = v.usersWith("")
	out := usersValues{
		Client: metricformat.QuoteUnprintable(metricformat.OrNone(v.Client.Name)), Month: v.Month.Format("January 2006"), MonthInURL: v.Month.Format(MonthLayout),
		Filter: v.Filter, Gaps: v.gaps(),
	}
	for _, g := range v.Sums.ByClient {
		for _, r := range g.Rows {
			out.Total.Totals = out.Total.Plus(r.Totals)
		}
	}
	price, matching := priceFormat(out.Total.Cost), v.usersWith(v.Filter)
	out.Total.Price = price(out.Total.Cost)
	out.Table = tableOf("Users", "User", matching, price, func(_ string, r spending.Row) (name, link string) {
		return metricformat.OrNone(metricformat.User(r.User)), ""
	})
	if v.Month.Equal(spending.Month.Start(frame.Now)) { // Budgets are known only for the present.
		out.Budgets = budgetsOf(matching, maxUserBudgets)
	}
	export := frame.Kubectl(frame.Namespace, "gangway", "usage", "--month="+out.MonthInURL, "--by=client,user", "-o", "csv")
	out.Commands = []snippet{{Title: "Export as CSV", Text: export}}
	return View{Tab: "usage", Title: "Users", template: "users.html", values: out}
}

// usersWith returns the rows and budgets of the client's users whose names contain a text, in any case.
// It copies them, since all tabs share the Sums.
func (v Users) usersWith(part string) (found []adminclient.GatewayUsage) {
	part = strings.ToLower(strings.TrimSpace(part))
	matches := func(policy, client, user string) bool {
		return policy == v.Client.Policy && client == v.Client.Name && strings.Contains(strings.ToLower(metricformat.OrNone(user)), part)
	}
	for _, g := range v.Sums.ByClient {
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
