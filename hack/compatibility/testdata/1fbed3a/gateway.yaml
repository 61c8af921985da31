# Written by hack/record-release.sh
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/applied: e5610250f839bd6b
    gangway.dev/replicas: "3"
  creationTimestamp: "2026-12-26T08:32:43Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  name: llm-gangway
  namespace: default
  ownerReferences:
  - apiVersion: gateway.networking.k8s.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Gateway
    name: llm
    uid: 8bbc8c79-9a06-4f1f-9370-1255dd277fca
  uid: a7fd0b79-aff8-4d5d-9664-334a35d6103c
spec:
  progressDeadlineSeconds: 600
  replicas: 3
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      gateway.networking.k8s.io/gateway-class-name: gangway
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
        gateway.networking.k8s.io/gateway-class-name: gangway
        gateway.networking.k8s.io/gateway-name: llm
    spec:
      automountServiceAccountToken: false
      containers:
      - args:
        - --control-plane=gangway-gateway.default.svc:18080
        - --node=default/llm/$(POD_NAME)
        - --tls-dir=/etc/gangway/tls
        - --state-file=/var/lib/gangway/config
        - --drain-timeout=10m0s
        - --rate-limit-store=redis://valkey.default.svc:6379
        command:
        - /gangway-proxy
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        image: gangway:released
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 10
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /healthz
            port: admin
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        name: proxy
        ports:
        - containerPort: 18083
          name: admin
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /readyz
            port: admin
            scheme: HTTP
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 1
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
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: File
        volumeMounts:
        - mountPath: /etc/gangway/tls
          name: tls
          readOnly: true
        - mountPath: /var/lib/gangway
          name: state
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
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
      serviceAccount: llm-gangway
      serviceAccountName: llm-gangway
      terminationGracePeriodSeconds: 620
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            gateway.networking.k8s.io/gateway-class-name: gangway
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
          secretName: llm-gangway
      - emptyDir:
          medium: Memory
        name: state
status: {}
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    gangway.dev/applied: 6606b504bdbb2d16
  creationTimestamp: "2026-12-26T08:32:42Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  name: llm-gangway
  namespace: default
  ownerReferences:
  - apiVersion: gateway.networking.k8s.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Gateway
    name: llm
    uid: 8bbc8c79-9a06-4f1f-9370-1255dd277fca
  uid: 5611cbc5-ac45-449e-bad2-0a52fcca0424
spec:
  clusterIP: 10.0.0.250
  clusterIPs:
  - 10.0.0.250
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    port: 28080
    protocol: TCP
    targetPort: 28080
  - name: tcp-28090
    port: 28090
    protocol: TCP
    targetPort: 28090
  - name: tcp-28443
    port: 28443
    protocol: TCP
    targetPort: 28443
  selector:
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations:
    gangway.dev/applied: b396a51e45f36814
  creationTimestamp: "2026-12-26T08:32:42Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  name: llm-gangway
  namespace: default
  ownerReferences:
  - apiVersion: gateway.networking.k8s.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Gateway
    name: llm
    uid: 8bbc8c79-9a06-4f1f-9370-1255dd277fca
  uid: afe3a03e-481a-4b88-8c26-eec64899270c
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    gangway.dev/applied: 44862b53fa3e8cb3
  creationTimestamp: "2026-12-26T08:32:42Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  name: llm-gangway
  namespace: default
  ownerReferences:
  - apiVersion: gateway.networking.k8s.io/v1
    blockOwnerDeletion: true
    controller: true
    kind: Gateway
    name: llm
    uid: 8bbc8c79-9a06-4f1f-9370-1255dd277fca
  uid: d854eddb-d5ac-481b-9ece-e021341e31d3
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      gateway.networking.k8s.io/gateway-class-name: gangway
      gateway.networking.k8s.io/gateway-name: llm
  unhealthyPodEvictionPolicy: AlwaysAllow
status:
  currentHealthy: 0
  desiredHealthy: 0
  disruptionsAllowed: 0
  expectedPods: 0
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"9c36688f7a90e2ec","healthy":true,"demand":{"ModelServing/default/sleeping":"Idle"}}'
  creationTimestamp: "2026-12-26T08:32:43Z"
  labels:
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  name: data-plane
  namespace: default
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: data-plane
    uid: data-plane
  uid: ef564f93-3968-4078-88bd-89ee70416972
