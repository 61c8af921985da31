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
	// name identifies the source in messages about an invalid certificate, and remedy tells the user how to fix the
	// problem.
	name, remedy string
	// period is the polling interval. It is zero for a source whose changes cause watch events.
	period time.Duration
	// read returns the Secret's data, which is empty if the Secret does not exist.
	read func(context.Context) (map[string][]byte, error)
}

// secretSource returns a source that reads the certificate from Gangway's own Secret, for self-managed mode.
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

// directorySource returns a source that polls the directory where cert-manager's Secret is mounted. The kubelet updates
// the files about once a minute, so reading them every two seconds does not delay a renewal, and the files are small.
func directorySource(dir, namespace string) source {
	return source{
		name: "--cert-dir " + dir,
		remedy: fmt.Sprintf("cert-manager writes the Secret that is mounted there, and the kubelet updates the files within two minutes; "+
			"check that cert-manager is installed, and check the conditions with kubectl -n %s describe certificates,issuers", namespace),
		period: 2 * time.Second,
		read:   func(context.Context) (map[string][]byte, error) { return readDirectory(dir) },
	}
}

// readDirectory reads the certificate files, making sure that they all come from the same version of the Secret. The
// kubelet replaces them together by changing the ..data symlink.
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
	pair *tls.Certificate // with its Leaf field set
	// cas is empty if the issuer does not publish its CA, for example because it is a public CA.
	cas []*x509.Certificate
}

// parseCertificate parses the serving certificate and its CAs from a Secret's data. It returns an error unless the
// certificate can be used to serve host at the time now.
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
