package modelserver

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"time"

	"github.com/gangway-serving/gangway/plan/names"
)

// defaultMasterPort is where the workers of vLLM connect to its first process.
const defaultMasterPort = 29501

var errWorkerGone = errors.New("a worker is gone")

// acceptWorkers reports each worker that connects to joined, and fails the container when one disconnects.
// stop frees the port.
func (c *Container) acceptWorkers(host string, joined chan<- struct{}) (stop func(), err error) {
	l, err := net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(c.masterPort)))
	if err != nil {
		return nil, fmt.Errorf("listen for workers: %w", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return // The listener is closed.
			}
			select {
			case joined <- struct{}{}:
			default: // The entry needs no more.
			}
			go func() {
				hold(ctx, conn)
				c.exit(1, errWorkerGone)
			}()
		}
	}()
	return func() { _ = l.Close(); cancel() }, nil
}

// joinEntry keeps a worker connected to its entry Pod, which may start later, until ctx is done.
func (c *Container) joinEntry(ctx context.Context) {
	dialer := net.Dialer{Timeout: 5 * time.Second}
	for ctx.Err() == nil {
		if host := c.getenv(names.EnvEntryAddress); host != "" {
			if conn, err := dialer.DialContext(ctx, "tcp", net.JoinHostPort(host, strconv.Itoa(c.masterPort))); err == nil {
				hold(ctx, conn)
			}
		}
		sleep(ctx, 200*time.Millisecond)
	}
}

// hold keeps a connection open until the peer closes it or ctx is done.
func hold(ctx context.Context, conn net.Conn) {
	defer conn.Close() //nolint:errcheck // Nothing was written.
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	_, _ = io.Copy(io.Discard, conn) // A reset is an end, too.
}
