// Package port reserves free TCP ports for the programs that tests start, so that concurrent tests do not pick the same
// port.
package port

import (
	"fmt"
	"net"
)

// Reserve returns a free TCP port on the loopback address. It leaves a closed connection on that port in TIME_WAIT. For
// a minute, Linux then does not give the port to any other test that asks for a free one, but a server can listen on it
// by number with SO_REUSEADDR, which Go always sets.
func Reserve() (int, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, fmt.Errorf("find a free port: %w", err)
	}
	defer l.Close()
	client, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		return 0, fmt.Errorf("reserve a port: %w", err)
	}
	defer client.Close()
	server, err := l.Accept()
	if err != nil {
		return 0, fmt.Errorf("reserve a port: %w", err)
	}
	// The side that closes first enters TIME_WAIT, so close the server's side first.
	return l.Addr().(*net.TCPAddr).Port, server.Close()
}
