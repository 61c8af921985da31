package ratelimit

import (
	"context"
	"sync"

	"github.com/gomodule/redigo/redis"

	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
)

// Client sends commands other than those of limits to a store. It has connections of its own, so that no request waits behind
// them, and limits keep working if the store refuses them.
type Client struct {
	dialer    dialer
	diagnosis diagnosis

	mu sync.Mutex
	// shards is nil before the first command, and after a failure: the name may lead to another server by then.
	shards *shards
}

// NewClient takes the arguments of OpenValkeyStore. It does not connect.
func NewClient(address valkeyurl.URL, credentials string) *Client {
	return &Client{dialer: dialer{address, credentials}}
}

// Do runs a command on the server that has a key. The command gets that key with the prefix of the store, and may use others with
// the same hash tag.
func (c *Client) Do(key string, run func(ctx context.Context, conn redis.Conn, key string) error) error {
	servers := c.connect()
	key = servers.prefix + key
	ctx, cancel := context.WithTimeout(context.Background(), c.dialer.url.Timeout)
	defer cancel()
	err := servers.do(ctx, slotOf(key), func(ctx context.Context, conn redis.Conn) error { return run(ctx, conn, key) })
	if err != nil {
		c.Close()
	}
	return err
}

func (c *Client) connect() *shards {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.shards == nil {
		c.shards = newShards(c.dialer)
	}
	return c.shards
}

// Close closes the connections. A later command opens new ones.
func (c *Client) Close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.shards != nil {
		c.shards.close()
		c.shards = nil
	}
}

// Diagnose takes the result of some commands, which can be nil, and reports whether the Failure has changed.
func (c *Client) Diagnose(err error) bool { return c.diagnosis.update(reasonOf(err)) }

// Failure returns why commands fail, or nothing.
func (c *Client) Failure() valkeyerror.Reason { return c.diagnosis.reason() }

// ReasonOf returns the reason for an error of Do.
func ReasonOf(err error) valkeyerror.Reason { return reasonOf(err) }
