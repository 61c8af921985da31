---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen-demo
  name: qwen-demo
  namespace: ai-demo
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen-demo
    uid: qwen-uid
spec:
  progressDeadlineSeconds: 2400
  replicas: 1
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      gangway.dev/vllmservice: qwen-demo
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      labels:
        gangway.dev/vllmservice: qwen-demo
    spec:
      containers:
      - args:
        - /data/models/Qwen2.5-1.5B-Instruct
        - --served-model-name
        - qwen2.5-1.5b-instruct
        - --port
        - "8000"
        - --enable-prompt-tokens-details
        - --dtype
        - auto
        - --max-model-len
        - "4096"
        - --max-num-seqs
        - "8"
        image: vllm/vllm-openai:latest
        imagePullPolicy: Always
        lifecycle:
          preStop:
            sleep:
              seconds: 30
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
            cpu: "4"
            memory: 16Gi
            volcano.sh/vgpu-cores: "50"
            volcano.sh/vgpu-memory: "6144"
            volcano.sh/vgpu-number: "1"
          requests:
            cpu: "2"
            memory: 8Gi
            volcano.sh/vgpu-cores: "50"
            volcano.sh/vgpu-memory: "6144"
            volcano.sh/vgpu-number: "1"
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
        - mountPath: /data/models
          name: model
          readOnly: true
        - mountPath: /dev/shm
          name: dshm
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 60
      volumes:
      - name: model
        persistentVolumeClaim:
          claimName: qwen-model-pvc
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
    gangway.dev/vllmservice: qwen-demo
  name: qwen-demo
  namespace: ai-demo
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen-demo
    uid: qwen-uid
spec:
  internalTrafficPolicy: Cluster
  ports:
  - name: http
    port: 8000
    protocol: TCP
    targetPort: 8000
  selector:
    gangway.dev/vllmservice: qwen-demo
  sessionAffinity: None
  type: ClusterIP
status:
  loadBalancer: {}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/vllmservice: qwen-demo
  name: qwen-demo
  namespace: ai-demo
  ownerReferences:
  - apiVersion: aiinfra.example.com/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: VLLMService
    name: qwen-demo
    uid: qwen-uid
spec:
  hostnames:
  - llm.example.local
  parentRefs:
  - group: gateway.networking.k8s.io
    kind: Gateway
    name: llm-gateway
    namespace: ai-demo
    sectionName: http
  rules:
  - backendRefs:
    - group: ""
      kind: Service
      name: qwen-demo
      port: 8000
      weight: 1
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents: null
