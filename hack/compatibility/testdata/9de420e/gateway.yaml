# Written by hack/record-release.sh
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/applied: e3a6afb93a176ce9
    gangway.dev/replicas: "3"
  creationTimestamp: "2027-01-04T14:57:02Z"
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
    uid: 8c65887b-3ad7-425a-9b6a-fb4e142708af
  uid: 90bb14e2-50e3-4f4e-be55-d96745e10134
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
    gangway.dev/applied: 41b4619776d690d7
  creationTimestamp: "2027-01-04T14:57:00Z"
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
    uid: 8c65887b-3ad7-425a-9b6a-fb4e142708af
  uid: 4c70194d-f20c-4348-a59a-63e5c16b9b41
spec:
  clusterIP: 10.0.0.94
  clusterIPs:
  - 10.0.0.94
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
    gangway.dev/applied: 84aa84d45a4f05c7
  creationTimestamp: "2027-01-04T14:57:00Z"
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
    uid: 8c65887b-3ad7-425a-9b6a-fb4e142708af
  uid: 2b4dd8ab-ea40-4fcc-b0db-c3570befd9a2
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    gangway.dev/applied: a71ae4ef91bacaaf
  creationTimestamp: "2027-01-04T14:57:00Z"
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
    uid: 8c65887b-3ad7-425a-9b6a-fb4e142708af
  uid: 5b32092b-c486-456c-8966-ff18391ed24c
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
    gangway.dev/data-plane: '{"version":"55f6f19f23a51563","healthy":true,"demand":{"ModelServing/default/sleeping":"Idle"},"load":{"ModelServing/default/frozen":{"hung":["frozen-0-server-0-0/frozen-0-server-0-0"]},"ModelServing/default/queued":{"requests":[{"open":3,"waiting":1,"finished":0.04,"seconds":0.01},{}],"claims":[{"priority":1,"slots":4}],"sizes":[{"slots":256,"origin":"assumed"},{}],"draining":{"queued-2-server-0-0/queued-2-server-0-0/2026-01-01T00:00:00Z":1}},"ModelServing/default/sized":{"claims":[],"sizes":[{"slots":8,"origin":"measured"},{}]}},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-04T14:57:02Z"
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
  uid: 9bf5c0fa-07ed-44a4-8f2c-748dd79408b3
spec:
  holderIdentity: fcd652f2-5bc6-426f-b548-d078296ec940
  leaseDurationSeconds: 300
  renewTime: "2027-01-04T14:57:27.359842Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2027-01-04T14:56:49Z"
  generation: 1
  name: gangway
  uid: 79d46f89-83c2-4c15-8f4b-883d6f59be08
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-04T14:57:05Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T14:57:05Z"
    message: The Gateway API version is supported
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
  creationTimestamp: "2027-01-04T14:56:49Z"
  name: parameters
  namespace: default
  uid: 0e631f8b-a5c5-4be4-bcbd-66f92cd1f1ec
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2027-01-04T14:56:50Z"
  generation: 1
  name: llm
  namespace: default
  uid: 8c65887b-3ad7-425a-9b6a-fb4e142708af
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
    value: 10.0.0.94
  conditions:
  - lastTransitionTime: "2027-01-04T14:57:04Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T14:57:05Z"
    message: The proxy Pods are configured
    observedGeneration: 1
    reason: Programmed
    status: "True"
    type: Programmed
  - lastTransitionTime: "2027-01-04T14:57:04Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 9
    conditions:
    - lastTransitionTime: "2027-01-04T14:57:04Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-04T14:57:04Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:04Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:05Z"
      message: The proxy Pods are configured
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
    - lastTransitionTime: "2027-01-04T14:57:04Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-04T14:57:04Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:04Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:05Z"
      message: The proxy Pods are configured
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
    - lastTransitionTime: "2027-01-04T14:57:04Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-04T14:57:04Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:04Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:05Z"
      message: The proxy Pods are configured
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
  creationTimestamp: "2027-01-04T14:56:50Z"
  name: chat
  namespace: default
  uid: 094d8507-3677-4897-b893-6c68e4a052ff
spec:
  clusterIP: 10.0.0.68
  clusterIPs:
  - 10.0.0.68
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
  creationTimestamp: "2027-01-04T14:56:52Z"
  generation: 1
  name: chat
  namespace: default
  uid: a0bd38ba-efc0-40bd-94c2-570ec1d1b9eb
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
    - lastTransitionTime: "2027-01-04T14:57:02Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:02Z"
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
  creationTimestamp: "2027-01-04T14:56:52Z"
  generation: 1
  name: chat
  namespace: default
  uid: b3d2df74-cc07-4110-ab8b-9b4af612dff0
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The TCPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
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
  creationTimestamp: "2027-01-04T14:56:52Z"
  name: servers
  namespace: default
  uid: e760dcc5-afc4-4b62-8afa-d2768b760337
