# Written by hack/record-release.sh
---
apiVersion: v1
kind: Node
metadata:
  labels:
    kubernetes.io/hostname: deleted
  name: deleted
  uid: deleted
spec: {}
status:
  allocatable:
    nvidia.com/gpu: "4"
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
    kubernetes.io/hostname: held
  name: held
  uid: held
spec: {}
status:
  allocatable:
    nvidia.com/gpu: "4"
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
    nvidia.com/gpu: "4"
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
  creationTimestamp: "2027-01-04T15:23:35Z"
  generation: 1
  name: gangway
  uid: 1937a3b8-7ac2-4514-98a9-4d723e60bda1
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-04T15:23:41Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:23:41Z"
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
  creationTimestamp: "2027-01-04T15:23:35Z"
  generation: 1
  name: llm
  namespace: default
  uid: 439b885c-75d0-4602-a228-a2fefb343932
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
  - lastTransitionTime: "2027-01-04T15:23:40Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:23:40Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-04T15:23:40Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 3
    conditions:
    - lastTransitionTime: "2027-01-04T15:23:40Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-04T15:23:40Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:23:40Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:23:40Z"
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
  creationTimestamp: "2027-01-04T15:23:50Z"
  generation: 2
  name: deleted
  namespace: default
  uid: 858dd911-15ec-48c2-9899-e61df65ed7a1
