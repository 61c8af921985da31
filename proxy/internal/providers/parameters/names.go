package parameters

import (
	"cmp"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/inference"
	"github.com/gangway-serving/gangway/internal/wire/aiservice"
)

// Chat completions have two names for the output token limit. OpenAI's reasoning models reject the older name, and
// Ollama documents only the older name.
const olderLimit, newerLimit = "max_tokens", "max_completion_tokens"

// equivalents maps chat completion fields to the paths of the equivalent fields in other operations. The outer key is
// the operation.
var equivalents = map[string]map[string]string{
	inference.Messages:    {"reasoning_effort": "output_config.effort", newerLimit: olderLimit},
	inference.CountTokens: {"reasoning_effort": "output_config.effort"},
	inference.Responses: {
		"reasoning_effort": "reasoning.effort", "verbosity": "text.verbosity", olderLimit: "max_output_tokens", newerLimit: "max_output_tokens",
	},
}

func pathIn(operation, name string) string { return cmp.Or(equivalents[operation][name], name) }

// Dropped returns the Edits that remove the fields in an AIService's spec.parameters.drop from a client's request.
func Dropped(c *aiservice.Config, operation string) Edits {
	edits := Edits{}
	for _, name := range c.Drop {
		edits[name], edits[pathIn(operation, name)] = "", ""
	}
	return edits
}

// Set returns the Edits that apply an AIService's spec.parameters.set to the request for its provider.
func Set(c *aiservice.Config, operation string) Edits {
	edits := Edits{}
	for name, value := range c.Set {
		if path := pathIn(operation, name); path == name || c.Set[path] == nil {
			edits[path] = string(value)
		}
	}
	if limit := cmp.Or(edits[newerLimit], edits[olderLimit]); limit != "" && operation == inference.Chat {
		// The client's own token limit must not survive under the field's other name.
		edits[olderLimit], edits[newerLimit] = string(c.Set[olderLimit]), string(c.Set[newerLimit])
		switch c.Format {
		case aiservice.OpenAI:
			edits[olderLimit], edits[newerLimit] = "", limit
		case aiservice.Ollama:
			edits[olderLimit] = limit
		}
	}
	return edits
}

// Adapt renames or drops a request's fields to suit the provider's API format. A chat request for Anthropic is then
// ready to be translated.
func Adapt(data []byte, format, operation string) []byte {
	chat := operation == inference.Chat
	strict := format == aiservice.OpenAI || format == aiservice.Anthropic && chat
	if !strict && format != aiservice.Ollama {
		return data
	}
	request, edits := gjson.ParseBytes(data), Edits{}
	for key, value := range request.ForEach {
		switch name, schema := key.Str, engineSchema(key.Str, value); {
		case !strict:
			if name == newerLimit && value.Type == gjson.Number {
				edits[olderLimit] = value.Raw
			}
		case chat && schema != "":
			edits[name], edits["response_format"] = "", `{"type":"json_schema","json_schema":{"name":"response","schema":`+schema+`}}`
		case format == aiservice.OpenAI && onlyForEngines(name, value):
			edits[name] = ""
		}
	}
	if chat && format == aiservice.OpenAI {
		renameLimit(edits, request)
	}
	if len(edits) == 0 {
		return data
	}
	return edits.Object(request)
}

// engineSchema returns the JSON schema from a vLLM structured output field (guided_json or structured_outputs), if the
// field requests nothing besides that schema. Otherwise it returns "".
func engineSchema(name string, value gjson.Result) string {
	if name == "structured_outputs" && value.Get("@keys").Raw == `["json"]` {
		value = value.Get("json")
	} else if name != "guided_json" {
		return ""
	}
	if !value.IsObject() {
		return ""
	}
	return value.Raw
}

func renameLimit(edits Edits, request gjson.Result) {
	older := request.Get(olderLimit)
	if !older.Exists() {
		return
	}
	edits[olderLimit] = ""
	if request.Get(newerLimit).Type == gjson.Null {
		edits[newerLimit] = older.Raw
	}
}
