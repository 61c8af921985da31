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
Certificate gangway-gateway-ca:
  apiVersion: cert-manager.io/v1
  kind: Certificate
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway-ca
    namespace: gangway-system
  spec:
    commonName: gangway-gateway-ca
    duration: 87600h
    isCA: true
    issuerRef:
      kind: Issuer
      name: gangway-gateway-selfsigned
    privateKey:
      algorithm: ECDSA
      rotationPolicy: Never
      size: 256
    renewBefore: 8760h
    secretName: gangway-gateway-ca
    subject:
      organizations:
      - gangway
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
ClusterRole gangway-gateway:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    name: gangway-gateway
  rules:
  - nonResourceURLs:
    - /.well-known/openid-configuration
    - /openid/v1/jwks
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - configmaps
    - pods
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - limitranges
    - resourcequotas
    verbs:
    - list
  - apiGroups:
    - ""
    resources:
    - namespaces
    - nodes
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - secrets
    - serviceaccounts
    - services
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - aiinfra.example.com
    resources:
    - vllmservices
    verbs:
    - list
    - watch
  - apiGroups:
    - aiinfra.example.com
    resources:
    - vllmservices/scale
    verbs:
    - get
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
    verbs:
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - deployments
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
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
    - watch
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
    - get
    - list
    - update
    - watch
  - apiGroups:
    - discovery.k8s.io
    resources:
    - endpointslices
    verbs:
    - list
    - watch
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
    - aiservices
    - backendlbpolicies
    - tokenpolicies
    - wasmplugins
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - gangway.dev
    resources:
    - aiservices/status
    - backendlbpolicies/status
    - tokenpolicies/status
    - wasmplugins/status
    verbs:
    - update
  - apiGroups:
    - gangway.dev
    resources:
    - modelautoscalers
    - rolescalingadapters
    verbs:
    - list
    - watch
  - apiGroups:
    - gangway.dev
    resources:
    - modelautoscalers/status
    verbs:
    - patch
  - apiGroups:
    - gangway.dev
    resources:
    - rolescalingadapters/scale
    verbs:
    - get
    - update
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - backendtlspolicies
    - gatewayclasses
    - gateways
    - grpcroutes
    - listenersets
    - tcproutes
    - tlsroutes
    - udproutes
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - backendtlspolicies/status
    - gatewayclasses/status
    - gateways/finalizers
    - gateways/status
    - grpcroutes/status
    - httproutes/status
    - listenersets/status
    - tcproutes/status
    - tlsroutes/status
    - udproutes/status
    verbs:
    - update
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - httproutes
    verbs:
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - referencegrants
    verbs:
    - list
    - watch
  - apiGroups:
    - inference.networking.k8s.io
    resources:
    - inferencepools
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - inference.networking.k8s.io
    resources:
    - inferencepools/status
    verbs:
    - update
  - apiGroups:
    - kueue.x-k8s.io
    resources:
    - clusterqueues
    - localqueues
    - resourceflavors
    verbs:
    - list
  - apiGroups:
    - kueue.x-k8s.io
    resources:
    - workloads
    verbs:
    - list
    - watch
  - apiGroups:
    - multicluster.x-k8s.io
    resources:
    - serviceimports
    verbs:
    - list
    - watch
  - apiGroups:
    - networking.k8s.io
    resources:
    - servicecidrs
    verbs:
    - list
    - watch
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    verbs:
    - create
    - delete
    - get
    - list
    - patch
    - watch
  - apiGroups:
    - resource.k8s.io
    resources:
    - deviceclasses
    - devicetaintrules
    - resourceclaims
    - resourceclaimtemplates
    - resourceslices
    verbs:
    - list
  - apiGroups:
    - scheduling.k8s.io
    resources:
    - priorityclasses
    verbs:
    - list
  - apiGroups:
    - scheduling.volcano.sh
    resources:
    - podgroups
    - queues
    verbs:
    - list
  - apiGroups:
    - workload.serving.volcano.sh
    resources:
    - modelservings
    verbs:
    - list
    - watch
  - apiGroups:
    - workload.serving.volcano.sh
    resources:
    - modelservings/scale
    verbs:
    - get
    - update
ClusterRole gangway-gateway-api-full:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway-api-full
  rules:
  - nonResourceURLs:
    - /v1/summary
    - /v1/snapshot-sync
    - /v1/listeners
    - /v1/routes
    - /v1/policies
    - /v1/backends
    - /v1/nodes
    - /v1/explain
    - /v1/top
    - /v1/snapshot
    verbs:
    - get
