package page

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/metricformat"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// MonthLayout is the time layout of a month in the console's URLs.
const MonthLayout = "2006-01"

// maxUsageRows limits each list on the usage page. kubectl gangway usage shows all rows.
const maxUsageRows = 50

// Sums holds a month's usage totals by day, client and model, as kubectl gangway usage reports them.
type Sums struct {
	Query                    spending.Query
	ByDay, ByClient, ByModel []adminclient.GatewayUsage
	// Time is when the totals were read. Failures holds the errors of the Gateways that are missing from the totals.
	Time     time.Time
	Failures error
}

// Usage holds the data for the page that shows one month's usage.
type Usage struct {
	// Month is the first day of the month.
	Month time.Time
	// Sums holds the month's totals. If Err is set, they are the last totals that could be read.
	Sums Sums
	Err  error
}

type usageValues struct {
	Month, Previous, Next string
	Gaps                  []string
	Total                 usageRow
	Charts                []dayChart
	Budgets               budgetList
	Tables                []usageTable
	Commands              []snippet
}

type usageTable struct {
	Title, Column string
	Rows          []usageRow
	Omitted       int
}

type usageRow struct {
	// Name labels the row. Scope names the Gateway and policy, to distinguish rows with the same name.
	Name, Scope string
	// Link is the URL of the page that lists a client's users. It is empty for other rows.
	Link string
	spending.Totals
	Price, Bar string
}

func (r usageRow) CachedShare() string { return roughPercent(float64(r.Cached), float64(r.Input)) }
func (r usageRow) ShortInput() string  { return short(float64(r.Input)) }
func (r usageRow) ShortOutput() string { return short(float64(r.Output)) }

// OutputOfRequest returns the mean number of output tokens per request. The row must have at least one request.
func (r usageRow) OutputOfRequest() string { return whole(float64(r.Output) / float64(r.Requests)) }

type budgetList struct {
	Items   []budget
	Omitted int
}

type budget struct {
	metricformat.Budget
	Name, Scope, Bar string
	Tone             modellist.Tone
}

// View returns the usage page, with the month's charts, its tables of clients and models, and the current budgets.
func (u Usage) View(frame Frame) View {
	out := usageValues{Month: u.Month.Format("January 2006"), Previous: u.Month.AddDate(0, -1, 0).Format(MonthLayout), Gaps: u.gaps()}
	next := u.Month.AddDate(0, 1, 0)
	isCurrent := next.After(frame.Now)
	if !isCurrent {
		out.Next = next.Format(MonthLayout)
	}
	days := map[string]spending.Totals{}
	for _, g := range u.Sums.ByDay {
		for _, r := range g.Rows {
			days[r.Day], out.Total.Totals = days[r.Day].Plus(r.Totals), out.Total.Plus(r.Totals)
		}
	}
	price := priceFormat(out.Total.Cost)
	out.Total.Price = price(out.Total.Cost)
	out.Charts = dayCharts(u.Month, days, price)
	out.Tables = []usageTable{
		tableOf("Clients", "Client", u.Sums.ByClient, price, u.labelClient),
		tableOf("Models", "Model", u.Sums.ByModel, price, func(_ string, r spending.Row) (name, link string) { return r.Model, "" }),
	}
	if isCurrent { // Budgets are known only for the current month.
		out.Budgets = budgetsOf(u.Sums.ByClient, maxUsageRows)
	}
	export := frame.Kubectl(frame.Namespace, "gangway", "usage", "--month="+u.Month.Format(MonthLayout), "--by=day,client,model", "-o", "csv")
	out.Commands = []snippet{{Title: "Export as CSV", Text: export}}
	return View{Tab: "usage", Title: "Usage", template: "usage.html", values: out}
}

// priceFormat returns a function that formats costs with the number of decimals that suits total, so that all parts of
// the total look consistent.
func priceFormat(total spending.Money) func(spending.Money) string {
	return func(cost spending.Money) string {
		return grouped(metricformat.Rounded(cost, metricformat.DecimalsFor(total)))
	}
}

// labeler returns the name to show for a usage row, and the URL that the name links to, or "" for no link.
type labeler func(gateway string, r spending.Row) (name, link string)

