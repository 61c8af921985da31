package page

import (
	"fmt"
	"math"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/modellist"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/console/traffichistory"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/metricformat"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// sparkSpan is the time span that a sparkline covers.
const sparkSpan = 2 * time.Minute

// quantity is a metric of a model's traffic that can be plotted over time.
type quantity struct {
	label string
	// of extracts the metric from a traffic sample. It returns NaN if nothing was measured.
	of     func(*adminapi.Model) float64
	format func(float64) string
	// minTop is the smallest value that the top of the plot's vertical axis can have.
	minTop float64
}

var (
	openRequests    = quantity{"open", func(m *adminapi.Model) float64 { return float64(m.Open) }, whole, 4}
	waitingRequests = quantity{"waiting", func(m *adminapi.Model) float64 { return float64(m.Waiting) }, whole, 4}
	outputTokens    = quantity{"output", func(m *adminapi.Model) float64 { return m.OutputTokensPerSecond }, whole, 10}
	firstToken      = quantity{"mean", ofFirstToken(func(l *adminapi.Latency) float64 { return l.Mean }), seconds, 0.1}
	firstTokenP95   = quantity{"P95", ofFirstToken(func(l *adminapi.Latency) float64 { return l.P95 }), seconds, 0.1}
	cacheHits       = quantity{"of input", func(m *adminapi.Model) float64 { return m.CachedTokensPerSecond / m.InputTokensPerSecond }, percent, 1}
)

// reportsNoHits reports whether the model receives input tokens but none are counted as cached. That happens if the
// prefix cache never hits, but also if the engine lacks the flag to report its hits. The Gateway's counts cannot tell
// the two cases apart, so showing a bare 0% would be misleading.
func reportsNoHits(m *adminapi.Model) bool {
	return m.InputTokensPerSecond > 0 && m.CachedTokensPerSecond == 0
}

func seconds(s float64) string {
	if s < 0.1 {
		s = math.Round(1000*s) / 1000 // Fractions of a millisecond are too detailed for an overview.
	}
	return metricformat.Seconds(s)
}

func percent(ratio float64) string { return roughPercent(ratio, 1) }

func ofFirstToken(pick func(*adminapi.Latency) float64) func(*adminapi.Model) float64 {
	return func(m *adminapi.Model) float64 {
		if m.TimeToFirstToken == nil {
			return math.NaN()
		}
		return pick(m.TimeToFirstToken)
	}
}

// replicasOf returns the metrics for the serving and desired replica counts of the named ModelAutoscaler.
func replicasOf(autoscaler string) (serving, desired quantity) {
	of := func(pick func(adminapi.Autoscaler) int) func(*adminapi.Model) float64 {
		return func(m *adminapi.Model) float64 {
			i := slices.IndexFunc(m.Autoscalers, func(a adminapi.Autoscaler) bool { return a.Name == autoscaler })
			if i < 0 {
				return math.NaN()
			}
			return float64(pick(m.Autoscalers[i]))
		}
	}
	return quantity{"serving", of(func(a adminapi.Autoscaler) int { return a.Serving }), whole, 2},
		quantity{"desired", of(func(a adminapi.Autoscaler) int { return a.Desired }), whole, 2}
}

// timeline is the traffic history of one model, or of several models combined.
type timeline struct {
	history []traffichistory.Sample
	// in extracts the timeline's traffic from a sample. It returns nil if the sample does not contain any.
	in func(traffichistory.Sample) *adminapi.Model
}

func timelineOf(r traffichistory.Reading, m modellist.Model) timeline {
	return timeline{r.History, func(s traffichistory.Sample) *adminapi.Model { return s.Models[m.Meter] }}
}

// latest returns the traffic in the most recent sample, or nil if there is no sample or it does not contain this
// traffic.
func (t timeline) latest() *adminapi.Model {
	if len(t.history) == 0 {
		return nil
	}
	return t.in(t.history[len(t.history)-1])
}

// chart holds the curves of one or more traffic metrics, and their latest values.
type chart struct {
	Title, Note string
	Series      []series
	// Top and Middle are the labels of the vertical axis, and Span is the label of the horizontal axis.
	Top, Middle, Span string
}

type series struct {
	curve
	Label, Value string
}

// Value returns the latest value of the chart's first series.
func (c chart) Value() string { return c.Series[0].Value }

// chart plots the quantities over at most the given span. If less history is available, as in a console that has just
// started, the time axis is shortened so that the curves fill the chart.
func (t timeline) chart(title string, span time.Duration, quantities ...quantity) chart {
	c := chart{Title: title}
	var from, to time.Time
	history := t.history
	if len(history) > 0 {
		to = history[len(history)-1].Time
		history = history[slices.IndexFunc(history, func(s traffichistory.Sample) bool { return to.Sub(s.Time) <= span }):]
		from = to.Add(-max(to.Sub(history[0].Time), traffichistory.Window))
		c.Span = duration.HumanDuration(to.Sub(from).Round(traffichistory.Window)) + " ago"
	}
	points := make([][]plotPoint, len(quantities))
	for _, sample := range history {
		m := t.in(sample)
		for i, q := range quantities {
			point := plotPoint{Time: sample.Time, Value: math.NaN()}
			if m != nil {
				point.Value = q.of(m)
			}
			points[i] = append(points[i], point)
		}
	}
	p := drawPlot(from, to, quantities[0].minTop, points...)
	c.Top, c.Middle = quantities[0].format(p.Top), quantities[0].format(p.Top/2)
	for i, q := range quantities {
		s := series{curve: p.Curves[i], Label: q.label, Value: none}
		if i > 0 && !slices.ContainsFunc(points[i], func(p plotPoint) bool { return p.Value > 0 }) {
			s.curve = curve{} // A secondary line that stays at zero is hidden, because it would look like a warning.
		}
		if last := len(history) - 1; last >= 0 && !math.IsNaN(points[i][last].Value) {
			s.Value = q.format(points[i][last].Value)
		}
		c.Series = append(c.Series, s)
	}
	return c
}

// trafficGaps returns notes that explain why the traffic data is missing or out of date.
func trafficGaps(r traffichistory.Reading, frame Frame) (gaps []string) {
	switch {
	case frame.Outage != nil: // The page frame already reports the outage.
	case r.Err != nil && len(r.History) > 0:
		gaps = append(gaps, fmt.Sprintf("Traffic was last updated at %s: %s", clock(r.Latest().Time), r.Err))
	case r.Err != nil:
		gaps = append(gaps, "Traffic is not shown: "+r.Err.Error())
	case len(r.History) > 0 && len(r.Gateways) == 0 && len(frame.Models) > 0:
		gaps = append(gaps, "Traffic is not shown because only Gangway's own Gateway measures it. "+
			"Create a Gateway with the class gangway, and reference it in a model's gatewayRef.")
	}
	return gaps
}
