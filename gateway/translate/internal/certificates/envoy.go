package certificates

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
)

// Envoy is stricter about certificates than Go. When Envoy rejects a certificate, it also drops the other Secrets in
// the same xDS response, so that a new Pod cannot serve TLS at all. Envoy must therefore get only certificates that it
// can load.

const (
	minRSABits = 2048
	maxRSABits = 16384
)

var (
	oidCommonName = asn1.ObjectIdentifier{2, 5, 4, 3}
	oidKeyUsage   = asn1.ObjectIdentifier{2, 5, 29, 15}
	oidTLSFeature = asn1.ObjectIdentifier{1, 3, 6, 1, 5, 5, 7, 1, 24}
	// mustStaple is the value of the TLS feature extension (oidTLSFeature) for OCSP Must-Staple, which promises an OCSP
	// response in each handshake.
	mustStaple = []byte{0x30, 0x03, 0x02, 0x01, 0x05}
)

// checkForEnvoy returns an error that explains why Envoy would reject a certificate or its key, and how to fix that.
// The error text is the rest of a sentence that starts with "Secret NAME".
func checkForEnvoy(pair *tls.Certificate, use Use) error {
	for i, certificate := range pair.Certificate {
		if err := checkEncoding(certificate); err != nil {
			return fmt.Errorf("has a certificate at position %d that Envoy cannot read: %w", i+1, err)
		}
	}
	if err := checkKey(pair); err != nil {
		return err
	}
	if use == ForListener {
		return checkServerCertificate(pair.Leaf)
	}
	return nil
}

func checkKey(pair *tls.Certificate) error {
	switch key := pair.PrivateKey.(type) {
	case *rsa.PrivateKey:
		if bits := key.N.BitLen(); bits < minRSABits || bits > maxRSABits {
			return fmt.Errorf("has a %d-bit RSA key, but Envoy requires %d to %d bits; issue a certificate with a supported key", bits, minRSABits, maxRSABits)
		}
		if len(key.Primes) > 2 {
			return fmt.Errorf("has an RSA key with %d primes, but Envoy requires 2; issue a certificate with a supported key", len(key.Primes))
		}
	case *ecdsa.PrivateKey:
		if !slices.Contains([]elliptic.Curve{elliptic.P256(), elliptic.P384(), elliptic.P521()}, key.Curve) {
			return fmt.Errorf("has a key on the curve %s, but Envoy requires P-256, P-384 or P-521; issue a certificate with a supported key", key.Params().Name)
		}
		if extension(pair.Leaf, oidKeyUsage) != nil && pair.Leaf.KeyUsage&x509.KeyUsageDigitalSignature == 0 {
			return errors.New("has a certificate without the key usage digitalSignature, which Envoy needs for ECDSA; issue one with it")
		}
	}
	return nil
}

func checkServerCertificate(c *x509.Certificate) error {
	hasCommonName := slices.ContainsFunc(c.Subject.Names, func(name pkix.AttributeTypeAndValue) bool { return name.Type.Equal(oidCommonName) })
	switch {
	case hasCommonName && c.Subject.CommonName == "":
		return errors.New("has a certificate with an empty common name, which Envoy rejects; issue one with a common name, or without that attribute")
	case !hasCommonName && len(c.DNSNames)+len(c.IPAddresses)+len(c.URIs) == 0:
		return errors.New("has a certificate without a common name, DNS name, IP address or URI, and Envoy needs one; issue it for the listener's hostname")
	case bytes.Equal(extension(c, oidTLSFeature), mustStaple):
		return errors.New("has a certificate with OCSP Must-Staple, which Envoy rejects without an OCSP response; issue one without that extension")
	}
	return nil
}

// extension returns the value of the certificate extension with the given ID, or nil.
func extension(c *x509.Certificate, id asn1.ObjectIdentifier) []byte {
	for _, e := range c.Extensions {
		if e.Id.Equal(id) {
			return e.Value
		}
	}
	return nil
}

// checkEncoding detects violations of RFC 5280 that Go ignores but Envoy rejects. Go does not even parse the
// certificates after the first in a chain.
func checkEncoding(der []byte) error {
	var c struct {
		Signed struct {
			// Version is zero-based, so 2 means X.509 version 3.
			Version                   int `asn1:"optional,explicit,default:0,tag:0"`
			Serial, Algorithm, Issuer asn1.RawValue
			Validity                  []asn1.RawValue
			Subject, PublicKey        asn1.RawValue
			IssuerID                  asn1.BitString   `asn1:"optional,tag:1"`
			SubjectID                 asn1.BitString   `asn1:"optional,tag:2"`
			Extensions                []pkix.Extension `asn1:"optional,explicit,tag:3"`
		}
		Algorithm pkix.AlgorithmIdentifier
		Signature asn1.BitString
	}
	if rest, err := asn1.Unmarshal(der, &c); err != nil || len(rest) > 0 {
		return errors.New("it is not in X.509 format; remove or replace it")
	}
	if version := c.Signed.Version + 1; version < 3 && len(c.Signed.Extensions) > 0 {
		return fmt.Errorf("it has extensions but is version %d; issue it as version 3", version)
	}
	for _, t := range c.Signed.Validity {
		if !envoyReadsTime(t) {
			return fmt.Errorf("its validity period contains the time %.30q; issue it with UTC times in whole seconds", t.Bytes)
		}
	}
	return nil
}

func envoyReadsTime(t asn1.RawValue) bool {
	if t.Tag == asn1.TagUTCTime {
		return len(t.Bytes) == len("YYMMDDhhmmssZ") || len(t.Bytes) == len("YYMMDDhhmmss+hhmm")
	}
	return len(t.Bytes) == len("YYYYMMDDhhmmssZ")
}

// plainPEM re-encodes a certificate chain and its key as clean PEM. Go skips broken blocks, and ignores PEM headers and
// a wrong label on the key, but Envoy rejects all of these.
func plainPEM(pair *tls.Certificate) (chain, key []byte, err error) {
	for _, certificate := range pair.Certificate {
		chain = append(chain, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate})...)
	}
	key, err = x509.MarshalPKCS8PrivateKey(pair.PrivateKey)
	return chain, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}), err
}
