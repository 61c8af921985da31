package upstream

import (
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"sync"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
	"github.com/gangway-serving/gangway/proxy/routing"
)

func init() {
	flag.DurationVar(&lostAfter, "lost-after", 15*time.Second, "How long a server may answer no packets.")
}

// node is a server that can be lost: then the kernel drops all packets for its sockets.
type node struct {
	routing.Server
	sockets sync.Map
}

func (n *node) start(t *testing.T, h http.HandlerFunc) {
	t.Helper()
	config := net.ListenConfig{KeepAlive: -1}
	config.SetMultipathTCP(false) // It has no filters.
	l, err := config.Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	n.Address = l.Addr().String()
	n.sockets.Store(l, nil)
	s := &http.Server{Handler: h, Protocols: new(http.Protocols), ConnState: func(c net.Conn, _ http.ConnState) { n.sockets.Store(c, nil) }}
	s.Protocols.SetHTTP1(true)
	s.Protocols.SetUnencryptedHTTP2(true)
	go func() { _ = s.Serve(l) }()
	t.Cleanup(func() { _ = s.Close() })
}

func (n *node) lose(t *testing.T) {
	dropAll := &unix.SockFprog{Len: 1, Filter: &unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K}}
	for socket := range n.sockets.Range {
		raw, _ := socket.(syscall.Conn).SyscallConn()
		_ = raw.Control(func(fd uintptr) {
			if err := unix.SetsockoptSockFprog(int(fd), unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, dropAll); err != nil {
				t.Error(err)
			}
		})
	}
}

func ok(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "ok") }

func TestRequestsToALostNodeEnd(t *testing.T) {
	t.Parallel()
	var cases sync.WaitGroup // They only wait, so more than -parallel can run.
	for _, http2 := range []bool{false, true} {
		for _, when := range []string{"/idle", "/computing"} {
			cases.Go(func() { t.Run(fmt.Sprint("HTTP2=", http2, when), func(t *testing.T) { testLostNode(t, http2, when) }) })
		}
	}
	cases.Wait()
}

func testLostNode(t *testing.T, http2 bool, when string) {
	n := &node{}
	n.start(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/computing" {
			n.lose(t)
			<-t.Context().Done()
		}
		ok(w, r)
	})
	settings := routing.Cluster{HTTP2: http2, IdleTimeout: time.Minute}
	c := cluster(settings, nil, n.Server)
	succeed(t, c, "GET /", 0)
	if when == "/idle" {
		n.lose(t)
	}
	if _, err := try(t, c, "GET "+when, 0); !tcpconn.IsLost(err) {
		t.Fatalf("the request ended with %v", err)
	}
	c = cluster(settings, c, n.Server, serve(t, ok))
	for range 10 {
		if l, _ := c.pick(&Delivery{}, 0); l.Address == n.Address {
			t.Fatal("the lost server gets another request")
		}
	}
}

func TestASlowServerIsNotLost(t *testing.T) {
	t.Parallel()
	c := cluster(routing.Cluster{}, nil, serve(t, func(w http.ResponseWriter, r *http.Request) {
		<-time.After(lostAfter * 5 / 3)
		_, _ = io.Copy(io.Discard, r.Body)
		ok(w, r)
	}))
	var requests sync.WaitGroup
	// The large one fills the window of the connection.
	for _, size := range []int{10, 16 << 20} {
		requests.Go(func() { succeed(t, c, "POST /", size) })
	}
	// Nor does it matter that the server leaves the endpoints.
	cluster(routing.Cluster{}, c)
	requests.Wait()
}
