// Package report implements the gRPC service through which a proxy Pod reports its health and its errors to the control
// plane.
//
// The ADS stream already shows which configuration the Pod accepted or rejected. This service covers what happens
// later, such as a port that is already in use. Its messages use Envoy's standard type for the state of an xDS client.
package report

import (
	"context"
	"fmt"
	"maps"
	"slices"

	adminv3 "github.com/envoyproxy/go-control-plane/envoy/admin/v3"
	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	statusv3 "github.com/envoyproxy/go-control-plane/envoy/service/status/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/emptypb"
	"google.golang.org/protobuf/types/known/structpb"
)

const (
	service = "gangway.gateway.v1.Reports"
	method  = "Report"
	// healthy and demand are the names of fields in the xDS node's metadata.
	healthy = "healthy"
	demand  = "demand"
)

// Report is the current state of a proxy Pod. Each Report replaces the Pod's earlier Reports.
type Report struct {
	// Node identifies the proxy Pod as NAMESPACE/GATEWAY/POD, which is also its node ID in ADS.
	Node string
	// Healthy is true if the proxy Pod can serve requests.
	Healthy bool
	// Errors maps the name of each failing listener to the reason.
	Errors map[string]string
	// Demand maps each model that scales to zero, as KIND/NAMESPACE/NAME, to its state: Active, Idle or Unknown.
	Demand map[string]string
}

type (
	// Server is the control plane's side of a report stream. It responds only when the stream ends.
	Server = grpc.ClientStreamingServer[statusv3.ClientConfig, emptypb.Empty]
	// Client is the proxy Pod's side of a report stream.
	Client struct {
		stream grpc.ClientStreamingClient[statusv3.ClientConfig, emptypb.Empty]
	}
)

// Open starts a report stream. The proxy Pod must already have received an ADS response on the same connection, because
// other control plane replicas do not know the Pod. Both streams end together, so ctx should be the ADS stream's
// context.
func Open(ctx context.Context, connection grpc.ClientConnInterface) (*Client, error) {
	stream, err := connection.NewStream(ctx, &grpc.StreamDesc{StreamName: method, ClientStreams: true}, "/"+service+"/"+method)
	if err != nil {
		return nil, err
	}
	return &Client{&grpc.GenericClientStream[statusv3.ClientConfig, emptypb.Empty]{ClientStream: stream}}, nil
}

// Send sends a Report. If it fails, the stream has ended, and the error says why.
func (c *Client) Send(r *Report) error {
	if c.stream.Send(r.encode()) == nil {
		return nil
	}
	return c.Close()
}

// Close ends the stream after the control plane has read all reports. If a report was rejected, the error says why.
func (c *Client) Close() error {
	_, err := c.stream.CloseAndRecv()
	return err
}

// Register adds the report service to a gRPC server, which calls handle for each stream.
func Register(r grpc.ServiceRegistrar, handle func(Server) error) {
	r.RegisterService(&grpc.ServiceDesc{
		ServiceName: service,
		HandlerType: (*any)(nil),
		Streams: []grpc.StreamDesc{{StreamName: method, ClientStreams: true, Handler: func(_ any, stream grpc.ServerStream) error {
			return handle(&grpc.GenericServerStream[statusv3.ClientConfig, emptypb.Empty]{ServerStream: stream})
		}}},
	}, nil)
}

func (r *Report) encode() *statusv3.ClientConfig {
	m := &statusv3.ClientConfig{Node: &corev3.Node{Id: r.Node, Metadata: &structpb.Struct{
		Fields: map[string]*structpb.Value{healthy: structpb.NewBoolValue(r.Healthy)},
	}}}
	if len(r.Demand) > 0 {
		states := &structpb.Struct{Fields: map[string]*structpb.Value{}}
		for model, state := range r.Demand {
			states.Fields[model] = structpb.NewStringValue(state)
		}
		m.Node.Metadata.Fields[demand] = structpb.NewStructValue(states)
	}
	for _, listener := range slices.Sorted(maps.Keys(r.Errors)) {
		m.GenericXdsConfigs = append(m.GenericXdsConfigs, &statusv3.ClientConfig_GenericXdsConfig{
			TypeUrl: resource.ListenerType, Name: listener,
			ClientStatus: adminv3.ClientResourceStatus_NACKED,
			ErrorState:   &adminv3.UpdateFailureState{Details: r.Errors[listener]},
		})
	}
	return m
}

// Decode validates a message from a proxy Pod, and converts it to a Report.
func Decode(m *statusv3.ClientConfig) (*Report, error) {
	if err := m.ValidateAll(); err != nil {
		return nil, err
	}
	value, ok := m.GetNode().GetMetadata().GetFields()[healthy].GetKind().(*structpb.Value_BoolValue)
	if !ok {
		return nil, fmt.Errorf("node.metadata.%s is missing; it must be true or false", healthy)
	}
	r := &Report{Node: m.GetNode().GetId(), Healthy: value.BoolValue, Errors: map[string]string{}}
	if states := m.GetNode().GetMetadata().GetFields()[demand].GetStructValue().GetFields(); len(states) > 0 {
		r.Demand = make(map[string]string, len(states))
		for model, state := range states {
			r.Demand[model] = state.GetStringValue()
		}
	}
	for i, c := range m.GetGenericXdsConfigs() {
		if c.GetTypeUrl() != resource.ListenerType {
			return nil, fmt.Errorf("generic_xds_configs[%d].type_url is %q; only errors of listeners are reported: %s", i, c.GetTypeUrl(), resource.ListenerType)
		}
		if details := c.GetErrorState().GetDetails(); details != "" {
			r.Errors[c.GetName()] = details
		}
	}
	return r, nil
}
