package proxy_test

import (
	"context"
	"net"
	"sync/atomic"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/proxy"
)

func TestIdleDataPlaneReportsWhileItsStoreFails(t *testing.T) {
	t.Parallel()
	var reported atomic.Value
	controlPlane := grpc.NewServer()
	exchange.Register(controlPlane, func(_ context.Context, stream exchange.Stream) error {
		for {
			var m exchange.Message
			if err := stream.Receive(&m); err != nil {
				return err
			}
			reported.Store(m.ValkeyFailure)
			if err := stream.Send(demand.Advice{}); err != nil {
				return err
			}
		}
	})
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	go controlPlane.Serve(listener) //nolint:errcheck // It ends with Stop.
	defer controlPlane.Stop()
	connection, err := grpc.NewClient(listener.Addr().String(), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer connection.Close()
	expect := func(want valkeyerror.Reason) {
		t.Helper()
		gangwaytesting.Eventually(t, "the report", func(context.Context) error { return gangwaytesting.Equal[any](want, reported.Load()) })
	}

	store := redis.Start(t)
	p := proxy.New(proxy.Options{RateLimitStore: store.URL})
	defer p.Close()
	go p.ReportLoad(t.Context(), connection, "ai/llm/a")
	expect("")
	store.Kill()
	expect(valkeyerror.Unreachable)
	store.Restart(t)
	expect("")
}
