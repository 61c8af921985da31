// Package corsorigins normalizes and compares the allowOrigins entries of a CORS filter, which can contain wildcards.
package corsorigins

import "strings"

// Canonical returns an origin in the form that browsers send in the Origin header: in lowercase, and without the
// scheme's default port.
func Canonical(origin string) string {
	origin = strings.ToLower(origin)
	if strings.HasPrefix(origin, "https://") {
		return strings.TrimSuffix(origin, ":443")
	}
	return strings.TrimSuffix(origin, ":80")
}

// MatchesEveryHost reports whether an allowed origin matches any website, as "*" and "https://*" do.
func MatchesEveryHost(origin string) bool {
	_, address, _ := strings.Cut(origin, "://")
	host, _, _ := strings.Cut(address, ":")
	return origin == "*" || host == "*"
}

// Covers reports whether the allowOrigins entry wide allows every origin that the entry narrow allows.
func Covers(wide, narrow string) bool {
	wide, narrow = Canonical(wide), Canonical(narrow)
	if wide == "*" || wide == narrow {
		return true
	}
	before, after, hasWildcard := strings.Cut(wide, "*")
	rest, beginsAlike := strings.CutPrefix(narrow, before)
	labels, endsAlike := strings.CutSuffix(rest, after)
	return hasWildcard && beginsAlike && endsAlike && !strings.Contains(labels, ":")
}
