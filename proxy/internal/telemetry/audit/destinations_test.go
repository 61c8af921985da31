package audit

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/auditlog"
)

// destination returns a Destination whose credential is the name of its host.
func destination(host string) *auditlog.Destination {
	return new(auditlog.Target{Endpoint: "http://" + host, Secret: host}.WithSecret("uid", map[string][]byte{"Authorization": []byte(host)}))
}

func (b *bed) configure(d *auditlog.Destination) {
	b.Configure(d, egress.Proxy{})
	pass(time.Minute)
}

// failHosts makes the endpoint refuse everything on some hosts, and checks that every host gets only its own credential.
func (b *bed) failHosts(h http.HandlerFunc, hosts ...string) {
	b.failIf(func(e *export) bool {
		if got := e.Header.Get("Authorization"); got != "" && got != e.Host {
			b.t.Errorf("%s got the credential of %s", e.Host, got)
		}
		return slices.Contains(hosts, e.Host)
	}, h)
}

func (b *bed) wantExports(want ...string) {
	b.t.Helper()
	if got := slices.Compact(slices.Clone(b.exports)); !slices.Equal(got, want) {
		b.t.Errorf("the records went to %q, want %q", got, want)
	}
}

func TestAMistakeKeepsTheWorkingDestination(t *testing.T) {
	for name, tc := range map[string]struct {
		wanted  *auditlog.Destination
		trouble http.HandlerFunc
		failure auditlog.Failure
	}{
		"a wrong path":    {destination("typo"), respond(http.StatusNotFound), auditlog.Refused},
		"a silent host":   {destination("typo"), hang, auditlog.Unreachable},
		"an empty Secret": {new(auditlog.Target{Endpoint: "http://a", Secret: "empty"}.WithSecret("", nil)), nil, auditlog.InvalidSecret},
		"no HTTP proxy":   {new(auditlog.Target{Endpoint: "http://a", UseProxy: true}.WithSecret("", nil)), nil, auditlog.ProxyFailed},
	} {
		t.Run(name, func(t *testing.T) {
			withBed(t, rejecting, func(_ *testing.T, b *bed) {
				b.failHosts(tc.trouble, "typo")
				b.configure(destination("a"))
				b.configure(tc.wanted)
				b.request(1)
				pass(time.Second)
				b.want("exported 1", auditlog.State{Destination: destination("a").ID, SwitchFailure: tc.failure})
				b.configure(nil) // The parameters have become invalid, which must not bring back the endpoint in the flags.
				b.request(1)
				pass(time.Second)
				b.want("exported 2", auditlog.State{Destination: destination("a").ID})
				b.wantExports("a a")
			})
		})
	}
}

func TestWaitingRecordsFollowTheDestination(t *testing.T) {
	for _, trouble := range []http.HandlerFunc{hang, respond(500), respond(429, "Retry-After", "300")} {
		withBed(t, rejecting, func(_ *testing.T, b *bed) {
			b.configure(destination("a"))
			b.failHosts(trouble, "a", "typo")
			for range 50 {
				b.request(100 << 10)
			}
			b.configure(destination("typo"))
			b.configure(destination("b"))
			b.want("exported 50", auditlog.State{Destination: destination("b").ID})
			b.wantExports("b b")
		})
	}
}

func TestANewPodFallsBackToTheConfirmedDestination(t *testing.T) {
	file := filepath.Join(t.TempDir(), auditlog.ConfirmedKey)
	if err := os.WriteFile(file, destination("a").Encode(), 0o600); err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		b := &bed{t: t}
		b.failHosts(respond(http.StatusNotFound), "typo")
		defer b.start(auditlog.Settings{OnFailure: auditlog.Reject, ConfirmedFile: file})()
		b.configure(destination("typo"))
		b.request(1)
		pass(time.Second)
		b.want("exported 1", auditlog.State{Destination: destination("a").ID, SwitchFailure: auditlog.Refused})
		b.wantExports("a a")
	})
}

func TestTheMountedSecretIsFollowedWithoutAControlPlane(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "..data"), 0o700); err != nil {
		t.Fatal(err)
	}
	withBed(t, auditlog.Settings{HeadersDir: dir}, func(t *testing.T, b *bed) {
		b.failIf(func(e *export) bool { return e.Header.Get("Authorization") != "Basic new" }, respond(http.StatusUnauthorized))
		b.want("exported 0", auditlog.State{Failure: auditlog.InvalidSecret})
		for _, step := range []struct {
			value, counts string
			state         auditlog.State
		}{
			{"Basic two\nlines", "exported 0", auditlog.State{Failure: auditlog.InvalidSecret, SwitchFailure: auditlog.InvalidSecret}},
			{"Basic old", "exported 0", auditlog.State{Failure: auditlog.InvalidSecret, SwitchFailure: auditlog.Unauthorized}},
			{"\ufeffBasic new\r\n", "exported 3", auditlog.State{}},
			{"Basic mistyped", "exported 4", auditlog.State{SwitchFailure: auditlog.Unauthorized}},
		} {
			if err := os.WriteFile(filepath.Join(dir, "authorization"), []byte(step.value), 0o600); err != nil {
				t.Fatal(err)
			}
			b.request(1)
			pass(time.Minute)
			b.want(step.counts, step.state)
		}
		if strings.Contains(b.logged, "Basic") {
			t.Errorf("the log has a credential: %s", b.logged)
		}
	})
}
