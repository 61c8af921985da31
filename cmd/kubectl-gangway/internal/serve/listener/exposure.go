package listener

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	gangwayv1alpha1 "github.com/gangway-serving/gangway/api/gangway/v1alpha1"
	"github.com/gangway-serving/gangway/internal/gateway/policies"
	"github.com/gangway-serving/gangway/plan/names"
)

// accessPolicy returns a TokenPolicy that requires an API key or token on the Gateway, on the listener named section,
// or on the named model's route. It returns nil if there is none. The policy's status does not matter, because Gangway
// closes the routes if it cannot enforce such a policy.
func (c Cluster) accessPolicy(g *Gateway, section, name string) *gangwayv1alpha1.TokenPolicy {
	if !g.IsGangways() {
		return nil
	}
	for i := range c.Policies {
		p := &c.Policies[i]
		targets := func(namespace, kind, name, section string) bool {
			target := policies.Target{Group: gatewayv1.GroupName, Kind: kind, Name: name, Section: section}
			return p.Namespace == namespace && slices.Contains(policies.TargetsOf(p), target)
		}
		isOnGateway := targets(g.Namespace, "Gateway", g.Name, "") || targets(g.Namespace, "Gateway", g.Name, section)
		if policies.Authenticates(&p.Spec) && (isOnGateway || targets(c.Namespace, "HTTPRoute", names.HTTPRoute(name), "")) {
			return p
		}
	}
	return nil
}

// IsInternal reports whether the Gateway is known to be reachable only from within the cluster.
func (g *Gateway) IsInternal() bool { return g.exposure() == "" }

// exposure returns the reason why clients outside the cluster may be able to reach the Gateway, or "" if they cannot.
// When in doubt, it assumes that they can.
func (g *Gateway) exposure() string {
	if len(g.Services) == 0 {
		return "it has no Service that you can read"
	}
	for _, s := range g.Services {
		if s.Spec.Type != corev1.ServiceTypeClusterIP {
			return fmt.Sprintf("its Service has the type %s", s.Spec.Type)
		}
		if len(s.Spec.ExternalIPs) > 0 {
			return "its Service has external IPs"
		}
	}
	return ""
}

func (c Choice) lackOfKeys() string {
	if !c.Gateway.IsGangways() {
		return "Gangway cannot determine whether another Gateway implementation requires API keys"
	}
	return fmt.Sprintf("no TokenPolicy that you can read has apiKeys for its listener %q", c.Listener.Name)
}
