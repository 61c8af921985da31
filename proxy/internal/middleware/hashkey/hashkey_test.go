package hashkey

import (
	"testing"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/proxy/internal/affinity"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
)

func TestTheKeyComesFromWhereThePolicySays(t *testing.T) {
	for name, c := range map[string]struct{ key, header, want string }{
		"address":         {key: balancing.KeySourceIP, want: middlewaretest.ClientAddress},
		"hostname":        {key: balancing.KeyHostname, want: "models.example.com"},
		"repeated header": {key: balancing.KeyHeader, header: "x-tenant", want: "a,b"},
		"missing header":  {key: balancing.KeyHeader, header: "x-other", want: ""},
		"removed API key": {key: balancing.KeyHeader, header: "authorization", want: "search"},
	} {
		t.Run(name, func(t *testing.T) {
			bed := middlewaretest.New(t)
			bed.Cluster.Balancing = balancing.Settings{Type: balancing.ConsistentHash, HashKey: c.key, HashHeader: c.header}
			bed.Client.Accounts = account.Accounts{{Client: "search"}}
			r := middlewaretest.Chat()
			r.Host = "Models.Example.com:8080"
			r.Header["X-Tenant"] = []string{"a", "b"}

			got := bed.Send(Middleware, r)
			got.Forwarded(t)
			if key := got.Request.Attempt.Key; key != affinity.Hash(c.want) {
				t.Errorf("the key is %d, want the hash of %q", key, c.want)
			}
		})
	}
}

func TestOtherBalancersGetNoKey(t *testing.T) {
	got := middlewaretest.New(t).Send(Middleware, middlewaretest.Chat())
	if key := got.Request.Attempt.Key; key != 0 {
		t.Errorf("the key is %d", key)
	}
}
