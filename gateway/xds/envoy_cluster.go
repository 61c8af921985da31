package xds

import (
	"cmp"
	"errors"
	"time"

	clusterv3 "github.com/envoyproxy/go-control-plane/envoy/config/cluster/v3"
	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
	httpv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/upstreams/http/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	typev3 "github.com/envoyproxy/go-control-plane/envoy/type/v3"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
	"github.com/gangway-serving/gangway/internal/wire/balancing"
)

// upstreamIdleTimeout is how long an idle connection to a backend is kept. It matches gangway-proxy, and is shorter
// than uvicorn's 5 s keep-alive timeout. Envoy's default is one hour.
const upstreamIdleTimeout = 4 * time.Second

// envoyCluster returns Envoy's version of a backend cluster, which adds gangway-proxy's defaults and the settings of a
// BackendLBPolicy.
func envoyCluster(b, _ *upstream) (*discoveryv3.Resource, error) {
	common, err := cluster(b, nil)
	if err != nil {
		return nil, err
	}
	s := cmp.Or(b.Balancing, &balancing.Settings{})
	err = edit(common.GetResource(), func(c *clusterv3.Cluster) error {
		setBalancer(c, s)
		c.OutlierDetection = outlierDetection(cmp.Or(s.Outliers, balancing.DefaultOutliers))
		if s.ConnectTimeout > 0 {
			c.ConnectTimeout = durationpb.New(s.ConnectTimeout)
		}
		if s.HealthCheck.Path != "" {
			// Without IgnoreHealthOnHostRemoval, a Pod that has left the endpoints gets requests for as long as it
			// passes its health check.
			c.HealthChecks, c.IgnoreHealthOnHostRemoval = []*corev3.HealthCheck{b.healthCheck(s.HealthCheck)}, true
		}
		limits := c.GetCircuitBreakers().GetThresholds()[0]
		limit := limits.GetMaxConnections()
		var httpErr error
		if b.Protocol == ir.HTTP1 || b.Protocol == ir.H2C {
			limit, httpErr = limits.GetMaxRequests(), b.setHTTPOptions(c, cmp.Or(s.IdleTimeout, upstreamIdleTimeout))
		}
		limit.Value = cmp.Or(uint32(s.MaxInflight), limit.GetValue())
		return errors.Join(httpErr, edit(c.GetTransportSocket().GetTypedConfig(), func(tls *tlsv3.UpstreamTlsContext) error {
			tls.CommonTlsContext.TlsParams = &tlsv3.TlsParameters{
				// As a client, Envoy offers at most TLS 1.2 by default.
				TlsMaximumProtocolVersion: tlsv3.TlsParameters_TLSv1_3,
				SignatureAlgorithms:       signatureAlgorithms,
				// In TLS 1.2, these curves also restrict the key in the server's certificate. Envoy's default lacks the
				// last two.
				EcdhCurves: []string{"X25519MLKEM768", "X25519", "P-256", "P-384", "P-521"},
			}
			return nil
		}))
	})
	return newResource(b.Name, common.GetResource()), err
}

func setBalancer(c *clusterv3.Cluster, s *balancing.Settings) {
	var slowStart *clusterv3.Cluster_SlowStartConfig
	if s.SlowStart > 0 {
		slowStart = &clusterv3.Cluster_SlowStartConfig{SlowStartWindow: durationpb.New(s.SlowStart)}
	}
	switch {
	case s.Type == balancing.Random:
		c.LbPolicy = clusterv3.Cluster_RANDOM
	case s.Type == balancing.ConsistentHash:
		c.LbPolicy = clusterv3.Cluster_MAGLEV
	case s.Type == balancing.RoundRobin:
		c.LbPolicy = clusterv3.Cluster_ROUND_ROBIN
		c.LbConfig = &clusterv3.Cluster_RoundRobinLbConfig_{RoundRobinLbConfig: &clusterv3.Cluster_RoundRobinLbConfig{SlowStartConfig: slowStart}}
	case slowStart != nil:
		c.LbConfig = &clusterv3.Cluster_LeastRequestLbConfig_{LeastRequestLbConfig: &clusterv3.Cluster_LeastRequestLbConfig{SlowStartConfig: slowStart}}
	}
}

