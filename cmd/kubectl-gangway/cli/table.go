package cli

import (
	"fmt"
	"io"
	"strings"
)

// Cell is the text of a table cell, with a function that colors it. Paint is nil for plain text.
type Cell struct {
	Text  string
	Paint func(string) string
}

// Cells returns an uncolored cell for each text.
func Cells(texts ...string) []Cell {
	cells := make([]Cell, len(texts))
	for i := range texts {
		cells[i].Text = texts[i]
	}
	return cells
}

// Table is a list of rows that are printed in aligned columns. The first row is the header. Color codes do not count
// toward a column's width, and columns without any values are omitted.
type Table [][]Cell

// Add appends a row to the table.
func (t *Table) Add(row ...Cell) { *t = append(*t, row) }

// Write prints the table, unless it contains only the header. If width is not 0, lines are truncated to that many
// characters.
func (t Table) Write(w io.Writer, width int) {
	if len(t) == 1 {
		return
	}
	widths := make([]int, len(t[0]))
	for _, row := range t[1:] {
		for column, c := range row {
			if c.Text != "" {
				widths[column] = max(widths[column], len([]rune(c.Text)), len([]rune(t[0][column].Text)))
			}
		}
	}
	for _, row := range t {
		line, pad, used := "", 0, 0
		for column, c := range row {
			if widths[column] == 0 {
				continue
			}
			if c.Text != "" && (width <= 0 || used < width) {
				text, needed := c.Text, pad+len([]rune(c.Text))
				if hasVisibleCell(row[column+1:], widths[column+1:]) {
					needed++ // Leave space for the ellipsis that shows that later cells are missing.
				}
				if left := width - used; width > 0 && needed > left {
					pad = min(pad, left-1)
					text = string([]rune(text)[:left-pad-1]) + "…"
				}
				used += pad + len([]rune(text))
				if c.Paint != nil {
					text = c.Paint(text)
				}
				line += strings.Repeat(" ", pad) + text
				pad = 0
			}
			pad += widths[column] - len([]rune(c.Text)) + 3
		}
		fmt.Fprintln(w, line)
	}
}

func hasVisibleCell(cells []Cell, widths []int) bool {
	for i, c := range cells {
		if c.Text != "" && widths[i] > 0 {
			return true
		}
	}
	return false
}
