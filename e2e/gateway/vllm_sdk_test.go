package gateway

import (
	"encoding/json"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/e2e/modelserver"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// sdkResult is what a program in e2e/sdks has read from one call.
type sdkResult struct {
	Text                      string
	InputTokens, OutputTokens int
	// Error is the class of the SDK's exception.
	Error  string
	Status int
}

func (f *fleet) servesThePythonSDKs(t *testing.T) {
	f.servesSDKs(t, filepath.Join(root, "e2e/vllm/run.sh"), "python3", "calls.py")
}

func (f *fleet) servesTheJavaScriptSDKs(t *testing.T) {
	gangwaytesting.Variant(t)
	if _, err := os.Stat(filepath.Join(root, "e2e/sdks/node_modules")); err != nil {
		t.Fatalf("%v; `make e2e-vllm` installs the SDKs", err)
	}
	f.servesSDKs(t, "node", "calls.js")
}

// servesSDKs checks that the official SDKs read through the Gateway what they read from a server.
func (f *fleet) servesSDKs(t *testing.T, program ...string) {
	call := func(ip string, port int) (results map[string]sdkResult) {
		var errs strings.Builder
		cmd := exec.CommandContext(t.Context(), program[0], program[1:]...)
		cmd.Args = append(cmd.Args, net.JoinHostPort(ip, strconv.Itoa(port)), hostOf(f.GetNamespace(), "llm"))
		cmd.Dir, cmd.Env, cmd.Stderr = filepath.Join(root, "e2e/sdks"), append(os.Environ(), "no_proxy=*"), &errs
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%s: %v\n%s", cmd, err, &errs)
		}
		if err := json.Unmarshal(out, &results); err != nil {
			t.Fatalf("%s prints %s: %v", cmd, out, err)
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
