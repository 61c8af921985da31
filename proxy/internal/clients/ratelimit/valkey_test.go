//go:build unix

package ratelimit

import (
	"cmp"
	"context"
	"crypto/ed25519"
	cryptorand "crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr/testr"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/internal/wire/valkeyurl"
)

func open(t *testing.T, url, credentials string) *ValkeyStore {
	t.Helper()
	address, err := valkeyurl.Parse(url)
	if err != nil {
		t.Fatal(err)
	}
	s := OpenValkeyStore(address, credentials, testr.New(t))
	t.Cleanup(s.Close)
	return s
}

func awaitUp(t *testing.T, s *ValkeyStore) {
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
	if res, d := await(t.Context(), l, r, 1, time.Minute); res == nil || !l.store.Up() {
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
	refused(t, l, r)
	if s.Up() {
		t.Error("requests still wait for the store")
	}
	if err := server.Process.Signal(syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}
	awaitUp(t, s)
}

func TestStoreWithTLSAndCredentialsThatArriveLater(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	write := func(name string, data []byte) string {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
		return filepath.Join(dir, name)
	}
	// As by default, the server asks for a certificate of its clients.
	authority := issue(t, &x509.Certificate{IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign}, nil)
	forServer := issue(t, &x509.Certificate{IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}}, authority)
	forClient := issue(t, &x509.Certificate{ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}}, authority)
	start := func(args ...string) *ValkeyStore {
		address := gangwaytesting.FreeAddress(t)
		redis.Start(t, append(args, "--tls-port", strings.TrimPrefix(address, "127.0.0.1:"), "--tls-ca-cert-file", write("ca.crt", authority.certificate),
			"--tls-cert-file", write("server.crt", forServer.certificate), "--tls-key-file", write("server.key", forServer.key))...)
		return open(t, "rediss://"+address+"/2?timeout=1m", dir)
	}
	s := start("--requirepass", "a b")
	write("password", []byte("\uFEFFa b\r\n"))
	if err := s.probe(); err == nil {
		t.Error("the store is up without a certificate")
	}
	write("tls.crt", forClient.certificate)
	write("tls.key", forServer.key)
	if err := s.probe(); err == nil || !strings.Contains(err.Error(), "tls.crt and tls.key") || reasonOf(err) != valkeyerror.TLSFailed {
		t.Errorf("with the key of another certificate, got %v", err)
	}
	write("tls.key", forClient.key)
	awaitUp(t, s)

	write("tls.crt", forServer.certificate)
	write("tls.key", forServer.key)
	if !start("--requirepass", "a b", "--tls-auth-clients", "optional").Up() {
		t.Error("the Secret of the server does not work where a certificate is optional")
	}

	write("ca.crt", forClient.certificate)
	if _, err := s.dialer.dial(t.Context(), s.dialer.url.Address); reasonOf(err) != valkeyerror.TLSFailed {
		t.Errorf("with another authority, got %v", err)
	}
}

type issued struct {
	parsed           *x509.Certificate
	signer           ed25519.PrivateKey
	certificate, key []byte
}

// issue returns a certificate that signs itself if it has no authority.
func issue(t *testing.T, template *x509.Certificate, authority *issued) *issued {
	public, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	template.Subject.CommonName, template.NotAfter = fmt.Sprint(template.ExtKeyUsage), time.Now().Add(time.Hour)
	template.NotBefore = time.Now().Add(-time.Hour)
	c := &issued{parsed: template, signer: private}
	authority = cmp.Or(authority, c)
	certificate, err := x509.CreateCertificate(cryptorand.Reader, template, authority.parsed, public, authority.signer)
	key, keyErr := x509.MarshalPKCS8PrivateKey(private)
	if err := errors.Join(err, keyErr); err != nil {
		t.Fatal(err)
	}
	c.certificate, c.key = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate}), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})
	return c
}
