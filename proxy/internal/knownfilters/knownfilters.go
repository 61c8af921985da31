// Package knownfilters lists the route filters that this proxy supports. The proxy announces them to the control plane,
// and rejects requests on routes that require any other filter.
package knownfilters

import (
	"errors"
	"fmt"
	"slices"

	"github.com/gangway-serving/gangway/gateway/xds"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// These are the filter names. The control plane reads them, so they must not change.
const (
	CORS            = "cors"
	TokenPolicy     = "token-policy"
	Wasm            = "wasm"
	StoredResponses = balancing.ResponsesFilter
	Timeout         = "timeout"
	EndpointPicker  = "endpoint-picker"
	Mirror          = "mirror"
	Retry           = "retry"
	Provider        = "provider"
)

// Known lists the route filters in the order in which a request passes through them.
var Known = []string{CORS, TokenPolicy, Wasm, StoredResponses, Timeout, EndpointPicker, Mirror, Retry, Provider}

// withoutStep lists the route filters that do not add a processing step.
var withoutStep = []string{
	tokenpolicy.AllowedClientsFilter, tokenpolicy.CacheIsolationFilter,
	// A control plane of 0.9 adds these empty filters to the routes of a TokenPolicy.
	"token-policy-jwt", "token-policy-models", "token-policy-budget", "token-policy-user-budget", "token-policy-listed-users",
}

// Has reports whether this proxy supports the named route filter.
func Has(name string) bool {
	return slices.Contains(Known, name) || slices.Contains(withoutStep, name)
}

// Features returns the xDS client features that this proxy announces.
func Features() []string {
	features := []string{
		xds.VirtualHostsFeature, xds.BaselineFeature,
		// Without these, a control plane of 0.9 reports the Pod as outdated.
		"gangway.dev/keep-alive", "gangway.dev/free-models", "gangway.dev/request-parameters", xds.FilterFeature + "model-choice",
	}
	// These filters are supported too, but do not belong to a route.
	others := []string{egress.ClusterFilter, egress.ProxyFilter, egress.LoginFilter, balancing.CheckKeyFilter, auditlog.Filter}
	for _, name := range slices.Concat(others, Known, withoutStep) {
		features = append(features, xds.FilterFeature+name)
	}
	return features
}

// Unenforced returns an error if a route must not serve requests, because it is marked as closed or requires a filter
// that this proxy cannot run.
func Unenforced(route *routing.Route, table *routing.Table) error {
	if route.Closed != "" {
		return errors.New(route.Closed)
	}
	for _, ref := range route.Filters {
		f := table.Filters[ref.ID]
		canRun := f != nil && Has(f.Name)
		if !canRun && !ref.Optional {
			return fmt.Errorf("this proxy Pod does not support the filter %s", ref.ID)
		}
	}
	return nil
}
