package anthropic

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	sdk "github.com/anthropics/anthropic-sdk-go"
	"github.com/google/go-cmp/cmp"
	"github.com/openai/openai-go/v3"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/internal/wire/aiservice"
)

var claude = &aiservice.Config{Model: "claude", MaxTokens: 7}

const conversation = `{
  "model": "chat", "max_tokens": 5, "max_completion_tokens": 100, "temperature": 0.5, "top_p": 1.0, "top_k": 4, "stop": "END",
  "n": 1, "presence_penalty": 0.0, "logit_bias": { }, "seed": null, "user": "u1", "reasoning_effort": "low", "service_tier": "auto",
  "response_format": {"type": "json_schema", "json_schema": {"name": "a", "strict": true, "schema": {"type": "string"}}},
  "tool_choice": "required", "parallel_tool_calls": false,
  "tools": [
    {"type": "function", "function": {"name": "weather", "description": "Now", "strict": true, "parameters": {"properties": {"city": {"type": "string"}}}}},
    {"type": "function", "function": {"name": "time"}}],
  "messages": [
    {"role": "system", "content": "Be \"brief\"."},
    {"role": "user", "content": [
      {"type": "text", "text": "Where is this? %s \u00e4"},
      {"type": "image_url", "image_url": {"url": "data:image/png;base64,AAAA", "detail": "auto"}},
      {"type": "image_url", "image_url": {"url": "https://example.com/a.png"}},
      {"type": "file", "file": {"filename": "a.pdf", "file_data": "data:application/pdf;base64,BBBB"}}]},
    {"role": "assistant", "content": "\n", "refusal": null, "annotations": [], "tool_calls": [
      {"id": "f.w:0", "type": "function", "function": {"name": "weather", "arguments": "{\"city\": \"Oslo\"}"}},
      {"id": "b", "type": "function", "function": {"name": "time", "arguments": ""}}]},
    {"role": "tool", "tool_call_id": "f.w:0", "content": "rain"},
    {"role": "developer", "content": [{"type": "text", "text": "Be kind."}]},
    {"role": "tool", "tool_call_id": "b", "content": "noon"},
    {"role": "user", "content": "Thanks"}]}`

func decode[T any](t *testing.T, data []byte) (v T) {
	t.Helper()
	if err := json.Unmarshal(data, &v); err != nil {
		t.Fatalf("%v: %s", err, data)
	}
	return v
}

