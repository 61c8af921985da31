package manifest

import (
	"fmt"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/words"
)

// checkExpertParallel says why the model cannot have --expert-parallel.
func (c *Choices) checkExpertParallel() error {
	m := c.Model
	switch sizes := c.written.Layout().Sizes; {
	case !c.Size.ExpertParallel:
		return nil
	case len(sizes) > 0:
		return fmt.Errorf("--expert-parallel chooses the parallel sizes: remove it, or %s", words.Printable(sizes.String()))
	case m.Shape.IsKnown() && !m.Experts.Exist:
		return fmt.Errorf("%s is no mixture of experts: remove --expert-parallel, and use --replicas for more copies", m.Model)
	default:
		return nil
	}
}

// addExpertParallel makes each GPU a data-parallel rank.
func (c *Choices) addExpertParallel() {
	const reason = "Each GPU is a rank with its own requests and cache, and has a part of the experts."
	l := c.Layout
	if l.Nodes > 1 {
		c.note("the experts exchange data between the nodes for each token, which is slow without RDMA: add the resource of your device plugin to the manifest")
	}
	if !c.isVLLM() {
		// The dense layers stay whole, because many GPUs would cut the blocks of their quantized weights.
		c.add(reason, fmt.Sprint("--tensor-parallel-size=", l.GPUs), fmt.Sprint("--attn-dp-size=", l.GPUs), fmt.Sprint("--ep-size=", l.GPUs), "--moe-dense-tp-size=1")
		return
	}
	c.add(reason, fmt.Sprint(engine.VLLMDataSizeFlag, "=", l.GPUs), "--enable-expert-parallel")
	switch {
	case l.Nodes == 1, c.written.Layout().PortsFlag != "":
	case !c.Listener.Gateway.IsGangways():
		c.note("this Gateway calls only the entry Pod, so all requests pass through that, and vLLM chooses their rank without regard to its cache")
	case c.GPUsOfPod() == 1:
		c.add("Each Pod takes the requests of its rank.", engine.VLLMHybridFlag)
	default:
		c.add("Each rank takes its requests on a port of its own.", engine.VLLMMultiPortFlag)
	}
}
