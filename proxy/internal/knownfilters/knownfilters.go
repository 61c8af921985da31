// Package knownfilters names the filters of routes that this data plane knows.
package knownfilters

import (
	"errors"
	"fmt"
	"slices"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/proxyfeature"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// The control plane reads these names, so they never change.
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

// Known are all filters, in the order in which a request passes them.
var Known = []string{CORS, TokenPolicy, Wasm, StoredResponses, Timeout, EndpointPicker, Mirror, Retry, Provider}

// TokenPolicyMarkers are no steps of their own. Each says that this data plane enforces a part of a TokenPolicy.
var TokenPolicyMarkers = []string{
	tokenpolicy.ModelsFilter, tokenpolicy.BudgetFilter, tokenpolicy.UserBudgetFilter, tokenpolicy.JWTFilter, tokenpolicy.AllowedClientsFilter,
	tokenpolicy.CacheIsolationFilter,
}

// Has reports whether this data plane can serve a route with a filter.
func Has(name string) bool {
	return slices.Contains(Known, name) || slices.Contains(TokenPolicyMarkers, name)
}

// Features returns the xDS client features that announce the filters and the features in package proxyfeature.
func Features() []string {
	// These filters are not steps of a request.
	others := []string{egress.ClusterFilter, egress.ProxyFilter, egress.LoginFilter, balancing.CheckKeyFilter, auditlog.Filter}
	features := proxyfeature.Names()
	for _, name := range slices.Concat(others, Known, TokenPolicyMarkers) {
		features = append(features, proxyfeature.FilterPrefix+name)
	}
	slices.Sort(features)
	return slices.Compact(features) // Some features are filters too.
}

// Unenforced returns why a route is closed, or nil.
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
