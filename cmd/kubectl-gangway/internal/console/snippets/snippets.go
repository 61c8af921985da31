// Package snippets has the lines with which curl, the SDKs and coding agents call a model. docs/guide/clients.md shows the same lines.
package snippets

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/shell"
)

// Snippet is a text to copy.
type Snippet struct{ Title, Hint, Text string }

// For returns the snippets for the model with a name at an address. All take the key from the variable KEY.
func For(address, model string) []Snippet {
	name, base := quoted(model), quoted(address+"/v1")
	return []Snippet{
		{Title: "curl", Text: curl(address, model)},
		{Title: "OpenAI SDK", Hint: "After pip install openai:", Text: fmt.Sprintf(`import os
from openai import OpenAI

client = OpenAI(
    base_url=%s,
    api_key=os.environ["KEY"])
answer = client.chat.completions.create(
    model=%s, max_tokens=1000,
    messages=[{"role": "user", "content": "Hello"}])
print(answer.choices[0].message.content)`, base, name)},
		{Title: "Anthropic SDK", Hint: "After pip install anthropic:", Text: fmt.Sprintf(`import os
from anthropic import Anthropic

client = Anthropic(
    base_url=%s,
    api_key=os.environ["KEY"])
answer = client.messages.create(
    model=%s, max_tokens=1000,
    messages=[{"role": "user", "content": "Hello"}])
print("".join(block.text for block in answer.content if block.type == "text"))`, quoted(address), name)},
		{Title: "Claude Code", Hint: "Replace 32768 with the size of the model's context window.", Text: fmt.Sprintf(`export ANTHROPIC_BASE_URL=%s
export ANTHROPIC_AUTH_TOKEN=$KEY
export ANTHROPIC_MODEL=%[2]s
export ANTHROPIC_DEFAULT_{OPUS,SONNET,HAIKU}_MODEL=%[2]s
export CLAUDE_CODE_MAX_CONTEXT_TOKENS=32768
export CLAUDE_CODE_MAX_OUTPUT_TOKENS=4096
claude`, shell.Word(address), shell.Word(model))},
		{Title: "Codex", Hint: "Add this to ~/.codex/config.toml, and replace 32768 with the size of the model's context window:", Text: fmt.Sprintf(`model = %s
model_provider = "gangway"
model_context_window = 32768
web_search = "disabled"

[model_providers.gangway]
name = "Gangway"
base_url = %s
env_key = "KEY"`, name, base)},
		{Title: "opencode", Hint: "Add this to ~/.config/opencode/opencode.json, and replace 32768 with the size of the model's context window:", Text: fmt.Sprintf(`{
  "model": %s,
  "provider": {"gangway": {
    "npm": "@ai-sdk/openai-compatible",
    "options": {"baseURL": %s, "apiKey": "{env:KEY}"},
    "models": {%s: {"limit": {"context": 32768, "output": 4096}}}
  }}
}`, quoted("gangway/"+model), base, name)},
	}
}

// ForwardedPort is the local end of a forwarded port.
const ForwardedPort = "8080"

// Forwarded returns curl for a Gateway that this machine does not reach. portForward is the command that
// forwards its listener to ForwardedPort.
func Forwarded(address, model, portForward string) Snippet {
	return Snippet{
		Title: "curl through a port-forward", Hint: "If the host has no DNS record, or the Gateway has only a ClusterIP:",
		Text: portForward + " >/dev/null &\n" + curl(address, model, "--connect-to ::localhost:"+ForwardedPort+" --retry 3 --retry-connrefused"),
	}
}

func curl(address, model string, options ...string) string {
	// The body has two lines in one pair of quotes, so that it fits beside the chat.
	body := strings.TrimSuffix(shell.Word(`{"model": `+quoted(model)+`,`), "'") + "\n" + `       "messages": [{"role": "user", "content": "Hello"}]}'`
	return strings.Join(slices.Concat([]string{"curl " + shell.Word(address+"/v1/chat/completions")}, options,
		[]string{`-H "Authorization: Bearer $KEY"`, "-H 'Content-Type: application/json'", "-d " + body}), " \\\n  ")
}

// quoted returns a string of JSON, which Python and TOML read too.
func quoted(text string) string {
	out, _ := json.Marshal(text) // A string always has a JSON form.
	return string(out)
}
