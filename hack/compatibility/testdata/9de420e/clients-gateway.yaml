# Written by hack/record-release.sh
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2027-01-04T14:58:06Z"
  generation: 1
  name: gangway
  uid: 46e26e5f-7db2-4d43-9064-07f9a125a044
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-04T14:58:09Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T14:58:09Z"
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
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  creationTimestamp: "2027-01-04T14:58:06Z"
  generation: 1
  name: llm
  namespace: default
  uid: aea9454c-671a-4eee-91bb-2f4d17413443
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
  - lastTransitionTime: "2027-01-04T14:58:09Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T14:58:09Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-04T14:58:09Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 1
    conditions:
    - lastTransitionTime: "2027-01-04T14:58:09Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-04T14:58:09Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:09Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:58:09Z"
      message: Service llm-gangway is of type LoadBalancer, but no load balancer has
        assigned an address. If the cluster has none, install one, for example MetalLB,
        or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
        or its GatewayClass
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
  creationTimestamp: "2027-01-04T14:58:06Z"
  generation: 1
  name: priced
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: priced
    uid: priced
  uid: 14b2ccda-2efc-4bfe-8451-5d352fd0f6e9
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
    - lastTransitionTime: "2027-01-04T14:58:09Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:09Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:58:09Z"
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
  creationTimestamp: "2027-01-04T14:58:06Z"
  generation: 1
  name: clients
  namespace: default
  uid: bdf54485-f4d2-45d8-86fe-f95e3502c393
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
  - name: team
    userBudget:
      onLimit: reject
      per: Day
      tokens: 2500000
  - name: chat-page
    userBudget:
      cost: "2.5"
      onLimit: reject
      per: Month
    userHeader: X-User
  - claimValues:
    - system:serviceaccount:default:batch
    name: batch
  jwt:
  - audiences:
    - llm
    clientClaim: sub
    issuer: https://127.0.99.1:28001
    userClaim: sub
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
    - lastTransitionTime: "2027-01-04T14:58:09Z"
      message: The TokenPolicy is accepted. Each proxy Pod counts usage only since
        it started; set the Gateway's parameter rateLimitStore to persist usage.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:09Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:58:09Z"
      message: The Gateway has no rateLimitStore, so each proxy Pod grants each client
        the full budget and resets the amount spent when it restarts; set the Gateway
        parameter rateLimitStore, or the chart value gateway.store.enabled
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
  jwks.json: '{"keys":[{"use":"sig","kty":"EC","kid":"5FS5JhB6ArGTPLp0GzqCYdbYAluFmuzpYYJrEsFgZBg","crv":"P-256","alg":"ES256","x":"EAGFYydmw_L-xpX19S5b3NNxF5u-oS-COUHSYtNd-jY","y":"4y_e6fEM812NH-MpjG-7DTRlVd584i1cAOnvHfWM4Ks"}]}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-04T14:58:09Z"
  labels:
    gangway.dev/issuer-keys: "true"
  name: gangway-issuer-b0bec2a07fb3f8dbc456248224089273
  namespace: default
  uid: 6b866d78-8ea7-4fa6-9a77-784ba0f6baef
