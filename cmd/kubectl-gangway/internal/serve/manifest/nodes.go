package manifest

import (
	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
)

// chooseNodes returns the best layout that the nodes allow.
func (c *Choices) chooseNodes(nodes []corev1.Node, size sizing.Wish) (sizing.Layout, error) {
	pools, err := sizing.Pools(nodes, c.Hardware)
	if err != nil {
		return sizing.Layout{}, err
	}
	l, err := sizing.Fit(c.Model, pools, size)
	if err != nil {
		return sizing.Layout{}, err
	}
	c.HasSurge = !l.Pool.IsAssumed && l.HasRoomForSurge(c.replicas())
	if l.Pool.IsAssumed {
		c.note("no node with GPUs is known, so this assumes nodes with up to %d x %s; --gpu-vendor, --gpus and --nodes change that", l.Pool.GPUsPerNode, l.Pool.Resource)
	}
	return l, nil
}
