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

// scope determines which requests share a cache: those that have the same callers.
type scope struct {
	isolation
	// callers has an entry for each policy that has authenticated the request. A route's own keys can thus divide one of the
	// Gateway's clients, but they cannot merge two clients.
	callers []caller
}

// caller is who one policy says the request is from.
type caller struct {
	// The Identity includes the policy, because two policies can have different clients with the same name.
	account.Identity
	// subject identifies the holder of a token if no policy asks for the names of users.
	user, subject string
}

// add includes a route that the request has passed, with the accounts that it had there.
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

// salt returns 64 hexadecimal digits. vLLM allows up to 128 characters, except for @, /, \ and NUL. The request's own salt is one
// more input, so a caller cannot use it to select another caller's cache. Changing this function discards all isolated caches.
func (s *scope) salt(ofRequest string) string {
	mac := hmac.New(sha256.New, s.key)
	// The lengths keep the client "ab" with the user "c" apart from the client "a" with the user "bc".
	write := func(fields ...string) {
		for _, field := range fields {
			mac.Write(binary.AppendUvarint(nil, uint64(len(field))))
			_, _ = io.WriteString(mac, field) // It never fails.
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
