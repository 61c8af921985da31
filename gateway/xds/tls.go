package xds

import (
	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
	matcherv3 "github.com/envoyproxy/go-control-plane/envoy/type/matcher/v3"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// systemAuthorities is the path of the system's CA certificates in Envoy's images. Envoy has no other way to select the
// system's CA certificates.
const systemAuthorities = "/etc/ssl/certs/ca-certificates.crt"

// transportSocket returns the TLS configuration for connections to the backend.
func (u *upstream) transportSocket() (*corev3.TransportSocket, error) {
	common := &tlsv3.CommonTlsContext{}
	switch u.Protocol {
	case ir.HTTP1:
		common.AlpnProtocols = []string{"http/1.1"}
	case ir.H2C:
		common.AlpnProtocols = []string{"h2"}
	}
	if !u.TLS.Unverified {
		validate(common, u.TLS)
	}
	if u.clientCertificate != "" {
		common.TlsCertificateSdsSecretConfigs = []*tlsv3.SdsSecretConfig{{Name: u.clientCertificate, SdsConfig: ads()}}
	}
	return tlsSocket(&tlsv3.UpstreamTlsContext{Sni: u.TLS.ServerName, CommonTlsContext: common})
}

func tlsSocket(context message) (*corev3.TransportSocket, error) {
	packed, err := pack(context)
	if err != nil {
		return nil, err
	}
	return &corev3.TransportSocket{
		Name:       "envoy.transport_sockets.tls",
		ConfigType: &corev3.TransportSocket_TypedConfig{TypedConfig: packed},
	}, nil
}

// validate adds the rules for validating a backend's certificate to a TLS context.
func validate(common *tlsv3.CommonTlsContext, settings *ir.BackendTLS) {
	validation := &tlsv3.CertificateValidationContext{}
	names := settings.SubjectAltNames
	if len(names) == 0 {
		names = []ir.SubjectAltName{{Hostname: settings.ServerName}}
	}
	for _, name := range names {
		match := &tlsv3.SubjectAltNameMatcher{SanType: tlsv3.SubjectAltNameMatcher_DNS, Matcher: exact(name.Hostname)}
		if name.URI != "" {
			match = &tlsv3.SubjectAltNameMatcher{SanType: tlsv3.SubjectAltNameMatcher_URI, Matcher: exact(name.URI)}
		}
		validation.MatchTypedSubjectAltNames = append(validation.MatchTypedSubjectAltNames, match)
	}
	if settings.Authorities == "" {
		validation.TrustedCa = &corev3.DataSource{Specifier: &corev3.DataSource_Filename{Filename: systemAuthorities}}
		common.ValidationContextType = &tlsv3.CommonTlsContext_ValidationContext{ValidationContext: validation}
		return
	}
	common.ValidationContextType = &tlsv3.CommonTlsContext_CombinedValidationContext{CombinedValidationContext: &tlsv3.CommonTlsContext_CombinedCertificateValidationContext{
		DefaultValidationContext:         validation,
		ValidationContextSdsSecretConfig: &tlsv3.SdsSecretConfig{Name: settings.Authorities, SdsConfig: ads()},
	}}
}

func exact(value string) *matcherv3.StringMatcher {
	return stringMatch(ir.Value{Kind: ir.Exact, Value: value})
}
