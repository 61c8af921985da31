package proxy

import (
	"context"
	"crypto/rand"
	"errors"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	udpproxyv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/udp/udp_proxy/v3"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"google.golang.org/protobuf/types/known/durationpb"

	"github.com/gangway-serving/gangway/gateway/ir"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// udpBackend responds to each datagram with its name and the address of the sender.
func udpBackend(t testing.TB, name string) ir.Endpoint {
	t.Helper()
	c, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	go func() {
		buffer := make([]byte, maxDatagram)
		for {
			n, from, err := c.ReadFromUDPAddrPort(buffer)
			if err != nil {
				return
			}
			_, _ = c.WriteToUDPAddrPort([]byte(name+" "+from.String()+" "+string(buffer[:n])), from)
		}
	}()
	return endpoint(t, c.LocalAddr())
}

// datagrams returns a socket with an address of its own.
func (b *bed) datagrams(t testing.TB) net.Conn {
	t.Helper()
	c, err := net.Dial("udp", b.address("53/udp")) //nolint:noctx // It sends nothing.
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	return c
}

// ask sends a datagram until there is a response, and returns the names of the server and of the sender that it saw.
func ask(t testing.TB, c net.Conn) (server, sender string) {
	t.Helper()
	buffer := make([]byte, maxDatagram)
	for wait := 200 * time.Millisecond; wait < time.Minute; wait *= 2 {
		question := rand.Text()
		_, _ = c.Write([]byte(question))
		_ = c.SetReadDeadline(time.Now().Add(wait)) // The next read returns the same error.
		n, err := c.Read(buffer)
		// Late responses to earlier datagrams must not be left for the next reader.
		for err == nil && !strings.HasSuffix(string(buffer[:n]), question) {
			n, err = c.Read(buffer)
		}
		if errors.Is(err, os.ErrDeadlineExceeded) {
			continue
		}
		parts := strings.Fields(string(buffer[:n]))
		if err != nil || len(parts) != 3 || parts[2] != question {
			t.Fatalf("received %q: %v", buffer[:n], err)
		}
		return parts[0], parts[1]
	}
	t.Fatal("no response")
	return "", ""
}

// dns returns a UDP listener at port 53.
func dns(backends ...ir.Endpoints) *ir.Snapshot {
	s := &ir.Snapshot{Listeners: []ir.Listener{{Port: 53, UDP: true, Chains: []ir.Chain{{}}}}, Endpoints: backends}
	for _, b := range backends {
		s.Backends = append(s.Backends, ir.Backend{Name: b.Backend, Protocol: ir.UDP})
		s.Listeners[0].Chains[0].Backends = append(s.Listeners[0].Chains[0].Backends, ir.WeightedBackend{Backend: b.Backend, Weight: 1})
	}
	return s
}

func TestDatagramsByWeight(t *testing.T) {
	s := dns(
		ir.Endpoints{Backend: "a", Addresses: []ir.Endpoint{udpBackend(t, "a")}},
		ir.Endpoints{Backend: "b", Addresses: []ir.Endpoint{udpBackend(t, "b")}},
		ir.Endpoints{Backend: "c", Addresses: []ir.Endpoint{udpBackend(t, "c")}},
		ir.Endpoints{Backend: "d", Addresses: []ir.Endpoint{udpBackend(t, "d")}},
	)
	s.Listeners[0].Chains[0].Backends[0].Weight, s.Listeners[0].Chains[0].Backends[1].Weight = 2, 0
	b := newBed(t, s)
	got := map[string]int{}
	for range 400 {
		c := b.datagrams(t)
		server, _ := ask(t, c)
		got[server]++
		_ = c.Close()
	}
	// The difference is five standard deviations.
	if got["a"] < 150 || got["a"] > 250 || got["b"] > 0 || got["c"] < 57 || got["d"] < 57 {
		t.Errorf("clients by backend: %v, want 200 at a, and 100 at each of c and d", got)
	}
}

func TestDatagramsOfAClientGoToOneServer(t *testing.T) {
	first, second := udpBackend(t, "first"), udpBackend(t, "second")
	s := dns(ir.Endpoints{Backend: "dns", Addresses: []ir.Endpoint{first, second}})
	b := newBed(t, s)
	c, other := b.datagrams(t), b.datagrams(t)
	server, sender := ask(t, c)
	if another, _ := ask(t, other); another == server {
		t.Errorf("both clients are at the server %s", server)
	}
	// Another listener is added.
	s.Listeners = append(s.Listeners, ir.Listener{Port: 54, UDP: true})
	b.apply(t, s)
	for range 10 {
		if again, from := ask(t, c); again != server || from != sender {
			t.Fatalf("the server is %s for %s, before %s for %s", again, from, server, sender)
		}
	}
	// The server is removed.
	remaining := map[string]ir.Endpoint{"first": second, "second": first}[server]
	b.apply(t, dns(ir.Endpoints{Backend: "dns", Addresses: []ir.Endpoint{remaining}}))
	if again, _ := ask(t, c); again == server {
		t.Errorf("a removed server gets datagrams")
	}
	// The backend is replaced.
	b.apply(t, dns(ir.Endpoints{Backend: "new", Addresses: []ir.Endpoint{udpBackend(t, "new")}}))
	if again, _ := ask(t, c); again != "new" {
		t.Errorf("the removed backend %s gets datagrams", again)
	}
}

func TestDatagramsAvoidAServerThatRefusesThem(t *testing.T) {
	open := udpBackend(t, "open")
	// A connected socket keeps its port, and refuses the datagrams of others.
	closed, err := net.Dial("udp", hostPort(open))
	if err != nil {
		t.Fatal(err)
	}
	defer closed.Close()
	b := newBed(t, dns(ir.Endpoints{Backend: "dns", Addresses: []ir.Endpoint{endpoint(t, closed.LocalAddr()), open}}))
	for range 5 {
		ask(t, b.datagrams(t))
	}
}

func TestSessionsEndWithoutDatagrams(t *testing.T) {
	s := dns(ir.Endpoints{Backend: "dns", Addresses: []ir.Endpoint{udpBackend(t, "dns")}})
	registry := prometheus.NewRegistry()
	b := newBed(t, s, func(o *Options) { o.Registry = registry })
	r := resources(t, s)
	var config udpproxyv3.UdpProxyConfig
	filter := r.Listeners[0].GetListenerFilters()[0].GetTypedConfig()
	if err := filter.UnmarshalTo(&config); err != nil {
		t.Fatal(err)
	}
	config.IdleTimeout = durationpb.New(200 * time.Millisecond)
	if err := filter.MarshalFrom(&config); err != nil {
		t.Fatal(err)
	}
	if err := b.Apply(r); err != nil {
		t.Fatal(err)
	}
	c := b.datagrams(t)
	_, first := ask(t, c)
	gangwaytesting.Eventually(t, "the session has ended", func(context.Context) error {
		return testutil.GatherAndCompare(registry, strings.NewReader(`
# HELP gangway_proxy_active_connections Number of open non-HTTP connections and UDP sessions.
# TYPE gangway_proxy_active_connections gauge
gangway_proxy_active_connections 0
`), "gangway_proxy_active_connections")
	})
	// If the port is free, the next session must not get it by chance.
	if taken, err := net.ListenPacket("udp", first); err == nil {
		defer taken.Close()
	}
	if _, second := ask(t, c); second == first {
		t.Error("the server sees the same sender in another session")
	}
}

func TestLargeDatagrams(t *testing.T) {
	b := newBed(t, dns(ir.Endpoints{Backend: "dns", Addresses: []ir.Endpoint{udpBackend(t, "dns")}}))
	c := b.datagrams(t)
	ask(t, c)
	sent := strings.Repeat("a", 60_000)
	if _, err := c.Write([]byte(sent)); err != nil {
		t.Fatal(err)
	}
	_ = c.SetReadDeadline(time.Now().Add(waitLimit)) // The next read returns the same error.
	buffer := make([]byte, maxDatagram)
	if n, err := c.Read(buffer); err != nil || !strings.HasSuffix(string(buffer[:n]), " "+sent) {
		t.Errorf("received %d bytes: %v", n, err)
	}
}

func TestARemovedUDPListenerIsClosed(t *testing.T) {
	s := dns(ir.Endpoints{Backend: "dns", Addresses: []ir.Endpoint{udpBackend(t, "dns")}})
	b := newBed(t, s)
	c := b.datagrams(t)
	ask(t, c)
	b.apply(t, &ir.Snapshot{})
	_ = c.SetReadDeadline(time.Now().Add(waitLimit)) // The next read returns the same error.
	_, _ = c.Write([]byte("hello"))                  // The read returns the error.
	if _, err := c.Read(make([]byte, 10)); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("the address is still open: %v", err)
	}
	b.apply(t, s)
	ask(t, b.datagrams(t))
}
