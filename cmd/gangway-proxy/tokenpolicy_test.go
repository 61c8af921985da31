package main

import (
	"net/http"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
)

const apiKey = "sk-alice"

// guardChat adds a route for chats, with the apiKey and limits that are never reached.
func guardChat(s *ir.Snapshot) {
	f := ir.Filter{
		Name: tokenpolicy.Filter, Policy: "TokenPolicy/ai/clients",
		Config: []byte(`{"apiKeys":true,"tokensPerMinute":1000000000,"requestsPerMinute":1000000000}`),
		Secret: []byte(`{"` + tokenpolicy.Hash(apiKey) + `":"alice"}`),
	}
	host := &s.Tables[0].Hosts[0]
	route := *host.Routes[0]
	route.Name, route.Match.Path.Value, route.Filters = "ai/chat/0/0", "/v1/chat", []ir.FilterRef{{Name: f.Name, Policy: f.Policy}}
	s.Filters, host.Routes = append(s.Filters, f), append([]*ir.Route{&route}, host.Routes...)
}

// chatWithAndWithoutKey gives the metrics of models and of TokenPolicies their first series.
func chatWithAndWithoutKey(t *testing.T, listener string) {
	t.Helper()
	for _, key := range []string{apiKey, ""} {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://"+listener+"/v1/chat/completions", strings.NewReader("{}"))
		if err != nil {
			t.Fatal(err)
		}
		r.Header.Set("X-Api-Key", key)
		response, err := http.DefaultClient.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		_ = response.Body.Close()
	}
}
