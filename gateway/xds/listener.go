package xds

import (
	"errors"
	"fmt"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	corsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/cors/v3"
	routerv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/router/v3"
	tlsinspectorv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/listener/tls_inspector/v3"
	hcmv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/http_connection_manager/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

func listener(l, _ *ir.Listener) (*discoveryv3.Resource, error) {
	if l.UDP {
		out, err := udpListener(l)
		if err != nil {
			return nil, err
		}
		return encode(out.Name, out)
	}
	out := &listenerv3.Listener{
		Name:    fmt.Sprintf("port-%d", l.Port),
		Address: socketAddress("0.0.0.0", l.Port),
	}
	chains, secure := l.Chains, false
	if len(chains) == 0 {
		// Envoy requires at least one filter chain. An empty Chain closes all connections.
		chains = []ir.Chain{{}}
	}
	for i := range chains {
		c := &chains[i]
		chain, err := filterChain(out.Name, c)
		if err != nil {
			return nil, err
		}
		out.FilterChains = append(out.FilterChains, chain)
		secure = secure || c.Passthrough || len(c.Secrets) > 0
		if c.Table == "" {
			out.TcpKeepalive = keepalive()
		}
	}
	if secure {
		inspector, err := pack(&tlsinspectorv3.TlsInspector{})
		if err != nil {
			return nil, err
		}
		out.ListenerFilters = []*listenerv3.ListenerFilter{{
			Name:       "envoy.filters.listener.tls_inspector",
			ConfigType: &listenerv3.ListenerFilter_TypedConfig{TypedConfig: inspector},
		}}
	}
	return encode(out.Name, out)
}

func filterChain(listener string, c *ir.Chain) (*listenerv3.FilterChain, error) {
	name, filter := "envoy.filters.network.tcp_proxy", message(tcpProxy(listener, c.Backends))
	if c.Table != "" {
		manager, err := connectionManager(listener, c.Table)
		if err != nil {
			return nil, err
		}
		name, filter = "envoy.filters.network.http_connection_manager", manager
	}
	config, err := pack(filter)
	if err != nil {
		return nil, err
	}
	out := &listenerv3.FilterChain{Filters: []*listenerv3.Filter{{Name: name, ConfigType: &listenerv3.Filter_TypedConfig{TypedConfig: config}}}}
	if len(c.ServerNames) > 0 {
		out.FilterChainMatch = &listenerv3.FilterChainMatch{ServerNames: c.ServerNames}
	}
	if c.Passthrough {
		if out.FilterChainMatch == nil {
			out.FilterChainMatch = &listenerv3.FilterChainMatch{}
		}
		out.FilterChainMatch.TransportProtocol = "tls"
	}
	if len(c.Secrets) > 0 {
		out.TransportSocket, err = transportSocket(c)
	}
	return out, err
}

func connectionManager(listener, table string) (*hcmv3.HttpConnectionManager, error) {
	cors, corsErr := pack(&corsv3.Cors{})
	picker, pickerErr := pack(pickerProcessor())
	router, routerErr := pack(&routerv3.Router{})
	return &hcmv3.HttpConnectionManager{
		StatPrefix: listener,
		RouteSpecifier: &hcmv3.HttpConnectionManager_Rds{Rds: &hcmv3.Rds{
			ConfigSource:    ads(),
			RouteConfigName: table,
		}},
		HttpFilters: []*hcmv3.HttpFilter{
			// These filters are optional, because the gRPC xDS client neither knows nor needs them.
			{Name: corsFilter, ConfigType: &hcmv3.HttpFilter_TypedConfig{TypedConfig: cors}, IsOptional: true},
			{Name: pickerFilter, ConfigType: &hcmv3.HttpFilter_TypedConfig{TypedConfig: picker}, IsOptional: true, Disabled: true},
			{Name: "envoy.filters.http.router", ConfigType: &hcmv3.HttpFilter_TypedConfig{TypedConfig: router}},
		},
		UpgradeConfigs: []*hcmv3.HttpConnectionManager_UpgradeConfig{{UpgradeType: "websocket"}},
		// Prevent clients from spoofing the headers in which Envoy reports their address.
		UseRemoteAddress: wrapperspb.Bool(true),
		// Route /a/../b as /b, which is how a backend interprets that path.
		NormalizePath: wrapperspb.Bool(true),
		// Envoy's default of five minutes is too short for a model that is still computing. Routes have their own
		// timeouts.
		StreamIdleTimeout: durationpb.New(0),
	}, errors.Join(corsErr, pickerErr, routerErr)
}

func transportSocket(c *ir.Chain) (*corev3.TransportSocket, error) {
	common := &tlsv3.CommonTlsContext{}
	if c.Table != "" {
		common.AlpnProtocols = []string{"h2", "http/1.1"}
	}
	for _, name := range c.Secrets {
		common.TlsCertificateSdsSecretConfigs = append(common.TlsCertificateSdsSecretConfigs, &tlsv3.SdsSecretConfig{Name: name, SdsConfig: ads()})
	}
	downstream := &tlsv3.DownstreamTlsContext{CommonTlsContext: common}
	if v := c.ClientValidation; v != nil {
		authorities := &tlsv3.SdsSecretConfig{Name: v.Authorities, SdsConfig: ads()}
		downstream.RequireClientCertificate = wrapperspb.Bool(!v.Optional)
		common.ValidationContextType = &tlsv3.CommonTlsContext_ValidationContextSdsSecretConfig{ValidationContextSdsSecretConfig: authorities}
		if v.Optional {
			common.ValidationContextType = &tlsv3.CommonTlsContext_CombinedValidationContext{CombinedValidationContext: &tlsv3.CommonTlsContext_CombinedCertificateValidationContext{
				DefaultValidationContext:         &tlsv3.CertificateValidationContext{TrustChainVerification: tlsv3.CertificateValidationContext_ACCEPT_UNTRUSTED},
				ValidationContextSdsSecretConfig: authorities,
			}}
		}
	}
	return tlsSocket(downstream)
}
