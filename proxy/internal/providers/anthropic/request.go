// Package anthropic translates OpenAI chat completion requests to Anthropic's Messages API, and translates the
// responses back.
package anthropic

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/wire/aiservice"
	"github.com/gangway-serving/gangway/proxy/internal/providers/parameters"
)

// Version is the value of the Anthropic-Version request header.
const Version = "2023-06-01"

// Wanted holds the options from a client's request that determine how the response is translated.
type Wanted struct {
	// Usage is true if a stream must end with a usage chunk. If EarlyUsage is true, the first chunk also reports the
	// prompt's usage, as vLLM does.
	Usage, EarlyUsage bool
	// JSON is true if JSON output was requested through an instruction in the prompt, which Anthropic does not enforce.
	JSON bool
	// Ping is the SSE comment that the client receives for each ping event in Anthropic's stream.
	Ping string
}

// Request translates a chat completion request into a body for /v1/messages. It returns a *FieldError if a field cannot
// be translated.
func Request(data []byte, to *aiservice.Config) (translated []byte, wanted Wanted, err error) {
	root := value{Result: gjson.ParseBytes(data), err: &err}
	if !root.IsObject() || !json.Valid([]byte(root.Raw)) {
		return nil, wanted, &FieldError{Field: "body", Rule: "must be a JSON object"}
	}
	in := root.object("model", "messages", "max_tokens", "max_completion_tokens", "temperature", "top_p", "top_k", "stop",
		"stream", "stream_options", "tools", "tool_choice", "parallel_tool_calls", "response_format", "reasoning_effort",
		"user", "safety_identifier", "cache_salt")
	maxTokens := to.MaxTokens
	if limit := either(in["max_completion_tokens"], in["max_tokens"]); limit.set() {
		maxTokens = limit.integer()
	}
	var out list
	out.addf(`"model":%s,"max_tokens":%d`, encode(to.Model), maxTokens)
	if in["stream"].boolean() {
		out.addf(`"stream":true`)
	}
	if options := in["stream_options"]; options.set() {
		wanted.Usage = options.object("include_usage")["include_usage"].boolean()
		wanted.EarlyUsage = wanted.Usage && options.Get("continuous_usage_stats").Bool()
	}
	if user := either(in["safety_identifier"], in["user"]); user.set() {
		out.addf(`"metadata":{"user_id":%s}`, userID(user))
	}
	cache := ""
	// A client that sets cache_salt is asking vLLM not to share its cache, so prompt caching stays off for this
	// request.
	if to.PromptCache != "" && !in["cache_salt"].set() {
		cache = cacheControl(to.PromptCache)
		out.addf(`"cache_control":%s`, cache)
	}
	addSampling(&out, in)
	schema, instruction := responseFormat(in["response_format"])
	wanted.JSON = instruction != ""
	addOutputConfig(&out, schema, in["reasoning_effort"])
	addTools(&out, in)
	addMessages(&out, in["messages"], instruction, cache)
	if err != nil {
		return nil, wanted, err
	}
	return fmt.Appendf(nil, "{%s}", out), wanted, nil
}

func either(preferred, other value) value {
	if preferred.set() {
		return preferred
	}
	return other
}

// userID returns the user's ID as a JSON string. It substitutes a hash for values that Anthropic rejects: email
// addresses and long strings.
func userID(user value) string {
	const maxLength = 256
	if text := user.text(); len(user.Str) <= maxLength && !strings.Contains(user.Str, "@") {
		return text
	}
	return fmt.Sprintf(`"%x"`, sha256.Sum256([]byte(user.Str)))
}

func addSampling(out *list, in map[string]value) {
	// In Anthropic's API, 1 is the default and the maximum of both temperature and top_p, and models reject a request
	// that sets both.
	switch temperature, topP := in["temperature"].upTo(2), in["top_p"].upTo(1); {
	case temperature < 1:
		out.addf(`"temperature":%v`, temperature)
	case topP < 1:
		out.addf(`"top_p":%v`, topP)
	}
	// In vLLM, the values 0 and -1 disable top_k.
	if k := in["top_k"]; k.set() && k.Raw != "0" && k.Raw != "-1" {
		out.addf(`"top_k":%d`, k.integer())
	}
	var stops list
	if stop := in["stop"]; stop.Type == gjson.String {
		stops = list(stop.Raw)
	} else {
		stop.each(func(v value) { stops.addf("%s", v.text()) })
	}
	if len(stops) > 0 {
		out.addf(`"stop_sequences":[%s]`, stops)
	}
}

