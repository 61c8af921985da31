package xds

import (
	"errors"
	"maps"
	"slices"
	"time"

	accesslogv3 "github.com/envoyproxy/go-control-plane/envoy/config/accesslog/v3"
	mutationv3 "github.com/envoyproxy/go-control-plane/envoy/config/common/mutation_rules/v3"
	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	listenerv3 "github.com/envoyproxy/go-control-plane/envoy/config/listener/v3"
	streamv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/access_loggers/stream/v3"
	extprocv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/ext_proc/v3"
	headermutationv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/header_mutation/v3"
	sessionv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/http/stateful_session/v3"
	hcmv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/http_connection_manager/v3"
	tcpproxyv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/network/tcp_proxy/v3"
	udpproxyv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/filters/udp/udp_proxy/v3"
	uuidv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/request_id/uuid/v3"
	tlsv3 "github.com/envoyproxy/go-control-plane/envoy/extensions/transport_sockets/tls/v3"
	discoveryv3 "github.com/envoyproxy/go-control-plane/envoy/service/discovery/v3"
	matcherv3 "github.com/envoyproxy/go-control-plane/envoy/type/matcher/v3"
	typev3 "github.com/envoyproxy/go-control-plane/envoy/type/v3"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/structpb"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/gangway-serving/gangway/gateway/ir"
)

// These timeouts for clients match gangway-proxy. By default, Envoy has no timeout for TLS handshakes or request
// headers.
const (
	headerTimeout     = 10 * time.Second
	clientIdleTimeout = 10 * time.Minute
)

// pickerTimeout is how long Envoy waits for an endpoint picker. It is the maximum that Envoy allows, because a picker
// with flow control queues requests. Envoy's default is 200 ms.
const pickerTimeout = time.Hour

// envoyListener returns Envoy's version of a listener, which adds gangway-proxy's defaults and the filters of policies.
func envoyListener(l *ir.Listener, filters []ir.Filter, pod envoyPod) (*discoveryv3.Resource, error) {
	common, err := listener(l, nil)
	if err != nil {
		return nil, err
	}
	err = edit(common.GetResource(), func(out *listenerv3.Listener) error {
		// Listen on IPv6 only if the Pod has such an address, because Envoy rejects the listener if the kernel lacks
		// IPv6.
		if address := out.GetAddress().GetSocketAddress(); pod.ipv6 {
			address.Address, address.Ipv4Compat = "::", true
		}
		var errs []error
		for _, f := range out.GetListenerFilters() {
			errs = append(errs, edit(f.GetTypedConfig(), tuneUDP))
		}
		for _, chain := range out.GetFilterChains() {
			if chain.GetTransportSocket() != nil {
				chain.TransportSocketConnectTimeout = durationpb.New(headerTimeout)
				errs = append(errs, edit(chain.GetTransportSocket().GetTypedConfig(), tuneTLS))
			}
			config := chain.GetFilters()[0].GetTypedConfig()
			errs = append(errs, edit(config, tuneTCP), edit(config, func(m *hcmv3.HttpConnectionManager) error {
				return errors.Join(tuneHTTP(m), addPlugins(m, filters), keepRequestID(m))
			}))
		}
		return errors.Join(append(errs, describeClients(out, pod.trust))...)
	})
	return newResource(common.GetName(), common.GetResource()), err
}

// anyUpgradeButWebSocket matches every protocol in an Upgrade header except "websocket". gangway-proxy ignores those
// protocols, whereas Envoy would respond with status 403. The expression is convoluted because RE2 has no negation.
const anyUpgradeButWebSocket = `(?i).{0,8}|.{10,}|(?:[^w]|.[^e]|.{2}[^b]|.{3}[^s]|.{4}[^o]|.{5}[^c]|.{6}[^k]|.{7}[^e]|.{8}[^t]).*`

func tuneHTTP(m *hcmv3.HttpConnectionManager) error {
	m.RequestHeadersTimeout = durationpb.New(headerTimeout)
	m.CommonHttpProtocolOptions = &corev3.HttpProtocolOptions{IdleTimeout: durationpb.New(clientIdleTimeout)}
	m.HttpProtocolOptions = &corev3.Http1ProtocolOptions{
		IgnoreHttp_11Upgrade: []*matcherv3.StringMatcher{stringMatch(ir.Value{Kind: ir.Regex, Value: anyUpgradeButWebSocket})},
	}
	// Otherwise, Envoy overwrites the Server header from the backend or the route with its own name.
	m.ServerHeaderTransformation = hcmv3.HttpConnectionManager_PASS_THROUGH
	for _, f := range m.GetHttpFilters() {
		if err := edit(f.GetTypedConfig(), tunePicker); err != nil {
			return err
		}
	}
	sessions, err := pack(&sessionv3.StatefulSession{})
	if err != nil {
		return err
	}
	m.HttpFilters = slices.Insert(m.HttpFilters, len(m.HttpFilters)-1,
		&hcmv3.HttpFilter{Name: sessionFilter, ConfigType: &hcmv3.HttpFilter_TypedConfig{TypedConfig: sessions}, Disabled: true})
	m.AccessLog, err = accessLog(map[string]any{
		"requestId": "%REQ(X-REQUEST-ID)%", "method": "%REQ(:METHOD)%", "host": "%REQ(:AUTHORITY)%", "protocol": "%PROTOCOL%",
		"path":   "%PATH(NQ:ORIG_OR_PATH)%", // Omit the query string, which can contain an API key.
		"status": "%RESPONSE_CODE%", "details": "%RESPONSE_CODE_DETAILS%", "route": "%ROUTE_NAME%", "userAgent": "%REQ(USER-AGENT)%",
	})
	return err
}

