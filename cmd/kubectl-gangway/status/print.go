package status

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/shell"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/why"
	"github.com/gangway-serving/gangway/internal/words"
)

// maxFindings is the maximum number of findings that are printed without --all, so that a large model's status fits on
// a screen.
const maxFindings = 3

// printer prints the status of models as human-readable text.
type printer struct {
	io.Writer
	options *cli.Options
	style   cli.Styles
	now     time.Time
	// all is true if the output should include healthy parts and all findings, and list parts in the same state
	// separately.
	all bool
	// width is the terminal's width in columns, or 0 if the output is not a terminal.
	width int
}

func (p printer) model(m *modelstatus.Model) {
	fmt.Fprintln(p, p.headline(m))
	if m.Rollout != "" {
		fmt.Fprintln(p, "Rollout:", m.Rollout)
	}
	if m.Address != "" {
		fmt.Fprintln(p, "Address:", m.Address)
	}
	findings := m.Findings
	if !p.all {
		findings = modelstatus.Merge(findings)
	}
	shown := len(findings)
	if !p.all {
		shown = min(shown, maxFindings)
	}
	for _, f := range findings[:shown] {
		fmt.Fprintln(p)
		if !p.all { // Show only the first cause and the first next step. The why command shows all of them.
			f.Why, f.Next = f.Why[:min(len(f.Why), 1)], f.Next[:min(len(f.Next), 1)]
		}
		why.WriteFinding(p, p.style, p.now, f)
	}
	if more := len(findings) - shown; more > 0 {
		fmt.Fprintf(p, "\n%d more: %s\n", more, shell.Kubectl(p.options, m.Namespace, "gangway", "why", modelstatus.Argument(m)))
	}
	if len(m.Parts) == 0 {
		return
	}
	fmt.Fprintln(p)
	t := cli.Table{cli.Cells("NAME", "STATE", "AGE", "REVISION", "NODE", "RESTARTS")}
	p.parts(&t, m.Parts, "", true)
	t.Write(p, 0)
}

// headline returns the first line of a model's status: its name, its state, how long it has been in that state, and a
// summary.
func (p printer) headline(m *modelstatus.Model) string {
	text := map[modelstatus.State]string{modelstatus.Ready: "is Ready", modelstatus.NotReady: "is not Ready", modelstatus.Deleting: "is being deleted"}[m.State]
	if age := p.age(m.Since); age != "" && m.State != modelstatus.Deleting {
		text = map[modelstatus.State]string{modelstatus.Ready: "has been Ready for ", modelstatus.NotReady: "has not been Ready for "}[m.State] + age
	}
	return fmt.Sprintf("%s %s: %s", p.style.Bold(modelstatus.Argument(m)), p.paint(m.State)(text), m.Summary)
}

// paint returns the function that colors text for a model's state.
func (p printer) paint(s modelstatus.State) func(string) string {
	switch s {
	case modelstatus.Ready:
		return p.style.Good
	case modelstatus.NotReady:
		return p.style.Bad
	default:
		return p.style.Warn
	}
}

func (p printer) age(since *metav1.Time) string {
	if since == nil || since.IsZero() {
		return ""
	}
	return duration.HumanDuration(p.now.Sub(since.Time))
}

// similar is a table row for one or more of a model's parts that have the same kind and state. It holds the first part
// and the number of others.
type similar struct {
	modelstatus.Part
	others int
}

// summarize merges a model's components with the same kind, state and revision into one row, unless p.all is set. Roles
// are never merged.
func (p printer) summarize(parts []modelstatus.Part) []similar {
	var out []similar
	for _, part := range parts {
		i := slices.IndexFunc(out, func(s similar) bool {
			return s.Kind == part.Kind && s.State == part.State && s.Healthy == part.Healthy && s.Revision == part.Revision && part.Kind != "Role"
		})
		if p.all || i < 0 {
			out = append(out, similar{Part: part})
			continue
		}
		out[i].others++
		out[i].Restarts += part.Restarts
		out[i].Node = ""
	}
	return out
}

// unhealthy selects the children to show under an unhealthy part: those that are also unhealthy, plus Roles and
// PodGroups. A role replica is replaced by its Pods, whose names already identify it.
func unhealthy(parts []modelstatus.Part) []modelstatus.Part {
	var out []modelstatus.Part
	for _, part := range parts {
		switch {
		case part.Kind == "RoleReplica":
			out = append(out, unhealthy(part.Parts)...)
		case !part.Healthy, part.Kind == "Role", part.Kind == "PodGroup":
			out = append(out, part)
		}
	}
	return out
}

func (p printer) parts(t *cli.Table, parts []modelstatus.Part, indent string, top bool) {
	shown := p.summarize(parts)
	for i, part := range shown {
		branch, below := "├─ ", "│  "
		if i == len(shown)-1 {
			branch, below = "└─ ", "   "
		}
		if top {
			branch, below = "", ""
		}
		children := part.Parts
		if !p.all {
			children = unhealthy(children)
			if part.Healthy {
				children = nil
			}
		}
		t.Add(p.row(part, indent+branch)...)
		p.parts(t, children, indent+below, false)
	}
}

func (p printer) row(s similar, indent string) []cli.Cell {
	name := words.AndMore(indent+s.Kind+" "+s.Name, s.others)
	paint := p.style.Bad
	switch {
	case s.Healthy:
		paint = p.style.Good
	case modelstatus.IsTransient(s.State):
		paint = p.style.Warn
	}
	restarts := ""
	if s.Kind == "Pod" && s.State != modelstatus.Missing {
		restarts = strconv.Itoa(int(s.Restarts))
	}
	cells := cli.Cells(name, string(s.State), p.age(s.Created), s.Revision, s.Node, restarts)
	cells[1].Paint = paint
	return cells
}

// list prints one line for each model.
func (p printer) list(models []modelstatus.Model, namespaces bool) {
	t := cli.Table{cli.Cells("NAMESPACE", "NAME", "STATE", "SINCE", "AVAILABLE", "SUMMARY")}
	for _, m := range models {
		row := cli.Cells(m.Namespace, modelstatus.Argument(&m), string(m.State), p.age(m.Since), fmt.Sprintf("%d/%d", m.Available, m.Replicas), m.Summary)
		if row[2].Paint = p.paint(m.State); !namespaces {
			row[0].Text = ""
		}
		t.Add(row...)
	}
	t.Write(p, p.width)
}
