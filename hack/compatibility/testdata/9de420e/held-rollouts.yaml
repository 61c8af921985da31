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
  creationTimestamp: "2027-01-04T15:03:38Z"
  generation: 1
  name: gangway
  uid: 91552a14-4e92-4a67-b0e7-e2a43f42b5b3
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-04T15:03:43Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:03:43Z"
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
  creationTimestamp: "2027-01-04T15:03:38Z"
  generation: 1
  name: llm
  namespace: default
  uid: bf9f171d-2ca9-480a-b031-b6b20b812f14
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
  - lastTransitionTime: "2027-01-04T15:03:42Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:03:42Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-04T15:03:42Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 3
    conditions:
    - lastTransitionTime: "2027-01-04T15:03:42Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-04T15:03:42Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:03:42Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:03:42Z"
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
  creationTimestamp: "2027-01-04T15:03:47Z"
  generation: 3
  name: held
  namespace: default
  uid: 390a1ba6-9a5b-44f5-9068-caf67c45ca0f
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
  - lastTransitionTime: "2027-01-04T15:03:47Z"
    message: 'the rollout is held: the new Pods failed 8 of 8 requests with status
      400, which old Pods then served successfully; 1 of 1 ServingGroups are at revision
      held-77d7546888'
    observedGeneration: 3
    reason: NewRevisionFails
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:03:47Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 3
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:03:48Z"
    message: 'the rollout is held: the new Pods failed 8 of 8 requests with status
      400, which old Pods then served successfully; 1 of 1 ServingGroups are at revision
      held-77d7546888'
    observedGeneration: 3
    reason: RolloutStalled
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:03:47Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 3
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:03:47Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 3
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:03:47Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 3
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:03:47Z"
    message: 'the rollout is held: the new Pods failed 8 of 8 requests with status
      400, which old Pods then served successfully'
    observedGeneration: 3
    reason: NewRevisionFails
    status: "False"
    type: Ready
  - lastTransitionTime: "2027-01-04T15:03:48Z"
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
      - 4c3db0ee-c392-4179-934f-fe89860912f4
      - 7f7d05a4-8844-49ca-b2ad-3b86f1b07b19
      - 1a654ea4-8c07-4357-9666-298e1689972d
      requests: 8
      statuses:
      - 400
      time: "2027-01-04T15:03:48Z"
    holdRolloutOn: AllErrors
    podSelector: modelserving.volcano.sh/revision in (77d7546888)
    revision: held-77d7546888
    since: "2027-01-04T15:03:47Z"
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
  creationTimestamp: "2027-01-04T15:03:45Z"
  generation: 2
  name: reported
  namespace: default
  uid: 99eff2fa-6879-4c94-8362-a3511660ec51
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
  - lastTransitionTime: "2027-01-04T15:03:46Z"
    message: the rollout is not finished; 1 of 1 ServingGroups are at revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:03:45Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:03:46Z"
    message: the rollout is not finished; 1 of 1 ServingGroups are at revision reported-77c65685d4
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:03:45Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:03:46Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:03:45Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:03:46Z"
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
    since: "2027-01-04T15:03:46Z"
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
  creationTimestamp: "2027-01-04T15:03:43Z"
  generation: 2
  name: suspected
  namespace: default
  uid: d67ef417-ec1b-4e51-8769-0974f71fa3fd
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
  - lastTransitionTime: "2027-01-04T15:03:44Z"
    message: the rollout is not finished; 1 of 1 ServingGroups are at revision suspected-857f9cbbf5
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:03:43Z"
    message: 2 of 1 ServingGroups are available
    observedGeneration: 2
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:03:44Z"
    message: the rollout is not finished; 1 of 1 ServingGroups are at revision suspected-857f9cbbf5
    observedGeneration: 2
    reason: RollingUpdate
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:03:43Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:03:43Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:03:43Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:03:44Z"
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
    since: "2027-01-04T15:03:44Z"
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
  creationTimestamp: "2027-01-04T15:03:47Z"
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
    uid: 390a1ba6-9a5b-44f5-9068-caf67c45ca0f
  uid: 71b0a629-c483-400b-a1b6-56e9d5f1a976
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
  creationTimestamp: "2027-01-04T15:03:48Z"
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
    uid: 390a1ba6-9a5b-44f5-9068-caf67c45ca0f
  uid: ef651208-84ce-41a0-85e1-f2eee8917ad8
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
  creationTimestamp: "2027-01-04T15:03:46Z"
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
    uid: 99eff2fa-6879-4c94-8362-a3511660ec51
  uid: b409415f-5fcc-4376-94c0-a3a9ec5cf907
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
  creationTimestamp: "2027-01-04T15:03:45Z"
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
    uid: 99eff2fa-6879-4c94-8362-a3511660ec51
  uid: 7cc983c7-dee7-4007-837f-f45d654585d1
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
  creationTimestamp: "2027-01-04T15:03:43Z"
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
    uid: d67ef417-ec1b-4e51-8769-0974f71fa3fd
  uid: 113abb75-c9d2-43a8-8f5e-11044479b5a4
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
  creationTimestamp: "2027-01-04T15:03:44Z"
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
    uid: d67ef417-ec1b-4e51-8769-0974f71fa3fd
  uid: 1dabe5fd-4f0a-4f1c-b36b-47457f4e9c72
