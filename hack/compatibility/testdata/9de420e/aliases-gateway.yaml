# Written by hack/record-release.sh
---
apiVersion: v1
kind: Node
metadata:
  labels:
    kubernetes.io/hostname: canary
  name: canary
  uid: canary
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
    kubernetes.io/hostname: down
  name: down
  uid: down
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
    kubernetes.io/hostname: private
  name: private
  uid: private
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
    kubernetes.io/hostname: stable
  name: stable
  uid: stable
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
    kubernetes.io/hostname: standby
  name: standby
  uid: standby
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
  creationTimestamp: "2027-01-04T15:01:42Z"
  generation: 1
  name: gangway
  uid: 82a5d9e5-bc0b-4759-b01a-a8496b4d6f91
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-04T15:01:52Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:01:52Z"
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
  creationTimestamp: "2027-01-04T15:01:42Z"
  generation: 1
  name: llm
  namespace: default
  uid: 8802c82a-18fd-4c6f-b9c6-c59583f3a918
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
  - lastTransitionTime: "2027-01-04T15:01:50Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:01:50Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-04T15:01:50Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 6
    conditions:
    - lastTransitionTime: "2027-01-04T15:01:50Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-04T15:01:50Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:01:50Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:01:50Z"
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
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata:
  creationTimestamp: "2027-01-04T15:01:51Z"
  generation: 1
  name: clients
  namespace: default
  uid: 74389d5f-b097-4da6-aadc-4746a9f82f55
spec:
  apiKeys:
    secret: api-keys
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
    - lastTransitionTime: "2027-01-04T15:01:52Z"
      message: The TokenPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:01:52Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
---
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata:
  creationTimestamp: "2027-01-04T15:01:52Z"
  generation: 1
  name: private
  namespace: default
  uid: 9ed0a4c4-ff5a-4eed-99a4-ab9248c59c2a
spec:
  allowedClients:
  - member
  onLimit: reject
  scope: apiKey
  targetRefs:
  - group: gateway.networking.k8s.io
    kind: HTTPRoute
    name: private
status:
  ancestors:
  - ancestorRef:
      group: gateway.networking.k8s.io
      kind: Gateway
      name: llm
      namespace: default
    conditions:
    - lastTransitionTime: "2027-01-04T15:01:58Z"
      message: The TokenPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:01:58Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    controllerName: gangway.dev/gateway-controller
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:01:55Z"
  generation: 1
  name: canary
  namespace: default
  uid: 70d7b68c-c506-4ed7-850d-04d76fa7fa4a
spec:
  gatewayRef:
    aliases:
    - chat
    drainSeconds: 1
    host: models.example.com
    models:
    - canary
    name: llm
    paths:
    - /v1
    sectionName: http
    weight: 30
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
            kubernetes.io/hostname: canary
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-04T15:01:56Z"
    message: no ServingGroup is waiting for revision canary-856d6558f4
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:01:56Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:01:56Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:01:56Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:01:56Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:01:55Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:01:56Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: canary-856d6558f4
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - canary
    - chat
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=canary,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: canary-856d6558f4
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: canary-856d6558f4
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:01:53Z"
  generation: 1
  name: down
  namespace: default
  uid: 42d21eaf-c742-4745-8138-f8abcd67bb74
spec:
  gatewayRef:
    drainSeconds: 1
    fallback: standby
    host: models.example.com
    models:
    - down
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
            kubernetes.io/hostname: down
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-04T15:01:53Z"
    message: no ServingGroup is waiting for revision down-cc6c8c67d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:01:53Z"
    message: '0 of 1 ServingGroups are available: Pod "down-0-server-0-0": scheduler
      "default-scheduler" has not processed it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T15:01:53Z"
    message: 'Pod "down-0-server-0-0": scheduler "default-scheduler" has not processed
      it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:01:53Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:01:54Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:01:53Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:01:53Z"
    message: 'Pod "down-0-server-0-0": scheduler "default-scheduler" has not processed
      it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:01:57Z"
    message: the fallback "standby" has a route on this host
    observedGeneration: 1
    reason: FallbackFound
    status: "True"
    type: FallbackResolved
  currentReplicas: 1
  currentRevision: down-cc6c8c67d
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - down
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=down,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 0
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 0
  updateRevision: down-cc6c8c67d
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:01:53Z"
  generation: 1
  name: down-to-private
  namespace: default
  uid: 5683be9c-f52c-4ef6-8e19-a5bacfb08e0e
spec:
  gatewayRef:
    drainSeconds: 1
    fallback: private
    host: models.example.com
    models:
    - down-to-private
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
            kubernetes.io/hostname: down
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-04T15:01:54Z"
    message: no ServingGroup is waiting for revision down-to-private-cc6c8c67d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:01:54Z"
    message: '0 of 1 ServingGroups are available: Pod "down-to-private-0-server-0-0":
      scheduler "default-scheduler" has not processed it; check that the scheduler
      is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T15:01:54Z"
    message: 'Pod "down-to-private-0-server-0-0": scheduler "default-scheduler" has
      not processed it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:01:54Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:01:55Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:01:53Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:01:54Z"
    message: 'Pod "down-to-private-0-server-0-0": scheduler "default-scheduler" has
      not processed it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:01:58Z"
    message: the fallback "private" has a route on this host
    observedGeneration: 1
    reason: FallbackFound
    status: "True"
    type: FallbackResolved
  currentReplicas: 1
  currentRevision: down-to-private-cc6c8c67d
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - down-to-private
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=down-to-private,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 0
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 0
  updateRevision: down-to-private-cc6c8c67d
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:01:57Z"
  generation: 1
  name: private
  namespace: default
  uid: d46d463f-fae3-4835-bce2-316917ee6653
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - private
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
            kubernetes.io/hostname: private
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-04T15:01:57Z"
    message: no ServingGroup is waiting for revision private-6df79dbf75
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:01:58Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:01:58Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:01:57Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:01:58Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:01:57Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:01:58Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: private-6df79dbf75
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - private
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=private,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: private-6df79dbf75
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: private-6df79dbf75
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:01:54Z"
  generation: 1
  name: stable
  namespace: default
  uid: 265d43ae-6a26-4d47-812b-45a70e79e520
spec:
  gatewayRef:
    aliases:
    - chat
    drainSeconds: 1
    host: models.example.com
    models:
    - stable
    name: llm
    paths:
    - /v1
    sectionName: http
    weight: 70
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
            kubernetes.io/hostname: stable
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-04T15:01:55Z"
    message: no ServingGroup is waiting for revision stable-7d6cbd8595
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:01:55Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:01:55Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:01:55Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:01:55Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:01:54Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:01:55Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: stable-7d6cbd8595
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - stable
    - chat
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=stable,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: stable-7d6cbd8595
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: stable-7d6cbd8595
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:01:56Z"
  generation: 1
  name: standby
  namespace: default
  uid: 65e106f0-65fb-4bf1-aea8-c3544175aca6
