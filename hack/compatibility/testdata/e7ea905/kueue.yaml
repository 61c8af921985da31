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
    nvidia.com/gpu: "8"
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
  creationTimestamp: "2027-01-10T03:12:41Z"
  generation: 1
  name: gangway
  uid: ba62cba4-ca93-4171-ada1-83b10c99f78f
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:12:54Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:12:54Z"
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
  creationTimestamp: "2027-01-10T03:12:42Z"
  generation: 1
  name: llm
  namespace: default
  uid: 4949662d-a249-40fd-a30f-5b4db5183937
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
  - lastTransitionTime: "2027-01-10T03:12:52Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:12:52Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-10T03:12:52Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 2
    conditions:
    - lastTransitionTime: "2027-01-10T03:12:52Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-10T03:12:52Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:12:52Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:12:52Z"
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
  creationTimestamp: "2027-01-10T03:13:18Z"
  generation: 1
  labels:
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
  name: admitted
  namespace: default
  uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - admitted
    name: llm
    paths:
    - /v1
    sectionName: http
  recoveryPolicy: None
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: default-scheduler
  template:
    gangPolicy:
      minRoleReplicas:
        server: 1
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
      replicas: 2
      workerReplicas: 1
      workerTemplate:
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
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-10T03:13:24Z"
    message: no ServingGroup is waiting for revision admitted-6d994c8747
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:13:31Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:13:31Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:13:31Z"
    message: the queue has admitted all ServingGroups
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:13:27Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:13:18Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:13:31Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: admitted-6d994c8747
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - admitted
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=admitted,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: admitted-6d994c8747
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 2
  servingReplicas: 1
  updateRevision: admitted-6d994c8747
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:13:20Z"
  generation: 1
  labels:
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
  name: waiting
  namespace: default
  uid: 828a2b17-6a7c-4d80-b7b4-22ca34b3e31e
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - waiting
    name: llm
    paths:
    - /v1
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
  - lastTransitionTime: "2027-01-10T03:13:25Z"
    message: no ServingGroup is waiting for revision waiting-5cd9c456fd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:13:25Z"
    message: '0 of 1 ServingGroups are available: Workload "waiting-0" is waiting
      in Kueue''s queue "team": Set by the test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-10T03:13:25Z"
    message: 'Workload "waiting-0" is waiting in Kueue''s queue "team": Set by the
      test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:13:25Z"
    message: 'Workload "waiting-0" is waiting in Kueue''s queue "team": Set by the
      test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:13:27Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:13:20Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:13:25Z"
    message: 'Workload "waiting-0" is waiting in Kueue''s queue "team": Set by the
      test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: waiting-5cd9c456fd
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - waiting
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=waiting,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 0
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 0
  updateRevision: waiting-5cd9c456fd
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
    workerReplicas: 1
    workerTemplate:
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
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":2}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"gangPolicy":{"minRoleReplicas":{"server":1}},"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}},"workerReplicas":1}]},"recoveryPolicy":"None","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["admitted"],"paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10},"queue":{"kueue.x-k8s.io/priority-class":"serving","kueue.x-k8s.io/queue-name":"team"}}'
  creationTimestamp: "2027-01-10T03:13:24Z"
  labels:
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/revision: 6d994c8747
  name: admitted-6d994c8747
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
  uid: fb037ec3-2c28-40f2-a154-d6654b1d5553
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["waiting"],"paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10},"queue":{"kueue.x-k8s.io/priority-class":"serving","kueue.x-k8s.io/queue-name":"team"}}'
  creationTimestamp: "2027-01-10T03:13:25Z"
  labels:
    modelserving.volcano.sh/name: waiting
    modelserving.volcano.sh/revision: 5cd9c456fd
  name: waiting-5cd9c456fd
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: waiting
    uid: 828a2b17-6a7c-4d80-b7b4-22ca34b3e31e
  uid: 2c01b325-6cd9-40d7-ac47-2244481575ea
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-10T03:13:25Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: admitted
  name: admitted
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
  uid: e8eab05c-796e-4af6-8970-2cba00f48a8a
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
      name: admitted
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: admitted
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:13:25Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:13:25Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:13:26Z"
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
      namespace: default
      sectionName: http
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-10T03:13:25Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: waiting
  name: waiting
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: waiting
    uid: 828a2b17-6a7c-4d80-b7b4-22ca34b3e31e
  uid: 8c147ec7-17cd-46f8-a602-cbffa110aca2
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
      name: waiting
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: waiting
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:13:26Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:13:26Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:13:26Z"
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
      namespace: default
      sectionName: http
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    kueue.x-k8s.io/pod-group-serving: "true"
    kueue.x-k8s.io/pod-group-total-count: "2"
    kueue.x-k8s.io/pod-suspending-parent: gangway
    kueue.x-k8s.io/role-hash: server-elsuj66
  creationTimestamp: "2027-01-10T03:13:25Z"
  generation: 2
  labels:
    gangway.dev/serving: "true"
    kueue.x-k8s.io/managed: "true"
    kueue.x-k8s.io/pod-group-name: admitted-0
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/revision: 6d994c8747
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 585568cc8c
  name: admitted-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
  uid: 016d8991-1024-4549-9c5d-aec3d4eb4d08
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: admitted-0-server-0-0.default
    - name: GROUP_SIZE
      value: "2"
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
  nodeName: node
  nodeSelector:
    kubernetes.io/hostname: node
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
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
    lastTransitionTime: "2027-01-10T03:13:28Z"
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.1
  podIPs:
  - ip: 127.0.99.1
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    kueue.x-k8s.io/pod-group-serving: "true"
    kueue.x-k8s.io/pod-group-total-count: "2"
    kueue.x-k8s.io/pod-suspending-parent: gangway
    kueue.x-k8s.io/role-hash: server-wlsuj66
  creationTimestamp: "2027-01-10T03:13:25Z"
  generation: 2
  labels:
    kueue.x-k8s.io/managed: "true"
    kueue.x-k8s.io/pod-group-name: admitted-0
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/revision: 6d994c8747
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 585568cc8c
  name: admitted-0-server-0-1
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
  uid: 16606e9b-c25d-4e18-802d-6654047f84f5
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: admitted-0-server-0-0.default
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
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
  nodeName: node
  nodeSelector:
    kubernetes.io/hostname: node
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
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
    lastTransitionTime: "2027-01-10T03:13:29Z"
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.1
  podIPs:
  - ip: 127.0.99.1
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    kueue.x-k8s.io/pod-group-serving: "true"
    kueue.x-k8s.io/pod-group-total-count: "2"
    kueue.x-k8s.io/pod-suspending-parent: gangway
    kueue.x-k8s.io/role-hash: server-elsuj66
  creationTimestamp: "2027-01-10T03:13:28Z"
  generation: 2
  labels:
    gangway.dev/serving: "true"
    kueue.x-k8s.io/managed: "true"
    kueue.x-k8s.io/pod-group-name: admitted-0.server-1
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/revision: 6d994c8747
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
    modelserving.volcano.sh/role-template-hash: 585568cc8c
  name: admitted-0-server-1-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
  uid: 6ef03fb8-d6b8-4aa2-9746-390e9dbf1f17
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: admitted-0-server-1-0.default
    - name: GROUP_SIZE
      value: "2"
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
  nodeName: node
  nodeSelector:
    kubernetes.io/hostname: node
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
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
    lastTransitionTime: "2027-01-10T03:13:31Z"
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.2
  podIPs:
  - ip: 127.0.99.2
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
    kueue.x-k8s.io/pod-group-serving: "true"
    kueue.x-k8s.io/pod-group-total-count: "2"
    kueue.x-k8s.io/pod-suspending-parent: gangway
    kueue.x-k8s.io/role-hash: server-wlsuj66
  creationTimestamp: "2027-01-10T03:13:28Z"
  generation: 2
  labels:
    kueue.x-k8s.io/managed: "true"
    kueue.x-k8s.io/pod-group-name: admitted-0.server-1
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/revision: 6d994c8747
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
    modelserving.volcano.sh/role-template-hash: 585568cc8c
  name: admitted-0-server-1-1
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
  uid: f8c239b9-3498-498e-bce5-f51b9f21d0a5
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: admitted-0-server-1-0.default
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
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
  nodeName: node
  nodeSelector:
    kubernetes.io/hostname: node
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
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
    lastTransitionTime: "2027-01-10T03:13:31Z"
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.2
  podIPs:
  - ip: 127.0.99.2
  qosClass: BestEffort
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
    kueue.x-k8s.io/role-hash: server-ev5entn
  creationTimestamp: "2027-01-10T03:13:25Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    kueue.x-k8s.io/managed: "true"
    kueue.x-k8s.io/pod-group-name: waiting-0
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: waiting-0
    modelserving.volcano.sh/name: waiting
    modelserving.volcano.sh/revision: 5cd9c456fd
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6f8bf87954
  name: waiting-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: waiting
    uid: 828a2b17-6a7c-4d80-b7b4-22ca34b3e31e
  uid: 1ed1c036-63f3-4812-8f64-6edb1166c44f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: waiting-0-server-0-0.default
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
    lastTransitionTime: "2027-01-10T03:13:25Z"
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
  creationTimestamp: "2027-01-10T03:13:25Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: admitted
  name: admitted
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
  uid: ded396c3-ca97-4966-884f-8bb925b0e8be