spec:
  clusterIP: 10.0.0.60
  clusterIPs:
  - 10.0.0.60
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
  creationTimestamp: "2027-01-04T14:56:52Z"
  generation: 1
  name: policies
  namespace: default
  uid: 2550bedf-45f9-4398-b07d-ca41ffe20273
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
    - lastTransitionTime: "2027-01-04T14:57:02Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:02Z"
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
  creationTimestamp: "2027-01-04T14:56:53Z"
  generation: 1
  name: sessions
  namespace: default
  uid: 01216a66-7365-4300-955a-c045071d1b51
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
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
  creationTimestamp: "2027-01-04T14:56:53Z"
  name: api-keys
  namespace: default
  uid: 96fbba32-847f-46c5-8281-2fa25ca31eab
type: Opaque
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata:
  creationTimestamp: "2027-01-04T14:56:53Z"
  generation: 1
  name: clients
  namespace: default
  uid: a980c5c5-73f5-49cc-9a5c-ae6070b8138d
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The TokenPolicy is accepted. Limits apply across all proxy Pods while
        the rateLimitStore is available.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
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
  creationTimestamp: "2027-01-04T14:56:53Z"
  generation: 1
  name: header
  namespace: default
  uid: 3b0be226-f6ba-4c3c-aaa1-9a13914c68f7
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The WasmPlugin is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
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
  creationTimestamp: "2027-01-04T14:56:53Z"
  labels:
    gangway.dev/ai-service: provider.invalid
  name: provider
  namespace: default
  uid: cd5eeeb4-76c2-407c-b167-9dcb937f15d0
type: Opaque
---
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata:
  creationTimestamp: "2027-01-04T14:56:53Z"
  generation: 1
  name: provider
  namespace: default
  uid: 79ea5c17-fa65-4e28-9e4b-2cb0970302bf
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The AIService is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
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
  creationTimestamp: "2027-01-04T14:56:53Z"
  generation: 1
  name: provider
  namespace: default
  uid: 75e527c6-c67e-4b9b-a2ff-7209476f4e17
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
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
  creationTimestamp: "2027-01-04T14:56:53Z"
  generation: 1
  name: sleeping
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: sleeping
    uid: sleeping
  uid: ecb7f4c6-57b5-4284-a02f-fd6d2ef553a8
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:04Z"
      message: it received no requests for 1s, and the next request scales it up
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T14:57:01Z"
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
  annotations:
    gangway.dev/servers.v1: '{"draining":{"queued-2-server-0-0/queued-2-server-0-0/2026-01-01T00:00:00Z":1},"time":"2027-01-04T14:57:24Z"}'
  creationTimestamp: "2027-01-04T14:56:53Z"
  generation: 1
  name: queued
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: queued
    uid: queued
  uid: c5600d14-4c30-431e-b04d-543c71d7b375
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
    - lastTransitionTime: "2027-01-04T14:57:02Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:02Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:02Z"
      message: '{"draining":{"queued-2-server-0-0/queued-2-server-0-0/2026-01-01T00:00:00Z":1},"time":"2027-01-04T14:57:24Z"}'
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
  creationTimestamp: "2027-01-04T14:56:53Z"
  generation: 1
  name: queue
  namespace: default
  uid: 6bc6ef19-8da3-4385-9f1b-99158eb9b3d7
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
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
  creationTimestamp: "2027-01-04T14:56:53Z"
  generation: 1
  name: priorities
  namespace: default
  uid: a96afe01-6bad-417b-a8b3-4d7170cde35e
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The TokenPolicy is accepted. maxOpenRequests applies to each proxy
        Pod separately.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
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
  creationTimestamp: "2027-01-04T14:56:54Z"
  generation: 1
  name: queued
  namespace: default
  uid: 454c2b67-496d-4f90-a7dc-bb00544acb40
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
  - lastTransitionTime: "2027-01-04T14:57:05Z"
    message: 'requests are queued because the target of 2 is more than the 1 slots
      of a replica, from requestsPerServer of the queue: remove or lower spec.targetRequests'
    observedGeneration: 1
    reason: RequestsWait
    status: "True"
    type: Ready
  desiredReplicas: 3
  lastScaleTime: "2027-01-04T14:56:59Z"
  observedGeneration: 1
  requests: 4
  servingReplicas: 3
  targetRequests: 2
  targetRequestsSource: spec.targetRequests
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
  creationTimestamp: "2027-01-04T14:56:54Z"
  generation: 1
  name: pair
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: pair
    uid: pair
  uid: a139c534-edde-4044-b4e0-8417bcfe361d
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:01Z"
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
  annotations:
    gangway.dev/servers.v1: '{"hung":["frozen-0-server-0-0/frozen-0-server-0-0"],"time":"2027-01-04T14:57:28Z"}'
  creationTimestamp: "2027-01-04T14:56:54Z"
  generation: 1
  name: frozen
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: frozen
    uid: frozen
  uid: 142af5d8-5b3e-40c5-b136-572a43d03362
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: '{"hung":["frozen-0-server-0-0/frozen-0-server-0-0"],"time":"2027-01-04T14:57:28Z"}'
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
  creationTimestamp: "2027-01-04T14:56:54Z"
  generation: 1
  name: frozen
  namespace: default
  uid: 78e5abc4-ba8b-41ea-961c-72681e909263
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
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  generation: 1
  name: sized
  namespace: default
  uid: sized
