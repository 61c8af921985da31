package manifest

import (
	"cmp"
	"fmt"
	"maps"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/words"
)

const (
	// agentContext is the smallest context window, in tokens, with which coding agents work well.
	agentContext = 32768
	// cpuCacheVariable is the environment variable that sets the size of vLLM's KV cache on the CPU, in GiB. It
	// overrides the engine's flag.
	cpuCacheVariable = "VLLM_CPU_KVCACHE_SPACE"

	vllmLacksPipeline   = "vLLM does not support pipeline parallelism for it"
	sglangLacksPipeline = "SGLang does not support pipeline parallelism with speculative decoding"
)

// chooseSize estimates the model's memory needs, and chooses its GPUs or CPU resources. The estimate takes the user's
// engine flags into account.
func (c *Choices) chooseSize(cluster Cluster) (err error) {
	c.addKernelNeeds()
	c.noteArchitecture()
	size := c.Size
	size.Context = c.context()
	size.Settings, err = c.readSettings()
	if err != nil {
		return err
	}
	if err := c.checkOffload(); err != nil {
		return err
	}
	if err := c.checkParallelSizes(size.Settings); err != nil {
		return err
	}
	if err := c.chooseSpeculation(size.Settings); err != nil {
		return err
	}
	size.NoPipeline = c.pipelineRefusal()
	if c.CPU {
		return c.chooseCPU(cluster.Nodes, size)
	}
	return c.chooseGPUs(cluster, size)
}

// pipelineRefusal returns the reason why the engine cannot use pipeline parallelism for the model, or "" if there is
// none.
func (c *Choices) pipelineRefusal() string {
	switch {
	case c.Model.Shape.Support.LacksPipeline && c.runsPinnedVLLM():
		return vllmLacksPipeline
	case c.speculationRefusesPipeline():
		return sglangLacksPipeline
	}
	return ""
}

func (c *Choices) chooseGPUs(cluster Cluster, size sizing.Constraints) error {
	if sizes := c.userFlags.Layout().Sizes; len(sizes) > 0 {
		ranks, _ := sizes.Product()
		size.GPUs = cmp.Or(size.GPUs, ranks)
	}
	m := c.Model
	tablesOffGPUs, tablesOnHost := c.placeTables()
	size.Settings.TableBytes = tablesOffGPUs
	l, err := c.chooseLayout(cluster, size)
	if err != nil {
		return err
	}
	c.Layout, c.SizeReason = l, "Estimate: "+l.Arithmetic(m, size.Context)+"."
	memory := sizing.HostMemory{Layout: l, OtherGiB: c.reserveTables(tablesOnHost)}
	offloaded, err := c.chooseOffload(memory, cluster)
	if err != nil {
		return err
	}
	c.addRequests(c.GPUsOfPod(), memory.PodGiB(offloaded))
	c.sequences = l.Sequences(m)
	c.explainEstimate(size)
	return nil
}

// chooseLayout chooses the GPU layout. For an architecture that vLLM does not list, it uses pipeline parallelism only
// as a last resort, and adds a note.
func (c *Choices) chooseLayout(cluster Cluster, size sizing.Constraints) (sizing.Layout, error) {
	m := c.Model
	if m.Shape.Support.IsListed || m.Architecture == "" || !c.isVLLM() {
		return c.chooseNodes(cluster, size)
	}
	withoutPipeline := size
	withoutPipeline.NoPipeline = vllmLacksPipeline
	l, err := c.chooseNodes(cluster, withoutPipeline)
	if err == nil {
		return l, nil
	}
	c.note("the model fits only with pipeline parallelism, which vLLM may not support for the architecture %s; "+
		"if the engine exits, use larger GPUs or a quantized model", m.Architecture)
	return c.chooseNodes(cluster, size)
}

