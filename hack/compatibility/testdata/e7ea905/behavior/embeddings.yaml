# Written by hack/record-release.sh
answers:
  llm.example.com adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com chat:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: embeddings
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: embeddings
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com completion:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: embeddings
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        model: embeddings
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: POST llm.example.com/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com embedding:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: embeddings
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        input: Hello
        model: embeddings
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: POST llm.example.com/v1/embeddings
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com failure of the engine:
    body:
      error:
        code: 500
        message: the engine fails
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: embeddings
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 500
  llm.example.com forwarded:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: embeddings
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: embeddings
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com health:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com message:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: embeddings
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: embeddings
      headers:
        Accept-Encoding: identity
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: POST llm.example.com/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      X-Request-Id: UUID
    status: 200
  llm.example.com metrics:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com models:
    body:
      data:
      - created: 0
        id: embeddings
        object: model
        owned_by: gangway
      object: list
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com no JSON:
    body:
      error:
        code: unreadable_body
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  llm.example.com no model:
    body:
      error:
        code: missing_model
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  llm.example.com preflight:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: ""
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - headers:
        Accept-Encoding: gzip
        Access-Control-Request-Method: POST
        Origin: https://page.example
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: OPTIONS llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com refusal of the engine:
    body:
      error:
        code: 400
        message: the engine fails
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: embeddings
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "400"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  llm.example.com response:
    body:
      id: resp_gwID
      model: embeddings
      object: response
      status: completed
    calls:
    - body:
        input: Hello
        model: embeddings
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: POST llm.example.com/v1/responses
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com stream:
    body: |+
      data: {"model": "embeddings", "choices": [{"index": 0, "delta": {"content": "Hi"}, "finish_reason": "stop"}]}

      data: [DONE]

    calls:
    - body:
        messages:
        - content: Hello
          role: user
        model: embeddings
        stream: true
        stream_options:
          include_usage: true
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      X-Request-Id: UUID
    status: 200
  llm.example.com tokenize:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com transfer parameters:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: embeddings
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          remote_port: 1
        model: embeddings
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: POST llm.example.com/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  llm.example.com unknown model:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  llm.example.com wrong key:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: embeddings
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: embeddings
      headers:
        Accept-Encoding: identity
        Authorization: Bearer wrong
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: llm.example.com
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: embeddings
        X-Request-Id: UUID
      name: embeddings:8000
      request: POST llm.example.com/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
