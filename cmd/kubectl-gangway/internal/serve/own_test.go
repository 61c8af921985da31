package serve

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

const (
	likeQwen  = "--like=" + qwen
	bucketURL = "s3://models/support-8b"
	bucketKey = "theKeyOfTheBucket"
)

// ownObjects are what the user's own weights need, with the names of the manual.
const ownObjects = `
apiVersion: v1
kind: Secret
metadata: {name: s3}
stringData: {AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: ` + bucketKey + `}
---
apiVersion: v1
kind: Secret
metadata: {name: google}
stringData: {key.json: ` + bucketKey + `}
---
apiVersion: v1
kind: Secret
metadata: {name: registry}
type: kubernetes.io/dockerconfigjson
stringData: {.dockerconfigjson: "{}"}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: models}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: models}
spec: {accessModes: [ReadWriteMany], resources: {requests: {storage: 1Ti}}}`

// qwenFolder returns a folder named support-8b that has only a configuration of Qwen3-8B, and further files.
func qwenFolder(t *testing.T, namesAndTexts ...string) string {
	t.Helper()
	models := popularModels(t)
	config := models[slices.IndexFunc(models, func(f facts) bool { return f.Name == qwen })].Config
	config["vocab_size"] = 151936
	text, err := json.Marshal(config)
	folder := filepath.Join(t.TempDir(), "support-8b")
	if err == nil {
		err = os.Mkdir(folder, 0o700)
	}
	for file := range slices.Chunk(append([]string{"config.json", string(text)}, namesAndTexts...), 2) {
		if err == nil {
			err = os.WriteFile(filepath.Join(folder, file[0]), []byte(file[1]), 0o600)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return folder
}

func TestManifestsForOwnWeights(t *testing.T) {
	w := newWorld(t)
	w.create(ownObjects)
	for file, args := range map[string][]string{
		"own-bucket": {bucketURL, "--secret=s3"},
		"own-google": {"gs://models/support-8b/", "--secret=google", "--service-account=models"},
		"own-claim":  {"pvc://models/tuned/support-8b"},
		"own-image":  {"oci://registry.example:5000/models/support-8b:3//models", "--secret=registry"},
	} {
		before := w.hubCalls.Load()
		c := w.serve(append([]string{"--dry-run", likeQwen, "--node-selector=pool=80"}, args...)...).succeeds("maxSurge: 1").lacks(bucketKey, "note:", w.hubURL)
		if calls := w.hubCalls.Load() - before; calls > 5 {
			t.Errorf("%s took %d calls to the hub, want at most 5", file, calls)
		}
		gangwaytesting.Golden(t, "testdata/"+file+".yaml", []byte(strings.ReplaceAll(c.stdout.String(), w.namespace, "team")))

		// An API server that does not know a kind of volume would drop it in silence.
		template := c.admitted().Spec.Template.Roles[0].EntryTemplate
		pod := &corev1.Pod{Spec: *template.Spec.DeepCopy()}
		pod.Namespace, pod.Name = w.namespace, file
		w.must(server.Client.Create(t.Context(), pod, client.DryRunAll))
		if hasImage := slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Image != nil }); hasImage != (file == "own-image") {
			t.Errorf("%s: the API server has kept the volumes %+v", file, pod.Spec.Volumes)
		}
	}
}

// Each Pod of a replica loads its part of the weights, so the workers need all that the entry has.
func TestEachPodReachesOwnWeights(t *testing.T) {
	w := newWorld(t)
	w.create(ownObjects)
	for _, engine := range []string{"vllm", "sglang"} {
		for _, tt := range []struct{ url, flag, model, access string }{
			{bucketURL, "--secret=s3", bucketURL, `"envFrom":[{"secretRef":{"name":"s3"}}]`},
			{"pvc://models/support-8b", "--service-account=models", "/mnt/weights/support-8b", `{"claimName":"models","readOnly":true}`},
			{"oci://registry.example/support-8b:3", "--secret=registry", "/mnt/weights", `"imagePullSecrets":[{"name":"registry"}]`},
		} {
			ms := w.serve(tt.url, tt.flag, "--like=deepseek-ai/DeepSeek-R1-0528", "--engine="+engine, "--node-selector=pool=80", "--dry-run").succeeds().admitted()
			role := engineplugin.Expand(ms).Spec.Template.Roles[0]
			for _, pod := range []corev1.PodSpec{role.EntryTemplate.Spec, role.WorkerTemplate.Spec} {
				command := strings.Join(slices.Concat(pod.Containers[0].Command, pod.Containers[0].Args), " ")
				text, _ := json.Marshal(pod)
				if !strings.Contains(command, engine+" serve "+tt.model+" ") || !strings.Contains(command, "--served-model-name=support-8b") || !strings.Contains(string(text), tt.access) {
					t.Errorf("%s: want the model %s under the name support-8b, and %s, in %s", tt.url, tt.model, tt.access, text)
				}
			}
		}
	}
}

