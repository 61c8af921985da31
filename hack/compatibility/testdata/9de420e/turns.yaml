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
  creationTimestamp: "2027-01-04T14:58:27Z"
  generation: 1
  name: gangway
  uid: 11e2c164-eebe-40e1-b3fd-0789ce94738c
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T14:58:30Z"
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
  creationTimestamp: "2027-01-04T14:58:27Z"
  generation: 1
  name: llm
  namespace: default
  uid: 934269fa-a8f6-46fb-b21b-4166b6441054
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
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 9
    conditions:
    - lastTransitionTime: "2027-01-04T14:58:30Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-04T14:58:30Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:30Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:58:30Z"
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
  creationTimestamp: "2027-01-04T14:58:30Z"
  generation: 1
  name: asked
  namespace: default
  uid: 82ac2d53-9a69-43c9-9674-edd3d94d398a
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
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: no ServingGroup is waiting for revision asked-6996459498
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T14:58:30Z"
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
  creationTimestamp: "2027-01-04T14:58:38Z"
  generation: 1
  name: asking
  namespace: default
  uid: 19217f4a-45a8-40e7-bcde-26d1ee6dcb39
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
  - lastTransitionTime: "2027-01-04T14:58:39Z"
    message: no ServingGroup is waiting for revision asking-6996459498
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:58:42Z"
    message: 'the model is scaled to zero: requests are waiting for it, but other
      models have been asked to yield their GPUs'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:58:42Z"
    message: 'the model is scaled to zero: requests are waiting for it, but other
      models have been asked to yield their GPUs'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:58:39Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:58:39Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T14:58:38Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T14:58:42Z"
    message: 'the model is scaled to zero: requests are waiting for it, but other
      models have been asked to yield their GPUs'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T14:58:42Z"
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
  creationTimestamp: "2027-01-04T14:58:30Z"
  generation: 1
  name: busy
  namespace: default
  uid: 9f100d83-9aa1-44b0-bf1a-916e3fb72162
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
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: no ServingGroup is waiting for revision busy-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T14:58:30Z"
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
  creationTimestamp: "2027-01-04T14:58:31Z"
  generation: 1
  name: delayed
  namespace: default
  uid: 683302c4-207f-40b7-ae22-b61fcafbe273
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
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: no ServingGroup is waiting for revision delayed-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:58:32Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:58:32Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T14:58:32Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T14:58:32Z"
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
  creationTimestamp: "2027-01-04T14:59:00Z"
  generation: 1
  name: early
  namespace: default
  uid: a0703e8b-944b-48a0-9f28-55fdcbf010ae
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
  - lastTransitionTime: "2027-01-04T14:59:00Z"
    message: no ServingGroup is waiting for revision early-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:59:01Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:59:01Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:59:00Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:59:00Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T14:59:00Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T14:59:01Z"
    message: 'the model is scaled to zero: requests are waiting for it, but the GPUs
      that it needs are in use by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T14:59:01Z"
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
  creationTimestamp: "2027-01-04T14:58:30Z"
  generation: 1
  name: gave-way
  namespace: default
  uid: 116f6e22-238c-418c-9979-70572c33900a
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
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: no ServingGroup is waiting for revision gave-way-56c84d9499
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: 'the model is scaled to zero: it yielded its GPUs to another model; a
      new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:59:02Z"
    message: Pod "gave-way-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:58:31Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T14:58:30Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T14:59:02Z"
    message: Pod "gave-way-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-04T14:59:02Z"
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
  - createdUntil: "2027-01-04T14:58:30Z"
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
  creationTimestamp: "2027-01-04T14:58:35Z"
  generation: 1
  name: next
  namespace: default
  uid: cf1826ee-bfa8-48ce-bac4-4b4607d76a12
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
  - lastTransitionTime: "2027-01-04T14:58:35Z"
    message: no ServingGroup is waiting for revision next-56c84d9499
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:58:38Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:58:38Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:58:35Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:58:36Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T14:58:35Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T14:58:38Z"
    message: 'the model is scaled to zero: it is being swapped in and scales up when
      the Pods of other models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T14:58:38Z"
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
  creationTimestamp: "2027-01-04T14:58:32Z"
  generation: 1
  name: unneeded
  namespace: default
  uid: 420ebc6c-be93-45e5-a1c8-6677aa6081f1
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
  - lastTransitionTime: "2027-01-04T14:58:32Z"
    message: no ServingGroup is waiting for revision unneeded-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:58:35Z"
    message: 'the model is scaled to zero: there was no capacity for it and no requests
      are waiting; a new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T14:58:35Z"
    message: 'the model is scaled to zero: there was no capacity for it and no requests
      are waiting; a new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:58:32Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:58:32Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T14:58:32Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T14:58:35Z"
    message: 'the model is scaled to zero: there was no capacity for it and no requests
      are waiting; a new request scales it up once GPUs are available'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-04T14:58:35Z"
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
  creationTimestamp: "2027-01-04T14:58:42Z"
  generation: 1
  name: woken
  namespace: default
  uid: f77ab7db-674a-40d3-83b1-a6e8ece6b6de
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
  - lastTransitionTime: "2027-01-04T14:58:42Z"
    message: no ServingGroup is waiting for revision woken-79457995dd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T14:59:01Z"
    message: '0 of 1 ServingGroups are available: Pod "woken-0-server-0-0": scheduler
      "default-scheduler" has not processed it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T14:59:01Z"
    message: 'Pod "woken-0-server-0-0": scheduler "default-scheduler" has not processed
      it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T14:58:42Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T14:58:42Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T14:58:42Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T14:59:01Z"
    message: 'Pod "woken-0-server-0-0": scheduler "default-scheduler" has not processed
      it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-04T14:59:01Z"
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
      time: "2027-01-04T14:59:01Z"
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
  creationTimestamp: "2027-01-04T14:58:31Z"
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
    uid: 82ac2d53-9a69-43c9-9674-edd3d94d398a
  uid: c086c99e-e530-4b0a-b69f-8e96710bed95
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
  creationTimestamp: "2027-01-04T14:58:39Z"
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
    uid: 19217f4a-45a8-40e7-bcde-26d1ee6dcb39
  uid: 6d5fdb47-131a-477e-a132-3d137c8f57fe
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
  creationTimestamp: "2027-01-04T14:58:30Z"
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
    uid: 9f100d83-9aa1-44b0-bf1a-916e3fb72162
  uid: 22342a8c-5a7f-4993-bf61-7f3faa9e39c6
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
  creationTimestamp: "2027-01-04T14:58:31Z"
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
    uid: 683302c4-207f-40b7-ae22-b61fcafbe273
  uid: 3d0906bf-e258-44a0-ba3c-73ed0906a60d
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
  creationTimestamp: "2027-01-04T14:59:00Z"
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
    uid: a0703e8b-944b-48a0-9f28-55fdcbf010ae
  uid: 4bd3ff3f-d1d9-402e-a47e-0e23547a98b6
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
  creationTimestamp: "2027-01-04T14:58:30Z"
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
    uid: 116f6e22-238c-418c-9979-70572c33900a
  uid: 261d1c55-f764-40c3-afd5-aa6f9db48d1f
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
  creationTimestamp: "2027-01-04T14:58:35Z"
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
    uid: cf1826ee-bfa8-48ce-bac4-4b4607d76a12
  uid: 8deec6cb-b0ae-42d3-893e-2b44d2161f74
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
  creationTimestamp: "2027-01-04T14:58:32Z"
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
    uid: 420ebc6c-be93-45e5-a1c8-6677aa6081f1
  uid: fa029f21-880b-4b5f-a761-2190e0d4e61c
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
  creationTimestamp: "2027-01-04T14:58:42Z"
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
    uid: f77ab7db-674a-40d3-83b1-a6e8ece6b6de
  uid: de9ddb62-7b63-457a-9ebe-a99cc3c05b1a
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T14:58:31Z"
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
    uid: 82ac2d53-9a69-43c9-9674-edd3d94d398a
  uid: 2d7fc455-cada-4cd8-afd5-c7bd178b89cf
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
    - lastTransitionTime: "2027-01-04T14:58:31Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:31Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:58:31Z"
      message: its GPUs are reserved for a waiting model, so its new requests are
        buffered until it is swapped out and back in, or the reservation ends
      observedGeneration: 1
      reason: Spare
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T14:58:31Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T14:59:47Z"
      message: '{"began":"2027-01-04T14:59:47.300816407Z","for":"2027-01-04T14:59:47.238997922Z"}'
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
  creationTimestamp: "2027-01-04T14:58:39Z"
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
    uid: 19217f4a-45a8-40e7-bcde-26d1ee6dcb39
  uid: c8eccf3d-0aec-4042-90ff-a0900fc51c52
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
    - lastTransitionTime: "2027-01-04T14:58:39Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:39Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:58:39Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T14:58:42Z"
      message: requests are waiting for it, but other models have been asked to yield
        their GPUs
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T14:58:42Z"
      message: '{"began":"2027-01-04T14:59:47.300816407Z","waitsSince":"2027-01-04T14:59:47.238997922Z","cause":{"text":"other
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
  creationTimestamp: "2027-01-04T14:58:30Z"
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
    uid: 9f100d83-9aa1-44b0-bf1a-916e3fb72162
  uid: f689d127-8b6a-442a-a0ee-bbbdd48e36e9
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
    - lastTransitionTime: "2027-01-04T14:58:30Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:30Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:58:30Z"
      message: proxy Pod default/data-plane has not yet observed it serving for 24h0m0s
        without a request
      observedGeneration: 1
      reason: ReportMissing
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T14:58:30Z"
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
  creationTimestamp: "2027-01-04T14:58:31Z"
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
    uid: 683302c4-207f-40b7-ae22-b61fcafbe273
  uid: 51815726-b037-412f-a45c-7e43123558f6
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
    - lastTransitionTime: "2027-01-04T14:58:31Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:31Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:58:31Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T14:58:32Z"
      message: 'requests are waiting for it, but the GPUs that it needs are in use
        by a busy model: ms/busy'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T14:58:32Z"
      message: '{"began":"2027-01-04T14:59:01.637839172Z","waitsSince":"2027-01-04T14:59:01.408225685Z","cause":{"text":"the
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
  creationTimestamp: "2027-01-04T14:59:00Z"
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
    uid: a0703e8b-944b-48a0-9f28-55fdcbf010ae
  uid: 527c10e8-c66d-42ba-8741-66381fcb445d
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
    - lastTransitionTime: "2027-01-04T14:59:00Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:59:00Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:59:01Z"
      message: 'requests are waiting for it, but the GPUs that it needs are in use
        by a busy model: ms/busy'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T14:59:00Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T14:59:01Z"
      message: '{"began":"2027-01-04T14:59:01.207045122Z","waitsSince":"2027-01-04T14:59:01.169609798Z","cause":{"text":"the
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
  creationTimestamp: "2027-01-04T14:58:30Z"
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
    uid: 116f6e22-238c-418c-9979-70572c33900a
  uid: 6553c189-3f05-46d7-b4fb-5812e4aadc0a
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
    - lastTransitionTime: "2027-01-04T14:58:31Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:31Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:59:02Z"
      message: it yielded its GPUs to another model; a new request scales it up once
        GPUs are available
      observedGeneration: 1
      reason: GaveWay
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T14:58:31Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T14:59:02Z"
      message: '{"began":"2027-01-04T14:59:02.443088049Z","for":"2027-01-04T14:59:01.968965589Z"}'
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
  creationTimestamp: "2027-01-04T14:58:35Z"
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
    uid: cf1826ee-bfa8-48ce-bac4-4b4607d76a12
  uid: c609586d-2da5-4371-aa7a-d65c02b1a34a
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
    - lastTransitionTime: "2027-01-04T14:58:35Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:35Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:58:36Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T14:58:38Z"
      message: it is being swapped in and scales up when the Pods of other models
        have stopped
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T14:58:38Z"
      message: '{"began":"2027-01-04T14:59:02.443088049Z","waitsSince":"2027-01-04T14:59:01.968965589Z","helped":"2027-01-04T14:59:02.443088049Z"}'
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
  creationTimestamp: "2027-01-04T14:58:32Z"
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
    uid: 420ebc6c-be93-45e5-a1c8-6677aa6081f1
  uid: b9cb0aed-67d6-4555-9be1-ba3ec0fbdfec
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
    - lastTransitionTime: "2027-01-04T14:58:32Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:32Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:58:32Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T14:58:35Z"
      message: there was no capacity for it and no requests are waiting; a new request
        scales it up once GPUs are available
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T14:58:35Z"
      message: '{"began":"2027-01-04T14:58:35.161208963Z"}'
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
  creationTimestamp: "2027-01-04T14:58:42Z"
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
    uid: f77ab7db-674a-40d3-83b1-a6e8ece6b6de
  uid: 6e8b5ba1-10c7-4da7-b167-a653d6742fe7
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
    - lastTransitionTime: "2027-01-04T14:58:42Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T14:58:42Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T14:58:42Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-04T14:59:01Z"
      message: it is waiting for the scheduler
      observedGeneration: 1
      reason: Active
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-04T14:58:45Z"
      message: '{"began":"2027-01-04T14:59:01.866792955Z","waitsSince":"2027-01-04T14:59:01.726119181Z"}'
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
  creationTimestamp: "2027-01-04T14:58:31Z"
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
    uid: 82ac2d53-9a69-43c9-9674-edd3d94d398a
  uid: 7d48a7a6-b02f-4ff9-9093-ae66264f677f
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
    lastTransitionTime: "2027-01-04T14:58:31Z"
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
  creationTimestamp: "2027-01-04T14:58:30Z"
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
    uid: 9f100d83-9aa1-44b0-bf1a-916e3fb72162
  uid: 261d2b5d-7257-4f11-a6ce-840a27ae04e0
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
    lastTransitionTime: "2027-01-04T14:58:30Z"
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
    gangway.dev/served-until: "2027-01-04T14:59:02Z"
  creationTimestamp: "2027-01-04T14:58:30Z"
  deletionGracePeriodSeconds: 31
  deletionTimestamp: "2027-01-04T15:00:18Z"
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
    uid: 116f6e22-238c-418c-9979-70572c33900a
  uid: a0c5e543-4760-49d2-bec4-122f91711e5a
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
    lastTransitionTime: "2027-01-04T14:58:31Z"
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
  creationTimestamp: "2027-01-04T14:59:01Z"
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
    uid: f77ab7db-674a-40d3-83b1-a6e8ece6b6de
  uid: f94da97d-74a5-4c80-a34d-b85a021ee060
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
  creationTimestamp: "2027-01-04T14:58:31Z"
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
    uid: 82ac2d53-9a69-43c9-9674-edd3d94d398a
  uid: c13aeec6-41e8-464f-8769-3e32184ece4a
