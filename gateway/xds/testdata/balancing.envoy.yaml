# Cluster
---
circuit_breakers:
  thresholds:
  - max_connections: 4294967295
    max_pending_requests: 4294967295
    max_requests: 4294967295
    max_retries: 4294967295
common_lb_config:
  healthy_panic_threshold:
    value: 1
eds_cluster_config:
  eds_config:
    ads: {}
    resource_api_version: V3
lb_policy: MAGLEV
metadata:
  filter_metadata:
    gangway.dev:
      balancing: '{"type":"ConsistentHash","hashKey":"Header","hashHeader":"x-user"}'
name: hashed
outlier_detection:
  base_ejection_time: 2s
  consecutive_5xx: 3
  enforcing_success_rate: 0
  interval: 6s
  max_ejection_percent: 50
  max_ejection_time: 30s
  successful_active_health_check_uneject_host: false
type: EDS
typed_extension_protocol_options:
  envoy.extensions.upstreams.http.v3.HttpProtocolOptions:
    '@type': type.googleapis.com/envoy.extensions.upstreams.http.v3.HttpProtocolOptions
    common_http_protocol_options:
      idle_timeout: 4s
    explicit_http_config:
      http_protocol_options: {}
upstream_connection_options:
  tcp_keepalive:
    keepalive_interval: 15
    keepalive_probes: 9
    keepalive_time: 15
---
circuit_breakers:
  thresholds:
  - max_connections: 4294967295
    max_pending_requests: 4294967295
    max_requests: 4294967295
    max_retries: 4294967295
common_lb_config:
  healthy_panic_threshold:
    value: 1
eds_cluster_config:
  eds_config:
    ads: {}
    resource_api_version: V3
lb_policy: LEAST_REQUEST
name: picker
outlier_detection:
  base_ejection_time: 2s
  consecutive_5xx: 3
  enforcing_success_rate: 0
  interval: 6s
  max_ejection_percent: 50
  max_ejection_time: 30s
  successful_active_health_check_uneject_host: false
transport_socket:
  name: envoy.transport_sockets.tls
  typed_config:
    '@type': type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext
    common_tls_context:
      alpn_protocols:
      - h2
      tls_params:
        ecdh_curves:
        - X25519MLKEM768
        - X25519
        - P-256
        - P-384
        - P-521
        signature_algorithms:
        - ecdsa_secp256r1_sha256
        - ecdsa_secp384r1_sha384
        - ecdsa_secp521r1_sha512
        - ed25519
        - rsa_pss_rsae_sha256
        - rsa_pss_rsae_sha384
        - rsa_pss_rsae_sha512
        - rsa_pkcs1_sha256
        - rsa_pkcs1_sha384
        - rsa_pkcs1_sha512
        tls_maximum_protocol_version: TLSv1_3
type: EDS
typed_extension_protocol_options:
  envoy.extensions.upstreams.http.v3.HttpProtocolOptions:
    '@type': type.googleapis.com/envoy.extensions.upstreams.http.v3.HttpProtocolOptions
    common_http_protocol_options:
      idle_timeout: 4s
    explicit_http_config:
      http2_protocol_options: {}
upstream_connection_options:
  tcp_keepalive:
    keepalive_interval: 15
    keepalive_probes: 9
    keepalive_time: 15
---
circuit_breakers:
  thresholds:
  - max_connections: 4294967295
    max_pending_requests: 4294967295
    max_requests: 4294967295
    max_retries: 4294967295
common_lb_config:
  healthy_panic_threshold:
    value: 1
eds_cluster_config:
  eds_config:
    ads: {}
    resource_api_version: V3
