package http1

import (
	"bytes"
	"net/http"
	"net/url"
	"testing"

	"github.com/gangway-serving/gangway/proxy/internal/transport/body"
)

func TestAUsualRequestIsWrittenAsNetHTTPDoes(t *testing.T) {
	header := func(name string, values ...string) func(*http.Request) {
		return func(r *http.Request) { r.Header[name] = values }
	}
	for name, tc := range map[string]struct {
		change  func(*http.Request)
		isUsual bool
	}{
		"as it is":               {func(*http.Request) {}, true},
		"several values":         {header("Accept", "b", "", "a"), true},
		"no agent":               {header("User-Agent"), true},
		"two agents":             {header("User-Agent", "a", "b"), true},
		"a length in the header": {header("Content-Length", "1"), true},
		"a host in the header":   {header("Host", "other"), true},
		"an encoding":            {header("Transfer-Encoding", "chunked"), true},
		"a line break":           {header("X", "a\r\nY: b"), false},
		"one in the agent":       {header("User-Agent", "a\nY: b"), false},
		"one in the query":       {func(r *http.Request) { r.URL.RawQuery = "a\r\n" }, false},
		"white space":            {header("X", " a"), false},
		"an invalid name":        {header("X: Y", "a"), false},
		"the default agent":      {func(r *http.Request) { delete(r.Header, "User-Agent") }, false},
		"a zone":                 {func(r *http.Request) { r.Host = "[fe80::1%eth0]:80" }, false},
		"an invalid host":        {func(r *http.Request) { r.Host = "a b" }, false},
		"a host in Unicode":      {func(r *http.Request) { r.Host = "bücher.example" }, false},
		"no host":                {func(r *http.Request) { r.Host = "" }, false},
		"another length":         {func(r *http.Request) { r.ContentLength = 1 }, false},
		"no length":              {func(r *http.Request) { r.ContentLength = -1 }, false},
		"the last request":       {func(r *http.Request) { r.Close = true }, false},
	} {
		budget := &body.Budget{Each: 100, Total: 100}
		newRequest := func() *http.Request {
			content, err := body.Concat(budget, []byte("{}"))
			if err != nil {
				t.Fatal(err)
			}
			r := &http.Request{
				Method: http.MethodPost, Host: "llm.example:80", Body: content, ContentLength: 2,
				URL:    &url.URL{Scheme: "http", Host: "192.0.2.1:8000", Path: "/v1/a/b c", RawPath: "/v1/a%2Fb%20c", RawQuery: "d=e"},
				Header: http.Header{"User-Agent": {"test"}, "X-Request-Id": {"1"}, "Content-Type": {"application/json"}},
			}
			tc.change(r)
			return r
		}
		var got, want bytes.Buffer
		isUsual := writeUsual(&got, newRequest())
		if isClosed := budget.Used() == 0; isUsual != tc.isUsual || isClosed != isUsual {
			t.Errorf("%s: it is usual: %t, and its body is closed: %t; want %t", name, isUsual, isClosed, tc.isUsual)
		}
		if err := newRequest().Write(&want); isUsual && (err != nil || got.String() != want.String()) {
			t.Errorf("%s:\n got %q\nwant %q with the error %v", name, &got, &want, err)
		}
	}
}
