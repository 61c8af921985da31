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
    nvidia.com/gpu: "8"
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
  creationTimestamp: "2027-01-04T15:05:20Z"
  generation: 1
  name: gangway
  uid: f14a6948-96f9-429c-a399-8100a842b786
spec:
  controllerName: gangway.dev/gateway-controller
status:
  conditions:
  - lastTransitionTime: "2027-01-04T15:05:24Z"
    message: The GatewayClass is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:05:24Z"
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
  creationTimestamp: "2027-01-04T15:05:20Z"
  generation: 1
  name: llm
  namespace: default
  uid: 98e9b1b8-d1c0-4047-a0c4-18480453ed2c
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
  - lastTransitionTime: "2027-01-04T15:05:23Z"
    message: The Gateway is accepted
    observedGeneration: 1
    reason: Accepted
    status: "True"
    type: Accepted
  - lastTransitionTime: "2027-01-04T15:05:23Z"
    message: Service llm-gangway is of type LoadBalancer, but no load balancer has
      assigned an address. If the cluster has none, install one, for example MetalLB,
      or set serviceType to ClusterIP or NodePort in the parameters of the Gateway
      or its GatewayClass
    observedGeneration: 1
    reason: AddressNotAssigned
    status: "False"
    type: Programmed
  - lastTransitionTime: "2027-01-04T15:05:23Z"
    message: All references are resolved
    observedGeneration: 1
    reason: ResolvedRefs
    status: "True"
    type: ResolvedRefs
  listeners:
  - attachedRoutes: 2
    conditions:
    - lastTransitionTime: "2027-01-04T15:05:23Z"
      message: No other listener conflicts
      observedGeneration: 1
      reason: NoConflicts
      status: "False"
      type: Conflicted
    - lastTransitionTime: "2027-01-04T15:05:23Z"
      message: The listener is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:05:23Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:05:23Z"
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
  creationTimestamp: "2027-01-04T15:05:30Z"
  generation: 1
  labels:
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
  name: admitted
  namespace: default
  uid: 4b893f6a-154b-455f-aaab-1a68306d541f
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - admitted
    name: llm
    paths:
    - /v1
    sectionName: http
  recoveryPolicy: None
  replicas: 1
  revisionHistoryLimit: 10
  schedulerName: default-scheduler
  template:
    gangPolicy:
      minRoleReplicas:
        server: 1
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
      replicas: 2
      workerReplicas: 1
      workerTemplate:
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
status:
  address: http://models.example.com:28080
  availableReplicas: 1
  conditions:
  - lastTransitionTime: "2027-01-04T15:05:32Z"
    message: no ServingGroup is waiting for revision admitted-6d994c8747
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:05:34Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Available
  - lastTransitionTime: "2027-01-04T15:05:34Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "False"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:05:34Z"
    message: the queue has admitted all ServingGroups
    observedGeneration: 1
    reason: GangScheduled
    status: "True"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:05:32Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:05:30Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:05:34Z"
    message: 1 of 1 ServingGroups are available
    observedGeneration: 1
    reason: AllGroupsAvailable
    status: "True"
    type: Ready
  currentReplicas: 1
  currentRevision: admitted-6d994c8747
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - admitted
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=admitted,modelserving.volcano.sh/role-id=server-0
  lastServedRevision: admitted-6d994c8747
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 2
    replicas: 2
    updatedReplicas: 2
  servingReplicas: 1
  updateRevision: admitted-6d994c8747
  updatedReplicas: 1
---
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  creationTimestamp: "2027-01-04T15:05:31Z"
  generation: 1
  labels:
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
  name: waiting
  namespace: default
  uid: 81cf4495-5ea9-4c79-a7ba-4bd20a301c16
spec:
  gatewayRef:
    drainSeconds: 1
    host: models.example.com
    models:
    - waiting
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
            kubernetes.io/hostname: node
      name: server
      replicas: 1
