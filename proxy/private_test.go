package proxy

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/openai/openai-go/v3/option"
	corev1 "k8s.io/api/core/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/demand"
	"github.com/gangway-serving/gangway/internal/wire/tokenpolicy"
	"github.com/gangway-serving/gangway/plan/route"
)

const (
	onlyAlice = "allowedClients: [alice]"
	noModels  = `^200 {"data":\[\],"object":"list"}`
)

// tokenPolicy adds a policy with fields for a target. If there are clients, it has their keys, which are their names after "sk-".
func (h *host) tokenPolicy(kind, target, fields string, clients ...string) *host {
	name, keys := fmt.Sprint("p", len(h.Policies)), map[string][]byte{}
	for _, client := range clients {
		keys[client] = []byte("sk-" + client)
	}
	if len(keys) > 0 {
		fields = "apiKeys: {secret: " + name + "}, " + fields
		h.Secrets = append(h.Secrets, &corev1.Secret{Namespace: "ai", Name: name, Data: keys})
	}
	h.Policies = append(h.Policies, parse[gangwayv1alpha1.TokenPolicy](h.t, fmt.Sprintf(
		`{metadata: {namespace: ai, name: %s}, spec: {targetRefs: [{group: gateway.networking.k8s.io, kind: %s, name: %s}], %s}}`, name, kind, target, fields)))
	return h
}

// modelServing is like model, for the other kind.
func (h *host) modelServing(name, fields string) *host {
	in := route.ForModelServing(parse[workloadv1alpha1.ModelServing](h.t, fmt.Sprintf(`{metadata: {namespace: ai, name: %s}, spec: {
		template: {roles: [{name: server, entryTemplate: {spec: {containers: [{name: a, ports: [{containerPort: 80}]}]}}}]},
		gatewayRef: {name: llm, sectionName: http, host: llm, %s}}}`, name, fields)))
	h.Services, h.HTTPRoutes = append(h.Services, route.Service(in)), append(h.HTTPRoutes, route.HTTPRoute(in))
	return h
}

func hostWithKeys(t *testing.T) *host {
	return newHost(t).tokenPolicy("Gateway", "llm", "", "alice", "bob")
}

// waysTo returns requests for a name, each followed by its headers.
func waysTo(name string) [][]string {
	header := "X-Gateway-Model-Name: " + name
	return [][]string{
		{chatOf(name)},
		{chatOf(name), "X-Gateway-Model-Name: public"},
		{chatOf("public"), header},
		{`POST /v1/messages {"model":"` + name + `","stream":true}`, "Anthropic-Version: 2023-06-01"},
		{`POST /tokenize {"model":"` + name + `"}`},
		{"POST /v1/completions {}", header},
		{"POST /v1/completions {", header},
		{"GET /metrics", header},
		{"GET /v1/responses/resp_1", header},
		{"GET /v1/models", header},
		{"GET /v1/models"},
		{"GET /v1/models", "Origin: https://page.example"},
		{"GET /v1/models/" + name},
		{"GET /v1/realtime?model=" + name, "Connection: Upgrade", "Upgrade: websocket"},
		{"POST /v1/audio/transcriptions --b\r\nContent-Disposition: form-data; name=model\r\n\r\n" + name + "\r\n--b--", "Content-Type: multipart/form-data; boundary=b"},
	}
}

func TestOthersSeeTheHostAsWithoutItsPrivateModel(t *testing.T) {
	const named = "models: [secret, sql], aliases: [best]"
	public := func(t *testing.T) *host { return hostWithKeys(t).model("a", "models: [public]") }
	for name, tc := range map[string]struct {
		add     func(h *host, name, fields string) *host
		fields  string
		ownKeys []string
	}{
		"a VLLMService":           {(*host).model, named, nil},
		"a ModelServing":          {(*host).modelServing, named, nil},
		"with closed paths":       {(*host).model, named + ", paths: [/v1]", nil},
		"the default of the host": {(*host).model, "", nil},
		"a default with paths":    {(*host).model, "paths: [/v1]", nil},
		"with keys of its own":    {(*host).model, named, []string{"alice"}},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBed(t, tc.add(public(t), "b", tc.fields).tokenPolicy("HTTPRoute", "b", onlyAlice, tc.ownKeys...).snapshot())
			twin := newBed(t, public(t).snapshot())
			for _, model := range []string{"secret", "sql", "best"} {
				b.expectAnswers(t, map[string]string{chatOf(model): "^200 b got", "GET /v1/models/" + model: "^200 "}, asAlice)
				for _, way := range waysTo(model) {
					for _, sender := range []string{asBob, "Authorization: Bearer wrong"} {
						headers := slices.Concat(way[1:], []string{sender, "X-Request-Id: 1"})
						if got, want := b.answer(t, way[0], headers...), twin.answer(t, way[0], headers...); got != want {
							t.Errorf("%q with %s:\n got %s\nwant %s", way, sender, got, want)
						}
					}
				}
			}
		})
	}
}

