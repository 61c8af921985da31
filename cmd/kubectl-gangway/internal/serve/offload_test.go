package serve

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	gangwaytesting "github.com/gangway-serving/gangway/internal/testing"
	"github.com/gangway-serving/gangway/internal/testing/nvidia"
)

const (
	h100Labels = "nvidia.com/gpu.memory=81559"
	autoQwen   = qwen + " --dry-run --kv-offload=auto "
	tooSmall   = "too little for KV cache offloading to help"
)

func (w *world) setMemory(node *corev1.Node, memory string) {
	w.Helper()
	node.Status.Capacity[corev1.ResourceMemory] = resource.MustParse(memory)
	node.Status.Allocatable[corev1.ResourceMemory] = resource.MustParse(memory)
	w.must(server.Client.Status().Update(w.Context(), node))
}

// addH100s adds a node with eight H100s. Qwen3-8B leaves 56.5 GiB of each GPU for the KV cache.
func (w *world) addH100s(name, memory string) *corev1.Node {
	w.Helper()
	node := w.addNode(name, "nvidia.com/gpu", 8, h100Labels)
	w.setMemory(node, memory)
	return node
}

// offloads checks vLLM's flag and the memory request of each Pod.
func (c *call) offloads(gib, request string) *call {
	c.Helper()
	container := engineOf(c.succeeds().admitted())
	if got := valueOf(container.Args, "--kv-offloading-size", "") + " " + container.Resources.Requests.Memory().String(); got != gib+" "+request {
		c.Errorf("%q: the size and the request are %s, want %s %s", c.args, got, gib, request)
	}
	return c
}

// The tests in e2e/engines pass this manifest to vLLM's parser, and make bench-offload measures its size.
func TestOffloadManifest(t *testing.T) {
	w := newWorld(t)
	w.addH100s("dgx", "2000Gi")
	c := w.onOwnNodes("Qwen/QwQ-32B --gpus=2 --claim=models --kv-offload=auto --dry-run").succeeds()
	c.admitted()
	stable := strings.NewReplacer(w.namespace, "team", w.hubURL, "https://mirror.example.com")
	gangwaytesting.Golden(t, "testdata/kv-offload.yaml", []byte(stable.Replace(c.stdout.String())))
}

func TestAutomaticOffloadFitsThePodsShareOfTheNode(t *testing.T) {
	w := newWorld(t)
	node := w.addH100s("dgx", "4000Gi")
	w.onOwnNodes(qwen + " --dry-run").succeeds("memory: 6Gi").lacks("offload")
	w.onOwnNodes(autoQwen).offloads("227", "233Gi").succeeds("4.0 times the 56.5 GiB in GPU memory").lacks("note:")

	// Eight replicas request 1,080 of the 1,200 GiB.
	w.setMemory(node, "1200Gi")
	w.onOwnNodes(autoQwen).offloads("129", "135Gi")
	w.onOwnNodes(autoQwen+"--replicas=8").offloads("129", "135Gi").lacks("note:")
	w.onOwnNodes(autoQwen+"--limits=memory=100Gi").offloads("94", "100Gi").lacks("note:")
	w.onOwnNodes(autoQwen+"--limits=memory=500Gi").offloads("129", "135Gi")
	w.onOwnNodes(autoQwen+"--requests=memory=200Gi").offloads("194", "200Gi").succeeds("too little memory may be left")
	w.onOwnNodes(autoQwen+"-- --cpu-offload-gb=4").offloads("125", "135Gi")
	w.onOwnNodes(autoQwen+"--limits=memory=64Gi").fails("no useful size", "--limits=memory is 64 GiB; raise the limit")
	w.onOwnNodes(autoQwen+"--requests=memory=32Gi").fails("no useful size", "--requests=memory is 32 GiB; raise the request")

	// A Pod can land on either node, so the smaller node determines the size.
	w.addH100s("small", "600Gi")
	w.onOwnNodes(autoQwen).fails("the KV cache in GPU memory is about 56.5 GiB", "at least 85 GiB, or 91 GiB per Pod",
		"a Pod's share of the memory on node small is 67.5 GiB", "--node-selector", "--requests=memory")
}

