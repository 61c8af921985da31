package cachesalt

import (
	"cmp"
	"encoding/json"
	"fmt"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// isolation is the cache isolation that one or more policies require. The zero value requires no isolation.
type isolation struct {
	// key is the HMAC key from which salts are derived. It is the same in all policies of a Gateway.
	key    []byte
	byUser bool
	// err is set if a policy cannot be enforced, and gives the reason.
	err error
}

// merge keeps the stricter of two requirements, so that a route's policy cannot weaken the Gateway's policy.
func (i *isolation) merge(other isolation) {
	if i.key == nil {
		i.key = other.key
	}
	i.byUser, i.err = i.byUser || other.byUser, cmp.Or(i.err, other.err)
}

// policies maps the ID of each policy's filter to the cache isolation that the policy requires.
type policies map[string]isolation

func readPolicies(c *request.Config) policies {
	all := policies{}
	for id, f := range c.Table.Filters {
		if f.Name == tokenpolicy.CacheIsolationFilter {
			all[id] = readPolicy(f)
		}
	}
	return all
}

func readPolicy(f *routing.Filter) isolation {
	var config tokenpolicy.CacheIsolation
	switch err := json.Unmarshal(f.Config, &config); {
	case err != nil:
		return isolation{err: fmt.Errorf("read cacheIsolation of %s: %w", f.Policy, err)}
	case config.By != tokenpolicy.IsolateClients && config.By != tokenpolicy.IsolateUsers:
		return isolation{err: fmt.Errorf("this proxy Pod does not support cacheIsolation %q of %s", config.By, f.Policy)}
	case len(f.Secret) == 0:
		return isolation{err: fmt.Errorf("the key for cacheIsolation of %s is missing", f.Policy)}
	}
	return isolation{key: f.Secret, byUser: config.By == tokenpolicy.IsolateUsers}
}

// of returns the combined cache isolation that a route's policies require.
func (all policies) of(route *routing.Route) (required isolation) {
	for _, ref := range route.Filters {
		required.merge(all[ref.ID])
	}
	return required
}
