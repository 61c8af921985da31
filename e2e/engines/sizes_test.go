package engines

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// serveFolder has kubectl gangway serve, whose tests write what it believes to testdata/estimates.golden.
const serveFolder = "cmd/kubectl-gangway/internal/serve/"

// withVLLM runs a test if the flag -engines has vLLM.
func withVLLM(t *testing.T, test func(*testing.T)) {
	eachEngine(t, func(t *testing.T, e *engine) {
		if e == vllm {
			test(t)
		}
	})
}

// askVLLM returns the file that a script writes in the environment of vLLM.
func askVLLM(t *testing.T, script string, input any) []byte {
	t.Helper()
	stdin, err := json.Marshal(input)
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "answer.json") // vLLM logs to the standard output.
	cmd := exec.CommandContext(t.Context(), inRoot(t, "e2e/vllm/run.sh"), "python3", script, file)
	cmd.Stdin = bytes.NewReader(stdin)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
	answer, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return answer
}

// With -update, this test generates the file.
func TestServeKnowsTheArchitectures(t *testing.T) {
	gangwaytesting.Variant(t)
	withVLLM(t, func(t *testing.T) {
		gangwaytesting.Golden(t, inRoot(t, serveFolder+"model/vllm.json"), askVLLM(t, "list_architectures.py", nil))
	})
}

// cacheSizes are the bytes on one GPU.
type cacheSizes struct{ Token, WindowToken, State, Request, Block float64 }

// estimate is a line of estimates.golden.
type estimate struct {
	cacheSizes
	Model, Flags, Draft string
	Tokens              int
	Sequence            float64
	IsGuess, IsUnlisted bool
}

// question asks vLLM to build a model.
type question struct {
	File   string          `json:"file"`
	Config json.RawMessage `json:"config"`
	Draft  json.RawMessage `json:"draft,omitempty"`
	Args   []string        `json:"args"`
}

// verdict is vLLM's answer to a question.
type verdict struct {
	cacheSizes
	Error    string
	IsListed bool
}

// vLLM builds each model of serve's test data without weights, with the parallel sizes that serve has chosen.
func TestServeAgreesWithVLLM(t *testing.T) {
	gangwaytesting.Variant(t)
	withVLLM(t, func(t *testing.T) {
		speculates := func(e estimate) bool { return strings.Contains(e.Flags, "--spec-") }
		t.Run("plain", func(t *testing.T) {
			// vLLM must refuse these sizes, the first in its configuration and the second in its layers.
			compareWithVLLM(t, slices.DeleteFunc(readEstimates(t), speculates), []refusal{
				{"Qwen/Qwen2.5-7B-Instruct", "-tp=8", "", ""},
				{"microsoft/Phi-4-mini-instruct", "-tp=6", "", ""},
			})
		})
		t.Run("speculative", func(t *testing.T) {
			const qwen, dflash, llama = "Qwen/Qwen3-8B", "z-lab/Qwen3-8B-DFlash-b16", "meta-llama/Llama-3.2-1B-Instruct"
			// These are the rules that serve checks and that vLLM applies before it loads any weights.
			compareWithVLLM(t, slices.DeleteFunc(readEstimates(t), func(e estimate) bool { return !speculates(e) }), []refusal{
				{qwen, "--spec-tokens=3 --spec-model=" + llama, llama, "same vocabulary size"},
				{qwen, "--spec-tokens=3 --spec-method=eagle3 --spec-model=" + dflash, dflash, "is a 'dflash' checkpoint"},
				{qwen, "--spec-model=" + dflash, dflash, "`num_speculative_tokens` was not provided"},
				{"Qwen/Qwen3.8-27B", "--spec-method=mtp", "", "num_speculative_tokens"},
				{qwen, "--spec-tokens=3 --spec-method=medusa", "", "medusa"},
				{qwen, "--spec-tokens=3 --spec-method=eagle3", "", "without speculative model"},
				{qwen, "--spec-tokens=8 --spec-method=ngram --enable-lora --max-num-seqs=256 --max-num-batched-tokens=2048", "", "increasing max_num_batched_tokens"},
			})
		})
	})
}

