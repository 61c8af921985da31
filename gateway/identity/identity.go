// Package identity issues the certificates with which the control plane of the Gateway and its data planes authenticate
// each other.
//
// The CA is in the Secret gangway-gateway-ca. cert-manager writes it, or else the leader. Each renewal keeps the key and
// the name of the CA, so certificates issued before stay valid. After the Secret was deleted, the leader creates a CA
// with another key: this revokes all certificates.
//
// Each replica of the control plane issues its serving certificate itself and keeps it in memory. The certificate of a
// data plane names its Gateway (discovery.Identity), and gives access to the configuration of this Gateway only.
package identity

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	certutil "k8s.io/client-go/util/cert"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/gangway-serving/gangway/gateway/discovery"
	"github.com/gangway-serving/gangway/internal/pki"
)

// SecretName is the name of the Secret with the CA.
const SecretName = "gangway-gateway-ca"

// CABundle is the key of the CA in the Secret of a data plane, beside those of a Secret of type kubernetes.io/tls.
const CABundle = corev1.ServiceAccountRootCAKey

const (
	caLifetime   = 365 * 24 * time.Hour
	leafLifetime = 90 * 24 * time.Hour
	// backdate is for clocks that are slow.
	backdate = 5 * time.Minute
)

// Options configures the certificates.
type Options struct {
	// Namespace is the namespace of the control plane and of the Secret.
	Namespace string
	// Hosts are the DNS names and IP addresses at which data planes connect to the control plane.
	Hosts []string
	// Clock returns the current time. Default: the real clock.
	Clock clock.PassiveClock
}

// Identity issues certificates when its controller has read the CA.
type Identity struct {
	opts    Options
	current atomic.Pointer[issuer]
	changes chan event.GenericEvent
}

// issuer is the CA with the configuration of the server that uses it.
type issuer struct {
	ca     pki.CA
	bundle []byte // the CA in PEM
	server *tls.Config
	// renewAt is the time at which the serving certificate must be renewed.
	renewAt time.Time
}

// New returns an Identity. It reads and writes nothing before SetupWithManager.
func New(opts Options) *Identity {
	if opts.Clock == nil {
		opts.Clock = clock.RealClock{}
	}
	return &Identity{opts: opts, changes: make(chan event.GenericEvent, 1)}
}

var errNotReady = errors.New("the Gateway CA is not available yet: Secret " + SecretName + " has no valid CA")

// Ready returns an error until the CA was read. It is a healthz.Checker.
func (i *Identity) Ready(*http.Request) error {
	if i.current.Load() == nil {
		return errNotReady
	}
	return nil
}

// Changes receives an event after the CA has changed. Events that nobody receives are merged.
func (i *Identity) Changes() <-chan event.GenericEvent { return i.changes }

// ServerTLS returns the configuration of a server for data planes. It uses the current certificate and the current CA
// for each handshake.
func (i *Identity) ServerTLS() *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS12,
		GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) {
			current := i.current.Load()
			if current == nil {
				return nil, errNotReady
			}
			return current.server, nil
		},
	}
}

// GetCertificate returns the current serving certificate, for a server whose clients are not data planes.
func (i *Identity) GetCertificate(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	current := i.current.Load()
	if current == nil {
		return nil, errNotReady
	}
	return &current.server.Certificates[0], nil
}

// use issues a serving certificate with the CA, and starts to use both.
func (i *Identity) use(ca pki.CA) error {
	bundle, err := certutil.EncodeCertificates(ca.Certificate)
	if err != nil {
		return fmt.Errorf("encode the CA: %w", err)
	}
	certificate, key, err := ca.Issue(pki.Leaf{
		CommonName: "gangway-gateway", Usage: x509.ExtKeyUsageServerAuth, Hosts: i.opts.Hosts, Validity: i.validity(leafLifetime),
	})
	if err != nil {
		return err
	}
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		return fmt.Errorf("parse the serving certificate: %w", err)
	}
	i.current.Store(&issuer{ca: ca, bundle: bundle, renewAt: pki.RenewAt(pair.Leaf), server: &tls.Config{
		MinVersion:   tls.VersionTLS12,
		Certificates: []tls.Certificate{pair},
		ClientAuth:   tls.RequireAndVerifyClientCert,
		ClientCAs:    pool(ca),
		// A resumed session would not notice that the CA has changed.
		SessionTicketsDisabled: true,
	}})
	return nil
}

// DataPlane returns the data of the Secret of a Gateway's data planes, and the time at which it must be renewed. The
// certificate in existing is kept until it is due or not valid.
func (i *Identity) DataPlane(gateway types.NamespacedName, existing map[string][]byte) (map[string][]byte, time.Time, error) {
	current := i.current.Load()
	if current == nil {
		return nil, time.Time{}, errNotReady
	}
	certificate, key := existing[corev1.TLSCertKey], existing[corev1.TLSPrivateKeyKey]
	renewAt, ok := i.keep(current.ca, gateway, certificate, key)
	if !ok {
		var err error
		certificate, key, err = current.ca.Issue(pki.Leaf{
			CommonName: "gangway-proxy", Usage: x509.ExtKeyUsageClientAuth, URIs: []*url.URL{discovery.Identity(gateway)},
			Validity: i.validity(leafLifetime),
		})
		if err != nil {
			return nil, time.Time{}, err
		}
		if renewAt, ok = i.keep(current.ca, gateway, certificate, key); !ok {
			return nil, time.Time{}, fmt.Errorf("the CA in Secret %s cannot issue a valid certificate; it expires on %s",
				SecretName, current.ca.Certificate.NotAfter.UTC().Format(time.RFC3339))
		}
	}
	return map[string][]byte{corev1.TLSCertKey: certificate, corev1.TLSPrivateKeyKey: key, CABundle: bytes.Clone(current.bundle)}, renewAt, nil
}

// keep reports whether a certificate of data planes is valid and not due, and when it is.
func (i *Identity) keep(ca pki.CA, gateway types.NamespacedName, certificate, key []byte) (time.Time, bool) {
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		return time.Time{}, false
	}
	now := i.opts.Clock.Now()
	_, err = pair.Leaf.Verify(x509.VerifyOptions{Roots: pool(ca), CurrentTime: now, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}})
	named := len(pair.Leaf.URIs) == 1 && pair.Leaf.URIs[0].String() == discovery.Identity(gateway).String()
	renewAt := pki.RenewAt(pair.Leaf)
	return renewAt, err == nil && named && now.Before(renewAt)
}

func (i *Identity) validity(lifetime time.Duration) pki.Validity {
	now := i.opts.Clock.Now()
	return pki.Validity{From: now.Add(-backdate), Until: now.Add(lifetime)}
}

func pool(ca pki.CA) *x509.CertPool {
	p := x509.NewCertPool()
	p.AddCert(ca.Certificate)
	return p
}