status:
  address: http://models.example.com:28080
  availableReplicas: 0
  conditions:
  - lastTransitionTime: "2027-01-04T15:05:32Z"
    message: no ServingGroup is waiting for revision waiting-5cd9c456fd
    observedGeneration: 1
    reason: UpToDate
    status: "False"
    type: UpdateInProgress
  - lastTransitionTime: "2027-01-04T15:05:32Z"
    message: '0 of 1 ServingGroups are available: Workload "waiting-0" is waiting
      in Kueue''s queue "team": Set by the test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T15:05:32Z"
    message: 'Workload "waiting-0" is waiting in Kueue''s queue "team": Set by the
      test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "True"
    type: Progressing
  - lastTransitionTime: "2027-01-04T15:05:32Z"
    message: 'Workload "waiting-0" is waiting in Kueue''s queue "team": Set by the
      test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:05:32Z"
    message: accepted by Gateway controller "gangway.dev/gateway-controller"
    observedGeneration: 1
    reason: RouteAccepted
    status: "True"
    type: RouteReady
  - lastTransitionTime: "2027-01-04T15:05:31Z"
    message: asks for host "models.example.com" on listener "http" of Gateway default/llm
    observedGeneration: 1
    reason: Claimed
    status: "True"
    type: HostClaimed
  - lastTransitionTime: "2027-01-04T15:05:32Z"
    message: 'Workload "waiting-0" is waiting in Kueue''s queue "team": Set by the
      test'
    observedGeneration: 1
    reason: WaitingForQuota
    status: "False"
    type: Ready
  currentReplicas: 1
  currentRevision: waiting-5cd9c456fd
  host:
    admitted: true
    claim: default/llm/http/models.example.com
    models:
    - waiting
  labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=waiting,modelserving.volcano.sh/role-id=server-0
  observedGeneration: 1
  pluginsRecorded: true
  replicas: 1
  roles:
  - name: server
    readyReplicas: 0
    replicas: 1
    updatedReplicas: 1
  servingReplicas: 0
  updateRevision: waiting-5cd9c456fd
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
          kubernetes.io/hostname: node
    name: server
    workerReplicas: 1
    workerTemplate:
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
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":2}'
  creationTimestamp: "2027-01-04T15:05:32Z"
  labels:
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/revision: 6d994c8747
  name: admitted-6d994c8747
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 4b893f6a-154b-455f-aaab-1a68306d541f
  uid: 705f0795-470b-4d28-951d-9578599019e7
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
  schedulerName: default-scheduler
kind: ControllerRevision
metadata:
  annotations:
    gangway.dev/inherited: '{}'
    gangway.dev/role-replicas: '{"server":1}'
  creationTimestamp: "2027-01-04T15:05:32Z"
  labels:
    modelserving.volcano.sh/name: waiting
    modelserving.volcano.sh/revision: 5cd9c456fd
  name: waiting-5cd9c456fd
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: waiting
    uid: 81cf4495-5ea9-4c79-a7ba-4bd20a301c16
  uid: 074d516f-9075-4e38-961d-afa511cbe901
revision: 1
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  creationTimestamp: "2027-01-04T15:05:32Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: admitted
  name: admitted
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 4b893f6a-154b-455f-aaab-1a68306d541f
  uid: 1a14afb9-feee-43e4-beac-9f8f7f85325a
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
      name: admitted
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: admitted
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:05:32Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:05:32Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:05:32Z"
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
  creationTimestamp: "2027-01-04T15:05:32Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: waiting
  name: waiting
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: waiting
    uid: 81cf4495-5ea9-4c79-a7ba-4bd20a301c16
  uid: cb5d6865-4e5a-44f5-90da-e8809e6823f3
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
      name: waiting
      port: 28001
      weight: 1
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: waiting
      path:
        type: PathPrefix
        value: /v1
