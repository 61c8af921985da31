package cluster

import (
	"net"
	"net/netip"
	"path/filepath"
)

// Network has the addresses of a cluster. No host has them until package node adds them to this machine, which it can do
// for one cluster of each Network at a time.
type Network struct {
	// Prefix begins the names of the network namespaces and devices. Linux allows 15 characters, which leaves 9 for Prefix.
	Prefix string
	// PodCIDR and ServiceCIDR have the addresses of Pods and Services.
	PodCIDR, ServiceCIDR string
	// LoadBalancerCIDR has the addresses that Services of type LoadBalancer can request.
	LoadBalancerCIDR string
	// MachineIP and RouterIP are the ends of the link from this machine to the router of the Pods.
	MachineIP, RouterIP string
}

// ServiceCIDR has the addresses of Services in the clusters of tests.
const ServiceCIDR = "10.96.0.0/16"

// The two networks share no name and no address, so that tests can run beside the demo.
var (
	testNetwork = Network{
		Prefix:  "gangway-",
		PodCIDR: "10.244.0.0/16", ServiceCIDR: ServiceCIDR, LoadBalancerCIDR: "10.97.0.0/24",
		MachineIP: "169.254.1.1", RouterIP: "169.254.1.2",
	}
	demoNetwork = Network{
		Prefix:  "gwdemo-",
		PodCIDR: "10.245.0.0/16", ServiceCIDR: "10.98.0.0/16", LoadBalancerCIDR: "10.99.0.0/24",
		MachineIP: "169.254.2.1", RouterIP: "169.254.2.2",
	}
)

// NetworkOf returns the Network of the cluster in a state directory. The demo uses the default directory, and tests use others.
func NetworkOf(stateDir string) Network {
	if filepath.Base(stateDir) == defaultStateDir {
		return demoNetwork
	}
	return testNetwork
}

// CIDRs returns the ranges of Pods, Services and load balancers.
func (n Network) CIDRs() []netip.Prefix {
	return []netip.Prefix{netip.MustParsePrefix(n.PodCIDR), netip.MustParsePrefix(n.ServiceCIDR), netip.MustParsePrefix(n.LoadBalancerCIDR)}
}

// apiServerIP returns the address of the Service default/kubernetes.
func (n Network) apiServerIP() net.IP {
	return netip.MustParsePrefix(n.ServiceCIDR).Addr().Next().AsSlice()
}
