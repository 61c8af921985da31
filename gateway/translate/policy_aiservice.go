package translate

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
)

const (
	kindAIService = gangwayv1alpha1.AIServiceKind

	reasonInvalidCredential gatewayv1.PolicyConditionReason = "InvalidSecretRef"

	defaultMaxTokens = 4096
	maxCredential    = 16 << 10
)

// providerBackend returns an AIService as a backend without servers. Its filter sends the requests.
func (b *builder) providerBackend(routeKind string, to object, _ *gatewayv1.PortNumber) (backend, *fault) {
	s, exists := b.policy(kindAIService, types.NamespacedName{Namespace: to.namespace, Name: to.name}).(*gangwayv1alpha1.AIService)
	if !exists {
		return to.unresolved(gatewayv1.RouteReasonBackendNotFound, "does not exist")
	}
	if routeKind != kindHTTPRoute {
		return to.unresolved(gatewayv1.RouteReasonUnsupportedProtocol, "is not for this kind of route; use an HTTPRoute")
	}
	return backend{Backend: to.backend(0, ir.HTTP1, true), reserve: s.Spec.Fallback}, nil
}

// withReserves adds the reserves of a rule to its backends. If no other has a weight, the first one gets the requests.
func withReserves(backends, reserves []ir.WeightedBackend) []ir.WeightedBackend {
	for _, reserve := range reserves {
		if reserve.Weight = 0; !slices.ContainsFunc(backends, func(b ir.WeightedBackend) bool { return b.Weight > 0 }) {
			reserve.Weight = 1
		}
		backends = append(backends, reserve)
	}
	return backends
}

func (b *builder) aiService(s *gangwayv1alpha1.AIService, gateway types.NamespacedName) (result policyResult) {
	endpoint, rule := b.providerEndpoint(s.Spec.Endpoint, gateway)
	if rule != "" {
		result.invalid = policyProblem{gatewayv1.PolicyReasonInvalid, "spec.endpoint: " + rule}
		return result
	}
	unresolved := func(reason gatewayv1.PolicyConditionReason, message string) policyResult {
		return policyResult{unresolved: policyProblem{reason, message}, invalid: policyProblem{gatewayv1.PolicyReasonInvalid, message}}
	}
	config, value := providerConfig(&s.Spec, *endpoint), ""
	if name := s.Spec.CAConfigMap; name != "" {
		var problem policyProblem
		const envoy = false // It gets no AIServices.
		config.Authorities, problem = b.authorities(s.Namespace, &gatewayv1.LocalObjectReference{Kind: kindConfigMap, Name: gatewayv1.ObjectName(name)}, envoy)
		if problem.found() {
			return unresolved(problem.reason, "spec.caConfigMap: "+problem.message+"; provide it with the key ca.crt, or remove the field")
		}
	}
	if config.PromptCache != "" && config.Format != aiservice.Anthropic {
		result.note = "spec.promptCache has no effect, because it is only for the format anthropic; remove it"
	}
	if auth := s.Spec.Auth; auth != nil {
		credential, problem := b.credential(s.Namespace, auth, endpoint)
		if problem != "" {
			return unresolved(reasonInvalidCredential, problem)
		}
		if config.Header, value = credentialHeader(auth, config.Format, credential); endpoint.Scheme == "http" {
			result.note = "Its credential is sent without TLS; use an endpoint with https"
		}
	}
	result.filters = []ir.Filter{newFilter(aiservice.Filter, config, []byte(value))}
	return result
}

// providerEndpoint returns a URL, or the rule that it breaks. Only data planes can check the addresses of a name.
func (b *builder) providerEndpoint(text string, gateway types.NamespacedName) (endpoint *url.URL, rule string) {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Hostname() == "" || u.User != nil || strings.Contains(text, " ") {
		return nil, "must be a URL with a host and without spaces, such as https://api.openai.com/v1"
	}
	if port, err := strconv.ParseUint(cmp.Or(u.Port(), "443"), 10, 16); err != nil || port == 0 || port == ir.AdminPort {
		return nil, fmt.Sprintf("the port %s must be from 1 to 65535, and not %d, which data planes use; use another one", u.Port(), ir.AdminPort)
	}
	for _, operation := range []string{"/chat/completions", "/messages"} {
		if strings.HasSuffix(strings.TrimRight(u.Path, "/"), operation) {
			return nil, fmt.Sprintf("the path %q must be the base of the API; remove %s", u.Path, operation)
		}
	}
	if strings.EqualFold(u.Hostname(), "localhost") {
		return nil, "localhost is the data plane itself; use another host"
	}
	if address, err := netip.ParseAddr(u.Hostname()); err == nil {
		// An invalid range allows nothing, and the Gateway reports it.
		guard := egress.Guard{
			Private: egress.ParseRanges(b.parameter(gateway, "allowedPrivateRanges")),
			Cluster: egress.ParseRanges(b.parameter(gateway, egress.ClusterParameter)),
		}
		if err := guard.Check(address); err != nil {
			return nil, err.Error()
		}
	}
	return u, ""
}

