admin:
  # Only the container itself can use the admin API. The listener below forwards what probes and Prometheus need.
  address: {pipe: {path: /var/lib/gangway/admin.sock}}
node:
  # The control plane opens listeners for IPv6 if the Pod has such an address.
  metadata: {podIPs: "$(POD_IPS)"}
  # The listeners believe the X-Forwarded headers of these proxies.
  client_features: ["dev.gangway.trusted-hops=$(TRUSTED_HOPS)", "dev.gangway.trusted-ranges=$(TRUSTED_RANGES)"]
layered_runtime:
  layers:
  # With the default of 100, one ordinary regular expression makes Envoy refuse all routes. The control plane has its own limit.
  - {name: gangway, static_layer: {re2.max_program_size.error_level: 1000000}}
dynamic_resources:
  ads_config:
    api_type: DELTA_GRPC
    transport_api_version: V3
    set_node_on_first_message_only: true
    grpc_services: [{envoy_grpc: {cluster_name: gangway-gateway}}]
  # Without the time-out, Envoy is ready only when it has a configuration.
  cds_config: {ads: {}, resource_api_version: V3, initial_fetch_timeout: 0s}
  lds_config: {ads: {}, resource_api_version: V3, initial_fetch_timeout: 0s}
# There is no liveness probe, because Envoy responds only when it has a configuration.
watchdogs:
  main_thread_watchdog: {kill_timeout: 60s}
  worker_watchdog: {kill_timeout: 60s}
static_resources:
  listeners:
  - name: admin
    address: {socket_address: {address: "$(POD_IP)", port_value: {{.AdminPort}}}}
    additional_addresses: [{address: {socket_address: {address: 127.0.0.1, port_value: {{.AdminPort}}}}}] # for kubectl port-forward
    filter_chains:
    - filters:
      - name: envoy.filters.network.http_connection_manager
        typed_config:
          "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
          stat_prefix: admin
          http_filters:
          - name: envoy.filters.http.router
            typed_config: {"@type": type.googleapis.com/envoy.extensions.filters.http.router.v3.Router}
          route_config:
            virtual_hosts:
            - name: admin
              domains: ["*"]
              routes:
              - {match: {path: /readyz}, route: {cluster: admin, prefix_rewrite: /ready}}
              - {match: {path: /metrics}, route: {cluster: admin, prefix_rewrite: /stats/prometheus}}
  clusters:
  - name: admin
    type: STATIC
    connect_timeout: 1s
    load_assignment:
      cluster_name: admin
      endpoints:
      - lb_endpoints: [{endpoint: {address: {pipe: {path: /var/lib/gangway/admin.sock}}}}]
  - name: gangway-gateway
    type: STRICT_DNS
    connect_timeout: 5s
    load_assignment:
      cluster_name: gangway-gateway
      endpoints:
      - lb_endpoints: [{endpoint: {address: {socket_address: {address: "{{.Host}}", port_value: {{.Port}}}}}}]
    typed_extension_protocol_options:
      envoy.extensions.upstreams.http.v3.HttpProtocolOptions:
        "@type": type.googleapis.com/envoy.extensions.upstreams.http.v3.HttpProtocolOptions
        explicit_http_config: {http2_protocol_options: {connection_keepalive: {interval: 30s, timeout: 10s}}}
    transport_socket:
      name: envoy.transport_sockets.tls
      typed_config:
        "@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext
        sni: "{{.Host}}"
        common_tls_context:
          tls_params: {tls_maximum_protocol_version: TLSv1_3}
          tls_certificate_sds_secret_configs:
          - {name: certificate, sds_config: {path_config_source: {path: /etc/gangway/tls/certificate.yaml}, resource_api_version: V3}}
          validation_context_sds_secret_config:
            {name: ca, sds_config: {path_config_source: {path: /etc/gangway/tls/ca.yaml}, resource_api_version: V3}}
