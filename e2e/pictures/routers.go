package main

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// columnGap separates the cells in the tables of make bench-routers.
var columnGap = regexp.MustCompile(` {2,}`)

// traceTitles are by the name of a file, up to its first dot.
var traceTitles = map[string]string{"agent_trace": "Coding agents", "conversation_trace": "Chats", "synthetic_trace": "Long documents"}

// routerColumns are the columns of bars. Each has a scenario, and the title of a figure in the output.
var routerColumns = []struct{ title, load, scenario, figure string }{
	{"First token", "moderate load", "chat", "first token, s"},
	{"", "high load", "chat-high-load", "first token, s"},
	{"Whole answer", "moderate load", "chat", "whole answer, s"},
	{"", "high load", "chat-high-load", "whole answer, s"},
}

// routerRow is a row of the output's first table, by the titles of its columns.
type routerRow map[string]string

const routersLeft, routersColumn, routersLongestBar, routersRow, routersBar = 134.0, 140.0, 80.0, 19.0, 13.0

// drawRouters draws the mean time to the first token and to the whole answer on each trace, from the output of make bench-routers.
func drawRouters(output string) (*drawing, error) {
	rows := heldOutRows(output)
	if len(rows) == 0 {
		return nil, errors.New("the output has no held-out half of a trace; use that of make bench-routers with a TRACE")
	}
	d := &drawing{width: 700, height: 92, title: "Mean time to the first token and to the whole answer"}
	d.text("strong", 16, 24, d.title)
	d.text("muted", 16, 42, "Real routers before vLLM's real scheduler, on 8 simulated GPUs. Shorter is better.")
	for i, column := range routerColumns {
		x := routersLeft + float64(i)*routersColumn
		if column.title != "" {
			d.text("strong", x, 68, column.title)
		}
		d.text("muted", x, 84, column.load)
	}
	for _, trace := range distinct(rows, "traffic") {
		name, _, _ := strings.Cut(trace, ".")
		d.text("strong", 16, d.height+routersBar, cmp.Or(traceTitles[name], trace))
		d.height += routersRow
		ofTrace := slices.DeleteFunc(slices.Clone(rows), func(r routerRow) bool { return r["traffic"] != trace })
		if err := drawTrace(d, ofTrace); err != nil {
			return nil, fmt.Errorf("draw %s: %w", trace, err)
		}
		d.height += routersBar
	}
	return d, nil
}

// drawTrace adds a line for each router. Each column has its own scale.
func drawTrace(d *drawing, rows []routerRow) error {
	routers := distinct(rows, "router")
	for line, router := range routers {
		d.text("end", routersLeft-10, d.height+float64(line)*routersRow+routersBar-3, router)
	}
	for i, column := range routerColumns {
		seconds := make([]float64, len(routers))
		for line, router := range routers {
			at := slices.IndexFunc(rows, func(r routerRow) bool { return r["scenario"] == column.scenario && r["router"] == router })
			if at < 0 {
				continue
			}
			var err error
			seconds[line], err = strconv.ParseFloat(rows[at][column.figure], 64)
			if err != nil {
				return fmt.Errorf("read %q of %s: %w", column.figure, router, err)
			}
		}
		for line, router := range routers {
			x, y := routersLeft+float64(i)*routersColumn, d.height+float64(line)*routersRow
			if seconds[line] == 0 {
				d.text("muted", x, y+routersBar-3, "not measured")
				continue
			}
			color, width := "old", routersLongestBar*seconds[line]/slices.Max(seconds)
			if router == "Gangway" {
				color = "new"
			}
			d.rect(color, x, y, width, routersBar, 2)
			d.text("muted", x+width+6, y+routersBar-3, fmt.Sprintf("%.2f s", seconds[line]))
		}
	}
	d.height += float64(len(routers)) * routersRow
	return nil
}

// heldOutRows returns the rows of the traces' second halves, with which no constant was chosen. It leaves out earlier releases of
// Gangway.
func heldOutRows(output string) (rows []routerRow) {
	_, table, _ := strings.Cut(output, "\nscenario ")
	table, _, _ = strings.Cut("scenario "+table, "\n\n")
	lines := strings.Split(table, "\n")
	titles := columnGap.Split(lines[0], -1)
	for _, line := range lines[1:] {
		row := routerRow{}
		for i, cell := range columnGap.Split(line, len(titles)) {
			row[titles[i]] = cell
		}
		if row["use"] == "held out" && row["traffic"] != "generated" && !strings.HasPrefix(row["router"], "Gangway ") {
			rows = append(rows, row)
		}
	}
	return rows
}

// distinct returns the values of a column in the order of their first rows.
func distinct(rows []routerRow, title string) (values []string) {
	for _, row := range rows {
		if !slices.Contains(values, row[title]) {
			values = append(values, row[title])
		}
	}
	return values
}
