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

// Direct returns conn unchanged. The faster way to read and write a connection exists only on Linux.
func Direct(conn net.Conn) io.ReadWriter { return conn }

// Quiet reports whether a connection is open and has nothing to read. If it returns false, the connection must not be
// used again.
func Quiet(conn *net.TCPConn) bool {
	_ = conn.SetReadDeadline(time.Now().Add(100 * time.Microsecond)) // If this fails, Read fails too.
	_, err := conn.Read(make([]byte, 1))
	return errors.Is(err, os.ErrDeadlineExceeded) && conn.SetReadDeadline(time.Time{}) == nil
}
