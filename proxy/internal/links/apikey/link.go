package apikey

import (
	"net/http"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/proxy/internal/account"
	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/internal/link"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
	"github.com/gangway-serving/gangway/proxy/routing"
)

var (
	errNoKey    = unauthorized("missing_api_key", "the request has no API key; send the header Authorization: Bearer KEY")
	errWrongKey = unauthorized("invalid_api_key", "the API key is not valid for this route")
)

func unauthorized(code, message string) *request.Error {
	return &request.Error{Status: http.StatusUnauthorized, Code: code, Message: message, Format: request.API, Header: http.Header{"Www-Authenticate": {"Bearer"}}}
}

func (sent *Sent) refusal() error {
	if *sent == (Sent{}) {
		return errNoKey
	}
	return errWrongKey
}

// New returns the link. It refuses a request unless each policy with keys knows one of its keys, finds the accounts of the
// client, and removes the keys from the request.
func New(policies *account.Policies) link.Func {
	return func(t link.Target, next link.Handler) link.Handler {
		var ofRoute []*account.Policy
		for _, f := range t.Filters(filter.TokenPolicy) {
			ofRoute = append(ofRoute, policies.Of(f))
		}
		receivers := namespaces(t)
		return func(req *request.Request, attempt *request.Attempt, r *http.Request) (*http.Response, error) {
			if err := authenticate(&req.Client, ofRoute, r.Header); err != nil {
				return nil, err
			}
			owners, accounts := policies.Owners(), req.Client.Accounts
			if len(owners) == 0 && accounts.Verified().Client == "" {
				return next(req, attempt, r)
			}
			protocol := Protocol(r.Header)
			// The keys of other routes must not leave their namespace either: a misspelled model can lead a client to another team.
			Remove(r, func(hash string) bool {
				isOfRoute := slices.ContainsFunc(ofRoute, func(p *account.Policy) bool { return p.Keys[hash] != "" })
				return isOfRoute || owners.Foreign(hash, receivers)
			})
			response, err := next(req, attempt, r)
			if protocol != "" && err == nil && response.StatusCode == http.StatusSwitchingProtocols {
				SelectProtocol(response.Header, r.Header, protocol)
			}
			return response, err
		}
	}
}

// authenticate gives the client an account under each policy, and stops at the first that refuses it.
func authenticate(client *request.Client, policies []*account.Policy, h http.Header) error {
	if len(policies) == 0 {
		return nil
	}
	sent := Of(h)
	client.Accounts = make(account.Accounts, 0, len(policies))
	// A policy without keys has the client of the one above it. Keys from below would let a route multiply a limit.
	var a account.Account
	for _, policy := range policies {
		if policy.Err != nil {
			return request.ErrClosed.Because(policy.Err)
		}
		a.Policy = policy
		if policy.APIKeys {
			a.Issuer, a.Client = policy.Name, sent.Client(policy.Keys)
			if a.Client == "" {
				a.Count(account.Unauthorized)
				return sent.refusal()
			}
		}
		a.Policy = policy.For(a.Client)
		client.Accounts = append(client.Accounts, a)
	}
	return nil
}

// Refusal returns why the link would refuse a request on a route with these filters, or nil. It counts nothing.
func Refusal(policies *account.Policies, filters []*routing.Filter, h http.Header) error {
	for _, f := range filters {
		if policy := policies.Of(f); policy.APIKeys {
			if sent := Of(h); sent.Client(policy.Keys) == "" {
				return sent.refusal()
			}
		}
	}
	return nil
}

// namespaces returns those that can see a request: of the route, its plugins, and its backends, fallbacks and mirrors. An
// endpoint picker has the namespace of its pool.
func namespaces(t link.Target) []string {
	own, _, _ := strings.Cut(t.Route.Name, "/")
	all := []string{own}
	for _, f := range t.Filters(filter.Wasm) {
		all = append(all, xdsname.Namespace(f.Policy))
	}
	add := func(cluster string) {
		if t.Config.Table.Clusters[cluster] != nil {
			all = append(all, xdsname.Namespace(cluster))
		}
	}
	if f := t.Route.Forward; f != nil {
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
