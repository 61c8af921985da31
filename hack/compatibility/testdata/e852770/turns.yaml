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
  creationTimestamp: "2027-01-03T00:37:51Z"
  generation: 1
  name: gangway
  uid: 3dbf7104-0ba0-452e-9040-bb949a11f3d0
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:37:58Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:37:58Z"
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
  creationTimestamp: "2027-01-03T00:37:51Z"
  generation: 1
  name: llm
  namespace: default
  uid: bad3ed31-8373-4fc9-932a-08924b82d4b9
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
  - lastTransitionTime: "2027-01-03T00:37:57Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:37:57Z"
    message: Service llm-gangway has the type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-03T00:37:57Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 9
    conditions:
    - lastTransitionTime: "2027-01-03T00:37:57Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-03T00:37:57Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:37:57Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:37:57Z"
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
  creationTimestamp: "2027-01-03T00:37:58Z"
  generation: 1
  name: asked
  namespace: default
  uid: 2c92aeb8-8282-4e69-9aef-759a7a68a0f0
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
  - lastTransitionTime: "2027-01-03T00:37:59Z"
    message: no ServingGroup waits for revision asked-6996459498
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:38:01Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:38:01Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:37:59Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:38:00Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:37:58Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:38:01Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:37:59Z"
    message: 'the model is awake: it is idle, and sleeps when another model needs
      its GPUs, or after 24h0m0s without a request'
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
  updateRevision: asked-6996459498
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:38:04Z"
  generation: 1
  name: asking
  namespace: default
  uid: a885a5a5-89ec-410b-b5e9-7126c6b45bba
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
  - lastTransitionTime: "2027-01-03T00:38:04Z"
    message: no ServingGroup waits for revision asking-6996459498
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:38:06Z"
    message: 'the model sleeps: requests wait for it, but other models are asked to
      give way'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:38:06Z"
    message: 'the model sleeps: requests wait for it, but other models are asked to
      give way'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:38:04Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:38:05Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:38:04Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:38:06Z"
    message: 'the model sleeps: requests wait for it, but other models are asked to
      give way'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:38:06Z"
    message: 'the model sleeps: requests wait for it, but other models are asked to
      give way'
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
  creationTimestamp: "2027-01-03T00:37:58Z"
  generation: 1
  name: busy
  namespace: default
  uid: 3043cc21-47f1-4c25-b82e-85db90d49297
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
  - lastTransitionTime: "2027-01-03T00:37:58Z"
    message: no ServingGroup waits for revision busy-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:37:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:37:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:37:58Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:37:59Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:37:58Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:37:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:37:58Z"
    message: 'the model is awake: data plane default/data-plane has not yet seen it
      serve for 24h0m0s without a request'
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
  updateRevision: busy-5dc7679c84
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:38:25Z"
  generation: 1
  name: delayed
  namespace: default
  uid: fbd0ff05-45d4-4884-883d-3ea2e5792c3c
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
  - lastTransitionTime: "2027-01-03T00:38:25Z"
    message: no ServingGroup waits for revision delayed-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:38:26Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:38:26Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:38:25Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:38:25Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:38:25Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:38:26Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:38:26Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a busy model: ms/busy'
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
  creationTimestamp: "2027-01-03T00:38:24Z"
  generation: 1
  name: early
  namespace: default
  uid: fa1f8df6-54ee-4264-8696-0b0d6fd28c4a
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
  - lastTransitionTime: "2027-01-03T00:38:24Z"
    message: no ServingGroup waits for revision early-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:38:25Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:38:25Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:38:24Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:38:25Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:38:24Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:38:25Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a busy model: ms/busy'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:38:25Z"
    message: 'the model sleeps: requests wait for it, but the GPUs that it needs are
      kept by a busy model: ms/busy'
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
  creationTimestamp: "2027-01-03T00:37:58Z"
  generation: 1
  name: gave-way
  namespace: default
  uid: 72a87c2b-ee88-447e-a49f-191395c33ee1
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
  - lastTransitionTime: "2027-01-03T00:37:58Z"
    message: no ServingGroup waits for revision gave-way-56c84d9499
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:38:01Z"
    message: 'the model sleeps: it gave its GPUs to another model, and the next request
      wakes it'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:38:27Z"
    message: Pod "gave-way-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:37:58Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:37:59Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:37:58Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:38:27Z"
    message: Pod "gave-way-0-server-0-0" is no longer needed and is terminating
    observedGeneration: 1
    reason: PodTerminating
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:38:27Z"
    message: 'the model sleeps: it gave its GPUs to another model, and the next request
      wakes it'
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
  - createdUntil: "2027-01-03T00:37:59Z"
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
  creationTimestamp: "2027-01-03T00:38:03Z"
  generation: 1
  name: next
  namespace: default
  uid: a11e9106-e7d5-4d5a-ae6c-2ecf10fd589a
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
  - lastTransitionTime: "2027-01-03T00:38:03Z"
    message: no ServingGroup waits for revision next-56c84d9499
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:38:04Z"
    message: 'the model sleeps: its turn has come: it wakes when the Pods of other
      models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:38:04Z"
    message: 'the model sleeps: its turn has come: it wakes when the Pods of other
      models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:38:03Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:38:03Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:38:03Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:38:04Z"
    message: 'the model sleeps: its turn has come: it wakes when the Pods of other
      models have stopped'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:38:04Z"
    message: 'the model sleeps: its turn has come: it wakes when the Pods of other
      models have stopped'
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
  creationTimestamp: "2027-01-03T00:38:01Z"
  generation: 1
  name: unneeded
  namespace: default
  uid: 96711c4c-3b78-4bbc-a9d8-ab76ccf60a22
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
  - lastTransitionTime: "2027-01-03T00:38:01Z"
    message: no ServingGroup waits for revision unneeded-5dc7679c84
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:38:02Z"
    message: 'the model sleeps: it found no room, no request waits for it, and the
      next one wakes it'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:38:03Z"
    message: 'the model sleeps: it found no room, no request waits for it, and the
      next one wakes it'
    observedGeneration: 1
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:38:01Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:38:02Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:38:01Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:38:03Z"
    message: 'the model sleeps: it found no room, no request waits for it, and the
      next one wakes it'
    observedGeneration: 1
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:38:02Z"
    message: 'the model sleeps: it found no room, no request waits for it, and the
      next one wakes it'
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
  creationTimestamp: "2027-01-03T00:38:06Z"
  generation: 1
  name: woken
  namespace: default
  uid: d66db4d5-2224-480c-bd1b-8f8fe89c2ef0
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
  - lastTransitionTime: "2027-01-03T00:38:06Z"
    message: no ServingGroup waits for revision woken-79457995dd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:38:26Z"
    message: '0 of 1 ServingGroups are available: Pod "woken-0-server-0-0": scheduler
      "default-scheduler" has not processed it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-03T00:38:26Z"
    message: 'Pod "woken-0-server-0-0": scheduler "default-scheduler" has not processed
      it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:38:06Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:38:07Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:38:06Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:38:26Z"
    message: 'Pod "woken-0-server-0-0": scheduler "default-scheduler" has not processed
      it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:38:26Z"
    message: 'the model is awake: it waits for the scheduler'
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
      time: "2027-01-03T00:38:26Z"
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
  creationTimestamp: "2027-01-03T00:37:59Z"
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
    uid: 2c92aeb8-8282-4e69-9aef-759a7a68a0f0
  uid: c4127c0c-1141-4336-bbf1-47adfd68a89a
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
  creationTimestamp: "2027-01-03T00:38:04Z"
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
    uid: a885a5a5-89ec-410b-b5e9-7126c6b45bba
  uid: 367f865f-2037-4ef6-9501-fc475b2e7330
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
  creationTimestamp: "2027-01-03T00:37:58Z"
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
    uid: 3043cc21-47f1-4c25-b82e-85db90d49297
  uid: f7b40ec9-9fef-4d2d-85d2-80b419c5f33d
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
  creationTimestamp: "2027-01-03T00:38:25Z"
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
    uid: fbd0ff05-45d4-4884-883d-3ea2e5792c3c
  uid: 0c329b58-037a-4751-98d0-090a89dfb97d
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
  creationTimestamp: "2027-01-03T00:38:24Z"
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
    uid: fa1f8df6-54ee-4264-8696-0b0d6fd28c4a
  uid: 031ef290-2a85-4d9e-9434-3a0415bd5eca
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
  creationTimestamp: "2027-01-03T00:37:58Z"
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
    uid: 72a87c2b-ee88-447e-a49f-191395c33ee1
  uid: 2758bde1-d2ec-4479-b519-9f20f23da213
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
  creationTimestamp: "2027-01-03T00:38:03Z"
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
    uid: a11e9106-e7d5-4d5a-ae6c-2ecf10fd589a
  uid: 9a3fbf02-f14f-4b50-b24f-dfffa0259145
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
  creationTimestamp: "2027-01-03T00:38:01Z"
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
    uid: 96711c4c-3b78-4bbc-a9d8-ab76ccf60a22
  uid: 29c950ef-6401-4719-86a1-43d008c209cf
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
  creationTimestamp: "2027-01-03T00:38:06Z"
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
    uid: d66db4d5-2224-480c-bd1b-8f8fe89c2ef0
  uid: 507f6837-c3ed-42b4-8752-038379c3db2d
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-03T00:38:00Z"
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
    uid: 2c92aeb8-8282-4e69-9aef-759a7a68a0f0
  uid: dab0f247-94af-4935-8e8f-316d5147ce28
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
    - lastTransitionTime: "2027-01-03T00:38:00Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:38:00Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:38:00Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:38:01Z"
      message: it is idle, and sleeps when another model needs its GPUs, or after
        24h0m0s without a request
      observedGeneration: 1
      reason: Spare
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:39:12Z"
      message: '{"began":"2027-01-03T00:39:12.223102103Z"}'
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
  creationTimestamp: "2027-01-03T00:38:04Z"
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
    uid: a885a5a5-89ec-410b-b5e9-7126c6b45bba
  uid: 10668954-658d-401e-9c72-e6327f087890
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
    - lastTransitionTime: "2027-01-03T00:38:05Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:38:05Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:38:05Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:38:06Z"
      message: requests wait for it, but other models are asked to give way
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:38:06Z"
      message: '{"began":"2027-01-03T00:39:12.223102103Z","waitsSince":"2027-01-03T00:39:12.170664896Z"}'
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
  creationTimestamp: "2027-01-03T00:37:59Z"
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
    uid: 3043cc21-47f1-4c25-b82e-85db90d49297
  uid: 02073777-b5b5-44d4-aa28-8e869a9fd1a2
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
    - lastTransitionTime: "2027-01-03T00:37:59Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:37:59Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:37:59Z"
      message: data plane default/data-plane has not yet seen it serve for 24h0m0s
        without a request
      observedGeneration: 1
      reason: ReportMissing
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:37:59Z"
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
  creationTimestamp: "2027-01-03T00:38:25Z"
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
    uid: fbd0ff05-45d4-4884-883d-3ea2e5792c3c
  uid: 0d29b3e2-3a8f-4ff6-9598-9f693789648c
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
    - lastTransitionTime: "2027-01-03T00:38:25Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:38:25Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:38:25Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:38:26Z"
      message: 'requests wait for it, but the GPUs that it needs are kept by a busy
        model: ms/busy'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:38:26Z"
      message: '{"began":"2027-01-03T00:38:26.596751019Z","waitsSince":"2027-01-03T00:38:26.448558634Z"}'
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
  creationTimestamp: "2027-01-03T00:38:24Z"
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
    uid: fa1f8df6-54ee-4264-8696-0b0d6fd28c4a
  uid: c1eb2e77-e401-49df-9c7d-9d193762f0be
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
    - lastTransitionTime: "2027-01-03T00:38:25Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:38:25Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:38:25Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:38:25Z"
      message: 'requests wait for it, but the GPUs that it needs are kept by a busy
        model: ms/busy'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:38:25Z"
      message: '{"began":"2027-01-03T00:38:26.280220566Z","waitsSince":"2027-01-03T00:38:26.236957639Z"}'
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
  creationTimestamp: "2027-01-03T00:37:59Z"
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
    uid: 72a87c2b-ee88-447e-a49f-191395c33ee1
  uid: 3822b3d6-aacb-4bbe-95e7-48aa1a7d1996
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
    - lastTransitionTime: "2027-01-03T00:37:59Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:37:59Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:37:59Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:38:27Z"
      message: it gave its GPUs to another model, and the next request wakes it
      observedGeneration: 1
      reason: GaveWay
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:38:27Z"
      message: '{"began":"2027-01-03T00:38:27.2333403Z","for":"2027-01-03T00:38:26.958026909Z"}'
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
  creationTimestamp: "2027-01-03T00:38:03Z"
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
    uid: a11e9106-e7d5-4d5a-ae6c-2ecf10fd589a
  uid: d6d915a5-4d23-4c18-aadc-768ebb42da82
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
    - lastTransitionTime: "2027-01-03T00:38:03Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:38:03Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:38:03Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:38:04Z"
      message: 'its turn has come: it wakes when the Pods of other models have stopped'
      observedGeneration: 1
      reason: WaitingForTurn
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:38:04Z"
      message: '{"began":"2027-01-03T00:38:27.2333403Z","waitsSince":"2027-01-03T00:38:26.958026909Z","helped":"2027-01-03T00:38:27.2333403Z"}'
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
  creationTimestamp: "2027-01-03T00:38:01Z"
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
    uid: 96711c4c-3b78-4bbc-a9d8-ab76ccf60a22
  uid: 6f87f113-c099-4a5a-8949-019178b81fe1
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
    - lastTransitionTime: "2027-01-03T00:38:02Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:38:02Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:38:02Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:38:02Z"
      message: it found no room, no request waits for it, and the next one wakes it
      observedGeneration: 1
      reason: Idle
      status: "True"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:38:02Z"
      message: '{"began":"2027-01-03T00:38:02.583499292Z"}'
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
  creationTimestamp: "2027-01-03T00:38:06Z"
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
    uid: d66db4d5-2224-480c-bd1b-8f8fe89c2ef0
  uid: 680f94e3-7e12-4f0f-b5ff-a4f4ef218312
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
    - lastTransitionTime: "2027-01-03T00:38:06Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:38:06Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:38:07Z"
      message: '{}'
      observedGeneration: 1
      reason: Reported
      status: "True"
      type: gangway.dev/Servers
    - lastTransitionTime: "2027-01-03T00:38:26Z"
      message: it waits for the scheduler
      observedGeneration: 1
      reason: Active
      status: "False"
      type: gangway.dev/Idle
    - lastTransitionTime: "2027-01-03T00:38:07Z"
      message: '{"began":"2027-01-03T00:38:26.828499102Z","waitsSince":"2027-01-03T00:38:26.728320813Z"}'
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
  creationTimestamp: "2027-01-03T00:38:00Z"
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
    uid: 2c92aeb8-8282-4e69-9aef-759a7a68a0f0
  uid: f96e6c67-98c6-4f2a-8860-0219692e3103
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
    lastTransitionTime: "2027-01-03T00:38:01Z"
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
  creationTimestamp: "2027-01-03T00:37:58Z"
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
    uid: 3043cc21-47f1-4c25-b82e-85db90d49297
  uid: 5595d82e-7270-466a-9e0e-d86f7f96f94a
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
    lastTransitionTime: "2027-01-03T00:37:59Z"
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
    gangway.dev/served-until: "2027-01-03T00:38:27Z"
  creationTimestamp: "2027-01-03T00:37:59Z"
  deletionGracePeriodSeconds: 31
  deletionTimestamp: "2027-01-03T00:39:43Z"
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
    uid: 72a87c2b-ee88-447e-a49f-191395c33ee1
  uid: 28f08dea-8605-4d6e-af65-98ed80eab81b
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
    lastTransitionTime: "2027-01-03T00:38:00Z"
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
  creationTimestamp: "2027-01-03T00:38:26Z"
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
    uid: d66db4d5-2224-480c-bd1b-8f8fe89c2ef0
  uid: 79ece3ce-c324-4e74-ae4c-b88832ddcfa2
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
  creationTimestamp: "2027-01-03T00:37:59Z"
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
    uid: 2c92aeb8-8282-4e69-9aef-759a7a68a0f0
  uid: 6b3aa421-4c8f-42c6-b9ba-310f62f1889f
