apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: envoy
    gateway.networking.k8s.io/gateway-name: llm
  name: llm-envoy
  namespace: ai
  ownerReferences:
  - apiVersion: gateway.networking.k8s.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Gateway
    name: llm
    uid: llm-uid
---
apiVersion: v1
data:
  ca.crt: Q0E=
  ca.yaml: cmVzb3VyY2VzOgotICJAdHlwZSI6IHR5cGUuZ29vZ2xlYXBpcy5jb20vZW52b3kuZXh0ZW5zaW9ucy50cmFuc3BvcnRfc29ja2V0cy50bHMudjMuU2VjcmV0CiAgbmFtZTogY2EKICB2YWxpZGF0aW9uX2NvbnRleHQ6CiAgICB0cnVzdGVkX2NhOiB7ZmlsZW5hbWU6IC9ldGMvZ2FuZ3dheS90bHMvY2EuY3J0fQogICAgd2F0Y2hlZF9kaXJlY3Rvcnk6IHtwYXRoOiAvZXRjL2dhbmd3YXkvdGxzfQogICAgbWF0Y2hfdHlwZWRfc3ViamVjdF9hbHRfbmFtZXM6IFt7c2FuX3R5cGU6IEROUywgbWF0Y2hlcjoge2V4YWN0OiAiZ2FuZ3dheS1nYXRld2F5Lmdhbmd3YXktc3lzdGVtLnN2YyJ9fV0K
  certificate.yaml: cmVzb3VyY2VzOgotICJAdHlwZSI6IHR5cGUuZ29vZ2xlYXBpcy5jb20vZW52b3kuZXh0ZW5zaW9ucy50cmFuc3BvcnRfc29ja2V0cy50bHMudjMuU2VjcmV0CiAgbmFtZTogY2VydGlmaWNhdGUKICB0bHNfY2VydGlmaWNhdGU6CiAgICBjZXJ0aWZpY2F0ZV9jaGFpbjoge2ZpbGVuYW1lOiAvZXRjL2dhbmd3YXkvdGxzL3Rscy5jcnR9CiAgICBwcml2YXRlX2tleToge2ZpbGVuYW1lOiAvZXRjL2dhbmd3YXkvdGxzL3Rscy5rZXl9CiAgICAjIEVudm95IHVzZXMgYSByZW5ld2VkIGNlcnRpZmljYXRlIHdpdGhvdXQgYSByZXN0YXJ0LgogICAgd2F0Y2hlZF9kaXJlY3Rvcnk6IHtwYXRoOiAvZXRjL2dhbmd3YXkvdGxzfQo=
  tls.crt: Y2VydGlmaWNhdGU=
  tls.key: a2V5
kind: Secret
metadata:
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: envoy
    gateway.networking.k8s.io/gateway-name: llm
  name: llm-envoy
  namespace: ai
  ownerReferences:
  - apiVersion: gateway.networking.k8s.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Gateway
    name: llm
    uid: llm-uid
type: kubernetes.io/tls
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: envoy
    gateway.networking.k8s.io/gateway-name: llm
  name: llm-envoy
  namespace: ai
  ownerReferences:
  - apiVersion: gateway.networking.k8s.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Gateway
    name: llm
    uid: llm-uid
spec:
  loadBalancerIP: 192.0.2.1
  ports:
  - name: tcp-53
    port: 53
    protocol: TCP
    targetPort: 53
  - name: udp-53
    port: 53
    protocol: UDP
    targetPort: 53
  - name: tcp-80
    port: 80
    protocol: TCP
    targetPort: 80
  - name: tcp-8080
    port: 8080
    protocol: TCP
    targetPort: 8080
  selector:
    gateway.networking.k8s.io/gateway-class-name: envoy
    gateway.networking.k8s.io/gateway-name: llm
  type: LoadBalancer
status:
  loadBalancer: {}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: envoy
    gateway.networking.k8s.io/gateway-name: llm
  name: llm-envoy
  namespace: ai
  ownerReferences:
  - apiVersion: gateway.networking.k8s.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Gateway
    name: llm
    uid: llm-uid
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      gateway.networking.k8s.io/gateway-class-name: envoy
      gateway.networking.k8s.io/gateway-name: llm
  unhealthyPodEvictionPolicy: AlwaysAllow
status:
  currentHealthy: 0
  desiredHealthy: 0
  disruptionsAllowed: 0
  expectedPods: 0
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/replicas: "2"
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: envoy
    gateway.networking.k8s.io/gateway-name: llm
  name: llm-envoy
  namespace: ai
  ownerReferences:
  - apiVersion: gateway.networking.k8s.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Gateway
    name: llm
    uid: llm-uid
spec:
  replicas: 2
  selector:
    matchLabels:
      gateway.networking.k8s.io/gateway-class-name: envoy
      gateway.networking.k8s.io/gateway-name: llm
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      labels:
        app.kubernetes.io/managed-by: gangway
        gateway.networking.k8s.io/gateway-class-name: envoy
        gateway.networking.k8s.io/gateway-name: llm
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - --service-cluster
        - ai/llm
        - --service-node
        - ai/llm/$(POD_NAME)
        - --disable-hot-restart
        - --config-yaml
        - |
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
              address: {socket_address: {address: "$(POD_IP)", port_value: 18083}}
              additional_addresses: [{address: {socket_address: {address: 127.0.0.1, port_value: 18083}}}] # for kubectl port-forward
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
                - lb_endpoints: [{endpoint: {address: {socket_address: {address: "gangway-gateway.gangway-system.svc", port_value: 18080}}}}]
              typed_extension_protocol_options:
                envoy.extensions.upstreams.http.v3.HttpProtocolOptions:
                  "@type": type.googleapis.com/envoy.extensions.upstreams.http.v3.HttpProtocolOptions
                  explicit_http_config: {http2_protocol_options: {connection_keepalive: {interval: 30s, timeout: 10s}}}
              transport_socket:
                name: envoy.transport_sockets.tls
                typed_config:
                  "@type": type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext
                  sni: "gangway-gateway.gangway-system.svc"
                  common_tls_context:
                    tls_params: {tls_maximum_protocol_version: TLSv1_3}
                    tls_certificate_sds_secret_configs:
                    - {name: certificate, sds_config: {path_config_source: {path: /etc/gangway/tls/certificate.yaml}, resource_api_version: V3}}
                    validation_context_sds_secret_config:
                      {name: ca, sds_config: {path_config_source: {path: /etc/gangway/tls/ca.yaml}, resource_api_version: V3}}
        command:
        - /usr/local/bin/envoy
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: POD_IPS
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIPs
        - name: TRUSTED_HOPS
        - name: TRUSTED_RANGES
        image: registry.example/envoy:v1
        lifecycle:
          preStop:
            sleep:
              seconds: 70
        name: proxy
        ports:
        - containerPort: 18083
          name: admin
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /readyz
            port: admin
          periodSeconds: 5
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /etc/gangway/tls
          name: tls
          readOnly: true
        - mountPath: /var/lib/gangway
          name: state
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
        sysctls:
        - name: net.ipv4.ip_unprivileged_port_start
          value: "0"
      serviceAccountName: llm-envoy
      terminationGracePeriodSeconds: 80
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            gateway.networking.k8s.io/gateway-class-name: envoy
            gateway.networking.k8s.io/gateway-name: llm
        matchLabelKeys:
        - pod-template-hash
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
      volumes:
      - name: tls
        secret:
          defaultMode: 288
          secretName: llm-envoy
      - emptyDir:
          medium: Memory
        name: state
status: {}
