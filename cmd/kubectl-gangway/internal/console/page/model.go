package page

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modeldetails"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/topology"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/traffichistory"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/ttlcache"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/diagnosis"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/forbidden"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/metricformat"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/modelstatus"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
	"github.com/gangway-serving/gangway/plan/explain"
)

const (
	maxFindings = 6
	maxServers  = 16
)

// Model holds the data for the page that shows one model.
type Model struct {
	modellist.Model
	Traffic traffichistory.Reading
	// Inspection and Backends keep the last values that could be read if InspectionErr or BackendsErr is set.
	Inspection    modellist.Inspection
	InspectionErr error
	Backends      []adminapi.Backend
	BackendsErr   error
	Log           Log
}

type modelValues struct {
	modellist.Model
	// Age is how long the model has been in its current state. Summary and Rollout describe that state and the rollout
	// in progress.
	Age, Summary, Rollout string
	Gaps                  []string
	Findings              []finding
	MoreFindings          int
	Description           modeldetails.Model
	IsRollingOut          bool
	Log                   *logValues
	Download              *download
	Picture               topology.Diagram
	Charts                []chart
	Aliases               []aliasCard
	Autoscalers           []autoscaler
	Servers               servers
	Clients               []clientRow
	Events                []event
	Commands              []snippet
}

// IsFailing reports whether the model is failing, in which case the page shows the diagnosis first.
func (v modelValues) IsFailing() bool { return v.Phase.Tone == modellist.Failing }

type finding struct {
	Heading, State, Advice string
	Why, Next              []string
}

type autoscaler struct {
	finding
	Chart chart
}

// IsMeasured reports whether the chart has any data. It has none unless a Gateway reports the autoscaler's replica
// counts.
func (a autoscaler) IsMeasured() bool { return a.Chart.Series[0].Line != "" }

type event struct {
	explain.Entry
	Age string
	// Others lists the other objects that had the same Event.
	Others []string
}

// View returns the model's page, with its diagnosis, Pods, traffic, Events and log.
func (m Model) View(frame Frame) View {
	found, t := &m.Inspection, timelineOf(m.Traffic, m.Model)
	out := modelValues{
		Model: m.Model, Summary: cmp.Or(found.Why.Summary, m.Phase.Message), Rollout: found.Status.Rollout, Gaps: m.gaps(frame),
		Download: downloadOf(found.Weights), Servers: serversOf(m.Backends, m.BackendsErr, found.Pods), Commands: m.commands(frame),
		Picture:     topology.Draw(found.Status.Parts, func(pod string) bool { return found.Pods[pod].IsEarlier }),
		Description: found.Description, IsRollingOut: found.Status.Rollout != "", Log: m.Log.values(frame),
		Clients: clientRows(m.Traffic, func(model string) bool { return model == m.Meter }),
		Aliases: aliasCards(m.Traffic, frame, m.Model),
	}
	if m.Since != nil {
		out.Age = ageOf(m.Since.Time, frame.Now)
	}
	for _, f := range modelstatus.Merge(found.Why.Findings) {
		switch {
		case f.Subject == "ModelAutoscaler":
			serving, desired := replicasOf(f.Names[0])
			out.Autoscalers = append(out.Autoscalers, autoscaler{findingOf(f, frame.Now), t.chart("Replicas", traffichistory.Span, serving, desired)})
		case len(out.Findings) < maxFindings:
			out.Findings = append(out.Findings, findingOf(f, frame.Now))
		default:
			out.MoreFindings++
		}
	}
	if slices.ContainsFunc(t.history, func(s traffichistory.Sample) bool { return t.in(s) != nil }) {
		out.Charts = chartsOf(t)
	} else if len(m.Traffic.Gateways) > 0 && m.Phase.Tone == modellist.Serving {
		out.Gaps = append(out.Gaps, "Charts appear after the model's first request through Gangway's own Gateway.")
	}
	for _, e := range found.Events {
		out.Events = withEvent(out.Events, event{Entry: e, Age: ageOf(e.Time.Time, frame.Now)})
	}
	out.dropRepeats(found.Why.Answer)
	return View{Tab: "models", Title: m.Name, template: "model.html", values: out}
}

