# Written by hack/record-release.sh
---
apiVersion: v1
kind: Node
metadata:
  labels:
    kubernetes.io/hostname: node
  name: node
  uid: node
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
  creationTimestamp: "2027-01-10T03:09:43Z"
  generation: 1
  name: gangway
  uid: d875c752-40ea-4354-a4a3-117fbb25fb55
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-10T03:09:55Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:09:55Z"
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
  creationTimestamp: "2027-01-10T03:09:43Z"
  generation: 1
  name: llm
  namespace: default
  uid: 6b4d82ed-f678-43bd-bc59-f1ff0a21bb96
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
  - lastTransitionTime: "2027-01-10T03:09:53Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-10T03:09:53Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-10T03:09:53Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 2
    conditions:
    - lastTransitionTime: "2027-01-10T03:09:53Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-10T03:09:53Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:09:53Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:09:53Z"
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
  creationTimestamp: "2027-01-10T03:10:01Z"
  generation: 2
  name: published
  namespace: default
  uid: 8dbc95c8-2eaf-4b85-8a0b-065a942bce40
spec:
  gatewayRef:
    host: published.example.com
    name: llm
    sectionName: http
  recoveryPolicy: RoleRecreate
  replicas: 0
  revisionHistoryLimit: 10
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
            kubernetes.io/hostname: node
      name: server
      replicas: 1
status:
  address: http://published.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:10:01Z"
    message: no ServingGroup is waiting for revision published-864bdb44f
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:10:01Z"
    message: spec.replicas is 0
    observedGeneration: 2
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:10:01Z"
    message: spec.replicas is 0 and no Pods are left
    observedGeneration: 2
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:10:01Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:10:03Z"
    message: spec.replicas is 0 and no Pods are left
    observedGeneration: 2
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:10:03Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 2
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:10:02Z"
    message: asks for host "published.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 2
    reason: Claimed
    status: "True"
    type: HostClaimed
  currentReplicas: 0
  currentRevision: published-5cd9c456fd
  host:
    admitted: true
    claim: default/llm/http/published.example.com
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=published,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: published-864bdb44f
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:10:03Z"
  generation: 3
  name: routed-later
  namespace: default
  uid: f3c84a02-56c6-4da3-8fed-8323fb43edaf
spec:
  gatewayRef:
    host: routed-later.example.com
    name: llm
    sectionName: http
  recoveryPolicy: RoleRecreate
  replicas: 0
  revisionHistoryLimit: 10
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
            kubernetes.io/hostname: node
      name: server
      replicas: 1
status:
  address: http://routed-later.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:10:03Z"
    message: no ServingGroup is waiting for revision routed-later-864bdb44f
    observedGeneration: 3
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:10:03Z"
    message: spec.replicas is 0
    observedGeneration: 3
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:10:03Z"
    message: spec.replicas is 0 and no Pods are left
    observedGeneration: 3
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:10:03Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 3
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:10:05Z"
    message: spec.replicas is 0 and no Pods are left
    observedGeneration: 3
    reason: ScaledToZero
    status: "True"
    type: Ready
  - lastTransitionTime: "2027-01-10T03:10:05Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 3
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:10:04Z"
    message: asks for host "routed-later.example.com" on listener "http" of Gateway
      default/llm
    observedGeneration: 3
    reason: Claimed
    status: "True"
    type: HostClaimed
  currentReplicas: 0
  currentRevision: routed-later-5cd9c456fd
  host:
    admitted: true
    claim: default/llm/http/routed-later.example.com
    models:
    - '*'
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=routed-later,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 3
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: routed-later-864bdb44f
  updatedReplicas: 0
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:09:54Z"
  generation: 1
  name: tuned
  namespace: default
  uid: 051283dd-cc32-43d2-8c13-33f1e1fa474f
