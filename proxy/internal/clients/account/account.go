// Package account identifies a request's client under the TokenPolicies of its route. Find returns the request's
// accounts, one for each policy. Rate limits, queueing and metering work with these accounts, and never see the
// request's credentials.
package account

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

// Account is a request's client and user as one TokenPolicy sees them, together with that policy.
type Account struct {
	*Policy
	Identity
	// User is the canonical name of the individual user on whose behalf the client sent the request. It can be empty.
	User string
	// finder is the policy that FoundBy names. Its issuers determine how the user's name is compared.
	finder *Policy
	// Subject is ISSUER#SUBJECT if the client used a token. KeyEnds holds the last characters of the client's API key,
	// if they are known.
	Subject, KeyEnds string
}

// MaxOpen returns how many requests the client may have open at once, or 0 for no limit.
func (a Account) MaxOpen() int { return int(a.TermsOf(a.Client).MaxOpenRequests) }

// ReadsBodies reports whether enforcing the account's limits requires reading the request body.
func (a Account) ReadsBodies() bool {
	isLimited := a.Limits() || a.MaxOpen() > 0
	scopeIsInBody := a.Scope == tokenpolicy.ScopeModel || a.Scope == tokenpolicy.ScopeUser && a.Subject == "" && a.User == ""
	return a.LimitsTokens() || isLimited && scopeIsInBody
}

// Counter returns the key of the rate limit counter for a request to a backend cluster. The payload can be nil.
func (a Account) Counter(cluster string, isModel bool, p *payload.Request) ratelimit.Key {
	if a.Scope == tokenpolicy.ScopeModel {
		key := ratelimit.Key{Owner: a.Name + ":" + modelCounter(cluster)}
		// Use the body's model name only if the backend is not a model. A model's server may accept any name, so a
		// client could invent names to get fresh counters.
		if p != nil && !isModel {
			key.Part = ratelimit.PartOf(p.Text(payload.Model))
		}
		return key
	}
	key := ratelimit.Key{Owner: a.Name + ":" + a.FoundBy + ":" + a.Client}
	switch {
	case a.Scope != tokenpolicy.ScopeUser:
	case a.Subject != "":
		// Use the token's subject, so that its holder cannot get fresh counters by naming other users in the body.
		key.Part = ratelimit.PartOf(a.Subject)
	case a.User != "":
		// The prefix separates this counter from the counters of users named in a body, so that another caller cannot
		// exhaust it by naming this user.
		key.Part = "user-" + ratelimit.PartOf(a.User)
	case p != nil:
		key.Part = ratelimit.PartOf(UserInBody(p))
	}
	return key
}

// modelCounter returns the counter name for a backend cluster. A model and its Service share a counter, but an
// AIService with the same name has its own.
func modelCounter(cluster string) string {
	if xdsname.IsProvider(cluster) {
		return "AIService/" + xdsname.Model(cluster)
	}
	return xdsname.Model(cluster)
}

// Accounts holds one Account for each TokenPolicy that applies to a route, starting with the Gateway's policy.
type Accounts []Account

// Verified returns the first account that has a client, or the zero Account. Only the first account identifies the
// client, so that a lower-level policy cannot split one client into many.
func (all Accounts) Verified() Account {
	for _, a := range all {
		if a.Client != "" {
			return a
		}
	}
	return Account{}
}

// Payer returns the single account under which a request is recorded, however many policies apply. It is the first
// account that has a client or, if none has, the first account. The list must not be empty.
func (all Accounts) Payer() Account { return cmp.Or(all.Verified(), all[0]) }

// Priority returns the lowest priority that any policy gives the client, or 0 if none sets a priority. A policy
// therefore cannot raise a priority that another policy has set.
func (all Accounts) Priority() int {
	lowest, found := 0, false
	for _, a := range all {
		if p := a.TermsOf(a.Client).Priority; p != nil && (!found || int(*p) < lowest) {
			lowest, found = int(*p), true
		}
	}
	return lowest
}

// MaxOutputTokens returns the lowest output token cap among most and those that the policies give the client. For the
// argument and the result, 0 means that there is no cap.
func (all Accounts) MaxOutputTokens(most int64) int64 {
	for _, a := range all {
		if own := int64(a.TermsOf(a.Client).MaxOutputTokens); own > 0 && (most == 0 || own < most) {
			most = own
		}
	}
	return most
}

// ReadBodies reports whether any account needs the request body, to enforce its limits or to record usage.
func (all Accounts) ReadBodies() bool {
	return slices.ContainsFunc(all, Account.ReadsBodies) || all.KeepUsage()
}
