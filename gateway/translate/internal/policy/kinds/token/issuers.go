package token

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// These are the reasons in a TokenPolicy's ResolvedRefs condition for problems with spec.jwt.
const (
	reasonServiceNotFound   = "ServiceNotFound"
	reasonIssuerUnavailable = "IssuerUnavailable"
	reasonUnknownIssuer     = "UnknownIssuer"
)

// oidcConfig is the translation of a TokenPolicy's spec.jwt.
type oidcConfig struct {
	// issuers configures the proxy Pods, and toFetch tells the control plane which issuers' keys to fetch.
	issuers []tokenpolicy.Issuer
	toFetch []policies.Issuer
	// problem is the first problem found. It does not invalidate the policy, so API keys and other issuers keep
	// working.
	problem report.Problem
}

func oidcConfigOf(c *objectindex.Cluster, p *gangwayv1alpha1.TokenPolicy) (s oidcConfig) {
	listed, unknownIssuer := listedClients(&p.Spec)
	for i := range p.Spec.JWT {
		spec, path := &p.Spec.JWT[i], fmt.Sprintf("spec.jwt[%d]", i)
		resolved, problem := resolveIssuer(c, p, spec, path)
		if !problem.Found() {
			s.toFetch = append(s.toFetch, resolved)
		}
		// The last fetched keys stay in use if a Service or ConfigMap is missing, but not if the permission to use the
		// Service was revoked.
		if problem.Reason == string(gatewayv1.RouteReasonRefNotPermitted) {
			resolved.KeySetID = ""
		}
		fetched := c.KeySets.Get(resolved.KeySetID)
		s.issuers = append(s.issuers, tokenpolicy.Issuer{
			URL: spec.Issuer, Audiences: spec.Audiences, AudienceClaim: spec.AudienceClaim,
			ClientClaim: cmp.Or(spec.ClientClaim, "sub"), UserClaim: spec.UserClaim, AllowUnlisted: spec.AllowUnlisted,
			Clients: listed[spec.Name], KeySetID: resolved.KeySetID, KeySet: json.RawMessage(fetched.Keys),
		})
		s.problem = cmp.Or(s.problem, withConsequence(cmp.Or(problem, fetchProblem(spec, path, fetched)), fetched))
	}
	s.problem = cmp.Or(s.problem, unknownIssuer)
	return s
}

// listedClients returns the clients with claimValues for each issuer, keyed by the issuer's name.
func listedClients(spec *gangwayv1alpha1.TokenPolicySpec) (byIssuer map[string][]tokenpolicy.ListedClient, problem report.Problem) {
	byIssuer = map[string][]tokenpolicy.ListedClient{}
	for i, client := range spec.Clients {
		values := map[string][]string{}
		for _, written := range ptr.Deref(client.ClaimValues, nil) {
			issuer, value, exists := policies.SplitClaimValue(spec, written)
			if !exists {
				problem = cmp.Or(problem, report.Newf(reasonUnknownIssuer,
					"spec.clients[%d].claimValues: %q does not apply to any issuer, because every issuer has a name; write it as NAME:VALUE", i, written))
			}
			values[issuer] = append(values[issuer], value)
		}
		for issuer, own := range values {
			byIssuer[issuer] = append(byIssuer[issuer], tokenpolicy.ListedClient{Name: client.Name, Values: own})
		}
	}
	return byIssuer, problem
}

