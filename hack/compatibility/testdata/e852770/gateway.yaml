# Written by hack/record-release.sh
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/applied: a9865540fcaffdd6
    gangway.dev/replicas: "3"
  creationTimestamp: "2027-01-03T00:35:01Z"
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
    uid: fdec7634-fc52-4954-a50c-19fc0fc188b2
  uid: def5f646-6b64-44f2-b84a-9e337551513d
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
    gangway.dev/applied: 9d43f5d55b720d55
  creationTimestamp: "2027-01-03T00:35:00Z"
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
    uid: fdec7634-fc52-4954-a50c-19fc0fc188b2
  uid: 74d80b73-a139-4c38-877f-182e1411b0e1
spec:
  clusterIP: 10.0.0.44
  clusterIPs:
  - 10.0.0.44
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
    gangway.dev/applied: 96544948df603d79
  creationTimestamp: "2027-01-03T00:35:00Z"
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
    uid: fdec7634-fc52-4954-a50c-19fc0fc188b2
  uid: 2d12fdb5-4278-46e8-ba28-6c2800c83075
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  annotations:
    gangway.dev/applied: 58112b0e29602315
  creationTimestamp: "2027-01-03T00:35:00Z"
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
    uid: fdec7634-fc52-4954-a50c-19fc0fc188b2
  uid: f4f9de52-7aa8-4dcc-a421-5c519d5074dd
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
    gangway.dev/data-plane: '{"version":"6c7d13c8d5700d9a","healthy":true,"demand":{"ModelServing/default/sleeping":"Idle"},"load":{"ModelServing/default/frozen":{"hung":["frozen-0-server-0-0/frozen-0-server-0-0"]},"ModelServing/default/queued":{"requests":[{"open":3,"waiting":1,"finished":0.04,"seconds":0.01},{}],"claims":[{"priority":1,"slots":4}],"sizes":[{"slots":256,"origin":"assumed"},{}],"draining":{"queued-2-server-0-0/queued-2-server-0-0/2026-01-01T00:00:00Z":1}},"ModelServing/default/sized":{"claims":[],"sizes":[{"slots":8,"origin":"measured"},{}]}},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true}'
  creationTimestamp: "2027-01-03T00:35:02Z"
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
  uid: c7cce7d3-5bd7-4d0f-a378-14f0d67f378b
spec:
  holderIdentity: ae13908c-90b1-43be-aecd-6ae3d9addf1a
  leaseDurationSeconds: 300
  renewTime: "2027-01-03T00:35:27.410839Z"
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2027-01-03T00:34:56Z"
  generation: 1
  name: gangway
  uid: ec642f9d-9917-470a-91ee-ab716ba202ba
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:35:02Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:35:02Z"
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
  creationTimestamp: "2027-01-03T00:34:56Z"
  name: parameters
  namespace: default
  uid: 649f0f21-5278-44c8-a42e-0dd705dc3d21
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2027-01-03T00:34:56Z"
  generation: 1
  name: llm
  namespace: default
  uid: fdec7634-fc52-4954-a50c-19fc0fc188b2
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
    value: 10.0.0.44
  conditions:
  - lastTransitionTime: "2027-01-03T00:35:01Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:35:02Z"
    message: The data planes have the configuration
    observedGeneration: 1
    reason: Programmed
    status: "True"
    type: Programmed
  - lastTransitionTime: "2027-01-03T00:35:01Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 9
    conditions:
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:35:02Z"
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:35:02Z"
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:35:02Z"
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
  creationTimestamp: "2027-01-03T00:34:56Z"
  name: chat
  namespace: default
  uid: ffc37c31-8b67-407f-831f-dfc6b1674ec2
spec:
  clusterIP: 10.0.0.52
  clusterIPs:
  - 10.0.0.52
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: chat
  namespace: default
  uid: b57940c7-6ec2-4231-941c-aaf75e71b56b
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: chat
  namespace: default
  uid: 321d982a-9341-43bf-bbf2-61a00f016460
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The TCPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  name: servers
  namespace: default
  uid: 90d84bc6-3533-49bb-88b9-ef2821f0a670
spec:
  clusterIP: 10.0.0.61
  clusterIPs:
  - 10.0.0.61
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: policies
  namespace: default
  uid: 441d7e91-978d-422a-9916-c064e900cfde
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: sessions
  namespace: default
  uid: 2240a369-4d61-413f-b597-2dedd6d295b5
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  name: api-keys
  namespace: default
  uid: 72be5570-cdc4-432f-bc80-60189c4a1136
