package hosts

import (
	"testing"

	"github.com/gangway-serving/gangway/internal/gateway/conditions"
)

func TestFallbackResolved(t *testing.T) {
	const (
		found    = "True FallbackFound"
		unknown  = `False FallbackNotFound: gatewayRef.fallback is "b", but no model or HTTPRoute in this namespace has exactly that name on this host; use`
		unusable = `HTTPRoute "b", which serves that name, does not forward any`
	)
	for name, c := range map[string]struct {
		fallback string
		other    sample
		want     string
	}{
		"none":                {"", sample{names: "b"}, ""},
		"a model":             {"b", sample{names: "b"}, found},
		"a circle":            {"b", sample{names: "b", fallback: "a"}, found},
		"a user's route":      {"b", sample{names: "b", backends: "web"}, found},
		"a shared alias":      {"chat", sample{names: "chat", weight: "0"}, found},
		"a wider host":        {"b", sample{names: "b", host: "*.ai.test"}, found},
		"a user's wider host": {"b", sample{names: "b", host: "*.ai.test", backends: "web"}, unknown},
		"another name":        {"b", sample{names: "B"}, unknown},
		"another namespace":   {"b", sample{names: "b", namespace: "other"}, unknown},
		"another host":        {"b", sample{names: "b", host: "b.ai.test"}, unknown},
		"another listener":    {"b", sample{names: "b", listeners: "second"}, unknown},
		"the default":         {"b", sample{}, unknown},
		"a pattern":           {"b", sample{names: "~b", backends: "web"}, unknown},
		"other paths":         {"b", sample{names: "b", path: "/v1/embeddings"}, unusable},
		"only GET":            {"b", sample{names: "b", method: "GET", backends: "web"}, unusable},
		"no backend":          {"b", sample{names: "b", backends: "missing"}, unusable},
		"its own name":        {"a", sample{names: "a", backends: "web"}, "only to this model itself"},
		"its own alias":       {"chat", sample{names: "b"}, "only to this model itself"},
	} {
		c.other.name = "b"
		b := newBed(objectsOf(t, sample{name: "a", names: "a chat", path: "/v1/chat/completions", weight: "1", fallback: c.fallback}, c.other))
		wantPart(t, name, b.condition("a", 0, conditions.FallbackResolved), c.want)
		wantPart(t, name, b.condition("a", 0, "Accepted"), "True")
		wantPart(t, name, b.condition("a", 0, "ResolvedRefs"), "True")
	}
}

func TestEnvoyHasNeitherWeightsNorFallbacks(t *testing.T) {
	b := newBed(onEnvoy(objectsOf(t, sample{name: "a", names: "a", fallback: "b"}, sample{name: "b", names: "b chat", weight: "0"}, sample{name: "c", names: "c"})))
	wantPart(t, "a fallback", b.condition("a", 0, conditions.FallbackResolved), "False UnsupportedField: "+conditions.NoModelChoiceOnEnvoyNote)
	wantPart(t, "a weight", b.condition("b", 0, conditions.IgnoredFields), conditions.NoModelChoiceOnEnvoyNote)
	wantPart(t, "neither", b.condition("c", 0, conditions.IgnoredFields), "")
}
