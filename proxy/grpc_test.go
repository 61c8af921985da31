package proxy

import (
	"errors"
	"io"
	"net"
	"net/http"
	"testing"
	"time"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// grpcServer has a method with streams in both directions.
type grpcServer struct {
	discoveryv3.UnimplementedAggregatedDiscoveryServiceServer
}

// StreamAggregatedResources responds to each message, to "wait" later than the time-out for requests. Then it fails.
func (grpcServer) StreamAggregatedResources(s discoveryv3.AggregatedDiscoveryService_StreamAggregatedResourcesServer) error {
	for {
		r, err := s.Recv()
		if errors.Is(err, io.EOF) {
			s.SetTrailer(metadata.Pairs("x-trailer", "value"))
			return status.Error(codes.DataLoss, "100% lost")
		}
		if err != nil {
			return err
		}
		if r.GetVersionInfo() == "wait" {
			select {
			case <-time.After(shortTimeout * 5 / 4):
			case <-s.Context().Done():
			}
		}
		if err := s.Send(&discoveryv3.DiscoveryResponse{VersionInfo: r.GetVersionInfo()}); err != nil {
			return err
		}
	}
}

func (b *bed) grpc(t *testing.T) discoveryv3.AggregatedDiscoveryServiceClient {
	t.Helper()
	c, err := grpc.NewClient(b.address("80"), grpc.WithAuthority("llm.example.com"), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	return discoveryv3.NewAggregatedDiscoveryServiceClient(c)
}

func TestGRPCStreams(t *testing.T) {
	t.Parallel()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := grpc.NewServer()
	discoveryv3.RegisterAggregatedDiscoveryServiceServer(server, grpcServer{})
	go func() { _ = server.Serve(l) }()
	t.Cleanup(server.Stop)
	s := snapshot(endpoint(t, l.Addr()))
	s.Backends[0].Protocol = ir.H2C
	client := newBed(t, s, impatient).grpc(t)
	stream, err := client.StreamAggregatedResources(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, message := range []string{"a", "wait", "b"} {
		if err := stream.Send(&discoveryv3.DiscoveryRequest{VersionInfo: message}); err != nil {
			t.Fatal(err)
		}
		if r, err := stream.Recv(); err != nil || r.GetVersionInfo() != message {
			t.Fatalf("received %q for %q: %v", r.GetVersionInfo(), message, err)
		}
	}
	if err := stream.CloseSend(); err != nil {
		t.Fatal(err)
	}
	_, err = stream.Recv()
	if got := status.Convert(err); got.Code() != codes.DataLoss || got.Message() != "100% lost" || len(stream.Trailer()["x-trailer"]) != 1 {
		t.Errorf("the stream ends with %v and the trailer %v", err, stream.Trailer())
	}
	// A response without a message has no trailers, but the same headers.
	delta, err := client.DeltaAggregatedResources(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := delta.Recv(); status.Code(err) != codes.Unimplemented {
		t.Errorf("a method that the server does not have ends with %v", err)
	}
}

// TestErrorsForGRPC has errors and other responses of the proxy.
func TestErrorsForGRPC(t *testing.T) {
	const path = "/envoy.service.discovery.v3.AggregatedDiscoveryService/StreamAggregatedResources"
	for name, tc := range map[string]struct {
		route   ir.Route
		code    codes.Code
		message string
	}{
		"no route":         {ir.Route{Match: ir.Match{Path: ir.Value{Kind: ir.Exact, Value: "/other"}}, Status: 200}, codes.Unimplemented, `no route matches the request for the host "llm.example.com"`},
		"no server":        {ir.Route{Match: all, Backends: []ir.WeightedBackend{{Backend: "llm", Weight: 1}}}, codes.Unavailable, "the backend has no server that accepts connections"},
		"no valid backend": {ir.Route{Match: all, Backends: []ir.WeightedBackend{{Weight: 1}}}, codes.Unknown, "the route's backend does not exist"},
		"fixed response":   {ir.Route{Match: all, Status: http.StatusForbidden}, codes.PermissionDenied, ""},
		"redirect":         {ir.Route{Match: all, Redirect: &ir.Redirect{Host: "other", Status: http.StatusFound}}, codes.Unknown, ""},
	} {
		t.Run(name, func(t *testing.T) {
			tc.route.Name = "route"
			b := newBed(t, withRoutes([]*ir.Route{&tc.route}))
			stream, err := b.grpc(t).StreamAggregatedResources(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			_, err = stream.Recv()
			if got := status.Convert(err); got.Code() != tc.code || got.Message() != tc.message {
				t.Errorf("error %v, want %s: %s", err, tc.code, tc.message)
			}
			client := b.client(t, (*http.Protocols).SetUnencryptedHTTP2)
			if r, _ := do(t, client, "GET http://llm.example.com"+path, "Content-Type: application/grpc+proto"); r.StatusCode != http.StatusOK || r.Header.Get("Grpc-Status") == "" {
				t.Errorf("status %s with the headers %v", r.Status, r.Header)
			}
			if r, _ := do(t, client, "GET http://llm.example.com"+path, "Content-Type: application/grpc-web"); r.StatusCode == http.StatusOK {
				t.Errorf("status %s for gRPC-Web", r.Status)
			}
		})
	}
}
