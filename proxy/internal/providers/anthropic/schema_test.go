package anthropic

import (
	"strings"
	"testing"

	"github.com/tidwall/gjson"
)

func TestSchemasKeepToWhatAnthropicEnforces(t *testing.T) {
	for schema, want := range map[string]string{
		`{"$schema":"s","type":"object","properties":{"minimum":{"$ref":"#/$defs/a"},"b":{"type":"null"}},"additionalProperties":true,"$defs":{"a":{"type":["object","null"],"properties":{}}}}`: `{"type":"object","properties":{"minimum":{"$ref":"#/$defs/a"},"b":{"type":"null"}},"$defs":{"a":{"type":["object","null"],"properties":{},"additionalProperties":false}},"additionalProperties":false}`,

		`{"type":"integer","description":"Age","minimum":0,"default":1}`:        `{"type":"integer","default":1,"description":"Age\n\n{\"minimum\":0}"}`,
		`{"type":"array","minItems":1,"items":{"format":"uuid","pattern":"a"}}`: `{"type":"array","minItems":1,"items":{"format":"uuid","pattern":"a"}}`,
		`{"minItems":2,"items":{"format":"path","pattern":"(?!a)"}}`:            `{"items":{"description":"{\"format\":\"path\",\"pattern\":\"(?!a)\"}"},"description":"{\"minItems\":2}"}`,
		`{"type":"object","oneOf":[{"properties":{}},{"const":1}]}`:             `{"anyOf":[{"properties":{},"additionalProperties":false},{"const":1}],"description":"{\"type\":\"object\"}"}`,
		`{"properties":{},"anyOf":[{"required":[]}]}`:                           `{"properties":{},"additionalProperties":false,"description":"{\"anyOf\":[{\"required\":[]}]}"}`,

		`{"properties":{"a":{"type":"object","additionalProperties":{"type":"string"}}}}`: "properties.a is an object with arbitrary keys",
		`{"properties":{"a":true}}`:                                      "properties.a is true; it must be a JSON schema",
		strings.Repeat(`{"items":`, 40) + "{}" + strings.Repeat("}", 40): "is nested more than 32 schemas deep",
	} {
		var err error
		got := string(strictSchema(value{Result: gjson.Parse(schema), err: &err}, "", 0))
		if err == nil && got != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s:\ngot  %s, %v\nwant %s", schema, got, err, want)
		}
	}
}
