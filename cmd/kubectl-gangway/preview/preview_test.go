package preview_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/utils/clock"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/preview"
	"github.com/gangway-serving/gangway/internal/kube/nodeinventory"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// result is the output of a command.
type result struct {
	stdout, stderr string
	code           int
}

func (r result) String() string { return fmt.Sprintf("%s%sexit code %d\n", r.stdout, r.stderr, r.code) }

// plan runs kubectl gangway plan at a fixed time.
func plan(ctx context.Context, stdin io.Reader, args ...string) result {
	return run(ctx, clocktesting.NewFakePassiveClock(time.Date(2026, 10, 1, 12, 0, 0, 0, time.UTC)), stdin, args...)
}

func run(ctx context.Context, now clock.PassiveClock, stdin io.Reader, args ...string) result {
	return runWithInventory(ctx, now, nil, stdin, args...)
}

func runWithInventory(ctx context.Context, now clock.PassiveClock, inventory *nodeinventory.Inventory, stdin io.Reader, args ...string) result {
	var stdout, stderr bytes.Buffer
	o := cli.NewOptions(genericiooptions.IOStreams{In: stdin, Out: &stdout, ErrOut: &stderr})
	o.Clock = now
	root := &cobra.Command{Use: "kubectl gangway", SilenceErrors: true, SilenceUsage: true}
	o.AddFlags(root)
	root.AddCommand(preview.NewCommand(o, inventory))
	code := cli.Execute(ctx, root, append([]string{"plan"}, args...), &stderr)
	return result{stdout.String(), stderr.String(), code}
}

// withoutCluster makes every attempt to contact a cluster fail.
func withoutCluster(t *testing.T) {
	t.Helper()
	t.Setenv("KUBECONFIG", filepath.Join(t.TempDir(), "none"))
}

// TestGoldens applies each testdata/*/input.yaml to the objects in the folder existing next to it.
func TestGoldens(t *testing.T) {
	checkGoldens(t, "testdata/*/input.yaml")
}

// These are apart because TestGoldensWithCluster cannot repeat them: the name of a Job depends on the UID of its model.
func TestGoldensOfWeights(t *testing.T) {
	checkGoldens(t, "testdata/weights/*/input.yaml")
}

func checkGoldens(t *testing.T, pattern string) {
	t.Helper()
	withoutCluster(t)
	inputs, err := filepath.Glob(pattern)
	if err != nil || len(inputs) == 0 {
		t.Fatal("no inputs", err)
	}
	for _, input := range inputs {
		dir := filepath.Dir(input)
		t.Run(filepath.Base(dir), func(t *testing.T) {
			existing := filepath.Join(dir, "existing")
			if _, err := os.Stat(existing); err != nil {
				existing = t.TempDir()
			}
			got := plan(t.Context(), nil, "-f", input, "--from-dir", existing)
			gangwaytesting.Golden(t, filepath.Join(dir, "output.golden"), []byte(got.String()))
		})
	}
}

func TestAutoscalerKeepsItsReplicas(t *testing.T) {
	withoutCluster(t)
	got := plan(t.Context(), nil, "-f", "testdata/autoscaler/llama.yaml", "--from-dir=testdata/autoscaler/existing")
	if got.code != 0 || !strings.Contains(got.stdout, `spec.replicas: remains 4, because ModelAutoscaler "llama" sets it`) {
		t.Error(got)
	}
}

const canary = "../../../config/samples/rollout-canary.yaml"

func TestOutputFormats(t *testing.T) {
	withoutCluster(t)
	for _, format := range []string{"json", "yaml", "wide"} {
		got := plan(t.Context(), nil, "-f", "testdata/new-image/input.yaml", "--from-dir=testdata/new-image/existing", "-o", format)
		gangwaytesting.Golden(t, "testdata/new-image/output."+format, []byte(got.String()))
	}
}

