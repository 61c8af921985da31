package teams_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/gangway-serving/gangway/internal/wire/routerules"
	"github.com/gangway-serving/gangway/plan/names"
)

// holders lists the models whose HTTPRoutes match the name chat, with their weights.
func (w *world) holders() string {
	var all []string
	for _, m := range w.models {
		if m.route == nil {
			continue
		}
		for _, match := range m.route.Spec.Rules[0].Matches {
			if match.Headers[0].Value == "chat" {
				all = append(all, strings.TrimSuffix(m.id+"="+m.route.Annotations[routerules.AnnotationWeight], "="))
			}
		}
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

// edit applies changes such as "m1=90" to the models of team a. In place of a weight for the alias chat, there can be "none",
// "dropped" for no alias, "model" for chat in models, "wide" for a wildcard host, and "deleted".
func (w *world) edit(changes string) {
	for change := range strings.FieldsSeq(changes) {
		name, value, _ := strings.Cut(change, "=")
		id, models := "a/"+name, fmt.Sprintf("models: [%s]", name)
		switch value {
		case "deleted":
			w.delete(id)
		case "dropped":
			w.apply(id, llm, models)
		case "none":
			w.apply(id, llm, models+", aliases: [chat]")
		case "model":
			w.apply(id, llm, "models: [chat]")
		case "wide":
			w.apply(id, wildcard, models+", aliases: [chat], weight: 1")
		default:
			w.apply(id, llm, models+", aliases: [chat], weight: "+value)
		}
	}
}

func TestModelsShareAnAlias(t *testing.T) {
	for name, c := range map[string]struct {
		// steps are separated by commas. The changes of one step are made at once.
		steps, holders string
		// refused is the model with a conflict, whose message has the advice.
		refused, advice string
	}{
		"both kinds":                         {"m1=90, m2=10", "a/m1=90 a/m2=10", "", ""},
		"three models":                       {"m1=90, m2=10 m3=0", "a/m1=90 a/m2=10 a/m3=0", "", ""},
		"only the canary has a weight":       {"m1=none, m2=10", "a/m1", "a/m2", "set gatewayRef.weight on the other model"},
		"only the incumbent has a weight":    {"m1=0, m2=none", "a/m1=0", "a/m2", "set gatewayRef.weight on this model"},
		"the incumbent gets its weight late": {"m1=none, m2=10, m1=90", "a/m1=90 a/m2=10", "", ""},
		"the canary gets its weight late":    {"m1=90, m2=none, m2=10", "a/m1=90 a/m2=10", "", ""},
		"the larger loses its weight":        {"m2=10, m1=90, m1=none", "a/m1", "a/m2", "weight on the other model"},
		"the smaller loses its weight":       {"m2=10, m1=90, m2=none", "a/m1=90", "a/m2", "weight on this model"},
		"both lose their weights":            {"m2=10, m1=90, m1=none m2=none", "a/m1", "a/m2", "remove the name from that object"},
		"one of three loses its weight":      {"m1=30, m2=60 m3=10, m1=none", "a/m2=60 a/m3=10", "a/m1", "weight on this model"},
		"a sharer is deleted":                {"m1=90, m2=10, m1=deleted", "a/m2=10", "", ""},
		"a sharer drops the alias":           {"m1=90, m2=10, m1=dropped", "a/m2=10", "", ""},
		"a promotion in one step":            {"m1=90, m2=10, m1=dropped m2=none", "a/m2", "", ""},
		"a sharer leaves before a standby":   {"m1=90, m2=10, m3=none, m1=dropped", "a/m2=10", "a/m3", "weight on this model"},
		"all sharers leave to a standby":     {"m1=90, m2=10, m3=none, m1=dropped m2=dropped", "a/m3", "", ""},
		"two take over from one":             {"m1=none, m2=10 m3=90, m1=dropped", "a/m2=10 a/m3=90", "", ""},
		"the alias is a model of the other":  {"m1=model, m2=10", "a/m1", "a/m2", "make it an alias on the other model"},
		"the model becomes an alias":         {"m1=model, m2=10, m1=90", "a/m1=90 a/m2=10", "", ""},
		"the alias becomes a model":          {"m1=90, m2=10, m2=model", "a/m1=90", "a/m2", "make it an alias on this model"},
		"hosts that only overlap":            {"m1=90, m2=wide", "a/m1=90", "a/m2", "the same gatewayRef.host"},
	} {
		t.Run(name, func(t *testing.T) {
			for seed := range *seeds / 4 {
				s := &sequence{world: newWorld(t, seed, "")}
				steps := strings.Split(c.steps, ",")
				// Team b has waited on the host for longer than any of the sharers, and would get the name in any gap.
				s.add("a/first", llm, "models: [first]"+invitesB)
				s.add("b/m1", llm, "models: [own]")
				s.now = s.now.Add(time.Hour)
				s.edit(steps[0])
				s.settle()
				s.add("b/m1", llm, "models: [own], aliases: [chat], weight: 1000")
				for _, step := range steps[1:] {
					s.now = s.now.Add(time.Hour)
					s.keep(map[request]answer{{llm, chat, "chat"}: {object: "a/"}}, sameTeam, func() {
						s.edit(step)
						s.somePasses()
						s.somePasses()
					})
				}
				if got := s.holders(); got != c.holders {
					s.failf("the alias is with %q, want %q", got, c.holders)
				}
				for _, m := range s.models {
					switch m.id {
					case "b/m1":
						s.wantRoute(m.id, "HostConflict", "only within one namespace")
					case c.refused:
						s.wantRoute(m.id, "HostConflict", c.advice)
					default:
						s.wantRoute(m.id, "RouteAccepted", "")
					}
				}
			}
		})
	}
}

// The older route of the canary would get all requests.
func TestACanaryWaitsForTheWeightInTheRouteOfTheIncumbent(t *testing.T) {
	w := newWorld(t, 0, "")
	w.edit("m1=dropped m2=none")
	w.settle()
	w.edit("m1=0 m2=100")
	w.pass(w.find("a/m1"), false)
	w.wantServed(llm, "chat", "a/m2")
	w.wantRoute("a/m1", "WaitingForGatewayController", "will be shared once")
	w.settle()
	w.wantRoute("a/m1", "RouteAccepted", "")
}

func TestOnEnvoyAnAliasStaysWithItsModel(t *testing.T) {
	w := newWorld(t, 0, "")
	w.gateway.Status.Conditions = []metav1.Condition{{Type: names.ConditionEnvoy, Status: metav1.ConditionTrue}}
	w.edit("m1=dropped m2=10")
	w.settle()
	w.edit("m1=90")
	w.settle()
	w.wantServed(llm, "chat", "a/m2")
	w.wantRoute("a/m1", "HostConflict", "requires Gangway's own Gateway and data plane")
}
