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
	// maxSurplus is how many connections past the limit are read, to find out whose they are. More are closed at once. The
	// same number holds for requests.
	maxSurplus = 128
	// minIdleTime is how long a connection must have been without a request before any new one can take its place.
	minIdleTime = 5 * time.Second
)

// surplusTime is how long a connection stays open without a place in the pool. Tests extend it.
var surplusTime = 2 * time.Second

// connSet counts the connections of clients. A connection counts for the owner of its latest request.
type connSet struct {
	limit   int
	pool    *fairshare.Pool
	minIdle time.Duration
	headers *headerBudget
	surplus atomic.Int64

	mu sync.Mutex
	// idle has the *clientConn that are between requests, the oldest first.
	idle list.List
}

// connSetEntry is the state of a connection in its connSet.
type connSetEntry struct {
	set   *connSet
	claim fairshare.Reservation
	// surplus says that it came past the limit and has got no place since. countsAsSurplus also ends when it is closed.
	surplus, countsAsSurplus atomic.Bool
	// closing says that it must be closed after its response.
	closing atomic.Bool
	// request is the open one. It is nil with HTTP/2, which can have many.
	request atomic.Pointer[pooledResources]

	// The mutex of the set guards the other fields.
	idle      *list.Element
	idleSince time.Time
	owner     fairshare.Owner
	// shared says that it has HTTP/2 and has served several owners, as that of a load balancer does.
	shared bool
}

// add returns a connection that counts until it is closed. If !ok, it must be closed at once.
func (s *connSet) add(conn net.Conn) (c *clientConn, ok bool) {
	for idle := s.dispensable(); idle != nil; idle = s.dispensable() {
		s.remove(idle)
		_ = idle.Close() // Its client opens another one.
	}
	c = &clientConn{Conn: conn, direct: tcpconn.Direct(conn)}
	c.setPeer(conn.RemoteAddr())
	c.set, c.claim = s, s.pool.NewReservation(fairshare.Owner{}, c)
	// Before its first request it could not be told why it is closed. The timeout for headers limits that time.
	c.claim.SetState(fairshare.Protected)
	if fits := c.claim.TryGrow(1); fits {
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

// dispensable returns a connection that has long been idle while the pool is full, or nil.
func (s *connSet) dispensable() *clientConn {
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
		c.claim.SetState(fairshare.Idle)
	case c.shared:
		c.claim.SetState(fairshare.Protected)
	default:
		c.claim.SetState(fairshare.Busy)
	}
}

// remove can be called again.
func (s *connSet) remove(c *clientConn) {
	s.setIdle(c, false)
	s.endSurplus(c)
	c.claim.Shrink(1)
}

func (s *connSet) endSurplus(c *clientConn) {
	if wasCounted := c.countsAsSurplus.Swap(false); wasCounted {
		s.surplus.Add(-1)
	}
}

func (s *connSet) count() int { return int(s.pool.Used()) }

// setOwner reports whether the pool lets the connection keep its place under an owner.
func (s *connSet) setOwner(c *clientConn, owner fairshare.Owner) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	var nobody fairshare.Owner
	if owner == c.owner || owner == nobody || c.shared {
		return true
	}
	if c.http2.Load() && c.owner != nobody {
		// Closing it would end the streams of other teams. The pool of open requests still limits each team.
		c.shared = true
		c.claim.SetState(fairshare.Protected)
		return true
	}
	c.owner = owner
	return c.claim.MoveTo(owner)
}

// serves notes which request must be told if the connection is evicted.
func (c *clientConn) serves(request *pooledResources) {
	if !c.http2.Load() {
		c.request.Store(request)
	}
}

// assign counts the connection for an owner, and reports whether the pool has a place for it.
func (c *clientConn) assign(owner fairshare.Owner) bool {
	fits := c.set.setOwner(c, owner)
	if !fits || !c.surplus.Load() {
		return fits
	}
	if grown := c.claim.Grow(1); !grown {
		return false
	}
	// Meanwhile another stream may have got the place, or the connection may have been closed.
	if isFirst := c.surplus.Swap(false); !isFirst || c.closed.Load() {
		c.claim.Shrink(1)
	}
	c.set.endSurplus(c)
	return true
}

// Evict implements fairshare.Holder. An open request with HTTP/1.1 first gets its refusal.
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
