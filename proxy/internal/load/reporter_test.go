package load

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/test/bufconn"

	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
)

func TestTheShareStaysWhileTheControlPlaneIsGone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var listener atomic.Pointer[bufconn.Listener]
		var heard atomic.Int64
		controlPlane := func(others ...int) (stop func()) {
			server := grpc.NewServer()
			exchange.Register(server, func(_ context.Context, stream exchange.Stream) error {
				for {
					var m exchange.Message
					if err := stream.Receive(&m); err != nil {
						return err
					}
					heard.Store(int64(m.Report["llm"].Requests[demand.Main].Open))
					if err := stream.Send(demand.Advice{"llm": {Others: others}}); err != nil {
						return err
					}
				}
			})
			listener.Store(bufconn.Listen(1 << 16))
			go server.Serve(listener.Load()) //nolint:errcheck // It ends with Stop.
			return server.Stop
		}
		stop := controlPlane(1000)
		connection, err := grpc.NewClient("passthrough:control-plane", grpc.WithTransportCredentials(insecure.NewCredentials()),
			grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return listener.Load().DialContext(ctx) }))
		if err != nil {
			t.Fatal(err)
		}
		defer connection.Close()

		var c Counts
		b := c.Of("llm")
		for range 8 {
			call(b, demand.Main, first)
		}
		expect := func(when string, after time.Duration, want int) {
			t.Helper()
			time.Sleep(after)
			advice, _ := b.Advice(time.Now())
			share := advice.Share(&demand.Capacity{Servers: []uint64{1}, PerServer: 32}, 0, 0)
			if got := share.Slots(); got != want {
				t.Errorf("%s: the share is %d, want %d", when, got, want)
			}
		}
		ignore := func(*exchange.Message) {}
		go c.Report(t.Context(), connection, "ai/llm/a", State{Add: ignore, Delivered: ignore}, logr.Discard())
		expect("at the start", 0, 32)
		expect("beside a busy data plane", demand.Interval*3/2, 16)
		if heard.Load() != 8 {
			t.Errorf("the control plane has heard of %d requests, want 8", heard.Load())
		}
		stop()
		expect("without a control plane", time.Minute, 16)
		defer controlPlane()()
		expect("when it is back", 3*time.Minute, 32)
	})
}
