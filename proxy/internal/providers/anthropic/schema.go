package anthropic

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/proxy/internal/providers/parameters"
)

// maxSchemaDepth limits the nesting of a JSON schema. This bounds the CPU time, because nested text is parsed again at
// each level.
const maxSchemaDepth = 32

var (
	stringFormats = []string{"date-time", "time", "date", "duration", "email", "hostname", "uri", "ipv4", "ipv6", "uuid"}
	// advancedPattern matches the regular expression features that Anthropic does not enforce: lookarounds,
	// backreferences and word boundaries.
	advancedPattern = regexp.MustCompile(`\(\?<?[=!]|\\[1-9bBk]`)
)

// strictSchema converts a JSON schema to the subset that Anthropic enforces. As in Anthropic's SDKs, objects disallow
// additional properties, and constraints that the API would reject move into the description. The about argument is the
// request's description of the whole schema.
func strictSchema(schema value, about string, depth int) []byte {
	schema.require(schema.IsObject(), "a JSON schema")
	if depth > maxSchemaDepth {
		schema.fail(fmt.Sprintf("is nested more than %d schemas deep; use $defs", maxSchemaDepth))
	}
	var out, others list
	// Anthropic rejects anyOf and oneOf next to a type. If the schema lists properties, the alternatives only refine
	// the object, so they move into the description. Otherwise they replace the type.
	hasProperties := schema.Get("properties").Exists()
	alternatives := !hasProperties && (schema.Get("anyOf").Exists() || schema.Get("oneOf").Exists())
	schema.fields(func(name string, v value) {
		switch {
		case name == "properties", name == "$defs", name == "definitions":
			var schemas list
			v.fields(func(name string, v value) { schemas.addf("%s:%s", encode(name), strictSchema(v, "", depth+1)) })
			out.addf("%q:{%s}", name, schemas)
		case name == "allOf", alternatives && (name == "anyOf" || name == "oneOf"):
			var schemas list
			v.each(func(v value) { schemas.addf("%s", strictSchema(v, "", depth+1)) })
			out.addf("%q:[%s]", strings.Replace(name, "one", "any", 1), schemas)
		case name == "items" && v.IsObject() && !alternatives:
			out.addf(`"items":%s`, strictSchema(v, "", depth+1))
		case name == "description", name == "$schema", name == "additionalProperties":
		case name == "title", name == "default", !alternatives && enforced(name, v):
			out.addf("%q:%s", name, v.Raw)
		default:
			others.addf("%s:%s", encode(name), v.Raw)
		}
	})
	if hasProperties || !alternatives && strings.Contains(schema.Get("type").Raw, `"object"`) {
		out.addf(`"additionalProperties":false`)
		if !hasProperties && schema.Get("additionalProperties").Type != gjson.False {
			schema.fail("is an object with arbitrary keys, for which the Anthropic API could only return {}; list its properties")
		}
	}
	about += "\n\n" + schema.Get("description").Str
	if len(others) > 0 {
		about += "\n\n{" + string(others) + "}"
	}
	about = strings.TrimSpace(about)
	if about != "" {
		out.addf(`"description":%s`, encode(about))
	}
	return fmt.Appendf(nil, "{%s}", out)
}

// withoutAlternatives moves oneOf, allOf and anyOf from the top level of a tool's schema, where Anthropic rejects them,
// into the description. Many MCP servers produce such schemas.
func withoutAlternatives(schema value) value {
	var moved list
	edits := parameters.Edits{}
	for _, keyword := range []string{"oneOf", "allOf", "anyOf"} {
		if v := schema.Get(keyword); v.Exists() {
			moved.addf("%q:%s", keyword, v.Raw)
			edits[keyword] = ""
		}
	}
	if len(moved) > 0 {
		edits["description"] = string(encode(strings.TrimSpace(schema.Get("description").Str + "\n\n{" + string(moved) + "}")))
		schema.Result = gjson.ParseBytes(edits.Object(schema.Result))
	}
	return schema
}

// enforced reports whether Anthropic accepts a schema keyword with the value v. It covers only keywords whose values
// contain no nested schemas.
func enforced(keyword string, v value) bool {
	switch keyword {
	case "type", "required", "enum", "const", "$ref":
		return true
	case "format":
		return slices.Contains(stringFormats, v.Str)
	case "pattern":
		return !advancedPattern.MatchString(v.Str)
	case "minItems":
		return v.Num <= 1
	}
	return false
}