// vLLM divides the size among the tensor-parallel and pipeline-parallel GPUs, and allocates it again for each data-parallel rank.
func TestOffloadWithSeveralGPUs(t *testing.T) {
	w := newWorld(t)
	w.addH100s("a", "8000Gi")
	w.addH100s("b", "8000Gi")
	const tenGiB = " --kv-cache-memory-bytes=10G"
	w.onOwnNodes(autoQwen+"--"+tenGiB).offloads("40", "46Gi")
	w.onOwnNodes(autoQwen+"--gpus=2 --"+tenGiB).offloads("80", "92Gi")
	w.onOwnNodes(autoQwen+"--gpus=4 --nodes=2 --"+tenGiB).offloads("160", "92Gi")
	w.onOwnNodes(autoQwen+"-- -dp 2"+tenGiB).offloads("40", "92Gi").succeeds("for each of 2 data-parallel ranks")
	w.onOwnNodes(autoQwen+"-- -pcp 2"+tenGiB).offloads("80", "92Gi").lacks("data-parallel")

	// With latent attention, the GPUs of a node share one copy unless the model runs as a pipeline.
	const latent = "deepseek-ai/DeepSeek-V3.1 --dry-run --kv-offload=auto --gpus=16 "
	w.onOwnNodes(latent+"-- -tp 16"+tenGiB).offloads("80", "88Gi")
	w.onOwnNodes(latent+"-- -tp 8 -pp 2"+tenGiB).offloads("640", "368Gi")
	w.onOwnNodes(latent+"--expert-parallel --"+tenGiB).offloads("40", "368Gi")
}

func TestOffloadForOtherKindsOfModels(t *testing.T) {
	w := newWorld(t)
	t.Setenv("HF_TOKEN", token)
	w.serveDrafts()
	w.addH100s("dgx", "4000Gi")
	for _, name := range []string{"google/gemma-3-27b-it", "Qwen/Qwen3.8-27B"} {
		w.onOwnNodes(name+" --dry-run --kv-offload=auto -- --kv-cache-memory-bytes=10G").offloads("40", "46Gi")
	}
	// The draft model's weights leave less GPU memory for the cache.
	w.onOwnNodes(autoQwen+"-- --spec-model=Qwen/Qwen3-0.6B --spec-tokens=3").offloads("221", "227Gi")
	w.onOwnNodes(autoQwen+"--share-gpus --claim=models").offloads("227", "233Gi").succeeds("lost whenever the model is swapped out")
}

func TestOffloadWithoutKnownNodes(t *testing.T) {
	w := newWorld(t)
	const assumed = "--gpu-memory=80Gi "
	w.onOwnNodes(autoQwen+assumed).fails("the memory of the nodes is unknown", "--requests=memory=234Gi", "at least 86Gi")
	w.onOwnNodes(autoQwen+assumed+"--requests=memory=234Gi").offloads("228", "234Gi")
	w.onOwnNodes(autoQwen+assumed+"--limits=memory=128Gi").offloads("122", "128Gi")
	w.onOwnNodes(autoQwen+assumed+"--kv-offload=200Gi").offloads("200", "206Gi")
	w.onOwnNodes(autoQwen+assumed+"--kv-offload=200Gi --gpu-vendor=amd").offloads("200", "206Gi").succeeds("power of two")
	w.onOwnNodes(autoQwen + "--gpu-memory=8Gi --gpus=1").fails("leaves no GPU memory for the KV cache")
}

func TestOffloadWithDRA(t *testing.T) {
	w := newDRAWorld(t)
	w.setMemory(w.addDRANode(nvidia.Slice("dra", nvidia.H100, 4)), "600Gi")
	_, ms := w.onOwnNodes(autoQwen).succeeds("- --kv-offloading-size=129").printed()
	w.must(gangwaytesting.Equal("135Gi", engineOf(ms).Resources.Requests.Memory().String()))
}

// The Pods on a node's MIG devices need host memory too, as they do with the device plugin.
func TestOffloadWithDRALeavesMemoryForMIGDevices(t *testing.T) {
	w := newDRAWorld(t)
	slice := nvidia.Slice("dra", nvidia.H100, 2)
	slice.Spec.Devices = append(slice.Spec.Devices, nvidia.MIGSlice("dra", nvidia.H100, "1g.10gb", "1g.10gb").Spec.Devices...)
	w.setMemory(w.addDRANode(slice), "600Gi")
	w.onOwnNodes(autoQwen).succeeds("- --kv-offloading-size=129")
}

