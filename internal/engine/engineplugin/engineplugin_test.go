package engineplugin_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	workloadv1alpha1 "github.com/gangway-serving/gangway/api/workload/v1alpha1"
	"github.com/gangway-serving/gangway/internal/engine/engineplugin"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// expand also checks that the input stays as it is, and that EntryPorts agrees with the result.
func expand(t *testing.T, manifest string) []workloadv1alpha1.Role {
	t.Helper()
	ms := &workloadv1alpha1.ModelServing{}
	if err := yaml.UnmarshalStrict([]byte(manifest), ms); err != nil {
		t.Fatal(err)
	}
	before, expanded := ms.DeepCopy(), engineplugin.Expand(ms)
	if diff := cmp.Diff(before, ms); diff != "" {
		t.Errorf("Expand changes its argument:\n%s", diff)
	}
	roles := expanded.Spec.Template.Roles
	for i := range roles {
		if got, want := engineplugin.EntryPorts(ms, &ms.Spec.Template.Roles[i]), engineplugin.EntryPorts(expanded, &roles[i]); !slices.Equal(got, want) {
			t.Errorf("EntryPorts of %s = %v, and the template has %v", roles[i].Name, got, want)
		}
	}
	return roles
}

// Package e2e/engines gives the commands for these inputs to the real engines.
func TestGoldens(t *testing.T) {
	inputs, err := filepath.Glob("testdata/*.in.yaml")
	if err != nil || len(inputs) == 0 {
		t.Fatal("no inputs", err)
	}
	for _, input := range inputs {
		manifest, err := os.ReadFile(input)
		if err != nil {
			t.Fatal(err)
		}
		out, err := yaml.Marshal(expand(t, string(manifest)))
		if err != nil {
			t.Fatal(err)
		}
		gangwaytesting.Golden(t, strings.Replace(input, ".in.", ".out.", 1), out)
	}
}

func TestWhatTheUserWroteWins(t *testing.T) {
	const (
		name, port, details = " --served-model-name=org/m", " --port=8000", " --enable-prompt-tokens-details"
		serve, ofSGLang     = "vllm serve $(MODEL_PATH)", " --host=0.0.0.0 --enable-cache-report --enable-metrics"
		isPrefill           = "prefillDecode: {protocol: vLLM}"
	)
	for _, tc := range []struct {
		plugin, gatewayRef, container, want string
		probedPort                          int32
	}{
		{"vllm", "", "", serve + name + port + details, 8000},
		{"vllm", "", "args: [own]", "vllm serve own" + port + details, 8000},
		{"vllm", "", "args: [serve, own]", "vllm serve own" + port + details, 8000},
		{"vllm", "", "args: [--model, own]", "vllm serve --model own" + port + details, 8000},
		{"vllm", "", "args: [--model-impl, vllm]", serve + " --model-impl vllm" + name + port + details, 8000},
		{"vllm", "", "args: [--disable-access-log-for-endpoints, /health]", serve + " --disable-access-log-for-endpoints /health" + name + port + details, 8000},
		{"vllm", "", "args: [--enforce-eager, own]", "vllm serve own --enforce-eager" + port + details, 8000},
		{"vllm", "", "args: [-tp, '1', a/b]", "vllm serve a/b -tp 1" + port + details, 8000},
		{"vllm", "", "args: [--dtype, half, a/b]", "vllm serve a/b --dtype half" + port + details, 8000},
		{"vllm", "", "args: [--served-model-name, a, a/b]", serve + " --served-model-name a a/b" + port + details, 8000},
		{"vllm", "", "args: [$(MODEL_PATH)/a.gguf]", serve + "/a.gguf" + name + port + details, 8000},
		{"vllm", "models: [x]", "args: [--served_model_name, a, b, --por, '9']", serve + " --served_model_name a b --por 9" + details, 9},
		{"vllm", "", "args: [--no-enable_prompt_tokens_details]", serve + " --no-enable_prompt_tokens_details" + name + port, 8000},
		{"vllm", "", "args: [--port=$(P)], env: [{name: P, value: '9'}]", serve + " --port=$(P)" + name + details, 9},
		{"vllm", "", "args: [--port=$(P)]", serve + " --port=$(P)" + name + details, 0},
		{"vllm", "", "args: [--host=127.0.0.1]", serve + " --host=127.0.0.1" + name + details, 0},
		{"vllm", "", "ports: [{containerPort: 9}]", serve + name + " --port=9" + details, 9},
		{"vllm", "", "ports: [{name: nixl, containerPort: 5600}]", serve + name + port + details, 8000},
		{"vllm", "", "readinessProbe: {httpGet: {port: 9}}", serve + name + " --port=9" + details, 9},
		{"vllm", "port: 9", "", serve + name + " --port=9" + details, 9},
		{"vllm", "models: [a, $(HF_TOKEN), --trust-remote-code]", "", serve + " --served-model-name a $$(HF_TOKEN)" + port + details, 8000},
		{"vllm", "models: [sql, a, later]", "args: [--enable-lora, --lora-modules=sql=/s]", serve + " --enable-lora --lora-modules=sql=/s --served-model-name=a" + port + details, 8000},
		{"vllm", isPrefill, "args: [own, --kv_transfer_config, '{}']", "vllm serve own --kv_transfer_config {}" + port + details, 8000},
		{"vllm", isPrefill, "args: [--config, /c.yaml]", serve + " --config /c.yaml", 8000},
		{"vllm", "", "command: [tini, --, /bin/vllm, serve, --seed=1]", "tini -- /bin/" + serve + " --seed=1" + name + port + details, 8000},
		{"vllm", "", "command: [python3, -m, vllm.entrypoints.openai.api_server]", "python3 -m vllm.entrypoints.openai.api_server --model=$(MODEL_PATH)" + name + port + details, 8000},
		{"vllm", "", "command: [sh, -c, 'exec vllm serve m --port 9']", "sh -c exec vllm serve m --port 9", 9},
		{"vllm", "", "command: [/start], ports: [{containerPort: 9}]", "/start", 9},
		{"sglang", "models: [a, b]", "", "sglang serve $(MODEL_PATH) --served-model-name=a --port=30000" + ofSGLang, 30000},
		{"sglang", "", "args: [--model, own, --port=9]", "sglang serve --model own --port=9" + ofSGLang, 9},
		{"sglang", "", "args: [python3, -m, sglang.launch_server]", "python3 -m sglang.launch_server --model-path=$(MODEL_PATH)" + name + " --port=30000" + ofSGLang, 30000},
		{"sglang", "", "args: [bash, -c, sglang serve m]", "bash -c sglang serve m", 30000},
	} {
		t.Run(tc.gatewayRef+tc.container, func(t *testing.T) {
			c := expand(t, fmt.Sprintf(`spec: {plugins: [{name: %s}], weights: {model: org/m}, gatewayRef: {%s},
  template: {roles: [{name: prefill, entryTemplate: {spec: {containers: [{name: c, image: i, %s}]}}}]}}`,
				tc.plugin, tc.gatewayRef, tc.container))[0].EntryTemplate.Spec.Containers[0]
			if got := strings.Join(slices.Concat(c.Command, c.Args), " "); got != tc.want {
				t.Errorf("the command is\n%s, want\n%s", got, tc.want)
			}
			var probed, declared int32
			if c.StartupProbe != nil {
				probed, declared = c.StartupProbe.HTTPGet.Port.IntVal, c.Ports[0].ContainerPort
			}
			if probed != tc.probedPort || declared != tc.probedPort {
				t.Errorf("port %d is probed and %d is the first, want %d", probed, declared, tc.probedPort)
			}
		})
	}
}

