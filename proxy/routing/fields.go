package routing

import (
	"encoding/json"
	"fmt"
	"strings"

	corev3 "github.com/envoyproxy/go-control-plane/envoy/config/core/v3"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/structpb"
)

// fields lists the accepted fields of each xDS message type, separated by spaces. A field is accepted if this package
// implements it, or if it does not change what a client or a server receives, such as statistics names and buffer
// sizes.
var fields = map[protoreflect.FullName]string{
	"envoy.config.listener.v3.Listener":          "name address filter_chains listener_filters stat_prefix per_connection_buffer_limit_bytes traffic_direction enable_reuse_port metadata tcp_keepalive udp_listener_config",
	"envoy.config.listener.v3.UdpListenerConfig": "downstream_socket_config",
	"envoy.config.listener.v3.ListenerFilter":    "name typed_config",
	"envoy.config.listener.v3.FilterChain":       "name filter_chain_match filters transport_socket metadata",
	"envoy.config.listener.v3.FilterChainMatch":  "server_names transport_protocol",
	"envoy.config.listener.v3.Filter":            "name typed_config",

	"envoy.extensions.filters.listener.tls_inspector.v3.TlsInspector":                                 "",
	"envoy.extensions.transport_sockets.tls.v3.DownstreamTlsContext":                                  "common_tls_context require_client_certificate",
	"envoy.extensions.transport_sockets.tls.v3.CommonTlsContext":                                      "tls_certificate_sds_secret_configs alpn_protocols tls_params validation_context validation_context_sds_secret_config combined_validation_context",
	"envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext":                                    "common_tls_context sni",
	"envoy.extensions.transport_sockets.tls.v3.CommonTlsContext.CombinedCertificateValidationContext": "default_validation_context validation_context_sds_secret_config",
	"envoy.extensions.transport_sockets.tls.v3.TlsParameters":                                         "tls_minimum_protocol_version",
	"envoy.extensions.transport_sockets.tls.v3.SdsSecretConfig":                                       "name sds_config",
	"envoy.extensions.transport_sockets.tls.v3.Secret":                                                "name tls_certificate validation_context generic_secret",
	"envoy.extensions.transport_sockets.tls.v3.GenericSecret":                                         "secrets",
	"envoy.extensions.transport_sockets.tls.v3.TlsCertificate":                                        "certificate_chain private_key",
	"envoy.extensions.transport_sockets.tls.v3.CertificateValidationContext":                          "trusted_ca match_typed_subject_alt_names trust_chain_verification",
	"envoy.extensions.transport_sockets.tls.v3.SubjectAltNameMatcher":                                 "san_type matcher",

	"envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager": "stat_prefix rds http_filters use_remote_address " +
		"xff_num_trusted_hops upgrade_configs normalize_path stream_idle_timeout",
	"envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager.UpgradeConfig": "upgrade_type",
	"envoy.extensions.filters.network.http_connection_manager.v3.Rds":                                 "config_source route_config_name",
	"envoy.extensions.filters.network.http_connection_manager.v3.HttpFilter":                          "name typed_config is_optional disabled",
	"envoy.extensions.filters.http.router.v3.Router":                                                  "",
	"envoy.extensions.filters.http.cors.v3.Cors":                                                      "",
	"envoy.extensions.filters.http.cors.v3.CorsPolicy": "allow_origin_string_match allow_methods allow_headers expose_headers max_age allow_credentials " +
		"forward_not_matching_preflights",

	"envoy.extensions.filters.http.ext_proc.v3.ExternalProcessor":                               "grpc_service processing_mode route_cache_action metadata_options",
	"envoy.extensions.filters.http.ext_proc.v3.ExtProcPerRoute":                                 "overrides",
	"envoy.extensions.filters.http.ext_proc.v3.ExtProcOverrides":                                "grpc_service failure_mode_allow",
	"envoy.extensions.load_balancing_policies.override_host.v3.OverrideHost":                    "override_host_sources selected_host_key fallback_policy",
	"envoy.extensions.load_balancing_policies.override_host.v3.OverrideHost.OverrideHostSource": "metadata",
	"envoy.extensions.load_balancing_policies.least_request.v3.LeastRequest":                    "",
	"envoy.config.cluster.v3.LoadBalancingPolicy":                                               "policies",
	"envoy.config.cluster.v3.LoadBalancingPolicy.Policy":                                        "typed_extension_config",
	"envoy.config.core.v3.TypedExtensionConfig":                                                 "name typed_config",
	"envoy.config.core.v3.GrpcService":                                                          "envoy_grpc",
	"envoy.config.core.v3.GrpcService.EnvoyGrpc":                                                "cluster_name",

	"envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy":                               "stat_prefix cluster weighted_clusters idle_timeout max_connect_attempts",
	"envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy.WeightedCluster":               "clusters",
	"envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy.WeightedCluster.ClusterWeight": "name weight",

	"envoy.extensions.filters.udp.udp_proxy.v3.UdpProxyConfig":                     "stat_prefix matcher idle_timeout upstream_socket_config",
	"envoy.extensions.filters.udp.udp_proxy.v3.Route":                              "cluster",
	"envoy.extensions.matching.common_inputs.network.v3.SourcePortInput":           "",
	"envoy.extensions.matching.input_matchers.runtime_fraction.v3.RuntimeFraction": "runtime_fraction",
	"xds.type.matcher.v3.Matcher":                                                  "matcher_list on_no_match",
	"xds.type.matcher.v3.Matcher.OnMatch":                                          "action",
	"xds.type.matcher.v3.Matcher.MatcherList":                                      "matchers",
	"xds.type.matcher.v3.Matcher.MatcherList.FieldMatcher":                         "predicate on_match",
	"xds.type.matcher.v3.Matcher.MatcherList.Predicate":                            "single_predicate",
	"xds.type.matcher.v3.Matcher.MatcherList.Predicate.SinglePredicate":            "input custom_match",
	"xds.core.v3.TypedExtensionConfig":                                             "name typed_config",

	"envoy.config.route.v3.RouteConfiguration":              "name virtual_hosts vhds ignore_port_in_host_matching most_specific_header_mutations_wins metadata",
	"envoy.config.route.v3.VirtualHost":                     "name domains routes metadata",
	"envoy.config.route.v3.Route":                           "name match route redirect direct_response request_headers_to_add request_headers_to_remove response_headers_to_add response_headers_to_remove typed_per_filter_config stat_prefix metadata",
	"envoy.config.route.v3.RouteMatch":                      "path prefix path_separated_prefix safe_regex headers query_parameters",
	"envoy.config.route.v3.HeaderMatcher":                   "name string_match",
	"envoy.config.route.v3.QueryParameterMatcher":           "name string_match",
	"envoy.config.route.v3.DirectResponseAction":            "status body",
	"envoy.config.route.v3.RedirectAction":                  "scheme_redirect host_redirect port_redirect path_redirect prefix_rewrite regex_rewrite response_code",
	"envoy.config.route.v3.RouteAction":                     "cluster weighted_clusters cluster_not_found_response_code prefix_rewrite regex_rewrite host_rewrite_literal timeout retry_policy request_mirror_policies",
	"envoy.config.route.v3.RouteAction.RequestMirrorPolicy": "cluster runtime_fraction disable_shadow_host_suffix_append",
	"envoy.config.route.v3.RetryPolicy":                     "retry_on num_retries per_try_timeout retriable_status_codes retry_back_off retry_host_predicate host_selection_retry_max_attempts",
	"envoy.config.route.v3.RetryPolicy.RetryBackOff":        "base_interval max_interval",
	"envoy.config.route.v3.WeightedCluster":                 "clusters",
	"envoy.config.route.v3.WeightedCluster.ClusterWeight":   "name weight request_headers_to_add request_headers_to_remove response_headers_to_add response_headers_to_remove typed_per_filter_config",

	"envoy.type.matcher.v3.StringMatcher":           "exact safe_regex",
	"envoy.type.matcher.v3.RegexMatcher":            "regex google_re2",
	"envoy.type.matcher.v3.RegexMatchAndSubstitute": "pattern substitution",
	"envoy.type.v3.FractionalPercent":               "numerator denominator",

	"envoy.config.cluster.v3.Cluster": "name alt_stat_name type eds_cluster_config connect_timeout lb_policy load_balancing_policy lb_config least_request_lb_config common_lb_config " +
		"typed_extension_protocol_options transport_socket circuit_breakers per_connection_buffer_limit_bytes metadata upstream_connection_options",
	"envoy.config.cluster.v3.UpstreamConnectionOptions":                         "tcp_keepalive",
	"envoy.config.cluster.v3.Cluster.EdsClusterConfig":                          "eds_config service_name",
	"envoy.extensions.upstreams.http.v3.HttpProtocolOptions":                    "explicit_http_config common_http_protocol_options",
	"envoy.extensions.upstreams.http.v3.HttpProtocolOptions.ExplicitHttpConfig": "http_protocol_options http2_protocol_options",
	"envoy.config.endpoint.v3.ClusterLoadAssignment":                            "cluster_name endpoints",
	"envoy.config.endpoint.v3.LocalityLbEndpoints":                              "locality lb_endpoints load_balancing_weight",
	"envoy.config.endpoint.v3.LbEndpoint":                                       "endpoint health_status",
	"envoy.config.endpoint.v3.Endpoint":                                         "address",
	"envoy.config.core.v3.Address":                                              "socket_address",
	"envoy.config.core.v3.SocketAddress":                                        "protocol address port_value",
	"envoy.config.core.v3.DataSource":                                           "inline_bytes inline_string filename",
	"envoy.config.core.v3.HeaderValueOption":                                    "header append_action",
	"envoy.config.core.v3.HeaderValue":                                          "key value",
	"envoy.config.core.v3.RuntimeFractionalPercent":                             "default_value",
	"envoy.config.core.v3.TransportSocket":                                      "name typed_config",
}

// opaque is the set of message types whose fields are not checked, because they do not change what a client or a server
// receives.
var opaque = map[protoreflect.FullName]bool{
	"envoy.config.core.v3.ConfigSource":                         true,
	"envoy.config.core.v3.HttpProtocolOptions":                  true,
	"envoy.config.core.v3.Http1ProtocolOptions":                 true,
	"envoy.config.core.v3.Http2ProtocolOptions":                 true,
	"envoy.config.core.v3.UdpSocketConfig":                      true,
	"envoy.config.core.v3.TcpKeepalive":                         true,
	"envoy.config.core.v3.Locality":                             true,
	"envoy.config.core.v3.Metadata":                             true,
	"envoy.type.metadata.v3.MetadataKey":                        true,
	"envoy.extensions.filters.http.ext_proc.v3.ProcessingMode":  true,
	"envoy.extensions.filters.http.ext_proc.v3.MetadataOptions": true,
	"envoy.config.route.v3.RetryPolicy.RetryHostPredicate":      true,
	"envoy.config.route.v3.Vhds":                                true,
	"envoy.config.cluster.v3.CircuitBreakers":                   true,
	"envoy.config.cluster.v3.Cluster.CommonLbConfig":            true,
	"envoy.config.cluster.v3.Cluster.LeastRequestLbConfig":      true,
	"envoy.type.matcher.v3.RegexMatcher.GoogleRE2":              true,
}

