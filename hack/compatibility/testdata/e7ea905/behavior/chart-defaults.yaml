# Written by hack/record-release.sh
Certificate gangway-ca:
  apiVersion: cert-manager.io/v1
  kind: Certificate
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway-ca
    namespace: gangway-system
  spec:
    commonName: gangway-webhook-ca
    duration: 87600h
    isCA: true
    issuerRef:
      kind: Issuer
      name: gangway-selfsigned
    privateKey:
      algorithm: ECDSA
      rotationPolicy: Never
      size: 256
    renewBefore: 8760h
    secretName: gangway-webhook-ca
Certificate gangway-serving:
  apiVersion: cert-manager.io/v1
  kind: Certificate
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway-serving
    namespace: gangway-system
  spec:
    dnsNames:
    - gangway-webhook.gangway-system.svc
    - gangway-webhook.gangway-system.svc.cluster.local
    - gangway-metrics.gangway-system.svc
    duration: 2160h
    issuerRef:
      kind: Issuer
      name: gangway-ca
    privateKey:
      algorithm: ECDSA
      rotationPolicy: Always
      size: 256
    renewBefore: 720h
    secretName: gangway-webhook-cert
    usages:
    - digital signature
    - server auth
ClusterRole gangway:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    name: gangway
  rules:
  - apiGroups:
    - ""
    resourceNames:
    - volcano-scheduler-configmap
    resources:
    - configmaps
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - events
    verbs:
    - list
  - apiGroups:
    - ""
    resources:
    - namespaces
    - nodes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - persistentvolumeclaims
    - resourcequotas
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - pods
    - services
    verbs:
    - create
    - delete
    - get
    - list
    - update
    - watch
  - apiGroups:
    - ""
    resources:
    - pods/log
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - podtemplates
    verbs:
    - create
  - apiGroups:
    - admissionregistration.k8s.io
    resourceNames:
    - gangway-mutating
    resources:
    - mutatingwebhookconfigurations
    verbs:
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - admissionregistration.k8s.io
    resourceNames:
    - gangway-validating
    resources:
    - validatingwebhookconfigurations
    verbs:
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - aiinfra.example.com
    resources:
    - vllmservices
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - aiinfra.example.com
    resources:
    - vllmservices/finalizers
    - vllmservices/status
    verbs:
    - update
  - apiGroups:
    - apiextensions.k8s.io
    resources:
    - customresourcedefinitions
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - controllerrevisions
    - deployments
    verbs:
    - create
    - delete
    - get
    - list
    - update
    - watch
  - apiGroups:
    - apps
    resources:
    - replicasets
    verbs:
    - get
  - apiGroups:
    - authentication.k8s.io
    resources:
    - tokenreviews
    verbs:
    - create
  - apiGroups:
    - authorization.k8s.io
    resources:
    - subjectaccessreviews
    verbs:
    - create
  - apiGroups:
    - autoscaling
    resources:
    - horizontalpodautoscalers
    verbs:
    - list
  - apiGroups:
    - batch
    resources:
    - jobs
    verbs:
    - create
    - delete
    - get
    - list
    - update
    - watch
  - apiGroups:
    - cert-manager.io
    resources:
    - clusterissuers
    - issuers
    verbs:
    - list
  - apiGroups:
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - patch
  - apiGroups:
    - gangway.dev
    resources:
    - backendlbpolicies
    - modelautoscalers
    - tokenpolicies
    verbs:
    - list
  - apiGroups:
    - gangway.dev
    resources:
    - rolescalingadapters
    verbs:
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - gangway.dev
    resources:
    - rolescalingadapters/status
    verbs:
    - update
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - backendtlspolicies
    verbs:
    - list
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - gatewayclasses
    verbs:
    - list
    - watch
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - gateways
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - grpcroutes
    - listenersets
    verbs:
    - get
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - httproutes
    verbs:
    - create
    - delete
    - get
    - list
    - update
    - watch
  - apiGroups:
    - kueue.x-k8s.io
    resources:
    - localqueues
    - workloadpriorityclasses
    verbs:
    - get
  - apiGroups:
    - kueue.x-k8s.io
    resources:
    - workloads
    verbs:
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - monitoring.coreos.com
    resources:
    - servicemonitors
    verbs:
    - create
    - delete
    - get
    - list
    - update
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - deviceclasses
    - devicetaintrules
    - resourceslices
    verbs:
    - list
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaims
    verbs:
    - get
    - list
  - apiGroups:
    - resource.k8s.io
    resources:
    - resourceclaimtemplates
    verbs:
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - scheduling.k8s.io
    - scheduling.volcano.sh
    resources:
    - podgroups
    verbs:
    - create
    - delete
    - get
    - list
    - update
    - watch
  - apiGroups:
    - scheduling.volcano.sh
    resources:
    - queues
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - workload.serving.volcano.sh
    resources:
    - modelservings
    verbs:
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - workload.serving.volcano.sh
    resources:
    - modelservings/finalizers
    - modelservings/status
    verbs:
    - update