spec:
  clusterIP: 10.0.0.251
  clusterIPs:
  - 10.0.0.251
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
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:13:25Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: admitted-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
  uid: 711c81df-d9c6-4a78-9d76-2c77a002bf0e
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:13:25Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
  name: admitted-0-server-1-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
  uid: 954a8caf-1a0b-417f-9030-8f9abead2820
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:13:23Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: deployment
  name: deployment
  namespace: default
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: deployment
    uid: 12d778e8-d93f-485d-b12c-4abac9730ca2
  uid: 01783de0-ea0c-4abd-8b69-9ef906525a32
spec:
  clusterIP: 10.0.0.125
  clusterIPs:
  - 10.0.0.125
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: http
    port: 8000
    protocol: TCP
    targetPort: 8000
  selector:
    gangway.dev/vllmservice: deployment
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    gangway.dev/applied: 005cdb8924cbe8c9
  creationTimestamp: "2027-01-10T03:12:51Z"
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
    uid: 4949662d-a249-40fd-a30f-5b4db5183937
  uid: 891d93e8-2066-4726-bd7c-dea7849ccdc3
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.73
  clusterIPs:
  - 10.0.0.73
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 31335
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
  creationTimestamp: "2027-01-10T03:13:25Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: waiting
  name: waiting
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: waiting
    uid: 828a2b17-6a7c-4d80-b7b4-22ca34b3e31e
  uid: 1cd12f64-03cd-46e3-badb-8b9f36c74935
