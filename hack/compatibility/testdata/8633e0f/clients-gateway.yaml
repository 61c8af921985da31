# Written by hack/record-release.sh
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2027-01-01T17:45:19Z"
  generation: 1
  name: gangway
  uid: 1428d1b9-0db3-49f9-b5eb-1c73650a3133
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-01T17:45:25Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-01T17:45:25Z"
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
  creationTimestamp: "2027-01-01T17:45:20Z"
  generation: 1
  name: llm
  namespace: default
  uid: e178af6b-79a3-4446-b3a5-957978aa9885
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
  - lastTransitionTime: "2027-01-01T17:45:24Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-01T17:45:24Z"
    message: Service llm-gangway has the type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-01T17:45:24Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 1
    conditions:
    - lastTransitionTime: "2027-01-01T17:45:24Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-01T17:45:24Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-01T17:45:24Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-01T17:45:24Z"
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
  creationTimestamp: "2027-01-01T17:45:20Z"
  generation: 1
  name: priced
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    controller: true
    kind: ModelServing
    name: priced
    uid: priced
  uid: cc341491-9967-4a1d-9dcb-814736764728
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
    - lastTransitionTime: "2027-01-01T17:45:25Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-01T17:45:25Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-01T17:45:25Z"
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
  creationTimestamp: "2027-01-01T17:45:20Z"
  generation: 1
  name: clients
  namespace: default
  uid: 56ec9fea-26ba-4f50-8307-c170c04c770f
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
    - lastTransitionTime: "2027-01-01T17:45:24Z"
      message: The TokenPolicy is accepted. Each data plane counts usage from its
        start; set the Gateway's parameter rateLimitStore to keep it.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-01T17:45:24Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-01T17:45:24Z"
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
  jwks.json: '{"keys":[{"use":"sig","kty":"EC","kid":"3wEXKehZtqi6mG22yxRSv_2Ipjara16Dawfy5pHY0Nc","crv":"P-256","alg":"ES256","x":"qnRJosDvXBGQ76TD6_0LTdOMtW0GHecg_hD4lMz5vwA","y":"radR67UPW0j9VKaBkvx1wt9DMJuV20T4mUOCtFsNRNE"}]}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-01T17:45:24Z"
  labels:
    gangway.dev/issuer-keys: "true"
  name: gangway-issuer-b0bec2a07fb3f8dbc456248224089273
  namespace: default
  uid: da5593df-f5d9-4319-99dd-39a3af237060
---
apiVersion: v1
data:
  daily: c2hhMjU2IDQ1YzE5NzM5ZWY3MDg0ZDZlYzQzNTgzOWVkNzA4NzRiOGZmYTA0YTJjMDdhMzU3ZGUzMzRmZjhiY2RjZjcyZGIgZW5kcz1iZjI5IGNyZWF0ZWQ9MjAyNy0wMS0wMVQxNzo0NToyMVoK
  expired: c2hhMjU2IGMzOTliNjI2NTFjZjFhM2NlZGJiNGQ0NjRjMTQ4ODY3YjIwY2JiZDVlODRlMDQ0Y2FhN2Y4OTZkMDkyN2FiMDcgZW5kcz04ZGIxIGNyZWF0ZWQ9MjAyNy0wMS0wMVQxNzo0NToyMFogZXhwaXJlcz0yMDI3LTAxLTAxVDE3OjQ1OjIxWgo=
  expiring: c2hhMjU2IGMxZTJmNTNjOGUzNjRiMDdmMDlmY2JiMzEwZGFhNzgzMDU5ZjIxZjQxMDVjZDgyZWRhMGFlZTE1NzIwY2E3ZmYgZW5kcz04MzlhIGNyZWF0ZWQ9MjAyNy0wMS0wMVQxNzo0NToyMFogZXhwaXJlcz0yMTI2LTEyLTA4VDE3OjQ1OjIwWgo=
  lasting: c2hhMjU2IGJkNzYzZTk3MDQ4MzllYTQ2ZGRhOTlmZjFlMzVjYzg2MTgyMDRjMWFhOTI0YjZmZjA4YTA5NDhkOTA5MjEyNDUgZW5kcz05NWJmIGNyZWF0ZWQ9MjAyNy0wMS0wMVQxNzo0NToyMFoK
  monthly: c2hhMjU2IDk3MjMzYjkwODQ1NzJkODkyMDhhNzllN2JlMGYwZGMwZDQxMjVlMzRiYmMyNjliZjY1M2Y4Y2NmMDAzZmU5ZDcgZW5kcz00YTBjIGNyZWF0ZWQ9MjAyNy0wMS0wMVQxNzo0NToyMVoK
  rotated: c2hhMjU2IGNjNDJlZjYwNDUxYjUwMmMwM2RlODcwMDI0ZWQ5YWJhMGQ1N2MzOWUxYTcxMDBjNjViZTczYzFjNGQ0MTA4NWQgZW5kcz0xMWJjIGNyZWF0ZWQ9MjAyNy0wMS0wMVQxNzo0NToyMVogZXhwaXJlcz0yMTI2LTEyLTA4VDE3OjQ1OjIxWgpzaGEyNTYgZGYxMDkzYzMzOTgzMWQxYzIwZjhjMDdhYTA0NTBiNjI5MDkwOGUzNWMyOTU2OGRhNzdkNTIzOTRhNWRkZTZmYiBlbmRzPTViN2YgY3JlYXRlZD0yMDI3LTAxLTAxVDE3OjQ1OjIxWgo=
kind: Secret
metadata:
  creationTimestamp: "2027-01-01T17:45:20Z"
  name: api-keys
  namespace: default
  uid: 01b44954-9016-4ea1-879e-40387ae67805
type: Opaque