spec:
  clusterIP: 10.0.0.140
  clusterIPs:
  - 10.0.0.140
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
  creationTimestamp: "2027-01-04T14:58:39Z"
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
    uid: 19217f4a-45a8-40e7-bcde-26d1ee6dcb39
  uid: d7ddde2d-0bec-4aaf-be0f-70afca1f1c4e
spec:
  clusterIP: 10.0.0.61
  clusterIPs:
  - 10.0.0.61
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
  creationTimestamp: "2027-01-04T14:58:30Z"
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
    uid: 9f100d83-9aa1-44b0-bf1a-916e3fb72162
  uid: f6e6fd62-8d31-4b4f-8012-24e1fd47686e
spec:
  clusterIP: 10.0.0.226
  clusterIPs:
  - 10.0.0.226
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
  creationTimestamp: "2027-01-04T14:58:31Z"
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
    uid: 683302c4-207f-40b7-ae22-b61fcafbe273
  uid: a768dacb-816d-4f58-bef4-111798c2d06a
spec:
  clusterIP: 10.0.0.188
  clusterIPs:
  - 10.0.0.188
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
  creationTimestamp: "2027-01-04T14:59:00Z"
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
    uid: a0703e8b-944b-48a0-9f28-55fdcbf010ae
  uid: e2dbb4f6-2fe6-4dcb-bfdd-493e0a1553f1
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
  creationTimestamp: "2027-01-04T14:58:30Z"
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
    uid: 116f6e22-238c-418c-9979-70572c33900a
  uid: 924c7711-9b2c-4dd8-83a8-5e6e3753a9e2
