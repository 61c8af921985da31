package discovery

import (
	"slices"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"

	"github.com/gangway-serving/gangway/gateway/xds"
)

// A proxy Pod ignores the access rules that it does not know, and the image parameter can pin any release. A Pod that
// is older than the oldest supported release therefore gets an empty configuration, which also removes the routes that
// it has in memory and in its state file. Rejecting its stream would not be enough, because it would keep those routes.

// isOutdated reports whether a node is a gangway-proxy of an unsupported release. All releases send the same user
// agent, including those that do not announce any filters.
func isOutdated(node *corev3.Node) bool {
	return node.GetUserAgentName() == xds.ProxyUserAgent && !slices.Contains(node.GetClientFeatures(), xds.BaselineFeature)
}

// emptySets returns a configuration without resources.
func emptySets() map[string]*xds.Set {
	sets := map[string]*xds.Set{}
	for _, typeURL := range slices.Concat(backendTypes, routingTypes) {
		sets[typeURL] = xds.NewSet()
	}
	return sets
}
