package main

import (
	"fmt"
	"io"
	"time"
)

// logPeriod is how often a line in a log grows.
const logPeriod = 45 * time.Second

// line is the one line of output that a build has. On a terminal it is written again and again. In a log, which cannot
// be overwritten, it grows.
type line struct {
	out      io.Writer
	terminal bool
	name     string
	start    time.Time
	updated  time.Time
}

func (p *provider) beginLine(name string) *line {
	p.printf("building %s:", name)
	return &line{out: p.out, terminal: p.terminal, name: name, start: time.Now()}
}

func (l *line) update(now time.Time, percent int64) {
	switch {
	case l.terminal:
		l.rewrite(fmt.Sprintf("%d%%", percent))
	case now.Sub(l.updated) >= logPeriod:
		fmt.Fprintf(l.out, " %d%%,", percent)
	default:
		return
	}
	l.updated = now
}

// end says how the build has ended. The error itself is left to the caller.
func (l *line) end(err error) {
	result := fmt.Sprintf("done in %s\n", time.Since(l.start).Round(time.Second))
	if err != nil {
		result = "failed\n"
	}
	if l.terminal {
		l.rewrite(result)
	} else {
		fmt.Fprint(l.out, " ", result)
	}
}

func (l *line) rewrite(text string) { fmt.Fprintf(l.out, "\r\x1b[Kbuilding %s: %s", l.name, text) }
