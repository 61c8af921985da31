package gateway

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestVLLMCallsTools(t *testing.T) {
	m := deployParrot(t, vllmEngine(), "--enable-auto-tool-choice", "--tool-call-parser=hermes", "--reasoning-parser=qwen3",
		// A second rank costs seconds, and a server of its own for the test of ranks a minute.
		"--data-parallel-size=2", oneAPIServer)
	f := m.fleet()
	t.Run("chats stay on their ranks", (&ranked{fleet: f, model: m, ranks: 2}).keepsChatsOnTheirRanks)
	t.Run("as directly", f.callsToolsAsItsServer)
	t.Run("teams do not share a cache", f.isolatesTheCachesOfTeams)
	t.Run("for the clients of the page", f.acceptsTheClientsOfThePage)
}

func TestSGLangCallsTools(t *testing.T) {
	deployParrot(t, sglangEngine(), "--tool-call-parser=qwen", "--reasoning-parser=qwen3").fleet().callsToolsAsItsServer(t)
}

// deployParrot serves the model of write_parrot.py with the parsers that the samples have for Qwen3. A limit makes the data
// planes read each answer for its usage.
func deployParrot(t *testing.T, e *realEngine, flags ...string) *model {
	e.require(t)
	m := newModel(t, engine{role: workloadv1alpha1.Role{Name: "server", EntryTemplate: template(corev1.Container{
		Name: e.Name, Image: e.Image, Args: append([]string{"/models/parrot", "--served-model-name=llm"}, flags...),
		VolumeMounts: []corev1.VolumeMount{{Name: "parrot", MountPath: "/models/parrot"}},
	})}})
	m.Spec.Replicas, m.Spec.Plugins = new(int32(1)), []workloadv1alpha1.PluginSpec{{Name: e.Name}}
	m.role().EntryTemplate.Spec.Volumes = []corev1.Volume{{
		Name: "parrot", HostPath: &corev1.HostPathVolumeSource{Path: writeModel(t, e, "parrot")},
	}}
	create(t, m.policy(gangwayv1alpha1.TokenPolicySpec{}))
	m.fleet().deploy(t)
	return m
}

// policy returns a TokenPolicy for the route of the model, with a limit that no test reaches.
func (m *model) policy(spec gangwayv1alpha1.TokenPolicySpec) *gangwayv1alpha1.TokenPolicy {
	route := gatewayv1.LocalPolicyTargetReference{Group: gatewayv1.GroupName, Kind: "HTTPRoute", Name: gatewayv1.ObjectName(m.Name)}
	spec.TargetRefs, spec.TokensPerMinute = []gatewayv1.LocalPolicyTargetReferenceWithSectionName{{LocalPolicyTargetReference: route}}, 10_000_000
	return &gangwayv1alpha1.TokenPolicy{Namespace: m.Namespace, Name: m.Name, Spec: spec}
}

// writeModel returns the folder of a model with a script in e2e/python. It is written once for each version of that.
func writeModel(t *testing.T, e *realEngine, name string) string {
	dir, err := e.WriteModel(t.Context(), root, name)
	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// toolAnswer is what a client reads from an answer with reasoning and tool calls.
type toolAnswer struct {
	Reasoning, Text, Stop string
	Calls                 []toolCall
	OutputTokens          int64
}

type toolCall struct {
	HasID           bool
	Name, Arguments string
}

func (f *fleet) callsToolsAsItsServer(t *testing.T) {
	schema := members{"type": "object", "properties": members{"city": members{"type": "string"}}}
	function := members{"name": "weather", "description": "Tells the weather.", "parameters": schema}
	chat := chatRequest("weather").with(members{"max_tokens": 200, "temperature": 0})
	server := &f.pods(t)[0]
	for _, api := range []struct {
		path    string
		request members
		read    func(*toolAnswer, gjson.Result)
		stop    string
	}{
		{chatPath, chat.with(members{"tools": []members{{"type": "function", "function": function}}}), (*toolAnswer).readChat, "tool_calls"},
		{"/v1/messages", chat.with(members{"tools": []members{{"name": "weather", "input_schema": schema}}}), (*toolAnswer).readMessage, "tool_use"},
		{"/v1/responses", members{
			"model": "llm", "max_output_tokens": 200, "temperature": 0, "input": "weather", "tools": []members{function.with(members{"type": "function"})},
		}, (*toolAnswer).readResponse, "completed"},
	} {
		for _, stream := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s, stream %t", strings.TrimPrefix(api.path, "/v1/"), stream), func(t *testing.T) {
				body := api.request.with(members{"stream": stream}).String()
				direct, through := f.send(t, server, http.MethodPost, api.path, body), f.send(t, nil, http.MethodPost, api.path, body)
				want := toolAnswerOf(direct, api.read)
				recited := toolAnswer{
					Reasoning: "I need both cities.", Text: "Let me look them up.", Stop: api.stop, OutputTokens: want.OutputTokens,
					Calls: []toolCall{{true, "weather", "Rome"}, {true, "weather", "Tromsø"}},
				}
				if err := gangwaytesting.Equal(recited, want); err != nil {
					t.Fatalf("the direct answer: %v\n%s", err, direct.Body)
				}
				if err := gangwaytesting.Equal(want, toolAnswerOf(through, api.read)); err != nil || through.Code != http.StatusOK {
					t.Errorf("status %d: %v\n%s", through.Code, err, through.Body)
				}
			})
		}
	}
}

