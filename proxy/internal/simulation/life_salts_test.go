package simulation

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func isolateCaches(s *setup, random *rand.Rand) {
	s.CacheIsolation = pick(random, tokenpolicy.IsolateClients, tokenpolicy.IsolateUsers)
	s.set(tokenPolicy, "cacheIsolation: %s", s.CacheIsolation)
	// These two clients send the same cache_salt values, which must not make them share a cache.
	s.client("app").Tenants, s.client("nginx").Tenants = 2, 2
}

// isolationFilters returns the filter that configures the model's cacheIsolation, or nil if CacheIsolation is empty.
func (m *model) isolationFilters() []ir.Filter {
	if m.CacheIsolation == "" {
		return nil
	}
	config := fmt.Appendf(nil, `{"by":%q}`, m.CacheIsolation)
	return []ir.Filter{{Name: tokenpolicy.CacheIsolationFilter, Policy: m.policyName("clients"), Config: config, Secret: []byte("key")}}
}

// sentSalt is the cache_salt that an engine or a provider has received for a request.
type sentSalt struct {
	value string
	to    *engine
	// isRelease is true for a call that only frees the KV cache blocks of a prefill server.
	isRelease bool
}

func (w *world) noteSalt(e *engine, r *request, body map[string]gjson.Result) {
	if r == nil {
		return
	}
	salt := body["cache_salt"].Str
	isRelease := body["kv_transfer_params"].Get("do_remote_prefill").Bool() && limitOf(body) == 1
	if r.tokens == 1 { // A client's own one-token call looks like a release, except for its salt.
		isRelease = isRelease && len(salt) != hex.EncodedLen(sha256.Size)
	}
	w.locked(func() { r.salts = append(r.salts, sentSalt{salt, e, isRelease}) })
}

// ownSalt returns the cache_salt that the client sends with this call, or "" if it sends none.
func (c *call) ownSalt() string {
	if c.Tenants == 0 {
		return ""
	}
	return fmt.Sprint("tenant-", c.tenant)
}

func isSaltOfTenant(salt string) bool { return strings.HasPrefix(salt, "tenant-") }

// cacheOwner contains everything that must be equal for two requests to share a prefix cache.
type cacheOwner struct{ client, user, ownSalt string }

func (ck *checker) cacheOwnerOf(r *request) cacheOwner {
	owner := cacheOwner{client: r.Name, ownSalt: r.ownSalt()}
	if ck.CacheIsolation == tokenpolicy.IsolateUsers {
		owner.user = r.sender().user
	}
	return owner
}

// saltsHaveOneOwner checks that each cache salt belongs to one cacheOwner, and that each owner has one salt. It covers
// all proxy Pods, and all servers, roles and models that a request has reached.
func (ck *checker) saltsHaveOneOwner() {
	if ck.CacheIsolation == "" {
		return
	}
	owners, salts := map[string]cacheOwner{}, map[cacheOwner]string{}
	for r := range ck.requests {
		owner := ck.cacheOwnerOf(r)
		for _, sent := range r.salts {
			other, isUsed := owners[sent.value]
			var kind string
			switch {
			// The simulation attributes a provider's request by its topic, which several clients can share. Ollama's
			// API has no salt.
			case sent.to.isProvider, r.api() == ollamaAPI:
				if sent.value != "" && !isSaltOfTenant(sent.value) {
					kind = "a request that must stay unchanged has the Gateway's salt"
				}
			case sent.value == "" || isSaltOfTenant(sent.value):
				kind = "an engine gets a request without the Gateway's salt"
			case sent.isRelease:
				if isUsed { // The prefill call, which registers the request's salt, has come first.
					kind = "the release of a prefill has the salt of a request"
				}
			case isUsed && other != owner:
				kind = "two clients, users or tenants share a salt"
			case salts[owner] != "" && salts[owner] != sent.value:
				kind = "one client has several salts"
			default:
				owners[sent.value], salts[owner] = owner, sent.value
			}
			if kind != "" {
				ck.violate(violation{kind: kind, detail: fmt.Sprintf("%v reaches %s with the salt %q", r, sent.to.name, sent.value)}, r)
			}
		}
	}
}
