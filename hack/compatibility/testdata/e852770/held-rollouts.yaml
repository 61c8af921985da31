# Written by hack/record-release.sh
---
apiVersion: v1
kind: Node
metadata:
  labels:
    kubernetes.io/hostname: held
  name: held
  uid: held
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
    kubernetes.io/hostname: reported
  name: reported
  uid: reported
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
    kubernetes.io/hostname: suspected
  name: suspected
  uid: suspected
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
  creationTimestamp: "2027-01-03T00:42:19Z"
  generation: 1
  name: gangway
  uid: 29c669d1-34b1-4836-8f70-d02526859ebe
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-03T00:42:22Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:42:22Z"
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
  creationTimestamp: "2027-01-03T00:42:19Z"
  generation: 1
  name: llm
  namespace: default
  uid: 9014dcd8-a586-4324-8398-b737b20e83b1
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
  - lastTransitionTime: "2027-01-03T00:42:22Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-03T00:42:22Z"
    message: Service llm-gangway has the type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-03T00:42:22Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 3
    conditions:
    - lastTransitionTime: "2027-01-03T00:42:22Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-03T00:42:22Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:42:22Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:42:22Z"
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
  creationTimestamp: "2027-01-03T00:42:23Z"
  generation: 3
  name: held
  namespace: default
  uid: add4d8ca-d326-40c8-8670-ecdc91ba8de9
spec:
  gatewayRef:
    drainSeconds: 1
    holdRolloutOn: AllErrors
    host: models.example.com
    models:
    - held
    name: llm
    paths:
    - /v1
    sectionName: http
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  rolloutStrategy:
    rollingUpdateConfiguration:
      maxSurge: 1
      maxUnavailable: 0
    type: ServingGroupRollingUpdate
  schedulerName: default-scheduler
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        spec:
          containers:
          - image: llm:2
            name: server
            ports:
            - containerPort: 28001
              protocol: TCP
            resources:
              limits:
                nvidia.com/gpu: "1"
          nodeSelector:
            kubernetes.io/hostname: held
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 2
  conditions:
  - lastTransitionTime: "2027-01-03T00:42:24Z"
    message: 'the rollout is held: the new Pods failed 8 of 8 requests with status
      400, which old Pods then answered; 1 of 1 ServingGroups have revision held-77d7546888'
    observedGeneration: 3
    reason: NewRevisionFails
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:42:24Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:42:25Z"
    message: 'the rollout is held: the new Pods failed 8 of 8 requests with status
      400, which old Pods then answered; 1 of 1 ServingGroups have revision held-77d7546888'
    observedGeneration: 3
    reason: RolloutStalled
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:42:24Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 3
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:42:24Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 3
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 3
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:42:24Z"
    message: 'the rollout is held: the new Pods failed 8 of 8 requests with status
      400, which old Pods then answered'
    observedGeneration: 3
    reason: NewRevisionFails
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-03T00:42:25Z"
    message: 'the rollout is held: the new Pods failed 8 of 8 requests with status
      400, which old Pods then answered'
    observedGeneration: 3
    reason: NewRevisionFails
    status: "True"
    type: RolloutStalled
  currentReplicas: 1
  currentRevision: held-647c57bb9f
  fallbackRevision: held-647c57bb9f
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - held
  judgedRevisions:
  - failure:
      clients:
      - 127.0.0.1
      contradictions: 8
      requestIDs:
      - 0d746a59-1156-4a4c-bb50-56dde4db0f83
      - 1ad96c15-7a0f-4358-8015-cb519d219a5d
      - 6786332b-a042-4157-870e-83284143ba2d
      requests: 8
      statuses:
      - 400
      time: "2027-01-03T00:42:25Z"
    holdRolloutOn: AllErrors
    podSelector: modelserving.volcano.sh/revision in (77d7546888)
    revision: held-77d7546888
    since: "2027-01-03T00:42:24Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=held,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: held-647c57bb9f
  observedGeneration: 3
  pluginsRecorded: true
  replicas: 2
  roles:
  - name: server
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 1
  servingReplicas: 2
  surgeReplicas: 1
  updateRevision: held-77d7546888
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:42:23Z"
  generation: 2
  name: reported
  namespace: default
  uid: b2307261-8cac-4c0f-b3de-2cecd802abc7