spec:
  clusterIP: 10.0.0.74
  clusterIPs:
  - 10.0.0.74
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
    modelserving.volcano.sh/name: waiting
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
    gangway.dev/data-plane: '{"version":"652ede25d0dbe6fd","healthy":true,"load":{},"reportsLoad":true,"recordsKeyUse":true,"features":["gangway.dev/filter/token-policy-listed-users","gangway.dev/free-models","gangway.dev/request-parameters","gangway.dev/max-output-tokens"],"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-10T03:12:53Z"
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
  uid: 80511864-1e71-41ad-b32c-7a401eaeaf14
spec:
  holderIdentity: 53bdf63c-119e-40b7-8988-7070efd127c0
  leaseDurationSeconds: 300
  renewTime: "2027-01-10T03:13:26.815842Z"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: models
  namespace: default
  uid: models
spec:
  accessModes:
  - ReadWriteMany
  resources:
    requests:
      storage: 1Gi
  volumeMode: Filesystem
  volumeName: models
status:
  phase: Bound
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata:
  creationTimestamp: "2027-01-10T03:13:21Z"
  generation: 1
  labels:
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
  name: deployment
  namespace: default
  uid: 12d778e8-d93f-485d-b12c-4abac9730ca2
spec:
  engineArgs:
    dtype: auto
    maxModelLen: 4096
    maxNumSeqs: 8
  image: vllm/vllm-openai:v0.36.0
  modelName: qwen
  modelPath: /models/qwen
  port: 8000
  replicas: 1
  resources:
    limits:
      nvidia.com/gpu: 1
  storage:
    mountPath: /models
    pvcName: models
    readOnly: true
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:13:23Z"
    message: Deployment "deployment" is being updated
    observedGeneration: 1
    reason: DeploymentProgressing
    status: "False"
    type: DeploymentReady
  - lastTransitionTime: "2027-01-10T03:13:23Z"
    message: PersistentVolumeClaim "models" is bound
    observedGeneration: 1
    reason: PVCBound
    status: "True"
    type: StorageReady
  - lastTransitionTime: "2027-01-10T03:13:23Z"
    message: 0 of 1 replicas are Ready
    observedGeneration: 1
    reason: ReplicasNotReady
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-10T03:13:23Z"
    message: Kueue's queue "team" has not admitted all Pods yet
    observedGeneration: 1
    reason: DeploymentProgressing
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:13:23Z"
    message: 0 of 1 replicas are Ready
    observedGeneration: 1
    reason: ReplicasNotReady
    status: "False"
    type: Ready
  deploymentName: deployment
  labelSelector: gangway.dev/vllmservice=deployment
  message: 0 of 1 replicas are Ready
  observedGeneration: 1
  phase: Pending
  podDefaults:
    templateHash: d36516aef0b5e91e
    version: 9
  readyReplicas: 0
  replicas: 0
  serviceName: deployment
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata:
  annotations:
    gangway.dev/role-templates: server=585568cc8c
    kueue.x-k8s.io/is-group-workload: "true"
  creationTimestamp: "2027-01-10T03:13:26Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
  name: admitted-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: admitted-0-server-0-0
    uid: 016d8991-1024-4549-9c5d-aec3d4eb4d08
  - apiVersion: v1
    kind: Pod
    name: admitted-0-server-0-1
    uid: 16606e9b-c25d-4e18-802d-6654047f84f5
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    kind: ModelServing
    name: admitted
    uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
  uid: b62938ad-20bb-4a02-86bf-6698c2a06444
