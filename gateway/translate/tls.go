package translate

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// authoritiesKey is the key of a ConfigMap or Secret with the certificates of authorities.
const authoritiesKey = "ca.crt"

// readTLS sets the certificates of a listener, and how it validates those of clients.
func (x *translation) readTLS(l *listener) {
	config := ptr.Deref(l.TLS, gatewayv1.ListenerTLSConfig{})
	if ptr.Deref(config.Mode, gatewayv1.TLSModeTerminate) == gatewayv1.TLSModePassthrough {
		if l.passthrough = l.Protocol == gatewayv1.TLSProtocolType; !l.passthrough {
			l.unsupported = problem{gatewayv1.ListenerReasonUnsupportedValue, "tls.mode: Passthrough is not supported with the protocol HTTPS; use Terminate, or the protocol TLS"}
		}
		return
	}
	var invalid problem
	for i, ref := range config.CertificateRefs {
		certificate, p := x.certificate(l.parent, &ref, forListener)
		switch {
		case p.found() && !invalid.found():
			invalid = problem{p.reason, fmt.Sprintf("tls.certificateRefs[%d]: %s", i, p.message)}
		case !p.found() && !slices.ContainsFunc(l.certificates, func(c ir.Secret) bool { return c.Name == certificate.Name }):
			l.certificates = append(l.certificates, certificate)
		}
	}
	if len(config.CertificateRefs) == 0 {
		invalid = problem{gatewayv1.ListenerReasonInvalidCertificateRef, "tls.certificateRefs is empty; add a Secret with a certificate"}
	}
	if invalid.found() {
		l.unresolved = invalid
	}
	if l.Protocol == gatewayv1.HTTPSProtocolType {
		x.readClientValidation(l)
	}
	if l.parent.kind == kindGateway && slices.Contains(x.resources.FrontendValidations[l.parent.gateway.Gateway], l.Name) {
		l.unsupported = problem{
			gatewayv1.ListenerReasonUnsupportedValue,
			"tls.frontendValidation cannot be enforced, so the listener is not served; install Gateway API 1.4 or later, and use spec.tls.frontend",
		}
	}
}

// frontendTLS returns the part of spec.tls.frontend for a port, and a name for it.
func (g *gateway) frontendTLS(port gatewayv1.PortNumber) (gatewayv1.TLSConfig, string) {
	if g.Spec.TLS == nil || g.Spec.TLS.Frontend == nil {
		return gatewayv1.TLSConfig{}, ""
	}
	for _, p := range g.Spec.TLS.Frontend.PerPort {
		if p.Port == port {
			return p.TLS, fmt.Sprintf("tls/frontend/%d", p.Port)
		}
	}
	return g.Spec.TLS.Frontend.Default, "tls/frontend/default"
}

// readClientValidation applies spec.tls.frontend of the Gateway, also to listeners of ListenerSets.
func (x *translation) readClientValidation(l *listener) {
	g := l.parent.gateway
	config, path := g.frontendTLS(l.Port)
	if config.Validation == nil {
		return
	}
	var invalid problem
	authorities := ir.Secret{Name: path}
	for i, ref := range config.Validation.CACertificateRefs {
		certificates, p := x.clientAuthorities(g, &ref)
		if p.found() && !invalid.found() {
			invalid = problem{p.reason, fmt.Sprintf("spec.tls.frontend of the Gateway: caCertificateRefs[%d]: %s", i, p.message)}
		}
		authorities.Authorities = append(authorities.Authorities, certificates...)
	}
	if invalid.found() {
		l.unresolved = invalid
	}
	if len(authorities.Authorities) == 0 {
		// Without the validation, everybody would have access.
		l.unsupported = problem{gatewayv1.ListenerReasonNoValidCACertificate, "The certificates of clients cannot be validated: " + invalid.message}
		return
	}
	l.authorities = []ir.Secret{authorities}
	l.validation = &ir.ClientValidation{Authorities: path, Optional: config.Validation.Mode == gatewayv1.AllowInsecureFallback}
}

// allowsInvalidClients reports whether some listeners accept clients without a valid certificate, although they validate it.
func (g *gateway) allowsInvalidClients() bool {
	if g.Spec.TLS == nil || g.Spec.TLS.Frontend == nil {
		return false
	}
	insecure := func(c gatewayv1.TLSConfig) bool {
		return c.Validation != nil && c.Validation.Mode == gatewayv1.AllowInsecureFallback
	}
	return insecure(g.Spec.TLS.Frontend.Default) ||
		slices.ContainsFunc(g.Spec.TLS.Frontend.PerPort, func(p gatewayv1.TLSPortConfig) bool { return insecure(p.TLS) })
}

