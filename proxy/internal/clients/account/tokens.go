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

// userOfToken returns the user of the first token that the policy accepts. ofKey is why the request has no valid key.
func (p *Policy) userOfToken(ctx context.Context, sent *Credentials, ofKey *Refusal) (oidc.User, *Refusal) {
	var reason *Refusal
	for i, value := range sent.values {
		if !oidc.IsToken(value) {
			continue
		}
		user, err := p.verifier.Verify(ctx, value, sent.hashes[i], &sent.signIn)
		if err == nil {
			sent.verified = value
			return user, nil
		}
		if errors.Is(err, oidc.ErrUserName) {
			return user, invalidUser("%v", err)
		}
		// Of several tokens, one may be for another policy, and its reason would mislead.
		if refusal := refusalOfToken(err); refusal.SaysMoreThan(reason) {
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

func refusalOfToken(err error) *Refusal {
	refusal := &Refusal{"invalid_token", err.Error(), knowsCredential}
	switch {
	case errors.Is(err, oidc.ErrIssuer):
		refusal.insight = knowsForm
	case errors.Is(err, oidc.ErrAudience):
		refusal.insight = knowsIssuer
	}
	return refusal
}

// OIDCIdentity returns the issuer and the subject of the first token that a policy has accepted. Both are empty without a token.
func (all Accounts) OIDCIdentity() (issuer, subject string) {
	for _, a := range all {
		if a.Subject != "" {
			issuer, subject, _ = strings.Cut(a.Subject, "#") // The URL of an issuer has no fragment.
			break
		}
	}
	return issuer, subject
}

// IsVerifiedToken reports whether a policy has accepted a credential as a token.
func (c *Credentials) IsVerifiedToken(credential string) bool {
	return credential != "" && credential == c.verified
}

// HasIssuerOf reports whether a token claims to be from an issuer of the policy.
func (p *Policy) HasIssuerOf(t *oidc.Token) bool {
	return p.verifier != nil && p.verifier.HasIssuerOf(t)
}

// TokenOwners has the policies with issuers, by their namespace.
type TokenOwners map[string][]*oidc.Verifier

// Foreign reports whether a token is meant for a policy, and one of the namespaces has no such policy.
func (o TokenOwners) Foreign(t *oidc.Token, namespaces []string) bool {
	return isBeyond(o.Of(t), namespaces)
}

// Of returns the namespaces with a policy for which a token is meant.
func (o TokenOwners) Of(t *oidc.Token) (owners []string) {
	for namespace, verifiers := range o {
		if slices.ContainsFunc(verifiers, func(v *oidc.Verifier) bool { return v.IsAudienceOf(t) }) {
			owners = append(owners, namespace)
		}
	}
	return owners
}
