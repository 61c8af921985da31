package manifest

import (
	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
)

const enforcedLevel = "pod-security.kubernetes.io/enforce"

func allowsHost(cluster Cluster, desired Options) bool {
	level := cluster.NamespaceLabels[enforcedLevel]
	return !desired.Restricted && level != "restricted" && level != "baseline"
}

// fitNamespace adapts the Pods to the namespace's Pod Security level. It also lowers any resource request that exceeds
// the resource's limit in --limits. A quota or a LimitRange may require the user to set such limits.
func (c *Choices) fitNamespace(cluster Cluster) {
	c.Restricted, c.User = c.Restricted || cluster.NamespaceLabels[enforcedLevel] == "restricted", cluster.User
	if c.Restricted && c.Layout.Pool.Vendor() == sizing.AMD {
		c.note("a non-root engine can access AMD GPUs only if the nodes' container runtime enables device_ownership_from_security_context; " +
			"otherwise add the nodes' render group to supplementalGroups in the manifest")
	}
	for name, text := range c.Limits {
		// The flags have already been validated, and a missing request parses as zero.
		limit, _ := resource.ParseQuantity(text)
		if request, _ := resource.ParseQuantity(c.Requests[name]); request.Cmp(limit) > 0 {
			c.Requests[name] = text
		}
	}
}
