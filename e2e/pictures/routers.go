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

// routerColumns are the columns of bars.
var routerColumns = []struct{ title, scenario string }{{"Moderate load", "chat"}, {"High load", "chat-high-load"}}

// routerRow is a row of the output's first table, by the titles of its columns.
type routerRow map[string]string

const routersLeft, routersColumn, routersLongestBar, routersRow, routersBar = 144.0, 276.0, 200.0, 19.0, 13.0

// drawRouters draws the mean time to the first token on each trace, from the output of make bench-routers.
func drawRouters(output string) (*drawing, error) {
	rows := heldOutRows(output)
	if len(rows) == 0 {
		return nil, errors.New("the output has no held-out half of a trace; use the output of make bench-routers with a TRACE")
	}
	d := &drawing{width: 700, height: 88, title: "Mean time to first token (TTFT)"}
	d.text("strong", 16, 24, d.title)
	d.text("muted", 16, 42, "Real routers in front of vLLM's real scheduler, on 8 simulated GPUs. Shorter is better.")
	d.text("muted", 16, 58, "Bars show the mean across seeds, and lines show the range from best to worst. Each group has its own scale.")
	for i, column := range routerColumns {
		d.text("strong", routersLeft+float64(i)*routersColumn, 86, column.title)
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
		times, longest := map[string]firstToken{}, 0.0
		for _, row := range rows {
			if row["scenario"] != column.scenario {
				continue
			}
			t, err := row.firstToken()
			if err != nil {
				return err
			}
			times[row["router"]], longest = t, max(longest, t.worst)
		}
		for line, router := range routers {
			x, y := routersLeft+float64(i)*routersColumn, d.height+float64(line)*routersRow
			times[router].draw(d, router, x, y, routersLongestBar/longest)
		}
	}
	d.height += float64(len(routers)) * routersRow
	return nil
}

// firstToken has the seconds of one router, over all seeds.
type firstToken struct{ mean, best, worst float64 }

func (r routerRow) firstToken() (firstToken, error) {
	var seconds []float64
	for cell := range strings.SplitSeq(r["first token, s"]+" "+r["first token of each seed, s"], " ") {
		value, err := strconv.ParseFloat(cell, 64)
		if err != nil {
			return firstToken{}, fmt.Errorf("read the first tokens of %s: %w", r["router"], err)
		}
		seconds = append(seconds, value)
	}
	mean, seeds := seconds[0], seconds[1:]
	return firstToken{mean, slices.Min(seeds), slices.Max(seeds)}, nil
}

// draw adds a bar, in which a second is scale pixels long.
func (t firstToken) draw(d *drawing, router string, x, y, scale float64) {
	if t.mean == 0 {
		d.text("muted", x, y+routersBar-3, "not measured")
		return
	}
	color := "old"
	if strings.HasPrefix(router, "Gangway") {
		color = "new"
	}
	d.rect(color, x, y, scale*t.mean, routersBar, 2)
	fmt.Fprintf(&d.body, `<path style="fill: none; stroke: var(--text)" d="M%.1f,%.1f v8 v-4 h%.1f v-4 v8"/>`+"\n",
		x+scale*t.best, y+routersBar/2-4, scale*(t.worst-t.best))
	d.text("muted", x+scale*t.worst+6, y+routersBar-3, fmt.Sprintf("%#.3g s", t.mean))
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
