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
  creationTimestamp: "2027-01-10T03:14:42Z"
  generation: 1
  name: gangway
  uid: 6f2e39d7-013a-4ced-9fe8-490015612f7e
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:14:52Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:14:52Z"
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
  creationTimestamp: "2027-01-10T03:14:42Z"
  generation: 1
  name: llm
  namespace: default
  uid: d8377661-44a1-4ee4-bd59-591c6b2661e8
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
  - lastTransitionTime: "2027-01-10T03:14:50Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:14:50Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-10T03:14:50Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 3
    conditions:
    - lastTransitionTime: "2027-01-10T03:14:50Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-10T03:14:50Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:14:50Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:14:50Z"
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
  creationTimestamp: "2027-01-10T03:15:13Z"
  generation: 2
  name: deleted
  namespace: default
  uid: c956d379-1738-4552-81da-0e2648cae7a1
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
  - lastTransitionTime: "2027-01-10T03:15:19Z"
    message: the rollout is waiting for ServingGroup "deleted-2" to become available;
      2 of 2 ServingGroups are at revision deleted-544d7f6f68
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:15:18Z"
    message: 3 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:15:54Z"
    message: the rollout is waiting for ServingGroup "deleted-2" to become available;
      2 of 2 ServingGroups are at revision deleted-544d7f6f68
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:15:14Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:15:17Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:15:13Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:15:19Z"
    message: 'ServingGroup "deleted-2": role replica server-0 is being recreated after
      a failure; the rollout is waiting for ServingGroup "deleted-2" to become available;
      2 of 2 ServingGroups are at revision deleted-544d7f6f68'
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
    since: "2027-01-10T03:15:51Z"
    suspects:
      deletedPods:
      - failure:
          clients:
          - 127.0.0.1
          contradictions: 9
          requestIDs:
          - efc7d92f-4704-42a9-bc62-1f68f96b8f20
          - 7c6a781c-8093-4c0c-9ecb-8459be2c960c
          - 9d7bdd60-e345-4d3d-86b2-1ba603765fee
          requests: 16
          statuses:
          - 500
          time: "2027-01-10T03:15:50Z"
        name: deleted-2-server-0-0
        nodes:
        - deleted
        uid: ee04bc3a-a638-49ad-869b-a186f1121c2a
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=deleted,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: deleted-d8c7c7df
  observedGeneration: 2
  pluginsRecorded: true
  recoveries:
  - count: 1
    group: deleted-2
    lastRecoveryTime: "2027-01-10T03:15:54Z"
    progressingSince: "2027-01-10T03:15:54Z"
    roleID: server-0
  replicas: 4
  roles:
  - name: server
    readyReplicas: 3
    replicas: 4
    updatedReplicas: 2
  rolloutResumeTime: "2027-01-10T03:15:54Z"
  servingReplicas: 3
  surgeReplicas: 2
  updateRevision: deleted-544d7f6f68
  updatedReplicas: 2
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:15:00Z"
  generation: 3
  name: held
  namespace: default
  uid: 5628982a-6028-4234-92e8-58731372a87a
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
  - lastTransitionTime: "2027-01-10T03:15:04Z"
    message: 'the rollout is held: the new Pod held-2-server-0-0 on node held failed
      9 of 17 requests with status 500, which old Pods then served successfully; other
      new Pods serve the same kind of request; 2 of 2 ServingGroups are at revision
      held-77d7546888'
    observedGeneration: 3
    reason: NewPodFails
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:15:03Z"
    message: 4 of 2 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:15:40Z"
    message: 'the rollout is held: the new Pod held-2-server-0-0 on node held failed
      9 of 17 requests with status 500, which old Pods then served successfully; other
      new Pods serve the same kind of request; 2 of 2 ServingGroups are at revision
      held-77d7546888'
    observedGeneration: 3
    reason: RolloutStalled
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:15:01Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 3
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:15:03Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 3
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:15:00Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 3
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:15:04Z"
    message: 'the rollout is held: the new Pod held-2-server-0-0 on node held failed
      9 of 17 requests with status 500, which old Pods then served successfully; other
      new Pods serve the same kind of request'
    observedGeneration: 3
    reason: NewPodFails
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:15:40Z"
    message: 'the rollout is held: the new Pod held-2-server-0-0 on node held failed
      9 of 17 requests with status 500, which old Pods then served successfully; other
      new Pods serve the same kind of request'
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
    since: "2027-01-10T03:15:40Z"
    suspects:
      pods:
      - failure:
          clients:
          - 127.0.0.1
          contradictions: 9
          requestIDs:
          - efc1fcab-e13b-40d8-8153-1929575f38b3
          - 8f0d36ef-bc00-41d3-bc7b-6e2fbf06e9a0
          - 2292c87f-f13c-41de-8a3d-dde61d306a94
          requests: 17
          statuses:
          - 500
          time: "2027-01-10T03:15:39Z"
        name: held-2-server-0-0
        nodes:
        - held
        uid: 9eec250c-0d7d-4c0c-9bbd-3879ccd640ab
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
  creationTimestamp: "2027-01-10T03:14:51Z"
  generation: 2
  name: reported
  namespace: default
  uid: fcdfdb25-426d-449d-851e-0a44eb251c0f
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
  - lastTransitionTime: "2027-01-10T03:14:56Z"
    message: the rollout is not finished; 2 of 2 ServingGroups are at revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:14:54Z"
    message: 4 of 2 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:14:56Z"
    message: the rollout is not finished; 2 of 2 ServingGroups are at revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:14:52Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:14:54Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:14:51Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:14:56Z"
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
    since: "2027-01-10T03:14:56Z"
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","rolloutStrategy":{"type":"ServingGroupRollingUpdate","rollingUpdateConfiguration":{"maxUnavailable":0,"maxSurge":2}},"gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["deleted"],"holdRolloutOn":"AllErrors","paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10,"minReadySeconds":600}}'
  creationTimestamp: "2027-01-10T03:15:20Z"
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
    uid: c956d379-1738-4552-81da-0e2648cae7a1
  uid: eed600f9-84af-45b6-b33e-95127bbec5c3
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["deleted"],"holdRolloutOn":"AllErrors","paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:15:14Z"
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
    uid: c956d379-1738-4552-81da-0e2648cae7a1
  uid: 1fe6d397-5eaa-46e1-bcb2-25459fc39e93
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["held"],"holdRolloutOn":"AllErrors","paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:15:01Z"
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
    uid: 5628982a-6028-4234-92e8-58731372a87a
  uid: 5c634e84-81b6-484b-a640-72afd3b8b0c4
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","rolloutStrategy":{"type":"ServingGroupRollingUpdate","rollingUpdateConfiguration":{"maxUnavailable":0,"maxSurge":2}},"gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["held"],"holdRolloutOn":"AllErrors","paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:15:05Z"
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
    uid: 5628982a-6028-4234-92e8-58731372a87a
  uid: a1436a0d-5410-4b2c-8044-d49f4b8cf64e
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","rolloutStrategy":{"type":"ServingGroupRollingUpdate","rollingUpdateConfiguration":{"maxUnavailable":0,"maxSurge":2}},"gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["reported"],"holdRolloutOn":"AllErrors","paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10,"minReadySeconds":600}}'
  creationTimestamp: "2027-01-10T03:14:56Z"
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
    uid: fcdfdb25-426d-449d-851e-0a44eb251c0f
  uid: 7d0efd51-974c-41a6-9323-73bc4bc5979a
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["reported"],"holdRolloutOn":"AllErrors","paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:14:52Z"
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
    uid: fcdfdb25-426d-449d-851e-0a44eb251c0f
  uid: f39d2e16-b34d-425c-ae59-104b7b814d25
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-10T03:15:15Z"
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
    uid: c956d379-1738-4552-81da-0e2648cae7a1
  uid: fcf4a823-1869-4ac6-99ec-4e7756b6b0ce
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
    - lastTransitionTime: "2027-01-10T03:15:15Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:15:15Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:15:16Z"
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
  creationTimestamp: "2027-01-10T03:15:01Z"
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
    uid: 5628982a-6028-4234-92e8-58731372a87a
  uid: 0ffacff1-8fa9-4b6a-ab93-cb43c067f219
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
    - lastTransitionTime: "2027-01-10T03:15:02Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:15:02Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:15:02Z"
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
    gangway.dev/servers.v1: '{"failure":{"comparison":"reported-77c65685d4/AllErrors/1799550896","evidence":{"time":"2027-01-10T03:16:02Z","requests":32,"contradictions":9,"statuses":[500],"clients":["127.0.0.1"],"requestIDs":["e1c6bdd7-c0f3-4186-9ec1-09e9e030b19d","fba81ad5-9cfd-4888-9b11-2f502746b311","62a3e4e9-abb2-429e-99ef-8ce1cfeb6eee"]},"suspects":[{"pod":"reported-2-server-0-0/f7ef5515-5d91-453f-bdd1-0fa63814cd65","requests":16,"contradictions":9}]}}'
  creationTimestamp: "2027-01-10T03:14:53Z"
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
    uid: fcdfdb25-426d-449d-851e-0a44eb251c0f
  uid: 3d8aa5ad-2e6e-49ec-9ac7-522c74db56cb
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
    - lastTransitionTime: "2027-01-10T03:14:53Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:14:53Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:14:53Z"
      message: '{"failure":{"comparison":"reported-77c65685d4/AllErrors/1799550896","evidence":{"time":"2027-01-10T03:16:02Z","requests":32,"contradictions":9,"statuses":[500],"clients":["127.0.0.1"],"requestIDs":["e1c6bdd7-c0f3-4186-9ec1-09e9e030b19d","fba81ad5-9cfd-4888-9b11-2f502746b311","62a3e4e9-abb2-429e-99ef-8ce1cfeb6eee"]},"suspects":[{"pod":"reported-2-server-0-0/f7ef5515-5d91-453f-bdd1-0fa63814cd65","requests":16,"contradictions":9}]}}'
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
  creationTimestamp: "2027-01-10T03:15:14Z"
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
    uid: c956d379-1738-4552-81da-0e2648cae7a1
  uid: 72c9c69c-08e6-43d9-bbfb-4b3d31dfa1ed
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
    lastTransitionTime: "2027-01-10T03:05:14Z"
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
  creationTimestamp: "2027-01-10T03:15:14Z"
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
    uid: c956d379-1738-4552-81da-0e2648cae7a1
  uid: e2974147-5652-4a51-80ae-90be061113b3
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
    lastTransitionTime: "2027-01-10T03:05:15Z"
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
  creationTimestamp: "2027-01-10T03:15:56Z"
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
    uid: c956d379-1738-4552-81da-0e2648cae7a1
  uid: cadca6d8-04ac-4efb-9d6d-a788a0b8932e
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
  creationTimestamp: "2027-01-10T03:15:20Z"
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
    uid: c956d379-1738-4552-81da-0e2648cae7a1
  uid: 1dc36947-62a6-41ad-aade-a27b2ba14258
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
    lastTransitionTime: "2027-01-10T03:15:22Z"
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
  creationTimestamp: "2027-01-10T03:15:01Z"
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
    uid: 5628982a-6028-4234-92e8-58731372a87a
  uid: 036dcc69-ab85-4e11-996e-fe93fca1da29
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
    lastTransitionTime: "2027-01-10T03:05:01Z"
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
  creationTimestamp: "2027-01-10T03:15:01Z"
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
    uid: 5628982a-6028-4234-92e8-58731372a87a
  uid: 15c13ee9-7e13-441e-b0cb-fb31fa65bb5d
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
    lastTransitionTime: "2027-01-10T03:05:02Z"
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
  creationTimestamp: "2027-01-10T03:15:05Z"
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
    uid: 5628982a-6028-4234-92e8-58731372a87a
  uid: 9eec250c-0d7d-4c0c-9bbd-3879ccd640ab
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
    lastTransitionTime: "2027-01-10T03:15:05Z"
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
  creationTimestamp: "2027-01-10T03:15:05Z"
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
    uid: 5628982a-6028-4234-92e8-58731372a87a
  uid: 182ef126-7b36-4655-b3d0-e0901f2b3a25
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
    lastTransitionTime: "2027-01-10T03:15:07Z"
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
  creationTimestamp: "2027-01-10T03:14:52Z"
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
    uid: fcdfdb25-426d-449d-851e-0a44eb251c0f
  uid: 8253c4a4-8cc2-4f59-8b89-6a75eee03b11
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
    lastTransitionTime: "2027-01-10T03:04:52Z"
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
  creationTimestamp: "2027-01-10T03:14:52Z"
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
    uid: fcdfdb25-426d-449d-851e-0a44eb251c0f
  uid: e912e6bd-064b-4caa-8e71-ffbf1cb0312a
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
    lastTransitionTime: "2027-01-10T03:04:53Z"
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
  creationTimestamp: "2027-01-10T03:14:56Z"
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
    uid: fcdfdb25-426d-449d-851e-0a44eb251c0f
  uid: f7ef5515-5d91-453f-bdd1-0fa63814cd65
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
    lastTransitionTime: "2027-01-10T03:14:56Z"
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
  creationTimestamp: "2027-01-10T03:14:56Z"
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
    uid: fcdfdb25-426d-449d-851e-0a44eb251c0f
  uid: cc589f59-aa01-4d4d-bcd8-3eaf39ff6e3a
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
    lastTransitionTime: "2027-01-10T03:14:57Z"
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
  creationTimestamp: "2027-01-10T03:15:15Z"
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
    uid: c956d379-1738-4552-81da-0e2648cae7a1
  uid: ce6aa6fe-f11c-43da-bc82-6df9da8d802d
