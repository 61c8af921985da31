package gateway

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

// realHub is read before TestMain points HF_ENDPOINT at an empty one.
var realHub = cmp.Or(os.Getenv("HF_ENDPOINT"), "https://huggingface.co")

// newcomer has a namespace with a Gateway that asks for an API key, and a terminal in which that key and a hub are set.
type newcomer struct {
	namespace string
	env       []string
}

func newNewcomer(t *testing.T, hub string) *newcomer {
	t.Helper()
	requiresGangway(t) // No other Gateway enforces the TokenPolicy.
	ns := namespace(t, nil)
	g, policy := makeGateway(ns, listener(nil)), &gangwayv1alpha1.TokenPolicy{Namespace: ns, Name: "clients"}
	spec := fmt.Sprintf("{targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: %s}], apiKeys: {secret: keys}}", gatewayName)
	if err := yaml.UnmarshalStrict([]byte(spec), &policy.Spec); err != nil {
		t.Fatal(err)
	}
	const key = "sk-the-key-of-the-test"
	create(t, g, policy,
		&corev1.Secret{Namespace: ns, Name: "keys", StringData: map[string]string{"alice": key}},
		&corev1.Secret{Namespace: ns, Name: "hub", StringData: map[string]string{"HF_ENDPOINT": hub}})
	gangwaytesting.Eventually(t, "the Gateway has an address", func(context.Context) error { return gangwaytesting.Equal(true, addressOf(g) != "") })
	return &newcomer{ns, append(os.Environ(), "KUBECONFIG="+local.Kubeconfig(), "HF_ENDPOINT="+hub, "API_KEY="+key, "KEY="+key,
		"HF_TOKEN=", "HUGGING_FACE_HUB_TOKEN=", "HF_TOKEN_PATH="+os.DevNull)}
}

// runWith returns the standard output of a program.
func runWith(t *testing.T, env []string, program string, args ...string) (string, error) {
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Env, cmd.Stdout, cmd.Stderr = env, &stdout, &stderr
	err := cmd.Run()
	t.Logf("%s\n%s%s", cmd, &stdout, &stderr)
	return stdout.String(), err
}

func (n *newcomer) gangway(t *testing.T, args ...string) (string, error) {
	return runWith(t, n.env, filepath.Join(root, "bin/kubectl-gangway"), append(args, "--namespace="+n.namespace)...)
}

// gatewayFlag names the newcomer's Gateway. Other tests open theirs to all namespaces, and serve does not guess among several.
func (n *newcomer) gatewayFlag() string { return "--gateway=" + n.namespace + "/" + gatewayName }

// serve returns the request that kubectl gangway serve prints.
func (n *newcomer) serve(t *testing.T, args ...string) (request string) {
	t.Helper()
	output, err := n.gangway(t, slices.Concat([]string{"serve", "--secret=hub", n.gatewayFlag()}, args)...)
	if err != nil {
		t.Fatal(err)
	}
	_, request, _ = strings.Cut(output, "Try it:\n")
	return request
}

// wantAnswer sends such a request, and checks the value at a path of the answer.
func (n *newcomer) wantAnswer(t *testing.T, request, path, want string) {
	t.Helper()
	answers, err := runWith(t, slices.Concat(n.env, []string{"no_proxy=*"}), "bash", "-ec", request)
	// If curl has tried again, the errors come first.
	all := gjson.Get(answers, "..#").Int()
	if got := gjson.Get(answers, fmt.Sprintf("..%d.%s", all-1, path)).String(); err != nil || got != want {
		t.Errorf("%s of the answer is %q, want %q; the error of the command is %v", path, got, want, err)
	}
}

// With the real hub and the real vLLM, the request that kubectl gangway serve prints gets an answer.
func TestVLLMServeFromTheHub(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t)
	t.Parallel()
	n := newNewcomer(t, realHub)
	for task, tt := range map[string]struct{ model, path, want string }{
		"chat":      {"HuggingFaceTB/SmolLM2-135M-Instruct", "choices.0.message.role", "assistant"},
		"embedding": {"sentence-transformers/all-MiniLM-L6-v2", "data.0.embedding.#", "384"},
		"reranking": {"cross-encoder/ms-marco-MiniLM-L6-v2", "results.#.index", "[1,0]"},
	} {
		t.Run(task, func(t *testing.T) {
			t.Parallel()
			n.wantAnswer(t, n.serve(t, tt.model, "--cpu", "--timeout=15m"), tt.path, tt.want)
		})
	}
}

// The commands of the page run on one GPU. The flags that the test adds choose its node and the fake engine.
func TestVLLMImageFollowsTheGuideToManyModels(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t) // The downloads use its Python.
	t.Parallel()
	page := string(readRepositoryFile(t, "docs/guide/share-gpus.md"))
	serves := regexp.MustCompile(`(?m)^\$ kubectl gangway serve (\S+) (.*)$`).FindAllStringSubmatch(page, -1)
	whys := regexp.MustCompile(`(?m)^\$ kubectl gangway why (\S+)\n(.*)$`).FindAllStringSubmatch(page, -1)
	if len(serves) != 2 || len(whys) != 2 {
		t.Fatalf("the page runs serve %d times and why %d times, want each twice", len(serves), len(whys))
	}
	hub := hubtest.Start(t)
	n := newNewcomer(t, hub.URL)
	addReservedNode(t, n.namespace, corev1.ResourceList{gpu: resource.MustParse("1")})
	var models, requests []string
	for _, match := range serves {
		model, files := match[1], filesOf(match[1], 1)
		files["config.json"], files["chat_template.jinja"] = []byte(`{"architectures": ["LlamaForCausalLM"]}`), []byte("{{ messages }}")
		hub.Push(model, files)
		request := n.serve(t, append(strings.Fields(match[2]), model, "--image="+fakeEngineImage, "--gpu-memory=24Gi",
			"--node-selector="+reservedFor+"="+n.namespace, "--tolerate="+reservedFor, "--timeout=2m")...)
		models, requests = append(models, model), append(requests, request)
	}
	awaitWhy := func(match []string) {
		gangwaytesting.Eventually(t, "why prints what the page shows", func(context.Context) error {
			output, err := n.gangway(t, "why", match[1])
			return errors.Join(err, gangwaytesting.Equal(strings.Fields(match[2]), strings.Fields(output)))
		})
	}

	n.wantAnswer(t, requests[0], "model", models[0])
	var second sync.WaitGroup
	defer second.Wait()
	second.Go(func() { n.wantAnswer(t, requests[1], "model", models[1]) })
	awaitWhy(whys[0])
	second.Wait()
	awaitWhy(whys[1])
}
