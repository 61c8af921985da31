// Package certificates reads the certificates of listeners and policies, and rejects certificates that proxy Pods could
// not load.
package certificates

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/internal/textfile"
)

// AuthoritiesKey is the key under which a ConfigMap or Secret stores CA certificates.
const AuthoritiesKey = "ca.crt"

// Use specifies to whom proxy Pods present a certificate.
type Use int

// A certificate is presented either to a listener's clients, or to backends as a client certificate.
const (
	ForListener Use = iota
	ForBackends
)

// KeyPair is the certificate chain and private key from a Secret, in PEM format, as proxy Pods receive them.
type KeyPair struct {
	Chain, Key []byte
	// Problem explains why the pair is invalid, as the rest of a sentence that starts with "Secret NAME". It is empty
	// if the pair is valid.
	Problem string
}

// ReadKeyPair reads and validates the certificate and key in a Secret, which is nil if it does not exist. If envoy is
// true, it also applies Envoy's stricter rules.
func ReadKeyPair(secret *corev1.Secret, use Use, envoy bool) KeyPair {
	if secret == nil {
		return KeyPair{Problem: "does not exist"}
	}
	chain, key := textfile.PEM(secret.Data[corev1.TLSCertKey]), textfile.PEM(secret.Data[corev1.TLSPrivateKeyKey])
	pair, err := tls.X509KeyPair(chain, key)
	if err == nil && envoy {
		if err := checkForEnvoy(&pair, use); err != nil {
			return KeyPair{Problem: err.Error()}
		}
		chain, key, err = plainPEM(&pair)
	}
	if err != nil {
		return KeyPair{Problem: fmt.Sprintf("must have a certificate in %s and its private key in %s: %v", corev1.TLSCertKey, corev1.TLSPrivateKeyKey, err)}
	}
	return KeyPair{Chain: chain, Key: key}
}

// AuthoritiesIn returns the bundle of CA certificates in a ConfigMap. kubectl stores a UTF-16 file in BinaryData.
func AuthoritiesIn(c *corev1.ConfigMap) []byte {
	if file, isBinary := c.BinaryData[AuthoritiesKey]; isBinary {
		return file
	}
	return []byte(c.Data[AuthoritiesKey])
}

// ReadAuthorities validates a PEM bundle of CA certificates, and returns the certificates without any text between
// them. Proxy Pods would reject a bundle with any other content.
func ReadAuthorities(data []byte, envoy bool) ([]byte, error) {
	var certificates []byte
	for block, rest := pem.Decode(textfile.PEM(data)); block != nil; block, rest = pem.Decode(rest) {
		if block.Type != "CERTIFICATE" {
			return nil, fmt.Errorf("it contains a %s", block.Type)
		}
		c, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, err
		}
		if err := checkEncoding(block.Bytes); envoy && err != nil {
			return nil, fmt.Errorf("the Gateway runs Envoy, which cannot read the certificate of %.100q: %w", c.Subject, err)
		}
		certificates = append(certificates, pem.EncodeToMemory(&pem.Block{Type: block.Type, Bytes: block.Bytes})...)
	}
	if len(certificates) == 0 {
		return nil, errors.New("it contains no PEM certificate")
	}
	return certificates, nil
}