ClusterRole gangway-gateway-api-read-only:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway-api-read-only
  rules:
  - nonResourceURLs:
    - /v1/summary
    - /v1/snapshot-sync
    - /v1/listeners
    - /v1/routes
    - /v1/policies
    - /v1/backends
    - /v1/nodes
    - /v1/explain
    - /v1/top
    verbs:
    - get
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
ClusterRoleBinding gangway-gateway:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: gangway-gateway
  subjects:
  - kind: ServiceAccount
    name: gangway-gateway
    namespace: gangway-system
ClusterRoleBinding gangway-gateway-viewer:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway-viewer
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: ClusterRole
    name: gangway-gateway-api-read-only
  subjects:
  - kind: ServiceAccount
    name: gangway-gateway-viewer
    namespace: gangway-system
ConfigMap gangway-dashboard:
  apiVersion: v1
  data:
    gangway.json: a long text with the hash d5d7b8ddfd49
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/name: gangway
      grafana_dashboard: "1"
    name: gangway-dashboard
    namespace: gangway-system
ConfigMap gangway-gateway:
  apiVersion: v1
  data:
    config.yaml: |
      dataPlane:
        replicas: 2
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway
    namespace: gangway-system
ConfigMap gangway-gateway-dashboard:
  apiVersion: v1
  data:
    gangway-gateway.json: a long text with the hash 5e2b1d481cd9
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/name: gangway
      grafana_dashboard: "1"
    name: gangway-gateway-dashboard
    namespace: gangway-system
ConfigMap gangway-gateway-parameters:
  apiVersion: v1
  data:
    replicas: "3"
  kind: ConfigMap
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway-parameters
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
          - --watch-namespaces=team-a,team-b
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
Deployment gangway-gateway:
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway
    namespace: gangway-system
  spec:
    replicas: 2
    selector:
      matchLabels:
        app.kubernetes.io/component: gateway
        app.kubernetes.io/name: gangway
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
    template:
      metadata:
        labels:
          app.kubernetes.io/component: gateway
          app.kubernetes.io/name: gangway
      spec:
        containers:
        - args:
          - --config=/etc/gangway/config.yaml
          command:
          - /gangway-gateway
          env:
          - name: POD_NAME
            valueFrom:
              fieldRef:
                fieldPath: metadata.name
          image: gangway:dev
          livenessProbe:
            failureThreshold: 6
            httpGet:
              path: /healthz
              port: probes
            initialDelaySeconds: 10
            periodSeconds: 10
          name: control-plane
          ports:
          - containerPort: 18080
            name: xds
          - containerPort: 18081
            name: admin
          - containerPort: 18082
            name: metrics
          - containerPort: 18083
            name: probes
          readinessProbe:
            httpGet:
              path: /readyz
              port: probes
            periodSeconds: 5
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
          - mountPath: /etc/gangway
            name: configuration
            readOnly: true
        securityContext:
          runAsNonRoot: true
          seccompProfile:
            type: RuntimeDefault
        serviceAccountName: gangway-gateway
        terminationGracePeriodSeconds: 30
        topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: gateway
              app.kubernetes.io/name: gangway
          matchLabelKeys:
          - pod-template-hash
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
        volumes:
        - configMap:
            name: gangway-gateway
          name: configuration
GatewayClass gangway:
  apiVersion: gateway.networking.k8s.io/v1
  kind: GatewayClass
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway
  spec:
    controllerName: gangway.dev/gateway-controller
    parametersRef:
      group: ""
      kind: ConfigMap
      name: gangway-gateway-parameters
      namespace: gangway-system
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
Issuer gangway-gateway-selfsigned:
  apiVersion: cert-manager.io/v1
  kind: Issuer
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway-selfsigned
    namespace: gangway-system
  spec:
    selfSigned: {}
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
PodDisruptionBudget gangway-gateway:
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway
    namespace: gangway-system
  spec:
    maxUnavailable: 1
    selector:
      matchLabels:
        app.kubernetes.io/component: gateway
        app.kubernetes.io/name: gangway
    unhealthyPodEvictionPolicy: AlwaysAllow