spec:
  gatewayRef:
    aliases:
    - chat
    drainSeconds: 1
    host: models.example.com
    models:
    - standby
    name: llm
    paths:
    - /v1
    sectionName: http
    weight: 0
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
            kubernetes.io/hostname: standby
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-04T15:01:56Z"
    message: no ServingGroup is waiting for revision standby-bc5c4bf7c
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:01:57Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:01:57Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:01:56Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:01:57Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:01:56Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:01:57Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: standby-bc5c4bf7c
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - standby
    - chat
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=standby,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: standby-bc5c4bf7c
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: standby-bc5c4bf7c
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
          kubernetes.io/hostname: canary
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:01:56Z"
  labels:
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 856d6558f4
  name: canary-856d6558f4
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 70d7b68c-c506-4ed7-850d-04d76fa7fa4a
  uid: ca1c1014-3a5f-4922-ad02-845decac5ef4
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
          kubernetes.io/hostname: down
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:01:53Z"
  labels:
    modelserving.volcano.sh/name: down
    modelserving.volcano.sh/revision: cc6c8c67d
  name: down-cc6c8c67d
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: down
    uid: 42d21eaf-c742-4745-8138-f8abcd67bb74
  uid: 67324fef-77bf-47a4-9ec5-3cb2ce13c950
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
          kubernetes.io/hostname: down
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:01:54Z"
  labels:
    modelserving.volcano.sh/name: down-to-private
    modelserving.volcano.sh/revision: cc6c8c67d
  name: down-to-private-cc6c8c67d
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: down-to-private
    uid: 5683be9c-f52c-4ef6-8e19-a5bacfb08e0e
  uid: 85c9dd7e-dcc0-4de1-9934-f2cb1e29e9d9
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
          kubernetes.io/hostname: private
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:01:57Z"
  labels:
    modelserving.volcano.sh/name: private
    modelserving.volcano.sh/revision: 6df79dbf75
  name: private-6df79dbf75
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: private
    uid: d46d463f-fae3-4835-bce2-316917ee6653
  uid: a9cb4a3d-4411-48a2-8f2a-061f5a2c22db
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
          kubernetes.io/hostname: stable
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:01:55Z"
  labels:
    modelserving.volcano.sh/name: stable
    modelserving.volcano.sh/revision: 7d6cbd8595
  name: stable-7d6cbd8595
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stable
    uid: 265d43ae-6a26-4d47-812b-45a70e79e520
  uid: f1923926-de9a-479b-9f89-76ac00a1ebdc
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
          kubernetes.io/hostname: standby
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:01:56Z"
  labels:
    modelserving.volcano.sh/name: standby
    modelserving.volcano.sh/revision: bc5c4bf7c
  name: standby-bc5c4bf7c
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: standby
    uid: 65e106f0-65fb-4bf1-aea8-c3544175aca6
  uid: da005e4e-a134-43f0-93bd-272d79223521
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  annotations:
    gangway.dev/alias-weight: "30"
    gangway.dev/model-aliases: '{"chat":"canary"}'
  creationTimestamp: "2027-01-04T15:01:56Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: canary
  name: canary
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 70d7b68c-c506-4ed7-850d-04d76fa7fa4a
  uid: d19a39d8-0e1c-4c04-85ea-549f54d23f62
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
      name: canary
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: canary
      path:
        type: PathPrefix
        value: /v1
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: chat
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:01:56Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:01:56Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:01:56Z"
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
  annotations:
    gangway.dev/fallback: standby
  creationTimestamp: "2027-01-04T15:01:54Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: down
  name: down
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: down
    uid: 42d21eaf-c742-4745-8138-f8abcd67bb74
  uid: a1eee976-f07d-4291-815c-6fcea6086a17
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
      name: down
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: down
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:01:54Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:01:54Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:01:57Z"
      message: the fallback "standby" has a route on this host
      observedGeneration: 1
      reason: FallbackFound
      status: "True"
      type: gangway.dev/FallbackResolved
    - lastTransitionTime: "2027-01-04T15:01:54Z"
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
  annotations:
    gangway.dev/fallback: private
  creationTimestamp: "2027-01-04T15:01:54Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: down-to-private
  name: down-to-private
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: down-to-private
    uid: 5683be9c-f52c-4ef6-8e19-a5bacfb08e0e
  uid: 1f948b1b-d39b-4c1a-9ed8-5a24b8b67949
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
      name: down-to-private
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: down-to-private
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:01:54Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:01:54Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:01:58Z"
      message: the fallback "private" has a route on this host
      observedGeneration: 1
      reason: FallbackFound
      status: "True"
      type: gangway.dev/FallbackResolved
    - lastTransitionTime: "2027-01-04T15:01:55Z"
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
  creationTimestamp: "2027-01-04T15:01:58Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: private
  name: private
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: private
    uid: d46d463f-fae3-4835-bce2-316917ee6653
  uid: 2f958845-f2a0-453a-8d30-fc683ab72729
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
      name: private
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: private
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:01:58Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:01:58Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:01:58Z"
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
  annotations:
    gangway.dev/alias-weight: "70"
    gangway.dev/model-aliases: '{"chat":"stable"}'
  creationTimestamp: "2027-01-04T15:01:55Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: stable
  name: stable
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stable
    uid: 265d43ae-6a26-4d47-812b-45a70e79e520
  uid: 289684cf-521c-4abe-b769-3584a4efd3e9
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
      name: stable
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: stable
      path:
        type: PathPrefix
        value: /v1
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: chat
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:01:55Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:01:55Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:01:55Z"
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
  annotations:
    gangway.dev/alias-weight: "0"
    gangway.dev/model-aliases: '{"chat":"standby"}'
  creationTimestamp: "2027-01-04T15:01:57Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: standby
  name: standby
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: standby
    uid: 65e106f0-65fb-4bf1-aea8-c3544175aca6
  uid: b184b1d1-ff80-43a0-bdac-d0c9bcfee7fe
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
      name: standby
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: standby
      path:
        type: PathPrefix
        value: /v1
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: chat
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:01:57Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:01:57Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:01:57Z"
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
  creationTimestamp: "2027-01-04T15:01:56Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: canary-0
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/revision: 856d6558f4
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 77fcbccf46
  name: canary-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 70d7b68c-c506-4ed7-850d-04d76fa7fa4a
  uid: a424e3ad-3cd0-4ca8-bb45-509195324175
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: canary-0-server-0-0.default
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
  nodeName: canary
  nodeSelector:
    kubernetes.io/hostname: canary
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
    lastTransitionTime: "2027-01-04T15:01:55Z"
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
  creationTimestamp: "2027-01-04T15:01:54Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: down-0
    modelserving.volcano.sh/name: down
    modelserving.volcano.sh/revision: cc6c8c67d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7fc4f8f6f4
  name: down-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: down
    uid: 42d21eaf-c742-4745-8138-f8abcd67bb74
  uid: 717c25d7-60e4-4240-9c91-283f51184f6a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: down-0-server-0-0.default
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
    kubernetes.io/hostname: down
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
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
  creationTimestamp: "2027-01-04T15:01:54Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: down-to-private-0
    modelserving.volcano.sh/name: down-to-private
    modelserving.volcano.sh/revision: cc6c8c67d
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7fc4f8f6f4
  name: down-to-private-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: down-to-private
    uid: 5683be9c-f52c-4ef6-8e19-a5bacfb08e0e
  uid: 53525d15-68ba-455e-9b0c-d3feb4f2ca2e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: down-to-private-0-server-0-0.default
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
    kubernetes.io/hostname: down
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
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
  creationTimestamp: "2027-01-04T15:01:57Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: private-0
    modelserving.volcano.sh/name: private
    modelserving.volcano.sh/revision: 6df79dbf75
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 694648fff5
  name: private-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: private
    uid: d46d463f-fae3-4835-bce2-316917ee6653
  uid: 93ff100b-a3c6-46ce-9883-fffb55f34a50
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: private-0-server-0-0.default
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
  nodeName: private
  nodeSelector:
    kubernetes.io/hostname: private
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
    lastTransitionTime: "2027-01-04T15:01:57Z"
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.4
  podIPs:
  - ip: 127.0.99.4
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
  creationTimestamp: "2027-01-04T15:01:55Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: stable-0
    modelserving.volcano.sh/name: stable
    modelserving.volcano.sh/revision: 7d6cbd8595
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 55f9cc7c75
  name: stable-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stable
    uid: 265d43ae-6a26-4d47-812b-45a70e79e520
  uid: 1382c367-0da4-428e-ac07-e299f0344487
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: stable-0-server-0-0.default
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
  nodeName: stable
  nodeSelector:
    kubernetes.io/hostname: stable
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
    lastTransitionTime: "2027-01-04T15:01:54Z"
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
  creationTimestamp: "2027-01-04T15:01:57Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: standby-0
    modelserving.volcano.sh/name: standby
    modelserving.volcano.sh/revision: bc5c4bf7c
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 5567d56569
  name: standby-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: standby
    uid: 65e106f0-65fb-4bf1-aea8-c3544175aca6
  uid: 196029a5-a854-47c7-a1e9-a5388be0eec2
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: standby-0-server-0-0.default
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
  nodeName: standby
  nodeSelector:
    kubernetes.io/hostname: standby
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
    lastTransitionTime: "2027-01-04T15:01:56Z"
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.3
  podIPs:
  - ip: 127.0.99.3
  qosClass: BestEffort
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:01:56Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: canary
  name: canary
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: canary
    uid: 70d7b68c-c506-4ed7-850d-04d76fa7fa4a
  uid: 4c111851-e46a-4906-89f2-fa2e25bedec1