spec:
  clusterIP: 10.0.0.179
  clusterIPs:
  - 10.0.0.179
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
  creationTimestamp: "2027-01-03T00:38:04Z"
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
    uid: a885a5a5-89ec-410b-b5e9-7126c6b45bba
  uid: 7e6a53cc-e0c0-47ce-b6b6-4b80304053a4
spec:
  clusterIP: 10.0.0.221
  clusterIPs:
  - 10.0.0.221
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
  creationTimestamp: "2027-01-03T00:37:58Z"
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
    uid: 3043cc21-47f1-4c25-b82e-85db90d49297
  uid: b5b9dc1c-78b4-4d45-b569-71e8329bbf66
spec:
  clusterIP: 10.0.0.152
  clusterIPs:
  - 10.0.0.152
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
  creationTimestamp: "2027-01-03T00:38:25Z"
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
    uid: fbd0ff05-45d4-4884-883d-3ea2e5792c3c
  uid: ae994220-d461-4c7a-9481-28f4f72ffed8
spec:
  clusterIP: 10.0.0.84
  clusterIPs:
  - 10.0.0.84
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
  creationTimestamp: "2027-01-03T00:38:24Z"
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
    uid: fa1f8df6-54ee-4264-8696-0b0d6fd28c4a
  uid: fe5bab36-101a-4d79-b786-a00ee028ba2f
