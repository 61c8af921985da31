//go:build unix

package ratelimit

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
)

func awaitFailure(t *testing.T, s *ValkeyStore, want valkeyerror.Reason) {
	t.Helper()
	gangwaytesting.Eventually(t, "the failure of the store", func(context.Context) error { return gangwaytesting.Equal(want, s.Failure()) })
}

func TestFailureNamesItsReason(t *testing.T) {
	t.Parallel()
	freePort := func() string { return strings.TrimPrefix(gangwaytesting.FreeAddress(t), "127.0.0.1:") }
	const cluster = "--cluster-enabled yes --cluster-port "
	for name, c := range map[string]struct {
		args, database, password string
		want                     valkeyerror.Reason
	}{
		"healthy":               {},
		"no password":           {args: "--requirepass right", want: valkeyerror.AccessDenied},
		"wrong password":        {args: "--requirepass right", password: "wrong", want: valkeyerror.AccessDenied},
		"needless password":     {password: "needless", want: valkeyerror.AccessDenied},
		"no right to the keys":  {args: "--user default on nopass ~other:* +@all", want: valkeyerror.AccessDenied},
		"no right to write":     {args: "--user default on nopass ~* +@all -set", want: valkeyerror.AccessDenied},
		"only the rights named": {args: "--user default on nopass ~gangway:quota:* +eval +evalsha +get +set +ttl +time"},
		"unknown database":      {database: "/99", want: valkeyerror.InvalidDatabase},
		"database of a cluster": {args: cluster + freePort(), database: "/1", want: valkeyerror.InvalidDatabase},
		"cluster without slots": {args: cluster + freePort(), want: valkeyerror.ClusterDown},
		"replica":               {args: "--replicaof 127.0.0.1 " + redis.Start(t).Port, want: valkeyerror.ReadOnly},
		"full":                  {args: "--maxmemory 1", want: valkeyerror.OutOfMemory},
		"no scripts":            {args: "--rename-command EVALSHA other", want: valkeyerror.Other},
	} {
		t.Run(name, func(t *testing.T) {
			credentials := t.TempDir()
			if err := os.WriteFile(filepath.Join(credentials, "password"), []byte(c.password), 0o600); err != nil {
				t.Fatal(err)
			}
			server := redis.Start(t, strings.Fields(c.args)...)
			s := open(t, strings.Replace(server.URL, "?", c.database+"?", 1), credentials)
			if got := s.Failure(); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestTLSToAServerWithoutIt(t *testing.T) {
	t.Parallel()
	s := open(t, "rediss://127.0.0.1:"+redis.Start(t).Port+"?timeout=200ms", "")
	// The server waits for the end of a line, and answers only if the random bytes of the handshake have one.
	if got := s.Failure(); !strings.Contains(valkeyerror.Explain(got), "TLS") {
		t.Errorf("got %q, whose way out does not mention TLS", got)
	}
}

func TestChangingSymptomsDoNotChangeTheReportedReason(t *testing.T) {
	var d diagnosis
	probe := func(result, want valkeyerror.Reason) {
		t.Helper()
		before := d.reason()
		changed := d.update(result)
		if got := d.reason(); got != want || changed != (want != before) {
			t.Fatalf("after %q, got %q (changed: %v), want %q", result, got, changed, want)
		}
	}
	for range 3 {
		probe(valkeyerror.TLSFailed, valkeyerror.TLSFailed)
		for range confirmations - 1 {
			probe(valkeyerror.Unreachable, valkeyerror.TLSFailed)
		}
	}
	probe(valkeyerror.Unreachable, valkeyerror.Unreachable)
	probe("", "")
}