PodMonitor gangway-proxy:
  apiVersion: monitoring.coreos.com/v1
  kind: PodMonitor
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway-proxy
    namespace: gangway-system
  spec:
    namespaceSelector:
      any: true
    podMetricsEndpoints:
    - port: admin
      relabelings:
      - action: replace
        replacement: gangway-proxy
        targetLabel: job
      - action: replace
        sourceLabels:
        - __meta_kubernetes_pod_label_gateway_networking_k8s_io_gateway_name
        targetLabel: gateway
    selector:
      matchExpressions:
      - key: gateway.networking.k8s.io/gateway-name
        operator: Exists
      matchLabels:
        app.kubernetes.io/managed-by: gangway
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
PrometheusRule gangway:
  apiVersion: monitoring.coreos.com/v1
  kind: PrometheusRule
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway
    namespace: gangway-system
  spec:
    groups:
    - name: gangway
      rules:
      - alert: GangwayDown
        annotations:
          description: While no Gangway replica is running, ModelServings cannot be
            changed and ServingGroup Pods cannot be created.
          summary: Prometheus is not receiving metrics from Gangway
        expr: absent(gangway_webhook_certificate_expiry_timestamp_seconds)
        for: 5m
        labels:
          severity: critical
      - alert: GangwayWithoutLeader
        annotations:
          description: ModelServings and VLLMServices are not reconciled, and failed
            Pods are not replaced.
          summary: Gangway has no leader
        expr: max(leader_election_master_status{name="gangway"}) == 0
        for: 5m
        labels:
          severity: critical
      - alert: GangwayReplicaStale
        annotations:
          description: The replica is not serving admission requests. If no other
            replica serves them, models cannot be created or changed.
          summary: Gangway replica {{ $labels.instance }} lost its connection to the
            API server or is not responding
        expr: |
          gangway_stale_seconds > 0
          or (up == 0 and on (job, instance) last_over_time(gangway_stale_seconds[1d]))
        for: 5m
        labels:
          severity: warning
      - alert: GangwayNamespaceForbidden
        annotations:
          description: Models in these namespaces are not reconciled, and their Gateways
            continue to accept revoked keys.
          summary: Gangway has no permission in {{ $value }} of its watched namespaces
        expr: max(gangway_forbidden_namespaces > 0 or gangway_gateway_forbidden_namespaces
          > 0)
        for: 5m
        labels:
          severity: warning
      - alert: GangwayCertificateExpiresSoon
        annotations:
          description: Certificates are renewed after two thirds of their validity.
            Admission requests fail after the certificate expires.
          summary: The certificate of {{ $labels.instance }} expires in {{ $value
            | humanizeDuration }}
        expr: gangway_webhook_certificate_expiry_timestamp_seconds - time() < 14 *
          24 * 3600
        for: 15m
        labels:
          severity: warning
      - alert: GangwayAdmissionErrors
        annotations:
          description: The API server rejects the objects in these requests.
          summary: Admission requests to the webhook {{ $labels.name }} are failing
        expr: sum by (name) (increase(apiserver_admission_webhook_rejection_count{name=~".+\\.gangway\\.dev",rejection_code=~"5.."}[10m]))
          > 0
        for: 5m
        labels:
          severity: warning
      - alert: GangwayAdmissionSlow
        annotations:
          description: The API server rejects an object if the webhook does not respond
            within 5 seconds.
          summary: Admission requests to {{ $labels.webhook }} take {{ $value | humanizeDuration
            }} on average
        expr: |
          sum by (webhook) (
            rate(controller_runtime_webhook_latency_seconds_sum[10m])
            and on (job, instance) gangway_webhook_certificate_expiry_timestamp_seconds
          )
          / sum by (webhook) (
            rate(controller_runtime_webhook_latency_seconds_count[10m])
            and on (job, instance) gangway_webhook_certificate_expiry_timestamp_seconds
          ) > 1
        for: 10m
        labels:
          severity: warning
      - alert: GangwayWebhookConfigurationChanged
        annotations:
          description: The API server may accept invalid objects.
          summary: The webhook configuration {{ $labels.configuration }} is missing
            or differs from the manifests
        expr: max by (configuration) (gangway_webhook_configuration_drift) == 1
        for: 10m
        labels:
          severity: warning
      - alert: GangwayReconcileErrors
        annotations:
          description: The affected objects are not up to date.
          summary: Gangway's {{ $labels.controller }} controller has been reporting
            errors for 20 minutes
        expr: |
          sum by (controller) (
            increase(controller_runtime_reconcile_errors_total[10m])
            and on (job, instance) gangway_webhook_certificate_expiry_timestamp_seconds
          ) > 0
        for: 20m
        labels:
          severity: warning
      - alert: GangwayWriteFailures
        annotations:
          description: The conditions of the affected ModelServings and VLLMServices
            contain the error.
          summary: Gangway cannot write objects of kind {{ $labels.kind }} ({{ $labels.fault
            }})
        expr: sum by (kind, fault) (increase(gangway_write_failures_total{fault!~"Changed|HashCollision|Overwritten|Transient"}[10m]))
          > 0
        for: 15m
        labels:
          severity: warning
    - name: modelservings
      rules:
      - alert: ModelServingDown
        annotations:
          description: Every ServingGroup is missing a role that it needs to serve
            requests.
          summary: ModelServing {{ $labels.namespace }}/{{ $labels.name }} has no
            serving ServingGroup
        expr: |
          max by (namespace, name) (gangway_modelserving_groups_serving) == 0
          and max by (namespace, name) (gangway_modelserving_groups_desired) > 0
        for: 15m
        labels:
          severity: critical
      - alert: ModelServingDegraded
        annotations:
          description: Some ServingGroups have not been available for 30 minutes,
            and no rollout is in progress.
          summary: Only {{ $value }} ServingGroups of ModelServing {{ $labels.namespace
            }}/{{ $labels.name }} are available
        expr: |
          max by (namespace, name) (gangway_modelserving_groups_available)
          < max by (namespace, name) (gangway_modelserving_groups_desired)
          unless max by (namespace, name) (gangway_modelserving_groups_serving) == 0
          unless max by (namespace, name) (gangway_modelserving_rollout_in_progress) == 1
        for: 30m
        labels:
          severity: warning
      - alert: ModelServingRolloutStalled
        annotations:
          description: No ServingGroup was updated for an hour. The rollout is stalled
            or paused.
          summary: The rollout of ModelServing {{ $labels.namespace }}/{{ $labels.name
            }} is not progressing
        expr: |
          max by (namespace, name) (gangway_modelserving_rollout_in_progress) == 1
          and max by (namespace, name) (changes(gangway_modelserving_groups_updated[15m])) == 0
        for: 45m
        labels:
          severity: warning
      - alert: ModelServingGangPending
        annotations:
          description: The scheduler cannot place the Pods of a ServingGroup.
          summary: A gang of ModelServing {{ $labels.namespace }}/{{ $labels.name
            }} has been pending for {{ $value | humanizeDuration }}
        expr: time() - max by (namespace, name) (gangway_modelserving_gang_pending_since_timestamp_seconds)
          > 15 * 60
        for: 1m
        labels:
          severity: warning
      - alert: ModelServingRecoveries
        annotations:
          description: Pods or their nodes are failing repeatedly.
          summary: ServingGroups or role replicas were recreated {{ $value | humanize
            }} times in an hour
        expr: sum by (policy) (increase(gangway_recoveries_total[1h])) > 5
        labels:
          severity: warning
      - alert: ModelStandbyReplica
        annotations:
          description: The replica occupies GPUs on a node that was marked for termination,
            but does not receive new requests.
          summary: ModelServing {{ $labels.namespace }}/{{ $labels.name }} has had
            a standby replica for 15 minutes
        expr: max by (namespace, name) (last_over_time(gangway_modelserving_standby_replicas[3m]))
          > 0
        for: 15m
        labels:
          severity: warning
      - alert: ModelStartsFailing
        annotations:
          description: No other node can take the replica, or moving it has not helped.
            Run kubectl gangway why to see the error and the node.
          summary: A replica of ModelServing {{ $labels.namespace }}/{{ $labels.name
            }} keeps failing to start
        expr: max by (namespace, name) (max_over_time(gangway_modelserving_starts_failing{reason!="Moving"}[3m]))
          == 1
        for: 10m
        labels:
          severity: warning
    - name: vllmservices
      rules:
      - alert: VLLMServiceDown
        annotations:
          description: The model is not serving requests, although it is not scaled
            to zero.
          summary: VLLMService {{ $labels.namespace }}/{{ $labels.name }} has no Ready
            Pods
        expr: |
          max by (namespace, name) (gangway_vllmservice_replicas_ready) == 0
          and max by (namespace, name) (gangway_vllmservice_replicas_desired) > 0
        for: 15m
        labels:
          severity: critical
      - alert: ModelNewRevisionFails
        annotations:
          description: The old Pods served the same requests successfully. A ModelServing's
            rollout is held, but a VLLMService's rollout continues. Run kubectl gangway
            why to see whether the revision or one Pod is at fault.
          summary: New Pods of model {{ $labels.namespace }}/{{ $labels.name }} are
            failing requests
        expr: |
          max by (namespace, name) (gangway_modelserving_new_revision_fails) == 1
          or max by (namespace, name) (gangway_vllmservice_new_revision_fails) == 1
        for: 1m
        labels:
          severity: warning
