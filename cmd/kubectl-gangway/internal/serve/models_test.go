package serve

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"

	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/cli"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/family"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/manifest"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
)

// The tests in e2e/engines give each line of commands.golden to the parser of the real engine.
func TestPopularModels(t *testing.T) {
	w := newWorld(t)
	t.Setenv("HF_TOKEN", token)
	// To read the cluster for each of the many cases would take most of the time.
	r := &runner{Options: cli.NewOptions(genericiooptions.NewTestIOStreamsDiscard())}
	r.Config.Namespace, r.Config.CacheDir = &w.namespace, &home
	cluster, err := r.readCluster(t.Context())
	w.must(err)

	commands := commandsOfFamilies()
	var layouts bytes.Buffer
	table := tabwriter.NewWriter(&layouts, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "nodes x GPUs (tensor x pipeline)\t24 GB\t80 GB\t141 GB")
	for _, f := range popularModels(t) {
		w.hubCalls.Store(0)
		m, err := r.readModel(t.Context(), f.Name)
		w.must(err)
		if calls := w.hubCalls.Load(); calls > 3 || string(m.Task) != cmp.Or(f.Task, "chat") {
			t.Errorf("%s: the task is %s after %d calls to the hub, want %q after at most 3", f.Name, m.Task, calls, f.Task)
		}
		row := f.Name
		for _, pool := range pools {
			for name, parsers := range map[string]string{"vllm": f.VLLM, "sglang": f.SGLang} {
				r.desired = manifest.Options{Engine: name, Hardware: sizing.Hardware{NodeSelector: map[string]string{"pool": pool.name}}}
				d, err := r.choose(m, cluster)
				if isTooLarge(err) {
					row += map[string]string{"vllm": "\t-"}[name]
					continue
				}
				w.must(err)
				// The layouts of both engines are the same, so one of SGLang's stands for all.
				if name == "vllm" || pool.name == "80" {
					w.must(server.Client.Create(t.Context(), d.object, client.DryRunAll))
				}
				args := engineOf(d.object).Args
				if got := valueOf(args, "--tool-call-parser", "-") + " " + valueOf(args, "--reasoning-parser", "-"); got != cmp.Or(parsers, "- -") {
					t.Errorf("%s with %s has the parsers %q, want %q", f.Name, name, got, parsers)
				}
				commands[strings.Join(append([]string{name}, args...), " ")] = true
				if name == "vllm" {
					gpus := engineOf(d.object).Resources.Limits[sizing.NVIDIA]
					row += fmt.Sprintf("\t%d x %s (%s x %s)", 1+d.object.Spec.Template.Roles[0].WorkerReplicas, &gpus,
						valueOf(args, "--tensor-parallel-size", "1"), valueOf(args, "--pipeline-parallel-size", "1"))
				}
			}
		}
		fmt.Fprintln(table, row)
	}
	w.must(table.Flush())
	gangwaytesting.Golden(t, "testdata/layouts.golden", layouts.Bytes())
	gangwaytesting.Golden(t, "testdata/commands.golden", []byte(strings.Join(slices.Sorted(maps.Keys(commands)), "\n")+"\n"))
}

func valueOf(args []string, flag, otherwise string) string {
	for _, arg := range args {
		if value, has := strings.CutPrefix(arg, flag+"="); has {
			return value
		}
	}
	return otherwise
}

// commandsOfFamilies has each parser of the table, also those of no popular model.
func commandsOfFamilies() map[string]bool {
	commands := map[string]bool{}
	for _, f := range family.Table {
		for start, parsers := range map[string]family.Parsers{"vllm --enable-auto-tool-choice": f.VLLM, "sglang": f.SGLang} {
			if parsers.Tools != "" {
				commands[start+" --tool-call-parser="+parsers.Tools] = true
			}
			if parsers.Reasoning != "" {
				commands[strings.Fields(start)[0]+" --reasoning-parser="+parsers.Reasoning] = true
			}
		}
	}
	return commands
}

