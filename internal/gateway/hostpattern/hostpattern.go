// Package hostpattern compares the host names of the Gateway API, which can be wildcards.
package hostpattern

import "strings"

// Covers reports whether pattern matches all names that host matches. A leading "*." matches one or more labels, never
// none. Empty matches all names.
func Covers(pattern, host string) bool {
	pattern, host = strings.ToLower(pattern), strings.ToLower(host)
	if suffix, ok := strings.CutPrefix(pattern, "*"); ok && strings.HasPrefix(suffix, ".") && strings.HasSuffix(host, suffix) {
		return true
	}
	return pattern == "" || pattern == host
}

// Overlap reports whether some name matches both. Then one of them covers the other.
func Overlap(a, b string) bool { return Covers(a, b) || Covers(b, a) }

// Narrower returns b if a covers it, and else a. Of two that overlap, this is what they have in common.
func Narrower(a, b string) string {
	if Covers(a, b) {
		return b
	}
	return a
}

// Wildcards returns the other patterns that cover a host, the narrowest first: *.example.com and *.com for a.example.com.
func Wildcards(host string) (patterns []string) {
	for _, rest, found := strings.Cut(strings.TrimPrefix(host, "*."), "."); found; _, rest, found = strings.Cut(rest, ".") {
		patterns = append(patterns, "*."+rest)
	}
	return patterns
}