status:
  parents:
  - conditions:
    - lastTransitionTime: "2027-01-04T15:05:32Z"
      message: The HTTPRoute is accepted
      observedGeneration: 1
      reason: Accepted
      status: "True"
      type: Accepted
    - lastTransitionTime: "2027-01-04T15:05:32Z"
      message: All references are resolved
      observedGeneration: 1
      reason: ResolvedRefs
      status: "True"
      type: ResolvedRefs
    - lastTransitionTime: "2027-01-04T15:05:32Z"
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
    kueue.x-k8s.io/pod-group-serving: "true"
    kueue.x-k8s.io/pod-group-total-count: "2"
    kueue.x-k8s.io/pod-suspending-parent: gangway
    kueue.x-k8s.io/role-hash: server-elsuj66
  creationTimestamp: "2027-01-04T15:05:32Z"
  generation: 2
  labels:
    gangway.dev/serving: "true"
    kueue.x-k8s.io/managed: "true"
    kueue.x-k8s.io/pod-group-name: admitted-0
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/revision: 6d994c8747
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 585568cc8c
  name: admitted-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 4b893f6a-154b-455f-aaab-1a68306d541f
  uid: db35c9e8-db5b-4d80-ac0a-dd1a142e8a50
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: admitted-0-server-0-0.default
    - name: GROUP_SIZE
      value: "2"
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
    lastTransitionTime: "2027-01-04T15:05:33Z"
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
    kueue.x-k8s.io/pod-group-serving: "true"
    kueue.x-k8s.io/pod-group-total-count: "2"
    kueue.x-k8s.io/pod-suspending-parent: gangway
    kueue.x-k8s.io/role-hash: server-wlsuj66
  creationTimestamp: "2027-01-04T15:05:32Z"
  generation: 2
  labels:
    kueue.x-k8s.io/managed: "true"
    kueue.x-k8s.io/pod-group-name: admitted-0
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/revision: 6d994c8747
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 585568cc8c
  name: admitted-0-server-0-1
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 4b893f6a-154b-455f-aaab-1a68306d541f
  uid: 4bd6caac-51cd-4863-8291-47305e63e387
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: admitted-0-server-0-0.default
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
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
    lastTransitionTime: "2027-01-04T15:05:33Z"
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
    kueue.x-k8s.io/pod-group-serving: "true"
    kueue.x-k8s.io/pod-group-total-count: "2"
    kueue.x-k8s.io/pod-suspending-parent: gangway
    kueue.x-k8s.io/role-hash: server-elsuj66
  creationTimestamp: "2027-01-04T15:05:33Z"
  generation: 2
  labels:
    gangway.dev/serving: "true"
    kueue.x-k8s.io/managed: "true"
    kueue.x-k8s.io/pod-group-name: admitted-0.server-1
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/revision: 6d994c8747
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
    modelserving.volcano.sh/role-template-hash: 585568cc8c
  name: admitted-0-server-1-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 4b893f6a-154b-455f-aaab-1a68306d541f
  uid: 9963bd7e-28b8-437f-9a7c-02784d0f0391
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: admitted-0-server-1-0.default
    - name: GROUP_SIZE
      value: "2"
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
    lastTransitionTime: "2027-01-04T15:05:34Z"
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
    kueue.x-k8s.io/pod-group-serving: "true"
    kueue.x-k8s.io/pod-group-total-count: "2"
    kueue.x-k8s.io/pod-suspending-parent: gangway
    kueue.x-k8s.io/role-hash: server-wlsuj66
  creationTimestamp: "2027-01-04T15:05:33Z"
  generation: 2
  labels:
    kueue.x-k8s.io/managed: "true"
    kueue.x-k8s.io/pod-group-name: admitted-0.server-1
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/revision: 6d994c8747
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
    modelserving.volcano.sh/role-template-hash: 585568cc8c
  name: admitted-0-server-1-1
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 4b893f6a-154b-455f-aaab-1a68306d541f
  uid: 53d52478-4676-4c58-ba00-118808542636
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: admitted-0-server-1-0.default
    - name: GROUP_SIZE
      value: "2"
    - name: WORKER_INDEX
      value: "1"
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
    lastTransitionTime: "2027-01-04T15:05:34Z"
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
    kueue.x-k8s.io/pod-group-serving: "true"
    kueue.x-k8s.io/pod-group-total-count: "1"
    kueue.x-k8s.io/pod-suspending-parent: gangway
    kueue.x-k8s.io/role-hash: server-ev5entn
  creationTimestamp: "2027-01-04T15:05:32Z"
  generation: 1
  labels:
    gangway.dev/serving: "true"
    kueue.x-k8s.io/managed: "true"
    kueue.x-k8s.io/pod-group-name: waiting-0
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: waiting-0
    modelserving.volcano.sh/name: waiting
    modelserving.volcano.sh/revision: 5cd9c456fd
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
    modelserving.volcano.sh/role-template-hash: 6f8bf87954
  name: waiting-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: waiting
    uid: 81cf4495-5ea9-4c79-a7ba-4bd20a301c16
  uid: ae2783ab-eab0-4095-a61a-1a79ccb76f1a
spec:
  containers:
  - env:
    - name: ENTRY_ADDRESS
      value: waiting-0-server-0-0.default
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
    kubernetes.io/hostname: node
  preemptionPolicy: PreemptLowerPriority
  priority: 0
  restartPolicy: Always
  schedulerName: default-scheduler
  schedulingGates:
  - name: kueue.x-k8s.io/admission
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
    lastTransitionTime: "2027-01-04T15:05:32Z"
    message: Scheduling is blocked due to non-empty scheduling gates
    reason: SchedulingGated
    status: "False"
    type: PodScheduled
  phase: Pending
  qosClass: BestEffort
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:05:32Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: admitted
  name: admitted
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 4b893f6a-154b-455f-aaab-1a68306d541f
  uid: f107ba1a-2233-4725-8fba-777eebdcab63