// toolAnswerOf reads a whole answer, or each event of a stream. Of the arguments it keeps the city. It trims the texts, because
// the white space that the parsers leave depends on how many tokens an event has.
func toolAnswerOf(r modelserver.Response, read func(*toolAnswer, gjson.Result)) (a toolAnswer) {
	for line := range strings.Lines(string(r.Body)) {
		if data := strings.TrimPrefix(line, "data: "); gjson.Valid(data) {
			read(&a, gjson.Parse(data))
		}
	}
	a.Reasoning, a.Text = strings.TrimSpace(a.Reasoning), strings.TrimSpace(a.Text)
	for i, call := range a.Calls {
		if gjson.Valid(call.Arguments) {
			a.Calls[i].Arguments = gjson.Get(call.Arguments, "city").Str
		}
	}
	return a
}

// addToCall begins a call if it has a name, and otherwise continues the last one.
func (a *toolAnswer) addToCall(id, name, arguments string) {
	if name != "" || len(a.Calls) == 0 {
		a.Calls = append(a.Calls, toolCall{HasID: id != "", Name: name})
	}
	a.Calls[len(a.Calls)-1].Arguments += arguments
}

func (a *toolAnswer) readChat(event gjson.Result) {
	a.Stop += event.Get("choices.0.finish_reason").Str
	a.OutputTokens += event.Get("usage.completion_tokens").Int()
	for _, m := range []gjson.Result{event.Get("choices.0.message"), event.Get("choices.0.delta")} {
		a.Reasoning += m.Get("reasoning").Str + m.Get("reasoning_content").Str // vLLM has the first, and SGLang the second.
		a.Text += m.Get("content").Str
		for _, call := range m.Get("tool_calls").Array() {
			a.addToCall(call.Get("id").Str, call.Get("function.name").Str, call.Get("function.arguments").Str)
		}
	}
}

func (a *toolAnswer) readMessage(event gjson.Result) {
	a.Stop += event.Get("stop_reason").Str + event.Get("delta.stop_reason").Str
	a.OutputTokens += event.Get("usage.output_tokens").Int()
	for _, block := range slices.Concat(event.Get("content").Array(), []gjson.Result{event.Get("content_block"), event.Get("delta")}) {
		a.Reasoning += block.Get("thinking").Str
		a.Text += block.Get("text").Str
		switch block.Get("type").Str {
		case "tool_use":
			a.addToCall(block.Get("id").Str, block.Get("name").Str, strings.TrimPrefix(block.Get("input").Raw, "{}"))
		case "input_json_delta":
			a.addToCall("", "", block.Get("partial_json").Str)
		}
	}
}

func (a *toolAnswer) readResponse(event gjson.Result) {
	switch delta, item := event.Get("delta").Str, event.Get("item"); event.Get("type").Str {
	case "response.reasoning_text.delta":
		a.Reasoning += delta
	case "response.output_text.delta":
		a.Text += delta
	case "response.function_call_arguments.delta":
		a.addToCall("", "", delta)
	case "response.output_item.added":
		if item.Get("type").Str == "function_call" {
			a.addToCall(item.Get("call_id").Str, item.Get("name").Str, "")
		}
	case "response.completed":
		a.Stop, a.OutputTokens = event.Get("response.status").Str, event.Get("response.usage.output_tokens").Int()
	case "": // The answer is whole.
		a.Stop, a.OutputTokens = event.Get("status").Str, event.Get("usage.output_tokens").Int()
		a.Reasoning = event.Get(`output.#(type=="reasoning").content.0.text`).Str
		a.Text = event.Get(`output.#(type=="message").content.0.text`).Str
		for _, call := range event.Get(`output.#(type=="function_call")#`).Array() {
			a.addToCall(call.Get("call_id").Str, call.Get("name").Str, call.Get("arguments").Str)
		}
	}
}
