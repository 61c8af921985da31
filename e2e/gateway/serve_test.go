package gateway

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// realHub is read before TestMain points HF_ENDPOINT at an empty one.
var realHub = cmp.Or(os.Getenv("HF_ENDPOINT"), "https://huggingface.co")

// With the real hub and the real vLLM, the request that kubectl gangway serve prints gets an answer.
func TestVLLMServeFromTheHub(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t)
	t.Parallel()
	ns := namespace(t, nil)
	g, policy := makeGateway(ns, listener(nil)), &gangwayv1alpha1.TokenPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: ns, Name: "clients"}}
	spec := fmt.Sprintf("{targetRefs: [{group: gateway.networking.k8s.io, kind: Gateway, name: %s}], apiKeys: {secret: keys}}", gatewayName)
	if err := yaml.UnmarshalStrict([]byte(spec), &policy.Spec); err != nil {
		t.Fatal(err)
	}
	const key = "sk-the-key-of-the-test"
	create(t, g, policy,
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: ns, Name: "keys"}, StringData: map[string]string{"alice": key}},
		&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: ns, Name: "hub"}, StringData: map[string]string{"HF_ENDPOINT": realHub}})
	gangwaytesting.Eventually(t, "the Gateway has an address", func(context.Context) error { return gangwaytesting.Equal(true, addressOf(g) != "") })
	env := append(os.Environ(), "KUBECONFIG="+local.Kubeconfig(), "HF_ENDPOINT="+realHub, "API_KEY="+key,
		"HF_TOKEN=", "HUGGING_FACE_HUB_TOKEN=", "HF_TOKEN_PATH="+os.DevNull)

	for task, tt := range map[string]struct{ model, path, want string }{
		"chat":      {"HuggingFaceTB/SmolLM2-135M-Instruct", "choices.0.message.role", "assistant"},
		"embedding": {"sentence-transformers/all-MiniLM-L6-v2", "data.0.embedding.#", "384"},
		"reranking": {"cross-encoder/ms-marco-MiniLM-L6-v2", "results.#.index", "[1,0]"},
	} {
		t.Run(task, func(t *testing.T) {
			t.Parallel()
			run := func(env []string, program string, args ...string) string {
				var stdout, stderr bytes.Buffer
				cmd := exec.CommandContext(t.Context(), program, args...)
				cmd.Env, cmd.Stdout, cmd.Stderr = env, &stdout, &stderr
				err := cmd.Run()
				t.Logf("%s\n%s%s", cmd, &stdout, &stderr)
				if err != nil {
					t.Fatal(err)
				}
				return stdout.String()
			}
			output := run(env, filepath.Join(root, "bin/kubectl-gangway"), "serve", tt.model, "--cpu", "--secret=hub", "--namespace="+ns, "--timeout=15m")
			_, request, _ := strings.Cut(output, "Try it:\n")
			answers := run(slices.Concat(env, []string{"no_proxy=*"}), "bash", "-ec", request)
			// If curl has tried again, the errors come first.
			all := gjson.Get(answers, "..#").Int()
			if got := gjson.Get(answers, fmt.Sprintf("..%d.%s", all-1, tt.path)).String(); got != tt.want {
				t.Errorf("%s of the answer is %q, want %q", tt.path, got, tt.want)
			}
		})
	}
}
