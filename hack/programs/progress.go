package main

import (
	"bufio"
	"io"
	"strings"
	"time"
)

// What compiling takes, as bytes of source: a package costs a process, and a program a linker's run.
const (
	packageCost = 8 << 10
	linkCost    = 2 << 20
)

// progress estimates how far a build is from the packages that were started. It gives no time that is left, because
// packages of one size differ too much in how long they take.
type progress struct {
	cost        map[string]int64
	total, done int64
}

func newProgress(cost map[string]int64) *progress {
	p := &progress{cost: cost}
	for _, c := range cost {
		p.total += c
	}
	return p
}

// started counts a package. It returns false for a line that names none.
func (p *progress) started(pkg string) bool {
	cost, ok := p.cost[pkg]
	if !ok {
		return false
	}
	delete(p.cost, pkg)
	p.done += cost
	return true
}

func (p *progress) percent() int64 { return p.done * 100 / p.total }

// report reads what go build prints, a line for each package that it starts to compile, and returns all
// other lines.
func report(stderr io.Reader, progress *progress, shown *line) string {
	lines := make(chan string)
	go func() {
		defer close(lines)
		s := bufio.NewScanner(stderr)
		s.Buffer(nil, 16<<20) // A failed linker's command is long.
		for s.Scan() {
			lines <- s.Text()
		}
	}()
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	var messages strings.Builder
	for {
		select {
		case line, ok := <-lines:
			if !ok {
				return messages.String()
			}
			if !progress.started(line) {
				messages.WriteString(line + "\n")
			}
		case now := <-tick.C:
			if progress.total > 0 {
				shown.update(now, progress.percent())
			}
		}
	}
}
