// Package account says who a client is under the TokenPolicies of its route. Find gives the accounts of a request. Limits, the
// queue and metering read them, and know nothing of its credentials.
package account

import (
	"cmp"
	"slices"

	"github.com/gangway-serving/gangway/internal/inference/payload"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
)

// Account is a client under one TokenPolicy.
type Account struct {
	*Policy
	Identity
	// User is the canonical name of the person within the client. It can be empty.
	User string
	// spelling is User as the credential or the header spelled it.
	spelling string
	// Subject is ISSUER#SUBJECT of a token, and KeyEnds has the last characters of an API key if they are known.
	Subject, KeyEnds string
}

// MaxOpen returns how many requests the client may have open, or 0 for any number.
func (a Account) MaxOpen() int { return int(a.TermsOf(a.Client).MaxOpenRequests) }

// ReadsBodies reports whether the limits of the account depend on what a request says.
func (a Account) ReadsBodies() bool {
	isLimited := a.Limits() || a.MaxOpen() > 0
	scopeIsInBody := a.Scope == tokenpolicy.ScopeModel || a.Scope == tokenpolicy.ScopeUser && a.Subject == "" && a.User == ""
	return a.LimitsTokens() || isLimited && scopeIsInBody
}

// Counter returns the key under which the limits count a request to a cluster. The payload can be nil.
func (a Account) Counter(cluster string, isModel bool, p *payload.Request) ratelimit.Key {
	if a.Scope == tokenpolicy.ScopeModel {
		key := ratelimit.Key{Owner: a.Name + ":" + modelCounter(cluster)}
		// The server of one model may answer to any name, so there a client could invent names to get new counters.
		if p != nil && !isModel {
			key.Part = ratelimit.PartOf(p.Text(payload.Model))
		}
		return key
	}
	key := ratelimit.Key{Owner: a.Name + ":" + a.FoundBy + ":" + a.Client}
	switch {
	case a.Scope != tokenpolicy.ScopeUser:
	case a.Subject != "":
		// The holder of a token must not get new counters by naming other users in the body.
		key.Part = ratelimit.PartOf(a.Subject)
	case a.User != "":
		// The prefix keeps this counter apart from the counters of users named in a body, so nobody can use it up by naming this user.
		key.Part = "user-" + ratelimit.PartOf(a.User)
	case p != nil:
		key.Part = ratelimit.PartOf(UserInBody(p))
	}
	return key
}

// modelCounter is the same for a model and its Service, but not for an AIService of that name.
func modelCounter(cluster string) string {
	if xdsname.IsProvider(cluster) {
		return "AIService/" + xdsname.Model(cluster)
	}
	return xdsname.Model(cluster)
}

// Accounts has one Account for each TokenPolicy of a route, that of the Gateway first.
type Accounts []Account

// Verified returns the first account with a client, or the zero Account. Only the first identifies the client, so that a
// policy further down cannot split one client into many.
func (all Accounts) Verified() Account {
	for _, a := range all {
		if a.Client != "" {
			return a
		}
	}
	return Account{}
}

// Payer returns the account under which a request is recorded, once for all its policies. There must be one.
func (all Accounts) Payer() Account { return cmp.Or(all.Verified(), all[0]) }

// Priority returns the lowest priority that a policy gives the client, or 0. So no policy can raise what another has set.
func (all Accounts) Priority() int {
	lowest, found := 0, false
	for _, a := range all {
		if p := a.TermsOf(a.Client).Priority; p != nil && (!found || int(*p) < lowest) {
			lowest, found = int(*p), true
		}
	}
	return lowest
}

// ReadBodies reports whether the limits or the usage of any account depend on what a request says.
func (all Accounts) ReadBodies() bool {
	return slices.ContainsFunc(all, Account.ReadsBodies) || all.KeepUsage()
}
