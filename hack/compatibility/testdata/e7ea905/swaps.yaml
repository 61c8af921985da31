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
  creationTimestamp: "2027-01-10T03:06:46Z"
  generation: 1
  name: gangway
  uid: b9ca9c8c-5916-45de-8f0f-a6d1dcec7c5e
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:07:06Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:07:06Z"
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
  creationTimestamp: "2027-01-10T03:06:46Z"
  generation: 1
  name: llm
  namespace: default
  uid: 0ac5414f-4e37-41f0-87e1-0cce2be192cf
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
  - lastTransitionTime: "2027-01-10T03:06:57Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:06:57Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-10T03:06:57Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 7
    conditions:
    - lastTransitionTime: "2027-01-10T03:06:57Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-10T03:06:57Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:06:57Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:06:57Z"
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
  creationTimestamp: "2027-01-10T03:07:10Z"
  generation: 1
  name: broken
  namespace: default
  uid: 02d2ca0d-d635-4e51-9333-4f7d24df5226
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
  - lastTransitionTime: "2027-01-10T03:07:10Z"
    message: no ServingGroup is waiting for revision broken-545cf78f4b
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:08:02Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available; no model is swapped out for
      it before 2027-01-10T03:13:00Z, unless it is edited or restarted; the last attempt
      to swap it in failed: container "server" terminated with exit code 1'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:08:05Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available; no model is swapped out for
      it before 2027-01-10T03:13:00Z, unless it is edited or restarted; the last attempt
      to swap it in failed: container "server" terminated with exit code 1'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:07:10Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:07:11Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:07:10Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:08:05Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available; no model is swapped out for
      it before 2027-01-10T03:13:00Z, unless it is edited or restarted; the last attempt
      to swap it in failed: container "server" terminated with exit code 1'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:08:02Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available; no model is swapped out for
      it before 2027-01-10T03:13:00Z, unless it is edited or restarted; the last attempt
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
  creationTimestamp: "2027-01-10T03:07:02Z"
  generation: 1
  name: crashed-once
  namespace: default
  uid: 802fc658-c8fb-489b-86c2-05834d09f897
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
  - lastTransitionTime: "2027-01-10T03:07:04Z"
    message: no ServingGroup is waiting for revision crashed-once-57dbf654bd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:07:04Z"
    message: '0 of 1 ServingGroups are available: Pod "crashed-once-0-server-0-0",
      container "server": exit code 1'
    observedGeneration: 1
    reason: CrashLooping
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-10T03:07:04Z"
    message: 'Pod "crashed-once-0-server-0-0", container "server": exit code 1'
    observedGeneration: 1
    reason: CrashLooping
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:07:04Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:07:09Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:07:02Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:07:04Z"
    message: 'Pod "crashed-once-0-server-0-0", container "server": exit code 1'
    observedGeneration: 1
    reason: CrashLooping
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:07:04Z"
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
      firstFailureTime: "2027-01-10T03:07:08Z"
      loadingSince: "2027-01-10T03:07:09Z"
      templateHash: 57dbf654bd
      time: "2027-01-10T03:07:04Z"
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
  creationTimestamp: "2027-01-10T03:07:14Z"
  generation: 1
  name: idle
  namespace: default
  uid: 39e90bf0-a437-4798-9ae7-66413cb4350c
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
  - lastTransitionTime: "2027-01-10T03:07:15Z"
    message: no ServingGroup is waiting for revision idle-59fb4957b5
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:07:16Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:08:36Z"
    message: Pod "idle-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:07:15Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:07:16Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:07:14Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:08:36Z"
    message: Pod "idle-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:08:36Z"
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
  - createdUntil: "2027-01-10T03:07:15Z"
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
  creationTimestamp: "2027-01-10T03:07:27Z"
  generation: 1
  name: queued
  namespace: default
  uid: a8d41c60-862d-4c34-9fd7-69eeceaa594f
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
  - lastTransitionTime: "2027-01-10T03:07:28Z"
    message: no ServingGroup is waiting for revision queued-57dbf654bd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:07:44Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a model that is loading: ms/crashed-once'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:07:45Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a model that is loading: ms/crashed-once'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:07:28Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:07:29Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:07:27Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:07:45Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a model that is loading: ms/crashed-once'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:07:44Z"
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
  creationTimestamp: "2027-01-10T03:07:45Z"
  generation: 1
  name: successor
  namespace: default
  uid: ae72e721-4dfa-4b39-b4f5-857a5baa1d47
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
  - lastTransitionTime: "2027-01-10T03:07:47Z"
    message: no ServingGroup is waiting for revision successor-545cf78f4b
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:08:10Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:08:10Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:07:47Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:07:49Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:07:45Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:08:10Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:08:08Z"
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
  creationTimestamp: "2027-01-10T03:07:16Z"
  generation: 1
  name: urgent
  namespace: default
  uid: 102ca541-97a3-400c-bd96-3b7d69718c97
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
  - lastTransitionTime: "2027-01-10T03:07:18Z"
    message: no ServingGroup is waiting for revision urgent-59fb4957b5
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:07:26Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:07:27Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:07:18Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:07:19Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:07:16Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:07:27Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:07:26Z"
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
  creationTimestamp: "2027-01-10T03:07:12Z"
  generation: 2
  name: wide
  namespace: default
  uid: 343e8ca8-80ae-4603-aad3-1d8b2f21dbe3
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
  - lastTransitionTime: "2027-01-10T03:07:12Z"
    message: no ServingGroup is waiting for revision wide-59fb4957b5
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:08:15Z"
    message: '1 of 2 ServingGroups are available: the missing Pods of ServingGroup
      "wide-1" will be created once the model that is being swapped in is scheduled'
    observedGeneration: 2
    reason: Withheld
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-10T03:08:15Z"
    message: the missing Pods of ServingGroup "wide-1" will be created once the model
      that is being swapped in is scheduled
    observedGeneration: 2
    reason: Withheld
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:07:12Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:07:14Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:07:12Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:08:15Z"
    message: the missing Pods of ServingGroup "wide-1" will be created once the model
      that is being swapped in is scheduled
    observedGeneration: 2
    reason: Withheld
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:07:12Z"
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"None","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["broken"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":3600,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:07:10Z"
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
    uid: 02d2ca0d-d635-4e51-9333-4f7d24df5226
  uid: 1ddebb61-c9da-481a-af19-e544ded11ba0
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"None","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["crashed-once"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":3600,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:07:05Z"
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
    uid: 802fc658-c8fb-489b-86c2-05834d09f897
  uid: db8daa11-3d66-474c-8d6a-f73a2745026d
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"None","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["idle"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":1,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:07:15Z"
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
    uid: 39e90bf0-a437-4798-9ae7-66413cb4350c
  uid: 8a02ab68-28c8-41b7-a40d-3e25acf2e81d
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"None","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["queued"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":3600,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:07:28Z"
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
    uid: a8d41c60-862d-4c34-9fd7-69eeceaa594f
  uid: 06270f57-237c-4b9c-9321-8e0fa558ca7c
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"None","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["successor"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":3600,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:07:47Z"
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
    uid: ae72e721-4dfa-4b39-b4f5-857a5baa1d47
  uid: 2bda8ac0-c35f-4a96-81fb-c19a469f07f6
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"None","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["urgent"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":3600,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:07:18Z"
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
    uid: 102ca541-97a3-400c-bd96-3b7d69718c97
  uid: 4564ce70-1069-4824-b9f8-09d571743f5a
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"None","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["wide"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":3600,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:07:12Z"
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
    uid: 343e8ca8-80ae-4603-aad3-1d8b2f21dbe3
  uid: 045d2d08-482d-41ce-b3ae-4eec88f7150c
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-10T03:07:10Z"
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
    uid: 02d2ca0d-d635-4e51-9333-4f7d24df5226
  uid: 840875af-78d2-4cd6-84c9-41f19cd107cb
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
    - lastTransitionTime: "2027-01-10T03:07:10Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:07:10Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:07:11Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:08:02Z"
      message: 'it yielded its GPUs to another model; a new request scales it up once
        GPUs are available; no model is swapped out for it before 2027-01-10T03:13:00Z,
        unless it is edited or restarted; the last attempt to swap it in failed: container
        "server" terminated with exit code 1'
      observedGeneration: 1
      reason: GaveWay
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:07:59Z"
      message: '{"began":"2027-01-10T03:08:00.278263688Z","for":"2027-01-10T03:07:57.950980482Z","failure":{"cause":"container
        \"server\" terminated with exit code 1","template":"a486b13b5a","pause":300000000000,"until":"2027-01-10T03:13:00.278263688Z"}}'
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
  creationTimestamp: "2027-01-10T03:07:07Z"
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
    uid: 802fc658-c8fb-489b-86c2-05834d09f897
  uid: 77ffc598-d000-4c08-825e-30bcc7927d8a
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
    - lastTransitionTime: "2027-01-10T03:07:08Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:07:08Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:07:08Z"
      message: proxy Pod default/data-plane has not yet observed it serving for 24h0m0s
        without a request
      observedGeneration: 1
      reason: ReportMissing
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:07:09Z"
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
  creationTimestamp: "2027-01-10T03:07:15Z"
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
    uid: 39e90bf0-a437-4798-9ae7-66413cb4350c
  uid: 107095c8-862e-4537-b2a3-f6f18d9c28fd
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
    - lastTransitionTime: "2027-01-10T03:07:15Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:07:15Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:07:15Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:08:36Z"
      message: it yielded its GPUs to another model; a new request scales it up once
        GPUs are available
      observedGeneration: 1
      reason: GaveWay
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:08:19Z"
      message: '{"began":"2027-01-10T03:08:34.508491182Z","for":"2027-01-10T03:08:16.817541258Z"}'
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
  creationTimestamp: "2027-01-10T03:07:28Z"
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
    uid: a8d41c60-862d-4c34-9fd7-69eeceaa594f
  uid: bd5bc909-1808-45a8-ae5f-4980ef5b1824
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
    - lastTransitionTime: "2027-01-10T03:07:28Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:07:28Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:07:29Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:07:42Z"
      message: 'requests are waiting for it, but the GPUs that it needs are in use
        by a model that is loading: ms/crashed-once'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:07:42Z"
      message: '{"began":"2027-01-10T03:08:13.511708115Z","waitsSince":"2027-01-10T03:08:11.789104279Z","cause":{"text":"the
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
  creationTimestamp: "2027-01-10T03:07:47Z"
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
    uid: ae72e721-4dfa-4b39-b4f5-857a5baa1d47
  uid: e16b680a-cf2a-449c-852a-8690cffd8c5c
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
    - lastTransitionTime: "2027-01-10T03:07:48Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:07:48Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:07:48Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:08:07Z"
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
  creationTimestamp: "2027-01-10T03:07:18Z"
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
    uid: 102ca541-97a3-400c-bd96-3b7d69718c97
  uid: 0389dbc9-bdc5-4cf5-a0df-61f509c2cae9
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
    - lastTransitionTime: "2027-01-10T03:07:18Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:07:18Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:07:19Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:07:25Z"
      message: it is being swapped in and scales up when the Pods of other models
        have stopped
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:07:25Z"
      message: '{"began":"2027-01-10T03:08:34.508491182Z","waitsSince":"2027-01-10T03:08:16.817541258Z","helped":"2027-01-10T03:08:34.508491182Z"}'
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
  creationTimestamp: "2027-01-10T03:07:13Z"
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
    uid: 343e8ca8-80ae-4603-aad3-1d8b2f21dbe3
  uid: 37ed3a88-85ce-4bea-8b47-7f6e8160d898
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
    - lastTransitionTime: "2027-01-10T03:07:13Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:07:13Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:07:13Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:07:14Z"
      message: proxy Pod default/data-plane has not yet observed it serving for 24h0m0s
        without a request
      observedGeneration: 1
      reason: ReportMissing
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:08:20Z"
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
  creationTimestamp: "2027-01-10T03:07:07Z"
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
    uid: 802fc658-c8fb-489b-86c2-05834d09f897
  uid: 1aba6db4-1c34-45da-8e6f-cde005fb7a00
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
    lastTransitionTime: "2027-01-10T03:07:07Z"
    status: "True"
    type: PodScheduled
  containerStatuses:
  - image: llm:1
    imageID: ""
    lastState:
      terminated:
        exitCode: 1
        finishedAt: "2027-01-10T03:07:08Z"
        startedAt: "2027-01-10T03:07:08Z"
    name: server
    ready: false
    restartCount: 1
    state:
      running:
        startedAt: "2027-01-10T03:07:08Z"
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
    gangway.dev/served-until: "2027-01-10T03:08:36Z"
  creationTimestamp: "2027-01-10T03:07:15Z"
  deletionGracePeriodSeconds: 31
  deletionTimestamp: "2027-01-10T03:09:52Z"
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
    uid: 39e90bf0-a437-4798-9ae7-66413cb4350c
  uid: 80cffb4c-8867-47da-a96e-c2ff73c9704d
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
    lastTransitionTime: "2027-01-10T03:07:15Z"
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
  creationTimestamp: "2027-01-10T03:08:08Z"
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
    uid: ae72e721-4dfa-4b39-b4f5-857a5baa1d47
  uid: 74bbc2d1-0d2f-4e1d-89a4-30f4dfa5813a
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
    lastTransitionTime: "2027-01-10T03:08:05Z"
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
  creationTimestamp: "2027-01-10T03:07:12Z"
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
    uid: 343e8ca8-80ae-4603-aad3-1d8b2f21dbe3
  uid: 516a6b21-a885-4471-99dd-36739dee5b5e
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
    lastTransitionTime: "2027-01-10T03:07:12Z"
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
  creationTimestamp: "2027-01-10T03:07:10Z"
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
    uid: 02d2ca0d-d635-4e51-9333-4f7d24df5226
  uid: 81319706-429d-4b0c-9ec5-1b835b7deedd
