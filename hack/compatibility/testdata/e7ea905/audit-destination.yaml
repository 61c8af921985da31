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
  creationTimestamp: "2027-01-10T03:09:56Z"
  name: class-parameters
  namespace: default
  uid: 2caef515-5edb-4a80-beff-1cad716db85c
---
apiVersion: v1
data:
  Authorization: QmFzaWMgbWlzdHlwZWQ=
kind: Secret
metadata:
  creationTimestamp: "2027-01-10T03:09:56Z"
  name: audit-log
  namespace: default
  uid: 4099bfb8-8d18-4fb5-a4c0-052385da2ab1
type: Opaque
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2027-01-10T03:09:56Z"
  generation: 1
  name: gangway
  uid: 6e7691bf-6136-445c-91ed-0a0618a8cf08
spec:
  controllerName: gangway.dev/gateway-controller
  parametersRef:
    group: ""
    kind: ConfigMap
    name: class-parameters
    namespace: default
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:10:10Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:10:10Z"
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
  creationTimestamp: "2027-01-10T03:09:58Z"
  generation: 1
  name: llm
  namespace: default
  uid: 3db317b7-cb08-4e2c-ae7b-c91905c8148c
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
  - lastTransitionTime: "2027-01-10T03:10:09Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:10:09Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-10T03:10:09Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  - lastTransitionTime: "2027-01-10T03:10:13Z"
    message: 'The previous endpoint and credentials stay in use on proxy Pod data-plane,
      because the new settings fail (Unauthorized): the endpoint does not accept the
      credentials; check the headers in the Secret that auditLogSecret names.'
    observedGeneration: 1
    reason: NewSettingsFail
    status: "False"
    type: gangway.dev/AuditLogReady
  listeners:
  - attachedRoutes: 3
    conditions:
    - lastTransitionTime: "2027-01-10T03:10:09Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-10T03:10:09Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:10:09Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:10:09Z"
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
  creationTimestamp: "2027-01-10T03:09:59Z"
  generation: 1
  name: by-client
  namespace: default
  uid: 839836e1-2ce1-4861-a4fe-a7fccdd2fe5e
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
    - lastTransitionTime: "2027-01-10T03:10:09Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:10:09Z"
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
  creationTimestamp: "2027-01-10T03:09:59Z"
  generation: 1
  name: by-user
  namespace: default
  uid: 79786647-ec04-4d3a-9dc0-27cc7a206392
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
    - lastTransitionTime: "2027-01-10T03:10:09Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:10:09Z"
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
  creationTimestamp: "2027-01-10T03:09:59Z"
  generation: 1
  name: excluded
  namespace: default
  uid: e48122f1-8e1d-4f57-a104-13501ad68253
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
    - lastTransitionTime: "2027-01-10T03:10:09Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:10:09Z"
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
  creationTimestamp: "2027-01-10T03:10:00Z"
  generation: 1
  name: clients
  namespace: default
  uid: ba86c136-4743-4ebe-84e3-cbee2ec89820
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
    - lastTransitionTime: "2027-01-10T03:10:08Z"
      message: The TokenPolicy is accepted. The Gateway sets a cache_salt for each
        client. Audio and image endpoints, WebSockets, gRPC, and the Ollama, Cohere
        chat and Vertex AI APIs have no salt and are not isolated.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:10:09Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:10:08Z"
      message: 'spec.clients[0].userHeader: no key is allowed to identify users in
        X-User; create one with kubectl gangway key create chat-page --for-users'
      observedGeneration: 1
      reason: UnsupportedField
      status: "True"
      type: gangway.dev/IgnoredFields
    - lastTransitionTime: "2027-01-10T03:10:08Z"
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
  creationTimestamp: "2027-01-10T03:10:00Z"
  generation: 1
  name: users
  namespace: default
  uid: 99d30c07-e7a3-41af-a8b4-e21edbbbc6f6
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
    - lastTransitionTime: "2027-01-10T03:10:08Z"
      message: The TokenPolicy is accepted. The Gateway sets a cache_salt for each
        user. Audio and image endpoints, WebSockets, gRPC, and the Ollama, Cohere
        chat and Vertex AI APIs have no salt and are not isolated.
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:10:08Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:10:08Z"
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
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/applied: b33045960ac6c269
    gangway.dev/replicas: "2"
  creationTimestamp: "2027-01-10T03:10:10Z"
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
    uid: 3db317b7-cb08-4e2c-ae7b-c91905c8148c
  uid: f44feb82-b60e-4d58-829a-64512bb5e29f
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
  jwks.json: '{"keys":[{"use":"sig","kty":"EC","kid":"8edn-ozno1rMpqYlnqNf8SKIe2RBJFa-63O3iv1mVUE","crv":"P-256","alg":"ES256","x":"ZcgutukjCshtiUijAWeYhLQ56WFXHEK74VBpHhQQnBw","y":"w5BekQzzNOVKLVVEnG7_v3V2XRk9RMGY3ecTTgQOYnE"}]}'
kind: ConfigMap
metadata:
  creationTimestamp: "2027-01-10T03:10:08Z"
  labels:
    gangway.dev/issuer-keys: "true"
  name: gangway-issuer-b0bec2a07fb3f8dbc456248224089273
  namespace: default
  uid: 6c87716b-f983-44d4-a67d-dd8178146e47
---
apiVersion: v1
data:
  chat-page: a2V5LW9mLWNoYXQtcGFnZQ==
kind: Secret
metadata:
  creationTimestamp: "2027-01-10T03:10:00Z"
  name: api-keys
  namespace: default
  uid: 1e351322-3d5c-40d4-ac3c-25b14cf6b141
type: Opaque
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  annotations:
    gangway.dev/applied: 936a34304578b010
    gangway.dev/audit-record-holders: '{"data-plane":{"enabled":true,"process":"HZWBBP7B","holding":true}}'
  creationTimestamp: "2027-01-10T03:10:09Z"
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
    uid: 3db317b7-cb08-4e2c-ae7b-c91905c8148c
  uid: eb983e6f-7ceb-4eb6-842d-2331c62f0219
---
apiVersion: v1
data:
  audit-log.json: eyJpZCI6ImUwZGVkYzI1OWIxZTUyZTgiLCJlbmRwb2ludCI6eyJ1cmwiOiJodHRwOi8vMTI3LjAuOTkuNzoyODAwMS92MS90cmFjZXMifSwiaGVhZGVycyI6eyJBdXRob3JpemF0aW9uIjpbIkJhc2ljIG9mLXRoZS1hdWRpdC1sb2ciXX19
kind: Secret
metadata:
  annotations:
    gangway.dev/applied: 832f1ddbb7f2132f
    gangway.dev/audit-destination: e0dedc259b1e52e8
  creationTimestamp: "2027-01-10T03:10:09Z"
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
    uid: 3db317b7-cb08-4e2c-ae7b-c91905c8148c
  uid: 9fc446e2-d94b-49d7-af9a-94b268a1f9e7
type: kubernetes.io/tls
