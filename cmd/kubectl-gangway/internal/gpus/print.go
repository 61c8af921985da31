package gpus

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/gpus/allocation"
)

// maxRows limits the rows that are printed without --output=wide. It applies to the holders of each GPU type, and to
// the waiting workloads.
const maxRows = 20

// printer formats an allocation report as human-readable tables.
type printer struct {
	bytes.Buffer
	style  cli.Styles
	now    time.Time
	isWide bool
}

func (p *printer) report(c allocation.Report) {
	if c.WithoutGPUs != "" {
		fmt.Fprintln(p, c.WithoutGPUs)
	}
	var unused string
	if !p.isWide {
		c, unused = c.WithoutUnusedShares()
	}
	p.types(c)
	p.holders(c.Pools)
	p.waiters(c.Waiting)
	if p.isWide {
		p.nodes(c.Pools)
	}
	if unused != "" {
		fmt.Fprintf(p, "\n%s\n", unused)
	}
}

// table prints t, separated from earlier output by a blank line. A table that has only its heading is omitted.
func (p *printer) table(t cli.Table) {
	if len(t) > 1 && p.Len() > 0 {
		fmt.Fprintln(p)
	}
	t.Write(p, 0)
}

func (p *printer) types(c allocation.Report) {
	t := cli.Table{cli.Cells("TYPE", "TOTAL", "HELD", "UNAVAILABLE", "FREE", "LARGEST POD")}
	for _, pool := range c.Pools {
		held := figure(&pool.Held)
		if c.IsPartial {
			held = "at least " + held
		}
		t.Add(cli.Cell{Text: pool.String(), Paint: p.style.Bold}, cli.Cell{Text: figure(pool.Total)}, cli.Cell{Text: held},
			cli.Cell{Text: unlessZero(pool.Unavailable), Paint: p.style.Warn}, cli.Cell{Text: figure(pool.Free)}, cli.Cell{Text: figure(pool.LargestPod)})
	}
	p.table(t)
}

func (p *printer) holders(pools []allocation.Pool) {
	t := cli.Table{cli.Cells("HELD BY", "NAMESPACE", "GPUS", "PODS", "TYPE", "STATE")}
	for _, pool := range pools {
		shown := p.limit(len(pool.Holders))
		for _, h := range pool.Holders[:shown] {
			row := cli.Cells(h.String(), h.Namespace, figure(&h.GPUs), strconv.Itoa(h.Pods), typeAmong(pools, pool))
			t.Add(append(row, cli.Cell{Text: h.State(), Paint: p.style.Warn})...)
		}
		if rest := pool.Holders[shown:]; len(rest) > 0 {
			sum, state := allocation.Sum(rest), ""
			if idle := allocation.CountIdle(rest); idle > 0 {
				state = fmt.Sprintf("%d idle", idle)
			}
			t.Add(cli.Cells(more(len(rest)), "", figure(&sum.GPUs), strconv.Itoa(sum.Pods), typeAmong(pools, pool), state)...)
		}
	}
	p.table(t)
}

func (p *printer) waiters(waiters []allocation.Waiter) {
	t := cli.Table{cli.Cells("WAITING", "NAMESPACE", "SINCE", "STATE", "NEEDS")}
	shown := p.limit(len(waiters))
	for _, w := range waiters[:shown] {
		t.Add(append(cli.Cells(w.String(), w.Namespace, w.Age(p.now)), cli.Cell{Text: w.State(), Paint: p.style.Warn}, cli.Cell{Text: w.Needs()})...)
	}
	if shown < len(waiters) {
		t.Add(cli.Cell{Text: more(len(waiters) - shown)})
	}
	p.table(t)
}

func (p *printer) nodes(pools []allocation.Pool) {
	t := cli.Table{cli.Cells("NODE", "TYPE", "TOTAL", "FREE", "STATE", "TAINTS", "HELD BY")}
	for _, pool := range pools {
		for _, n := range pool.Nodes {
			var holders []string
			for _, h := range n.Holders {
				holders = append(holders, fmt.Sprintf("%s in %s: %d", h, h.Namespace, h.GPUs))
			}
			row := append(cli.Cells(n.Name, typeAmong(pools, pool), figure(n.Total), figure(n.Free)), cli.Cell{Text: n.Obstacle, Paint: p.style.Warn})
			t.Add(append(row, cli.Cells(strings.Join(n.Taints, ","), strings.Join(holders, ", "))...)...)
		}
	}
	p.table(t)
}

// limit returns how many rows of a table to print. It never omits just one row, because the line that reports the
// omission would take the same space.
func (p *printer) limit(rows int) int {
	if p.isWide || rows <= maxRows+1 {
		return rows
	}
	return maxRows
}

func more(rows int) string { return fmt.Sprintf("%d more (-o wide)", rows) }

// typeAmong returns a short name that distinguishes pool's GPU type from the other pools, or "" if it is the only pool.
func typeAmong(pools []allocation.Pool, pool allocation.Pool) string {
	if len(pools) == 1 {
		return ""
	}
	isOnly := func(isAlike func(allocation.Pool) bool) bool {
		return !slices.ContainsFunc(pools, func(other allocation.Pool) bool { return other.Type != pool.Type && isAlike(other) })
	}
	switch {
	case pool.Product != "" && isOnly(func(other allocation.Pool) bool { return other.Product == pool.Product }):
		return pool.Product
	case isOnly(func(other allocation.Pool) bool { return other.Resource == pool.Resource }):
		return string(pool.Resource)
	}
	return pool.String()
}

func figure(n *int64) string {
	if n == nil {
		return "unknown"
	}
	return strconv.FormatInt(*n, 10)
}

// unlessZero formats n, or returns "" if n is nil or zero. It suits a column that is omitted when all of its cells are
// empty.
func unlessZero(n *int64) string {
	if n == nil || *n == 0 {
		return ""
	}
	return figure(n)
}
