package main

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
)

// columnGap separates the cells in the tables of BenchmarkRouters.
var columnGap = regexp.MustCompile(` {2,}`)

// drawFirstTokens draws the mean time to the first token of each router, from the output of BenchmarkRouters.
func drawFirstTokens(output string) (*drawing, error) {
	routers, err := cellsOf(output, "requests of the trace")
	if err != nil {
		return nil, err
	}
	groups := []string{"one replica", "two replicas"}
	seconds := make([][]float64, len(groups))
	for i, group := range groups {
		seconds[i], err = numbersOf(output, group+": mean first token, s")
		if err != nil {
			return nil, err
		}
	}

	const left, top, longestBar, row, bar, gap = 210.0, 62.0, 370.0, 20.0, 14.0, 14.0
	scale := longestBar / slices.Max(slices.Concat(seconds...))
	d := &drawing{width: 640, height: top, title: "Mean time to the first token"}
	d.text("strong", 16, 24, d.title)
	d.text("muted", 16, 42, "A trace of real chats on 8 simulated engines. Shorter is better.")
	for i, group := range groups {
		d.text("muted", 16, d.height+bar-3, group)
		for j, value := range seconds[i] {
			color, baseline := "old", d.height+bar-3
			if routers[j] == "Gangway" {
				color = "new"
			}
			d.text("end", left-10, baseline, routers[j])
			d.rect(color, left, d.height, scale*value, bar, 2)
			d.text("muted", left+scale*value+6, baseline, fmt.Sprintf("%.2f s", value))
			d.height += row
		}
		d.height += gap
	}
	return d, nil
}

// cellsOf returns the cell of each router in the row with a label. The last cell of a row is a ratio.
func cellsOf(output, label string) ([]string, error) {
	row := regexp.MustCompile(regexp.QuoteMeta(label) + ".*").FindString(output)
	cells := columnGap.Split(row, -1)
	if len(cells) < 3 {
		return nil, fmt.Errorf("the output has no row %q; use that of make bench-routers with a TRACE", label)
	}
	return cells[1 : len(cells)-1], nil
}

func numbersOf(output, label string) ([]float64, error) {
	cells, err := cellsOf(output, label)
	if err != nil {
		return nil, err
	}
	numbers := make([]float64, len(cells))
	for i, cell := range cells {
		numbers[i], err = strconv.ParseFloat(cell, 64)
		if err != nil {
			return nil, fmt.Errorf("read the row %q: %w", label, err)
		}
	}
	return numbers, nil
}
