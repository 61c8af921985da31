package spending

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

const (
	// MaxUserName is the most bytes that a key, a header or a claim can have as the name of a user.
	MaxUserName = 256
	// MaxUsers is how many users of one client are counted by their names in a month.
	MaxUsers = 10_000
	// OtherUsers stands for all further users of a client, who share one row and one budget.
	OtherUsers = "(others)"
)

// CheckUserName returns why a text cannot name a user, or nil. The error continues a sentence about the name.
func CheckUserName(name string) error {
	switch {
	case len(name) > MaxUserName:
		return fmt.Errorf("is %d bytes long, but at most %d are allowed; use a shorter name, such as the user's ID", len(name), MaxUserName)
	case name == OtherUsers:
		return fmt.Errorf("is %s, which is reserved for the users beyond a client's first %d; use another name", OtherUsers, MaxUsers)
	}
	return nil
}

// CanonicalUser returns the form in which user names are compared: without surrounding white space, and in lower case if the name
// is an email address. Only ASCII letters change, because Unicode case folding would let a look-alike such as the Kelvin sign
// claim another person's address. A name that is already canonical is returned without an allocation.
//
// The sub claim of a token is an opaque identifier, and must not be passed to this function.
func CanonicalUser(name string) string {
	trimmed := TrimUser(name)
	if trimmed == "" || trimmed == OtherUsers {
		return name // Release 0.7.0 accepted such names, and their usage must not move into the rows that have a special meaning.
	}
	if !strings.ContainsFunc(trimmed, isUpperASCII) || !isEmailAddress(trimmed) {
		return trimmed
	}
	lower := []byte(trimmed)
	for i, c := range lower {
		if isUpperASCII(rune(c)) {
			lower[i] = c - 'A' + 'a'
		}
	}
	return string(lower)
}

// SameUser reports whether two names from keys, headers or flags identify the same user.
func SameUser(a, b string) bool { return CanonicalUser(a) == CanonicalUser(b) }

// TrimUser removes surrounding white space, and the byte order mark that precedes the first line of many Windows files.
func TrimUser(name string) string {
	return strings.TrimFunc(name, func(r rune) bool { return unicode.IsSpace(r) || r == '\ufeff' })
}

func isUpperASCII(r rune) bool { return 'A' <= r && r <= 'Z' }

// isEmailAddress accepts LOCAL@DOMAIN without the characters that RFC 5322 allows only in quotes. That excludes display names
// and URLs. The domain needs no dot, as in the address alice@corp.
func isEmailAddress(name string) bool {
	local, domain, _ := strings.Cut(name, "@")
	isExcluded := func(r rune) bool { return r <= ' ' || strings.ContainsRune(`"(),:;<>@[\]`, r) }
	return local != "" && domain != "" && !strings.ContainsFunc(local, isExcluded) && !strings.ContainsFunc(domain, isExcluded)
}

// placeholder matches a variable of a template, a shell or Kubernetes. Within a longer name, it matches only forms such as
// {{USER_ID}}, because a real address can contain braces, and its owner must not escape the user budget.
var placeholder = regexp.MustCompile(`^(\{\{.*\}\}|\$\{.*\}|\$\(.*\)|\$[A-Z_][A-Z0-9_]*|%[A-Z_][A-Z0-9_]*%)$|\{\{[A-Z]+_[A-Z0-9_]+\}\}`)

// NamesNobody reports whether a name is blank, or is a placeholder that its sender failed to expand, such as
// {{LIBRECHAT_USER_EMAIL}}. If a placeholder counted as a user, unrelated people would share one budget.
func NamesNobody(name string) bool {
	name = TrimUser(name)
	return name == "" || strings.ContainsAny(name, "{$%") && placeholder.MatchString(name)
}

// UserClaims lists, by NAMESPACE/NAME of a policy, the issuers whose users are named by a claim other than sub. A recorded name
// does not show which claim it came from, so only the configuration can tell whether its case matters.
type UserClaims map[string][]string

// Canonical is CanonicalUser for a name in usage data, which can also be ISSUER#VALUE or ISSUER?sub=SUBJECT. foundBy is the policy
// that identified the user.
func (c UserClaims) Canonical(foundBy, name string) string {
	if !strings.HasPrefix(name, "https://") && !strings.HasPrefix(name, "http://") {
		return CanonicalUser(name)
	}
	issuer, value, _ := strings.Cut(name, "#") // The URL of an issuer has no fragment.
	if !slices.Contains(c[foundBy], issuer) {
		return name
	}
	if canonical := CanonicalUser(value); canonical != value {
		return issuer + "#" + canonical
	}
	return name
}