PrometheusRule gangway-gateway:
  apiVersion: monitoring.coreos.com/v1
  kind: PrometheusRule
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway-gateway
    namespace: gangway-system
  spec:
    groups:
    - name: gangway-gateway
      rules:
      - alert: GangwayGatewayControlPlaneDown
        annotations:
          description: Proxy Pods keep their last known routes and servers, so requests
            fail when model Pods are replaced.
          summary: Prometheus is not receiving metrics from the Gateway's control
            plane
        expr: absent(gangway_gateway_xds_streams)
        for: 5m
        labels:
          severity: critical
      - alert: GangwayGatewayWithoutLeader
        annotations:
          description: Route changes still take effect, but no status is written,
            and proxy Pods and their certificates are not updated.
          summary: The Gateway's control plane has no leader
        expr: max(leader_election_master_status{name="gangway-gateway"}) == 0
        for: 5m
        labels:
          severity: warning
      - alert: GangwayGatewayReplicaStale
        annotations:
          description: The replica is not ready and has told its proxy Pods to connect
            to other replicas.
          summary: Replica {{ $labels.pod }} of the Gateway's control plane has been
            disconnected from the API server for {{ $value | humanizeDuration }}
        expr: gangway_gateway_stale_seconds > 60
        labels:
          severity: warning
      - alert: GangwayGatewayCAExpiresSoon
        annotations:
          description: After it expires, proxy Pods cannot connect to the control
            plane.
          summary: The Gateway's certificate authority expires in {{ $value | humanizeDuration
            }}
        expr: min(gangway_gateway_ca_expiry_timestamp_seconds > 0) - time() < 14 *
          24 * 3600
        for: 15m
        labels:
          severity: warning
      - alert: GangwayGatewayConfigurationFrozen
        annotations:
          description: None of its proxy Pods is connected to the control plane. Revoked
            API keys still work, and new routes and servers do not receive requests.
          summary: No change has reached Gateway {{ $labels.namespace }}/{{ $labels.gateway
            }} for {{ $value | humanizeDuration }}
        expr: min by (namespace, gateway) (gangway_proxy_control_plane_disconnected_seconds)
          > 120
        labels:
          severity: critical
      - alert: GangwayGatewayBuildFails
        annotations:
          description: The Gateway's proxy Pods keep their last known routes and servers.
          summary: The control plane cannot build the configuration of a Gateway
        expr: sum(increase(gangway_gateway_build_failures_total[15m])) > 0
        labels:
          severity: warning
      - alert: GangwayGatewayDown
        annotations:
          description: Clients probably cannot connect.
          summary: No proxy Pod of Gateway {{ $labels.namespace }}/{{ $labels.gateway
            }} is responding
        expr: max by (namespace, gateway) (up{job="gangway-proxy"}) == 0
        for: 2m
        labels:
          severity: critical
      - alert: GangwayGatewayDisconnected
        annotations:
          description: The Pod keeps its last known routes and servers.
          summary: Proxy Pod {{ $labels.namespace }}/{{ $labels.pod }} is not connected
            to the control plane
        expr: max by (namespace, gateway, pod) (gangway_proxy_control_plane_connected)
          == 0
        for: 5m
        labels:
          severity: warning
      - alert: GangwayGatewayConfigurationRefused
        annotations:
          description: The Pod keeps its previous configuration.
          summary: A proxy Pod of Gateway {{ $labels.namespace }}/{{ $labels.gateway
            }} rejected its configuration
        expr: |
          sum by (namespace, gateway) (
            increase(gangway_proxy_configuration_updates_total{result="refused"}[15m]) > 0
            or gangway_proxy_configuration_updates_total{result="refused"} unless gangway_proxy_configuration_updates_total offset 15m
          ) > 0
        labels:
          severity: warning
      - alert: GangwayGatewayRouteErrors
        annotations:
          description: The servers or the proxy Pods are responding with 5xx status
            codes.
          summary: '{{ $value | humanizePercentage }} of the requests to route {{
            $labels.route }} are failing'
        expr: |
          sum by (namespace, gateway, route) (rate(gangway_proxy_requests_total{code="5xx"}[5m]))
          / sum by (namespace, gateway, route) (rate(gangway_proxy_requests_total[5m])) > 0.05
        for: 10m
        labels:
          severity: critical
      - alert: GangwayGatewayServersEjected
        annotations:
          description: The servers are Ready but fail requests, so the remaining servers
            carry their load.
          summary: Gateway {{ $labels.namespace }}/{{ $labels.gateway }} keeps ejecting
            servers
        expr: sum by (namespace, gateway) (increase(gangway_proxy_upstream_ejections_total[10m]))
          > 0
        for: 15m
        labels:
          severity: warning
      - alert: GangwayRequestCrashesEngines
        annotations:
          description: The request may have caused the crashes. It is blocked for
            5 minutes and can crash more servers after that.
          summary: Two or three servers behind Gateway {{ $labels.namespace }}/{{
            $labels.gateway }} crashed while processing the same request
        expr: sum by (namespace, gateway) (increase(gangway_proxy_quarantined_requests_total[15m]))
          > 0
        labels:
          severity: warning
      - alert: GangwayEngineSilent
        annotations:
          description: The server is not receiving requests, still occupies its GPUs,
            and has not been replaced.
          summary: Server {{ $labels.server }} of {{ $labels.backend }} is not producing
            tokens
        expr: max by (namespace, gateway, backend, server) (gangway_proxy_upstream_generate_check{result=~"silent|hung"})
        for: 10m
        labels:
          severity: warning
      - alert: GangwayEngineCheckRefused
        annotations:
          description: A hung engine would not be detected.
          summary: The servers of {{ $labels.backend }} reject their health check
            with status {{ $labels.code }}
        expr: max by (namespace, gateway, backend, code) (gangway_proxy_upstream_generate_check{result="refused"})
        for: 15m
        labels:
          severity: warning
      - alert: GangwayGatewayNoHandOver
        annotations:
          description: The decode servers recompute these prompts.
          summary: '{{ $value | humanizePercentage }} of the prefill responses of
            model {{ $labels.model }} have no KV cache transfer'
        expr: |
          sum by (namespace, gateway, model) (rate(gangway_proxy_prefill_decode_requests_total{outcome="no_hand_over"}[5m]))
          / sum by (namespace, gateway, model) (rate(gangway_proxy_prefill_decode_requests_total{outcome=~"no_hand_over|transferred"}[5m])) > 0.1
        for: 10m
        labels:
          severity: warning
      - alert: GangwayGatewayNearConnectionLimit
        annotations:
          description: At the limit, clients receive status 503.
          summary: A proxy Pod of Gateway {{ $labels.namespace }}/{{ $labels.gateway
            }} is near its connection limit
        expr: max by (namespace, gateway) (gangway_proxy_client_connections / gangway_proxy_client_connections_limit)
          > 0.8
        for: 10m
        labels:
          severity: warning
      - alert: GangwayGatewayOverloaded
        annotations:
          description: Clients receive status 503.
          summary: Gateway {{ $labels.namespace }}/{{ $labels.gateway }} is rejecting
            requests at its {{ $labels.reason }} limit
        expr: sum by (namespace, gateway, reason) (rate(gangway_proxy_refused_total{reason=~"connections|requests|body_budget"}[2m]))
          > 0
        for: 5m
        labels:
          severity: critical
      - alert: GangwayQueueRefuses
        annotations:
          description: A model is at capacity, and its clients receive status 429.
          summary: A queue of Gateway {{ $labels.namespace }}/{{ $labels.gateway }}
            keeps rejecting requests with {{ $labels.reason }}
        expr: sum by (namespace, gateway, reason) (rate(gangway_proxy_refused_total{reason=~"queue_full|queue_timeout"}[5m]))
          > 0
        for: 10m
        labels:
          severity: warning
      - alert: GangwayQueueWaitsLong
        annotations:
          description: This value is the 95th percentile. The model has too few replicas,
            or higher-priority requests occupy its slots.
          summary: Requests of priority {{ $labels.priority }} wait about {{ $value
            | humanizeDuration }} for model {{ $labels.model }}
        expr: histogram_quantile(0.95, sum by (namespace, gateway, model, priority,
          le) (rate(gangway_proxy_queue_wait_seconds_bucket[5m]))) > 21.87
        for: 15m
        labels:
          severity: warning
      - alert: GangwayAutoscalerAtMaximum
        annotations:
          description: The model has no spare capacity, so requests may be queued
            or rejected.
          summary: ModelAutoscaler {{ $labels.autoscaler }} needs more replicas than
            its maxReplicas
        expr: max by (autoscaler) (gangway_gateway_autoscaler_at_max_replicas) ==
          1
        for: 15m
        labels:
          severity: warning
      - alert: GangwayAutoscalerCannotSchedule
        annotations:
          description: There are not enough nodes or quota, so the model cannot scale
            up with its load.
          summary: The replicas of ModelAutoscaler {{ $labels.autoscaler }} cannot
            be scheduled
        expr: max by (autoscaler) (gangway_gateway_autoscaler_unschedulable) == 1
        for: 15m
        labels:
          severity: warning
      - alert: ModelSwapsFailing
        annotations:
          description: The model is not serving requests, and each attempt can swap
            out healthy models. Run kubectl gangway why to see the cause.
          summary: Model {{ $labels.model }} has failed to swap in at least twice
            in a row
        expr: |
          max by (model) (last_over_time(gangway_gateway_model_swap_backoff_seconds[3m])) > 300
          and sum by (model) (increase(gangway_gateway_model_swap_failures_total[90m])) > 0
        labels:
          severity: warning
      - alert: ModelWaitingForGPUs
        annotations:
          description: Its requests time out or go to a fallback, because other models
            keep the GPUs. Run kubectl gangway why to see what it waits for.
          summary: Model {{ $labels.model }} has been waiting for GPUs for 15 minutes
        expr: |
          max by (model) (max_over_time(gangway_gateway_model_waiting_for_gpus[3m])) == 1
          unless sum by (model) (increase(gangway_gateway_model_swaps_total{direction="in"}[3m])) > 0
        for: 15m
        labels:
          severity: warning
      - alert: GangwayGatewayRateLimitStoreDown
        annotations:
          description: Each proxy Pod counts separately, so clients can exceed their
            limits.
          summary: Gateway {{ $labels.namespace }}/{{ $labels.gateway }} cannot use
            Valkey for rate limits
        expr: max by (namespace, gateway) (gangway_proxy_rate_limit_store_down) ==
          1
        for: 5m
        labels:
          severity: warning
      - alert: GangwayGatewayUsageNotStored
        annotations:
          description: The proxy Pods buffer usage in memory and lose it if they stop.
            Clients can exceed their budgets.
          summary: Gateway {{ $labels.namespace }}/{{ $labels.gateway }} cannot write
            usage to Valkey
        expr: max by (namespace, gateway) (gangway_proxy_usage_store_down) == 1
        for: 5m
        labels:
          severity: warning
      - alert: GangwayAuditLogExportFails
        annotations:
          description: The proxy Pods buffer records in memory and lose them if they
            stop. When a buffer is full, records are dropped or requests are rejected.
          summary: Gateway {{ $labels.namespace }}/{{ $labels.gateway }} cannot export
            its audit records
        expr: max by (namespace, gateway) (gangway_proxy_audit_export_failing) ==
          1
        for: 5m
        labels:
          severity: warning
      - alert: GangwayAuditLogLosesRecords
        annotations:
          description: The audit log is incomplete, and the records cannot be recovered.
          summary: Audit records of Gateway {{ $labels.namespace }}/{{ $labels.gateway
            }} were {{ $labels.result }}
        expr: sum by (namespace, gateway, result) (increase(gangway_proxy_audit_records_total{result=~"dropped|refused|stripped|unsent"}[15m]))
          > 0
        labels:
          severity: critical
      - alert: GangwayAuditLogStoppedWithRecords
        annotations:
          description: Requests that the Pod served shortly before it stopped may
            have no record.
          summary: A proxy Pod of Gateway {{ $labels.gateway }} stopped with audit
            records in memory
        expr: max by (gateway) (gangway_gateway_audit_log_problem{reason="PodStopped"})
        labels:
          severity: critical
      - alert: GangwayAuditLogNotRecording
        annotations:
          description: The Gateway's parameters set auditLogEndpoint, but a proxy
            Pod does not record its requests.
          summary: Gateway {{ $labels.gateway }} should have an audit log, but serves
            requests without one
        expr: max by (gateway) (gangway_gateway_audit_log_problem{reason="NotRecording"})
        for: 15m
        labels:
          severity: critical
      - alert: GangwayAuditLogNewSettingsFail
        annotations:
          description: The proxy Pods keep sending records with the previous settings.
          summary: The new audit log endpoint or credentials of Gateway {{ $labels.gateway
            }} do not work
        expr: max by (gateway) (gangway_gateway_audit_log_problem{reason="NewSettingsFail"})
        for: 5m
        labels:
          severity: warning
      - alert: GangwayAuditLogRejectsRequests
        annotations:
          description: Clients receive status 503, because auditLogOnFailure is Reject.
          summary: Gateway {{ $labels.namespace }}/{{ $labels.gateway }} is rejecting
            requests that it cannot record
        expr: sum by (namespace, gateway) (rate(gangway_proxy_audit_rejected_requests_total[2m]))
          > 0
        for: 3m
        labels:
          severity: critical
      - alert: GangwayBudgetNearlySpent
        annotations:
          description: At 100%, the client's requests are rejected until the budget
            resets, unless the budget only warns or allows the requested free model.
          summary: Client {{ $labels.client }} has spent {{ $value | humanizePercentage
            }} of its budget under TokenPolicy {{ $labels.policy }}
        expr: max by (namespace, gateway, policy, client) (gangway_proxy_budget_spent_ratio)
          >= 0.8
        for: 1m
        labels:
          severity: warning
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
Role gangway-gateway:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    name: gangway-gateway
    namespace: gangway-system
  rules:
  - apiGroups:
    - ""
    resources:
    - configmaps
    verbs:
    - create
    - delete
    - update
  - apiGroups:
    - ""
    resources:
    - pods
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - secrets
    verbs:
    - create
  - apiGroups:
    - ""
    resourceNames:
    - gangway-gateway-ca
    resources:
    - secrets
    verbs:
    - list
    - update
    - watch
