// Package affinity provides the hashes and session tokens that keep related requests on one server.
//
// A session token is encrypted and authenticated, so a client cannot use it to identify a server, choose a server, or
// extend its session.
package affinity

import (
	"cmp"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"math"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

const (
	// plainSize is the size of a token's plaintext: 8 bytes for the server's ID, and 8 for the session's start time.
	plainSize = 16
	// maxTokens limits how many tokens are checked for one request. A request can carry several, because a browser can
	// hold cookies with the same name for several domains.
	maxTokens = 4
)

// Sessions issues and verifies the session tokens for the servers of one backend cluster.
type Sessions struct {
	settings balancing.Session
	cluster  []byte
	aead     cipher.AEAD
}

// New returns the Sessions for a backend cluster. All Sessions with the same seed and cluster accept each other's
// tokens.
func New(settings balancing.Session, cluster string) *Sessions {
	key := sha256.Sum256([]byte("gangway.dev/session/" + settings.Seed))
	// Neither call can fail with a 32-byte key.
	block, _ := aes.NewCipher(key[:])
	aead, _ := cipher.NewGCMWithRandomNonce(block)
	return &Sessions{settings, []byte(cluster), aead}
}

// Server returns the ID of the server in a request's session token, or 0 if the request has no valid token.
func (s *Sessions) Server(r *http.Request, now time.Time) uint64 {
	server, _ := s.Find(r, now)
	return server
}

// Find is like Server, but also returns a hash that identifies the session.
func (s *Sessions) Find(r *http.Request, now time.Time) (server, session uint64) {
	var tokens []string
	if s.settings.Header {
		tokens = r.Header.Values(s.settings.Name)
	} else {
		for _, c := range r.CookiesNamed(s.settings.Name) {
			tokens = append(tokens, c.Value)
		}
	}
	for _, token := range tokens[:min(len(tokens), maxTokens)] {
		sealed, err := base64.RawURLEncoding.DecodeString(token)
		if err != nil || len(sealed) != plainSize+s.aead.Overhead() {
			continue
		}
		plain, err := s.aead.Open(nil, nil, sealed, s.cluster)
		if err != nil {
			continue
		}
		start := time.UnixMilli(int64(binary.BigEndian.Uint64(plain[8:])))
		if s.settings.Lifetime == 0 || now.Sub(start) < s.settings.Lifetime {
			return binary.BigEndian.Uint64(plain), Hash(token)
		}
	}
	return 0, 0
}

// Start begins a session with a server, by adding a new token to the response headers h as a header or a cookie.
func (s *Sessions) Start(h http.Header, server uint64, https bool, now time.Time) {
	plain := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, server), uint64(now.UnixMilli()))
	token := base64.RawURLEncoding.EncodeToString(s.aead.Seal(nil, nil, plain, s.cluster))
	if s.settings.Header {
		h.Set(s.settings.Name, token)
		return
	}
	cookie := http.Cookie{Name: s.settings.Name, Value: token, Path: cmp.Or(s.settings.Path, "/"), HttpOnly: true, SameSite: http.SameSiteLaxMode}
	// Browsers drop cookies with these prefixes unless they are Secure.
	cookie.Secure = https || strings.HasPrefix(cookie.Name, "__Host-") || strings.HasPrefix(cookie.Name, "__Secure-")
	if s.settings.Permanent {
		cookie.MaxAge = int(math.Ceil(s.settings.Lifetime.Seconds()))
	}
	isEarlierToken := func(other string) bool { return strings.HasPrefix(other, cookie.Name+"=") }
	h["Set-Cookie"] = append(slices.DeleteFunc(h["Set-Cookie"], isEarlierToken), cookie.String())
}
