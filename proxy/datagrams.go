package proxy

import (
	"errors"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/telemetry/accesslog"
	"github.com/gangway-serving/gangway/proxy/internal/upstream"
)

// maxSessions limits the number of UDP sessions per listener, and therefore the memory and ports that datagrams with
// spoofed source addresses can consume.
const maxSessions = 65536

// datagrams is the UDP proxy for one listening address. It sends all datagrams from a client to the same server, and
// forwards the server's replies to that client.
type datagrams struct {
	config atomic.Pointer[config]
	conn   *net.UDPConn
	observation
	open sync.WaitGroup

	mu sync.Mutex
	// sessions maps each client's address to its session. It is nil after close.
	sessions map[netip.AddrPort]*udpSession
}

// udpSession ties one UDP client to the server that receives its datagrams.
type udpSession struct {
	client  netip.AddrPort
	server  *upstream.Connection
	timeout time.Duration
	record  *accesslog.Record
	// config is the most recent configuration under which the session's server was found to be valid.
	config   *config
	received atomic.Int64
}

func (d *datagrams) configure(c *config) { d.config.Store(c) }

func (d *datagrams) serve() {
	buffer := make([]byte, maxDatagram)
	for {
		n, client, err := d.conn.ReadFromUDPAddrPort(buffer)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		// If a server rejects a datagram, the error appears only on the session's next send. That next datagram is then
		// sent again in a new session, to another server.
		for attempts := 2; err == nil && attempts > 0; attempts-- {
			s := d.session(client)
			if s == nil || s.send(buffer[:n]) == nil {
				break
			}
			d.remove(s)
		}
	}
}

// session returns the client's session, and starts a new one if needed. It returns nil if no server is available or the
// listener is closed.
func (d *datagrams) session(client netip.AddrPort) *udpSession {
	c := d.config.Load()
	d.mu.Lock()
	defer d.mu.Unlock()
	s := d.sessions[client]
	if s != nil && (s.config == c || s.validFor(c)) {
		s.config = c
		return s
	}
	if d.sessions == nil {
		return nil
	}
	if s == nil && len(d.sessions) >= maxSessions {
		for _, s = range d.sessions {
			break
		}
	}
	if s != nil {
		d.end(s)
	}
	s = &udpSession{client: client, timeout: c.listener.UDP.IdleTimeout, record: d.log("UDP", c.listener, client.Addr().Unmap().String()), config: c}
	s.record.Cluster = c.listener.UDP.Cluster()
	err := errNoBackend
	if cluster := c.Clusters[s.record.Cluster]; cluster != nil {
		s.server, err = cluster.Session(s.record.Client)
	}
	if err != nil {
		d.ended(s.record, err)
		return nil
	}
	s.record.Endpoint = s.server.RemoteAddr().String()
	d.sessions[client] = s
	d.metrics.connections.active.Inc()
	d.open.Go(func() { d.respond(s) })
	return s
}

// validFor reports whether the session's server can still be selected under configuration c.
func (s *udpSession) validFor(c *config) bool {
	cluster := c.Clusters[s.record.Cluster]
	return cluster != nil && c.listener.UDP.Includes(s.record.Cluster) && cluster.Serves(s.record.Endpoint)
}

// send forwards a datagram to the session's server, and extends the session's idle timeout.
func (s *udpSession) send(datagram []byte) error {
	s.received.Add(int64(len(datagram)))
	_ = s.server.SetReadDeadline(time.Now().Add(s.timeout)) // If this fails, the write returns the same error.
	_, err := s.server.Write(datagram)
	if errors.Is(err, syscall.ECONNREFUSED) {
		s.server.Refused()
	}
	return err
}

// remove ends a session, so that the client's next datagram starts a new session.
func (d *datagrams) remove(s *udpSession) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.end(s)
}

// end unregisters a session and closes its connection to the server. The caller holds the mutex.
func (d *datagrams) end(s *udpSession) {
	if d.sessions[s.client] == s {
		delete(d.sessions, s.client)
	}
	_ = s.server.Close() // Nothing is buffered, so nothing can be lost.
}

// respond forwards the server's datagrams to the client until the session ends, and then logs the session.
func (d *datagrams) respond(s *udpSession) {
	err := d.forward(s)
	d.remove(s)
	d.metrics.connections.active.Dec()
	if errors.Is(err, syscall.ECONNREFUSED) {
		s.server.Refused()
	} else {
		// This is not a failure: sessions normally end through the idle timeout or a configuration change.
		err = nil
	}
	s.record.Received = s.received.Load()
	d.ended(s.record, err)
}

const maxDatagram = 65535

// datagramBuffers is a pool of read buffers. Sessions share them because most sessions are idle at any moment.
var datagramBuffers = sync.Pool{New: func() any { return new([maxDatagram]byte) }}

func (d *datagrams) forward(s *udpSession) error {
	raw, err := s.server.Conn.(*net.UDPConn).SyscallConn()
	for err == nil {
		// Use a raw read, because Read would occupy a buffer while it waits.
		waitErr := raw.Read(func(fd uintptr) bool {
			b := datagramBuffers.Get().(*[maxDatagram]byte)
			defer datagramBuffers.Put(b)
			var n int
			n, err = syscall.Read(int(fd), b[:])
			if errors.Is(err, syscall.EAGAIN) {
				return false
			}
			if err == nil {
				s.record.Bytes += int64(n)
				_ = s.server.SetReadDeadline(time.Now().Add(s.timeout)) // If this fails, the next read returns the same error.
				_, _ = d.conn.WriteToUDPAddrPort(b[:n], s.client)       // UDP allows datagrams to be lost.
			}
			return true
		})
		if waitErr != nil {
			return waitErr
		}
	}
	return err
}

// close releases the address and ends all sessions, because any further replies would come from a different source
// address.
func (d *datagrams) close() {
	_ = d.conn.Close() // Nothing is buffered, so nothing can be lost.
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, s := range d.sessions {
		d.end(s)
	}
	d.sessions = nil
}

func (d *datagrams) drain(time.Duration) { d.open.Wait() }