spec:
  clusterIP: 10.0.0.196
  clusterIPs:
  - 10.0.0.196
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
  creationTimestamp: "2027-01-03T00:37:59Z"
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
    uid: 72a87c2b-ee88-447e-a49f-191395c33ee1
  uid: 871d5b28-82a5-4654-8484-139ef460708f
spec:
  clusterIP: 10.0.0.240
  clusterIPs:
  - 10.0.0.240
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
    gangway.dev/applied: a20fbc3316a113ba
  creationTimestamp: "2027-01-03T00:37:57Z"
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
    uid: bad3ed31-8373-4fc9-932a-08924b82d4b9
  uid: 57d2f9db-b247-4f11-8613-41ee7dc01e1a
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.244
  clusterIPs:
  - 10.0.0.244
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 32330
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
  creationTimestamp: "2027-01-03T00:38:03Z"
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
    uid: a11e9106-e7d5-4d5a-ae6c-2ecf10fd589a
  uid: 97a2de9b-8e19-4535-bc33-287db6ac227e
spec:
  clusterIP: 10.0.0.246
  clusterIPs:
  - 10.0.0.246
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
  creationTimestamp: "2027-01-03T00:38:01Z"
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
    uid: 96711c4c-3b78-4bbc-a9d8-ab76ccf60a22
  uid: b618843c-5aa4-407f-8706-f88aa4c74f82
