package audit

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/e2e/internal/process"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Phoenix takes long to start, so its tests share one server.
func TestPhoenix(t *testing.T) {
	p := startPhoenix(t)
	t.Run("shows the conversation", p.testConversation)
	t.Run("stores a conversation with NUL", p.testNUL)
	t.Run("stores unusual content", p.testUnusualContent)
	t.Run("finds escaped text", p.testSearch)
}

// Phoenix converts the GenAI attributes to its own llm.* attributes, and its UI displays only those. It silently drops the parts
// that it does not understand, so the test compares the converted attributes.
func (p *phoenix) testConversation(t *testing.T) {
	want := map[string]string{
		"llm.input_messages.0.message.role":                                       "system",
		"llm.input_messages.0.message.content":                                    "You help with a Kubernetes cluster. Be brief.",
		"llm.input_messages.1.message.role":                                       "user",
		"llm.input_messages.1.message.contents.0.message_content.type":            "text",
		"llm.input_messages.1.message.contents.0.message_content.text":            "This graph shows restarts of the checkout Pod. What is wrong?",
		"llm.input_messages.1.message.contents.1.message_content.type":            "image",
		"llm.input_messages.1.message.contents.1.message_content.image.image.url": "data:image/png;base64,",
		"llm.input_messages.2.message.role":                                       "assistant",
		"llm.input_messages.2.message.tool_calls.0.tool_call.id":                  "call_1",
		"llm.input_messages.2.message.tool_calls.0.tool_call.function.name":       "describe_pod",
		"llm.input_messages.2.message.tool_calls.0.tool_call.function.arguments":  `{"name": "checkout"}`,
		"llm.input_messages.3.message.role":                                       "tool",
		"llm.input_messages.3.message.tool_call_id":                               "call_1",
		"llm.input_messages.3.message.content":                                    "Last state: OOMKilled. Memory limit: 256Mi.",
		"llm.output_messages.0.message.role":                                      "assistant",
		"llm.output_messages.0.message.finish_reason":                             "stop",
		"llm.output_messages.0.message.contents.0.message_content.type":           "reasoning",
		"llm.output_messages.0.message.contents.0.message_content.text":           "OOMKilled means that the container exceeded its memory limit.",
		"llm.output_messages.0.message.contents.1.message_content.type":           "text",
		"llm.output_messages.0.message.contents.1.message_content.text":           "The Pod runs out of memory. Raise its limit above 256Mi.",
		"llm.tools.0.tool.json_schema": `{"type": "function", "function": {"name": "describe_pod", "description": "Describes a Pod.", ` +
			`"parameters": {"type": "object", "properties": {"name": {"type": "string"}}}}}`,
		"llm.model_name": modelName, "llm.token_count.prompt": "412", "llm.token_count.completion": "31", "llm.token_count.total": "443",
	}
	records := map[string]record{}
	for protocol, endpoint := range p.endpoints {
		for _, api := range []struct{ name, path, provider string }{
			{"chat", "/v1/chat/completions", "openai"}, {"responses", "/v1/responses", "openai"}, {"messages", "/v1/messages", "anthropic"},
		} {
			id := api.name + "-" + protocol
			t.Run(id, func(t *testing.T) {
				records[id] = p.record(t, endpoint, api.path, id, api.name)
				want["llm.provider"], want["llm.system"] = api.provider, api.provider
				if diff := cmp.Diff(want, withPrefix(records[id], "llm.")); diff != "" {
					t.Errorf("(-want +Phoenix):\n%s", diff)
				}
			})
		}
	}
	t.Run("refusal", func(t *testing.T) {
		records["refusal"] = p.record(t, p.endpoints["http"], "/v1/chat/completions", "refusal", "refusal")
		if got := records["refusal"]["llm.output_messages.0.message.content"]; got != "I cannot help with that." {
			t.Errorf("Phoenix shows the response %q for %s", got, records["refusal"][outputKey])
		}
	})
	wantValidSchemas(t, records)
}

func withPrefix(r record, prefix string) map[string]string {
	selected := map[string]string{}
	for key, value := range r {
		if strings.HasPrefix(key, prefix) {
			selected[key] = value
		}
	}
	return selected
}

// phoenix is a running Phoenix server with an empty PostgreSQL database, which rejects more content than SQLite does.
type phoenix struct {
	url string
	// endpoints contains the OTLP endpoint for each protocol.
	endpoints map[string]string
}

func startPhoenix(t *testing.T) *phoenix {
	httpAddress, grpcAddress := gangwaytesting.FreeAddress(t), gangwaytesting.FreeAddress(t)
	host, httpPort, _ := net.SplitHostPort(httpAddress) // FreeAddress has both.
	_, grpcPort, _ := net.SplitHostPort(grpcAddress)
	cmd := exec.Command(installed(t, "bin/phoenix/bin/python", "need-phoenix"), "-I", "-m", "phoenix.server.main", "serve")
	// The environment is not inherited, because a developer's PHOENIX_* variables could select a real database.
	cmd.Env = []string{
		"HOME=" + t.TempDir(), "PHOENIX_WORKING_DIR=" + t.TempDir(), "PHOENIX_HOST=" + host, "PHOENIX_PORT=" + httpPort, "PHOENIX_GRPC_PORT=" + grpcPort,
		"PHOENIX_TELEMETRY_ENABLED=false", "PHOENIX_ALLOW_EXTERNAL_RESOURCES=false", "PHOENIX_DISABLE_AGENT_ASSISTANT=true",
		"PHOENIX_SQL_DATABASE_URL=" + startPostgres(t),
	}
	url := "http://" + httpAddress
	process.Start(t, "Phoenix", cmd, process.Responds(url+"/readyz"))
	return &phoenix{url: url, endpoints: map[string]string{"http": url, "grpc": "grpc://" + grpcAddress}}
}

// record sends the request in testdata/NAME.json through a proxy to a mock model, which returns the response in the same file.
// It returns the span's attributes as Phoenix's API reports them.
func (p *phoenix) record(t *testing.T, endpoint, path, requestID, name string) record {
	t.Helper()
	exchange, err := os.ReadFile("testdata/" + name + ".json")
	if err != nil {
		t.Fatal(err)
	}
	return p.send(t, endpoint, path, requestID, gjson.GetBytes(exchange, "request").Raw, gjson.GetBytes(exchange, "response").Raw)
}

// send is like record, but takes the request and the response.
func (p *phoenix) send(t *testing.T, endpoint, path, requestID, request, response string) record {
	t.Helper()
	post(t, "http://"+startProxy(t, startMockModel(t, response), endpoint)+path, requestID, request)

	r := record{}
	gangwaytesting.Eventually(t, "Phoenix returns the record of "+requestID, func(ctx context.Context) error {
		spans, err := gangwaytesting.Get(ctx, p.url+"/v1/projects/default/spans?limit=1000")
		if err != nil {
			return err
		}
		for _, span := range gjson.Get(spans, "data").Array() {
			if attributes := span.Get("attributes").Map(); attributes[requestIDKey].Str == requestID {
				for key, value := range attributes {
					r[key] = value.String()
				}
				return nil
			}
		}
		return fmt.Errorf("it has only other spans: %.2000s", spans)
	})
	return r
}