// A surge replica that has GPUs but no host memory would stay Pending, and no rollout could finish.
func TestOffloadOmitsASurgeThatDoesNotFitIntoHostMemory(t *testing.T) {
	const surge, note = "maxSurge: 1", "enough host memory for an additional replica"
	w := newWorld(t)
	w.addH100s("a", "2000Gi")
	w.onOwnNodes(autoQwen + "--replicas=7").succeeds(surge).lacks(note)
	w.onOwnNodes(autoQwen + "--kv-offload=900Gi").succeeds(surge).lacks(note)
	w.onOwnNodes(autoQwen + "--kv-offload=1200Gi").succeeds(note).lacks(surge)
	w.onOwnNodes(autoQwen + "--kv-offload=900Gi --replicas=2").succeeds(note).lacks(surge)
	w.onOwnNodes(autoQwen + "--requests=memory=1200Gi").succeeds(note).lacks(surge)

	w.addH100s("b", "2000Gi")
	w.onOwnNodes(autoQwen + "--kv-offload=1200Gi").succeeds(surge).lacks(note)
	w.onOwnNodes(autoQwen + "--kv-offload=2400Gi --gpus=2 --nodes=2").succeeds().lacks(surge)
}

func TestOffloadOnPartsOfGPUs(t *testing.T) {
	w := newWorld(t)
	node := w.addNode("mig", "nvidia.com/mig-3g.40gb", 2, "nvidia.com/mig-3g.40gb.memory=40192")
	node.Status.Capacity["nvidia.com/mig-1g.10gb"], node.Status.Allocatable["nvidia.com/mig-1g.10gb"] = resource.MustParse("2"), resource.MustParse("2")
	w.setMemory(node, "200Gi")
	w.onOwnNodes(autoQwen).offloads("39", "45Gi")

	w = newWorld(t)
	w.setMemory(w.addNode("mps", "nvidia.com/gpu", 2, h100Labels+",nvidia.com/gpu.replicas=2,nvidia.com/gpu.sharing-strategy=mps"), "100Gi")
	w.onOwnNodes(autoQwen).offloads("39", "45Gi").succeeds("the node's /dev/shm, which must have 39 GiB free")
}

func TestOffloadCountsAgainstQuotas(t *testing.T) {
	w := newWorld(t)
	w.addH100s("dgx", "4000Gi")
	w.onOwnNodes(autoQwen+"--queue=team").offloads("227", "233Gi").succeeds("queue-name: team")
	w.setQuota("{requests.memory: 300Gi}", "{requests.memory: 0}")
	const command = qwen + " --kv-offload=auto --wait=false "
	w.onOwnNodes(command+"--replicas=2").fails("requests.memory", "2 Pods would need 466Gi", "--requests")
	w.onOwnNodes(command+"--replicas=2 --requests=memory=150Gi").succeeds("Offload:  144 GiB of host memory, 2.5 times the 56.5 GiB in GPU memory\n", "created")
	w.onOwnNodes(command + "--replicas=2 --requests=memory=150Gi").succeeds("unchanged")
}

func TestOffloadSizes(t *testing.T) {
	w := newWorld(t)
	w.addH100s("dgx", "2000Gi")
	const command = qwen + " --dry-run "
	for _, size := range []string{"16", "16G", "16GB", "16Gi", "16GiB", "16384Mi"} {
		w.onOwnNodes(command+"--kv-offload="+size).offloads("16", "22Gi").succeeds("16 GiB is "+tooSmall, "use at least 85 GiB")
	}
	w.onOwnNodes(command+"--kv-offload=85Gi").offloads("85", "91Gi").lacks("note:")
	w.onOwnNodes(command+"--kv-offload=100.5Gi").offloads("100.5", "107Gi")
	w.onOwnNodes(command+"--kv-offload=1Ti").offloads("1024", "1030Gi").succeeds("too little memory may be left")
	w.onOwnNodes(command+"--kv-offload=100Gi --requests=memory=32Gi").offloads("100", "32Gi").succeeds("may be evicted")
	w.onOwnNodes(command+"--kv-offload=3Ti").fails("--kv-offload=3072Gi does not fit", "the largest suitable node has 2000 GiB", "--kv-offload=auto")
	w.onOwnNodes(command+"--kv-offload=100Gi --limits=memory=64Gi").fails("--kv-offload=100Gi does not fit", "raise the limit to 106Gi")
	for _, size := range []string{"", "0", "-16", "0.5", "16Mi", "16Ki", "17179869184", "1e99", "NaN", "Inf", "true", "Auto", "4x", "50%"} {
		w.onOwnNodes(command + "--kv-offload=" + size).fails(`--kv-offload="` + size + `" is invalid: use auto or a size from 1Gi to 4096Gi`)
	}
}