spec:
  clusterIP: 10.0.0.198
  clusterIPs:
  - 10.0.0.198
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
    modelserving.volcano.sh/name: canary
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:01:53Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: down
  name: down
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: down
    uid: 42d21eaf-c742-4745-8138-f8abcd67bb74
  uid: 341847a1-16c8-4472-b044-3a74b7bcffc6
spec:
  clusterIP: 10.0.0.23
  clusterIPs:
  - 10.0.0.23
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
    modelserving.volcano.sh/name: down
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:01:54Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: down-to-private
  name: down-to-private
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: down-to-private
    uid: 5683be9c-f52c-4ef6-8e19-a5bacfb08e0e
  uid: 6fdfa18f-6fb3-409e-be5f-1d8b61d3277b
spec:
  clusterIP: 10.0.0.191
  clusterIPs:
  - 10.0.0.191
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
    modelserving.volcano.sh/name: down-to-private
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
    gangway.dev/applied: 0bfed30c98a58c31
  creationTimestamp: "2027-01-04T15:01:50Z"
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
    uid: 8802c82a-18fd-4c6f-b9c6-c59583f3a918
  uid: ddd3a285-4203-4cb6-9c16-b6f7d380409b
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.212
  clusterIPs:
  - 10.0.0.212
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 30818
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
  creationTimestamp: "2027-01-04T15:01:57Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: private
  name: private
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: private
    uid: d46d463f-fae3-4835-bce2-316917ee6653
  uid: 5b685414-0318-4663-a3bd-143b1a366b43