spec:
  active: true
  podSets:
  - count: 1
    name: server-elsuj66
    template:
      spec:
        containers:
        - env:
          - name: ENTRY_ADDRESS
            value: admitted-0-server-0-0.default
          - name: GROUP_SIZE
            value: "2"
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
  - count: 1
    name: server-wlsuj66
    template:
      spec:
        containers:
        - env:
          - name: ENTRY_ADDRESS
            value: admitted-0-server-0-0.default
          - name: GROUP_SIZE
            value: "2"
          - name: WORKER_INDEX
            value: "1"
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
  - lastTransitionTime: "2027-01-10T03:13:30Z"
    message: Set by the test
    reason: Admitted
    status: "True"
    type: QuotaReserved
  - lastTransitionTime: "2027-01-10T03:13:30Z"
    message: Set by the test
    reason: Admitted
    status: "True"
    type: Admitted
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata:
  annotations:
    gangway.dev/role-templates: server=585568cc8c
    kueue.x-k8s.io/is-group-workload: "true"
  creationTimestamp: "2027-01-10T03:13:29Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
  name: admitted-0.server-1
  namespace: default
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: admitted-0-server-1-0
    uid: 6ef03fb8-d6b8-4aa2-9746-390e9dbf1f17
  - apiVersion: v1
    kind: Pod
    name: admitted-0-server-1-1
    uid: f8c239b9-3498-498e-bce5-f51b9f21d0a5
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    kind: ModelServing
    name: admitted
    uid: 0d6a17c1-4ef7-4ec1-91e9-c7a8a83aaea0
  uid: 8d1428ef-b145-4765-8659-f26214d931a4
