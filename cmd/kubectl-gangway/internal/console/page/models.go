package page

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/traffichistory"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/diagnosis"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/metricformat"
	"github.com/gangway-serving/gangway/internal/modelinfo"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/internal/words"
	"github.com/gangway-serving/gangway/plan/explain"
)

const (
	// maxRows limits the table of models, to keep the refresh that happens every second small. The user can reach the
	// other models with a click or a search.
	maxRows     = 100
	maxClients  = 8
	maxWarnings = 5
	// notableErrors is the fraction of failed requests above which the headline mentions the failures, even though all
	// models are ready.
	notableErrors = 0.01
)

// Models holds the data for the page that lists all models.
type Models struct {
	Traffic traffichistory.Reading
	// Causes holds the findings of kubectl gangway why for the first few models in the list.
	Causes   map[modelinfo.ID][]explain.Finding
	Filter   string
	ShowsAll bool
}

// Matching returns the models that match a search filter. A model matches if every word of the filter occurs in its
// namespace, kind, name or state, ignoring case.
func Matching(models []modellist.Model, filter string) []modellist.Model {
	words := strings.Fields(strings.ToLower(filter))
	return slices.DeleteFunc(slices.Clone(models), func(m modellist.Model) bool {
		text := strings.ToLower(m.ID.Path() + " " + m.Kind + " " + m.Phase.Word)
		return slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(text, word) })
	})
}

type modelsValues struct {
	Headline string
	Tone     modellist.Tone
	Gaps     []string
	// Counts holds the number of models in each category of state, such as failing or ready. Empty categories are
	// omitted.
	Counts             []count
	Total, Namespaces  int
	GPUs, ServingGPUs  int64
	GPUShare           string
	Requests, Tokens   chart
	Filter, ShowAllURL string
	Matches            int
	Rows               []row
	Aliases            []aliasCard
	Clients            []clientRow
}

type count struct {
	Tone  modellist.Tone
	Label string
	N     int
}

type row struct {
	modellist.Model
	// Why and Remedy explain the state of a model that is not simply Ready, and what to do about it or what happens
	// next.
	Why, Remedy, RemedyLabel            string
	Requests, Tokens, FirstToken, Cache chart
	Waiting                             int
	ReportsNoHits                       bool
	// Errors is the percentage of requests that failed, and Refused is the percentage that were rejected with a 4xx
	// status. Each is empty if there were no such requests.
	Errors, Refused string
}

type clientRow struct{ Name, Model, Input, Cached, Output, Bar string }

// View returns the page that lists the models, or a notice if there are none.
func (v Models) View(frame Frame) View {
	out := modelsValues{Total: len(frame.Models), Filter: v.Filter, Gaps: v.gaps(frame)}
	if out.Total == 0 {
		return notice{Title: "No models yet", Text: serveOne, Command: firstModel, Gaps: out.Gaps}.view("models", http.StatusOK)
	}
	out.count(frame.Models)
	all := timeline{v.Traffic.History, func(s traffichistory.Sample) *adminapi.Model { return sumOf(s, frame.Models) }}
	out.Requests, out.Tokens = all.chart("", traffichistory.Span, openRequests, waitingRequests), all.chart("", traffichistory.Span, outputTokens)
	if sum := all.latest(); sum != nil {
		out.Requests.Note = fmt.Sprintf("including %d waiting", sum.Waiting)
		out.Tokens.Note = "output · " + whole(sum.InputTokensPerSecond) + " input"
		if out.Tone == modellist.Serving && sum.ErrorsPerSecond > notableErrors*sum.RequestsPerSecond {
			out.Tone, out.Headline = modellist.Changing, out.Headline+", but "+roughPercent(sum.ErrorsPerSecond, sum.RequestsPerSecond)+" of the requests fail"
		}
	} else if len(v.Traffic.Gateways) > 0 {
		out.Requests.Note, out.Tokens.Note = "no requests yet", "no requests yet"
	}
	shown := Matching(frame.Models, v.Filter)
	out.Matches = len(shown)
	if len(shown) > maxRows && !v.ShowsAll {
		shown, out.ShowAllURL = shown[:maxRows], "/?"+url.Values{"all": {"1"}, "q": {v.Filter}}.Encode()
	}
	for _, m := range shown {
		out.Rows = append(out.Rows, v.row(m, frame.Now))
	}
	out.Aliases = aliasCards(v.Traffic, frame, shown...)
	out.Clients = clientRows(v.Traffic, func(string) bool { return true })
	title := "Models"
	if out.Tone == modellist.Failing {
		title = fmt.Sprintf("(%d) Models", out.Counts[0].N) // Put the count into the title, so that it is visible even in a background browser tab.
	}
	if f, isDown := v.stoppedOperator(); isDown {
		title, out.Tone, out.Headline = "(!) Models", modellist.Failing, "Gangway is not running, so these states may be out of date"
		out.Gaps = append(out.Gaps, sentence(f.Why[0])+" You can "+f.Advice)
	}
	return View{Tab: "models", Title: title, template: "models.html", values: out}
}

// stoppedOperator returns the diagnosis finding that no replica of Gangway's manager is running, if any model has it.
// In that case, no model's status is being updated.
func (v Models) stoppedOperator() (_ explain.Finding, found bool) {
	for _, findings := range v.Causes {
		for _, f := range findings {
			if f.IsManagerDown {
				return f, true
			}
		}
	}
	return explain.Finding{}, false
}

