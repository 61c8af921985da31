// Package localauth protects the console, which acts with the user's credentials, from other users of the machine and
// from other pages in the browser.
//
// The access token is not stored in a cookie, because browsers send cookies to every port of a host. Instead, the
// page's script takes the token from the first response, keeps it in its origin's storage, and sends it in a header.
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

// policy is the Content-Security-Policy, which lets the page load only its own files and prevents it from sending data
// elsewhere.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

// Authenticator authenticates the requests to the console's listen address.
type Authenticator struct {
	address, port string
	token         string
	// ticket is a single-use token for opening the browser. It must not be reusable, because all users of the machine
	// can see the URL in the browser's command line.
	ticket string
	isUsed atomic.Bool
}

// New returns an Authenticator for a loopback address, with a newly generated token and ticket.
func New(address *net.TCPAddr) *Authenticator {
	return &Authenticator{address: address.String(), port: strconv.Itoa(address.Port), token: secret(), ticket: secret()}
}

func secret() string {
	random := make([]byte, 16)
	_, _ = rand.Read(random) // crypto/rand.Read never returns an error.
	return hex.EncodeToString(random)
}

// URL returns the console's URL with its access token, which stays valid for as long as the console runs.
func (a *Authenticator) URL() string { return "http://" + a.address + "/?token=" + a.token }

// OneTimeURL returns the console's URL with a ticket that can be redeemed only once, so it is safe to pass on a
// browser's command line.
func (a *Authenticator) OneTimeURL() string { return "http://" + a.address + "/?token=" + a.ticket }

// RequireLocalOrigin returns a handler that sets the security headers and rejects requests from other sites, including
// a site whose name resolves to this machine (DNS rebinding).
func (a *Authenticator) RequireLocalOrigin(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h := w.Header()
		h.Set("Content-Security-Policy", policy)
		h.Set("Referrer-Policy", "no-referrer")
		h.Set("X-DNS-Prefetch-Control", "off") // Otherwise a browser would resolve the host of each link in a model's response.
		h.Set("X-Content-Type-Options", "nosniff")
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
		h.Set("Cross-Origin-Resource-Policy", "same-origin")
		h.Set("Cache-Control", "no-store")
		switch origin := r.Header.Get("Origin"); {
		case !a.isOwnHost(r.Host):
			http.Error(w, fmt.Sprintf("The Host header is %.100q. The console only accepts requests for %s.", r.Host, a.address), http.StatusForbidden)
		case origin != "" && origin != "http://"+r.Host:
			http.Error(w, fmt.Sprintf("The Origin header is %.100q. The console only accepts requests from its own page.", origin), http.StatusForbidden)
		default:
			next.ServeHTTP(w, r)
		}
	})
}

func (a *Authenticator) isOwnHost(host string) bool {
	u := url.URL{Host: host}
	return (u.Hostname() == "127.0.0.1" || u.Hostname() == "localhost") && cmp.Or(u.Port(), "80") == a.port
}

type handOverKey struct{}

// TokenForPage returns the access token if the response to r must hand it to the page, which is the case if r was
// authenticated by its URL. Otherwise it returns "".
func TokenForPage(r *http.Request) string {
	token, _ := r.Context().Value(handOverKey{}).(string)
	return token
}

// RequireToken returns a handler that passes authenticated requests to next, and all other requests to reject. A
// request is authenticated by a bearer token or, for GET, by the token or unused ticket in its URL.
func (a *Authenticator) RequireToken(next, reject http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case equal(r.Header.Get("Authorization"), "Bearer "+a.token):
			next.ServeHTTP(w, r)
		case r.Method == http.MethodGet && a.redeem(r.URL.Query().Get("token")):
			next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), handOverKey{}, a.token)))
		default:
			w.Header().Set("WWW-Authenticate", "Bearer")
			reject.ServeHTTP(w, r)
		}
	})
}

func (a *Authenticator) redeem(given string) bool {
	return equal(given, a.token) || equal(given, a.ticket) && !a.isUsed.Swap(true)
}

func equal(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }
