package teams_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/inference/modelrouting"
	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/proxy/routing"
)

// admitted lists the callers, paths and web pages that the route of a model admits for the alias chat. It reads only what a data
// plane gets, so it shares no code with the comparison of guards.
func (w *world) admitted(model string) sets.Set[string] {
	routeOf := func(path string) *routing.Route {
		r := &http.Request{Method: http.MethodPost, Host: llm, URL: &url.URL{Path: path}, Header: http.Header{}}
		modelrouting.Select(r, model)
		return w.table().Match(r, path)
	}
	all := sets.New[string]()
	for _, path := range []string{chat, "/v1/embeddings", "/v1/load_lora_adapter", "/tokenize", "/metrics", "/sleep", "/other"} {
		var rules routerules.Rules
		for _, ref := range routeOf(path).Filters {
			rules, _ = routerules.Decode(ref.ID)
		}
		if rules.Refusal(http.MethodPost, path) == "" {
			all.Insert("path " + path)
		}
	}
	return all.Insert(admittedPages(routeOf(chat).CORS)...).Insert(w.admittedCallers(routeOf(chat))...)
}

func admittedPages(cors *routing.CORS) (pages []string) {
	if cors == nil {
		return []string{"the pages that the engine admits"}
	}
	for _, origin := range []string{"https://app.web.test", "https://other.web.test", "https://app.web.test:8443", "http://else.test"} {
		for _, asked := range [][2]string{{"POST", "authorization"}, {"POST", "x-other"}, {"DELETE", ""}} {
			r := &http.Request{Method: http.MethodOptions, Header: http.Header{
				"Origin": {origin}, "Access-Control-Request-Method": {asked[0]}, "Access-Control-Request-Headers": {asked[1]},
			}}
			answer := http.Header{}
			cors.Apply(r, answer)
			if modelrouting.PreflightPasses(r, answer) {
				pages = append(pages, fmt.Sprint("page ", origin, asked, answer["Access-Control-Allow-Credentials"], answer["Access-Control-Expose-Headers"]))
			}
		}
	}
	return pages
}

// caller has a key, a token, both or neither.
type caller struct {
	keyHash   string
	audiences []string
	subject   string
}

func (w *world) callers() (all []caller) {
	hashes := sets.New("")
	for _, secret := range w.secrets {
		keys, _ := tokenpolicy.ReadKeys(secret.Data)
		hashes = hashes.Union(sets.KeySet(keys))
	}
	for hash := range hashes {
		all = append(all, caller{keyHash: hash})
		for _, audiences := range [][]string{{"llm"}, {"web"}, {"llm", "web"}} {
			for _, subject := range []string{"a", "b", "c", "d"} {
				all = append(all, caller{hash, audiences, subject})
			}
		}
	}
	return all
}

// sentPolicy is a TokenPolicy as a data plane gets it.
type sentPolicy struct {
	tokenpolicy.Config
	keys tokenpolicy.Keys
}

func (w *world) admittedCallers(route *routing.Route) (admitted []string) {
	var passed []sentPolicy
	for _, ref := range route.Filters {
		for _, f := range w.translated().Snapshots[types.NamespacedName{Namespace: "infra", Name: "llm"}].Filters {
			if f.Name == tokenpolicy.Filter && ref.ID == f.Name+"/"+f.Policy {
				var p sentPolicy
				if err := json.Unmarshal(f.Config, &p.Config); err != nil {
					w.t.Fatal(err)
				}
				p.keys, _ = tokenpolicy.ParseKeys(f.Secret) // A policy without keys has no secret.
				passed = append(passed, p)
			}
		}
	}
	for _, c := range w.callers() {
		if c.passes(passed) {
			admitted = append(admitted, fmt.Sprintf("caller %.6s %s %s", c.keyHash, c.audiences, c.subject))
		}
	}
	return admitted
}

func (c caller) passes(all []sentPolicy) bool {
	var client string
	for _, p := range all {
		if p.APIKeys {
			client = c.clientUnder(p)
		}
		isUnknown := p.APIKeys && client == ""
		isOutsider := p.AllowedClients != nil && !slices.Contains(p.AllowedClients, client)
		if isUnknown || isOutsider || p.Models[client] != nil && !slices.Contains(p.Models[client], "chat") {
			return false
		}
	}
	return true
}

func (c caller) clientUnder(p sentPolicy) string {
	if client := p.keys[c.keyHash]; client != "" {
		return client
	}
	for _, issuer := range p.Issuers {
		if !sets.New(issuer.Audiences...).HasAny(c.audiences...) {
			continue
		}
		for _, listed := range issuer.Clients {
			if slices.Contains(listed.Values, c.subject) {
				return listed.Name
			}
		}
		if issuer.AllowUnlisted {
			return issuer.URL + "#" + c.subject
		}
	}
	return ""
}
