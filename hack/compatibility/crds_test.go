package compatibility

import (
	"os"
	"strings"
	"testing"
)

const example = `
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Model, plural: models}
  versions:
  - name: v1
    served: true
    subresources: {status: {}, scale: {}}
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
		{"removed subresource", "scale: {}", "", "scale"},

		{"new field", "properties:\n              image", "properties:\n              name: {type: string}\n              image", ""},
		{"new field with a rule", "image: {", "name: {type: string, x-kubernetes-validations: [{rule: self != 'a'}]}\n              image: {", ""},
		{"rule with a further alternative", "self == 2", "self == 2 || self == 3", ""},
		{"rule for a new field", "validations: []", "validations: [{rule: 'self.port > 1 || !has(self.a) && has(self.image)'}]", ""},
		{"new enum value", "[Always, Never]", "[Always, Never, Once]", ""},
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

func read(t *testing.T, file string) []byte {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return b
}