spec:
  clusterIP: 10.0.0.222
  clusterIPs:
  - 10.0.0.222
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
  creationTimestamp: "2027-01-03T00:38:06Z"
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
    uid: d66db4d5-2224-480c-bd1b-8f8fe89c2ef0
  uid: ddc6d2d1-2438-4a79-8d83-60213867cc9c
spec:
  clusterIP: 10.0.0.95
  clusterIPs:
  - 10.0.0.95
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
    uid: f96e6c67-98c6-4f2a-8860-0219692e3103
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
    uid: 5595d82e-7270-466a-9e0e-d86f7f96f94a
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
    gangway.dev/data-plane: '{"version":"96be0d75b4481042","healthy":true,"demand":{"ModelServing/default/asked":"Unknown","ModelServing/default/asking":"Active","ModelServing/default/busy":"Unknown","ModelServing/default/delayed":"Active","ModelServing/default/early":"Active","ModelServing/default/gave-way":"Unknown","ModelServing/default/next":"Active","ModelServing/default/unneeded":"Unknown","ModelServing/default/woken":"Active","use:ModelServing/default/asked":"Released
      2027-01-03T00:38:01.42824884Z","use:ModelServing/default/asking":"Wanted 2027-01-03T00:39:12.170664896Z","use:ModelServing/default/busy":"Busy","use:ModelServing/default/delayed":"Wanted
      2027-01-03T00:38:26.448558634Z","use:ModelServing/default/early":"Wanted 2027-01-03T00:38:26.236957639Z","use:ModelServing/default/gave-way":"Released
      2027-01-03T00:38:01.05060251Z","use:ModelServing/default/next":"Wanted 2027-01-03T00:38:26.958026909Z","use:ModelServing/default/unneeded":"Quiet","use:ModelServing/default/woken":"Wanted
      2027-01-03T00:38:26.728320813Z"},"load":{},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true}'
  creationTimestamp: "2027-01-03T00:37:58Z"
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
  uid: 91057a8d-e9b6-436e-8e91-1d1d566487fd
