package gateway

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/words"
)

func problems(o *cli.Options, list []string) cli.Cell {
	return cli.Cell{Text: words.Printable(strings.Join(list, "; ")), Paint: o.Style().Bad}
}

func status(ok bool) string {
	if ok {
		return "True"
	}
	return "False"
}

func printGateways(o *cli.Options, gateways []adminapi.Gateway) {
	table := cli.Table{cli.Cells("GATEWAY", "ADDRESS", "PROGRAMMED", "DATA PLANES", "LISTENERS", "ROUTES", "POLICIES", "BACKENDS")}
	for _, g := range gateways {
		row := cli.Cells(g.Name, cmp.Or(cli.Shorten(g.Addresses, 2), "<none>"), status(g.Programmed))
		for _, c := range []adminapi.Count{g.Nodes, g.Listeners, g.Routes, g.Policies, g.Backends} {
			cell := cli.Cell{Text: fmt.Sprintf("%d/%d", c.OK, c.Total)}
			if c.OK < c.Total {
				cell.Paint = o.Style().Bad
			}
			row = append(row, cell)
		}
		table.Add(row...)
	}
	table.Write(o.Out, 0)
	for _, g := range gateways {
		if len(g.Problems) > 0 {
			fmt.Fprintf(o.Out, "\n%s\n", o.Style().Bold("Problems of "+g.Name+":"))
		}
		for _, p := range g.Problems {
			fmt.Fprintln(o.Out, " ", words.Printable(p))
		}
	}
}

func printRoutes(o *cli.Options, routes []adminapi.Route) {
	table := cli.Table{cli.Cells("GATEWAY", "KIND", "ROUTE", "HOSTNAMES", "ACCEPTED", "BACKENDS", "PROBLEMS")}
	for _, r := range routes {
		row := cli.Cells(r.Gateway, r.Kind, r.Name, cmp.Or(cli.Shorten(r.Hostnames, 2), "*"), status(r.Accepted), words.Printable(cli.Shorten(r.Backends, 2)))
		table.Add(append(row, problems(o, r.Problems))...)
	}
	table.Write(o.Out, 0)
}

func printNodes(o *cli.Options, nodes []adminapi.Node) {
	table := cli.Table{cli.Cells("GATEWAY", "POD", "STATE", "VERSION", "CHANGED", "CONTROL PLANE", "PROBLEMS")}
	for _, n := range nodes {
		changed := ""
		if !n.Changed.IsZero() {
			changed = duration.HumanDuration(max(0, o.Clock.Since(n.Changed))) + " ago"
		}
		table.Add(append(cli.Cells(n.Gateway, n.Pod, n.State, words.Printable(n.Version), changed, words.Printable(n.Replica)), problems(o, n.Problems))...)
	}
	table.Write(o.Out, 0)
}

func printExplanations(o *cli.Options, list []adminapi.Explanation) {
	for i := range list {
		if i > 0 {
			fmt.Fprintln(o.Out)
		}
		printRouting(o, &list[i])
		for _, backend := range list[i].Backends {
			printBacklogs(o, &backend)
		}
		printOthers(o, &list[i])
	}
}

