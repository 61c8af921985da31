package tcpconn

import (
	"io"
	"net"
	"testing"

	"golang.org/x/net/nettest"
)

type directConn struct {
	net.Conn
	direct io.ReadWriter
}

func (c directConn) Read(p []byte) (int, error)  { return c.direct.Read(p) }
func (c directConn) Write(p []byte) (int, error) { return c.direct.Write(p) }

func TestDirectBehavesLikeTheConnection(t *testing.T) {
	nettest.TestConn(t, func() (a, b net.Conn, stop func(), err error) {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, nil, nil, err
		}
		defer l.Close()
		a, err = (Dialer{LostAfter: LostAfter}).Dial(t.Context(), l.Addr().String())
		if err == nil {
			b, err = l.Accept()
		}
		return directConn{a, Direct(a)}, directConn{b, Direct(b)}, func() { _, _ = a.Close(), b.Close() }, err
	})
}
