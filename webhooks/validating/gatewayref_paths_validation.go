package validating

import (
	"net/url"
	gopath "path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation/field"
)

// These are the limits of an HTTPRoute. Gateway API 1.1 allows 16 rules with 8 matches each, and later versions limit
// the total to the same 128 matches.
const (
	maxMatches    = 128
	maxPathLength = 1024
)

var (
	ruleRefPath = newRule(Rule{
		ID: "gateway-path", Effect: Rejects, Field: "spec.gatewayRef.paths",
		Requirement: "each entry must be a unique path prefix that an HTTPRoute can match",
		Example:     "paths: [/v1/*]",
		Fix:         "use the path that the message suggests",
	})
	ruleRefPathCount = newRule(Rule{
		ID: "gateway-path-count", Effect: Rejects, Field: "spec.gatewayRef.paths",
		Requirement: "an HTTPRoute allows 1 to 128 matches, and each model or alias needs one per path",
		Example:     "3 paths with 64 models",
		Fix:         "list fewer and shorter prefixes, such as /v1",
	})
)

// plainPath matches the characters that the Gateway API allows in a path, except for *. It accepts percent-escapes only
// for spaces and non-ASCII bytes, because data planes decode unnecessary escapes before they compare a path.
var plainPath = regexp.MustCompile(`^([-A-Za-z0-9/._~!$&'()+,;=:@]|%20|%[89A-F][0-9A-F])+$`)

func validatePaths(paths *[]string, models int, path *field.Path) (errs field.ErrorList) {
	if paths == nil {
		return nil
	}
	if len(*paths) == 0 {
		return field.ErrorList{ruleRefPathCount.invalid(path, *paths, "list a prefix such as \"/v1\", or remove the field")}
	}
	count, each := len(*paths), max(1, models)
	if count*each > maxMatches {
		errs = append(errs, ruleRefPathCount.invalid(path, count, "this requires %d matches: list at most %d prefixes, "+
			`such as "/v1" for all paths below it`,
			count*each, maxMatches/each))
	}
	for i := range limited(min(count, maxMatches), &errs) {
		entry := (*paths)[i]
		same := func(other string) bool {
			return strings.TrimSuffix(other, "/") == strings.TrimSuffix(entry, "/") && other != ""
		}
		if fix := pathFix(entry); fix != "" {
			errs = append(errs, ruleRefPath.invalid(path.Index(i), entry, "%s", fix))
		} else if slices.ContainsFunc((*paths)[:i], same) {
			errs = append(errs, ruleRefPath.duplicate(path.Index(i), entry, "remove it"))
		}
	}
	return errs
}

// pathFix explains what is wrong with an entry in gatewayRef.paths and how to correct it. It returns "" for a valid
// entry.
func pathFix(entry string) string {
	var reason string
	switch {
	case len(entry) > maxPathLength:
		return "remove " + characters(len(entry)-maxPathLength) + ": the maximum is " + strconv.Itoa(maxPathLength)
	case strings.Contains(strings.TrimSpace(entry), " /"):
		return "it cannot contain several paths: write " + flowList(listItems(entry))
	case strings.Contains(entry, "://"):
		reason = "it cannot contain a scheme or a host"
	case strings.ContainsAny(entry, "*{"):
		reason = "it cannot contain wildcards, and already covers all paths below it"
	case strings.ContainsAny(entry, "?#"):
		reason = "it cannot contain a query or a fragment"
	case !strings.HasPrefix(entry, "/"):
		reason = "it must begin with \"/\""
	case hasEmptyOrDotSegment(entry):
		reason = `it cannot contain "//", "." or ".."`
	case !plainPath.MatchString(entry):
		reason = "it can contain only letters, digits, /-._~!$&'()+,;=:@ and uppercase escapes for spaces and non-ASCII characters"
	default:
		return ""
	}
	if guess := guessPath(entry); guess != "" {
		return reason + ": use " + strconv.Quote(clip(guess))
	}
	return reason + ": use a prefix such as \"/v1\""
}

func hasEmptyOrDotSegment(entry string) bool {
	return strings.Contains(entry, "//") || strings.Contains(entry+"/", "/./") || strings.Contains(entry+"/", "/../")
}

// guessPath returns the valid path prefix that the user probably meant, or "". It never suggests "/", which would
// expose the operator paths (the engine's administrative endpoints).
func guessPath(entry string) string {
	entry = strings.TrimSpace(entry)
	if _, rest, isURL := strings.Cut(entry, "://"); isURL {
		_, entry, _ = strings.Cut(rest, "/")
	}
	if end := strings.IndexAny(entry, "*{?#"); end >= 0 {
		entry = strings.TrimSuffix(entry[:end], ".") // Drop the dot of a regular expression such as /v1/.*
	}
	decoded, err := url.PathUnescape(entry)
	guess := (&url.URL{Path: gopath.Clean("/" + decoded)}).EscapedPath()
	if err != nil || guess == "/" || !plainPath.MatchString(guess) {
		return ""
	}
	return guess
}
