package manifest

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/nodedistro"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/plan/names"
)

// chooseSharing adapts the choices to model swapping if --share-gpus is set. It returns an error if the Gateway cannot
// scale a model up from zero.
func (c *Choices) chooseSharing() error {
	if !c.ShareGPUs {
		return nil
	}
	switch g := c.Listener.Gateway; {
	case !g.IsGangways():
		return fmt.Errorf("--share-gpus requires Gangway's own Gateway to scale the model up from zero, but Gateway %s/%s has the class %s: "+
			"choose another with --gateway, or remove --share-gpus",
			g.Namespace, g.Name, g.Spec.GatewayClassName)
	case meta.IsStatusConditionTrue(g.Status.Conditions, names.ConditionEnvoy):
		return fmt.Errorf("--share-gpus requires Gangway's own data plane to scale the model up from zero, but Gateway %s/%s runs Envoy: "+
			"set its proxy parameter to gangway, or remove --share-gpus",
			g.Namespace, g.Name)
	}
	// Disable the surge: other models do not yield their GPUs to a rollout's extra replica, and a model whose rollout
	// is waiting for GPUs does not yield its own GPUs either.
	c.HasSurge = false
	if c.downloadsIntoPods() {
		c.note("unless the weights are cached on the nodes or on a claim, the model downloads %s at every cold start while requests wait; "+
			"add --host-path=%s or --claim", sizing.Size(c.Model.FileBytes), nodedistro.UsualFolder)
	}
	if c.replicas() > 1 {
		c.note("other models yield their GPUs for only one of the %d replicas; the remaining replicas start only if GPUs are free", c.replicas())
	}
	return nil
}
