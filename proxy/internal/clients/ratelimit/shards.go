package ratelimit

import (
	"cmp"
	"context"
	"errors"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/gomodule/redigo/redis"
)

const (
	connectionsPerServer = 32
	// immediateResends is how many times a command is resent without delay, which is enough for one MOVED and one ASK.
	// Each further resend waits for resendDelay, because the slot is being migrated or the servers briefly disagree.
	immediateResends = 2
	resendDelay      = 10 * time.Millisecond
)

// These are the error codes with which a Valkey cluster responds to a command that it has not executed.
const (
	// codeMoved redirects to the server that owns the slot.
	codeMoved = "MOVED"
	// codeAsk redirects only this command, to the server to which the slot is being migrated.
	codeAsk = "ASK"
	// codeTryAgain means that no single server has all of the command's keys until the migration progresses.
	codeTryAgain = "TRYAGAIN"
)

// command runs a Valkey command on a connection. All its keys must be in one hash slot.
type command func(context.Context, redis.Conn) error

// shards holds the connections to a Valkey server or cluster, and follows cluster redirects.
//
// A command goes to the address in the URL unless a redirect has named another server for its slot. No setting is
// therefore needed to distinguish a single server from a cluster. Regular cluster clients instead ask for the addresses
// of all servers and use only those, which fails for a single shard that is reachable only through a load balancer.
type shards struct {
	dialer dialer
	// prefix is prepended to every key. When Gangway runs one Valkey for several Gateways, each Gateway may use only
	// the keys with its own prefix.
	prefix string

	mu sync.Mutex
	// pools holds a connection pool for each server address. It is nil after close.
	pools map[string]*redis.Pool
	// owners maps hash slots to the server addresses that MOVED redirects have named.
	owners map[hashSlot]string
}

func newShards(d dialer) *shards {
	prefix, _ := d.credential("prefix") // If the file cannot be read, a Valkey that requires the prefix rejects the keys, which leads to another attempt.
	return &shards{dialer: d, prefix: prefix, pools: map[string]*redis.Pool{}, owners: map[hashSlot]string{}}
}

// do runs a command on the server that owns slot, and follows redirects. It never repeats a command that may have been
// executed.
func (s *shards) do(ctx context.Context, slot hashSlot, c command) error {
	address, next := s.owner(slot), c
	for resends := 0; ; resends++ {
		err := s.send(ctx, address, next)
		if !mustResend(err) {
			return err
		}
		if resends >= immediateResends {
			select {
			case <-time.After(resendDelay):
			case <-ctx.Done():
				return err
			}
		}
		switch errorCode(err) {
		case codeMoved:
			address, next = redirectTarget(err, address), c
			s.setOwner(slot, address)
		case codeAsk:
			address, next = redirectTarget(err, address), asking(c)
		case codeTryAgain:
			address, next = s.owner(slot), c
		}
	}
}

func (s *shards) send(ctx context.Context, address string, c command) error {
	pool, err := s.pool(address)
	if err != nil {
		return err
	}
	conn, err := pool.GetContext(ctx)
	if err != nil {
		return err
	}
	defer conn.Close() // Close returns the connection to the pool.
	return c(ctx, conn)
}

func (s *shards) owner(slot hashSlot) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return cmp.Or(s.owners[slot], s.dialer.url.Address)
}

func (s *shards) setOwner(slot hashSlot, address string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.owners[slot] = address
}

func (s *shards) pool(address string) (*redis.Pool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.pools == nil {
		return nil, errDown
	}
	if s.pools[address] == nil {
		s.pools[address] = &redis.Pool{
			DialContext: func(ctx context.Context) (redis.Conn, error) { return s.dialer.dial(ctx, address) },
			MaxIdle:     connectionsPerServer, MaxActive: connectionsPerServer, Wait: true, IdleTimeout: 10 * time.Second,
		}
	}
	return s.pools[address], nil
}

func (s *shards) close() {
	s.mu.Lock()
	pools := s.pools
	s.pools = nil
	s.mu.Unlock()
	for _, pool := range pools {
		_ = pool.Close() // Closing idle connections cannot lose data.
	}
}

// errorCode returns the first word of an error that a server has sent, and "" for other errors.
func errorCode(err error) string {
	reply, _ := errors.AsType[redis.Error](err)
	code, _, _ := strings.Cut(string(reply), " ")
	return code
}

// mustResend reports whether err is a Valkey cluster's request to send the command again, to another server or later.
func mustResend(err error) bool {
	code := errorCode(err)
	return code == codeMoved || code == codeAsk || code == codeTryAgain
}

// redirectTarget returns the address in a redirect such as "MOVED 3999 10.0.0.7:6379". An IPv6 address has no brackets
// there, and an empty host means the sender's host.
func redirectTarget(redirect error, sender string) string {
	words := strings.Fields(redirect.Error())
	endpoint := words[len(words)-1]
	portStart := strings.LastIndex(endpoint, ":") + 1
	host := strings.Trim(strings.TrimSuffix(endpoint[:portStart], ":"), "[]")
	return net.JoinHostPort(cmp.Or(host, hostOf(sender)), endpoint[portStart:])
}

// asking wraps a command with ASKING, so that a server accepts it while that server is still importing the slot.
func asking(c command) command {
	return func(ctx context.Context, conn redis.Conn) error {
		return c(ctx, askingConn{conn.(redis.ConnWithContext)})
	}
}

// askingConn sends ASKING before each call, because ASKING applies to only one command, and running a script that the
// server has not cached takes two.
type askingConn struct{ redis.ConnWithContext }

// DoContext implements redis.ConnWithContext.
func (c askingConn) DoContext(ctx context.Context, name string, args ...any) (any, error) {
	if err := c.Send("ASKING"); err != nil {
		return nil, err
	}
	return c.ConnWithContext.DoContext(ctx, name, args...)
}