lb_policy: LEAST_REQUEST
load_balancing_policy:
  policies:
  - typed_extension_config:
      name: envoy.load_balancing_policies.override_host
      typed_config:
        '@type': type.googleapis.com/envoy.extensions.load_balancing_policies.override_host.v3.OverrideHost
        fallback_policy:
          policies:
          - typed_extension_config:
              name: envoy.load_balancing_policies.least_request
              typed_config:
                '@type': type.googleapis.com/envoy.extensions.load_balancing_policies.least_request.v3.LeastRequest
        override_host_sources:
        - metadata:
            key: envoy.lb
            path:
            - key: x-gateway-destination-endpoint
        selected_host_key:
          key: envoy.lb
          path:
          - key: x-gateway-destination-endpoint-served
name: pool
outlier_detection:
  base_ejection_time: 2s
  consecutive_5xx: 3
  enforcing_success_rate: 0
  interval: 6s
  max_ejection_percent: 50
  max_ejection_time: 30s
  successful_active_health_check_uneject_host: false
type: EDS
typed_extension_protocol_options:
  envoy.extensions.upstreams.http.v3.HttpProtocolOptions:
    '@type': type.googleapis.com/envoy.extensions.upstreams.http.v3.HttpProtocolOptions
    common_http_protocol_options:
      idle_timeout: 4s
    explicit_http_config:
      http_protocol_options: {}
upstream_connection_options:
  tcp_keepalive:
    keepalive_interval: 15
    keepalive_probes: 9
    keepalive_time: 15
---
circuit_breakers:
  thresholds:
  - max_connections: 9
    max_pending_requests: 4294967295
    max_requests: 4294967295
    max_retries: 4294967295
common_lb_config:
  healthy_panic_threshold:
    value: 1
eds_cluster_config:
  eds_config:
    ads: {}
    resource_api_version: V3
lb_policy: LEAST_REQUEST
least_request_lb_config:
  slow_start_config:
    slow_start_window: 30s
metadata:
  filter_metadata:
    gangway.dev:
      balancing: '{"slowStart":30000000000,"maxInflight":9}'
name: tcp
outlier_detection:
  base_ejection_time: 2s
  consecutive_5xx: 3
  enforcing_success_rate: 0
  interval: 6s
  max_ejection_percent: 50
  max_ejection_time: 30s
  successful_active_health_check_uneject_host: false
type: EDS
upstream_connection_options:
  tcp_keepalive:
    keepalive_interval: 15
    keepalive_probes: 9
    keepalive_time: 15
---
circuit_breakers:
  thresholds:
  - max_connections: 4294967295
    max_pending_requests: 4294967295
    max_requests: 8
    max_retries: 4294967295
common_lb_config:
  healthy_panic_threshold:
    value: 1
connect_timeout: 3s
eds_cluster_config:
  eds_config:
    ads: {}
    resource_api_version: V3
health_checks:
- healthy_threshold: 4
  http_health_check:
    expected_statuses:
    - end: "300"
      start: "200"
    host: localhost
    path: /health
    retriable_statuses:
    - end: "600"
      start: "300"
  interval: 1s
  no_traffic_interval: 1s
  reuse_connection: false
  timeout: 2s
  unhealthy_threshold: 5
ignore_health_on_host_removal: true
metadata:
  filter_metadata:
    gangway.dev:
      balancing: '{"type":"RoundRobin","slowStart":60000000000,"session":{"name":"chat","lifetime":3600000000000,"permanent":true,"seed":"uid"},"maxInflight":8,"healthCheck":{"path":"/health","interval":1000000000,"timeout":2000000000,"healthyThreshold":4,"unhealthyThreshold":5},"outliers":{"failures":6,"interval":7000000000,"baseEjection":8000000000,"maxPercent":30},"connectTimeout":3000000000,"idleTimeout":9000000000}'
name: tuned
outlier_detection:
  base_ejection_time: 8s
  consecutive_5xx: 6
  enforcing_success_rate: 0
  interval: 7s
  max_ejection_percent: 30
  max_ejection_time: 120s
  successful_active_health_check_uneject_host: false
round_robin_lb_config:
  slow_start_config:
    slow_start_window: 60s
