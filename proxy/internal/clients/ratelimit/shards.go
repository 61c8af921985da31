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
	// immediateResends suffice for a MOVED and an ASK. A command that needs more waits for resendDelay before each, because
	// its slot is being migrated, or the servers disagree for a moment.
	immediateResends = 2
	resendDelay      = 10 * time.Millisecond
)

// The codes with which a cluster answers a command that it has not executed.
const (
	// codeMoved names the server that has the slot.
	codeMoved = "MOVED"
	// codeAsk names the server to which the slot is being migrated, for this command only.
	codeAsk = "ASK"
	// codeTryAgain says that no server has all keys of the command until the migration has gone on.
	codeTryAgain = "TRYAGAIN"
)

// A command uses only keys of one hash slot.
type command func(context.Context, redis.Conn) error

// shards has the connections to the servers of a store.
//
// A command goes to the address in the URL unless a redirect has named another server for its slot. So a single server and
// a cluster need no setting to tell them apart. Cluster clients instead ask for the addresses of all servers and use only
// those, which fails for a single shard that is reachable only through a load balancer.
type shards struct {
	dialer dialer
	// prefix goes before each key. A store that Gangway runs for several Gateways lets each use only the keys with its prefix.
	prefix string

	mu sync.Mutex
	// pools are by address. The map is nil after close.
	pools map[string]*redis.Pool
	// owners has the addresses that redirects have named.
	owners map[hashSlot]string
}

func newShards(d dialer) *shards {
	prefix, _ := d.credential("prefix") // Such a store refuses keys without it, which starts another try.
	return &shards{dialer: d, prefix: prefix, pools: map[string]*redis.Pool{}, owners: map[hashSlot]string{}}
}

// do runs a command on the server that has its slot. It never repeats a command that may have been executed.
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
	defer conn.Close() // It goes back to the pool.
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
		_ = pool.Close() // Idle connections have nothing to lose.
	}
}

// errorCode returns the first word of an error that a server has sent, and "" for other errors.
func errorCode(err error) string {
	reply, _ := errors.AsType[redis.Error](err)
	code, _, _ := strings.Cut(string(reply), " ")
	return code
}

// mustResend reports whether a cluster wants a command again, at another server or later.
func mustResend(err error) bool {
	code := errorCode(err)
	return code == codeMoved || code == codeAsk || code == codeTryAgain
}

// redirectTarget returns the address in a redirect such as "MOVED 3999 10.0.0.7:6379". An IPv6 address has no brackets
// there, and an empty host stands for that of the sender.
func redirectTarget(redirect error, sender string) string {
	words := strings.Fields(redirect.Error())
	endpoint := words[len(words)-1]
	portStart := strings.LastIndex(endpoint, ":") + 1
	host := strings.Trim(strings.TrimSuffix(endpoint[:portStart], ":"), "[]")
	return net.JoinHostPort(cmp.Or(host, hostOf(sender)), endpoint[portStart:])
}

// asking returns a command that a server accepts while it is still importing the slot.
func asking(c command) command {
	return func(ctx context.Context, conn redis.Conn) error {
		return c(ctx, askingConn{conn.(redis.ConnWithContext)})
	}
}

// askingConn sends ASKING before each call. It holds only for one, and a script that the server does not know takes two.
type askingConn struct{ redis.ConnWithContext }

// DoContext implements redis.ConnWithContext.
func (c askingConn) DoContext(ctx context.Context, name string, args ...any) (any, error) {
	if err := c.Send("ASKING"); err != nil {
		return nil, err
	}
	return c.ConnWithContext.DoContext(ctx, name, args...)
}
