package gateway

import (
	"bufio"
	"encoding/csv"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/adminclient"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/metricformat"
	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// usageSheet is the result of a usage query, which can be written as a table for a terminal or as CSV for a
// spreadsheet.
type usageSheet struct {
	query    spending.Query
	gateways []adminclient.GatewayUsage
	now      time.Time
}

// usageLine is one usage row of a Gateway, with the budgets of the row's client or user.
type usageLine struct {
	gateway string
	*spending.Row
	budgets []spending.Budget
}

// nameColumn is a column that identifies what a usage line is about, such as its client or model.
type nameColumn struct {
	heading string
	of      func(usageLine) string
	// isScope is true if the table omits the column when all lines have the same value in it.
	isScope bool
}

func (s usageSheet) nameColumns() []nameColumn {
	columns := []nameColumn{{"gateway", func(l usageLine) string { return l.gateway }, true}}
	if s.query.ByDay {
		columns = append(columns, nameColumn{"day", func(l usageLine) string { return l.Day }, false})
	}
	if s.query.ByClient {
		columns = append(columns,
			nameColumn{"policy", func(l usageLine) string { return l.Policy }, true}, nameColumn{"client", func(l usageLine) string { return l.Client }, false})
	}
	if s.query.ByUser {
		columns = append(columns, nameColumn{"user", func(l usageLine) string { return metricformat.User(l.User) }, false})
	}
	if s.query.ByModel {
		columns = append(columns, nameColumn{"model", func(l usageLine) string { return l.Model }, false})
	}
	return columns
}

// showsBudgets reports whether the output includes budgets. That requires one line per client or user, and a period
// that includes today, because budgets are known only for the present.
func (s usageSheet) showsBudgets() bool {
	today := s.now.UTC().Format(time.DateOnly)
	return s.query.ByClient && !s.query.ByDay && !s.query.ByModel && s.query.From <= today && today <= s.query.To
}

func (s usageSheet) lines() (lines []usageLine) {
	type budgetOwner struct{ foundBy, client, user string }
	for _, g := range s.gateways {
		budgets := map[budgetOwner][]spending.Budget{}
		for _, b := range g.Budgets {
			if s.query.ByUser && b.User == "" {
				continue // Omit a whole client's budget from a per-user report. It would appear on the line without a user, which covers only part of what that budget counts.
			}
			h := budgetOwner{b.FoundBy, b.Client, b.User}
			budgets[h] = append(budgets[h], b)
		}
		for i := range g.Rows {
			r := &g.Rows[i]
			lines = append(lines, usageLine{g.Gateway, r, budgets[budgetOwner{r.Policy, r.Client, r.User}]})
		}
	}
	return lines
}

var numberHeadings = []string{"requests", "input", "cached", "output", "cost"}

func numbers(t spending.Totals, cost string) []string {
	return []string{strconv.FormatInt(t.Requests, 10), strconv.FormatInt(t.Input, 10), strconv.FormatInt(t.Cached, 10), strconv.FormatInt(t.Output, 10), cost}
}

func (s usageSheet) writeTable(w io.Writer) {
	lines := s.lines()
	if len(lines) == 0 {
		return
	}
	columns := slices.DeleteFunc(s.nameColumns(), func(c nameColumn) bool {
		return c.isScope && !slices.ContainsFunc(lines, func(l usageLine) bool { return c.of(l) != c.of(lines[0]) })
	})
	var total spending.Row
	for _, l := range lines {
		total.Add(*l.Row)
	}
	decimals, showsBudgets := metricformat.DecimalsFor(total.Cost), s.showsBudgets()
	table := cli.Table{cli.Cells(strings.Fields(strings.ToUpper(strings.Join(append(headings(columns), "budget", "estimated"), " ")))...)}
	for _, l := range lines {
		var texts []string
		for _, c := range columns {
			texts = append(texts, metricformat.QuoteUnprintable(metricformat.OrNone(c.of(l))))
		}
		texts = append(texts, numbers(l.Totals, metricformat.Rounded(l.Cost, decimals))...)
		budgets := ""
		if showsBudgets {
			budgets = describeBudgets(l)
		}
		table.Add(cli.Cells(append(texts, budgets, describeEstimated(l.Estimated, decimals))...)...)
	}
	if len(lines) > 1 {
		texts := make([]string, len(columns))
		texts[0] = "(total)"
		texts = append(texts, numbers(total.Totals, metricformat.Rounded(total.Cost, decimals))...)
		table.Add(cli.Cells(append(texts, "", describeEstimated(total.Estimated, decimals))...)...)
	}
	out := bufio.NewWriter(w)
	table.Write(out, 0)
	_ = out.Flush() // Like the other tables, ignore a closed pipe.
}

func headings(columns []nameColumn) (all []string) {
	for _, c := range columns {
		all = append(all, c.heading)
	}
	return append(all, numberHeadings...)
}

// writeCSV writes the usage as CSV without rounding. The columns depend only on the query, not on the data.
// Spreadsheets refer to columns by position, so add new columns at the end.
func (s usageSheet) writeCSV(w io.Writer) error {
	out, columns, showsBudgets := csv.NewWriter(w), s.nameColumns(), s.showsBudgets()
	hasBudgetColumn := s.query.ByClient && !s.query.ByDay && !s.query.ByModel
	record := headings(columns)
	if hasBudgetColumn {
		record = append(record, "budget")
	}
	record = append(record, "cache_write")
	for _, heading := range numberHeadings {
		record = append(record, "estimated_"+heading)
	}
	_ = out.Write(record) // The CSV writer keeps its first error, which is returned below.
	for _, l := range s.lines() {
		record = record[:0]
		for _, c := range columns {
			if c.heading == "day" { // Not escaped, so that a spreadsheet reads it as a date.
				record = append(record, l.Day)
			} else {
				record = append(record, asText(c.of(l)))
			}
		}
		record = append(record, numbers(l.Totals, l.Cost.String())...)
		if showsBudgets {
			record = append(record, asText(describeBudgets(l)))
		} else if hasBudgetColumn {
			record = append(record, "")
		}
		record = append(record, strconv.FormatInt(l.CacheWrite, 10))
		record = append(record, numbers(l.Estimated, l.Estimated.Cost.String())...)
		_ = out.Write(record)
	}
	out.Flush()
	return out.Error()
}

// describeEstimated describes the estimated part of the usage, such as "0.12 for 4200 tokens". It returns "" if nothing
// was estimated.
func describeEstimated(t spending.Totals, decimals int) string {
	if t.Requests == 0 {
		return ""
	}
	return fmt.Sprintf("%s for %d tokens", metricformat.Rounded(t.Cost, decimals), t.Tokens())
}

// describeBudgets describes the state of each of the line's budgets, such as "12.50 of 500 this month (2%)".
func describeBudgets(l usageLine) string {
	var texts []string
	for _, b := range l.budgets {
		words := metricformat.OfBudget(b)
		texts = append(texts, fmt.Sprintf("%s %s (%s)", words.Amounts, words.Period, words.State))
	}
	return strings.Join(texts, "; ")
}

var (
	// formula matches the positions at which a spreadsheet would start a formula. That includes the position after a
	// semicolon, which separates cells in many locales.
	formula = regexp.MustCompile(`(^|;)([ "]*[=+\-@＝＋－＠])`)
	// number matches names that a spreadsheet would convert to a number or a date, such as 007, 1e5 or 3-4.
	number = regexp.MustCompile(`^ *[0-9.,][0-9.,:/ eE+\-]*$`)
	// dateOrTruth matches names with letters that a spreadsheet would convert to a date or a boolean, such as true,
	// may-1 or 2dec.
	dateOrTruth = regexp.MustCompile(`(?i)^(true|false|` + monthName + `[-./ ]?[0-9][-./ 0-9]*|[0-9]+[-./ ]?` + monthName + `[-./ 0-9]*)$`)
)

const monthName = `(jan(uary)?|feb(ruary)?|mar(ch)?|apr(il)?|may|june?|july?|aug(ust)?|sep(t|tember)?|oct(ober)?|nov(ember)?|dec(ember)?)`

// asText escapes a name for CSV by inserting an apostrophe before anything that a spreadsheet would evaluate as a
// formula or convert to another type.
func asText(name string) string {
	name = metricformat.QuoteUnprintable(name)
	if number.MatchString(name) || dateOrTruth.MatchString(name) {
		return "'" + name
	}
	return formula.ReplaceAllString(name, "$1'$2")
}
