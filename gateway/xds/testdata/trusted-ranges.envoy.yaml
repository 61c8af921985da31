# Listener
---
address:
  socket_address:
    address: 0.0.0.0
    port_value: 443
filter_chains:
- filter_chain_match:
    server_names:
    - a.example.com
  filters:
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
        route_config_name: https
      request_headers_timeout: 10s
      request_id_extension:
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.request_id.uuid.v3.UuidRequestIdConfig
          pack_trace_reason: false
      server_header_transformation: PASS_THROUGH
      stat_prefix: port-443
      stream_idle_timeout: 0s
      upgrade_configs:
      - upgrade_type: websocket
      use_remote_address: true
  transport_socket:
    name: envoy.transport_sockets.tls
    typed_config:
      '@type': type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.DownstreamTlsContext
      common_tls_context:
        alpn_protocols:
        - h2
        - http/1.1
        tls_certificate_sds_secret_configs:
        - name: a
          sds_config:
            ads: {}
            resource_api_version: V3
        tls_params:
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
  transport_socket_connect_timeout: 10s
- filter_chain_match:
    server_names:
    - b.example.com
    transport_protocol: tls
  filters:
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
              listener: port-443
              protocol: TCP
              received: '%BYTES_RECEIVED%'
              time: '%START_TIME%'
      cluster: invalid-backend
      hash_policy:
      - source_ip: {}
      idle_timeout: 0s
      max_connect_attempts: 5
      stat_prefix: port-443
- filter_chain_match:
    server_names:
    - a.example.com
    source_prefix_ranges:
    - address_prefix: 10.0.0.0
      prefix_len: 8
    - address_prefix: '::'
      prefix_len: 1
    - address_prefix: '8000::'
      prefix_len: 1
  filters:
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
          - append:
              append_action: ADD_IF_ABSENT
              header:
                key: x-forwarded-host
                value: '%REQ(:AUTHORITY)%'
      http_filters:
      - name: envoy.filters.http.lua
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.filters.http.lua.v3.Lua
          default_source_code:
            inline_string: |
              function envoy_on_request(request)
                local client = request:streamInfo():downstreamRemoteAddress():match("^%[?(.-)%]?:%d+$")
                local believed, last
                for hop in (request:headers():get("x-forwarded-for") or ""):gmatch("[^,%s]+") do
                  if hop == client then
                    believed = {hop}
                  elseif believed then
                    table.insert(believed, hop)
                  end
                  last = hop
                end
                -- A proxy can spell the client's address in another way than Envoy.
                request:headers():replace("x-forwarded-for", table.concat(believed or {client, last}, ", "))
              end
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
      original_ip_detection_extensions:
      - name: envoy.http.original_ip_detection.xff
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.http.original_ip_detection.xff.v3.XffConfig
          skip_xff_append: false
          xff_trusted_cidrs:
            cidrs:
            - address_prefix: 10.0.0.0
              prefix_len: 8
            - address_prefix: '::'
              prefix_len: 1
            - address_prefix: '8000::'
              prefix_len: 1
      preserve_external_request_id: true
      rds:
        config_source:
          ads: {}
          resource_api_version: V3
        route_config_name: https
      request_headers_timeout: 10s
      request_id_extension:
        typed_config:
          '@type': type.googleapis.com/envoy.extensions.request_id.uuid.v3.UuidRequestIdConfig
          pack_trace_reason: false
      server_header_transformation: PASS_THROUGH
      stat_prefix: port-443
      stream_idle_timeout: 0s
      upgrade_configs:
      - upgrade_type: websocket
  transport_socket:
    name: envoy.transport_sockets.tls
    typed_config:
      '@type': type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.DownstreamTlsContext
      common_tls_context:
        alpn_protocols:
        - h2
        - http/1.1
        tls_certificate_sds_secret_configs:
        - name: a
          sds_config:
            ads: {}
            resource_api_version: V3
        tls_params:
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
  transport_socket_connect_timeout: 10s
listener_filters:
- name: envoy.filters.listener.tls_inspector
  typed_config:
    '@type': type.googleapis.com/envoy.extensions.filters.listener.tls_inspector.v3.TlsInspector
name: port-443
tcp_keepalive:
  keepalive_interval: 15
  keepalive_probes: 9
  keepalive_time: 15