func TestAHostWithOnlyAPrivateModelHasNoneForOthers(t *testing.T) {
	for _, fields := range []string{"", "paths: [/v1]", "models: [secret]"} {
		for kind, target := range map[string]string{"HTTPRoute": "b", "Gateway": "llm"} {
			b := newBed(t, newHost(t).model("b", fields).tokenPolicy(kind, target, onlyAlice, "alice", "bob").snapshot())
			b.expectAnswers(t, map[string]string{
				chatOf("secret"): unknownModel, chatOf("other"): unknownModel, "GET /v1/realtime?model=secret": unknownModel,
				"GET /v1/models": noModels, "GET /v1/models/secret": unknownModel, "GET /metrics": "^404 .*no route matches",
			}, asBob)
			b.expectAnswers(t, map[string]string{chatOf("secret"): "^200 b got"}, asAlice)
			b.expectAnswers(t, map[string]string{chatOf("secret"): "^401 ", "GET /v1/models": "^401 "})
		}
	}
}

func TestNoLaterRouteGetsTheRequestsForAPrivateName(t *testing.T) {
	b := newBed(t, hostWithKeys(t).model("a", "").model("b", "models: [secret]").tokenPolicy("HTTPRoute", "b", onlyAlice).snapshot())
	b.expectAnswers(t, map[string]string{chatOf("secret"): unknownModel, chatOf("other"): "^200 a got", "GET /v1/models": "^200 a got"}, asBob)
}

func TestAClientMustBeInEachListOfAllowedClients(t *testing.T) {
	h := newHost(t).model("b", "models: [secret]").tokenPolicy("Gateway", "llm", "allowedClients: [alice, intern]", "alice", "bob", "intern")
	b := newBed(t, h.tokenPolicy("HTTPRoute", "b", "allowedClients: [alice, bob]").snapshot())
	for sender, want := range map[string]string{asAlice: "^200 ", asBob: unknownModel, asIntern: unknownModel} {
		b.expectAnswers(t, map[string]string{chatOf("secret"): want}, sender)
	}
}

func TestAPrivateRouteThatCannotBeEnforcedIsClosed(t *testing.T) {
	for name, s := range map[string]*ir.Snapshot{
		"without keys":                         newHost(t).model("b", "").tokenPolicy("HTTPRoute", "b", onlyAlice).snapshot(),
		"after a conflict":                     hostWithKeys(t).model("b", "").tokenPolicy("HTTPRoute", "b", "priority: 1").tokenPolicy("HTTPRoute", "b", onlyAlice).snapshot(),
		"before its routing":                   addTokenPolicy(countingSnapshot(t), tokenpolicy.Config{AllowedClients: []string{"alice"}}),
		"after a conflict, without its Secret": hostWithKeys(t).model("b", "").tokenPolicy("Gateway", "llm", "apiKeys: {secret: missing}, "+onlyAlice).snapshot(),
	} {
		if got := newBed(t, s).answer(t, chatOf("secret"), asAlice); !strings.HasPrefix(got, "503 ") {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

func TestOthersNeitherWakeAPrivateModelNorReachItsFallback(t *testing.T) {
	s := addProvider(t, sleepingModel(time.Millisecond), answerWith(http.StatusOK, `{"choices":[]}`, "Content-Type", "application/json"))
	b := newProviderBed(t, addTokenPolicy(s, tokenpolicy.Config{AllowedClients: []string{"alice"}}, "alice", "bob"))
	for _, step := range []struct {
		sender, answer string
		wakes          bool
	}{{asBob, unknownModel, false}, {asAlice, "^200 ", true}} {
		b.expectAnswers(t, map[string]string{chatOf("secret"): step.answer}, step.sender)
		if wakes := b.Demand()["llm"] == demand.Active; wakes != step.wakes {
			t.Errorf("with %s, the demand is %v", step.sender, b.Demand())
		}
	}
}

func TestAClientThatIsNoLongerAllowedLosesItsStoredResponses(t *testing.T) {
	stores, endpoints := newStores(t, 2)
	allowing := func(clients string) *ir.Snapshot {
		s := hostWithKeys(t).model("a", "models: [public]").model("b", "models: [secret], aliases: [best]").
			tokenPolicy("HTTPRoute", "b", "allowedClients: ["+clients+"]").snapshot()
		s.Endpoints[0].Addresses, s.Endpoints[1].Addresses = endpoints[:1], endpoints[1:]
		return forSDK(s)
	}
	b := newBed(t, allowing("alice, bob"))
	client := b.responses(t, "best", option.WithAPIKey("sk-bob"))
	id := client.create("first", "").ID
	if _, err := client.get(id); err != nil {
		t.Fatal(err)
	}
	b.apply(t, allowing("alice"))
	before := requestsOf(stores...)
	b.responses(t, "", option.WithAPIKey("sk-bob")).wantRefused(id, http.StatusNotFound, "no model on this host stored it")
	for _, model := range []string{"secret", "best", "public"} {
		b.responses(t, model, option.WithAPIKey("sk-bob")).wantRefused(id, http.StatusNotFound, "not_found")
	}
	if got := requestsOf(stores...) - before; got != 0 {
		t.Errorf("the servers got %d more requests", got)
	}
}
