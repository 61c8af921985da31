package teams_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

// guardValues has the values that the test tries for each field. Some mean the same, and null is frequent.
var guardValues = map[string][]string{
	"apiKeys": {"null", "null", "{secret: first}", "{secret: first}", "{secret: second}"},
	"jwt": {
		"null", "null", "null", "[{issuer: 'https://id.test', audiences: [llm]}]", "[{issuer: 'https://id.test', audiences: [web, llm]}]",
		"[{issuer: 'https://id.test', audiences: [llm], allowUnlisted: true}]",
	},
	"allowedClients":        {"null", "null", "null", "[bob]", "[alice, bob]", "[bob, alice]", "[bob, 'https://id.test#c']"},
	"clients[].claimValues": {"[a]", "[a, c]", "[c, a]"},
	"clients[].models":      {"null", "[chat]", "[other]"},
	"tokensPerHour":         {"1", "2"},
	"paths":                 {"null", "[/]", "[/v1]", "[/v1/chat, /v1]", "[/v1/chat]", "[/v1, /tokenize]", "[/metrics, /v1]", "[/v1, /v1/load_lora_adapter]"},
	"cors": {
		"null", "{allowOrigins: ['*']}", "{allowOrigins: ['*'], maxAge: 60}", "{allowOrigins: ['*'], allowHeaders: [Authorization]}",
		"{allowOrigins: ['*'], allowMethods: [POST]}", "{allowOrigins: ['*'], allowMethods: [GET]}", "{allowOrigins: ['*'], exposeHeaders: [Retry-After]}",
		"{allowOrigins: ['https://app.web.test']}", "{allowOrigins: ['https://App.web.test:443']}", "{allowOrigins: ['https://app.web.test'], allowCredentials: true}",
		"{allowOrigins: ['https://*.web.test']}", "{allowOrigins: ['https://*.web.test', 'https://app.web.test']}",
		"{allowOrigins: ['https://*.web.test', 'https://app.web.test:8443']}",
	},
}

// sharing has the models m1 and m2 with one alias, and a policy with the name of each. The policy top can be above both.
type sharing struct {
	*sequence
	namespace string
	// values has the fields of a model and of the policy with its name. A policy exists only if it has targets.
	values  map[string]map[string]string
	targets map[string][]string
}

func newSharing(t *testing.T, seed uint64) *sharing {
	s := &sharing{sequence: &sequence{world: newWorld(t, seed, "")}, values: map[string]map[string]string{"top": {}, "m1": {}}}
	s.namespace = pick(s.sequence, "infra", "a")
	s.secrets = overlappingSecrets("infra/first", "infra/second", "a/first", "a/second")
	fields := slices.Sorted(maps.Keys(guardValues))
	draw := func(name, field string) { s.values[name][field] = pick(s.sequence, guardValues[field]...) }
	for _, field := range fields {
		draw("top", field)
		draw("m1", field)
	}
	// The models differ in few fields, so that one difference does not hide that another is overlooked.
	s.values["m2"] = maps.Clone(s.values["m1"])
	for range 2 {
		draw("m2", pick(s.sequence, fields...))
	}
	s.targets = map[string][]string{}
	for _, name := range pick(s.sequence, []string{"m1"}, []string{"m2"}, []string{"m1", "m2"}, []string{"m1", "m2"}, []string{"m1", "m2"}) {
		s.targets[name] = []string{"HTTPRoute, name: " + name}
	}
	s.targets["top"] = pick(s.sequence, nil, []string{"Gateway, name: llm"}, []string{"Gateway, name: llm, sectionName: http"})
	return s
}

// overlappingSecrets gives each client a key that only its Secret has, and a key in common with each client of each other Secret.
func overlappingSecrets(ids ...string) (secrets []*corev1.Secret) {
	clients := []string{"alice", "bob", "carol"}
	for _, id := range ids {
		namespace, name, _ := strings.Cut(id, "/")
		secret := &corev1.Secret{Namespace: namespace, Name: name, Data: map[string][]byte{}}
		for _, client := range clients {
			own := id + "-" + client
			keys := []string{own}
			for _, otherID := range ids {
				for _, otherClient := range clients {
					if other := otherID + "-" + otherClient; otherID != id {
						keys = append(keys, min(own, other)+"-"+max(own, other))
					}
				}
			}
			secret.Data[client] = []byte(strings.Join(keys, "\n"))
		}
		secrets = append(secrets, secret)
	}
	return secrets
}