spec:
  clusterIP: 10.0.0.239
  clusterIPs:
  - 10.0.0.239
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
  creationTimestamp: "2027-01-10T03:15:01Z"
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
    uid: 5628982a-6028-4234-92e8-58731372a87a
  uid: 0474b61b-da4c-4023-bd72-110b3146619f
spec:
  clusterIP: 10.0.0.96
  clusterIPs:
  - 10.0.0.96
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
    gangway.dev/applied: 09b4496d0d99cff5
  creationTimestamp: "2027-01-10T03:14:50Z"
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
    uid: d8377661-44a1-4ee4-bd59-591c6b2661e8
  uid: 3ee01703-291a-40b2-b24c-2b37a6b69f54
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.228
  clusterIPs:
  - 10.0.0.228
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 32335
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
  creationTimestamp: "2027-01-10T03:14:52Z"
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
    uid: fcdfdb25-426d-449d-851e-0a44eb251c0f
  uid: 4a14258f-f155-4811-84c1-a66ae2a016e7
spec:
  clusterIP: 10.0.0.169
  clusterIPs:
  - 10.0.0.169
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
    uid: 72c9c69c-08e6-43d9-bbfb-4b3d31dfa1ed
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
    uid: e2974147-5652-4a51-80ae-90be061113b3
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
    uid: ee04bc3a-a638-49ad-869b-a186f1121c2a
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
    uid: 1dc36947-62a6-41ad-aade-a27b2ba14258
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
    uid: 036dcc69-ab85-4e11-996e-fe93fca1da29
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
    uid: 15c13ee9-7e13-441e-b0cb-fb31fa65bb5d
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
    uid: 9eec250c-0d7d-4c0c-9bbd-3879ccd640ab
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
    uid: 182ef126-7b36-4655-b3d0-e0901f2b3a25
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
    uid: 8253c4a4-8cc2-4f59-8b89-6a75eee03b11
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
    uid: e912e6bd-064b-4caa-8e71-ffbf1cb0312a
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
    uid: f7ef5515-5d91-453f-bdd1-0fa63814cd65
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
    uid: cc589f59-aa01-4d4d-bcd8-3eaf39ff6e3a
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
    gangway.dev/data-plane: '{"version":"dfbbae1f7054f476","healthy":true,"load":{"ModelServing/default/reported":{"evidence":{"comparison":"reported-77c65685d4/AllErrors/1799550896","new":{"requests":33,"contradictions":10},"old":{"requests":39},"senders":[{"client":3747985319,"new":{"requests":33,"contradictions":10},"old":{"requests":39}},{"client":3747985319,"conversation":1309847503,"new":{"requests":33,"contradictions":10},"old":{"requests":39}}],"servers":[{"address":"127.0.99.2:28001","requests":17,"contradictions":10},{"address":"127.0.99.3:28001","requests":16}],"statuses":[500],"clients":["127.0.0.1"],"requestIDs":["e1c6bdd7-c0f3-4186-9ec1-09e9e030b19d","fba81ad5-9cfd-4888-9b11-2f502746b311","62a3e4e9-abb2-429e-99ef-8ce1cfeb6eee"]}}},"reportsLoad":true,"recordsKeyUse":true,"features":["gangway.dev/filter/token-policy-listed-users","gangway.dev/free-models","gangway.dev/request-parameters","gangway.dev/max-output-tokens"],"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-10T03:14:51Z"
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
  uid: 960e41f1-60df-4c26-83ab-06bf4fedcf03
spec:
  holderIdentity: 7e3e0b62-b8be-4de3-aff7-c44c10ca3c7f
  leaseDurationSeconds: 300
  renewTime: "2027-01-10T03:16:04.333558Z"
