package gateway

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/e2e/internal/hubdownload"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

// trainer is a newcomer who follows the page on fine-tunes, with SmolLM2 as the fine-tune and on the CPU.
type trainer struct {
	*newcomer
	page string
	// home is the working directory. Its folder support-8b has the model.
	home string
}

func newTrainer(t *testing.T, hubURL string) *trainer {
	t.Helper()
	source, err := hubdownload.NewClientOf(realHub, os.Stdout)
	if err != nil {
		t.Fatal(err)
	}
	folder, err := source.Get(t.Context(), hubdownload.SmolLM2)
	if err != nil {
		t.Fatal(err)
	}
	tr := &trainer{newcomer: newNewcomer(t, hubURL), home: t.TempDir()}
	if err := os.CopyFS(filepath.Join(tr.home, "support-8b"), os.DirFS(folder)); err != nil {
		t.Fatal(err)
	}
	tr.page = strings.ReplaceAll(string(readRepositoryFile(t, "docs/recipes/fine-tune.md")), "\\\n", "")
	tr.env = append(tr.env, "PATH="+filepath.Join(root, "bin")+":"+filepath.Join(root, "bin/assets")+":"+os.Getenv("PATH"))
	return tr
}

// command returns the first command of the page that has a text.
func (tr *trainer) command(t *testing.T, text string) string {
	t.Helper()
	match := regexp.MustCompile(`(?m)^(?:\$ )?(kubectl .*` + regexp.QuoteMeta(text) + `.*)$`).FindStringSubmatch(tr.page)
	if match == nil {
		t.Fatalf("no command of the page has %q", text)
	}
	return match[1]
}

// run runs a command of kubectl, which must succeed and show no key.
func (tr *trainer) run(t *testing.T, command string, env ...string) string {
	t.Helper()
	output, err := runWith(t, slices.Concat(tr.env, env), "bash", "-ec", fmt.Sprintf("cd %q; %s --namespace=%s 2>&1", tr.home, command, tr.namespace))
	if err != nil || strings.Contains(output, bucketKey) {
		t.Fatalf("the command shows the key, or has failed: %v", err)
	}
	return output
}

// serve returns the request that a command of serve prints, once that has got an answer.
func (tr *trainer) serve(t *testing.T, command string) (request string) {
	t.Helper()
	_, request, _ = strings.Cut(tr.run(t, command+" --cpu --timeout=10m "+tr.gatewayFlag()), "Try it:\n")
	tr.wantChat(t, request)
	return request
}

func (tr *trainer) wantChat(t *testing.T, request string) {
	t.Helper()
	request = strings.Replace(request, `"messages"`, `"temperature": 0, "max_tokens": 1, "messages"`, 1)
	tr.wantAnswer(t, request, "[model,choices.0.message.content]", `["support-8b","Hello"]`)
}

// wantCause starts a model that cannot load. Then why must show the engine's sentence, and the words for it that the page has.
func (tr *trainer) wantCause(t *testing.T, command, sentence, words string) {
	t.Helper()
	if !strings.Contains(tr.page, "| `"+words+"` |") {
		t.Errorf("the page does not explain %q", words)
	}
	tr.run(t, command+" --cpu --wait=false "+tr.gatewayFlag())
	gangwaytesting.EventuallyWithin(t, engineWaitLimit, "the status has the cause", func(ctx context.Context) error {
		var ms workloadv1alpha1.ModelServing
		err := k8s.Get(ctx, client.ObjectKey{Namespace: tr.namespace, Name: "support-8b"}, &ms)
		if conditions := fmt.Sprint(ms.Status.Conditions); !strings.Contains(conditions, words) {
			return errors.Join(err, fmt.Errorf("want %q in %s", words, conditions))
		}
		return nil
	})
	gangwaytesting.Eventually(t, "why shows the cause", func(context.Context) error {
		output, _ := tr.gangway(t, "why", "ms/support-8b") // Its exit code says that the model is not Ready.
		if text := strings.Join(strings.Fields(output), " "); !strings.Contains(text, sentence) || !strings.Contains(text, words) || strings.Contains(text, bucketKey) {
			return fmt.Errorf("want %q and %q, and no key, in:\n%s", sentence, words, output)
		}
		return nil
	})
}

