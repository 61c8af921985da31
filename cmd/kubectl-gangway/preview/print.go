package preview

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/fields"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/forecast"
)

// These constants limit the output without -o wide: the number of changed fields, rollout steps and ServingGroups per
// step, and the characters in a value.
const (
	maxFields = 5
	maxSteps  = 8
	maxGroups = 3
	maxValue  = 60
)

// printer prints a Plan as human-readable text.
type printer struct {
	out   io.Writer
	style cli.Styles
	// wide is true if nothing should be shortened or omitted.
	wide bool
	// namespace is the command's namespace. The output names an object's namespace only if it differs.
	namespace string
}

func (p *printer) plan(plan Plan) {
	for i := range plan.Objects {
		if i > 0 {
			fmt.Fprintln(p.out)
		}
		p.object(&plan.Objects[i])
	}
}

func (p *printer) object(o *Object) {
	p.headline(o)
	for _, text := range o.Errors {
		p.line("Error", p.style.Bad, text)
	}
	if o.Forecast != nil {
		p.forecast(o)
	}
	if o.Deployment != nil {
		p.deployment(o)
	}
	p.lines("Capacity", o.Room)
	if o.failsRequests {
		p.line("Requests", p.style.Bad, "some may fail even though Pods are serving; see the warnings")
	}
	p.fields(o.Changes)
	p.engineCommands(o.Commands)
	for _, text := range o.Warnings {
		p.line("Warning", p.style.Warn, text)
	}
	if o.Forecast != nil {
		p.steps(o.steps, o.Forecast.Desired)
	}
	if o.Deployment != nil {
		p.writes(o.Deployment.Writes)
	}
}

func (p *printer) headline(o *Object) {
	name := strings.ToLower(o.Kind) + "/" + o.Name
	switch o.Kind {
	case cli.ModelServing.Name:
		name = cli.ModelServing.Argument(o.Name)
	case cli.VLLMService.Name:
		name = cli.VLLMService.Argument(o.Name)
	}
	name = p.style.Bold(name)
	if o.Namespace != p.namespace {
		name += " in namespace " + o.Namespace
	}
	switch o.Result {
	case Rejected:
		fmt.Fprintf(p.out, "%s would be %s\n", name, p.style.Bad(string(o.Result)))
	case Unchanged, TakenOver:
		fmt.Fprintf(p.out, "%s would be %s\n", name, o.Result)
	default:
		fmt.Fprintf(p.out, "%s is accepted and would be %s\n", name, o.Result)
	}
}

// line prints text after an aligned label. color styles the label, and may be nil.
func (p *printer) line(label string, color func(string) string, text string) {
	if label != "" {
		label += ":"
	}
	label = fmt.Sprintf("%-12s", label)
	if color != nil {
		label = color(label)
	}
	fmt.Fprintf(p.out, "  %s %s\n", label, text)
}

// fields prints the changed fields with their old and new values. Without -o wide, consecutive fields with the same
// change share a line.
func (p *printer) fields(all []fields.Change) {
	var lines []string
	for i := 0; i < len(all); i++ {
		field, change := all[i].Field, fmt.Sprintf("%s -> %s", p.value(all[i].From), p.value(all[i].To))
		same := 0
		for !p.wide && i+1 < len(all) && fields.Equal([]any{all[i].From, all[i].To}, []any{all[i+1].From, all[i+1].To}) {
			same++
			i++
		}
		lines = append(lines, words.AndMore(field, same)+": "+change)
	}
	if !p.wide && len(lines) > maxFields+1 {
		lines = words.Limit(lines, maxFields, "and %d more changes")
	}
	p.lines("Changes", lines)
}

// lines prints each text on its own line, with the label on the first line only.
func (p *printer) lines(label string, texts []string) {
	for _, text := range texts {
		p.line(label, nil, text)
		label = ""
	}
}

func (p *printer) value(v any) string {
	if v == nil {
		return "(not set)"
	}
	text, ok := v.(string)
	if !ok || text == "" {
		data, err := json.Marshal(v)
		if err != nil {
			return err.Error()
		}
		text = string(data)
	}
	if words.Printable(text) != text {
		text = strconv.Quote(text)
	}
	if runes := []rune(text); !p.wide && len(runes) > maxValue {
		return string(runes[:maxValue]) + "..."
	}
	return text
}

func (p *printer) forecast(o *Object) {
	f := o.Forecast
	p.download(f.Download)
	changed := changedPods(f)
	if o.Result == Unchanged && changed > 0 && !o.scalesUpFromZero {
		fmt.Fprintln(p.out, "  An earlier change is still in progress. The controllers will continue with it:")
	}
	if o.Result != Unchanged || changed > 0 {
		pods := cmp.Or(counts(len(f.Created), len(f.Recreated), len(f.Restarted), len(f.Deleted), len(f.Kept)-len(f.Restarted)), "none")
		if n := len(f.Temporary); n > 0 {
			pods += fmt.Sprintf(", and %d only during the rollout", n)
		}
		p.line("Pods", nil, pods)
		if changed > 0 {
			p.unavailable(o, f.Desired, "ServingGroup")
			if f.MinServing > 0 && len(f.Recreated)+len(f.Restarted)+len(f.Deleted) > 0 {
				p.line("Serving", nil, leastCapacity(f))
			}
			if o.Reduced > 0 {
				p.line("Reduced", nil, fmt.Sprintf("at most %d of %d ServingGroups run with fewer role replicas at the same time", o.Reduced, f.Desired))
			}
		}
	}
	if f.Fallback != "" {
		p.line("Warning", p.style.Warn, f.Fallback)
	}
	if others := otherWrites(f, changed > 0); others != "" {
		p.line("Objects", nil, others)
	}
	if st := &f.Final; st.UpdatedReplicas < st.Replicas {
		p.line("At the end", p.style.Warn, fmt.Sprintf("%d of %d ServingGroups are updated; %s", st.UpdatedReplicas, st.Replicas, whyOutdated(f)))
	}
	if c := meta.FindStatusCondition(f.Final.Conditions, workloadv1alpha1.ConditionReady); c != nil && c.Status != metav1.ConditionTrue {
		p.line("At the end", p.style.Bad, fmt.Sprintf("not Ready: %s: %s", c.Reason, c.Message))
	}
}

