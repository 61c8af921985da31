package manifest

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/words"
)

// runsPinnedVLLM reports whether the model runs on the pinned vLLM version, with vLLM's own implementation of the
// model's architecture. Only then does serve know which features are supported.
func (c *Choices) runsPinnedVLLM() bool {
	isPinned := c.Image == "" || strings.HasSuffix(c.Image, ":v"+model.VLLMVersion())
	isReplaced := c.userFlagValue("--model-impl") == "transformers" || strings.Contains(c.userFlagValue("--hf-overrides"), "architectures")
	return c.isVLLM() && isPinned && !isReplaced
}

// noteArchitecture adds a note if vLLM does not list the model's architecture. That is not an error, because vLLM can
// run many models through their Transformers implementation.
func (c *Choices) noteArchitecture() {
	architecture, support, version := c.Model.Architecture, c.Model.Shape.Support, model.VLLMVersion()
	switch {
	case support.IsListed, architecture == "":
	case !c.isVLLM():
		c.note("the architecture %s may be rare or new, because vLLM %s does not list it; the model starts only if your SGLang version supports it",
			architecture, version)
	case !c.runsPinnedVLLM():
	case support.RemovedAfter != "":
		c.note("vLLM dropped the architecture %s after version %s, so the model starts only if vLLM can run it through Transformers; "+
			"otherwise specify that version with --image", architecture, support.RemovedAfter)
	default:
		c.note("vLLM %s does not list the architecture %s, so the model starts only if vLLM can run it through Transformers; "+
			"otherwise specify a newer vLLM with --image, or try --engine=sglang", version, architecture)
	}
}

// adaptToFormat adds the flag that enables a deprecated quantization format, or a note if vLLM does not support the
// format. That is not an error, because an image can include a plugin for a format, as for bitsandbytes.
func (c *Choices) adaptToFormat() {
	r := settingsReader{Server: c.userFlags}
	format := cmp.Or(r.text("--quantization", "-q"), c.Model.Format)
	other := "serve an FP8 or AWQ version of the model"
	if c.Model.Adapter != nil {
		other = "specify the unquantized base model with --base-model"
	}
	switch isListed, isDeprecated := model.FormatSupport(format); {
	case format == "" || !c.runsPinnedVLLM():
	case isDeprecated:
		c.add("vLLM loads this weight format only if you enable it explicitly.", "--allow-deprecated-quantization")
	case !isListed:
		c.note("the model will probably not start: vLLM %s does not support the format %s; %s, or use --image to specify an image that has a plugin for the format",
			model.VLLMVersion(), format, other)
	}
}

// checkParallelSizes returns an error if the engine is known to exit with the tensor-parallel or pipeline-parallel size
// in the user's flags. It adds a note if that is only likely.
func (c *Choices) checkParallelSizes(s sizing.Settings) error {
	m, written := c.Model, words.Printable(c.userFlags.Layout().Sizes.String())
	switch {
	case s.Tensor == 0:
	case !m.Shape.DividesAttention(s.Tensor):
		return fmt.Errorf("the engine would reject %s, because it cannot divide the attention heads of %s among %d GPUs: "+
			"use a tensor-parallel size of %s, or omit the sizes",
			written, m.Model, s.Tensor, tensorSizes(m))
	case m.Shape.IsKnown() && s.Pipeline > m.Shape.Layers:
		return fmt.Errorf("the engine would reject %s, because %s has only %d layers to divide among the pipeline stages: use fewer stages",
			written, m.Model, m.Shape.Layers)
	case s.Pipeline > 1 && m.Shape.Support.LacksPipeline && c.runsPinnedVLLM():
		return fmt.Errorf("vLLM would reject %s, because it does not support pipeline parallelism for the architecture %s: use only a tensor-parallel size of %s",
			written, m.Architecture, tensorSizes(m))
	case m.Shape.IsKnown() && !m.Shape.Divides(s.Tensor) && !c.userFlags.Has("--enable-expert-parallel", "-ep", "--ep-size"):
		c.note("the engine will probably reject %s, because it would split attention heads or blocks of quantized weights; "+
			"the engine accepts a tensor-parallel size of %s", written, tensorSizes(m))
	}
	return nil
}

// tensorSizes lists the tensor-parallel sizes that divide the model evenly, up to the 8 GPUs of a node, as in "1, 2 or
// 4".
func tensorSizes(m *model.Model) string {
	var sizes []string
	for size := 1; size <= 8; size++ {
		if m.Shape.Divides(size) {
			sizes = append(sizes, strconv.Itoa(size))
		}
	}
	if last := len(sizes) - 1; last > 0 {
		return strings.Join(sizes[:last], ", ") + " or " + sizes[last]
	}
	return sizes[0]
}
