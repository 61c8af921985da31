package jwks

import (
	"context"
	"encoding/json"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

const (
	service = "gangway.gateway.v1.KeySets"
	method  = "Refresh"
)

// Request asks the control plane to refetch a key set. A proxy Pod sends it when a token refers to a key that the Pod
// does not have.
type Request struct {
	// Node is the proxy Pod's xDS node ID, as in ADS: NAMESPACE/GATEWAY/POD.
	Node     string `json:"node"`
	KeySetID string `json:"keySetID"`
}

// Answer is the control plane's response to a Request. It tells the proxy Pod which keys to expect. The keys themselves
// arrive with the Pod's configuration.
type Answer struct {
	// KeyIDs lists the IDs of the keys that the control plane has after its latest fetch.
	KeyIDs []string `json:"keyIDs"`
	// NextFetch is how long it will be until a Request can trigger another fetch.
	NextFetch time.Duration `json:"nextFetch"`
}

// Refresh asks the control plane to refetch a key set. If the connection is being replaced, Refresh waits for the new
// connection until ctx is done.
func Refresh(ctx context.Context, connection grpc.ClientConnInterface, r Request) (Answer, error) {
	text, _ := json.Marshal(r) // Encoding strings cannot fail.
	var reply wrapperspb.BytesValue
	if err := connection.Invoke(ctx, "/"+service+"/"+method, wrapperspb.Bytes(text), &reply, grpc.WaitForReady(true)); err != nil {
		return Answer{}, err
	}
	var response Answer
	err := json.Unmarshal(reply.GetValue(), &response)
	return response, err
}

// Register adds the key refresh service to a gRPC server, which calls handle for each Request.
func Register(server grpc.ServiceRegistrar, handle func(context.Context, Request) (Answer, error)) {
	handler := func(_ any, ctx context.Context, decode func(any) error, _ grpc.UnaryServerInterceptor) (any, error) { //nolint:revive // gRPC fixes the order.
		var text wrapperspb.BytesValue
		if err := decode(&text); err != nil {
			return nil, err
		}
		var r Request
		if err := json.Unmarshal(text.GetValue(), &r); err != nil {
			return nil, status.Error(codes.InvalidArgument, err.Error())
		}
		response, err := handle(ctx, r)
		if err != nil {
			return nil, err
		}
		reply, err := json.Marshal(response)
		return wrapperspb.Bytes(reply), err
	}
	server.RegisterService(&grpc.ServiceDesc{ServiceName: service, HandlerType: (*any)(nil), Methods: []grpc.MethodDesc{{MethodName: method, Handler: handler}}}, nil)
}
