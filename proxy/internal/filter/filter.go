// Package filter names the filters of routes that this data plane knows.
package filter

import (
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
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

// Features returns the client features of xDS that announce the filters.
func Features() []string {
	const prefix = "gangway.dev/filter/"
	features := []string{prefix + egress.ClusterFilter, prefix + balancing.CheckKeyFilter} // They are no steps of a request.
	for _, name := range Known {
		features = append(features, prefix+name)
	}
	return features
}
