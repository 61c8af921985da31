package certs

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	certutil "k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// source is where a replica gets its certificate.
type source struct {
	// name and remedy are for messages about an invalid certificate.
	name, remedy string
	// period is the time between two reads. Zero: changes cause events.
	period time.Duration
	// read returns the data of the Secret, which is empty if there is none.
	read func(context.Context) (map[string][]byte, error)
}

// secretSource is the Secret in self-managed mode.
func secretSource(reader client.Reader, key client.ObjectKey) source {
	return source{
		name: "Secret " + key.String(),
		remedy: fmt.Sprintf("Gangway issues a certificate within seconds; if it does not, "+
			"check the log for errors, or delete the Secret: kubectl -n %s delete secret %s", key.Namespace, key.Name),
		read: func(ctx context.Context) (map[string][]byte, error) {
			secret := &corev1.Secret{}
			if err := reader.Get(ctx, key, secret); err != nil && !apierrors.IsNotFound(err) {
				return nil, fmt.Errorf("read Secret %s: %w", key, err)
			}
			return secret.Data, nil
		},
	}
}

// directorySource is the directory in which the Secret of cert-manager is mounted. The kubelet updates it
// about once per minute, so reading the small files every two seconds does not delay a renewal.
func directorySource(dir, namespace string) source {
	return source{
		name: "--cert-dir " + dir,
		remedy: fmt.Sprintf("cert-manager writes the Secret that is mounted there, and the kubelet updates the files within two minutes; "+
			"check that cert-manager is installed, and check the conditions with kubectl -n %s describe certificates,issuers", namespace),
		period: 2 * time.Second,
		read:   func(context.Context) (map[string][]byte, error) { return readDirectory(dir) },
	}
}

// readDirectory reads all files from the same version of the Secret. The kubelet replaces them together,
// by changing the link ..data.
func readDirectory(dir string) (map[string][]byte, error) {
	for {
		version, linkErr := os.Readlink(filepath.Join(dir, "..data"))
		data := map[string][]byte{}
		for _, key := range []string{caCertKey, leafCertKey, leafKeyKey} {
			content, err := os.ReadFile(filepath.Join(dir, version, key))
			if errors.Is(err, fs.ErrNotExist) {
				continue
			}
			if err != nil {
				return nil, fmt.Errorf("read the webhook certificate: %w", err)
			}
			data[key] = content
		}
		if current, err := os.Readlink(filepath.Join(dir, "..data")); current == version && (err == nil) == (linkErr == nil) {
			return data, nil
		}
	}
}

// certificate is a serving certificate and its CAs.
type certificate struct {
	pair *tls.Certificate // with Leaf set
	// cas has no elements if the issuer does not publish its CA, for example because it is a public one.
	cas []*x509.Certificate
}

// parseCertificate returns an error if the data has no certificate with which a server can respond to
// requests for host at now.
func parseCertificate(data map[string][]byte, host string, now time.Time) (*certificate, error) {
	pair, err := parseLeaf(data[leafCertKey], data[leafKeyKey])
	if err != nil {
		return nil, err
	}
	c := &certificate{pair: pair}
	if len(data[caCertKey]) > 0 {
		if c.cas, err = certutil.ParseCertsPEM(data[caCertKey]); err != nil {
			return nil, fmt.Errorf("%s is invalid: %w", caCertKey, err)
		}
	}
	switch leaf := pair.Leaf; {
	case now.Before(leaf.NotBefore) || now.After(leaf.NotAfter):
		return nil, fmt.Errorf("%s is valid only from %s to %s", leafCertKey, stamp(leaf.NotBefore), stamp(leaf.NotAfter))
	case leaf.VerifyHostname(host) != nil:
		return nil, fmt.Errorf("%s does not cover %s, the host name that API servers call", leafCertKey, host)
	case len(c.cas) > 0 && !c.trustedBy(c.cas, now):
		return nil, fmt.Errorf("%s is not signed by a valid CA in %s", leafCertKey, caCertKey)
	}
	return c, nil
}

// trustedBy reports whether a client with these CAs accepts the certificate.
func (c *certificate) trustedBy(cas []*x509.Certificate, now time.Time) bool {
	intermediates := x509.NewCertPool()
	for _, der := range c.pair.Certificate[1:] {
		if cert, err := x509.ParseCertificate(der); err == nil {
			intermediates.AddCert(cert)
		}
	}
	_, err := c.pair.Leaf.Verify(x509.VerifyOptions{
		Roots: pool(cas), Intermediates: intermediates, CurrentTime: now,
		KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	})
	return err == nil
}
