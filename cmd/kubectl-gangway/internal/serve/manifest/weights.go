package manifest

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
)

// costlyDownload is the size of the weights, in bytes, above which serve warns about downloading them into each Pod or
// onto a node's boot disk.
const costlyDownload = 20e9

func (c *Choices) chooseWeights(cluster Cluster) error {
	if c.Source.IsOwn() {
		return c.chooseOwnWeights(cluster)
	}
	c.explainDownload(cluster.Nodes)
	return nil
}

// DownloadSecret returns the name of the Secret that is used to download the weights from the Hugging Face Hub, or "".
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
		c.WeightsReason = size + ", downloaded once per node"
	default:
		c.WeightsReason = size + ", downloaded into each Pod"
		hasOtherNote := c.ShareGPUs || slices.ContainsFunc(c.candidateNodes(nodes), func(s candidateNode) bool { return !c.Layout.Pool.IsAssumed && c.smallDisk(s) != "" })
		if c.Model.FileBytes > costlyDownload && !hasOtherNote {
			c.note("each new Pod downloads %s to its node's disk and holds its GPUs during the download (%.0f minutes at 100 MB/s); "+
				"to cache the weights, use --claim or --host-path", size, c.Model.FileBytes/downloadRate/60)
		}
	}
}