spec:
  gatewayRef:
    drainSeconds: 1
    holdRolloutOn: AllErrors
    host: models.example.com
    models:
    - reported
    name: llm
    paths:
    - /v1
    sectionName: http
  minReadySeconds: 600
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  rolloutStrategy:
    rollingUpdateConfiguration:
      maxSurge: 1
      maxUnavailable: 0
    type: ServingGroupRollingUpdate
  schedulerName: default-scheduler
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        spec:
          containers:
          - image: llm:2
            name: server
            ports:
            - containerPort: 28001
              protocol: TCP
            resources:
              limits:
                nvidia.com/gpu: "1"
          nodeSelector:
            kubernetes.io/hostname: reported
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 2
  conditions:
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: the rollout is not finished; 1 of 1 ServingGroups have revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: the rollout is not finished; 1 of 1 ServingGroups have revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: the rollout is not finished; 1 of 1 ServingGroups have revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: reported-84c858df59
  fallbackRevision: reported-84c858df59
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - reported
  judgedRevisions:
  - holdRolloutOn: AllErrors
    podSelector: modelserving.volcano.sh/revision in (77c65685d4)
    revision: reported-77c65685d4
    since: "2027-01-03T00:42:23Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=reported,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: reported-84c858df59
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 2
  roles:
  - name: server
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 1
  servingReplicas: 2
  surgeReplicas: 1
  updateRevision: reported-77c65685d4
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-03T00:42:22Z"
  generation: 2
  name: suspected
  namespace: default
  uid: ba2671ec-8aa0-4ad7-807e-63b12ef0a4cf
spec:
  gatewayRef:
    drainSeconds: 1
    holdRolloutOn: AllErrors
    host: models.example.com
    models:
    - suspected
    name: llm
    paths:
    - /v1
    sectionName: http
  minReadySeconds: 600
  recoveryPolicy: RoleRecreate
  replicas: 1
  revisionHistoryLimit: 10
  rolloutStrategy:
    rollingUpdateConfiguration:
      maxSurge: 1
      maxUnavailable: 0
    type: ServingGroupRollingUpdate
  schedulerName: default-scheduler
  template:
    progressDeadlineSeconds: 1800
    restartGracePeriodSeconds: 0
    roles:
    - entryTemplate:
        spec:
          containers:
          - image: llm:2
            name: server
            ports:
            - containerPort: 28001
              protocol: TCP
            resources:
              limits:
                nvidia.com/gpu: "1"
          nodeSelector:
            kubernetes.io/hostname: suspected
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 2
  conditions:
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: the rollout is not finished; 1 of 1 ServingGroups have revision suspected-857f9cbbf5
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: the rollout is not finished; 1 of 1 ServingGroups have revision suspected-857f9cbbf5
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-03T00:42:22Z"
    message: schedulerName is "default-scheduler"; gang scheduling needs "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-03T00:42:22Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-03T00:42:23Z"
    message: the rollout is not finished; 1 of 1 ServingGroups have revision suspected-857f9cbbf5
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: suspected-665df69bf8
  fallbackRevision: suspected-665df69bf8
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - suspected
  judgedRevisions:
  - holdRolloutOn: AllErrors
    podSelector: modelserving.volcano.sh/revision in (857f9cbbf5)
    revision: suspected-857f9cbbf5
    since: "2027-01-03T00:42:23Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=suspected,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: suspected-665df69bf8
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 2
  roles:
  - name: server
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 1
  servingReplicas: 2
  surgeReplicas: 1
  updateRevision: suspected-857f9cbbf5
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
          kubernetes.io/hostname: held
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:42:24Z"
  labels:
    modelserving.volcano.sh/name: held
    modelserving.volcano.sh/revision: 647c57bb9f
  name: held-647c57bb9f
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: held
    uid: add4d8ca-d326-40c8-8670-ecdc91ba8de9
  uid: eac43d58-75c3-4e5c-bfab-0b1465a41485
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: llm:2
          name: server
          ports:
          - containerPort: 28001
          resources:
            limits:
              nvidia.com/gpu: "1"
        nodeSelector:
          kubernetes.io/hostname: held
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/rollout: '{"":{"currentRevision":"held-647c57bb9f","lastServedRevision":"held-647c57bb9f"}}'
  creationTimestamp: "2027-01-03T00:42:24Z"
  labels:
    modelserving.volcano.sh/name: held
    modelserving.volcano.sh/revision: 77d7546888
  name: held-77d7546888
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: held
    uid: add4d8ca-d326-40c8-8670-ecdc91ba8de9
  uid: 1e0a679a-02b9-41af-82f2-a7f27c2a6075
