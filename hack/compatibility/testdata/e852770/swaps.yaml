# Written by hack/record-release.sh
---
apiVersion: v1
kind: Node
metadata:
  labels:
    kubernetes.io/hostname: backoff
  name: backoff
  uid: backoff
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
apiVersion: v1
kind: Node
metadata:
  labels:
    kubernetes.io/hostname: retry
  name: retry
  uid: retry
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
apiVersion: v1
kind: Node
metadata:
  labels:
    kubernetes.io/hostname: shared
  name: shared
  uid: shared
spec: {}
status:
  allocatable:
    nvidia.com/gpu: "2"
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
  creationTimestamp: "2027-01-03T00:39:33Z"
  generation: 1
  name: gangway
  uid: 600e1430-20cc-44ca-a9f4-2eacf1b27cf5
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:39:36Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:39:36Z"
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
  creationTimestamp: "2027-01-03T00:39:33Z"
  generation: 1
  name: llm
  namespace: default
  uid: e044402c-78b9-487d-8c3a-7868ebcf0960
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
  - lastTransitionTime: "2027-01-03T00:39:36Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:39:36Z"
    message: Service llm-gangway has the type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-03T00:39:36Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 7
    conditions:
    - lastTransitionTime: "2027-01-03T00:39:36Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-03T00:39:36Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:39:36Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:39:36Z"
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
  creationTimestamp: "2027-01-03T00:39:37Z"
  generation: 1
  name: broken
  namespace: default
  uid: 846ef450-5512-4e9a-8c35-4ac65ec1981d
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - broken
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 3600
      idleSeconds: 86400
      yieldSeconds: 3600
    sectionName: http
  recoveryPolicy: None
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
            kubernetes.io/hostname: backoff
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-03T00:39:37Z"
    message: no ServingGroup waits for revision broken-545cf78f4b
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:39:42Z"
    message: 'the model sleeps: it gave its GPUs to another model, and the next request
      wakes it; no model gives way for it before 2027-01-03T00:44:42Z, unless it is
      edited or restarted; its last turn failed: container "server" ended with exit
      code 1'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:39:42Z"
    message: 'the model sleeps: it gave its GPUs to another model, and the next request
      wakes it; no model gives way for it before 2027-01-03T00:44:42Z, unless it is
      edited or restarted; its last turn failed: container "server" ended with exit
      code 1'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:39:37Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:39:37Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:39:37Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:39:42Z"
    message: 'the model sleeps: it gave its GPUs to another model, and the next request
      wakes it; no model gives way for it before 2027-01-03T00:44:42Z, unless it is
      edited or restarted; its last turn failed: container "server" ended with exit
      code 1'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:39:42Z"
    message: 'the model sleeps: it gave its GPUs to another model, and the next request
      wakes it; no model gives way for it before 2027-01-03T00:44:42Z, unless it is
      edited or restarted; its last turn failed: container "server" ended with exit
      code 1'
    observedGeneration: 1
    reason: GaveWay
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: broken-545cf78f4b
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - broken
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=broken,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: broken-545cf78f4b
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:39:36Z"
  generation: 1
  name: crashed-once
  namespace: default
  uid: 6619eb76-4703-4ae1-ad4a-fb6e3762dcb3
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - crashed-once
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 3600
      idleSeconds: 86400
      yieldSeconds: 3600
    sectionName: http
  recoveryPolicy: None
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
            kubernetes.io/hostname: retry
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-03T00:39:36Z"
    message: no ServingGroup waits for revision crashed-once-57dbf654bd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:39:36Z"
    message: '0 of 1 ServingGroups are available: Pod "crashed-once-0-server-0-0",
      container "server": exit code 1'
    observedGeneration: 1
    reason: CrashLooping
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-03T00:39:36Z"
    message: 'Pod "crashed-once-0-server-0-0", container "server": exit code 1'
    observedGeneration: 1
    reason: CrashLooping
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:39:36Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:39:37Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:39:36Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:39:36Z"
    message: 'Pod "crashed-once-0-server-0-0", container "server": exit code 1'
    observedGeneration: 1
    reason: CrashLooping
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:39:36Z"
    message: 'the model is awake: data plane default/data-plane has not yet seen it
      serve for 24h0m0s without a request'
    observedGeneration: 1
    reason: Awake
    status: "False"
    type: Asleep
  currentReplicas: 1
  currentRevision: crashed-once-57dbf654bd
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - crashed-once
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=crashed-once,modelserving.volcano.sh/role-id=server-0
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
      firstFailureTime: "2027-01-03T00:39:37Z"
      loadingSince: "2027-01-03T00:39:37Z"
      templateHash: 57dbf654bd
      time: "2027-01-03T00:39:36Z"
  updateRevision: crashed-once-57dbf654bd
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:39:38Z"
  generation: 1
  name: idle
  namespace: default
  uid: 066e579c-4a44-405a-afe0-df15b3b8df4c
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - idle
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 3600
      idleSeconds: 86400
      yieldSeconds: 1
    sectionName: http
  recoveryPolicy: None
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
            kubernetes.io/hostname: shared
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-03T00:39:38Z"
    message: no ServingGroup waits for revision idle-59fb4957b5
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:39:38Z"
    message: 'the model sleeps: it gave its GPUs to another model, and the next request
      wakes it'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:39:44Z"
    message: Pod "idle-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:39:38Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:39:38Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:39:38Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:39:44Z"
    message: Pod "idle-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:39:44Z"
    message: 'the model sleeps: it gave its GPUs to another model, and the next request
      wakes it'
    observedGeneration: 1
    reason: GaveWay
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: idle-59fb4957b5
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - idle
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=idle,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: idle-59fb4957b5
  observedGeneration: 1
  pluginsRecorded: true
  removals:
  - createdUntil: "2027-01-03T00:39:38Z"
    group: idle-0
    reason: ScaleDown
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: idle-59fb4957b5
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:39:39Z"
  generation: 1
  name: queued
  namespace: default
  uid: d76d1cd3-f44c-4ffc-a308-3cf52be6d194
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - queued
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 3600
      idleSeconds: 86400
      yieldSeconds: 3600
    sectionName: http
  recoveryPolicy: None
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
            kubernetes.io/hostname: retry
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-03T00:39:39Z"
    message: no ServingGroup waits for revision queued-57dbf654bd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:39:39Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a model that is loading: ms/crashed-once'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:39:39Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a model that is loading: ms/crashed-once'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:39:39Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:39:39Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:39:39Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:39:39Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a model that is loading: ms/crashed-once'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:39:39Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a model that is loading: ms/crashed-once'
    observedGeneration: 1
    reason: WaitingForTurn
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: queued-57dbf654bd
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - queued
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=queued,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: queued-57dbf654bd
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:39:39Z"
  generation: 1
  name: successor
  namespace: default
  uid: d08961c3-e323-438e-834f-22462e170842
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - successor
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 3600
      idleSeconds: 86400
      yieldSeconds: 3600
    sectionName: http
  recoveryPolicy: None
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
            kubernetes.io/hostname: backoff
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-03T00:39:40Z"
    message: no ServingGroup waits for revision successor-545cf78f4b
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:39:43Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:39:43Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:39:40Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:39:40Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:39:39Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:39:43Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:39:42Z"
    message: 'the model is awake: it has had requests, and sleeps after 24h0m0s without
      one'
    observedGeneration: 1
    reason: Awake
    status: "False"
    type: Asleep
  currentReplicas: 1
  currentRevision: successor-545cf78f4b
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - successor
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=successor,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: successor-545cf78f4b
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: successor-545cf78f4b
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:39:40Z"
  generation: 1
  name: urgent
  namespace: default
  uid: e50c0fa5-a1c7-47a9-96b3-53f7ea578be1
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - urgent
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 3600
      idleSeconds: 86400
      yieldSeconds: 3600
    sectionName: http
  recoveryPolicy: None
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
            kubernetes.io/hostname: shared
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-03T00:39:40Z"
    message: no ServingGroup waits for revision urgent-59fb4957b5
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:39:41Z"
    message: 'the model sleeps: its turn has come: it wakes when the Pods of other
      models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:39:41Z"
    message: 'the model sleeps: its turn has come: it wakes when the Pods of other
      models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:39:40Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:39:41Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:39:40Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:39:41Z"
    message: 'the model sleeps: its turn has come: it wakes when the Pods of other
      models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:39:41Z"
    message: 'the model sleeps: its turn has come: it wakes when the Pods of other
      models have stopped'
    observedGeneration: 1
    reason: WaitingForTurn
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: urgent-59fb4957b5
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - urgent
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=urgent,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: urgent-59fb4957b5
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:39:38Z"
  generation: 2
  name: wide
  namespace: default
  uid: adc1f28a-1eb7-4da6-a663-f228d098bc1a
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - wide
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 3600
      idleSeconds: 86400
      yieldSeconds: 3600
    sectionName: http
  recoveryPolicy: None
  replicas: 2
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
            kubernetes.io/hostname: shared
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-03T00:39:38Z"
    message: no ServingGroup waits for revision wide-59fb4957b5
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:39:43Z"
    message: '1 of 2 ServingGroups are available: ServingGroup "wide-1" gets its missing
      Pods when the model whose turn it is has nodes'
    observedGeneration: 2
    reason: Withheld
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-03T00:39:43Z"
    message: ServingGroup "wide-1" gets its missing Pods when the model whose turn
      it is has nodes
    observedGeneration: 2
    reason: Withheld
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:39:38Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:39:38Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:39:38Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:39:43Z"
    message: ServingGroup "wide-1" gets its missing Pods when the model whose turn
      it is has nodes
    observedGeneration: 2
    reason: Withheld
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:39:38Z"
    message: 'the model is awake: data plane default/data-plane has not yet seen it
      serve for 24h0m0s without a request'
    observedGeneration: 2
    reason: Awake
    status: "False"
    type: Asleep
  currentReplicas: 1
  currentRevision: wide-59fb4957b5
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - wide
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=wide,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: wide-59fb4957b5
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  turn:
    withheld:
    - wide-1
  updateRevision: wide-59fb4957b5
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
          kubernetes.io/hostname: backoff
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:39:37Z"
  labels:
    modelserving.volcano.sh/name: broken
    modelserving.volcano.sh/revision: 545cf78f4b
  name: broken-545cf78f4b
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: broken
    uid: 846ef450-5512-4e9a-8c35-4ac65ec1981d
  uid: 92f6cce7-8206-4048-83ba-63c098a6dcd6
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
          kubernetes.io/hostname: retry
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:39:36Z"
  labels:
    modelserving.volcano.sh/name: crashed-once
    modelserving.volcano.sh/revision: 57dbf654bd
  name: crashed-once-57dbf654bd
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: crashed-once
    uid: 6619eb76-4703-4ae1-ad4a-fb6e3762dcb3
  uid: 716464ac-69f9-4215-ae89-6f569fb3a534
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
          kubernetes.io/hostname: shared
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:39:38Z"
  labels:
    modelserving.volcano.sh/name: idle
    modelserving.volcano.sh/revision: 59fb4957b5
  name: idle-59fb4957b5
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: idle
    uid: 066e579c-4a44-405a-afe0-df15b3b8df4c
  uid: ee8a4825-c527-4cd8-b05d-db7b71dad0f2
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
          kubernetes.io/hostname: retry
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:39:39Z"
  labels:
    modelserving.volcano.sh/name: queued
    modelserving.volcano.sh/revision: 57dbf654bd
  name: queued-57dbf654bd
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: queued
    uid: d76d1cd3-f44c-4ffc-a308-3cf52be6d194
  uid: e5f7363b-6e3f-4041-a342-d792830cf856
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
          kubernetes.io/hostname: backoff
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:39:40Z"
  labels:
    modelserving.volcano.sh/name: successor
    modelserving.volcano.sh/revision: 545cf78f4b
  name: successor-545cf78f4b
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: successor
    uid: d08961c3-e323-438e-834f-22462e170842
  uid: c198252f-3388-4ee1-9484-443294b6fabd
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
          kubernetes.io/hostname: shared
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:39:40Z"
  labels:
    modelserving.volcano.sh/name: urgent
    modelserving.volcano.sh/revision: 59fb4957b5
  name: urgent-59fb4957b5
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: urgent
    uid: e50c0fa5-a1c7-47a9-96b3-53f7ea578be1
  uid: 2116dcba-42a3-45c9-ba85-5ddfd5dc67ed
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
          kubernetes.io/hostname: shared
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:39:38Z"
  labels:
    modelserving.volcano.sh/name: wide
    modelserving.volcano.sh/revision: 59fb4957b5
  name: wide-59fb4957b5
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: wide
    uid: adc1f28a-1eb7-4da6-a663-f228d098bc1a
  uid: ba5c7692-ffa2-48ab-b047-c803582a99c2
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-03T00:39:37Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: broken
  name: broken
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: broken
    uid: 846ef450-5512-4e9a-8c35-4ac65ec1981d
  uid: f3fbd3eb-1035-4516-82ed-df1d3cd5f57b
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
      name: broken
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: broken
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-03T00:39:37Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:39:37Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:39:42Z"
      message: 'it gave its GPUs to another model, and the next request wakes it;
        no model gives way for it before 2027-01-03T00:44:42Z, unless it is edited
        or restarted; its last turn failed: container "server" ended with exit code
        1'
      observedGeneration: 1
      reason: GaveWay
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:39:37Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:39:41Z"
      message: '{"began":"2027-01-03T00:39:42.05125703Z","for":"2027-01-03T00:39:41.696587621Z","failure":{"cause":"container
        \"server\" ended with exit code 1","template":"a486b13b5a","pause":300000000000,"until":"2027-01-03T00:44:42.05125703Z"}}'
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
  creationTimestamp: "2027-01-03T00:39:36Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: crashed-once
  name: crashed-once
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: crashed-once
    uid: 6619eb76-4703-4ae1-ad4a-fb6e3762dcb3
  uid: 3523fbab-4052-420e-ab0f-88bedaff12e9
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
      name: crashed-once
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: crashed-once
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-03T00:39:37Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:39:37Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:39:37Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:39:37Z"
      message: data plane default/data-plane has not yet seen it serve for 24h0m0s
        without a request
      observedGeneration: 1
      reason: ReportMissing
      status: "False"
      type: gangway.dev/Idle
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
  creationTimestamp: "2027-01-03T00:39:38Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: idle
  name: idle
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: idle
    uid: 066e579c-4a44-405a-afe0-df15b3b8df4c
  uid: 096f1ac0-a9dc-4b41-bc2e-9b6233d6b453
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
      name: idle
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: idle
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-03T00:39:38Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:39:38Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:39:44Z"
      message: it gave its GPUs to another model, and the next request wakes it
      observedGeneration: 1
      reason: GaveWay
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:39:38Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:39:44Z"
      message: '{"began":"2027-01-03T00:39:44.310527056Z","for":"2027-01-03T00:39:43.896644187Z"}'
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
  creationTimestamp: "2027-01-03T00:39:39Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: queued
  name: queued
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: queued
    uid: d76d1cd3-f44c-4ffc-a308-3cf52be6d194
  uid: d17f8ae7-6098-42b5-bc32-f99f84b620a5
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
      name: queued
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: queued
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-03T00:39:39Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:39:39Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:39:39Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:39:39Z"
      message: 'requests wait for it, but the GPUs that it needs are kept by a model
        that is loading: ms/crashed-once'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:39:39Z"
      message: '{"began":"2027-01-03T00:39:43.540428273Z","waitsSince":"2027-01-03T00:39:43.504470496Z"}'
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
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-03T00:39:40Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: successor
  name: successor
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: successor
    uid: d08961c3-e323-438e-834f-22462e170842
  uid: 3d31e6e3-5f47-4dd6-8650-c2d606be7609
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
      name: successor
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: successor
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-03T00:39:40Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:39:40Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:39:40Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:39:42Z"
      message: it has had requests, and sleeps after 24h0m0s without one
      observedGeneration: 1
      reason: Active
      status: "False"
      type: gangway.dev/Idle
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
  creationTimestamp: "2027-01-03T00:39:41Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: urgent
  name: urgent
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: urgent
    uid: e50c0fa5-a1c7-47a9-96b3-53f7ea578be1
  uid: 705e6b84-43dc-43dd-8aee-289ecb1f431b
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
      name: urgent
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: urgent
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-03T00:39:41Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:39:41Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:39:41Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:39:41Z"
      message: 'its turn has come: it wakes when the Pods of other models have stopped'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:39:41Z"
      message: '{"began":"2027-01-03T00:39:44.310527056Z","waitsSince":"2027-01-03T00:39:43.896644187Z","helped":"2027-01-03T00:39:44.310527056Z"}'
      observedGeneration: 1
      reason: Next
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
  creationTimestamp: "2027-01-03T00:39:38Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: wide
  name: wide
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: wide
    uid: adc1f28a-1eb7-4da6-a663-f228d098bc1a
  uid: e8b8e1bd-8712-4dbb-8595-6ead9d1d511c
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
      name: wide
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: wide
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-03T00:39:38Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:39:38Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:39:38Z"
      message: data plane default/data-plane has not yet seen it serve for 24h0m0s
        without a request
      observedGeneration: 1
      reason: ReportMissing
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:39:38Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:39:44Z"
      message: '{"withholds":true}'
      observedGeneration: 1
      reason: None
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
  annotations:
    gangway.dev/drain-hook: "true"
  creationTimestamp: "2027-01-03T00:39:36Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: crashed-once-0
    modelserving.volcano.sh/name: crashed-once
    modelserving.volcano.sh/revision: 57dbf654bd
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 65cd4fd676
  name: crashed-once-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: crashed-once
    uid: 6619eb76-4703-4ae1-ad4a-fb6e3762dcb3
  uid: 349e9699-f768-4054-a91b-e635c2aa994e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: crashed-once-0-server-0-0.default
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
  nodeName: retry
  nodeSelector:
    kubernetes.io/hostname: retry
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
    lastTransitionTime: "2027-01-03T00:39:36Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: llm:1
    imageID: ""
    lastState:
      terminated:
        exitCode: 1
        finishedAt: "2027-01-03T00:39:37Z"
        startedAt: "2027-01-03T00:39:37Z"
    name: server
    ready: false
    restartCount: 1
    state:
      running:
        startedAt: "2027-01-03T00:39:37Z"
  phase: Running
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
    gangway.dev/served-until: "2027-01-03T00:39:44Z"
  creationTimestamp: "2027-01-03T00:39:38Z"
  deletionGracePeriodSeconds: 31
  deletionTimestamp: "2027-01-03T00:41:00Z"
  generation: 2
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: idle-0
    modelserving.volcano.sh/name: idle
    modelserving.volcano.sh/revision: 59fb4957b5
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5d7d9d6f7
  name: idle-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: idle
    uid: 066e579c-4a44-405a-afe0-df15b3b8df4c
  uid: 6e75f908-0646-4f20-8d81-aad2d29c26f6
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: idle-0-server-0-0.default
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
  nodeName: shared
  nodeSelector:
    kubernetes.io/hostname: shared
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
    lastTransitionTime: "2027-01-03T00:39:38Z"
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
  creationTimestamp: "2027-01-03T00:39:43Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: successor-0
    modelserving.volcano.sh/name: successor
    modelserving.volcano.sh/revision: 545cf78f4b
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 74857fbcfd
  name: successor-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: successor
    uid: d08961c3-e323-438e-834f-22462e170842
  uid: b1c7ae62-3c10-47a5-84cf-f9b0c127d9cc
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: successor-0-server-0-0.default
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
  nodeName: backoff
  nodeSelector:
    kubernetes.io/hostname: backoff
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
    lastTransitionTime: "2027-01-03T00:39:42Z"
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.3
  podIPs:
  - ip: 127.0.99.3
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
  creationTimestamp: "2027-01-03T00:39:38Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: wide-0
    modelserving.volcano.sh/name: wide
    modelserving.volcano.sh/revision: 59fb4957b5
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5d7d9d6f7
  name: wide-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: wide
    uid: adc1f28a-1eb7-4da6-a663-f228d098bc1a
  uid: ddb3e5a2-8a72-476f-89ae-302412850a60
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: wide-0-server-0-0.default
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
  nodeName: shared
  nodeSelector:
    kubernetes.io/hostname: shared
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
    lastTransitionTime: "2027-01-03T00:39:38Z"
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.1
  podIPs:
  - ip: 127.0.99.1
  qosClass: BestEffort
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:39:37Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: broken
  name: broken
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: broken
    uid: 846ef450-5512-4e9a-8c35-4ac65ec1981d
  uid: 52645bda-210f-4939-96cd-af4099f39860