func TestManifests(t *testing.T) {
	w := newWorld(t)
	for file, args := range map[string][]string{
		"one-gpu":        {"Qwen/Qwen3-8B", "--node-selector=pool=80"},
		"two-nodes":      {"deepseek-ai/DeepSeek-R1-0528", "--node-selector=pool=80", "--claim=models", "--revision=v1", "--", "--kv-cache-dtype=fp8"},
		"experts":        {"deepseek-ai/DeepSeek-V3.1", "--node-selector=pool=80", "--claim=models", "--expert-parallel"},
		"experts-sglang": {"deepseek-ai/DeepSeek-V3.1", "--node-selector=pool=80", "--claim=models", "--expert-parallel", "--engine=sglang"},
		"shared-gpu":     {"Qwen/Qwen3-8B", "--node-selector=pool=80", "--host-path=/mnt/models", "--share-gpus"},
		"cpu":            {"HuggingFaceTB/SmolLM2-135M-Instruct", "--cpu"},
	} {
		c := w.serve(append([]string{"--dry-run"}, args...)...).succeeds()
		c.admitted()
		stable := strings.NewReplacer(w.namespace, "team", w.hubURL, "https://mirror.example.com")
		gangwaytesting.Golden(t, "testdata/"+file+".yaml", []byte(stable.Replace(c.stdout.String())))
	}
}

func TestGatewayOfAnotherImplementation(t *testing.T) {
	w := newWorld(t)
	w.create(fmt.Sprintf(`
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: %s}
spec: {controllerName: gateway.envoyproxy.io/gatewayclass-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: envoy}
spec: {gatewayClassName: %[1]s, listeners: [{name: web, protocol: HTTP, port: 80}]}`, w.namespace))
	w.serve(qwen, "--dry-run").fails("several Gateways could serve the model")
	w.serve(qwen, "--dry-run", "--gateway=envoy", "--allow-unauthenticated", "--served-name=qwen").
		succeeds("host: qwen3-8b."+w.namespace+".internal", "timeouts: {request: 0s}", "- --served-model-name=qwen").lacks("models:").admitted()
	w.serve("deepseek-ai/DeepSeek-V3.1", "--dry-run", "--gateway=envoy", "--allow-unauthenticated", "--expert-parallel", "--gpus=16").
		succeeds("--data-parallel-size=16", "sends all requests to the entry Pod").lacks("-lb").admitted()
	w.serve(qwen, "--dry-run", "--gateway=envoy", "--allow-unauthenticated", "--share-gpus").fails("requires Gangway's own Gateway", "has the class "+w.namespace)
}

