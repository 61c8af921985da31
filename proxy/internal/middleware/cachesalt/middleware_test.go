package cachesalt

import (
	"encoding/json"
	"fmt"
	"net/http"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/internal/clients/account"
	"github.com/gangway-serving/gangway/proxy/internal/middleware"
	"github.com/gangway-serving/gangway/proxy/internal/middleware/middlewaretest"
	"github.com/gangway-serving/gangway/proxy/internal/request"
	"github.com/gangway-serving/gangway/proxy/routing"
)

const chatPath = "/v1/chat/completions"

func as(policy, client, user string) account.Account {
	return account.Account{FoundBy: policy, Client: client, User: user}
}

// send passes a request through a route that has a policy for each of the space-separated values of cacheIsolation.
func send(t *testing.T, values string, r *http.Request, accounts ...account.Account) middlewaretest.Result {
	t.Helper()
	bed := middlewaretest.New(t)
	bed.Client.Accounts = accounts
	for i, by := range strings.Fields(values) {
		bed.AddFilter(&routing.Filter{
			Name: tokenpolicy.CacheIsolationFilter, Policy: fmt.Sprint("TokenPolicy/ai/", i), Config: fmt.Appendf(nil, `{"by":%q}`, by), Secret: []byte("key"),
		})
	}
	return bed.Send(Middleware{}.Configure(&request.Config{Table: bed.Table}), r)
}

func saltOf(t *testing.T, values, body string, accounts ...account.Account) string {
	t.Helper()
	sent := send(t, values, middlewaretest.Post(chatPath, body), accounts...).Forwarded(t)
	salt := gjson.Get(sent.Body, "cache_salt").Str
	if !regexp.MustCompile(`^[0-9a-f]{64}$`).MatchString(salt) {
		t.Fatalf("the engine got %s", sent.Body)
	}
	return salt
}

func TestOnlyRequestsOfTheSameScopeShareASalt(t *testing.T) {
	red, ada := as("ai/keys", "red", ""), as("ai/keys", "red", "ada")
	redSalt := saltOf(t, "Client", "{}", red)
	scopes := map[string][]string{
		"a client": {
			redSalt, saltOf(t, "Client", "{}", ada), saltOf(t, "User", "{}", red), saltOf(t, "Client Client", "{}", red, red),
			saltOf(t, "Client", "{}", account.Account{}, red), saltOf(t, "User", `{"user":"ada"}`, red),
			saltOf(t, "Client", `{"cache_salt":null}`, red), saltOf(t, "Client", `{"cache_salt":""}`, red),
		},
		"a user":                         {saltOf(t, "User", "{}", ada), saltOf(t, "User Client", "{}", ada, ada), saltOf(t, "Client User", "{}", ada, ada)},
		"another user":                   {saltOf(t, "User", "{}", as("ai/keys", "red", "bob"))},
		"that user in another client":    {saltOf(t, "User", "{}", as("ai/keys", "blue", "ada"))},
		"names with the same letters":    {saltOf(t, "User", "{}", as("ai/keys", "reda", "da"))},
		"that client of another policy":  {saltOf(t, "Client", "{}", as("team/keys", "red", ""))},
		"a client of two policies":       {saltOf(t, "Client", "{}", red, as("team/keys", "red", ""))},
		"no client":                      {saltOf(t, "Client", "{}"), saltOf(t, "User", "{}", account.Account{})},
		"a caller's salt":                {saltOf(t, "Client", `{"cache_salt":"a"}`, red), saltOf(t, "Client", `{"cache\u005fsalt":"\u0061"}`, red)},
		"that salt from another client":  {saltOf(t, "Client", `{"cache_salt":"a"}`, as("ai/keys", "blue", ""))},
		"a user's name as the salt":      {saltOf(t, "User", `{"cache_salt":"ada"}`, red)},
		"the salt of a different client": {saltOf(t, "Client", `{"cache_salt":"`+redSalt+`"}`, as("ai/keys", "blue", ""))},
	}
	owners := map[string]string{}
	for name, salts := range scopes {
		for i, salt := range salts {
			if salt != salts[0] {
				t.Errorf("request %d of %q has another salt than the first", i, name)
			}
		}
		if other, isTaken := owners[salts[0]]; isTaken {
			t.Errorf("%q and %q share a salt", name, other)
		}
		owners[salts[0]] = name
	}
}

