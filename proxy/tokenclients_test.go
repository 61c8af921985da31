package proxy

import (
	"net/http"
	"testing"

	"github.com/gangway-serving/gangway/internal/testing/redis"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

func withRatesOfAlice(c tokenpolicy.Config, own tokenpolicy.Rates) tokenpolicy.Config {
	c.ClientRates = map[string]tokenpolicy.Rates{"alice": own}
	return c
}

func TestAClientHasItsOwnLimits(t *testing.T) {
	const served, refused = http.StatusOK, http.StatusTooManyRequests
	for name, c := range map[string]struct {
		policy     tokenpolicy.Config
		ofAlice    tokenpolicy.Rates
		alice, bob int
	}{
		"a higher limit":              {tokenpolicy.Config{TokensPerHour: 100}, tokenpolicy.Rates{TokensPerHour: 9000}, served, refused},
		"a lower limit":               {tokenpolicy.Config{TokensPerMinute: 9000}, tokenpolicy.Rates{TokensPerMinute: 100}, refused, served},
		"the only limit":              {tokenpolicy.Config{}, tokenpolicy.Rates{TokensPerHour: 100}, refused, served},
		"a limit of requests":         {tokenpolicy.Config{}, tokenpolicy.Rates{RequestsPerMinute: 1}, refused, served},
		"the other limits still hold": {tokenpolicy.Config{TokensPerHour: 100}, tokenpolicy.Rates{TokensPerMinute: 9000}, refused, refused},
		"for each user":               {tokenpolicy.Config{Scope: tokenpolicy.ScopeUser}, tokenpolicy.Rates{TokensPerHour: 100}, refused, served},
	} {
		t.Run(name, func(t *testing.T) {
			keysAbove := addTokenPolicy(countingSnapshot(t), tokenpolicy.Config{}, "alice", "bob")
			b := newBed(t, addTokenPolicy(keysAbove, withRatesOfAlice(c.policy, c.ofAlice)))
			for client, second := range map[string]int{asAlice: c.alice, asBob: c.bob} {
				b.expectChat(t, served, `{"max_tokens":1000,"stream":true,"user":"u"}`, client)
				b.expectChat(t, second, `{"user":"u"}`, client)
			}
		})
	}
}

// During an upgrade, the first data plane is one that knows no limits of single clients.
func TestAClientKeepsItsStoredCounterWhenItGetsItsOwnLimit(t *testing.T) {
	store := redis.Start(t)
	shared := func(o *Options) { o.RateLimitStore = store.URL }
	policy := tokenpolicy.Config{TokensPerHour: 100}
	before := newBed(t, addTokenPolicy(countingSnapshot(t), policy, "alice"), shared)
	before.expectChat(t, http.StatusOK, `{"max_tokens":600}`, asAlice)
	before.expectChat(t, http.StatusTooManyRequests, "{}", asAlice)

	policy = withRatesOfAlice(policy, tokenpolicy.Rates{TokensPerHour: 1000})
	after := newBed(t, addTokenPolicy(countingSnapshot(t), policy, "alice"), shared)
	header, _ := after.expectChat(t, http.StatusOK, `{"max_tokens":600}`, asAlice)
	if got := header.Get("X-Ratelimit-Limit-Tokens"); got != "1000" {
		t.Errorf("the client is told of a limit of %s tokens", got)
	}
	after.expectChat(t, http.StatusTooManyRequests, "{}", asAlice)
}
