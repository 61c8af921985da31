package page

// This file generates the snippets with which curl, the SDKs and coding agents call a model. docs/guide/clients.md shows the same snippets.

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/shell"
)

// snippet is a command or a piece of code that the page offers for copying.
type snippet struct{ Title, Hint, Text string }

// clientSnippets returns example client code for calling the named model at the given address. Every snippet reads the
// API key from the environment variable KEY.
func clientSnippets(address, model string) []snippet {
	name, base := jsonString(model), jsonString(address+"/v1")
	return []snippet{
		{Title: "curl", Text: curlCommand(address, model)},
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
print("".join(block.text for block in answer.content if block.type == "text"))`, jsonString(address), name)},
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
}`, jsonString("gangway/"+model), base, name)},
	}
}

// forwardedPort is the local port in the port-forward snippet.
const forwardedPort = "8080"

// portForwardSnippet returns a curl example for a Gateway that is not directly reachable from this machine. portForward
// is the command that forwards forwardedPort to the Gateway's listener.
func portForwardSnippet(address, model, portForward string) snippet {
	return snippet{
		Title: "curl through a port-forward", Hint: "If the host has no DNS record, or the Gateway has only a ClusterIP:",
		Text: portForward + " >/dev/null &\n" + curlCommand(address, model, "--connect-to ::localhost:"+forwardedPort+" --retry 3 --retry-connrefused"),
	}
}

func curlCommand(address, model string, options ...string) string {
	// The body is split over two lines within one pair of quotes, so that the snippet fits beside the chat.
	body := strings.TrimSuffix(shell.Word(`{"model": `+jsonString(model)+`,`), "'") + "\n" + `       "messages": [{"role": "user", "content": "Hello"}]}'`
	return strings.Join(slices.Concat([]string{"curl " + shell.Word(address+"/v1/chat/completions")}, options,
		[]string{`-H "Authorization: Bearer $KEY"`, "-H 'Content-Type: application/json'", "-d " + body}), " \\\n  ")
}

// jsonString returns text as a JSON string literal, which Python and TOML also accept.
func jsonString(text string) string {
	out, _ := json.Marshal(text) // Marshaling a string cannot fail.
	return string(out)
}
