package admin

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/sets"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/wire/adminapi"
)

// serverWithAliases has the alias chat on two hosts and in two namespaces. Each route is on two listeners, and has two paths.
func serverWithAliases(t *testing.T) *Server {
	documents := []string{`{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {namespace: infra, name: llm}, spec: {gatewayClassName: gangway, listeners: [
  {name: a, port: 80, protocol: HTTP, allowedRoutes: {namespaces: {from: All}}}, {name: b, port: 81, protocol: HTTP, allowedRoutes: {namespaces: {from: All}}}]}}`}
	for _, m := range []struct{ namespace, name, host, alias, weight, backend, ref string }{
		{"demo", "a", "a.test", "chat", "90", "{name: a, port: 80}", ""},
		{"demo", "asleep", "a.test", "chat", "10", "", "scaleToZero: {}"},
		{"demo", "down", "a.test", "chat", "0", "", ""},
		{"demo", "unweighted", "a.test", "chat", "", "", ""},
		{"demo", "alone", "a.test", "code", "5", "", "aliases: [chat, code], weight: 5"},
		{"other", "guest", "a.test", "chat", "1", "", ""},
		{"demo", "elsewhere", "b.test", "chat", "1", "", ""},
		{"other", "x", "b.test", "chat", "1", "", ""},
		{"other", "z", "b.test", "chat", "2", "", ""},
	} {
		if m.backend == "" {
			m.backend = "{group: aiinfra.example.com, kind: VLLMService, name: " + m.name + "}"
		}
		fill := strings.NewReplacer("NAMESPACE", m.namespace, "NAME", m.name, "HOST", m.host, "ALIAS", m.alias, "WEIGHT", m.weight, "BACKEND", m.backend, "REF", m.ref)
		documents = append(documents, fill.Replace(`apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata: {namespace: NAMESPACE, name: NAME, uid: NAME}
spec: {gatewayRef: {namespace: infra, name: llm, sectionName: a, host: HOST, REF}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  namespace: NAMESPACE
  name: NAME
  annotations: {gangway.dev/model-aliases: '{"ALIAS": "Org/NAME"}', gangway.dev/alias-weight: "WEIGHT"}
  ownerReferences: [{apiVersion: aiinfra.example.com/v1alpha1, kind: VLLMService, name: NAME, uid: NAME, controller: true}]
spec:
  parentRefs: [{namespace: infra, name: llm}]
  hostnames: [HOST]
  rules:
  - backendRefs: [BACKEND]
    matches:
    - {headers: [{name: X-Gateway-Model-Name, value: Org/NAME}]}
    - {headers: [{name: X-Gateway-Model-Name, value: ALIAS}], path: {value: /v1}}
    - {headers: [{name: X-Gateway-Model-Name, value: ALIAS}], path: {value: /v2}}`))
	}
	file := filepath.Join(t.TempDir(), "objects.yaml")
	must(t, os.WriteFile(file, []byte("# YAML\n"+strings.Join(documents, "\n---\n")), 0o600))
	return newServer(t, Options{}, file)
}

func TestTopHasTheModelsThatShareAnAlias(t *testing.T) {
	s := serverWithAliases(t)
	demo := adminapi.SharedAlias{Name: "chat", Namespace: "demo", Host: "a.test", Models: []adminapi.AliasModel{
		{Name: "demo/a", Weight: 90, Servers: 1}, {Name: "demo/asleep", Weight: 10, ScalesToZero: true}, {Name: "demo/down"},
	}}
	other := adminapi.SharedAlias{Name: "chat", Namespace: "other", Host: "b.test", Models: []adminapi.AliasModel{{Name: "other/x", Weight: 1}, {Name: "other/z", Weight: 2}}}
	for query, want := range map[string][]adminapi.SharedAlias{
		"":                           {demo, other},
		"namespace=infra":            {demo, other},
		"namespace=other":            {other},
		"model=chat":                 {demo, other},
		"model=chat&namespace=demo":  {demo},
		"model=down":                 {demo},
		"model=other/x":              {other},
		"model=Org/x":                {other},
		"model=vllm/down&model=down": {demo},
		"model=code":                 nil,
	} {
		if err := gangwaytesting.Equal(want, get[adminapi.Traffic](t, s, "/v1/top?"+query).Items[0].Aliases); err != nil {
			t.Errorf("%q: %v", query, err)
		}
	}
}

func TestTopNamesTheModelsForAnUnknownName(t *testing.T) {
	w := call(serverWithAliases(t), "/v1/top?model=down&namespace=other")
	want := fmt.Sprintf("%q", `Gangway's Gateways have no model or alias "down" for namespace "other"; they serve other/guest, other/x, other/z`)
	if w.Code != http.StatusNotFound || !strings.Contains(w.Body.String(), want) {
		t.Errorf("status %d: %s", w.Code, w.Body)
	}
}

func TestTopOfAModelLeavesOutTheOthers(t *testing.T) {
	trafficOf := func(models ...string) (all adminapi.Traffic) {
		for _, m := range models {
			all.Models, all.Clients = append(all.Models, adminapi.Model{Name: m}), append(all.Clients, adminapi.Client{Model: m})
			all.Drains, all.Ranks = append(all.Drains, adminapi.Drain{Model: m}), append(all.Ranks, adminapi.Rank{Model: m})
			all.Checks = append(all.Checks, adminapi.Check{Backend: "Service/" + m + "/80"})
		}
		return all
	}
	got := trafficOf("ai/a", "ai/b")
	keepModels(&got, sets.New("ai/b"))
	must(t, gangwaytesting.Equal(trafficOf("ai/b"), got))
}
