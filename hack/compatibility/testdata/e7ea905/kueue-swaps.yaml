# Written by hack/record-release.sh
---
apiVersion: v1
kind: Node
metadata:
  labels:
    kubernetes.io/hostname: node
  name: node
  uid: node
spec: {}
status:
  allocatable:
    nvidia.com/gpu: "1"
    pods: "10"
  conditions:
  - lastHeartbeatTime: null
    lastTransitionTime: null
    status: "True"
    type: Ready
  daemonEndpoints:
    kubeletEndpoint:
      Port: 0
  nodeInfo:
    architecture: ""
    bootID: ""
    containerRuntimeVersion: ""
    kernelVersion: ""
    kubeProxyVersion: ""
    kubeletVersion: ""
    machineID: ""
    operatingSystem: ""
    osImage: ""
    systemUUID: ""
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  creationTimestamp: "2027-01-10T03:02:12Z"
  generation: 1
  name: gangway
  uid: 272d2770-928e-496b-ac35-c3eacb5b8780
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:03:08Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:03:08Z"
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
  creationTimestamp: "2027-01-10T03:02:12Z"
  generation: 1
  name: llm
  namespace: default
  uid: c60470b9-fcba-45df-bda9-079bc7446f00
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
  - lastTransitionTime: "2027-01-10T03:02:54Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:02:54Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-10T03:02:54Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 2
    conditions:
    - lastTransitionTime: "2027-01-10T03:02:54Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-10T03:02:54Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:02:54Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:02:54Z"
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
  creationTimestamp: "2027-01-10T03:04:12Z"
  generation: 1
  labels:
    kueue.x-k8s.io/queue-name: team
  name: holder
  namespace: default
  uid: fe529950-a368-4980-a114-a644c060826b
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - holder
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 3600
      idleSeconds: 86400
      yieldSeconds: 1
    sectionName: http
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: default-scheduler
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
            resources:
              limits:
                nvidia.com/gpu: "1"
          nodeSelector:
            kubernetes.io/hostname: node
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:04:13Z"
    message: no ServingGroup is waiting for revision holder-5cd9c456fd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:04:15Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:05:23Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:04:15Z"
    message: the queue has admitted all ServingGroups
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:04:14Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:04:12Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:05:23Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:04:38Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: GaveWay
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: holder-5cd9c456fd
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - holder
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=holder,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: holder-5cd9c456fd
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: holder-5cd9c456fd
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:04:15Z"
  generation: 1
  labels:
    kueue.x-k8s.io/queue-name: team
  name: refused
  namespace: default
  uid: 27813011-91ac-4f97-b132-bbdb74005a31
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - refused
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 3600
      idleSeconds: 86400
      yieldSeconds: 1
    sectionName: http
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: default-scheduler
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
            resources:
              limits:
                nvidia.com/gpu: "1"
          nodeSelector:
            kubernetes.io/hostname: node
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:04:16Z"
    message: no ServingGroup is waiting for revision refused-5cd9c456fd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:04:22Z"
    message: '0 of 1 ServingGroups are available: Workload "refused-0" is waiting
      in Kueue''s queue "team": Set by the test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-10T03:04:22Z"
    message: 'Workload "refused-0" is waiting in Kueue''s queue "team": Set by the
      test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:04:22Z"
    message: 'Workload "refused-0" is waiting in Kueue''s queue "team": Set by the
      test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:04:17Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:04:15Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:04:22Z"
    message: 'Workload "refused-0" is waiting in Kueue''s queue "team": Set by the
      test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:04:22Z"
    message: 'the model is not scaled to zero: requests are waiting for it, but no
      model is swapped out for it, because Kueue would not admit it now even if quota
      were freed; no model is swapped out for it before 2027-01-10T03:10:38Z, unless
      it is edited or restarted; the last attempt to swap it in failed: Kueue did
      not admit it, although quota was freed for it'
    observedGeneration: 1
    reason: NoRoom
    status: "False"
    type: Asleep
  currentReplicas: 1
  currentRevision: refused-5cd9c456fd
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - refused
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=refused,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 0
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 0
  turn:
    start:
      templateHash: 5cd9c456fd
      time: "2027-01-10T03:04:22Z"
    wanted:
    - groups: "0"
      replicas: "0"
      role: server
  updateRevision: refused-5cd9c456fd
  updatedReplicas: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: llm:1
          name: server
          ports:
          - containerPort: 28001
          resources:
            limits:
              nvidia.com/gpu: "1"
        nodeSelector:
          kubernetes.io/hostname: node
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["holder"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":1,"holdSeconds":3600}},"revisionHistoryLimit":10},"queue":{"kueue.x-k8s.io/queue-name":"team"}}'
  creationTimestamp: "2027-01-10T03:04:13Z"
  labels:
    modelserving.volcano.sh/name: holder
    modelserving.volcano.sh/revision: 5cd9c456fd
  name: holder-5cd9c456fd
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: holder
    uid: fe529950-a368-4980-a114-a644c060826b
  uid: b74b18d3-bbe1-4811-b9af-b82ef576fda7
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: llm:1
          name: server
          ports:
          - containerPort: 28001
          resources:
            limits:
              nvidia.com/gpu: "1"
        nodeSelector:
          kubernetes.io/hostname: node
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["refused"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":1,"holdSeconds":3600}},"revisionHistoryLimit":10},"queue":{"kueue.x-k8s.io/queue-name":"team"}}'
  creationTimestamp: "2027-01-10T03:04:16Z"
  labels:
    modelserving.volcano.sh/name: refused
    modelserving.volcano.sh/revision: 5cd9c456fd
  name: refused-5cd9c456fd
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: refused
    uid: 27813011-91ac-4f97-b132-bbdb74005a31
  uid: c0d021d8-133e-41c0-8342-7bcc99a040f8
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-10T03:04:13Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: holder
  name: holder
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: holder
    uid: fe529950-a368-4980-a114-a644c060826b
  uid: c0de84a0-6d84-4807-988a-d7effe8b472a
spec:
  hostnames:
  - models.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: default
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: holder
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: holder
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:04:13Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:04:13Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:04:37Z"
      message: it yielded its GPUs to another model; a new request scales it up once
        GPUs are available
      observedGeneration: 1
      reason: GaveWay
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:04:14Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:04:21Z"
      message: '{"began":"2027-01-10T03:04:37.082889004Z","for":"2027-01-10T03:04:19.953879292Z"}'
      observedGeneration: 1
      reason: GaveWay
      status: "True"
      type: gangway.dev/Turn
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-10T03:04:16Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: refused
  name: refused
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: refused
    uid: 27813011-91ac-4f97-b132-bbdb74005a31
  uid: ab20dc1b-77c9-4358-82df-aa2971d36b54
spec:
  hostnames:
  - models.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: default
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: refused
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: refused
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:04:16Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:04:16Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:04:16Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:04:21Z"
      message: 'requests are waiting for it, but no model is swapped out for it, because
        Kueue would not admit it now even if quota were freed; no model is swapped
        out for it before 2027-01-10T03:10:38Z, unless it is edited or restarted;
        the last attempt to swap it in failed: Kueue did not admit it, although quota
        was freed for it'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:04:18Z"
      message: '{"began":"2027-01-10T03:05:38.946126541Z","waitsSince":"2027-01-10T03:04:19.953879292Z","submitted":"2027-01-10T03:05:38.946126541Z","withholds":true,"failure":{"cause":"Kueue
        did not admit it, although quota was freed for it","quota":true,"template":"7e09cd5905","pause":300000000000,"until":"2027-01-10T03:10:38.946126541Z"},"cause":{"text":"no
        model is swapped out for it, because Kueue would not admit it now even if
        quota were freed","lasting":true,"quota":true}}'
      observedGeneration: 1
      reason: Waiting
      status: "True"
      type: gangway.dev/Turn
    controllerName: gangway.dev/gateway-controller
    parentRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
      sectionName: http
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
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    kueue.x-k8s.io/pod-group-serving: "true"
    kueue.x-k8s.io/pod-group-total-count: "1"
    kueue.x-k8s.io/pod-suspending-parent: gangway
    kueue.x-k8s.io/role-hash: server-e4t5nmz
  creationTimestamp: "2027-01-10T03:04:22Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    kueue.x-k8s.io/managed: "true"
    kueue.x-k8s.io/pod-group-name: refused-0
    kueue.x-k8s.io/queue-name: team
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: refused-0
    modelserving.volcano.sh/name: refused
    modelserving.volcano.sh/revision: 5cd9c456fd
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6f8bf87954
  name: refused-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: refused
    uid: 27813011-91ac-4f97-b132-bbdb74005a31
  uid: b0d9f835-c0ad-4f3c-89d4-b5a39be694a1
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: refused-0-server-0-0.default
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    image: llm:1
    imagePullPolicy: IfNotPresent
    lifecycle:
      preStop:
        sleep:
          seconds: 1
    name: server
    ports:
    - containerPort: 28001
      protocol: TCP
    resources:
      limits:
        nvidia.com/gpu: "1"
      requests:
        nvidia.com/gpu: "1"
    terminationMessagePath: /dev/termination-log
    terminationMessagePolicy: FallbackToLogsOnError
  dnsPolicy: ClusterFirst
  enableServiceLinks: true
  nodeSelector:
    kubernetes.io/hostname: node
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  schedulingGates:
  - name: kueue.x-k8s.io/admission
  securityContext: {}
  terminationGracePeriodSeconds: 31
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
    lastTransitionTime: "2027-01-10T03:04:22Z"
    message: Scheduling is blocked due to non-empty scheduling gates
    reason: SchedulingGated
    status: "False"
    type: PodScheduled
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:04:13Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: holder
  name: holder
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: holder
    uid: fe529950-a368-4980-a114-a644c060826b
  uid: 51da2d3b-7bb7-401e-b8b1-02d95bce6f5c
spec:
  clusterIP: 10.0.0.235
  clusterIPs:
  - 10.0.0.235
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: http
    port: 28001
    protocol: TCP
    targetPort: 28001
  selector:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/name: holder
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    gangway.dev/applied: fe19659a8355e696
  creationTimestamp: "2027-01-10T03:02:57Z"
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
    uid: c60470b9-fcba-45df-bda9-079bc7446f00
  uid: 2ca0f0d3-a3f3-441a-a2eb-45ad06264873
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.153
  clusterIPs:
  - 10.0.0.153
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 32439
    port: 28080
    protocol: TCP
    targetPort: 28080
  selector:
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  sessionAffinity: None
  type: LoadBalancer
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:04:16Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: refused
  name: refused
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: refused
    uid: 27813011-91ac-4f97-b132-bbdb74005a31
  uid: fd4c1581-90d0-4fc5-b88d-d664273b92f8
spec:
  clusterIP: 10.0.0.214
  clusterIPs:
  - 10.0.0.214
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: http
    port: 28001
    protocol: TCP
    targetPort: 28001
  selector:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/name: refused
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"93814e80ddfe8179","healthy":true,"demand":{"ModelServing/default/holder":"Unknown","ModelServing/default/refused":"Active","use:ModelServing/default/holder":"Released
      2027-01-10T03:04:15.307002563Z","use:ModelServing/default/refused":"Wanted 2027-01-10T03:04:19.953879292Z"},"load":{},"reportsLoad":true,"recordsKeyUse":true,"features":["gangway.dev/filter/token-policy-listed-users","gangway.dev/free-models","gangway.dev/request-parameters","gangway.dev/max-output-tokens"],"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-10T03:03:02Z"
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
  uid: 8950d279-25f4-400a-aadf-5dbdf06b97a9
spec:
  holderIdentity: 67cceba0-71bd-4add-ab5b-7e4e697f14db
  leaseDurationSeconds: 300
  renewTime: "2027-01-10T03:05:40.061298Z"
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ResourceFlavor
metadata:
  creationTimestamp: "2027-01-10T03:04:11Z"
  generation: 1
  name: default
  uid: 645fcb44-667f-424f-9be3-276b38181b9d
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: ClusterQueue
metadata:
  creationTimestamp: "2027-01-10T03:04:12Z"
  generation: 1
  name: gpus
  uid: 98962b94-befe-44a8-afc2-1287a6aeb752
spec:
  flavorFungibility:
    whenCanBorrow: MayStopSearch
    whenCanPreempt: TryNextFlavor
  namespaceSelector: {}
  preemption:
    borrowWithinCohort:
      policy: Never
    reclaimWithinCohort: Never
    withinClusterQueue: Never
  queueingStrategy: BestEffortFIFO
  resourceGroups:
  - coveredResources:
    - nvidia.com/gpu
    flavors:
    - name: default
      resources:
      - name: nvidia.com/gpu
        nominalQuota: 1
  stopPolicy: None
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: LocalQueue
metadata:
  creationTimestamp: "2027-01-10T03:04:12Z"
  generation: 1
  name: team
  namespace: default
  uid: 790d8206-93f9-4808-8af6-9b8b66a4c56f
spec:
  clusterQueue: gpus
  stopPolicy: None
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata:
  annotations:
    gangway.dev/role-templates: server=6f8bf87954
    kueue.x-k8s.io/is-group-workload: "true"
  creationTimestamp: "2027-01-10T03:04:23Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: refused-0
    modelserving.volcano.sh/name: refused
  name: refused-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: refused-0-server-0-0
    uid: b0d9f835-c0ad-4f3c-89d4-b5a39be694a1
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    kind: ModelServing
    name: refused
    uid: 27813011-91ac-4f97-b132-bbdb74005a31
  uid: 044aa3a3-1074-4322-93ef-826edf80729e
spec:
  active: true
  podSets:
  - count: 1
    name: server-e4t5nmz
    template:
      spec:
        containers:
        - env:
          - name: ENTRY_ADDRESS
            value: refused-0-server-0-0.default
          - name: GROUP_SIZE
            value: "1"
          - name: WORKER_INDEX
            value: "0"
          image: llm:1
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              sleep:
                seconds: 1
          name: server
          ports:
          - containerPort: 28001
            protocol: TCP
          resources:
            limits:
              nvidia.com/gpu: "1"
            requests:
              nvidia.com/gpu: "1"
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: FallbackToLogsOnError
        dnsPolicy: ClusterFirst
        enableServiceLinks: true
        nodeSelector:
          kubernetes.io/hostname: node
        preemptionPolicy: PreemptLowerPriority
        priority: 0
        restartPolicy: Always
        schedulerName: default-scheduler
        schedulingGates:
        - name: kueue.x-k8s.io/admission
        securityContext: {}
        terminationGracePeriodSeconds: 31
        tolerations:
        - effect: NoExecute
          key: node.kubernetes.io/not-ready
          operator: Exists
          tolerationSeconds: 300
        - effect: NoExecute
          key: node.kubernetes.io/unreachable
          operator: Exists
          tolerationSeconds: 300
  queueName: team
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:05:39Z"
    message: Set by the test
    reason: Inadmissible
    status: "False"
    type: QuotaReserved
  resourceRequests:
  - name: server-e4t5nmz
    resources:
      nvidia.com/gpu: "1"
