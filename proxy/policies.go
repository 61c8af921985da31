package proxy

import (
	"errors"
	"fmt"
	"net/http"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var errClosed = &failure{status: http.StatusServiceUnavailable, code: "policy_not_enforced", message: "a policy of the route cannot be enforced"}

// closed refuses all requests. Only the access log has the reason.
func closed(reason error) handler {
	err := fmt.Errorf("%w: %w", errClosed, reason)
	return func(*exchange, *http.Request) (*http.Response, error) { return nil, err }
}

// withPolicyCheck closes a route unless all filters that it requires can run. A saved configuration can be of a later version.
func withPolicyCheck(t target, next handler) handler {
	if reason := unenforced(t.route, t.table); reason != nil {
		return closed(reason)
	}
	return next
}

// unenforced returns why a route is closed, or nil.
func unenforced(route *routing.Route, table *routing.Table) error {
	if route.Closed != "" {
		return errors.New(route.Closed)
	}
	for _, ref := range route.Filters {
		if f := table.Filters[ref.ID]; !ref.Optional && (f == nil || !slices.Contains(filter.Known, f.Name)) {
			return fmt.Errorf("this data plane does not have the filter %s", ref.ID)
		}
	}
	return nil
}

// filters returns what the policies of the route configure in a filter, those of the Gateway first.
func (t target) filters(name string) []*routing.Filter {
	var filters []*routing.Filter
	for _, ref := range t.route.Filters {
		if f := t.table.Filters[ref.ID]; f != nil && f.Name == name {
			filters = append(filters, f)
		}
	}
	return filters
}

// providerFilter returns the settings of a cluster that is an AIService, or nil.
func (t target) providerFilter(cluster string) *routing.Filter {
	if c := t.table.Clusters[cluster]; c != nil {
		if f := t.table.Filters[c.Filter]; f != nil && f.Name == filter.Provider {
			return f
		}
	}
	return nil
}