func TestNotesAboutTheEnginesOffloadFlag(t *testing.T) {
	w := newWorld(t)
	w.addH100s("dgx", "2000Gi")
	const command = qwen + " --dry-run -- "
	for _, flag := range []string{
		"--kv-offloading-size=16", "--kv-offloading-size 16", "--kv_offloading_size=16.0", "--kv-offloading-s 16", "--kv-offloading-size=200 --kv-offloading-size=16",
	} {
		w.onOwnNodes(command+flag).succeeds("16 GiB is "+tooSmall, "memory: 22Gi").lacks("Offloads the KV cache")
	}
	for _, flags := range []string{
		"--kv-offloading-size=200", "--kv-offloading-size=$(SIZE)", "--kv-offloading-size=16 --kv-offloading-backend=lmcache",
		"--kv-offloading-size=16 --no-enable-prefix-caching", `--kv-offloading-size=200 --kv-transfer-config={"kv_connector":"OffloadingConnector"}`,
	} {
		w.onOwnNodes(command + flags).succeeds().lacks("note:")
	}
	w.onOwnNodes(command + "--kv-offloading-size=0").succeeds("vLLM exits if --kv-offloading-size is 0")
	w.onOwnNodes(command + "--kv-offloading-size=3000").succeeds("will probably not start: each Pod needs 3006 GiB")
	w.onOwnNodes(command + "--kv-offloading-size=200 --kv-transfer-config.kv_connector=NixlConnector").succeeds("would replace the connector")
	w.onOwnNodes("openai/whisper-tiny --dry-run -- --kv-offloading-size=200").succeeds("no prefix cache for the architecture Whisper")
	w.onOwnNodes("Qwen/Qwen3.8-27B --dry-run -- --kv-offloading-size=200 --no-enable-prefix-caching").succeeds("needs prefix caching")
	w.onOwnNodes(command + "--kv-offload=auto").fails("put --kv-offload=auto before --")
}

func TestOffloadConflicts(t *testing.T) {
	w := newWorld(t)
	w.addH100s("dgx", "2000Gi")
	const expandable = qwen + " --env=PYTORCH_CUDA_ALLOC_CONF=expandable_segments:True"
	for args, want := range map[string]string{
		qwen + " --engine=sglang":                                          "--enable-hierarchical-cache",
		qwen + " --cpu":                                                    "--env=VLLM_CPU_KVCACHE_SPACE=GIB",
		qwen + " -- --kv_offloading_size 200":                              "also sets the size",
		qwen + " -- --kv-offloading-backend=lmcache":                       "LMCache server",
		qwen + " -- --no-enable-prefix-caching":                            "extends the prefix cache",
		qwen + ` -- --kv-transfer-config={"kv_connector":"NixlConnector"}`: "between prefill and decode",
		qwen + " -- --use-replayssm":                                       "with --use-replayssm",
		qwen + " -- -ac.hisparse_config.auto_total_host_mem_gib=100":       "HiSparse",
		expandable:                  "--enable-cumem-allocator",
		"Qwen/Qwen3-Embedding-0.6B": "this model is for embedding",
		"BAAI/bge-reranker-v2-m3":   "this model is for reranking",
		"openai/whisper-tiny":       "this model is for transcription",
	} {
		w.onOwnNodes("--dry-run --kv-offload=auto "+args).fails("--kv-offload=auto cannot be used", want)
	}
	w.onOwnNodes("--dry-run --kv-offload=200 "+expandable+" -- --enable-cumem-allocator").offloads("200", "206Gi")
}
