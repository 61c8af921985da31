package modeldetails

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/plan/state"
	"github.com/gangway-serving/gangway/plan/vllm"
)

func parse[T any](t *testing.T, manifest string) *T {
	t.Helper()
	value := new(T)
	if err := yaml.UnmarshalStrict([]byte(manifest), value); err != nil {
		t.Fatal(err)
	}
	return value
}

func wantParts(t *testing.T, value any, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if got := fmt.Sprintf("%+v", value); !strings.Contains(got, part) {
			t.Errorf("%s\nlacks %s", got, part)
		}
	}
}

func TestEachRoleWithWhatItsPluginAdds(t *testing.T) {
	m := OfModelServing(&state.Snapshot{ModelServing: parse[workloadv1alpha1.ModelServing](t, `
metadata: {name: llm}
spec:
  plugins: [{name: vllm, scope: {roles: [decode]}}]
  weights: {model: Qwen/Qwen3-8B, hostPath: /models}
  template:
    roles:
    - name: router
      entryTemplate: {spec: {containers: [{name: router, image: router:1, command: [route], args: [--port, "80"]}]}}
    - name: decode
      replicas: 2
      workerReplicas: 3
      entryTemplate:
        spec:
          containers:
          - {name: metrics, image: metrics:1}
          - {name: main, image: vllm/vllm-openai:v0.36.0, args: [--seed, "-1"], resources: {limits: {nvidia.com/gpu: 8, rdma/hca: 1}}}
status:
  weights: [{model: Qwen/Qwen3-8B, revision: main, commit: abc}]
`)})
	if diff := cmp.Diff(&Weights{"Qwen/Qwen3-8B", "main", "abc", "in /models on each node", nil}, m.Weights); diff != "" || len(m.Servers) != 3 {
		t.Fatalf("%s\n%+v", diff, m.Servers)
	}
	wantParts(t, m.Servers[0], "Role:router IsWorker:false Pods:1 Engine: Image:router:1 Weights: GPUs:[] Arguments:[[route] [--port 80]] IsCommand:true")
	wantParts(t, m.Servers[1], "Role:decode IsWorker:false Pods:2 Engine:vLLM Image:vllm/vllm-openai:v0.36.0 Weights: GPUs:[8 nvidia.com/gpu]", "[--seed -1]", "--nnodes")
	wantParts(t, m.Servers[2], "IsWorker:true Pods:6 Engine:vLLM", "--headless", "$(WORKER_INDEX)")
}

func TestAVLLMService(t *testing.T) {
	v := parse[aiinfrav1alpha1.VLLMService](t, `
metadata: {name: llm}
spec:
  image: registry.example/own:1
  modelName: chat
  modelPath: /data/qwen
  storage: {pvcName: models, mountPath: /data}
  engineArgs: {maxModelLen: 4096}
  extraArgs: [--api-key, s3cr3t]
  resources: {limits: {nvidia.com/mig-1g.10gb: 1}}
`)
	s := &vllm.Snapshot{VLLMService: v, Deployment: vllm.Deployment(v)}
	wantParts(t, OfVLLMService(s), "Engine:vLLM Image:registry.example/own:1 Weights:/data/qwen, from claim models/qwen GPUs:[1 nvidia.com/mig-1g.10gb]",
		"[--max-model-len 4096]", "[--api-key REDACTED]")

	// The Deployment keeps its template until the new weights are there.
	v.Spec.Image, v.Spec.ModelPath, v.Spec.Weights = "registry.example/own:2", "Qwen/Qwen3-8B", &workloadv1alpha1.WeightsSpec{Revision: "v2"}
	v.Status = *parse[aiinfrav1alpha1.VLLMServiceStatus](t, `{conditions: [{type: WeightsReady, status: "False"}], weights: [{model: Qwen/Qwen3-8B, revision: v1, commit: abc}]}`)
	m := OfVLLMService(s)
	wantParts(t, m, "Image:registry.example/own:2 Weights: ")
	wantParts(t, m.Weights, "Model:Qwen/Qwen3-8B Revision:v2 Commit: Location:in each Pod")
}

func TestNoSecretIsShown(t *testing.T) {
	for container, want := range map[string]string{
		`{command: [vllm, serve, a/b, --api-key, s3cr3t, s3cr3t2, --hf-token=s3cr3t3, --port, "1"]}`:                       "[--port 1]",
		`{command: [llama-server, "--api-key=s3cr3t,s3cr3t2", -m, /a.gguf]}`:                                               "Engine:llama.cpp Image: Weights:/a.gguf",
		`{command: [sh, -c, 'K=s3cr3t; exec vllm serve a/b --api-key $K s3cr3t2 --port 1']}`:                               "[[a/b] [--api-key REDACTED REDACTED] [--port 1]]",
		`{command: [sh, -c, 'HF_TOKEN=s3cr3t ./serve --api-key s3cr3t2']}`:                                                 "./serve --api-key REDACTED",
		`{command: [vllm, serve, "https://s3cr3t@a.example/b?X-Amz-Signature=s3cr3t2"]}`:                                   "Weights:https://REDACTED@a.example/b",
		`{command: [vllm, serve, "https://a.example/$(HF_TOKEN)/b"], env: [{name: HF_TOKEN, value: s3cr3t}]}`:              "Weights:https://a.example/REDACTED/b",
		`{command: [sglang, serve, --model-path, a/b, --admin-api-key, s3cr3t, --config-json, '{"password": "s3cr3t2"}']}`: "Engine:SGLang Image: Weights:a/b",
	} {
		server := serverOf(engine.Read(&corev1.PodSpec{Containers: []corev1.Container{*parse[corev1.Container](t, container)}}), 1)
		wantParts(t, server, want)
		if strings.Contains(fmt.Sprint(server), "s3cr3t") {
			t.Errorf("%s gives %+v", container, server)
		}
	}
}