var known = func() map[protoreflect.FullName]map[protoreflect.Name]bool {
	all := map[protoreflect.FullName]map[protoreflect.Name]bool{}
	for message, names := range fields {
		all[message] = map[protoreflect.Name]bool{}
		for name := range strings.FieldsSeq(names) {
			all[message][protoreflect.Name(name)] = true
		}
	}
	return all
}()

// message is a protobuf message with generated validation.
type message interface {
	proto.Message
	ValidateAll() error
}

// check returns an error if a message is invalid or sets an unsupported field.
func check(m message) error {
	if err := m.ValidateAll(); err != nil {
		return err
	}
	if field := unsupported(m.ProtoReflect()); field != "" {
		return fmt.Errorf("field %s is not supported by this proxy; remove it", field)
	}
	return nil
}

// checkWithout is like check, but skips the omitted field, whose elements the caller checks individually.
func checkWithout[M message](m M, omitted protoreflect.Name) error {
	rest := m.ProtoReflect().New()
	m.ProtoReflect().Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		if f.Name() != omitted {
			rest.Set(f, v)
		}
		return true
	})
	return check(rest.Interface().(M))
}

// unsupported returns the path of an unsupported field that is set in m, or "" if there is none.
func unsupported(m protoreflect.Message) (path string) {
	name := m.Descriptor().FullName()
	if opaque[name] || name.Parent() == "google.protobuf" {
		return ""
	}
	supported := known[name]
	m.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		switch {
		case !supported[f.Name()]:
			path = string(f.Name())
		case f.Message() == nil || f.IsMap():
		case f.IsList():
			for i := 0; path == "" && i < v.List().Len(); i++ {
				if inner := unsupported(v.List().Get(i).Message()); inner != "" {
					path = fmt.Sprintf("%s[%d].%s", f.Name(), i, inner)
				}
			}
		default:
			if inner := unsupported(v.Message()); inner != "" {
				path = fmt.Sprintf("%s.%s", f.Name(), inner)
			}
		}
		return path == ""
	})
	return path
}

// gangwayMetadata returns the named value from a resource's "gangway.dev" metadata. The control plane puts Gangway's
// own settings there, where Envoy ignores them.
func gangwayMetadata(m *corev3.Metadata, name string) *structpb.Value {
	return m.GetFilterMetadata()["gangway.dev"].GetFields()[name]
}

// readSettings decodes the JSON in the named Gangway metadata value into settings. It does nothing if the value is
// missing.
func readSettings(m *corev3.Metadata, name string, settings any) error {
	if encoded := gangwayMetadata(m, name).GetStringValue(); encoded != "" {
		if err := json.Unmarshal([]byte(encoded), settings); err != nil {
			return fmt.Errorf("metadata %s: %w", name, err)
		}
	}
	return nil
}

// unpack decodes an extension's configuration into m and checks it. It returns an error if the configuration has a
// different type than m.
func unpack(name string, config *anypb.Any, m message) error {
	if !config.MessageIs(m) {
		return fmt.Errorf("%s has type %q; this proxy supports only %s", name, config.GetTypeUrl(), m.ProtoReflect().Descriptor().FullName())
	}
	if err := config.UnmarshalTo(m); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if err := check(m); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}
