// Package oidc verifies bearer tokens from OpenID Connect issuers, and maps each token to a client and a user.
//
// The proxy never contacts an issuer. It gets the issuers' keys from its configuration, and asks the control plane for
// a refresh when a token names a key that is not among them (keys.go).
package oidc

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/go-jose/go-jose/v4/jwt"

	"github.com/gangway-serving/gangway/internal/wire/jwks"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// clockSkew is how far an issuer's clock may differ from the proxy's clock.
const clockSkew = time.Minute

// These errors contain no part of a token, because they are written to the access log.
var (
	// ErrIssuer means that the policy does not list the token's issuer, so the token may be meant for another policy.
	ErrIssuer = errors.New("the token's issuer (iss) is not accepted on this route")
	// ErrAudience means that the policy lists the token's issuer but not its audience, so the token may be meant for
	// another policy.
	ErrAudience = errors.New("the token's audience is not accepted on this route")

	// errIssuerOfADFS adds a hint for AD FS, whose discovery document names only the issuer of its ID tokens. Its
	// access tokens have a different issuer.
	errIssuerOfADFS = fmt.Errorf("%w; AD FS access tokens have a separate issuer, which the TokenPolicy must list with a jwksURL", ErrIssuer)

	errExpired    = errors.New("the token has expired; get a new one")
	errNoExpiry   = errors.New("the token has no expiry (exp), which is required")
	errTooEarly   = errors.New("the token is not valid yet (nbf or iat); check the clocks of the issuer and the cluster")
	errNoKeys     = errors.New("the keys of the token's issuer are not known; check the TokenPolicy's status for the reason")
	errUnknownKey = errors.New("the token is signed with an unknown key (kid); get a new one")
	errSignature  = errors.New("the token's signature is not valid")
)

// Verifier verifies tokens against the issuers of one version of a policy.
type Verifier struct {
	shared  *Shared
	issuers []*issuer
	// version keeps this Verifier's entries in the tokenCache separate from other Verifiers' entries. A token is
	// therefore verified again after each change to the policy or to its issuers' keys.
	version uint64
}

// issuer is a tokenpolicy.Issuer with its keys parsed and its clients indexed.
type issuer struct {
	tokenpolicy.Issuer
	keys jwks.Set
	// firstClient maps each listed claim value to the index in Clients of the first client that lists it.
	firstClient map[string]int
}

// NewVerifier returns a Verifier for a policy's issuers, or nil if there are none.
func (s *Shared) NewVerifier(issuers []tokenpolicy.Issuer) *Verifier {
	if len(issuers) == 0 {
		return nil
	}
	v := &Verifier{shared: s, version: s.versions.Add(1)}
	for _, configured := range issuers {
		i := &issuer{Issuer: configured, firstClient: map[string]int{}}
		i.keys, _ = jwks.Parse(configured.KeySet) // The issuer's keys may not have been fetched yet.
		for position, client := range slices.Backward(configured.Clients) {
			for _, value := range client.Values {
				i.firstClient[value] = position
			}
		}
		v.issuers = append(v.issuers, i)
	}
	return v
}

// Request is the state that all Verifiers share for one request. On a host with many models, a request can be checked
// by many Verifiers. The zero value is ready for a new request.
type Request struct {
	// deadline is when the request stops waiting for signing keys that are not known yet.
	deadline time.Time
	// tokens holds the request's tokens that have already been parsed, by their hash.
	tokens map[string]*sentToken
}

// sentToken caches the result of Parse for one of a request's tokens.
type sentToken struct {
	*Token
	err error
	// rejections records, by KeySetID, why an issuer's keys did not verify the token. Without it, a forged token would
	// cost one signature check for each model on the host.
	rejections map[string]error
}

func (r *Request) parse(text, hash string) *sentToken {
	t := r.tokens[hash]
	if t == nil {
		t = &sentToken{rejections: map[string]error{}}
		t.Token, t.err = Parse(text)
		if r.tokens == nil {
			r.tokens = map[string]*sentToken{}
		}
		r.tokens[hash] = t
	}
	return t
}