func TestNotes(t *testing.T) {
	w := newWorld(t)
	serveFacts(w.hub, facts{Name: "org/own-code", Markers: "plain", Files: map[string]float64{"model.safetensors": 1}, Config: map[string]any{
		"model_type": "novel", "architectures": []string{"NovelForCausalLM"}, "auto_map": map[string]string{},
	}})
	for args, want := range map[string]struct{ has, lacks string }{
		"HuggingFaceTB/SmolLM2-135M-Instruct":                      {"requests with tools will fail; if the model supports tool calling, set --tool-parser", "--tool-call-parser"},
		"HuggingFaceTB/SmolLM2-135M-Instruct --tool-parser=hermes": {"- --tool-call-parser=hermes", "will fail"},
		"deepseek-ai/DeepSeek-R1-Distill-Qwen-32B":                 {"no tool-call parser for the distills", "--enable-auto-tool-choice"},
		"org/own-code":                                                               {"end the command with: -- --trust-remote-code", "\n            - --trust-remote-code"},
		"org/own-code -- --trust-remote-code":                                        {"the number of GPUs is a guess", "includes custom Python code"},
		"microsoft/Phi-4-mini-instruct":                                              {"--chat-template=/vllm-workspace/", "trust-remote-code"},
		"openai/gpt-oss-20b":                                                         {"--tool-call-parser=openai", "TIKTOKEN_ENCODINGS_BASE"},
		"CohereLabs/North-Mini-Code-1.0":                                             {"the cohere-melody", "- --tool-call-parser"},
		"CohereLabs/North-Mini-Code-1.0 --engine=sglang":                             {"- --tool-call-parser=cohere_command4", "cohere-melody"},
		"openai/gpt-oss-20b --engine=sglang":                                         {"TIKTOKEN_ENCODINGS_BASE", "each new Pod downloads"},
		"openai/gpt-oss-120b":                                                        {"each new Pod downloads 60.7 GiB", "claimName"},
		"openai/gpt-oss-120b --host-path=/var/models":                                {"hostPath: /var/models", "each new Pod downloads"},
		"deepseek-ai/DeepSeek-V3.2":                                                  {"the weights need 642.1 GiB, but node gpu-141-0 has only 500 GiB", "each new Pod downloads"},
		"openai/gpt-oss-120b --share-gpus":                                           {"on the nodes or on a claim, the model downloads 60.7 GiB at every cold start", "each new Pod downloads"},
		"Qwen/Qwen3-8B --share-gpus --claim=models":                                  {"yieldSeconds: 30", "at every cold start"},
		"Qwen/Qwen3-8B --share-gpus --replicas=3":                                    {"yield their GPUs for only one of the 3 replicas", "maxSurge"},
		"openai-community/gpt2":                                                      {"supports only text completion", "parser"},
		"meta-llama/Llama-3.3-70B-Instruct":                                          {`create secret generic hugging-face -n ` + w.namespace + ` --from-literal=HF_TOKEN="${HF_TOKEN:?}"`, "will fail"},
		"meta-llama/Llama-3.1-8B-Instruct":                                           {"without a token, only the file sizes are known", "will fail"},
		"Qwen/Qwen3-8B":                                                              {"add --context-length=32768", "secretName"},
		"Qwen/Qwen3-8B --context-length=32768":                                       {"- --max-model-len=32768", "=auto"},
		"Qwen/Qwen3-8B --context-length=99999":                                       {"the engine will reject", "=auto"},
		"Qwen/Qwen3-8B --reasoning-parser=none":                                      {"--tool-call-parser=hermes", "--reasoning-parser"},
		"Qwen/Qwen3-8B -- --tool_call_parser qwen3_xml":                              {"--enable-auto-tool-choice", "=hermes"},
		"Qwen/Qwen3-8B -- -tp 4 --max-model-len 1000":                                {"nvidia.com/gpu: 4", "--tensor-parallel-size"},
		"Qwen/Qwen3-8B -- --served-model-name=qwen":                                  {"models: [qwen]", "models: [Qwen"},
		"Qwen/QwQ-32B --gpus=1 --node-selector=pool=24":                              {"will probably not start", "parallel-size"},
		"Qwen/Qwen3-8B --gpu-memory=192 --gpu-vendor=amd":                            {"image: vllm/vllm-openai-rocm:", "nvidia"},
		"Qwen/Qwen3-8B --gpus=2 --nodes=2 --scheduler=default-scheduler":             {"scheduled individually", "volcano\n"},
		"mistralai/Devstral-Small-2507":                                              {"--load-format=mistral", "87."},
		"mistralai/Devstral-Small-2507 -- --load-format=hf":                          {"--tool-call-parser=mistral", "--config-format"},
		"Qwen/Qwen3-30B-A3B-Instruct-2507 --expert-parallel --node-selector=pool=80": {"--data-parallel-size=2", "-lb"},
		"Qwen/Qwen3-30B-A3B-Instruct-2507 --expert-parallel --gpus=2 --nodes=2":      {"--data-parallel-hybrid-lb", "multi-port"},
		"deepseek-ai/DeepSeek-V3.1 --expert-parallel --gpus=16 -- -dph":              {"--data-parallel-size=16", "multi-port"},
	} {
		w.serve(append([]string{"--dry-run"}, strings.Fields(args)...)...).succeeds(want.has).lacks(want.lacks).admitted()
	}
}

