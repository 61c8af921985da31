package proxy

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var (
	errNoKey    = &failure{status: http.StatusUnauthorized, code: "missing_api_key", message: "the request has no API key; send the header Authorization: Bearer KEY"}
	errWrongKey = &failure{status: http.StatusUnauthorized, code: "invalid_api_key", message: "the API key is not valid for this route"}
)

// keyHeaders are those of the clients of OpenAI, Anthropic and Azure.
var keyHeaders = [...]string{"Authorization", "X-Api-Key", "Api-Key"}

// account is a client under one TokenPolicy.
type account struct {
	*tokenPolicy
	// client is a name in the keys of the policy issuer. Both are empty without keys.
	issuer, client string
}

// withAPIKeys refuses a request unless each policy with keys knows one of its keys, and finds its accounts.
func withAPIKeys(t target, next handler) handler {
	filters := t.filters(filter.TokenPolicy)
	if len(filters) == 0 {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		policies, sent := e.server.tokenPolicies, keysOf(r.Header)
		e.accounts = make([]account, 0, len(filters))
		// A policy without keys has the client of the one above it. Keys from below would let a route multiply a limit.
		var a account
		for _, f := range filters {
			if a.tokenPolicy = policies.policy(f); a.err != nil {
				return closed(a.err)(e, r)
			}
			if a.APIKeys {
				if a.issuer, a.client = a.name, sent.take(a.keys, r.Header); a.client == "" {
					policies.decisions.WithLabelValues(a.name, "", "unauthorized").Inc()
					return e.refuse(sent.refusal(), http.Header{"Www-Authenticate": {"Bearer"}}), nil
				}
			}
			e.accounts, e.record.APIClient = append(e.accounts, a), cmp.Or(e.record.APIClient, a.client)
		}
		return next(e, r)
	}
}

// keyRefusal returns why withAPIKeys would refuse a request on a route, or nil.
func (e *exchange) keyRefusal(route *routing.Route, r *http.Request) error {
	for _, f := range (target{route: route, table: e.config.table}).filters(filter.TokenPolicy) {
		if p := e.server.tokenPolicies.policy(f); p.APIKeys {
			if sent := keysOf(r.Header); sent.take(p.keys, nil) == "" {
				return sent.refusal()
			}
		}
	}
	return nil
}

// clientIn returns what stands for a header that withAPIKeys has removed: the name of the client. For others it is "".
func (e *exchange) clientIn(header string) string {
	if slices.Contains(keyHeaders[:], http.CanonicalHeaderKey(header)) {
		return e.record.APIClient
	}
	return ""
}

// sentKeys has a hash or "" for each of the keyHeaders.
type sentKeys [len(keyHeaders)]string

func keysOf(h http.Header) (sent sentKeys) {
	const scheme = "Bearer "
	for i, name := range keyHeaders {
		key := h.Get(name)
		if len(key) > len(scheme) && strings.EqualFold(key[:len(scheme)], scheme) {
			key = strings.TrimSpace(key[len(scheme):])
		}
		if key != "" {
			sent[i] = tokenpolicy.Hash(key)
		}
	}
	return sent
}

// take returns the client of a known key, or "". It removes the headers with such keys, so that no backend learns them.
func (sent *sentKeys) take(known tokenpolicy.Keys, h http.Header) (client string) {
	for i, hash := range sent {
		if name := known[hash]; name != "" {
			client = cmp.Or(client, name)
			delete(h, keyHeaders[i])
		}
	}
	return client
}

func (sent *sentKeys) refusal() *failure {
	if *sent == (sentKeys{}) {
		return errNoKey
	}
	return errWrongKey
}
