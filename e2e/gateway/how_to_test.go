package gateway

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tidwall/gjson"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/gangway-serving/gangway/internal/podmeta"
	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/hubtest"
)

const guideModel = "HuggingFaceTB/SmolLM2-135M-Instruct"

func TestVLLMImageFollowsTheGuideToAnExpiredToken(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	requiresVLLM(t) // The downloads use its Python.
	t.Parallel()
	const image = "--image=" + fakeEngineImage
	g := newGuideWithoutKeys(t, image)
	g.hub.Gate(guideModel, "hf_expired")
	g.mustRun(t, "HF_TOKEN=hf_expired\nkubectl gangway serve "+guideModel+" --cpu --name=chat --served-name=chat --overwrite --wait=false --store-token "+image)
	g.mustRun(t, finishRollout)

	g.hub.Gate(guideModel, "hf_new")
	commit := g.hub.Push(guideModel, filesOf("newer", 1))
	g.open(t, "guide/cache-weights.md")
	g.replace(t, "COMMIT", commit)
	g.follow(t, "Update to a newer commit")
	g.awaitOutput(t, "kubectl gangway why chat", "check that HF_TOKEN is valid")
	g.awaitOutput(t, "ask chat -i", "200 OK")

	g.mustRun(t, "HF_TOKEN=hf_new")
	g.follow(t, "Replace an expired token")
	g.awaitOutput(t, "kubectl get pods -l gangway.dev/serving=true -o yaml", commit)
	g.awaitOutput(t, "ask chat -i", "200 OK")
}

func TestThePageOnMirroredTraffic(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	t.Parallel()
	g := newGuideWithoutKeys(t, "")
	g.open(t, "traffic-splitting.md")
	g.follow(t, "Mirror traffic to a new model")

	shadow := listPods(t, client.InNamespace(g.ns), client.MatchingLabels{podmeta.LabelModelServing: "shadow"})[0]
	tokens := fmt.Sprintf("curl -s http://%s:8000/metrics | grep generation_tokens_total", shadow.Status.PodIP)
	g.awaitOutput(t, tokens, " 0.0")
	g.await(t, "ask chat -i; "+tokens, "a response from chat, and tokens from shadow", func(output string) bool {
		return strings.Contains(output, "200 OK") && strings.Contains(output, "generation_tokens_total") && !strings.Contains(output, " 0.0")
	})

	g.mustRun(t, "kubectl delete ms/shadow --cascade=foreground --wait=false; kubectl delete pod --now "+shadow.Name)
	g.awaitOutput(t, "ask chat -i", "200 OK")
}

func TestThePageOnAnotherGPUType(t *testing.T) {
	gangwaytesting.Variant(t)
	requiresGangway(t)
	t.Parallel()
	g := newGuideWithoutKeys(t, "")
	files := filesOf("large", 1)
	// The KV cache for the context window below does not fit on one L4.
	files["config.json"] = []byte(`{"model_type": "llama", "architectures": ["LlamaForCausalLM"], "num_hidden_layers": 36, "torch_dtype": "bfloat16",
		"num_attention_heads": 32, "num_key_value_heads": 8, "hidden_size": 4096, "max_position_embeddings": 200000}`)
	files["chat_template.jinja"] = []byte("{{ messages }}")
	g.hub.Push("Qwen/Qwen3-8B", files)
	addNodeWith := func(product, mebibytes string) string {
		name := addReservedNode(t, g.ns, corev1.ResourceList{gpu: resource.MustParse("2")})
		edit(t, &corev1.Node{Name: name}, func(n *corev1.Node) {
			n.Labels["nvidia.com/gpu.product"], n.Labels["nvidia.com/gpu.memory"] = product, mebibytes
		})
		return name
	}
	small, large := addNodeWith("NVIDIA-L4", "23034"), addNodeWith("NVIDIA-H100-80GB-HBM3", "81559")
	flags := " --context-length=200000 --requests=cpu=10m,memory=10Mi --tolerate=" + reservedFor + " --node-selector=" + reservedFor + "=" + g.ns
	const placement = "kubectl get pods -l gangway.dev/serving=true," + podmeta.LabelModelServing + "=qwen3-8b" +
		" -o jsonpath='[{..nodeName} {..containers[0].resources.limits.nvidia\\.com/gpu}]'"
	g.mustRun(t, "kubectl gangway serve Qwen/Qwen3-8B --node-selector=nvidia.com/gpu.product=NVIDIA-L4"+flags)
	g.awaitOutput(t, placement, strings.ReplaceAll("["+small+" 2]", g.ns, "default"))

	g.open(t, "gpus.md")
	g.replace(t, "--overwrite --node-selector", "--overwrite"+flags+" --node-selector")
	g.follow(t, "Move a model to another GPU type")
	g.awaitOutput(t, placement, strings.ReplaceAll("["+large+" 1]", g.ns, "default"))
	g.awaitOutput(t, "ask Qwen/Qwen3-8B -i", "200 OK")
}

