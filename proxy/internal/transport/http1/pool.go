// Package http1 keeps the HTTP/1.1 connections to one server. net/http writes the requests and parses the responses.
//
// A server can close an idle connection while a request is on its way, and nobody can tell whether it was handled.
// http.Transport does not let its caller choose a connection by this risk, or ask for a new one. It also has two goroutines
// for each connection, where a Pool has none.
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

// DefaultIdleTimeout is shorter than that of usual servers: uvicorn, which vLLM uses, and Node.js close a connection
// after 5 s without a request.
const DefaultIdleTimeout = 4 * time.Second

const (
	maxIdle = 1024
	// settled is the idle time after which a server that closes right after a response has done so.
	settled = 200 * time.Millisecond
	// sweepInterval is the time between two checks of the idle connections.
	sweepInterval = time.Second
)

// Reuse says which idle connections a request can take.
type Reuse int

const (
	// Safe connections are idle for less time than the server was seen to allow.
	Safe Reuse = iota
	// Any is for requests that can be repeated. It is like Safe once the server was seen to close a connection.
	Any
	// None opens a new connection.
	None
)

// Pool has the connections to one server. Idle ones expire, so that it need not be closed.
type Pool struct {
	dial        func(context.Context) (net.Conn, error)
	idleTimeout time.Duration
	// open has each *Conn that is not closed as a key.
	open sync.Map

	mu sync.Mutex
	// llama.cpp closes a connection after a stream of events, unannounced, and keeps it after other responses.
	afterStream, afterOther idleList
	sweeping                bool
}

// NewPool returns a Pool without connections. It reuses only a *net.TCPConn, or a *tls.Conn around one.
func NewPool(dial func(context.Context) (net.Conn, error), idleTimeout time.Duration) *Pool {
	return &Pool{dial: dial, idleTimeout: idleTimeout, afterOther: idleList{survived: settled}}
}

// Get returns a connection for one request.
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

// Connect opens a connection and closes it again.
func (p *Pool) Connect(ctx context.Context) error {
	socket, err := p.dial(ctx)
	if err == nil {
		_ = socket.Close() // It was not used.
	}
	return err
}

// CloseIdle closes the connections without a request.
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

// IsInUse reports whether a connection is open. An idle connection counts until it expires.
func (p *Pool) IsInUse() bool {
	for range p.open.Range {
		return true
	}
	return false
}

// Abort closes all connections. Their requests fail with the cause.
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

// plan notes what a response says about the next use of its connection.
func (p *Pool) plan(c *Conn, r *http.Response) {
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
	// uvicorn closes the connection after the response to an exception, unannounced.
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

// closedInUse notes that the server closed a connection as it was reused.
func (p *Pool) closedInUse(c *Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	c.list.closed(c.idleFor)
}

// idleList has idle connections, the oldest first, and what the server did with earlier ones.
type idleList struct {
	conns []*Conn
	// survived is the longest idle time after which a connection was open.
	survived time.Duration
	closes   bool
}

func (l *idleList) take(reuse Reuse) *Conn {
	for len(l.conns) > 0 {
		last := len(l.conns) - 1
		c := l.conns[last]
		if (reuse == Safe || l.closes) && !l.safe(c) {
			// The oldest connection shows best what the server allows.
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

// check learns from the state of a connection, and closes it unless it can be used.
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

// withMargin shortens the idle time of a server, whose clock starts before a response arrives here.
func withMargin(d time.Duration) time.Duration { return d / 4 * 3 }