spec:
  holderIdentity: 4277c094-51d9-4eb4-b4a6-74b252281f40
  leaseDurationSeconds: 300
  renewTime: "2026-12-26T08:32:44.932790Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2026-12-26T08:32:37Z"
  generation: 1
  name: gangway
  uid: 2b774610-0a04-40cd-b9b9-6dfbf06f3b31
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2026-12-26T08:32:44Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2026-12-26T08:32:44Z"
    message: The version of the Gateway API is supported
    observedGeneration: 1
    reason: SupportedVersion
    status: "True"
    type: SupportedVersion
  supportedFeatures:
  - name: BackendTLSPolicy
  - name: BackendTLSPolicySANValidation
  - name: GRPCRoute
  - name: GRPCRouteNamedRouteRule
  - name: Gateway
  - name: GatewayAddressEmpty
  - name: GatewayBackendClientCertificate
  - name: GatewayFrontendClientCertificateValidation
  - name: GatewayFrontendClientCertificateValidationInsecureFallback
  - name: GatewayHTTPListenerIsolation
  - name: GatewayHTTPSListenerDetectMisdirectedRequests
  - name: GatewayInfrastructure
  - name: GatewayPort8080
  - name: GatewayStaticAddresses
  - name: HTTPRoute
  - name: HTTPRoute303RedirectStatusCode
  - name: HTTPRoute307RedirectStatusCode
  - name: HTTPRoute308RedirectStatusCode
  - name: HTTPRouteBackendProtocolH2C
  - name: HTTPRouteBackendProtocolWebSocket
  - name: HTTPRouteBackendRequestHeaderModification
  - name: HTTPRouteBackendTimeout
  - name: HTTPRouteCORS
  - name: HTTPRouteDestinationPortMatching
  - name: HTTPRouteHostRewrite
  - name: HTTPRouteMethodMatching
  - name: HTTPRouteNamedRouteRule
  - name: HTTPRouteParentRefPort
  - name: HTTPRoutePathRedirect
  - name: HTTPRoutePathRewrite
  - name: HTTPRoutePortRedirect
  - name: HTTPRouteQueryParamMatching
  - name: HTTPRouteRequestMirror
  - name: HTTPRouteRequestMultipleMirrors
  - name: HTTPRouteRequestPercentageMirror
  - name: HTTPRouteRequestTimeout
  - name: HTTPRouteResponseHeaderModification
  - name: HTTPRouteRetry
  - name: HTTPRouteRetryBackendTimeout
  - name: HTTPRouteRetryConnectionError
  - name: HTTPRouteSchemeRedirect
  - name: ListenerSet
  - name: ReferenceGrant
  - name: TCPRoute
  - name: TLSRoute
  - name: TLSRouteModeMixed
  - name: TLSRouteModeTerminate
  - name: UDPRoute
---
apiVersion: v1
data:
  rateLimitStore: redis://valkey.default.svc:6379
  replicas: "3"
  serviceType: ClusterIP
kind: ConfigMap
metadata:
  creationTimestamp: "2026-12-26T08:32:37Z"
  name: parameters
  namespace: default
  uid: a2165819-abc8-43c8-8e4b-259bae5a20c6
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2026-12-26T08:32:37Z"
  generation: 1
  name: llm
  namespace: default
  uid: 8bbc8c79-9a06-4f1f-9370-1255dd277fca
spec:
  gatewayClassName: gangway
  infrastructure:
    parametersRef:
      group: ""
      kind: ConfigMap
      name: parameters
  listeners:
  - allowedRoutes:
      namespaces:
        from: Same
    name: http
    port: 28080
    protocol: HTTP
  - allowedRoutes:
      namespaces:
        from: Same
    name: https
    port: 28443
    protocol: HTTPS
    tls:
      certificateRefs:
      - group: ""
        kind: Secret
        name: listener
      mode: Terminate
  - allowedRoutes:
      namespaces:
        from: Same
    name: tcp
    port: 28090
    protocol: TCP
