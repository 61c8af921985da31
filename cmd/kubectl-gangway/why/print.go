package why

import (
	"fmt"
	"io"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/diagnosis"
	"github.com/gangway-serving/gangway/plan/explain"
)

// write prints an explanation as text, JSON or YAML.
func write(o *cli.Options, a Answer, output string) error {
	if output != "" {
		return cli.Encode(o.Out, output, a)
	}
	p := printer{Writer: o.Out, style: o.Style(), now: o.Clock.Now()}
	p.explanation(a.Answer)
	return nil
}

// WriteFinding prints a finding in the format of kubectl gangway why.
func WriteFinding(w io.Writer, style cli.Styles, now time.Time, f explain.Finding) {
	printer{Writer: w, style: style, now: now}.finding(f)
}

type printer struct {
	io.Writer
	style cli.Styles
	now   time.Time
}

func (p printer) explanation(a explain.Answer) {
	summary := p.style.Warn
	if a.Healthy {
		summary = p.style.Good
	}
	fmt.Fprintln(p, summary(a.Summary))
	for _, f := range a.Findings {
		fmt.Fprintln(p)
		p.finding(f)
	}
	if len(a.History) > 0 {
		fmt.Fprintln(p)
		p.history(a.History)
	}
}

func (p printer) finding(f explain.Finding) {
	fmt.Fprintf(p, "%s: %s\n", p.style.Bold(diagnosis.Heading(f)), f.State)
	for _, why := range f.Why {
		p.line("Why", why)
	}
	for _, s := range f.Next {
		p.line("Next", diagnosis.Step(s, p.now))
	}
	if f.Advice != "" {
		p.line("You can", f.Advice)
	}
}

func (p printer) line(label, text string) {
	// Messages from other components can span several lines.
	text = strings.Join(strings.Fields(text), " ")
	fmt.Fprintf(p, "  %s %s\n", p.style.Dim(fmt.Sprintf("%-8s", label+":")), text)
}

func (p printer) history(entries []explain.Entry) {
	table := cli.Table{cli.Cells("AGE", "OBJECT", "REASON", "MESSAGE")}
	for _, e := range entries {
		age := duration.HumanDuration(p.now.Sub(e.Time.Time))
		if e.Count > 1 {
			age += fmt.Sprintf(" (x%d)", e.Count)
		}
		table.Add(cli.Cells(age, e.Object, e.Reason, strings.Join(strings.Fields(e.Message), " "))...)
	}
	table.Write(p, 0)
}
