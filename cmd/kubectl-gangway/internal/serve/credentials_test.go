package serve

import (
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestCredentialsInFlags(t *testing.T) {
	for args, want := range map[string]int{
		"--hf-token=a --hf_token b --hf-tok c":                              3,
		"--api-key a b --port 80":                                           2,
		"--admin-api-key=a --ssl-keyfile-password b":                        2,
		"--otlp-traces-endpoint=https://me:a@traces.example.com":            1,
		"--hf-token --api-key=$(KEY) --api-key= --ssl-keyfile=/tls/tls.key": 0,
		"--api-server-count=2 --hf-overrides={} --tokenizer=org/tokenizer":  0,
		"--otlp-traces-endpoint=https://traces.example.com:4317":            0,
	} {
		if got := credentialsIn(strings.Fields(args)); len(got) != want {
			t.Errorf("%s: got %v, want %d credentials", args, got, want)
		}
	}
}

func TestNoCredentialIsWritten(t *testing.T) {
	w := newWorld(t)
	w.serve(qwen, "--dry-run", "--", "--hf-token="+token).fails("--hf-token=... would show a credential", "as HF_TOKEN, and name that with --secret")
	w.serve(qwen, "--wait=false", "--", "--api-key", token).fails("--api-key=... would show a credential", "write $(NAME) for its value")
	w.wantNoModel()

	// Gangway 0.5.0 wrote such a flag, and its command still works for that model.
	w.serve(qwen, "--wait=false", "--", "--api-key=$(KEY)").succeeds("created")
	ms := w.model()
	args := engineOf(ms).Args
	w.must(gangwaytesting.Equal("--api-key=$(KEY)", args[len(args)-1]))
	args[len(args)-1] = "--api-key=earlier"
	w.must(server.Client.Update(t.Context(), ms))
	w.serve(qwen, "--wait=false", "--", "--api-key=earlier").succeeds("unchanged")
	w.serve(qwen, "--wait=false", "--overwrite", "--", "--api-key="+token).fails("would show a credential")
}
