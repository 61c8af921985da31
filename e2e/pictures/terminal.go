package main

import (
	"fmt"
	"strings"
)

// shown are the commands of the demo that docs/testing.md shows, with their output, below the titles of their sections.
var shown = []string{
	"kubectl get ms sample",
	"kubectl get events ",
	"kubectl get ms too-big",
	"kubectl apply -f config/samples/invalid/vllmservice.yaml",
}

// columns is the width of the terminal. Longer lines continue on the next one.
const columns = 120

// drawTerminal draws a part of the output of hack/demo.sh: the commands that are shown.
func drawTerminal(output string) (*drawing, error) {
	lines, err := selectLines(output)
	if err != nil {
		return nil, err
	}
	const (
		margin     = 16.0
		lineHeight = 16.0
		charWidth  = 6.7
	)
	d := &drawing{title: "A part of the output of make demo", width: 2*margin + columns*charWidth}
	y := margin
	for _, line := range lines {
		class := "code"
		switch {
		case strings.HasPrefix(line, "== "):
			class += " new title"
			y += lineHeight / 2
		case strings.HasPrefix(line, "$ "):
			class += " strong"
		}
		for _, part := range wrap(line) {
			d.text(class, margin, y, part)
			y += lineHeight
		}
	}
	d.height = y
	return d, nil
}

// selectLines returns the lines of the commands that are shown, and the titles above them.
func selectLines(output string) ([]string, error) {
	var lines []string
	title, found, show := "", 0, false
	for line := range strings.Lines(output) {
		line = strings.TrimRight(line, "\r\n ")
		command, isCommand := strings.CutPrefix(line, "$ ")
		switch {
		case strings.HasPrefix(line, "== "):
			title, _, _ = strings.Cut(line, " (") // The time depends on the machine.
			show = false
			continue
		case strings.HasPrefix(line, "# "):
			show = false
		case isCommand:
			if show = found < len(shown) && strings.HasPrefix(command+" ", shown[found]); show {
				found++
				if title != "" {
					lines = append(lines, title)
					title = ""
				}
			}
		}
		if show && line != "" {
			lines = append(lines, line)
		}
	}
	if found < len(shown) {
		return nil, fmt.Errorf("the output of the demo does not contain the command %q; change the list in e2e/pictures/terminal.go", shown[found])
	}
	return lines, nil
}

// wrap splits a line at spaces, so that no part is longer than the terminal is wide.
func wrap(line string) []string {
	var parts []string
	for len(line) > columns {
		end := strings.LastIndex(line[:columns+1], " ")
		if end <= 2 {
			end = columns
		}
		parts = append(parts, line[:end])
		line = "  " + strings.TrimLeft(line[end:], " ")
	}
	return append(parts, line)
}
