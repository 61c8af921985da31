package hosts

import (
	"testing"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

func TestAUsersRouteIsToldThatAModelGetsItsRequests(t *testing.T) {
	const (
		forName = `True ModelRoute: the route of the model "a" takes precedence over spec.rules[0] and receives the requests for "a" on llm.ai.test; to split`
		forHost = "receives the requests on llm.ai.test"
		foreign = "the route of a model in another namespace takes precedence over spec.rules[0] and receives its requests; use"
	)
	named := sample{names: "a chat"}
	for name, c := range map[string]struct {
		model, user sample
		want        string
	}{
		"the same name":                {named, sample{names: "a", backends: "a b"}, forName},
		"the same alias":               {named, sample{names: "chat", backends: "web"}, `for "chat"`},
		"a shorter path":               {sample{names: "a", path: "/v1"}, sample{names: "a", backends: "web"}, forName},
		"a split without a name":       {named, sample{backends: "a b"}, forName},
		"a split by a pattern":         {named, sample{names: "~a.*", backends: "a b"}, forName},
		"a trial by a header":          {named, sample{header: "x-trial", backends: "a"}, forName},
		"a split behind the default":   {sample{}, sample{backends: "a b"}, forHost},
		"a page behind the default":    {sample{}, sample{backends: "web"}, forHost},
		"a second default":             {sample{path: "/v1"}, sample{backends: "b"}, forHost},
		"a wider host":                 {named, sample{host: "*.test", backends: "a b"}, forName},
		"all hosts":                    {named, sample{host: "*", names: "a", backends: "web"}, forName},
		"the same wildcard":            {sample{names: "a", host: "*.ai.test"}, sample{host: "*.ai.test", backends: "a b"}, "on *.ai.test"},
		"another team":                 {sample{names: "a", namespace: "other"}, sample{names: "a", backends: "web"}, foreign},
		"another team's own host":      {sample{names: "a", namespace: "other"}, sample{host: "*", names: "a", backends: "web"}, ""},
		"a page beside models":         {named, sample{backends: "web"}, ""},
		"a page beside listed paths":   {sample{path: "/v1"}, sample{backends: "web"}, ""},
		"a page on all hosts":          {sample{}, sample{host: "*", backends: "web"}, ""},
		"a model for other names":      {named, sample{backends: "a"}, ""},
		"a split for other names":      {named, sample{backends: "b web"}, ""},
		"a pattern for other names":    {named, sample{names: "~.*", backends: "web"}, ""},
		"a name of its own":            {named, sample{names: "mix", backends: "a b"}, ""},
		"a name beside the default":    {sample{path: "/v1"}, sample{names: "mix", backends: "a b"}, ""},
		"a longer path":                {named, sample{path: "/v1", backends: "a b"}, ""},
		"another operation":            {sample{names: "a", path: "/v1/chat/completions"}, sample{names: "a", path: "/v1/embeddings", backends: "b"}, ""},
		"a host of its own":            {named, sample{host: "own.ai.test", backends: "a b"}, ""},
		"a narrower host":              {sample{names: "a", host: "*.ai.test"}, sample{backends: "a b"}, ""},
		"a wider host and the model's": {named, sample{host: "*.test llm.ai.test", path: "/v1", backends: "a b"}, ""},
	} {
		c.model.name, c.user.name, c.user.listeners = "a", "user", "http second"
		b := newBed(objectsOf(t, c.model, sample{name: "b", host: "b.example"}, c.user))
		wantPart(t, name, b.condition("user", 0, conditions.Shadowed), c.want)
		wantPart(t, name, b.condition("user", 0, "Accepted"), "True")
		wantPart(t, name+", on a listener without models", b.condition("user", 1, conditions.Shadowed), "")
	}
}

func TestOnEnvoyASplitWithoutANameGetsItsRequests(t *testing.T) {
	b := newBed(onEnvoy(objectsOf(t, sample{name: "a", names: "a"}, sample{name: "split", backends: "a web"}, sample{name: "same", names: "a", backends: "web"})))
	wantPart(t, "without a name", b.condition("split", 0, conditions.Shadowed), "")
	wantPart(t, "with the name", b.condition("same", 0, conditions.Shadowed), "True")
}