revision: 2
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: llm:2
          name: server
          ports:
          - containerPort: 28001
          resources:
            limits:
              nvidia.com/gpu: "1"
        nodeSelector:
          kubernetes.io/hostname: reported
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/rollout: '{"":{"currentRevision":"reported-84c858df59","lastServedRevision":"reported-84c858df59"}}'
  creationTimestamp: "2027-01-03T00:42:23Z"
  labels:
    modelserving.volcano.sh/name: reported
    modelserving.volcano.sh/revision: 77c65685d4
  name: reported-77c65685d4
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: reported
    uid: b2307261-8cac-4c0f-b3de-2cecd802abc7
  uid: 04ec76de-739b-41f1-a4bc-da5dbf6e8572
revision: 2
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
          kubernetes.io/hostname: reported
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:42:23Z"
  labels:
    modelserving.volcano.sh/name: reported
    modelserving.volcano.sh/revision: 84c858df59
  name: reported-84c858df59
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: reported
    uid: b2307261-8cac-4c0f-b3de-2cecd802abc7
  uid: 99af8fb7-3079-4dc6-8320-bb5f61323824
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
          kubernetes.io/hostname: suspected
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-03T00:42:22Z"
  labels:
    modelserving.volcano.sh/name: suspected
    modelserving.volcano.sh/revision: 665df69bf8
  name: suspected-665df69bf8
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: suspected
    uid: ba2671ec-8aa0-4ad7-807e-63b12ef0a4cf
  uid: 5c34151e-07d0-4739-800d-fd9e516d47e5
revision: 1
---
apiVersion: apps/v1
data:
  roles:
  - entryTemplate:
      spec:
        containers:
        - image: llm:2
          name: server
          ports:
          - containerPort: 28001
          resources:
            limits:
              nvidia.com/gpu: "1"
        nodeSelector:
          kubernetes.io/hostname: suspected
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/rollout: '{"":{"currentRevision":"suspected-665df69bf8","lastServedRevision":"suspected-665df69bf8"}}'
  creationTimestamp: "2027-01-03T00:42:23Z"
  labels:
    modelserving.volcano.sh/name: suspected
    modelserving.volcano.sh/revision: 857f9cbbf5
  name: suspected-857f9cbbf5
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: suspected
    uid: ba2671ec-8aa0-4ad7-807e-63b12ef0a4cf
  uid: e315c3fa-742d-42b6-a14e-ba1b9f72818f
