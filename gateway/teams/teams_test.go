package teams_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"github.com/gangway-serving/gangway/gateway/translate"
	"github.com/gangway-serving/gangway/plan/route"
)

const (
	llm      = "llm.ai.test"
	wildcard = "*.ai.test"
	invitesB = ", allowedNamespaces: [b]"
)

func TestANameStaysWithWhoeverServedItFirst(t *testing.T) {
	for _, grab := range []string{"models: [own, qwen]", "models: [own], aliases: [qwen]"} {
		w := newWorld(t, 0, "")
		w.add("a/first", llm, "models: [first]"+invitesB)
		w.add("b/m1", llm, "models: [own]")
		w.now = w.now.Add(time.Hour)
		w.add("a/m2", llm, "models: [qwen]")
		w.add("b/m1", llm, grab)
		w.wantServed(llm, "qwen", "a/m2")
		w.wantServed(llm, "own", "b/m1")
		w.wantRoute("b/m1", "HostConflict", "object in another namespace; use another name")

		// Without a Gateway there are no routes, and no name comes free.
		gateway := w.gateway
		w.gateway = gateway.DeepCopy()
		w.gateway.Spec.Listeners[0].Name = "renamed"
		w.settle()
		w.wantServed(llm, "qwen", "")
		w.gateway = gateway
		w.settle()
		w.wantServed(llm, "qwen", "a/m2")

		w.delete("a/m2")
		w.settle()
		w.wantServed(llm, "qwen", "b/m1")
	}
}

func TestHostsThatOverlap(t *testing.T) {
	for name, c := range map[string]struct {
		listener, hostA, a, hostB, b string
		// own is who gets the model own at llm.
		own, conflict string
	}{
		"a narrower default":        {"", wildcard, "", llm, "", "a/m1", "already used by an"},
		"a wider default":           {"", llm, "", wildcard, "", "a/m1", "whose host overlaps"},
		"not invited":               {"", wildcard, "models: [qwen]", llm, "models: [own]", "", "allowedNamespaces"},
		"not invited, and wider":    {"", llm, "models: [qwen]", "*.test", "models: [own]", "", "allowedNamespaces"},
		"the same name":             {"", wildcard, "models: [qwen]" + invitesB, llm, "models: [own, qwen]", "b/m2", `model "qwen"`},
		"other names":               {"", wildcard, "models: [qwen]" + invitesB, llm, "models: [own]", "b/m2", ""},
		"other names, and wider":    {"", llm, "models: [qwen]" + invitesB, wildcard, "models: [own]", "b/m2", ""},
		"beside a wider default":    {"", wildcard, invitesB[2:], llm, "models: [own]", "b/m2", ""},
		"a default over the models": {"", wildcard, "models: [qwen]" + invitesB, llm, "", "", "would receive requests for the models"},
		"equal on the listener":     {llm, wildcard, "models: [qwen]" + invitesB, llm, "", "b/m2", ""},
		"the same on the listener":  {llm, wildcard, "models: [qwen]" + invitesB, "*.test", "models: [qwen], paths: [/v1]", "", `model "qwen"`},
		"apart":                     {"", llm, "", "other.ai.test", "", "a/m1", ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 0, c.listener)
			w.add("a/m1", c.hostA, c.a)
			w.add("b/m2", c.hostB, c.b)
			w.wantServed(llm, "qwen", "a/m1")
			w.wantServed(llm, "own", c.own)
			w.wantRoute("a/m1", "RouteAccepted", "")
			w.wantRoute("b/m2", map[bool]string{true: "RouteAccepted", false: "HostConflict"}[c.conflict == ""], c.conflict)
		})
	}
}

func TestTheHostStaysWithItsNamespace(t *testing.T) {
	w := newWorld(t, 0, "")
	for _, m := range [][2]string{{"a/first", "models: [first]" + invitesB}, {"b/m1", "models: [own]"}, {"a/m2", "models: [qwen]"}} {
		w.now = w.now.Add(time.Hour)
		w.add(m[0], llm, m[1])
	}
	w.delete("a/first")
	w.add("a/m3", llm, "models: [llama]")
	w.add("b/m1", llm, "models: [own, more]")
	for model, object := range map[string]string{"qwen": "a/m2", "llama": "a/m3", "own": "b/m1", "more": ""} {
		w.wantServed(llm, model, object)
	}
	w.add("a/m2", llm, "models: [qwen]"+invitesB)
	w.wantServed(llm, "more", "b/m1")
	w.add("a/m2", llm, "models: [qwen]")
	w.wantServed(llm, "own", "")
	w.wantRoute("b/m1", "HostConflict", `add "b" to gatewayRef.allowedNamespaces`)
}

