// Package corsorigins reads the entries of allowOrigins in a CORS filter.
package corsorigins

import "strings"

// Canonical returns an entry as browsers write the header Origin: in lower case, and without the default port of its scheme.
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

// Covers reports whether one entry allows all origins that another allows.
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
