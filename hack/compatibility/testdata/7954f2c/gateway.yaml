# Written by hack/record-release.sh
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/applied: 0374912326b186d4
    gangway.dev/replicas: "3"
  creationTimestamp: "2026-12-27T13:37:07Z"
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
    uid: 6dcf99f4-e2d6-4306-bb61-b1653df0d594
  uid: 5ad0976f-89e5-457d-9cde-5abe879da163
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
    gangway.dev/applied: 1ce4a4235187777c
  creationTimestamp: "2026-12-27T13:36:53Z"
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
    uid: 6dcf99f4-e2d6-4306-bb61-b1653df0d594
  uid: d3678e49-a4ea-4127-9dab-4c2a1d24c49a
spec:
  clusterIP: 10.0.0.190
  clusterIPs:
  - 10.0.0.190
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
    gangway.dev/applied: 4157bdd14d154c15
  creationTimestamp: "2026-12-27T13:36:51Z"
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
    uid: 6dcf99f4-e2d6-4306-bb61-b1653df0d594
  uid: 73dcad1f-fa1a-4d3f-b09e-4a8055b76cc1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    gangway.dev/applied: 1cfcfa517a1d21eb
  creationTimestamp: "2026-12-27T13:36:59Z"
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
    uid: 6dcf99f4-e2d6-4306-bb61-b1653df0d594
  uid: 30a5e6b3-245c-45f9-93db-f91a8534c2aa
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
    gangway.dev/data-plane: '{"version":"df8129cec20a50e9","healthy":true,"demand":{"ModelServing/default/sleeping":"Idle"},"load":{"ModelServing/default/frozen":{"hung":["frozen-0-server-0-0/frozen-0-server-0-0"]},"ModelServing/default/queued":{"requests":[{"open":3,"waiting":1,"finished":0.08},{}],"draining":{"queued-2-server-0-0/queued-2-server-0-0/2026-01-01T00:00:00Z":1}}},"reportsLoad":true}'
  creationTimestamp: "2026-12-27T13:37:01Z"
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
  uid: fbb3796c-0785-431d-aa8c-1341c65f6a9a
spec:
  holderIdentity: 7ce1f23d-4587-407e-b8c1-5939d5c0f520
  leaseDurationSeconds: 300
  renewTime: "2026-12-27T13:37:27.157602Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2026-12-27T13:36:01Z"
  generation: 1
  name: gangway
  uid: 976023c3-00ca-4e64-8bd2-582ae54ec04c
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:37:13Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2026-12-27T13:37:13Z"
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
  creationTimestamp: "2026-12-27T13:36:01Z"
  name: parameters
  namespace: default
  uid: 925d0e71-5853-42f5-a42a-238390071a5d
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2026-12-27T13:36:02Z"
  generation: 1
  name: llm
  namespace: default
  uid: 6dcf99f4-e2d6-4306-bb61-b1653df0d594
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
    value: 10.0.0.190
  conditions:
  - lastTransitionTime: "2026-12-27T13:37:09Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2026-12-27T13:37:09Z"
    message: The data planes have the configuration
    observedGeneration: 1
    reason: Programmed
    status: "True"
    type: Programmed
  - lastTransitionTime: "2026-12-27T13:37:09Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 7
    conditions:
    - lastTransitionTime: "2026-12-27T13:37:09Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2026-12-27T13:37:09Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:37:09Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-27T13:37:09Z"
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
    - lastTransitionTime: "2026-12-27T13:37:09Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2026-12-27T13:37:09Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:37:09Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-27T13:37:09Z"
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
    - lastTransitionTime: "2026-12-27T13:37:09Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2026-12-27T13:37:09Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:37:09Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-27T13:37:09Z"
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
  creationTimestamp: "2026-12-27T13:36:02Z"
  name: chat
  namespace: default
  uid: 1807196c-09a4-4f26-884e-84ee85f6226a