func TestRequestsEqualThoseOfTheSDK(t *testing.T) {
	result := func(id, text string) sdk.ContentBlockParamUnion {
		return sdk.ContentBlockParamUnion{OfToolResult: &sdk.ToolResultBlockParam{
			ToolUseID: id, Content: []sdk.ToolResultBlockParamContentUnion{{OfText: &sdk.TextBlockParam{Text: text}}},
		}}
	}
	clock := sdk.ToolUnionParam{OfTool: &sdk.ToolParam{Name: "time", InputSchema: sdk.ToolInputSchemaParam{Type: "object"}}}
	hello := []sdk.MessageParam{sdk.NewUserMessage(sdk.NewTextBlock("hi"))}
	choosing := func(choice sdk.ToolChoiceUnionParam) sdk.MessageNewParams {
		return sdk.MessageNewParams{MaxTokens: 7, Messages: hello, Tools: []sdk.ToolUnionParam{clock}, ToolChoice: choice}
	}
	const start = `{"messages": [{"role": "user", "content": "hi"}]`
	const tools = start + `, "tools": [{"type": "function", "function": {"name": "time", "parameters": {}}}]`
	for request, want := range map[string]sdk.MessageNewParams{
		start + `, "tools": [], "tool_choice": "none"}`: {MaxTokens: 7, Messages: hello},
		start + `}`: {MaxTokens: 7, Messages: hello},
		tools + `}`: choosing(sdk.ToolChoiceUnionParam{OfAuto: &sdk.ToolChoiceAutoParam{}}),
		tools + `, "tool_choice": "none", "parallel_tool_calls": false}`:               choosing(sdk.ToolChoiceUnionParam{OfNone: &sdk.ToolChoiceNoneParam{}}),
		tools + `, "tool_choice": {"type": "function", "function": {"name": "time"}}}`: choosing(sdk.ToolChoiceParamOfTool("time")),
		conversation: {
			MaxTokens: 100, Temperature: sdk.Float(0.5), TopK: sdk.Int(4), StopSequences: []string{"END"},
			Metadata:     sdk.MetadataParam{UserID: sdk.String("u1")},
			OutputConfig: sdk.OutputConfigParam{Effort: sdk.OutputConfigEffortLow, Format: sdk.JSONOutputFormatParam{Schema: object{"type": "string"}}},
			ToolChoice:   sdk.ToolChoiceUnionParam{OfAny: &sdk.ToolChoiceAnyParam{DisableParallelToolUse: sdk.Bool(true)}},
			Tools: []sdk.ToolUnionParam{{OfTool: &sdk.ToolParam{
				Name: "weather", Description: sdk.String("Now"), Strict: sdk.Bool(true), InputSchema: sdk.ToolInputSchemaParam{
					Properties: object{"city": object{"type": "string"}}, ExtraFields: object{"additionalProperties": false},
				},
			}}, clock},
			System: []sdk.TextBlockParam{{Text: `Be "brief".`}, {Text: "Be kind."}},
			Messages: []sdk.MessageParam{
				sdk.NewUserMessage(sdk.NewTextBlock("Where is this? %s ä"), sdk.NewImageBlockBase64("image/png", "AAAA"),
					sdk.NewImageBlock(sdk.URLImageSourceParam{URL: "https://example.com/a.png"}), sdk.NewDocumentBlock(sdk.Base64PDFSourceParam{Data: "BBBB"})),
				sdk.NewAssistantMessage(sdk.NewToolUseBlock("f_2ew_3a0", object{"city": "Oslo"}, "weather"), sdk.NewToolUseBlock("b", object{}, "time")),
				sdk.NewUserMessage(result("f_2ew_3a0", "rain"), result("b", "noon"), sdk.NewTextBlock("Thanks")),
			},
		},
	} {
		got, _, err := Request([]byte(request), claude)
		if err != nil {
			t.Fatalf("%s: %v", request, err)
		}
		want.Model = "claude"
		if diff := cmp.Diff(decode[object](t, encode(want)), decode[object](t, got)); diff != "" {
			t.Errorf("%s (-SDK +translation):\n%s", request, diff)
		}
	}
}

func TestEquivalents(t *testing.T) {
	const tools = `"tools":[{"function":{"name":"a"}},{"function":{"name":"b","strict":true}}]`
	for _, c := range [][3]string{
		{`"temperature":0,"top_p":0.5,"top_k":-1`, "[temperature,top_p,top_k]", "[0]"},
		{`"temperature":1.5,"top_p":0.5`, "[temperature,top_p]", "[0.5]"},
		{`"reasoning_effort":"none"`, "output_config", `{"effort":"low"}`},
		{`"user":"ann@example.com"`, "metadata.user_id", fmt.Sprintf(`"%x"`, sha256.Sum256([]byte("ann@example.com")))},
		{`"response_format":{"type":"json_schema","json_schema":{"description":"a","schema":{}}}`, "output_config.format.schema", `{"description":"a"}`},
		{
			tools + `,"tool_choice":{"type":"allowed_tools","allowed_tools":{"mode":"required","tools":[{"type":"function","function":{"name":"b"}}]}}`,
			"[tool_choice.type,tools]", `["any",[{"name":"b","strict":true,"input_schema":{"type":"object","properties":{},"additionalProperties":false}}]]`,
		},
		{`"n":1`, "[cache_control.ttl,system.#.cache_control.ttl,system.1.cache_control.type]", `["5m",["5m"],"ephemeral"]`},
	} {
		const messages = `{"messages":[{"role":"system","content":"a"},{"role":"system","content":"b"},{"role":"user","content":"c"}],`
		got, _, err := Request([]byte(messages+c[0]+"}"), &aiservice.Config{PromptCache: "5m"})
		if err != nil || !json.Valid(got) || gjson.GetBytes(got, c[1]).Raw != c[2] {
			t.Errorf("%s: got %s, %v; want %s as %s", c[0], got, err, c[2], c[1])
		}
	}
}

