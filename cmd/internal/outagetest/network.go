// Package outagetest takes a real API server away from one of its clients.
package outagetest

import (
	"context"
	"math/rand/v2"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

// Network forwards TCP connections. Like a Service, it chooses an endpoint only for a new connection.
type Network struct {
	// Address is where clients connect.
	Address string

	endpoints      atomic.Pointer[[]string]
	isCut, refuses atomic.Bool
	// open has the connections of clients as keys.
	open sync.Map
}

// StartNetwork forwards to an endpoint until the test ends.
func StartNetwork(t testing.TB, endpoint string) *Network {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	n := &Network{Address: listener.Addr().String()}
	n.SetEndpoints(endpoint)
	t.Cleanup(func() {
		_ = listener.Close()
		n.Refuse()
	})
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			endpoints := *n.endpoints.Load()
			go n.forward(t.Context(), client, endpoints[rand.N(len(endpoints))])
		}
	}()
	return n
}

// SetEndpoints lets each new connection go to a random one of the endpoints.
func (n *Network) SetEndpoints(endpoints ...string) { n.endpoints.Store(&endpoints) }

// Cut lets nothing pass, and tells neither side, as a firewall that drops packets.
func (n *Network) Cut() { n.isCut.Store(true) }

// Refuse closes the open connections and all new ones.
func (n *Network) Refuse() {
	n.refuses.Store(true)
	for client := range n.open.Range {
		_ = client.(net.Conn).Close()
	}
}

// Restore ends Cut and Refuse. What a cut has held up arrives now, because TCP sends it again.
func (n *Network) Restore() {
	n.isCut.Store(false)
	n.refuses.Store(false)
}

func (n *Network) forward(ctx context.Context, client net.Conn, endpoint string) {
	defer client.Close()
	n.open.Store(client, nil)
	defer n.open.Delete(client)
	if n.refuses.Load() {
		return
	}
	server, err := net.Dial("tcp", endpoint)
	if err != nil {
		return
	}
	go n.pass(ctx, client, server)
	n.pass(ctx, server, client)
}

func (n *Network) pass(ctx context.Context, from, to net.Conn) {
	defer to.Close()
	isWhole := func(context.Context) (bool, error) { return !n.isCut.Load(), nil }
	buffer := make([]byte, 32<<10)
	for {
		size, readErr := from.Read(buffer)
		if wait.PollUntilContextCancel(ctx, 50*time.Millisecond, true, isWhole) != nil {
			return
		}
		if _, err := to.Write(buffer[:size]); err != nil || readErr != nil {
			return
		}
	}
}
