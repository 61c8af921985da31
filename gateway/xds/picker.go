package xds

import (
	clusterv3 "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/ext_proc/v3"
	leastrequestv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/load_balancing_policies/least_request/v3"
	overridehostv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/load_balancing_policies/override_host/v3"
	metadatav3 "github.com/envoyproxy/go-control-plane/envoy/type/metadata/v3"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// pickerFilter is the name of the HTTP filter that consults endpoint pickers. It is enabled only for backends with a
// Picker.
const pickerFilter = "envoy.filters.http.ext_proc"

// pickerNamespace is the namespace in a request's metadata that endpoint pickers read and write.
const pickerNamespace = "envoy.lb"

// pickerProcessor returns the part of the picker filter's configuration that is the same for all endpoint pickers.
func pickerProcessor() *extprocv3.ExternalProcessor {
	namespaces := &extprocv3.MetadataOptions_MetadataNamespaces{Untyped: []string{pickerNamespace}}
	return &extprocv3.ExternalProcessor{
		// Envoy requires a gRPC service here. Each Picker overrides this placeholder.
		GrpcService: pickerService(invalidBackend),
		ProcessingMode: &extprocv3.ProcessingMode{
			RequestHeaderMode:   extprocv3.ProcessingMode_SEND,
			RequestBodyMode:     extprocv3.ProcessingMode_FULL_DUPLEX_STREAMED,
			RequestTrailerMode:  extprocv3.ProcessingMode_SEND,
			ResponseHeaderMode:  extprocv3.ProcessingMode_SEND,
			ResponseTrailerMode: extprocv3.ProcessingMode_SKIP,
		},
		// A picker's changes to a request must not select a different route or backend.
		RouteCacheAction: extprocv3.ExternalProcessor_RETAIN,
		MetadataOptions:  &extprocv3.MetadataOptions{ForwardingNamespaces: namespaces, ReceivingNamespaces: namespaces},
	}
}

func pickerService(cluster string) *corev3.GrpcService {
	return &corev3.GrpcService{TargetSpecifier: &corev3.GrpcService_EnvoyGrpc_{EnvoyGrpc: &corev3.GrpcService_EnvoyGrpc{ClusterName: cluster}}}
}

// pickerConfig returns the per-backend configuration that enables the picker filter and points it at the backend's
// endpoint picker.
func pickerConfig(p *ir.Picker) (map[string]*anypb.Any, error) {
	config, err := pack(&extprocv3.ExtProcPerRoute{Override: &extprocv3.ExtProcPerRoute_Overrides{Overrides: &extprocv3.ExtProcOverrides{
		GrpcService: pickerService(p.Backend), FailureModeAllow: wrapperspb.Bool(p.FailOpen),
	}}})
	return map[string]*anypb.Any{pickerFilter: config}, err
}

// pickedPolicy returns the load balancing policy that uses the servers that an endpoint picker selected. Selected
// servers that do not belong to the backend are ignored.
func pickedPolicy() (*clusterv3.LoadBalancingPolicy, error) {
	fallback, err := pack(&leastrequestv3.LeastRequest{})
	if err != nil {
		return nil, err
	}
	key := func(name string) *metadatav3.MetadataKey {
		return &metadatav3.MetadataKey{Key: pickerNamespace, Path: []*metadatav3.MetadataKey_PathSegment{
			{Segment: &metadatav3.MetadataKey_PathSegment_Key{Key: name}},
		}}
	}
	override, err := pack(&overridehostv3.OverrideHost{
		// Read the selection from metadata, because clients could set the header of the same name.
		OverrideHostSources: []*overridehostv3.OverrideHost_OverrideHostSource{{Metadata: key("x-gateway-destination-endpoint")}},
		SelectedHostKey:     key("x-gateway-destination-endpoint-served"),
		FallbackPolicy:      policy("envoy.load_balancing_policies.least_request", fallback),
	})
	return policy("envoy.load_balancing_policies.override_host", override), err
}

func policy(name string, config *anypb.Any) *clusterv3.LoadBalancingPolicy {
	return &clusterv3.LoadBalancingPolicy{Policies: []*clusterv3.LoadBalancingPolicy_Policy{
		{TypedExtensionConfig: &corev3.TypedExtensionConfig{Name: name, TypedConfig: config}},
	}}
}
