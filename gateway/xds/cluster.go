package xds

import (
	"cmp"
	"math"

	clusterv3 "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	endpointv3 "github.com/envoyproxy/go-control-plane/envoy/config/endpoint/v3"
	httpv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/upstreams/http/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	typev3 "github.com/envoyproxy/go-control-plane/envoy/type/v3"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// upstream is a Backend, together with the name of the client certificate that proxy Pods present to it.
type upstream struct {
	ir.Backend
	clientCertificate string
}

func compareUpstreams(a, b *upstream) int { return cmp.Compare(a.Name, b.Name) }

// equalUpstreams reports whether two upstreams are equal. It compares the load balancing settings by value, because
// with prefill and decode roles, each Snapshot has its own copy of them.
func equalUpstreams(a, b *upstream) bool {
	same := *a
	if a.Balancing != nil && b.Balancing != nil && *a.Balancing == *b.Balancing {
		same.Balancing = b.Balancing
	}
	return same == *b
}

func upstreams(s *ir.Snapshot) []upstream {
	all := make([]upstream, len(s.Backends))
	for i, b := range s.Backends {
		if all[i].Backend = b; b.TLS != nil {
			all[i].clientCertificate = s.ClientCertificate
		}
	}
	return all
}

func cluster(b, _ *upstream) (*discoveryv3.Resource, error) {
	c := &clusterv3.Cluster{
		Name:                 b.Name,
		ClusterDiscoveryType: &clusterv3.Cluster_Type{Type: clusterv3.Cluster_EDS},
		EdsClusterConfig:     &clusterv3.Cluster_EdsClusterConfig{EdsConfig: ads()},
		// Requests to models vary widely in duration, so balance by open requests.
		LbPolicy: clusterv3.Cluster_LEAST_REQUEST,
		// By default, Envoy ignores server health if fewer than half of the servers are healthy, and would then use
		// draining servers. With a threshold of 1%, it does so only if virtually all servers are draining.
		CommonLbConfig: &clusterv3.Cluster_CommonLbConfig{HealthyPanicThreshold: &typev3.Percent{Value: 1}},
		// By default, Envoy allows only 1024 concurrent requests and 3 concurrent retries. Remove the limits, because
		// model servers have their own queues.
		CircuitBreakers: &clusterv3.CircuitBreakers{Thresholds: []*clusterv3.CircuitBreakers_Thresholds{{
			MaxConnections:     wrapperspb.UInt32(math.MaxUint32),
			MaxPendingRequests: wrapperspb.UInt32(math.MaxUint32),
			MaxRequests:        wrapperspb.UInt32(math.MaxUint32),
			MaxRetries:         wrapperspb.UInt32(math.MaxUint32),
		}}},
	}
	if b.Model {
		c.Metadata = hint("model", structpb.NewBoolValue(true))
	}
	addSettings(&c.Metadata, "balancing", b.Balancing)
	if b.ScaleToZero.Model != "" {
		addSettings(&c.Metadata, "scaleToZero", &b.ScaleToZero)
	}
	if b.Filter != "" {
		addHint(&c.Metadata, "filter", structpb.NewStringValue(b.Filter))
	}
	if b.Protocol == ir.TCP {
		c.UpstreamConnectionOptions = &clusterv3.UpstreamConnectionOptions{TcpKeepalive: keepalive()}
	}
	if b.Protocol == ir.H2C {
		options, err := pack(&httpv3.HttpProtocolOptions{
			UpstreamProtocolOptions: &httpv3.HttpProtocolOptions_ExplicitHttpConfig_{ExplicitHttpConfig: &httpv3.HttpProtocolOptions_ExplicitHttpConfig{
				ProtocolConfig: &httpv3.HttpProtocolOptions_ExplicitHttpConfig_Http2ProtocolOptions{Http2ProtocolOptions: &corev3.Http2ProtocolOptions{}},
			}},
		})
		if err != nil {
			return nil, err
		}
		c.TypedExtensionProtocolOptions = map[string]*anypb.Any{"envoy.extensions.upstreams.http.v3.HttpProtocolOptions": options}
	}
	if b.Picked {
		var err error
		if c.LoadBalancingPolicy, err = pickedPolicy(); err != nil {
			return nil, err
		}
	}
	if b.TLS != nil {
		var err error
		if c.TransportSocket, err = b.transportSocket(); err != nil {
			return nil, err
		}
	}
	return encode(b.Name, c)
}

func endpoints(e, _ *ir.Endpoints) (*discoveryv3.Resource, error) {
	a := &endpointv3.ClusterLoadAssignment{ClusterName: e.Backend}
	if len(e.Addresses) == 0 {
		return encode(e.Backend, a)
	}
	// The gRPC xDS client ignores localities without a name or weight.
	locality := &endpointv3.LocalityLbEndpoints{Locality: &corev3.Locality{}, LoadBalancingWeight: wrapperspb.UInt32(1)}
	for _, address := range e.Addresses {
		endpoint := &endpointv3.LbEndpoint{HostIdentifier: &endpointv3.LbEndpoint_Endpoint{
			Endpoint: &endpointv3.Endpoint{Address: socketAddress(address.Address, address.Port)},
		}}
		if address.Draining {
			endpoint.HealthStatus = corev3.HealthStatus_DRAINING
		}
		locality.LbEndpoints = append(locality.LbEndpoints, endpoint)
	}
	a.Endpoints = []*endpointv3.LocalityLbEndpoints{locality}
	return encode(e.Backend, a)
}
