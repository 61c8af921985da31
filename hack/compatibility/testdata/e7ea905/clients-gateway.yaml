# Written by hack/record-release.sh
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2027-01-10T03:10:11Z"
  generation: 1
  name: gangway
  uid: cf775878-e1bb-4376-9c55-a5a120ecad2f
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:10:38Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:10:38Z"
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
  creationTimestamp: "2027-01-10T03:10:12Z"
  generation: 1
  name: llm
  namespace: default
  uid: d641d356-eef1-45b8-9545-581df857d97f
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
  - lastTransitionTime: "2027-01-10T03:10:35Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:10:35Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-10T03:10:35Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 1
    conditions:
    - lastTransitionTime: "2027-01-10T03:10:35Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-10T03:10:35Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:10:35Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:10:35Z"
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
  creationTimestamp: "2027-01-10T03:10:14Z"
  generation: 1
  name: priced
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: priced
    uid: priced
  uid: d8440efb-fa49-4ab7-aa96-092eb834ff53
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
    - lastTransitionTime: "2027-01-10T03:10:35Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:10:35Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:10:35Z"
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
  creationTimestamp: "2027-01-10T03:10:14Z"
  generation: 1
  name: clients
  namespace: default
  uid: 3fc46696-53a1-4756-abb0-14dc7b2b203f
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
      allowFreeModels: true
      cost: "1"
      onLimit: reject
      per: Month
    name: monthly
  - name: team
    userBudget:
      onLimit: reject
      per: Day
      tokens: 2500000
    users:
    - budget:
        onLimit: reject
        per: Day
        tokens: 1000000
      name: erin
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
  maxOutputTokens: 4096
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
    - lastTransitionTime: "2027-01-10T03:10:35Z"
      message: The TokenPolicy is accepted. Each proxy Pod counts usage only since
        it started; set the Gateway's parameter rateLimitStore to persist usage.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:10:35Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:10:35Z"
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
  jwks.json: '{"keys":[{"use":"sig","kty":"EC","kid":"fxKyrxnZEKbDFZfP-KzXK9g8UcTGc1H37vLtRVBfXUQ","crv":"P-256","alg":"ES256","x":"OfVIH_y4qQNXu7CMqgfn0jwdW8ZRZHlM_QODUUrzlcs","y":"W6EnijJqtLVO5pylxxGP2aPCwwkSPnIf1QJHIfcC5XE"}]}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-10T03:10:35Z"
  labels:
    gangway.dev/issuer-keys: "true"
  name: gangway-issuer-b0bec2a07fb3f8dbc456248224089273
  namespace: default
  uid: aba9ac20-d422-4e97-bc1b-f315477a1214
