package proxy

import (
	"io"
	"net/http"
	"net/http/httptrace"
	"net/textproto"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
)

func TestMatchingAndForwardingAgreeOnThePath(t *testing.T) {
	for sent, want := range map[string]string{
		"/a%2Fb^":         "/a%2Fb%5E",
		"/a%2fb/ü":        "/a%2Fb/%C3%BC",
		"/a%2F..%2Fb|":    "/a%2F..%2Fb%7C",
		`/a\..%2F"{}#`:    "/a%5C..%2F%22%7B%7D%23",
		"/a/%2e%2e/%62^":  "/b%5E",
		"/a%252F%3F%3B;^": "/a%252F%3F%3B;%5E",
		"/a[0]:@!$&'()*":  "/a[0]:@!$&'()*",
	} {
		s := snapshot(backend(t, http.HandlerFunc(echo)))
		s.Tables[0].Hosts[0].Routes[0].Match = ir.Match{Path: ir.Value{Kind: ir.Exact, Value: want}}
		_, got, err := raw(t, newBed(t, s), "GET "+sent+" HTTP/1.1\r\nHost: a\r\n\r\n")
		if err != nil || !strings.HasPrefix(got, "GET a "+want+" ") {
			t.Errorf("%s: response %q, want the path %s: %v", sent, got, want, err)
		}
	}
	s := snapshot(backend(t, http.HandlerFunc(echo)))
	s.Tables[0].Hosts[0].Routes[0].Rewrite = &ir.Rewrite{Path: &ir.PathChange{Prefix: new("/^")}}
	if _, got := do(t, newBed(t, s).client(t), "GET http://a/b%2Fc"); !strings.HasPrefix(got, "GET a /%5E/b%2Fc ") {
		t.Errorf("after a rewrite: %q", got)
	}
}

func TestResponsesArriveAsTheyWereSent(t *testing.T) {
	bothVersions(t, func(t *testing.T, version func(*http.Protocols, bool)) {
		s := snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.WriteHeader(http.StatusEarlyHints)
			w.Header()["Content-Type"] = nil
			if r.URL.Path == "/trailer" {
				w.Header().Set("Trailer", "X-Sum")
				defer w.Header().Set("X-Sum", "6")
			}
			_, _ = io.WriteString(w, "<html>")
		})))
		for _, s.Backends[0].Protocol = range []ir.Protocol{ir.HTTP1, ir.H2C} {
			client := newBed(t, s).client(t, version)
			if r, got := do(t, client, "GET http://a/"); got != "<html>" || r.Header["Content-Type"] != nil {
				t.Errorf("response %q with the headers %v", got, r.Header)
			}
			if r, _ := do(t, client, "GET http://a/trailer"); !slices.Equal(r.Trailer["X-Sum"], []string{"6"}) {
				t.Errorf("%s: trailers %v", s.Backends[0].Protocol, r.Trailer)
			}
			hints := make(chan int, 1)
			head, _ := http.NewRequestWithContext(httptrace.WithClientTrace(t.Context(), &httptrace.ClientTrace{
				Got1xxResponse: func(status int, _ textproto.MIMEHeader) error { hints <- status; return nil },
			}), http.MethodHead, "http://a/", http.NoBody)
			if r, err := client.Do(head); err != nil || r.ContentLength != 6 || len(hints) != 1 {
				t.Errorf("HEAD: response %v after %d hints: %v", r, len(hints), err)
			}
		}
	})
}

func TestRequestIDs(t *testing.T) {
	b := newObserved(t, snapshot(backend(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, r.Header.Get("X-Request-Id"))
	}))))
	seen := map[string]bool{"": true}
	for _, sent := range []string{"", "", `a","status":"\`} {
		_, got := do(t, b.client(t), "GET http://a/", "X-Request-Id: "+sent)
		if logged := b.logged(t, 200, "").RequestID; logged != got || seen[got] || sent != "" && got != sent {
			t.Errorf("the client sent %q, the server got %q, and the log has %q", sent, got, logged)
		}
		seen[got] = true
	}
}

func TestTheAnnouncedFiltersAreThoseOfTheChain(t *testing.T) {
	var names []string
	for _, step := range newBed(t, snapshot()).chain {
		if step.Filter != "" {
			names = append(names, step.Filter)
		}
	}
	if !slices.Equal(names, knownfilters.Known) {
		t.Errorf("the chain has %v, and the control plane is told %v", names, knownfilters.Known)
	}
}