ClusterRole gangway-edit:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    labels:
      app.kubernetes.io/name: gangway
      rbac.authorization.k8s.io/aggregate-to-admin: "true"
      rbac.authorization.k8s.io/aggregate-to-edit: "true"
    name: gangway-edit
  rules:
  - apiGroups:
    - workload.serving.volcano.sh
    resources:
    - modelservings
    - modelservings/scale
    verbs:
    - create
    - update
    - patch
    - delete
    - deletecollection
  - apiGroups:
    - gangway.dev
    resources:
    - aiservices
    - backendlbpolicies
    - modelautoscalers
    - wasmplugins
    verbs:
    - create
    - update
    - patch
    - delete
    - deletecollection
  - apiGroups:
    - aiinfra.example.com
    resources:
    - vllmservices
    - vllmservices/scale
    verbs:
    - create
    - update
    - patch
    - delete
    - deletecollection
  - apiGroups:
    - gangway.dev
    resources:
    - rolescalingadapters
    - rolescalingadapters/scale
    - tokenpolicies
    verbs:
    - create
    - update
    - patch
    - delete
    - deletecollection
ClusterRole gangway-metrics-reader:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway-metrics-reader
  rules:
  - nonResourceURLs:
    - /metrics
    verbs:
    - get
ClusterRole gangway-view:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    labels:
      app.kubernetes.io/name: gangway
      rbac.authorization.k8s.io/aggregate-to-view: "true"
    name: gangway-view
  rules:
  - apiGroups:
    - workload.serving.volcano.sh
    resources:
    - modelservings
    - modelservings/status
    - modelservings/scale
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - aiinfra.example.com
    resources:
    - vllmservices
    - vllmservices/status
    - vllmservices/scale
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - gangway.dev
    resources:
    - aiservices
    - aiservices/status
    - backendlbpolicies
    - modelautoscalers
    - modelautoscalers/status
    - wasmplugins
    - wasmplugins/status
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - gangway.dev
    resources:
    - rolescalingadapters
    - rolescalingadapters/status
    - rolescalingadapters/scale
    - tokenpolicies
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - scheduling.k8s.io
    - scheduling.volcano.sh
    resources:
    - podgroups
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - gateways
    - httproutes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - monitoring.coreos.com
    resources:
    - servicemonitors
    verbs:
    - get
    - list
    - watch
ClusterRoleBinding gangway:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: gangway
  subjects:
  - kind: ServiceAccount
    name: gangway
    namespace: gangway-system
Deployment gangway:
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    labels:
      app.kubernetes.io/component: manager
      app.kubernetes.io/name: gangway
    name: gangway
    namespace: gangway-system
  spec:
    replicas: 2
    selector:
      matchLabels:
        app.kubernetes.io/component: manager
        app.kubernetes.io/name: gangway
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
    template:
      metadata:
        annotations:
          kubectl.kubernetes.io/default-container: manager
        labels:
          app.kubernetes.io/component: manager
          app.kubernetes.io/name: gangway
      spec:
        containers:
        - args:
          - --cert-mode=cert-manager
          - --cert-dir=/etc/gangway/tls
          image: gangway:dev
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /healthz
              port: probes
            initialDelaySeconds: 10
            periodSeconds: 10
          name: manager
          ports:
          - containerPort: 9443
            name: webhook
          - containerPort: 8080
            name: metrics
          - containerPort: 8081
            name: probes
          readinessProbe:
            httpGet:
              path: /readyz
              port: probes
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
          - mountPath: /etc/gangway/tls
            name: webhook-cert
            readOnly: true
        priorityClassName: gangway
        securityContext:
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        serviceAccountName: gangway
        terminationGracePeriodSeconds: 45
        topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: manager
              app.kubernetes.io/name: gangway
          matchLabelKeys:
          - pod-template-hash
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        volumes:
        - name: webhook-cert
          secret:
            defaultMode: 292
            optional: true
            secretName: gangway-webhook-cert
