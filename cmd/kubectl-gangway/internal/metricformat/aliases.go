package metricformat

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// ComparisonNote says what a comparison counts. The metrics of the data planes do not have the name that a request has asked for.
const ComparisonNote = "These numbers include all requests to a model, including requests that use its other names."

// Compared is a model beside the other models of its alias.
type Compared struct {
	Model, Weight, Servers string
	// IsDown: the model has no server, and no request wakes it.
	IsDown bool
	// Share is the model's part of the requests of all these models.
	Requests, Share string
	// Errors and Refused are parts of the model's own requests. A canary with a smaller context shows only in Refused.
	Errors, Refused                     string
	HasErrors                           bool
	FirstToken, FirstTokenP95, PerToken string
}

// Compare returns a row for each model of an alias, also for a model without requests. traffic is from the alias's Gateway.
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

// describeWeight adds the share that a weight stands for, unless the weight reads as a percentage already.
func describeWeight(weight int32, sum float64) string {
	if weight == 0 || sum == 100 {
		return strconv.Itoa(int(weight))
	}
	return fmt.Sprintf("%d (%s)", weight, Percent(float64(weight), sum))
}

// describeServers does not say "asleep", because a model that is waking looks the same to the Gateway.
func describeServers(model adminapi.AliasModel) string {
	if model.Servers == 0 && model.ScalesToZero {
		return "0 (on demand)"
	}
	return strconv.Itoa(model.Servers)
}