Role gangway-gateway-leader-election:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway-leader-election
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
    - gangway-gateway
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
Role gangway-gateway-viewer:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway-viewer
    namespace: gangway-system
  rules:
  - apiGroups:
    - ""
    resourceNames:
    - gangway-gateway-viewer
    resources:
    - serviceaccounts/token
    verbs:
    - create
  - apiGroups:
    - ""
    resourceNames:
    - https:gangway-gateway:admin
    resources:
    - services/proxy
    verbs:
    - get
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
RoleBinding gangway-gateway:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway
    namespace: gangway-system
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: gangway-gateway
  subjects:
  - kind: ServiceAccount
    name: gangway-gateway
    namespace: gangway-system
RoleBinding gangway-gateway-leader-election:
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway-leader-election
    namespace: gangway-system
  roleRef:
    apiGroup: rbac.authorization.k8s.io
    kind: Role
    name: gangway-gateway-leader-election
  subjects:
  - kind: ServiceAccount
    name: gangway-gateway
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
Service gangway-gateway:
  apiVersion: v1
  kind: Service
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway
    namespace: gangway-system
  spec:
    ports:
    - name: xds
      port: 18080
      targetPort: xds
    - name: admin
      port: 18081
      targetPort: admin
    selector:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
Service gangway-gateway-metrics:
  apiVersion: v1
  kind: Service
  metadata:
    labels:
      app.kubernetes.io/component: gateway-metrics
      app.kubernetes.io/name: gangway
    name: gangway-gateway-metrics
    namespace: gangway-system
  spec:
    ports:
    - name: metrics
      port: 18082
      targetPort: metrics
    selector:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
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
ServiceAccount gangway-gateway:
  apiVersion: v1
  kind: ServiceAccount
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway
    namespace: gangway-system
