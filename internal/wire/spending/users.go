package spending

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

const (
	// MaxUserName is the maximum length, in bytes, of a user name from an API key, a header or a token claim.
	MaxUserName = 256
	// MaxUsers is the maximum number of users per client whose usage is tracked individually in one month.
	MaxUsers = 10_000
	// OtherUsers is the user name for all of a client's users beyond MaxUsers, who share one row and one budget.
	OtherUsers = "(others)"
)

// CheckUserName returns an error if name is not allowed as a user name. The error text is a predicate, such as "is 300
// bytes long", to which the caller adds a subject.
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
		return name // Keep the name untrimmed. Stored usage can have such names, and it must not move into the rows for "" and OtherUsers, which have a special meaning.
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

// isEmailAddress reports whether name has the form LOCAL@DOMAIN, without the characters that RFC 5322 allows only in
// quotes. That excludes display names and URLs. The domain does not need a dot, as in the address alice@corp.
func isEmailAddress(name string) bool {
	local, domain, _ := strings.Cut(name, "@")
	isExcluded := func(r rune) bool { return r <= ' ' || strings.ContainsRune(`"(),:;<>@[\]`, r) }
	return local != "" && domain != "" && !strings.ContainsFunc(local, isExcluded) && !strings.ContainsFunc(domain, isExcluded)
}

// placeholder matches an unexpanded template, shell or Kubernetes variable. Within a longer name, it matches only forms
// such as {{USER_ID}}. A real address can contain braces, and mistaking it for a placeholder would let its owner escape
// the user budget.
var placeholder = regexp.MustCompile(`^(\{\{.*\}\}|\$\{.*\}|\$\(.*\)|\$[A-Z_][A-Z0-9_]*|%[A-Z_][A-Z0-9_]*%)$|\{\{[A-Z]+_[A-Z0-9_]+\}\}`)

// NamesNobody reports whether a name is blank, or is a placeholder that its sender failed to expand, such as
// {{LIBRECHAT_USER_EMAIL}}. If a placeholder counted as a user, unrelated people would share one budget.
func NamesNobody(name string) bool {
	name = TrimUser(name)
	return name == "" || strings.ContainsAny(name, "{$%") && placeholder.MatchString(name)
}

// UserClaims maps a policy's NAMESPACE/NAME to the OIDC issuers whose user names come from a claim other than sub. A
// recorded name does not show which claim it came from, so only the configuration can tell whether the name is
// case-sensitive.
type UserClaims map[string][]string

// Canonical returns the canonical form of a user name in usage data. It is like CanonicalUser, but also handles names
// from OIDC tokens, which have the form ISSUER#VALUE or ISSUER?sub=SUBJECT. foundBy is the policy that identified the
// user.
func (c UserClaims) Canonical(foundBy, name string) string {
	if !IsFromToken(name) {
		return CanonicalUser(name)
	}
	if issuer, _, _ := strings.Cut(name, "#"); !slices.Contains(c[foundBy], issuer) {
		return name
	}
	return withCanonicalValue(name)
}

// IsFromToken reports whether a user name starts with the URL of an OIDC issuer.
func IsFromToken(name string) bool {
	return strings.HasPrefix(name, "https://") || strings.HasPrefix(name, "http://")
}

// withCanonicalValue returns a name of the form ISSUER#VALUE with VALUE in canonical form.
func withCanonicalValue(name string) string {
	issuer, value, _ := strings.Cut(name, "#") // An issuer's URL has no fragment, so the first # is the separator.
	if canonical := CanonicalUser(value); canonical != value {
		return issuer + "#" + canonical
	}
	return name
}
