package compatibility

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const example = `
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Model, plural: models, shortNames: [mo, mod], categories: [all, ai]}
  versions:
  - name: v1
    served: true
    subresources:
      status: {}
      scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.selector}
    additionalPrinterColumns: [{name: Image, type: string, jsonPath: .spec.image}]
    selectableFields: [{jsonPath: .spec.policy}]
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [image]
            x-kubernetes-validations: []
            properties:
              image: {type: string, maxLength: 100}
              policy: {type: string, enum: [Always, Never]}
              port:
                x-kubernetes-int-or-string: true
                anyOf: [{type: integer}, {type: string}]
              replicas: {type: integer, maximum: 50}
              size: {type: integer, x-kubernetes-validations: [{rule: self == 1 || self == 2}]}
              config: {x-kubernetes-preserve-unknown-fields: true}
              timeout: {type: string, default: 5s}
              limits: {type: object, default: {cpu: 1}, properties: {cpu: {x-kubernetes-int-or-string: true}}}
              selector: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string, minLength: 1}}
              weights: {type: object, additionalProperties: {type: object, properties: {value: {type: integer, default: 10}}}}
              note: {type: string, nullable: true}
              args: {type: array, items: {type: string}}
              hosts: {type: array, x-kubernetes-list-type: set, items: {type: string}}
              ports:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [number]
                items: {type: object, properties: {number: {type: integer, format: int64}, protocol: {type: string, default: TCP}}}
`

func TestChangesReportsOnlyIncompatibleChanges(t *testing.T) {
	for _, tt := range []struct{ name, old, new, want string }{
		{"removed field", "replicas: {", "copies: {", "spec/replicas"},
		{"changed type", "replicas: {type: integer", "replicas: {type: string", "spec/replicas"},
		{"removed type", "anyOf: [{type: integer}, {type: string}]", "anyOf: [{type: integer}]", "spec/port"},
		{"removed enum value", "[Always, Never]", "[Always]", "Never"},
		{"new required field", "[image]", "[image, policy]", "spec/policy"},
		{"lower maximum", "maximum: 50", "maximum: 10", "spec/replicas"},
		{"new pattern", "maxLength: 100", "maxLength: 100, pattern: '^a'", "spec/image"},
		{"new validation rule", "validations: []", "validations: [{rule: self.port > 1}]", "self.port > 1"},
		{"new rule within any value", "fields: true", "fields: true, properties: {a: {x-kubernetes-validations: [{rule: self > 1}]}}", "self > 1"},
		{"rule with fewer alternatives", "self == 1 || self == 2", "self == 1", "self == 1"},
		{"rule against an old field", "validations: []", "validations: [{rule: '!has(self.port) || has(self.policy)'}]", "self.port"},
		{"rule with a new field in brackets", "validations: []", "validations: [{rule: '(false || !has(self.a) || false) && false'}]", "self.a"},
		{
			"rule against a new field with a default", "validations: []\n            properties:",
			"validations: [{rule: '!has(self.a)'}]\n            properties:\n              a: {type: integer, default: 1}", "self.a",
		},
		{"changed kind", "kind: Model", "kind: Server", "Model"},
		{"changed scope", "Namespaced", "Cluster", "Namespaced"},
		{"removed version", "name: v1", "name: v2", "v1"},
		{"version that is not served", "served: true", "served: false", "v1"},
		{"changed group", "example.com", "example.org", "example.com"},
		{"changed plural", "plural: models", "plural: servers", "models"},
		{"changed singular", "kind: Model", "kind: Model, singular: llm", "singular model"},
		{"changed list kind", "kind: Model", "kind: Model, listKind: Models", "ModelList"},
		{"removed short name", "[mo, mod]", "[mod]", "short name mo"},
		{"removed category", "[all, ai]", "[all]", "category ai"},
		{"removed scale subresource", "scale: {", "# {", "scale"},
		{"removed status subresource", "status: {}", "", "status"},
		{"changed path of the replicas", ".spec.replicas", ".spec.size", "specReplicasPath .spec.replicas"},
		{"changed path of the observed replicas", ".status.replicas", ".status.ready", "statusReplicasPath .status.replicas"},
		{"removed path of the selector", ", labelSelectorPath: .status.selector", "", "labelSelectorPath"},
		{"removed column", "{name: Image, type: string, jsonPath: .spec.image}", "", "column Image"},
		{"changed column", "jsonPath: .spec.image", "jsonPath: .spec.note", "column Image"},
		{"hidden column", "name: Image", "name: Image, priority: 1", "column Image without -o wide"},
		{"removed selectable field", "{jsonPath: .spec.policy}", "", "selectable field .spec.policy"},
		{"changed default", "default: 5s", "default: 6s", `spec.timeout: changed default from "5s" to "6s"`},
		{"removed default", ", default: 5s", "", `spec.timeout: changed default from "5s" to none`},
		{"added default", "maximum: 50", "maximum: 50, default: 0", "spec.replicas: changed default from none to 0"},
		{"default of another type", "{cpu: 1}", "{cpu: '1'}", "spec.limits: changed default"},
		{"changed default in a list", "default: TCP", "default: UDP", "spec.ports[].protocol: changed default"},
		{"changed default in a map", "default: 10", "default: 20", "spec.weights[].value: changed default"},
		{"changed list type", "list-type: set", "list-type: atomic", "spec.hosts: changed x-kubernetes-list-type"},
		{"removed list type", "x-kubernetes-list-type: set, ", "", "spec.hosts: changed x-kubernetes-list-type"},
		{"added list type", "args: {", "args: {x-kubernetes-list-type: set, ", "spec.args: changed x-kubernetes-list-type"},
		{"changed keys of a list", "[number]", "[number, protocol]", "spec.ports: changed x-kubernetes-list-map-keys"},
		{"removed map type", "x-kubernetes-map-type: atomic, ", "", "spec.selector: changed x-kubernetes-map-type"},
		{"added map type", "limits: {", "limits: {x-kubernetes-map-type: atomic, ", "spec.limits: changed x-kubernetes-map-type"},
		{"pruned unknown fields", "{x-kubernetes-preserve-unknown-fields: true}", "{}", "spec.config: removed"},
		{"pruned keys of a map", ", additionalProperties: {type: string, minLength: 1}", "", "spec.selector: removed"},
		{"new embedded resource", "config: {", "config: {x-kubernetes-embedded-resource: true, ", "spec.config: changed"},
		{"removed int-or-string", "cpu: {x-kubernetes-int-or-string: true}", "cpu: {}", "spec.limits.cpu: removed"},
		{"pruned null", ", nullable: true", "", "spec.note: changed nullable"},
		{"narrower format", "int64", "int32", "number"},
		{"new format", "note: {", "note: {format: date, ", "spec/note"},
		{"new enum", "note: {", "note: {enum: [a], ", "spec/note"},
		{"new minimum", "maximum: 50", "maximum: 50, minimum: 1", "spec/replicas"},
		{"exclusive maximum", "maximum: 50", "maximum: 50, exclusiveMaximum: true", "spec/replicas"},
		{"new multiple", "maximum: 50", "maximum: 50, multipleOf: 2", "spec/replicas"},
		{"new maximum length", "note: {", "note: {maxLength: 5, ", "spec/note"},
		{"new minimum length", "note: {", "note: {minLength: 5, ", "spec/note"},
		{"new maximum of items", "args: {", "args: {maxItems: 5, ", "spec/args"},
		{"new minimum of items", "args: {", "args: {minItems: 1, ", "spec/args"},
		{"new maximum of keys", "selector: {", "selector: {maxProperties: 5, ", "spec/selector"},
		{"new minimum of keys", "selector: {", "selector: {minProperties: 1, ", "spec/selector"},
		{"narrower values of a map", "minLength: 1", "minLength: 2", "spec/selector"},
		{"removed field in a map", "{value: {", "{weight: {", "spec/weights"},
		{"new choice of fields", "limits: {", "limits: {oneOf: [{required: [cpu]}], ", "limits"},
		{"new negation", "note: {", "note: {not: {enum: [a]}, ", "note"},

		{"new field", "properties:\n              image", "properties:\n              name: {type: string}\n              image", ""},
		{"new field with a rule", "image: {", "name: {type: string, x-kubernetes-validations: [{rule: self != 'a'}]}\n              image: {", ""},
		{"rule with a further alternative", "self == 2", "self == 2 || self == 3", ""},
		{"rule for a new field", "validations: []", "validations: [{rule: 'self.port > 1 || !has(self.a) && has(self.image)'}]", ""},
		{"new enum value", "[Always, Never]", "[Always, Never, Once]", ""},
		{"new field with a default", "image: {", "name: {type: string, default: a}\n              image: {", ""},
		{"new short name and category", "mod], categories: [", "mod, m], categories: [llm, ", ""},
		{"new column", "Columns: [", "Columns: [{name: Note, type: string, jsonPath: .spec.note}, ", ""},
		{"list type that was implied", "args: {", "args: {x-kubernetes-list-type: atomic, ", ""},
		{"map type that was implied", "limits: {", "limits: {x-kubernetes-map-type: granular, ", ""},
		{"new description", "note: {", "note: {description: Any text., ", ""},
		{"higher maximum", "maximum: 50", "maximum: 60", ""},
		{"field that is not required any more", "required: [image]", "required: []", ""},
	} {
		t.Run(tt.name, func(t *testing.T) {
			if !strings.Contains(example, tt.old) {
				t.Fatalf("the example does not contain %q", tt.old)
			}
			changes, err := Changes([]byte(example), []byte(strings.Replace(example, tt.old, tt.new, 1)))
			if err != nil {
				t.Fatal(err)
			}
			got := strings.Join(changes, "\n")
			if (tt.want == "") != (got == "") || !strings.Contains(got, tt.want) {
				t.Errorf("want changes that contain %q, got %q", tt.want, got)
			}
		})
	}
}