spec:
  clusterIP: 10.0.0.238
  clusterIPs:
  - 10.0.0.238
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
    modelserving.volcano.sh/name: broken
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:39:36Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: crashed-once
  name: crashed-once
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: crashed-once
    uid: 6619eb76-4703-4ae1-ad4a-fb6e3762dcb3
  uid: 135c80a5-9b72-44e8-94f8-9819e2b1c7e0
spec:
  clusterIP: 10.0.0.162
  clusterIPs:
  - 10.0.0.162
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
    modelserving.volcano.sh/name: crashed-once
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:39:38Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: idle
  name: idle
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: idle
    uid: 066e579c-4a44-405a-afe0-df15b3b8df4c
  uid: 465ed47a-591c-4610-8b80-e472b8ad3761
spec:
  clusterIP: 10.0.0.99
  clusterIPs:
  - 10.0.0.99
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
    modelserving.volcano.sh/name: idle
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
    gangway.dev/applied: adb49036310290e8
  creationTimestamp: "2027-01-03T00:39:36Z"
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
    uid: e044402c-78b9-487d-8c3a-7868ebcf0960
  uid: 9093385d-b76c-4ae0-b343-42d2b00c1dd6
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.189
  clusterIPs:
  - 10.0.0.189
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 32691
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
  creationTimestamp: "2027-01-03T00:39:39Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: queued
  name: queued
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: queued
    uid: d76d1cd3-f44c-4ffc-a308-3cf52be6d194
  uid: 151f64e9-c798-4c3b-9091-d4ff5106409c
