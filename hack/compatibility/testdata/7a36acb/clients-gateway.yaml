# Written by hack/record-release.sh
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2026-12-30T12:00:57Z"
  generation: 1
  name: gangway
  uid: 908a9bdd-3937-4d2b-b270-b2afd8d7b6e2
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:01:13Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2026-12-30T12:01:13Z"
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
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2026-12-30T12:00:59Z"
  generation: 1
  name: llm
  namespace: default
  uid: 72edc54b-4da7-4113-a97d-0828e4bbd8f0
spec:
  gatewayClassName: gangway
  listeners:
  - allowedRoutes:
      namespaces:
        from: Same
    name: http
    port: 28080
    protocol: HTTP
status:
  conditions:
  - lastTransitionTime: "2026-12-30T12:01:10Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2026-12-30T12:01:10Z"
    message: Service llm-gangway has the type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2026-12-30T12:01:10Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 1
    conditions:
    - lastTransitionTime: "2026-12-30T12:01:10Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2026-12-30T12:01:10Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T12:01:10Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T12:01:10Z"
      message: Service llm-gangway has the type LoadBalancer, but no load balancer
        has assigned an address. If the cluster has none, install one, for example
        MetalLB, or set serviceType to ClusterIP or NodePort in the parameters of
        the Gateway or its GatewayClass
      observedGeneration: 1
      reason: Pending
      status: "False"
      type: Programmed
    name: http
    supportedKinds:
    - group: gateway.networking.k8s.io
      kind: HTTPRoute
    - group: gateway.networking.k8s.io
      kind: GRPCRoute
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  generation: 1
  name: priced
  namespace: default
  uid: priced
spec:
  gatewayRef:
    host: policies.example.com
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
  creationTimestamp: "2026-12-30T12:01:00Z"
  generation: 1
  name: priced
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: priced
    uid: priced
  uid: 73f97219-742e-4e86-9181-a32a67b0d41a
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
    - group: workload.serving.volcano.sh
      kind: ModelServing
      name: priced
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2026-12-30T12:01:11Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T12:01:11Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T12:01:11Z"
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
kind: TokenPolicy
metadata:
  creationTimestamp: "2026-12-30T12:01:00Z"
  generation: 1
  name: clients
  namespace: default
  uid: fb4aeae7-e74f-455b-b8cf-4f3e05efa396
spec:
  apiKeys:
    secret: api-keys
  clients:
  - budget:
      onLimit: reject
      per: Day
      tokens: 1000000
    name: daily
  - budget:
      cost: "1"
      onLimit: reject
      per: Month
    name: monthly
  - claimValues:
    - system:serviceaccount:default:batch
    name: batch
  jwt:
  - audiences:
    - llm
    clientClaim: sub
    issuer: https://127.0.99.1:28001
  onLimit: reject
  prices:
  - input: "0.20"
    model: priced
    output: "1.000001"
  scope: apiKey
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2026-12-30T12:01:11Z"
      message: The TokenPolicy is accepted. Each data plane counts usage from its
        start; set the Gateway's parameter rateLimitStore to keep it.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2026-12-30T12:01:11Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2026-12-30T12:01:11Z"
      message: The Gateway has no rateLimitStore, so each data plane grants each client
        the whole budget, and forgets what was spent when it restarts; set the Gateway's
        parameter rateLimitStore, or the chart's value gateway.store.enabled
      observedGeneration: 1
      reason: NoStore
      status: "True"
      type: gangway.dev/UsageAtRisk
    controllerName: gangway.dev/gateway-controller
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: priced-0
    modelserving.volcano.sh/name: priced
    modelserving.volcano.sh/role: server
  name: priced-0-server-0-0
  namespace: default
  uid: priced-0-server-0-0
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
data:
  issuer: https://127.0.99.1:28001
  jwks.json: '{"keys":[{"use":"sig","kty":"EC","kid":"_sfjy_iu_INiUsssg_y5NYWgcGVEyar6klIZIQQJqBI","crv":"P-256","alg":"ES256","x":"t164pNPXlor2_8E3vE-KLV0tIm7M9fmWZXKR-hAW2So","y":"qDyRWmblyuC1sknpoXZ2a5th3NK-Jpxxr92S-6usDl0"}]}'
