package upstream

import (
	"context"
	"errors"
	"fmt"
	"net"

	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/balancer"
)

// Connection is a TCP or UDP connection to a server. It counts as an open request until it is closed.
type Connection struct {
	net.Conn
	assignment *assignment
}

// Close closes the connection and stops counting it as an open request.
func (c *Connection) Close() error {
	c.assignment.release()
	return c.Conn.Close()
}

// Connect opens a connection to one of the servers. If that fails, it tries other servers, up to the given total number
// of attempts. The client's address is the key for consistent hashing.
func (c *Cluster) Connect(ctx context.Context, client string, attempts int) (*Connection, error) {
	d := deliveryFor(client)
	errs := []error{ErrNoServer}
	for len(d.tried) < attempts && ctx.Err() == nil {
		a, err := c.pick(d, 0)
		if err != nil {
			errs[0] = err
			break
		}
		conn, err := dial(ctx, c.settings, a.Address)
		if err == nil {
			a.call.Connected()
			return &Connection{Conn: conn, assignment: a}, nil
		}
		a.noteError(ctx, nil, err)
		a.release()
		d.tried, errs = append(d.tried, a.Record), append(errs, fmt.Errorf("%s: %w", a.Address, err))
	}
	return nil, errors.Join(errs...)
}

// deliveryFor returns a Delivery for a TCP or UDP connection, for which only the client's address is known.
func deliveryFor(client string) *Delivery {
	return &Delivery{request: Request{Affinity: balancer.Affinity{Key: affinity.Hash(client)}}}
}

// Session returns a UDP socket that is connected to one of the servers. The client's address is the key for consistent
// hashing.
func (c *Cluster) Session(client string) (*Connection, error) {
	a, err := c.pick(deliveryFor(client), 0)
	if err != nil {
		return nil, err
	}
	conn, err := net.Dial("udp", a.Address) //nolint:noctx // It sends nothing.
	if err != nil {
		a.release()
		return nil, err
	}
	a.call.OpenedSocket()
	return &Connection{Conn: conn, assignment: a}, nil
}

// Refused records that the server does not accept datagrams.
func (c *Connection) Refused() {
	c.assignment.cluster.metrics.connectionFailures.Inc()
	c.assignment.call.RefusedDatagram()
}
