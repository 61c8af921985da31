# Written by hack/record-release.sh
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2027-01-03T00:36:51Z"
  generation: 1
  name: gangway
  uid: dc2946aa-29d6-4b57-a027-0fe2bc92e37c
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:37:02Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:37:02Z"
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
  creationTimestamp: "2027-01-03T00:36:52Z"
  generation: 1
  name: llm
  namespace: default
  uid: 5c2c0cf5-eb8b-4667-94a9-1125bb29b737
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
  - lastTransitionTime: "2027-01-03T00:37:01Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:37:01Z"
    message: Service llm-gangway has the type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-03T00:37:01Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 1
    conditions:
    - lastTransitionTime: "2027-01-03T00:37:01Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-03T00:37:01Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:37:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:37:01Z"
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
  creationTimestamp: "2027-01-03T00:36:52Z"
  generation: 1
  name: priced
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: priced
    uid: priced
  uid: 10e32f54-797e-4516-84d2-5ea40d5184f5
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
    - lastTransitionTime: "2027-01-03T00:37:01Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:37:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:37:01Z"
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
  creationTimestamp: "2027-01-03T00:36:52Z"
  generation: 1
  name: clients
  namespace: default
  uid: 4e6f1811-682e-4c81-a495-662ad22f1ac2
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
    - lastTransitionTime: "2027-01-03T00:37:01Z"
      message: The TokenPolicy is accepted. Each data plane counts usage from its
        start; set the Gateway's parameter rateLimitStore to keep it.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:37:01Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:37:01Z"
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
  jwks.json: '{"keys":[{"use":"sig","kty":"EC","kid":"giM-YJGLDBkCiPF-4X4yaWir1G8Ui9fyPjJ8pcPlPn0","crv":"P-256","alg":"ES256","x":"TbpxSUh9UDdvxBXKYEWCcPtfDsdl_0T8PJwJ4PT-xzI","y":"ARBmTJqJvedrVcxtwb2vCoWXOw69QeZG4Q2UGqeeL20"}]}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-03T00:37:01Z"
  labels:
    gangway.dev/issuer-keys: "true"
  name: gangway-issuer-b0bec2a07fb3f8dbc456248224089273
  namespace: default
  uid: 049ea6c5-802d-4639-9bd4-ec5fae887d9a
---
apiVersion: v1
data:
  chat-page: c2hhMjU2IGNmMGRiYjlmYjVkM2RmNjJmZDY3YTJhODdjMTAzODIxMmY2YWExYTZlYjI0OTQyYTgzOGE4MjY0NmJmNTJmMTcgZW5kcz1iODZlIGNyZWF0ZWQ9MjAyNy0wMS0wM1QwMDozNjo1NVogZm9yLXVzZXJzCg==
  daily: c2hhMjU2IDRlMGVmNWFjZmNmZGM1YWQ3ZWNhMDA1OGQ1Mjg3YmNlYzQxMzllOGMwOWNjOGEzYzA4MmU2ODY0YTVlZTg4NDggZW5kcz01MzVkIGNyZWF0ZWQ9MjAyNy0wMS0wM1QwMDozNjo1NFoK
  expired: c2hhMjU2IDc5MDU5N2FiZGUwMjFiNTQ3Mjc1ODRmNTE5NjFjNzBlNjQ4NWYwMGFkYTI3OTZmMWZmZWU2MDZlMWU1OGM4ZGYgZW5kcz0yMWM1IGNyZWF0ZWQ9MjAyNy0wMS0wM1QwMDozNjo1M1ogZXhwaXJlcz0yMDI3LTAxLTAzVDAwOjM2OjU0Wgo=
  expiring: c2hhMjU2IDNlMzJlODM0ODUwYWExN2NlYzNkM2VmYmY1ZjgzZDcxNWZiNTUzMjRlOTgxMzJhMzBmNjk2ODU0YzJkYjVlZmQgZW5kcz1jMmFjIGNyZWF0ZWQ9MjAyNy0wMS0wM1QwMDozNjo1M1ogZXhwaXJlcz0yMTI2LTEyLTEwVDAwOjM2OjUzWgo=
  lasting: c2hhMjU2IDg3NGQ2Y2I4YTVhMTE3Mzk2ZGU2NTdkYWFjYzRmMDA5Y2YzNzFhNDYzMTkyYWFjNmNiMTI3YWJjMDU5ZmFlMTIgZW5kcz1mYmJiIGNyZWF0ZWQ9MjAyNy0wMS0wM1QwMDozNjo1M1oK
  monthly: c2hhMjU2IDAxOGEwMDhhMTYyNDg1YWY5YzBkOGEzMzY3ODE2ZjA0NWRlYTc1YjdmMGUzOGQzM2I3ZjE5MzQ0ZGM1NDQ0YjcgZW5kcz0yNzQ0IGNyZWF0ZWQ9MjAyNy0wMS0wM1QwMDozNjo1NVoK
  rotated: c2hhMjU2IDI2NzRiZGZkMTIwMmU3YTE4NDNlY2ViZWI1MGZhODA1M2FiY2Y2MmFmOTNmNzdmOTg5YjNjMjZjNjRiZmFhNDYgZW5kcz05Y2MxIGNyZWF0ZWQ9MjAyNy0wMS0wM1QwMDozNjo1NFogZXhwaXJlcz0yMTI2LTEyLTEwVDAwOjM2OjU0WgpzaGEyNTYgMzMyNmUxYThjMDg3NWIwZmNhMjhkOTNkMjc1ODQxZDhlYzM2OWI2ODMwMjhiY2JiNWI1YmVmZWRjZGNlZmMyMSBlbmRzPTQ1OTkgY3JlYXRlZD0yMDI3LTAxLTAzVDAwOjM2OjU0Wgo=
  team: c2hhMjU2IGRkNjkxZjI4OWQ0MjdlNWJlZTdjNGU5N2MwZmU4YzE4ZDNhMmQ2ZjYzYjM0ZTM4YmY2ZjhhM2QwZDUxNzczOTYgZW5kcz1iY2JiIGNyZWF0ZWQ9MjAyNy0wMS0wM1QwMDozNjo1NVogdXNlcj1BbGljZSUyMFNtaXRoCnNoYTI1NiA2MmQ1ZDY3Yjk4OTRjY2RhMmNkMjYzMTYxM2JmMTIxNTVjNjY4ZmIwMWQzYWI2YWNiMjNiY2ZiOWYxZTA0NmYwIGVuZHM9NDg3MCBjcmVhdGVkPTIwMjctMDEtMDNUMDA6MzY6NTZaIHVzZXI9Ym9iCg==
kind: Secret
metadata:
  creationTimestamp: "2027-01-03T00:36:53Z"
  name: api-keys
  namespace: default
  uid: f686b203-2f00-4322-b1ae-212d50c38d80
type: Opaque