spec:
  gatewayRef:
    drainSeconds: 1
    holdRolloutOn: AllErrors
    host: models.example.com
    models:
    - deleted
    name: llm
    paths:
    - /v1
    sectionName: http
  minReadySeconds: 600
  recoveryPolicy: RoleRecreate
  replicas: 2
  revisionHistoryLimit: 10
  rolloutStrategy:
    rollingUpdateConfiguration:
      maxSurge: 2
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
            kubernetes.io/hostname: deleted
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 3
  conditions:
  - lastTransitionTime: "2027-01-04T15:23:51Z"
    message: the rollout is waiting for ServingGroup "deleted-2" to become available;
      1 of 2 ServingGroups are at revision deleted-544d7f6f68
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:23:51Z"
    message: 3 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:24:04Z"
    message: the rollout is waiting for ServingGroup "deleted-2" to become available;
      1 of 2 ServingGroups are at revision deleted-544d7f6f68
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:23:51Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:23:51Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:23:50Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:23:51Z"
    message: 'ServingGroup "deleted-2": role replica server-0 is being recreated after
      a failure; the rollout is waiting for ServingGroup "deleted-2" to become available;
      1 of 2 ServingGroups are at revision deleted-544d7f6f68'
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Ready
  currentReplicas: 2
  currentRevision: deleted-d8c7c7df
  fallbackRevision: deleted-d8c7c7df
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - deleted
  judgedRevisions:
  - holdRolloutOn: AllErrors
    podSelector: modelserving.volcano.sh/revision in (544d7f6f68)
    revision: deleted-544d7f6f68
    since: "2027-01-04T15:24:04Z"
    suspects:
      deletedPods:
      - failure:
          clients:
          - 127.0.0.1
          contradictions: 10
          requestIDs:
          - 55520006-e3ca-4591-b3d4-a70752844789
          - c742015e-39f5-4155-9714-acd70ecd839f
          - d6a18b9e-b9ab-48ec-bcd4-c3bbad0a2984
          requests: 18
          statuses:
          - 500
          time: "2027-01-04T15:24:03Z"
        name: deleted-2-server-0-0
        nodes:
        - deleted
        uid: 2f388126-f990-475d-b72b-bf017641697c
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=deleted,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: deleted-d8c7c7df
  observedGeneration: 2
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: deleted-2
    lastRecoveryTime: "2027-01-04T15:24:04Z"
    progressingSince: "2027-01-04T15:24:04Z"
    roleID: server-0
  replicas: 3
  roles:
  - name: server
    readyReplicas: 3
    replicas: 3
    updatedReplicas: 1
  rolloutResumeTime: "2027-01-04T15:24:04Z"
  servingReplicas: 3
  surgeReplicas: 2
  updateRevision: deleted-544d7f6f68
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:23:45Z"
  generation: 3
  name: held
  namespace: default
  uid: 3a7eb2e9-c600-4306-bebe-143e69373a97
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
  replicas: 2
  revisionHistoryLimit: 10
  rolloutStrategy:
    rollingUpdateConfiguration:
      maxSurge: 2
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
  availableReplicas: 4
  conditions:
  - lastTransitionTime: "2027-01-04T15:23:46Z"
    message: 'the rollout is held: the new Pod held-2-server-0-0 on node held failed
      10 of 18 requests with status 500, which old Pods then served successfully;
      other new Pods serve the same kind of request; 2 of 2 ServingGroups are at revision
      held-77d7546888'
    observedGeneration: 3
    reason: NewPodFails
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:23:46Z"
    message: 4 of 2 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:23:56Z"
    message: 'the rollout is held: the new Pod held-2-server-0-0 on node held failed
      10 of 18 requests with status 500, which old Pods then served successfully;
      other new Pods serve the same kind of request; 2 of 2 ServingGroups are at revision
      held-77d7546888'
    observedGeneration: 3
    reason: RolloutStalled
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:23:46Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 3
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:23:46Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 3
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:23:45Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 3
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:23:46Z"
    message: 'the rollout is held: the new Pod held-2-server-0-0 on node held failed
      10 of 18 requests with status 500, which old Pods then served successfully;
      other new Pods serve the same kind of request'
    observedGeneration: 3
    reason: NewPodFails
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:23:56Z"
    message: 'the rollout is held: the new Pod held-2-server-0-0 on node held failed
      10 of 18 requests with status 500, which old Pods then served successfully;
      other new Pods serve the same kind of request'
    observedGeneration: 3
    reason: NewPodFails
    status: "True"
    type: RolloutStalled
  currentReplicas: 2
  currentRevision: held-647c57bb9f
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - held
  judgedRevisions:
  - holdRolloutOn: AllErrors
    podSelector: modelserving.volcano.sh/revision in (77d7546888)
    revision: held-77d7546888
    since: "2027-01-04T15:23:56Z"
    suspects:
      pods:
      - failure:
          clients:
          - 127.0.0.1
          contradictions: 10
          requestIDs:
          - cfb56c16-b297-410c-aa20-85238dd5d609
          - 26ee81e4-eb02-40d7-b937-2637fe29b1f8
          - c7cc1d22-220e-4b6a-a2f4-cecdcbd3c263
          requests: 18
          statuses:
          - 500
          time: "2027-01-04T15:23:56Z"
        name: held-2-server-0-0
        nodes:
        - held
        uid: 0ded9536-b1db-440d-8782-524ccd2f38be
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=held,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: held-77d7546888
  observedGeneration: 3
  pluginsRecorded: true
  replicas: 4
  roles:
  - name: server
    readyReplicas: 4
    replicas: 4
    updatedReplicas: 2
  servingReplicas: 4
  surgeReplicas: 2
  updateRevision: held-77d7546888
  updatedReplicas: 2
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:23:41Z"
  generation: 2
  name: reported
  namespace: default
  uid: be260c0c-2179-46bb-9804-4d3660d2bc26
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
  replicas: 2
  revisionHistoryLimit: 10
  rolloutStrategy:
    rollingUpdateConfiguration:
      maxSurge: 2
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
  availableReplicas: 4
  conditions:
  - lastTransitionTime: "2027-01-04T15:23:42Z"
    message: the rollout is not finished; 2 of 2 ServingGroups are at revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:23:42Z"
    message: 4 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:23:42Z"
    message: the rollout is not finished; 2 of 2 ServingGroups are at revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:23:41Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:23:42Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:23:41Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:23:42Z"
    message: the rollout is not finished; 2 of 2 ServingGroups are at revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "False"
    type: Ready
  currentReplicas: 2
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
    since: "2027-01-04T15:23:42Z"
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=reported,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: reported-84c858df59
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 4
  roles:
  - name: server
    readyReplicas: 4
    replicas: 4
    updatedReplicas: 2
  servingReplicas: 4
  surgeReplicas: 2
  updateRevision: reported-77c65685d4
  updatedReplicas: 2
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
          kubernetes.io/hostname: deleted
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/rollout: '{"":{"currentRevision":"deleted-d8c7c7df","lastServedRevision":"deleted-d8c7c7df"}}'
  creationTimestamp: "2027-01-04T15:23:51Z"
  labels:
    modelserving.volcano.sh/name: deleted
    modelserving.volcano.sh/revision: 544d7f6f68
  name: deleted-544d7f6f68
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: deleted
    uid: 858dd911-15ec-48c2-9899-e61df65ed7a1
  uid: b5cf798e-aac6-46be-b0bd-1fde7e4ae45e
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
          kubernetes.io/hostname: deleted
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:23:51Z"
  labels:
    modelserving.volcano.sh/name: deleted
    modelserving.volcano.sh/revision: d8c7c7df
  name: deleted-d8c7c7df
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: deleted
    uid: 858dd911-15ec-48c2-9899-e61df65ed7a1
  uid: ce132b0e-d5ef-4370-8443-c8f7a7c6d4d0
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
          kubernetes.io/hostname: held
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:23:46Z"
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
    uid: 3a7eb2e9-c600-4306-bebe-143e69373a97
  uid: 48b20917-9464-4362-95ad-df1c5c64a606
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
    gangway.dev/rollout: '{"":{"currentRevision":"held-647c57bb9f","lastServedRevision":"held-77d7546888"}}'
  creationTimestamp: "2027-01-04T15:23:46Z"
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
    uid: 3a7eb2e9-c600-4306-bebe-143e69373a97
  uid: b2a5c863-0f73-4fbb-b722-58cc85f397a0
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
  creationTimestamp: "2027-01-04T15:23:42Z"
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
    uid: be260c0c-2179-46bb-9804-4d3660d2bc26
  uid: 404c1051-d706-468a-b5ec-18c8b5288388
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
  creationTimestamp: "2027-01-04T15:23:41Z"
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
    uid: be260c0c-2179-46bb-9804-4d3660d2bc26
  uid: 678a64d3-ef04-48c0-820c-3b8078c97bec
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T15:23:51Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: deleted
  name: deleted
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: deleted
    uid: 858dd911-15ec-48c2-9899-e61df65ed7a1
  uid: 5d0329e7-d4dd-48d4-a1bf-c3c7ebcd9600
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
      name: deleted
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: deleted
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:23:51Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:23:51Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:23:51Z"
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
  creationTimestamp: "2027-01-04T15:23:46Z"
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
    uid: 3a7eb2e9-c600-4306-bebe-143e69373a97
  uid: 65b9d368-f833-41aa-892c-33f2b92d012e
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
    - lastTransitionTime: "2027-01-04T15:23:46Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:23:46Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:23:46Z"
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
    gangway.dev/servers.v1: '{"failure":{"comparison":"reported-77c65685d4/AllErrors/1799076222","evidence":{"time":"2027-01-04T15:24:06Z","requests":31,"contradictions":9,"statuses":[500],"clients":["127.0.0.1"],"requestIDs":["7038071d-b381-400f-bf6c-a25f7b3d2cbc","459f466a-6baa-423d-aad2-54dfa68022a4","5f3898c1-6667-405e-8b74-f8ebe5121b55"]},"suspects":[{"pod":"reported-2-server-0-0/9a3f9eac-4d96-4f7a-866b-c7d38edcb33c","requests":16,"contradictions":9}]}}'
  creationTimestamp: "2027-01-04T15:23:41Z"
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
    uid: be260c0c-2179-46bb-9804-4d3660d2bc26
  uid: 2f37e47b-535d-4ced-b89b-65f0806d74a9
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
    - lastTransitionTime: "2027-01-04T15:23:42Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:23:42Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:23:42Z"
      message: '{"failure":{"comparison":"reported-77c65685d4/AllErrors/1799076222","evidence":{"time":"2027-01-04T15:24:06Z","requests":31,"contradictions":9,"statuses":[500],"clients":["127.0.0.1"],"requestIDs":["7038071d-b381-400f-bf6c-a25f7b3d2cbc","459f466a-6baa-423d-aad2-54dfa68022a4","5f3898c1-6667-405e-8b74-f8ebe5121b55"]},"suspects":[{"pod":"reported-2-server-0-0/9a3f9eac-4d96-4f7a-866b-c7d38edcb33c","requests":16,"contradictions":9}]}}'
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
  creationTimestamp: "2027-01-04T15:23:51Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: deleted-0
    modelserving.volcano.sh/name: deleted
    modelserving.volcano.sh/revision: d8c7c7df
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6f8b8f6797
  name: deleted-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: deleted
    uid: 858dd911-15ec-48c2-9899-e61df65ed7a1
  uid: 4005d38c-4ed7-4503-a4b1-1bca2094b53d
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: deleted-0-server-0-0.default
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
  nodeName: deleted
  nodeSelector:
    kubernetes.io/hostname: deleted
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
    lastTransitionTime: "2027-01-04T15:13:50Z"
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
  creationTimestamp: "2027-01-04T15:23:51Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: deleted-1
    modelserving.volcano.sh/name: deleted
    modelserving.volcano.sh/revision: d8c7c7df
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6f8b8f6797
  name: deleted-1-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: deleted
    uid: 858dd911-15ec-48c2-9899-e61df65ed7a1
  uid: 69a64390-adce-42af-a5a5-5f760405acdf
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: deleted-1-server-0-0.default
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
  nodeName: deleted
  nodeSelector:
    kubernetes.io/hostname: deleted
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
    lastTransitionTime: "2027-01-04T15:13:51Z"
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
  creationTimestamp: "2027-01-04T15:24:04Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: deleted-2
    modelserving.volcano.sh/name: deleted
    modelserving.volcano.sh/revision: 544d7f6f68
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 589d9db8d4
  name: deleted-2-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: deleted
    uid: 858dd911-15ec-48c2-9899-e61df65ed7a1
  uid: c16cab96-488a-4c0b-b9ce-34dd0020faa0
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: deleted-2-server-0-0.default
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
  nodeSelector:
    kubernetes.io/hostname: deleted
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
    lastTransitionTime: null
    reason: Unschedulable
    status: "False"
    type: PodScheduled
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Pod
metadata:
  annotations:
    gangway.dev/drain-hook: "true"
  creationTimestamp: "2027-01-04T15:23:51Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: deleted-3
    modelserving.volcano.sh/name: deleted
    modelserving.volcano.sh/revision: 544d7f6f68
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 589d9db8d4
  name: deleted-3-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: deleted
    uid: 858dd911-15ec-48c2-9899-e61df65ed7a1
  uid: cf4a78ba-0c89-4e49-9d85-300912c32fbe
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: deleted-3-server-0-0.default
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
  nodeName: deleted
  nodeSelector:
    kubernetes.io/hostname: deleted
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
    lastTransitionTime: "2027-01-04T15:23:51Z"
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
  creationTimestamp: "2027-01-04T15:23:46Z"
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
    uid: 3a7eb2e9-c600-4306-bebe-143e69373a97
  uid: 39406a68-45e9-42b3-bc77-0d52ef3aa45b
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
    lastTransitionTime: "2027-01-04T15:13:45Z"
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
  creationTimestamp: "2027-01-04T15:23:46Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: held-1
    modelserving.volcano.sh/name: held
    modelserving.volcano.sh/revision: 647c57bb9f
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6d89c7bb7f
  name: held-1-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: held
    uid: 3a7eb2e9-c600-4306-bebe-143e69373a97
  uid: d7295ba0-de4f-40b0-89fa-94a3d3c80090
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: held-1-server-0-0.default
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
    lastTransitionTime: "2027-01-04T15:13:46Z"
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
  creationTimestamp: "2027-01-04T15:23:46Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: held-2
    modelserving.volcano.sh/name: held
    modelserving.volcano.sh/revision: 77d7546888
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 56fcc97fb4
  name: held-2-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: held
    uid: 3a7eb2e9-c600-4306-bebe-143e69373a97
  uid: 0ded9536-b1db-440d-8782-524ccd2f38be
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: held-2-server-0-0.default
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
    lastTransitionTime: "2027-01-04T15:23:46Z"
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
  creationTimestamp: "2027-01-04T15:23:46Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: held-3
    modelserving.volcano.sh/name: held
    modelserving.volcano.sh/revision: 77d7546888
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 56fcc97fb4
  name: held-3-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: held
    uid: 3a7eb2e9-c600-4306-bebe-143e69373a97
  uid: 7247da9e-7d63-4664-a3d1-62901aa9154a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: held-3-server-0-0.default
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
    lastTransitionTime: "2027-01-04T15:23:47Z"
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
  creationTimestamp: "2027-01-04T15:23:41Z"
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
    uid: be260c0c-2179-46bb-9804-4d3660d2bc26
  uid: 4b3c9079-662c-4603-b542-0701cefd0a3b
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
    lastTransitionTime: "2027-01-04T15:13:41Z"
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
  creationTimestamp: "2027-01-04T15:23:41Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: reported-1
    modelserving.volcano.sh/name: reported
    modelserving.volcano.sh/revision: 84c858df59
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 7b8b59848c
  name: reported-1-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: reported
    uid: be260c0c-2179-46bb-9804-4d3660d2bc26
  uid: 54b22380-fd4d-49de-85ef-cc2c2c77a19f
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: reported-1-server-0-0.default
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
    lastTransitionTime: "2027-01-04T15:13:41Z"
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
  creationTimestamp: "2027-01-04T15:23:42Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: reported-2
    modelserving.volcano.sh/name: reported
    modelserving.volcano.sh/revision: 77c65685d4
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 77d99d864d
  name: reported-2-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: reported
    uid: be260c0c-2179-46bb-9804-4d3660d2bc26
  uid: 9a3f9eac-4d96-4f7a-866b-c7d38edcb33c
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: reported-2-server-0-0.default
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
    lastTransitionTime: "2027-01-04T15:23:42Z"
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
  creationTimestamp: "2027-01-04T15:23:42Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: reported-3
    modelserving.volcano.sh/name: reported
    modelserving.volcano.sh/revision: 77c65685d4
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 77d99d864d
  name: reported-3-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: reported
    uid: be260c0c-2179-46bb-9804-4d3660d2bc26
  uid: 467cc89b-dda0-4976-aa50-9c37697fc8e7
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: reported-3-server-0-0.default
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
    lastTransitionTime: "2027-01-04T15:23:43Z"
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
  creationTimestamp: "2027-01-04T15:23:51Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: deleted
  name: deleted
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: deleted
    uid: 858dd911-15ec-48c2-9899-e61df65ed7a1
  uid: ff6ed6c8-7b00-44f5-ba2e-f9837121589d
