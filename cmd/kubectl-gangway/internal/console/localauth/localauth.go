// Package localauth keeps other users of the machine, and other pages in the browser, away from the console, which has the user's
// credentials.
//
// The token is in no cookie, because browsers send cookies to all ports of a host. The script of the page takes it from the first
// answer, keeps it in the storage of its origin, and sends it in a header.
package localauth

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/hex"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"sync/atomic"
)

// policy lets the page load only its own files, and send nothing elsewhere.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// Authenticator checks the requests to one address.
type Authenticator struct {
	address, port string
	token         string
	// ticket works once. The command line of a browser shows its URL to all users of the machine.
	ticket string
	isUsed atomic.Bool
}

// New returns an Authenticator with new secrets for an address on loopback.
func New(address *net.TCPAddr) *Authenticator {
	return &Authenticator{address: address.String(), port: strconv.Itoa(address.Port), token: secret(), ticket: secret()}
}

func secret() string {
	random := make([]byte, 16)
	_, _ = rand.Read(random) // It never fails.
	return hex.EncodeToString(random)
}

// URL works as long as the console runs.
func (g *Authenticator) URL() string { return "http://" + g.address + "/?token=" + g.token }

// OneTimeURL works once.
func (g *Authenticator) OneTimeURL() string { return "http://" + g.address + "/?token=" + g.ticket }

// RequireLocalOrigin refuses the requests of other sites, also of one whose name resolves to this machine.
func (g *Authenticator) RequireLocalOrigin(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Security-Policy", policy)
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("X-DNS-Prefetch-Control", "off") // A browser would look up the host of each link in an answer.
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		h.Set("Cache-Control", "no-store")
		switch origin := r.Header.Get("Origin"); {
		case !g.isOwnHost(r.Host):
			http.Error(w, fmt.Sprintf("The Host header is %.100q. The console only accepts requests for %s.", r.Host, g.address), http.StatusForbidden)
		case origin != "" && origin != "http://"+r.Host:
			http.Error(w, fmt.Sprintf("The Origin header is %.100q. The console only accepts requests from its own page.", origin), http.StatusForbidden)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

func (g *Authenticator) isOwnHost(host string) bool {
	u := url.URL{Host: host}
	return (u.Hostname() == "127.0.0.1" || u.Hostname() == "localhost") && cmp.Or(u.Port(), "80") == g.port
}

type handOverKey struct{}

// TokenForPage returns the token if the page has to learn it from the answer to this request, or else "".
func TokenForPage(r *http.Request) string {
	token, _ := r.Context().Value(handOverKey{}).(string)
	return token
}

// RequireToken passes the requests with the token to next, and the others to refuse.
func (g *Authenticator) RequireToken(next, refuse http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case equal(r.Header.Get("Authorization"), "Bearer "+g.token):
			next.ServeHTTP(w, r)
		case r.Method == http.MethodGet && g.redeem(r.URL.Query().Get("token")):
			next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), handOverKey{}, g.token)))
		default:
			w.Header().Set("WWW-Authenticate", "Bearer")
			refuse.ServeHTTP(w, r)
		}
	})
}

func (g *Authenticator) redeem(given string) bool {
	return equal(given, g.token) || equal(given, g.ticket) && !g.isUsed.Swap(true)
}

func equal(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }
