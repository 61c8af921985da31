// Package token translates a TokenPolicy into filters for authentication, rate limits, budgets and cache isolation.
package token

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/gateway/translate/internal/policy"
	"github.com/gangway-serving/gangway/gateway/translate/internal/report"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/internal/gateway/tokenpolicycheck"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// Kind describes TokenPolicy to the translator.
var Kind = policy.Kind{Name: gangwayv1alpha1.TokenPolicyKind, Targets: policy.RouteTargets, Translate: policy.Typed(translate)}

// These are the reasons in a TokenPolicy's ResolvedRefs condition for problems with its API keys.
const (
	reasonKeysNotFound = "SecretNotFound"
	reasonInvalidKeys  = "InvalidKeys"
)

func translate(c *objectindex.Cluster, p *gangwayv1alpha1.TokenPolicy, gateway types.NamespacedName) policy.Result {
	config := configOf(&p.Spec)
	config.Spending = policies.Spending(&p.Spec)
	if config.Spending != nil {
		config.Spending.Gateway = gateway.String()
	}
	isolation, withoutKey := isolationFilters(c, &p.Spec, gateway)
	result := policy.Result{IsAccessPolicy: rejectsRequests(&p.Spec, &config) || len(isolation) > 0, Authenticates: config.APIKeys}
	if withoutKey.Found() {
		result.IsAccessPolicy, result.Invalid = true, withoutKey
	}
	result.IsPrivate = config.AllowedClients != nil
	var hashes []byte
	var users usersOfKeys
	if config.APIKeys {
		hashes = []byte("{}")
	}
	switch {
	case p.Spec.APIKeys != nil:
		keys, problem := apiKeys(c, p)
		if keys == nil {
			result.Invalid, result.Unresolved = report.New(gatewayv1.PolicyReasonInvalid, problem.Message), problem
			return result
		}
		result.Unresolved = cmp.Or(problem, unknownClient(p, keys))
		hashes, _ = json.Marshal(keys) // A map of strings cannot fail to encode.
		users = usersOf(keys)
	case len(p.Spec.JWT) > 0:
		result.Unresolved = unknownClient(p, nil)
	}
	tokens := oidcConfigOf(c, p)
	config.Issuers, result.Issuers, result.Unresolved = tokens.issuers, tokens.toFetch, tokens.combinedProblem(result.Unresolved)
	result.Filters = append([]ir.Filter{policy.NewFilter(tokenpolicy.Filter, config, hashes)}, isolation...)
	if result.IsPrivate {
		result.Filters = append(result.Filters, policy.NewFilter(tokenpolicy.AllowedClientsFilter, struct{}{}, nil))
	}
	hasValkey := c.Parameter(gateway, "rateLimitStore") != ""
	result.Note = strings.TrimSpace(describeCounters(&config, hasValkey) + " " + describeUsage(&config, users, hasValkey))
	result.Note = strings.TrimSpace(result.Note + " " + describeIsolation(&p.Spec))
	result.Ignored = users.ignoredFields(&p.Spec)
	result.UsageAtRisk = usageAtRisk(&config, hasValkey)
	if config.Scope == tokenpolicy.ScopeModel && len(policies.ClientRates(&p.Spec)) > 0 {
		result.Ignored.Add("spec.clients: their limits have no effect with scope: model, where all clients share a counter; use another scope")
	}
	return result
}

// rejectsRequests reports whether a policy can reject a request, rather than only count it or warn about it.
func rejectsRequests(s *gangwayv1alpha1.TokenPolicySpec, c *tokenpolicy.Config) bool {
	for _, budget := range policies.Budgets(s) {
		if budget.OnLimit != tokenpolicy.Warn {
			return true
		}
	}
	enforcesLimits := c.OnLimit != tokenpolicy.Warn && (c.LimitsAnyClient() || c.LimitsOpenRequests())
	return c.APIKeys || c.AllowedClients != nil || len(c.Models) > 0 || enforcesLimits
}

