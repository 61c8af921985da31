// Package http1 pools the HTTP/1.1 connections to one server. It relies on net/http to parse responses and to write all
// but the simplest requests.
//
// A server can close an idle connection while a request is in flight, and the sender then cannot tell whether the
// request was handled. http.Transport does not let its caller choose a connection by this risk, or ask for a new
// connection. It also runs two goroutines per connection, whereas a Pool runs none.
package http1

import (
	"context"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/gangway-serving/gangway/proxy/internal/transport/smallstack"
	"github.com/gangway-serving/gangway/proxy/internal/transport/sse"
)

// DefaultIdleTimeout is how long a connection may stay idle by default. It is shorter than the timeout of common
// servers: uvicorn (used by vLLM) and Node.js close a connection after 5 s without a request.
const DefaultIdleTimeout = 4 * time.Second

const (
	maxIdle = 1024
	// settled is the idle time after which a server that closes its connections right after a response is assumed to
	// have done so.
	settled = 200 * time.Millisecond
	// sweepInterval is the time between two checks of the idle connections.
	sweepInterval = time.Second
)

// Reuse selects which idle connections a request may use.
type Reuse int

const (
	// Safe allows only connections that have been idle for less time than the server is known to tolerate.
	Safe Reuse = iota
	// The value Any allows any idle connection, and is meant for requests that can be resent. It behaves like Safe once
	// the server has been seen to close a connection.
	Any
	// None always opens a new connection.
	None
)

// Pool manages the connections to one server. Idle connections expire, so a Pool does not need to be closed.
type Pool struct {
	dial        func(context.Context) (net.Conn, error)
	idleTimeout time.Duration
	// open is the set of open connections, keyed by *Conn.
	open sync.Map

	mu sync.Mutex
	// afterStream and afterOther separate the idle connections by whether their last response was an event stream.
	// llama.cpp closes a connection without notice after an event stream, but keeps it open after other responses.
	afterStream, afterOther idleList
	sweeping                bool
}

// NewPool returns an empty Pool. Connections are reused only if dial returns a *net.TCPConn, or a *tls.Conn that wraps
// one.
func NewPool(dial func(context.Context) (net.Conn, error), idleTimeout time.Duration) *Pool {
	return &Pool{dial: dial, idleTimeout: idleTimeout, afterOther: idleList{survived: settled}}
}

// Get returns a connection for one request: an idle connection if reuse allows it, and otherwise a new one.
func (p *Pool) Get(ctx context.Context, reuse Reuse) (*Conn, error) {
	if c := p.take(reuse); c != nil {
		return c, nil
	}
	var socket net.Conn
	var err error
	smallstack.Borrow(func() { socket, err = p.dial(ctx) })
	if err != nil {
		return nil, err
	}
	return newConn(p, socket), nil
}

// Connect checks that the server accepts connections, by opening one and closing it again.
func (p *Pool) Connect(ctx context.Context) error {
	socket, err := p.dial(ctx)
	if err == nil {
		_ = socket.Close() // The connection was never used, so the error does not matter.
	}
	return err
}

// CloseIdle closes the connections that are not carrying a request.
func (p *Pool) CloseIdle() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, l := range p.lists() {
		for _, c := range l.conns {
			c.close()
		}
		l.conns = nil
	}
}

// IsInUse reports whether the pool has any open connection. An idle connection counts until it expires.
func (p *Pool) IsInUse() bool {
	for range p.open.Range {
		return true
	}
	return false
}

// Abort closes all connections, and makes their requests fail with the given cause.
func (p *Pool) Abort(cause error) {
	p.CloseIdle()
	for key := range p.open.Range {
		c := key.(*Conn)
		c.aborted.Store(&cause)
		c.close()
	}
}

func (p *Pool) lists() [2]*idleList { return [2]*idleList{&p.afterOther, &p.afterStream} }