// applyAll returns the message of GuardsDiffer, or "". Both models must have the same.
func (s *sharing) applyAll() string {
	for weight, name := range []string{"m1", "m2"} {
		v := s.values[name]
		s.apply(s.namespace+"/"+name, llm, fmt.Sprintf("models: [%s], aliases: [chat], weight: %d, paths: %s, cors: %s", name, weight, v["paths"], v["cors"]))
	}
	var all []metav1.Object
	for name, namespace := range map[string]string{"top": "infra", "m1": s.namespace, "m2": s.namespace} {
		if len(s.targets[name]) == 0 {
			continue
		}
		const target = "{group: gateway.networking.k8s.io, kind: "
		v := s.values[name]
		text := fmt.Sprintf("{metadata: {namespace: %s, name: %s}, spec: {targetRefs: [%s}], apiKeys: %s, jwt: %s, allowedClients: %s, tokensPerHour: %s, "+
			"clients: [{name: alice, claimValues: %s, models: %s}, {name: bob, claimValues: [b]}]}}", namespace, name, target+strings.Join(s.targets[name], "}, "+target),
			v["apiKeys"], v["jwt"], v["allowedClients"], v["tokensPerHour"], v["clients[].claimValues"], v["clients[].models"])
		s.log, all = append(s.log, text), append(all, parse[gangwayv1alpha1.TokenPolicy](s.t, "%s", text))
	}
	s.setPolicies(all...)
	var messages [2]string
	for i, m := range s.models {
		if c := m.condition(conditions.ModelGuardsDiffer); c != nil {
			messages[i] = c.Message
		}
	}
	if messages[0] != messages[1] {
		s.failf("the models report %q", messages)
	}
	return messages[0]
}

// follow does what a message says, and nothing else.
func (s *sharing) follow(message string) {
	for pattern, edit := range map[string]func(said []string){
		`TokenPolicy "(\w+)" blocks from [^:]*: add {group: gateway.networking.k8s.io, kind: (.*?)} to`: func(said []string) {
			s.targets[said[1]] = append(s.targets[said[1]], said[2])
		},
		`give TokenPolicy "(\w+)" the same (.*?) as "(\w+)"`: func(said []string) {
			for field := range strings.SplitSeq(strings.Replace(said[2], " and ", ", ", 1), ", ") {
				s.values[said[1]][field] = s.values[said[3]][field]
			}
		},
		`set gatewayRef.paths of "(\w+)" to (\[.*?\])`: func(said []string) { s.values[said[1]]["paths"] = said[2] },
		`remove gatewayRef.paths from "(\w+)"`:         func(said []string) { s.values[said[1]]["paths"] = "null" },
		`copy gatewayRef.cors from "(\w+)" to "(\w+)"`: func(said []string) { s.values[said[2]]["cors"] = s.values[said[1]]["cors"] },
	} {
		if said := regexp.MustCompile(pattern).FindStringSubmatch(message); said != nil {
			edit(said)
		}
	}
}

// admittedByOnlyOne returns a few examples.
func (s *sharing) admittedByOnlyOne() []string {
	all := sets.List(s.admitted("m1").SymmetricDifference(s.admitted("m2")))
	return all[:min(len(all), 3)]
}

func TestSharersAreToldExactlyIfTheyAdmitOtherRequests(t *testing.T) {
	for seed := range *seeds * 5 {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s := newSharing(t, seed)
			message := s.applyAll()
			if only := s.admittedByOnlyOne(); (len(only) > 0) != (message != "") {
				s.failf("only one model admits %q, and the status says %q", only, message)
			}
			if message == "" {
				return
			}
			if strings.Contains(message, "top") {
				s.failf("the message names the policy of the Gateway: %s", message)
			}
			s.follow(message)
			after := s.applyAll()
			if only := s.admittedByOnlyOne(); len(only) > 0 || after != "" {
				s.failf("following %q leaves %q, and the status says %q", message, only, after)
			}
		})
	}
}
