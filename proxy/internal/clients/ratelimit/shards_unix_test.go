//go:build unix

package ratelimit

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"

	redigo "github.com/gomodule/redigo/redis"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
)

// countUp adds one unit to a counter, and fails unless it then has as many as wanted. No unit drains during a test.
func countUp(t *testing.T, s *ValkeyStore, k Key, want int) {
	t.Helper()
	const unit = 1e6
	state, _, err := s.apply(k, slow, change{add: buckets{TokensPerMinute: {unit, unit}}})
	if got := int(state[TokensPerMinute].used/unit + 0.5); err != nil || got != want {
		t.Errorf("%v has %d units, want %d: %v", k, got, want, err)
	}
}

func TestDataPlanesShareCountersInACluster(t *testing.T) {
	t.Parallel()
	keys := []Key{{Owner: "a{b}c"}, {Owner: "a{}{b}"}, {Owner: "a}b{"}, {Owner: "{{ü}}"}}
	for i := range 30 {
		keys = append(keys, Key{Owner: "client", Part: strconv.Itoa(i)})
	}
	for name, c := range map[string]struct {
		shards int
		args   []string
	}{
		"one shard": {shards: 1},
		// A cluster with one shard may announce an address at which clients cannot reach it.
		"one shard with a wrong address": {shards: 1, args: []string{"--cluster-announce-port", strings.TrimPrefix(gangwaytesting.FreeAddress(t), "127.0.0.1:")}},
		"three shards":                   {shards: 3},
		"redirects without hosts":        {shards: 2, args: []string{"--cluster-preferred-endpoint-type", "unknown-endpoint"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			servers := redis.StartCluster(t, c.shards, c.args...)
			first, second := open(t, servers[0].URL, ""), open(t, servers[c.shards-1].URL, "")
			for _, k := range keys {
				countUp(t, first, k, 1)
				countUp(t, second, k, 2)
			}
			servers[0].Do(t, "CONFIG", "RESETSTAT")
			for _, k := range keys {
				countUp(t, first, k, 3)
			}
			if stats := servers[0].Do(t, "INFO", "errorstats"); strings.Contains(stats, codeMoved) {
				t.Errorf("commands for known slots are still redirected: %s", stats)
			}
		})
	}
}

func TestCounterFollowsTheMigrationOfItsSlot(t *testing.T) {
	t.Parallel()
	servers := redis.StartCluster(t, 2)
	target, source, slot := servers[0], servers[1], slotOf(alice.storeKey())
	targetID := target.Do(t, "CLUSTER", "MYID")
	s := open(t, source.URL, "")
	migrate := func(key string) { source.Do(t, "MIGRATE", "127.0.0.1", target.Port, key, 0, 60_000) }
	countUp(t, s, alice, 1)

	target.Do(t, "CLUSTER", "SETSLOT", slot, "IMPORTING", source.Do(t, "CLUSTER", "MYID"))
	source.Do(t, "CLUSTER", "SETSLOT", slot, "MIGRATING", targetID)
	countUp(t, s, alice, 2)

	// While the counter and its writer are on different servers, a command waits.
	keys, err := redigo.Strings(source.Connect(t).Do("CLUSTER", "GETKEYSINSLOT", slot, 10))
	if err != nil || len(keys) != 2 {
		t.Fatalf("got %q, want the counter and one writer: %v", keys, err)
	}
	migrate(keys[0])
	counted := make(chan struct{})
	go func() {
		defer close(counted)
		countUp(t, s, alice, 3)
	}()
	gangwaytesting.Eventually(t, "the command is told to try again", func(context.Context) error {
		stats := source.Do(t, "INFO", "errorstats") + target.Do(t, "INFO", "errorstats")
		return gangwaytesting.Equal(true, strings.Contains(stats, codeTryAgain))
	})
	migrate(keys[1])
	<-counted

	// The target has never seen the script that withdraws.
	if executed, err := s.withdraw(&noResponseError{writer: s.writers.next(slot)}); executed || err != nil {
		t.Errorf("got %v for a command that was not sent: %v", executed, err)
	}

	for _, server := range servers {
		server.Do(t, "CLUSTER", "SETSLOT", slot, "NODE", targetID)
	}
	countUp(t, s, alice, 4)
}

func TestMigrationThatIsStuckEndsWithTheTimeout(t *testing.T) {
	t.Parallel()
	servers := redis.StartCluster(t, 2)
	o, slot := newOutageBehind(t, servers[0].URL, servers[1]), slotOf(alice.storeKey())
	// The target knows nothing of it, so each server redirects to the other.
	servers[1].Do(t, "CLUSTER", "SETSLOT", slot, "MIGRATING", servers[0].Do(t, "CLUSTER", "MYID"))
	o.reserve(9000).Settle(7000)
	awaitFailure(t, o.store, valkeyerror.ClusterDown)
	servers[1].Do(t, "CLUSTER", "SETSLOT", slot, "STABLE")
	o.expect(7000, 7000)
}

func TestStoreIsDownUntilTheSlotOfAFailedShardIsServedAgain(t *testing.T) {
	t.Parallel()
	servers := redis.StartCluster(t, 2, "--cluster-node-timeout", "600000")
	o := newOutageBehind(t, servers[0].URL, servers[1])
	o.reserve(1).Cancel()
	servers[1].Kill()
	o.reserve(9000).Settle(7000)
	if err := o.store.probe(); err == nil {
		t.Fatal("a probe of the healthy shard has ended the outage")
	}
	awaitFailure(t, o.store, valkeyerror.Unreachable)

	servers[0].Do(t, "CLUSTER", "SETSLOT", slotOf(alice.storeKey()), "NODE", servers[0].Do(t, "CLUSTER", "MYID"))
	awaitFailure(t, o.store, "")
	o.expect(7000, 7000)
}

func TestEachSlotHasATag(t *testing.T) {
	for slot := range hashSlot(hashSlots) {
		if got := slotOf(keyPrefix + slot.tag()); got != slot {
			t.Fatalf("the tag of slot %d leads to slot %d", slot, got)
		}
	}
}

func TestAddressAndCertificateNameOfARedirect(t *testing.T) {
	for _, c := range []struct{ configured, endpoint, want string }{
		{"valkey:6379", "10.0.0.7:6380", "10.0.0.7:6380 as valkey"},
		{"valkey:6379", "fd00::7:6380", "[fd00::7]:6380 as valkey"},
		{"valkey:6379", "[fd00::7]:6380", "[fd00::7]:6380 as valkey"},
		{"valkey:6379", "shard-1:6380", "shard-1:6380 as shard-1"},
		{"valkey:6379", ":6380", "valkey:6380 as valkey"},
		{"10.0.0.1:6379", "10.0.0.7:6380", "10.0.0.7:6380 as 10.0.0.7"},
	} {
		address := redirectTarget(redigo.Error("MOVED 1 "+c.endpoint), c.configured)
		name := dialer{url: valkeyurl.URL{Address: c.configured}}.serverName(address)
		if got := fmt.Sprint(address, " as ", name); got != c.want {
			t.Errorf("from %s to %s: got %s, want %s", c.configured, c.endpoint, got, c.want)
		}
	}
}