func TestAGuestThatInheritsTheHostEvictsNobody(t *testing.T) {
	w := newWorld(t, 0, "")
	w.add("a/first", llm, "models: [first], allowedNamespaces: [b, c]")
	w.add("b/m1", llm, "models: [own], allowedNamespaces: [c]")
	w.add("c/m2", llm, "models: [qwen]")
	w.delete("a/first")
	w.settle()
	w.add("b/m1", llm, "models: [own, qwen]")
	w.wantServed(llm, "qwen", "c/m2")
}

// Release 0.2.0 compared only equal hosts, and gave a name to the first on the host that listed it.
func TestAnUpgradeChangesNoOwner(t *testing.T) {
	for seed := range uint64(20) {
		w := newWorld(t, seed, "")
		for _, m := range []struct{ id, host, fields, routed string }{
			{"b/m1", wildcard, "models: [qwen, wide]", "qwen wide"},
			{"a/m1", llm, "models: [qwen], allowedNamespaces: [c]", "qwen"},
			{"c/m2", llm, "models: [qwen, guest]", "guest"},
			{"a/m2", llm, "", "*"},
			{"d/m1", llm, "models: [stranger]", ""},
		} {
			w.now = w.now.Add(time.Hour)
			w.apply(m.id, m.host, m.fields)
			stored := w.find(m.id)
			in := stored.input()
			conditions := []metav1.Condition{{Type: "RouteReady", Reason: "HostConflict"}, *route.HostClaimed(in, 1, w.now)}
			if stored.ms != nil {
				stored.ms.Status.Conditions = conditions
			} else {
				stored.v.Status.Conditions = conditions
			}
			if in.Models = strings.Fields(strings.Trim(m.routed, "*")); m.routed != "" {
				stored.service, stored.route = route.Service(in), route.HTTPRoute(in)
			}
		}
		w.afterPass = func() {
			for model, object := range map[string]string{"qwen": "a/m1", "guest": "c/m2", "wide": "a/m2", "stranger": "a/m2"} {
				w.wantServed(llm, model, object)
			}
			w.wantServed("other.ai.test", "qwen", "b/m1")
		}
		w.settle()
		w.wantRoute("b/m1", "RouteAccepted", "")
		w.add("b/m2", llm, "models: [stranger]")
		w.wantRoute("b/m2", "HostConflict", "allowedNamespaces")
	}
}

func TestARouteThatTakesRequestsShowsInTheStatus(t *testing.T) {
	const (
		foreign = "an HTTPRoute in another namespace takes precedence"
		forQwen = "headers: [{name: x-gateway-model-name, value: qwen}]"
		v1      = "path: {value: /v1}"
	)
	for name, c := range map[string]struct{ listener, host, namespace, hostnames, rule, want string }{
		"a longer path":        {"", llm, "b", llm, "matches: [{" + v1 + "}]", foreign + ` and receives requests for the model "qwen"`},
		"an older match":       {"", llm, "a", llm, "matches: [{" + forQwen + "}]", `HTTPRoute "own" takes precedence`},
		"a false owner":        {"", llm, "b", llm, "matches: [{" + forQwen + "}]", foreign},
		"a pattern":            {"", llm, "b", llm, "matches: [{headers: [{name: x-gateway-model-name, type: RegularExpression, value: q.*}]}]", foreign},
		"one operation":        {"", llm, "b", llm, "matches: [{path: {type: RegularExpression, value: .*/embeddings}}]", foreign},
		"clients with a key":   {"", llm, "b", llm, "matches: [{" + v1 + ", headers: [{name: authorization, type: RegularExpression, value: .*}]}]", foreign},
		"a narrower host":      {"", wildcard, "b", llm, "", foreign},
		"no host":              {llm, llm, "b", "", "matches: [{" + v1 + "}]", foreign},
		"a wider host":         {"", llm, "b", "", "matches: [{" + v1 + "}]", ""},
		"a lower precedence":   {"", llm, "b", llm, "", ""},
		"another model":        {"", llm, "b", llm, "matches: [{" + v1 + ", headers: [{name: x-gateway-model-name, value: hosted}]}]", ""},
		"another path":         {"", wildcard, "b", llm, "matches: [{path: {value: /docs}}]", ""},
		"only GET":             {"", llm, "b", llm, "matches: [{" + v1 + ", method: GET}]", ""},
		"the team's own trial": {"", llm, "a", llm, "matches: [{" + v1 + ", headers: [{name: x-trial, value: 'yes'}]}]", ""},
		"without a grant":      {"", llm, "b", llm, "matches: [{" + v1 + "}], backendRefs: [{namespace: a, name: m1, port: 8000}]", foreign},
		"to the model itself":  {"", llm, "a", llm, "matches: [{" + v1 + "}], backendRefs: [{name: m1, port: 8000}]", ""},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 0, c.listener)
			w.add("a/m1", c.host, "models: [qwen], port: 8000")
			own := parse[gatewayv1.HTTPRoute](t, `{metadata: {namespace: %s, name: own}, spec: {parentRefs: [{namespace: infra, name: llm}], hostnames: [%s], rules: [{%s}]}}`,
				c.namespace, c.hostnames, c.rule)
			if name == "a false owner" {
				own.OwnerReferences = slices.Clone(w.find("a/m1").route.OwnerReferences)
				own.OwnerReferences[0].Name = "own"
			}
			w.written, w.result = []*gatewayv1.HTTPRoute{own}, nil
			w.settle()
			if c.want != "" {
				w.wantRoute("a/m1", "RouteShadowed", c.want)
				w.written, w.result = nil, nil
				w.settle()
			}
			w.wantRoute("a/m1", "RouteAccepted", "")
		})
	}
}