revision: 2
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-03T00:42:24Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: held
  name: held
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: held
    uid: add4d8ca-d326-40c8-8670-ecdc91ba8de9
  uid: 29bd2183-9d37-4c8e-bb69-030d8e2ac329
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
      name: held
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: held
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-03T00:42:24Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:42:24Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:42:24Z"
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
    gangway.dev/servers.v1: '{"failure":{"comparison":"reported-77c65685d4/AllErrors/1798936943","evidence":{"time":"2027-01-03T00:42:26Z","requests":8,"contradictions":8,"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["c0f2ebeb-f7ef-4030-988e-421a1244be40","327631f8-b0dd-4de8-91bb-1b5939cc1c40","306cecdc-d680-41a1-9131-6bf0d5e18889"]}}}'
  creationTimestamp: "2027-01-03T00:42:23Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: reported
  name: reported
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: reported
    uid: b2307261-8cac-4c0f-b3de-2cecd802abc7
  uid: 4b8d158e-6459-4a90-bae8-7c777dfeadfc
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
      name: reported
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: reported
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-03T00:42:23Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:42:23Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:42:23Z"
      message: '{"failure":{"comparison":"reported-77c65685d4/AllErrors/1798936943","evidence":{"time":"2027-01-03T00:42:26Z","requests":8,"contradictions":8,"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["c0f2ebeb-f7ef-4030-988e-421a1244be40","327631f8-b0dd-4de8-91bb-1b5939cc1c40","306cecdc-d680-41a1-9131-6bf0d5e18889"]}}}'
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
  creationTimestamp: "2027-01-03T00:42:22Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: suspected
  name: suspected
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: suspected
    uid: ba2671ec-8aa0-4ad7-807e-63b12ef0a4cf
  uid: fd7b3611-c61f-4308-8051-187f24d80339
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
      name: suspected
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: suspected
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-03T00:42:23Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-03T00:42:23Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-03T00:42:23Z"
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
  creationTimestamp: "2027-01-03T00:42:24Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: held-0
    modelserving.volcano.sh/name: held
    modelserving.volcano.sh/revision: 647c57bb9f
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6d89c7bb7f
  name: held-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: held
    uid: add4d8ca-d326-40c8-8670-ecdc91ba8de9
  uid: 08f8ef5d-9e57-4f05-a84d-8e2d0fea96dc
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: held-0-server-0-0.default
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
  nodeName: held
  nodeSelector:
    kubernetes.io/hostname: held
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
    lastTransitionTime: "2027-01-03T00:32:23Z"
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
  creationTimestamp: "2027-01-03T00:42:24Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: held-1
    modelserving.volcano.sh/name: held
    modelserving.volcano.sh/revision: 77d7546888
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 56fcc97fb4
  name: held-1-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: held
    uid: add4d8ca-d326-40c8-8670-ecdc91ba8de9
  uid: 12e23a12-61e5-4f42-8550-4ad39fdb8c8b
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: held-1-server-0-0.default
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    image: llm:2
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
  nodeName: held
  nodeSelector:
    kubernetes.io/hostname: held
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
    lastTransitionTime: "2027-01-03T00:42:24Z"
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
  creationTimestamp: "2027-01-03T00:42:23Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: reported-0
    modelserving.volcano.sh/name: reported
    modelserving.volcano.sh/revision: 84c858df59
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7b8b59848c
  name: reported-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: reported
    uid: b2307261-8cac-4c0f-b3de-2cecd802abc7
  uid: 3abfdfdd-9122-4600-8d44-b77f10e20e48
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: reported-0-server-0-0.default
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
  nodeName: reported
  nodeSelector:
    kubernetes.io/hostname: reported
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
    lastTransitionTime: "2027-01-03T00:32:23Z"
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
  creationTimestamp: "2027-01-03T00:42:23Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: reported-1
    modelserving.volcano.sh/name: reported
    modelserving.volcano.sh/revision: 77c65685d4
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 77d99d864d
  name: reported-1-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: reported
    uid: b2307261-8cac-4c0f-b3de-2cecd802abc7
  uid: b85903ec-7d77-4ba6-accf-0fc728138706
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: reported-1-server-0-0.default
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    image: llm:2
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
  nodeName: reported
  nodeSelector:
    kubernetes.io/hostname: reported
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
    lastTransitionTime: "2027-01-03T00:42:23Z"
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
  creationTimestamp: "2027-01-03T00:42:22Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: suspected-0
    modelserving.volcano.sh/name: suspected
    modelserving.volcano.sh/revision: 665df69bf8
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7769989f7d
  name: suspected-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: suspected
    uid: ba2671ec-8aa0-4ad7-807e-63b12ef0a4cf
  uid: 54184a5b-92f4-4ef7-a172-9c38831eda37
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: suspected-0-server-0-0.default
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
  nodeName: suspected
  nodeSelector:
    kubernetes.io/hostname: suspected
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
    lastTransitionTime: "2027-01-03T00:32:22Z"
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
  creationTimestamp: "2027-01-03T00:42:23Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: suspected-1
    modelserving.volcano.sh/name: suspected
    modelserving.volcano.sh/revision: 857f9cbbf5
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 868999bd4c
  name: suspected-1-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: suspected
    uid: ba2671ec-8aa0-4ad7-807e-63b12ef0a4cf
  uid: 8832086e-5317-4fb3-927f-12e7e70ef83e
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: suspected-1-server-0-0.default
    - name: GROUP_SIZE
      value: "1"
    - name: WORKER_INDEX
      value: "0"
    image: llm:2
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
  nodeName: suspected
  nodeSelector:
    kubernetes.io/hostname: suspected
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
    lastTransitionTime: "2027-01-03T00:42:23Z"
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.2
  podIPs:
  - ip: 127.0.99.2
  qosClass: BestEffort
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:42:24Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: held
  name: held
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: held
    uid: add4d8ca-d326-40c8-8670-ecdc91ba8de9
  uid: 8f920873-73d0-4390-a28a-e20b4cc89b3f