// newTrainerWithBucket has uploaded the model, and has stored a key as the page does. The hub has a base model of the same shape.
func newTrainerWithBucket(t *testing.T, key string) *trainer {
	t.Helper()
	base := hubtest.Start(t)
	t.Cleanup(func() {
		if downloads := base.Downloads("model.safetensors"); downloads != 0 {
			t.Errorf("the weights of the base model were downloaded %d times", downloads)
		}
	})
	tr := newTrainer(t, base.URL)
	folder, files := filepath.Join(tr.home, "support-8b"), hubtest.Files{"model.safetensors": make([]byte, 1000)}
	for _, name := range []string{"config.json", "tokenizer_config.json"} {
		text, err := os.ReadFile(filepath.Join(folder, name))
		if err != nil {
			t.Fatal(err)
		}
		files[name] = text
	}
	base.Push("Qwen/Qwen3-8B", files)
	endpoint := startBucket(t, tr.namespace, "support-8b", folder)
	// With these, the engine's client has no reason to ask anyone but that server.
	const onlyThisServer = " --from-literal=RUNAI_STREAMER_S3_USE_VIRTUAL_ADDRESSING=0 --from-literal=AWS_EC2_METADATA_DISABLED=true --from-literal=AWS_REGION=us-east-1"
	tr.run(t, tr.command(t, "create secret")+onlyThisServer, "AWS_ACCESS_KEY_ID="+bucketUser, "AWS_SECRET_ACCESS_KEY="+key, "AWS_ENDPOINT_URL="+endpoint)
	return tr
}

func TestVLLMFineTuneInABucket(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t)
	t.Parallel()
	tr := newTrainerWithBucket(t, bucketKey)
	request := tr.serve(t, tr.command(t, "serve s3://"))

	// Nobody has uploaded the next version.
	tr.wantCause(t, tr.command(t, "--overwrite"), "Invalid repository ID or local directory", "the directory in the bucket has no config.json")
	tr.wantChat(t, request)
}

func TestVLLMFineTuneWithAWrongKey(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t)
	t.Parallel()
	tr := newTrainerWithBucket(t, "wrong-"+bucketKey)
	tr.wantCause(t, tr.command(t, "serve s3://"), "The request signature we calculated does not match", "SignatureDoesNotMatch")
}

func TestVLLMFineTuneOnAClaim(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresVLLM(t)
	t.Parallel()
	tr := newTrainer(t, "http://"+gangwaytesting.FreeAddress(t)) // No hub listens there, and the Pods reach only the cluster.
	createClaim(t, tr.namespace, "models", tr.home)
	serve := tr.command(t, "serve pvc://")
	request := tr.serve(t, serve)

	wrong := strings.Replace(serve, "models/support-8b", "models/missing", 1) + " --name=support-8b --served-name=support-8b --overwrite"
	tr.wantCause(t, wrong, "'/mnt/weights/missing'", "the container has no such directory")
	tr.wantChat(t, request)
}

// Up to Kubernetes 1.34, the API server would leave the image out of the Pods.
func TestFineTuneInAnImage(t *testing.T) {
	gangwaytesting.Variant(t)
	t.Parallel()
	base := hubtest.Start(t)
	base.Push("org/base", hubtest.Files{"model.safetensors": make([]byte, 1000), "config.json": []byte(`{"architectures": ["LlamaForCausalLM"]}`)})
	n := newNewcomer(t, base.URL)
	pod := &corev1.Pod{Namespace: n.namespace, Name: "probe", Spec: corev1.PodSpec{
		Containers: []corev1.Container{{Name: "probe", Image: fakeEngineImage}},
		Volumes:    []corev1.Volume{{Name: "image", Image: &corev1.ImageVolumeSource{Reference: fakeEngineImage}}},
	}}
	gangwaytesting.Eventually(t, "the namespace admits Pods", func(ctx context.Context) error { return k8s.Create(ctx, pod, client.DryRunAll) })
	hasImageVolumes := slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Image != nil })

	output, _ := runWith(t, n.env, "bash", "-c", `"$@" 2>&1`, "bash", filepath.Join(root, "bin/kubectl-gangway"), "serve", "oci://registry.example/support-8b:3",
		"--like=org/base", "--cpu", "--image="+fakeEngineImage, "--wait=false", "--namespace="+n.namespace, n.gatewayFlag())
	err := k8s.Get(t.Context(), client.ObjectKey{Namespace: n.namespace, Name: "support-8b"}, &workloadv1alpha1.ModelServing{})
	if isRefused := strings.Contains(output, "enable the ImageVolume feature gate"); isRefused == hasImageVolumes || (err == nil) != hasImageVolumes {
		t.Errorf("the cluster has image volumes: %t; serve has refused: %t; reading the model gives %v", hasImageVolumes, isRefused, err)
	}
}
