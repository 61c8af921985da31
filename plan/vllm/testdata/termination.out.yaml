---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen
  name: qwen
  namespace: team
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen
    uid: qwen-uid
spec:
  progressDeadlineSeconds: 2400
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      gangway.dev/vllmservice: qwen
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: qwen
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
        - "300"
        image: vllm/vllm-openai:latest
        imagePullPolicy: Always
        lifecycle:
          preStop:
            sleep:
              seconds: 15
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
        resources: {}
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
      securityContext: {}
      terminationGracePeriodSeconds: 325
      volumes:
      - name: model
        persistentVolumeClaim:
          claimName: models
          readOnly: true
      - emptyDir:
          medium: Memory
        name: dshm
status: {}
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen
  name: qwen
  namespace: team
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen
    uid: qwen-uid
spec:
  internalTrafficPolicy: Cluster
  ports:
  - name: http
    port: 8000
    protocol: TCP
    targetPort: 8000
  selector:
    gangway.dev/vllmservice: qwen
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  annotations:
    gangway.dev/alias-weight: "90"
    gangway.dev/fallback: small
    gangway.dev/model-aliases: '{"chat":"qwen"}'
    gangway.dev/request-parameters: '[{"names":["chat"],"defaults":{"temperature":0.7},"overrides":{"chat_template_kwargs":{"enable_thinking":false}}}]'
    gangway.dev/transfer-params: Remove
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen
  name: qwen
  namespace: team
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen
    uid: qwen-uid
spec:
  hostnames:
  - llm.example.com
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm
    namespace: team
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: qwen
      port: 8000
      weight: 1
    filters:
    - cors:
        allowCredentials: true
        allowHeaders:
        - Authorization
        allowMethods:
        - POST
        allowOrigins:
        - https://chat.example.com
        exposeHeaders:
        - X-Request-Id
        - X-Gangway-Model
        maxAge: 600
      type: CORS
    matches:
    - headers:
      - name: X-Gateway-Model-Name
        type: Exact
        value: qwen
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
    timeouts:
      backendRequest: 5m
      request: 10m
status:
  parents: null