spec:
  clusterIP: 10.0.0.206
  clusterIPs:
  - 10.0.0.206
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
    modelserving.volcano.sh/name: private
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:01:55Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: stable
  name: stable
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: stable
    uid: 265d43ae-6a26-4d47-812b-45a70e79e520
  uid: af8917a4-67e4-4bad-9f16-1f98a9505461
spec:
  clusterIP: 10.0.0.234
  clusterIPs:
  - 10.0.0.234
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
    modelserving.volcano.sh/name: stable
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:01:57Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: standby
  name: standby
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: standby
    uid: 65e106f0-65fb-4bf1-aea8-c3544175aca6
  uid: 23c9c040-33b9-4fa0-b991-6bec40f0d6f9
spec:
  clusterIP: 10.0.0.181
  clusterIPs:
  - 10.0.0.181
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
    modelserving.volcano.sh/name: standby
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
    name: canary-0-server-0-0
    namespace: default
    uid: a424e3ad-3cd0-4ca8-bb45-509195324175
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: canary
  name: canary
  namespace: default
  uid: canary
ports:
- name: http
  port: 28001
  protocol: TCP
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 127.0.99.4
  conditions: {}
  targetRef:
    kind: Pod
    name: private-0-server-0-0
    namespace: default
    uid: 93ff100b-a3c6-46ce-9883-fffb55f34a50
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: private
  name: private
  namespace: default
  uid: private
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
    name: stable-0-server-0-0
    namespace: default
    uid: 1382c367-0da4-428e-ac07-e299f0344487
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: stable
  name: stable
  namespace: default
  uid: stable
ports:
- name: http
  port: 28001
  protocol: TCP
---
addressType: IPv4
apiVersion: discovery.k8s.io/v1
endpoints:
- addresses:
  - 127.0.99.3
  conditions: {}
  targetRef:
    kind: Pod
    name: standby-0-server-0-0
    namespace: default
    uid: 196029a5-a854-47c7-a1e9-a5388be0eec2
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: standby
  name: standby
  namespace: default
  uid: standby
ports:
- name: http
  port: 28001
  protocol: TCP
---
apiVersion: v1
data:
  member: a2V5LW9mLW1lbWJlcg==
  outsider: a2V5LW9mLW91dHNpZGVy
kind: Secret
metadata:
  creationTimestamp: "2027-01-04T15:01:51Z"
  name: api-keys
  namespace: default
  uid: 25631712-4b4d-41ae-9054-ba307eb237db
type: Opaque
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"81ad7bc6c5bed792","healthy":true,"load":{},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-04T15:01:51Z"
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
  uid: d24a9d6e-70d8-49e6-92fe-2269ddd0a5ba
spec:
  holderIdentity: efb86457-e429-4861-8c82-8650ceeec6f8
  leaseDurationSeconds: 300
  renewTime: "2027-01-04T15:01:58.466805Z"