func (v Models) gaps(frame Frame) (gaps []string) {
	if frame.IsNarrowed {
		gaps = append(gaps, fmt.Sprintf("Only namespace %s is shown because you do not have permission to list models in all namespaces. "+
			`A ClusterRoleBinding to the ClusterRole "view" grants that permission. To show a different namespace, use --namespace.`, frame.Namespace))
	}
	for _, missing := range frame.Missing {
		gaps = append(gaps, "Some models are not shown: "+missing)
	}
	var warnings []string
	for _, g := range v.Traffic.Gateways {
		warnings = append(warnings, metricformat.Warnings(g)...)
	}
	warnings = words.Limit(warnings, maxWarnings, "There are %d more warnings; to see them all, run kubectl gangway top")
	return slices.Concat(gaps, trafficGaps(v.Traffic, frame), warnings)
}

// count fills in the totals and the headline. The models must be sorted by tone.
func (out *modelsValues) count(models []modellist.Model) {
	labels := map[modellist.Tone]string{modellist.Failing: "failing", modellist.Changing: "changing", modellist.Serving: "ready", modellist.Resting: "scaled to zero"}
	namespaces := map[string]bool{}
	for _, m := range models {
		namespaces[m.Namespace] = true
		if last := len(out.Counts) - 1; last < 0 || out.Counts[last].Tone != m.Phase.Tone {
			out.Counts = append(out.Counts, count{Tone: m.Phase.Tone, Label: labels[m.Phase.Tone]})
		}
		out.Counts[len(out.Counts)-1].N++
		out.GPUs += m.GPUs()
		out.ServingGPUs += min(m.GPUs(), m.GPUsOfReplica*int64(m.Available))
	}
	out.Namespaces, out.GPUShare = len(namespaces), percentOf(float64(out.ServingGPUs), float64(out.GPUs))
	first := out.Counts[0]
	subject := fmt.Sprintf("%s of %s", grouped(first.N), countOf(len(models), "model"))
	out.Tone = min(first.Tone, modellist.Serving)
	switch out.Tone {
	case modellist.Failing:
		out.Headline = subject + words.Plural(first.N, " needs", " need") + " attention"
	case modellist.Changing:
		out.Headline = subject + words.Plural(first.N, " is", " are") + " changing"
	default:
		out.Headline = "All models are ready"
	}
}

// sumOf returns the combined traffic of the models in a sample, or nil if the sample contains none of them.
func sumOf(s traffichistory.Sample, models []modellist.Model) *adminapi.Model {
	var sum adminapi.Model
	hasAny := false
	for i := range models {
		if m := s.Models[models[i].Meter]; m != nil {
			sum, hasAny = traffichistory.Sum(sum, *m), true
		}
	}
	if !hasAny {
		return nil
	}
	return &sum
}

func (v Models) row(m modellist.Model, now time.Time) row {
	t := timelineOf(v.Traffic, m)
	r := row{
		Model: m, Requests: t.chart("", sparkSpan, openRequests, waitingRequests), Tokens: t.chart("", sparkSpan, outputTokens),
		FirstToken: t.chart("", sparkSpan, firstToken), Cache: t.chart("", 0, cacheHits),
	}
	if latest := t.latest(); latest != nil {
		r.Waiting, r.ReportsNoHits = latest.Waiting, reportsNoHits(latest)
		if latest.ErrorsPerSecond > 0 {
			r.Errors = metricformat.Percent(latest.ErrorsPerSecond, latest.RequestsPerSecond)
		}
		if latest.ClientErrorsPerSecond() > 0 {
			r.Refused = metricformat.Percent(latest.ClientErrorsPerSecond(), latest.RequestsPerSecond)
		}
	}
	if m.Phase.Tone != modellist.Serving {
		r.Why = m.Phase.Message
	}
	// The first finding usually explains the later ones, but a finding with advice is preferred because it is more
	// useful.
	findings := slices.DeleteFunc(slices.Clone(v.Causes[m.ID]), func(f explain.Finding) bool {
		// A stopped manager is already reported above the table, and an autoscaler does not explain the model's state.
		return f.IsManagerDown || f.Subject == "ModelAutoscaler"
	})
	if len(findings) == 0 || m.Phase.Tone > modellist.Changing {
		return r
	}
	f := findings[max(0, slices.IndexFunc(findings, func(f explain.Finding) bool { return f.Advice != "" }))]
	if len(f.Why) > 0 && !m.Phase.IsUpdating {
		r.Why = strings.Join(f.Why, "; ")
	}
	if f.Advice != "" {
		r.RemedyLabel, r.Remedy = "You can", f.Advice
	} else if len(f.Next) > 0 {
		r.RemedyLabel, r.Remedy = "Next", diagnosis.Step(f.Next[0], now)
	}
	return r
}

// clientRows returns a row for each of the busiest clients of the models that isShown selects.
func clientRows(r traffichistory.Reading, isShown func(model string) bool) (rows []clientRow) {
	var all []adminapi.Client
	for _, g := range r.Gateways {
		all = append(all, g.Clients...)
	}
	all = metricformat.BusiestFirst(slices.DeleteFunc(all, func(c adminapi.Client) bool { return !isShown(c.Model) }))
	tokens := func(c adminapi.Client) float64 { return c.InputTokensPerSecond + c.OutputTokensPerSecond }
	for _, c := range all[:min(len(all), maxClients)] {
		rows = append(rows, clientRow{
			Name: metricformat.QuoteUnprintable(metricformat.OrNone(c.Name)), Model: c.Model, Input: whole(c.InputTokensPerSecond), Output: whole(c.OutputTokensPerSecond),
			Cached: roughPercent(c.CachedTokensPerSecond, c.InputTokensPerSecond), Bar: percentOf(tokens(c), tokens(all[0])),
		})
	}
	return rows
}