Issuer gangway-ca:
  apiVersion: cert-manager.io/v1
  kind: Issuer
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway-ca
    namespace: gangway-system
  spec:
    ca:
      secretName: gangway-webhook-ca
Issuer gangway-selfsigned:
  apiVersion: cert-manager.io/v1
  kind: Issuer
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway-selfsigned
    namespace: gangway-system
  spec:
    selfSigned: {}
MutatingWebhookConfiguration gangway-mutating:
  apiVersion: admissionregistration.k8s.io/v1
  kind: MutatingWebhookConfiguration
  metadata:
    labels:
      app.kubernetes.io/component: webhook
      app.kubernetes.io/name: gangway
    name: gangway-mutating
  webhooks:
  - admissionReviewVersions:
    - v1
    clientConfig:
      service:
        name: gangway-webhook
        namespace: gangway-system
        path: /mutate--v1-pod
        port: 443
    failurePolicy: Fail
    matchConditions:
    - expression: request.userInfo.username != 'system:serviceaccount:gangway-system:gangway'
        || has(object.metadata.annotations) && object.metadata.annotations.exists(key,
        key.startsWith('gangway.dev/inject='))
      name: gated-or-not-created-by-gangway
    matchPolicy: Equivalent
    name: pod.gangway.dev
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - gangway-system
    objectSelector:
      matchExpressions:
      - key: modelserving.volcano.sh/name
        operator: Exists
      - key: modelserving.volcano.sh/group-name
        operator: Exists
    reinvocationPolicy: IfNeeded
    rules:
    - apiGroups:
      - ""
      apiVersions:
      - v1
      operations:
      - CREATE
      resources:
      - pods
      scope: Namespaced
    sideEffects: None
    timeoutSeconds: 2
  - admissionReviewVersions:
    - v1
    clientConfig:
      service:
        name: gangway-webhook
        namespace: gangway-system
        path: /mutate-role-replicas
        port: 443
    failurePolicy: Ignore
    matchConditions:
    - expression: '!has(object.metadata.deletionTimestamp)'
      name: not-being-deleted
    - expression: object.spec.template.roles.exists(role, oldObject.spec.template.roles.exists(old,
        old.name == role.name && old.replicas != role.replicas))
      name: changes-role-replicas
    matchPolicy: Equivalent
    name: role-replicas.gangway.dev
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - gangway-system
    reinvocationPolicy: IfNeeded
    rules:
    - apiGroups:
      - workload.serving.volcano.sh
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - modelservings
      scope: Namespaced
    sideEffects: None
    timeoutSeconds: 5
  - admissionReviewVersions:
    - v1
    clientConfig:
      service:
        name: gangway-webhook
        namespace: gangway-system
        path: /mutate-replicas
        port: 443
    failurePolicy: Ignore
    matchConditions:
    - expression: '!has(object.metadata.deletionTimestamp)'
      name: not-being-deleted
    - expression: has(oldObject.spec.replicas) && (!has(object.spec.replicas) || object.spec.replicas
        != oldObject.spec.replicas)
      name: changes-replicas
    - expression: object.kind != 'Scale' || has(request.options.fieldManager) && request.options.fieldManager
        == 'gangway-autoscaler'
      name: not-scaled-by-others
    matchPolicy: Equivalent
    name: replicas.gangway.dev
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - gangway-system
    reinvocationPolicy: IfNeeded
    rules:
    - apiGroups:
      - workload.serving.volcano.sh
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - modelservings
      - modelservings/scale
      scope: Namespaced
    - apiGroups:
      - aiinfra.example.com
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - vllmservices
      - vllmservices/scale
      scope: Namespaced
    - apiGroups:
      - gangway.dev
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - rolescalingadapters
      - rolescalingadapters/scale
      scope: Namespaced
    sideEffects: None
    timeoutSeconds: 5
