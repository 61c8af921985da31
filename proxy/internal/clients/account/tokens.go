package account

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/clients/oidc"
)

var (
	errNoToken  = &Refusal{errNoKey.Code, "the request has no token and no API key; send the header Authorization: Bearer TOKEN", knowsNothing}
	errNotToken = &Refusal{errWrongKey.Code, "the API key is not valid for this route, and it is not a JWT either", knowsNothing}
)

// userOfToken returns the user of the first token that the policy accepts. ofKey is the reason why the request has no
// valid API key, and is used if no token gives a more helpful rejection.
func (p *Policy) userOfToken(ctx context.Context, sent *Credentials, ofKey *Refusal) (oidc.User, *Refusal) {
	var reason *Refusal
	for i, value := range sent.values {
		if !oidc.IsToken(value) {
			continue
		}
		user, err := p.verifier.Verify(ctx, value, sent.hashes[i], &sent.oidcRequest)
		if err == nil {
			sent.verified = value
			return user, nil
		}
		if errors.Is(err, oidc.ErrUserName) {
			return user, invalidUser("%v", err)
		}
		// Keep the most helpful rejection. One of several tokens may be meant for another policy, and its error would
		// mislead the client.
		if refusal := tokenRejection(err); refusal.SaysMoreThan(reason) {
			reason = refusal
		}
	}
	switch {
	case reason != nil && !ofKey.SaysMoreThan(reason):
		return oidc.User{}, reason
	case ofKey == errNoKey:
		return oidc.User{}, errNoToken
	case ofKey == errWrongKey:
		return oidc.User{}, errNotToken
	}
	return oidc.User{}, ofKey
}

func tokenRejection(err error) *Refusal {
	refusal := &Refusal{"invalid_token", err.Error(), knowsCredential}
	switch {
	case errors.Is(err, oidc.ErrIssuer):
		refusal.match = knowsForm
	case errors.Is(err, oidc.ErrAudience):
		refusal.match = knowsIssuer
	}
	return refusal
}

// OIDCIdentity returns the issuer and the subject of the first token that a policy has accepted. Both are empty if no
// token was accepted.
func (all Accounts) OIDCIdentity() (issuer, subject string) {
	for _, a := range all {
		if a.Subject != "" {
			issuer, subject, _ = strings.Cut(a.Subject, "#") // An issuer's URL has no fragment, so the first "#" is the separator.
			break
		}
	}
	return issuer, subject
}

// IsVerifiedToken reports whether credential is the token that a policy most recently accepted for this request.
func (c *Credentials) IsVerifiedToken(credential string) bool {
	return credential != "" && credential == c.verified
}

// HasIssuerOf reports whether a token claims to be from an issuer of the policy.
func (p *Policy) HasIssuerOf(t *oidc.Token) bool {
	return p.verifier != nil && p.verifier.HasIssuerOf(t)
}

// TokenOwners maps each namespace to the verifiers of its policies that have OIDC issuers.
type TokenOwners map[string][]*oidc.Verifier

// Foreign reports whether a token is foreign to at least one of the given namespaces. A token is foreign to a namespace
// if it is meant for some policy, but not for any policy in that namespace.
func (o TokenOwners) Foreign(t *oidc.Token, namespaces []string) bool {
	return isForeign(o.Of(t), namespaces)
}

// Of returns the namespaces that have a policy whose issuer and audience match the token. It does not verify the token.
func (o TokenOwners) Of(t *oidc.Token) (owners []string) {
	for namespace, verifiers := range o {
		if slices.ContainsFunc(verifiers, func(v *oidc.Verifier) bool { return v.IsAudienceOf(t) }) {
			owners = append(owners, namespace)
		}
	}
	return owners
}
