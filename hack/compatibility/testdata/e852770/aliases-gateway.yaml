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
  creationTimestamp: "2027-01-03T00:40:53Z"
  generation: 1
  name: gangway
  uid: 0a7baea1-9b67-4ebb-ac51-a813b8acecbc
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:40:57Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:40:57Z"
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
  creationTimestamp: "2027-01-03T00:40:53Z"
  generation: 1
  name: llm
  namespace: default
  uid: 313869f5-e760-4318-9c79-3fceef287666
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
  - lastTransitionTime: "2027-01-03T00:40:56Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:40:56Z"
    message: Service llm-gangway has the type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-03T00:40:56Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 6
    conditions:
    - lastTransitionTime: "2027-01-03T00:40:56Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-03T00:40:56Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:40:56Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:40:56Z"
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
apiVersion: gangway.dev/v1alpha1
kind: TokenPolicy
metadata:
  creationTimestamp: "2027-01-03T00:40:57Z"
  generation: 1
  name: clients
  namespace: default
  uid: 660cc8f6-76e3-45ca-8393-e81861396ba2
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
    - lastTransitionTime: "2027-01-03T00:40:57Z"
      message: The TokenPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:40:57Z"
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
  creationTimestamp: "2027-01-03T00:40:57Z"
  generation: 1
  name: private
  namespace: default
  uid: 3940ac6c-887c-4cf7-bd3f-1ee18555548a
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
    - lastTransitionTime: "2027-01-03T00:41:00Z"
      message: The TokenPolicy is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:41:00Z"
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
  creationTimestamp: "2027-01-03T00:40:58Z"
  generation: 1
  name: canary
  namespace: default
  uid: 29cf5a65-cc52-41f0-ad34-201dadfd93e9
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
  - lastTransitionTime: "2027-01-03T00:40:59Z"
    message: no ServingGroup waits for revision canary-856d6558f4
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:40:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:40:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:40:59Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:40:59Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:40:59Z"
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
  creationTimestamp: "2027-01-03T00:40:57Z"
  generation: 1
  name: down
  namespace: default
  uid: bf819762-02a1-4a67-9b00-dcdbf2623747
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
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: no ServingGroup waits for revision down-cc6c8c67d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: '0 of 1 ServingGroups are available: Pod "down-0-server-0-0": scheduler
      "default-scheduler" has not processed it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: 'Pod "down-0-server-0-0": scheduler "default-scheduler" has not processed
      it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:40:57Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: 'Pod "down-0-server-0-0": scheduler "default-scheduler" has not processed
      it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:40:59Z"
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
  creationTimestamp: "2027-01-03T00:40:58Z"
  generation: 1
  name: down-to-private
  namespace: default
  uid: ce97b6a1-a85a-4bf2-b958-e58aebade5a2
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
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: no ServingGroup waits for revision down-to-private-cc6c8c67d
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: '0 of 1 ServingGroups are available: Pod "down-to-private-0-server-0-0":
      scheduler "default-scheduler" has not processed it; check that the scheduler
      is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: 'Pod "down-to-private-0-server-0-0": scheduler "default-scheduler" has
      not processed it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: 'Pod "down-to-private-0-server-0-0": scheduler "default-scheduler" has
      not processed it; check that the scheduler is running'
    observedGeneration: 1
    reason: Unschedulable
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:41:00Z"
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
  creationTimestamp: "2027-01-03T00:41:00Z"
  generation: 1
  name: private
  namespace: default
  uid: 59007c99-ce01-4491-a636-586fa1b3e9db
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
  - lastTransitionTime: "2027-01-03T00:41:00Z"
    message: no ServingGroup waits for revision private-6df79dbf75
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:41:00Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:41:00Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:41:00Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:41:00Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:41:00Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:41:00Z"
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
  creationTimestamp: "2027-01-03T00:40:58Z"
  generation: 1
  name: stable
  namespace: default
  uid: ef6e4f94-f9ab-424d-a9af-ef4ee93cdc56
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
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: no ServingGroup waits for revision stable-7d6cbd8595
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:40:58Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:40:58Z"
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
  creationTimestamp: "2027-01-03T00:40:59Z"
  generation: 1
  name: standby
  namespace: default
  uid: 09d69d45-2cb1-4cb4-bbbd-c3ee29b42388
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
  - lastTransitionTime: "2027-01-03T00:40:59Z"
    message: no ServingGroup waits for revision standby-bc5c4bf7c
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:40:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:40:59Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:40:59Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:40:59Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:40:59Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:40:59Z"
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
  creationTimestamp: "2027-01-03T00:40:59Z"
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
    uid: 29cf5a65-cc52-41f0-ad34-201dadfd93e9
  uid: 0bba7d12-96b0-4c96-af3e-9bff1d6a1d53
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: bf819762-02a1-4a67-9b00-dcdbf2623747
  uid: 83afa58d-a2c2-4f20-8b94-fd82b304481e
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: ce97b6a1-a85a-4bf2-b958-e58aebade5a2
  uid: 3771679d-1b22-41eb-8c8a-fcfc5a394b89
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
  creationTimestamp: "2027-01-03T00:41:00Z"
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
    uid: 59007c99-ce01-4491-a636-586fa1b3e9db
  uid: 1ff3e56a-4329-49d5-a3b8-caab52a21b21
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: ef6e4f94-f9ab-424d-a9af-ef4ee93cdc56
  uid: aac2a600-5d2c-4e18-8eba-db9ed6af3408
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
  creationTimestamp: "2027-01-03T00:40:59Z"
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
    uid: 09d69d45-2cb1-4cb4-bbbd-c3ee29b42388
  uid: fcdbd570-acb0-4566-8e6b-f80f7d083be7
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  annotations:
    gangway.dev/alias-weight: "30"
    gangway.dev/model-aliases: '{"chat":"canary"}'
  creationTimestamp: "2027-01-03T00:40:59Z"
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
    uid: 29cf5a65-cc52-41f0-ad34-201dadfd93e9
  uid: 39990400-f783-4dc9-818c-e485a77b3d3b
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
    - lastTransitionTime: "2027-01-03T00:40:59Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:40:59Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:40:59Z"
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: bf819762-02a1-4a67-9b00-dcdbf2623747
  uid: 5a0b4afc-a50a-4861-978c-f40ab6fba2e8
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
    - lastTransitionTime: "2027-01-03T00:40:58Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:40:58Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:40:59Z"
      message: the fallback "standby" has a route on this host
      observedGeneration: 1
      reason: FallbackFound
      status: "True"
      type: gangway.dev/FallbackResolved
    - lastTransitionTime: "2027-01-03T00:40:58Z"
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: ce97b6a1-a85a-4bf2-b958-e58aebade5a2
  uid: 9aee475b-edef-450e-ba5a-b288bb269ef1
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
    - lastTransitionTime: "2027-01-03T00:40:58Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:40:58Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:41:00Z"
      message: the fallback "private" has a route on this host
      observedGeneration: 1
      reason: FallbackFound
      status: "True"
      type: gangway.dev/FallbackResolved
    - lastTransitionTime: "2027-01-03T00:40:58Z"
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
  creationTimestamp: "2027-01-03T00:41:00Z"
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
    uid: 59007c99-ce01-4491-a636-586fa1b3e9db
  uid: 7c4362a6-0169-4217-9fb8-a261c73b2bdf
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
    - lastTransitionTime: "2027-01-03T00:41:00Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:41:00Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:41:00Z"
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: ef6e4f94-f9ab-424d-a9af-ef4ee93cdc56
  uid: e57f9019-d21d-4870-a4b1-7fbc81b1b51c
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
    - lastTransitionTime: "2027-01-03T00:40:58Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:40:58Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:40:58Z"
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
  creationTimestamp: "2027-01-03T00:40:59Z"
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
    uid: 09d69d45-2cb1-4cb4-bbbd-c3ee29b42388
  uid: 3b51b96f-a50a-40f0-a027-e8ae0e02d0d2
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
    - lastTransitionTime: "2027-01-03T00:40:59Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:40:59Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:40:59Z"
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
  creationTimestamp: "2027-01-03T00:40:59Z"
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
    uid: 29cf5a65-cc52-41f0-ad34-201dadfd93e9
  uid: c7123101-2b28-470a-9afb-3bd9c5843a56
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
    lastTransitionTime: "2027-01-03T00:40:58Z"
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: bf819762-02a1-4a67-9b00-dcdbf2623747
  uid: b4174383-66d2-4bd0-9dbe-e1765d6219ac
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: ce97b6a1-a85a-4bf2-b958-e58aebade5a2
  uid: 44a7f4ae-143c-4d47-a185-3e875b8e63a9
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
  creationTimestamp: "2027-01-03T00:41:00Z"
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
    uid: 59007c99-ce01-4491-a636-586fa1b3e9db
  uid: b4361424-a2dc-4d81-87c7-4495ea331f32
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
    lastTransitionTime: "2027-01-03T00:41:00Z"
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: ef6e4f94-f9ab-424d-a9af-ef4ee93cdc56
  uid: 5bc1fbad-ad31-4e93-85c2-cff60a2755dd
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
    lastTransitionTime: "2027-01-03T00:40:58Z"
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
  creationTimestamp: "2027-01-03T00:40:59Z"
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
    uid: 09d69d45-2cb1-4cb4-bbbd-c3ee29b42388
  uid: f79ea0dc-8950-4f2a-86e2-441e7779f646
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
    lastTransitionTime: "2027-01-03T00:40:59Z"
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
  creationTimestamp: "2027-01-03T00:40:59Z"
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
    uid: 29cf5a65-cc52-41f0-ad34-201dadfd93e9
  uid: 60f836c4-2bc4-4cca-a674-289504814520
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: bf819762-02a1-4a67-9b00-dcdbf2623747
  uid: 8fc312eb-c424-4f57-b68e-62f41fbbc97a