func (u Usage) labelClient(gateway string, r spending.Row) (name, link string) {
	if r.Client != "" {
		link = Client{gateway, r.Policy, r.Client}.usersURL(u.Month)
	}
	return metricformat.OrNone(r.Client), link
}

func (u Usage) gaps() (gaps []string) {
	switch {
	case errors.Is(u.Err, ttlcache.ErrPending):
		return []string{"Loading usage."}
	case u.Err != nil && u.Sums.Time.IsZero():
		return []string{"Usage is not shown: " + u.Err.Error()}
	case u.Err != nil:
		gaps = append(gaps, fmt.Sprintf("Usage was last updated at %s: %s", clock(u.Sums.Time), u.Err))
	case u.Sums.Failures != nil:
		gaps = append(gaps, "The totals are incomplete: "+u.Sums.Failures.Error())
	}
	return append(gaps, metricformat.UsageNotes(u.Sums.Query, u.Sums.ByClient)...)
}

// tableOf builds a usage table with the most expensive rows first. As in the output of kubectl gangway usage, the
// Gateway and the policy are shown only if they differ between rows.
func tableOf(title, column string, gateways []adminclient.GatewayUsage, price func(spending.Money) string, label labeler) usageTable {
	type located struct {
		gateway string
		*spending.Row
	}
	var all []located
	scopes, size := map[[2]string]bool{}, tokensOf
	for _, g := range gateways {
		for i := range g.Rows {
			r := &g.Rows[i]
			all = append(all, located{g.Gateway, r})
			scopes[[2]string{g.Gateway, r.Policy}] = true
			if !r.Cost.IsZero() {
				size = costOf
			}
		}
	}
	slices.SortStableFunc(all, func(a, b located) int { return cmp.Or(b.Cost.Compare(a.Cost), cmp.Compare(b.Tokens(), a.Tokens())) })
	t := usageTable{Title: title, Column: column, Omitted: max(0, len(all)-maxUsageRows)}
	for _, r := range all[:len(all)-t.Omitted] {
		name, link := label(r.gateway, *r.Row)
		out := usageRow{Name: metricformat.QuoteUnprintable(name), Link: link, Totals: r.Totals, Price: price(r.Cost), Bar: percentOf(size(r.Totals), size(all[0].Totals))}
		if len(scopes) > 1 {
			out.Scope = scopeOf(r.gateway, r.Policy)
		}
		t.Rows = append(t.Rows, out)
	}
	return t
}

func scopeOf(gateway, policy string) string {
	if policy == "" {
		return "Gateway " + gateway
	}
	return "Gateway " + gateway + ", policy " + policy
}

// nearlySpent is the fraction of a budget at which its bar turns to the warning colour.
const nearlySpent = 0.8

// budgetsOf returns up to most budgets, starting with the budget of which the largest fraction is spent.
func budgetsOf(gateways []adminclient.GatewayUsage, most int) budgetList {
	type located struct {
		gateway string
		ratio   float64
		*spending.Budget
	}
	var all []located
	for _, g := range gateways {
		for i := range g.Budgets {
			b := &g.Budgets[i]
			all = append(all, located{g.Gateway, b.Ratio(b.Spent), b})
		}
	}
	slices.SortStableFunc(all, func(a, b located) int { return cmp.Compare(b.ratio, a.ratio) })
	list := budgetList{Omitted: max(0, len(all)-most)}
	for _, b := range all[:len(all)-list.Omitted] {
		name := cmp.Or(metricformat.User(b.User), metricformat.QuoteUnprintable(metricformat.OrNone(b.Client)))
		out := budget{Budget: metricformat.OfBudget(*b.Budget), Name: name, Bar: percentOf(b.ratio, 1), Tone: modellist.Serving}
		if len(gateways) > 1 {
			out.Scope = scopeOf(b.gateway, "")
		}
		if b.ratio >= 1 {
			out.Tone = modellist.Failing
		} else if b.ratio >= nearlySpent {
			out.Tone = modellist.Changing
		}
		list.Items = append(list.Items, out)
	}
	return list
}
