package routing

import (
	"errors"
	"fmt"

	clusterv3 "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/ext_proc/v3"
	managerv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/http_connection_manager/v3"
	leastrequestv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/load_balancing_policies/least_request/v3"
	overridehostv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/load_balancing_policies/override_host/v3"
	"google.golang.org/protobuf/types/known/anypb"
)

// Picker is an endpoint picker of the Gateway API Inference Extension. It selects the server for each request to a
// Destination.
type Picker struct {
	// Cluster is the name of the backend cluster that runs the endpoint picker.
	Cluster string
	// FailOpen is true if requests are still forwarded when the picker does not respond.
	FailOpen bool
}

const pickerFilter = "envoy.filters.http.ext_proc"

// checkPickerFilter returns an error if an ext_proc filter is configured to do more than call the Pickers of
// Destinations.
func checkPickerFilter(f *managerv3.HttpFilter) error {
	var p extprocv3.ExternalProcessor
	if err := unpack("typed_config", f.GetTypedConfig(), &p); err != nil {
		return err
	}
	if f.GetName() != pickerFilter || !f.GetDisabled() {
		return fmt.Errorf("this proxy supports ext_proc only with the name %s and disabled: true; enable it for weighted clusters", pickerFilter)
	}
	if p.GetRouteCacheAction() != extprocv3.ExternalProcessor_RETAIN {
		return fmt.Errorf("route_cache_action is %s; this proxy supports only RETAIN", p.GetRouteCacheAction())
	}
	if m := p.GetProcessingMode(); m.GetRequestBodyMode() != extprocv3.ProcessingMode_FULL_DUPLEX_STREAMED || m.GetResponseBodyMode() != extprocv3.ProcessingMode_NONE {
		return errors.New("processing_mode is not supported by this proxy; use the request_body_mode FULL_DUPLEX_STREAMED and the response_body_mode NONE")
	}
	return nil
}

// compilePicker compiles the endpoint picker in a weighted cluster's per-filter configuration. It returns nil if there
// is no picker.
func compilePicker(filters map[string]*anypb.Any) (*Picker, error) {
	var p *Picker
	for name, config := range filters {
		if name != pickerFilter {
			return nil, fmt.Errorf("typed_per_filter_config has %q; this proxy supports only %s for weighted clusters", name, pickerFilter)
		}
		var c extprocv3.ExtProcPerRoute
		if err := unpack("typed_per_filter_config", config, &c); err != nil {
			return nil, err
		}
		o := c.GetOverrides()
		p = &Picker{Cluster: o.GetGrpcService().GetEnvoyGrpc().GetClusterName(), FailOpen: o.GetFailureModeAllow().GetValue()}
	}
	return p, nil
}

// checkPolicy returns an error if a cluster sets an unsupported load balancing policy. The only supported policy uses
// the server that a Picker selects, and falls back to the server with the fewest requests.
func checkPolicy(p *clusterv3.LoadBalancingPolicy) error {
	if p == nil {
		return nil
	}
	if len(p.GetPolicies()) == 0 {
		return errors.New("load_balancing_policy: policies is empty; use override_host")
	}
	var override overridehostv3.OverrideHost
	if err := unpack("load_balancing_policy", p.GetPolicies()[0].GetTypedExtensionConfig().GetTypedConfig(), &override); err != nil {
		return err
	}
	fallback := override.GetFallbackPolicy().GetPolicies()
	if len(fallback) == 0 {
		return errors.New("load_balancing_policy: fallback_policy is empty; use least_request")
	}
	return unpack("load_balancing_policy: fallback_policy", fallback[0].GetTypedExtensionConfig().GetTypedConfig(), &leastrequestv3.LeastRequest{})
}