spec:
  gatewayRef:
    aliases:
    - no-thinking
    drainSeconds: 1
    host: models.example.com
    models:
    - tuned
    name: llm
    paths:
    - /v1
    requestParameters:
    - defaults:
        temperature: 0.7
        top_k: 20
      names:
      - no-thinking
      overrides:
        chat_template_kwargs:
          enable_thinking: false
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
            kubernetes.io/hostname: node
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-10T03:09:55Z"
    message: no ServingGroup is waiting for revision tuned-5cd9c456fd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:09:56Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:09:56Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:09:55Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 1
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:09:56Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-10T03:09:54Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-10T03:09:56Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: tuned-5cd9c456fd
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - tuned
    - no-thinking
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=tuned,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: tuned-5cd9c456fd
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 1
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 1
  updateRevision: tuned-5cd9c456fd
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-10T03:09:56Z"
  generation: 2
  name: unpublished
  namespace: default
  uid: 1fa0de76-2d0a-4df9-9d0d-de7bfaf71185
spec:
  recoveryPolicy: RoleRecreate
  replicas: 0
  revisionHistoryLimit: 10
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
            kubernetes.io/hostname: node
      name: server
      replicas: 1
status:
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-10T03:09:57Z"
    message: no ServingGroup is waiting for revision unpublished-864bdb44f
    observedGeneration: 2
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-10T03:09:57Z"
    message: spec.replicas is 0
    observedGeneration: 2
    reason: ScaledToZero
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-10T03:09:57Z"
    message: spec.replicas is 0 and no Pods are left
    observedGeneration: 2
    reason: ScaledToZero
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-10T03:09:57Z"
    message: schedulerName is "default-scheduler"; gang scheduling requires "volcano",
      or "default-scheduler" and a gangPolicy
    observedGeneration: 2
    reason: SchedulerHasNoGangs
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-10T03:09:58Z"
    message: spec.replicas is 0 and no Pods are left
    observedGeneration: 2
    reason: ScaledToZero
    status: "True"
    type: Ready
  currentReplicas: 0
  currentRevision: unpublished-5f98fb99bc
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=unpublished,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 2
  pluginsRecorded: true
  replicas: 0
  roles:
  - name: server
    readyReplicas: 0
    replicas: 0
    updatedReplicas: 0
  servingReplicas: 0
  updateRevision: unpublished-864bdb44f
  updatedReplicas: 0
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
          kubernetes.io/hostname: node
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:10:01Z"
  labels:
    modelserving.volcano.sh/name: published
    modelserving.volcano.sh/revision: 5cd9c456fd
  name: published-5cd9c456fd
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: published
    uid: 8dbc95c8-2eaf-4b85-8a0b-065a942bce40
  uid: b8580e91-ee03-4d7b-8a3f-248fc7c9b489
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
          kubernetes.io/hostname: node
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/rollout: '{"":{"currentRevision":"published-5cd9c456fd"}}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"published.example.com"},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:10:02Z"
  labels:
    modelserving.volcano.sh/name: published
    modelserving.volcano.sh/revision: 864bdb44f
  name: published-864bdb44f
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: published
    uid: 8dbc95c8-2eaf-4b85-8a0b-065a942bce40
  uid: 9c8545d8-b00d-493d-a91d-12d5fb5d45b8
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
          kubernetes.io/hostname: node
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:10:03Z"
  labels:
    modelserving.volcano.sh/name: routed-later
    modelserving.volcano.sh/revision: 5cd9c456fd
  name: routed-later-5cd9c456fd
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: routed-later
    uid: f3c84a02-56c6-4da3-8fed-8323fb43edaf
  uid: 798d49bd-c03d-4f8a-a82d-f01ed2f43527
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
          kubernetes.io/hostname: node
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/rollout: '{"":{"currentRevision":"routed-later-5cd9c456fd"}}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"routed-later.example.com"},"revisionHistoryLimit":10},"gatewayRefAddedLater":true}'
  creationTimestamp: "2027-01-10T03:10:04Z"
  labels:
    modelserving.volcano.sh/name: routed-later
    modelserving.volcano.sh/revision: 864bdb44f
  name: routed-later-864bdb44f
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: routed-later
    uid: f3c84a02-56c6-4da3-8fed-8323fb43edaf
  uid: 1f3824fa-459b-4b04-9ac1-12687d52637f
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
          kubernetes.io/hostname: node
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["tuned"],"aliases":["no-thinking"],"requestParameters":[{"names":["no-thinking"],"defaults":{"temperature":0.7,"top_k":20},"overrides":{"chat_template_kwargs":{"enable_thinking":false}}}],"paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:09:55Z"
  labels:
    modelserving.volcano.sh/name: tuned
    modelserving.volcano.sh/revision: 5cd9c456fd
  name: tuned-5cd9c456fd
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: tuned
    uid: 051283dd-cc32-43d2-8c13-33f1e1fa474f
  uid: 89880ee9-267a-40f1-a82b-b363de6d0f53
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
          kubernetes.io/hostname: node
    name: server
  schedulerName: volcano
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/settings: '{"spec":{"schedulerName":"volcano","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","gatewayRef":{"name":"llm","sectionName":"http","host":"models.example.com","models":["unpublished"],"aliases":["earlier"],"requestParameters":[{"defaults":{"temperature":0.2}}],"paths":["/v1"],"drainSeconds":1},"revisionHistoryLimit":10},"queue":{"scheduling.volcano.sh/queue-name":"research"}}'
  creationTimestamp: "2027-01-10T03:09:57Z"
  labels:
    modelserving.volcano.sh/name: unpublished
    modelserving.volcano.sh/revision: 5f98fb99bc
  name: unpublished-5f98fb99bc
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: unpublished
    uid: 1fa0de76-2d0a-4df9-9d0d-de7bfaf71185
  uid: 9928438e-fc1c-4a88-941b-277dea8e90e9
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
          kubernetes.io/hostname: node
    name: server
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
    gangway.dev/rollout: '{"":{"currentRevision":"unpublished-5f98fb99bc"}}'
    gangway.dev/settings: '{"spec":{"schedulerName":"default-scheduler","template":{"restartGracePeriodSeconds":0,"progressDeadlineSeconds":1800,"roles":[{"name":"server","entryTemplate":{"spec":{"containers":null}}}]},"recoveryPolicy":"RoleRecreate","revisionHistoryLimit":10}}'
  creationTimestamp: "2027-01-10T03:10:00Z"
  labels:
    modelserving.volcano.sh/name: unpublished
    modelserving.volcano.sh/revision: 864bdb44f
  name: unpublished-864bdb44f
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: unpublished
    uid: 1fa0de76-2d0a-4df9-9d0d-de7bfaf71185
  uid: 2ecf6d80-9750-438b-898b-9310bb3eed7b