spec:
  clusterIP: 10.0.0.117
  clusterIPs:
  - 10.0.0.117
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
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:05:32Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  name: admitted-0-server-0-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 4b893f6a-154b-455f-aaab-1a68306d541f
  uid: 2eb8754e-7742-4048-a60e-c154517e58fb
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-0
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:05:32Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
  name: admitted-0-server-1-0
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: admitted
    uid: 4b893f6a-154b-455f-aaab-1a68306d541f
  uid: 73dfcbd9-0df3-4a60-8976-d8d3a97c74de
spec:
  clusterIP: None
  clusterIPs:
  - None
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  publishNotReadyAddresses: true
  selector:
    modelserving.volcano.sh/entry: "true"
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
    modelserving.volcano.sh/role: server
    modelserving.volcano.sh/role-id: server-1
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  creationTimestamp: "2027-01-04T15:05:31Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: deployment
  name: deployment
  namespace: default
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: deployment
    uid: 8edea0ea-aae7-4130-98ca-66a251848b68
  uid: 1a6e746b-6acc-4b20-b5a4-63e4e95bda41
spec:
  clusterIP: 10.0.0.148
  clusterIPs:
  - 10.0.0.148
  internalTrafficPolicy: Cluster
  ipFamilies:
  - IPv4
  ipFamilyPolicy: SingleStack
  ports:
  - name: http
    port: 8000
    protocol: TCP
    targetPort: 8000
  selector:
    gangway.dev/vllmservice: deployment
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: v1
kind: Service
metadata:
  annotations:
    gangway.dev/applied: 998147ec0a11d894
  creationTimestamp: "2027-01-04T15:05:23Z"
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
    uid: 98e9b1b8-d1c0-4047-a0c4-18480453ed2c
  uid: 35e7f680-bf01-4f1a-90c3-dd56c5034589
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
    nodePort: 30583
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
  creationTimestamp: "2027-01-04T15:05:32Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    modelserving.volcano.sh/name: waiting
  name: waiting
  namespace: default
  ownerReferences:
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: ModelServing
    name: waiting
    uid: 81cf4495-5ea9-4c79-a7ba-4bd20a301c16
  uid: 23b4a0fd-ab0d-4d9a-b083-ba9f08b634c9
spec:
  clusterIP: 10.0.0.229
  clusterIPs:
  - 10.0.0.229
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
    modelserving.volcano.sh/name: waiting
    modelserving.volcano.sh/role: server
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  annotations:
    gangway.dev/data-plane: '{"version":"579cb987274b9b25","healthy":true,"load":{},"reportsLoad":true,"sendsKeepAlives":true,"checksAllowedClients":true,"choosesModels":true,"checksUserBudgets":true,"isolatesCaches":true}'
  creationTimestamp: "2027-01-04T15:05:24Z"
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
  uid: 7d7e173e-de9b-4ff4-ba87-15053fd248bf
spec:
  holderIdentity: 1741befe-7ef8-4320-86b1-658f6ef871c4
  leaseDurationSeconds: 300
  renewTime: "2027-01-04T15:05:32.899441Z"
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: models
  namespace: default
  uid: models
spec:
  accessModes:
  - ReadWriteMany
  resources:
    requests:
      storage: 1Gi
  volumeMode: Filesystem
  volumeName: models
status:
  phase: Bound
---
apiVersion: aiinfra.example.com/v1alpha1
kind: VLLMService
metadata:
  creationTimestamp: "2027-01-04T15:05:31Z"
  generation: 1
  labels:
    kueue.x-k8s.io/priority-class: serving
    kueue.x-k8s.io/queue-name: team
  name: deployment
  namespace: default
  uid: 8edea0ea-aae7-4130-98ca-66a251848b68
spec:
  engineArgs:
    dtype: auto
    maxModelLen: 4096
    maxNumSeqs: 8
  image: vllm/vllm-openai:v0.36.0
  modelName: qwen
  modelPath: /models/qwen
  port: 8000
  replicas: 1
  resources:
    limits:
      nvidia.com/gpu: 1
  storage:
    mountPath: /models
    pvcName: models
    readOnly: true