spec:
  clusterIP: 10.0.0.227
  clusterIPs:
  - 10.0.0.227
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
    gangway.dev/applied: 424844242a47f72e
  creationTimestamp: "2027-01-04T14:58:30Z"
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
    uid: 934269fa-a8f6-46fb-b21b-4166b6441054
  uid: 35e2bc5e-9146-46dc-9c70-725ae6bd6652
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.22
  clusterIPs:
  - 10.0.0.22
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 32280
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
  creationTimestamp: "2027-01-04T14:58:35Z"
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
    uid: cf1826ee-bfa8-48ce-bac4-4b4607d76a12
  uid: fce6f287-5460-4142-b1fc-99f80f7012f1
spec:
  clusterIP: 10.0.0.30
  clusterIPs:
  - 10.0.0.30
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
  creationTimestamp: "2027-01-04T14:58:32Z"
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
    uid: 420ebc6c-be93-45e5-a1c8-6677aa6081f1
  uid: c21eb9cb-c103-4b54-81fc-17bd58c482f4
spec:
  clusterIP: 10.0.0.252
  clusterIPs:
  - 10.0.0.252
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
  creationTimestamp: "2027-01-04T14:58:42Z"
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
    uid: f77ab7db-674a-40d3-83b1-a6e8ece6b6de
  uid: 35eaa18d-d9b2-4555-9a02-4da76c4b92b3
