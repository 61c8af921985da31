package policies

import (
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
)

// Kinds lists every policy kind that a Gateway supports.
var Kinds = []*Kind{
	kind(gangwayv1alpha1.BackendLBPolicyKind, "backendlbpolicies.gangway.dev", &gangwayv1alpha1.BackendLBPolicyList{}, func(p *gangwayv1alpha1.BackendLBPolicy) Fields {
		f := Fields{Targets: p.Spec.TargetRefs, Status: &p.Status}
		if h := p.Spec.HealthCheck; h != nil && h.APIKeySecret != "" {
			f.Secrets = []string{h.APIKeySecret}
		}
		return f
	}),
	kind(gangwayv1alpha1.AIServiceKind, "aiservices.gangway.dev", &gangwayv1alpha1.AIServiceList{}, func(s *gangwayv1alpha1.AIService) Fields {
		f := Fields{Self: true, Status: &s.Status}
		if s.Spec.Auth != nil {
			f.Secrets = []string{s.Spec.Auth.Secret}
		}
		if s.Spec.CAConfigMap != "" {
			f.ConfigMaps = []string{s.Spec.CAConfigMap}
		}
		return f
	}),
	kind("WasmPlugin", "wasmplugins.gangway.dev", &gangwayv1alpha1.WasmPluginList{}, pluginFields),
	kind(BackendTLSPolicy, "backendtlspolicies.gateway.networking.k8s.io", &gatewayv1.BackendTLSPolicyList{}, func(p *gatewayv1.BackendTLSPolicy) Fields {
		f := Fields{Targets: p.Spec.TargetRefs, Status: &p.Status}
		for _, ref := range p.Spec.Validation.CACertificateRefs {
			if ref.Group == "" && ref.Kind == "ConfigMap" {
				f.ConfigMaps = append(f.ConfigMaps, string(ref.Name))
			}
		}
		return f
	}),
	kind(gangwayv1alpha1.TokenPolicyKind, "tokenpolicies.gangway.dev", &gangwayv1alpha1.TokenPolicyList{}, func(p *gangwayv1alpha1.TokenPolicy) Fields {
		f := Fields{Targets: p.Spec.TargetRefs, Status: &p.Status}
		if p.Spec.APIKeys != nil {
			f.Secrets = []string{p.Spec.APIKeys.Secret}
		}
		for _, issuer := range p.Spec.JWT {
			if issuer.CAConfigMap != "" {
				f.ConfigMaps = append(f.ConfigMaps, issuer.CAConfigMap)
			}
		}
		return f
	}),
}
