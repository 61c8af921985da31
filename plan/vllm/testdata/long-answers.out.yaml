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
  progressDeadlineSeconds: 4200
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
        env:
        - name: GANGWAY_POD_IP
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        image: vllm/vllm-openai:latest
        imagePullPolicy: Always
        lifecycle:
          preStop:
            exec:
              command:
              - python3
              - -c
              - |
                """Gangway: delay SIGTERM until vLLM has no open requests."""

                import http.client
                import os
                import sys
                import time

                OPEN = ("vllm:num_requests_running", "vllm:num_requests_waiting")
                WORK = (
                    "vllm:generation_tokens_total",
                    "vllm:prompt_tokens_total",
                    "vllm:kv_cache_usage_perc",
                    "vllm:gpu_cache_usage_perc",
                )


                def read_metrics(port: int) -> list[str]:
                    server = http.client.HTTPConnection(os.environ["GANGWAY_POD_IP"], port, timeout=5)
                    server.request("GET", "/metrics")
                    return server.getresponse().read().decode().splitlines()


                def drain(port: int, min_seconds: int, max_seconds: int, frozen_seconds: int) -> None:
                    deadline = time.monotonic() + max_seconds
                    time.sleep(min_seconds)
                    last_work, last_progress = None, time.monotonic()
                    while time.monotonic() < min(deadline, last_progress + frozen_seconds):
                        try:
                            lines = read_metrics(port)
                        except ConnectionRefusedError:
                            return  # It still loads, or has ended.
                        except (OSError, http.client.HTTPException):
                            time.sleep(1)  # It may only be busy.
                            continue
                        time.sleep(1)  # This also lets the last tokens reach their clients.
                        if not any(float(line.split()[-1]) for line in lines if line.startswith(OPEN)):
                            return
                        work = [line for line in lines if line.startswith(WORK)]
                        if work != last_work:
                            last_work, last_progress = work, time.monotonic()


                drain(*map(int, sys.argv[1:]))
              - "8000"
              - "30"
              - "1800"
              - "60"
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
      terminationGracePeriodSeconds: 1830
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
    matches:
    - path:
        type: PathPrefix
        value: /
status:
  parents: null
