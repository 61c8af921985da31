package routing

import (
	"errors"
	"slices"
	"time"

	tcpproxyv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/tcp_proxy/v3"
	"google.golang.org/protobuf/types/known/anypb"
)

// Connections describes how TCP connections or UDP sessions are forwarded to backend clusters.
type Connections struct {
	// Attempts is the maximum number of servers to try for one connection.
	Attempts int
	// IdleTimeout is how long a UDP session lasts without any datagram.
	IdleTimeout time.Duration

	clusters Forward
}

// Cluster picks the backend cluster for a connection at random, in proportion to the weights, and returns its name.
// That cluster may not exist.
func (c *Connections) Cluster() string { return c.clusters.Destination().Cluster }

// Includes reports whether the named backend cluster is one of the destinations.
func (c *Connections) Includes(cluster string) bool {
	return slices.ContainsFunc(c.clusters.destinations, func(d Destination) bool { return d.Cluster == cluster })
}

func compileConnections(config *anypb.Any) (*Connections, error) {
	var p tcpproxyv3.TcpProxy
	if err := unpack("filters[0]", config, &p); err != nil {
		return nil, err
	}
	if p.GetIdleTimeout() == nil || p.GetIdleTimeout().AsDuration() != 0 {
		return nil, errors.New("filters[0]: this proxy supports only an idle_timeout of 0s; set it")
	}
	c := &Connections{Attempts: 1}
	if n := p.GetMaxConnectAttempts(); n != nil {
		c.Attempts = int(n.GetValue())
	}
	if name := p.GetCluster(); name != "" {
		c.clusters.add(name, 1)
	}
	for _, w := range p.GetWeightedClusters().GetClusters() {
		c.clusters.add(w.GetName(), uint64(w.GetWeight()))
	}
	return c, nil
}

func (f *Forward) add(cluster string, weight uint64) {
	f.destinations, f.weight = append(f.destinations, Destination{Cluster: cluster, weight: weight}), f.weight+weight
}