ServiceAccount gangway-gateway-viewer:
  apiVersion: v1
  automountServiceAccountToken: false
  kind: ServiceAccount
  metadata:
    labels:
      app.kubernetes.io/component: gateway
      app.kubernetes.io/name: gangway
    name: gangway-gateway-viewer
    namespace: gangway-system
ServiceMonitor gangway:
  apiVersion: monitoring.coreos.com/v1
  kind: ServiceMonitor
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway
    namespace: gangway-system
  spec:
    endpoints:
    - bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
      honorLabels: true
      port: metrics
      scheme: https
      tlsConfig:
        ca:
          secret:
            key: ca.crt
            name: gangway-webhook-cert
        serverName: gangway-metrics.gangway-system.svc
    selector:
      matchLabels:
        app.kubernetes.io/component: metrics
        app.kubernetes.io/name: gangway
ServiceMonitor gangway-gateway:
  apiVersion: monitoring.coreos.com/v1
  kind: ServiceMonitor
  metadata:
    labels:
      app.kubernetes.io/name: gangway
    name: gangway-gateway
    namespace: gangway-system
  spec:
    endpoints:
    - port: metrics
    selector:
      matchLabels:
        app.kubernetes.io/component: gateway-metrics
        app.kubernetes.io/name: gangway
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
