// Package affinity reads and writes the tokens that keep the requests of a session on one server.
//
// A token is encrypted and authenticated: a client can neither read a server from it, nor choose one, nor prolong its session.
package affinity

import (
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
	// plainSize has room for the ID of a server and the start of the session.
	plainSize = 16
	// maxTokens limits the work for a request. Browsers can have cookies with one name for several domains.
	maxTokens = 4
)

// Sessions are those with the servers of one cluster.
type Sessions struct {
	settings balancing.Session
	cluster  []byte
	aead     cipher.AEAD
}

// New returns Sessions that accept the tokens of all others with the same seed and cluster.
func New(settings balancing.Session, cluster string) *Sessions {
	key := sha256.Sum256([]byte("gangway.dev/session/" + settings.Seed))
	// Neither fails with a key of this size.
	block, _ := aes.NewCipher(key[:])
	aead, _ := cipher.NewGCMWithRandomNonce(block)
	return &Sessions{settings, []byte(cluster), aead}
}

// Server returns the ID of the server of a request's session, or 0 if it has no valid token.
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

// Start sets the token of a new session in the headers of a response.
func (s *Sessions) Start(h http.Header, server uint64, https bool, now time.Time) {
	plain := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(nil, server), uint64(now.UnixMilli()))
	token := base64.RawURLEncoding.EncodeToString(s.aead.Seal(nil, nil, plain, s.cluster))
	if s.settings.Header {
		h.Set(s.settings.Name, token)
		return
	}
	cookie := http.Cookie{Name: s.settings.Name, Value: token, Path: "/", HttpOnly: true, SameSite: http.SameSiteLaxMode}
	// Browsers drop cookies with these prefixes unless they are Secure.
	cookie.Secure = https || strings.HasPrefix(cookie.Name, "__Host-") || strings.HasPrefix(cookie.Name, "__Secure-")
	if s.settings.Permanent {
		cookie.MaxAge = int(math.Ceil(s.settings.Lifetime.Seconds()))
	}
	isEarlierToken := func(other string) bool { return strings.HasPrefix(other, cookie.Name+"=") }
	h["Set-Cookie"] = append(slices.DeleteFunc(h["Set-Cookie"], isEarlierToken), cookie.String())
}
