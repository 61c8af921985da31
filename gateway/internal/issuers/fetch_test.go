package issuers

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/internal/egress"
	"github.com/gangway-serving/gangway/internal/testing/oidctest"
)

func TestFetch(t *testing.T) {
	const issuer = "https://login.example.com/staff/"
	apiServer := httptest.NewServer(http.NotFoundHandler())
	t.Cleanup(apiServer.Close)
	f := &fetcher{apiClient: apiServer.Client(), apiServer: &url.URL{Scheme: "http", Host: apiServer.Listener.Addr().String()}}
	keys := &oidctest.Issuer{URL: issuer}
	keys.Publish(oidctest.NewKey("a", "ES256").Public())
	keysAt := func(address string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			fmt.Fprintf(w, `{"issuer":%q,"jwks_uri":%q}`, issuer, address)
		}
	}
	text := func(body string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, body) }
	}
	redirect := func(to string) http.Handler { return http.RedirectHandler(to, http.StatusFound) }
	others := ServeTLS(t, "keys.example.com", "10.1.0.2", keys) + ServeTLS(t, "database.example.com", "10.2.0.1", keys) +
		ServeTLS(t, "service.example.com", "192.88.99.1", keys)

	for name, tc := range map[string]struct {
		server    http.Handler
		address   string
		keysURL   string
		untrusted bool
		want      string
	}{
		"an issuer with a slash at its end": {server: keys},
		"keys on another host":              {server: keysAt("https://keys.example.com/keys")},
		"a redirect": {server: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			redirect("https://keys.example.com"+r.URL.Path).ServeHTTP(w, r)
		})},

		"a jwksURL":                   {server: http.NotFoundHandler(), keysURL: "https://keys.example.com/keys?appid=llm"},
		"a private jwksURL":           {server: keys, keysURL: "https://database.example.com/keys", want: "10.2.0.1 is private"},
		"a jwksURL in the cluster":    {server: keys, keysURL: "https://service.example.com/keys", want: "belongs to the cluster"},
		"a misspelled jwksURL":        {server: keys, keysURL: issuer + "typo", want: "status 404; check jwksURL"},
		"the metadata as the jwksURL": {server: keys, keysURL: issuer + discoveryPath[1:], want: "correct jwksURL"},

		"a private address":          {server: keys, address: "10.2.0.2", want: "10.2.0.2 is private; add it to the allowedPrivateRanges parameter"},
		"loopback":                   {server: keys, address: "127.0.0.1", want: "is a loopback address"},
		"private keys":               {server: keysAt("https://database.example.com/keys"), want: "10.2.0.1 is private"},
		"keys in the cluster":        {server: keysAt("https://service.example.com/keys"), want: "belongs to the cluster"},
		"keys at a reserved address": {server: keysAt("https://0.1.2.3/keys"), want: "is a reserved address"},
		"keys without TLS":           {server: keysAt("http://keys.example.com/keys"), want: "a URL without HTTPS"},
		"keys in a file":             {server: keysAt("file:///keys"), want: "a URL without HTTPS"},
		"a private redirect":         {server: redirect("https://database.example.com/keys"), want: "10.2.0.1 is private"},
		"a redirect without TLS":     {server: redirect("http://keys.example.com/keys"), want: "a URL without HTTPS"},
		"a loop":                     {server: redirect(issuer), want: "redirects more than 5 times"},
		"an unknown name":            {server: keysAt("https://typo.example.com/keys"), want: "the name typo.example.com cannot be resolved"},
		"an unknown authority":       {server: keys, untrusted: true, want: "add its CA to caConfigMap"},
		"a page for people":          {server: text("<html>"), want: "is not an OIDC discovery document"},
		"a large document":           {server: text(strings.Repeat(" ", maxDocument+1)), want: "larger than 1 MiB"},
		"a document without keys":    {server: keysAt(issuer), want: "no signing key"},
		"an error":                   {server: http.NotFoundHandler(), want: "responded with status 404"},
		"the name for all tenants":   {server: text(`{"issuer":"https://login.example.com/{tenantid}","jwks_uri":"a"}`), want: `identifies itself as "https://login.example.com/{tenantid}"`},
	} {
		t.Run(name, func(t *testing.T) {
			if tc.address == "" {
				tc.address = "10.1.0.1"
			}
			w := &DesiredIssuer{
				URL: issuer, KeysURL: tc.keysURL, Authorities: others + ServeTLS(t, "login.example.com", tc.address, tc.server),
				Guard: egress.Guard{Private: egress.ParseRanges("10.1.0.0/16,127.0.0.0/8"), Cluster: egress.ParseRanges("192.88.99.0/24")},
			}
			if tc.untrusted {
				w.Authorities = others
			}
			got, err := f.fetch(t.Context(), w)
			if tc.want == "" && !slices.Equal(got.IDs(), []string{"a"}) || tc.want != "" && (err == nil || !strings.Contains(err.Error(), tc.want)) {
				t.Errorf("got the keys %q and %v, want %q", got.IDs(), err, tc.want)
			}
		})
	}

	t.Run("a jwksURL keeps its TLS if the issuer has none", func(t *testing.T) {
		authority := ServeTLS(t, "login.example.com", "10.1.0.1", redirect("http://keys.example.com/keys"))
		_, err := f.fetch(t.Context(), &DesiredIssuer{
			URL: "http://login.example.com", KeysURL: issuer + "keys", Authorities: authority,
			Guard: egress.Guard{Private: egress.ParseRanges("10.1.0.0/16")},
		})
		if !strings.Contains(fmt.Sprint(err), "a URL without HTTPS") {
			t.Errorf("got %v", err)
		}
	})

	t.Run("the end of the time", func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 0)
		defer cancel()
		if _, err := f.fetch(ctx, &DesiredIssuer{URL: issuer}); err == nil || !strings.Contains(err.Error(), "did not respond in time") {
			t.Errorf("got %v", err)
		}
	})
}