spec:
  holderIdentity: b5a24ff5-a66b-463c-9b24-a99b99b4a30d
  leaseDurationSeconds: 300
  renewTime: "2027-01-03T00:39:12.415674Z"
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"417888613639cba8","healthy":true,"demand":{"ModelServing/default/asked":"Unknown","ModelServing/default/asking":"Unknown","ModelServing/default/busy":"Unknown","ModelServing/default/delayed":"Active","ModelServing/default/early":"Active","ModelServing/default/gave-way":"Unknown","ModelServing/default/next":"Active","ModelServing/default/unneeded":"Unknown","ModelServing/default/woken":"Active","use:ModelServing/default/asked":"Spare
      2027-01-03T00:38:01.42824884Z","use:ModelServing/default/asking":"Quiet","use:ModelServing/default/busy":"Busy","use:ModelServing/default/delayed":"Wanted
      2027-01-03T00:38:26.448558634Z","use:ModelServing/default/early":"Wanted 2027-01-03T00:38:26.236957639Z","use:ModelServing/default/gave-way":"Released
      2027-01-03T00:38:01.05060251Z","use:ModelServing/default/next":"Wanted 2027-01-03T00:38:26.958026909Z","use:ModelServing/default/unneeded":"Quiet","use:ModelServing/default/woken":"Wanted
      2027-01-03T00:38:26.728320813Z"},"load":{},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true}'
  creationTimestamp: "2027-01-03T00:37:58Z"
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
  renewTime: "2027-01-03T00:38:27.683611Z"
