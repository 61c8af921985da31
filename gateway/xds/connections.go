package xds

import (
	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	tcpproxyv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/tcp_proxy/v3"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// connectAttempts is the maximum number of attempts to connect to a server of a backend.
const connectAttempts = 5

// tcpProxy returns the filter that forwards connections to the weighted backends. Connections that go to invalidBackend
// are closed.
func tcpProxy(listener string, backends []ir.WeightedBackend) *tcpproxyv3.TcpProxy {
	out := &tcpproxyv3.TcpProxy{
		StatPrefix:         listener,
		MaxConnectAttempts: wrapperspb.UInt32(connectAttempts),
		// Disable the idle timeout, because clients of databases and message brokers keep idle connections open. TCP
		// keepalive closes connections whose peer is gone.
		IdleTimeout: durationpb.New(0),
	}
	if totalWeight(backends) == 0 {
		out.ClusterSpecifier = &tcpproxyv3.TcpProxy_Cluster{Cluster: invalidBackend}
		return out
	}
	clusters := &tcpproxyv3.TcpProxy_WeightedCluster{}
	for i := range backends {
		// Envoy does not accept a weight of 0 here.
		if b := &backends[i]; b.Weight > 0 {
			clusters.Clusters = append(clusters.Clusters, &tcpproxyv3.TcpProxy_WeightedCluster_ClusterWeight{Name: clusterName(b), Weight: b.Weight})
		}
	}
	out.ClusterSpecifier = &tcpproxyv3.TcpProxy_WeightedClusters{WeightedClusters: clusters}
	return out
}

func clusterName(b *ir.WeightedBackend) string {
	if b.Backend == "" {
		return invalidBackend
	}
	return b.Backend
}

func keepalive() *corev3.TcpKeepalive {
	return &corev3.TcpKeepalive{
		KeepaliveTime: wrapperspb.UInt32(15), KeepaliveInterval: wrapperspb.UInt32(15), KeepaliveProbes: wrapperspb.UInt32(9),
	}
}
