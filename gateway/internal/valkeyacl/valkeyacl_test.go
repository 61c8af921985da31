package valkeyacl

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gomodule/redigo/redis"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	redistest "github.com/gangway-serving/gangway/internal/testing/redis"
)

var (
	llm = types.NamespacedName{Namespace: "ai", Name: "llm"}
	// neighbours have names that begin like that of llm, or with which it begins.
	neighbours = []types.NamespacedName{{Namespace: "ai", Name: "llm-2"}, {Namespace: "ai", Name: "ll"}, {Namespace: "a", Name: "llm"}, {Namespace: "ai", Name: "llm.a"}}
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// store is a server with the arguments of the chart's.
type store struct {
	*redistest.Server
	t             *testing.T
	address, file string
}

func start(t *testing.T, users Users) *store {
	t.Helper()
	manifest, err := os.ReadFile("../../../config/gateway-store/statefulset.yaml")
	must(t, err)
	var set struct {
		Spec struct {
			Template struct {
				Spec struct{ Containers []struct{ Args []string } }
			}
		}
	}
	must(t, yaml.Unmarshal(manifest, &set))
	s := &store{t: t, file: filepath.Join(t.TempDir(), "users.acl")}
	must(t, os.WriteFile(s.file, users.File(), 0o400))
	args, local := set.Spec.Template.Spec.Containers[0].Args, strings.NewReplacer("/data", t.TempDir(), "/etc/valkey/users.acl", s.file, "$(MEMORY_REQUEST)", "536870912")
	for i := range args {
		args[i] = local.Replace(args[i])
	}
	s.Server = redistest.Start(t, args...)
	s.address = "127.0.0.1:" + s.Port
	return s
}

func (s *store) dial(user, password string) (redis.Conn, error) {
	conn, err := redis.Dial("tcp", s.address, redis.DialUsername(user), redis.DialPassword(password))
	if err == nil {
		s.t.Cleanup(func() { _ = conn.Close() })
	}
	return conn, err
}

func (s *store) as(gateway types.NamespacedName, password string) redis.Conn {
	s.t.Helper()
	conn, err := s.dial(Name(gateway), password)
	must(s.t, err)
	return conn
}

func count(t *testing.T, conn redis.Conn, gateway types.NamespacedName) {
	t.Helper()
	_, err := conn.Do("EVAL", `return redis.call("HSET", KEYS[1], "alice", 7)`, 1, Prefix(gateway)+"usage")
	must(t, err)
}

func wantCount(t *testing.T, conn redis.Conn, gateway types.NamespacedName) {
	t.Helper()
	if got, err := redis.Int(conn.Do("HGET", Prefix(gateway)+"usage", "alice")); got != 7 || err != nil {
		t.Errorf("the count of %s is %d, want 7: %v", gateway, got, err)
	}
}

func TestAGatewayReachesOnlyItsOwnKeys(t *testing.T) {
	users := Users{Administrator: "admin", Gateways: map[types.NamespacedName][]string{llm: {"secret"}}}
	for _, neighbour := range neighbours {
		users.Gateways[neighbour] = []string{"a ~* +@all\nuser default on nopass"} // Its owner can edit the password.
	}
	for _, way := range []string{"from the file", "applied"} {
		t.Run(way, func(t *testing.T) {
			initial := users
			if way == "applied" {
				initial = Users{Administrator: "admin"}
			}
			s := start(t, initial)
			if way == "applied" {
				must(t, users.Apply(t.Context(), s.address))
			}
			own, key := s.as(llm, "secret"), Prefix(llm)+"usage"
			count(t, own, llm)
			anonymous, err := s.dial("", "")
			must(t, err)
			if _, err := anonymous.Do("HGET", key, "alice"); !strings.Contains(fmt.Sprint(err), "NOAUTH") {
				t.Errorf("without a password: %v", err)
			}
			for _, neighbour := range neighbours {
				conn := s.as(neighbour, users.Gateways[neighbour][0])
				count(t, conn, neighbour)
				wantRefusals(t, conn, key, Prefix(neighbour)+"usage")
				wantRefusals(t, own, Prefix(neighbour)+"usage", key)
			}
			wantCount(t, own, llm)
		})
	}
}

// wantRefusals tries to read, list and change a foreign key: directly, and in a script that does not declare it.
func wantRefusals(t *testing.T, conn redis.Conn, foreign, own string) {
	t.Helper()
	for _, command := range [][]any{
		{"HGET", foreign, "alice"},
		{"HSCAN", foreign, 0},
		{"EXISTS", foreign},
		{"TTL", foreign},
		{"GET", foreign},
		{"HSET", foreign, "alice", 0},
		{"SET", foreign, 0},
		{"DEL", own, foreign},
		{"EXPIRE", foreign, 0},
		{"COPY", foreign, own, "REPLACE"},
		{"KEYS", "*"},
		{"SCAN", 0},
		{"RANDOMKEY"},
		{"SORT", own, "GET", foreign},
		{"FLUSHALL"},
		{"SWAPDB", 0, 1},
		{"SLOWLOG", "GET"},
		{"MONITOR"},
		{"SYNC"},
		{"PSUBSCRIBE", "*"},
		{"ACL", "LIST"},
		{"CONFIG", "SET", "appendonly", "no"},
		{"SCRIPT", "FLUSH"},
	} {
		if reply, err := conn.Do(command[0].(string), command[1:]...); !strings.HasPrefix(fmt.Sprint(err), "NOPERM") {
			t.Errorf("%v: %q, %v", command, reply, err)
		}
		if reply, err := conn.Do("EVAL", append([]any{"return redis.call(unpack(ARGV))", 1, own}, command...)...); !errors.As(err, new(redis.Error)) {
			t.Errorf("%v in a script: %q, %v", command, reply, err)
		}
	}
}

func TestUsersAndCountsOutlastTheServer(t *testing.T) {
	s := start(t, Users{Administrator: "admin", Gateways: map[types.NamespacedName][]string{llm: {"secret"}}})
	count(t, s.as(llm, "secret"), llm)
	s.Kill()
	s.Restart(t)
	wantCount(t, s.as(llm, "secret"), llm)
}

func TestAGatewayLosesItsUserAndKeepsItsCounts(t *testing.T) {
	users := Users{Administrator: "admin", Gateways: map[types.NamespacedName][]string{llm: {"first"}}}
	s := start(t, users)
	conn := s.as(llm, "first")
	count(t, conn, llm)
	must(t, users.Apply(t.Context(), s.address))
	wantCount(t, conn, llm) // Applying the same users closes no connection.

	must(t, Users{Administrator: "admin"}.Apply(t.Context(), s.address))
	if _, err := conn.Do("TIME"); err == nil {
		t.Error("the connection of a deleted Gateway still works")
	}
	users.Gateways[llm] = []string{"second", "third"}
	must(t, users.Apply(t.Context(), s.address))
	wantCount(t, s.as(llm, "second"), llm)
	wantCount(t, s.as(llm, "third"), llm)
	if _, err := s.dial(Name(llm), "first"); err == nil {
		t.Error("the password of the deleted Gateway still works")
	}
	if err := (Users{Administrator: "other"}).Apply(t.Context(), s.address); !errors.Is(err, ErrWrongPassword) {
		t.Errorf("with another administrator's password: %v", err)
	}
}
