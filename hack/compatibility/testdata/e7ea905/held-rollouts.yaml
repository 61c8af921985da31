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
    kubernetes.io/hostname: reported
  name: reported
  uid: reported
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
    kubernetes.io/hostname: suspected
  name: suspected
  uid: suspected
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
  creationTimestamp: "2027-01-10T03:11:45Z"
  generation: 1
  name: gangway
  uid: 091bd1a6-0678-4435-a1ee-0aeed7281429
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:12:00Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:12:00Z"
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
  creationTimestamp: "2027-01-10T03:11:45Z"
  generation: 1
  name: llm
  namespace: default
  uid: 5c50a8a4-e015-4097-8951-03591fcb225e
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
  - lastTransitionTime: "2027-01-10T03:11:56Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:11:56Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-10T03:11:56Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 3
    conditions:
    - lastTransitionTime: "2027-01-10T03:11:56Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-10T03:11:56Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:11:56Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:11:56Z"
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
  creationTimestamp: "2027-01-10T03:12:07Z"
  generation: 3
  name: held
  namespace: default
  uid: 3215b7a4-aeac-4a4c-a50c-3ca56d545e71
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
  - lastTransitionTime: "2027-01-10T03:12:09Z"
    message: 'the rollout is held: the new Pods failed 8 of 8 requests with status
      400, which old Pods then served successfully; 1 of 1 ServingGroups are at revision
      held-77d7546888'
    observedGeneration: 3
    reason: NewRevisionFails
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:12:08Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:12:13Z"
    message: 'the rollout is held: the new Pods failed 8 of 8 requests with status
      400, which old Pods then served successfully; 1 of 1 ServingGroups are at revision
      held-77d7546888'
    observedGeneration: 3
    reason: RolloutStalled
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:12:07Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 3
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:12:08Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 3
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:12:07Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 3
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:12:09Z"
    message: 'the rollout is held: the new Pods failed 8 of 8 requests with status
      400, which old Pods then served successfully'
    observedGeneration: 3
    reason: NewRevisionFails
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:12:13Z"
    message: 'the rollout is held: the new Pods failed 8 of 8 requests with status
      400, which old Pods then served successfully'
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
      - d4a32eef-a87a-4d7a-b153-e822289c1632
      - 2b6c07ab-b9e4-4aa0-8d13-5cb57a01e9ad
      - 7494699b-b0e4-409b-bb3a-f51e0b1897d0
      requests: 8
      statuses:
      - 400
      time: "2027-01-10T03:12:12Z"
    holdRolloutOn: AllErrors
    podSelector: modelserving.volcano.sh/revision in (77d7546888)
    revision: held-77d7546888
    since: "2027-01-10T03:12:09Z"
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
  creationTimestamp: "2027-01-10T03:12:04Z"
  generation: 2
  name: reported
  namespace: default
  uid: de0a6a03-8425-4221-9a8c-a797bf793562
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
  - lastTransitionTime: "2027-01-10T03:12:06Z"
    message: the rollout is not finished; 1 of 1 ServingGroups are at revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:12:05Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:12:06Z"
    message: the rollout is not finished; 1 of 1 ServingGroups are at revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:12:04Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:12:05Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:12:04Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:12:06Z"
    message: the rollout is not finished; 1 of 1 ServingGroups are at revision reported-77c65685d4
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
    since: "2027-01-10T03:12:06Z"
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
  creationTimestamp: "2027-01-10T03:11:59Z"
  generation: 2
  name: suspected
  namespace: default
  uid: ab3427ba-56ab-4458-b34b-473292116afd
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
  - lastTransitionTime: "2027-01-10T03:12:02Z"
    message: the rollout is not finished; 1 of 1 ServingGroups are at revision suspected-857f9cbbf5
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:12:01Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:12:02Z"
    message: the rollout is not finished; 1 of 1 ServingGroups are at revision suspected-857f9cbbf5
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:12:00Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:12:01Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:11:59Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:12:02Z"
    message: the rollout is not finished; 1 of 1 ServingGroups are at revision suspected-857f9cbbf5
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
    since: "2027-01-10T03:12:02Z"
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["held"],"holdRolloutOn":"AllErrors","paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:12:07Z"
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
    uid: 3215b7a4-aeac-4a4c-a50c-3ca56d545e71
  uid: 0614d91a-7b25-47dc-b1e2-69a04e639c32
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","rolloutStrategy":{"type":"ServingGroupRollingUpdate","rollingUpdateConfiguration":{"maxUnavailable":0,"maxSurge":1}},"gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["held"],"holdRolloutOn":"AllErrors","paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:12:09Z"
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
    uid: 3215b7a4-aeac-4a4c-a50c-3ca56d545e71
  uid: a107fd1a-db02-4329-b6a4-2004cf3e33fd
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","rolloutStrategy":{"type":"ServingGroupRollingUpdate","rollingUpdateConfiguration":{"maxUnavailable":0,"maxSurge":1}},"gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["reported"],"holdRolloutOn":"AllErrors","paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10,"minReadySeconds":600}}'
  creationTimestamp: "2027-01-10T03:12:06Z"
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
    uid: de0a6a03-8425-4221-9a8c-a797bf793562
  uid: 233c576c-ef10-4bfd-a5ba-35421ee4f621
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
  creationTimestamp: "2027-01-10T03:12:04Z"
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
    uid: de0a6a03-8425-4221-9a8c-a797bf793562
  uid: 92c9b68f-df2e-4b7e-9cfd-c726c3e2161b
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["suspected"],"holdRolloutOn":"AllErrors","paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:12:00Z"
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
    uid: ab3427ba-56ab-4458-b34b-473292116afd
  uid: f4e77417-f12d-4b68-9c85-29a1ecef7ea5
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
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","rolloutStrategy":{"type":"ServingGroupRollingUpdate","rollingUpdateConfiguration":{"maxUnavailable":0,"maxSurge":1}},"gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["suspected"],"holdRolloutOn":"AllErrors","paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10,"minReadySeconds":600}}'
  creationTimestamp: "2027-01-10T03:12:02Z"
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
    uid: ab3427ba-56ab-4458-b34b-473292116afd
  uid: 149db2ad-89f6-496a-8c3d-3881722e7bbc
