package auth

import (
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/clients/oidc"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

// tokenRule says which tokens of issuers must not pass a route. Unlike a key, a token need not be valid for that: it may be so
// elsewhere, or a minute later.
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

// guardsForeign reports whether the tokens for the policies of other routes are removed too. Any team can name any issuer and
// audience, and could so take the tokens from an application that checks them itself. So this holds only where a client can
// arrive by the name of a model.
func (rule tokenRule) guardsForeign(req *request.Request) bool {
	return (rule.toModel || req.Model.SelectsRoute) && len(rule.all.TokenOwners()) > 0
}

func (rule tokenRule) removes(req *request.Request, credential string) bool {
	hasIssuers := slices.ContainsFunc(rule.ofRoute, func(p *account.Policy) bool { return len(p.Issuers) > 0 })
	if !hasIssuers && !rule.guardsForeign(req) || !oidc.IsToken(credential) {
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
		// A token says who its user is, and can be valid far beyond the Gateway. So even a model of the policy's namespace gets none.
		return len(rule.all.TokenOwners().Of(t)) > 0
	}
	return rule.guardsForeign(req) && rule.all.TokenOwners().Foreign(t, rule.receivers)
}
