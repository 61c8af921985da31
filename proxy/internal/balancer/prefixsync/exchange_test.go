package prefixsync

import (
	"context"
	"fmt"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/gateway/store"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
)

const timeout = time.Minute

// replica is one of the control plane.
type replica struct {
	*grpc.Server
	address string
	elected chan struct{}
}

func startReplica(t *testing.T) replica {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := discovery.New(store.New(prometheus.NewRegistry()), logr.Discard(), prometheus.NewRegistry())
	r := replica{s.GRPC(nil), l.Addr().String(), make(chan struct{})}
	s.Elected = r.elected
	go func() { _ = r.Serve(l) }()
	t.Cleanup(r.Stop)
	return r
}

func (r replica) connect() (*grpc.ClientConn, error) {
	return grpc.NewClient(r.address, grpc.WithTransportCredentials(insecure.NewCredentials()))
}

type dataPlane struct {
	*Exchange
	*listener
}

type listener struct {
	heard  chan Notice
	losses atomic.Int32
}

func (l *listener) Hear(n Notice) { l.heard <- n }

func (l *listener) LosePeer(uint64) { l.losses.Add(1) }

// startDataPlane connects to the replicas in turn, as a Service may.
func startDataPlane(t *testing.T, node string, replicas ...replica) dataPlane {
	l, attempt := &listener{heard: make(chan Notice, 10)}, -1
	e := NewExchange(l)
	go e.Run(t.Context(), func() (*grpc.ClientConn, error) {
		attempt++
		return replicas[attempt%len(replicas)].connect()
	}, node, logr.Discard())
	return dataPlane{e, l}
}

func (d dataPlane) await(t *testing.T, joined bool, peers int) {
	t.Helper()
	gangwaytesting.EventuallyWithin(t, timeout, "the state of the exchange", func(context.Context) error {
		if d.Joined() != joined || d.Peers() != peers {
			return fmt.Errorf("joined=%t with %d peers, want %t with %d", d.Joined(), d.Peers(), joined, peers)
		}
		return nil
	})
}

func (d dataPlane) expectToReach(t *testing.T, other dataPlane, n Notice) {
	t.Helper()
	d.await(t, true, 1)
	d.Tell(n)
	select {
	case got := <-other.heard:
		if n.From = got.From; got != n || got.From == 0 {
			t.Errorf("heard %+v, want %+v", got, n)
		}
	case <-time.After(timeout):
		t.Fatalf("%+v has not arrived", n)
	}
}

func TestTheDataPlanesOfAGatewayMeetAtTheLeader(t *testing.T) {
	first, second := startReplica(t), startReplica(t)
	close(first.elected)
	a, b := startDataPlane(t, "ai/llm/a", first, second), startDataPlane(t, "ai/llm/b", second, first)
	foreign := startDataPlane(t, "ai/other/a", first)
	foreign.await(t, true, 0)
	a.expectToReach(t, b, Notice{Cluster: "llm", Server: 1<<64 - 1, ID: 1})

	first.Stop()
	a.await(t, false, 0)
	b.await(t, false, 0)
	close(second.elected)
	b.expectToReach(t, a, Notice{ID: 2})
	if b.losses.Load() == 0 || foreign.losses.Load() > 0 {
		t.Errorf("a data plane has lost its peers %d times, and one without any %d times", b.losses.Load(), foreign.losses.Load())
	}
	if len(foreign.heard) > 0 {
		t.Error("a data plane of another Gateway has heard a notice")
	}
}

func TestWhatTheRelayRefuses(t *testing.T) {
	leader := startReplica(t)
	close(leader.elected)
	connection, err := leader.connect()
	if err != nil {
		t.Fatal(err)
	}
	defer connection.Close()
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()
	for node, size := range map[string]int{"nobody": 1, "ai/llm/a": peerrelay.MaxMessage + 1} {
		stream, err := peerrelay.Join(ctx, connection, node)
		if err != nil {
			t.Fatal(err)
		}
		_ = stream.Send(make([]byte, size))
		for err == nil {
			_, err = stream.NextDelivery()
		}
		if status.Code(err) != codes.InvalidArgument {
			t.Errorf("%d bytes of %s: %v", size, node, err)
		}
	}
}

func TestABacklogOfNoticesBlocksNobodyAndFitsIntoMessages(t *testing.T) {
	e, large := NewExchange(nil), Notice{Cluster: strings.Repeat("a", 20<<10)}
	e.joined.Store(true)
	e.peers.Store(1)
	for range 2 * outboxSize {
		e.Tell(large)
	}
	if size := len(e.message(1, large)); size < fullMessage || size > peerrelay.MaxMessage {
		t.Errorf("a message has %d bytes", size)
	}
}

// loopback is the Stream of a data plane whose only peer is itself.
type loopback struct {
	ctx      context.Context
	messages chan []byte
}

func (l loopback) Send(message []byte) error {
	l.messages <- message
	return nil
}

func (l loopback) NextDelivery() (peerrelay.Delivery, error) {
	select {
	case message := <-l.messages:
		return peerrelay.Delivery{Peers: 1, Message: message}, nil
	case <-l.ctx.Done():
		return peerrelay.Delivery{}, l.ctx.Err()
	}
}

// When a client cancels a batch, more calls end at once than the outbox holds. They must not keep their room in the pictures of others.
func TestPeersLearnThatNoticesWereDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &listener{heard: make(chan Notice, outboxSize+1)}
		e := NewExchange(l)
		e.joined.Store(true)
		e.peers.Store(1)
		for range outboxSize + 1 {
			e.Tell(Notice{Cluster: strings.Repeat("a", 1000), Ended: true})
		}
		go e.Serve(t.Context(), loopback{t.Context(), make(chan []byte)}) //nolint:errcheck // It ends with the test.
		synctest.Wait()
		if l.losses.Load() > 0 {
			t.Error("the loss has overtaken earlier notices, which can begin calls")
		}
		time.Sleep(time.Second)
		e.Tell(Notice{})
		time.Sleep(time.Second)
		if heard, losses := len(l.heard), l.losses.Load(); heard != outboxSize+1 || losses != 1 {
			t.Errorf("%d notices and %d losses have arrived, want %d and 1", heard, losses, outboxSize+1)
		}
	})
}

func TestNoticesThatAStreamHasNotSentEndWithIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := NewExchange(&listener{heard: make(chan Notice, 1)})
		e.joined.Store(true)
		e.peers.Store(1)
		ctx, breakStream := context.WithCancel(t.Context())
		go e.Serve(ctx, loopback{ctx, make(chan []byte, 1)}) //nolint:errcheck // Its error is that of the context.
		for range 2 {
			e.Tell(Notice{Occupies: true}) // The second notice waits for the pause after the first.
			synctest.Wait()
		}
		breakStream()
		synctest.Wait()
		if len(e.outbox) > 0 {
			t.Error("a notice waits for the next stream")
		}
	})
}
