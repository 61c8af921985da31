package ratelimit

import (
	"context"
	"sync"

	"github.com/gomodule/redigo/redis"

	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
)

// Client sends Valkey commands that are not for rate limits. It has its own connections, so that requests do not wait
// behind its commands, and rate limits keep working if Valkey rejects them.
type Client struct {
	dialer    dialer
	diagnosis diagnosis

	mu sync.Mutex
	// shards is nil before the first command. It is reset after a failure, because the hostname may then resolve to
	// another server.
	shards *shards
}

// NewClient returns a Client that connects on its first command. The arguments are the same as for OpenValkeyStore.
func NewClient(address valkeyurl.URL, credentials string) *Client {
	return &Client{dialer: dialer{address, credentials}}
}

// Do calls run with a connection to the Valkey server that owns key. run receives the key with the configured prefix
// added, and may use other keys with the same hash tag.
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

// Diagnose records the outcome of some commands, where nil means success, and reports whether the result of Failure has
// changed.
func (c *Client) Diagnose(err error) bool { return c.diagnosis.update(reasonOf(err)) }

// Failure returns why commands are failing, or "" if they are not.
func (c *Client) Failure() valkeyerror.Reason { return c.diagnosis.reason() }

// ReasonOf classifies an error from Client.Do. It returns "" for nil.
func ReasonOf(err error) valkeyerror.Reason { return reasonOf(err) }
