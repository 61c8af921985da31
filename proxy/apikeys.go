package proxy

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/apikey"
	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var (
	errNoKey    = &failure{status: http.StatusUnauthorized, code: "missing_api_key", message: "the request has no API key; send the header Authorization: Bearer KEY"}
	errWrongKey = &failure{status: http.StatusUnauthorized, code: "invalid_api_key", message: "the API key is not valid for this route"}
)

// account is a client under one TokenPolicy.
type account struct {
	*tokenPolicy
	// client is a name in the keys of the policy issuer. Both are empty without keys.
	issuer, client string
}

// withAPIKeys refuses a request unless each policy with keys knows one of its keys, and finds its accounts.
func withAPIKeys(t target, next handler) handler {
	next = withoutKeys(t, next)
	filters := t.filters(filter.TokenPolicy)
	if len(filters) == 0 {
		return next
	}
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		policies, sent := e.server.tokenPolicies, apikey.Of(r.Header)
		e.accounts = make([]account, 0, len(filters))
		// A policy without keys has the client of the one above it. Keys from below would let a route multiply a limit.
		var a account
		for _, f := range filters {
			if a.tokenPolicy = policies.policy(f); a.err != nil {
				return closed(a.err)(e, r)
			}
			if a.APIKeys {
				if a.issuer, a.client = a.name, sent.Client(a.keys); a.client == "" {
					policies.decisions.WithLabelValues(a.name, "", "unauthorized").Inc()
					return e.refuse(unauthorized(sent), http.Header{"Www-Authenticate": {"Bearer"}}), nil
				}
			}
			e.accounts, e.record.APIClient = append(e.accounts, a), cmp.Or(e.record.APIClient, a.client)
		}
		return next(e, r)
	}
}

// withoutKeys removes the keys of the route's own policies, and those that would leave their namespace: a misspelled
// model can lead a client to another team.
func withoutKeys(t target, next handler) handler {
	receivers := t.namespaces()
	return func(e *exchange, r *http.Request) (*http.Response, error) {
		owners := *e.server.tokenPolicies.owners.Load()
		if len(owners) == 0 && e.record.APIClient == "" {
			return next(e, r)
		}
		protocol := apikey.Protocol(r.Header)
		apikey.Remove(r, func(hash string) bool {
			return owners.Foreign(hash, receivers) || slices.ContainsFunc(e.accounts, func(a account) bool { return a.keys[hash] != "" })
		})
		response, err := next(e, r)
		if protocol != "" && err == nil && response.StatusCode == http.StatusSwitchingProtocols {
			apikey.SelectProtocol(response.Header, r.Header, protocol)
		}
		return response, err
	}
}

// namespaces returns those that can see a request: of the route, its plugins, and its backends, reserves and mirrors. An
// endpoint picker has that of its pool.
func (t target) namespaces() []string {
	own, _, _ := strings.Cut(t.route.Name, "/")
	all := []string{own}
	for _, f := range t.filters(filter.Wasm) {
		all = append(all, namespaceOf(f.Policy))
	}
	add := func(cluster string) {
		if t.table.Clusters[cluster] != nil {
			all = append(all, namespaceOf(cluster))
		}
	}
	if f := t.route.Forward; f != nil {
		for _, d := range f.Destinations() {
			add(d.Cluster)
		}
		for i := range f.Mirrors {
			add(f.Mirrors[i].Cluster)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// namespaceOf reads the name of a cluster or a policy, which begins with KIND/NAMESPACE/.
func namespaceOf(name string) string {
	_, rest, _ := strings.Cut(name, "/")
	namespace, _, _ := strings.Cut(rest, "/")
	return namespace
}

// keyRefusal returns why withAPIKeys would refuse a request on a route, or nil.
func (e *exchange) keyRefusal(route *routing.Route, r *http.Request) error {
	for _, f := range (target{route: route, table: e.config.table}).filters(filter.TokenPolicy) {
		if p := e.server.tokenPolicies.policy(f); p.APIKeys {
			if sent := apikey.Of(r.Header); sent.Client(p.keys) == "" {
				return unauthorized(sent)
			}
		}
	}
	return nil
}

// clientIn returns what stands for a header that withAPIKeys has removed: the name of the client. For others it is "".
func (e *exchange) clientIn(header string) string {
	if slices.Contains(apikey.Headers[:], http.CanonicalHeaderKey(header)) {
		return e.record.APIClient
	}
	return ""
}

func unauthorized(sent apikey.Sent) *failure {
	if sent == (apikey.Sent{}) {
		return errNoKey
	}
	return errWrongKey
}