func TestFolderNeedsNoHub(t *testing.T) {
	w := newWorld(t)
	w.create(ownObjects)
	t.Setenv("HF_ENDPOINT", "no URL")
	serve := func(like string, more ...string) *call {
		return w.serve(append([]string{"pvc://models/support-8b", "--dry-run", "--like=" + like}, more...)...)
	}
	bare := qwenFolder(t)
	for _, like := range []string{bare, bare + "/", filepath.Join(bare, "config.json"), "~/support-8b"} {
		t.Setenv("HOME", filepath.Dir(bare))
		serve(like).succeeds("like support-8b, for chat", "15.6 GiB is estimated", "parsers are a guess", "--tool-call-parser=hermes").admitted()
	}
	serve(qwenFolder(t, "model.safetensors.index.json", `{"metadata": {"total_size": 21474836480}, "weight_map": {"a": "model-00001-of-00004.safetensors"}}`,
		"chat_template.jinja", "<tool_call> <function= <parameter=")).succeeds("20 GiB, read from the claim", "--tool-call-parser=qwen3_coder").lacks("is estimated from", "a guess")
	serve(qwenFolder(t, "tokenizer.json", "{}", "tokenizer_config.json", "{}")).succeeds("for completion")
	serve(bare, "--task=embedding").succeeds("--runner=pooling").lacks("parsers are a guess")
	serve(qwenFolder(t, "config.json", `{"architectures": ["LlamaForCausalLM"]}`)).fails("add the weights or model.safetensors.index.json")
}

func TestOwnWeightsWithOtherFlags(t *testing.T) {
	gangwaytesting.Variant(t)
	w := newWorld(t)
	w.create(ownObjects)
	t.Setenv("HF_TOKEN", token)
	serve := func(args ...string) *call { return w.serve(append([]string{"--dry-run", likeQwen}, args...)...) }
	for _, tt := range []struct{ args, has, lacks []string }{
		{[]string{"s3://models/Support_8B"}, []string{"name: support-8b\n", "models: [Support_8B]", "have no credentials for the bucket"}, nil},
		{[]string{"s3://models/support/v3", "--name=support", "--served-name=acme/support"}, []string{"name: support\n", "models: [acme/support]"}, nil},
		{[]string{"S3://models/März 2: a, b"}, []string{`- "s3://models/M\u00e4rz 2: a, b"`}, nil},
		{[]string{"pvc://models"}, []string{"name: models\n", "- /mnt/weights\n"}, nil},
		{[]string{"oci://registry.example/support@sha256:" + strings.Repeat("a", 64)}, []string{"models: [support]"}, []string{"imagePullSecrets"}},
		{[]string{"az://models/support", "--service-account=models"}, []string{"--env=AZURE_STORAGE_ACCOUNT_NAME"}, []string{"have no credentials"}},
		{[]string{bucketURL, "--cpu"}, []string{"vllm[runai]", "maxSurge: 1"}, nil},
		{[]string{bucketURL, "--share-gpus"}, []string{"at every cold start", "yieldSeconds"}, []string{"maxSurge", "--host-path"}},
		{[]string{"pvc://models/support", "--share-gpus"}, []string{"yieldSeconds"}, []string{"at every cold start"}},
		{[]string{bucketURL, "--env=RUNAI_STREAMER_MEMORY_LIMIT=-1"}, []string{`value: "-1"`}, []string{"largest tensor"}},
		{[]string{bucketURL, "--like=meta-llama/Llama-3.1-8B-Instruct"}, []string{"llama3_json"}, []string{"hugging-face", "HF_"}},
		{[]string{bucketURL, "--like=mistralai/Devstral-Small-2507"}, nil, []string{"--load-format"}},
		{[]string{bucketURL, "--secret=later"}, []string{`has no Secret "later"`, `AWS_SECRET_ACCESS_KEY="$AWS_SECRET_ACCESS_KEY"`}, []string{"HF_TOKEN"}},
	} {
		serve(tt.args...).succeeds(tt.has...).lacks(tt.lacks...).admitted()
	}

	w.create(`
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: other}
spec: {gatewayClassName: other, listeners: [{name: web, protocol: HTTP, port: 80}]}`)
	serve(bucketURL, "--like="+qwenFolder(t), "--gateway=other", "--allow-unauthenticated").succeeds("- --served-model-name=support-8b").admitted()
}

