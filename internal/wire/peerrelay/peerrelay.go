// Package peerrelay implements the gRPC stream on which the control plane relays messages from each of a Gateway's
// proxy Pods to the other proxy Pods. The control plane neither reads nor stores the messages, and a message can get
// lost.
//
// A proxy Pod first sends its xDS node ID, as in ADS, and then its messages. It receives a Delivery for each message
// from another proxy Pod, and a Delivery without a message whenever a proxy Pod joins or leaves.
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
	// MaxMessage is the size, in bytes, of the largest message that the control plane relays.
	MaxMessage = 64 << 10
)

// Delivery is what a proxy Pod receives from the relay: the current number of its peers, and optionally a peer's
// message.
type Delivery struct {
	// Peers is the number of other proxy Pods that have joined the relay.
	Peers   int
	Message []byte
}

// Stream is the client or the server end of the relay's gRPC stream.
type Stream struct {
	grpc interface {
		SendMsg(any) error
		RecvMsg(any) error
	}
}

// Send sends a proxy Pod's node ID or one of its messages.
func (s Stream) Send(message []byte) error { return s.grpc.SendMsg(wrapperspb.Bytes(message)) }

// Receive returns the next value that the other end passed to Send.
func (s Stream) Receive() ([]byte, error) {
	var message wrapperspb.BytesValue
	err := s.grpc.RecvMsg(&message)
	return message.GetValue(), err
}

// Deliver sends a Delivery from the control plane to a proxy Pod.
func (s Stream) Deliver(d Delivery) error {
	return s.Send(append(binary.AppendUvarint(nil, uint64(d.Peers)), d.Message...))
}

// NextDelivery returns the next Delivery that the control plane passed to Deliver.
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

// Join opens a relay Stream for the proxy Pod with the given xDS node ID. The stream is closed when ctx is done.
func Join(ctx context.Context, connection grpc.ClientConnInterface, node string) (Stream, error) {
	opened, err := connection.NewStream(ctx, &grpc.StreamDesc{StreamName: method, ClientStreams: true, ServerStreams: true}, "/"+service+"/"+method)
	if err != nil {
		return Stream{}, err
	}
	stream := Stream{opened}
	_ = stream.Send([]byte(node)) // If this fails, NextDelivery returns the cause.
	return stream, nil
}

// Register adds the relay service to a gRPC server, which calls handle for each stream.
func Register(r grpc.ServiceRegistrar, handle func(context.Context, Stream) error) {
	r.RegisterService(&grpc.ServiceDesc{
		ServiceName: service,
		HandlerType: (*any)(nil),
		Streams: []grpc.StreamDesc{{StreamName: method, ClientStreams: true, ServerStreams: true, Handler: func(_ any, stream grpc.ServerStream) error {
			return handle(stream.Context(), Stream{stream})
		}}},
	}, nil)
}
