package oidc

import (
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"github.com/gangway-serving/gangway/internal/wire/jwks"
)

var (
	errMalformed = errors.New("the token is not a signed JWT with valid claims")
	errAlgorithm = errors.New("the token's algorithm (alg) is not accepted; it must be signed with RSA, ECDSA or Ed25519")
	errType      = errors.New("the token's type (typ) is not accepted; send an access token or an ID token")
)

// rejectedTypes lists the JWT types that are signed with the same keys, and can have the same audience, but do not
// identify their sender. All other types are accepted, because issuers label their tokens JWT, at+jwt, JOSE and more.
var rejectedTypes = []string{"logout+jwt", "secevent+jwt"}

// Token is a JWT that has not been verified.
type Token struct {
	signed     *jwt.JSONWebToken
	registered jwt.Claims
	// claims returns all of the token's claims. It decodes them on first use, and only once for all policies.
	claims func() (map[string]any, error)
}

// IsToken reports whether a credential looks like a JWT rather than an API key: it has three parts, and the first is a
// Base64-encoded JSON object.
func IsToken(credential string) bool {
	beginsWithBrace := strings.HasPrefix(credential, "ey") || strings.HasPrefix(credential, "ew")
	return beginsWithBrace && strings.Count(credential, ".") == 2
}

// Parse decodes a JWT and checks its algorithm and type. It does not verify the signature.
func Parse(text string) (*Token, error) {
	signed, err := jwt.ParseSigned(text, jwks.Algorithms)
	if _, isAlgorithm := errors.AsType[*jose.ErrUnexpectedSignatureAlgorithm](err); isAlgorithm {
		return nil, errAlgorithm
	}
	t := &Token{signed: signed}
	if err != nil || signed.UnsafeClaimsWithoutVerification(&t.registered) != nil {
		return nil, errMalformed
	}
	kind, _ := signed.Headers[0].ExtraHeaders[jose.HeaderType].(string)
	if slices.Contains(rejectedTypes, strings.TrimPrefix(strings.ToLower(kind), "application/")) {
		return nil, errType
	}
	t.claims = sync.OnceValues(func() (all map[string]any, err error) {
		err = signed.UnsafeClaimsWithoutVerification(&all)
		return all, err
	})
	return t, nil
}

func (t *Token) keyID() string { return t.signed.Headers[0].KeyID }

// isSignedBy reports whether one of the keys verifies the token's signature. It never uses a key that is embedded in
// the token's header.
func (t *Token) isSignedBy(keys jwks.Set) bool {
	return slices.ContainsFunc(keys, func(key jose.JSONWebKey) bool {
		fits := key.Algorithm == "" || key.Algorithm == t.signed.Headers[0].Algorithm
		return fits && t.signed.Claims(key.Key) == nil
	})
}
