package translate

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/gateway/translate/input"
	"github.com/gangway-serving/gangway/gateway/translate/internal/objectindex"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
)

func TestEndpointsAndCredentialsOfAIServices(t *testing.T) {
	base := readResources(t, "testdata/cluster.yaml", "testdata/aiservices.in.yaml")
	translator := New(Options{ControllerName: controllerName})
	for _, c := range []struct{ spec, key, label, sent, problem string }{
		{sent: "https://api.example.com/v1 X-Api-Key: sk-1"},
		{key: "\uFEFFsk-2 \r\n\r\n", sent: "https://api.example.com/v1 X-Api-Key: sk-2"},
		{spec: `endpoint: https://api.example.com/anthropic/`, sent: "https://api.example.com/anthropic/v1 X-Api-Key: sk-1"},
		{spec: `{format: openai, endpoint: "https://api.example.com/a?v=1"}`, sent: "https://api.example.com/a?v=1 Authorization: Bearer sk-1"},
		{spec: `auth: {type: Basic}`, key: "a:b\n", sent: "https://api.example.com/v1 Authorization: Basic YTpi"},
		{spec: `{auth: {type: Custom, header: Key}, endpoint: "http://b.example.com"}`, label: "true", sent: "http://b.example.com/v1 Key: sk-1"},
		{spec: `provider: openai`, sent: "https://api.example.com/v1 Authorization: Bearer sk-1", problem: "spec.promptCache has no effect"},
		{label: "false", problem: "spec.auth.secret: the label"},
		{spec: `endpoint: https://b.example.com`, problem: "allows only https://api.example.com"},
		{spec: `endpoint: http://api.example.com`, problem: "allows only https://api.example.com"},
		{spec: `auth: {secret: other}`, problem: "spec.auth.secret: Secret other does not exist"},
		{spec: `auth: {key: other}`, problem: `spec.auth.key: "other" in Secret key is missing`},
		{spec: `auth: {type: Basic}`, problem: "USER:PASSWORD"},
		{key: "sk-1\r\nX-Other: 1", problem: "one line"},
		{key: "\xff\xfes\x00k\x00\r\x00\n\x00", sent: "https://api.example.com/v1 X-Api-Key: sk"},
		{key: "s\x00k\x00", problem: "UTF-8"},
		{spec: `caConfigMap: other`, problem: "spec.caConfigMap: ConfigMap other does not exist"},
		{spec: `endpoint: https://api.example.com/v1/messages`, problem: "remove /messages"},
		{spec: `endpoint: https://api.example.com:18083`, problem: "spec.endpoint: the port"},
		{spec: `endpoint: https://10.0.0.1`, problem: "allowedPrivateRanges"},
		{spec: `endpoint: "https://[::1]"`, problem: "loopback"},
	} {
		r, last := *base, len(base.Secrets)-1
		r.Policies, r.Secrets = slices.Clone(r.Policies), slices.Clone(r.Secrets)
		if c.spec != "" {
			s := r.Policies[0].(*gangwayv1alpha1.AIService).DeepCopy()
			if err := yaml.Unmarshal([]byte(c.spec), &s.Spec); err != nil {
				t.Fatal(err)
			}
			r.Policies[0] = s
		}
		if c.key+c.label != "" {
			r.Secrets[last] = r.Secrets[last].DeepCopy()
			r.Secrets[last].Data["apiKey"] = []byte(cmp.Or(c.key, "sk-1"))
			r.Secrets[last].Labels[gangwayv1alpha1.LabelAIService] = cmp.Or(c.label, "api.example.com")
		}
		result, sent := translator.Translate(&r), ""
		for _, f := range result.Snapshots[types.NamespacedName{Namespace: "demo", Name: "llm"}].Filters {
			var config aiservice.Config
			if err := json.Unmarshal(f.Config, &config); err != nil {
				t.Fatal(err)
			}
			sent += config.URL + " " + config.Header + ": " + string(f.Secret)
		}
		accepted := result.Policies[PolicyName{objectindex.AIService, objectindex.NameOf(r.Policies[0])}][0].Conditions[0]
		if sent != c.sent || !strings.Contains(accepted.Message, c.problem) || strings.Contains(string(describe(t, result)), "sk-") {
			t.Errorf("%+v: data planes get %q, and the status is %q", c, sent, accepted.Message)
		}
	}
}

func TestTheStatusOfAnAIServiceShowsAllNotes(t *testing.T) {
	r := readResources(t, "testdata/cluster.yaml", "testdata/aiservices.in.yaml")
	s := r.Policies[0].(*gangwayv1alpha1.AIService)
	s.Spec.Provider, s.Spec.Endpoint = "openai", "http://api.example.com"
	r.Secrets[len(r.Secrets)-1].Labels[gangwayv1alpha1.LabelAIService] = "true"
	r.HTTPProxy = proxyFor("other")
	result := New(Options{ControllerName: controllerName}).Translate(r)
	message := result.Policies[PolicyName{objectindex.AIService, objectindex.NameOf(s)}][0].Conditions[0].Message
	for _, note := range []string{". Unless its address bypasses the HTTP proxy", ". Its credential is sent without TLS", ". spec.promptCache has no effect"} {
		if !strings.Contains(message, note) {
			t.Errorf("the status %q lacks %q", message, note)
		}
	}
}

func TestChangesOfAnAIServiceReachItsRoutes(t *testing.T) {
	base := readResources(t, "testdata/cluster.yaml", "testdata/aiservices.in.yaml")
	deleted, shared := *base, *base
	deleted.Policies = base.Policies[1:]
	s := base.Policies[0].(*gangwayv1alpha1.AIService).DeepCopy()
	s.Spec.Fallback = false
	shared.Policies = append(slices.Clone(deleted.Policies), s)
	options := Options{ControllerName: controllerName}
	translator := New(options)
	for i, r := range []*input.Resources{&deleted, base, &shared, base, &deleted} {
		if got, want := describe(t, translator.Translate(r)), describe(t, New(options).Translate(r)); !slices.Equal(got, want) {
			t.Errorf("step %d: got\n%s\nwant\n%s", i, got, want)
		}
	}
}