// refusal has flags that vLLM must refuse, and a part of its error.
type refusal struct{ model, flags, draft, message string }

func compareWithVLLM(t *testing.T, estimates []estimate, refusals []refusal) {
	var controls []estimate
	for _, r := range refusals {
		controls = append(controls, estimate{Model: r.model, Flags: r.flags, Draft: r.draft, Tokens: 1024})
	}
	var verdicts []verdict
	if err := json.Unmarshal(askVLLM(t, "plan_caches.py", questionsAbout(t, append(controls, estimates...))), &verdicts); err != nil {
		t.Fatal(err)
	}
	for i, r := range refusals {
		if got := verdicts[i].Error; got == "" || !strings.Contains(got, r.message) {
			t.Errorf("vLLM should refuse %s %s with %q, but its error is %q", r.model, r.flags, r.message, got)
		}
	}
	for i, e := range estimates {
		for _, fault := range disagreements(e, verdicts[len(controls)+i]) {
			t.Errorf("%s %s: %s", e.Model, e.Flags, fault)
		}
	}
	t.Logf("checked %d estimates", len(estimates))
}

func disagreements(e estimate, v verdict) (faults []string) {
	isUnlisted := v.Error == "" && !v.IsListed || strings.Contains(v.Error, "are not supported for now")
	switch {
	case isUnlisted != e.IsUnlisted:
		return []string{fmt.Sprintf("serve says that the architecture is unlisted: %v, and vLLM: %v", e.IsUnlisted, isUnlisted)}
	case isUnlisted:
		return nil
	case v.Error != "":
		return []string{v.Error}
	}
	const tolerance = 0.05
	compare := func(what string, believed, actual float64) {
		if believed < actual && e.IsGuess || math.Abs(believed-actual) > tolerance*actual && !e.IsGuess {
			faults = append(faults, fmt.Sprintf("%s has %.0f bytes for serve, and %.0f for vLLM", what, believed, actual))
		}
	}
	compare("a token", e.Token, v.Token)
	compare("the state", e.State, v.State)
	compare("a long request", e.Request, v.Request)
	// vLLM exits with fewer blocks than --max-num-seqs. The factor leaves room for a cache that is smaller on a real GPU.
	if v.State > 0 && e.Sequence < 2*v.Block {
		faults = append(faults, fmt.Sprintf("serve counts %.0f bytes for a sequence, which is less than two of vLLM's blocks of %.0f", e.Sequence, v.Block))
	}
	if !e.IsGuess { // A guess counts all layers as full ones.
		compare("a token in a window", e.WindowToken, v.WindowToken)
		compare("a block", e.Block, v.Block)
	}
	return faults
}

func readEstimates(t *testing.T) (estimates []estimate) {
	for line := range strings.Lines(readFile(t, serveFolder+"testdata/estimates.golden")) {
		var e estimate
		if err := json.Unmarshal([]byte(line), &e); err != nil {
			t.Fatal(err)
		}
		estimates = append(estimates, e)
	}
	return estimates
}

func questionsAbout(t *testing.T, estimates []estimate) (questions []question) {
	var models []struct {
		Name, ConfigFile string
		Config           json.RawMessage
	}
	text := readFile(t, serveFolder+"testdata/models.yaml") + readFile(t, serveFolder+"testdata/drafts.yaml")
	if err := yaml.Unmarshal([]byte(text), &models); err != nil {
		t.Fatal(err)
	}
	byName := map[string]question{}
	for _, m := range models {
		byName[m.Name] = question{File: cmp.Or(m.ConfigFile, "config.json"), Config: m.Config}
	}
	for _, e := range estimates {
		q := byName[e.Model]
		q.Draft = byName[e.Draft].Config
		q.Args = append(strings.Fields(e.Flags), fmt.Sprint("--max-model-len=", e.Tokens))
		questions = append(questions, q)
	}
	return questions
}
