// Package jwks defines what the control plane and the proxy Pods exchange about the public keys of OpenID Connect
// issuers: the key sets themselves, and the gRPC call with which a proxy Pod asks for a refresh.
package jwks

import (
	"cmp"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/rsa"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/go-jose/go-jose/v4"
)

const (
	// These limits bound the work that verifying one token can cause, and the size of the proxy's configuration.
	maxKeys, maxIDLength, maxRSABits = 100, 256, 8192
	// minRSABits is the minimum RSA key size that RFC 7518 requires.
	minRSABits = 2048
)

// Algorithms lists the accepted token signature algorithms. They are all asymmetric, because with a symmetric
// algorithm, a public key could be used as the signing secret.
var Algorithms = []jose.SignatureAlgorithm{
	jose.RS256, jose.RS384, jose.RS512, jose.PS256, jose.PS384, jose.PS512, jose.ES256, jose.ES384, jose.ES512, jose.EdDSA,
}

// Set contains the public keys that verify an issuer's tokens, sorted by key ID.
type Set []jose.JSONWebKey

// publicKey contains the fields of a JSON Web Key that verification needs. The other fields are not parsed, so that a
// certificate or a thumbprint in an unusual format cannot invalidate the key.
type publicKey struct {
	Type      string `json:"kty"`
	ID        string `json:"kid,omitempty"`
	Use       string `json:"use,omitempty"`
	Algorithm string `json:"alg,omitempty"`
	Curve     string `json:"crv,omitempty"`
	N         string `json:"n,omitempty"`
	E         string `json:"e,omitempty"`
	X         string `json:"x,omitempty"`
	Y         string `json:"y,omitempty"`
}

// Parse parses a JSON Web Key Set. It omits the keys that cannot verify a token, such as encryption keys.
func Parse(document []byte) (Set, error) {
	var listed struct {
		Keys []json.RawMessage `json:"keys"`
	}
	if json.Unmarshal(document, &listed) != nil {
		return nil, errors.New("it is not a JSON Web Key Set")
	}
	if len(listed.Keys) > maxKeys {
		return nil, fmt.Errorf("it has %d keys, and at most %d are supported", len(listed.Keys), maxKeys)
	}
	var set Set
	for _, text := range listed.Keys {
		if key, ok := parseKey(text); ok {
			set = append(set, key)
		}
	}
	if len(set) == 0 {
		return nil, fmt.Errorf("it has no signing key of type RSA (%d to %d bits), ECDSA or Ed25519", minRSABits, maxRSABits)
	}
	// Some issuers list their keys in a different order each time, which must not count as a change.
	slices.SortStableFunc(set, func(a, b jose.JSONWebKey) int { return cmp.Compare(a.KeyID, b.KeyID) })
	return set, nil
}

func parseKey(text []byte) (key jose.JSONWebKey, ok bool) {
	var fields publicKey
	if json.Unmarshal(text, &fields) != nil {
		return key, false
	}
	isForSignatures := fields.Use == "" || fields.Use == "sig"
	// The algorithm can be empty, because Entra ID does not specify one.
	hasOurAlgorithm := fields.Algorithm == "" || slices.Contains(Algorithms, jose.SignatureAlgorithm(fields.Algorithm))
	text, _ = json.Marshal(fields) // Encoding strings cannot fail.
	if !isForSignatures || !hasOurAlgorithm || len(fields.ID) > maxIDLength || key.UnmarshalJSON(text) != nil {
		return key, false
	}
	switch public := key.Key.(type) {
	case *rsa.PublicKey:
		return key, public.N.BitLen() >= minRSABits && public.N.BitLen() <= maxRSABits
	case *ecdsa.PublicKey, ed25519.PublicKey:
		return key, true
	}
	return key, false
}

// String returns the keys as a JSON Web Key Set, which Parse can read.
func (s Set) String() string {
	text, _ := json.Marshal(jose.JSONWebKeySet{Keys: s}) // The error can be ignored, because Parse keeps only keys that can be encoded.
	return string(text)
}

// IDs returns the ID of each key in the set.
func (s Set) IDs() []string {
	ids := make([]string, len(s))
	for i := range s {
		ids[i] = s[i].KeyID
	}
	return ids
}

// For returns the keys that may have signed a token with the given key ID. If id is empty, it returns all keys.
func (s Set) For(id string) Set {
	if id == "" {
		return s
	}
	return slices.DeleteFunc(slices.Clone(s), func(key jose.JSONWebKey) bool { return key.KeyID != id })
}
