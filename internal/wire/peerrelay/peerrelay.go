// Package peerrelay is the gRPC stream on which the control plane passes messages from each data plane of a Gateway to the others.
// It neither reads nor stores them, and a message can get lost.
//
// A data plane first sends its node, as in ADS, and then its messages. It receives a Delivery for each message of another data
// plane, and one without a message whenever a data plane comes or goes.
package peerrelay

import (
	"context"
	"encoding/binary"
	"errors"

	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

const (
	service = "gangway.gateway.v1.Relay"
	method  = "Join"
	// MaxMessage is the size of the largest message that is passed on.
	MaxMessage = 64 << 10
)

// Delivery is what a data plane receives.
type Delivery struct {
	// Peers is the number of the other data planes that have joined.
	Peers   int
	Message []byte
}

// Stream is either end.
type Stream struct {
	grpc interface {
		SendMsg(any) error
		RecvMsg(any) error
	}
}

// Send sends a node or a message.
func (s Stream) Send(message []byte) error { return s.grpc.SendMsg(wrapperspb.Bytes(message)) }

// Receive returns what the other end has passed to Send.
func (s Stream) Receive() ([]byte, error) {
	var message wrapperspb.BytesValue
	err := s.grpc.RecvMsg(&message)
	return message.GetValue(), err
}

// Deliver sends a Delivery.
func (s Stream) Deliver(d Delivery) error {
	return s.Send(append(binary.AppendUvarint(nil, uint64(d.Peers)), d.Message...))
}

// NextDelivery returns what the other end has passed to Deliver.
func (s Stream) NextDelivery() (Delivery, error) {
	data, err := s.Receive()
	if err != nil {
		return Delivery{}, err
	}
	peers, size := binary.Uvarint(data)
	if size <= 0 {
		return Delivery{}, errors.New("a delivery does not begin with the number of peers")
	}
	return Delivery{Peers: int(peers), Message: data[size:]}, nil
}

// Join starts the Stream of a node, which ends with the context.
func Join(ctx context.Context, connection grpc.ClientConnInterface, node string) (Stream, error) {
	opened, err := connection.NewStream(ctx, &grpc.StreamDesc{StreamName: method, ClientStreams: true, ServerStreams: true}, "/"+service+"/"+method)
	if err != nil {
		return Stream{}, err
	}
	stream := Stream{opened}
	_ = stream.Send([]byte(node)) // NextDelivery returns the reason of a failure.
	return stream, nil
}

// Register adds the service to a gRPC server.
func Register(r grpc.ServiceRegistrar, handle func(context.Context, Stream) error) {
	r.RegisterService(&grpc.ServiceDesc{
		ServiceName: service,
		HandlerType: (*any)(nil),
		Streams: []grpc.StreamDesc{{StreamName: method, ClientStreams: true, ServerStreams: true, Handler: func(_ any, stream grpc.ServerStream) error {
			return handle(stream.Context(), Stream{stream})
		}}},
	}, nil)
}
