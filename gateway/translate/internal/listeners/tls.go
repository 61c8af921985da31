package listeners

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/certificates"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
)

// keySource is the cache key for a validated certificate. It identifies the Secret, and the settings that decide
// whether its certificate is valid.
type keySource struct {
	secret types.NamespacedName
	use    certificates.Use
	envoy  bool
}

// addTLS sets a listener's TLS mode and certificates, and how it validates client certificates.
func (r reader) addTLS(l *Listener) {
	config := ptr.Deref(l.spec.TLS, gatewayv1.ListenerTLSConfig{})
	if ptr.Deref(config.Mode, gatewayv1.TLSModeTerminate) == gatewayv1.TLSModePassthrough {
		l.Passthrough = l.Protocol == gatewayv1.TLSProtocolType
		if !l.Passthrough {
			l.unsupported = report.New(gatewayv1.ListenerReasonUnsupportedValue,
				"tls.mode: Passthrough is not supported with the protocol HTTPS; use Terminate, or the protocol TLS")
		}
		return
	}
	var unresolved report.Problem
	l.certificates, unresolved = r.serverCertificates(l.Parent, config.CertificateRefs)
	l.unresolved = cmp.Or(unresolved, l.unresolved)
	if l.Protocol == gatewayv1.HTTPSProtocolType {
		r.addClientValidation(l)
	}
	if l.Parent.Kind == objectindex.Gateway && slices.Contains(r.cluster.FrontendValidations.Get(l.Gateway), l.spec.Name) {
		l.refuseUnprotected(report.New(gatewayv1.ListenerReasonUnsupportedValue,
			"tls.frontendValidation cannot be enforced, so the listener is not served; install Gateway API 1.4 or later, and use spec.tls.frontend"))
	}
}

// serverCertificates returns a listener's valid certificates, and the problem with the first invalid reference.
func (r reader) serverCertificates(from objectindex.Ref, refs []gatewayv1.SecretObjectReference) (valid []ir.Secret, first report.Problem) {
	if len(refs) == 0 {
		return nil, report.New(gatewayv1.ListenerReasonInvalidCertificateRef, "tls.certificateRefs is empty; add a Secret with a certificate")
	}
	for i := range refs {
		certificate, problem := r.certificate(from, &refs[i], certificates.ForListener)
		if problem.Found() {
			first = cmp.Or(first, problem.At(fmt.Sprintf("tls.certificateRefs[%d]", i)))
		} else if !slices.ContainsFunc(valid, func(c ir.Secret) bool { return c.Name == certificate.Name }) {
			valid = append(valid, certificate)
		}
	}
	return valid, first
}

// clientCertificate returns the certificate that a Gateway presents to backends. The result has an empty name if there
// is no valid certificate.
func (r reader) clientCertificate(gateway objectindex.Ref) (ir.Secret, report.Problem) {
	tls := r.gateway.Spec.TLS
	if tls == nil || tls.Backend == nil || tls.Backend.ClientCertificateRef == nil {
		return ir.Secret{}, report.Problem{}
	}
	certificate, problem := r.certificate(gateway, tls.Backend.ClientCertificateRef, certificates.ForBackends)
	if problem.Reason == string(gatewayv1.ListenerReasonInvalidCertificateRef) {
		problem.Reason = string(gatewayv1.GatewayReasonInvalidClientCertificateRef)
	}
	return certificate, problem.At("spec.tls.backend.clientCertificateRef")
}

// certificate resolves a certificate reference from a Gateway or ListenerSet.
func (r reader) certificate(from objectindex.Ref, ref *gatewayv1.SecretObjectReference, use certificates.Use) (ir.Secret, report.Problem) {
	to := objectindex.NewRef(string(ptr.Deref(ref.Kind, objectindex.Secret)), string(ptr.Deref(ref.Namespace, gatewayv1.Namespace(from.Namespace))), string(ref.Name))
	if group := ptr.Deref(ref.Group, ""); group != "" || to.Kind != objectindex.Secret {
		return ir.Secret{}, report.Newf(gatewayv1.ListenerReasonInvalidCertificateRef,
			"%s %s is in the API group %q, which is not supported for this kind; use a Secret", to.Kind, to.NamespacedName, group)
	}
	if problem := r.permit(from, to); problem.Found() {
		return ir.Secret{}, problem
	}
	pair := r.keyPair(keySource{to.NamespacedName, use, r.envoy})
	if pair.Problem != "" {
		return ir.Secret{}, report.Newf(gatewayv1.ListenerReasonInvalidCertificateRef, "Secret %s %s", to.NamespacedName, pair.Problem)
	}
	return ir.Secret{Name: to.String(), Certificate: pair.Chain, Key: pair.Key}, report.Problem{}
}

// permit returns a problem if a Gateway or ListenerSet is not allowed to refer to a Secret or ConfigMap in another
// namespace.
func (r reader) permit(from, to objectindex.Ref) report.Problem {
	if r.cluster.Granted(from, corev1.GroupName, to) {
		return report.Problem{}
	}
	return report.Newf(gatewayv1.ListenerReasonRefNotPermitted, "%s %s is in another namespace; a ReferenceGrant there must allow %ss of namespace %s",
		to.Kind, to.NamespacedName, from.Kind, from.Namespace)
}
