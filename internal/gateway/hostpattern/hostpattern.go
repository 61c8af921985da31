// Package hostpattern compares Gateway API hostnames, which can be wildcards such as *.example.com.
package hostpattern

import "strings"

// Covers reports whether pattern matches every hostname that host matches. A leading "*." matches one or more labels,
// but not zero. An empty pattern matches all hostnames.
func Covers(pattern, host string) bool {
	pattern, host = strings.ToLower(pattern), strings.ToLower(host)
	if suffix, ok := strings.CutPrefix(pattern, "*"); ok && strings.HasPrefix(suffix, ".") && strings.HasSuffix(host, suffix) {
		return true
	}
	return pattern == "" || pattern == host
}

// Overlap reports whether some hostname matches both patterns. In that case, one pattern covers the other.
func Overlap(a, b string) bool { return Covers(a, b) || Covers(b, a) }

// Narrower returns b if a covers b, and a otherwise. For overlapping patterns, the result is their intersection.
func Narrower(a, b string) string {
	if Covers(a, b) {
		return b
	}
	return a
}

// Wildcards returns the wildcard patterns that cover host, other than host itself, from narrowest to widest. For
// a.example.com, they are *.example.com and *.com.
func Wildcards(host string) (patterns []string) {
	for _, rest, found := strings.Cut(strings.TrimPrefix(host, "*."), "."); found; _, rest, found = strings.Cut(rest, ".") {
		patterns = append(patterns, "*."+rest)
	}
	return patterns
}
