// Package provider translates an AIService. An AIService is both a backend and a policy that targets itself, whose
// filter sends the requests to a hosted model provider.
package provider

import (
	"cmp"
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
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
)

// Kind describes AIService to the translator, as a policy that targets itself.
var Kind = policy.Kind{Name: objectindex.AIService, Targets: []string{objectindex.AIService}, Translate: policy.Typed(translate)}

const defaultMaxTokens = 4096

func translate(c *objectindex.Cluster, s *gangwayv1alpha1.AIService, gateway types.NamespacedName) (result policy.Result) {
	endpoint, rule := endpointOf(c, s.Spec.Endpoint, gateway)
	if rule != "" {
		result.Invalid = report.New(gatewayv1.PolicyReasonInvalid, "spec.endpoint: "+rule)
		return result
	}
	config, value := configOf(&s.Spec, *endpoint), ""
	if name := s.Spec.CAConfigMap; name != "" {
		const envoy = false // Envoy does not support AIServices.
		pem, problem := policy.Authorities(c, types.NamespacedName{Namespace: s.Namespace, Name: name}, envoy)
		if problem.Found() {
			return unresolved(problem.Reason, "spec.caConfigMap: "+problem.Message+"; provide it with the key ca.crt, or remove the field")
		}
		config.Authorities = pem
	}
	var notes []string
	if note := proxyNote(c, endpoint, gateway); note != "" {
		notes = append(notes, note)
	}
	if auth := s.Spec.Auth; auth != nil {
		credential, problem := credentialOf(c, s.Namespace, auth, endpoint)
		if problem != "" {
			return unresolved(policy.ReasonInvalidCredential, problem)
		}
		config.Header, value = credentialHeader(auth, config.Format, credential)
		if endpoint.Scheme == "http" {
			notes = append(notes, "Its credential is sent without TLS; use an https endpoint")
		}
	}
	if config.PromptCache != "" && config.Format != aiservice.Anthropic {
		notes = append(notes, "spec.promptCache has no effect, because it applies only to the anthropic format; remove it")
	}
	result.Note = strings.Join(notes, ". ")
	result.Filters = []ir.Filter{policy.NewFilter(aiservice.Filter, config, []byte(value))}
	return result
}

func unresolved(reason, message string) policy.Result {
	return policy.Result{Unresolved: report.New(reason, message), Invalid: report.New(gatewayv1.PolicyReasonInvalid, message)}
}

// endpointOf parses and validates a provider's URL. If the URL is invalid, it returns the rule that the URL violates.
// It applies the address restrictions only to a literal IP address, because only the proxy Pods can check what a
// hostname resolves to.
func endpointOf(c *objectindex.Cluster, text string, gateway types.NamespacedName) (endpoint *url.URL, rule string) {
	u, err := url.Parse(text)
	if err != nil || u.Scheme != "https" && u.Scheme != "http" || u.Hostname() == "" || u.User != nil || strings.Contains(text, " ") {
		return nil, "must be a URL with a host and without spaces, such as https://api.openai.com/v1"
	}
	if port, err := strconv.ParseUint(cmp.Or(u.Port(), "443"), 10, 16); err != nil || port == 0 || port == ir.AdminPort {
		return nil, fmt.Sprintf("the port %s must be from 1 to 65535, and not %d, which proxy Pods use; use another port", u.Port(), ir.AdminPort)
	}
	for _, operation := range []string{"/chat/completions", "/messages"} {
		if strings.HasSuffix(strings.TrimRight(u.Path, "/"), operation) {
			return nil, fmt.Sprintf("the path %q must be the API's base path; remove %s", u.Path, operation)
		}
	}
	if strings.EqualFold(u.Hostname(), "localhost") {
		return nil, "localhost is the proxy Pod itself; use another host"
	}
	if address, err := netip.ParseAddr(u.Hostname()); err == nil {
		if err := egressGuardOf(c, gateway).Check(address); err != nil {
			return nil, err.Error()
		}
	}
	return u, ""
}

// egressGuardOf returns the outbound address restrictions that a Gateway's proxy Pods enforce. An invalid range does
// not allow any address, and the Gateway's status reports it.
func egressGuardOf(c *objectindex.Cluster, gateway types.NamespacedName) egress.Guard {
	return egress.Guard{
		Private: egress.ParseRanges(c.Parameter(gateway, "allowedPrivateRanges")),
		Cluster: egress.ParseRanges(c.Parameter(gateway, egress.ClusterParameter)),
	}
}

// proxyNote returns a note that explains why the proxy Pods cannot use the outbound HTTP proxy, or "". The AIService
// stays accepted, because its hostname may resolve to an address that bypasses the HTTP proxy.
func proxyNote(c *objectindex.Cluster, endpoint *url.URL, gateway types.NamespacedName) string {
	proxy := c.HTTPProxy(gateway)
	if proxy.Problem == "" || gateway.Name == "" || proxy.IsBypassedBy(endpoint.Hostname(), egressGuardOf(c, gateway)) {
		return ""
	}
	return "Unless its address bypasses the HTTP proxy, its requests fail: " + proxy.Problem
}

// configOf returns the provider filter's configuration for an AIService. It relies on the CRD to validate the
// durations.
func configOf(s *gangwayv1alpha1.AIServiceSpec, base url.URL) aiservice.Config {
	c := aiservice.Config{Model: s.Model, Format: s.Format, Fallback: s.Fallback, PromptCache: s.PromptCache}
	if c.Format == "" && slices.Contains([]string{aiservice.Anthropic, aiservice.Ollama}, s.Provider) {
		c.Format = s.Provider
	}
	// Go by the hostname, because many users also declare a self-hosted engine with "provider: openai".
	if c.Format == "" && base.Hostname() == "api.openai.com" {
		c.Format = aiservice.OpenAI
	}
	// Anthropic's clients append the version to the base URL, whereas OpenAI's clients do not.
	if path := strings.TrimRight(base.Path, "/"); path == "" || c.Format == aiservice.Anthropic && !strings.HasSuffix(path, "/v1") {
		base.Path = path + "/v1"
	}
	c.URL = base.String()
	if c.Format == aiservice.Anthropic {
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
