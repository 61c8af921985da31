package manifest

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
)

// costlyDownload is the size from which users should know what a download into each Pod costs.
const costlyDownload = 20e9

func (c *Choices) chooseWeights(cluster Cluster) error {
	if c.Source.IsOwn() {
		return c.chooseOwnWeights(cluster)
	}
	c.explainDownload(cluster.Nodes)
	return nil
}

// DownloadSecret returns the name of the Secret with which the weights are downloaded from the hub, or "".
func (c *Choices) DownloadSecret() string {
	if c.Source.IsOwn() {
		return ""
	}
	return c.Secret
}

func (c *Choices) explainDownload(nodes []corev1.Node) {
	size := sizing.Size(c.Model.FileBytes)
	switch {
	case c.Claim != "":
		c.WeightsReason = size + ", downloaded once to the claim " + c.Claim
	case c.HostPath != "":
		c.WeightsReason = size + ", downloaded once for each node"
	default:
		c.WeightsReason = size + ", downloaded into each Pod"
		if disk := c.largestDisk(nodes); disk > 0 && disk < c.Model.FileBytes {
			c.note("the Pods will stay Pending, because the weights have %s, and the nodes offer at most %s of ephemeral storage; "+
				"add --claim, or --host-path with a folder on a larger disk", size, sizing.Size(disk))
		} else if c.Model.FileBytes > costlyDownload && !c.ShareGPUs { // That flag has its own note.
			c.note("each new Pod downloads %s to its node's disk, and holds its GPUs meanwhile (%.0f minutes at 100 MB/s); "+
				"--claim or --host-path keeps the files", size, c.Model.FileBytes/100e6/60)
		}
	}
}

// largestDisk returns the most room that a Pod of the model can request, or 0 if that is not known.
func (c *Choices) largestDisk(nodes []corev1.Node) (bytes float64) {
	selector := labels.SelectorFromSet(c.NodeSelector())
	for i := range nodes {
		offers := nodes[i].Status.Allocatable
		if _, hasGPUs := offers[c.Layout.Pool.Resource]; (hasGPUs || c.CPU) && selector.Matches(labels.Set(nodes[i].Labels)) {
			bytes = max(bytes, offers.StorageEphemeral().AsApproximateFloat64())
		}
	}
	return bytes
}
