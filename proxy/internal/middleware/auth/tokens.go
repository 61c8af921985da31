package auth

import (
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/oidc"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

// tokenRule decides which OIDC tokens are removed from a route's requests. Unlike an API key, a token is removed even
// if it is not valid, because it may be valid elsewhere or a minute later.
type tokenRule struct {
	all       *account.Policies
	ofRoute   []*account.Policy
	receivers []string
	toModel   bool
}

func newTokenRule(all *account.Policies, ofRoute []*account.Policy, receivers []string, t middleware.Target) tokenRule {
	rule := tokenRule{all: all, ofRoute: ofRoute, receivers: receivers}
	rule.toModel = slices.ContainsFunc(clusters(t), func(name string) bool { return t.Config.Table.Clusters[name].Model || xdsname.IsProvider(name) })
	return rule
}

// removesForeign reports whether tokens that belong to the policies of other routes are also removed from the request.
// That happens only on routes that a client can reach by a model's name. The restriction is needed because any team can
// name any issuer and audience in a policy, and could otherwise strip the tokens from requests to an application that
// validates them itself.
func (rule tokenRule) removesForeign(req *request.Request) bool {
	return (rule.toModel || req.Model.SelectsRoute) && len(rule.all.TokenOwners()) > 0
}

func (rule tokenRule) removes(req *request.Request, credential string) bool {
	hasIssuers := slices.ContainsFunc(rule.ofRoute, func(p *account.Policy) bool { return len(p.Issuers) > 0 })
	if !hasIssuers && !rule.removesForeign(req) || !oidc.IsToken(credential) {
		return false
	}
	t, err := oidc.Parse(credential)
	if err != nil {
		return false
	}
	isOfRoute := slices.ContainsFunc(rule.ofRoute, func(p *account.Policy) bool { return p.HasIssuerOf(t) })
	switch {
	case isOfRoute:
		return true
	case rule.toModel:
		// A token identifies its user and can be valid far beyond the Gateway, so it is removed even for a model in the
		// policy's own namespace.
		return len(rule.all.TokenOwners().Of(t)) > 0
	}
	return rule.removesForeign(req) && rule.all.TokenOwners().Foreign(t, rule.receivers)
}
