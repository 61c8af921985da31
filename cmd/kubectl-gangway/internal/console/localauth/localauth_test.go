package localauth

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestWhoIsAnswered(t *testing.T) {
	g := New(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 8800})
	handler := g.RequireLocalOrigin(g.RequireToken(
		http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, "view ", TokenForPage(r)) }),
		http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "locked", http.StatusUnauthorized) })))
	const own = "http://127.0.0.1:8800"
	bearer := "Bearer " + g.token
	// The order matters for the ticket.
	for _, c := range []struct{ name, method, url, authorization, origin, want string }{
		{"no token", "GET", own, "", "", "401 locked"},
		{"an empty token", "GET", own + "/?token=", "Bearer ", "", "401 locked"},
		{"another token", "GET", own + "/?token=" + secret(), "Bearer " + secret(), "", "401 locked"},
		{"the header", "POST", own, bearer, own, "200 view"},
		{"localhost", "GET", "http://localhost:8800", bearer, "", "200 view"},
		{"the printed URL", "GET", g.URL(), "", "", "200 view " + g.token},
		{"the printed URL again", "GET", g.URL(), "", "", "200 view " + g.token},
		{"a form with the printed URL", "POST", g.URL(), "", "", "401 locked"},
		{"the ticket as a header", "GET", own, "Bearer " + g.ticket, "", "401 locked"},
		{"the ticket from another site", "GET", g.OneTimeURL(), "", "http://evil.example", "403"},
		{"the ticket", "GET", g.OneTimeURL(), "", "", "200 view " + g.token},
		{"the ticket again", "GET", g.OneTimeURL(), "", "", "401 locked"},
		{"another host", "GET", "http://evil.example:8800", bearer, "", "403"},
		{"a host that begins alike", "GET", "http://127.0.0.1.evil.example:8800", bearer, "", "403"},
		{"another port", "GET", "http://127.0.0.1:8801", bearer, "", "403"},
		{"a page on another port", "POST", own, bearer, "http://127.0.0.1:8801", "403"},
		{"a sandboxed page", "POST", own, bearer, "null", "403"},
	} {
		r, w := httptest.NewRequest(c.method, c.url, http.NoBody), httptest.NewRecorder()
		r.Header.Set("Authorization", c.authorization)
		r.Header.Set("Origin", c.origin)
		handler.ServeHTTP(w, r)
		got := strings.TrimSpace(fmt.Sprint(w.Code, " ", w.Body))
		if w.Code == http.StatusForbidden && !strings.Contains(got, "view") {
			got = "403"
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
		if h := w.Header(); h.Get("Content-Security-Policy") != policy || h.Get("Referrer-Policy") != "no-referrer" || h.Get("Set-Cookie") != "" {
			t.Errorf("%s: the headers are %v", c.name, h)
		}
	}
}