func changedPods(f *forecast.Forecast) int {
	return len(f.Created) + len(f.Recreated) + len(f.Restarted) + len(f.Deleted) + len(f.Temporary)
}

// leastCapacity describes the minimum numbers of serving ServingGroups and Ready role replicas during the rollout.
func leastCapacity(f *forecast.Forecast) string {
	roles := make([]string, len(f.Final.Roles))
	for i, r := range f.Final.Roles {
		roles[i] = fmt.Sprintf("%d %s", f.MinReady[r.Name], r.Name)
	}
	return fmt.Sprintf("at least %d of %d ServingGroups; Ready role replicas: at least %s", f.MinServing, f.Desired, strings.Join(roles, ", "))
}

// whyOutdated explains why a simulated rollout ends before all ServingGroups are updated.
func whyOutdated(f *forecast.Forecast) string {
	c := meta.FindStatusCondition(f.Final.Conditions, workloadv1alpha1.ConditionUpdateInProgress)
	switch {
	case c == nil || c.Status != metav1.ConditionTrue:
		return "the partition keeps the others at an earlier revision"
	case c.Reason == workloadv1alpha1.ReasonNewRevisionFails:
		return "the rollout stays held until the Pods or gatewayRef.holdRolloutOn change"
	case c.Reason == workloadv1alpha1.ReasonNewPodFails:
		return "the rollout stays held until the failing Pod is deleted"
	case c.Reason == workloadv1alpha1.ReasonRolloutPaused:
		return "the rollout is paused"
	case c.Reason == workloadv1alpha1.ReasonScaledToZero:
		return "the rollout waits for a role that is scaled to zero"
	case len(f.WaitsFor) > 0:
		return "the rollout waits for " + strings.Join(f.WaitsFor, " and ")
	default:
		return "the rollout cannot continue until more of them are serving"
	}
}

// unavailable prints how many of the currently serving ServingGroups or Pods would be unavailable at the same time
// during the change.
func (p *printer) unavailable(o *Object, desired int, what string) {
	now, lowest := min(o.Serving, desired), o.MinServing
	switch {
	case now == 0:
	case lowest <= 0 && now == 1:
		p.line("Unavailable", p.style.Bad, "the only "+what)
	case lowest <= 0:
		p.line("Unavailable", p.style.Bad, fmt.Sprintf("all %d %ss at the same time", now, what))
	case lowest < now:
		p.line("Unavailable", nil, fmt.Sprintf("at most %d of %d %ss at the same time", now-lowest, now, what))
	case !o.failsRequests:
		p.line("Unavailable", nil, "none")
	}
}

func (p *printer) steps(all []*step, desired int) {
	if len(all) == 0 {
		return
	}
	rows := [][]string{{"STEP", "SERVINGGROUPS", "PODS", "REASON", "SERVING", "WAITS FOR"}}
	if p.wide {
		rows[0] = append(rows[0], "NAMES")
	}
	for i, s := range all {
		if !p.wide && len(all) > maxSteps && i >= maxSteps-2 && i < len(all)-1 {
			if i == maxSteps-2 {
				rows = append(rows, []string{"...", fmt.Sprintf("%d more steps", len(all)-maxSteps+1), "", "", "", ""})
			}
			continue
		}
		groups := cli.Shorten(s.groups, maxGroups)
		if p.wide {
			groups = strings.Join(s.groups, ", ")
		}
		row := []string{fmt.Sprint(i + 1), groups, s.pods(), strings.Join(s.reasons, ", "), fmt.Sprintf("%d of %d", s.serving, desired), strings.Join(s.waitsFor, ", ")}
		if p.wide {
			row = append(row, strings.Join(slices.Concat(s.created, s.recreated, s.updated, s.deleted), ","))
		}
		rows = append(rows, row)
	}
	p.table(rows)
}

func (p *printer) deployment(o *Object) {
	d := o.Deployment
	p.download(d.Download)
	if pods := counts(d.Created, d.Recreated, 0, d.Deleted, d.Kept); pods != "" && len(d.Writes) > 0 {
		if d.Surge > 0 && d.Recreated > 0 {
			pods += fmt.Sprintf(", and up to %d only during the rollout", d.Surge)
		}
		p.line("Pods", nil, pods)
		if d.Created+d.Recreated+d.Deleted > 0 {
			p.unavailable(o, d.Desired, "Pod")
		}
	}
	if d.Problem != "" {
		p.line("At the end", p.style.Warn, d.Problem)
	}
}

func (p *printer) writes(all []forecast.Write) {
	if len(all) == 0 {
		return
	}
	rows := [][]string{{"WRITE", "KIND", "NAME"}}
	for _, w := range all {
		rows = append(rows, []string{string(w.Verb), w.Kind, w.Name})
	}
	p.table(rows)
}

// table prints an empty line followed by a table. The first row is the header.
func (p *printer) table(rows [][]string) {
	var table cli.Table
	for _, row := range rows {
		cells := cli.Cells(row...)
		cells[0].Text = "  " + cells[0].Text
		table.Add(cells...)
	}
	for i := range table[0] {
		table[0][i].Paint = p.style.Dim
	}
	fmt.Fprintln(p.out)
	table.Write(p.out, 0)
}
