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

// Model is the view of one model.
type Model struct {
	modellist.Model
	Traffic traffichistory.Reading
	// After an error, Inspection and Backends are the last ones that could be read.
	Inspection    modellist.Inspection
	InspectionErr error
	Backends      []adminapi.Backend
	BackendsErr   error
	Log           Log
}

type modelValues struct {
	modellist.Model
	// Age is the time in its state.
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

// IsFailing puts the diagnosis before all else.
func (v modelValues) IsFailing() bool { return v.Phase.Tone == modellist.Failing }

type finding struct {
	Heading, State, Advice string
	Why, Next              []string
}

type autoscaler struct {
	finding
	Chart chart
}

// IsMeasured is false without a Gateway that reports the autoscaler.
func (a autoscaler) IsMeasured() bool { return a.Chart.Series[0].Line != "" }

type event struct {
	explain.Entry
	Age string
	// Others are the further objects with the same Event.
	Others []string
}

// View arranges the values.
func (v Model) View(frame Frame) View {
	found, t := &v.Inspection, timelineOf(v.Traffic, v.Model)
	out := modelValues{
		Model: v.Model, Summary: cmp.Or(found.Why.Summary, v.Phase.Message), Rollout: found.Status.Rollout, Gaps: v.gaps(frame),
		Download: downloadOf(found.Weights), Servers: serversOf(v.Backends, v.BackendsErr, found.Pods), Commands: v.commands(frame),
		Picture:     topology.Draw(found.Status.Parts, func(pod string) bool { return found.Pods[pod].IsEarlier }),
		Description: found.Description, IsRollingOut: found.Status.Rollout != "", Log: v.Log.values(frame),
		Clients: clientRows(v.Traffic, func(model string) bool { return model == v.Meter }),
		Aliases: aliasCards(v.Traffic, frame, v.Model),
	}
	if v.Since != nil {
		out.Age = ageOf(v.Since.Time, frame.Now)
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
	} else if len(v.Traffic.Gateways) > 0 && v.Phase.Tone == modellist.Serving {
		out.Gaps = append(out.Gaps, "Charts appear after the model's first request through Gangway's own Gateway.")
	}
	for _, e := range found.Events {
		out.Events = withEvent(out.Events, event{Entry: e, Age: ageOf(e.Time.Time, frame.Now)})
	}
	out.dropRepeats(found.Why.Answer)
	return View{Tab: "models", Title: v.Name, template: "model.html", values: out}
}

func ageOf(since, now time.Time) string { return duration.HumanDuration(max(0, now.Sub(since))) }

func (v Model) gaps(frame Frame) (gaps []string) {
	switch {
	case errors.Is(v.InspectionErr, ttlcache.ErrPending):
		gaps = append(gaps, "Loading the model's Pods.")
	case v.InspectionErr != nil:
		gaps = append(gaps, "Cannot read the model's objects: "+v.InspectionErr.Error())
	}
	if missing := v.Inspection.Why.Missing; len(missing) > 0 {
		gaps = append(gaps, "This page may be incomplete because you do not have permission to read "+cli.Shorten(forbidden.Kinds(missing), 5)+".")
	}
	return append(gaps, trafficGaps(v.Traffic, frame)...)
}

func findingOf(f explain.Finding, now time.Time) finding {
	// Why is copied, because the view shortens it, and all browser tabs share the inspection that has the finding.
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

// commands are what a user might do next. The console itself changes nothing.
func (v Model) commands(frame Frame) (all []snippet) {
	add := func(title, verb string, flags ...string) {
		args := slices.Concat([]string{"gangway", verb, modelstatus.Argument(&v.Model.Model)}, flags)
		all = append(all, snippet{Title: title, Text: frame.Kubectl(v.Namespace, args...)})
	}
	add("Explain", "why")
	add("Follow", "status", "--watch")
	if v.Inspection.Status.Rollout != "" {
		add("Pause the rollout", "pause")
		add("Roll back", "undo")
	}
	add("Replace all Pods", "restart")
	return all
}

// download is the state of the weights, while they are not there.
type download struct {
	Message string
	// Progress is a length for an SVG, or empty.
	Progress string
}

// progress is in the message of the condition, which is all that users may read of a download.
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
