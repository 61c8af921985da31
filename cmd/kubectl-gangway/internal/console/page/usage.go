package page

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/admin"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/fleet"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/recent"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/snippets"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/figures"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// MonthLayout is the form of a month in the URL.
const MonthLayout = "2006-01"

// maxUsageRows limits each list. kubectl gangway usage has all.
const maxUsageRows = 50

// Sums are the answers of kubectl gangway usage for a month.
type Sums struct {
	Query                    spending.Query
	ByDay, ByClient, ByModel []admin.GatewayUsage
	// Time is when they were read, and Failures names the Gateways that they lack.
	Time     time.Time
	Failures error
}

// Usage is the view of a month.
type Usage struct {
	// Month is its first day.
	Month time.Time
	// After an error, Sums are the last ones that could be read.
	Sums Sums
	Err  error
}

type usageValues struct {
	Month, Previous, Next string
	Gaps                  []string
	Total                 usageRow
	Charts                []dayChart
	Budgets               []budget
	MoreBudgets           int
	Tables                []usageTable
	Commands              []snippets.Snippet
}

type usageTable struct {
	Title, Column string
	Rows          []usageRow
	Omitted       int
}

type usageRow struct {
	// Scope tells equal names apart.
	Name, Scope string
	spending.Totals
	Price, Bar string
}

func (r usageRow) CachedShare() string { return roughPercent(float64(r.Cached), float64(r.Input)) }
func (r usageRow) ShortInput() string  { return short(float64(r.Input)) }
func (r usageRow) ShortOutput() string { return short(float64(r.Output)) }

// OutputOfRequest is the mean. It needs at least one request.
func (r usageRow) OutputOfRequest() string { return whole(float64(r.Output) / float64(r.Requests)) }

type budget struct {
	figures.Budget
	Client, Scope, Bar string
	Tone               fleet.Tone
	ratio              float64
}

// View arranges the values.
func (v Usage) View(frame Frame) View {
	out := usageValues{Month: v.Month.Format("January 2006"), Previous: v.Month.AddDate(0, -1, 0).Format(MonthLayout), Gaps: v.gaps()}
	next := v.Month.AddDate(0, 1, 0)
	isCurrent := next.After(frame.Now)
	if !isCurrent {
		out.Next = next.Format(MonthLayout)
	}
	days := map[string]spending.Totals{}
	for _, g := range v.Sums.ByDay {
		for _, r := range g.Rows {
			days[r.Day], out.Total.Totals = days[r.Day].Plus(r.Totals), out.Total.Plus(r.Totals)
		}
	}
	price := func(cost spending.Money) string {
		return grouped(figures.Rounded(cost, figures.DecimalsFor(out.Total.Cost)))
	}
	out.Total.Price = price(out.Total.Cost)
	out.Charts = dayCharts(v.Month, days, price)
	out.Tables = []usageTable{
		tableOf("Clients", "Client", v.Sums.ByClient, price, func(r spending.Row) string { return figures.OrNone(r.Client) }),
		tableOf("Models", "Model", v.Sums.ByModel, price, func(r spending.Row) string { return r.Model }),
	}
	if isCurrent { // Budgets are known only for the present.
		all := budgetsOf(v.Sums.ByClient)
		out.MoreBudgets = max(0, len(all)-maxUsageRows)
		out.Budgets = all[:len(all)-out.MoreBudgets]
	}
	export := frame.Kubectl(frame.Namespace, "gangway", "usage", "--month="+v.Month.Format(MonthLayout), "--by=day,client,model", "-o", "csv")
	out.Commands = []snippets.Snippet{{Title: "For a spreadsheet", Text: export}}
	return View{Tab: "usage", Title: "Usage", template: "usage.html", values: out}
}

func (v Usage) gaps() (gaps []string) {
	switch {
	case errors.Is(v.Err, recent.ErrPending):
		return []string{"The usage is being read."}
	case v.Err != nil && v.Sums.Time.IsZero():
		return []string{"Usage is not shown: " + v.Err.Error()}
	case v.Err != nil:
		gaps = append(gaps, fmt.Sprintf("The usage is that of %s: %s", clock(v.Sums.Time), v.Err))
	case v.Sums.Failures != nil:
		gaps = append(gaps, "The sums are not complete: "+v.Sums.Failures.Error())
	}
	return append(gaps, figures.UsageNotes(v.Sums.Query, v.Sums.ByClient)...)
}

// tableOf puts the most expensive first. As in the table of the command, the Gateway and the policy appear only if they differ.
func tableOf(title, column string, gateways []admin.GatewayUsage, price func(spending.Money) string, name func(spending.Row) string) usageTable {
	t := usageTable{Title: title, Column: column}
	scopes, hasCost := map[string]bool{}, false
	for _, g := range gateways {
		for _, r := range g.Rows {
			scope := scopeOf(g.Gateway, r.Policy)
			t.Rows = append(t.Rows, usageRow{Name: figures.QuoteUnprintable(name(r)), Scope: scope, Totals: r.Totals, Price: price(r.Cost)})
			scopes[scope], hasCost = true, hasCost || !r.Cost.IsZero()
		}
	}
	slices.SortStableFunc(t.Rows, func(a, b usageRow) int { return cmp.Or(b.Cost.Compare(a.Cost), cmp.Compare(b.Tokens(), a.Tokens())) })
	t.Omitted = max(0, len(t.Rows)-maxUsageRows)
	t.Rows = t.Rows[:len(t.Rows)-t.Omitted]
	size := tokensOf
	if hasCost {
		size = costOf
	}
	for i := range t.Rows {
		t.Rows[i].Bar = percentOf(size(t.Rows[i].Totals), size(t.Rows[0].Totals))
		if len(scopes) == 1 {
			t.Rows[i].Scope = ""
		}
	}
	return t
}

func scopeOf(gateway, policy string) string {
	if policy == "" {
		return "Gateway " + gateway
	}
	return "Gateway " + gateway + ", policy " + policy
}

// nearlySpent is the part of a budget from which its bar warns.
const nearlySpent = 0.8

// budgetsOf puts the fullest first.
func budgetsOf(gateways []admin.GatewayUsage) (all []budget) {
	for _, g := range gateways {
		for _, b := range g.Budgets {
			out := budget{Budget: figures.OfBudget(b), Client: figures.QuoteUnprintable(figures.OrNone(b.Client)), Tone: fleet.Serving, ratio: b.Ratio(b.Spent)}
			out.Bar = percentOf(out.ratio, 1)
			if len(gateways) > 1 {
				out.Scope = scopeOf(g.Gateway, "")
			}
			if out.ratio >= 1 {
				out.Tone = fleet.Failing
			} else if out.ratio >= nearlySpent {
				out.Tone = fleet.Changing
			}
			all = append(all, out)
		}
	}
	slices.SortStableFunc(all, func(a, b budget) int { return cmp.Compare(b.ratio, a.ratio) })
	return all
}