spec:
  clusterIP: 10.0.0.39
  clusterIPs:
  - 10.0.0.39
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
  creationTimestamp: "2026-12-27T13:36:09Z"
  generation: 1
  name: chat
  namespace: default
  uid: bca09fa0-10a3-4e79-bfc4-5f8716446661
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
    - lastTransitionTime: "2026-12-27T13:36:56Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:56Z"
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
  creationTimestamp: "2026-12-27T13:36:11Z"
  generation: 1
  name: chat
  namespace: default
  uid: 0c009010-03ad-4a66-ba78-92f466d4d316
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
    - lastTransitionTime: "2026-12-27T13:36:54Z"
      message: The TCPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:54Z"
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
  conditions:
  - lastProbeTime: null
    lastTransitionTime: null
    status: "True"
    type: Ready
  phase: Running
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2026-12-27T13:36:11Z"
  name: servers
  namespace: default
  uid: 54082ff7-3a7c-45a8-9fbc-308bb3e17ebd
spec:
  clusterIP: 10.0.0.210
  clusterIPs:
  - 10.0.0.210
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
  creationTimestamp: "2026-12-27T13:36:11Z"
  generation: 1
  name: policies
  namespace: default
  uid: c8ce9db5-dd8b-4509-a5f6-52792c8f6b7a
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
    - lastTransitionTime: "2026-12-27T13:37:00Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:37:00Z"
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
  creationTimestamp: "2026-12-27T13:36:13Z"
  generation: 1
  name: sessions
  namespace: default
  uid: 02c8ca66-cb06-4731-8480-3db1b813f7ff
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
    - lastTransitionTime: "2026-12-27T13:36:55Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:55Z"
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
  creationTimestamp: "2026-12-27T13:36:13Z"
  name: api-keys
  namespace: default
  uid: 51d2b684-6988-419d-aeeb-c95cdb93c1c3
type: Opaque
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata:
  creationTimestamp: "2026-12-27T13:36:14Z"
  generation: 1
  name: clients
  namespace: default
  uid: c936ebf0-9f00-43e1-a387-d904818ef590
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
    - lastTransitionTime: "2026-12-27T13:36:55Z"
      message: The TokenPolicy is accepted. Limits hold for all data planes together
        while the rateLimitStore is available.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:55Z"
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
  creationTimestamp: "2026-12-27T13:36:15Z"
  generation: 1
  name: header
  namespace: default
  uid: f7dd5fa6-9f64-4389-9539-943640b45e77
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
    - lastTransitionTime: "2026-12-27T13:36:55Z"
      message: The WasmPlugin is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:55Z"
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
  creationTimestamp: "2026-12-27T13:36:15Z"
  labels:
    gangway.dev/ai-service: provider.invalid
  name: provider
  namespace: default
  uid: 1a81e95a-a8ce-48cf-8aa9-40a57c49e6c7
type: Opaque
---
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata:
  creationTimestamp: "2026-12-27T13:36:16Z"
  generation: 1
  name: provider
  namespace: default
  uid: b90d5915-15b0-43a6-8901-ba7bb6ef9f09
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
    - lastTransitionTime: "2026-12-27T13:36:54Z"
      message: The AIService is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:54Z"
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
  creationTimestamp: "2026-12-27T13:36:17Z"
  generation: 1
  name: provider
  namespace: default
  uid: d40bd85c-2ca5-4986-af07-7e6fc3c89dda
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
    - lastTransitionTime: "2026-12-27T13:36:54Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:54Z"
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
  creationTimestamp: "2026-12-27T13:36:17Z"
  generation: 1
  name: sleeping
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: sleeping
    uid: sleeping
  uid: 2ed2908d-b4b3-4f54-8ee4-61c3856798d7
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
    - lastTransitionTime: "2026-12-27T13:36:54Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:54Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-27T13:37:05Z"
      message: it had no request for 1s, and the next one wakes it
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2026-12-27T13:36:59Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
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
  generation: 2
  name: queued
  namespace: default
  uid: queued
spec:
  gatewayRef:
    host: queued.example.com
    name: llm
    sectionName: http
  recoveryPolicy: RoleRecreate
  replicas: 3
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
  replicas: 3
  servingReplicas: 3
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-27T13:36:17Z"
  generation: 1
  name: queued
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: queued
    uid: queued
  uid: 825a1233-eb77-458f-a28c-a6eae26fba14