spec:
  clusterIP: 10.0.0.114
  clusterIPs:
  - 10.0.0.114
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
  creationTimestamp: "2027-01-10T03:07:06Z"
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
    uid: 802fc658-c8fb-489b-86c2-05834d09f897
  uid: e5c13e19-6ab4-4b80-8380-c959e63a66ca
spec:
  clusterIP: 10.0.0.45
  clusterIPs:
  - 10.0.0.45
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
  creationTimestamp: "2027-01-10T03:07:15Z"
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
    uid: 39e90bf0-a437-4798-9ae7-66413cb4350c
  uid: f847a073-9987-4596-811d-3f2370329d7b
spec:
  clusterIP: 10.0.0.215
  clusterIPs:
  - 10.0.0.215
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
    gangway.dev/applied: c7579f4b4da8b22e
  creationTimestamp: "2027-01-10T03:07:00Z"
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
    uid: 0ac5414f-4e37-41f0-87e1-0cce2be192cf
  uid: dd6acf23-4af8-41a6-8a1b-03487fcc05fd
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.195
  clusterIPs:
  - 10.0.0.195
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 30199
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
  creationTimestamp: "2027-01-10T03:07:28Z"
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
    uid: a8d41c60-862d-4c34-9fd7-69eeceaa594f
  uid: a4a55451-5566-491d-82fc-5087d970d2d4