spec:
  gatewayRef:
    host: sized.example.com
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
          - command:
            - vllm
            - serve
            - m
            - --port=28001
            - --max-num-seqs=64
            image: llm:1
            name: server
            ports:
            - containerPort: 28001
              protocol: TCP
      name: server
      replicas: 1
      workerReplicas: 0
status:
  replicas: 1
  servingReplicas: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T14:56:54Z"
  generation: 1
  name: sized
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: sized
    uid: sized
  uid: 4b9b6af1-ad2b-400d-9198-bc92b05603f8
spec:
  hostnames:
  - sized.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    sectionName: http
  rules:
  - backendRefs:
    - group: workload.serving.volcano.sh
      kind: ModelServing
      name: sized
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:02Z"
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
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata:
  creationTimestamp: "2027-01-04T14:56:54Z"
  generation: 1
  name: sized
  namespace: default
  uid: 14637aa5-8a5a-4b8b-80be-a4784b380155
spec:
  queue:
    maxWaiting: 2000
    timeout: 5m
  targetRefs:
  - group: workload.serving.volcano.sh
    kind: ModelServing
    name: sized
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: 'ModelServing sized: each server runs 8 requests, as measured under
        load'
      observedGeneration: 1
      reason: SizeKnown
      status: "True"
      type: gangway.dev/Slots
    controllerName: gangway.dev/gateway-controller
---
apiVersion: gangway.dev/v1alpha1
kind: ModelAutoscaler
metadata:
  creationTimestamp: "2027-01-04T14:56:54Z"
  generation: 1
  name: sized
  namespace: default
  uid: ad800c89-b0f2-47da-8359-885a94efe15b
spec:
  maxReplicas: 2
  minReplicas: 1
  scaleDownDelay: 5m
  scaleTargetRef:
    apiVersion: workload.serving.volcano.sh/v1alpha1
    kind: ModelServing
    name: sized
status:
  conditions:
  - lastTransitionTime: "2027-01-04T14:57:05Z"
    message: the replicas can handle 6 requests, at 6 per replica
    observedGeneration: 1
    reason: Scaled
    status: "True"
    type: Ready
  desiredReplicas: 1
  observedGeneration: 1
  requests: 0
  servingReplicas: 1
  targetRequests: 6
  targetRequestsSource: three quarters of the 8 slots of a replica, as measured under
    load
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  generation: 1
  name: ranked
  namespace: default
  uid: ranked
spec:
  gatewayRef:
    host: ranked.example.com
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
      workerReplicas: 1
      workerTemplate:
        spec:
          containers:
          - image: llm:1
            name: server
            ports:
            - containerPort: 28001
              protocol: TCP
status:
  observedGeneration: -1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T14:56:54Z"
  generation: 1
  name: ranked
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: ranked
    uid: ranked
  uid: a489c023-eba5-47e3-bfe0-65085bc36c1a
spec:
  hostnames:
  - ranked.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    sectionName: http
  rules:
  - backendRefs:
    - group: workload.serving.volcano.sh
      kind: ModelServing
      name: ranked
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:57:02Z"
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
apiVersion: gangway.dev/v1alpha1
kind: BackendLBPolicy
metadata:
  creationTimestamp: "2027-01-04T14:56:54Z"
  generation: 1
  name: ranked
  namespace: default
  uid: f8125659-d840-4d4e-a75c-028968ae9109
spec:
  loadBalancing:
    type: RoundRobin
  sessionPersistence:
    type: Header
  targetRefs:
  - group: workload.serving.volcano.sh
    kind: ModelServing
    name: ranked
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2027-01-04T14:57:01Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:57:01Z"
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
    modelserving.volcano.sh/group-name: sized-0
    modelserving.volcano.sh/name: sized
    modelserving.volcano.sh/role: server
  name: sized-0-server-0-0
  namespace: default
  uid: sized-0-server-0-0
spec:
  containers:
  - command:
    - vllm
    - serve
    - m
    - --port=28001
    - --max-num-seqs=64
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
  podIP: 127.0.99.6
  podIPs:
  - ip: 127.0.99.6
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: ranked-0
    modelserving.volcano.sh/name: ranked
    modelserving.volcano.sh/role: server
  name: ranked-0-server-0-0
  namespace: default
  uid: ranked-0-server-0-0
spec:
  containers:
  - command:
    - vllm
    - serve
    - m
    - --port=28001
    - --data-parallel-hybrid-lb
    - --data-parallel-size=4
    - --data-parallel-size-local=2
    - --data-parallel-start-rank=0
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
    modelserving.volcano.sh/group-name: ranked-0
    modelserving.volcano.sh/name: ranked
    modelserving.volcano.sh/role: server
  name: ranked-0-server-0-1
  namespace: default
  uid: ranked-0-server-0-1
spec:
  containers:
  - command:
    - vllm
    - serve
    - m
    - --port=28001
    - --data-parallel-hybrid-lb
    - --data-parallel-size=4
    - --data-parallel-size-local=2
    - --data-parallel-start-rank=2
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
