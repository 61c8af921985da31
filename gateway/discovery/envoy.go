package discovery

import (
	"strings"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	"github.com/envoyproxy/go-control-plane/pkg/resource/v3"

	"github.com/gangway-serving/gangway/gateway/xds"
)

// agentFeatures returns the features that a proxy Pod's xDS node implies: whether the proxy is Envoy and, if so,
// whether its bootstrap metadata lists an IPv6 Pod address.
func agentFeatures(node *corev3.Node) []string {
	switch {
	case node.GetUserAgentName() != "envoy":
		return nil
	case strings.Contains(node.GetMetadata().GetFields()["podIPs"].GetStringValue(), ":"):
		return []string{xds.EnvoyFeature, xds.IPv6Feature}
	default:
		return []string{xds.EnvoyFeature}
	}
}

// resendWarmingEndpoints marks the endpoints of the warming Clusters to be sent again. Envoy uses a changed Cluster
// only after it has received the Cluster's endpoints, even if they are unchanged, and it does not request them.
func (s *session) resendWarmingEndpoints() {
	w := s.watches[resource.EndpointType]
	if w == nil || len(s.warming) == 0 {
		return // On a new stream, the request for endpoints can arrive after the Clusters were sent.
	}
	versions := w.sub.ReturnedResources()
	for name := range s.warming {
		if _, has := versions[name]; has {
			versions[name] = ""
		}
	}
	clear(s.warming)
	s.compare(resource.EndpointType, w)
}
