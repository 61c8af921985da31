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

// maxSessions limits the memory and the ports that datagrams with false sender addresses can use.
const maxSessions = 65536

// datagrams forwards the datagrams of one address. Those of a client go to the same server, and the responses go back.
type datagrams struct {
	config atomic.Pointer[config]
	conn   *net.UDPConn
	observation
	open sync.WaitGroup

	mu sync.Mutex
	// sessions by client. It is nil after close.
	sessions map[netip.AddrPort]*udpSession
}

// udpSession has the datagrams of a client.
type udpSession struct {
	client  netip.AddrPort
	server  *upstream.Connection
	timeout time.Duration
	record  *accesslog.Record
	// config is the last one for which the server was valid.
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
		// A session whose server refuses datagrams reports it for the next one, which is sent to another server then.
		for attempts := 2; err == nil && attempts > 0; attempts-- {
			s := d.session(client)
			if s == nil || s.send(buffer[:n]) == nil {
				break
			}
			d.remove(s)
		}
	}
}

// session returns the session of a client, or nil if there is no server.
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
		s.server, err = cluster.ClientSession(s.record.Client)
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

// validFor reports whether the server can be selected with a configuration.
func (s *udpSession) validFor(c *config) bool {
	cluster := c.Clusters[s.record.Cluster]
	return cluster != nil && c.listener.UDP.Includes(s.record.Cluster) && cluster.Serves(s.record.Endpoint)
}

// send returns an error if the server cannot get the datagram.
func (s *udpSession) send(datagram []byte) error {
	s.received.Add(int64(len(datagram)))
	_ = s.server.SetReadDeadline(time.Now().Add(s.timeout)) // The write returns the same error.
	_, err := s.server.Write(datagram)
	if errors.Is(err, syscall.ECONNREFUSED) {
		s.server.Refused()
	}
	return err
}

// remove ends a session, so that the next datagram of its client begins another one.
func (d *datagrams) remove(s *udpSession) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.end(s)
}

// end needs the lock.
func (d *datagrams) end(s *udpSession) {
	if d.sessions[s.client] == s {
		delete(d.sessions, s.client)
	}
	_ = s.server.Close() // Nothing is buffered.
}

// respond sends the datagrams of the server to the client until the session ends.
func (d *datagrams) respond(s *udpSession) {
	err := d.forward(s)
	d.remove(s)
	d.metrics.connections.active.Dec()
	if errors.Is(err, syscall.ECONNREFUSED) {
		s.server.Refused()
	} else {
		// Sessions end when there are no datagrams, or by a change of the configuration.
		err = nil
	}
	s.record.Received = s.received.Load()
	d.ended(s.record, err)
}

const maxDatagram = 65535

// datagramBuffers are shared by the sessions, most of which wait.
var datagramBuffers = sync.Pool{New: func() any { return new([maxDatagram]byte) }}

func (d *datagrams) forward(s *udpSession) error {
	raw, err := s.server.Conn.(*net.UDPConn).SyscallConn()
	for err == nil {
		// Read would need a buffer while it waits.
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
				_ = s.server.SetReadDeadline(time.Now().Add(s.timeout)) // The next read returns the same error.
				_, _ = d.conn.WriteToUDPAddrPort(b[:n], s.client)       // Datagrams can be lost.
			}
			return true
		})
		if waitErr != nil {
			return waitErr
		}
	}
	return err
}

// close ends all sessions: their responses would have another sender address.
func (d *datagrams) close() {
	_ = d.conn.Close() // Nothing is buffered.
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, s := range d.sessions {
		d.end(s)
	}
	d.sessions = nil
}

func (d *datagrams) drain(time.Duration) { d.open.Wait() }
