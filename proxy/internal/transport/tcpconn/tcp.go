// Package tcpconn opens connections that notice when their peer is lost without a reset, as with a node that loses power.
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

// DialContext opens the connections of all Dialers. The simulation replaces it with a network in memory, because a simulated
// clock stands still while a goroutine waits for a real socket.
var DialContext = (*net.Dialer).DialContext

// Dialer opens connections.
type Dialer struct {
	// Timeout limits the time to connect.
	Timeout time.Duration
	// LostAfter is how long the kernel of a peer may be silent. Its program may be silent for any time.
	LostAfter time.Duration
	// Control is that of net.Dialer.
	Control func(network, address string, c syscall.RawConn) error
}

// Dial opens a connection.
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
	// Keep-alive probes are sent only while no data are on their way.
	if socket, ok := conn.(*net.TCPConn); ok {
		limitRetransmissions(socket, d.LostAfter)
	}
	return conn, nil
}

// IsLost reports whether an error of a connection says that the peer does not answer.
func IsLost(err error) bool {
	return errors.Is(err, syscall.ETIMEDOUT) || errors.Is(err, syscall.EHOSTUNREACH) || errors.Is(err, syscall.ENETUNREACH)
}

// ConnectError says that a connection could not be opened, so that nothing was sent.
type ConnectError struct{ Err error }

func (e *ConnectError) Error() string { return e.Err.Error() }

func (e *ConnectError) Unwrap() error { return e.Err }