func TestAListenerThatTakesRequestsShowsInTheStatus(t *testing.T) {
	w := newWorld(t, 0, "")
	specific := w.gateway.Spec.Listeners[0]
	specific.Name, specific.Hostname = "llm", new(gatewayv1.Hostname(llm))
	w.gateway.Spec.Listeners = append(w.gateway.Spec.Listeners, specific)
	w.add("a/m1", llm, "")
	w.wantRoute("a/m1", "RouteShadowed", "gatewayRef.sectionName")
	w.add("a/m1", wildcard, "")
	w.wantRoute("a/m1", "RouteAccepted", "")
	w.wantServed(llm, "qwen", "")
}

// One kubectl apply changes both objects, before the manager plans either.
func TestANameMovesInOneStep(t *testing.T) {
	for seed := range uint64(12) {
		w := newWorld(t, seed, "")
		for _, m := range [][2]string{
			{"a/m1", "models: [old], aliases: [chat]" + invitesB}, {"b/m1", "models: [own, chat]"}, {"a/m2", "models: [new]"},
		} {
			w.now = w.now.Add(time.Hour)
			w.add(m[0], llm, m[1])
		}
		w.apply("a/m2", llm, "models: [new], aliases: [chat]")
		w.apply("a/m1", llm, "models: [old]"+invitesB)
		w.afterPass = func() {
			if got := w.send(request{llm, chat, "chat"}); got != (answer{"a/m1", "old"}) && got != (answer{"a/m2", "new"}) {
				w.failf("chat goes to %v", got)
			}
		}
		w.settle()
		w.wantServed(llm, "chat", "a/m2")
	}
}

// The manager cannot restore a route that a finalizer keeps, but its team can still change it.
func TestARouteThatIsBeingDeletedCountsAsHandWritten(t *testing.T) {
	w := newWorld(t, 0, "")
	w.add("a/m1", llm, "models: [qwen]"+invitesB)
	w.add("b/m1", llm, "models: [own], paths: [/v1]")
	b := w.find("b/m1")
	b.route, w.result = b.route.DeepCopy(), nil
	b.route.Generation, b.route.DeletionTimestamp = b.route.Generation+1, new(metav1.NewTime(w.now))
	b.route.Spec.Rules[0].Matches[0].Headers[0].Value = "qwen"
	w.settle()
	w.wantServed(llm, "qwen", "b/m1")
	w.wantRoute("a/m1", "RouteShadowed", "another namespace")
}

func TestPatternsAreNotCompiledForEachModel(t *testing.T) {
	allocations := func(names, patterns int) float64 {
		list := func(n int, format string) string {
			items := make([]string, n)
			for i := range items {
				items[i] = fmt.Sprintf(format, i)
			}
			return strings.Join(items, ", ")
		}
		w := newWorld(t, 0, "")
		w.add("a/m1", llm, "models: ["+list(names, "model-%d")+"]")
		w.written = append(w.written, parse[gatewayv1.HTTPRoute](t,
			`{metadata: {namespace: b, name: own}, spec: {parentRefs: [{namespace: infra, name: llm}], hostnames: [%s], rules: [{matches: [%s]}]}}`,
			llm, list(patterns, "{path: {type: RegularExpression, value: /docs-%d/.*}}")))
		return testing.AllocsPerRun(1, func() {
			w.translator, w.result = translate.New(translate.Options{ControllerName: controller}), nil
			w.translated()
		})
	}
	if both, apart := allocations(64, 64), allocations(64, 1)+allocations(1, 64); both > 2*apart {
		t.Errorf("64 names and 64 patterns need %.0f allocations together, and %.0f apart", both, apart)
	}
}
