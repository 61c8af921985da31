package ratelimit

import (
	"context"
	_ "embed" // for the script
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"github.com/gomodule/redigo/redis"

	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
)

var (
	//go:embed apply.lua
	applySource string
	//go:embed withdraw.lua
	withdrawSource string

	applyScript, withdrawScript = redis.NewScript(2, applySource), redis.NewScript(1, withdrawSource)

	errDown = errors.New("the Valkey server is down")
)

const (
	keyPrefix     = "gangway:quota:"
	probeInterval = time.Second
)

// ValkeyStore keeps rate limit counters in a Valkey or Redis server, or in a cluster. After an error, requests do not
// wait for Valkey until it has responded to a probe.
type ValkeyStore struct {
	dialer dialer
	log    logr.Logger
	// shards holds the connections. It is nil while Valkey is down.
	shards atomic.Pointer[shards]
	// probedSlot is the hash slot that Valkey health probes use. It is the slot of the command that began the last
	// outage. If probes went to a healthy shard, each successful probe would make requests wait for the broken shard
	// again.
	probedSlot atomic.Uint32
	diagnosis  diagnosis
	writers    writers
	// open is canceled by Close, which then waits for the background tasks.
	open  context.Context
	stop  context.CancelFunc
	tasks sync.WaitGroup
}

// OpenValkeyStore returns a ValkeyStore after one attempt to connect, and keeps probing in the background. credentials
// is empty, or a directory that can contain the files username, password, ca.crt, tls.crt, tls.key and prefix. They are
// read again after a failure.
func OpenValkeyStore(address valkeyurl.URL, credentials string, log logr.Logger) *ValkeyStore {
	s := &ValkeyStore{dialer: dialer{address, credentials}, log: log.WithValues("address", address.Address)}
	s.open, s.stop = context.WithCancel(context.Background())
	s.check()
	s.repeat(func(context.Context) { s.check() })
	return s
}

// repeat runs a task after each probeInterval until the ValkeyStore is closed.
func (s *ValkeyStore) repeat(task func(context.Context)) {
	s.tasks.Go(func() {
		for {
			select {
			case <-time.After(probeInterval):
				task(s.open)
			case <-s.open.Done():
				return
			}
		}
	})
}

// Up reports whether Valkey is available, so that counters are shared between proxy Pods. The ValkeyStore can be nil.
func (s *ValkeyStore) Up() bool { return s != nil && s.shards.Load() != nil }

// Failure returns why probes are failing, or "" if they are not. The ValkeyStore can be nil.
func (s *ValkeyStore) Failure() valkeyerror.Reason {
	if s == nil {
		return ""
	}
	return s.diagnosis.reason()
}

// Close ends the probes and the connections. The ValkeyStore can be nil.
func (s *ValkeyStore) Close() {
	if s == nil {
		return
	}
	s.stop()
	s.tasks.Wait()
	servers := s.shards.Swap(nil)
	if servers != nil {
		servers.close()
	}
}

// check probes Valkey, and logs the underlying error whenever the reported Failure changes to a new reason.
func (s *ValkeyStore) check() {
	err := s.probe()
	changed := s.diagnosis.update(reasonOf(err))
	if changed && err != nil {
		s.log.Error(err, "The store of rate limits fails its probes; limits hold for each data plane", "reason", s.Failure())
	}
}

// probe checks Valkey with a write, because a server that is full or has become a replica still responds to a ping.
// After a failure it uses new connections, because the hostname may now resolve to another server, and a shard may have
// another primary.
func (s *ValkeyStore) probe() error {
	servers := s.shards.Load()
	wasDown := servers == nil
	if wasDown {
		servers = newShards(s.dialer)
	}
	_, err := s.run(servers, Key{Owner: "probe", Part: hashSlot(s.probedSlot.Load()).tag()}, Limits{}, change{})
	if wasDown && err == nil {
		s.shards.Store(servers)
		s.log.Info("The store of rate limits is available; limits hold for all data planes together")
	}
	return err
}

// apply applies a change to a counter in Valkey, and returns the new state and whether the change was accepted. The
// error is a *noResponseError if the command was sent and may have been executed.
func (s *ValkeyStore) apply(k Key, l Limits, c change) (state buckets, ok bool, err error) {
	reply, err := s.run(s.shards.Load(), k, l, c)
	if err != nil {
		return state, false, err
	}
	for i := range state {
		state[i] = bucket{reply[1+2*i], reply[2+2*i]}
	}
	return state, reply[0] == 1, nil
}

// storeKey returns the counter's Valkey key. It must be the same in all releases, because their proxy Pods share Valkey
// during an upgrade.
func (k Key) storeKey() string { return keyPrefix + k.Owner + ":" + k.Part }

// run executes apply.lua for one counter, and returns the script's reply.
func (s *ValkeyStore) run(servers *shards, k Key, l Limits, c change) ([]float64, error) {
	if servers == nil {
		return nil, errDown
	}
	key := servers.prefix + k.storeKey()
	slot := slotOf(key)
	var reply []float64
	err := s.use(servers, slot, func(ctx context.Context, conn redis.Conn) (err error) {
		w := s.writers.next(slot)
		args := []any{key, servers.prefix + w.key}
		for i := range limitCount {
			args = append(args, l.perSecond(i), l.capacity(i), c.needs[i], c.add[i].used, c.add[i].settled)
		}
		reply, err = redis.Float64s(applyScript.DoContext(ctx, conn, append(args, w.number, writerLifetime)...))
		if want := 1 + 2*int(limitCount); err == nil && len(reply) != want {
			err = fmt.Errorf("the reply has %d numbers instead of %d", len(reply), want)
		}
		if err != nil && !mustResend(err) {
			return &noResponseError{err, w, c.add}
		}
		s.writers.release(w)
		return err
	})
	return reply, err
}

// withdraw reports whether a command that got no reply has changed its counter. If it has not, withdraw ensures that it
// never will.
func (s *ValkeyStore) withdraw(d *noResponseError) (executed bool, err error) {
	servers := s.shards.Load()
	err = s.use(servers, d.slot, func(ctx context.Context, conn redis.Conn) error {
		executed, err = redis.Bool(withdrawScript.DoContext(ctx, conn, servers.prefix+d.key, d.number, writerLifetime))
		return err
	})
	return executed, err
}

// use runs a command with the configured timeout. If the command fails, use marks Valkey as down and closes the
// connections.
func (s *ValkeyStore) use(servers *shards, slot hashSlot, c command) error {
	if servers == nil {
		return errDown
	}
	// Do not use the request's context, because a client that disconnects must still be charged.
	ctx, cancel := context.WithTimeout(context.Background(), s.dialer.url.Timeout)
	defer cancel()
	err := servers.do(ctx, slot, c)
	if err == nil {
		return nil
	}
	wasUp := s.shards.CompareAndSwap(servers, nil)
	if wasUp {
		s.probedSlot.Store(uint32(slot))
		s.log.Error(err, "The store of rate limits is not available; limits hold for each data plane")
	}
	servers.close()
	return err
}
