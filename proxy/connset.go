package proxy

import (
	"container/list"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/fairshare"
	"github.com/gangway-serving/gangway/proxy/internal/transport/tcpconn"
)

const (
	// maxSurplus is how many connections the proxy still reads when it is over its connection limit, in order to find
	// out which owner (namespace and model) they are for. Further connections are closed immediately. The same
	// allowance applies to requests.
	maxSurplus = 128
	// minIdleTime is how long a connection must have been idle before it can be closed in favor of any new connection,
	// regardless of which models the two connections are for.
	minIdleTime = 5 * time.Second
)

// surplusTime is how long a connection can stay open without a slot in the connection pool, after arriving over the
// limit or being evicted. Tests extend it.
var surplusTime = 2 * time.Second

// connSet limits the number of client connections, and shares the limit fairly between owners (namespaces and models).
// A connection counts toward the owner of its latest request.
type connSet struct {
	limit   int
	pool    *fairshare.Pool
	minIdle time.Duration
	headers *headerBudget
	surplus atomic.Int64

	mu sync.Mutex
	// idle lists the *clientConn values that are between requests, with the longest idle first.
	idle list.List
}

// connSetEntry is the state that a connSet keeps for each connection.
type connSetEntry struct {
	set         *connSet
	reservation fairshare.Reservation
	// surplus is true if the connection arrived over the connection limit and has not been given a slot in the pool
	// since. countsAsSurplus is the same, except that it also becomes false when the connection is closed.
	surplus, countsAsSurplus atomic.Bool
	// closing is true if the connection must be closed after its current response.
	closing atomic.Bool
	// request is the connection's open request. It is nil with HTTP/2, where a connection can have many.
	request atomic.Pointer[pooledResources]

	// The connSet's mutex guards the following fields.
	idle      *list.Element
	idleSince time.Time
	owner     fairshare.Owner
	// shared is true for an HTTP/2 connection that has carried requests for several owners, as a load balancer's
	// connection does.
	shared bool
}

// add wraps conn in a clientConn, which counts toward the connection limit until it is closed. If ok is false, the
// caller must close it immediately.
func (s *connSet) add(conn net.Conn) (c *clientConn, ok bool) {
	for idle := s.idleToClose(); idle != nil; idle = s.idleToClose() {
		s.remove(idle)
		_ = idle.Close() // The client can open a new connection.
	}
	c = &clientConn{Conn: conn, direct: tcpconn.Direct(conn)}
	c.setPeer(conn.RemoteAddr())
	c.set, c.reservation = s, s.pool.NewReservation(fairshare.Owner{}, c)
	// Protect the connection from eviction until its first request, because until then the client could not be told why
	// it was closed. The header timeout limits that period.
	c.reservation.SetState(fairshare.Protected)
	if fits := c.reservation.TryGrow(1); fits {
		return c, true
	}
	c.surplus.Store(true)
	c.countsAsSurplus.Store(true)
	if surplus := s.surplus.Add(1); surplus > maxSurplus {
		return c, false
	}
	time.AfterFunc(surplusTime, func() {
		if c.surplus.Load() {
			_ = c.Close()
		}
	})
	return c, true
}

// idleToClose returns the longest-idle connection if the pool is full and that connection has been idle for at least
// minIdle. Otherwise it returns nil.
func (s *connSet) idleToClose() *clientConn {
	s.mu.Lock()
	defer s.mu.Unlock()
	if oldest := s.idle.Front(); oldest != nil && !s.pool.HasCapacity(1) {
		if c := oldest.Value.(*clientConn); time.Since(c.idleSince) >= s.minIdle {
			return c
		}
	}
	return nil
}

func (s *connSet) setIdle(c *clientConn, idle bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if c.idle != nil {
		s.idle.Remove(c.idle)
		c.idle = nil
	}
	switch {
	case idle && !c.surplus.Load() && !c.closed.Load():
		c.idle, c.idleSince = s.idle.PushBack(c), time.Now()
		c.reservation.SetState(fairshare.Idle)
	case c.shared:
		c.reservation.SetState(fairshare.Protected)
	default:
		c.reservation.SetState(fairshare.Busy)
	}
}

// remove releases the connection's slot in the pool. It is safe to call more than once.
func (s *connSet) remove(c *clientConn) {
	s.setIdle(c, false)
	s.endSurplus(c)
	c.reservation.Shrink(1)
}

func (s *connSet) endSurplus(c *clientConn) {
	if wasCounted := c.countsAsSurplus.Swap(false); wasCounted {
		s.surplus.Add(-1)
	}
}

func (s *connSet) count() int { return int(s.pool.Used()) }

// setOwner counts the connection toward the given owner, and reports whether the pool lets the connection keep its
// slot. An HTTP/2 connection that serves a second owner keeps its first owner and is marked as shared.
func (s *connSet) setOwner(c *clientConn, owner fairshare.Owner) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	var noOwner fairshare.Owner
	if owner == c.owner || owner == noOwner || c.shared {
		return true
	}
	if c.http2.Load() && c.owner != noOwner {
		// The connection now carries the requests of several teams, so it is protected from eviction, which would end
		// other teams' streams. The pool of open requests still limits each team.
		c.shared = true
		c.reservation.SetState(fairshare.Protected)
		return true
	}
	c.owner = owner
	return c.reservation.MoveTo(owner)
}

// setRequest records the request that must be ended if the connection is evicted. It does nothing for HTTP/2.
func (c *clientConn) setRequest(request *pooledResources) {
	if !c.http2.Load() {
		c.request.Store(request)
	}
}

// assign counts the connection toward owner (a namespace and model), and reports whether the connection pool has a slot
// for it.
func (c *clientConn) assign(owner fairshare.Owner) bool {
	fits := c.set.setOwner(c, owner)
	if !fits || !c.surplus.Load() {
		return fits
	}
	if grown := c.reservation.Grow(1); !grown {
		return false
	}
	// In the meantime, another HTTP/2 stream may have obtained the slot, or the connection may have been closed.
	if isFirst := c.surplus.Swap(false); !isFirst || c.closed.Load() {
		c.reservation.Shrink(1)
	}
	c.set.endSurplus(c)
	return true
}

// Evict implements fairshare.Holder by closing the connection. An open HTTP/1.1 request is first given time to send its
// error response.
func (c *clientConn) Evict(from *fairshare.Pool) {
	c.closing.Store(true)
	request := c.request.Load()
	if request == nil {
		_ = c.Close()
		return
	}
	request.Evict(from)
	time.AfterFunc(surplusTime, func() { _ = c.Close() })
}
