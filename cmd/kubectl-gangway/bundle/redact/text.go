package redact

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"
)

// secretWords are the words that mark a variable, flag or field as a secret when they appear in its name.
var secretWords = map[string]bool{
	"token": true, "password": true, "passwd": true, "pwd": true, "passphrase": true, "secret": true, "credential": true,
	"credentials": true, "key": true, "apikey": true, "authorization": true, "cookie": true,
}

// isSecret reports whether value should be redacted, given the name of the variable, flag or field that holds it.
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

// words splits a name into lowercase words. For example, HF_TOKEN, --api-key and accessToken each consist of two words.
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

// value is a regular expression that matches the quoted or unquoted value of an assignment or a flag.
const value = `("(?:[^"\\]|\\.)*"|'[^']*'|[^\s,;&"'\\})\]]+)`

// assignments match secrets that are assigned to a name in free text. Each pattern captures the name, the separator and
// the value. These must be on one line, because in YAML the next line is another field. A bare "key" before a colon
// does not count as a name, because arbitrary text contains many words before colons.
var assignments = []*regexp.Regexp{
	// Matches token=..., "api_key": "..." and, in the next pattern, --password ...
	regexp.MustCompile(`(?i)([\w.-]*(?:token|passw(?:or)?d|passphrase|secret|credentials?|api[_-]?key|access[_-]?key|private[_-]?key|cookie)(?:[_.-][\w.-]*)?)(\\?["']?[ \t]*[=:][ \t]*\[?(?:\\["'])?)` + value),
	regexp.MustCompile(`(?i)(--?[\w.-]*(?:token|passw(?:or)?d|passphrase|secret|credentials?|key)(?:[_.-][\w.-]*)?)([ \t]+)` + value),
	// Matches uppercase variables such as LICENSE_KEY=...
	regexp.MustCompile(`\b([A-Z0-9_]*KEY)(=)` + value),
}

// formats match secrets that are recognized by their format instead of a name. The text of each pattern's first capture
// group is kept.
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

// findInText redacts everything in text that has the format of a secret or is assigned to a name that suggests a
// secret.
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

// isScheme reports whether value is an HTTP authentication scheme. The scheme is not a secret; the word after it is.
func isScheme(value string) bool {
	return strings.EqualFold(value, "bearer") || strings.EqualFold(value, "basic")
}