type: EDS
typed_extension_protocol_options:
  envoy.extensions.upstreams.http.v3.HttpProtocolOptions:
    '@type': type.googleapis.com/envoy.extensions.upstreams.http.v3.HttpProtocolOptions
    common_http_protocol_options:
      idle_timeout: 9s
    explicit_http_config:
      http_protocol_options: {}
upstream_connection_options:
  tcp_keepalive:
    keepalive_interval: 15
    keepalive_probes: 9
    keepalive_time: 15
---
circuit_breakers:
  thresholds:
  - max_connections: 4294967295
    max_pending_requests: 4294967295
    max_requests: 4294967295
    max_retries: 4294967295
common_lb_config:
  healthy_panic_threshold:
    value: 1
eds_cluster_config:
  eds_config:
    ads: {}
    resource_api_version: V3
lb_policy: RANDOM
metadata:
  filter_metadata:
    gangway.dev:
      balancing: '{"type":"Random"}'
name: udp
outlier_detection:
  base_ejection_time: 2s
  consecutive_5xx: 3
  enforcing_success_rate: 0
  interval: 6s
  max_ejection_percent: 50
  max_ejection_time: 30s
  successful_active_health_check_uneject_host: false
type: EDS
# Listener
---
address:
  socket_address:
    address: '::'
    ipv4_compat: true
    port_value: 53
    protocol: UDP
listener_filters:
- name: envoy.filters.udp_listener.udp_proxy
  typed_config:
    '@type': type.googleapis.com/envoy.extensions.filters.udp.udp_proxy.v3.UdpProxyConfig
    access_log:
    - name: envoy.access_loggers.stdout
      typed_config:
        '@type': type.googleapis.com/envoy.extensions.access_loggers.stream.v3.StdoutAccessLog
        log_format:
          json_format:
            bytes: '%BYTES_SENT%'
            client: '%DOWNSTREAM_REMOTE_ADDRESS_WITHOUT_PORT%'
            cluster: '%UPSTREAM_CLUSTER%'
            durationMs: '%DURATION%'
            endpoint: '%UPSTREAM_HOST%'
            flags: '%RESPONSE_FLAGS%'
            listener: port-53-udp
            protocol: UDP
            received: '%BYTES_RECEIVED%'
            time: '%START_TIME%'
    hash_policies:
    - source_ip: true
    matcher:
      on_no_match:
        action:
          name: route
          typed_config:
            '@type': type.googleapis.com/envoy.extensions.filters.udp.udp_proxy.v3.Route
            cluster: udp
    stat_prefix: port-53-udp
    upstream_socket_config:
      max_rx_datagram_size: "65535"
name: port-53-udp
udp_listener_config:
  downstream_socket_config:
    max_rx_datagram_size: "65535"
---
address:
  socket_address:
    address: '::'
    ipv4_compat: true
    port_value: 80
