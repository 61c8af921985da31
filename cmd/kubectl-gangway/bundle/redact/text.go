package redact

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"
)

// secretWords are the words in the names of secrets.
var secretWords = map[string]bool{
	"token": true, "password": true, "passwd": true, "pwd": true, "passphrase": true, "secret": true, "credential": true,
	"credentials": true, "key": true, "apikey": true, "authorization": true, "cookie": true,
}

// isSecret reports whether a value with that name is a secret.
func isSecret(name, value string) bool {
	if value == "" || value == Placeholder || strings.HasPrefix(value, "$(") {
		return false
	}
	if isNumber(value) && len(value) < minLength {
		return isAPIKeyFlag(name)
	}
	for _, word := range words(name) {
		if secretWords[word] {
			return true
		}
	}
	return false
}

func isAPIKeyFlag(name string) bool { return name == "--api-key" || name == "--api_key" }

func isNumber(value string) bool {
	_, err := strconv.ParseFloat(value, 64)
	return err == nil
}

// words returns the words of a name in lower case: HF_TOKEN, --api-key and accessToken have two.
func words(name string) []string {
	var spaced strings.Builder
	wasLower := false
	for _, c := range name {
		if wasLower && unicode.IsUpper(c) {
			spaced.WriteByte(' ')
		}
		wasLower = unicode.IsLower(c)
		spaced.WriteRune(unicode.ToLower(c))
	}
	return strings.FieldsFunc(spaced.String(), func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) })
}

// value matches the value of an assignment or a flag.
const value = `("(?:[^"\\]|\\.)*"|'[^']*'|[^\s,;&"'\\})\]]+)`

// assignments match a name, what is between, and the value. They are on one line, because the next line of YAML is
// another field. Arbitrary text contains many words before a colon, so "key" alone is no name there.
var assignments = []*regexp.Regexp{
	// token=..., "api_key": "...", --password ...
	regexp.MustCompile(`(?i)([\w.-]*(?:token|passw(?:or)?d|passphrase|secret|credentials?|api[_-]?key|access[_-]?key|private[_-]?key|cookie)(?:[_.-][\w.-]*)?)(\\?["']?[ \t]*[=:][ \t]*\[?(?:\\["'])?)` + value),
	regexp.MustCompile(`(?i)(--?[\w.-]*(?:token|passw(?:or)?d|passphrase|secret|credentials?|key)(?:[_.-][\w.-]*)?)([ \t]+)` + value),
	// LICENSE_KEY=...
	regexp.MustCompile(`\b([A-Z0-9_]*KEY)(=)` + value),
}

// formats match secrets without a name. The first group is kept.
var formats = []struct {
	what    string
	pattern *regexp.Regexp
}{
	{"an HTTP Authorization header", regexp.MustCompile(`(?i)(\b(?:authorization\\?["']?\s*[:=]\s*\\?["']?(?:bearer|basic)|bearer)\s+)[\w.~+/=-]{6,}`)},
	{"a password in a URL", regexp.MustCompile(`(://[^/\s:@"']*:)[^/\s@"']+@`)},
	{"a token in a URL", regexp.MustCompile(`(https?://)[^/\s:@"'?#]+@`)},
	{"a signature in a URL", regexp.MustCompile(`(?i)(://[^\s"']*?[?&](?:[\w-]*signature|sig|key|auth)=)[^\s&"']+`)},
	{"a Hugging Face token", regexp.MustCompile(`()\bhf_[A-Za-z0-9]{16,}`)},
	{"a GitHub token", regexp.MustCompile(`()\bgh[pousr]_[A-Za-z0-9]{20,}`)},
	{"a JSON Web Token", regexp.MustCompile(`()\beyJ[\w-]{10,}\.[\w-]{10,}\.[\w-]*`)},
	{"a private key", regexp.MustCompile(`(?s)()-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)`)},
}

// findInText removes what looks like a secret from a text.
func (r *Redactor) findInText(text string) string {
	for _, f := range formats {
		text = f.pattern.ReplaceAllStringFunc(text, func(match string) string {
			r.removed[f.what]++
			prefix, suffix := f.pattern.FindStringSubmatch(match)[1], ""
			if strings.HasSuffix(match, "@") {
				suffix = "@"
			}
			return prefix + Placeholder + suffix
		})
	}
	for _, pattern := range assignments {
		text = pattern.ReplaceAllStringFunc(text, func(match string) string {
			parts := pattern.FindStringSubmatch(match)
			name, secret := parts[1], strings.Trim(parts[3], `"'`)
			if !isSecret(name, secret) || strings.HasPrefix(secret, "-") || isScheme(secret) {
				return match
			}
			return name + parts[2] + strings.Replace(parts[3], secret, r.remove("the value of "+name, secret), 1)
		})
	}
	return text
}

// isScheme reports whether a value is the first word of an HTTP authorization, whose second word is the secret.
func isScheme(value string) bool {
	return strings.EqualFold(value, "bearer") || strings.EqualFold(value, "basic")
}