func TestRefusals(t *testing.T) {
	w := newWorld(t)
	weights := map[string]float64{"model.safetensors": 1}
	for _, f := range []facts{
		{Name: "org/gguf", Files: map[string]float64{"model-Q4_K_M.gguf": 5}},
		{Name: "org/diffusion", ConfigFile: "model_index.json", Files: weights},
		{Name: "org/onnx", Files: map[string]float64{"model.onnx": 1}},
		{Name: "org/bert", Tag: "fill-mask", Files: weights, Config: map[string]any{"architectures": []string{"BertForMaskedLM"}}},
		{Name: "org/t5", Files: weights, Config: map[string]any{"architectures": []string{"T5ForConditionalGeneration"}, "is_encoder_decoder": true}},
		{Name: "org/huge", Tag: "text-generation", Files: map[string]float64{"model.safetensors": 3000}},
	} {
		serveFacts(w.hub, f)
	}
	for args, want := range map[string]string{
		"org/gguf":      "only GGUF files",
		"org/diffusion": "neither config.json nor params.json",
		"org/onnx":      "no safetensors or PyTorch weights",
		"org/bert":      "its model card lists fill-mask, and its architecture is BertForMaskedLM): if the engine can serve it anyway, add --task",
		"org/t5":        "is not a model for chat",
		"org/huge":      "does not fit: 2794 GiB of weights + 279.4 GiB as a guess for the KV cache + 24 GiB for the engine = 3097.4 GiB, where 16 x 140.4 GiB provide 2066.7 GiB",
		"org/missing":   "has no model org/missing",
		"":              "MODEL is missing",

		"openai/gpt-oss-120b --cpu":                                        "but the largest node has 64 GiB",
		"Qwen/Qwen3-8B --node-selector=pool=none":                          "no node with pool=none offers nvidia.com/gpu or amd.com/gpu: add --cpu",
		"Qwen/Qwen3-8B --gpus=100":                                         "cannot provide 100 GPUs",
		"Qwen/Qwen3-8B --expert-parallel":                                  "is not a mixture-of-experts model: remove --expert-parallel",
		"deepseek-ai/DeepSeek-V3.1 --expert-parallel --gpus=1":             "--expert-parallel requires multiple GPUs",
		"deepseek-ai/DeepSeek-V3.1 --expert-parallel --gpus=6":             "that evenly divide its 256 experts",
		"deepseek-ai/DeepSeek-V3.1 --expert-parallel -- -tp 2":             "remove either that flag or --tensor-parallel-size=2",
		"Qwen/Qwen3-8B --gpus=0":                                           "--gpus=0 is invalid",
		"Qwen/Qwen3-8B --gpu-memory=lots":                                  "such as 24Gi or 80Gi",
		"Qwen/Qwen3-8B --claim=a --host-path=/b":                           "use only one",
		"Qwen/Qwen3-8B --share-gpus --cpu":                                 "--cpu does not use GPUs: remove one of the flags",
		"Qwen/Qwen3-8B --share-gpus --replicas=0":                          "a model with --replicas=0",
		"Qwen/Qwen3-8B --cpu --gpus=1":                                     "--cpu runs one Pod without GPUs",
		"Qwen/Qwen3-8B --cpu --engine=sglang":                              "only with vLLM",
		"Qwen/Qwen3-8B --engine=sglang --gpu-vendor=amd --gpu-memory=192":  "specify the image with --image",
		"Qwen/Qwen3-8B --name=Qwen_3":                                      `rename it, for example to "qwen-3"`,
		"Qwen/Qwen3-8B --host=https://a.example":                           "spec.gatewayRef.host",
		"Qwen/Qwen3-8B --requests=cpu=many":                                "--requests=",
		"Qwen/Qwen3-8B --tolerate=sku=gpu:NoSchedule":                      "only the key of a taint",
		"Qwen/Qwen3-8B --store-token":                                      "no token to store",
		"Qwen/Qwen3-8B --gateway=lmm":                                      "there is no Gateway",
		"Qwen/Qwen3-8B --listener=https --gateway=" + w.namespace + "/llm": `has no listener "https"`,
		"Qwen/Qwen3-8B -- vllm serve":                                      "pass only engine flags",
		"Qwen/Qwen3-8B 8":                                                  `unexpected argument "8"`,
	} {
		c := w.serve(append([]string{"--dry-run"}, strings.Fields(args)...)...)
		c.fails(want)
		c.lacks("apiVersion")
	}
}

// A value stays one value, and the text of the hub reaches neither the manifest nor the terminal.
func TestTextStaysText(t *testing.T) {
	w := newWorld(t)
	const odd = "a\"b'\n  hostNetwork: true # \x1b[2J\u2028\u0085: {"
	serveFacts(w.hub, facts{Name: "org/odd", Tag: "text-generation", Markers: odd, Files: map[string]float64{odd + ".safetensors": 1}, Config: map[string]any{
		"model_type": odd, "architectures": []string{odd}, "num_hidden_layers": 1e300, "num_attention_heads": -1,
	}})
	own := []string{"--chat-template", odd, "--seed", "1", "--x=[a, b]", "true", "~", ""}
	ms := w.serve(append([]string{"org/odd", "--dry-run", "--served-name=1e3", "--"}, own...)...).succeeds().admitted()
	args := engineOf(ms).Args
	w.must(gangwaytesting.Equal(own, args[len(args)-len(own):]))
	w.must(gangwaytesting.Equal([]string{"1e3"}, *ms.Spec.GatewayRef.Models))
	w.serve(odd, "--dry-run").fails("is not a valid model name")
	w.serve("Qwen/Qwen3-8B", "--dry-run", "--revision="+odd).fails("spec.weights.revision")
}
