package account

import (
	"encoding/json"
	"fmt"
	"iter"
	"maps"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/oidc"
	"github.com/gangway-serving/gangway/proxy/internal/knownfilters"
	"github.com/gangway-serving/gangway/proxy/internal/xdsname"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// Policy is a TokenPolicy as it is enforced.
type Policy struct {
	tokenpolicy.Config
	// Name is NAMESPACE/NAME.
	Name string
	Keys tokenpolicy.Keys
	// Err says why the policy cannot be read. Its routes are closed then.
	Err error

	metrics *Metrics
	// keyDetails has, by hash, what is known of the Keys beside their clients.
	keyDetails map[string]tokenpolicy.Key
	// verifier is nil without issuers.
	verifier *oidc.Verifier
	// byClient has a copy of the policy for each client with limits of its own, so that a request need not merge them.
	byClient map[string]*Policy
}

// For returns the policy with the limits of a client. It has the same name, and so the same counters.
func (p *Policy) For(client string) *Policy {
	if own := p.byClient[client]; own != nil {
		return own
	}
	return p
}

// names returns the names of the clients that the policy can find, and so the names that metrics have. A name can repeat.
func (p *Policy) names() iter.Seq[string] {
	names := slices.Collect(maps.Values(p.Keys))
	for _, issuer := range p.Issuers {
		for _, client := range issuer.Clients {
			names = append(names, client.Name)
		}
		if issuer.AllowUnlisted {
			names = append(names, issuer.URL)
		}
	}
	return slices.Values(names)
}

type byFilter = map[*routing.Filter]*Policy

// Policies are the TokenPolicies of the configuration in force.
type Policies struct {
	Metrics *Metrics
	// OIDC verifies the tokens of all policies.
	OIDC oidc.Shared

	parsed      atomic.Pointer[byFilter]
	owners      atomic.Pointer[Owners]
	tokenOwners atomic.Pointer[TokenOwners]
}

// NewPolicies returns Policies without a configuration. The registry can be nil.
func NewPolicies(registry prometheus.Registerer) *Policies {
	all := &Policies{Metrics: newMetrics(registry)}
	all.parsed.Store(&byFilter{})
	all.owners.Store(&Owners{})
	all.tokenOwners.Store(&TokenOwners{})
	return all
}

// Configure parses the policies that have changed.
func (all *Policies) Configure(table *routing.Table) {
	last, next := *all.parsed.Load(), byFilter{}
	for _, f := range table.Filters {
		if f.Name == knownfilters.TokenPolicy {
			next[f] = all.Of(f)
		}
	}
	if len(next) > 0 {
		all.Metrics.chargeback.setModels(table.Clusters)
	}
	if maps.Equal(last, next) {
		return
	}
	owners, tokenOwners := Owners{}, TokenOwners{}
	for f, p := range next {
		namespace := xdsname.Namespace(f.Policy)
		owners.Add(namespace, p.Keys)
		if p.verifier != nil {
			tokenOwners[namespace] = append(tokenOwners[namespace], p.verifier)
		}
	}
	all.OIDC.Configure(slices.Concat(slices.Collect(maps.Values(tokenOwners))...))
	all.tokenOwners.Store(&tokenOwners)
	all.owners.Store(&owners)
	all.parsed.Store(&next)
	all.Metrics.forget(last, next)
	all.Metrics.chargeback.setClients(next)
}

// Owners returns the namespaces of all API keys.
func (all *Policies) Owners() Owners { return *all.owners.Load() }

// TokenOwners returns the namespaces of all policies with issuers.
func (all *Policies) TokenOwners() TokenOwners { return *all.tokenOwners.Load() }

// OfAll returns the policies of the filters of a route.
func (all *Policies) OfAll(filters []*routing.Filter) []*Policy {
	policies := make([]*Policy, len(filters))
	for i, f := range filters {
		policies[i] = all.Of(f)
	}
	return policies
}

// Of returns the policy of a filter, also for a request that began under an earlier configuration.
func (all *Policies) Of(f *routing.Filter) *Policy {
	if p := (*all.parsed.Load())[f]; p != nil {
		return p
	}
	p := &Policy{metrics: all.Metrics}
	_, p.Name, _ = strings.Cut(f.Policy, "/")
	err := json.Unmarshal(f.Config, &p.Config)
	if err == nil && p.APIKeys {
		p.Keys, err = tokenpolicy.ParseKeys(f.Secret)
	}
	if err == nil {
		p.keyDetails, err = p.Keys.TakeDetails()
	}
	if err != nil {
		p.Err = fmt.Errorf("read %s: %w", f.Policy, err)
	}
	p.verifier = all.OIDC.NewVerifier(p.Issuers)
	p.byClient = make(map[string]*Policy, len(p.ClientRates))
	for client, rates := range p.ClientRates {
		own := *p
		own.Config = p.WithRates(rates)
		p.byClient[client] = &own
	}
	return p
}