revision: 2
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T15:03:47Z"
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
    uid: 390a1ba6-9a5b-44f5-9068-caf67c45ca0f
  uid: e28e46b8-8899-4714-bd42-3046b01d3c18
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
    - lastTransitionTime: "2027-01-04T15:03:47Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:03:47Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:03:47Z"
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
    gangway.dev/servers.v1: '{"failure":{"comparison":"reported-77c65685d4/AllErrors/1799075026","evidence":{"time":"2027-01-04T15:03:49Z","requests":8,"contradictions":8,"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["3ae9f085-a835-4990-8051-8304cfc0b891","d1e50d87-5e06-4834-adce-b65d4032d255","c842aa83-c66d-477d-8040-b9c7e8ab5f60"]}}}'
  creationTimestamp: "2027-01-04T15:03:45Z"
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
    uid: 99eff2fa-6879-4c94-8362-a3511660ec51
  uid: 29b7119b-8f5d-4d49-afdc-58df4b97ddb4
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
    - lastTransitionTime: "2027-01-04T15:03:45Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:03:45Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:03:45Z"
      message: '{"failure":{"comparison":"reported-77c65685d4/AllErrors/1799075026","evidence":{"time":"2027-01-04T15:03:49Z","requests":8,"contradictions":8,"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["3ae9f085-a835-4990-8051-8304cfc0b891","d1e50d87-5e06-4834-adce-b65d4032d255","c842aa83-c66d-477d-8040-b9c7e8ab5f60"]}}}'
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
  creationTimestamp: "2027-01-04T15:03:43Z"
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
    uid: d67ef417-ec1b-4e51-8769-0974f71fa3fd
  uid: 139ad69b-164a-4600-bade-3658d30cd71a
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
    - lastTransitionTime: "2027-01-04T15:03:43Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:03:43Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:03:43Z"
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
  creationTimestamp: "2027-01-04T15:03:47Z"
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
    uid: 390a1ba6-9a5b-44f5-9068-caf67c45ca0f
  uid: 72cfbaac-9624-41fb-9aaf-9ab04ee2979e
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
    lastTransitionTime: "2027-01-04T14:53:47Z"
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
  creationTimestamp: "2027-01-04T15:03:48Z"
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
    uid: 390a1ba6-9a5b-44f5-9068-caf67c45ca0f
  uid: 3a86d4d9-38fb-4b25-a9ad-269098199393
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
    lastTransitionTime: "2027-01-04T15:03:48Z"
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
  creationTimestamp: "2027-01-04T15:03:45Z"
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
    uid: 99eff2fa-6879-4c94-8362-a3511660ec51
  uid: 732be7be-c10c-4648-b232-b2d69b219712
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
    lastTransitionTime: "2027-01-04T14:53:45Z"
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
  creationTimestamp: "2027-01-04T15:03:46Z"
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
    uid: 99eff2fa-6879-4c94-8362-a3511660ec51
  uid: 4b55b6c4-c8a3-426c-b9d0-20ee416c69d4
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
    lastTransitionTime: "2027-01-04T15:03:46Z"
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
  creationTimestamp: "2027-01-04T15:03:43Z"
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
    uid: d67ef417-ec1b-4e51-8769-0974f71fa3fd
  uid: 9b2cd605-7fa0-4a43-81ca-41fb43c737bc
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
    lastTransitionTime: "2027-01-04T14:53:43Z"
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
  creationTimestamp: "2027-01-04T15:03:44Z"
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
    uid: d67ef417-ec1b-4e51-8769-0974f71fa3fd
  uid: d9203cf4-9263-49f3-90a9-bb25d1ff230b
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
    lastTransitionTime: "2027-01-04T15:03:44Z"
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
  creationTimestamp: "2027-01-04T15:03:47Z"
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
    uid: 390a1ba6-9a5b-44f5-9068-caf67c45ca0f
  uid: e033af39-1d4f-4a57-989d-19fd269106c8