revision: 2
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-10T03:10:02Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: published
  name: published
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: published
    uid: 8dbc95c8-2eaf-4b85-8a0b-065a942bce40
  uid: f3790442-b433-43d5-9a07-35b9946cd6b4
spec:
  hostnames:
  - published.example.com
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
      name: published
      port: 28001
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:10:02Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:10:02Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:10:03Z"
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
  creationTimestamp: "2027-01-10T03:10:04Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: routed-later
  name: routed-later
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: routed-later
    uid: f3c84a02-56c6-4da3-8fed-8323fb43edaf
  uid: 92c8d060-82a2-41a8-9d15-eb3ff5629c51
spec:
  hostnames:
  - routed-later.example.com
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
      name: routed-later
      port: 28001
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:10:04Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:10:04Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:10:05Z"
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
    gangway.dev/model-aliases: '{"no-thinking":"tuned"}'
    gangway.dev/request-parameters: '[{"names":["no-thinking"],"defaults":{"temperature":0.7,"top_k":20},"overrides":{"chat_template_kwargs":{"enable_thinking":false}}}]'
  creationTimestamp: "2027-01-10T03:09:56Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: tuned
  name: tuned
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: tuned
    uid: 051283dd-cc32-43d2-8c13-33f1e1fa474f
  uid: f12515fe-13a0-4b28-b107-9687092a99e5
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
      name: tuned
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: tuned
      path:
        type: PathPrefix
        value: /v1
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: no-thinking
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-10T03:09:56Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-10T03:09:56Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-10T03:09:56Z"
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
  creationTimestamp: "2027-01-10T03:09:55Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: tuned-0
    modelserving.volcano.sh/name: tuned
    modelserving.volcano.sh/revision: 5cd9c456fd
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6f8bf87954
  name: tuned-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: tuned
    uid: 051283dd-cc32-43d2-8c13-33f1e1fa474f
  uid: e61a39c0-d14c-4a66-a5fb-62c9a3d25077
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: tuned-0-server-0-0.default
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
  nodeName: node
  nodeSelector:
    kubernetes.io/hostname: node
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
    lastTransitionTime: "2027-01-10T03:09:55Z"
    status: "True"
    type: Ready
  phase: Running
  podIP: 127.0.99.4
  podIPs:
  - ip: 127.0.99.4
  qosClass: BestEffort
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    gangway.dev/applied: fa77563329bbb88e
  creationTimestamp: "2027-01-10T03:09:53Z"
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
    uid: 6b4d82ed-f678-43bd-bc59-f1ff0a21bb96
  uid: 5a97f592-ea71-4230-943e-771811cf1409
