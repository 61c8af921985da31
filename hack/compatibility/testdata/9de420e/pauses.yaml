# Written by hack/record-release.sh
---
apiVersion: v1
kind: Node
metadata:
  labels:
    kubernetes.io/hostname: given-up
  name: given-up
  uid: given-up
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
apiVersion: v1
kind: Node
metadata:
  labels:
    kubernetes.io/hostname: reserved
  name: reserved
  uid: reserved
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
  creationTimestamp: "2027-01-04T15:05:55Z"
  generation: 1
  name: gangway
  uid: 59c4d660-cd2b-4540-935d-dc99c081ab55
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:05:59Z"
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
  creationTimestamp: "2027-01-04T15:05:55Z"
  generation: 1
  name: llm
  namespace: default
  uid: cf27ab83-7d95-4f6c-a068-38a67009dbc9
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
  - lastTransitionTime: "2027-01-04T15:05:58Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:05:58Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-04T15:05:58Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 6
    conditions:
    - lastTransitionTime: "2027-01-04T15:05:58Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-04T15:05:58Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:05:58Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:05:58Z"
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
  creationTimestamp: "2027-01-04T15:05:58Z"
  generation: 2
  name: blocking
  namespace: default
  uid: d7f64d89-64d1-41f7-a5d3-e05436c1291f
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - blocking
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 3600
      idleSeconds: 86400
      yieldSeconds: 3600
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
            kubernetes.io/hostname: given-up
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: no ServingGroup is waiting for revision blocking-5887bcdb97
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:05:58Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: 'the model is not scaled to zero: it received requests recently and scales
      to zero after 24h0m0s without a request'
    observedGeneration: 2
    reason: Awake
    status: "False"
    type: Asleep
  currentReplicas: 1
  currentRevision: blocking-5887bcdb97
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - blocking
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=blocking,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: blocking-5887bcdb97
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
  updateRevision: blocking-5887bcdb97
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:06:08Z"
  generation: 2
  name: busy
  namespace: default
  uid: d37b9ae3-5aa4-468b-9696-3938b09d0a02
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - busy
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 3600
      idleSeconds: 86400
      yieldSeconds: 3600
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
            kubernetes.io/hostname: reserved
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-04T15:06:08Z"
    message: no ServingGroup is waiting for revision busy-69d99c8bbb
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:06:09Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:06:09Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:06:08Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:06:09Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:06:08Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:06:09Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:06:08Z"
    message: 'the model is not scaled to zero: it received requests recently and scales
      to zero after 24h0m0s without a request'
    observedGeneration: 2
    reason: Awake
    status: "False"
    type: Asleep
  currentReplicas: 1
  currentRevision: busy-69d99c8bbb
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - busy
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=busy,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: busy-69d99c8bbb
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
  updateRevision: busy-69d99c8bbb
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:06:09Z"
  generation: 1
  name: large
  namespace: default
  uid: f09ef6b0-8f99-4f89-9f14-3b2948ed4ce8
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - large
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
                nvidia.com/gpu: "2"
          nodeSelector:
            kubernetes.io/hostname: reserved
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-04T15:06:09Z"
    message: no ServingGroup is waiting for revision large-7cd757ff4f
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:06:10Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy; the other models that it
      needs are paused as they become idle'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:06:10Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy; the other models that it
      needs are paused as they become idle'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:06:09Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:06:09Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:06:09Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:06:10Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy; the other models that it
      needs are paused as they become idle'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:06:10Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy; the other models that it
      needs are paused as they become idle'
    observedGeneration: 1
    reason: WaitingForTurn
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: large-7cd757ff4f
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - large
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=large,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: large-7cd757ff4f
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:06:07Z"
  generation: 1
  name: paused
  namespace: default
  uid: 20574cfd-364c-4715-87b7-5145c49510dc
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - paused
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
            kubernetes.io/hostname: reserved
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-04T15:06:08Z"
    message: no ServingGroup is waiting for revision paused-69d99c8bbb
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:06:08Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:06:08Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:06:08Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:06:08Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:06:07Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:06:08Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:06:08Z"
    message: 'the model is not scaled to zero: its GPUs are reserved for a waiting
      model, so its new requests are buffered until it is swapped out and back in,
      or the reservation ends'
    observedGeneration: 1
    reason: Awake
    status: "False"
    type: Asleep
  currentReplicas: 1
  currentRevision: paused-69d99c8bbb
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - paused
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=paused,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: paused-69d99c8bbb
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
  updateRevision: paused-69d99c8bbb
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:05:58Z"
  generation: 1
  name: resumed
  namespace: default
  uid: dee4563d-58f9-49fc-9a91-6789388ec3c2
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - resumed
    name: llm
    paths:
    - /v1
    scaleToZero:
      holdSeconds: 10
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
            kubernetes.io/hostname: given-up
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: no ServingGroup is waiting for revision resumed-5887bcdb97
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:05:58Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: 'the model is not scaled to zero: it received requests recently and scales
      to zero after 24h0m0s without a request'
    observedGeneration: 1
    reason: Awake
    status: "False"
    type: Asleep
  currentReplicas: 1
  currentRevision: resumed-5887bcdb97
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - resumed
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=resumed,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: resumed-5887bcdb97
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
  updateRevision: resumed-5887bcdb97
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:05:59Z"
  generation: 1
  name: starving
  namespace: default
  uid: 8bf15241-17d7-4b8d-9ac8-42bf31e6484c
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - starving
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
                nvidia.com/gpu: "2"
          nodeSelector:
            kubernetes.io/hostname: given-up
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-04T15:06:00Z"
    message: no ServingGroup is waiting for revision starving-57c8bc9854
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:06:00Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/blocking, ms/resumed'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:06:00Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/blocking, ms/resumed'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:06:00Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:06:00Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:05:59Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:06:00Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/blocking, ms/resumed'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:06:00Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/blocking, ms/resumed'
    observedGeneration: 1
    reason: WaitingForTurn
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: starving-57c8bc9854
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - starving
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=starving,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: starving-57c8bc9854
  updatedReplicas: 0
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
          kubernetes.io/hostname: given-up
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:05:59Z"
  labels:
    modelserving.volcano.sh/name: blocking
    modelserving.volcano.sh/revision: 5887bcdb97
  name: blocking-5887bcdb97
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: blocking
    uid: d7f64d89-64d1-41f7-a5d3-e05436c1291f
  uid: 39cc57be-7fe3-487a-9f23-8060ebe61576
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
          kubernetes.io/hostname: reserved
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:06:08Z"
  labels:
    modelserving.volcano.sh/name: busy
    modelserving.volcano.sh/revision: 69d99c8bbb
  name: busy-69d99c8bbb
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: busy
    uid: d37b9ae3-5aa4-468b-9696-3938b09d0a02
  uid: 8f1dba16-d1df-4411-b60b-5c4501cc91d8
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
              nvidia.com/gpu: "2"
        nodeSelector:
          kubernetes.io/hostname: reserved
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:06:09Z"
  labels:
    modelserving.volcano.sh/name: large
    modelserving.volcano.sh/revision: 7cd757ff4f
  name: large-7cd757ff4f
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: large
    uid: f09ef6b0-8f99-4f89-9f14-3b2948ed4ce8
  uid: 79f4dc13-f4aa-4c52-9e1d-d850ba908ee4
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
          kubernetes.io/hostname: reserved
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:06:08Z"
  labels:
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 69d99c8bbb
  name: paused-69d99c8bbb
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 20574cfd-364c-4715-87b7-5145c49510dc
  uid: 9a608cfe-38aa-4428-b33f-a5516eaa0192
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
          kubernetes.io/hostname: given-up
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:05:59Z"
  labels:
    modelserving.volcano.sh/name: resumed
    modelserving.volcano.sh/revision: 5887bcdb97
  name: resumed-5887bcdb97
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: resumed
    uid: dee4563d-58f9-49fc-9a91-6789388ec3c2
  uid: 17b83dd0-065d-4985-8b87-10e67fe691be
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
              nvidia.com/gpu: "2"
        nodeSelector:
          kubernetes.io/hostname: given-up
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:06:00Z"
  labels:
    modelserving.volcano.sh/name: starving
    modelserving.volcano.sh/revision: 57c8bc9854
  name: starving-57c8bc9854
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: starving
    uid: 8bf15241-17d7-4b8d-9ac8-42bf31e6484c
  uid: aea58abf-2a60-4b2a-bc71-5e207200c1d3
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T15:05:59Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: blocking
  name: blocking
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: blocking
    uid: d7f64d89-64d1-41f7-a5d3-e05436c1291f
  uid: d07d93eb-f9bc-473e-b981-7c57bdd66f38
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
      name: blocking
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: blocking
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:05:59Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:05:59Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:05:59Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:05:59Z"
      message: it received requests recently and scales to zero after 24h0m0s without
        a request
      observedGeneration: 1
      reason: Active
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:06:01Z"
      message: '{"idleness":{"ignoredUntil":"2027-01-04T15:08:07.716035057Z"}}'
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
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T15:06:08Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: busy
  name: busy
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: busy
    uid: d37b9ae3-5aa4-468b-9696-3938b09d0a02
  uid: b5111046-249d-4b72-83dc-ace678f15e35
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
      name: busy
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: busy
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:06:09Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:06:09Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:06:09Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:06:09Z"
      message: it received requests recently and scales to zero after 24h0m0s without
        a request
      observedGeneration: 1
      reason: Active
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:06:10Z"
      message: '{"idleness":{"at":"2027-01-04T15:06:10.347429603Z"}}'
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
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T15:06:09Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: large
  name: large
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: large
    uid: f09ef6b0-8f99-4f89-9f14-3b2948ed4ce8
  uid: 91902347-b076-47da-a02a-61dd226f168a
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
      name: large
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: large
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:06:09Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:06:09Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:06:09Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:06:10Z"
      message: 'requests are waiting for it, but the GPUs that it needs are in use
        by a busy model: ms/busy; the other models that it needs are paused as they
        become idle'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:06:10Z"
      message: '{"began":"2027-01-04T15:06:10.643957237Z","waitsSince":"2027-01-04T15:06:10.599683077Z","cause":{"text":"the
        GPUs that it needs are in use by a busy model: ms/busy; the other models that
        it needs are paused as they become idle"}}'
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
  creationTimestamp: "2027-01-04T15:06:08Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: paused
  name: paused
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 20574cfd-364c-4715-87b7-5145c49510dc
  uid: 36e7b7ed-f2b1-494d-a0aa-ecb47e14dace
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
      name: paused
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: paused
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:06:08Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:06:08Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:06:08Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:06:09Z"
      message: its GPUs are reserved for a waiting model, so its new requests are
        buffered until it is swapped out and back in, or the reservation ends
      observedGeneration: 1
      reason: Active
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:06:12Z"
      message: '{"began":"2027-01-04T15:06:12.031044518Z","for":"2027-01-04T15:06:10.599683077Z","paused":{"confirmed":true,"bufferedSince":"2027-01-04T15:06:12.427987047Z"},"idleness":{"at":"2027-01-04T15:06:12.008038367Z"}}'
      observedGeneration: 1
      reason: Asked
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
  creationTimestamp: "2027-01-04T15:05:59Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: resumed
  name: resumed
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: resumed
    uid: dee4563d-58f9-49fc-9a91-6789388ec3c2
  uid: b8c538a8-2b01-4c44-b056-a3955925f65f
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
      name: resumed
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: resumed
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:05:59Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:05:59Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:05:59Z"
      message: it received requests recently and scales to zero after 24h0m0s without
        a request
      observedGeneration: 1
      reason: Active
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:05:59Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:06:02Z"
      message: '{"idleness":{"at":"2027-01-04T15:06:02.328374658Z"}}'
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
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T15:06:00Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: starving
  name: starving
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: starving
    uid: 8bf15241-17d7-4b8d-9ac8-42bf31e6484c
  uid: 6369c1fd-9cd5-4cca-ba81-924d430acf90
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
      name: starving
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: starving
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:06:00Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:06:00Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:06:00Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T15:06:00Z"
      message: 'requests are waiting for it, but the GPUs that it needs are in use
        by a busy model: ms/blocking, ms/resumed'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T15:06:00Z"
      message: '{"began":"2027-01-04T15:06:00.750868225Z","waitsSince":"2027-01-04T15:06:00.681720204Z","cause":{"text":"the
        GPUs that it needs are in use by a busy model: ms/blocking, ms/resumed"}}'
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
  annotations:
    gangway.dev/drain-hook: "true"
  creationTimestamp: "2027-01-04T15:05:59Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: blocking-0
    modelserving.volcano.sh/name: blocking
    modelserving.volcano.sh/revision: 5887bcdb97
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 8c7fc6c97
  name: blocking-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: blocking
    uid: d7f64d89-64d1-41f7-a5d3-e05436c1291f
  uid: 309cfd5d-37d8-45e0-8343-74ace1c601ce
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: blocking-0-server-0-0.default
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
  nodeName: given-up
  nodeSelector:
    kubernetes.io/hostname: given-up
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
    lastTransitionTime: "2027-01-04T15:05:59Z"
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
  creationTimestamp: "2027-01-04T15:06:08Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: busy-0
    modelserving.volcano.sh/name: busy
    modelserving.volcano.sh/revision: 69d99c8bbb
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 644b65d74
  name: busy-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: busy
    uid: d37b9ae3-5aa4-468b-9696-3938b09d0a02
  uid: 18165926-bf72-4276-8942-a6382d334d0d
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: busy-0-server-0-0.default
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
  nodeName: reserved
  nodeSelector:
    kubernetes.io/hostname: reserved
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
    lastTransitionTime: "2027-01-04T15:06:09Z"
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
  creationTimestamp: "2027-01-04T15:06:08Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: paused-0
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/revision: 69d99c8bbb
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 644b65d74
  name: paused-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 20574cfd-364c-4715-87b7-5145c49510dc
  uid: 23db2af3-df7d-4c4a-b541-7952cd96c6b1
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: paused-0-server-0-0.default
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
  nodeName: reserved
  nodeSelector:
    kubernetes.io/hostname: reserved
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
    lastTransitionTime: "2027-01-04T15:06:08Z"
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
  creationTimestamp: "2027-01-04T15:05:59Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: resumed-0
    modelserving.volcano.sh/name: resumed
    modelserving.volcano.sh/revision: 5887bcdb97
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 8c7fc6c97
  name: resumed-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: resumed
    uid: dee4563d-58f9-49fc-9a91-6789388ec3c2
  uid: 5f5da945-9adf-486f-a3de-5a31cc4afd91
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: resumed-0-server-0-0.default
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
  nodeName: given-up
  nodeSelector:
    kubernetes.io/hostname: given-up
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
    lastTransitionTime: "2027-01-04T15:05:59Z"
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
  creationTimestamp: "2027-01-04T15:05:59Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: blocking
  name: blocking
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: blocking
    uid: d7f64d89-64d1-41f7-a5d3-e05436c1291f
  uid: 887ef3da-8249-49a9-8667-149da37337f3