spec:
  clusterIP: 10.0.0.126
  clusterIPs:
  - 10.0.0.126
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
    modelserving.volcano.sh/name: deleted
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:23:46Z"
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
    uid: 3a7eb2e9-c600-4306-bebe-143e69373a97
  uid: 316d1f5e-ec38-4d67-8d62-667331f4ab2b
spec:
  clusterIP: 10.0.0.213
  clusterIPs:
  - 10.0.0.213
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
    gangway.dev/applied: afceeacda2f76ee2
  creationTimestamp: "2027-01-04T15:23:40Z"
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
    uid: 439b885c-75d0-4602-a228-a2fefb343932
  uid: f47f3187-a984-479b-a6a2-f7dbada62950
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.131
  clusterIPs:
  - 10.0.0.131
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 32421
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
  creationTimestamp: "2027-01-04T15:23:41Z"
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
    uid: be260c0c-2179-46bb-9804-4d3660d2bc26
  uid: a472b2b9-65fc-4d49-bbcb-bb7906a18f85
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
    modelserving.volcano.sh/name: reported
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
    name: deleted-0-server-0-0
    namespace: default
    uid: 4005d38c-4ed7-4503-a4b1-1bca2094b53d
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: deleted
  name: deleted
  namespace: default
  uid: deleted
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
    name: deleted-1-server-0-0
    namespace: default
    uid: 69a64390-adce-42af-a5a5-5f760405acdf
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: deleted
  name: deleted-1-server-0-0
  namespace: default
  uid: deleted-1-server-0-0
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
    name: deleted-2-server-0-0
    namespace: default
    uid: 2f388126-f990-475d-b72b-bf017641697c
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: deleted
  name: deleted-2-server-0-0
  namespace: default
  uid: deleted-2-server-0-0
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
    name: deleted-3-server-0-0
    namespace: default
    uid: cf4a78ba-0c89-4e49-9d85-300912c32fbe
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: deleted
  name: deleted-3-server-0-0
  namespace: default
  uid: deleted-3-server-0-0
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
    name: held-0-server-0-0
    namespace: default
    uid: 39406a68-45e9-42b3-bc77-0d52ef3aa45b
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
  - 127.0.99.4
  conditions: {}
  targetRef:
    kind: Pod
    name: held-1-server-0-0
    namespace: default
    uid: d7295ba0-de4f-40b0-89fa-94a3d3c80090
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
  - 127.0.99.2
  conditions: {}
  targetRef:
    kind: Pod
    name: held-2-server-0-0
    namespace: default
    uid: 0ded9536-b1db-440d-8782-524ccd2f38be
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: held
  name: held-2-server-0-0
  namespace: default
  uid: held-2-server-0-0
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
    name: held-3-server-0-0
    namespace: default
    uid: 7247da9e-7d63-4664-a3d1-62901aa9154a
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: held
  name: held-3-server-0-0
  namespace: default
  uid: held-3-server-0-0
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
    uid: 4b3c9079-662c-4603-b542-0701cefd0a3b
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
  - 127.0.99.4
  conditions: {}
  targetRef:
    kind: Pod
    name: reported-1-server-0-0
    namespace: default
    uid: 54b22380-fd4d-49de-85ef-cc2c2c77a19f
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
  - 127.0.99.2
  conditions: {}
  targetRef:
    kind: Pod
    name: reported-2-server-0-0
    namespace: default
    uid: 9a3f9eac-4d96-4f7a-866b-c7d38edcb33c
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: reported
  name: reported-2-server-0-0
  namespace: default
  uid: reported-2-server-0-0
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
    name: reported-3-server-0-0
    namespace: default
    uid: 467cc89b-dda0-4976-aa50-9c37697fc8e7
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: reported
  name: reported-3-server-0-0
  namespace: default
  uid: reported-3-server-0-0
