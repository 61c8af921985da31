package auth

import (
	"encoding/base64"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
)

// Secret is a predicate that reports whether a credential (an API key or a token) must be removed from a request.
type Secret func(credential string) bool

// Remove removes the API keys and tokens that secret matches from the places where clients send credentials: WebSocket
// subprotocols, and headers, cookies and query parameters whose names suggest a credential. It leaves other places
// alone, because otherwise one team could declare "application/json" to be a key and break the requests of all other
// teams.
func Remove(r *http.Request, secret Secret) {
	for name, values := range r.Header {
		switch {
		case name == account.ProtocolHeader:
			rewrite(r.Header, name, values, func(list string) string { return without(list, ",", secret.inProtocol) })
		case name == "Cookie":
			rewrite(r.Header, name, values, func(list string) string { return without(list, ";", secret.inPair) })
		case namesCredential(name):
			rewrite(r.Header, name, values, secret.removeFromValue)
		}
	}
	if r.URL.RawQuery != "" {
		r.URL.RawQuery = without(r.URL.RawQuery, "&", secret.inPair)
	}
}

var credentialWords = [...]string{"key", "auth", "token", "secret", "password", "credential"}

func namesCredential(name string) bool {
	for _, word := range credentialWords {
		for i := range len(name) - len(word) + 1 {
			if name[i]|0x20 == word[0] && strings.EqualFold(name[i:i+len(word)], word) {
				return true
			}
		}
	}
	return false
}

// rewrite applies change to each value of a header, and drops the values that become empty.
func rewrite(h http.Header, name string, values []string, change func(string) string) {
	var kept []string
	for _, value := range values {
		if changed := change(value); changed != "" || value == "" {
			kept = append(kept, changed)
		}
	}
	h[name] = kept
	if kept == nil {
		delete(h, name)
	}
}

// without removes the items that drop matches from a separator-delimited list. The other items keep their original
// spelling.
func without(list, separator string, drop func(item string) bool) string {
	return strings.TrimSpace(strings.Join(slices.DeleteFunc(strings.Split(list, separator), drop), separator))
}

// removeFromValue returns a header value without its secrets. It treats the value both as a single credential and as a
// list of credentials, because proxies join repeated headers with commas.
func (s Secret) removeFromValue(value string) string {
	if s.in(value) {
		return ""
	}
	if !strings.Contains(value, ",") {
		return value
	}
	return without(value, ",", s.in)
}

// in reports whether a credential contains a secret, either alone, after any authentication scheme, or as the user or
// password of Basic authentication.
func (s Secret) in(credential string) bool {
	words := strings.Fields(credential) // A key never contains white space.
	if len(words) == 2 && strings.EqualFold(words[0], "Basic") {
		decoded, _ := base64.StdEncoding.DecodeString(words[1]) // Invalid base64 simply yields no key.
		user, password, _ := strings.Cut(string(decoded), ":")
		words = append(words, user, password)
	}
	// Skip the scheme, such as "Bearer", because any team could declare that word to be a key.
	return slices.ContainsFunc(words[min(1, max(0, len(words)-1)):], s)
}

func (s Secret) inProtocol(protocol string) bool {
	key, found := strings.CutPrefix(strings.TrimSpace(protocol), account.ProtocolPrefix)
	return found && s(key)
}

// inPair reports whether a cookie or a query parameter (name=value) contains a secret. It checks the raw and the
// unescaped value, because clients differ in what they escape.
func (s Secret) inPair(pair string) bool {
	name, value, _ := strings.Cut(pair, "=")
	if !namesCredential(name) {
		return false
	}
	value = strings.Trim(value, `" `)
	asPath, _ := url.PathUnescape(value) // The result is empty if an escape is invalid.
	asQuery, _ := url.QueryUnescape(value)
	return slices.ContainsFunc(slices.Compact([]string{value, asPath, asQuery}), s.in)
}
