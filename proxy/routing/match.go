package routing

import (
	"errors"
	"fmt"
	"net/http"
	"net/textproto"
	"net/url"
	"regexp"
	"regexp/syntax"
	"strings"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
	matcherv3 "github.com/envoyproxy/go-control-plane/envoy/type/matcher/v3"
)

// condition reports whether a path, header or query value matches.
type condition func(value string) bool

// matcher holds a Route's conditions. A request matches if it meets all of them.
type matcher struct {
	path    condition
	headers []namedCondition
	query   []namedCondition
}

type namedCondition struct {
	name string
	condition
}

func compileMatch(m *routev3.RouteMatch) (matcher, error) {
	var c matcher
	var err error
	switch p := m.GetPathSpecifier().(type) {
	case *routev3.RouteMatch_Path:
		c.path = func(path string) bool { return path == p.Path }
	case *routev3.RouteMatch_Prefix:
		c.path = func(path string) bool { return strings.HasPrefix(path, p.Prefix) }
	case *routev3.RouteMatch_PathSeparatedPrefix:
		c.path = func(path string) bool {
			rest, ok := strings.CutPrefix(path, p.PathSeparatedPrefix)
			return ok && (rest == "" || rest[0] == '/')
		}
	case *routev3.RouteMatch_SafeRegex:
		c.path, err = compileRegex(p.SafeRegex)
		if err != nil {
			return matcher{}, fmt.Errorf("match.safe_regex: %w", err)
		}
	default:
		return matcher{}, errors.New("match has no path; use prefix / for all paths")
	}
	for i, h := range m.GetHeaders() {
		name := h.GetName()
		if strings.EqualFold(name, "host") {
			// net/http removes the Host header from the header map, and Envoy knows it only as :authority.
			name = ":authority"
		}
		if !strings.HasPrefix(name, ":") {
			name = textproto.CanonicalMIMEHeaderKey(name)
		} else if _, ok := pseudoHeader(&http.Request{}, name); !ok {
			return matcher{}, fmt.Errorf("match.headers[%d].name is %q; use :method, :authority or the name of a header", i, name)
		}
		value, err := compileString(h.GetStringMatch())
		if err != nil {
			return matcher{}, fmt.Errorf("match.headers[%d]: %w", i, err)
		}
		c.headers = append(c.headers, namedCondition{name, value})
	}
	for i, q := range m.GetQueryParameters() {
		value, err := compileString(q.GetStringMatch())
		if err != nil {
			return matcher{}, fmt.Errorf("match.query_parameters[%d]: %w", i, err)
		}
		c.query = append(c.query, namedCondition{q.GetName(), value})
	}
	return c, nil
}

func compileString(m *matcherv3.StringMatcher) (condition, error) {
	switch p := m.GetMatchPattern().(type) {
	case *matcherv3.StringMatcher_Exact:
		return func(value string) bool { return value == p.Exact }, nil
	case *matcherv3.StringMatcher_SafeRegex:
		return compileRegex(p.SafeRegex)
	default:
		return nil, errors.New("string_match is empty; use exact or safe_regex")
	}
}

// compileRegex returns a condition that is true if the regular expression matches the entire value.
func compileRegex(m *matcherv3.RegexMatcher) (condition, error) {
	// Parse the expression on its own first, so that a stray parenthesis cannot close the enclosing group, and an
	// unterminated \Q cannot quote the group's end.
	parsed, err := syntax.Parse(m.GetRegex(), syntax.Perl)
	if err != nil {
		return nil, err
	}
	re, err := regexp.Compile(`\A(?:` + parsed.String() + `)\z`)
	if err != nil {
		return nil, err
	}
	return re.MatchString, nil
}

// request is an HTTP request, together with derived values that are computed once and compared with several Routes.
type request struct {
	*http.Request
	// path is the request's path as returned by CanonicalPath.
	path string
	// query is the parsed query string, and is nil until a Route needs it. It omits parameters that cannot be decoded.
	query url.Values
}

func (m *matcher) matches(r *request) bool {
	if !m.path(r.path) {
		return false
	}
	for _, h := range m.headers {
		if value, ok := header(r.Request, h.name); !ok || !h.condition(value) {
			return false
		}
	}
	if len(m.query) == 0 {
		return true
	}
	if r.query == nil {
		r.query = r.URL.Query()
	}
	for _, q := range m.query {
		if values, ok := r.query[q.name]; !ok || !q.condition(values[0]) {
			return false
		}
	}
	return true
}

// header returns the value of a request's header or pseudo-header. Multiple values are joined with commas, as if they
// were sent in one line.
func header(r *http.Request, name string) (value string, ok bool) {
	if name[0] == ':' {
		return pseudoHeader(r, name)
	}
	switch values := r.Header[name]; len(values) {
	case 0:
		return "", false
	case 1:
		return values[0], true
	default:
		return strings.Join(values, ","), true
	}
}

func pseudoHeader(r *http.Request, name string) (value string, ok bool) {
	switch name {
	case ":method":
		return r.Method, true
	case ":authority":
		return r.Host, true
	default:
		return "", false
	}
}