// TestInputs reads the same object in all ways of kubectl apply.
func TestInputs(t *testing.T) {
	withoutCluster(t)
	empty, nested := t.TempDir(), t.TempDir()
	manifest, err := os.ReadFile(canary)
	if err != nil {
		t.Fatal(err)
	}
	for name, data := range map[string][]byte{
		"models/canary.yaml": manifest,
		"kustomization.yaml": []byte("resources: [models/canary.yaml]"),
	} {
		file := filepath.Join(nested, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, data, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want := plan(t.Context(), nil, "--from-dir", empty, "-f", canary)
	if want.code != 2 || !strings.Contains(want.stdout, "4 created") {
		t.Fatal(want)
	}
	for _, args := range [][]string{{"-f", "-"}, {"-f", filepath.Join(nested, "models")}, {"-k", nested}} {
		if got := plan(t.Context(), bytes.NewReader(manifest), append(args, "--from-dir", empty)...); got != want {
			t.Errorf("%v:\n%v\nwant:\n%v", args, got, want)
		}
	}
	// With -R, the kustomization is an object, too.
	if got := plan(t.Context(), nil, "-R", "-f", filepath.Join(nested, "models"), "--from-dir", empty); got != want {
		t.Errorf("-R:\n%v", got)
	}
}

// TestErrors checks that errors are on one line.
func TestErrors(t *testing.T) {
	withoutCluster(t)
	empty := t.TempDir()
	for _, test := range []struct {
		args []string
		want string
	}{
		{nil, "the input is missing: add -f FILENAME or -k DIRECTORY"},
		{[]string{"-f", canary, "-k", "."}, "-f and -k cannot be used together"},
		{[]string{"-f", canary, "-o", "xml"}, "--output=xml is invalid: use one of json, yaml, wide"},
		{[]string{"-f", canary, "--force-conflicts"}, "--force-conflicts requires --server-side"},
		{[]string{"-f", "missing.yaml"}, `the path "missing.yaml" does not exist`},
		{[]string{"-f", "../../../go.mod"}, `"../../../go.mod" is not a manifest: json: cannot unmarshal string`},
		{[]string{"-f", "../../../config/rbac/role.yaml"}, `the input contains no ModelServing or VLLMService, only ClusterRole "gangway", Role "gangway"`},
		{[]string{"-f", canary, "--from-dir=missing"}, "--from-dir=missing: there is no such directory; if nothing is deployed yet, use an empty directory"},
		{[]string{"-f", canary, "--from-dir=preview_test.go"}, "--from-dir=preview_test.go: this is not a directory"},
		{[]string{"-f", canary, "--from-dir", empty, "--namespace=team-a"}, `ModelServing "rollout-canary" has the namespace "default", but --namespace is "team-a": remove the flag, or correct one of them`},
	} {
		got := plan(t.Context(), nil, test.args...)
		if want := (result{stderr: "error: " + test.want + "\n", code: 1}); got != want {
			t.Errorf("%v:\n%v\nwant:\n%v", test.args, got, want)
		}
	}
}

// An object with a UID was read from a cluster. Its Pods are those in the directory: here none.
func TestEarlierChangeIsNotComplete(t *testing.T) {
	withoutCluster(t)
	manifest, err := os.ReadFile("testdata/unchanged/existing/llama.yaml")
	if err != nil {
		t.Fatal(err)
	}
	state := filepath.Join(t.TempDir(), "state.yaml")
	if err := os.WriteFile(state, bytes.Replace(manifest, []byte("metadata:\n"), []byte("metadata:\n  uid: a-b-c\n"), 1), 0o644); err != nil {
		t.Fatal(err)
	}
	want := result{stdout: `ms/llama would be unchanged
  An earlier change is still in progress. The controllers will continue with it:
  Pods:        8 created

  STEP   SERVINGGROUPS      PODS        REASON   SERVING
  1      llama-0, llama-1   8 created   Create   0 of 2
`}
	if got := plan(t.Context(), nil, "-f", "testdata/unchanged/input.yaml", "--from-dir", filepath.Dir(state)); got != want {
		t.Errorf("got:\n%v\nwant:\n%v", got, want)
	}
}

func TestMoveFromKthena(t *testing.T) {
	withoutCluster(t)
	got := plan(t.Context(), nil, "--from-kthena", "--from-dir=testdata/kthena")
	gangwaytesting.Golden(t, "testdata/kthena/output.golden", []byte(got.String()))
	if got := plan(t.Context(), nil, "--from-kthena", "--from-dir=testdata/kthena", "-n", "same"); got.code != 0 || !strings.Contains(got.stderr, "0 of 1") {
		t.Errorf("for the model that stays as it is:\n%v", got)
	}
}

func TestUnknownGatewayIsNotTakenForAnotherImplementation(t *testing.T) {
	withoutCluster(t)
	manifest, err := os.ReadFile("testdata/gateway/input.yaml")
	if err != nil {
		t.Fatal(err)
	}
	manifest = bytes.ReplaceAll(manifest, []byte("sectionName: http"), []byte("sectionName: http, transferParams: Remove, scaleToZero: {}"))
	got := plan(t.Context(), bytes.NewReader(manifest), "-f", "-", "--from-dir", t.TempDir())
	if got.code != 2 || strings.Contains(got.stdout, "data plane") || strings.Contains(got.stdout, "this Gateway") {
		t.Error(got)
	}
}

func TestOnlyGatewaysOfOtherClassesGetWarningsAboutModels(t *testing.T) {
	withoutCluster(t)
	gateway := func(class string) string {
		return manifestOf("gateway.networking.k8s.io/v1", "Gateway", "gatewayClassName: "+class+", listeners: [{name: http, protocol: HTTP, port: 80}]")
	}
	model := modelWith("replicas: 2, gatewayRef: {name: llm, sectionName: http, host: llm.example.com, models: [qwen], aliases: [chat]}")
	for name, tc := range map[string]struct {
		existing, input string
		warns           bool
	}{
		"Gangway's own":                 {gateway("gangway"), model, false},
		"one that is in no file":        {"", model, false},
		"another class":                 {gateway("istio"), model, true},
		"another class in the input":    {"", gateway("istio") + model, true},
		"the input moves it to Gangway": {gateway("istio"), gateway("gangway") + model, false},
	} {
		if got := planManifests(t, tc.existing, tc.input); got.code != 2 || strings.Contains(got.stdout, "Warning") != tc.warns {
			t.Errorf("%s: want warnings: %t, got:\n%v", name, tc.warns, got)
		}
	}
}

func TestInvalidEarlierManifestIsLeftOutWithANote(t *testing.T) {
	withoutCluster(t)
	got := planManifests(t, modelWith(`replicas: "2"`), modelWith("replicas: 2"))
	if got.code != 2 || !strings.Contains(got.stderr, "so the plan ignores it: spec.replicas: Invalid value") {
		t.Error(got)
	}
}
