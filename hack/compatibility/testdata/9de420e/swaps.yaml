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
  creationTimestamp: "2027-01-04T15:00:01Z"
  generation: 1
  name: gangway
  uid: ace198fd-ee13-485f-b1a4-35fe42d90638
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-04T15:00:03Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:00:03Z"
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
  creationTimestamp: "2027-01-04T15:00:01Z"
  generation: 1
  name: llm
  namespace: default
  uid: 27ac3e76-91aa-4de9-9b1b-97169d0876f7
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
  - lastTransitionTime: "2027-01-04T15:00:03Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:00:03Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-04T15:00:03Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 7
    conditions:
    - lastTransitionTime: "2027-01-04T15:00:03Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-04T15:00:03Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:00:03Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:00:03Z"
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
  creationTimestamp: "2027-01-04T15:00:03Z"
  generation: 1
  name: broken
  namespace: default
  uid: e029db94-1466-4801-8e69-24a9851476cb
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
  - lastTransitionTime: "2027-01-04T15:00:03Z"
    message: no ServingGroup is waiting for revision broken-545cf78f4b
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available; no model is swapped out for
      it before 2027-01-04T15:05:12Z, unless it is edited or restarted; the last attempt
      to swap it in failed: container "server" terminated with exit code 1'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available; no model is swapped out for
      it before 2027-01-04T15:05:12Z, unless it is edited or restarted; the last attempt
      to swap it in failed: container "server" terminated with exit code 1'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:00:03Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:00:03Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:00:03Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available; no model is swapped out for
      it before 2027-01-04T15:05:12Z, unless it is edited or restarted; the last attempt
      to swap it in failed: container "server" terminated with exit code 1'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available; no model is swapped out for
      it before 2027-01-04T15:05:12Z, unless it is edited or restarted; the last attempt
      to swap it in failed: container "server" terminated with exit code 1'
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
  creationTimestamp: "2027-01-04T15:00:04Z"
  generation: 1
  name: crashed-once
  namespace: default
  uid: e6dbf2bf-944c-4e2a-9fc2-b448bc3d62f2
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
  - lastTransitionTime: "2027-01-04T15:00:04Z"
    message: no ServingGroup is waiting for revision crashed-once-57dbf654bd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:00:04Z"
    message: '0 of 1 ServingGroups are available: Pod "crashed-once-0-server-0-0",
      container "server": exit code 1'
    observedGeneration: 1
    reason: CrashLooping
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T15:00:04Z"
    message: 'Pod "crashed-once-0-server-0-0", container "server": exit code 1'
    observedGeneration: 1
    reason: CrashLooping
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:00:04Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:00:04Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:00:04Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:00:04Z"
    message: 'Pod "crashed-once-0-server-0-0", container "server": exit code 1'
    observedGeneration: 1
    reason: CrashLooping
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:00:04Z"
    message: 'the model is not scaled to zero: proxy Pod default/data-plane has not
      yet observed it serving for 24h0m0s without a request'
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
      firstFailureTime: "2027-01-04T15:00:05Z"
      loadingSince: "2027-01-04T15:00:04Z"
      templateHash: 57dbf654bd
      time: "2027-01-04T15:00:04Z"
    wanted:
    - groups: "0"
      replicas: "0"
      role: server
  updateRevision: crashed-once-57dbf654bd
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:00:05Z"
  generation: 1
  name: idle
  namespace: default
  uid: 075be926-cadc-48f1-8f8d-6d8a89b60be3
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
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: no ServingGroup is waiting for revision idle-59fb4957b5
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:00:13Z"
    message: Pod "idle-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:00:13Z"
    message: Pod "idle-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:00:13Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available'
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
  - createdUntil: "2027-01-04T15:00:05Z"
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
  creationTimestamp: "2027-01-04T15:00:05Z"
  generation: 1
  name: queued
  namespace: default
  uid: c2811790-e37a-4f65-96a8-2d06ea0169e1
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
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: no ServingGroup is waiting for revision queued-57dbf654bd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:00:06Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a model that is loading: ms/crashed-once'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:00:06Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a model that is loading: ms/crashed-once'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:00:06Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a model that is loading: ms/crashed-once'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:00:06Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a model that is loading: ms/crashed-once'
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
  creationTimestamp: "2027-01-04T15:00:06Z"
  generation: 1
  name: successor
  namespace: default
  uid: a4e72366-33f1-4de0-adb3-c89c5f06d767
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
  - lastTransitionTime: "2027-01-04T15:00:06Z"
    message: no ServingGroup is waiting for revision successor-545cf78f4b
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:00:06Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:00:06Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:00:06Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 'the model is not scaled to zero: it received requests recently and scales
      to zero after 24h0m0s without a request'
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
  turn:
    wanted:
    - groups: "0"
      replicas: "0"
      role: server
  updateRevision: successor-545cf78f4b
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:00:09Z"
  generation: 1
  name: urgent
  namespace: default
  uid: 4858119f-d7c8-476c-8592-2fae31349f9f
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
  - lastTransitionTime: "2027-01-04T15:00:09Z"
    message: no ServingGroup is waiting for revision urgent-59fb4957b5
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:00:09Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:00:09Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:00:09Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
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
  creationTimestamp: "2027-01-04T15:00:05Z"
  generation: 2
  name: wide
  namespace: default
  uid: e2e2ee54-9fde-4079-9413-2d299ed794ab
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
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: no ServingGroup is waiting for revision wide-59fb4957b5
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: '1 of 2 ServingGroups are available: the missing Pods of ServingGroup
      "wide-1" will be created once the model that is being swapped in is scheduled'
    observedGeneration: 2
    reason: Withheld
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: the missing Pods of ServingGroup "wide-1" will be created once the model
      that is being swapped in is scheduled
    observedGeneration: 2
    reason: Withheld
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:00:12Z"
    message: the missing Pods of ServingGroup "wide-1" will be created once the model
      that is being swapped in is scheduled
    observedGeneration: 2
    reason: Withheld
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:00:05Z"
    message: 'the model is not scaled to zero: proxy Pod default/data-plane has not
      yet observed it serving for 24h0m0s without a request'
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
    wanted:
    - groups: "0"
      replicas: "0"
      role: server
    - additional: true
      groups: "1"
      replicas: "0"
      role: server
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
  creationTimestamp: "2027-01-04T15:00:03Z"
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
    uid: e029db94-1466-4801-8e69-24a9851476cb
  uid: 53bb71a9-6368-4d81-baa9-a2520ec6f838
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
  creationTimestamp: "2027-01-04T15:00:04Z"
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
    uid: e6dbf2bf-944c-4e2a-9fc2-b448bc3d62f2
  uid: 451277f3-a974-4771-9ef3-6b8e6eaf8f08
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
  creationTimestamp: "2027-01-04T15:00:05Z"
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
    uid: 075be926-cadc-48f1-8f8d-6d8a89b60be3
  uid: 993b54cc-8273-4c03-96be-2c27294bb904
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
  creationTimestamp: "2027-01-04T15:00:05Z"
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
    uid: c2811790-e37a-4f65-96a8-2d06ea0169e1
  uid: 54fe7432-b4b5-4cb6-8de7-a5b6447f1d02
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
  creationTimestamp: "2027-01-04T15:00:06Z"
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
    uid: a4e72366-33f1-4de0-adb3-c89c5f06d767
  uid: bb9b914e-878f-4344-9325-4857d0c6f29f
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
  creationTimestamp: "2027-01-04T15:00:09Z"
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
    uid: 4858119f-d7c8-476c-8592-2fae31349f9f
  uid: 5cd4e796-89f7-4c21-9059-c9262c85d740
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
  creationTimestamp: "2027-01-04T15:00:05Z"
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
    uid: e2e2ee54-9fde-4079-9413-2d299ed794ab
  uid: 7b452bee-53e4-4005-b131-33da1375cd59
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T15:00:03Z"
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
    uid: e029db94-1466-4801-8e69-24a9851476cb
  uid: 24422a4d-280d-49bb-9258-a08a2db06b37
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
    - lastTransitionTime: "2027-01-04T15:00:03Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:00:03Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:00:12Z"
      message: 'it yielded its GPUs to another model; a new request scales it up once
        GPUs are available; no model is swapped out for it before 2027-01-04T15:05:12Z,
        unless it is edited or restarted; the last attempt to swap it in failed: container
        "server" terminated with exit code 1'
      observedGeneration: 1
      reason: GaveWay
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:00:03Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:00:12Z"
      message: '{"began":"2027-01-04T15:00:12.437816797Z","for":"2027-01-04T15:00:12.289362423Z","failure":{"cause":"container
        \"server\" terminated with exit code 1","template":"a486b13b5a","pause":300000000000,"until":"2027-01-04T15:05:12.437816797Z"}}'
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
  creationTimestamp: "2027-01-04T15:00:04Z"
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
    uid: e6dbf2bf-944c-4e2a-9fc2-b448bc3d62f2
  uid: 139abe14-224c-49a9-9f5e-1fd683a4f396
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
    - lastTransitionTime: "2027-01-04T15:00:04Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:00:04Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:00:04Z"
      message: proxy Pod default/data-plane has not yet observed it serving for 24h0m0s
        without a request
      observedGeneration: 1
      reason: ReportMissing
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:00:04Z"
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
  creationTimestamp: "2027-01-04T15:00:05Z"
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
    uid: 075be926-cadc-48f1-8f8d-6d8a89b60be3
  uid: cdb4cd45-6a70-45b6-a6cb-bce2c64fe806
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
    - lastTransitionTime: "2027-01-04T15:00:05Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:00:05Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:00:13Z"
      message: it yielded its GPUs to another model; a new request scales it up once
        GPUs are available
      observedGeneration: 1
      reason: GaveWay
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:00:05Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:00:13Z"
      message: '{"began":"2027-01-04T15:00:13.140924939Z","for":"2027-01-04T15:00:12.916945552Z"}'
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
  creationTimestamp: "2027-01-04T15:00:05Z"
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
    uid: c2811790-e37a-4f65-96a8-2d06ea0169e1
  uid: a12a26ed-6e50-4f3e-8fbf-c4e5e40814ed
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
    - lastTransitionTime: "2027-01-04T15:00:05Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:00:05Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:00:05Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:00:06Z"
      message: 'requests are waiting for it, but the GPUs that it needs are in use
        by a model that is loading: ms/crashed-once'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:00:06Z"
      message: '{"began":"2027-01-04T15:00:12.750250659Z","waitsSince":"2027-01-04T15:00:12.734799885Z","cause":{"text":"the
        GPUs that it needs are in use by a model that is loading: ms/crashed-once"}}'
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
  creationTimestamp: "2027-01-04T15:00:06Z"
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
    uid: a4e72366-33f1-4de0-adb3-c89c5f06d767
  uid: 9eebdeab-42ec-4654-8492-f09bd94792e3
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
    - lastTransitionTime: "2027-01-04T15:00:06Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:00:06Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:00:06Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:00:12Z"
      message: it received requests recently and scales to zero after 24h0m0s without
        a request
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
  creationTimestamp: "2027-01-04T15:00:09Z"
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
    uid: 4858119f-d7c8-476c-8592-2fae31349f9f
  uid: d887c5f7-0172-40ef-bf96-28f7c065e78f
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
    - lastTransitionTime: "2027-01-04T15:00:09Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:00:09Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:00:09Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:00:12Z"
      message: it is being swapped in and scales up when the Pods of other models
        have stopped
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:00:12Z"
      message: '{"began":"2027-01-04T15:00:13.140924939Z","waitsSince":"2027-01-04T15:00:12.916945552Z","helped":"2027-01-04T15:00:13.140924939Z"}'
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
  creationTimestamp: "2027-01-04T15:00:05Z"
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
    uid: e2e2ee54-9fde-4079-9413-2d299ed794ab
  uid: a7b3873a-1ab1-4ad3-bf2a-e23aed050e87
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
    - lastTransitionTime: "2027-01-04T15:00:05Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:00:05Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:00:05Z"
      message: proxy Pod default/data-plane has not yet observed it serving for 24h0m0s
        without a request
      observedGeneration: 1
      reason: ReportMissing
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:00:05Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:00:13Z"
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
  creationTimestamp: "2027-01-04T15:00:04Z"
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
    uid: e6dbf2bf-944c-4e2a-9fc2-b448bc3d62f2
  uid: e4d8b29d-d1d2-4720-9a2c-35699d22f7b5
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
    lastTransitionTime: "2027-01-04T15:00:04Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: llm:1
    imageID: ""
    lastState:
      terminated:
        exitCode: 1
        finishedAt: "2027-01-04T15:00:05Z"
        startedAt: "2027-01-04T15:00:05Z"
    name: server
    ready: false
    restartCount: 1
    state:
      running:
        startedAt: "2027-01-04T15:00:05Z"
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
    gangway.dev/served-until: "2027-01-04T15:00:13Z"
  creationTimestamp: "2027-01-04T15:00:05Z"
  deletionGracePeriodSeconds: 31
  deletionTimestamp: "2027-01-04T15:01:29Z"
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
    uid: 075be926-cadc-48f1-8f8d-6d8a89b60be3
  uid: 01c6ab80-b435-4b89-a0c0-8ff7b4bb9240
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
    lastTransitionTime: "2027-01-04T15:00:05Z"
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
  creationTimestamp: "2027-01-04T15:00:12Z"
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
    uid: a4e72366-33f1-4de0-adb3-c89c5f06d767
  uid: 3aaef295-7391-4d52-b4a3-7182ef6823d6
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
    lastTransitionTime: "2027-01-04T15:00:12Z"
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
  creationTimestamp: "2027-01-04T15:00:05Z"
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
    uid: e2e2ee54-9fde-4079-9413-2d299ed794ab
  uid: 8914f3df-fa70-4504-8bda-f4c1120d1aac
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
    lastTransitionTime: "2027-01-04T15:00:05Z"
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
  creationTimestamp: "2027-01-04T15:00:03Z"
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
    uid: e029db94-1466-4801-8e69-24a9851476cb
  uid: 80892446-cd13-493c-ab08-74ffbde46daa