status:
  conditions:
  - lastTransitionTime: "2027-01-04T15:05:31Z"
    message: Deployment "deployment" is being updated
    observedGeneration: 1
    reason: DeploymentProgressing
    status: "False"
    type: DeploymentReady
  - lastTransitionTime: "2027-01-04T15:05:31Z"
    message: PersistentVolumeClaim "models" is bound
    observedGeneration: 1
    reason: PVCBound
    status: "True"
    type: StorageReady
  - lastTransitionTime: "2027-01-04T15:05:31Z"
    message: 0 of 1 replicas are Ready
    observedGeneration: 1
    reason: ReplicasNotReady
    status: "False"
    type: Available
  - lastTransitionTime: "2027-01-04T15:05:31Z"
    message: Kueue's queue "team" has not admitted all Pods yet
    observedGeneration: 1
    reason: DeploymentProgressing
    status: "False"
    type: GangSchedulingReady
  - lastTransitionTime: "2027-01-04T15:05:31Z"
    message: 0 of 1 replicas are Ready
    observedGeneration: 1
    reason: ReplicasNotReady
    status: "False"
    type: Ready
  deploymentName: deployment
  labelSelector: gangway.dev/vllmservice=deployment
  message: 0 of 1 replicas are Ready
  observedGeneration: 1
  phase: Pending
  podDefaults:
    templateHash: d36516aef0b5e91e
    version: 9
  readyReplicas: 0
  replicas: 0
  serviceName: deployment
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata:
  annotations:
    kueue.x-k8s.io/is-group-workload: "true"
  creationTimestamp: "2027-01-04T15:05:32Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
  name: admitted-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: admitted-0-server-0-0
    uid: db35c9e8-db5b-4d80-ac0a-dd1a142e8a50
  - apiVersion: v1
    kind: Pod
    name: admitted-0-server-0-1
    uid: 4bd6caac-51cd-4863-8291-47305e63e387
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    kind: ModelServing
    name: admitted
    uid: 4b893f6a-154b-455f-aaab-1a68306d541f
  uid: 079c2172-31b2-4dc1-a959-0f181a634afd
spec:
  active: true
  podSets:
  - count: 1
    name: server-elsuj66
    template:
      spec:
        containers:
        - env:
          - name: ENTRY_ADDRESS
            value: admitted-0-server-0-0.default
          - name: GROUP_SIZE
            value: "2"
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
          kubernetes.io/hostname: node
        preemptionPolicy: PreemptLowerPriority
        priority: 0
        restartPolicy: Always
        schedulerName: default-scheduler
        schedulingGates:
        - name: kueue.x-k8s.io/admission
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
  - count: 1
    name: server-wlsuj66
    template:
      spec:
        containers:
        - env:
          - name: ENTRY_ADDRESS
            value: admitted-0-server-0-0.default
          - name: GROUP_SIZE
            value: "2"
          - name: WORKER_INDEX
            value: "1"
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
          kubernetes.io/hostname: node
        preemptionPolicy: PreemptLowerPriority
        priority: 0
        restartPolicy: Always
        schedulerName: default-scheduler
        schedulingGates:
        - name: kueue.x-k8s.io/admission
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
  queueName: team
status:
  conditions:
  - lastTransitionTime: "2027-01-04T15:05:33Z"
    message: Set by the test
    reason: Admitted
    status: "True"
    type: QuotaReserved
  - lastTransitionTime: "2027-01-04T15:05:33Z"
    message: Set by the test
    reason: Admitted
    status: "True"
    type: Admitted
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata:
  annotations:
    kueue.x-k8s.io/is-group-workload: "true"
  creationTimestamp: "2027-01-04T15:05:33Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: admitted-0
    modelserving.volcano.sh/name: admitted
  name: admitted-0.server-1
  namespace: default
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: admitted-0-server-1-0
    uid: 9963bd7e-28b8-437f-9a7c-02784d0f0391
  - apiVersion: v1
    kind: Pod
    name: admitted-0-server-1-1
    uid: 53d52478-4676-4c58-ba00-118808542636
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    kind: ModelServing
    name: admitted
    uid: 4b893f6a-154b-455f-aaab-1a68306d541f
  uid: 84e6905e-5df0-4ee6-b455-d4fd6a4aab27
