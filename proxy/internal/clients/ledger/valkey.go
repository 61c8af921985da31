package ledger

import (
	"context"
	_ "embed" // for the scripts
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/gomodule/redigo/redis"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
)

var (
	//go:embed write.lua
	writeSource string
	writeScript = redis.NewScript(2, writeSource)
	//go:embed keep.lua
	keepSource string
	keepScript = redis.NewScript(1, keepSource)
	//go:embed claim.lua
	claimSource string
	claimScript = redis.NewScript(1, claimSource)
	//go:embed register.lua
	registerSource string
	registerScript = redis.NewScript(1, registerSource)
)

// These are the results that write.lua returns.
const (
	written = "ok"
	// behind means that Valkey has lost writes that it had confirmed.
	behind = "behind"
	// forgotten means that Valkey has the sums, but no longer the writer's last totals, which were evicted or have
	// expired.
	forgotten = "forgotten"
)

// firstCursor is the cursor that starts an HSCAN, and that Valkey returns when the scan is complete.
const firstCursor = "0"

// valkeyStore implements the ledger's commands to the Valkey or Redis server.
type valkeyStore struct {
	*ratelimit.Client
	// writeMu serializes the ledger's sequences of writes to Valkey. It also guards inspected and keys.
	writeMu   sync.Mutex
	inspected time.Time
	keys      keyWriter

	volatile, evicts atomic.Bool
}

// batch holds the arguments for one run of write.lua. A batch without rows only compares the versions.
type batch struct {
	writer            string
	expected, version int64
	// keepSums is how long Valkey keeps the hash with the sums. keepTotals is how long it keeps the totals of the proxy
	// Pod that writes this batch.
	keepSums, keepTotals time.Duration
	// rows holds three script arguments for each row: its field, its model and its totals.
	rows []any
}

func (b *batch) add(r row, total spending.Totals) {
	b.rows = append(b.rows, r.field(), r.model, formatTotals(total))
}

type writeReply struct {
	result  string
	version int64
	// sums holds the new sum across all proxy Pods for each row that was written.
	sums []spending.Totals
}

func (s *valkeyStore) write(key string, b *batch) (r writeReply, _ error) {
	var reply []string
	err := s.Do(key, func(ctx context.Context, conn redis.Conn, key string) (err error) {
		args := []any{key, key + ":" + b.writer, writerPrefix + b.writer, b.expected, b.version, int64(b.keepSums.Seconds()), int64(b.keepTotals.Seconds())}
		reply, err = redis.Strings(writeScript.DoContext(ctx, conn, append(args, b.rows...)...))
		return err
	})
	if err != nil {
		return r, err
	}
	if len(reply) < 2 || reply[0] == written && 3*(len(reply)-2) != len(b.rows) {
		return r, fmt.Errorf("the reply to a write has %d parts", len(reply))
	}
	r.result = reply[0]
	r.version, err = strconv.ParseInt(reply[1], 10, 64)
	if err != nil {
		return r, err
	}
	for _, text := range reply[2:] {
		sum, err := parseTotals(text)
		if err != nil {
			return r, err
		}
		r.sums = append(r.sums, sum)
	}
	return r, nil
}

func (s *valkeyStore) keepBill(key string, b *Bill) error {
	text, _ := json.Marshal(b) // Marshal cannot fail on numbers, a time and strings.
	return s.Do(key, func(ctx context.Context, conn redis.Conn, key string) error {
		_, err := keepScript.DoContext(ctx, conn, key, text, int64(billRetention.Seconds()), b.field())
		return err
	})
}

// claimBill claims a background response's bill for the correction that token identifies, and returns the bill. It
// returns nil if Valkey has no such bill, or another token has already claimed it.
func (s *valkeyStore) claimBill(key, token string) (*Bill, error) {
	var text []byte
	err := s.Do(key, func(ctx context.Context, conn redis.Conn, key string) (err error) {
		text, err = redis.Bytes(claimScript.DoContext(ctx, conn, key, token, int64(recoveryWindow.Seconds())))
		return err
	})
	b := &Bill{}
	// Treat an unreadable bill as missing. Returning an error would block all later commands.
	if hasBill := err == nil && json.Unmarshal(text, b) == nil; !hasBill {
		return nil, err
	}
	return b, nil
}