// During an upgrade, proxy Pods of two releases must agree on each salt. The value was computed with Python's hmac module.
func TestTheSaltOfAClientNeverChanges(t *testing.T) {
	if got, want := saltOf(t, "Client", "{}", as("ai/keys", "red", "")), "fd5b70392423289dddbabcd7308e08c498aaabea0ef4aae9a8347307f44207ee"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestTheEngineGetsExactlyOneSalt(t *testing.T) {
	for _, members := range []string{
		``, `"cache_salt":"a",`, `"cache_salt":"a","cache_salt":"b",`, `"Cache_Salt":"a",`, `"cache_salt":"a","CACHE_SALT":"b",`,
		`"cache_salt":"a","\u0063ache_salt":"b",`, `"cache_ſalt":"a",`, `"cache_salt":7,"cache_salt" : "b" ,`,
	} {
		sent := send(t, "Client", middlewaretest.Post(chatPath, `{`+members+`"metadata":{"cache_salt":"kept"}}`)).Forwarded(t)
		var keys []string
		for key := range gjson.Parse(sent.Body).ForEach {
			keys = append(keys, key.Str)
		}
		if !json.Valid([]byte(sent.Body)) || strings.Join(keys, " ") != "metadata cache_salt" || !strings.Contains(sent.Body, `{"cache_salt":"kept"}`) {
			t.Errorf("for %s, the engine got %s", members, sent.Body)
		}
	}
}

func TestEveryAPIWithASaltGetsTheSameOne(t *testing.T) {
	salted := `{"cache_salt":"` + saltOf(t, "Client", "{}") + `"}`
	for want, paths := range map[string]string{
		salted: "/v1/completions /v1/responses /v1/messages /v1/embeddings /v2/rerank /generate /invocations /qwen/v1/chat%2Fcompletions/",
		"{}":   "/tokenize /v1/messages/count_tokens /v1/chat/completions/render /v1/audio/speech /api/chat /login",
	} {
		for path := range strings.FieldsSeq(paths) {
			if got := send(t, "Client", middlewaretest.Post(path, "{}")).Forwarded(t).Body; got != want {
				t.Errorf("%s: the engine got %s, want %s", path, got, want)
			}
		}
	}
}

func TestARequestThatCannotBeSaltedIsRejected(t *testing.T) {
	for name, c := range map[string]struct {
		body, header, value string
		status              int
		code                string
	}{
		"JSON that only Python reads": {body: `{"temperature":NaN}`, status: 400, code: "unreadable_body"},
		"an unknown encoding":         {"{}", "Content-Encoding", "zstd", 415, "unreadable_body"},
		"a form":                      {"--b--", "Content-Type", "multipart/form-data; boundary=b", 400, "unreadable_body"},
		"a list of salts":             {body: `{"cache_salt":["a","b"]}`, status: 400, code: "invalid_cache_salt"},
		"a salt with a bad escape":    {body: `{"cache_salt":"\x"}`, status: 400, code: "invalid_cache_salt"},
	} {
		t.Run(name, func(t *testing.T) {
			r := middlewaretest.Post(chatPath, c.body)
			if c.header != "" {
				r.Header.Set(c.header, c.value)
			}
			send(t, "Client", r).WantRefusal(t, c.status, c.code)
		})
	}
}

func TestAValueOfALaterReleaseClosesTheRoute(t *testing.T) {
	send(t, "Client Session", middlewaretest.Chat()).WantRefusal(t, request.ErrClosed.Status, request.ErrClosed.Code)
}

func TestWithoutAPolicyTheMiddlewareIsNotInTheChain(t *testing.T) {
	bed := middlewaretest.New(t)
	config := &request.Config{Table: bed.Table}
	got := Middleware{}.Configure(config)(middleware.Target{Config: config, Route: bed.Route, Destination: bed.Route.Forward.Destination()}, middlewaretest.Hang)
	if reflect.ValueOf(got).Pointer() != reflect.ValueOf(middlewaretest.Hang).Pointer() {
		t.Error("the middleware has wrapped the next handler")
	}
}
