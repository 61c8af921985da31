package account

import (
	"context"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/spending"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/oidc"
)

// Identity names the client that sent a request. It is empty if no policy requires authentication.
type Identity struct {
	// Client is the client's name, and FoundBy is the NAMESPACE/NAME of the policy that identified it. Two policies can
	// have different clients with the same name.
	FoundBy, Client string
}

// Label returns the client's name for use in metrics. An OIDC issuer can have any number of clients that the policy
// does not list, so they all use the issuer's URL.
func (i Identity) Label() string { return oidc.GroupOf(i.Client) }

// Refusal is the error with which a policy rejects a request's credentials or user name. Message is meant to be shown
// to the client.
type Refusal struct {
	Code, Message string
	match         credentialMatch
}

// credentialMatch ranks how much of a request's credentials a policy has recognized. It selects the most helpful of
// several rejections.
type credentialMatch int

const (
	knowsNothing credentialMatch = iota
	knowsForm
	knowsIssuer
	knowsCredential
)

func (r *Refusal) Error() string { return r.Message }

// IsAboutUser reports whether the credential is valid, and the request was rejected only for an invalid user name.
func (r *Refusal) IsAboutUser() bool { return r.Code == codeInvalidUser }

// SaysMoreThan reports whether r is more helpful to the client than the other Refusal, which can be nil. Only the
// policy that a credential belongs to can explain, for example, that the credential has expired. Every other policy
// rejects the credential as unknown.
func (r *Refusal) SaysMoreThan(other *Refusal) bool {
	if other == nil {
		return r.match > knowsNothing
	}
	return r.match > other.match
}

var (
	errNoKey       = &Refusal{"missing_api_key", "the request has no API key; send the header Authorization: Bearer KEY", knowsNothing}
	errWrongKey    = &Refusal{"invalid_api_key", "the API key is not valid for this route", knowsNothing}
	errDisabledKey = &Refusal{"disabled_api_key", "the API key is disabled; ask an administrator to enable it", knowsCredential}
)

// Find determines who sent a request, and whether the route's policies admit that client. No other code makes this
// decision. It returns one account for each policy.
//
// If a policy rejects the request, Find returns the accounts of the preceding policies, and a *Refusal. If a private
// policy does not list the client, Find also returns that policy's account, with ErrNotAllowed. A policy rejects a user
// name only for a client that it admits. Find then also returns that account, so that the access log can name the
// client. Any other error means that a policy cannot be enforced. Find notes the use of an API key but does not
// update any counters, so it can be called for routes that the request does not take.
func Find(ctx context.Context, policies []*Policy, sent *Credentials) (Accounts, error) {
	// A policy without API keys inherits the client that the policy above it identified. It does not use the keys of a
	// policy below it, because a route could then multiply a limit.
	var who Account
	accounts := make(Accounts, 0, len(policies))
	for _, policy := range policies {
		if policy.Err != nil {
			return accounts, policy.Err
		}
		var refusal *Refusal
		if policy.APIKeys {
			who, refusal = policy.identify(ctx, sent, policies)
			who.finder = policy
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

// identify returns the account for the first credential that the policy recognizes. It checks API keys before tokens.
func (p *Policy) identify(ctx context.Context, sent *Credentials, ofRoute []*Policy) (Account, *Refusal) {
	client, key, refusal := p.findKey(sent)
	if refusal == nil {
		user, invalidName := p.userOfKey(client, key, sent)
		return Account{Identity: Identity{p.Name, client}, User: spending.CanonicalUser(user), KeyEnds: key.Ends}, invalidName
	}
	if p.verifier == nil {
		return Account{}, refusal
	}
	user, refusal := p.userOfToken(ctx, sent, refusal)
	who := Account{Identity: Identity{p.Name, user.Client}, Subject: user.ID}
	if sent.keepsUser || slices.ContainsFunc(ofRoute, (*Policy).asksForUsers) {
		who.User = user.Name
	}
	return who, refusal
}

// findKey returns the first enabled and unexpired API key in the request that the policy knows, and its client. It
// checks expiry with the proxy's own clock, so keys expire on time even while the control plane is down.
//
// The key's use is noted here, so that it also counts if the request is rejected later, or never reaches a model.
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
		switch key, now := p.keyDetails[hash], time.Now(); {
		case key.Disabled:
			refusal = errDisabledKey
		case key.Expires.IsZero() || now.Before(key.Expires):
			p.keyUse.Note(hash, now)
			return client, key, nil
		default:
			refusal = &Refusal{"expired_api_key", "the API key expired at " + key.Expires.UTC().Format(time.RFC3339) + "; ask for a new one", knowsCredential}
		}
	}
	return "", tokenpolicy.Key{}, refusal
}