// clientAuthorities returns the certificates to which an entry of caCertificateRefs refers.
func (x *translation) clientAuthorities(g *gateway, ref *gatewayv1.ObjectReference) ([]byte, problem) {
	to := object{string(ref.Group), string(ref.Kind), string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(g.Namespace))), string(ref.Name)}
	if to.group != "" || to.kind != kindConfigMap && to.kind != kindSecret {
		return nil, problem{gatewayv1.ListenerReasonInvalidCACertificateKind, fmt.Sprintf("The kind %q of group %q is not supported; use a ConfigMap or Secret", to.kind, to.group)}
	}
	if p := x.permit(&g.parent, to); p.found() {
		return nil, p
	}
	certificates, err := x.index.authorities(to, x.index.runsEnvoy(g.name))
	if err != nil {
		return nil, problem{gatewayv1.ListenerReasonInvalidCACertificateRef, err.Error()}
	}
	return certificates, problem{}
}

// authorities returns the certificates in a ConfigMap or Secret, in PEM.
func (i *index) authorities(of object, envoy bool) ([]byte, error) {
	name := types.NamespacedName{Namespace: of.namespace, Name: of.name}
	var data []byte
	configMap, secret := i.configMaps[name], i.secrets[name]
	switch {
	case of.kind == kindConfigMap && configMap != nil:
		data = []byte(configMap.Data[authoritiesKey])
	case of.kind == kindSecret && secret != nil:
		data = secret.Data[authoritiesKey]
	default:
		return nil, fmt.Errorf("%s %s does not exist", of.kind, name)
	}
	certificates, err := readAuthorities(data, envoy)
	if err != nil {
		return nil, fmt.Errorf("%s %s must have certificates of authorities in %s: %w", of.kind, name, authoritiesKey, err)
	}
	return certificates, nil
}

// readAuthorities returns the certificates without the text between them. Data planes would refuse anything else.
func readAuthorities(data []byte, envoy bool) ([]byte, error) {
	var certificates []byte
	for block, rest := pem.Decode(data); block != nil; block, rest = pem.Decode(rest) {
		if block.Type != "CERTIFICATE" {
			return nil, fmt.Errorf("it has a %s", block.Type)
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
		return nil, errors.New("it has no certificate in PEM")
	}
	return certificates, nil
}

// certificateUse says to whom data planes present a certificate.
type certificateUse int

const (
	forListener certificateUse = iota
	forBackends
)

// certificateSource is a Secret, with what decides whether its certificate is valid.
type certificateSource struct {
	secret *corev1.Secret
	use    certificateUse
	envoy  bool
}

// keyPair is what data planes get of a certificateSource, in PEM.
type keyPair struct {
	chain, key []byte
	// fault continues "Secret NAME". It is nil if the pair is valid.
	fault error
}

func (s certificateSource) read() keyPair {
	chain, key := s.secret.Data[corev1.TLSCertKey], s.secret.Data[corev1.TLSPrivateKeyKey]
	pair, err := tls.X509KeyPair(chain, key)
	if err == nil && s.envoy {
		if err := checkForEnvoy(&pair, s.use); err != nil {
			return keyPair{fault: err}
		}
		chain, key, err = plainPEM(&pair)
	}
	if err != nil {
		return keyPair{fault: fmt.Errorf("must have a certificate in %s and its private key in %s: %w", corev1.TLSCertKey, corev1.TLSPrivateKeyKey, err)}
	}
	return keyPair{chain: chain, key: key}
}

// certificate returns the certificate to which a Gateway or ListenerSet refers.
func (x *translation) certificate(from *parent, ref *gatewayv1.SecretObjectReference, use certificateUse) (ir.Secret, problem) {
	to := object{
		group:     string(ptr.Deref(ref.Group, "")),
		kind:      string(ptr.Deref(ref.Kind, kindSecret)),
		namespace: string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(from.name.Namespace))),
		name:      string(ref.Name),
	}
	name := to.namespace + "/" + to.name
	invalid := func(format string, args ...any) (ir.Secret, problem) {
		return ir.Secret{}, problem{gatewayv1.ListenerReasonInvalidCertificateRef, fmt.Sprintf("%s %s ", to.kind, name) + fmt.Sprintf(format, args...)}
	}
	if to.group != "" || to.kind != kindSecret {
		return invalid("is of the group %q, which is not supported with this kind; use a Secret", to.group)
	}
	if p := x.permit(from, to); p.found() {
		return ir.Secret{}, p
	}
	secret := x.index.secrets[types.NamespacedName{Namespace: to.namespace, Name: to.name}]
	if secret == nil {
		return invalid("does not exist")
	}
	source := certificateSource{secret, use, x.index.runsEnvoy(from.gateway.name)}
	pair := x.certificates.get(x.index, source, func(*builder) keyPair { return source.read() })
	if pair.fault != nil {
		return invalid("%v", pair.fault)
	}
	return ir.Secret{Name: name, Certificate: pair.chain, Key: pair.key}, problem{}
}

// permit returns a problem if a Gateway or ListenerSet must not refer to an object.
func (x *translation) permit(from *parent, to object) problem {
	if x.index.granted(object{group: gatewayv1.GroupName, kind: from.kind, namespace: from.name.Namespace}, to) {
		return problem{}
	}
	return problem{gatewayv1.ListenerReasonRefNotPermitted, fmt.Sprintf("%s %s/%s is in another namespace; a ReferenceGrant there must allow %ss of namespace %s",
		to.kind, to.namespace, to.name, from.kind, from.name.Namespace)}
}