spec:
  clusterIP: 10.0.0.242
  clusterIPs:
  - 10.0.0.242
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
    modelserving.volcano.sh/name: blocking
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:06:08Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: busy
  name: busy
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: busy
    uid: d37b9ae3-5aa4-468b-9696-3938b09d0a02
  uid: b3849cf8-5fe4-4271-ae53-ef74640a2e6d
spec:
  clusterIP: 10.0.0.158
  clusterIPs:
  - 10.0.0.158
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
    modelserving.volcano.sh/name: busy
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:06:09Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: large
  name: large
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: large
    uid: f09ef6b0-8f99-4f89-9f14-3b2948ed4ce8
  uid: 965e6eeb-fc8b-4dce-b36f-b847eee8ee2a
spec:
  clusterIP: 10.0.0.155
  clusterIPs:
  - 10.0.0.155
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
    modelserving.volcano.sh/name: large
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
    gangway.dev/applied: e4a4f1308985d816
  creationTimestamp: "2027-01-04T15:05:58Z"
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
    uid: cf27ab83-7d95-4f6c-a068-38a67009dbc9
  uid: 471e0b33-dd7c-4dc8-8140-44abd767f921
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.126
  clusterIPs:
  - 10.0.0.126
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 31165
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
  creationTimestamp: "2027-01-04T15:06:08Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: paused
  name: paused
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: paused
    uid: 20574cfd-364c-4715-87b7-5145c49510dc
  uid: 2c855a4d-5346-4c9c-8e6c-42bd29bf3ea6