spec:
  clusterIP: 10.0.0.102
  clusterIPs:
  - 10.0.0.102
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
  creationTimestamp: "2027-01-10T03:07:47Z"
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
    uid: ae72e721-4dfa-4b39-b4f5-857a5baa1d47
  uid: eed37137-1d8c-43c7-aafc-9013540c2899
spec:
  clusterIP: 10.0.0.149
  clusterIPs:
  - 10.0.0.149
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
  creationTimestamp: "2027-01-10T03:07:18Z"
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
    uid: 102ca541-97a3-400c-bd96-3b7d69718c97
  uid: 2ed5315f-d474-4721-8aef-310cbf24eb28
spec:
  clusterIP: 10.0.0.21
  clusterIPs:
  - 10.0.0.21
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
  creationTimestamp: "2027-01-10T03:07:12Z"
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
    uid: 343e8ca8-80ae-4603-aad3-1d8b2f21dbe3
  uid: 2a96cfee-7215-4ee0-bcb2-2d41252759f5
spec:
  clusterIP: 10.0.0.47
  clusterIPs:
  - 10.0.0.47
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
    uid: 74bbc2d1-0d2f-4e1d-89a4-30f4dfa5813a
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
    uid: 516a6b21-a885-4471-99dd-36739dee5b5e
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
    gangway.dev/data-plane: '{"version":"b0b83cb257276396","healthy":true,"demand":{"ModelServing/default/broken":"Unknown","ModelServing/default/crashed-once":"Unknown","ModelServing/default/idle":"Unknown","ModelServing/default/queued":"Active","ModelServing/default/successor":"Active","ModelServing/default/urgent":"Active","ModelServing/default/wide":"Unknown","use:ModelServing/default/broken":"Quiet","use:ModelServing/default/crashed-once":"Quiet","use:ModelServing/default/idle":"Released
      2027-01-10T03:07:15.841687233Z","use:ModelServing/default/queued":"Wanted 2027-01-10T03:08:11.789104279Z","use:ModelServing/default/successor":"Busy","use:ModelServing/default/urgent":"Wanted
      2027-01-10T03:08:16.817541258Z","use:ModelServing/default/wide":"Busy"},"load":{},"reportsLoad":true,"recordsKeyUse":true,"features":["gangway.dev/filter/token-policy-listed-users","gangway.dev/free-models","gangway.dev/request-parameters","gangway.dev/max-output-tokens"],"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-10T03:07:02Z"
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
  uid: 32f2d480-89c6-4e40-8a57-43dd237951c2
spec:
  holderIdentity: ed67a028-d25d-4c5a-a485-12981231c73b
  leaseDurationSeconds: 300
  renewTime: "2027-01-10T03:09:21.653761Z"
