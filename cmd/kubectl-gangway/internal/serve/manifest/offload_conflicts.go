package manifest

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/internal/engine"
)

const (
	offloadBackendFlag = "--kv-offloading-backend"
	noPrefixCacheFlag  = "--no-enable-prefix-caching"
	allocatorVariable  = "PYTORCH_CUDA_ALLOC_CONF"
)

// checkOffload rejects --kv-offload where it cannot work. If the user has set vLLM's own offloading flag instead, a
// conflict only results in a note, because the user might have set that flag deliberately.
func (c *Choices) checkOffload() error {
	if c.Offload.IsSet() {
		if err := c.offloadFlagConflict(); err != nil {
			return fmt.Errorf("%s cannot be used: %w", c.Offload, err)
		}
		return nil
	}
	r := settingsReader{Server: c.userFlags}
	if !c.isVLLM() || c.CPU || r.text(engine.VLLMOffloadFlag) == "" || r.text(offloadBackendFlag) == "lmcache" {
		return nil
	}
	if r.hostCacheBytes() == 0 {
		c.note("the model will probably not start: vLLM exits if %s is 0; to turn off offloading, remove the flag", engine.VLLMOffloadFlag)
	} else if err := c.offloadConflict(); err != nil {
		c.note("%s will probably not work: %v", engine.VLLMOffloadFlag, err)
	}
	return nil
}

func (c *Choices) offloadFlagConflict() error {
	switch task := c.Model.Task; {
	case !c.isVLLM():
		return errors.New("serve can size only vLLM's offloaded cache; for SGLang, add the cache's size to --requests=memory, " +
			"and end the command with: -- --enable-hierarchical-cache --hicache-ratio=2")
	case c.CPU:
		return fmt.Errorf("with --cpu, the KV cache is already in host memory; to enlarge it, use --env=%s=GIB instead", cpuCacheVariable)
	case c.userFlags.Has(engine.VLLMOffloadFlag):
		return fmt.Errorf("%s after -- also sets the size; remove one of the flags", engine.VLLMOffloadFlag)
	case c.userFlagValue(offloadBackendFlag) == "lmcache":
		return fmt.Errorf("with %s=lmcache, a separate LMCache server determines the size; remove one of the flags", offloadBackendFlag)
	case c.userFlags.Has(noPrefixCacheFlag):
		return fmt.Errorf("it extends the prefix cache, which %s turns off; remove one of the flags", noPrefixCacheFlag)
	case task != model.Chat && task != model.Completion:
		return fmt.Errorf("it helps only models that generate text from long, repeated prompts, and this model is for %s; remove the flag", task)
	}
	return c.offloadConflict()
}

// offloadConflict returns an error if offloading the KV cache would make vLLM exit or override another setting.
func (c *Choices) offloadConflict() error {
	m, w := c.Model, c.userFlags
	connector, _ := w.Object(engine.VLLMConnectorFlag)["kv_connector"].(string)
	sizesHiSparse := slices.ContainsFunc(c.EngineArgs, func(arg string) bool {
		return strings.Contains(strings.ReplaceAll(arg, "-", "_"), "auto_total_host_mem_gib")
	})
	switch {
	case !m.Shape.CachesPrefixes() || m.IsOfType("mamba*", "falcon_mamba"):
		return fmt.Errorf("vLLM has no prefix cache for the architecture %s; remove the flag", m.Architecture)
	case connector != "" && connector != "OffloadingConnector":
		return fmt.Errorf("vLLM would replace the connector in %s, such as the one between prefill and decode; remove one of the flags", engine.VLLMConnectorFlag)
	case m.Shape.Support.HasState && w.Has(noPrefixCacheFlag):
		return fmt.Errorf("vLLM needs prefix caching to offload a hybrid model's cache; remove %s", noPrefixCacheFlag)
	case w.Has("--use-replayssm"):
		return errors.New("vLLM does not support offloading with --use-replayssm; remove one of the flags")
	case sizesHiSparse:
		return errors.New("HiSparse's auto_total_host_mem_gib already offloads the cache; remove one of the settings")
	case strings.Contains(c.envValue(allocatorVariable), "expandable_segments:True") && !w.Has("--enable-cumem-allocator", "--enable-sleep-mode"):
		return fmt.Errorf("vLLM does not support offloading with expandable_segments:True in %s; remove that setting, "+
			"or end the command with: -- --enable-cumem-allocator", allocatorVariable)
	}
	return nil
}
