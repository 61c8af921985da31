package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/testing/oidctest"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

// BenchmarkSignInCost compares the CPU time of a small request with a remembered token with that of one with a key. Both are of the
// same client, and go to the same data plane.
func BenchmarkSignInCost(b *testing.B) {
	const issuer = "https://login.example.com/realms/staff"
	key := oidctest.NewKey("first", "RS256")
	backend := httptest.NewServer(http.HandlerFunc(respondWithUsage))
	b.Cleanup(backend.Close)
	dataPlane := launcher(b, backend.Listener.Addr())("sign-in", func(s *ir.Snapshot) {
		guardChat(s)
		s.Filters[len(s.Filters)-1].Config, _ = json.Marshal(tokenpolicy.Config{
			APIKeys: true, TokensPerMinute: 1e9, RequestsPerMinute: 1e9,
			Issuers: []tokenpolicy.Issuer{{
				URL: issuer, Audiences: []string{"llm"}, ClientClaim: "groups", KeySetID: "staff", KeySet: oidctest.KeySet(key.Public()),
				Clients: []tokenpolicy.ListedClient{{Name: "alice", Values: []string{"/research"}}},
			}},
		})
	})
	measure := func(b *testing.B, credential string) float64 {
		return dataPlane.cpuPer(b, 8, 100, func(c *client, requests int) (err error) {
			c.prepareChat(false)
			c.headers = "Authorization: Bearer " + credential + "\r\n"
			for i := 0; i < requests && err == nil; i++ {
				err = c.receive("?", len(usageEvent)-len("data: "))
			}
			return err
		})
	}
	for _, count := range []int{10, 200} {
		b.Run(fmt.Sprint("groups=", count), func(b *testing.B) {
			groups := []string{"/research"}
			for i := range count - 1 {
				groups = append(groups, fmt.Sprintf("%08x-0000-cccc-1111-dddd2222eeee", i))
			}
			token := key.Sign(nil, oidctest.Claims(issuer, "llm", "ada").With(oidctest.Object{"groups": groups}))
			var withKey, ratios []float64
			for range 61 {
				base := measure(b, apiKey)
				withKey, ratios = append(withKey, base), append(ratios, measure(b, token)/base)
			}
			b.ReportMetric(float64(len(token)), "token-bytes")
			b.ReportMetric(median(withKey), "key-µs")
			b.ReportMetric(median(ratios), "token/key")
			b.ReportMetric(0, "ns/op")
		})
	}
}
