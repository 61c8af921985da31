package adminapi

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/spending"
)

const (
	// UsagePath is the path of a Gateway's usage, in the admin API and on the admin port of its data planes.
	UsagePath = "/v1/usage"
	// StoredHeader is set by a data plane whose answer comes from the store, so that the control plane can pass it on unread.
	StoredHeader = "X-Gangway-Stored"
)

// Usage is what the clients of a Gateway have used.
type Usage struct {
	spending.Report
	// Problems say what the numbers lack.
	Problems []string `json:"problems,omitempty"`
	// Unpriced are the models that have no price now, if a policy of the Gateway has prices.
	Unpriced []string `json:"unpriced,omitempty"`
}

// The columns by which usage can be summed up.
const (
	ByDay    = "day"
	ByClient = "client"
	ByUser   = "user"
	ByModel  = "model"
)

// UsageValues returns the parameters of a query.
func UsageValues(q spending.Query) url.Values {
	var by []string
	for i, isAsked := range []bool{q.ByDay, q.ByClient, q.ByUser, q.ByModel} {
		if isAsked {
			by = append(by, []string{ByDay, ByClient, ByUser, ByModel}[i])
		}
	}
	return url.Values{"gateway": {q.Gateway}, "from": {q.From}, "to": {q.To}, "by": {strings.Join(by, ",")}}
}

// ParseUsageQuery is the reverse of UsageValues. A query by client also asks for the budgets. A query by user is also by
// client, since two clients can have different users of one name.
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
