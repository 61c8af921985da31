# Written by hack/record-release.sh
---
apiVersion: v1
kind: Node
metadata:
  labels:
    kubernetes.io/hostname: free
  name: free
  uid: free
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
    kubernetes.io/hostname: handover
  name: handover
  uid: handover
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
    kubernetes.io/hostname: line
  name: line
  uid: line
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
    kubernetes.io/hostname: question
  name: question
  uid: question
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
  creationTimestamp: "2027-01-10T03:05:57Z"
  generation: 1
  name: gangway
  uid: cddff094-5261-45d8-90bd-026d784a8de2
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:06:12Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:06:12Z"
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
  creationTimestamp: "2027-01-10T03:05:57Z"
  generation: 1
  name: llm
  namespace: default
  uid: 850f4a44-4089-49ed-934b-54986bdfc679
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
  - lastTransitionTime: "2027-01-10T03:06:06Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:06:06Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-10T03:06:06Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 9
    conditions:
    - lastTransitionTime: "2027-01-10T03:06:06Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-10T03:06:06Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:06:06Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:06:06Z"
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
  creationTimestamp: "2027-01-10T03:06:11Z"
  generation: 1
  name: asked
  namespace: default
  uid: 82f86974-c5c8-47bc-b627-ea687f250197
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - asked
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
            kubernetes.io/hostname: question
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-10T03:06:14Z"
    message: no ServingGroup is waiting for revision asked-6996459498
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:06:18Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:06:18Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:06:14Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:06:16Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:06:11Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:06:18Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:06:14Z"
    message: 'the model is not scaled to zero: its GPUs are reserved for a waiting
      model, so its new requests are buffered until it is swapped out and back in,
      or the reservation ends'
    observedGeneration: 1
    reason: Awake
    status: "False"
    type: Asleep
  currentReplicas: 1
  currentRevision: asked-6996459498
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - asked
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=asked,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: asked-6996459498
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
  updateRevision: asked-6996459498
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:06:51Z"
  generation: 1
  name: asking
  namespace: default
  uid: 53e8b39f-2bcb-4ce3-b517-46302950d819
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - asking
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
            kubernetes.io/hostname: question
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:06:51Z"
    message: no ServingGroup is waiting for revision asking-6996459498
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:07:00Z"
    message: 'the model is scaled to zero: requests are waiting for it, but other
      models have been asked to yield their GPUs'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:07:02Z"
    message: 'the model is scaled to zero: requests are waiting for it, but other
      models have been asked to yield their GPUs'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:06:51Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:06:53Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:06:51Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:07:02Z"
    message: 'the model is scaled to zero: requests are waiting for it, but other
      models have been asked to yield their GPUs'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:07:00Z"
    message: 'the model is scaled to zero: requests are waiting for it, but other
      models have been asked to yield their GPUs'
    observedGeneration: 1
    reason: WaitingForTurn
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: asking-6996459498
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - asking
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=asking,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: asking-6996459498
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:06:08Z"
  generation: 1
  name: busy
  namespace: default
  uid: d8862f2f-36fb-4cab-854d-5a4617f1d5e2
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
            kubernetes.io/hostname: line
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-10T03:06:10Z"
    message: no ServingGroup is waiting for revision busy-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:06:14Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:06:14Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:06:10Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:06:13Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:06:08Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:06:14Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:06:10Z"
    message: 'the model is not scaled to zero: proxy Pod default/data-plane has not
      yet observed it serving for 24h0m0s without a request'
    observedGeneration: 1
    reason: Awake
    status: "False"
    type: Asleep
  currentReplicas: 1
  currentRevision: busy-5dc7679c84
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - busy
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=busy,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: busy-5dc7679c84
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
  updateRevision: busy-5dc7679c84
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:06:27Z"
  generation: 1
  name: delayed
  namespace: default
  uid: 1c08a55d-c0db-4b24-b44c-33cbd1b473dd
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - delayed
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
            kubernetes.io/hostname: line
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:06:28Z"
    message: no ServingGroup is waiting for revision delayed-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:06:34Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:06:35Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:06:28Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:06:29Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:06:27Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:06:35Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:06:34Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: WaitingForTurn
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: delayed-5dc7679c84
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - delayed
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=delayed,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: delayed-5dc7679c84
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:06:19Z"
  generation: 1
  name: early
  namespace: default
  uid: 39bddb46-4298-4318-9f4b-98c3a75644b3
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - early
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
            kubernetes.io/hostname: line
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:06:20Z"
    message: no ServingGroup is waiting for revision early-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:06:27Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:06:27Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:06:20Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:06:21Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:06:19Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:06:27Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:06:27Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: WaitingForTurn
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: early-5dc7679c84
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - early
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=early,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: early-5dc7679c84
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:06:10Z"
  generation: 1
  name: gave-way
  namespace: default
  uid: c363e021-0c5a-41af-a721-d389197a43c2
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - gave-way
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
            kubernetes.io/hostname: handover
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:06:12Z"
    message: no ServingGroup is waiting for revision gave-way-56c84d9499
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:06:16Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:07:45Z"
    message: Pod "gave-way-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:06:12Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:06:14Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:06:10Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:07:45Z"
    message: Pod "gave-way-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:07:45Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: GaveWay
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: gave-way-56c84d9499
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - gave-way
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=gave-way,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: gave-way-56c84d9499
  observedGeneration: 1
  pluginsRecorded: true
  removals:
  - createdUntil: "2027-01-10T03:06:13Z"
    group: gave-way-0
    reason: ScaleDown
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: gave-way-56c84d9499
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:06:43Z"
  generation: 1
  name: next
  namespace: default
  uid: dff8d2dd-c43b-46a8-af25-7d55346dc9f7
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - next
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
            kubernetes.io/hostname: handover
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:06:43Z"
    message: no ServingGroup is waiting for revision next-56c84d9499
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:06:50Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:06:51Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:06:43Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:06:44Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:06:43Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:06:51Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:06:50Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: WaitingForTurn
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: next-56c84d9499
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - next
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=next,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: next-56c84d9499
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:06:35Z"
  generation: 1
  name: unneeded
  namespace: default
  uid: ceb62ae0-3fb8-4c27-b340-47ece8c80cfd
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - unneeded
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
            kubernetes.io/hostname: line
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:06:35Z"
    message: no ServingGroup is waiting for revision unneeded-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:06:42Z"
    message: 'the model is scaled to zero: there was no capacity for it and no requests
      are waiting; a new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:06:43Z"
    message: 'the model is scaled to zero: there was no capacity for it and no requests
      are waiting; a new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:06:35Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:06:36Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:06:35Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:06:43Z"
    message: 'the model is scaled to zero: there was no capacity for it and no requests
      are waiting; a new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:06:42Z"
    message: 'the model is scaled to zero: there was no capacity for it and no requests
      are waiting; a new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: Idle
    status: "True"
    type: Asleep
  currentReplicas: 0
  currentRevision: unneeded-5dc7679c84
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - unneeded
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=unneeded,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: unneeded-5dc7679c84
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:07:01Z"
  generation: 1
  name: woken
  namespace: default
  uid: 8684ffe3-56fe-48fd-a33e-6d7da735cd72
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - woken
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
            kubernetes.io/hostname: free
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:07:03Z"
    message: no ServingGroup is waiting for revision woken-79457995dd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:07:36Z"
    message: '0 of 1 ServingGroups are available: Pod "woken-0-server-0-0": scheduler
      "default-scheduler" has not processed it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-10T03:07:36Z"
    message: 'Pod "woken-0-server-0-0": scheduler "default-scheduler" has not processed
      it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:07:03Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:07:07Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:07:01Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:07:36Z"
    message: 'Pod "woken-0-server-0-0": scheduler "default-scheduler" has not processed
      it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:07:36Z"
    message: 'the model is not scaled to zero: it is waiting for the scheduler'
    observedGeneration: 1
    reason: Awake
    status: "False"
    type: Asleep
  currentReplicas: 1
  currentRevision: woken-79457995dd
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - woken
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=woken,modelserving.volcano.sh/role-id=server-0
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
      templateHash: 79457995dd
      time: "2027-01-10T03:07:36Z"
    wanted:
    - groups: "0"
      replicas: "0"
      role: server
  updateRevision: woken-79457995dd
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
          kubernetes.io/hostname: question
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["asked"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":1,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:06:14Z"
  labels:
    modelserving.volcano.sh/name: asked
    modelserving.volcano.sh/revision: "6996459498"
  name: asked-6996459498
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: asked
    uid: 82f86974-c5c8-47bc-b627-ea687f250197
  uid: dd9247e7-9319-42c6-8b99-26460a03f101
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
          kubernetes.io/hostname: question
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["asking"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":1,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:06:51Z"
  labels:
    modelserving.volcano.sh/name: asking
    modelserving.volcano.sh/revision: "6996459498"
  name: asking-6996459498
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: asking
    uid: 53e8b39f-2bcb-4ce3-b517-46302950d819
  uid: f270dd7b-900f-4635-b8e0-64f5aee46ea4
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
          kubernetes.io/hostname: line
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["busy"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":3600,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:06:11Z"
  labels:
    modelserving.volcano.sh/name: busy
    modelserving.volcano.sh/revision: 5dc7679c84
  name: busy-5dc7679c84
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: busy
    uid: d8862f2f-36fb-4cab-854d-5a4617f1d5e2
  uid: b61bb608-9576-4702-ba36-827d41ec49d9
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
          kubernetes.io/hostname: line
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["delayed"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":1,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:06:28Z"
  labels:
    modelserving.volcano.sh/name: delayed
    modelserving.volcano.sh/revision: 5dc7679c84
  name: delayed-5dc7679c84
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: delayed
    uid: 1c08a55d-c0db-4b24-b44c-33cbd1b473dd
  uid: 10b6f4b6-7b67-45e6-b4a4-910a05f46c42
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
          kubernetes.io/hostname: line
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["early"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":1,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:06:20Z"
  labels:
    modelserving.volcano.sh/name: early
    modelserving.volcano.sh/revision: 5dc7679c84
  name: early-5dc7679c84
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: early
    uid: 39bddb46-4298-4318-9f4b-98c3a75644b3
  uid: 55d1454c-531b-4d4b-aad1-1e019691250d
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
          kubernetes.io/hostname: handover
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["gave-way"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":1,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:06:12Z"
  labels:
    modelserving.volcano.sh/name: gave-way
    modelserving.volcano.sh/revision: 56c84d9499
  name: gave-way-56c84d9499
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gave-way
    uid: c363e021-0c5a-41af-a721-d389197a43c2
  uid: ea1473c2-18c2-4401-9df5-cc989331b35b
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
          kubernetes.io/hostname: handover
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["next"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":1,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:06:43Z"
  labels:
    modelserving.volcano.sh/name: next
    modelserving.volcano.sh/revision: 56c84d9499
  name: next-56c84d9499
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: next
    uid: dff8d2dd-c43b-46a8-af25-7d55346dc9f7
  uid: ab0a2464-884b-4a7b-b009-e0cfb6275939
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
          kubernetes.io/hostname: line
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["unneeded"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":1,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:06:35Z"
  labels:
    modelserving.volcano.sh/name: unneeded
    modelserving.volcano.sh/revision: 5dc7679c84
  name: unneeded-5dc7679c84
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: unneeded
    uid: ceb62ae0-3fb8-4c27-b340-47ece8c80cfd
  uid: c1c89180-8fc2-4b37-986c-8330ecbc0b58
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
          kubernetes.io/hostname: free
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["woken"],"paths":["/v1"],"drainSeconds":1,"scaleToZero":{"idleSeconds":86400,"yieldSeconds":1,"holdSeconds":3600}},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:07:03Z"
  labels:
    modelserving.volcano.sh/name: woken
    modelserving.volcano.sh/revision: 79457995dd
  name: woken-79457995dd
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: woken
    uid: 8684ffe3-56fe-48fd-a33e-6d7da735cd72
  uid: 90d52cdb-0521-43f1-8720-1c73648bf75a
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-10T03:06:15Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: asked
  name: asked
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: asked
    uid: 82f86974-c5c8-47bc-b627-ea687f250197
  uid: 0f3c7785-4af5-4991-b197-ba50bd35dfaa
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
      name: asked
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: asked
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:06:15Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:06:15Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:06:15Z"
      message: its GPUs are reserved for a waiting model, so its new requests are
        buffered until it is swapped out and back in, or the reservation ends
      observedGeneration: 1
      reason: Spare
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:06:16Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:08:34Z"
      message: '{"began":"2027-01-10T03:08:32.839120126Z","for":"2027-01-10T03:08:31.383926224Z"}'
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
  creationTimestamp: "2027-01-10T03:06:52Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: asking
  name: asking
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: asking
    uid: 53e8b39f-2bcb-4ce3-b517-46302950d819
  uid: 8afd1b47-c0fb-451e-930e-5cbfff2cd2c3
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
      name: asking
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: asking
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:06:52Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:06:52Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:06:53Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:07:00Z"
      message: requests are waiting for it, but other models have been asked to yield
        their GPUs
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:07:00Z"
      message: '{"began":"2027-01-10T03:08:32.839120126Z","waitsSince":"2027-01-10T03:08:31.383926224Z","cause":{"text":"other
        models have been asked to yield their GPUs"}}'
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
  creationTimestamp: "2027-01-10T03:06:12Z"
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
    uid: d8862f2f-36fb-4cab-854d-5a4617f1d5e2
  uid: 3515a856-de95-4711-b54a-11915e7ff483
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
    - lastTransitionTime: "2027-01-10T03:06:12Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:06:12Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:06:13Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:06:13Z"
      message: proxy Pod default/data-plane has not yet observed it serving for 24h0m0s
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
  creationTimestamp: "2027-01-10T03:06:28Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: delayed
  name: delayed
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: delayed
    uid: 1c08a55d-c0db-4b24-b44c-33cbd1b473dd
  uid: a9b55cc1-8ea3-4757-9868-dc72012edc4a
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
      name: delayed
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: delayed
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:06:29Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:06:29Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:06:29Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:06:34Z"
      message: 'requests are waiting for it, but the GPUs that it needs are in use
        by a busy model: ms/busy'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:06:34Z"
      message: '{"began":"2027-01-10T03:07:32.929338911Z","waitsSince":"2027-01-10T03:07:30.731124935Z","cause":{"text":"the
        GPUs that it needs are in use by a busy model: ms/busy"}}'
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
  creationTimestamp: "2027-01-10T03:06:20Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: early
  name: early
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: early
    uid: 39bddb46-4298-4318-9f4b-98c3a75644b3
  uid: 28ee3042-8578-4515-ac73-0a79654bd51b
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
      name: early
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: early
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:06:20Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:06:20Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:06:20Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:06:26Z"
      message: 'requests are waiting for it, but the GPUs that it needs are in use
        by a busy model: ms/busy'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:06:26Z"
      message: '{"began":"2027-01-10T03:07:29.748001719Z","waitsSince":"2027-01-10T03:07:29.505949088Z","cause":{"text":"the
        GPUs that it needs are in use by a busy model: ms/busy"}}'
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
  creationTimestamp: "2027-01-10T03:06:13Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: gave-way
  name: gave-way
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gave-way
    uid: c363e021-0c5a-41af-a721-d389197a43c2
  uid: 740788af-e826-4652-9af0-49f697aebe08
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
      name: gave-way
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: gave-way
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:06:13Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:06:13Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:07:45Z"
      message: it yielded its GPUs to another model; a new request scales it up once
        GPUs are available
      observedGeneration: 1
      reason: GaveWay
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:06:15Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:07:39Z"
      message: '{"began":"2027-01-10T03:07:43.193392514Z","for":"2027-01-10T03:07:36.583326304Z"}'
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
  creationTimestamp: "2027-01-10T03:06:44Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: next
  name: next
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: next
    uid: dff8d2dd-c43b-46a8-af25-7d55346dc9f7
  uid: e989eeee-08bf-487d-8143-4c500ba3029e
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
      name: next
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: next
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:06:44Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:06:44Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:06:44Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:06:50Z"
      message: it is being swapped in and scales up when the Pods of other models
        have stopped
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:06:50Z"
      message: '{"began":"2027-01-10T03:07:43.193392514Z","waitsSince":"2027-01-10T03:07:36.583326304Z","helped":"2027-01-10T03:07:43.193392514Z"}'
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
  creationTimestamp: "2027-01-10T03:06:36Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: unneeded
  name: unneeded
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: unneeded
    uid: ceb62ae0-3fb8-4c27-b340-47ece8c80cfd
  uid: 14d8b342-40fd-4fa6-974c-174071984849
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
      name: unneeded
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: unneeded
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:06:36Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:06:36Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:06:36Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:06:42Z"
      message: there was no capacity for it and no requests are waiting; a new request
        scales it up once GPUs are available
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:06:42Z"
      message: '{"began":"2027-01-10T03:06:42.191186484Z"}'
      observedGeneration: 1
      reason: Unneeded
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
  creationTimestamp: "2027-01-10T03:07:04Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: woken
  name: woken
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: woken
    uid: 8684ffe3-56fe-48fd-a33e-6d7da735cd72
  uid: 4ca1b06f-102c-4344-a2dc-a28352d2ce7b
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
      name: woken
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: woken
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:07:04Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:07:04Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:07:05Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-10T03:07:36Z"
      message: it is waiting for the scheduler
      observedGeneration: 1
      reason: Active
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-10T03:07:13Z"
      message: '{"began":"2027-01-10T03:07:35.157629064Z","waitsSince":"2027-01-10T03:07:33.779067842Z"}'
      observedGeneration: 1
      reason: Woken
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
  creationTimestamp: "2027-01-10T03:06:14Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: asked-0
    modelserving.volcano.sh/name: asked
    modelserving.volcano.sh/revision: "6996459498"
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 75cdc95d46
  name: asked-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: asked
    uid: 82f86974-c5c8-47bc-b627-ea687f250197
  uid: 57459d22-294d-42de-ba7a-43be52fe365e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: asked-0-server-0-0.default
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
  nodeName: question
  nodeSelector:
    kubernetes.io/hostname: question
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
    lastTransitionTime: "2027-01-10T03:06:17Z"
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
  creationTimestamp: "2027-01-10T03:06:12Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: busy-0
    modelserving.volcano.sh/name: busy
    modelserving.volcano.sh/revision: 5dc7679c84
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5ddff65d44
  name: busy-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: busy
    uid: d8862f2f-36fb-4cab-854d-5a4617f1d5e2
  uid: 621192d4-94b3-4da4-b8b0-8cd6b9a9a25c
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
  nodeName: line
  nodeSelector:
    kubernetes.io/hostname: line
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
    lastTransitionTime: "2027-01-10T03:06:12Z"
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
    gangway.dev/served-until: "2027-01-10T03:07:45Z"
  creationTimestamp: "2027-01-10T03:06:13Z"
  deletionGracePeriodSeconds: 31
  deletionTimestamp: "2027-01-10T03:09:01Z"
  generation: 2
  labels:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: gave-way-0
    modelserving.volcano.sh/name: gave-way
    modelserving.volcano.sh/revision: 56c84d9499
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: c67866f67
  name: gave-way-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gave-way
    uid: c363e021-0c5a-41af-a721-d389197a43c2
  uid: a9f43600-2f62-4b26-9d28-b960b6b72c83
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: gave-way-0-server-0-0.default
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
  nodeName: handover
  nodeSelector:
    kubernetes.io/hostname: handover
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
    lastTransitionTime: "2027-01-10T03:06:15Z"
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
  name: slow-data-plane
  namespace: default
  uid: slow-data-plane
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
  creationTimestamp: "2027-01-10T03:07:36Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: woken-0
    modelserving.volcano.sh/name: woken
    modelserving.volcano.sh/revision: 79457995dd
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7df44b7884
  name: woken-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: woken
    uid: 8684ffe3-56fe-48fd-a33e-6d7da735cd72
  uid: a1a92485-fe5b-4bdb-abd2-447db13fdae8
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: woken-0-server-0-0.default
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
    kubernetes.io/hostname: free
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
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:06:14Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: asked
  name: asked
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: asked
    uid: 82f86974-c5c8-47bc-b627-ea687f250197
  uid: ba94caa8-5352-48ed-8131-f2d4758755eb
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
    modelserving.volcano.sh/name: asked
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:06:51Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: asking
  name: asking
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: asking
    uid: 53e8b39f-2bcb-4ce3-b517-46302950d819
  uid: 83012a27-7801-4afd-a1f5-3bc562caf989
spec:
  clusterIP: 10.0.0.53
  clusterIPs:
  - 10.0.0.53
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
    modelserving.volcano.sh/name: asking
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:06:11Z"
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
    uid: d8862f2f-36fb-4cab-854d-5a4617f1d5e2
  uid: 551382f3-993e-4c84-8e96-ee98958beba7
spec:
  clusterIP: 10.0.0.177
  clusterIPs:
  - 10.0.0.177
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
  creationTimestamp: "2027-01-10T03:06:28Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: delayed
  name: delayed
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: delayed
    uid: 1c08a55d-c0db-4b24-b44c-33cbd1b473dd
  uid: 340d0733-b3a1-439d-916d-3acbf56e3012
spec:
  clusterIP: 10.0.0.39
  clusterIPs:
  - 10.0.0.39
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
    modelserving.volcano.sh/name: delayed
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:06:20Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: early
  name: early
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: early
    uid: 39bddb46-4298-4318-9f4b-98c3a75644b3
  uid: afd5fabc-a5df-4221-a75c-2b5ddf64df33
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
    modelserving.volcano.sh/name: early
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:06:12Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: gave-way
  name: gave-way
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: gave-way
    uid: c363e021-0c5a-41af-a721-d389197a43c2
  uid: 0c6ec5fd-4fc4-408a-bb59-65e929aa2ceb
spec:
  clusterIP: 10.0.0.80
  clusterIPs:
  - 10.0.0.80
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
    modelserving.volcano.sh/name: gave-way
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
    gangway.dev/applied: 9b9ee08ab7ac0425
  creationTimestamp: "2027-01-10T03:06:07Z"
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
    uid: 850f4a44-4089-49ed-934b-54986bdfc679
  uid: 5fb83eb7-2eb6-4d7b-8760-7e025e55bcce
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.29
  clusterIPs:
  - 10.0.0.29
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 32179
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
  creationTimestamp: "2027-01-10T03:06:43Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: next
  name: next
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: next
    uid: dff8d2dd-c43b-46a8-af25-7d55346dc9f7
  uid: 1cd23eda-155a-4292-9703-6f480b95dc25
spec:
  clusterIP: 10.0.0.168
  clusterIPs:
  - 10.0.0.168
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
    modelserving.volcano.sh/name: next
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:06:35Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: unneeded
  name: unneeded
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: unneeded
    uid: ceb62ae0-3fb8-4c27-b340-47ece8c80cfd
  uid: f2b65a3b-f843-4fd2-a1d3-7bdc8ef1f1ec
spec:
  clusterIP: 10.0.0.104
  clusterIPs:
  - 10.0.0.104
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
    modelserving.volcano.sh/name: unneeded
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:07:03Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: woken
  name: woken
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: woken
    uid: 8684ffe3-56fe-48fd-a33e-6d7da735cd72
  uid: fd71f523-f7aa-42db-abe2-95a8830b2fb9
spec:
  clusterIP: 10.0.0.151
  clusterIPs:
  - 10.0.0.151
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
    modelserving.volcano.sh/name: woken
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
    name: asked-0-server-0-0
    namespace: default
    uid: 57459d22-294d-42de-ba7a-43be52fe365e
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: asked
  name: asked
  namespace: default
  uid: asked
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
    name: busy-0-server-0-0
    namespace: default
    uid: 621192d4-94b3-4da4-b8b0-8cd6b9a9a25c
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
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"598daf8b7614b9e2","healthy":true,"demand":{"ModelServing/default/asked":"Unknown","ModelServing/default/asking":"Active","ModelServing/default/busy":"Unknown","ModelServing/default/delayed":"Active","ModelServing/default/early":"Active","ModelServing/default/gave-way":"Unknown","ModelServing/default/next":"Active","ModelServing/default/unneeded":"Unknown","ModelServing/default/woken":"Active","use:ModelServing/default/asked":"Released
      2027-01-10T03:06:18.507562426Z","use:ModelServing/default/asking":"Wanted 2027-01-10T03:08:31.383926224Z","use:ModelServing/default/busy":"Busy","use:ModelServing/default/delayed":"Wanted
      2027-01-10T03:07:30.731124935Z","use:ModelServing/default/early":"Wanted 2027-01-10T03:07:29.505949088Z","use:ModelServing/default/gave-way":"Released
      2027-01-10T03:06:16.671211019Z","use:ModelServing/default/next":"Wanted 2027-01-10T03:07:36.583326304Z","use:ModelServing/default/unneeded":"Quiet","use:ModelServing/default/woken":"Wanted
      2027-01-10T03:07:33.779067842Z"},"load":{},"reportsLoad":true,"recordsKeyUse":true,"features":["gangway.dev/filter/token-policy-listed-users","gangway.dev/free-models","gangway.dev/request-parameters","gangway.dev/max-output-tokens"],"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-10T03:06:08Z"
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
  uid: 2d6d75d9-2506-4485-9773-501f1dd19e5f
spec:
  holderIdentity: 416706e8-9deb-4715-bb13-e73793a5903d
  leaseDurationSeconds: 300
  renewTime: "2027-01-10T03:08:36.582430Z"
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"219899b9e624da7d","healthy":true,"demand":{"ModelServing/default/asked":"Unknown","ModelServing/default/asking":"Unknown","ModelServing/default/busy":"Unknown","ModelServing/default/delayed":"Active","ModelServing/default/early":"Active","ModelServing/default/gave-way":"Unknown","ModelServing/default/next":"Active","ModelServing/default/unneeded":"Unknown","ModelServing/default/woken":"Active","use:ModelServing/default/asked":"Spare
      2027-01-10T03:06:18.507562426Z","use:ModelServing/default/asking":"Quiet","use:ModelServing/default/busy":"Busy","use:ModelServing/default/delayed":"Wanted
      2027-01-10T03:07:30.731124935Z","use:ModelServing/default/early":"Wanted 2027-01-10T03:07:29.505949088Z","use:ModelServing/default/gave-way":"Released
      2027-01-10T03:06:16.671211019Z","use:ModelServing/default/next":"Wanted 2027-01-10T03:07:36.583326304Z","use:ModelServing/default/unneeded":"Quiet","use:ModelServing/default/woken":"Wanted
      2027-01-10T03:07:33.779067842Z"},"load":{},"reportsLoad":true,"recordsKeyUse":true,"features":["gangway.dev/filter/token-policy-listed-users","gangway.dev/free-models","gangway.dev/request-parameters","gangway.dev/max-output-tokens"],"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-10T03:06:08Z"
  labels:
    gateway.networking.k8s.io/gateway-class-name: gangway
    gateway.networking.k8s.io/gateway-name: llm
  name: slow-data-plane
  namespace: default
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: slow-data-plane
    uid: slow-data-plane
  uid: lease-of-slow-data-plane
spec:
  holderIdentity: other-replica
  leaseDurationSeconds: 300
  renewTime: "2027-01-10T03:07:46.784850Z"