spec:
  clusterIP: 10.0.0.175
  clusterIPs:
  - 10.0.0.175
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
    modelserving.volcano.sh/name: queued
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:39:40Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: successor
  name: successor
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: successor
    uid: d08961c3-e323-438e-834f-22462e170842
  uid: 7e8f71d1-f045-4381-b97b-ac71e25c9b1a
spec:
  clusterIP: 10.0.0.143
  clusterIPs:
  - 10.0.0.143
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
    modelserving.volcano.sh/name: successor
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:39:41Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: urgent
  name: urgent
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: urgent
    uid: e50c0fa5-a1c7-47a9-96b3-53f7ea578be1
  uid: 3399b4a2-45f3-4b00-92e1-7a2ce22e804c
spec:
  clusterIP: 10.0.0.73
  clusterIPs:
  - 10.0.0.73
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
    modelserving.volcano.sh/name: urgent
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:39:38Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: wide
  name: wide
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: wide
    uid: adc1f28a-1eb7-4da6-a663-f228d098bc1a
  uid: 46a52989-851e-4750-a8cd-42da81cd2ab3
spec:
  clusterIP: 10.0.0.142
  clusterIPs:
  - 10.0.0.142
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
    modelserving.volcano.sh/name: wide
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 127.0.99.3
  conditions: {}
  targetRef:
    kind: Pod
    name: successor-0-server-0-0
    namespace: default
    uid: b1c7ae62-3c10-47a5-84cf-f9b0c127d9cc
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: successor
  name: successor
  namespace: default
  uid: successor