func ageOf(since, now time.Time) string { return duration.HumanDuration(max(0, now.Sub(since))) }

func (m Model) gaps(frame Frame) (gaps []string) {
	switch {
	case errors.Is(m.InspectionErr, ttlcache.ErrPending):
		gaps = append(gaps, "Loading the model's Pods.")
	case m.InspectionErr != nil:
		gaps = append(gaps, "Cannot read the model's objects: "+m.InspectionErr.Error())
	}
	if missing := m.Inspection.Why.Missing; len(missing) > 0 {
		gaps = append(gaps, "This page may be incomplete because you do not have permission to read "+cli.Shorten(forbidden.Kinds(missing), 5)+".")
	}
	return append(gaps, trafficGaps(m.Traffic, frame)...)
}

func findingOf(f explain.Finding, now time.Time) finding {
	// Copy the Why field, because the view shortens its entries, and all browser tabs share the inspection that
	// contains the finding.
	out := finding{Heading: diagnosis.Heading(f), State: f.State, Why: slices.Clone(f.Why), Advice: f.Advice}
	for _, step := range f.Next {
		out.Next = append(out.Next, diagnosis.Step(step, now))
	}
	return out
}

func chartsOf(t timeline) []chart {
	requests, tokens := t.chart("Requests", traffichistory.Span, openRequests, waitingRequests), t.chart("Tokens per second", traffichistory.Span, outputTokens)
	cache := t.chart("Cache hits", traffichistory.Span, cacheHits)
	if m := t.latest(); m != nil && m.RequestsPerSecond > 0 {
		requests.Note = short(m.RequestsPerSecond) + " per second"
		if m.ErrorsPerSecond > 0 {
			requests.Note += ", " + metricformat.Percent(m.ErrorsPerSecond, m.RequestsPerSecond) + " fail"
		}
		if m.ClientErrorsPerSecond() > 0 {
			requests.Note += ", " + metricformat.Percent(m.ClientErrorsPerSecond(), m.RequestsPerSecond) + " return 4xx"
		}
		if m.InputTokensPerSecond > 0 {
			tokens.Note = whole(m.InputTokensPerSecond) + " input"
		} else {
			cache.Note = "no input tokens reported"
		}
		if reportsNoHits(m) {
			cache.Note = "none reported"
		}
	}
	return []chart{requests, tokens, t.chart("Time to first token", traffichistory.Span, firstToken, firstTokenP95), cache}
}

// commands returns kubectl commands that the user might run next. The page offers them because the console itself is
// read-only.
func (m Model) commands(frame Frame) (all []snippet) {
	add := func(title, verb string, flags ...string) {
		args := slices.Concat([]string{"gangway", verb, modelstatus.Argument(&m.Model.Model)}, flags)
		all = append(all, snippet{Title: title, Text: frame.Kubectl(m.Namespace, args...)})
	}
	add("Explain", "why")
	add("Follow", "status", "--watch")
	if m.Inspection.Status.Rollout != "" {
		add("Pause the rollout", "pause")
		add("Roll back", "undo")
	}
	add("Replace all Pods", "restart")
	return all
}

// download describes the state of a model's weights while they are not available yet.
type download struct {
	Message string
	// Progress is the completed percentage as an SVG length, or empty if it is unknown.
	Progress string
}

// progress extracts the percentage from the message of the WeightsReady condition, which is the only information about
// a download that users can read.
var progress = regexp.MustCompile(`(\d+%) of [\d.]+ [MG]B`)

func downloadOf(weights *metav1.Condition) *download {
	if weights == nil {
		return nil
	}
	match := progress.FindStringSubmatch(weights.Message)
	if match == nil {
		return &download{Message: weights.Message}
	}
	return &download{weights.Message, match[1]}
}
