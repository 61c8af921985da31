package listeners

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/certificates"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
)

// frontendTLS returns the part of spec.tls.frontend that applies to a port, and a name for the ir.Secret with its CA
// certificates.
func (r reader) frontendTLS(port gatewayv1.PortNumber) (gatewayv1.TLSConfig, string) {
	tls := r.gateway.Spec.TLS
	if tls == nil || tls.Frontend == nil {
		return gatewayv1.TLSConfig{}, ""
	}
	for _, p := range tls.Frontend.PerPort {
		if p.Port == port {
			return p.TLS, fmt.Sprintf("tls/frontend/%d", p.Port)
		}
	}
	return tls.Frontend.Default, "tls/frontend/default"
}

// addClientValidation applies the Gateway's spec.tls.frontend to a listener, which may belong to a ListenerSet.
func (r reader) addClientValidation(l *Listener) {
	config, name := r.frontendTLS(l.Port)
	if config.Validation == nil {
		return
	}
	var unresolved report.Problem
	authorities := ir.Secret{Name: name}
	for i := range config.Validation.CACertificateRefs {
		pem, problem := r.clientAuthorities(&config.Validation.CACertificateRefs[i])
		unresolved = cmp.Or(unresolved, problem.At(fmt.Sprintf("spec.tls.frontend of the Gateway: caCertificateRefs[%d]", i)))
		authorities.Authorities = append(authorities.Authorities, pem...)
	}
	l.unresolved = cmp.Or(unresolved, l.unresolved)
	if len(authorities.Authorities) == 0 {
		// Reject the listener, because serving it without validation would give everyone access.
		l.refuseUnprotected(report.New(gatewayv1.ListenerReasonNoValidCACertificate, "Client certificates cannot be validated: "+unresolved.Message))
		return
	}
	l.authorities = []ir.Secret{authorities}
	l.validation = &ir.ClientValidation{Authorities: name, Optional: config.Validation.Mode == gatewayv1.AllowInsecureFallback}
}

// clientAuthorities returns the CA certificates that an entry in caCertificateRefs refers to, in PEM format.
func (r reader) clientAuthorities(ref *gatewayv1.ObjectReference) ([]byte, report.Problem) {
	to := objectindex.NewRef(string(ref.Kind), string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(r.gateway.Namespace))), string(ref.Name))
	if ref.Group != "" || to.Kind != objectindex.ConfigMap && to.Kind != objectindex.Secret {
		return nil, report.Newf(gatewayv1.ListenerReasonInvalidCACertificateKind,
			"The kind %q of group %q is not supported; use a ConfigMap or Secret", to.Kind, ref.Group)
	}
	if problem := r.permit(objectindex.NewRef(objectindex.Gateway, r.gateway.Namespace, r.gateway.Name), to); problem.Found() {
		return nil, problem
	}
	data, exists := r.authoritiesIn(to)
	if !exists {
		return nil, report.Newf(gatewayv1.ListenerReasonInvalidCACertificateRef, "%s %s does not exist", to.Kind, to.NamespacedName)
	}
	pem, err := certificates.ReadAuthorities(data, r.envoy)
	if err != nil {
		return nil, report.Newf(gatewayv1.ListenerReasonInvalidCACertificateRef,
			"%s %s must contain CA certificates in %s: %v", to.Kind, to.NamespacedName, certificates.AuthoritiesKey, err)
	}
	return pem, report.Problem{}
}

func (r reader) authoritiesIn(object objectindex.Ref) (data []byte, exists bool) {
	if object.Kind == objectindex.Secret {
		if s := r.cluster.Secrets.Get(object.NamespacedName); s != nil {
			return s.Data[certificates.AuthoritiesKey], true
		}
	} else if c := r.cluster.ConfigMaps.Get(object.NamespacedName); c != nil {
		return certificates.AuthoritiesIn(c), true
	}
	return nil, false
}

// allowsInvalidClients reports whether spec.tls.frontend uses the mode AllowInsecureFallback anywhere, which accepts
// clients even if their certificate fails validation.
func (r reader) allowsInvalidClients() bool {
	tls := r.gateway.Spec.TLS
	if tls == nil || tls.Frontend == nil {
		return false
	}
	insecure := func(c gatewayv1.TLSConfig) bool {
		return c.Validation != nil && c.Validation.Mode == gatewayv1.AllowInsecureFallback
	}
	return insecure(tls.Frontend.Default) || slices.ContainsFunc(tls.Frontend.PerPort, func(p gatewayv1.TLSPortConfig) bool { return insecure(p.TLS) })
}
