package adminapi

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

const (
	// UsagePath is the path that returns a Gateway's usage data, both in the admin API and on the admin port of its
	// proxy Pods.
	UsagePath = "/v1/usage"
	// StoredHeader is set by a proxy Pod whose usage response comes from Valkey, so that the control plane can forward
	// the response without parsing it.
	StoredHeader = "X-Gangway-Stored"
)

// Usage is the admin API's report on what a Gateway's clients have used.
type Usage struct {
	spending.Report
	// Problems explains what is missing from the numbers.
	Problems []string `json:"problems,omitempty"`
	// Unpriced lists the models that currently have no price. It is set only if one of the Gateway's policies has
	// prices.
	Unpriced []string `json:"unpriced,omitempty"`
}

// These are the columns by which usage can be grouped.
const (
	ByDay    = "day"
	ByClient = "client"
	ByUser   = "user"
	ByModel  = "model"
)

// UsageValues encodes a usage query as URL parameters.
func UsageValues(q spending.Query) url.Values {
	var by []string
	for i, isAsked := range []bool{q.ByDay, q.ByClient, q.ByUser, q.ByModel} {
		if isAsked {
			by = append(by, []string{ByDay, ByClient, ByUser, ByModel}[i])
		}
	}
	return url.Values{"gateway": {q.Gateway}, "from": {q.From}, "to": {q.To}, "by": {strings.Join(by, ",")}}
}

// ParseUsageQuery decodes and validates the URL parameters that UsageValues returns. Grouping by client also requests
// the budgets. Grouping by user implies grouping by client, because two clients can have different users with the same
// name.
func ParseUsageQuery(values url.Values) (spending.Query, error) {
	q := spending.Query{Gateway: values.Get("gateway"), From: values.Get("from"), To: values.Get("to")}
	for column := range strings.SplitSeq(values.Get("by"), ",") {
		switch column {
		case "":
		case ByDay:
			q.ByDay = true
		case ByClient:
			q.ByClient, q.Budgets = true, true
		case ByUser:
			q.ByUser, q.ByClient, q.Budgets = true, true, true
		case ByModel:
			q.ByModel = true
		default:
			return q, fmt.Errorf("usage cannot be grouped by %.40q; use client, user, model or day, or several of them separated by commas", column)
		}
	}
	return q, q.Validate()
}
