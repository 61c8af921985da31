package page

import (
	"strconv"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// dayChart is a bar chart with one column for each day of a month.
type dayChart struct {
	Title, Top, Middle string
	Columns            []column
}

type column struct {
	Day int
	// Title is the tooltip text with the exact value, and Height is the column's height as an SVG percentage.
	Title, Height string
}

// IsLabelled reports whether the axis shows this column's day number, which it does for the first day and every fifth
// day.
func (c column) IsLabelled() bool { return c.Day == 1 || c.Day%5 == 0 }

func tokensOf(t spending.Totals) float64 { return float64(t.Tokens()) }

func costOf(t spending.Totals) float64 {
	approximate, _ := strconv.ParseFloat(t.Cost.String(), 64) // A cost is always a valid decimal number.
	return approximate
}

// dayCharts returns the charts of cost and tokens per day, given a month's totals keyed by date. It omits a chart whose
// values are all zero, such as the cost chart if no model has a price.
func dayCharts(month time.Time, days map[string]spending.Totals, price func(spending.Money) string) (charts []dayChart) {
	add := func(title string, size func(spending.Totals) float64, exact func(spending.Totals) string) {
		top := 0.0
		for _, t := range days {
			top = max(top, size(t))
		}
		if top == 0 {
			return
		}
		top = roundUp(top)
		label := short
		if top < 1 {
			label = func(n float64) string { return strings.TrimRight(strconv.FormatFloat(n, 'f', 9, 64), "0") }
		}
		c := dayChart{Title: title, Top: label(top), Middle: label(top / 2)}
		for day := month; day.Month() == month.Month(); day = day.AddDate(0, 0, 1) {
			t := days[day.Format(time.DateOnly)]
			c.Columns = append(c.Columns, column{day.Day(), day.Format("January 2") + ": " + exact(t), percentOf(size(t), top)})
		}
		charts = append(charts, c)
	}
	add("Cost by day", costOf, func(t spending.Totals) string { return price(t.Cost) })
	add("Tokens by day", tokensOf, func(t spending.Totals) string { return grouped(t.Input) + " input, " + grouped(t.Output) + " output" })
	return charts
}