// withClusterRanges adds the addresses that no provider may have to a sorted list. No route refers to this Filter, so a
// data plane without it serves all routes.
func (g *gateway) withClusterRanges(filters []ir.Filter, ranges string) []ir.Filter {
	if ranges == "" || !slices.ContainsFunc(filters, func(f ir.Filter) bool { return f.Name == aiservice.Filter }) {
		return filters
	}
	if ranges != g.ranges { // There can be one for each node, and each change of an endpoint leads here.
		g.ranges, g.rangesFilter = ranges, newFilter(egress.ClusterFilter, egress.ParseRanges(ranges), nil)
	}
	return g.withFilter(filters, g.rangesFilter)
}

// providerConfig relies on the CRD for valid durations.
func providerConfig(s *gangwayv1alpha1.AIServiceSpec, base url.URL) aiservice.Config {
	c := aiservice.Config{Model: s.Model, Format: s.Format, Fallback: s.Fallback, PromptCache: s.PromptCache}
	if c.Format == "" && slices.Contains([]string{aiservice.Anthropic, aiservice.Ollama}, s.Provider) {
		c.Format = s.Provider
	}
	// The provider openai does not tell: many declare an engine so.
	if c.Format == "" && base.Hostname() == "api.openai.com" {
		c.Format = aiservice.OpenAI
	}
	// Anthropic's clients add the version to a base URL, and OpenAI's do not.
	if path := strings.TrimRight(base.Path, "/"); path == "" || c.Format == aiservice.Anthropic && !strings.HasSuffix(path, "/v1") {
		base.Path = path + "/v1"
	}
	if c.URL = base.String(); c.Format == aiservice.Anthropic {
		c.MaxTokens = cmp.Or(s.DefaultMaxTokens, defaultMaxTokens)
	}
	c.Timeout, _ = time.ParseDuration(s.Timeout)
	if s.Retry != nil {
		c.Retries = int(ptr.Deref(s.Retry.MaxRetries, 0))
		c.Backoff, _ = time.ParseDuration(s.Retry.Backoff)
	}
	if p := s.Parameters; p != nil {
		c.Set = map[string]json.RawMessage{}
		for _, set := range p.Set {
			c.Set[string(set.Name)] = set.Value.Raw
		}
		for _, name := range p.Drop {
			c.Drop = append(c.Drop, string(name))
		}
	}
	return c
}

// credential returns that of a Secret, or a problem, which says nothing about a Secret that does not allow its use.
func (b *builder) credential(namespace string, auth *gangwayv1alpha1.AIServiceAuth, endpoint *url.URL) (credential, problem string) {
	const label = gangwayv1alpha1.LabelAIService
	secret := b.secret(types.NamespacedName{Namespace: namespace, Name: auth.Secret})
	if secret == nil || secret.Labels[label] == "" {
		return "", fmt.Sprintf("spec.auth.secret: Secret %s does not exist, or lacks the label %s; create it, and label it with the host of the endpoint or with true",
			auth.Secret, label)
	}
	if host := secret.Labels[label]; host != "true" && (endpoint.Scheme != "https" || !strings.EqualFold(host, endpoint.Hostname())) {
		return "", fmt.Sprintf("spec.auth.secret: the label %s of Secret %s allows only https://%s; change the endpoint or the label", label, auth.Secret, host)
	}
	switch credential, problem = readCredential(secret.Data[auth.Key]); {
	case problem != "":
	case auth.Type == "Basic" && !strings.Contains(credential, ":"):
		problem = "must have the form USER:PASSWORD with the type Basic; store it so, without base64"
	default:
		return credential, ""
	}
	return "", fmt.Sprintf("spec.auth.key: %q in Secret %s %s", auth.Key, auth.Secret, problem)
}

// readCredential returns a value of a Secret as a header can have it, or what is wrong with it.
func readCredential(value []byte) (credential, problem string) {
	// Editors add a line ending, and some a byte order mark.
	switch credential = strings.TrimSpace(strings.TrimPrefix(string(value), "\uFEFF")); {
	case credential == "":
		return "", "is missing or empty; add it"
	case len(credential) > maxCredential, strings.ContainsFunc(credential, func(r rune) bool { return r < ' ' || r == 0x7f }):
		return "", "must be one line of at most 16 KiB in UTF-8; store only the credential"
	}
	return credential, ""
}

func credentialHeader(auth *gangwayv1alpha1.AIServiceAuth, format, credential string) (name, value string) {
	switch {
	case auth.Type == "Basic":
		return "Authorization", "Basic " + base64.StdEncoding.EncodeToString([]byte(credential))
	case auth.Type == "Bearer", auth.Type == "" && format != aiservice.Anthropic:
		return "Authorization", "Bearer " + strings.TrimPrefix(credential, "Bearer ")
	}
	return cmp.Or(auth.Header, "X-Api-Key"), credential
}