PodDisruptionBudget gangway:
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    labels:
      app.kubernetes.io/component: manager
      app.kubernetes.io/name: gangway
    name: gangway
    namespace: gangway-system
  spec:
    minAvailable: 1
    selector:
      matchLabels:
        app.kubernetes.io/component: manager
        app.kubernetes.io/name: gangway
    unhealthyPodEvictionPolicy: AlwaysAllow
PriorityClass gangway:
  apiVersion: scheduling.k8s.io/v1
  description: Gangway's manager, whose webhooks fail closed.
  kind: PriorityClass
  metadata:
    labels:
      app.kubernetes.io/component: manager
      app.kubernetes.io/name: gangway
    name: gangway
  value: 1000000000
Role gangway:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    name: gangway
    namespace: gangway-system
  rules:
  - apiGroups:
    - ""
    resources:
    - secrets
    verbs:
    - create
  - apiGroups:
    - ""
    resourceNames:
    - gangway-webhook-tls
    resources:
    - secrets
    verbs:
    - list
    - update
    - watch
Role gangway-leader-election:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway-leader-election
    namespace: gangway-system
  rules:
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
  - apiGroups:
    - coordination.k8s.io
    resourceNames:
    - gangway
    resources:
    - leases
    verbs:
    - get
    - update
  - apiGroups:
    - ""
    resources:
    - events
    verbs:
    - create
RoleBinding gangway:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway
    namespace: gangway-system
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: gangway
  subjects:
  - kind: ServiceAccount
    name: gangway
    namespace: gangway-system
RoleBinding gangway-leader-election:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway-leader-election
    namespace: gangway-system
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: gangway-leader-election
  subjects:
  - kind: ServiceAccount
    name: gangway
    namespace: gangway-system
Service gangway-metrics:
  apiVersion: v1
  kind: Service
  metadata:
    labels:
      app.kubernetes.io/component: metrics
      app.kubernetes.io/name: gangway
    name: gangway-metrics
    namespace: gangway-system
  spec:
    ports:
    - name: metrics
      port: 8080
      targetPort: metrics
    selector:
      app.kubernetes.io/component: manager
      app.kubernetes.io/name: gangway
Service gangway-webhook:
  apiVersion: v1
  kind: Service
  metadata:
    labels:
      app.kubernetes.io/component: webhook
      app.kubernetes.io/name: gangway
    name: gangway-webhook
    namespace: gangway-system
  spec:
    ports:
    - name: webhook
      port: 443
      protocol: TCP
      targetPort: 9443
    selector:
      app.kubernetes.io/component: manager
      app.kubernetes.io/name: gangway
ServiceAccount gangway:
  apiVersion: v1
  kind: ServiceAccount
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway
    namespace: gangway-system