// register adds users to a roster (a list of known users) in Valkey. For each user, it reports whether that user's
// client still has fewer than maxUsers users afterward. If so, the user is in the roster.
func (s *valkeyStore) register(key string, users []Client, maxUsers int, keep time.Duration) (hasCapacity []bool, _ error) {
	err := s.Do(key, func(ctx context.Context, conn redis.Conn, key string) error {
		args := []any{key, maxUsers, int64(keep.Seconds())}
		for _, user := range users {
			args = append(args, counterPrefix+user.Whole().field(), user.field())
		}
		reply, err := redis.Values(registerScript.DoContext(ctx, conn, args...))
		if err != nil {
			return err
		}
		if len(reply) != len(users) {
			return fmt.Errorf("the reply for %d users has %d parts", len(users), len(reply))
		}
		return redis.ScanSlice(reply, &hasCapacity)
	})
	return hasCapacity, err
}

// scan returns about count fields of a hash, each followed by its value, and the next cursor. A scan can return the
// same field twice.
func (s *valkeyStore) scan(key, cursor string, count int) (fields []string, next string, _ error) {
	err := s.Do(key, func(ctx context.Context, conn redis.Conn, key string) error {
		reply, err := redis.Values(redis.DoContext(conn, ctx, "HSCAN", key, cursor, "COUNT", count))
		if err != nil {
			return err
		}
		if len(reply) != 2 {
			return fmt.Errorf("the reply to HSCAN has %d parts", len(reply))
		}
		next, err = redis.String(reply[0], nil)
		if err == nil {
			fields, err = redis.Strings(reply[1], nil)
		}
		return err
	})
	return fields, next, err
}

// field returns the value of one field of the Valkey hash at key, or "" if the field does not exist.
func (s *valkeyStore) field(key, name string) (value string, _ error) {
	err := s.Do(key, func(ctx context.Context, conn redis.Conn, key string) (err error) {
		value, err = redis.String(redis.DoContext(conn, ctx, "HGET", key, name))
		if errors.Is(err, redis.ErrNil) {
			return nil
		}
		return err
	})
	return value, err
}

// inspect tries the ledger's write and scan commands, so that the status reports a restrictive access list before the
// first request. It also reads the server's persistence and eviction settings. In a Valkey cluster, one server is taken
// to represent all. hasScanned is true if the caller has just tried the scan command.
func (s *valkeyStore) inspect(hasScanned bool) error {
	probe := &batch{writer: newWriter(), version: 1, keepSums: time.Minute, keepTotals: time.Minute}
	probe.add(row{}, spending.Totals{})
	key := keyPrefix + "{probe}" + probe.writer
	if _, err := s.write(key, probe); err != nil {
		return err
	}
	probe.version, probe.keepSums, probe.keepTotals = 2, 0, 0 // An expiry of 0 deletes both probe keys.
	if _, err := s.write(key, probe); err != nil {
		return err
	}
	if !hasScanned {
		if _, _, err := s.scan(key, firstCursor, 1); err != nil {
			return err
		}
	}
	return s.Do(key, func(ctx context.Context, conn redis.Conn, _ string) error {
		info, err := redis.String(redis.DoContext(conn, ctx, "INFO"))
		if _, isRefused := errors.AsType[redis.Error](err); isRefused {
			return nil // Recording usage does not need the INFO command.
		}
		if err == nil {
			has := func(line string) bool { return strings.Contains(info, "\n"+line) }
			// Managed services such as ElastiCache offer no append-only file, and keep their data by failing over to a replica.
			// INFO does not show whether failover is enabled, so any replica counts.
			hasReplica := has("connected_slaves:") && !has("connected_slaves:0\r")
			s.volatile.Store(has("aof_enabled:0") && !hasReplica)
			s.evicts.Store(has("maxmemory_policy:") && !has("maxmemory_policy:noeviction") && !has("maxmemory:0\r"))
		}
		return err
	})
}

func (s *valkeyStore) state() valkeyerror.Usage {
	return valkeyerror.Usage{Failure: s.Failure(), Volatile: s.volatile.Load(), Evicts: s.evicts.Load()}
}
