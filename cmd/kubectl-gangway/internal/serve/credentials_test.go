package serve

import (
	"strings"
	"testing"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

func TestCredentialsInFlags(t *testing.T) {
	for args, want := range map[string]int{
		"--hf-token=a --hf_token b --hf-tok c":                              3,
		"--api-key a b --port 80":                                           1,
		"--admin-api-key=a --ssl-keyfile-password b":                        2,
		"--otlp-traces-endpoint=https://me:a@traces.example.com":            1,
		"--hf-token --api-key=$(KEY) --api-key= --ssl-keyfile=/tls/tls.key": 0,
		"--api-server-count=2 --hf-overrides={} --tokenizer=org/tokenizer":  0,
		"--otlp-traces-endpoint=https://traces.example.com:4317":            0,
	} {
		if got := credentialNotes(strings.Fields(args)); len(got) != want {
			t.Errorf("%s: got %v, want %d notes", args, got, want)
		}
	}
}

// Gangway 0.5.0 took such flags, so its commands must still create their models.
func TestACredentialInAFlagGetsANote(t *testing.T) {
	w := newWorld(t)
	w.serve(qwen, "--dry-run", "--", "--hf-token=a").succeeds("--hf-token=... would expose a credential", "as HF_TOKEN, and specify the Secret with --secret")
	w.serve(qwen, "--wait=false", "--", "--api-key=b").succeeds("--api-key=... would expose a credential", "use $(NAME) as its value", "created")
	args := engineOf(w.model()).Args
	w.must(gangwaytesting.Equal("--api-key=b", args[len(args)-1]))
}
