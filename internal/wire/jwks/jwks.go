// Package jwks has what the two planes exchange about the public keys of OpenID Connect issuers: the keys themselves, and
// the call by which a data plane asks for new ones.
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
	// These bound the work that one token can cause, and the size of a configuration.
	maxKeys, maxIDLength, maxRSABits = 100, 256, 8192
	// minRSABits is what RFC 7518 demands.
	minRSABits = 2048
)

// Algorithms are those that tokens may be signed with. All are asymmetric: with any other, a public key would serve as a secret.
var Algorithms = []jose.SignatureAlgorithm{
	jose.RS256, jose.RS384, jose.RS512, jose.PS256, jose.PS384, jose.PS512, jose.ES256, jose.ES384, jose.ES512, jose.EdDSA,
}

// Set has the keys with which an issuer signs, sorted by ID.
type Set []jose.JSONWebKey

// publicKey has the members that verification needs. The others are not even read, so that a certificate or a thumbprint
// in an unusual form cannot make a key invalid.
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

// Parse reads a JSON Web Key Set. It leaves out the keys that cannot verify a token, such as those for encryption.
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
	// Some issuers list their keys in another order each time, which must not count as a change.
	slices.SortStableFunc(set, func(a, b jose.JSONWebKey) int { return cmp.Compare(a.KeyID, b.KeyID) })
	return set, nil
}

func parseKey(text []byte) (key jose.JSONWebKey, ok bool) {
	var members publicKey
	if json.Unmarshal(text, &members) != nil {
		return key, false
	}
	isForSignatures := members.Use == "" || members.Use == "sig"
	// Entra ID names no algorithm.
	hasOurAlgorithm := members.Algorithm == "" || slices.Contains(Algorithms, jose.SignatureAlgorithm(members.Algorithm))
	text, _ = json.Marshal(members) // They are strings.
	if !isForSignatures || !hasOurAlgorithm || len(members.ID) > maxIDLength || key.UnmarshalJSON(text) != nil {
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

// String returns the form that Parse reads.
func (s Set) String() string {
	text, _ := json.Marshal(jose.JSONWebKeySet{Keys: s}) // Parse has kept only keys that can be written.
	return string(text)
}

// IDs returns those of the keys.
func (s Set) IDs() []string {
	ids := make([]string, len(s))
	for i := range s {
		ids[i] = s[i].KeyID
	}
	return ids
}

// For returns the keys that may have signed a token with a key ID. Without an ID, that is any key.
func (s Set) For(id string) Set {
	if id == "" {
		return s
	}
	return slices.DeleteFunc(slices.Clone(s), func(key jose.JSONWebKey) bool { return key.KeyID != id })
}
