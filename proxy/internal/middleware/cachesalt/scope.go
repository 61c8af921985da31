package cachesalt

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"io"
	"slices"

	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
)

// scope determines which requests share a prefix cache. Requests share a cache if they have the same callers.
type scope struct {
	isolation
	// callers has an entry for each policy that authenticated the request. A route's own keys can therefore subdivide
	// one of the Gateway's clients, but cannot merge two clients.
	callers []caller
}

// caller identifies the sender of a request according to one policy.
type caller struct {
	// The Identity includes the policy, because two policies can have different clients with the same name.
	account.Identity
	// user is the name of the user. If no policy asks for user names, subject identifies the token's holder instead.
	user, subject string
}

// add extends the scope with a route that the request has passed through: the isolation that the route requires, and
// the accounts that the client had there.
func (s *scope) add(required isolation, accounts account.Accounts) {
	s.merge(required)
	if required.key == nil {
		return
	}
	for _, a := range accounts {
		c := caller{Identity: a.Identity, user: a.User}
		if c.user == "" {
			c.subject = a.Subject
		}
		if c.Client != "" && !slices.Contains(s.callers, c) {
			s.callers = append(s.callers, c)
		}
	}
}

// salt derives the scope's cache_salt as 64 hexadecimal digits. vLLM allows up to 128 characters other than @, /, \ and
// NUL. ofRequest, the salt that the request itself contains, is only one more input to the hash, so a caller cannot use
// it to select another caller's cache. Changing this function invalidates all isolated caches.
func (s *scope) salt(ofRequest string) string {
	mac := hmac.New(sha256.New, s.key)
	// The length prefixes distinguish client "ab" with user "c" from client "a" with user "bc".
	write := func(fields ...string) {
		for _, field := range fields {
			mac.Write(binary.AppendUvarint(nil, uint64(len(field))))
			_, _ = io.WriteString(mac, field) // Writing to a hash never fails.
		}
	}
	write(ofRequest)
	var written []caller
	for _, c := range s.callers {
		if !s.byUser {
			c.user, c.subject = "", ""
		}
		if !slices.Contains(written, c) {
			written = append(written, c)
			write(c.FoundBy, c.Client, c.user, c.subject)
		}
	}
	return hex.EncodeToString(mac.Sum(nil))
}