// explainEstimate adds notes about the parts of the memory estimate that are guesses, and about what does not fit into
// the GPUs' memory.
func (c *Choices) explainEstimate(size sizing.Constraints) {
	m, l, wanted := c.Model, c.Layout, size.Settings.Sequences
	if m.Shape.IsGuess {
		c.note("the memory that this model's layers need per request is unknown, so the KV cache size is a generous guess; to change the number of GPUs, set --gpus")
	}
	if l.HasFewSequences() {
		c.note("the engine keeps one more state for each of the %d speculative tokens, so the GPUs can run only about %s at a time; "+
			"to run more, propose fewer tokens, or raise --gpus", m.Speculation.ExtraStates, words.Count(c.sequences, "request"))
	}
	switch tokens := l.Context(m); {
	case !l.FitsRequest(m, cmp.Or(size.Context, 1)):
		c.note("the model will probably not start: %s", l.Arithmetic(m, size.Context))
	case m.IsLocked:
		c.note("without a token, only the file sizes are known, so the number of GPUs is a guess; set HF_TOKEN or --gpus")
	case !m.Shape.IsKnown():
		c.note("the model's configuration does not specify its layers and attention heads, so the number of GPUs is a guess; to change it, set --gpus")
	case c.sequences > 0 && c.sequences < min(wanted, l.DefaultSequences()):
		c.note("the GPUs can hold the state of about %d sequences, so fewer than the %d that you set will run concurrently; to run more, raise --gpus",
			c.sequences, wanted)
	case m.Task == model.Chat && size.Context == 0 && tokens < min(agentContext, m.Shape.Context):
		c.note("the GPUs can hold a context window of about %d tokens; if your clients need more, as coding agents do, add --context-length=%d",
			tokens/1000*1000, min(agentContext, m.Shape.Context))
	}
}

func (c *Choices) chooseCPU(nodes []corev1.Node, size sizing.Constraints) error {
	if own := c.envValue(cpuCacheVariable); own != "" && engine.IsReadable(own) {
		gib, err := strconv.ParseUint(strings.TrimSpace(own), 10, 20)
		if err != nil || gib == 0 {
			return fmt.Errorf("vLLM would reject --env=%s=%+.20q: use a whole number of GiB that is at least 1, such as 4", cpuCacheVariable, own)
		}
		size.Settings.CacheBytes = float64(gib) * sizing.GiB
	}
	if size.Settings.HostCacheBytes > 0 {
		c.note("the model will probably not start: vLLM can offload the KV cache only from a GPU; remove %s, and enlarge the cache with --env=%s=GIB",
			engine.VLLMOffloadFlag, cpuCacheVariable)
	}
	cpu, err := sizing.FitCPU(c.Model, nodes, c.Hardware, size)
	if err != nil {
		return c.explainQueue(err)
	}
	c.HasSurge, c.sequences = true, cpu.Sequences
	c.Hardware.Assigned, c.terms = cpu.Assignments, cpu.Terms
	c.setEnv(cpuCacheVariable, fmt.Sprint(cpu.CacheGiB), "The KV cache size in GiB. By default, vLLM would use nearly all of the node's memory.")
	c.SizeReason = fmt.Sprintf("Estimated for %s of weights, %d GiB of KV cache, and the engine.",
		sizing.Size(c.Model.MemoryBytes+sizing.DraftBytes(c.Model)), cpu.CacheGiB)
	c.addRequests(1, cpu.TotalGiB)
	return nil
}

// context returns the context window that the user has set, in tokens, or 0. The engine's own flag takes precedence
// over --context-length.
func (c *Choices) context() int {
	if tokens, err := parseNumber(c.userFlagValue(c.contextFlag())); err == nil && tokens >= 1 && tokens <= 1<<30 {
		return int(tokens)
	}
	return c.Size.Context
}

func (c *Choices) replicas() int {
	if c.Replicas == nil {
		return 1
	}
	return int(*c.Replicas)
}

func (c *Choices) addRequests(cpus, memoryGiB int) {
	requests := map[string]string{"cpu": fmt.Sprint(cpus), "memory": fmt.Sprintf("%dGi", memoryGiB)}
	if limit, err := resource.ParseQuantity(c.Limits["memory"]); err == nil && limit.Value() < int64(memoryGiB)*sizing.GiB {
		c.note("--limits=memory=%s is below the estimate of %s, so the engine may be OOM-killed; if that happens, raise the limit", &limit, requests["memory"])
	}
	maps.Copy(requests, c.Requests)
	c.Requests = requests
}
