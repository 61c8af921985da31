package routing

import (
	"fmt"
	"regexp"
	"strings"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	matcherv3 "github.com/envoyproxy/go-control-plane/envoy/type/matcher/v3"
)

// CanonicalPath normalizes a request's escaped path as in RFC 3986, section 6.2.2, so that equivalent paths have one
// form. This keeps a server from interpreting the path differently than the Routes did. ok is false if the path does
// not begin with a slash.
func CanonicalPath(escaped string) (path string, ok bool) {
	if !strings.HasPrefix(escaped, "/") {
		return "", false
	}
	if strings.Contains(escaped, "%") {
		escaped = unescapeUnreserved(escaped)
	}
	if !strings.Contains(escaped, "/.") {
		return escaped, true
	}
	elements := strings.Split(escaped[1:], "/")
	kept := elements[:0]
	for i, e := range elements {
		last := i == len(elements)-1
		switch e {
		case ".":
		case "..":
			kept = kept[:max(0, len(kept)-1)]
		default:
			kept = append(kept, e)
			continue
		}
		if last {
			kept = append(kept, "")
		}
	}
	return "/" + strings.Join(kept, "/"), true
}

// unescapeUnreserved decodes the percent-encoded characters that need no escaping, and converts the remaining escapes
// to upper case.
func unescapeUnreserved(s string) string {
	var b strings.Builder
	b.Grow(len(s))
	for i := 0; i < len(s); i++ {
		if s[i] != '%' || i+2 >= len(s) {
			b.WriteByte(s[i])
			continue
		}
		hex := strings.ToUpper(s[i : i+3])
		if c := unhex(hex[1])<<4 | unhex(hex[2]); unreserved(c) {
			b.WriteByte(c)
		} else {
			b.WriteString(hex)
		}
		i += 2
	}
	return b.String()
}

func unhex(c byte) byte {
	if c >= 'A' {
		return c - 'A' + 10
	}
	return c - '0'
}

func unreserved(c byte) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || strings.IndexByte("-._~", c) >= 0
}

// PathChange rewrites the path of a request. The zero value leaves the path unchanged.
type PathChange struct {
	// full replaces the whole path, prefix replaces its beginning, and regex replaces each match. At most one of them
	// is set.
	full   string
	prefix *prefixChange
	regex  *regexp.Regexp
	// replacement is the text that replaces each match of regex, in Go's syntax.
	replacement string
}

type prefixChange struct {
	length      int
	replacement string
}

func compilePathChange(m *routev3.RouteMatch, prefix, full string, regex *matcherv3.RegexMatchAndSubstitute) (PathChange, error) {
	switch {
	case regex != nil:
		re, err := regexp.Compile(regex.GetPattern().GetRegex())
		if err != nil {
			return PathChange{}, fmt.Errorf("regex_rewrite.pattern: %w", err)
		}
		return PathChange{regex: re, replacement: substitution.Replace(regex.GetSubstitution())}, nil
	case full != "":
		return PathChange{full: full}, nil
	case prefix == "":
		return PathChange{}, nil
	}
	switch p := m.GetPathSpecifier().(type) {
	case *routev3.RouteMatch_Prefix:
		return PathChange{prefix: &prefixChange{len(p.Prefix), prefix}}, nil
	case *routev3.RouteMatch_PathSeparatedPrefix:
		return PathChange{prefix: &prefixChange{len(p.PathSeparatedPrefix), prefix}}, nil
	default:
		return PathChange{full: prefix}, nil
	}
}

// substitution converts a replacement string from RE2's syntax (\1) to Go's (${1}).
var substitution = strings.NewReplacer(`\\`, `\`, `$`, `$$`, `\0`, `${0}`, `\1`, `${1}`, `\2`, `${2}`, `\3`, `${3}`, `\4`, `${4}`,
	`\5`, `${5}`, `\6`, `${6}`, `\7`, `${7}`, `\8`, `${8}`, `\9`, `${9}`)

// Apply returns the rewritten path, which always begins with a slash.
func (c *PathChange) Apply(path string) string {
	switch {
	case c.regex != nil:
		path = c.regex.ReplaceAllString(path, c.replacement)
	case c.full != "":
		path = c.full
	case c.prefix != nil:
		path = c.prefix.replacement + path[c.prefix.length:]
	}
	if !strings.HasPrefix(path, "/") {
		path = "/" + path
	}
	return path
}
