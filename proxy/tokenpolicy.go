package proxy

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"strings"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/gangway-serving/gangway/internal/wire/storeurl"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/apikey"
	"github.com/gangway-serving/gangway/proxy/internal/filter"
	"github.com/gangway-serving/gangway/proxy/internal/quota"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// tokenPolicy is a TokenPolicy as it is enforced.
type tokenPolicy struct {
	tokenpolicy.Config
	// name is NAMESPACE/NAME.
	name string
	keys tokenpolicy.Keys
	// err closes its routes.
	err error
}

func parseTokenPolicy(f *routing.Filter) *tokenPolicy {
	p := &tokenPolicy{}
	_, p.name, _ = strings.Cut(f.Policy, "/")
	err := json.Unmarshal(f.Config, &p.Config)
	if err == nil && p.APIKeys {
		err = json.Unmarshal(f.Secret, &p.keys)
	}
	if err != nil {
		p.err = fmt.Errorf("read %s: %w", f.Policy, err)
	}
	return p
}

// tokenPolicies has the state that outlasts a configuration.
type tokenPolicies struct {
	parsed  atomic.Pointer[map[*routing.Filter]*tokenPolicy]
	owners  atomic.Pointer[apikey.Owners]
	limiter *quota.Limiter
	// store is nil if counters are local.
	store             *quota.Store
	decisions, tokens *prometheus.CounterVec
}

func newTokenPolicies(o *Options) *tokenPolicies {
	s := &tokenPolicies{}
	s.parsed.Store(&map[*routing.Filter]*tokenPolicy{})
	s.owners.Store(&apikey.Owners{})
	shared := o.RateLimitStore != ""
	if address, err := storeurl.Parse(o.RateLimitStore); err == nil {
		s.store = quota.OpenStore(address, o.RateLimitStoreCredentials, o.Log)
	} else if shared {
		o.Log.Error(err, "The URL of the store of rate limits is invalid; limits hold for each data plane")
	}
	s.limiter = quota.NewLimiter(s.store)

	factory := promauto.With(o.Registry)
	s.decisions = factory.NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_proxy_token_policy_actions_total",
		Help: "Number of requests that a TokenPolicy did not simply admit, by action: unauthorized, rejected, queued or warned.",
	}, []string{"policy", "client", "action"})
	s.tokens = factory.NewCounterVec(prometheus.CounterOpts{
		Name: "gangway_proxy_token_policy_tokens_total",
		Help: "Number of tokens that a TokenPolicy has counted for a client, by type: input, output, or cached, which is a part of input.",
	}, []string{"policy", "client", "type"})
	factory.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "gangway_proxy_rate_limit_store_down",
		Help: "1 while the data plane uses its own counters because the rateLimitStore is not available, else 0.",
	}, func() float64 {
		if shared && !s.store.Up() {
			return 1
		}
		return 0
	})
	return s
}

// configure parses the policies that have changed.
func (s *tokenPolicies) configure(table *routing.Table) {
	last, next, byName := *s.parsed.Load(), map[*routing.Filter]*tokenPolicy{}, map[string]*tokenPolicy{}
	for _, f := range table.Filters {
		if f.Name == filter.TokenPolicy {
			p := s.policy(f)
			next[f], byName[p.name] = p, p
		}
	}
	if maps.Equal(last, next) {
		return
	}
	owners := apikey.Owners{}
	for f, p := range next {
		owners.Add(namespaceOf(f.Policy), p.keys)
	}
	s.owners.Store(&owners)
	s.parsed.Store(&next)
	var changed []*tokenPolicy
	for f, p := range last {
		if next[f] == nil {
			changed = append(changed, p)
		}
	}
	if len(changed) > 0 {
		s.forget(changed, byName)
	}
}

// forget removes the series of the policies and clients that are gone. Policies also count the clients of those above them.
func (s *tokenPolicies) forget(changed []*tokenPolicy, current map[string]*tokenPolicy) {
	remove := func(labels prometheus.Labels) {
		s.decisions.DeletePartialMatch(labels)
		s.tokens.DeletePartialMatch(labels)
	}
	kept := map[string]bool{}
	for _, p := range current {
		for _, client := range p.keys {
			kept[client] = true
		}
	}
	for _, p := range changed {
		if current[p.name] == nil {
			remove(prometheus.Labels{"policy": p.name})
		}
		for _, client := range p.keys {
			if !kept[client] {
				remove(prometheus.Labels{"client": client})
			}
		}
	}
}

func (s *tokenPolicies) policy(f *routing.Filter) *tokenPolicy {
	if p := (*s.parsed.Load())[f]; p != nil {
		return p
	}
	return parseTokenPolicy(f) // It is new, or its request began with the last configuration.
}

// refuse returns the refusal of a policy. Its clients are those of a model, whatever they accept.
func (e *exchange) refuse(f *failure, h http.Header) *http.Response {
	e.err = f
	return e.apiError(f, h)
}