// Each line of these kinds in one of Gangway's own CRDs is changed in turn.
func TestChangesOfOurCRDsAreReported(t *testing.T) {
	for _, tt := range []struct{ crd, pattern, replacement string }{
		{"gangway.dev_modelautoscalers", `default: .+`, "default: other"},
		{"gangway.dev_modelautoscalers", `default: .+`, ""},
		{"gangway.dev_modelautoscalers", `- mas\n`, "- other\n"},
		{"gangway.dev_rolescalingadapters", `(Replicas|Selector)Path: .+`, "${1}Path: .other"},
		{"gangway.dev_backendlbpolicies", `list-type: (map|set)`, "list-type: atomic"},
	} {
		crd, pattern := read(t, filepath.Join(checkout(t).path(crdDir), tt.crd+".yaml")), regexp.MustCompile(tt.pattern)
		matches := pattern.FindAllSubmatchIndex(crd, -1)
		if len(matches) == 0 {
			t.Errorf("%s does not contain %q", tt.crd, tt.pattern)
		}
		for _, m := range matches {
			changed := slices.Concat(crd[:m[0]], pattern.Expand(nil, []byte(tt.replacement), crd, m), crd[m[1]:])
			if changes, err := Changes(crd, changed); err != nil || len(changes) == 0 {
				t.Errorf("%s with %q in place of %q: no change is reported (%v)", tt.crd, tt.replacement, crd[m[0]:m[1]], err)
			}
		}
	}
}

func read(t *testing.T, file string) []byte {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return b
}