filter_chains:
- filters:
  - name: envoy.filters.network.http_connection_manager
    typed_config:
      '@type': type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
      access_log:
      - name: envoy.access_loggers.stdout
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.access_loggers.stream.v3.StdoutAccessLog
          log_format:
            json_format:
              bytes: '%BYTES_SENT%'
              client: '%DOWNSTREAM_REMOTE_ADDRESS_WITHOUT_PORT%'
              cluster: '%UPSTREAM_CLUSTER%'
              details: '%RESPONSE_CODE_DETAILS%'
              durationMs: '%DURATION%'
              endpoint: '%UPSTREAM_HOST%'
              flags: '%RESPONSE_FLAGS%'
              host: '%REQ(:AUTHORITY)%'
              method: '%REQ(:METHOD)%'
              path: '%PATH(NQ:ORIG_OR_PATH)%'
              protocol: '%PROTOCOL%'
              received: '%BYTES_RECEIVED%'
              requestId: '%REQ(X-REQUEST-ID)%'
              route: '%ROUTE_NAME%'
              status: '%RESPONSE_CODE%'
              time: '%START_TIME%'
              userAgent: '%REQ(USER-AGENT)%'
      common_http_protocol_options:
        idle_timeout: 600s
      early_header_mutation_extensions:
      - name: envoy.http.early_header_mutation.header_mutation
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.http.early_header_mutation.header_mutation.v3.HeaderMutation
          mutations:
          - remove: forwarded
          - remove_on_match:
              key_matcher:
                prefix: x-envoy-
          - remove: x-real-ip
          - remove_on_match:
              key_matcher:
                prefix: x-forwarded-
          - append:
              append_action: ADD_IF_ABSENT
              header:
                key: x-forwarded-host
                value: '%REQ(:AUTHORITY)%'
      http_filters:
      - name: envoy.filters.http.header_mutation
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.filters.http.header_mutation.v3.HeaderMutation
          mutations:
            response_mutations:
            - append:
                append_action: ADD_IF_ABSENT
                header:
                  key: x-request-id
                  value: '%REQ(X-REQUEST-ID)%'
      - is_optional: true
        name: envoy.filters.http.cors
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.filters.http.cors.v3.Cors
      - disabled: true
        is_optional: true
        name: envoy.filters.http.ext_proc
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.filters.http.ext_proc.v3.ExternalProcessor
          grpc_service:
            envoy_grpc:
              cluster_name: invalid-backend
          message_timeout: 3600s
          metadata_options:
            forwarding_namespaces:
              untyped:
              - envoy.lb
            receiving_namespaces:
              untyped:
              - envoy.lb
          processing_mode:
            request_body_mode: FULL_DUPLEX_STREAMED
            request_header_mode: SEND
            request_trailer_mode: SEND
            response_body_mode: FULL_DUPLEX_STREAMED
            response_header_mode: SEND
            response_trailer_mode: SEND
          route_cache_action: RETAIN
          status_on_error:
            code: ServiceUnavailable
      - disabled: true
        name: envoy.filters.http.stateful_session
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.filters.http.stateful_session.v3.StatefulSession
      - name: envoy.filters.http.router
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.filters.http.router.v3.Router
      http_protocol_options:
        ignore_http_11_upgrade:
        - safe_regex:
            regex: (?i).{0,8}|.{10,}|(?:[^w]|.[^e]|.{2}[^b]|.{3}[^s]|.{4}[^o]|.{5}[^c]|.{6}[^k]|.{7}[^e]|.{8}[^t]).*
      normalize_path: true
      preserve_external_request_id: true
      rds:
        config_source:
          ads: {}
          resource_api_version: V3
        route_config_name: "80"
      request_headers_timeout: 10s
      request_id_extension:
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.request_id.uuid.v3.UuidRequestIdConfig
          pack_trace_reason: false
      server_header_transformation: PASS_THROUGH
      stat_prefix: port-80
      stream_idle_timeout: 0s
      upgrade_configs:
      - upgrade_type: websocket
      use_remote_address: true
name: port-80
---
address:
  socket_address:
    address: '::'
    ipv4_compat: true
    port_value: 5432
filter_chains:
- filters:
  - name: envoy.filters.network.tcp_proxy
    typed_config:
      '@type': type.googleapis.com/envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy
      access_log:
      - name: envoy.access_loggers.stdout
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.access_loggers.stream.v3.StdoutAccessLog
          log_format:
            json_format:
              bytes: '%BYTES_SENT%'
              client: '%DOWNSTREAM_REMOTE_ADDRESS_WITHOUT_PORT%'
              cluster: '%UPSTREAM_CLUSTER%'
              durationMs: '%DURATION%'
              endpoint: '%UPSTREAM_HOST%'
              flags: '%RESPONSE_FLAGS%'
              host: '%REQUESTED_SERVER_NAME%'
              listener: port-5432
              protocol: TCP
              received: '%BYTES_RECEIVED%'
              time: '%START_TIME%'
      hash_policy:
      - source_ip: {}
      idle_timeout: 0s
      max_connect_attempts: 5
      stat_prefix: port-5432
      weighted_clusters:
        clusters:
        - name: tcp
          weight: 1
