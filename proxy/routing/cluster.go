package routing

import (
	"cmp"
	"crypto/tls"
	"fmt"
	"net"
	"strconv"
	"time"

	clusterv3 "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	endpointv3 "github.com/envoyproxy/go-control-plane/envoy/config/endpoint/v3"
	httpv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/upstreams/http/v3"

	"github.com/gangway-serving/gangway/internal/wire/balancing"
	"github.com/gangway-serving/gangway/internal/wire/demand"
)

// Cluster is the configuration of a backend cluster: a group of interchangeable upstream servers.
type Cluster struct {
	Name string
	// Service is the key of the cluster's Endpoints in Table.Endpoints.
	Service string
	// HTTP2 is true if the servers use HTTP/2, and false if they use HTTP/1.1.
	HTTP2          bool
	ConnectTimeout time.Duration
	// IdleTimeout is how long a connection may stay open without requests. Zero selects the default.
	IdleTimeout time.Duration
	// TLS configures the connections to the servers. It is nil if they use plain text.
	TLS *tls.Config
	// Model is true if the servers run a model.
	Model bool
	// Balancing holds the settings from the backend's BackendLBPolicy.
	Balancing balancing.Settings
	// Filter is the ID of the Filter that applies to the cluster's requests, or empty.
	Filter string
	// ScaleToZero is set if the cluster's model can scale to zero, so that requests must activate it.
	ScaleToZero demand.Settings
}

// Endpoints lists the servers of a Cluster.
type Endpoints struct {
	Servers []Server
}

// Server is one endpoint of a Cluster.
type Server struct {
	Address string
	// Draining is true if the server should get requests only when no other server is left.
	Draining bool
}

// defaultConnectTimeout matches Envoy's default.
const defaultConnectTimeout = 5 * time.Second

const httpOptions = "envoy.extensions.upstreams.http.v3.HttpProtocolOptions"

// compileCluster compiles an xDS cluster. If a TLS Secret that it needs has not arrived yet, it returns last, the
// Cluster from the previous Table. If last is nil, it returns a Cluster whose connections to the servers fail.
func (t *Table) compileCluster(source *clusterv3.Cluster, last *Cluster) (*Cluster, error) {
	if source.GetType() != clusterv3.Cluster_EDS {
		return nil, fmt.Errorf("type is %s; this proxy supports only EDS", source.GetType())
	}
	if source.GetLbPolicy() != clusterv3.Cluster_LEAST_REQUEST {
		return nil, fmt.Errorf("lb_policy is %s; this proxy supports only LEAST_REQUEST", source.GetLbPolicy())
	}
	if err := checkPolicy(source.GetLoadBalancingPolicy()); err != nil {
		return nil, err
	}
	c := &Cluster{Name: source.GetName(), Service: source.GetEdsClusterConfig().GetServiceName(), ConnectTimeout: defaultConnectTimeout}
	c.Model = gangwayMetadata(source.GetMetadata(), "model").GetBoolValue()
	c.Filter = gangwayMetadata(source.GetMetadata(), "filter").GetStringValue()
	if c.Service == "" {
		c.Service = c.Name
	}
	if source.GetConnectTimeout() != nil {
		c.ConnectTimeout = source.GetConnectTimeout().AsDuration()
	}
	for name, config := range source.GetTypedExtensionProtocolOptions() {
		if name != httpOptions {
			return nil, fmt.Errorf("typed_extension_protocol_options has %q; this proxy supports only %s", name, httpOptions)
		}
		var options httpv3.HttpProtocolOptions
		if err := unpack("typed_extension_protocol_options", config, &options); err != nil {
			return nil, err
		}
		c.HTTP2 = options.GetExplicitHttpConfig().GetHttp2ProtocolOptions() != nil
		c.IdleTimeout = options.GetCommonHttpProtocolOptions().GetIdleTimeout().AsDuration()
	}
	if err := readSettings(source.GetMetadata(), "balancing", &c.Balancing); err != nil {
		return nil, err
	}
	if err := readSettings(source.GetMetadata(), "scaleToZero", &c.ScaleToZero); err != nil {
		return nil, err
	}
	if check := c.Balancing.HealthCheck; (check.Path != "" || check.Generate) && check.Interval <= 0 {
		return nil, fmt.Errorf("metadata balancing: healthCheck.interval is %s; use a positive one", check.Interval)
	}
	c.ConnectTimeout, c.IdleTimeout = cmp.Or(c.Balancing.ConnectTimeout, c.ConnectTimeout), cmp.Or(c.Balancing.IdleTimeout, c.IdleTimeout)
	if source.GetTransportSocket() == nil {
		return c, nil
	}
	var missing []string
	var err error
	c.TLS, err = t.compileUpstreamTLS(source.GetTransportSocket(), &missing)
	if err == nil && len(missing) > 0 && last != nil {
		c = last
	}
	return c, err
}

func compileEndpoints(source *endpointv3.ClusterLoadAssignment) (*Endpoints, error) {
	e := &Endpoints{}
	for _, locality := range source.GetEndpoints() {
		for _, endpoint := range locality.GetLbEndpoints() {
			s := Server{}
			switch endpoint.GetHealthStatus() {
			case corev3.HealthStatus_UNKNOWN, corev3.HealthStatus_HEALTHY:
			case corev3.HealthStatus_DRAINING, corev3.HealthStatus_DEGRADED:
				s.Draining = true
			default:
				continue
			}
			var err error
			s.Address, err = address(endpoint.GetEndpoint().GetAddress(), corev3.SocketAddress_TCP)
			if err != nil {
				return nil, err
			}
			e.Servers = append(e.Servers, s)
		}
	}
	return e, nil
}

func address(a *corev3.Address, protocol corev3.SocketAddress_Protocol) (string, error) {
	s := a.GetSocketAddress()
	if s.GetProtocol() != protocol || net.ParseIP(s.GetAddress()) == nil {
		return "", fmt.Errorf("address is %s %q; use %s and an IP address", s.GetProtocol(), s.GetAddress(), protocol)
	}
	return net.JoinHostPort(s.GetAddress(), strconv.FormatUint(uint64(s.GetPortValue()), 10)), nil
}
