package translate

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
)

// hasTLS reports whether a BackendTLSPolicy applies to a port of a Service.
func (b *builder) hasTLS(service types.NamespacedName, port string) bool {
	t := policyTarget{kindService, service, port}
	return lookup(b, func(i *index) bool {
		return i.policies.oldest(policies.BackendTLSPolicy, t) != nil || i.policies.oldest(policies.BackendTLSPolicy, t.withSection("")) != nil
	})
}

func (b *builder) tlsPolicy(p *gatewayv1.BackendTLSPolicy, gateway types.NamespacedName) policyResult {
	var result policyResult
	tls := b.backendTLS(p, b.runsEnvoy(gateway), &result)
	result.removesServers = tls == nil
	result.backend = func(target *ir.Backend, endpoints *ir.Endpoints) {
		if target.Protocol != ir.HTTP1 && target.Protocol != ir.H2C && !strings.HasSuffix(target.Name, securedSuffix) {
			return
		}
		// Connections must fail: without TLS, requests could be read.
		if target.TLS = tls; tls == nil {
			endpoints.Addresses = nil
		}
	}
	var ignored ignoredFields
	for i, ref := range p.Spec.TargetRefs {
		if ref.Group != "" || ref.Kind != kindService {
			ignored.add("spec.targetRefs[%d]: the kind %s is not supported, connections to %s have no TLS; use a Service", i, ref.Kind, ref.Name)
		}
	}
	if len(ignored) == len(p.Spec.TargetRefs) {
		result.invalid = policyProblem{gatewayv1.PolicyReasonInvalid, "spec.targetRefs has no Service; other kinds are not supported"}
	}
	if len(p.Spec.Options) > 0 {
		ignored.add("spec.options is not supported; remove it")
	}
	result.conditions = ignored.conditions(p.Generation)
	return result
}

// backendTLS returns nil if the validation is not valid, and adds the reason to the result.
func (b *builder) backendTLS(p *gatewayv1.BackendTLSPolicy, envoy bool, result *policyResult) *ir.BackendTLS {
	v := &p.Spec.Validation
	tls := &ir.BackendTLS{ServerName: string(v.Hostname)}
	for _, name := range v.SubjectAltNames {
		tls.SubjectAltNames = append(tls.SubjectAltNames, ir.SubjectAltName{Hostname: string(name.Hostname), URI: string(name.URI)})
	}
	if len(v.CACertificateRefs) == 0 {
		if known := ptr.Deref(v.WellKnownCACertificates, ""); known != gatewayv1.WellKnownCACertificatesSystem {
			result.invalid = policyProblem{gatewayv1.PolicyReasonInvalid, fmt.Sprintf("spec.validation.wellKnownCACertificates: %q is not supported; use System", known)}
			return nil
		}
		return tls
	}
	var authorities []byte
	for i, ref := range v.CACertificateRefs {
		pem, problem := b.authorities(p.Namespace, &ref, envoy)
		if problem.reason != "" && result.unresolved.reason == "" {
			result.unresolved = policyProblem{problem.reason, fmt.Sprintf("spec.validation.caCertificateRefs[%d]: %s", i, problem.message)}
		}
		authorities = append(authorities, pem...)
	}
	if len(authorities) == 0 {
		result.invalid = policyProblem{gatewayv1.BackendTLSPolicyReasonNoValidCACertificate, "No reference to CA certificates is valid; requests fail until one is"}
		return nil
	}
	tls.Authorities = policies.BackendTLSPolicy + "/" + p.Namespace + "/" + p.Name
	result.secrets = []ir.Secret{{Name: tls.Authorities, Authorities: authorities}}
	return tls
}

// authorities returns the certificates to which an entry of caCertificateRefs refers, in PEM.
func (b *builder) authorities(namespace string, ref *gatewayv1.LocalObjectReference, envoy bool) ([]byte, policyProblem) {
	if ref.Group != "" || ref.Kind != kindConfigMap {
		return nil, policyProblem{gatewayv1.BackendTLSPolicyReasonInvalidKind, fmt.Sprintf("the kind %s of the group %q is not supported; use a ConfigMap", ref.Kind, ref.Group)}
	}
	c := b.configMap(types.NamespacedName{Namespace: namespace, Name: string(ref.Name)})
	if c == nil {
		return nil, policyProblem{gatewayv1.BackendTLSPolicyReasonInvalidCACertificateRef, fmt.Sprintf("ConfigMap %s does not exist", ref.Name)}
	}
	certificates, err := readAuthorities([]byte(c.Data[authoritiesKey]), envoy)
	if err != nil {
		return nil, policyProblem{gatewayv1.BackendTLSPolicyReasonInvalidCACertificateRef, fmt.Sprintf(
			"ConfigMap %s must have certificates of authorities in %s: %s", ref.Name, authoritiesKey, err)}
	}
	return certificates, policyProblem{}
}