objects:
  Deployment embeddings:
    annotations:
      gangway.dev/pod-defaults: "10"
      gangway.dev/weights: 59ee75c9d32a1ef3/1111111111111111111111111111111111111111
      gangway.dev/weights-format: Auto/
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: embeddings
    spec:
      progressDeadlineSeconds: 3000
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          gangway.dev/vllmservice: embeddings
      strategy:
        rollingUpdate:
          maxSurge: 0
          maxUnavailable: 1
        type: RollingUpdate
      template:
        metadata:
          labels:
            gangway.dev/vllmservice: embeddings
        spec:
          containers:
          - args:
            - /gangway/volume/weights/sentence-transformers--all-MiniLM-L6-v2/1111111111111111111111111111111111111111
            - --served-model-name
            - embeddings
            - --port
            - "8000"
            - --enable-prompt-tokens-details
            - --dtype
            - auto
            - --shutdown-timeout
            - "120"
            env:
            - name: MODEL_PATH
              value: /gangway/volume/weights/sentence-transformers--all-MiniLM-L6-v2/1111111111111111111111111111111111111111
            - name: HF_HUB_OFFLINE
              value: "1"
            - name: HF_MODULES_CACHE
              value: /gangway/scratch/modules
            - name: VLLM_CACHE_ROOT
              value: /gangway/caches/sentence-transformers--all-MiniLM-L6-v2/vllm
            - name: SGLANG_DG_CACHE_DIR
              value: /gangway/caches/sentence-transformers--all-MiniLM-L6-v2/deep_gemm
            - name: TORCHINDUCTOR_CACHE_DIR
              value: /gangway/caches/sentence-transformers--all-MiniLM-L6-v2/inductor
            - name: TRITON_CACHE_DIR
              value: /gangway/caches/sentence-transformers--all-MiniLM-L6-v2/triton
            - name: GANGWAY_POD_IP
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: status.podIP
            image: vllm/vllm-openai:v0.36.0
            imagePullPolicy: IfNotPresent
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
                  - "5"
                  - "600"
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
            - mountPath: /gangway/volume
              name: gangway-weights
              readOnly: true
            - mountPath: /gangway/caches
              name: gangway-weights
              subPath: caches
            - mountPath: /gangway/scratch
              name: gangway-scratch
            - mountPath: /dev/shm
              name: dshm
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          initContainers:
          - command:
            - python3
            - -c
            - a long text with the hash a5a9b95332c6
            - /gangway/volume
            - '{"cache_folder":"caches","folder_suffix":"","format":"","include":[],"mistral_suffix":"-mistral","model":"sentence-transformers/all-MiniLM-L6-v2","model_folder":"weights/sentence-transformers--all-MiniLM-L6-v2","revision":"1111111111111111111111111111111111111111","task":"ToPod"}'
            env:
            - name: MODEL_PATH
              value: /gangway/volume/weights/sentence-transformers--all-MiniLM-L6-v2/1111111111111111111111111111111111111111
            - name: HF_HUB_OFFLINE
              value: "0"
            - name: NVIDIA_VISIBLE_DEVICES
              value: void
            image: vllm/vllm-openai:v0.36.0
            imagePullPolicy: IfNotPresent
            name: gangway-weights
            resources: {}
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: FallbackToLogsOnError
            volumeMounts:
            - mountPath: /gangway/volume
              name: gangway-weights
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 730
          volumes:
          - emptyDir: {}
            name: gangway-weights
          - emptyDir: {}
            name: gangway-scratch
          - emptyDir:
              medium: Memory
            name: dshm
  Deployment llm-gangway:
    annotations:
      gangway.dev/replicas: "2"
    labels:
      app.kubernetes.io/managed-by: gangway
      gateway.networking.k8s.io/gateway-class-name: gangway
      gateway.networking.k8s.io/gateway-name: llm
    spec:
      progressDeadlineSeconds: 600
      replicas: 2
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          gateway.networking.k8s.io/gateway-class-name: gangway
          gateway.networking.k8s.io/gateway-name: llm
      strategy:
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
        type: RollingUpdate
      template:
        metadata:
          labels:
            app.kubernetes.io/managed-by: gangway
            gateway.networking.k8s.io/gateway-class-name: gangway
            gateway.networking.k8s.io/gateway-name: llm
        spec:
          automountServiceAccountToken: false
          containers:
          - args:
            - --control-plane=control-plane:18000
            - --node=embeddings/llm/$(POD_NAME)
            - --tls-dir=/etc/gangway/tls
            - --state-file=/var/lib/gangway/config
            - --drain-timeout=10m0s
            command:
            - /gangway-proxy
            env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            image: gangway
            imagePullPolicy: Always
            lifecycle:
              preStop:
                sleep:
                  seconds: 10
            livenessProbe:
              failureThreshold: 6
              httpGet:
                path: /healthz
                port: admin
                scheme: HTTP
              periodSeconds: 10
              successThreshold: 1
              timeoutSeconds: 1
            name: proxy
            ports:
            - containerPort: 18083
              name: admin
              protocol: TCP
            readinessProbe:
              failureThreshold: 3
              httpGet:
                path: /readyz
                port: admin
                scheme: HTTP
              periodSeconds: 5
              successThreshold: 1
              timeoutSeconds: 1
            resources:
              requests:
                cpu: 100m
                memory: 128Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              readOnlyRootFilesystem: true
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: /etc/gangway/tls
              name: tls
              readOnly: true
            - mountPath: /var/lib/gangway
              name: state
          dnsPolicy: ClusterFirst
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext:
            fsGroup: 65532
            runAsGroup: 65532
            runAsNonRoot: true
            runAsUser: 65532
            seccompProfile:
              type: RuntimeDefault
            sysctls:
            - name: net.ipv4.ip_unprivileged_port_start
              value: "0"
          serviceAccount: llm-gangway
          serviceAccountName: llm-gangway
          terminationGracePeriodSeconds: 620
          topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                gateway.networking.k8s.io/gateway-class-name: gangway
                gateway.networking.k8s.io/gateway-name: llm
            matchLabelKeys:
            - pod-template-hash
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
          volumes:
          - name: tls
            secret:
              defaultMode: 288
              secretName: llm-gangway
          - emptyDir:
              medium: Memory
            name: state
  HTTPRoute embeddings:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: embeddings
    spec:
      hostnames:
      - llm.example.com
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: embeddings
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: embeddings
          port: 8000
          weight: 1
        matches:
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: embeddings
          path:
            type: PathPrefix
            value: /v1
  Job embeddings-weights-HASH:
    annotations:
      gangway.dev/weights-engine-format: Auto
      gangway.dev/weights-failures: "0"
      gangway.dev/weights-settings: 3a4525991171d838
      gangway.dev/weights-source: 59ee75c9d32a1ef3
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/weights-of: embeddings
    spec:
      backoffLimit: 0
      completionMode: NonIndexed
      completions: 1
      manualSelector: false
      parallelism: 1
      podReplacementPolicy: TerminatingOrFailed
      selector:
        matchLabels:
          batch.kubernetes.io/controller-uid: UUID
      suspend: false
      template:
        metadata:
          annotations:
            linkerd.io/inject: disabled
          labels:
            batch.kubernetes.io/controller-uid: UUID
            batch.kubernetes.io/job-name: embeddings-weights-HASH
            controller-uid: UUID
            gangway.dev/weights-of: embeddings
            job-name: embeddings-weights-HASH
            sidecar.istio.io/inject: "false"
        spec:
          affinity:
            podAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - podAffinityTerm:
                  labelSelector:
                    matchLabels:
                      gangway.dev/vllmservice: embeddings
                  topologyKey: kubernetes.io/hostname
                weight: 100
          automountServiceAccountToken: false
          containers:
          - command:
            - python3
            - -c
            - a long text with the hash a5a9b95332c6
            - /gangway/volume
            - '{"cache_folder":"caches","folder_suffix":"","format":"Auto","include":[],"mistral_suffix":"-mistral","model":"sentence-transformers/all-MiniLM-L6-v2","model_folder":"weights/sentence-transformers--all-MiniLM-L6-v2","revision":"main","task":"Resolve"}'
            env:
            - name: HF_HUB_OFFLINE
              value: "0"
            - name: NVIDIA_VISIBLE_DEVICES
              value: void
            image: vllm/vllm-openai:v0.36.0
            imagePullPolicy: IfNotPresent
            name: download
            resources:
              limits:
                memory: 8Gi
              requests:
                cpu: 250m
                memory: 512Mi
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            volumeMounts:
            - mountPath: /gangway/volume
              name: gangway-weights
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Never
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 30
          tolerations:
          - effect: NoSchedule
            key: nvidia.com/gpu
            operator: Exists
          volumes:
          - emptyDir: {}
            name: gangway-weights
      ttlSecondsAfterFinished: 2147483647
  PodDisruptionBudget llm-gangway:
    annotations: {}
    labels:
      app.kubernetes.io/managed-by: gangway
      gateway.networking.k8s.io/gateway-class-name: gangway
      gateway.networking.k8s.io/gateway-name: llm
    spec:
      maxUnavailable: 1
      selector:
        matchLabels:
          gateway.networking.k8s.io/gateway-class-name: gangway
          gateway.networking.k8s.io/gateway-name: llm
      unhealthyPodEvictionPolicy: AlwaysAllow
  Service embeddings:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: embeddings
    spec:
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
        gangway.dev/vllmservice: embeddings
      sessionAffinity: None
      type: ClusterIP
  Service llm-gangway:
    annotations: {}
    labels:
      app.kubernetes.io/managed-by: gangway
      gateway.networking.k8s.io/gateway-class-name: gangway
      gateway.networking.k8s.io/gateway-name: llm
    spec:
      allocateLoadBalancerNodePorts: true
      externalTrafficPolicy: Cluster
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      ports:
      - name: tcp-28080
        port: 28080
        protocol: TCP
        targetPort: 28080
      selector:
        gateway.networking.k8s.io/gateway-class-name: gangway
        gateway.networking.k8s.io/gateway-name: llm
      sessionAffinity: None
      type: LoadBalancer
