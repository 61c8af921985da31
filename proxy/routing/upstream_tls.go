package routing

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
)

// systemAuthorities is the trusted_ca file name that selects the system's certificate authorities. No other file name
// is accepted.
const systemAuthorities = "/etc/ssl/certs/ca-certificates.crt"

// compileUpstreamTLS returns the TLS configuration for connections to a cluster's servers. If the Secret with the
// certificate authorities has not arrived, no server is trusted.
func (t *Table) compileUpstreamTLS(socket *corev3.TransportSocket, missing *[]string) (*tls.Config, error) {
	var u tlsv3.UpstreamTlsContext
	if err := unpack("transport_socket", socket.GetTypedConfig(), &u); err != nil {
		return nil, err
	}
	common := u.GetCommonTlsContext()
	c := &tls.Config{
		ServerName: u.GetSni(), NextProtos: common.GetAlpnProtocols(), MinVersion: tls.VersionTLS12,
		// VerifyConnection checks the certificate instead, because the accepted names can differ from the server name.
		InsecureSkipVerify: true, //nolint:gosec // See above.
	}
	for _, s := range common.GetTlsCertificateSdsSecretConfigs() {
		if secret := t.secret(s, missing); secret != nil && secret.certificate == nil {
			return nil, fmt.Errorf("transport_socket: Secret %q has no tls_certificate; add it", s.GetName())
		} else if secret != nil {
			c.Certificates = append(c.Certificates, *secret.certificate)
		}
	}
	if common.GetValidationContextType() == nil {
		return c, nil // As in Envoy, any certificate is accepted if there is no validation context.
	}
	v := verifier{authorities: x509.NewCertPool()}
	validation := common.GetValidationContext()
	if combined := common.GetCombinedValidationContext(); combined != nil {
		validation = combined.GetDefaultValidationContext()
		name := combined.GetValidationContextSdsSecretConfig()
		if secret := t.secret(name, missing); secret != nil && secret.authorities == nil {
			return nil, fmt.Errorf("transport_socket: Secret %q has no validation_context; add it", name.GetName())
		} else if secret != nil {
			v.authorities = secret.authorities
		}
	} else if file := validation.GetTrustedCa().GetFilename(); file != systemAuthorities {
		return nil, fmt.Errorf("transport_socket: trusted_ca has the file %q; use %s or a Secret", file, systemAuthorities)
	} else if authorities, err := x509.SystemCertPool(); err == nil {
		v.authorities = authorities
	}
	if validation.GetTrustChainVerification() != tlsv3.CertificateValidationContext_VERIFY_TRUST_CHAIN {
		return nil, errors.New("transport_socket: trust_chain_verification is not supported for clusters; remove it")
	}
	v.names = validation.GetMatchTypedSubjectAltNames()
	if len(v.names) == 0 {
		return nil, errors.New("transport_socket: match_typed_subject_alt_names is empty; add the names of the servers")
	}
	for i, name := range v.names {
		if name.GetMatcher().GetExact() == "" || name.GetSanType() != tlsv3.SubjectAltNameMatcher_DNS && name.GetSanType() != tlsv3.SubjectAltNameMatcher_URI {
			return nil, fmt.Errorf("transport_socket: match_typed_subject_alt_names[%d] is not supported by this proxy; use the san_type DNS or URI with an exact value", i)
		}
	}
	c.VerifyConnection = v.verify
	return c, nil
}

// verifier checks a server's certificate against the trusted authorities and the expected names.
type verifier struct {
	authorities *x509.CertPool
	// names are the accepted subject alternative names. The certificate must contain at least one of them.
	names []*tlsv3.SubjectAltNameMatcher
}

func (v *verifier) verify(s tls.ConnectionState) error {
	certificate, options := s.PeerCertificates[0], x509.VerifyOptions{Roots: v.authorities, Intermediates: x509.NewCertPool()}
	for _, other := range s.PeerCertificates[1:] {
		options.Intermediates.AddCert(other)
	}
	if _, err := certificate.Verify(options); err != nil {
		return err
	}
	wanted := make([]string, 0, len(v.names))
	for _, name := range v.names {
		value := name.GetMatcher().GetExact()
		if hasSAN(certificate, name.GetSanType(), value) {
			return nil
		}
		wanted = append(wanted, value)
	}
	return fmt.Errorf("the certificate has none of the names %q", wanted)
}

// hasSAN reports whether a certificate has the given subject alternative name. As in Envoy, a wildcard DNS name in the
// certificate matches the hosts that it covers.
func hasSAN(c *x509.Certificate, t tlsv3.SubjectAltNameMatcher_SanType, value string) bool {
	if t == tlsv3.SubjectAltNameMatcher_DNS {
		return slices.Contains(c.DNSNames, value) || c.VerifyHostname(value) == nil
	}
	for _, uri := range c.URIs {
		if uri.String() == value {
			return true
		}
	}
	return false
}