func printRouting(o *cli.Options, e *adminapi.Explanation) {
	line := func(label, text string, problems ...string) {
		fmt.Fprintln(o.Out, o.Style().Bold(fmt.Sprintf("%-9s", label)), words.Printable(text))
		for _, p := range problems {
			fmt.Fprintf(o.Out, "%9s %s\n", "", o.Style().Bad(words.Printable(p)))
		}
	}
	line("Gateway:", e.Gateway)
	if l := e.Listener; l != nil {
		name := l.Name
		if l.ListenerSet != "" {
			name += " of ListenerSet " + l.ListenerSet
		}
		line("Listener:", fmt.Sprintf("%s (%s, port %d, %s)", name, l.Protocol, l.Port, cmp.Or(l.Hostname, "all hosts")), l.Problems...)
	}
	for _, c := range e.AliasMembers {
		line("Split:", describeCandidate(c))
	}
	if r := e.Route; r != nil {
		line("Route:", fmt.Sprintf("%s %s rules[%d].matches[%d] (host %s, %s)", r.Kind, r.Name, r.Rule, r.Match, e.Host, strings.Join(r.Conditions, ", ")))
	}
	for _, p := range e.Policies {
		line("Policy:", fmt.Sprintf("%s %s on %s", p.Kind, p.Name, cli.Shorten(p.Targets, 2)), p.Problems...)
	}
	for _, f := range e.Filters {
		line("Filter:", f)
	}
	if e.Operation != "" {
		line("Request:", e.Operation)
	}
	for _, b := range e.Backends {
		text := cmp.Or(b.Name, "<invalid>")
		if len(e.Backends) > 1 && b.Weight > 0 {
			text += fmt.Sprintf(", weight %d", b.Weight)
		}
		if b.Note != "" {
			text += " (" + b.Note + ")"
		}
		line("Backend:", text, b.Problems...)
		servers := "Servers:"
		if roles := b.PrefillDecode; roles != nil {
			if servers = "Decode:"; len(roles.Prefill) > 0 {
				line("Prefill:", cli.Shorten(withRanks(&b.Backend, roles.Prefill), 8))
			}
		}
		if len(b.Servers) > 0 {
			line(servers, cli.Shorten(withRanks(&b.Backend, b.Servers), 8))
		}
		if len(b.Draining) > 0 {
			line("Draining:", cli.Shorten(withRanks(&b.Backend, b.Draining), 8))
		}
		if len(b.Avoided) > 0 {
			line("Avoided:", cli.Shorten(withRanks(&b.Backend, b.Avoided), 8)+" (their revision does not serve this name)")
		}
		for _, ejection := range b.Ejections {
			line("Ejected:", fmt.Sprintf("%s (%s) by %s", ejection.Server, ejection.Reason, cli.Shorten(ejection.Pods, 2)))
		}
		for _, name := range slices.Sorted(maps.Keys(b.Substitutes)) {
			line("Alias:", fmt.Sprintf("sent as %q to %s (their revision serves that name)", name, cli.Shorten(b.Substitutes[name], 8)))
		}
		if b.Balancer != "" {
			line("Choice:", b.Choice+" ("+b.Balancer+")")
		} else if b.Choice != "" {
			line("Choice:", b.Choice)
		}
	}
	if f := e.Fallback; f != nil {
		for _, c := range f.Routes {
			line("Fallback:", fmt.Sprintf("%q, %s", f.Name, describeCandidate(c)))
		}
		if len(f.Routes) == 0 {
			line("Fallback:", fmt.Sprintf("%q", f.Name), "no other route in the namespace forwards this request under that name")
		}
	}
	if e.Status == 0 {
		line("Result:", e.Result)
	} else {
		line("Result:", fmt.Sprintf("status %d: %s", e.Status, e.Result))
	}
}

func describeCandidate(c adminapi.Candidate) string {
	text := "HTTPRoute " + c.Route
	if c.Model != "" {
		text += fmt.Sprintf(" as %q", c.Model)
	}
	if c.Weight != nil {
		text += fmt.Sprintf(", weight %d, now %.3g%%", *c.Weight, c.Percent)
	}
	if c.Note != "" {
		text += " (" + c.Note + ")"
	}
	return text
}

func printOthers(o *cli.Options, e *adminapi.Explanation) {
	if len(e.Others) == 0 {
		return
	}
	fmt.Fprintln(o.Out)
	table := cli.Table{cli.Cells("NOT CHOSEN", "REASON")}
	for _, other := range e.Others {
		table.Add(cli.Cells(other.Name, words.Printable(other.Reason))...)
	}
	table.Write(o.Out, 0)
	if e.Omitted > 0 {
		fmt.Fprintf(o.Out, "and %d more\n", e.Omitted)
	}
}