spec:
  clusterIP: 10.0.0.36
  clusterIPs:
  - 10.0.0.36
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
    uid: 7d48a7a6-b02f-4ff9-9093-ae66264f677f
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
    uid: 261d2b5d-7257-4f11-a6ce-840a27ae04e0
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
    gangway.dev/data-plane: '{"version":"73100e595084d36d","healthy":true,"demand":{"ModelServing/default/asked":"Unknown","ModelServing/default/asking":"Active","ModelServing/default/busy":"Unknown","ModelServing/default/delayed":"Active","ModelServing/default/early":"Active","ModelServing/default/gave-way":"Unknown","ModelServing/default/next":"Active","ModelServing/default/unneeded":"Unknown","ModelServing/default/woken":"Active","use:ModelServing/default/asked":"Released
      2027-01-04T14:58:31.404018977Z","use:ModelServing/default/asking":"Wanted 2027-01-04T14:59:47.238997922Z","use:ModelServing/default/busy":"Busy","use:ModelServing/default/delayed":"Wanted
      2027-01-04T14:59:01.408225685Z","use:ModelServing/default/early":"Wanted 2027-01-04T14:59:01.169609798Z","use:ModelServing/default/gave-way":"Released
      2027-01-04T14:58:31.289960114Z","use:ModelServing/default/next":"Wanted 2027-01-04T14:59:01.968965589Z","use:ModelServing/default/unneeded":"Quiet","use:ModelServing/default/woken":"Wanted
      2027-01-04T14:59:01.726119181Z"},"load":{},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-04T14:58:30Z"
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
  uid: 35c2bb27-eb77-4ec6-9166-3e3401e0259f
