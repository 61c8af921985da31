// Package oidctest provides a mock OpenID Connect issuer and signs tokens for tests. It signs with the standard
// library, so that the library which verifies tokens is not tested against itself.
package oidctest

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"maps"
	"net/http"
	"strings"
	"sync"
	"time"
)

// Object is a JSON object: a token's header or claims, or a JSON Web Key.
type Object map[string]any

// With returns a copy of o with the fields in changes added or replaced. A field whose value is nil is removed.
func (o Object) With(changes Object) Object {
	changed := maps.Clone(o)
	maps.Copy(changed, changes)
	maps.DeleteFunc(changed, func(_ string, value any) bool { return value == nil })
	return changed
}

// Claims returns the claims of a token that is valid for an hour.
func Claims(issuer, audience, subject string) Object {
	now := time.Now().Unix()
	return Object{"iss": issuer, "aud": audience, "sub": subject, "iat": now, "exp": now + 3600}
}

// Key is a private key that signs tokens.
type Key struct {
	ID, Algorithm string
	private       crypto.Signer
}

// NewKey generates a key for the algorithm RS256, ES256 or EdDSA.
func NewKey(id, algorithm string) Key {
	k := Key{ID: id, Algorithm: algorithm}
	switch algorithm {
	case "RS256":
		k.private = must(rsa.GenerateKey(rand.Reader, 2048))
	case "ES256":
		k.private = must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	default:
		k.private = ed25519.NewKeyFromSeed([]byte(rand.Text() + rand.Text())[:ed25519.SeedSize])
	}
	return k
}

// Public returns the public key as a JSON Web Key.
func (k Key) Public() Object {
	key := Object{"kid": k.ID, "alg": k.Algorithm, "use": "sig"}
	switch public := k.private.Public().(type) {
	case *rsa.PublicKey:
		return key.With(Object{"kty": "RSA", "n": Base64(public.N.Bytes()), "e": "AQAB"})
	case *ecdsa.PublicKey:
		point := must(public.Bytes())
		return key.With(Object{"kty": "EC", "crv": "P-256", "x": Base64(point[1:33]), "y": Base64(point[33:])})
	default:
		return key.With(Object{"kty": "OKP", "crv": "Ed25519", "x": Base64(public.(ed25519.PublicKey))})
	}
}

// Sign returns a signed JWT with the given claims. The fields in header override the default header, and header may be
// nil.
func (k Key) Sign(header, claims Object) string {
	text := Unsigned(Object{"alg": k.Algorithm, "kid": k.ID, "typ": "JWT"}.With(header), claims)
	digest := sha256.Sum256([]byte(text))
	var signature []byte
	switch private := k.private.(type) {
	case *rsa.PrivateKey:
		signature = must(rsa.SignPKCS1v15(nil, private, crypto.SHA256, digest[:]))
	case *ecdsa.PrivateKey:
		r, s, _ := ecdsa.Sign(rand.Reader, private, digest[:]) // Signing cannot fail, because the key is valid.
		signature = append(r.FillBytes(make([]byte, 32)), s.FillBytes(make([]byte, 32))...)
	case ed25519.PrivateKey:
		signature = ed25519.Sign(private, []byte(text))
	}
	return text + "." + Base64(signature)
}

// Unsigned returns the header and claims parts of a JWT, without a signature.
func Unsigned(header, claims Object) string {
	return Base64(must(json.Marshal(header))) + "." + Base64(must(json.Marshal(claims)))
}

// KeySet encodes keys as a JSON Web Key Set.
func KeySet(keys ...Object) []byte { return must(json.Marshal(Object{"keys": keys})) }

// Base64 encodes data as unpadded base64url, which JWTs use.
func Base64(data []byte) string { return base64.RawURLEncoding.EncodeToString(data) }

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// Issuer is an http.Handler that serves an OIDC issuer's discovery document and key set.
type Issuer struct {
	URL string

	mu      sync.Mutex
	keys    []Object
	fetches int
}

// Publish replaces the Issuer's keys. Without any keys, the Issuer responds with 503 to simulate an outage.
func (i *Issuer) Publish(keys ...Object) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.keys = keys
}

// Fetches returns how often the Issuer has served its key set.
func (i *Issuer) Fetches() int {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.fetches
}

// ServeHTTP implements http.Handler.
func (i *Issuer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	i.mu.Lock()
	defer i.mu.Unlock()
	switch {
	case len(i.keys) == 0:
		w.WriteHeader(http.StatusServiceUnavailable)
	case strings.HasSuffix(r.URL.Path, "/.well-known/openid-configuration") && !strings.Contains(r.URL.Path, "//"):
		_ = json.NewEncoder(w).Encode(Object{"issuer": i.URL, "jwks_uri": strings.TrimSuffix(i.URL, "/") + "/keys"})
	case strings.HasSuffix(r.URL.Path, "/keys"):
		i.fetches++
		_, _ = w.Write(KeySet(i.keys...))
	default:
		http.NotFound(w, r)
	}
}