spec:
  clusterIP: 10.0.0.180
  clusterIPs:
  - 10.0.0.180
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
  creationTimestamp: "2027-01-04T15:00:04Z"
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
    uid: e6dbf2bf-944c-4e2a-9fc2-b448bc3d62f2
  uid: 5a21cb59-94bc-465e-9f5c-f594f16d1bdf
spec:
  clusterIP: 10.0.0.38
  clusterIPs:
  - 10.0.0.38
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
  creationTimestamp: "2027-01-04T15:00:05Z"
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
    uid: 075be926-cadc-48f1-8f8d-6d8a89b60be3
  uid: 44bb2128-3b5c-4c6f-8382-11952d0c2932
spec:
  clusterIP: 10.0.0.60
  clusterIPs:
  - 10.0.0.60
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
    gangway.dev/applied: 1e6c3e6a9f853d95
  creationTimestamp: "2027-01-04T15:00:03Z"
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
    uid: 27ac3e76-91aa-4de9-9b1b-97169d0876f7
  uid: 1b2017a7-f6ad-44b3-bbad-bc7c99e5db96
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.98
  clusterIPs:
  - 10.0.0.98
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 30762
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
  creationTimestamp: "2027-01-04T15:00:05Z"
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
    uid: c2811790-e37a-4f65-96a8-2d06ea0169e1
  uid: 82e9dba7-b19a-4a39-89e9-195a19ad5827
