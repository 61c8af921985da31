// Package outagetest lets tests simulate an API server outage by disconnecting one client from a real API server.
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

// Network is a TCP proxy that a test can interrupt. Like a Service, it chooses an endpoint only when a connection is
// opened.
type Network struct {
	// Address is where clients connect.
	Address string

	endpoints      atomic.Pointer[[]string]
	isCut, refuses atomic.Bool
	// open is the set of open client connections.
	open sync.Map
}

// StartNetwork starts a Network that forwards connections to endpoint until the test ends.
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

// SetEndpoints replaces the endpoints. Each new connection goes to a randomly chosen endpoint.
func (n *Network) SetEndpoints(endpoints ...string) { n.endpoints.Store(&endpoints) }

// Cut stops all traffic without notifying either side, like a firewall that drops packets.
func (n *Network) Cut() { n.isCut.Store(true) }

// Refuse closes the open connections, and closes new connections as soon as they arrive.
func (n *Network) Refuse() {
	n.refuses.Store(true)
	for client := range n.open.Range {
		_ = client.(net.Conn).Close()
	}
}

// Restore undoes Cut and Refuse. Data that was sent during a Cut is then delivered, as it would be by TCP
// retransmission.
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