spec:
  allocateLoadBalancerNodePorts: true
  clusterIP: 10.0.0.235
  clusterIPs:
  - 10.0.0.235
  externalTrafficPolicy: Cluster
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: tcp-28080
    nodePort: 31552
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
  creationTimestamp: "2027-01-10T03:10:02Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: published
  name: published
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: published
    uid: 8dbc95c8-2eaf-4b85-8a0b-065a942bce40
  uid: c4b24e5f-e0a6-4538-831d-15148d9d1d2e
spec:
  clusterIP: 10.0.0.46
  clusterIPs:
  - 10.0.0.46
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
    modelserving.volcano.sh/name: published
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:10:04Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: routed-later
  name: routed-later
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: routed-later
    uid: f3c84a02-56c6-4da3-8fed-8323fb43edaf
  uid: c170efcf-5a77-4c8e-9fa8-e865e12d1cdd
spec:
  clusterIP: 10.0.0.112
  clusterIPs:
  - 10.0.0.112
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
    modelserving.volcano.sh/name: routed-later
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-10T03:09:55Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: tuned
  name: tuned
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: tuned
    uid: 051283dd-cc32-43d2-8c13-33f1e1fa474f
  uid: 50927166-d3a0-4f02-bafe-7a032339bdf0
spec:
  clusterIP: 10.0.0.127
  clusterIPs:
  - 10.0.0.127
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
    modelserving.volcano.sh/name: tuned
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
  - 127.0.99.4
  conditions: {}
  targetRef:
    kind: Pod
    name: tuned-0-server-0-0
    namespace: default
    uid: e61a39c0-d14c-4a66-a5fb-62c9a3d25077
kind: EndpointSlice
metadata:
  labels:
    kubernetes.io/service-name: tuned
  name: tuned
  namespace: default
  uid: tuned
ports:
- name: http
  port: 28001
  protocol: TCP
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"d420b5ed27eeeeca","healthy":true,"load":{},"reportsLoad":true,"recordsKeyUse":true,"features":["gangway.dev/filter/token-policy-listed-users","gangway.dev/free-models","gangway.dev/request-parameters","gangway.dev/max-output-tokens"],"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-10T03:09:54Z"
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
  uid: f5499acc-0299-4239-a2aa-e472103de5fd
spec:
  holderIdentity: dd636b95-55a7-4965-a970-a941e7ec38e7
  leaseDurationSeconds: 300
  renewTime: "2027-01-10T03:10:05.262567Z"
