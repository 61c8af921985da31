package validating_test

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/yaml"

	aiinfrav1alpha1 "github.com/gangway-serving/gangway/api/aiinfra/v1alpha1"
	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/webhooks/validating"
)

// setFields changes the fields of an object that the entries of a YAML map name.
func setFields[T any](object *T, entries string) *T {
	if err := yaml.UnmarshalStrict([]byte("{"+entries+"}"), object); err != nil {
		panic(err)
	}
	return object
}

// servingWithWeights returns a valid ModelServing with changes to its weights and to its first container.
func servingWithWeights(weights, container string) *workloadv1alpha1.ModelServing {
	ms := valid("llm").Obj()
	ms.Spec.Weights = setFields(&workloadv1alpha1.WeightsSpec{Model: "Qwen/Qwen3-8B", ClaimName: "models"}, weights)
	setFields(&ms.Spec.Template.Roles[0].EntryTemplate.Spec.Containers[0], container)
	return ms
}

// usingWeights gives a VLLMService weights instead of storage, and then changes its spec.
func usingWeights(spec string) func(*aiinfrav1alpha1.VLLMService) {
	return func(v *aiinfrav1alpha1.VLLMService) {
		v.Spec.Storage = aiinfrav1alpha1.Storage{}
		setFields(setFields(&v.Spec, "modelPath: Qwen/Qwen3-8B, weights: {claimName: models}"), spec)
	}
}

func weightsMessages() []messageCase {
	var cases []messageCase
	for _, model := range []string{
		"", "https://huggingface.co/Qwen/Qwen3-8B/", "huggingface.co/Qwen/Qwen3-8B?library=vllm", "hf://Qwen/Qwen3-8B",
		"https://huggingface.co/Qwen/Qwen3-8B/tree/refs%2Fpr%2F1", "https://huggingface.co/gpt2/tree/main", "git@hf.co:Qwen/Qwen3-8B.git",
		"https://huggingface.co/Qwen/Qwen3-8B-GGUF/blob/main/Qwen3-8B-Q8_0.gguf", "https://me:password@mirror.example/Qwen/Qwen3-8B",
		"https://huggingface.co/datasets/openai/gsm8k", "Qwen/Qwen3-8B@v1.0", "Qwen/Qwen3-8B@release/v1", "hf.co/Qwen/Qwen3-8B-GGUF:Q4_K_M",
		"Qwen/Qwen3-8B\n", "Qwen 3", "/models/qwen", "s3://bucket/qwen", "gs://bucket/qwen", "oci://registry.example/qwen:1", "registry.example/models/qwen",
	} {
		weights := fmt.Sprintf("model: %q", model)
		cases = append(cases, created("weights: "+weights, servingWithWeights(weights, "")))
	}
	for _, weights := range []string{
		"revision: main~1, claimName: My Claim, secretName: hf_token, image: Python 3",
		"hostPath: /mnt/models", `claimName: "", hostPath: /mnt/../etc`, `claimName: "", hostPath: models`, `claimName: "", hostPath: /var/lib/`,
		`claimName: "", hostPath: //etc/kubernetes`,
		`jobPod: {labels: {team: a b}, resources: {requests: {memory: 2Gi}, limits: {memory: 1Gi}}, initContainers: [{name: download}]}`,
		`include: [../config.json, ./config.json, "*.{json,safetensors}"]`,
		`additional: [{model: a/draft}, {model: a/Draft, revision: v1}, {model: Qwen/Qwen3-8B}]`,
		`additional: [{model: a/draft@v1}, {model: /adapters/a}, {model: ""}, {model: a/b, revision: main~1, include: [../a, "a,b"]}]`,
	} {
		cases = append(cases, created("weights: "+weights, servingWithWeights(weights, "")))
	}
	for _, container := range []string{
		`args: [$(MODEL_PATH), --tokenizer=a/b], env: [{name: HF_HUB_OFFLINE, value: "true"}]`,
		"args: [Qwen/Qwen3-8B]", "args: [--model-path=Qwen/Qwen3-4B]", "args: [--model, $MODEL_PATH]",
		"env: [{name: MODEL_PATH, value: /models}], volumeMounts: [{name: a, mountPath: /gangway/volume/}]",
		`command: [sh, -c, "vllm serve $MODEL --revision v1"], env: [{name: MODEL, value: Qwen/Qwen3-8B}]`,
		`command: [sh, -c, "vllm serve $MODEL_PATH --speculative-config '{\"model\": \"Qwen/Qwen3-0.6B\"}'"]`,
	} {
		cases = append(cases, created("weights with "+container, servingWithWeights("", container)))
	}
	for _, container := range []string{
		`args: [$(MODEL_PATH), --tokenizer=Qwen/Qwen3-8B, --spec-model=a/Draft, --download-dir=/data]`,
		`env: [{name: HF_HUB_OFFLINE, value: "0"}, {name: HF_HUB_CACHE, value: /data}]`,
	} {
		cases = append(cases, created("additional weights with "+container, servingWithWeights("additional: [{model: a/draft}]", container)))
	}
	for _, spec := range []string{
		"modelPath: /models/qwen", "modelPath: s3://bucket/qwen", "weights: {model: Qwen/Qwen3-4B}",
		"extraArgs: [--revision=v1, --download_dir, /data, --model=Qwen/Qwen3-8B]",
		`extraArgs: [--tokenizer=a/tokenizer, --lora-modules, sql=a/sql, local=/data/a, '{"name": "a/b", "path": "a/chat"}']`,
		"volumes: [{name: gangway-weights}], volumeMounts: [{name: a, mountPath: gangway/volume/weights}]",
		"storage: {pvcName: a, mountPath: /gangway/volume}, initContainers: [{volumeMounts: [{name: a, mountPath: /gangway/volume}]}]",
		"weights: null, modelPath: oci://registry.example/qwen:1",
	} {
		cases = append(cases, createdVLLM("weights with "+spec, usingWeights(spec)))
	}
	cases = append(cases,
		created("weights in the Pod with a container of their name", servingWithWeights(`claimName: ""`, "name: gangway-weights")),
		messageCase{"weights on the nodes under Pod Security", underPodSecurity},
		claimMessage("missing", qwen(), nil))
	for _, claim := range []string{
		"spec: {accessModes: [ReadOnlyMany]}", "spec: {accessModes: [ReadWriteOnce]}", "spec: {accessModes: [ReadWriteOncePod]}",
		"spec: {volumeMode: Block}", `metadata: {deletionTimestamp: "2026-01-01T00:00:00Z"}`,
	} {
		cases = append(cases, claimMessage(claim, qwen(usingWeights("replicas: 2")), setFields(&corev1.PersistentVolumeClaim{}, claim)))
	}
	return cases
}

func underPodSecurity() (field.ErrorList, []validating.Warning) {
	rejection := `violates PodSecurity "baseline:latest": hostPath volumes (volume "gangway-weights")`
	return validating.ModelServing(servingWithWeights(`claimName: "", hostPath: /mnt/models`, ""), validating.ClusterState{
		Volcano: validating.Present, PodTemplates: []validating.PodTemplateResult{{Paths: []string{"spec.template.roles[0].entryTemplate"}, Rejection: rejection}},
	})
}

func claimMessage(name string, model metav1.Object, claim *corev1.PersistentVolumeClaim) messageCase {
	return messageCase{"claim of weights: " + strings.TrimPrefix(name, "spec: "), func() (field.ErrorList, []validating.Warning) {
		return nil, validating.WeightsClaim(model, "models", claim, "")
	}}
}
