package manifest

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/engine"
)

// Offload is the value of --kv-offload. The zero value leaves offloading to the engine's flags.
type Offload struct {
	IsAuto bool
	// Bytes is the size of the cache in host memory for each data-parallel rank.
	Bytes float64
}

// IsSet reports whether --kv-offload was specified.
func (o Offload) IsSet() bool { return o != Offload{} }

func (o Offload) String() string {
	if o.IsAuto {
		return "--kv-offload=auto"
	}
	return "--kv-offload=" + formatGiB(o.Bytes) + "Gi"
}

func formatGiB(bytes float64) string { return strconv.FormatFloat(bytes/sizing.GiB, 'f', -1, 64) }

// offloadPlan holds the GPU cache size and the node memory, which together determine a suitable size for the offloaded cache.
type offloadPlan struct {
	sizing.HostMemory
	// gpuCache is the size at which the offloaded cache holds as many tokens as the GPUs do.
	gpuCache float64
	nodes    nodeMemory
}

func (p offloadPlan) leastUseful() float64 {
	return p.RoundUp(sizing.LeastOffloadMultiple * p.gpuCache)
}

// chooseOffload returns the size of the KV cache in host memory, from --kv-offload or vLLM's own flag. It returns 0 without
// offloading.
func (c *Choices) chooseOffload(memory sizing.HostMemory, cluster Cluster) (bytes float64, err error) {
	l := c.Layout
	bytes = max(c.Offload.Bytes, l.Settings.HostCacheBytes)
	if bytes == 0 && !c.Offload.IsAuto {
		return 0, nil
	}
	// Only vLLM's implementation for NVIDIA GPUs keeps the offloaded cache in memory that a node's processes share.
	sharesCopies := c.runsPinnedVLLM() && l.Pool.Vendor() == sizing.NVIDIA
	p := offloadPlan{HostMemory: memory, gpuCache: l.GPUCache(c.Model, sharesCopies), nodes: c.nodeMemory(cluster)}
	if c.Offload.IsAuto {
		bytes, err = c.automaticOffload(p)
		if err != nil {
			return 0, err
		}
	}
	if err := c.checkOffloadFits(p, bytes); err != nil {
		if c.Offload.IsSet() {
			return 0, fmt.Errorf("%s does not fit: %w", c.Offload, err)
		}
		c.note("the model will probably not start: %v", err)
	}
	c.noteOffload(p, bytes)
	c.OffloadReason = describeOffload(p, bytes)
	if c.Offload.IsSet() {
		c.add("Offloads the KV cache to "+c.OffloadReason+".", engine.VLLMOffloadFlag+"="+formatGiB(bytes))
		c.omitSurgeWithoutMemory(p, bytes)
	}
	return bytes, nil
}

// omitSurgeWithoutMemory turns off the rollout's surge if the nodes lack the host memory for an extra replica.
// chooseNodes counts only GPUs, but a large offloaded cache can use up a node's memory first.
func (c *Choices) omitSurgeWithoutMemory(p offloadPlan, bytes float64) {
	request, has := memoryIn(c.Requests)
	if !has {
		request = float64(p.PodGiB(bytes)) * sizing.GiB
	}
	if !c.HasSurge || c.AllowDowntime || p.nodes.largest == 0 || request <= 0 {
		return
	}
	if p.nodes.podsThatFit(request)/c.Layout.Nodes <= c.replicas() {
		c.HasSurge = false
		c.note("the nodes do not have enough host memory for an additional replica with %s per Pod, so an update stops an old replica "+
			"before the new one starts; to avoid that, use a smaller cache or add a node", sizing.Size(request))
	}
}

func describeOffload(p offloadPlan, bytes float64) string {
	text := sizing.Size(bytes) + " of host memory"
	if engines := p.Layout.Engines(); engines > 1 {
		text += fmt.Sprintf(" for each of %d data-parallel ranks", engines)
	}
	if p.gpuCache > 0 {
		text += fmt.Sprintf(", %.1f times the %s in GPU memory", bytes/p.gpuCache, sizing.Size(p.gpuCache))
	}
	return text
}