spec:
  hostnames:
  - queued.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    sectionName: http
  rules:
  - backendRefs:
    - group: workload.serving.volcano.sh
      kind: ModelServing
      name: queued
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-27T13:36:54Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:54Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-27T13:36:57Z"
      message: '{"draining":{"queued-2-server-0-0/queued-2-server-0-0/2026-01-01T00:00:00Z":1},"time":"2026-12-27T13:37:34Z"}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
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
  creationTimestamp: "2026-12-27T13:36:18Z"
  generation: 1
  name: queue
  namespace: default
  uid: bf9d3ffb-d742-48d6-820e-13b8faca4804
spec:
  loadBalancing:
    type: RoundRobin
  queue:
    maxWaiting: 1
    requestsPerServer: 1
    timeout: 5m
  targetRefs:
  - group: workload.serving.volcano.sh
    kind: ModelServing
    name: queued
  timeouts:
    betweenTokens: 1m
    firstToken: 10m
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2026-12-27T13:36:55Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:55Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata:
  creationTimestamp: "2026-12-27T13:36:18Z"
  generation: 1
  name: priorities
  namespace: default
  uid: df2aadf0-77d7-4c7c-b24b-0eb5a09a61f0
spec:
  apiKeys:
    secret: api-keys
  clients:
  - name: bob
    priority: 1
  maxOpenRequests: 16
  onLimit: reject
  scope: apiKey
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: queued
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2026-12-27T13:36:55Z"
      message: The TokenPolicy is accepted. maxOpenRequests holds for each data plane.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:55Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
---
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata:
  creationTimestamp: "2026-12-27T13:36:18Z"
  generation: 1
  name: queued
  namespace: default
  uid: da1a135d-3e4e-4d24-bfcc-966a1007c076
spec:
  maxReplicas: 8
  minReplicas: 3
  scaleDownDelay: 5m
  scaleTargetRef:
    apiVersion: workload.serving.volcano.sh/v1alpha1
    kind: ModelServing
    name: queued
  targetRequests: 2
status:
  conditions:
  - lastTransitionTime: "2026-12-27T13:37:06Z"
    message: the replicas are enough for 6 requests, at 2 each
    observedGeneration: 1
    reason: Scaled
    status: "True"
    type: Ready
  desiredReplicas: 3
  lastScaleTime: "2026-12-27T13:36:51Z"
  observedGeneration: 1
  requests: 4
  servingReplicas: 3
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  generation: 1
  name: pair
  namespace: default
  uid: pair
spec:
  gatewayRef:
    host: pair.example.com
    name: llm
    prefillDecode:
      protocol: vLLM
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
      name: prefill
      replicas: 1
      workerReplicas: 0
    - entryTemplate:
        spec:
          containers:
          - image: llm:1
            name: server
            ports:
            - containerPort: 28001
              protocol: TCP
      name: decode
      replicas: 1
      workerReplicas: 0
status:
  observedGeneration: -1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2026-12-27T13:36:19Z"
  generation: 1
  name: pair
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: pair
    uid: pair
  uid: 157fa837-9e12-4a60-ac1a-07fcc2db8544
spec:
  hostnames:
  - pair.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    sectionName: http
  rules:
  - backendRefs:
    - group: workload.serving.volcano.sh
      kind: ModelServing
      name: pair
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-27T13:36:58Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:58Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-27T13:37:01Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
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
  name: frozen
  namespace: default
  uid: frozen
spec:
  gatewayRef:
    host: frozen.example.com
    name: llm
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
  creationTimestamp: "2026-12-27T13:36:19Z"
  generation: 1
  name: frozen
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: frozen
    uid: frozen
  uid: 0280837d-b421-4f2f-b9eb-2cbdb90f5778