// Verify verifies the token in text, and returns its user. An error is suitable for showing to the token's sender. hash
// is the tokenpolicy.Hash of the token.
func (v *Verifier) Verify(ctx context.Context, text, hash string, r *Request) (User, error) {
	name := cacheKey{v.version, hash}
	if e, found := v.shared.cache.get(name); found {
		return e.user, e.err
	}
	t := r.parse(text, hash)
	if t.err != nil {
		return User{}, t.err
	}
	// Check the claims before looking up the key, so that only a token that could be accepted can trigger a key fetch.
	i, err := v.issuerOf(t.Token)
	if err != nil {
		return User{}, err
	}
	if err := cmp.Or(t.checkTimes(), t.rejections[i.KeySetID]); err != nil {
		return User{}, err
	}
	keys := i.keys.For(t.keyID())
	isOwnKey := len(keys) > 0
	if !isOwnKey {
		r.deadline = cmp.Or(r.deadline, time.Now().Add(maxWait))
		keys, err = v.shared.awaitKey(ctx, i.KeySetID, t.keyID(), r.deadline)
	}
	if err == nil && !t.isSignedBy(keys) {
		err = errSignature
	}
	if err != nil {
		t.rejections[i.KeySetID] = err
		return User{}, err
	}
	// Only tokens that an issuer has signed are cached, so unauthenticated callers cannot fill the cache. A token is
	// not cached if Verify had to wait for its signing key. That key belongs to a later Verifier, and only that
	// Verifier is replaced when the key is removed.
	user, err := i.userOf(t.Token)
	if isOwnKey {
		v.shared.cache.put(name, entry{user, err, t.registered.Expiry.Time().Add(clockSkew)})
	}
	return user, err
}

// HasIssuerOf reports whether a token claims to be from one of the policy's issuers. It does not verify the token.
func (v *Verifier) HasIssuerOf(t *Token) bool {
	return slices.ContainsFunc(v.issuers, func(i *issuer) bool { return i.hasIssued(t) })
}

// IsAudienceOf reports whether a token's issuer and audience match the policy. It does not verify the token.
func (v *Verifier) IsAudienceOf(t *Token) bool {
	_, err := v.issuerOf(t)
	return err == nil
}

func (v *Verifier) issuerOf(t *Token) (*issuer, error) {
	for _, i := range v.issuers {
		if !i.hasIssued(t) {
			continue
		}
		if err := i.checkAudience(t); err != nil {
			return nil, err
		}
		return i, nil
	}
	if strings.HasSuffix(t.registered.Issuer, "/adfs/services/trust") {
		return nil, errIssuerOfADFS
	}
	return nil, ErrIssuer
}

// checkAudience returns an error unless the token names one of the issuer's configured audiences. It reads only one of
// the token's claims. If an AudienceClaim is set, the standard "aud" claim is therefore ignored, even if it matches.
func (i *issuer) checkAudience(t *Token) error {
	claim, audiences := "aud", t.registered.Audience
	if i.HasOwnAudienceClaim() {
		claims, err := t.claims()
		if err != nil {
			return errMalformed
		}
		claim, audiences = i.AudienceClaim, texts(find(claims, i.AudienceClaim))
	}
	switch {
	case slices.ContainsFunc(i.Audiences, audiences.Contains):
		return nil
	case len(audiences) == 0:
		return fmt.Errorf("%w: the token has no claim %q; get a token for %q, or set audienceClaim in the TokenPolicy to the claim with the audience",
			ErrAudience, claim, i.Audiences[0])
	}
	return fmt.Errorf("%w; get a token for %q in the claim %q", ErrAudience, i.Audiences[0], claim)
}

func (i *issuer) hasIssued(t *Token) bool {
	// Google documents that its tokens can name the issuer with or without "https://".
	const google = "accounts.google.com"
	return t.registered.Issuer == i.URL || t.registered.Issuer == google && i.URL == "https://"+google
}

func (t *Token) checkTimes() error {
	if t.registered.Expiry == nil {
		return errNoExpiry
	}
	switch err := t.registered.ValidateWithLeeway(jwt.Expected{}, clockSkew); {
	case errors.Is(err, jwt.ErrExpired):
		return errExpired
	case err != nil:
		return errTooEarly
	}
	return nil
}