status:
  addresses:
  - type: IPAddress
    value: 10.0.0.250
  conditions:
  - lastTransitionTime: "2026-12-26T08:32:44Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2026-12-26T08:32:44Z"
    message: The data planes have the configuration
    observedGeneration: 1
    reason: Programmed
    status: "True"
    type: Programmed
  - lastTransitionTime: "2026-12-26T08:32:44Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 4
    conditions:
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: The data planes have the configuration
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    name: http
    supportedKinds:
    - group: gateway.networking.k8s.io
      kind: HTTPRoute
    - group: gateway.networking.k8s.io
      kind: GRPCRoute
  - attachedRoutes: 1
    conditions:
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: The data planes have the configuration
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    name: https
    supportedKinds:
    - group: gateway.networking.k8s.io
      kind: HTTPRoute
    - group: gateway.networking.k8s.io
      kind: GRPCRoute
  - attachedRoutes: 1
    conditions:
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: The data planes have the configuration
      observedGeneration: 1
      reason: Programmed
      status: "True"
      type: Programmed
    name: tcp
    supportedKinds:
    - group: gateway.networking.k8s.io
      kind: TCPRoute
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-26T08:32:37Z"
  name: chat
  namespace: default
  uid: 0e7da97d-7b4b-4ba1-96a4-9e9ef9a18ff7
spec:
  clusterIP: 10.0.0.239
  clusterIPs:
  - 10.0.0.239
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: http
    port: 80
    protocol: TCP
    targetPort: 80
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 127.100.100.100
  conditions: {}
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: chat
  name: chat
  namespace: default
  uid: chat
ports:
- name: http
  port: 28000
  protocol: TCP
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-26T08:32:38Z"
  generation: 1
  name: chat
  namespace: default
  uid: 05f04ac1-888e-4da5-ac81-da54311da5de
spec:
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: chat
      port: 80
      weight: 1
    filters:
    - type: URLRewrite
      urlRewrite:
        path:
          replacePrefixMatch: /v1
          type: ReplacePrefixMatch
    - requestHeaderModifier:
        set:
        - name: Team
          value: search
      type: RequestHeaderModifier
    - requestMirror:
        backendRef:
          group: ""
          kind: Service
          name: chat
          port: 80
      type: RequestMirror
    - cors:
        allowOrigins:
        - https://chat.example.com
        maxAge: 5
      type: CORS
    matches:
    - path:
        type: PathPrefix
        value: /chat
    timeouts:
      request: 10m
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-26T08:32:42Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:42Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
---
apiVersion: gateway.networking.k8s.io/v1
kind: TCPRoute
metadata:
  creationTimestamp: "2026-12-26T08:32:38Z"
  generation: 1
  name: chat
  namespace: default
  uid: 88c6854c-0b18-4506-baf4-de7d01c6a7ff
spec:
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: chat
      port: 80
      weight: 1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: The TCPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/managed-by: gangway
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  name: data-plane
  namespace: default
  uid: data-plane
spec:
  containers:
  - image: gangway:released
    imagePullPolicy: IfNotPresent
    name: proxy
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  terminationGracePeriodSeconds: 30
status:
  phase: Running
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-26T08:32:38Z"
  name: servers
  namespace: default
  uid: cabef29a-bed9-4736-b26f-e41396d183a9
spec:
  clusterIP: 10.0.0.123
  clusterIPs:
  - 10.0.0.123
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: http
    port: 80
    protocol: TCP
    targetPort: 80
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 127.0.99.1
  conditions: {}
- addresses:
  - 127.0.99.2
  conditions: {}
- addresses:
  - 127.0.99.3
  conditions: {}
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: servers
  name: servers
  namespace: default
  uid: servers
ports:
- name: http
  port: 28001
  protocol: TCP
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-26T08:32:38Z"
  generation: 1
  name: policies
  namespace: default
  uid: 8571828e-cdf4-4afe-b6a3-2b385dbde6d7
spec:
  hostnames:
  - policies.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: servers
      port: 80
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /header
  - backendRefs:
    - group: ""
      kind: Service
      name: servers
      port: 80
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /cookie
    sessionPersistence:
      type: Cookie
  - backendRefs:
    - group: ""
      kind: Service
      name: servers
      port: 80
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
    name: limited
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      sectionName: http
---
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata:
  creationTimestamp: "2026-12-26T08:32:38Z"
  generation: 1
  name: sessions
  namespace: default
  uid: a5c91dca-9843-43dd-a9f6-e4aba7ad19c8