spec:
  hostnames:
  - frozen.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    sectionName: http
  rules:
  - backendRefs:
    - group: workload.serving.volcano.sh
      kind: ModelServing
      name: frozen
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-27T13:36:54Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:54Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-27T13:36:59Z"
      message: '{"hung":["frozen-0-server-0-0/frozen-0-server-0-0"],"time":"2026-12-27T13:37:37Z"}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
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
  creationTimestamp: "2026-12-27T13:36:19Z"
  generation: 1
  name: frozen
  namespace: default
  uid: 36d35c9c-56d0-4c7c-816e-de8c916331e2
spec:
  healthCheck:
    generate: true
    healthyThreshold: 1
    interval: 1s
    model: m
    replaceAfter: 2s
    timeout: 1s
    unhealthyThreshold: 3
  targetRefs:
  - group: workload.serving.volcano.sh
    kind: ModelServing
    name: frozen
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2026-12-27T13:36:55Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-27T13:36:55Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    gangway.dev/serving: prefill
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: prefill
  name: pair-0-prefill-0-0
  namespace: default
  uid: pair-0-prefill-0-0
spec:
  containers:
  - env:
    - name: VLLM_NIXL_SIDE_CHANNEL_HOST
      value: 127.0.99.1
    image: llm:1
    imagePullPolicy: IfNotPresent
    name: server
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
  conditions:
  - lastProbeTime: null
    lastTransitionTime: null
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.1
  podIPs:
  - ip: 127.0.99.1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: pair-0
    modelserving.volcano.sh/name: pair
    modelserving.volcano.sh/role: decode
  name: pair-0-decode-0-0
  namespace: default
  uid: pair-0-decode-0-0
spec:
  containers:
  - image: llm:1
    imagePullPolicy: IfNotPresent
    name: server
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
  conditions:
  - lastProbeTime: null
    lastTransitionTime: null
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.2
  podIPs:
  - ip: 127.0.99.2
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: frozen-0
    modelserving.volcano.sh/name: frozen
    modelserving.volcano.sh/role: server
  name: frozen-0-server-0-0
  namespace: default
  uid: frozen-0-server-0-0
spec:
  containers:
  - image: llm:1
    imagePullPolicy: IfNotPresent
    name: server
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
  conditions:
  - lastProbeTime: null
    lastTransitionTime: null
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.5
  podIPs:
  - ip: 127.0.99.5
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: queued-0
    modelserving.volcano.sh/name: queued
    modelserving.volcano.sh/role: server
  name: queued-0-server-0-0
  namespace: default
  uid: queued-0-server-0-0
spec:
  containers:
  - image: llm:1
    imagePullPolicy: IfNotPresent
    name: server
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
  conditions:
  - lastProbeTime: null
    lastTransitionTime: null
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.1
  podIPs:
  - ip: 127.0.99.1
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: queued-1
    modelserving.volcano.sh/name: queued
    modelserving.volcano.sh/role: server
  name: queued-1-server-0-0
  namespace: default
  uid: queued-1-server-0-0
spec:
  containers:
  - image: llm:1
    imagePullPolicy: IfNotPresent
    name: server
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
  conditions:
  - lastProbeTime: null
    lastTransitionTime: null
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.2
  podIPs:
  - ip: 127.0.99.2
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/served-until: "2026-01-01T00:00:00Z"
  generation: 1
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: queued-2
    modelserving.volcano.sh/name: queued
    modelserving.volcano.sh/role: server
  name: queued-2-server-0-0
  namespace: default
  uid: queued-2-server-0-0
spec:
  containers:
  - image: llm:1
    imagePullPolicy: IfNotPresent
    name: server
    resources: {}
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: File
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  restartPolicy: Always
  schedulerName: default-scheduler
  securityContext: {}
  terminationGracePeriodSeconds: 30
  tolerations:
  - effect: NoExecute
    key: node.kubernetes.io/not-ready
    operator: Exists
    tolerationSeconds: 300
  - effect: NoExecute
    key: node.kubernetes.io/unreachable
    operator: Exists
    tolerationSeconds: 300
status:
  conditions:
  - lastProbeTime: null
    lastTransitionTime: null
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.3
  podIPs:
  - ip: 127.0.99.3
