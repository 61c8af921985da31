package auth

import (
	"encoding/base64"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
)

// Secret reports whether a key or a token must be removed.
type Secret func(credential string) bool

// Remove removes keys and tokens from all places in which clients send credentials: the subprotocols of a WebSocket, and the
// headers, cookies and query parameters whose names say so. Other places are left alone. Otherwise a team could declare
// application/json a key, and break the requests of all others.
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

// rewrite changes each value of a header, and drops those of which nothing is left.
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

// without removes items from a list. The others stay as they are written.
func without(list, separator string, drop func(item string) bool) string {
	return strings.TrimSpace(strings.Join(slices.DeleteFunc(strings.Split(list, separator), drop), separator))
}

// removeFromValue takes a value for one credential, and for a list of them: proxies join repeated headers with commas.
func (s Secret) removeFromValue(value string) string {
	if s.in(value) {
		return ""
	}
	if !strings.Contains(value, ",") {
		return value
	}
	return without(value, ",", s.in)
}

// in reports whether a credential is a key, alone or after any scheme, or has it as the user or password of Basic.
func (s Secret) in(credential string) bool {
	words := strings.Fields(credential) // A key has no white space.
	if len(words) == 2 && strings.EqualFold(words[0], "Basic") {
		decoded, _ := base64.StdEncoding.DecodeString(words[1]) // Other text gives no key.
		user, password, _ := strings.Cut(string(decoded), ":")
		words = append(words, user, password)
	}
	// The scheme itself is not looked up, since any team could declare it a key.
	return slices.ContainsFunc(words[min(1, max(0, len(words)-1)):], s)
}

func (s Secret) inProtocol(protocol string) bool {
	key, found := strings.CutPrefix(strings.TrimSpace(protocol), account.ProtocolPrefix)
	return found && s(key)
}

// inPair reports whether a cookie or a query parameter has a key. Clients differ in what they escape.
func (s Secret) inPair(pair string) bool {
	name, value, _ := strings.Cut(pair, "=")
	if !namesCredential(name) {
		return false
	}
	value = strings.Trim(value, `" `)
	asPath, _ := url.PathUnescape(value) // It is empty for an invalid escape.
	asQuery, _ := url.QueryUnescape(value)
	return slices.ContainsFunc(slices.Compact([]string{value, asPath, asQuery}), s.in)
}