func TestProbesChooseThePort(t *testing.T) {
	for container, want := range map[string]string{
		"readinessProbe: {tcpSocket: {port: 9}}":                                                 "--port=9",
		"readinessProbe: {exec: {command: [check]}}, livenessProbe: {httpGet: {port: 9}}":        "--port=9",
		"readinessProbe: {httpGet: {port: metrics}}, ports: [{name: metrics, containerPort: 9}]": "--port=9",
		"readinessProbe: {httpGet: {port: 9}}, ports: [{containerPort: 5600}]":                   "--port=9",
		"readinessProbe: {httpGet: {port: 7}}":                                                   "--port=8000",
		"livenessProbe: {tcpSocket: {port: 5600}}, ports: [{name: http, containerPort: 9}]":      "--port=9",
	} {
		role := expand(t, fmt.Sprintf(`spec: {plugins: [{name: vllm}], template: {roles: [{name: r, entryTemplate: {spec: {containers: [
  {name: vllm, args: [m], %s}, {name: proxy, ports: [{containerPort: 7}]}]}}}]}}`, container))[0]
		if args := role.EntryTemplate.Spec.Containers[0].Args; !slices.Contains(args, want) {
			t.Errorf("%s: the arguments %v lack %s", container, args, want)
		}
	}
}

func TestPrefillListensWhereTheGatewayCallsIt(t *testing.T) {
	const annotation = "metadata: {annotations: {sglang.ai/bootstrap-port: '9001'}},"
	for name, tc := range map[string]struct{ metadata, container, want string }{
		"the route's port":   {want: "--port=8000"},
		"a port of its own":  {container: "ports: [{containerPort: 9}]", want: "--port=9"},
		"the bootstrap port": {metadata: annotation, want: "--disaggregation-bootstrap-port=9001"},
	} {
		role := expand(t, fmt.Sprintf(`spec: {plugins: [{name: sglang}], gatewayRef: {port: 8000, prefillDecode: {protocol: SGLang}},
  template: {roles: [{name: prefill, entryTemplate: {%s spec: {containers: [
  {name: exporter, ports: [{containerPort: 9400}]}, {name: sglang, args: [m], %s}]}}}]}}`, tc.metadata, tc.container))[0]
		if args := role.EntryTemplate.Spec.Containers[1].Args; !slices.Contains(args, tc.want) {
			t.Errorf("%s: the arguments %v lack %s", name, args, tc.want)
		}
	}
}

func TestSidecarsOfWorkersDoNotWaitForAServer(t *testing.T) {
	const probes = "startupProbe: {httpGet: {port: 7}}, readinessProbe: {httpGet: {port: 7}}, livenessProbe: {httpGet: {port: 7}}"
	role := expand(t, fmt.Sprintf(`spec: {plugins: [{name: vllm}], template: {roles: [{name: r, workerReplicas: 1, entryTemplate: {spec: {
  initContainers: [{name: native, restartPolicy: Always, %[1]s}], containers: [{name: vllm, args: [m]}, {name: proxy, %[1]s}]}}}]}}`, probes))[0]
	native, proxy := role.WorkerTemplate.Spec.InitContainers[0], role.WorkerTemplate.Spec.Containers[1]
	if proxy.StartupProbe != nil || proxy.ReadinessProbe != nil || proxy.LivenessProbe != nil {
		t.Error("the worker's proxy has a probe")
	}
	if native.StartupProbe == nil || native.ReadinessProbe != nil || native.LivenessProbe != nil {
		t.Error("the worker's native sidecar must have its startup probe and no other")
	}
	if role.EntryTemplate.Spec.Containers[1].ReadinessProbe == nil {
		t.Error("the entry's proxy has lost its probe")
	}
}