ports:
- name: http
  port: 28001
  protocol: TCP
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"3cd175cf2743243b","healthy":true,"load":{"ModelServing/default/reported":{"evidence":{"comparison":"reported-77c65685d4/AllErrors/1799076222","new":{"requests":31,"contradictions":9},"old":{"requests":35},"senders":[{"client":3747985319,"new":{"requests":31,"contradictions":9},"old":{"requests":35}},{"client":3747985319,"conversation":1309847503,"new":{"requests":31,"contradictions":9},"old":{"requests":35}}],"servers":[{"address":"127.0.99.2:28001","requests":16,"contradictions":9},{"address":"127.0.99.3:28001","requests":15}],"statuses":[500],"clients":["127.0.0.1"],"requestIDs":["7038071d-b381-400f-bf6c-a25f7b3d2cbc","459f466a-6baa-423d-aad2-54dfa68022a4","5f3898c1-6667-405e-8b74-f8ebe5121b55"]}}},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-04T15:23:41Z"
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
  uid: 2975e6ac-82fe-45c7-9c64-3c3f8e38717a
spec:
  holderIdentity: 97773a74-305e-4f9d-8cde-0219cb2d446c
  leaseDurationSeconds: 300
  renewTime: "2027-01-04T15:24:06.899986Z"
