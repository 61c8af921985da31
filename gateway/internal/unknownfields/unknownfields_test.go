package unknownfields

import (
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/util/yaml"
)

func parse[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), &value); err != nil {
		t.Fatal(err)
	}
	return value
}

func TestInCRD(t *testing.T) {
	type kind struct {
		Rules  []struct{ Name string } `json:"rules"`
		Labels map[string]string       `json:"labels"`
	}
	crd := parse[apiextensionsv1.CustomResourceDefinition](t, `
spec:
  versions:
  - served: false
    schema: {openAPIV3Schema: {properties: {unserved: {}}}}
  - served: true
    schema:
      openAPIV3Schema:
        properties:
          labels: {additionalProperties: {type: string}}
          new: {properties: {nested: {}}}
          rules: {items: {properties: {Name: {}, limit: {default: 3}}}}
`)
	got, err := InCRD(&crd, reflect.TypeFor[kind]())
	if diff := cmp.Diff([]Field{{Path: "new"}, {Path: "rules.limit", Default: int64(3)}}, got); diff != "" || err != nil {
		t.Errorf("error %v, -want +got:\n%s", err, diff)
	}
	if _, err := InCRD(&crd, reflect.TypeFor[struct {
		Rules string `json:"rules"`
	}]()); err == nil {
		t.Error("a field of a different type is not an error")
	}
}

func TestFieldInObjects(t *testing.T) {
	f := Field{Path: "rules.session.limit", Default: int64(3)}
	for text, want := range map[string][2]bool{
		"rules: [{}]":                        {false, false},
		"rules: [{}, {session: {}}]":         {true, false},
		"rules: [{session: {limit: 3}}]":     {true, false},
		"rules: [{}, {session: {limit: 0}}]": {true, true},
	} {
		object := parse[map[string]any](t, text)
		if got := [2]bool{f.CanBeIn(object), f.IsSetIn(object)}; got != want {
			t.Errorf("%s: CanBeIn and IsSetIn are %v, want %v", text, got, want)
		}
	}
}

func TestKeep(t *testing.T) {
	stored := parse[any](t, "{new: a, removed: b, nested: {new: c, count: 1}, items: [{name: gone, new: d}, {name: kept, new: e}]}")
	known := parse[any](t, "{removed: b, nested: {count: 1}, items: [{name: gone}, {name: kept}]}")
	next := parse[any](t, "{nested: {count: 2}, items: [{name: kept}, {name: added}]}")
	want := parse[any](t, "{new: a, nested: {new: c, count: 2}, items: [{name: kept, new: e}, {name: added}]}")
	if diff := cmp.Diff(want, Keep(stored, known, next)); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}