spec:
  active: true
  podSets:
  - count: 1
    name: server-elsuj66
    template:
      spec:
        containers:
        - env:
          - name: ENTRY_ADDRESS
            value: admitted-0-server-1-0.default
          - name: GROUP_SIZE
            value: "2"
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
          kubernetes.io/hostname: node
        preemptionPolicy: PreemptLowerPriority
        priority: 0
        restartPolicy: Always
        schedulerName: default-scheduler
        schedulingGates:
        - name: kueue.x-k8s.io/admission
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
  - count: 1
    name: server-wlsuj66
    template:
      spec:
        containers:
        - env:
          - name: ENTRY_ADDRESS
            value: admitted-0-server-1-0.default
          - name: GROUP_SIZE
            value: "2"
          - name: WORKER_INDEX
            value: "1"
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
          kubernetes.io/hostname: node
        preemptionPolicy: PreemptLowerPriority
        priority: 0
        restartPolicy: Always
        schedulerName: default-scheduler
        schedulingGates:
        - name: kueue.x-k8s.io/admission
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
  queueName: team
status:
  conditions:
  - lastTransitionTime: "2027-01-04T15:05:34Z"
    message: Set by the test
    reason: Admitted
    status: "True"
    type: QuotaReserved
  - lastTransitionTime: "2027-01-04T15:05:34Z"
    message: Set by the test
    reason: Admitted
    status: "True"
    type: Admitted
---
apiVersion: kueue.x-k8s.io/v1beta2
kind: Workload
metadata:
  annotations:
    kueue.x-k8s.io/is-group-workload: "true"
  creationTimestamp: "2027-01-04T15:05:34Z"
  generation: 1
  labels:
    modelserving.volcano.sh/group-name: waiting-0
    modelserving.volcano.sh/name: waiting
  name: waiting-0
  namespace: default
  ownerReferences:
  - apiVersion: v1
    kind: Pod
    name: waiting-0-server-0-0
    uid: ae2783ab-eab0-4095-a61a-1a79ccb76f1a
  - apiVersion: workload.serving.volcano.sh/v1alpha1
    kind: ModelServing
    name: waiting
    uid: 81cf4495-5ea9-4c79-a7ba-4bd20a301c16
  uid: 2e058696-f2e2-4f5e-8f39-60b540d6f461
spec:
  active: true
  podSets:
  - count: 1
    name: server-ev5entn
    template:
      spec:
        containers:
        - env:
          - name: ENTRY_ADDRESS
            value: waiting-0-server-0-0.default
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
          kubernetes.io/hostname: node
        preemptionPolicy: PreemptLowerPriority
        priority: 0
        restartPolicy: Always
        schedulerName: default-scheduler
        schedulingGates:
        - name: kueue.x-k8s.io/admission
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
  queueName: team
status:
  conditions:
  - lastTransitionTime: "2027-01-04T15:05:34Z"
    message: Set by the test
    reason: Pending
    status: "False"
    type: QuotaReserved
---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    gangway.dev/pod-defaults: "9"
  creationTimestamp: "2027-01-04T15:05:31Z"
  generation: 1
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: deployment
  name: deployment
  namespace: default
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: deployment
    uid: 8edea0ea-aae7-4130-98ca-66a251848b68
  uid: 8ce9b1db-fd85-498b-a079-08ab026a5f0b
spec:
  progressDeadlineSeconds: 2400
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      gangway.dev/vllmservice: deployment
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      annotations:
        kueue.x-k8s.io/pod-suspending-parent: gangway
      labels:
        gangway.dev/vllmservice: deployment
        kueue.x-k8s.io/managed: "true"
        kueue.x-k8s.io/priority-class: serving
        kueue.x-k8s.io/queue-name: team
    spec:
      containers:
      - args:
        - /models/qwen
        - --served-model-name
        - qwen
        - --port
        - "8000"
        - --enable-prompt-tokens-details
        - --dtype
        - auto
        - --max-model-len
        - "4096"
        - --max-num-seqs
        - "8"
        - --shutdown-timeout
        - "120"
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        name: vllm
        ports:
        - containerPort: 8000
          name: http
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            nvidia.com/gpu: "1"
        startupProbe:
          failureThreshold: 1800
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /models
          name: model
          readOnly: true
        - mountPath: /dev/shm
          name: dshm
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      restartPolicy: Always
      schedulerName: default-scheduler
      schedulingGates:
      - name: kueue.x-k8s.io/admission
      securityContext: {}
      terminationGracePeriodSeconds: 135
      volumes:
      - name: model
        persistentVolumeClaim:
          claimName: models
          readOnly: true
      - emptyDir:
          medium: Memory
        name: dshm
status: {}