---
apiVersion: v1
data:
  chat-page: c2hhMjU2IDRmNjY1NGM3Mzc4ZmIwZWIzNTI1YmI2ZGNkOTBlNTdkNGVjMDY3NDE0MDBlMTA1NGNkZDM3MDBiZDUyZTcxNzkgZW5kcz05N2ViIGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMDoyM1ogZm9yLXVzZXJzCg==
  daily: c2hhMjU2IDYxZDk5Njg2MzI1MDQ5YmE2MmRiMDljMTU3OWE5NzNiMjQ5NzI3ODFiYmQ4NGNlOTVjNDE0NzRkY2M2ZjRhYzMgZW5kcz00NzY5IGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMDoxOVoK
  disabled: c2hhMjU2IDU0ZjU0NWIwY2VmNzg4N2M3MmE1MjU5Y2JlNzMwZmRiZDI2Y2ViNDJlMjQ2ODg0YjEyODE1OGNiMjc0NDE3OGIgZW5kcz1hYmIzIGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMDoxOFogZGlzYWJsZWQK
  enabled: c2hhMjU2IDlmOWY1MTNlYjgzMmY5NzE1OWIwMTQ3ZTcwYThhNjRjMDM5YTNlM2EzZjRlMmFiMmE0ZDhjZmFiNjNhNTRmZWYgZW5kcz1hYWVkIGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMDoxOFoK
  expired: c2hhMjU2IGU2MTM0Nzc1NmJhOTYzMGNmZGE0MDY1MmYxYzdlNjRhNjI4NDAzMDY2NjQ1ZTdlZjRhYmEzZDIwMjJmOTg1ZTYgZW5kcz03MzQ5IGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMDoxNlogZXhwaXJlcz0yMDI3LTAxLTEwVDAzOjEwOjE3Wgo=
  expiring: c2hhMjU2IDFlM2FkM2ZmNzVhYWZmZmU0MmI1Mzg0OWU0NzYwZWIwYzgwZmQ1OTlkNDVhNDI1OTk5NzhmZmM0MTJiYjkzOWUgZW5kcz1jNDc1IGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMDoxNlogZXhwaXJlcz0yMTI2LTEyLTE3VDAzOjEwOjE2Wgo=
  lasting: c2hhMjU2IGEyZTQ0MTY1Y2NhMTk4MDJlZTUwOGM5ZTc3ZDhlY2E3ZWE1MTQ3MDEwMzg0YzUwMmU4ZjUyMGIwOTJmYTAzMWQgZW5kcz02NzAyIGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMDoxNVoK
  monthly: c2hhMjU2IGVmYmUzOWFlZjRlMWZlNzRkZGM3Njg3NzdkYzllNjhmODA3MjhkZjE5NjQxMDZkN2Q2YTQ5MjAzMzUxOGU5OGIgZW5kcz03MmNhIGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMDoyMFoK
  rotated: c2hhMjU2IGM4ZGNhZDY0MWUyYjI4ODE5NzFiMDM0ZTBiNWJkNDA4MzQ0OTM4ZDJiYTU5OTFhODhjMjNlY2M5ZTE5ZjI4N2QgZW5kcz1hNzE2IGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMDoxN1ogZXhwaXJlcz0yMTI2LTEyLTE3VDAzOjEwOjE3WgpzaGEyNTYgNGExZmVmNGU1MzllMDE3Zjg3YWI4YTEyYmRjMTUyZmM3NTkyNmM4ZWM5OGVlNjUwYjY5ZGE3MzhhY2FkY2U1YiBlbmRzPTFmY2UgY3JlYXRlZD0yMDI3LTAxLTEwVDAzOjEwOjE3Wgo=
  team: c2hhMjU2IDBiZWEyM2Q1ZGI2YmMxZjliYTk2MzAxMjg3NWY2MDAzZTYzOGEzM2Y0NDI0ZGQ0NDQwZTMyNzVkMWM4ZTBjZTkgZW5kcz1hM2Y0IGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMDoyM1ogdXNlcj1BbGljZSUyMFNtaXRoCnNoYTI1NiA2YTc5NzU3OGU2MzE2OGQ4MmRhZmI3MGQzYjU3NzY3MDg1NTBhZDZhYzBmNDZmOWVlM2I0ZDhkZjUwYzg2ZjZhIGVuZHM9YzA2ZCBjcmVhdGVkPTIwMjctMDEtMTBUMDM6MTA6MjRaIHVzZXI9Ym9iCnNoYTI1NiA3MDQ1ZGM4YjA4YWFmYjc2YmY5YTZjYzg1N2UzNzdhNGYxMmRlNzM0ZWI1ZmU4YWE2MjgzYTg2YzA2OTRmZjQ0IGVuZHM9MWFmZiBjcmVhdGVkPTIwMjctMDEtMTBUMDM6MTA6MjVaIHVzZXI9ZXJpbgo=
kind: Secret
metadata:
  creationTimestamp: "2027-01-10T03:10:15Z"
  name: api-keys
  namespace: default
  uid: f7a4b6dc-4524-4e13-8d56-e04cfb5c1264
type: Opaque
