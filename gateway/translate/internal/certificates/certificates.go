// Package certificates reads certificates for listeners and for policies, and refuses those that data planes could not load.
package certificates

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
)

// AuthoritiesKey is the key of a ConfigMap or Secret with the certificates of authorities.
const AuthoritiesKey = "ca.crt"

// Use says to whom data planes present a certificate.
type Use int

// These are the uses.
const (
	ForListener Use = iota
	ForBackends
)

// KeyPair is what data planes get of a Secret, in PEM.
type KeyPair struct {
	Chain, Key []byte
	// Problem continues "Secret NAME". It is empty if the pair is valid.
	Problem string
}

// ReadKeyPair returns the certificate of a Secret, which can be nil.
func ReadKeyPair(secret *corev1.Secret, use Use, envoy bool) KeyPair {
	if secret == nil {
		return KeyPair{Problem: "does not exist"}
	}
	chain, key := secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey]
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

// ReadAuthorities returns the certificates without the text between them. Data planes would refuse anything else.
func ReadAuthorities(data []byte, envoy bool) ([]byte, error) {
	var certificates []byte
	for block, rest := pem.Decode(data); block != nil; block, rest = pem.Decode(rest) {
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
