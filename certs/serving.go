package certs

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

var errNoCertificate = errors.New("the certificate has not been read yet")

// serving holds the certificate that the webhook server currently uses, and the state that determines readiness. Its
// methods are safe for concurrent use.
type serving struct {
	host      string // the host name that API servers call
	onPresent func(notAfter time.Time)

	mu      sync.RWMutex
	current *certificate
	// trusted becomes true once the webhook configurations include the certificate's CA. It is never reset, because if
	// one configuration loses its CA, the replicas must stay ready for the other configuration until the first is
	// repaired.
	trusted bool
	// untrusted explains why trusted is false. It is nil if the replica is only waiting for the CA to reach the API
	// servers.
	untrusted error
	// problem explains why the newest certificate cannot be used.
	problem error
}

func (s *serving) certificate() *certificate {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.current
}

// present makes the server use c for new handshakes, and reports whether c differs from the previous certificate. Open
// connections are not affected.
func (s *serving) present(c *certificate) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	isNew := s.current == nil || !s.current.pair.Leaf.Equal(c.pair.Leaf)
	s.current, s.problem = c, nil
	if isNew {
		s.onPresent(c.pair.Leaf.NotAfter)
	}
	return isNew
}

func (s *serving) markTrusted() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.trusted, s.untrusted = true, nil
}

func (s *serving) markUntrusted(reason error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.untrusted = reason
}

func (s *serving) setProblem(from source, invalid error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.problem = fmt.Errorf("%s has no valid certificate: %w; %s", from.name, invalid, from.remedy)
}

func (s *serving) getCertificate(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	c := s.certificate()
	if c == nil {
		return nil, errNoCertificate
	}
	return c.pair, nil
}

// state returns the current certificate, or an error if there is none, it has expired, or API servers do not trust it
// yet.
func (s *serving) state(now time.Time) (*certificate, error) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	switch {
	case s.current == nil && s.problem == nil:
		return nil, errNoCertificate
	case s.current == nil:
		return nil, s.problem
	case !now.Before(s.current.pair.Leaf.NotAfter):
		return nil, errors.Join(fmt.Errorf("the certificate expired on %s", stamp(s.current.pair.Leaf.NotAfter)), s.problem)
	case !s.trusted && s.untrusted == nil:
		return nil, errors.New("waiting for the API servers to receive the CA")
	case !s.trusted:
		return nil, s.untrusted
	}
	return s.current, nil
}

// ReadyCheck returns a readiness check that succeeds when the webhook configurations include the CA and a TLS client
// that trusts the CA can connect to address. If address has no host, the check uses localhost. The kubelet does not
// show why a probe failed, so the check logs the reason whenever it changes.
func (c *Certificates) ReadyCheck(address string) healthz.Checker {
	logger := log.Log.WithName("webhook-serving")
	var mu sync.Mutex
	last := ""
	return func(req *http.Request) error {
		err := c.ready(req, address)
		mu.Lock()
		defer mu.Unlock()
		switch {
		case err != nil && err.Error() != last:
			last = err.Error()
			logger.Info("Not ready", "reason", last)
		case err == nil && last != readyResult:
			last = readyResult
			logger.Info("Ready")
		}
		return err
	}
}

// readyResult is what ReadyCheck remembers as its last result after a success, in place of an error message.
const readyResult = "ready"

func (c *Certificates) ready(req *http.Request, address string) error {
	current, err := c.serving.state(c.opts.Clock.Now())
	if err != nil {
		return err
	}
	return handshake(req, dialable(address), c.serving.host, current)
}

// handshake opens a TLS connection to the webhook server, as an API server would. If want has CAs, any certificate
// signed by them is accepted, because the certificate may have been renewed since want was read.
func handshake(req *http.Request, address, host string, want *certificate) error {
	config := &tls.Config{MinVersion: tls.VersionTLS12, ServerName: host, RootCAs: pool(want.cas)}
	if len(want.cas) == 0 {
		// Without a CA, compare the certificate itself.
		config.InsecureSkipVerify = true
		config.VerifyConnection = func(state tls.ConnectionState) error {
			if !state.PeerCertificates[0].Equal(want.pair.Leaf) {
				return errors.New("the server is using a different certificate")
			}
			return nil
		}
	}
	dialer := tls.Dialer{NetDialer: &net.Dialer{Timeout: 2 * time.Second}, Config: config}
	conn, err := dialer.DialContext(req.Context(), "tcp", address)
	if err != nil {
		return fmt.Errorf("the webhook server is not responding on %s: %w", address, err)
	}
	return conn.Close()
}

func dialable(address string) string {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return address
	}
	if ip := net.ParseIP(host); host == "" || (ip != nil && ip.IsUnspecified()) {
		host = "localhost"
	}
	return net.JoinHostPort(host, port)
}