revision: 2
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-10T03:12:07Z"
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
    uid: 3215b7a4-aeac-4a4c-a50c-3ca56d545e71
  uid: 7f4e5720-cb0d-4220-9d13-a9f48d0cfe7b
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
    - lastTransitionTime: "2027-01-10T03:12:08Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:12:08Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:12:08Z"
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
    gangway.dev/servers.v1: '{"failure":{"comparison":"reported-77c65685d4/AllErrors/1799550726","evidence":{"time":"2027-01-10T03:12:16Z","requests":8,"contradictions":8,"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["d66ee4bb-c461-4431-baac-86b4fd73ee3a","99ec5e38-57b6-4c97-b11a-a65519148553","3387a32e-3c1e-463b-8ec0-ae5f04837753"]}}}'
  creationTimestamp: "2027-01-10T03:12:04Z"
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
    uid: de0a6a03-8425-4221-9a8c-a797bf793562
  uid: 469412bd-f43b-4f7e-be39-32226116313b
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
    - lastTransitionTime: "2027-01-10T03:12:05Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:12:05Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:12:05Z"
      message: '{"failure":{"comparison":"reported-77c65685d4/AllErrors/1799550726","evidence":{"time":"2027-01-10T03:12:16Z","requests":8,"contradictions":8,"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["d66ee4bb-c461-4431-baac-86b4fd73ee3a","99ec5e38-57b6-4c97-b11a-a65519148553","3387a32e-3c1e-463b-8ec0-ae5f04837753"]}}}'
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
  creationTimestamp: "2027-01-10T03:12:00Z"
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
    uid: ab3427ba-56ab-4458-b34b-473292116afd
  uid: 5ae52292-5dc1-48de-8974-cbc9a6d3494f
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
    - lastTransitionTime: "2027-01-10T03:12:00Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:12:00Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:12:01Z"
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
  creationTimestamp: "2027-01-10T03:12:07Z"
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
    uid: 3215b7a4-aeac-4a4c-a50c-3ca56d545e71
  uid: 011ffe6e-c8b3-40ad-9514-4180c7cd0de0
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
    lastTransitionTime: "2027-01-10T03:02:07Z"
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
  creationTimestamp: "2027-01-10T03:12:09Z"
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
    uid: 3215b7a4-aeac-4a4c-a50c-3ca56d545e71
  uid: 9246137f-292a-46da-907b-16e1e55cf96d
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
    lastTransitionTime: "2027-01-10T03:12:09Z"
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
  creationTimestamp: "2027-01-10T03:12:04Z"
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
    uid: de0a6a03-8425-4221-9a8c-a797bf793562
  uid: 0690c796-5713-4dd7-92d6-6bf468994bc9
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
    lastTransitionTime: "2027-01-10T03:02:04Z"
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
  creationTimestamp: "2027-01-10T03:12:06Z"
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
    uid: de0a6a03-8425-4221-9a8c-a797bf793562
  uid: 25daf1dc-52f4-4d23-8f55-edf210be973a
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
    lastTransitionTime: "2027-01-10T03:12:06Z"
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
  creationTimestamp: "2027-01-10T03:12:00Z"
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
    uid: ab3427ba-56ab-4458-b34b-473292116afd
  uid: 8a5575ac-6c4c-42ab-8479-ce9bca314b3b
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
    lastTransitionTime: "2027-01-10T03:01:59Z"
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
  creationTimestamp: "2027-01-10T03:12:03Z"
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
    uid: ab3427ba-56ab-4458-b34b-473292116afd
  uid: e30295da-b649-4d3c-bbf4-f01b4538e7d7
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
    lastTransitionTime: "2027-01-10T03:12:02Z"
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
  creationTimestamp: "2027-01-10T03:12:07Z"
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
    uid: 3215b7a4-aeac-4a4c-a50c-3ca56d545e71
  uid: 48f8d462-8a88-4999-b374-36a0d1fa6f01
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
    gangway.dev/applied: 629b950d7e4fe18b
  creationTimestamp: "2027-01-10T03:11:57Z"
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
    uid: 5c50a8a4-e015-4097-8951-03591fcb225e
  uid: 4f4d974b-5a61-4d55-959d-0c23d9e9120e
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.149
  clusterIPs:
  - 10.0.0.149
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 30991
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
  creationTimestamp: "2027-01-10T03:12:04Z"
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
    uid: de0a6a03-8425-4221-9a8c-a797bf793562
  uid: d585fd84-aa57-47fc-97d6-c7aedc044a8e
