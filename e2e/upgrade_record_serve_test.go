//go:build !kind

package e2e

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
)

// formsOfServe has the arguments of serve for each model. oci:// is missing, because the local cluster has no image volumes.
var formsOfServe = map[string]string{
	"one-gpu":    "org/dense --gpu-memory=80",
	"cpu":        "org/dense --cpu",
	"sglang":     "org/dense --gpu-memory=80 --engine=sglang --claim=models",
	"two-nodes":  "org/dense --gpu-memory=80 --gpus=2 --nodes=2 --claim=models -- --kv-cache-dtype=fp8",
	"experts":    "org/experts --gpu-memory=80 --gpus=2 --expert-parallel --claim=models",
	"shared-gpu": "org/dense --gpu-memory=80 --share-gpus --host-path=/mnt/models",
	"restricted": "org/dense --gpu-memory=80 --restricted --limits=cpu=2,memory=16Gi --env=VLLM_LOGGING_LEVEL=DEBUG --proxy=http://proxy.example:3128",
	"adapter":    "org/adapter --gpu-memory=80",
	"own-bucket": "s3://models/tuned --gpu-memory=80 --like=org/dense --secret=bucket",
	"own-claim":  "pvc://models/tuned --gpu-memory=80 --like=org/dense",
}

// TestRecordModelsOfServe leaves the models that kubectl gangway serve of a release writes.
// TestUpgradeKeepsModelsOfServe of package controllers goes on from there.
func TestRecordModelsOfServe(t *testing.T) {
	if *record == "" {
		t.Skip("there is no --record")
	}
	ns, hub := namespace(t), startHubOfServe(t)
	class := &gatewayv1.GatewayClass{
		Name: "gangway", Spec: gatewayv1.GatewayClassSpec{ControllerName: "gangway.dev/gateway-controller"},
	}
	gateway := httpGateway(ns, "llm")
	gateway.Spec.GatewayClassName = "gangway"
	create(t, class, gateway, &corev1.Secret{
		Namespace: ns, Name: "bucket",
		StringData: map[string]string{"AWS_ACCESS_KEY_ID": "id", "AWS_SECRET_ACCESS_KEY": "key"},
	})
	defer remove(t, class)
	createClaim(t, ns, "models")

	var ms *workloadv1alpha1.ModelServing
	for name, form := range formsOfServe {
		args := append([]string{
			"serve", "--kubeconfig=" + kubeconfig, "--namespace=" + ns, "--name=" + name, "--served-name=" + name,
			"--gateway=llm", "--allow-unauthenticated", "--wait=false",
		}, strings.Fields(form)...)
		serve := exec.CommandContext(t.Context(), filepath.Join(filepath.Dir(*manager), "kubectl-gangway"), args...)
		serve.Env = []string{"HF_ENDPOINT=" + hub, "HOME=" + t.TempDir()} // No token or proxy of this machine may get into the record.
		if out, err := serve.CombinedOutput(); err != nil {
			t.Fatalf("serve %s: %v: %s", form, err, out)
		}
		ms = &workloadv1alpha1.ModelServing{}
		if err := k8s.Get(t.Context(), client.ObjectKey{Namespace: ns, Name: name}, ms); err != nil {
			t.Fatal(err)
		}
		if ms.Spec.Weights != nil {
			finishDownload(t, ms, firstCommit)
		}
		waitStatus(t, ms, name+" is available", func(s *workloadv1alpha1.ModelServingStatus) bool { return s.AvailableReplicas == 1 })
	}
	waitUnchanged(t, ms)
	recordNamespace(t, ns, "models-of-serve.yaml")
}

// startHubOfServe returns the URL of a hub with what serve reads of the models in formsOfServe, and of org/8b.
func startHubOfServe(t *testing.T) string {
	t.Helper()
	const (
		dimensions = `"num_hidden_layers": 28, "num_attention_heads": 16, "num_key_value_heads": 8, "hidden_size": 1024, ` +
			`"intermediate_size": 3072, "max_position_embeddings": 40960, "head_dim": 128`
		tokenizer = `{"chat_template": "<tool_call> </think> add_generation_prompt enable_thinking <think> </think>"}`
	)
	mux := http.NewServeMux()
	add := func(model string, bytes int64, weightsFile, configFile, config string) {
		siblings := []any{map[string]any{"rfilename": weightsFile, "size": bytes}}
		for file, content := range map[string]string{configFile: config, "tokenizer_config.json": tokenizer} {
			siblings = append(siblings, map[string]any{"rfilename": file, "size": len(content)})
			mux.HandleFunc("/"+model+"/resolve/"+firstCommit+"/"+file, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, content) })
		}
		mux.HandleFunc("/api/models/"+model+"/revision/", func(w http.ResponseWriter, _ *http.Request) {
			_ = json.NewEncoder(w).Encode(map[string]any{"sha": firstCommit, "pipeline_tag": "text-generation", "siblings": siblings})
		})
	}
	dense := `{"model_type": "qwen3", "architectures": ["Qwen3ForCausalLM"], ` + dimensions + `}`
	add("org/8b", 16.4e9, "model.safetensors", "config.json", dense)
	add("org/70b", 141e9, "model.safetensors", "config.json", dense)
	add("org/dense", 1<<30, "model.safetensors", "config.json", dense)
	add("org/experts", 1<<30, "model.safetensors", "config.json",
		`{"model_type": "qwen3_moe", "architectures": ["Qwen3MoeForCausalLM"], "moe_intermediate_size": 768, `+dimensions+`}`)
	add("org/adapter", 1<<30, "adapter_model.safetensors", "adapter_config.json", `{"peft_type": "LORA", "base_model_name_or_path": "org/dense", "r": 16}`)
	hub := httptest.NewServer(mux)
	t.Cleanup(hub.Close)
	return hub.URL
}
