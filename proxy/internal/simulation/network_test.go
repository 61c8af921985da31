package simulation

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/netip"
	"os"
	"slices"
	"sync"
	"syscall"
	"time"
)

// socketBuffer is how many bytes a connection buffers before its writer has to wait for the reader.
const socketBuffer = 64 << 10

// network is an in-memory network of listeners, keyed by address. Unlike net.Pipe, its connections are buffered, as
// sockets are.
type network struct {
	listeners sync.Map
	order     *turnstile
}

func (n *network) listen(address string) *listener {
	l := &listener{
		order:    n.order,
		address:  net.TCPAddrFromAddrPort(netip.MustParseAddrPort(address)),
		incoming: make(chan net.Conn),
		closed:   make(chan struct{}),
	}
	n.listeners.Store(address, l)
	return l
}

func (n *network) dial(ctx context.Context, address string) (net.Conn, error) {
	found, ok := n.listeners.Load(address)
	if !ok {
		return nil, syscall.EHOSTUNREACH
	}
	l, up, down := found.(*listener), newPipe(), newPipe()
	switch l.admit(up, down) {
	case refusing:
		return nil, syscall.ECONNREFUSED
	case unreachable:
		<-ctx.Done()
		return nil, &net.OpError{Op: "dial", Net: "tcp", Err: ctx.Err()}
	}
	select {
	case l.incoming <- &conn{in: up, out: down, address: l.address}:
		return &conn{in: down, out: up, address: l.address}, nil
	case <-l.closed:
		return nil, syscall.ECONNREFUSED
	}
}

type listenerState int

const (
	accepting listenerState = iota
	refusing
	// unreachable means that the listener drops all packets, so a dial hangs.
	unreachable
)

type listener struct {
	order    *turnstile
	address  net.Addr
	incoming chan net.Conn
	closed   chan struct{}
	closing  sync.Once

	mu    sync.Mutex
	state listenerState
	// pipes contains both directions of each of the listener's connections.
	pipes []*pipe
}

func (l *listener) admit(up, down *pipe) listenerState {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.state == accepting {
		l.pipes = append(slices.DeleteFunc(l.pipes, (*pipe).isClosed), up, down)
	}
	return l.state
}

func (l *listener) setState(state listenerState) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.state = state
	if state == unreachable {
		for _, p := range l.pipes {
			p.update(func() { p.losesBytes = true })
		}
	}
}

// cutConnections makes both ends of each connection fail with err. Blocked readers are woken one at a time.
func (l *listener) cutConnections(err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, p := range l.pipes {
		p.mu.Lock()
		p.err = &net.OpError{Op: "read", Net: "tcp", Err: err}
		p.mu.Unlock()
	}
	cut := slices.DeleteFunc(slices.Clone(l.pipes), (*pipe).isClosed)
	go func() {
		for _, p := range cut {
			l.order.pass(l.order.positionOf(l.address))
			p.update(func() {})
		}
	}()
}

func (l *listener) Addr() net.Addr { return l.address }

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.incoming:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *listener) Close() error {
	l.closing.Do(func() { close(l.closed) })
	return nil
}

// pipe is one direction of a connection.
type pipe struct {
	mu                          sync.Mutex
	changed                     *sync.Cond
	unread                      bytes.Buffer
	readerClosed, writerClosed  bool
	readDeadline, writeDeadline time.Time
	// losesBytes is true if the pipe no longer delivers any data. err is set once the connection has been cut.
	losesBytes bool
	err        error
}

func (p *pipe) isClosed() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.readerClosed && p.writerClosed
}

func newPipe() *pipe {
	p := &pipe{}
	p.changed = sync.NewCond(&p.mu)
	return p
}

func (p *pipe) update(change func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change()
	p.changed.Broadcast()
}

func (p *pipe) awaitChange(deadline time.Time) {
	if !deadline.IsZero() {
		wake := time.AfterFunc(time.Until(deadline), func() { p.update(func() {}) })
		defer wake.Stop()
	}
	p.changed.Wait()
}

func hasPassed(deadline time.Time) bool { return !deadline.IsZero() && !time.Now().Before(deadline) }

// conn is one end of a connection. Both ends have the address of the listener.
type conn struct {
	in, out *pipe
	address net.Addr
}

func (c *conn) Read(data []byte) (int, error) {
	p := c.in
	p.mu.Lock()
	defer p.mu.Unlock()
	for {
		switch {
		case p.readerClosed:
			return 0, net.ErrClosed
		case hasPassed(p.readDeadline):
			return 0, os.ErrDeadlineExceeded
		case p.err != nil:
			return 0, p.err
		case p.losesBytes:
		case p.unread.Len() > 0:
			p.changed.Broadcast()
			return p.unread.Read(data)
		case p.writerClosed:
			return 0, io.EOF
		}
		p.awaitChange(p.readDeadline)
	}
}

func (c *conn) Write(data []byte) (written int, _ error) {
	p := c.out
	p.mu.Lock()
	defer p.mu.Unlock()
	for written < len(data) {
		n := min(socketBuffer-p.unread.Len(), len(data)-written)
		switch {
		case p.writerClosed, p.readerClosed:
			return written, syscall.EPIPE
		case p.err != nil:
			return written, p.err
		case hasPassed(p.writeDeadline):
			return written, os.ErrDeadlineExceeded
		case n == 0:
			p.awaitChange(p.writeDeadline)
		default:
			p.unread.Write(data[written : written+n])
			written += n
			p.changed.Broadcast()
		}
	}
	return written, nil
}

func (c *conn) CloseWrite() error {
	c.out.update(func() { c.out.writerClosed = true })
	return nil
}

func (c *conn) Close() error {
	c.in.update(func() { c.in.readerClosed = true })
	return c.CloseWrite()
}

func (c *conn) SetReadDeadline(t time.Time) error {
	c.in.update(func() { c.in.readDeadline = t })
	return nil
}

func (c *conn) SetWriteDeadline(t time.Time) error {
	c.out.update(func() { c.out.writeDeadline = t })
	return nil
}

func (c *conn) SetDeadline(t time.Time) error {
	_ = c.SetReadDeadline(t)
	return c.SetWriteDeadline(t)
}

func (c *conn) LocalAddr() net.Addr  { return c.address }
func (c *conn) RemoteAddr() net.Addr { return c.address }