spec:
  holderIdentity: fbe07355-ab3e-40aa-bb0c-8d3474f7c5ac
  leaseDurationSeconds: 300
  renewTime: "2027-01-04T14:59:47.437659Z"
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"bf7387f31ca2a027","healthy":true,"demand":{"ModelServing/default/asked":"Unknown","ModelServing/default/asking":"Unknown","ModelServing/default/busy":"Unknown","ModelServing/default/delayed":"Active","ModelServing/default/early":"Active","ModelServing/default/gave-way":"Unknown","ModelServing/default/next":"Active","ModelServing/default/unneeded":"Unknown","ModelServing/default/woken":"Active","use:ModelServing/default/asked":"Spare
      2027-01-04T14:58:31.404018977Z","use:ModelServing/default/asking":"Quiet","use:ModelServing/default/busy":"Busy","use:ModelServing/default/delayed":"Wanted
      2027-01-04T14:59:01.408225685Z","use:ModelServing/default/early":"Wanted 2027-01-04T14:59:01.169609798Z","use:ModelServing/default/gave-way":"Released
      2027-01-04T14:58:31.289960114Z","use:ModelServing/default/next":"Wanted 2027-01-04T14:59:01.968965589Z","use:ModelServing/default/unneeded":"Quiet","use:ModelServing/default/woken":"Wanted
      2027-01-04T14:59:01.726119181Z"},"load":{},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-04T14:58:30Z"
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
  renewTime: "2027-01-04T14:59:02.985367Z"
