//go:build !linux

package tcpconn

import (
	"errors"
	"io"
	"net"
	"os"
	"time"
)

func limitRetransmissions(*net.TCPConn, time.Duration) {}

// Direct returns the connection. Only Linux has a cheaper way to read and write it.
func Direct(conn net.Conn) io.ReadWriter { return conn }

// Quiet reports whether a connection is open and has nothing to read. If not, it cannot be used any more.
func Quiet(conn *net.TCPConn) bool {
	_ = conn.SetReadDeadline(time.Now().Add(100 * time.Microsecond)) // Then Read fails too.
	_, err := conn.Read(make([]byte, 1))
	return errors.Is(err, os.ErrDeadlineExceeded) && conn.SetReadDeadline(time.Time{}) == nil
}
