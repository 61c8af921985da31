package redis

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"testing"

	redigo "github.com/gomodule/redigo/redis"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/port"
)

const hashSlots = 16384

// StartCluster starts a Valkey or Redis cluster, waits until it is ready, and returns its primaries. They own equal
// ranges of the hash slots, in the returned order.
func StartCluster(t testing.TB, shards int, args ...string) []*Server {
	t.Helper()
	var servers []*Server
	for i := range shards {
		bus, err := port.Reserve()
		if err != nil {
			t.Fatal(err)
		}
		s := Start(t, append([]string{"--cluster-enabled", "yes", "--cluster-port", strconv.Itoa(bus)}, args...)...)
		s.Do(t, "CLUSTER", "SET-CONFIG-EPOCH", i+1)
		s.Do(t, "CLUSTER", "ADDSLOTSRANGE", i*hashSlots/shards, (i+1)*hashSlots/shards-1)
		for _, other := range servers {
			other.Do(t, "CLUSTER", "MEET", "127.0.0.1", s.Port, bus)
		}
		servers = append(servers, s)
	}
	for _, s := range servers {
		gangwaytesting.Eventually(t, "the cluster is ready", func(context.Context) error {
			info := s.Do(t, "CLUSTER", "INFO")
			if !strings.Contains(info, "cluster_state:ok") || !strings.Contains(info, fmt.Sprint("cluster_slots_ok:", hashSlots)) {
				return fmt.Errorf("got %s", info)
			}
			return nil
		})
	}
	return servers
}

// Connect returns a connection to the Server that is closed when the test ends.
func (s *Server) Connect(t testing.TB) redigo.Conn {
	t.Helper()
	conn, err := redigo.Dial("tcp", "127.0.0.1:"+s.Port)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	return conn
}

// Do runs a command that must succeed, and returns its reply as text.
func (s *Server) Do(t testing.TB, command string, args ...any) string {
	t.Helper()
	conn := s.Connect(t)
	defer conn.Close()
	reply, err := conn.Do(command, args...)
	if err != nil {
		t.Fatalf("%s %v: %v", command, args, err)
	}
	if text, ok := reply.([]byte); ok {
		return string(text)
	}
	return fmt.Sprint(reply)
}