func (p *Pool) take(reuse Reuse) *Conn {
	if reuse == None {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, l := range p.lists() {
		if c := l.take(reuse); c != nil {
			return c
		}
	}
	return nil
}

// planReuse uses a response to decide which idle list its connection returns to, and how long the connection may stay
// idle.
func (p *Pool) planReuse(c *Conn, r *http.Response) {
	c.list, c.idleTimeout = &p.afterOther, p.idleTimeout
	if sse.Announced(r.Header) {
		c.list = &p.afterStream
	}
	for parameter := range strings.SplitSeq(r.Header.Get("Keep-Alive"), ",") {
		if name, value, _ := strings.Cut(parameter, "="); strings.EqualFold(strings.TrimSpace(name), "timeout") {
			if seconds, err := strconv.ParseUint(strings.Trim(value, ` "`), 10, 31); err == nil {
				c.idleTimeout = min(c.idleTimeout, withMargin(time.Duration(seconds)*time.Second))
			}
		}
	}
	// uvicorn closes the connection without notice after it responds to an exception with status 500.
	if r.Close || r.Request.Close || r.StatusCode == http.StatusInternalServerError {
		c.idleTimeout = 0
	}
}

func (p *Pool) put(c *Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if c.idleTimeout == 0 || len(c.list.conns) >= maxIdle {
		c.close()
		return
	}
	c.idleSince = time.Now()
	c.list.conns = append(c.list.conns, c)
	if !p.sweeping {
		p.sweeping = true
		time.AfterFunc(min(sweepInterval, p.idleTimeout), p.sweep)
	}
}

func (p *Pool) sweep() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.sweeping = false
	for _, l := range p.lists() {
		l.conns = slices.DeleteFunc(l.conns, func(c *Conn) bool { return !l.check(c) })
		p.sweeping = p.sweeping || len(l.conns) > 0
	}
	if p.sweeping {
		time.AfterFunc(min(sweepInterval, p.idleTimeout), p.sweep)
	}
}

// closedInUse records that the server closed a connection just as it was being reused.
func (p *Pool) closedInUse(c *Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	c.list.closed(c.idleFor)
}

// idleList holds idle connections, oldest first, and tracks how long the server has kept earlier connections open.
type idleList struct {
	conns []*Conn
	// survived is the longest idle time after which a connection was found to be still open. It is lowered if the
	// server closes a connection sooner.
	survived time.Duration
	closes   bool
}

func (l *idleList) take(reuse Reuse) *Conn {
	for len(l.conns) > 0 {
		last := len(l.conns) - 1
		c := l.conns[last]
		if (reuse == Safe || l.closes) && !l.safe(c) {
			// Check the oldest connection, because it shows best how much idle time the server tolerates.
			if !l.check(l.conns[0]) {
				l.conns = slices.Delete(l.conns, 0, 1)
				continue
			}
			if !l.safe(c) {
				return nil
			}
		}
		l.conns = slices.Delete(l.conns, last, last+1)
		if l.check(c) {
			return c
		}
	}
	return nil
}

func (l *idleList) safe(c *Conn) bool {
	return l.survived >= settled && time.Since(c.idleSince) < withMargin(l.survived)
}

// check reports whether an idle connection is still usable, and closes it if not. It also updates the estimate of how
// much idle time the server tolerates.
func (l *idleList) check(c *Conn) (usable bool) {
	c.idleFor = time.Since(c.idleSince)
	if c.quiet() {
		l.survived, usable = max(l.survived, c.idleFor), c.idleFor < c.idleTimeout
	} else {
		l.closed(c.idleFor)
	}
	if !usable {
		c.close()
	}
	return usable
}

func (l *idleList) closed(after time.Duration) {
	l.closes = true
	if after <= l.survived {
		l.survived = after / 2
	}
}

// withMargin shortens a server's idle timeout by a quarter, because the server's timer starts before its response
// reaches the proxy.
func withMargin(d time.Duration) time.Duration { return d / 4 * 3 }
