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

// serving is the certificate that the webhook server uses. Its methods are safe for concurrent use.
type serving struct {
	host      string // the name that API servers call
	onPresent func(notAfter time.Time)

	mu      sync.RWMutex
	current *certificate
	// trusted is true after the webhook configurations have had the CA. It is never reset: if one
	// configuration loses its CA, the replicas must stay ready for the other one while it is corrected.
	trusted bool
	// untrusted is why trusted is false, or nil if API servers are only given time to receive the CA.
	untrusted error
	// problem is why the newest certificate cannot be used.
	problem error
}

func (s *serving) certificate() *certificate {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.current
}

// present uses the certificate for new handshakes, and reports whether it is another one than before. Open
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

// state returns the certificate, or an error if API servers cannot use it.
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

// ReadyCheck returns a readiness check. It succeeds when the webhook configurations have the CA and a TLS
// client that trusts the CA can connect to address. Without a host in address, it uses localhost.
// The kubelet does not show the reason of a failed probe, so the check logs it when it changes.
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
		case err == nil && last != readiness:
			last = readiness
			logger.Info("Ready")
		}
		return err
	}
}

// readiness is the last result of a check that succeeded.
const readiness = "ready"

func (c *Certificates) ready(req *http.Request, address string) error {
	current, err := c.serving.state(c.opts.Clock.Now())
	if err != nil {
		return err
	}
	return handshake(req, dialable(address), c.serving.host, current)
}

// handshake connects to the server as an API server does. With CAs, any certificate that they trust is
// accepted, because it may have been renewed since want was read.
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