spec:
  clusterIP: 10.0.0.67
  clusterIPs:
  - 10.0.0.67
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
  creationTimestamp: "2027-01-10T03:12:00Z"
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
    uid: ab3427ba-56ab-4458-b34b-473292116afd
  uid: 044a7a33-a41f-4c0a-8c3b-e9d282692e0e
spec:
  clusterIP: 10.0.0.203
  clusterIPs:
  - 10.0.0.203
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
    uid: 011ffe6e-c8b3-40ad-9514-4180c7cd0de0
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
    uid: 9246137f-292a-46da-907b-16e1e55cf96d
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
    uid: 0690c796-5713-4dd7-92d6-6bf468994bc9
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
    uid: 25daf1dc-52f4-4d23-8f55-edf210be973a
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
    uid: 8a5575ac-6c4c-42ab-8479-ce9bca314b3b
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
    uid: e30295da-b649-4d3c-bbf4-f01b4538e7d7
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
    gangway.dev/data-plane: '{"version":"a6a2245b69eae3d6","healthy":true,"load":{"ModelServing/default/reported":{"evidence":{"comparison":"reported-77c65685d4/AllErrors/1799550726","new":{"requests":8,"contradictions":8},"old":{"requests":9},"senders":[{"client":3747985319,"new":{"requests":8,"contradictions":8},"old":{"requests":9}},{"client":3747985319,"conversation":1309847503,"new":{"requests":8,"contradictions":8},"old":{"requests":9}}],"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["d66ee4bb-c461-4431-baac-86b4fd73ee3a","99ec5e38-57b6-4c97-b11a-a65519148553","3387a32e-3c1e-463b-8ec0-ae5f04837753"]}},"ModelServing/default/suspected":{"evidence":{"comparison":"suspected-857f9cbbf5/AllErrors/1799550722","new":{"requests":4,"contradictions":4},"old":{"requests":5},"senders":[{"client":3747985319,"new":{"requests":4,"contradictions":4},"old":{"requests":5}},{"client":3747985319,"conversation":1309847503,"new":{"requests":4,"contradictions":4},"old":{"requests":5}}],"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["4b2cf5f2-af5f-4796-8a0c-7336416afe11","c58f6709-e1e3-47b7-9f6e-ab5ca632d2de","d5c5a1f3-13d7-49bd-bd8d-a9d33594d707"]}}},"reportsLoad":true,"recordsKeyUse":true,"features":["gangway.dev/filter/token-policy-listed-users","gangway.dev/free-models","gangway.dev/request-parameters","gangway.dev/max-output-tokens"],"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-10T03:11:58Z"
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
  uid: 458d0b6c-9d3c-4313-ba00-12eac5e75f1d
spec:
  holderIdentity: 32f14ecf-a8e1-4b58-bed6-fedea889db2b
  leaseDurationSeconds: 300
  renewTime: "2027-01-10T03:12:17.375585Z"
