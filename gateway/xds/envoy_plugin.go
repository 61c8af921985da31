package xds

import (
	"encoding/json"
	"slices"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	wasmfilterv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/wasm/v3"
	hcmv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/http_connection_manager/v3"
	wasmv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/wasm/v3"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wasm/settings"
)

// addPlugins inserts an HTTP filter for each Wasm plugin after the CORS filter. The filters are disabled by default,
// and each route enables its own plugins.
func addPlugins(m *hcmv3.HttpConnectionManager, filters []ir.Filter) error {
	for _, f := range slices.Backward(filters) {
		if f.Name != settings.Filter {
			continue
		}
		config, err := pluginFilter(&f)
		if err != nil {
			return err
		}
		m.HttpFilters = slices.Insert(m.HttpFilters, 1, &hcmv3.HttpFilter{
			Name: f.ID(), ConfigType: &hcmv3.HttpFilter_TypedConfig{TypedConfig: config}, Disabled: true,
		})
	}
	return nil
}

func pluginFilter(f *ir.Filter) (*anypb.Any, error) {
	var s settings.Plugin
	if err := json.Unmarshal(f.Config, &s); err != nil {
		return nil, err
	}
	configuration, err := anypb.New(wrapperspb.String(s.Configuration))
	if err != nil {
		return nil, err
	}
	// With FAIL_CLOSED, a single Wasm trap would make the routes fail until the next configuration change.
	onFailure := wasmv3.FailurePolicy_FAIL_RELOAD
	if s.FailOpen {
		onFailure = wasmv3.FailurePolicy_FAIL_OPEN
	}
	return pack(&wasmfilterv3.Wasm{Config: &wasmv3.PluginConfig{
		Name: s.Name, RootId: s.RootID, Configuration: configuration, FailurePolicy: onFailure,
		Vm: &wasmv3.PluginConfig_VmConfig{VmConfig: &wasmv3.VmConfig{
			VmId: s.Name, Code: &corev3.AsyncDataSource{Specifier: &corev3.AsyncDataSource_Local{Local: inline(f.Secret)}},
		}},
	}})
}

func enablePlugins(out *routev3.Route, r *ir.Route) (err error) {
	for _, ref := range r.Filters {
		if ref.Name != settings.Filter {
			continue
		}
		if out.TypedPerFilterConfig == nil {
			out.TypedPerFilterConfig = map[string]*anypb.Any{}
		}
		// Envoy requires a config, and interprets an empty config as "enabled".
		if out.TypedPerFilterConfig[ref.ID()], err = pack(&routev3.FilterConfig{Config: &anypb.Any{}}); err != nil {
			return err
		}
	}
	return nil
}
