package discovery

import (
	"crypto/tls"
	"time"

	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/keepalive"

	"github.com/gangway-serving/gangway/gateway/xds/report"
	"github.com/gangway-serving/gangway/internal/wire/demand/exchange"
	"github.com/gangway-serving/gangway/internal/wire/jwks"
	"github.com/gangway-serving/gangway/internal/wire/peerrelay"
)

// GRPC returns a gRPC server for ADS and for the other services that proxy Pods call, such as reports. The TLS
// configuration must verify client certificates. If config is nil, only clients on the same machine are accepted.
func (s *Server) GRPC(config *tls.Config) *grpc.Server {
	options := []grpc.ServerOption{
		grpc.KeepaliveParams(keepalive.ServerParameters{
			Time:    30 * time.Second,
			Timeout: 10 * time.Second,
			// Make proxy Pods reconnect periodically, which spreads them over the control plane's replicas.
			MaxConnectionAge:      30 * time.Minute,
			MaxConnectionAgeGrace: time.Minute,
		}),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: 10 * time.Second, PermitWithoutStream: true}),
	}
	if config != nil {
		options = append(options, grpc.Creds(credentials.NewTLS(config)))
	}
	server := grpc.NewServer(options...)
	discoveryv3.RegisterAggregatedDiscoveryServiceServer(server, s)
	report.Register(server, s.handleReports)
	exchange.Register(server, s.handleLoad)
	peerrelay.Register(server, s.handleRelay)
	jwks.Register(server, s.handleRefresh)
	return server
}