spec:
  clusterIP: 10.0.0.202
  clusterIPs:
  - 10.0.0.202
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
    modelserving.volcano.sh/name: held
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
    gangway.dev/applied: 0f42b78391b0e90b
  creationTimestamp: "2027-01-03T00:42:22Z"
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
    uid: 9014dcd8-a586-4324-8398-b737b20e83b1
  uid: ec8fad0e-0b96-4ee7-a938-c8d12705f864
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.112
  clusterIPs:
  - 10.0.0.112
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 31840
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
  creationTimestamp: "2027-01-03T00:42:23Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: reported
  name: reported
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: reported
    uid: b2307261-8cac-4c0f-b3de-2cecd802abc7
  uid: 8c9f1551-b44b-4e28-97ec-09ab821620b1
spec:
  clusterIP: 10.0.0.197
  clusterIPs:
  - 10.0.0.197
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
    modelserving.volcano.sh/name: reported
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-03T00:42:22Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: suspected
  name: suspected
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: suspected
    uid: ba2671ec-8aa0-4ad7-807e-63b12ef0a4cf
  uid: db5b357a-e646-43a3-b574-a59a84c6c76c
spec:
  clusterIP: 10.0.0.19
  clusterIPs:
  - 10.0.0.19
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
    modelserving.volcano.sh/name: suspected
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
  - 127.0.99.1
  conditions: {}
  targetRef:
    kind: Pod
    name: held-0-server-0-0
    namespace: default
    uid: 08f8ef5d-9e57-4f05-a84d-8e2d0fea96dc
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: held
  name: held
  namespace: default
  uid: held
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
    name: held-1-server-0-0
    namespace: default
    uid: 12e23a12-61e5-4f42-8550-4ad39fdb8c8b
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: held
  name: held-1-server-0-0
  namespace: default
  uid: held-1-server-0-0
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
    name: reported-0-server-0-0
    namespace: default
    uid: 3abfdfdd-9122-4600-8d44-b77f10e20e48
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: reported
  name: reported
  namespace: default
  uid: reported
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
    name: reported-1-server-0-0
    namespace: default
    uid: b85903ec-7d77-4ba6-accf-0fc728138706
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: reported
  name: reported-1-server-0-0
  namespace: default
  uid: reported-1-server-0-0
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
    name: suspected-0-server-0-0
    namespace: default
    uid: 54184a5b-92f4-4ef7-a172-9c38831eda37
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: suspected
  name: suspected
  namespace: default
  uid: suspected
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
    name: suspected-1-server-0-0
    namespace: default
    uid: 8832086e-5317-4fb3-927f-12e7e70ef83e
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: suspected
  name: suspected-1-server-0-0
  namespace: default
  uid: suspected-1-server-0-0
ports:
- name: http
  port: 28001
  protocol: TCP
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"e5785815d87e0e05","healthy":true,"load":{"ModelServing/default/reported":{"evidence":{"comparison":"reported-77c65685d4/AllErrors/1798936943","new":{"requests":8,"contradictions":8},"old":{"requests":8},"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["c0f2ebeb-f7ef-4030-988e-421a1244be40","327631f8-b0dd-4de8-91bb-1b5939cc1c40","306cecdc-d680-41a1-9131-6bf0d5e18889"]}},"ModelServing/default/suspected":{"evidence":{"comparison":"suspected-857f9cbbf5/AllErrors/1798936943","new":{"requests":4,"contradictions":4},"old":{"requests":5},"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["154736f0-53d7-4df6-be93-5274fc467bd3","3d8e6856-2867-4a5a-8c67-046373847668","aef20560-d396-477a-a13d-ef65e962d05c"]}}},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true}'
  creationTimestamp: "2027-01-03T00:42:22Z"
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
  uid: 639424bd-d7dd-42fd-9d52-3e86ee272db2
spec:
  holderIdentity: 061d2d8a-5e1a-4fba-a2b4-7555bd13730b
  leaseDurationSeconds: 300
  renewTime: "2027-01-03T00:42:27.621035Z"
