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
        - Qwen/Qwen3-0.6B
        - --served-model-name
        - qwen
        - --port
        - "8000"
        - --shutdown-timeout
        - "120"
        - --config
        - /etc/vllm/config.yaml
        env:
        - name: XDG_CACHE_HOME
          value: /var/cache/vllm
        - name: VLLM_ENGINE_READY_TIMEOUT_S
          value: "3600"
        image: vllm/vllm-openai:v0.33.0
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
        - mountPath: /dev/shm
          name: dshm
        - mountPath: /var/cache/vllm
          name: vllm-cache
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 135
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
      - emptyDir: {}
        name: vllm-cache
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