ports:
- name: http
  port: 28001
  protocol: TCP
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 127.0.99.1
  conditions: {}
  targetRef:
    kind: Pod
    name: wide-0-server-0-0
    namespace: default
    uid: ddb3e5a2-8a72-476f-89ae-302412850a60
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: wide
  name: wide
  namespace: default
  uid: wide
ports:
- name: http
  port: 28001
  protocol: TCP
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"43b345cb7218534a","healthy":true,"demand":{"ModelServing/default/broken":"Unknown","ModelServing/default/crashed-once":"Unknown","ModelServing/default/idle":"Unknown","ModelServing/default/queued":"Active","ModelServing/default/successor":"Active","ModelServing/default/urgent":"Active","ModelServing/default/wide":"Unknown","use:ModelServing/default/broken":"Quiet","use:ModelServing/default/crashed-once":"Quiet","use:ModelServing/default/idle":"Released
      2027-01-03T00:39:38.901773365Z","use:ModelServing/default/queued":"Wanted 2027-01-03T00:39:43.504470496Z","use:ModelServing/default/successor":"Busy","use:ModelServing/default/urgent":"Wanted
      2027-01-03T00:39:43.896644187Z","use:ModelServing/default/wide":"Busy"},"load":{},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true}'
  creationTimestamp: "2027-01-03T00:39:36Z"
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
  uid: cdc30c88-4b15-4433-a966-e00ce4621b81
spec:
  holderIdentity: c899e01c-3b46-421f-8243-f6f3e49a6716
  leaseDurationSeconds: 300
  renewTime: "2027-01-03T00:39:44.805376Z"