// A newer SDK can bring a member that needs a decision.
func TestEachMemberOfOpenAIsSDKIsTranslatedOrAHintOrRefused(t *testing.T) {
	var refused []string
	for field := range reflect.TypeFor[openai.ChatCompletionNewParams]().Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		_, _, err := Request(fmt.Appendf(nil, `{%q:2,"messages":[{"role":"user","content":"a"}]}`, name), claude)
		if name != "" && err != nil && strings.Contains(err.Error(), "has no equivalent") {
			refused = append(refused, name)
		}
	}
	slices.Sort(refused)
	const want = "audio function_call functions logit_bias logprobs modalities moderation n top_logprobs web_search_options"
	if got := strings.Join(refused, " "); got != want {
		t.Errorf("refused are %s, want %s", got, want)
	}
}

func TestRefusalsNameTheField(t *testing.T) {
	for _, c := range [][3]string{
		{`"n": 1`, `"n": 2`, "n"},
		{`"n": 1`, `"guided_regex": "a+"`, "guided_regex"},
		{`"n": 1`, `"stream": "yes"`, "stream"},
		{`"n": 1`, `"n" 1`, "body"},
		{`"seed": null`, `"logprobs": true`, "logprobs"},
		{`0.5`, `2.5`, "temperature"},
		{`100`, `1e30`, "max_completion_tokens"},
		{`"END"`, `["a", 1]`, "stop[1]"},
		{`"json_schema",`, `"structural_tag",`, "response_format.type"},
		{`"function",`, `"custom",`, "tools[0].type"},
		{`"system",`, `"function",`, "messages[0].role"},
		{`"user",`, `"user", "audio": {"id": "a"},`, "messages[1].audio"},
		{`"file",`, `"input_audio",`, "messages[1].content[3].type"},
		{`https://example.com`, `file://`, "messages[1].content[2].image_url.url"},
		{`"arguments": ""`, `"arguments": "{}}]}],\"model\":\"x\""`, "messages[2].tool_calls[1].function.arguments"},
		{`"tool_call_id": "b",`, ``, "messages[5].tool_call_id"},
		{conversation, `{}`, "messages"},
	} {
		_, _, err := Request([]byte(strings.Replace(conversation, c[0], c[1], 1)), claude)
		if f, ok := errors.AsType[*FieldError](err); !ok || f.Field != c[2] {
			t.Errorf("with %s: got %v, want an error for %s", c[1], err, c[2])
		}
	}
}

// seed adds a text and variants of it, in which pieces between quotes are exchanged. Most are still JSON.
func seed(f *testing.F, text string) {
	f.Add([]byte(text))
	random, pieces := rand.New(rand.NewPCG(1, 2)), strings.Split(text, `"`)
	for range 500 {
		variant, i := slices.Clone(pieces), random.IntN(len(pieces))
		variant[i] = pieces[2*random.IntN(len(pieces)/2)+i%2]
		f.Add([]byte(strings.Join(variant, `"`)))
	}
}

func FuzzRequest(f *testing.F) {
	seed(f, conversation)
	f.Fuzz(func(t *testing.T, data []byte) {
		got, _, err := Request(data, claude)
		if _, refused := errors.AsType[*FieldError](err); refused {
			return
		}
		if out := decode[map[string]json.RawMessage](t, got); string(out["model"]) != `"claude"` || len(out["messages"]) < 3 {
			t.Errorf("the translation is %s", got)
		}
	})
}
