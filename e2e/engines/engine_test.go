package engines

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/e2e/internal/gguf"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
)

var selected = flag.String("engines", "vllm,sglang,llama.cpp", "the `names` of the engines to test, with commas")

// modelName is the name under which each engine serves its tiny random model.
const modelName = "llm"

// engine is a program that serves a model.
type engine struct {
	name string
	// recording names the folder with its answers.
	recording enginerecordings.Engine
	// installation is the name in bin, and also that of the target of make that installs it.
	installation string
	// command serves the random model, if --host and --port follow.
	command func(t *testing.T) []string
	// readyPath answers with 200 once the model is loaded.
	readyPath string
}

var (
	vllm = &engine{
		name: "vllm", recording: enginerecordings.VLLM, installation: "vllm", readyPath: "/health",
		command: func(t *testing.T) []string {
			return []string{inRoot(t, "e2e/vllm/run.sh"), "vllm", "serve", inRoot(t, "bin/vllm/models/random"), "--served-model-name=" + modelName}
		},
	}
	sglang = &engine{
		name: "sglang", recording: enginerecordings.SGLang, installation: "sglang", readyPath: "/ready",
		command: func(t *testing.T) []string {
			return []string{
				inRoot(t, "e2e/sglang/run.sh"), "python3", "-m", "sglang.launch_server",
				"--model-path=" + inRoot(t, "bin/sglang/models/random"), "--served-model-name=" + modelName,
			}
		},
	}
	llamaCpp = &engine{
		name: "llama.cpp", recording: enginerecordings.LlamaCpp, installation: "llama-server", readyPath: "/health",
		command: func(t *testing.T) []string {
			model := filepath.Join(t.TempDir(), "random.gguf")
			if err := os.WriteFile(model, gguf.RandomModel(), 0o600); err != nil {
				t.Fatal(err)
			}
			return []string{inRoot(t, "bin/llama-server"), "--model", model, "--alias", modelName, "--threads", "1", "--offline"}
		},
	}
)

// eachEngine runs a test for each engine that the flag selects.
func eachEngine(t *testing.T, test func(*testing.T, *engine)) {
	all := []*engine{vllm, sglang, llamaCpp}
	for name := range strings.SplitSeq(*selected, ",") {
		i := slices.IndexFunc(all, func(e *engine) bool { return e.name == name })
		if i < 0 {
			t.Fatalf("-engines has %q; use some of vllm, sglang and llama.cpp", name)
		}
		t.Run(name, func(t *testing.T) {
			if _, err := os.Stat(inRoot(t, "bin/"+all[i].installation)); err != nil {
				t.Fatalf("%v; `make %s` installs it or says how to", err, all[i].installation)
			}
			test(t, all[i])
		})
	}
}

// inRoot returns the absolute path of a file of the repository.
func inRoot(t *testing.T, path string) string {
	t.Helper()
	root, err := gangwaytesting.Root()
	if err != nil {
		t.Fatal(err)
	}
	return filepath.Join(root, path)
}

// expectRecorded compares a value with a recording of the engine. With -update, it records the value.
func (e *engine) expectRecorded(t *testing.T, name string, value any) {
	t.Helper()
	text, err := enginerecordings.Format(value)
	if err != nil {
		t.Fatal(err)
	}
	gangwaytesting.Golden(t, inRoot(t, e.recording.File(name)), text)
}