spec:
  clusterIP: 10.0.0.195
  clusterIPs:
  - 10.0.0.195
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
  creationTimestamp: "2027-01-04T15:00:06Z"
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
    uid: a4e72366-33f1-4de0-adb3-c89c5f06d767
  uid: 11bcc5c8-c08d-4351-bbd9-1aeb8d722f09
spec:
  clusterIP: 10.0.0.241
  clusterIPs:
  - 10.0.0.241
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
  creationTimestamp: "2027-01-04T15:00:09Z"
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
    uid: 4858119f-d7c8-476c-8592-2fae31349f9f
  uid: daaa536d-d667-421b-a16f-3fcb3c4bd5e9
spec:
  clusterIP: 10.0.0.217
  clusterIPs:
  - 10.0.0.217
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
  creationTimestamp: "2027-01-04T15:00:05Z"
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
    uid: e2e2ee54-9fde-4079-9413-2d299ed794ab
  uid: 30974050-d8cd-40f3-8084-69ca70d89782
spec:
  clusterIP: 10.0.0.82
  clusterIPs:
  - 10.0.0.82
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
    uid: 3aaef295-7391-4d52-b4a3-7182ef6823d6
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
    uid: 8914f3df-fa70-4504-8bda-f4c1120d1aac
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
    gangway.dev/data-plane: '{"version":"2405c81fdffa63e5","healthy":true,"demand":{"ModelServing/default/broken":"Unknown","ModelServing/default/crashed-once":"Unknown","ModelServing/default/idle":"Unknown","ModelServing/default/queued":"Active","ModelServing/default/successor":"Active","ModelServing/default/urgent":"Active","ModelServing/default/wide":"Unknown","use:ModelServing/default/broken":"Quiet","use:ModelServing/default/crashed-once":"Quiet","use:ModelServing/default/idle":"Released
      2027-01-04T15:00:05.458459862Z","use:ModelServing/default/queued":"Wanted 2027-01-04T15:00:12.734799885Z","use:ModelServing/default/successor":"Busy","use:ModelServing/default/urgent":"Wanted
      2027-01-04T15:00:12.916945552Z","use:ModelServing/default/wide":"Busy"},"load":{},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-04T15:00:03Z"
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
  uid: 49927301-5313-4ea5-a737-106d6230db4e
spec:
  holderIdentity: ac698a5a-51f2-486b-89ef-e085bd80d97e
  leaseDurationSeconds: 300
  renewTime: "2027-01-04T15:00:13.532188Z"
