//go:build unix

package quota

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"math"
	"math/rand/v2"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr/testr"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/storeurl"
)

func open(t *testing.T, url, credentials string) *Store {
	t.Helper()
	address, err := storeurl.Parse(url)
	if err != nil {
		t.Fatal(err)
	}
	s := OpenStore(address, credentials, testr.New(t))
	t.Cleanup(s.Close)
	return s
}

func awaitUp(t *testing.T, s *Store) {
	t.Helper()
	gangwaytesting.Eventually(t, "the store is up", func(context.Context) error { return gangwaytesting.Equal(true, s.Up()) })
}

func TestScriptEqualsTheLocalBuckets(t *testing.T) {
	t.Parallel()
	s, random, start := open(t, redis.Start(t).URL, ""), rand.New(rand.NewPCG(1, 2)), time.Now()
	// Amounts are so large that what drains during the test decides nothing.
	const unit = 1e6
	limits := Limits{Rates: [limitCount]int64{1, 1, 1}, Burst: 2.5 * unit}
	var want buckets
	for step := range 300 {
		var c change
		for i := range limitCount {
			c.add[i], c.needs[i] = bucket{float64(random.IntN(8)-4) * unit, float64(random.IntN(4)-2) * unit}, random.IntN(3) == 0
		}
		wantOK := want.apply(limits, 0, c)
		got, ok, err := s.apply(Key{Owner: "alice"}, limits, c)
		for i := range limitCount {
			if off := math.Abs(got[i].used-want[i].used) + math.Abs(got[i].settled-want[i].settled); err != nil || ok != wantOK || off > time.Since(start).Seconds() {
				t.Fatalf("step %d: got %v %v, want %v %v: %v", step, ok, got, wantOK, want, err)
			}
		}
	}
}

func TestSharedBucketsDrain(t *testing.T) {
	t.Parallel()
	l, r := NewLimiter(open(t, redis.Start(t).URL, "")), request(TokensPerHour, 3600, 1)
	admitted(t, l, r).Settle(3600)
	if res, d := l.Await(t.Context(), r, Queue{1, time.Minute}, func() bool { return true }); res == nil || !res.shared {
		t.Errorf("got %+v, %+v", res, d)
	}
}

func TestStoreThatHangs(t *testing.T) {
	t.Parallel()
	server := redis.Start(t)
	s := open(t, strings.Replace(server.URL, "=1m", "=1s", 1), "")
	awaitUp(t, s)
	if err := server.Process.Signal(syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	l, r := NewLimiter(s), request(TokensPerHour, 10, 1)
	admitted(t, l, r).Settle(100)
	if refused(t, l, r); s.Up() {
		t.Error("requests still wait for the store")
	}
	if err := server.Process.Signal(syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}
	awaitUp(t, s)
}

func TestStoreWithTLSAndAPasswordThatArrivesLater(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	write := func(name string, data []byte) string {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
		return filepath.Join(dir, name)
	}
	https := httptest.NewTLSServer(nil) // It has a certificate for the loopback address.
	https.Close()
	key, err := x509.MarshalPKCS8PrivateKey(https.TLS.Certificates[0].PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	address := gangwaytesting.FreeAddress(t)
	redis.Start(t, "--requirepass", "a b", "--tls-port", strings.TrimPrefix(address, "127.0.0.1:"), "--tls-auth-clients", "no",
		"--tls-cert-file", write("ca.crt", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: https.Certificate().Raw})),
		"--tls-key-file", write("key", pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})))
	s := open(t, "rediss://"+address+"/2?timeout=1m", dir)
	if s.Up() {
		t.Error("the store is up without its password")
	}
	write("password", []byte("\uFEFFa b\r\n"))
	awaitUp(t, s)
}
