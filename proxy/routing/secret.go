package routing

import (
	"crypto/tls"
	"crypto/x509"
	"errors"

	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
)

// secret is a compiled TLS Secret. It holds either a certificate with its key, or a pool of certificate authorities.
type secret struct {
	certificate *tls.Certificate
	authorities *x509.CertPool
}

func compileSecret(source *tlsv3.Secret) (*secret, error) {
	if c := source.GetValidationContext(); c != nil {
		if c.GetTrustChainVerification() != tlsv3.CertificateValidationContext_VERIFY_TRUST_CHAIN || len(c.GetMatchTypedSubjectAltNames()) > 0 {
			return nil, errors.New("validation_context: all fields but trusted_ca must be set where the Secret is used, in default_validation_context")
		}
		authorities := x509.NewCertPool()
		found := authorities.AppendCertsFromPEM([]byte(dataSource(c.GetTrustedCa())))
		if !found {
			return nil, errors.New("validation_context: trusted_ca has no certificate in PEM format; add one")
		}
		return &secret{authorities: authorities}, nil
	}
	c := source.GetTlsCertificate()
	pair, err := tls.X509KeyPair([]byte(dataSource(c.GetCertificateChain())), []byte(dataSource(c.GetPrivateKey())))
	if err != nil {
		return nil, err
	}
	return &secret{certificate: &pair}, nil
}

// secret returns the Secret that config refers to. If that Secret has not arrived yet, it adds the name to missing and
// returns nil.
func (t *Table) secret(config *tlsv3.SdsSecretConfig, missing *[]string) *secret {
	s := t.secrets[config.GetName()].value
	if s == nil {
		*missing = append(*missing, "Secret "+config.GetName())
	}
	return s
}