---
apiVersion: v1
data:
  chat-page: c2hhMjU2IGRmNGJjMmUwYmNlODI3MmQ0NWY4MjQ5MTFjOTZhZjk0YWVkMWQ0OGVhMzE1NDFjM2QxYjJmNDEzMzJlNGUzODcgZW5kcz0wN2Y3IGNyZWF0ZWQ9MjAyNy0wMS0wNFQxNDo1ODowN1ogZm9yLXVzZXJzCg==
  daily: c2hhMjU2IDRlZjg3NTU2MDUyYWM5NTE2N2Y1MjE0NzYwYzY3OGZhZWEyZWFjMjcyNjQ0MmQ4NGM0OTI3ZmM0ZmFmMWY5ZWUgZW5kcz0zMmQ1IGNyZWF0ZWQ9MjAyNy0wMS0wNFQxNDo1ODowNloK
  expired: c2hhMjU2IGIyNTIzYTRhNWI0NWNkZDQzOTU1NjA2OWNmOTU3NzYwYTY4ZWNjZjk2ZjZjMjFhMzkzMzgwOTM4MmI2Y2JlMTEgZW5kcz0zOWYxIGNyZWF0ZWQ9MjAyNy0wMS0wNFQxNDo1ODowNlogZXhwaXJlcz0yMDI3LTAxLTA0VDE0OjU4OjA3Wgo=
  expiring: c2hhMjU2IGIxMzQwMjc1ZTUxNjZjZDAxMWVhOTkxZTgyMWYwZmQzNjQxMzY0ZmExOGQ4MjIxM2Y2YWE0NjJhOWY2YzFmMDggZW5kcz1kMTk4IGNyZWF0ZWQ9MjAyNy0wMS0wNFQxNDo1ODowNlogZXhwaXJlcz0yMTI2LTEyLTExVDE0OjU4OjA2Wgo=
  lasting: c2hhMjU2IGRiZGJkMTNhNDZlMGVjOThiYTc1NGMxZDQxOGY3NjhmN2UzZGM5MjdkMjk1Mzc1MzYxYzQ5MmE2ZDViNmM1MzMgZW5kcz05ZDMyIGNyZWF0ZWQ9MjAyNy0wMS0wNFQxNDo1ODowNloK
  monthly: c2hhMjU2IDI5Y2M3Y2NkZTU1ZTRmOWM2ZmZhMjA4OTY3NTg4M2VlYjZhMTk0NGVmNDY4Y2YxMmNhYTZhM2NhM2JiNjE4ODkgZW5kcz0wOGRiIGNyZWF0ZWQ9MjAyNy0wMS0wNFQxNDo1ODowNloK
  rotated: c2hhMjU2IDcxYTMxODA1ODI2ZGRhZjYwZGI2MDc4ZWVjZGZiNjhkN2VjOTAwNDAxMDVkMDU5NGZhYzE3MWY5ODQ3YzE5MWIgZW5kcz1iYzJmIGNyZWF0ZWQ9MjAyNy0wMS0wNFQxNDo1ODowNlogZXhwaXJlcz0yMTI2LTEyLTExVDE0OjU4OjA2WgpzaGEyNTYgNTFhOTk0NzUzODRkYjAyMzMxOWViNjkxODhmZjgyNDMxMDdlNzZiMTM3NTNiNTljMmE1YjRiMmI4NjVmZDYxOSBlbmRzPTA4ZDYgY3JlYXRlZD0yMDI3LTAxLTA0VDE0OjU4OjA2Wgo=
  team: c2hhMjU2IGFmMjNmMmY0YTAxNTc5MDE2ZTY0ODA1Y2YzOTAzYmYzMzUzZTIwYzE3MDE3NWM1YmYwODY2Y2FkZGZjZGYxMjQgZW5kcz1mZGQ5IGNyZWF0ZWQ9MjAyNy0wMS0wNFQxNDo1ODowN1ogdXNlcj1BbGljZSUyMFNtaXRoCnNoYTI1NiA5ZGUzOWU0NGYyZDA3ODFjMWYzMjE3YjYwMDc1NGQ5NzUxNWE5ZTlmMTc4NDJiYTljNDRjZWE3YjU2MzBiODFjIGVuZHM9ODAwYSBjcmVhdGVkPTIwMjctMDEtMDRUMTQ6NTg6MDdaIHVzZXI9Ym9iCg==
kind: Secret
metadata:
  creationTimestamp: "2027-01-04T14:58:06Z"
  name: api-keys
  namespace: default
  uid: 94b48a4e-3234-4090-bf90-a6218b0ac302
type: Opaque
