//go:build kind

package kind

import (
	"context"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/gangway-serving/gangway/e2e/cluster"
	"github.com/gangway-serving/gangway/e2e/internal/gguf"
	"github.com/gangway-serving/gangway/e2e/internal/realengine"
)

// llamaCpp is the image with the real llama.cpp and a generated model.
const llamaCpp = "gangway.local/llama-cpp:latest"

// checks are commands that must succeed after the section of the page with this heading.
var checks = map[string]string{
	"Roll out a change": `[[ $(kubectl get pods -l gangway.dev/serving=true -o jsonpath='{..args}' | grep -oE '2048|4096' | xargs) == "2048 2048" ]]`,
	"Remove everything": `[[ -z $(kubectl get pods -o name; helm list --all-namespaces --short) ]]`,
}

// TestQuickStart runs the commands of docs/quick-start.md in a new cluster that has only nodes and images.
func TestQuickStart(t *testing.T) {
	// The page would talk to whatever listens there.
	l, err := net.Listen("tcp", "localhost:8080")
	if err != nil {
		t.Fatalf("the page needs port 8080: %v", err)
	}
	must(t, l.Close())
	c := emptyCluster(t)
	cmd := c.command(t.Context(), "bash", "-euxo", "pipefail", "-c", `trap 'kill $(jobs -p) 2>/dev/null || true' EXIT`+"\n"+quickStart(t, c))
	cmd.Env = append(cmd.Env, "PATH="+c.asset("")+":"+os.Getenv("PATH"))
	out, err := cmd.CombinedOutput()
	t.Logf("%s", out)
	must(t, err)
	for want, times := range map[string]int{"\nhttp://chat.example.local\n": 1, "\nchat says: ": 2, "\nqwen says: What is a gangway?": 1} {
		if got := strings.Count(string(out), want); got != times {
			t.Errorf("the output has %q %d times, want %d", want, got, times)
		}
	}
}

// quickStart returns the commands of the page as a script that downloads no image, chart, manifest, package or model.
func quickStart(t *testing.T, c *Cluster) (script string) {
	t.Helper()
	page, block := readFile(t, c, "docs/quick-start.md"), regexp.MustCompile("(?s)```sh\n(.*?)```")
	for section := range strings.SplitSeq(page, "\n## ") {
		heading, _, _ := strings.Cut(section, "\n")
		for _, match := range block.FindAllStringSubmatch(section, -1) {
			script += match[1]
		}
		script += checks[heading] + "\n"
	}
	for heading := range checks {
		if !strings.Contains(page, "\n## "+heading+"\n") {
			t.Fatalf("the page has no section %q", heading)
		}
	}

	const sample = "config/samples/llama-cpp/modelserving.yaml"
	model := filepath.Join(c.dir, "modelserving.yaml")
	must(t, os.WriteFile(model, []byte(replace(t, readFile(t, c, sample), `--hf-repo, "[^"]+"`, "--model, /usr/local/bin/random.gguf")), 0o600))
	gatewayAPI, err := c.module(t.Context(), ".", "sigs.k8s.io/gateway-api")
	must(t, err)
	volcano, values, err := c.volcanoChart(t.Context())
	must(t, err)
	for source, local := range map[string]string{
		`https://\S+/standard-install.yaml`: filepath.Join(gatewayAPI.Dir, "config/crd/standard"),
		`volcano --repo \S+ --version \S+`:  volcano + " --set=" + strings.Join(values, ","),
		`REGISTRY/gangway:\S+`:              gangwayImage,
		`make image PUSH=\S+`:               "",
		sample:                              model,
		// vLLM's environment has the client, so pip needs no index.
		`python3 -m venv`: "bin/vllm/env/bin/python -m venv --clear --system-site-packages",
	} {
		script = replace(t, script, source, local)
	}
	return script
}

// emptyCluster creates a cluster that is deleted when the test ends.
func emptyCluster(t *testing.T) *Cluster {
	t.Helper()
	log.SetLogger(logr.Discard()) // This is the log of the clients, whose errors are returned.
	c, err := newCluster("gangway-quick-start")
	must(t, err)
	ctx, o := t.Context(), Options{NodeImage: DefaultNodeImage, Out: os.Stdout}
	must(t, c.preflight(ctx, o))
	t.Cleanup(func() {
		if t.Failed() {
			dir, err := c.Export(context.Background())
			t.Logf("logs and objects: %s (%v)", dir, err)
		}
		must(t, c.Down(context.Background()))
	})
	must(t, c.startNodes(ctx, o.NodeImage, cluster.NewProgress(o.Out)))
	must(t, c.advertiseGPUs(ctx))
	archive := saveLlamaCpp(t, c)
	nodes, err := c.workers(ctx)
	must(t, err)
	for _, node := range nodes {
		must(t, c.importArchive(ctx, node, archive))
		for image, name := range map[string]string{llamaCpp: "ghcr.io/ggml-org/llama.cpp:server", modelServer: "docker.io/" + realengine.VLLM.Image} {
			must(t, c.tagImage(ctx, node, image, name))
		}
	}
	return c
}

// saveLlamaCpp builds the image llamaCpp, and writes it to a file.
func saveLlamaCpp(t *testing.T, c *Cluster) (archive string) {
	t.Helper()
	run := func(stdin, name string, args ...string) {
		t.Helper()
		_, err := c.run(t.Context(), strings.NewReader(stdin), name, args...)
		must(t, err)
	}
	program, err := filepath.EvalSymlinks(filepath.Join(c.root, "bin/llama-server"))
	if err != nil {
		t.Fatalf("run `make llama-server`: %v", err)
	}
	const base = "gangway.local/program/llama-server"
	model, archive := filepath.Join(c.dir, "random.gguf"), filepath.Join(c.dir, "llama-cpp.tar")
	must(t, os.WriteFile(model, gguf.RandomModel(), 0o600))
	run("", "hack/kind/program-image.sh", base, program, model)
	// The libraries keep their paths, but the program does not. With small batches it loads no BLAS, which the image lacks.
	dir := filepath.Dir(program)
	run(fmt.Sprintf("FROM %s\nENV LD_LIBRARY_PATH=%s:%[2]s/../lib LLAMA_ARG_HOST=0.0.0.0 LLAMA_ARG_UBATCH=16 HOME=/tmp\n", base, dir),
		"docker", "build", "--tag="+llamaCpp, "-")
	run("", "docker", "save", "--output="+archive, llamaCpp)
	return archive
}

func replace(t *testing.T, text, pattern, with string) string {
	t.Helper()
	expression := regexp.MustCompile(pattern)
	if !expression.MatchString(text) {
		t.Fatalf("nothing matches %s in:\n%s", pattern, text)
	}
	return expression.ReplaceAllLiteralString(text, with)
}

func readFile(t *testing.T, c *Cluster, path string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(c.root, path))
	must(t, err)
	return string(text)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