spec:
  active: true
  podSets:
  - count: 1
    name: server-elsuj66
    template:
      spec:
        containers:
        - env:
          - name: ENTRY_ADDRESS
            value: admitted-0-server-1-0.default
          - name: GROUP_SIZE
            value: "2"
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
  - count: 1
    name: server-wlsuj66
    template:
      spec:
        containers:
        - env:
          - name: ENTRY_ADDRESS
            value: admitted-0-server-1-0.default
          - name: GROUP_SIZE
            value: "2"
          - name: WORKER_INDEX
            value: "1"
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
  - lastTransitionTime: "2027-01-10T03:13:30Z"
    message: Set by the test
    reason: Admitted
    status: "True"
    type: QuotaReserved
  - lastTransitionTime: "2027-01-10T03:13:30Z"
    message: Set by the test
    reason: Admitted
    status: "True"
    type: Admitted
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata:
  annotations:
    gangway.dev/role-templates: server=6f8bf87954
    kueue.x-k8s.io/is-group-workload: "true"
  creationTimestamp: "2027-01-10T03:13:31Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: waiting-0
    modelserving.volcano.sh/name: waiting
  name: waiting-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: waiting-0-server-0-0
    uid: 1ed1c036-63f3-4812-8f64-6edb1166c44f
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    kind: ModelServing
    name: waiting
    uid: 828a2b17-6a7c-4d80-b7b4-22ca34b3e31e
  uid: 2dd68287-1b18-4da4-b0ae-2b3c8043272e
spec:
  active: true
  podSets:
  - count: 1
    name: server-ev5entn
    template:
      spec:
        containers:
        - env:
          - name: ENTRY_ADDRESS
            value: waiting-0-server-0-0.default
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
  - lastTransitionTime: "2027-01-10T03:13:31Z"
    message: Set by the test
    reason: Pending
    status: "False"
    type: QuotaReserved
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/pod-defaults: "9"
  creationTimestamp: "2027-01-10T03:13:23Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: deployment
  name: deployment
  namespace: default
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: deployment
    uid: 12d778e8-d93f-485d-b12c-4abac9730ca2
  uid: 90c4e47a-67d4-4ad4-b598-8cb46134a99f
spec:
  progressDeadlineSeconds: 2400
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      gangway.dev/vllmservice: deployment
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      annotations:
        kueue.x-k8s.io/pod-suspending-parent: gangway
      labels:
        gangway.dev/vllmservice: deployment
        kueue.x-k8s.io/managed: "true"
        kueue.x-k8s.io/priority-class: serving
        kueue.x-k8s.io/queue-name: team
    spec:
      containers:
      - args:
        - /models/qwen
        - --served-model-name
        - qwen
        - --port
        - "8000"
        - --enable-prompt-tokens-details
        - --dtype
        - auto
        - --max-model-len
        - "4096"
        - --max-num-seqs
        - "8"
        - --shutdown-timeout
        - "120"
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        name: vllm
        ports:
        - containerPort: 8000
          name: http
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            nvidia.com/gpu: "1"
        startupProbe:
          failureThreshold: 1800
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /models
          name: model
          readOnly: true
        - mountPath: /dev/shm
          name: dshm
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      restartPolicy: Always
      schedulerName: default-scheduler
      schedulingGates:
      - name: kueue.x-k8s.io/admission
      securityContext: {}
      terminationGracePeriodSeconds: 135
      volumes:
      - name: model
        persistentVolumeClaim:
          claimName: models
          readOnly: true
      - emptyDir:
          medium: Memory
        name: dshm
status: {}
