package page

import (
	"strconv"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

// dayChart has a column for each day of a month.
type dayChart struct {
	Title, Top, Middle string
	Columns            []column
}

type column struct {
	Day int
	// Title has the exact value, and Height is a length for an SVG.
	Title, Height string
}

// IsLabelled picks the days that the axis names.
func (c column) IsLabelled() bool { return c.Day == 1 || c.Day%5 == 0 }

func tokensOf(t spending.Totals) float64 { return float64(t.Tokens()) }

func costOf(t spending.Totals) float64 {
	approximate, _ := strconv.ParseFloat(t.Cost.String(), 64) // It is a decimal number.
	return approximate
}

// dayCharts gets the totals by their date. It leaves out the cost if nothing has a price.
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