spec:
  clusterIP: 10.0.0.18
  clusterIPs:
  - 10.0.0.18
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
    gangway.dev/applied: cd7fbc9d1cd92653
  creationTimestamp: "2027-01-04T15:03:42Z"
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
    uid: bf9f171d-2ca9-480a-b031-b6b20b812f14
  uid: d5ad5228-2ebc-44fa-b04d-40287ea4cfb9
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
    nodePort: 30090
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
  creationTimestamp: "2027-01-04T15:03:45Z"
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
    uid: 99eff2fa-6879-4c94-8362-a3511660ec51
  uid: f1d414e4-38f9-430c-9ce4-239d5868751e
spec:
  clusterIP: 10.0.0.60
  clusterIPs:
  - 10.0.0.60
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
  creationTimestamp: "2027-01-04T15:03:43Z"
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
    uid: d67ef417-ec1b-4e51-8769-0974f71fa3fd
  uid: 3865bd7f-dd90-4794-a470-310359171f9b
spec:
  clusterIP: 10.0.0.83
  clusterIPs:
  - 10.0.0.83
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
    uid: 72cfbaac-9624-41fb-9aaf-9ab04ee2979e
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
    uid: 3a86d4d9-38fb-4b25-a9ad-269098199393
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
    uid: 732be7be-c10c-4648-b232-b2d69b219712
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
    uid: 4b55b6c4-c8a3-426c-b9d0-20ee416c69d4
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
    uid: 9b2cd605-7fa0-4a43-81ca-41fb43c737bc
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
    uid: d9203cf4-9263-49f3-90a9-bb25d1ff230b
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
    gangway.dev/data-plane: '{"version":"c90d440dcc833514","healthy":true,"load":{"ModelServing/default/reported":{"evidence":{"comparison":"reported-77c65685d4/AllErrors/1799075026","new":{"requests":8,"contradictions":8},"old":{"requests":9},"senders":[{"client":3747985319,"new":{"requests":8,"contradictions":8},"old":{"requests":9}},{"client":3747985319,"conversation":1309847503,"new":{"requests":8,"contradictions":8},"old":{"requests":9}}],"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["3ae9f085-a835-4990-8051-8304cfc0b891","d1e50d87-5e06-4834-adce-b65d4032d255","c842aa83-c66d-477d-8040-b9c7e8ab5f60"]}},"ModelServing/default/suspected":{"evidence":{"comparison":"suspected-857f9cbbf5/AllErrors/1799075024","new":{"requests":4,"contradictions":4},"old":{"requests":4},"senders":[{"client":3747985319,"new":{"requests":4,"contradictions":4},"old":{"requests":4}},{"client":3747985319,"conversation":1309847503,"new":{"requests":4,"contradictions":4},"old":{"requests":4}}],"statuses":[400],"clients":["127.0.0.1"],"requestIDs":["dad04a2c-b365-48af-9d5d-add187769741","6f58f65a-2776-4f59-b791-2a3e60849dd8","12080f5a-1c42-4420-a02d-f00dece3cc4f"]}}},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-04T15:03:43Z"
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
  uid: a82144ee-430f-48cc-8335-2dbb123f0bd9
spec:
  holderIdentity: 02a115a5-8c97-4695-af39-5711abb43e11
  leaseDurationSeconds: 300
  renewTime: "2027-01-04T15:03:50.851329Z"
