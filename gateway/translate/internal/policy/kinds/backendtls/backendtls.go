// Package backendtls translates a BackendTLSPolicy into the TLS settings for connections to a Service.
package backendtls

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// Kind describes BackendTLSPolicy to the translator.
var Kind = policy.Kind{
	Name: policies.BackendTLSPolicy, Targets: []string{objectindex.Service}, WorksOnEnvoy: true, IsStandard: true, Translate: policy.Typed(translate),
}

// encryption is the change that a BackendTLSPolicy makes to a backend. settings is nil if the policy's spec.validation
// is invalid.
type encryption struct {
	settings *ir.BackendTLS
	secrets  []ir.Secret
}

func (e encryption) Apply(b policy.Backend) policy.Backend {
	if b.Protocol != ir.HTTP1 && b.Protocol != ir.H2C && !b.FollowsTLSListener {
		return b
	}
	b.TLS, b.Secrets = e.settings, slices.Concat(b.Secrets, e.secrets)
	if e.settings == nil {
		b.Addresses = nil // Make connections fail, because requests sent without TLS could be intercepted.
	}
	return b
}

func translate(c *objectindex.Cluster, p *gatewayv1.BackendTLSPolicy, gateway types.NamespacedName) policy.Result {
	change, verdict := readValidation(c, p, c.RunsEnvoy(gateway))
	for i, ref := range p.Spec.TargetRefs {
		if ref.Group != "" || ref.Kind != objectindex.Service {
			verdict.Ignored.Add("spec.targetRefs[%d]: the kind %s is not supported, so connections to %s do not use TLS; use a Service", i, ref.Kind, ref.Name)
		}
	}
	if len(verdict.Ignored) == len(p.Spec.TargetRefs) {
		verdict.Invalid = report.New(gatewayv1.PolicyReasonInvalid, "spec.targetRefs has no Service; other kinds are not supported")
	}
	if len(p.Spec.Options) > 0 {
		verdict.Ignored.Add("spec.options is not supported; remove it")
	}
	return policy.Result{StatusDetails: verdict, OnBackend: change, RemovesServers: change.settings == nil}
}

func readValidation(c *objectindex.Cluster, p *gatewayv1.BackendTLSPolicy, envoy bool) (encryption, policy.StatusDetails) {
	v := &p.Spec.Validation
	settings := &ir.BackendTLS{ServerName: string(v.Hostname)}
	for _, name := range v.SubjectAltNames {
		settings.SubjectAltNames = append(settings.SubjectAltNames, ir.SubjectAltName{Hostname: string(name.Hostname), URI: string(name.URI)})
	}
	var verdict policy.StatusDetails
	if len(v.CACertificateRefs) == 0 {
		if known := ptr.Deref(v.WellKnownCACertificates, ""); known != gatewayv1.WellKnownCACertificatesSystem {
			verdict.Invalid = report.Newf(gatewayv1.PolicyReasonInvalid, "spec.validation.wellKnownCACertificates: %q is not supported; use System", known)
			return encryption{}, verdict
		}
		return encryption{settings: settings}, verdict
	}
	var all []byte
	for i, ref := range v.CACertificateRefs {
		pem, problem := authorities(c, p.Namespace, ref, envoy)
		verdict.Unresolved = cmp.Or(verdict.Unresolved, problem.At(fmt.Sprintf("spec.validation.caCertificateRefs[%d]", i)))
		all = append(all, pem...)
	}
	if len(all) == 0 {
		verdict.Invalid = report.New(gatewayv1.BackendTLSPolicyReasonNoValidCACertificate, "No reference to CA certificates is valid; requests fail until one is")
		return encryption{}, verdict
	}
	settings.Authorities = policies.BackendTLSPolicy + "/" + p.Namespace + "/" + p.Name
	return encryption{settings, []ir.Secret{{Name: settings.Authorities, Authorities: all}}}, verdict
}

func authorities(c *objectindex.Cluster, namespace string, ref gatewayv1.LocalObjectReference, envoy bool) ([]byte, report.Problem) {
	if ref.Group != "" || ref.Kind != objectindex.ConfigMap {
		return nil, report.Newf(gatewayv1.BackendTLSPolicyReasonInvalidKind, "the kind %s of the group %q is not supported; use a ConfigMap", ref.Kind, ref.Group)
	}
	return policy.Authorities(c, types.NamespacedName{Namespace: namespace, Name: string(ref.Name)}, envoy)
}
