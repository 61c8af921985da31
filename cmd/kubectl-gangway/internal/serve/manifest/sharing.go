package manifest

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/platform"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/plan/names"
)

// chooseSharing adapts the other choices to a model that takes turns on its GPUs.
func (c *Choices) chooseSharing() error {
	if !c.ShareGPUs {
		return nil
	}
	switch g := c.Listener.Gateway; {
	case !g.IsGangways():
		return fmt.Errorf("--share-gpus needs Gangway's own Gateway to wake the model, and Gateway %s/%s has the class %s: choose another with --gateway, or remove --share-gpus",
			g.Namespace, g.Name, g.Spec.GatewayClassName)
	case meta.IsStatusConditionTrue(g.Status.Conditions, names.ConditionEnvoy):
		return fmt.Errorf("--share-gpus needs Gangway's own data plane to wake the model, and Gateway %s/%s runs Envoy: set its parameter proxy to gangway, or remove --share-gpus",
			g.Namespace, g.Name)
	}
	// No model gives way to the further replica of a rollout, and a model whose rollout waits for GPUs does not give way either.
	c.HasSurge = false
	if c.downloadsIntoPods() {
		c.note("the weights should be on the nodes or on a claim, or the model downloads %s each time it wakes, while requests wait; "+
			"add --host-path=%s, or --claim", sizing.Size(c.Model.FileBytes), platform.UsualFolder)
	}
	if c.replicas() > 1 {
		c.note("other models give way to only one of the %d replicas; the others start if GPUs are free", c.replicas())
	}
	return nil
}
