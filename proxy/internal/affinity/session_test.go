package affinity

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

func TestTokenIsValidOnlyAsItWasIssued(t *testing.T) {
	settings, start := balancing.Session{Name: "x-chat", Header: true, Lifetime: time.Hour, Seed: "a"}, time.Unix(1e9, 0)
	r := &http.Request{Header: http.Header{}}
	New(settings, "llm").Start(r.Header, 7, false, start)
	sessions, otherSeed := New(settings, "llm"), settings
	otherSeed.Seed = "b"
	if got := sessions.Server(r, start.Add(59*time.Minute)); got != 7 {
		t.Errorf("the server is %d, want 7", got)
	}
	for name, got := range map[string]uint64{
		"expired":         sessions.Server(r, start.Add(time.Hour)),
		"another backend": New(settings, "other").Server(r, start),
		"another seed":    New(otherSeed, "llm").Server(r, start),
	} {
		if got != 0 {
			t.Errorf("%s: the token names server %d", name, got)
		}
	}
	token := r.Header.Get("X-Chat")
	for i := range len(token) - 1 { // The last character has unused bits.
		for _, changed := range []string{token[:i], token[:i] + "A" + token[i+1:]} {
			r.Header.Set("X-Chat", changed)
			if changed != token && sessions.Server(r, start) != 0 {
				t.Errorf("%s is accepted for %s", changed, token)
			}
		}
	}
}

func TestCookiePath(t *testing.T) {
	h := http.Header{}
	New(balancing.Session{Name: "chat", Path: "/chat"}, "llm").Start(h, 7, true, time.Now())
	if got := h.Get("Set-Cookie"); !strings.Contains(got, "; Path=/chat;") {
		t.Errorf("the cookie is %q, want the path /chat", got)
	}
}

func TestCookieAttributes(t *testing.T) {
	for permanent, want := range map[bool]string{false: "Path=/; HttpOnly; Secure; SameSite=Lax", true: "Path=/; Max-Age=3600; HttpOnly; Secure; SameSite=Lax"} {
		h := http.Header{"Set-Cookie": {"of=server"}}
		New(balancing.Session{Name: "chat", Lifetime: time.Hour, Permanent: permanent}, "llm").Start(h, 7, true, time.Now())
		if got := h["Set-Cookie"]; len(got) != 2 || !strings.HasSuffix(got[1], want) {
			t.Errorf("the cookies are %q, want a second one with %s", got, want)
		}
	}
}