ValidatingWebhookConfiguration gangway-validating:
  apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata:
    labels:
      app.kubernetes.io/component: webhook
      app.kubernetes.io/name: gangway
    name: gangway-validating
  webhooks:
  - admissionReviewVersions:
    - v1
    clientConfig:
      service:
        name: gangway-webhook
        namespace: gangway-system
        path: /validate-workload-serving-volcano-sh-v1alpha1-modelserving
        port: 443
    failurePolicy: Fail
    matchConditions:
    - expression: '!has(object.metadata.deletionTimestamp)'
      name: not-being-deleted
    matchPolicy: Equivalent
    name: modelserving.gangway.dev
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - gangway-system
    rules:
    - apiGroups:
      - workload.serving.volcano.sh
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - modelservings
      scope: Namespaced
    sideEffects: None
    timeoutSeconds: 5
  - admissionReviewVersions:
    - v1
    clientConfig:
      service:
        name: gangway-webhook
        namespace: gangway-system
        path: /validate-scale
        port: 443
    failurePolicy: Fail
    matchConditions:
    - expression: has(object.spec.replicas) && (!has(oldObject.spec.replicas) || object.spec.replicas
        > oldObject.spec.replicas)
      name: scales-up
    matchPolicy: Equivalent
    name: modelserving-scale.gangway.dev
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - gangway-system
    rules:
    - apiGroups:
      - workload.serving.volcano.sh
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - modelservings/scale
      scope: Namespaced
    sideEffects: None
    timeoutSeconds: 5
  - admissionReviewVersions:
    - v1
    clientConfig:
      service:
        name: gangway-webhook
        namespace: gangway-system
        path: /validate-aiinfra-example-com-v1alpha1-vllmservice
        port: 443
    failurePolicy: Fail
    matchConditions:
    - expression: '!has(object.metadata.deletionTimestamp)'
      name: not-being-deleted
    matchPolicy: Equivalent
    name: vllmservice.gangway.dev
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - gangway-system
    rules:
    - apiGroups:
      - aiinfra.example.com
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - vllmservices
      scope: Namespaced
    sideEffects: None
    timeoutSeconds: 5
  - admissionReviewVersions:
    - v1
    clientConfig:
      service:
        name: gangway-webhook
        namespace: gangway-system
        path: /validate-eviction
        port: 443
    failurePolicy: Ignore
    matchConditions:
    - expression: request.name.matches('^.+-[0-9]+-[0-9]*[a-z][-a-z0-9]*-[0-9]+-[0-9]+$')
      name: named-like-a-role-pod
    matchPolicy: Equivalent
    name: eviction.gangway.dev
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - gangway-system
    rules:
    - apiGroups:
      - ""
      apiVersions:
      - v1
      operations:
      - CREATE
      resources:
      - pods/eviction
      scope: Namespaced
    sideEffects: NoneOnDryRun
    timeoutSeconds: 5
  - admissionReviewVersions:
    - v1
    clientConfig:
      service:
        name: gangway-webhook
        namespace: gangway-system
        path: /validate-policy
        port: 443
    failurePolicy: Ignore
    matchPolicy: Equivalent
    name: policy.gangway.dev
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - gangway-system
    rules:
    - apiGroups:
      - gangway.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - aiservices
      - backendlbpolicies
      - modelautoscalers
      - tokenpolicies
      - wasmplugins
      scope: Namespaced
    - apiGroups:
      - gateway.networking.k8s.io
      apiVersions:
      - v1
      operations:
      - CREATE
      - UPDATE
      resources:
      - backendtlspolicies
      scope: Namespaced
    sideEffects: None
    timeoutSeconds: 5
  - admissionReviewVersions:
    - v1
    clientConfig:
      service:
        name: gangway-webhook
        namespace: gangway-system
        path: /validate-guards
        port: 443
    failurePolicy: Ignore
    matchConditions:
    - expression: '!has(object.metadata.deletionTimestamp)'
      name: not-being-deleted
    - expression: '!(object.kind in [''ModelServing'', ''VLLMService'']) || has(object.spec.gatewayRef)
        && (oldObject == null || !has(oldObject.spec.gatewayRef) || object.spec.gatewayRef
        != oldObject.spec.gatewayRef)'
      name: model-gets-a-new-route
    - expression: object.kind != 'HTTPRoute' || request.userInfo.username != 'system:serviceaccount:gangway-system:gangway'
        && object.spec.rules.exists(rule, has(rule.backendRefs) && rule.backendRefs.exists(backend,
        backend.kind in ['ModelServing', 'VLLMService', 'AIService', 'InferencePool']))
      name: route-of-a-user-leads-to-a-model
    - expression: '!object.kind.endsWith(''Issuer'') || has(object.spec.acme)'
      name: issuer-solves-challenges
    matchPolicy: Equivalent
    name: guards.gangway.dev
    namespaceSelector:
      matchExpressions:
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - gangway-system
    rules:
    - apiGroups:
      - gateway.networking.k8s.io
      apiVersions:
      - v1
      operations:
      - CREATE
      - UPDATE
      resources:
      - gateways
      - httproutes
      scope: Namespaced
    - apiGroups:
      - gangway.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - tokenpolicies
      scope: Namespaced
    - apiGroups:
      - workload.serving.volcano.sh
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - modelservings
      scope: Namespaced
    - apiGroups:
      - aiinfra.example.com
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - vllmservices
      scope: Namespaced
    - apiGroups:
      - cert-manager.io
      apiVersions:
      - v1
      operations:
      - CREATE
      - UPDATE
      resources:
      - issuers
      - clusterissuers
      scope: '*'
    sideEffects: None
    timeoutSeconds: 5