spec:
  clusterIP: 10.0.0.120
  clusterIPs:
  - 10.0.0.120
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: ce97b6a1-a85a-4bf2-b958-e58aebade5a2
  uid: b700e7fa-1145-47ec-a55d-f30010f176d4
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
    gangway.dev/applied: d1f0d9a218186abe
  creationTimestamp: "2027-01-03T00:40:57Z"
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
    uid: 313869f5-e760-4318-9c79-3fceef287666
  uid: e890ce0e-5462-42d4-8b97-99d3eeaed3cd
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.51
  clusterIPs:
  - 10.0.0.51
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 31490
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
  creationTimestamp: "2027-01-03T00:41:00Z"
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
    uid: 59007c99-ce01-4491-a636-586fa1b3e9db
  uid: 99513858-a70e-45ec-85f6-c23340eae93d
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
  creationTimestamp: "2027-01-03T00:40:58Z"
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
    uid: ef6e4f94-f9ab-424d-a9af-ef4ee93cdc56
  uid: 7a05cc93-449f-4c0a-87af-4fcdbd49670c
spec:
  clusterIP: 10.0.0.207
  clusterIPs:
  - 10.0.0.207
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
  creationTimestamp: "2027-01-03T00:40:59Z"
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
    uid: 09d69d45-2cb1-4cb4-bbbd-c3ee29b42388
  uid: 136a2f4b-80c0-4ed8-a8bb-883969661f39
spec:
  clusterIP: 10.0.0.167
  clusterIPs:
  - 10.0.0.167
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
    uid: c7123101-2b28-470a-9afb-3bd9c5843a56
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
    uid: b4361424-a2dc-4d81-87c7-4495ea331f32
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
    uid: 5bc1fbad-ad31-4e93-85c2-cff60a2755dd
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
    uid: f79ea0dc-8950-4f2a-86e2-441e7779f646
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
  creationTimestamp: "2027-01-03T00:40:57Z"
  name: api-keys
  namespace: default
  uid: 9a579bbc-5da1-4c94-accb-b116d9ecc76c
type: Opaque
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"823344fa819999bb","healthy":true,"load":{},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true}'
  creationTimestamp: "2027-01-03T00:40:57Z"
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
  uid: b27bb7ec-5a83-4acf-b77c-02f29ebad2cc
spec:
  holderIdentity: 4b72afa1-997f-4a9d-ba21-eb4f45426a85
  leaseDurationSeconds: 300
  renewTime: "2027-01-03T00:41:00.717557Z"