// keepRequestID configures Envoy to forward the client's X-Request-Id, or to generate an ID if there is none. The
// response gets the same ID, unless the server sends its own.
func keepRequestID(m *hcmv3.HttpConnectionManager) error {
	// By default, Envoy overwrites one character of the ID with its tracing decision.
	config, err := pack(&uuidv3.UuidRequestIdConfig{PackTraceReason: wrapperspb.Bool(false)})
	if err != nil {
		return err
	}
	m.PreserveExternalRequestId, m.RequestIdExtension = true, &hcmv3.RequestIDExtension{TypedConfig: config}
	return prependFilter(m, "envoy.filters.http.header_mutation", &headermutationv3.HeaderMutation{Mutations: &headermutationv3.Mutations{
		ResponseMutations: []*mutationv3.HeaderMutation{addIfAbsent("x-request-id", "%REQ(X-REQUEST-ID)%")},
	}})
}

func prependFilter(m *hcmv3.HttpConnectionManager, name string, filter message) error {
	config, err := pack(filter)
	m.HttpFilters = slices.Insert(m.HttpFilters, 0, &hcmv3.HttpFilter{Name: name, ConfigType: &hcmv3.HttpFilter_TypedConfig{TypedConfig: config}})
	return err
}

func tuneTLS(c *tlsv3.DownstreamTlsContext) error {
	c.CommonTlsContext.TlsParams = &tlsv3.TlsParameters{SignatureAlgorithms: signatureAlgorithms}
	return nil
}

func tunePicker(p *extprocv3.ExternalProcessor) error {
	p.MessageTimeout = durationpb.New(pickerTimeout)
	p.StatusOnError = &typev3.HttpStatus{Code: typev3.StatusCode_ServiceUnavailable}
	// Send the response body to the picker too. Envoy closes its stream to the picker after the last part that it has
	// to send, and the picker interprets that as the end of the request.
	p.ProcessingMode.ResponseBodyMode = extprocv3.ProcessingMode_FULL_DUPLEX_STREAMED
	p.ProcessingMode.ResponseTrailerMode = extprocv3.ProcessingMode_SEND
	return nil
}

// tuneTCP adds an access log and a source IP hash policy to a TCP proxy, as tuneUDP does for UDP. The hash policy is
// always set, but only backend clusters with consistent hashing use it.
func tuneTCP(p *tcpproxyv3.TcpProxy) (err error) {
	p.HashPolicy = []*typev3.HashPolicy{{PolicySpecifier: &typev3.HashPolicy_SourceIp_{SourceIp: &typev3.HashPolicy_SourceIp{}}}}
	p.AccessLog, err = accessLog(map[string]any{"protocol": "TCP", "listener": p.GetStatPrefix(), "host": "%REQUESTED_SERVER_NAME%"})
	return err
}

func tuneUDP(p *udpproxyv3.UdpProxyConfig) (err error) {
	p.HashPolicies = []*udpproxyv3.UdpProxyConfig_HashPolicy{{PolicySpecifier: &udpproxyv3.UdpProxyConfig_HashPolicy_SourceIp{SourceIp: true}}}
	p.AccessLog, err = accessLog(map[string]any{"protocol": "UDP", "listener": p.GetStatPrefix()})
	return err
}

// accessLog returns the configuration for a JSON access log on standard output, with the given fields and some common
// fields. Fields that have the same meaning as in gangway-proxy's log have the same name.
func accessLog(fields map[string]any) ([]*accesslogv3.AccessLog, error) {
	maps.Copy(fields, map[string]any{
		"time": "%START_TIME%", "client": "%DOWNSTREAM_REMOTE_ADDRESS_WITHOUT_PORT%", "durationMs": "%DURATION%", "bytes": "%BYTES_SENT%",
		"received": "%BYTES_RECEIVED%", "cluster": "%UPSTREAM_CLUSTER%", "endpoint": "%UPSTREAM_HOST%", "flags": "%RESPONSE_FLAGS%",
	})
	format, err := structpb.NewStruct(fields)
	if err != nil {
		return nil, err
	}
	config, err := pack(&streamv3.StdoutAccessLog{AccessLogFormat: &streamv3.StdoutAccessLog_LogFormat{LogFormat: &corev3.SubstitutionFormatString{
		Format: &corev3.SubstitutionFormatString_JsonFormat{JsonFormat: format},
	}}})
	return []*accesslogv3.AccessLog{{Name: "envoy.access_loggers.stdout", ConfigType: &accesslogv3.AccessLog_TypedConfig{TypedConfig: config}}}, err
}