type: Opaque
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata:
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: clients
  namespace: default
  uid: 7a9eab45-d954-41ff-9f4c-487621b88c3b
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The TokenPolicy is accepted. Limits hold for all data planes together
        while the rateLimitStore is available.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: header
  namespace: default
  uid: 3d9872be-eb86-49a0-b8f2-bc48aaec0d84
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The WasmPlugin is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  labels:
    gangway.dev/ai-service: provider.invalid
  name: provider
  namespace: default
  uid: 68644fee-5686-4afb-bad2-62784fb941b1
type: Opaque
---
apiVersion: gangway.dev/v1alpha1
kind: AIService
metadata:
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: provider
  namespace: default
  uid: f74f89b0-d6a6-46bd-a937-adcaa6566517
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The AIService is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: provider
  namespace: default
  uid: 5a72034d-a6f5-4148-9550-5b82a03800eb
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
    - lastTransitionTime: "2027-01-03T00:35:02Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:02Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: sleeping
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: sleeping
    uid: sleeping
  uid: f30d6689-e822-4465-8aca-8637e418d9c9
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:35:03Z"
      message: it had no request for 1s, and the next one wakes it
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:35:02Z"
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
    gangway.dev/servers.v1: '{"draining":{"queued-2-server-0-0/queued-2-server-0-0/2026-01-01T00:00:00Z":1},"time":"2027-01-03T00:35:23Z"}'
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: queued
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: queued
    uid: queued
  uid: 579b2ae2-c670-4c2a-b4b7-c6d3a09f2ae1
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:35:02Z"
      message: '{"draining":{"queued-2-server-0-0/queued-2-server-0-0/2026-01-01T00:00:00Z":1},"time":"2027-01-03T00:35:23Z"}'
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: queue
  namespace: default
  uid: 279a3b97-e9d0-4076-bcb0-91579add520b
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: priorities
  namespace: default
  uid: d7159f48-e10c-4e21-8a89-768104e6be19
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The TokenPolicy is accepted. maxOpenRequests holds for each data plane.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: queued
  namespace: default
  uid: c3ab4aba-fdf8-4739-b03b-b3cf42338614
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
  - lastTransitionTime: "2027-01-03T00:35:03Z"
    message: 'requests wait, because the target of 2 is more than the 1 slots of a
      replica, from requestsPerServer of the queue: remove spec.targetRequests, or
      lower it'
    observedGeneration: 1
    reason: RequestsWait
    status: "True"
    type: Ready
  desiredReplicas: 3
  lastScaleTime: "2027-01-03T00:34:59Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: pair
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: pair
    uid: pair
  uid: 7ece633a-215f-41d3-9084-d2b57e4a3168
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
    gangway.dev/servers.v1: '{"hung":["frozen-0-server-0-0/frozen-0-server-0-0"],"time":"2027-01-03T00:35:28Z"}'
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: frozen
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: frozen
    uid: frozen
  uid: 83eefc20-28f7-4a47-a4fd-7c874a40a71f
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: '{"hung":["frozen-0-server-0-0/frozen-0-server-0-0"],"time":"2027-01-03T00:35:28Z"}'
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: frozen
  namespace: default
  uid: 4adacb7d-d689-45a5-8285-e19eca3e2ec7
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: sized
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: sized
    uid: sized
  uid: 1da61f77-f833-47b1-b776-27c686086d12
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: sized
  namespace: default
  uid: ba097b1c-f714-42f1-a54f-19539ec603f9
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: sized
  namespace: default
  uid: 8e1d0ebe-e6ef-4c43-9894-c9ae85ecc294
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
  - lastTransitionTime: "2027-01-03T00:35:02Z"
    message: the replicas are enough for 6 requests, at 6 each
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: ranked
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: ranked
    uid: ranked
  uid: 16d305b6-a18a-41fc-9e28-802ccac9dae1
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
    - lastTransitionTime: "2027-01-03T00:35:02Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:02Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:35:02Z"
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
  creationTimestamp: "2027-01-03T00:34:57Z"
  generation: 1
  name: ranked
  namespace: default
  uid: 49254a9b-2805-43e6-89cf-5047b219b7dc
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
    - lastTransitionTime: "2027-01-03T00:35:01Z"
      message: The BackendLBPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:35:01Z"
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
