// Package sdks calls models with the official SDKs of OpenAI and Anthropic. The programs for Python and JavaScript are in e2e/sdks.
package sdks

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// Language selects the SDKs.
type Language string

// The languages. The SDKs for Python are those in the environment of vLLM.
const (
	Go         Language = "Go"
	Python     Language = "Python"
	JavaScript Language = "JavaScript"
)

// Languages are all of them.
var Languages = []Language{Go, Python, JavaScript}

// The APIs.
const (
	Chat        = "chat"
	Completions = "completions"
	Responses   = "responses"
	Messages    = "messages"
)

// APIs are all of them.
var APIs = []string{Chat, Completions, Responses, Messages}

// Call is one request. It is not repeated after a failure.
type Call struct {
	// Address has an IP address and a port. Host is the name for the header, or empty.
	Address string `json:"address"`
	Host    string `json:"host"`
	API     string `json:"api"`
	// Body has no member "stream".
	Body   json.RawMessage `json:"body"`
	Stream bool            `json:"stream"`
	// NoHelper makes OpenAI's SDKs read a stream in a plain loop, and accumulate nothing. Their helpers refuse some streams of engines.
	NoHelper bool `json:"noHelper"`
}

// Result is what an SDK has made of a response.
type Result struct {
	// Whole is the answer, or what the SDK has accumulated of a stream. None of them accumulates that of Completions.
	Whole json.RawMessage
	// Events are those that the SDK has passed on.
	Events []json.RawMessage
	// Error is the type of the SDK's error, and Details what the server has said of it. Status is 0 for an error in a stream.
	Error, Details string
	Status         int
}

// Run makes all calls at the same time, and returns their results under the same names.
func (l Language) Run(ctx context.Context, calls map[string]Call) (map[string]Result, error) {
	switch l {
	case Python:
		return runProgram(ctx, calls, "../vllm/run.sh", "python3", "calls.py")
	case JavaScript:
		return runProgram(ctx, calls, "node", "calls.js")
	}
	return runInGo(ctx, calls), nil
}

func runProgram(ctx context.Context, calls map[string]Call, program string, args ...string) (results map[string]Result, _ error) {
	root, err := gangwaytesting.Root()
	if err != nil {
		return nil, err
	}
	input, err := json.Marshal(calls)
	if err != nil {
		return nil, err
	}
	var log strings.Builder
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir, cmd.Env = filepath.Join(root, "e2e/sdks"), append(os.Environ(), "no_proxy=*")
	cmd.Stdin, cmd.Stderr = bytes.NewReader(input), &log
	output, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w; `make need-sdks` installs the SDKs\n%s", cmd, err, &log)
	}
	if err := json.Unmarshal(output, &results); err != nil {
		return nil, fmt.Errorf("%s prints %s: %w", cmd, output, err)
	}
	return results, nil
}
