// Package pki creates the certificates that Gangway issues itself: for its webhooks (package certs), and for the
// connections between the Gateway's components (gateway/identity).
package pki

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"net"
	"net/url"
	"time"

	certutil "k8s.io/client-go/util/cert"
	"k8s.io/client-go/util/keyutil"
)

// CertManagerAnnotation is set by cert-manager on each Secret that it writes. Its value is the name of the Certificate.
const CertManagerAnnotation = "cert-manager.io/certificate-name"

const organization = "gangway"

// Validity is the period during which a certificate is valid.
type Validity struct{ From, Until time.Time }

// CA holds a certificate authority's certificate, and the private key with which it signs the certificates that it
// issues.
type CA struct {
	Certificate *x509.Certificate
	Key         crypto.Signer
}

// NewCA returns a CA with a new key.
func NewCA(commonName string, validity Validity) (CA, error) {
	key, err := newKey()
	if err != nil {
		return CA{}, err
	}
	return signCA(&x509.Certificate{Subject: subject(commonName)}, key, validity)
}

// Renew returns a CA with the same key and name, and a new validity period. Certificates issued by either CA can be
// verified with the other.
func (ca CA) Renew(validity Validity) (CA, error) {
	return signCA(&x509.Certificate{RawSubject: ca.Certificate.RawSubject, SubjectKeyId: ca.Certificate.SubjectKeyId}, ca.Key, validity)
}

func signCA(template *x509.Certificate, key crypto.Signer, validity Validity) (CA, error) {
	template.NotBefore, template.NotAfter = validity.From, validity.Until
	template.KeyUsage = x509.KeyUsageDigitalSignature | x509.KeyUsageCertSign
	template.BasicConstraintsValid, template.IsCA, template.MaxPathLenZero = true, true, true
	// crypto/x509 generates a random serial number.
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	if err != nil {
		return CA{}, fmt.Errorf("sign the CA: %w", err)
	}
	certificate, err := x509.ParseCertificate(der)
	if err != nil {
		return CA{}, fmt.Errorf("parse the CA: %w", err)
	}
	return CA{Certificate: certificate, Key: key}, nil
}

// Leaf describes a certificate of a server or a client.
type Leaf struct {
	CommonName string
	Usage      x509.ExtKeyUsage
	// Hosts are the DNS names and IP addresses of a server.
	Hosts []string
	// URIs identify a client.
	URIs []*url.URL
	// Validity is shortened if it would end after the CA expires.
	Validity Validity
}

// Issue generates a key and signs a certificate for it. It returns both in PEM format.
func (ca CA) Issue(leaf Leaf) (certificate, key []byte, err error) {
	private, err := newKey()
	if err != nil {
		return nil, nil, err
	}
	template := &x509.Certificate{
		Subject:     subject(leaf.CommonName),
		NotBefore:   leaf.Validity.From,
		NotAfter:    leaf.Validity.Until,
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{leaf.Usage},
		URIs:        leaf.URIs,
	}
	if template.NotAfter.After(ca.Certificate.NotAfter) {
		template.NotAfter = ca.Certificate.NotAfter
	}
	for _, host := range leaf.Hosts {
		if ip := net.ParseIP(host); ip != nil {
			template.IPAddresses = append(template.IPAddresses, ip)
		} else {
			template.DNSNames = append(template.DNSNames, host)
		}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, ca.Certificate, private.Public(), ca.Key)
	if err != nil {
		return nil, nil, fmt.Errorf("sign the certificate of %s: %w", leaf.CommonName, err)
	}
	signed, err := x509.ParseCertificate(der)
	if err != nil {
		return nil, nil, fmt.Errorf("parse the certificate of %s: %w", leaf.CommonName, err)
	}
	if certificate, err = certutil.EncodeCertificates(signed); err != nil {
		return nil, nil, fmt.Errorf("encode the certificate of %s: %w", leaf.CommonName, err)
	}
	if key, err = keyutil.MarshalPrivateKeyToPEM(private); err != nil {
		return nil, nil, fmt.Errorf("encode the key of %s: %w", leaf.CommonName, err)
	}
	return certificate, key, nil
}

// RenewAt returns when a certificate should be renewed, which is after two thirds of its validity period.
func RenewAt(certificate *x509.Certificate) time.Time {
	return certificate.NotAfter.Add(-certificate.NotAfter.Sub(certificate.NotBefore) / 3)
}

func newKey() (crypto.Signer, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("generate a key: %w", err)
	}
	return key, nil
}

func subject(commonName string) pkix.Name {
	return pkix.Name{CommonName: commonName, Organization: []string{organization}}
}
