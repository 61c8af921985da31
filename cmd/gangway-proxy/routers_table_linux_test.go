package main

import (
	"fmt"
	"os"
	"testing"
	"text/tabwriter"
)

// comparison prints a table with a column for each router. e2e/pictures reads it.
type comparison struct {
	table   *tabwriter.Writer
	routers []router
}

// newComparison returns a table that is printed when the benchmark ends.
func newComparison(b *testing.B, title string, routers []router) *comparison {
	c := &comparison{tabwriter.NewWriter(os.Stdout, 0, 0, 3, ' ', 0), routers}
	fmt.Fprint(c.table, title)
	for _, r := range routers {
		fmt.Fprint(c.table, "\t", r.name)
	}
	fmt.Fprintf(c.table, "\t%s ÷ best other\n", routers[0].name)
	b.ReportMetric(0, "ns/op")
	b.Cleanup(func() { _ = c.table.Flush() })
	return c
}

// add adds a row with the value of each router. best is slices.Min or slices.Max, or nil for a row without a ratio.
func (c *comparison) add(name string, best func([]float64) float64, valueOf func(router int) float64) {
	fmt.Fprint(c.table, name)
	values := make([]float64, len(c.routers))
	for i := range values {
		values[i] = valueOf(i)
		fmt.Fprintf(c.table, "\t%.2f", values[i])
	}
	fmt.Fprint(c.table, "\t")
	if best != nil && len(values) > 1 {
		fmt.Fprintf(c.table, "%.2f", values[0]/best(values[1:]))
	}
	fmt.Fprintln(c.table)
}