spec:
  circuitBreaker:
    maxInflightRequests: 100
  loadBalancing:
    type: RoundRobin
  sessionPersistence:
    type: Header
  targetRefs:
  - group: ""
    kind: Service
    name: servers
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
---
apiVersion: v1
data:
  alice: a2V5LW9mLWFsaWNl
  bob: a2V5LW9mLWJvYg==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T08:32:38Z"
  name: api-keys
  namespace: default
  uid: 39f845fa-c3cf-4dbd-8032-dc0b19daffa8
type: Opaque
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata:
  creationTimestamp: "2026-12-26T08:32:38Z"
  generation: 1
  name: clients
  namespace: default
  uid: 17f9de44-483d-4a2c-83f8-8fd4a73d855b
spec:
  apiKeys:
    secret: api-keys
  onLimit: reject
  scope: apiKey
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: policies
    sectionName: limited
  tokensPerHour: 1
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: The TokenPolicy is accepted. Limits hold for all data planes together
        while the rateLimitStore is available.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
---
apiVersion: gangway.dev/v1alpha1
kind: WasmPlugin
metadata:
  creationTimestamp: "2026-12-26T08:32:38Z"
  generation: 1
  name: header
  namespace: default
  uid: 428bca82-3555-4d5a-878d-5e4b7bd71abe
spec:
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: policies
  wasm:
    inline: AGFzbQEAAAABGQRgBX9/f39/AX9gAABgAX8Bf2ADf39/AX8CIgEDZW52GnByb3h5X2FkZF9oZWFkZXJfbWFwX3ZhbHVlAAADBAMBAgMFAwEAAQdIBAZtZW1vcnkCABdwcm94eV9hYmlfdmVyc2lvbl8wXzJfMQABBm1hbGxvYwACGHByb3h5X29uX3JlcXVlc3RfaGVhZGVycwADChsDAgALBABBIAsRAEEAQQBBBkEGQQMQABpBAAsLDwEAQQALCXBsdWdpbnJhbg==
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: The WasmPlugin is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
---
apiVersion: v1
data:
  apiKey: a2V5LW9mLXRoZS1wcm92aWRlcg==
kind: Secret
metadata:
  creationTimestamp: "2026-12-26T08:32:38Z"
  labels:
    gangway.dev/ai-service: provider.invalid
  name: provider
  namespace: default
  uid: 0347f29c-c5a9-4628-abcd-11387b45420c
type: Opaque
---
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata:
  creationTimestamp: "2026-12-26T08:32:38Z"
  generation: 1
  name: provider
  namespace: default
  uid: 7fc6b977-2290-45a8-b734-6fc1fd67c4e1
spec:
  auth:
    key: apiKey
    secret: provider
  endpoint: https://provider.invalid
  model: model-of-the-provider
  provider: anthropic
  timeout: 10m
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: The AIService is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:43Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-26T08:32:38Z"
  generation: 1
  name: provider
  namespace: default
  uid: 503f4623-e258-4b43-b624-b8c52b7597c6
spec:
  hostnames:
  - provider.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    sectionName: http
  rules:
  - backendRefs:
    - group: gangway.dev
      kind: AIService
      name: provider
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-26T08:32:42Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:42Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      sectionName: http
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  generation: 1
  name: sleeping
  namespace: default
  uid: sleeping
spec:
  gatewayRef:
    host: sleeping.example.com
    name: llm
    scaleToZero:
      idleSeconds: 1
    sectionName: http
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: volcano
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        spec:
          containers:
          - image: llm:1
            name: server
            ports:
            - containerPort: 28001
              protocol: TCP
      name: server
      replicas: 1
      workerReplicas: 0
status:
  observedGeneration: -1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-26T08:32:39Z"
  generation: 1
  name: sleeping
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: sleeping
    uid: sleeping
  uid: 1d822197-0df8-4009-a2d8-a086466fb89e
spec:
  hostnames:
  - sleeping.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    sectionName: http
  rules:
  - backendRefs:
    - group: workload.serving.volcano.sh
      kind: ModelServing
      name: sleeping
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-26T08:32:42Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-26T08:32:42Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-26T08:32:44Z"
      message: it had no request for 1s, and the next one wakes it
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: gangway.dev/Idle
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      sectionName: http