func outlierDetection(o balancing.Outliers) *clusterv3.OutlierDetection {
	if o.MaxPercent == 0 {
		return nil
	}
	return &clusterv3.OutlierDetection{
		Consecutive_5Xx:    wrapperspb.UInt32(uint32(o.Failures)),
		Interval:           durationpb.New(o.Interval),
		BaseEjectionTime:   durationpb.New(o.BaseEjection),
		MaxEjectionTime:    durationpb.New(o.MaxEjection()),
		MaxEjectionPercent: wrapperspb.UInt32(uint32(o.MaxPercent)),
		// Envoy enables both by default. However, a model server can pass its health check and still fail all requests.
		EnforcingSuccessRate:                   wrapperspb.UInt32(0),
		SuccessfulActiveHealthCheckUnejectHost: wrapperspb.Bool(false),
	}
}

func (u *upstream) healthCheck(h balancing.HealthCheck) *corev3.HealthCheck {
	request := &corev3.HealthCheck_HttpHealthCheck{
		Path: h.Path,
		// The default is the backend cluster's name, which is not a valid hostname.
		Host:             "localhost",
		ExpectedStatuses: []*typev3.Int64Range{{Start: 200, End: 300}},
		// Otherwise, a single response with one of these statuses marks the server as unhealthy, regardless of the
		// threshold.
		RetriableStatuses: []*typev3.Int64Range{{Start: 300, End: 600}},
	}
	if u.TLS != nil {
		request.Host = cmp.Or(u.TLS.ServerName, request.GetHost())
	}
	if u.Protocol == ir.H2C {
		request.CodecClientType = typev3.CodecClientType_HTTP2
	}
	return &corev3.HealthCheck{
		HealthChecker:      &corev3.HealthCheck_HttpHealthCheck_{HttpHealthCheck: request},
		Interval:           durationpb.New(h.Interval),
		NoTrafficInterval:  durationpb.New(h.Interval),
		Timeout:            durationpb.New(h.Timeout),
		HealthyThreshold:   wrapperspb.UInt32(uint32(h.HealthyThreshold)),
		UnhealthyThreshold: wrapperspb.UInt32(uint32(h.UnhealthyThreshold)),
		ReuseConnection:    wrapperspb.Bool(false),
	}
}

func (u *upstream) setHTTPOptions(c *clusterv3.Cluster, idle time.Duration) error {
	protocol := &httpv3.HttpProtocolOptions_ExplicitHttpConfig{
		ProtocolConfig: &httpv3.HttpProtocolOptions_ExplicitHttpConfig_HttpProtocolOptions{HttpProtocolOptions: &corev3.Http1ProtocolOptions{}},
	}
	if u.Protocol == ir.H2C {
		protocol.ProtocolConfig = &httpv3.HttpProtocolOptions_ExplicitHttpConfig_Http2ProtocolOptions{Http2ProtocolOptions: &corev3.Http2ProtocolOptions{}}
	}
	options, err := pack(&httpv3.HttpProtocolOptions{
		CommonHttpProtocolOptions: &corev3.HttpProtocolOptions{IdleTimeout: durationpb.New(idle)},
		UpstreamProtocolOptions:   &httpv3.HttpProtocolOptions_ExplicitHttpConfig_{ExplicitHttpConfig: protocol},
	})
	c.TypedExtensionProtocolOptions = map[string]*anypb.Any{string(options.MessageName()): options}
	// Requests have no time limit, so only TCP keepalive ends requests to a lost node.
	c.UpstreamConnectionOptions = &clusterv3.UpstreamConnectionOptions{TcpKeepalive: keepalive()}
	return err
}