func configOf(s *gangwayv1alpha1.TokenPolicySpec) tokenpolicy.Config {
	c := tokenpolicy.Config{
		APIKeys: policies.Authenticates(s), TokensPerMinute: s.TokensPerMinute, TokensPerHour: s.TokensPerHour, RequestsPerMinute: s.RequestsPerMinute,
		Burst: s.Burst, Scope: cmp.Or(s.Scope, tokenpolicy.ScopeAPIKey), OnLimit: cmp.Or(s.OnLimit, tokenpolicy.Reject),
		Priority: s.Priority, MaxOpenRequests: s.MaxOpenRequests, MaxOutputTokens: s.MaxOutputTokens, Clients: map[string]tokenpolicy.Terms{},
		Models: map[string][]string{}, UserHeaders: map[string]string{}, AllowedClients: s.AllowedClients,
	}
	for _, client := range s.Clients {
		c.Clients[client.Name] = tokenpolicy.Terms{Priority: client.Priority, MaxOpenRequests: client.MaxOpenRequests, MaxOutputTokens: client.MaxOutputTokens}
		if client.Models != nil {
			c.Models[client.Name] = *client.Models
		}
		if client.UserHeader != "" {
			c.UserHeaders[client.Name] = client.UserHeader
		}
	}
	if c.Scope != tokenpolicy.ScopeModel {
		c.ClientRates = policies.ClientRates(s)
	}
	if c.LimitsTokens() || len(c.ClientRates) > 0 {
		c.ReservedOutputTokens = cmp.Or(s.ReservedOutputTokens, 4096)
	}
	if c.OnLimit == tokenpolicy.Queue {
		queue := ptr.Deref(s.Queue, gangwayv1alpha1.TokenPolicyQueue{})
		c.QueueLength, c.QueueSeconds = cmp.Or(queue.MaxRequests, 100), cmp.Or(queue.TimeoutSeconds, 60)
	}
	return c
}

// apiKeys returns the API keys in a policy's Secret. It returns nil if the Secret does not exist and the policy has no
// other way to identify clients. An empty Secret is valid, so that the last key can be revoked.
func apiKeys(c *objectindex.Cluster, p *gangwayv1alpha1.TokenPolicy) (tokenpolicy.Keys, report.Problem) {
	name := types.NamespacedName{Namespace: p.Namespace, Name: p.Spec.APIKeys.Secret}
	subject := fmt.Sprintf("spec.apiKeys.secret: the Secret %s", name)
	secret := c.Secrets.Get(name)
	if secret == nil {
		missing := subject + " does not exist; create it with an entry CLIENT=KEY for each client"
		if len(p.Spec.JWT) > 0 {
			return tokenpolicy.Keys{}, report.New(reasonKeysNotFound, missing+". Until then, only tokens are accepted")
		}
		return nil, report.New(reasonKeysNotFound, missing)
	}
	keys, problems := tokenpolicy.ReadKeys(secret.Data)
	switch {
	case len(problems) > 0:
		return keys, report.Newf(reasonInvalidKeys, "%s contains keys that are rejected with status 401 (1 of %d): %s", subject, len(problems), problems[0])
	case len(keys) == 0 && len(p.Spec.JWT) == 0:
		return keys, report.New(reasonInvalidKeys, subject+" is empty, so all requests are rejected with status 401; add an entry CLIENT=KEY")
	}
	return keys, report.Problem{}
}

// unknownClient returns a problem if a policy that authenticates its own clients names a client that does not exist.
// Package crosscheck does this check for the other policies.
func unknownClient(p *gangwayv1alpha1.TokenPolicy, keys tokenpolicy.Keys) report.Problem {
	if mistakes := tokenpolicycheck.UnknownClients(p, tokenpolicycheck.NewAuthenticator(p, keys)); len(mistakes) > 0 {
		return report.New(conditions.ReasonUnknownClient, tokenpolicycheck.Message(mistakes))
	}
	return report.Problem{}
}

func describeCounters(c *tokenpolicy.Config, hasValkey bool) string {
	var notes []string
	switch {
	case !c.LimitsAnyClient():
	case hasValkey:
		notes = append(notes, conditions.SharedLimitsNote)
	default:
		notes = append(notes, "Limits apply to each proxy Pod separately; set the Gateway's parameter rateLimitStore to share them.")
	}
	if c.LimitsOpenRequests() {
		notes = append(notes, "maxOpenRequests applies to each proxy Pod separately.")
	}
	if len(notes) > 0 && !c.APIKeys && c.Scope == tokenpolicy.ScopeAPIKey {
		notes = append(notes, "All requests share one counter, unless a higher-level TokenPolicy has apiKeys.")
	}
	return strings.Join(notes, " ")
}