spec:
  clusterIP: 10.0.0.100
  clusterIPs:
  - 10.0.0.100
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
    modelserving.volcano.sh/name: paused
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:05:59Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: resumed
  name: resumed
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: resumed
    uid: dee4563d-58f9-49fc-9a91-6789388ec3c2
  uid: d437bd1f-fa02-4de3-aa8f-4638eef1f002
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
    modelserving.volcano.sh/name: resumed
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:06:00Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: starving
  name: starving
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: starving
    uid: 8bf15241-17d7-4b8d-9ac8-42bf31e6484c
  uid: a1f91446-b11e-4cc5-b795-f177e1aa2a63
spec:
  clusterIP: 10.0.0.28
  clusterIPs:
  - 10.0.0.28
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
    modelserving.volcano.sh/name: starving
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
  - 127.0.99.2
  conditions: {}
  targetRef:
    kind: Pod
    name: blocking-0-server-0-0
    namespace: default
    uid: 309cfd5d-37d8-45e0-8343-74ace1c601ce
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: blocking
  name: blocking
  namespace: default
  uid: blocking
ports:
- name: http
  port: 28001
  protocol: TCP
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 127.0.99.2
  conditions: {}
  targetRef:
    kind: Pod
    name: busy-0-server-0-0
    namespace: default
    uid: 18165926-bf72-4276-8942-a6382d334d0d
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: busy
  name: busy
  namespace: default
  uid: busy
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
    name: paused-0-server-0-0
    namespace: default
    uid: 23db2af3-df7d-4c4a-b541-7952cd96c6b1
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: paused
  name: paused
  namespace: default
  uid: paused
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
    name: resumed-0-server-0-0
    namespace: default
    uid: 5f5da945-9adf-486f-a3de-5a31cc4afd91
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: resumed
  name: resumed
  namespace: default
  uid: resumed
ports:
- name: http
  port: 28001
  protocol: TCP
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"3f926c3a6c482395","healthy":true,"demand":{"ModelServing/default/blocking":"Active","ModelServing/default/busy":"Active","ModelServing/default/large":"Active","ModelServing/default/paused":"Active","ModelServing/default/resumed":"Active","ModelServing/default/starving":"Active","use:ModelServing/default/blocking":"Busy","use:ModelServing/default/busy":"Busy","use:ModelServing/default/large":"Wanted
      2027-01-04T15:06:10.599683077Z","use:ModelServing/default/paused":"Wanted 2027-01-04T15:06:12.427987047Z","use:ModelServing/default/resumed":"Busy","use:ModelServing/default/starving":"Wanted
      2027-01-04T15:06:00.681720204Z"},"load":{},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-04T15:05:58Z"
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
  uid: 4f1247df-0e0b-41a8-a586-2ebe7f18eada
spec:
  holderIdentity: 75b330b0-f799-4c41-9913-158d6facb0da
  leaseDurationSeconds: 300
  renewTime: "2027-01-04T15:06:12.438051Z"