// responseFormat translates response_format into a schema that Anthropic enforces or, if that is impossible, into an
// instruction for the system prompt. The instruction is needed because Anthropic's schemas cannot describe an object
// with arbitrary keys, and not all of its models can be forced to call a tool.
func responseFormat(format value) (schema []byte, instruction string) {
	const onlyJSON = "Respond with nothing but %s, without Markdown around it. %s"
	if !format.set() {
		return nil, ""
	}
	switch format.field("type").oneOf("text", "json_object", "json_schema") {
	case "json_object":
		return nil, fmt.Sprintf(onlyJSON, "one JSON object", "")
	case "json_schema":
		in := format.object("type", "json_schema")["json_schema"].object("description", "strict", "schema")
		given, about := in["schema"], in["description"].Str
		given.require(given.IsObject(), "a JSON schema")
		var unenforceable error
		schema = strictSchema(value{Result: given.Result, err: &unenforceable}, about, 0)
		if unenforceable != nil {
			return nil, fmt.Sprintf(onlyJSON, "JSON that has the schema "+given.Raw, about)
		}
	}
	return schema, ""
}

func addOutputConfig(out *list, schema []byte, effort value) {
	var config list
	if schema != nil {
		config.addf(`"format":{"type":"json_schema","schema":%s}`, schema)
	}
	if effort.Str == "none" || effort.Str == "minimal" {
		config.addf(`"effort":"low"`)
	} else if effort.set() {
		config.addf(`"effort":%q`, effort.oneOf("none", "minimal", "low", "medium", "high", "xhigh", "max"))
	}
	if len(config) > 0 {
		out.addf(`"output_config":{%s}`, config)
	}
}

func addTools(out *list, in map[string]value) {
	var tools, choice list
	chosen, parallel := in["tool_choice"], in["parallel_tool_calls"]
	var allowed map[string]bool
	if chosen.Get("type").Str == "allowed_tools" {
		subset := chosen.object("type", "allowed_tools")["allowed_tools"].object("mode", "tools")
		chosen, allowed = subset["mode"], map[string]bool{}
		subset["tools"].each(func(v value) { allowed[function(v).Get("name").Str] = true })
	}
	in["tools"].each(func(v value) {
		if allowed == nil || allowed[v.Get("function.name").Str] {
			tools.addf("{%s}", tool(v))
		}
	})
	if len(tools) == 0 {
		chosen.require(!chosen.set() || chosen.Str == "auto" || chosen.Str == "none", "auto or none in a request without tools")
		return
	}
	switch {
	case chosen.IsObject():
		choice.addf(`"type":"tool","name":%s`, function(chosen).object("name")["name"].text())
	case !chosen.set():
		choice.addf(`"type":"auto"`)
	case chosen.oneOf("auto", "none", "required") == "required":
		choice.addf(`"type":"any"`)
	default:
		choice.addf(`"type":%s`, chosen.Raw)
	}
	if parallel.set() && !parallel.boolean() && chosen.Str != "none" {
		choice.addf(`"disable_parallel_tool_use":true`)
	}
	out.addf(`"tools":[%s],"tool_choice":{%s}`, tools, choice)
}

// function returns the "function" field of a tool, tool choice or tool call. The further argument lists the fields that
// v may have besides "type" and "function".
func function(v value, further ...string) value {
	if kind := v.field("type"); kind.set() {
		kind.oneOf("function")
	}
	return v.object(append(further, "type", "function")...)["function"]
}

func tool(v value) (out list) {
	f := function(v).object("name", "description", "parameters", "strict")
	out.addf(`"name":%s`, f["name"].text())
	if f["description"].set() {
		out.addf(`"description":%s`, f["description"].text())
	}
	schema := f["parameters"]
	schema.require(!schema.set() || schema.IsObject(), "a JSON schema")
	// Anthropic requires a schema with a type, whereas both are optional in OpenAI's API.
	switch {
	case !schema.set(), parameters.Equal(schema.Result, "{}"):
		schema.Result = gjson.Parse(`{"type":"object"}`)
	case !schema.Get("type").Exists():
		schema.Result = gjson.Parse(`{"type":"object",` + schema.Raw[1:])
	}
	schema = withoutAlternatives(schema)
	if !f["strict"].boolean() {
		out.addf(`"input_schema":%s`, schema.Raw)
		return out
	}
	if parameters.Equal(schema.Result, `{"type":"object"}`) { // The function has no parameters.
		schema.Result = gjson.Parse(`{"type":"object","properties":{}}`)
	}
	out.addf(`"strict":true,"input_schema":%s`, strictSchema(schema, "", 0))
	return out
}
