// Package tcpconn opens TCP connections that detect when their peer disappears without a reset, for example because its
// node loses power.
package tcpconn

import (
	"context"
	"errors"
	"net"
	"syscall"
	"time"
)

// LostAfter is the usual value of Dialer.LostAfter.
const LostAfter = 20 * time.Second

// DialContext opens the connections of all Dialers. The simulation replaces it with an in-memory network, because a
// simulated clock does not advance while a goroutine waits on a real socket.
var DialContext = (*net.Dialer).DialContext

// Dialer opens TCP connections that fail when the peer stops acknowledging packets.
type Dialer struct {
	// Timeout limits the time to connect.
	Timeout time.Duration
	// LostAfter is how long the peer's kernel may be unresponsive before the connection fails. The peer's application
	// may be silent for any length of time.
	LostAfter time.Duration
	// Control is passed to net.Dialer as its Control function.
	Control func(network, address string, c syscall.RawConn) error
}

// Dial opens a TCP connection to address, configured to detect a lost peer.
func (d Dialer) Dial(ctx context.Context, address string) (net.Conn, error) {
	dialer := net.Dialer{
		Timeout:         d.Timeout,
		Control:         d.Control,
		KeepAliveConfig: net.KeepAliveConfig{Enable: true, Idle: d.LostAfter / 2, Interval: d.LostAfter / 10, Count: 5},
	}
	conn, err := DialContext(&dialer, ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	// TCP sends keep-alive probes only while no data is in flight, so retransmissions need their own limit.
	if socket, ok := conn.(*net.TCPConn); ok {
		limitRetransmissions(socket, d.LostAfter)
	}
	return conn, nil
}

// IsLost reports whether a connection error means that the peer timed out or is unreachable.
func IsLost(err error) bool {
	return errors.Is(err, syscall.ETIMEDOUT) || errors.Is(err, syscall.EHOSTUNREACH) || errors.Is(err, syscall.ENETUNREACH)
}

// ConnectError is returned when a connection could not be opened, which means that nothing was sent.
type ConnectError struct{ Err error }

func (e *ConnectError) Error() string { return e.Err.Error() }

func (e *ConnectError) Unwrap() error { return e.Err }
