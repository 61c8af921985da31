package metricformat

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// ComparisonNote is shown with a comparison of an alias's models, to explain which requests it counts. The proxy's
// metrics do not record which model name a request asked for.
const ComparisonNote = "These numbers include all requests to a model, including requests that use its other names."

// Compared is one model's row in a table that compares the models behind an alias.
type Compared struct {
	Model, Weight, Servers string
	// IsDown is true if the model has no servers and does not scale up from zero on a request.
	IsDown bool
	// Requests is the model's request rate per second. Share is the model's percentage of the requests to all of the
	// alias's models.
	Requests, Share string
	// Errors is the percentage of the model's own requests that failed. Refused is the percentage that were rejected as
	// client errors. The effect of a canary with a smaller context window shows only in Refused.
	Errors, Refused                     string
	HasErrors                           bool
	FirstToken, FirstTokenP95, PerToken string
}

// Compare returns a row for each model behind an alias, including models without requests. traffic holds the metrics
// from the alias's Gateway.
func Compare(alias adminapi.SharedAlias, traffic []adminapi.Model) []Compared {
	measured := make([]adminapi.Model, len(alias.Models))
	var weights, requests float64
	for i, model := range alias.Models {
		if at := slices.IndexFunc(traffic, func(m adminapi.Model) bool { return m.Name == model.Name }); at >= 0 {
			measured[i] = traffic[at]
		}
		weights += float64(model.Weight)
		requests += measured[i].RequestsPerSecond
	}
	rows := make([]Compared, len(alias.Models))
	for i, model := range alias.Models {
		m := measured[i]
		row := Compared{
			Model: model.Name, Weight: describeWeight(model.Weight, weights), Servers: describeServers(model), IsDown: model.Servers == 0 && !model.ScalesToZero,
			Requests: fmt.Sprintf("%.2f", m.RequestsPerSecond), Share: Percent(m.RequestsPerSecond, requests),
			Errors: Percent(m.ErrorsPerSecond, m.RequestsPerSecond), HasErrors: m.ErrorsPerSecond > 0,
			Refused: Percent(m.ClientErrorsPerSecond(), m.RequestsPerSecond),
		}
		row.FirstToken, row.FirstTokenP95 = Latency(m.TimeToFirstToken)
		row.PerToken, _ = Latency(m.TimePerOutputToken)
		rows[i] = row
	}
	return rows
}

// describeWeight formats a traffic weight, followed by the percentage of traffic that it represents. It omits the
// percentage if the weight is 0, or if the weights add up to 100.
func describeWeight(weight int32, sum float64) string {
	if weight == 0 || sum == 100 {
		return strconv.Itoa(int(weight))
	}
	return fmt.Sprintf("%d (%s)", weight, Percent(float64(weight), sum))
}

// describeServers formats a model's number of servers. For a model without servers that can scale to zero, it says "on
// demand". It does not say "scaled to zero", because a model in a cold start looks the same to the Gateway.
func describeServers(model adminapi.AliasModel) string {
	if model.Servers == 0 && model.ScalesToZero {
		return "0 (on demand)"
	}
	return strconv.Itoa(model.Servers)
}
