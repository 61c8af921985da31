package manifest

import (
	"fmt"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/words"
)

// checkExpertParallel returns an error if --expert-parallel is set, but conflicts with the engine's flags or does not
// suit the model.
func (c *Choices) checkExpertParallel() error {
	m := c.Model
	switch sizes := c.userFlags.Layout().Sizes; {
	case !c.Size.ExpertParallel:
		return nil
	case len(sizes) > 0:
		return fmt.Errorf("--expert-parallel sets the parallel sizes: remove either that flag or %s", words.Printable(sizes.String()))
	case m.Shape.IsKnown() && !m.Experts.Exist:
		return fmt.Errorf("%s is not a mixture-of-experts model: remove --expert-parallel, and use --replicas to run more copies", m.Model)
	default:
		return nil
	}
}

// addExpertParallel adds the engine flags for expert parallelism, which make each GPU a data-parallel rank.
func (c *Choices) addExpertParallel() {
	const reason = "Each GPU is a data-parallel rank with its own requests, its own KV cache, and a subset of the experts."
	l := c.Layout
	if l.Nodes > 1 {
		c.note("the experts exchange data between nodes for every token, which is slow without RDMA: add your RDMA device plugin's resource to the manifest")
	}
	if !c.isVLLM() {
		// Keep the dense layers unsplit, because splitting them across many GPUs would cut through the blocks of their
		// quantized weights.
		c.add(reason, fmt.Sprint("--tensor-parallel-size=", l.GPUs), fmt.Sprint("--attn-dp-size=", l.GPUs), fmt.Sprint("--ep-size=", l.GPUs), "--moe-dense-tp-size=1")
		return
	}
	c.add(reason, fmt.Sprint(engine.VLLMDataSizeFlag, "=", l.GPUs), "--enable-expert-parallel")
	switch {
	case l.Nodes == 1, c.userFlags.Layout().PortsFlag != "":
	case !c.Listener.Gateway.IsGangways():
		c.note("this Gateway sends all requests to the entry Pod, and vLLM then assigns them to ranks without considering the prefix cache")
	case c.GPUsOfPod() == 1:
		c.add("Each Pod receives the requests for its own rank.", engine.VLLMHybridFlag)
	default:
		c.add("Each rank receives requests on its own port.", engine.VLLMMultiPortFlag)
	}
}
