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

// Cluster is a group of servers with the same content.
type Cluster struct {
	Name string
	// Service is the name of its Endpoints.
	Service string
	// HTTP2 says that the servers understand HTTP/2, else HTTP/1.1.
	HTTP2          bool
	ConnectTimeout time.Duration
	// IdleTimeout closes connections without requests. 0: the default.
	IdleTimeout time.Duration
	// TLS is nil if the servers do not use it.
	TLS *tls.Config
	// Model says that the servers are those of a model.
	Model bool
	// Balancing has the settings of its BackendLBPolicy.
	Balancing balancing.Settings
	// Filter is the ID of the Filter for its requests, or empty.
	Filter string
	// ScaleToZero is set if requests wake its model.
	ScaleToZero demand.Settings
}

// Endpoints are the servers of a Cluster.
type Endpoints struct {
	Servers []Server
}

// Server is the address of one server.
type Server struct {
	Address string
	// Draining servers get requests only if no other server is left.
	Draining bool
}

// defaultConnectTimeout is that of Envoy.
const defaultConnectTimeout = 5 * time.Second

const httpOptions = "envoy.extensions.upstreams.http.v3.HttpProtocolOptions"

// compileCluster returns a Cluster. If a Secret has not arrived, it returns last, which is that of the last Table. Without
// one, all connections to the servers fail.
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
	c.Model = mark(source.GetMetadata(), "model").GetBoolValue()
	c.Filter = mark(source.GetMetadata(), "filter").GetStringValue()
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