func TestClaimThatOneNodeCanMount(t *testing.T) {
	w := newWorld(t)
	for name, mode := range map[string]string{"node": "ReadWriteOnce", "pod": "ReadWriteOncePod"} {
		w.create(fmt.Sprintf("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s}, spec: {accessModes: [%s], resources: {requests: {storage: 1Ti}}}}", name, mode))
		serve := func(args ...string) *call {
			return w.serve(append([]string{"pvc://" + name + "/support", likeQwen, "--dry-run"}, args...)...)
		}
		serve().succeeds("is " + mode + ", so an update stops the old Pod").lacks("maxSurge")
		serve("--nodes=2").fails("a replica spans 2 nodes", "ReadOnlyMany")
	}
	w.serve("pvc://pod/support", likeQwen, "--replicas=2").fails("only one of the 2 replicas")
	w.serve("pvc://node/support", likeQwen, "--replicas=2", "--dry-run").succeeds("replicas can start only on the node")
	w.serve("pvc://node/support", likeQwen, "--cpu", "--node-selector=kubernetes.io/hostname=a", "--dry-run").succeeds("maxSurge: 1").lacks("ReadWriteOnce")
}

func TestRefusalsOfOwnWeights(t *testing.T) {
	w := newWorld(t)
	w.create(ownObjects)
	adapter := t.TempDir()
	w.must(os.WriteFile(filepath.Join(adapter, "adapter_config.json"), []byte("{}"), 0o600))
	for want, args := range map[string][]string{
		"the scheme ftp:// is unknown: use s3://":                                      {"ftp://user:" + bucketKey + "@host/model", likeQwen},
		"contains quotes":                                                              {`"` + bucketURL + `"`, likeQwen},
		"store the key in a Secret":                                                    {"s3://id:" + bucketKey + "@models/support", likeQwen},
		"replace the variable with its value":                                          {"pvc://models/$(AWS_SECRET_ACCESS_KEY)", likeQwen},
		"specify its base model, as in --like":                                         {bucketURL},
		"--like applies only to your own weights":                                      {qwen, likeQwen},
		"cannot read a directory on this machine":                                      {"./support-8b"},
		"has no config.json: copy":                                                     {bucketURL, "--like=" + t.TempDir()},
		"no such file or directory; specify a directory that contains":                 {bucketURL, "--like=./nowhere"},
		"a local directory, use a path, as":                                            {bucketURL, "--like=models/support-8b"},
		"the value must be a model on Hugging Face or a local":                         {bucketURL, "--like=s3://id:" + bucketKey + "@models"},
		"merge the adapter":                                                            {bucketURL, "--like=" + adapter},
		`config.json" is not valid JSON (line 2)`:                                      {bucketURL, "--like=" + qwenFolder(t, "config.json", "{\n// mine\n}")},
		"--claim and --host-path cache":                                                {bucketURL, likeQwen, "--claim=models"},
		"does not need a download: remove the flag":                                    {"pvc://models", likeQwen, "--host-path=/mnt"},
		"--like=OWNER/NAME@REVISION":                                                   {bucketURL, likeQwen, "--revision=v1"},
		"--store-token applies only to weights from the Hugging Face Hub":              {bucketURL, likeQwen, "--store-token"},
		"a claim does not need them":                                                   {"pvc://models", likeQwen, "--secret=s3"},
		"--secret is not a valid object name: specify the lowercase name of an object": {bucketURL, likeQwen, "--secret=" + bucketKey},
		"specify the Secret with --secret":                                             {bucketURL, likeQwen, "--env=AWS_SECRET_ACCESS_KEY=" + bucketKey},
		"flag would override":                                                          {bucketURL, likeQwen, "--", "--model=other"},
		`no Secret "other": correct --secret, or run`:                                  {bucketURL, likeQwen, "--secret=other"},
		`no ServiceAccount "other"`:                                                    {bucketURL, likeQwen, "--service-account=other"},
		`no PersistentVolumeClaim "other"`:                                             {"pvc://other/support", likeQwen},
		`does not contain credentials for gs://`:                                       {"gs://models/support", likeQwen, "--secret=s3"},
		`create secret docker-registry s3 `:                                            {"oci://registry.example/support:3", likeQwen, "--secret=s3"},
	} {
		c := w.serve(append([]string{"--wait=false"}, args...)...)
		c.fails(want)
		c.lacks(bucketKey)
	}
	w.wantNoModel()
	w.serve(bucketURL, likeQwen, "--secret=s3", "--wait=false").succeeds("ms/support-8b created").lacks(bucketKey)
	w.serve(bucketURL, likeQwen, "--secret=s3", "--wait=false").succeeds("ms/support-8b unchanged")
}

func TestBucketWithAnIdentityBehindAProxy(t *testing.T) {
	w := newWorld(t)
	w.create(`
apiVersion: v1
kind: Secret
metadata: {name: way-out}
stringData: {HTTPS_PROXY: "http://me:hunter2@proxy.example.com:3128"}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: identity}`)
	args := []string{"s3://models/support-8b", "--like=" + qwenFolder(t), "--proxy=http://proxy.example.com:3128", "--secret=way-out", "--wait=false"}
	w.serve(args...).fails("does not contain credentials for s3://")
	w.serve(append(args, "--service-account=identity")...).succeeds("created").lacks("hunter2")
}
