package gateway

import (
	"encoding/json"
	"net"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/e2e/internal/sdks"
	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// sdkResult is what must be the same for each server of a fleet, whatever it has cached.
type sdkResult struct {
	Text                      string
	InputTokens, OutputTokens int64
	// Error is the class of the SDK's exception.
	Error  string
	Status int
}

func (f *fleet) servesThePythonSDKs(t *testing.T) { f.servesSDKs(t, sdks.Python) }

func (f *fleet) servesTheJavaScriptSDKs(t *testing.T) {
	gangwaytesting.Variant(t)
	f.servesSDKs(t, sdks.JavaScript)
}

// sdkCalls returns a call with and without a stream for each API, and those that name an absent model.
func sdkCalls(address, host string) map[string]sdks.Call {
	const conversation = `{"model":"llm","messages":[{"role":"user","content":"hello"}],"max_tokens":4`
	calls := map[string]sdks.Call{}
	add := func(name, api, members, onlyInStream string) {
		calls[name] = sdks.Call{Address: address, Host: host, API: api, Body: json.RawMessage(members + "}")}
		calls[name+", streamed"] = sdks.Call{Address: address, Host: host, API: api, Body: json.RawMessage(members + onlyInStream + "}"), Stream: true}
	}
	const withUsage = `,"stream_options":{"include_usage":true}`
	add("chat", sdks.Chat, conversation, withUsage)
	add("completion", sdks.Completions, `{"model":"llm","prompt":"hello","max_tokens":4`, withUsage)
	add("response", sdks.Responses, `{"model":"llm","input":"hello","max_output_tokens":4`, "")
	add("message", sdks.Messages, conversation, "")
	add("refused chat", sdks.Chat, strings.Replace(conversation, "llm", "absent", 1), withUsage)
	add("refused message", sdks.Messages, strings.Replace(conversation, "llm", "absent", 1), "")
	return calls
}

// servesSDKs checks that the official SDKs read through the Gateway what they read from a server.
func (f *fleet) servesSDKs(t *testing.T, language sdks.Language) {
	call := func(ip string, port int) map[string]sdkResult {
		all, err := language.Run(t.Context(), sdkCalls(net.JoinHostPort(ip, strconv.Itoa(port)), hostOf(f.GetNamespace(), "llm")))
		if err != nil {
			t.Fatal(err)
		}
		results := map[string]sdkResult{}
		for name, r := range all {
			input, output := r.Tokens()
			results[name] = sdkResult{r.Texts()[0] + r.Details, input, output, r.Error, r.Status}
		}
		return results
	}
	got := call(addressOf(f.gateway), int(httpPort))
	if err := gangwaytesting.Equal(call(f.pods(t)[0].Status.PodIP, modelserver.DefaultPort), got); err != nil {
		t.Errorf("the results of a server and of the Gateway: %v", err)
	}

	const tokens = 4
	for _, name := range []string{"chat", "completion", "response", "message"} {
		r := got[name]
		if len(strings.Fields(r.Text)) != tokens || r.OutputTokens != tokens || r.InputTokens == 0 {
			t.Errorf("the %s is %+v, want %d tokens", name, r, tokens)
		}
		if err := gangwaytesting.Equal(r, got[name+", streamed"]); err != nil {
			t.Errorf("the %s, whole and streamed: %v", name, err)
		}
	}
	for _, name := range []string{"refused chat", "refused chat, streamed", "refused message", "refused message, streamed"} {
		r := got[name]
		if r.Error != "NotFoundError" || r.Status != http.StatusNotFound || !strings.Contains(r.Text, "absent") {
			t.Errorf("the %s is %+v, want a NotFoundError that names the model", name, r)
		}
	}
}
