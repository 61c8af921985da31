//go:build kind

package kind

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/gangway-serving/gangway/e2e/internal/realengine"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

// The models of the pages.
const smallModel, largeModel = "HuggingFaceTB/SmolLM2-135M-Instruct", "Qwen/Qwen3-8B"

// checks are commands that must succeed after the section with this heading.
var checks = map[string]string{
	// The Pod of the surge can still serve beside the new one.
	"Set vLLM's flags": `[[ $(kubectl get pods -l gangway.dev/serving=true,modelserving.volcano.sh/name=chat -o jsonpath='{..args}' | grep -oE 'len=\w+' | sort -u) == "len=2048" ]]`,
	// The fake engine reads no weights, so this reads them from the path in its command line.
	"Serve a model on a GPU": `kubectl exec "$(kubectl get pods -l modelserving.volcano.sh/name=qwen3-8b -o name)" -c vllm -- python3 -c '
import os
path = os.environ["MODEL_PATH"]
assert path in open("/proc/1/cmdline").read()
assert open(path + "/model.safetensors").read() == "weights of the hub"'`,
	"Clean up": `[[ -z $(kubectl get pods,jobs,pvc -o name; helm list --all-namespaces --short) ]]`,
}

// TestQuickStart runs the commands of docs/guide/quick-start.md and docs/guide/serve.md in a new cluster that has only nodes and images.
func TestQuickStart(t *testing.T) {
	// The page would talk to whatever listens there.
	l, err := net.Listen("tcp", "localhost:8080")
	if err != nil {
		t.Fatalf("the page needs port 8080: %v", err)
	}
	must(t, l.Close())
	c := emptyCluster(t, "gangway-quick-start")
	must(t, c.makeImages(t.Context()))
	must(t, c.loadImages(t.Context()))
	must(t, c.advertiseGPUs(t.Context()))
	hub := hubtest.New()
	mustRun(t, c, "", "kubectl", "label", "nodes", "--all", "nvidia.com/gpu.memory=24576")
	for _, name := range []string{smallModel, largeModel} {
		hub.Push(name, hubtest.Files{
			"config.json":         []byte(`{"architectures": ["LlamaForCausalLM"]}`),
			"chat_template.jinja": []byte("{{ messages }}"),
			"model.safetensors":   []byte("weights of the hub"),
		})
	}
	hubURL := serveToNode(t, c, hub)
	loadFakeVLLM(t, c)
	cmd := c.command(t.Context(), "bash", "-euxo", "pipefail", "-c", `trap 'kill $(jobs -p) 2>/dev/null || true' EXIT`+"\n"+quickStart(t, c))
	cmd.Env = append(cmd.Env, "PATH="+c.asset("")+":"+os.Getenv("PATH"), "HF_ENDPOINT="+hubURL, "HF_TOKEN=", "HF_TOKEN_PATH="+os.DevNull)
	out, err := cmd.CombinedOutput()
	t.Logf("%s", out)
	must(t, err)
	for want, times := range map[string]int{
		"is served at http://llm.default.internal/v1": 2, `"model":"chat"`: 2, `"model":"` + largeModel + `"`: 1, `"object":"chat.completion"`: 3,
	} {
		if got := strings.Count(string(out), want); got != times {
			t.Errorf("the output has %q %d times, want %d", want, got, times)
		}
	}
	if got := hub.Downloads("model.safetensors"); got != 4 {
		t.Errorf("the weights were downloaded %d times, want 4: for the Pod of each model, the surge, and the Pod that is replaced", got)
	}
}

// loadFakeVLLM gives the node vLLM's images, with a fake of the engine and Hugging Face's real client.
func loadFakeVLLM(t *testing.T, c *Cluster) {
	t.Helper()
	python, err := filepath.EvalSymlinks(filepath.Join(c.root, "bin/hub-clients/current"))
	if err != nil {
		t.Fatalf("run `make hub-clients`: %v", err)
	}
	const base = "gangway.local/program/vllm-with-python"
	mustRun(t, c, "", "hack/kind/program-image.sh", base, c.modelServerProgram(), python)
	for _, image := range []string{realengine.VLLM.Image, strings.Replace(realengine.VLLM.Image, ":", "-cpu:", 1)} {
		loadImage(t, c, "docker.io/"+image, fmt.Sprintf("FROM %s\nENV PATH=/usr/local/bin:%s/bin\nENTRYPOINT [\"vllm\", \"serve\"]\n", base, python))
	}
}

// quickStart returns the commands of both pages as a script that downloads no image, chart, manifest, package or model.
func quickStart(t *testing.T, c *Cluster) (script string) {
	t.Helper()
	// A reader removes the example only after the next pages.
	const removal = "\n## Clean up\n"
	page := replace(t, readFile(t, c, "docs/guide/quick-start.md"), removal, "\n"+readFile(t, c, "docs/guide/serve.md")+removal)
	block := regexp.MustCompile("(?s)```sh\n(.*?)```|\n\\$ ([^\n]*\n)") // A script, or a command before its output.
	for section := range strings.SplitSeq(page, "\n## ") {
		heading, _, _ := strings.Cut(section, "\n")
		for _, match := range block.FindAllStringSubmatch(section, -1) {
			script += match[1] + match[2]
		}
		script += checks[heading] + "\n"
	}
	for heading := range checks {
		if !strings.Contains(page, "\n## "+heading+"\n") {
			t.Fatalf("the pages have no section %q", heading)
		}
	}

	gatewayAPI, err := c.module(t.Context(), ".", "sigs.k8s.io/gateway-api")
	must(t, err)
	volcano, values, err := c.volcanoChart(t.Context())
	must(t, err)
	for source, local := range map[string]string{
		`https://\S+/standard-install.yaml`: filepath.Join(gatewayAPI.Dir, "config/crd/standard"),
		`volcano --repo \S+ --version \S+`:  volcano + " --set=" + strings.Join(values, ","),
		`REGISTRY/gangway:\S+`:              gangwayImage,
		`make image PUSH=\S+`:               "",
		// The fake needs little, and the node is small.
		`kubectl gangway serve `: "kubectl gangway serve --requests=cpu=10m,memory=128Mi --timeout=10m ",
	} {
		script = replace(t, script, source, local)
	}
	return script
}
