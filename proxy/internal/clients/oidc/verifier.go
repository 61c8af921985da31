// Package oidc finds the client of a bearer token from an OpenID Connect issuer.
//
// The data plane never talks to an issuer. It has their keys from its configuration, and asks the control plane when a token
// names a key that is not among them (keys.go).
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

// clockSkew is how far the clock of an issuer may differ from ours.
const clockSkew = time.Minute

// The errors have nothing of a token, because they are written to the access log.
var (
	// ErrIssuer says that a token may be meant for another policy.
	ErrIssuer = errors.New("the token's issuer (iss) is not accepted on this route")
	// ErrAudience says the same of a token whose issuer the policy has.
	ErrAudience = errors.New("the token's audience is not accepted on this route")

	// The discovery document of AD FS names only the issuer of its ID tokens as the issuer.
	errIssuerOfADFS = fmt.Errorf("%w; AD FS access tokens have a separate issuer, which the TokenPolicy must list with a jwksURL", ErrIssuer)

	errExpired    = errors.New("the token has expired; get a new one")
	errNoExpiry   = errors.New("the token has no expiry (exp), which is required")
	errTooEarly   = errors.New("the token is not valid yet (nbf or iat); check the clocks of the issuer and the cluster")
	errNoKeys     = errors.New("the keys of the token's issuer are not known; check the TokenPolicy's status for the reason")
	errUnknownKey = errors.New("the token is signed with an unknown key (kid); get a new one")
	errSignature  = errors.New("the token's signature is not valid")
)

// Verifier has the issuers of one version of a policy.
type Verifier struct {
	shared  *Shared
	issuers []*issuer
	// version tells its entries in the memory from those of all other Verifiers. So a token is verified again after each change
	// of the policy or of its issuers' keys.
	version uint64
}

// issuer is a tokenpolicy.Issuer that is ready for lookups.
type issuer struct {
	tokenpolicy.Issuer
	keys jwks.Set
	// firstClient has the position in Clients for each listed value.
	firstClient map[string]int
}

// NewVerifier returns nil without issuers.
func (s *Shared) NewVerifier(issuers []tokenpolicy.Issuer) *Verifier {
	if len(issuers) == 0 {
		return nil
	}
	v := &Verifier{shared: s, version: s.versions.Add(1)}
	for _, configured := range issuers {
		i := &issuer{Issuer: configured, firstClient: map[string]int{}}
		i.keys, _ = jwks.Parse(configured.KeySet) // There may be none yet.
		for position, client := range slices.Backward(configured.Clients) {
			for _, value := range client.Values {
				i.firstClient[value] = position
			}
		}
		v.issuers = append(v.issuers, i)
	}
	return v
}

// Request is what the Verifiers share for one request, which on a host with many models can meet many of them. The zero value
// is a new request.
type Request struct {
	// deadline ends its waiting for keys.
	deadline time.Time
	// tokens are those that have been read, by their hash.
	tokens map[string]*sentToken
}

// sentToken is the result of Parse.
type sentToken struct {
	*Token
	err error
	// refusals say by KeySetID why an issuer's keys do not verify it. Otherwise a forged token would cost a check of its signature
	// for each model of the host.
	refusals map[string]error
}

func (r *Request) parse(text, hash string) *sentToken {
	t := r.tokens[hash]
	if t == nil {
		t = &sentToken{refusals: map[string]error{}}
		t.Token, t.err = Parse(text)
		if r.tokens == nil {
			r.tokens = map[string]*sentToken{}
		}
		r.tokens[hash] = t
	}
	return t
}

// Verify returns who a token is from, or an error for its sender. hash is the tokenpolicy.Hash of the token.
func (v *Verifier) Verify(ctx context.Context, text, hash string, r *Request) (User, error) {
	name := entryName{v.version, hash}
	if e, found := v.shared.memory.get(name); found {
		return e.user, e.err
	}
	t := r.parse(text, hash)
	if t.err != nil {
		return User{}, t.err
	}
	// The claims come before the key, so that only a token that could be accepted can cause a fetch.
	i, err := v.issuerOf(t.Token)
	if err != nil {
		return User{}, err
	}
	if err := cmp.Or(t.checkTimes(), t.refusals[i.KeySetID]); err != nil {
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
		t.refusals[i.KeySetID] = err
		return User{}, err
	}
	// Only what an issuer has signed is remembered, so strangers cannot fill the memory. A key that was awaited belongs to a later
	// Verifier, and only that one is replaced when the key is removed.
	user, err := i.userOf(t.Token)
	if isOwnKey {
		v.shared.memory.put(name, entry{user, err, t.registered.Expiry.Time().Add(clockSkew)})
	}
	return user, err
}

// HasIssuerOf reports whether a token claims to be from one of the issuers. It verifies nothing.
func (v *Verifier) HasIssuerOf(t *Token) bool {
	return slices.ContainsFunc(v.issuers, func(i *issuer) bool { return i.hasIssued(t) })
}

// IsAudienceOf reports whether a token claims to be meant for the policy. It verifies nothing.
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

// checkAudience reads one claim only. With an AudienceClaim, a fitting aud counts for nothing.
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
	// Google documents that its tokens can have either spelling.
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