// resolveIssuer resolves an issuer's Service and CA ConfigMap, and returns what is needed to fetch its keys. The
// result's KeySetID is set even if there is a problem.
func resolveIssuer(c *objectindex.Cluster, p *gangwayv1alpha1.TokenPolicy, spec *gangwayv1alpha1.TokenPolicyIssuer, path string) (resolved policies.Issuer, problem report.Problem) {
	resolved = policies.Issuer{KeySetID: policies.KeySetID(p.Namespace, spec), URL: spec.Issuer, KeysURL: spec.JWKSURL}
	if spec.Service != nil {
		resolved.Service, problem = serviceOf(c, p, spec)
		if problem.Found() {
			return resolved, problem.At(path + ".service")
		}
	}
	// The user expects the server to be verified, so do not fetch keys that anyone on the network could replace.
	if detail := policies.AuthorityWithoutTLS(spec); detail != "" {
		return resolved, report.Newf(reasonIssuerUnavailable, "%s.caConfigMap: needs https, but %s", path, detail)
	}
	if spec.CAConfigMap != "" {
		const envoy = false // The control plane uses these certificates, so Envoy's rules do not apply.
		pem, problem := policy.Authorities(c, types.NamespacedName{Namespace: p.Namespace, Name: spec.CAConfigMap}, envoy)
		if problem.Found() {
			return resolved, report.Newf(problem.Reason, "%s.caConfigMap: %s; provide it with the key ca.crt, or remove the field", path, problem.Message)
		}
		resolved.Authorities = string(pem)
	}
	return resolved, report.Problem{}
}

func serviceOf(c *objectindex.Cluster, p *gangwayv1alpha1.TokenPolicy, issuer *gangwayv1alpha1.TokenPolicyIssuer) (policies.IssuerService, report.Problem) {
	ref := issuer.Service
	to := objectindex.NewRef(objectindex.Service, cmp.Or(ref.Namespace, p.Namespace), ref.Name)
	if !c.Granted(objectindex.NewRef(gangwayv1alpha1.TokenPolicyKind, p.Namespace, p.Name), corev1.GroupName, to) {
		return policies.IssuerService{}, report.Newf(gatewayv1.RouteReasonRefNotPermitted,
			"Service %s is in another namespace; create a ReferenceGrant there, from the kind TokenPolicy of the group %s in namespace %s",
			to.NamespacedName, gangwayv1alpha1.GroupVersion.Group, p.Namespace)
	}
	service := c.Services.Get(to.NamespacedName)
	if service == nil {
		return policies.IssuerService{}, report.Newf(reasonServiceNotFound, "Service %s does not exist; create it, or correct the name", to.NamespacedName)
	}
	i := slices.IndexFunc(service.Spec.Ports, func(port corev1.ServicePort) bool {
		return port.Port == ref.Port && cmp.Or(port.Protocol, corev1.ProtocolTCP) == corev1.ProtocolTCP
	})
	if i < 0 {
		return policies.IssuerService{}, report.Newf(reasonServiceNotFound, "Service %s has no TCP port %d; use one of its ports", to.NamespacedName, ref.Port)
	}
	scheme, _ := policies.KeysScheme(issuer)
	return policies.IssuerService{NamespacedName: to.NamespacedName, PortName: service.Spec.Ports[i].Name, Scheme: scheme}, report.Problem{}
}

func fetchProblem(spec *gangwayv1alpha1.TokenPolicyIssuer, path string, fetched policies.KeySet) report.Problem {
	switch {
	case fetched.Problem != "":
		return report.Newf(reasonIssuerUnavailable, "%s: the keys of %s cannot be fetched: %s", path, spec.Issuer, fetched.Problem)
	case fetched.Keys == "":
		return report.Newf(policies.ReasonPending, "%s: the keys of %s will be fetched as soon as a Gateway serves the policy", path, spec.Issuer)
	}
	return report.Problem{}
}

func withConsequence(problem report.Problem, fetched policies.KeySet) report.Problem {
	switch {
	case !problem.Found():
	case fetched.Keys == "":
		problem.Message += ". Until then, the issuer's tokens are rejected with status 401"
	default:
		problem.Message += ". Until then, the previous keys remain in use"
	}
	return problem
}

// combinedProblem merges the issuers' problem with the API keys' problem, because the condition has only one reason.
// Either problem can persist, so the message includes both.
func (c oidcConfig) combinedProblem(ofKeys report.Problem) report.Problem {
	first, second := c.problem, ofKeys
	if !first.Found() || !second.Found() {
		return cmp.Or(first, second)
	}
	if ofKeys.Reason == reasonKeysNotFound {
		first, second = second, first
	}
	return report.New(first.Reason, first.Message+". Also, "+second.Message)
}