kind: ConfigMap
metadata:
  creationTimestamp: "2026-12-30T12:01:10Z"
  labels:
    gangway.dev/issuer-keys: "true"
  name: gangway-issuer-b0bec2a07fb3f8dbc456248224089273
  namespace: default
  uid: a2b446f2-240d-4e13-8869-01710ef4d9dd
---
apiVersion: v1
data:
  daily: c2hhMjU2IDJhZDhiZmZlY2U0MmYyM2MwMWU3NTYzMTNlZTg4NzNlNTdmNGFlYjRhYTk1NWZkMWJiM2Q5YmEwZjczMTViNDEgZW5kcz1kOTQwIGNyZWF0ZWQ9MjAyNi0xMi0zMFQxMjowMTowMloK
  expired: c2hhMjU2IDY1ZWM0OTljNzlkY2JlMDU4MzliMjIzMTJjMDI4NGMxMDcyZjMwMDM4ZTI5MDNlYzdhZGQxNzIyY2U2N2M5YWUgZW5kcz0wNDRjIGNyZWF0ZWQ9MjAyNi0xMi0zMFQxMjowMTowMVogZXhwaXJlcz0yMDI2LTEyLTMwVDEyOjAxOjAyWgo=
  expiring: c2hhMjU2IDZmMDg2NTE4Y2YxOGFkMDQ2ZWRmYjY2MzhiMDZjZGU3YmQ1NTQ3OGQ5ZTFlYzQwY2JjMzlkYmY5ZGZjZDRmMjggZW5kcz04MDhkIGNyZWF0ZWQ9MjAyNi0xMi0zMFQxMjowMTowMVogZXhwaXJlcz0yMTI2LTEyLTA2VDEyOjAxOjAxWgo=
  lasting: c2hhMjU2IDdmOWM3ZGJjNDNiZmM5OTkzMzhmNTlhMDA4ZGE4MzFhOWFhOGIzYTY2NmY5MTFiYWVhN2E0MDRjZmM3MzgzOWUgZW5kcz04NDU4IGNyZWF0ZWQ9MjAyNi0xMi0zMFQxMjowMTowMVoK
  monthly: c2hhMjU2IDNmZjM1OGZlMDZjYzBhODdjNTc2ODJlOGE3OTg3ZThiNTBlYTg3MDllOTIzMjEzMmIzMDA2M2I4YzVmN2JiMmMgZW5kcz1lNDJkIGNyZWF0ZWQ9MjAyNi0xMi0zMFQxMjowMTowM1oK
  rotated: c2hhMjU2IGU4NzQ3ZDU2MzE0YmQ0ZWIyZjhlMWYwMjg4YjkzMTViYTc5ODRjODlmYTdhNDFkMjVjNDI0Y2NlYjI3Y2JiNjIgZW5kcz0yNDRmIGNyZWF0ZWQ9MjAyNi0xMi0zMFQxMjowMTowMlogZXhwaXJlcz0yMTI2LTEyLTA2VDEyOjAxOjAyWgpzaGEyNTYgNTk1ODdlMjg4NmI1OGJkYjM4NTVlNzg0MTJlZTdhYTlmMzE0MGQ2NGZjMjFkYWZlYjg3OTUwN2RlNTYwNTFmMSBlbmRzPWRhZmUgY3JlYXRlZD0yMDI2LTEyLTMwVDEyOjAxOjAyWgo=
kind: Secret
metadata:
  creationTimestamp: "2026-12-30T12:01:01Z"
  name: api-keys
  namespace: default
  uid: e348be8e-2ad0-4366-b128-845824100160
type: Opaque