func (c *Choices) automaticOffload(p offloadPlan) (float64, error) {
	if p.gpuCache <= 0 {
		return 0, errors.New("--kv-offload=auto cannot choose a size, because the estimate leaves no GPU memory for the KV cache: " +
			"raise --gpus, or specify a size, as in --kv-offload=200Gi")
	}
	wanted := p.RoundUp(sizing.BestOffloadMultiple * p.gpuCache)
	budget := c.memoryBudget(p.nodes)
	if budget.reason == "" {
		return 0, fmt.Errorf("--kv-offload=auto cannot choose a size, because the memory of the nodes is unknown: specify the memory that each Pod "+
			"may use, as in --requests=memory=%dGi, or specify a size of at least %sGi", p.PodGiB(wanted), formatGiB(p.leastUseful()))
	}
	bytes := p.LargestCache(wanted, budget.bytes)
	if bytes < p.leastUseful() {
		return 0, fmt.Errorf("--kv-offload=auto found no useful size: the KV cache in GPU memory is about %s, so offloading needs at least %s, "+
			"or %d GiB per Pod with the engine's own memory, but %s; %s, or remove --kv-offload",
			sizing.Size(p.gpuCache), sizing.Size(p.leastUseful()), p.PodGiB(p.leastUseful()), budget.reason, budget.fix)
	}
	return bytes, nil
}

// checkOffloadFits returns an error if an offloaded cache of the given size certainly does not fit into the Pod's
// memory limit or on any suitable node. The full size counts, because vLLM touches every page of the cache at startup.
func (c *Choices) checkOffloadFits(p offloadPlan, bytes float64) error {
	needed, fix := p.PodGiB(bytes), "use a smaller size or --kv-offload=auto"
	if c.Offload.IsAuto {
		fix = "lower --requests=memory"
	}
	if limit, has := memoryIn(c.Limits); has && p.CacheOfPod(bytes) >= limit {
		return fmt.Errorf("vLLM allocates %s per Pod for the offloaded KV cache at startup, but --limits=memory is %s; raise the limit to %dGi, or %s",
			sizing.Size(p.CacheOfPod(bytes)), sizing.Size(limit), needed, fix)
	}
	if n := p.nodes; n.largest > 0 && float64(needed)*sizing.GiB > n.largest {
		return fmt.Errorf("each Pod needs %d GiB of host memory with the offloaded KV cache, but the largest suitable node has %s; %s",
			needed, sizing.Size(n.largest), fix)
	}
	return nil
}

func (c *Choices) noteOffload(p offloadPlan, bytes float64) {
	needed := float64(p.PodGiB(bytes)) * sizing.GiB
	// Without a prefix cache on the GPUs, the offloaded cache holds no duplicates, so even a small one helps.
	if bytes < sizing.LeastOffloadMultiple*p.gpuCache && !c.userFlags.Has(noPrefixCacheFlag) {
		c.note("%s is too little for KV cache offloading to help, because it mostly repeats the %s in GPU memory; "+
			"use at least %s, or let --kv-offload=auto choose the size", sizing.Size(bytes), sizing.Size(p.gpuCache), sizing.Size(p.leastUseful()))
	}
	if n := p.nodes; needed > n.share && needed <= n.largest && n.hasOtherGPUs {
		c.note("each Pod needs %s of host memory, but %s, so too little memory may be left for Pods on the node's other GPUs", sizing.Size(needed), n.describeShare())
	}
	if request, has := memoryIn(c.Requests); has && request < needed {
		c.note("--requests=memory=%s is below the %s that each Pod needs with the offloaded KV cache, so the Pods may be evicted; raise or omit the request",
			c.Requests["memory"], sizing.Size(needed))
	}
	if c.ShareGPUs {
		c.note("the offloaded KV cache is lost whenever the model is swapped out, and allocating it makes each cold start slower")
	}
	switch {
	case c.Layout.Pool.Vendor() == sizing.AMD:
		c.note("on AMD GPUs, PyTorch may round the offloaded KV cache up to a power of two; if the engine is OOM-killed, use a smaller size")
	case c.HostIPC():
		c.note("the offloaded KV cache is stored in the node's /dev/shm, which must have %s free for each Pod", sizing.Size(p.CacheOfPod(bytes)))
	}
}