name: port-5432
tcp_keepalive:
  keepalive_interval: 15
  keepalive_probes: 9
  keepalive_time: 15
# RouteConfiguration
---
ignore_port_in_host_matching: true
most_specific_header_mutations_wins: true
name: "80"
virtual_hosts:
- domains:
  - '*'
  name: 80/*
  routes:
  - match:
      path_separated_prefix: /a
    name: of-backends
    request_body_buffer_limit: "33554432"
    route:
      cluster_not_found_response_code: INTERNAL_SERVER_ERROR
      hash_policy:
      - header:
          header_name: x-user
      retry_policy:
        host_selection_retry_max_attempts: "5"
        num_retries: 4
        retry_host_predicate:
        - name: envoy.retry_host_predicates.previous_hosts
          typed_config:
            '@type': type.googleapis.com/envoy.extensions.retry.host.previous_hosts.v3.PreviousHostsPredicate
        retry_on: connect-failure,refused-stream
      timeout: 0s
      weighted_clusters:
        clusters:
        - name: hashed
          weight: 1
        - name: tuned
          typed_per_filter_config:
            envoy.filters.http.stateful_session:
              '@type': type.googleapis.com/envoy.extensions.filters.http.stateful_session.v3.StatefulSessionPerRoute
              stateful_session:
                session_state:
                  name: envoy.http.stateful_session.cookie
                  typed_config:
                    '@type': type.googleapis.com/envoy.extensions.http.stateful_session.cookie.v3.CookieBasedSessionState
                    cookie:
                      name: chat
                      path: /
                      ttl: 3600s
          weight: 1
  - match:
      path_separated_prefix: /b
    metadata:
      filter_metadata:
        gangway.dev:
          session: '{"name":"x-chat","header":true,"seed":"uid"}'
    name: of-rule
    request_body_buffer_limit: "33554432"
    route:
      cluster_not_found_response_code: INTERNAL_SERVER_ERROR
      retry_policy:
        host_selection_retry_max_attempts: "5"
        num_retries: 4
        retry_host_predicate:
        - name: envoy.retry_host_predicates.previous_hosts
          typed_config:
            '@type': type.googleapis.com/envoy.extensions.retry.host.previous_hosts.v3.PreviousHostsPredicate
        retry_on: connect-failure,refused-stream
      timeout: 0s
      weighted_clusters:
        clusters:
        - name: tuned
          typed_per_filter_config:
            envoy.filters.http.stateful_session:
              '@type': type.googleapis.com/envoy.extensions.filters.http.stateful_session.v3.StatefulSessionPerRoute
              stateful_session:
                session_state:
                  name: envoy.http.stateful_session.header
                  typed_config:
                    '@type': type.googleapis.com/envoy.extensions.http.stateful_session.header.v3.HeaderBasedSessionState
                    name: x-chat
          weight: 1
  - match:
      path_separated_prefix: /c
    name: picked
    request_body_buffer_limit: "33554432"
    route:
      cluster_not_found_response_code: INTERNAL_SERVER_ERROR
      retry_policy:
        host_selection_retry_max_attempts: "5"
        num_retries: 4
        retry_host_predicate:
        - name: envoy.retry_host_predicates.previous_hosts
          typed_config:
            '@type': type.googleapis.com/envoy.extensions.retry.host.previous_hosts.v3.PreviousHostsPredicate
        retry_on: connect-failure,refused-stream
      timeout: 0s
      weighted_clusters:
        clusters:
        - name: pool
          typed_per_filter_config:
            envoy.filters.http.ext_proc:
              '@type': type.googleapis.com/envoy.extensions.filters.http.ext_proc.v3.ExtProcPerRoute
              overrides:
                failure_mode_allow: true
                grpc_service:
                  envoy_grpc:
                    authority: endpoint-picker
                    cluster_name: picker
          weight: 1
