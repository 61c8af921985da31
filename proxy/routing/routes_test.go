package routing

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	routev3 "github.com/envoyproxy/go-control-plane/envoy/config/route/v3"
)

func routes(t *testing.T, text string) *Routes {
	t.Helper()
	table, err := Compile(&Resources{Routes: []*routev3.RouteConfiguration{parse(t, &routev3.RouteConfiguration{}, text)}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return table.routes["http"]
}

// matched returns the name of the route for a request.
func matched(t *testing.T, routes *Routes, r *http.Request) string {
	t.Helper()
	path, ok := CanonicalPath(r.URL.EscapedPath())
	if !ok {
		t.Fatalf("%q is not a path", r.URL.EscapedPath())
	}
	if route := routes.Match(r, path); route != nil {
		return route.Name
	}
	return ""
}

func TestTheMostSpecificDomainApplies(t *testing.T) {
	host := func(domains string) string {
		name := strings.Fields(domains)[0]
		return fmt.Sprintf("- {name: %q, domains: [%s], routes: [{name: %q, match: {path_separated_prefix: /only}, direct_response: {status: 200}}, {name: %q, match: {path: /}, direct_response: {status: 200}}]}\n",
			name, domains, name, name)
	}
	table := "name: http\nvirtual_hosts:\n" + host(`"*"`) + host(`"*.example.com"`) + host(`"*.b.example.com"`) + host(`a.example.com, "a.example.com:*"`)
	for _, ignorePort := range []bool{false, true} {
		r := routes(t, fmt.Sprintf("%signore_port_in_host_matching: %v\n", table, ignorePort))
		for host, want := range map[string]string{
			"a.example.com":       "a.example.com,",
			"A.Example.COM":       "a.example.com,",
			"a.example.com:8080":  "a.example.com,",
			"b.example.com":       `"*.example.com"`,
			"c.b.example.com":     `"*.b.example.com"`,
			"d.c.b.example.com":   `"*.b.example.com"`,
			"x.a.example.com":     `"*.example.com"`,
			"example.com":         `"*"`,
			".example.com":        `"*"`,
			"badexample.com":      `"*"`,
			"a.example.com.other": `"*"`,
			"[::1]:80":            `"*"`,
			"[::1]":               `"*"`,
			"":                    `"*"`,
		} {
			req := httptest.NewRequest(http.MethodGet, "/", http.NoBody)
			req.Host = host
			if got := matched(t, r, req); got != want {
				t.Errorf("host %q with ignorePort=%v: route of %s, want %s", host, ignorePort, got, want)
			}
		}
	}
	// Envoy compares wildcards with the port, unless ports are ignored.
	req := httptest.NewRequest(http.MethodGet, "/", http.NoBody)
	req.Host = "b.example.com:8080"
	if got := matched(t, routes(t, table+"ignore_port_in_host_matching: true\n"), req); got != `"*.example.com"` {
		t.Errorf("host %s: route of %s", req.Host, got)
	}
	// A host whose routes do not match does not leave the request to a less specific one.
	req.Host, req.URL.Path = "a.example.com", "/other"
	if got := matched(t, routes(t, table), req); got != "" {
		t.Errorf("%s%s: route of %s, want none", req.Host, req.URL, got)
	}
}

func TestTheFirstRouteThatMatchesApplies(t *testing.T) {
	r := routes(t, `
name: http
virtual_hosts:
- name: all
  domains: ["*"]
  routes:
  - {name: exact, match: {path: /v1/models}, direct_response: {status: 200}}
  - {name: regex, match: {safe_regex: {regex: '/v[0-9]+/x|\Q/y'}}, direct_response: {status: 200}}
  - name: post
    match: {path_separated_prefix: /v1, headers: [{name: ":method", string_match: {exact: POST}}]}
    direct_response: {status: 200}
  - name: headers
    match: {path_separated_prefix: /v1, headers: [{name: x-a, string_match: {exact: "1"}}, {name: x-b, string_match: {safe_regex: {regex: "a+"}}}]}
    direct_response: {status: 200}
  - name: query
    match: {path_separated_prefix: /v1, query_parameters: [{name: model, string_match: {exact: "a b"}}, {name: "n", string_match: {safe_regex: {regex: "[0-9]*"}}}]}
    direct_response: {status: 200}
  - {name: v1, match: {path_separated_prefix: /v1}, direct_response: {status: 200}}
  - {name: never, match: {path: /v1/other}, direct_response: {status: 200}}
  - {name: escaped, match: {path: /a%2Fb}, direct_response: {status: 200}}
  - {name: bytes, match: {prefix: /bytes}, direct_response: {status: 200}}
  - {name: host, match: {path: /host, headers: [{name: host, string_match: {exact: example.com}}]}, direct_response: {status: 200}}
`)
	for _, tc := range []struct{ request, headers, want string }{
		{"GET /v1/models", "", "exact"},
		{"GET /v1/models?x=y", "", "exact"},
		{"GET /v1/models/", "", "v1"},
		{"GET /v1", "", "v1"},
		{"GET /v1/", "", "v1"},
		{"GET /v10", "", ""},
		{"GET /V1", "", ""},
		{"GET /", "", ""},
		{"GET /v2/x", "", "regex"},
		{"GET /v2/x/more", "", ""},
		{"GET /z/y", "", ""},
		{"GET /y", "", "regex"},
		{"POST /v1/a", "", "post"},
		{"GET /v1/a", "X-A: 1|X-B: aa", "headers"},
		{"GET /v1/a", "X-A: 1", "v1"},
		{"GET /v1/a", "X-A: 1|X-B: ba", "v1"},
		{"GET /v1/a", "X-A: 1|X-A: 1|X-B: aa", "v1"},
		{"GET /v1/a?n=12&model=a%20b", "", "query"},
		{"GET /v1/a?n=&model=a+b", "", "query"},
		{"GET /v1/a?model=a+b", "", "v1"},
		{"GET /v1/a?n=1&model=c&model=a+b", "", "v1"},
		{"GET /v1/other", "", "v1"},
		{"GET /a%2fb", "", "escaped"},
		{"GET /a/b", "", ""},
		{"GET /bytes-and-more", "", "bytes"},
		{"GET /host", "Host: other.example.com", "host"},
		{"GET /public/../v1/models", "", "exact"},
		{"GET /public/%2E%2e/v1/%6dodels", "", "exact"},
	} {
		method, target, _ := strings.Cut(tc.request, " ")
		req := httptest.NewRequest(method, target, http.NoBody)
		for _, h := range strings.FieldsFunc(tc.headers, func(r rune) bool { return r == '|' }) {
			name, value, _ := strings.Cut(h, ": ")
			req.Header.Add(name, value)
		}
		if got := matched(t, r, req); got != tc.want {
			t.Errorf("%s %s: route %q, want %q", tc.request, tc.headers, got, tc.want)
		}
	}
}

// TestIndexesSelectTheSameRoute compares the indexes of a host with a search through all of its routes.
func TestIndexesSelectTheSameRoute(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	path := func() string {
		var b strings.Builder
		for range 1 + random.IntN(3) {
			b.WriteString("/" + string(rune('a'+random.IntN(3))))
		}
		return b.String()
	}
	found := 0
	for range 200 {
		var text strings.Builder
		text.WriteString("name: http\nvirtual_hosts:\n- name: all\n  domains: ['*']\n  routes:\n")
		for i := range 20 {
			match := []string{"path: " + path(), "path_separated_prefix: " + path(), "prefix: " + path(), "safe_regex: {regex: '" + path() + ".'}"}[random.IntN(4)]
			if random.IntN(2) == 0 {
				match += ", headers: [{name: ':method', string_match: {exact: POST}}]"
			}
			fmt.Fprintf(&text, "  - {name: '%d', match: {%s}, direct_response: {status: 200}}\n", i, match)
		}
		r := routes(t, text.String())
		for range 50 {
			req := httptest.NewRequest([]string{http.MethodGet, http.MethodPost}[random.IntN(2)], path(), http.NoBody)
			want := ""
			for _, route := range r.suffixes[""].routes {
				if route.matches(&request{Request: req, path: req.URL.Path}) {
					want = route.Name
					found++
					break
				}
			}
			if got := matched(t, r, req); got != want {
				t.Fatalf("%s %s: route %q, want %q in:\n%s", req.Method, req.URL, got, want, text.String())
			}
		}
	}
	if found < 1000 {
		t.Errorf("only %d requests matched a route", found)
	}
}

func TestBackoff(t *testing.T) {
	r, err := compileRetry(&routev3.RetryPolicy{RetryOn: retryOn})
	if err != nil {
		t.Fatal(err)
	}
	for attempt, want := range map[int]time.Duration{0: 25, 1: 50, 3: 200, 4: 250, 99: 250} {
		want *= time.Millisecond
		if got := r.Backoff(attempt); got < want || got > want*3/2 {
			t.Errorf("after attempt %d the time is %s, want %s and at most half of it more", attempt, got, want)
		}
	}
}