// repairingParser turns every response into a tool call, whose arguments show that the added package has run.
const repairingParser = `
from json_repair import repair_json
from vllm.entrypoints.generate.base.protocol import ExtractedToolCallInformation, FunctionCall, ToolCall
from vllm.tool_parsers import ToolParser, ToolParserManager


@ToolParserManager.register_module("custom")
class Parser(ToolParser):
    def extract_tool_calls(self, model_output, request):
        call = ToolCall(function=FunctionCall(name="weather", arguments=repair_json("{city: 'Paris'")))
        return ExtractedToolCallInformation(tools_called=True, tool_calls=[call])
`

func TestVLLMRecipeForAPackageAndAToolParser(t *testing.T) {
	gangwaytesting.Variant(t)
	files := hubtest.ReadFiles(t, filepath.Join(requiresVLLM(t), "models/random-2048"))
	t.Parallel()
	hub := hubtest.Start(t)
	hub.Push(guideModel, files)
	p := newRecipeReader(t, "docs/recipes/extend-vllm.md")
	p.mustRun(t, fmt.Sprintf("kubectl patch secret hub --patch='stringData: {HF_ENDPOINT: %q}'", hub.URL))
	if err := os.WriteFile(filepath.Join(p.folder, "parser.py"), []byte(repairingParser), 0o600); err != nil {
		t.Fatal(err)
	}
	blocks := codeUnder(t, p.text, "Deploy the model")

	// The test's Pods reach only the cluster, so pip finds the package in a directory of this machine.
	const requirement = "json-repair==0.50.0"
	p.mustRun(t, filepath.Join(root, "e2e/vllm/run.sh")+" python3 -m pip download --quiet --no-deps --dest=wheels "+requirement)
	manifest := strings.NewReplacer(
		requirement, "--no-index, --find-links=/wheels, "+requirement,
		"volumeMounts: [", "volumeMounts: [{name: wheels, mountPath: /wheels}, ",
		"volumes: [", fmt.Sprintf("volumes: [{name: wheels, hostPath: {path: %q}}, ", filepath.Join(p.folder, "wheels")),
	).Replace(blocks[1])
	p.mustRun(t, blocks[0]+"kubectl apply -f - <<'END'\n"+manifest+"END\nkubectl wait ms/tools --for=condition=Ready --timeout=15m")

	gangwaytesting.Eventually(t, "the parser has made a tool call", func(context.Context) error {
		response, err := p.run(t, `curl -s http://llm.default.internal/v1/chat/completions --connect-to ::localhost:8080 -H "Authorization: Bearer $KEY" \
  -H 'Content-Type: application/json' -d '{"model": "tools", "max_tokens": 4, "messages": [{"role": "user", "content": "Hi"}],
  "tools": [{"type": "function", "function": {"name": "weather"}}]}'`)
		return errors.Join(err, gangwaytesting.Equal(`{"city": "Paris"}`, gjson.Get(response, "choices.0.message.tool_calls.0.function.arguments").String()))
	})
}
