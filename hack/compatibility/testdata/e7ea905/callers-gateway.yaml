# Written by hack/record-release.sh
---
apiVersion: v1
data:
  auditLogBufferSize: 8Mi
  auditLogEndpoint: http://127.0.99.7:28001
  auditLogExcludeClients: default/load-test
  auditLogExcludeModels: sandbox/*, default/excluded
  auditLogMaxRecordSize: 32Ki
  auditLogOnFailure: Reject
  auditLogSecret: audit-log
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-10T03:10:59Z"
  name: class-parameters
  namespace: default
  uid: e0a87165-9075-4dc6-a16f-ba898a43e926
---
apiVersion: v1
data:
  Authorization: QmFzaWMgb2YtdGhlLWF1ZGl0LWxvZw==
kind: Secret
metadata:
  creationTimestamp: "2027-01-10T03:10:59Z"
  name: audit-log
  namespace: default
  uid: d98cb5f4-8054-4925-97a1-449feb59fef9
type: Opaque
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2027-01-10T03:10:59Z"
  generation: 1
  name: gangway
  uid: 11263b7b-c53c-44b8-845d-a40284d4f433
spec:
  controllerName: gangway.dev/gateway-controller
  parametersRef:
    group: ""
    kind: ConfigMap
    name: class-parameters
    namespace: default
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:11:17Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:11:17Z"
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
  creationTimestamp: "2027-01-10T03:11:01Z"
  generation: 1
  name: llm
  namespace: default
  uid: bee71de9-751c-4796-83c6-504c09906874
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
  - lastTransitionTime: "2027-01-10T03:11:15Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:11:15Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-10T03:11:15Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  - lastTransitionTime: "2027-01-10T03:11:15Z"
    message: No proxy Pod is serving requests yet.
    observedGeneration: 1
    reason: Pending
    status: Unknown
    type: gangway.dev/AuditLogReady
  listeners:
  - attachedRoutes: 3
    conditions:
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:11:15Z"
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
  name: audited
  namespace: default
  uid: audited
spec:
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
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  generation: 1
  name: excluded
  namespace: default
  uid: excluded
spec:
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
  creationTimestamp: "2027-01-10T03:11:02Z"
  generation: 1
  name: by-client
  namespace: default
  uid: a4ab96ec-757f-45f0-b76f-c673cbd56cbd
spec:
  hostnames:
  - by-client.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    sectionName: http
  rules:
  - backendRefs:
    - group: workload.serving.volcano.sh
      kind: ModelServing
      name: audited
      port: 28001
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:11:15Z"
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
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-10T03:11:02Z"
  generation: 1
  name: by-user
  namespace: default
  uid: 61794500-e059-4da6-9000-b697a831df82
spec:
  hostnames:
  - by-user.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    sectionName: http
  rules:
  - backendRefs:
    - group: workload.serving.volcano.sh
      kind: ModelServing
      name: audited
      port: 28001
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:11:15Z"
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
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-10T03:11:02Z"
  generation: 1
  name: excluded
  namespace: default
  uid: 32944051-9b2f-4650-8d73-1d71923509d6
spec:
  hostnames:
  - excluded.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    sectionName: http
  rules:
  - backendRefs:
    - group: workload.serving.volcano.sh
      kind: ModelServing
      name: excluded
      port: 28001
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:11:15Z"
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
kind: TokenPolicy
metadata:
  creationTimestamp: "2027-01-10T03:11:02Z"
  generation: 1
  name: clients
  namespace: default
  uid: 0e15290c-1562-4886-9e6e-0e5426b2e69a
spec:
  apiKeys:
    secret: api-keys
  cacheIsolation: Client
  clients:
  - name: chat-page
    userHeader: X-User
  - claimValues:
    - system:serviceaccount:default:batch
    name: batch
  jwt:
  - audiences:
    - llm
    clientClaim: sub
    issuer: https://127.0.99.1:28001
  onLimit: reject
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
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: 'The TokenPolicy is accepted. Per-user spending is not recorded, unless
        another TokenPolicy on the route records usage; add usage: {} to record it.
        The Gateway sets a cache_salt for each client. Audio and image endpoints,
        WebSockets, gRPC, and the Ollama, Cohere chat and Vertex AI APIs have no salt
        and are not isolated.'
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: Gangway cannot identify the engine of ModelServing default/audited,
        ModelServing default/excluded; verify that it supports cache_salt
      observedGeneration: 1
      reason: NotIsolated
      status: "True"
      type: gangway.dev/SharedCaches
    controllerName: gangway.dev/gateway-controller
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata:
  creationTimestamp: "2027-01-10T03:11:03Z"
  generation: 1
  name: users
  namespace: default
  uid: ae514c51-377d-4560-80ef-1442158f35c2
spec:
  cacheIsolation: User
  onLimit: reject
  scope: apiKey
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: by-user
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: The TokenPolicy is accepted. The Gateway sets a cache_salt for each
        user. Audio and image endpoints, WebSockets, gRPC, and the Ollama, Cohere
        chat and Vertex AI APIs have no salt and are not isolated.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:11:15Z"
      message: Gangway cannot identify the engine of ModelServing default/audited;
        verify that it supports cache_salt
      observedGeneration: 1
      reason: NotIsolated
      status: "True"
      type: gangway.dev/SharedCaches
    controllerName: gangway.dev/gateway-controller
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: audited-0
    modelserving.volcano.sh/name: audited
    modelserving.volcano.sh/role: server
  name: audited-0-server-0-0
  namespace: default
  uid: audited-0-server-0-0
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
    modelserving.volcano.sh/group-name: excluded-0
    modelserving.volcano.sh/name: excluded
    modelserving.volcano.sh/role: server
  name: excluded-0-server-0-0
  namespace: default
  uid: excluded-0-server-0-0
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
data:
  key: WlRZUTNRWTNRSFRNUEtZQVVRTlFJVlY1WUlSRE5MRUhZUFpCM0FSVEtLQlg3VkdFR0NWNQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-10T03:11:14Z"
  name: gangway-gateway-cache-key
  namespace: default
  uid: 31b497eb-6b95-45e2-ba28-01474b03d15b
type: Opaque
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/applied: a84c531ba8ef8dd4
    gangway.dev/replicas: "2"
  creationTimestamp: "2027-01-10T03:11:17Z"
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
    uid: bee71de9-751c-4796-83c6-504c09906874
  uid: 3f942b1c-0fc7-45f1-a78b-84d5339b8d4b
spec:
  progressDeadlineSeconds: 600
  replicas: 2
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
        - --audit-log-buffer-size=8388608
        - --audit-log-endpoint=http://127.0.99.7:28001
        - --audit-log-exclude-clients=default/load-test
        - --audit-log-exclude-models=sandbox/*,default/excluded
        - --audit-log-max-record-size=32768
        - --audit-log-on-failure=Reject
        - --audit-log-headers=/etc/gangway/audit-log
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
        - mountPath: /etc/gangway/audit-log
          name: audit-log
          readOnly: true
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
      terminationGracePeriodSeconds: 630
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
      - name: audit-log
        secret:
          defaultMode: 288
          optional: true
          secretName: audit-log
status: {}
---
apiVersion: v1
data:
  issuer: https://127.0.99.1:28001
  jwks.json: '{"keys":[{"use":"sig","kty":"EC","kid":"E-tSU3YnzVgN9SSQETfAQCtkUkGem0ryMMSGNf1Dvlc","crv":"P-256","alg":"ES256","x":"1wg01AvP8jNoDuzxHXTdAHVfzK5a8xXSLXT4KNwweRM","y":"ZcEcLnfdKDWMZhq1xYewOWdK_rk85IMsrHXJpdfk60o"}]}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-10T03:11:14Z"
  labels:
    gangway.dev/issuer-keys: "true"
  name: gangway-issuer-b0bec2a07fb3f8dbc456248224089273
  namespace: default
  uid: 0e4d47fe-e08e-4efc-907e-41a0574cc34d
---
apiVersion: v1
data:
  chat-page: c2hhMjU2IDI3ODEwMjlhYmZjNmU3YTVhN2JkNzczNmUyNTYyYWY2YTEyMGU2YTVhM2QwMzFmNGFjZDZjN2Y0OTNlNjg4YmEgZW5kcz0xZWRjIGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMTowNFogZm9yLXVzZXJzCg==
  load-test: c2hhMjU2IDExZWM5OWJhZWY1Y2YzNmQ1ZDUyMTMwMjYyODZiZThlYjhjMmYzZDg3NTRiNzg3NGE5MjNiNzRhYjMxMDg1MmEgZW5kcz00OTI0IGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMTowNVoK
  team: c2hhMjU2IDYwZWNhMDVkZGM2NTU0ZGU5NjhmN2NkNTIxOGRkM2NjYzc3Mzk1MzgzYTFkZDk4ZTg5N2U4MmMwYzdmZTYzZjAgZW5kcz01ZDFmIGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMTowM1oKc2hhMjU2IDBlZTAzMjJlODAwMjUxZTQ3YjJlODc4Mzk0ZmNkODE3ZjA3MzJkYWM1ZTA3ZjFiY2FjMDBjN2MyNmU3NDFmZTggZW5kcz01MWM0IGNyZWF0ZWQ9MjAyNy0wMS0xMFQwMzoxMTowNFogdXNlcj1BbGljZSUyMFNtaXRoCg==
kind: Secret
metadata:
  creationTimestamp: "2027-01-10T03:11:03Z"
  name: api-keys
  namespace: default
  uid: 7c38efc8-7b59-46ee-9daf-cf1558a4863d
type: Opaque
