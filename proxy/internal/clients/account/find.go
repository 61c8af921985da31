package account

import (
	"context"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/oidc"
)

// Identity says who a request is from. It is empty if no policy asks.
type Identity struct {
	// Client is the name of the client, and FoundBy the policy that knows it, as NAMESPACE/NAME. Two policies can have
	// different clients of one name.
	FoundBy, Client string
}

// Label returns the client as metrics have it. The unlisted clients of an issuer can be any number, so they share its URL.
func (i Identity) Label() string { return oidc.GroupOf(i.Client) }

// Refusal says why a policy knows no client for a request. The Message is for the client.
type Refusal struct {
	Code, Message string
	insight       credentialMatch
}

// credentialMatch is how much of a request's credentials a policy has recognised.
type credentialMatch int

const (
	knowsNothing credentialMatch = iota
	knowsForm
	knowsIssuer
	knowsCredential
)

func (r *Refusal) Error() string { return r.Message }

// IsAboutUser reports whether the credential is valid, and only the name of the user is not.
func (r *Refusal) IsAboutUser() bool { return r.Code == codeInvalidUser }

// SaysMoreThan reports whether a refusal is of more use to the client than another, which can be nil. A credential is wrong for
// all policies but its own, and only that one can say that it has expired.
func (r *Refusal) SaysMoreThan(other *Refusal) bool {
	if other == nil {
		return r.insight > knowsNothing
	}
	return r.insight > other.insight
}

var (
	errNoKey    = &Refusal{"missing_api_key", "the request has no API key; send the header Authorization: Bearer KEY", knowsNothing}
	errWrongKey = &Refusal{"invalid_api_key", "the API key is not valid for this route", knowsNothing}
)

// Find is the one place that says who a request is from, and whether the policies of a route admit that client. It returns an
// account for each of the policies.
//
// If a policy refuses the request, Find returns the accounts under the policies before it, and a *Refusal. If a private
// policy does not list the client, Find returns the account under that policy too, and ErrNotAllowed. A policy refuses the name of a user
// only for a client that it admits. Find then returns that account too, so that the access log can name the client. Any other error
// says that a policy cannot be enforced. Find counts nothing, so it can be asked about routes that the request does not take.
func Find(ctx context.Context, policies []*Policy, sent *Credentials) (Accounts, error) {
	// A policy without keys has the client of the one above it. Keys from below would let a route multiply a limit.
	var who Account
	accounts := make(Accounts, 0, len(policies))
	for _, policy := range policies {
		if policy.Err != nil {
			return accounts, policy.Err
		}
		var refusal *Refusal
		if policy.APIKeys {
			who, refusal = policy.identify(ctx, sent, policies)
		}
		if refusal != nil && !refusal.IsAboutUser() {
			return accounts, refusal
		}
		who.Policy = policy.For(who.Client)
		accounts = append(accounts, who)
		if err := policy.checkAllowed(who.Client); err != nil {
			return accounts, err
		}
		if refusal != nil {
			return accounts, refusal
		}
	}
	return accounts, nil
}

// identify returns the account for the first credential that the policy knows. Keys come before tokens.
func (p *Policy) identify(ctx context.Context, sent *Credentials, ofRoute []*Policy) (Account, *Refusal) {
	client, key, refusal := p.findKey(sent)
	if refusal == nil {
		user, invalidName := p.userOfKey(client, key, sent)
		return Account{Identity: Identity{p.Name, client}, User: spending.CanonicalUser(user), spelling: user, KeyEnds: key.Ends}, invalidName
	}
	if p.verifier == nil {
		return Account{}, refusal
	}
	user, refusal := p.userOfToken(ctx, sent, refusal)
	who := Account{Identity: Identity{p.Name, user.Client}, Subject: user.ID}
	if sent.keepsUser || slices.ContainsFunc(ofRoute, (*Policy).asksForUsers) {
		who.User, who.spelling = user.Name, user.Spelling
	}
	return who, refusal
}

// findKey reads the data plane's own clock, so a key expires on time without a control plane.
func (p *Policy) findKey(sent *Credentials) (client string, _ tokenpolicy.Key, _ *Refusal) {
	if sent.isEmpty() {
		return "", tokenpolicy.Key{}, errNoKey
	}
	refusal := errWrongKey
	for _, hash := range sent.hashes {
		client = p.Keys[hash]
		if client == "" {
			continue
		}
		key := p.keyDetails[hash]
		if key.Expires.IsZero() || time.Now().Before(key.Expires) {
			return client, key, nil
		}
		refusal = &Refusal{"expired_api_key", "the API key expired at " + key.Expires.UTC().Format(time.RFC3339) + "; ask for a new one", knowsCredential}
	}
	return "", tokenpolicy.Key{}, refusal
}
