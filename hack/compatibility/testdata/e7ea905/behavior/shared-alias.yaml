# Written by hack/record-release.sh
answers:
  models.example.local adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 404
  models.example.local chat:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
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
        model: stable
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: stable
        X-Request-Id: UUID
      name: stable/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 200
  models.example.local completion:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        model: stable
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: stable
        X-Request-Id: UUID
      name: stable/server:8000
      request: POST models.example.local/v1/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 200
  models.example.local embedding:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        input: Hello
        model: stable
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: stable
        X-Request-Id: UUID
      name: stable/server:8000
      request: POST models.example.local/v1/embeddings
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 200
  models.example.local failure of the engine:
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
        model: stable
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: stable
        X-Request-Id: UUID
      name: stable/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 500
  models.example.local forwarded:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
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
        model: stable
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: stable
        X-Request-Id: UUID
      name: stable/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 200
  models.example.local health:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  models.example.local message:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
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
        model: stable
      headers:
        Accept-Encoding: identity
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: stable
        X-Request-Id: UUID
      name: stable/server:8000
      request: POST models.example.local/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      Vary: Origin
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 200
  models.example.local metrics:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  models.example.local models:
    body:
      data:
      - created: 0
        id: canary
        object: model
        owned_by: gangway
      - created: 0
        id: chat
        object: model
        owned_by: gangway
      - created: 0
        id: stable
        object: model
        owned_by: gangway
      object: list
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  models.example.local no JSON:
    body:
      error:
        code: unreadable_body
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  models.example.local no model:
    body:
      error:
        code: missing_model
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  models.example.local preflight:
    headers:
      Access-Control-Allow-Methods: POST
      Access-Control-Allow-Origin: https://page.example
      Access-Control-Expose-Headers: '*'
      Access-Control-Max-Age: "5"
      Vary: Origin
      X-Request-Id: UUID
    status: 200
  models.example.local refusal of the engine:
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
        model: stable
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "400"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: stable
        X-Request-Id: UUID
      name: stable/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 400
  models.example.local response:
    body:
      id: resp_gwID
      model: chat
      object: response
      status: completed
    calls:
    - body:
        input: Hello
        model: stable
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: stable
        X-Request-Id: UUID
      name: stable/server:8000
      request: POST models.example.local/v1/responses
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 200
  models.example.local sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 404
  models.example.local stream:
    body: |+
      data: {"model": "chat", "choices": [{"index": 0, "delta": {"content": "Hi"}, "finish_reason": "stop"}]}

      data: [DONE]

    calls:
    - body:
        messages:
        - content: Hello
          role: user
        model: stable
        stream: true
        stream_options:
          include_usage: true
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: stable
        X-Request-Id: UUID
      name: stable/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      Vary: Origin
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 200
  models.example.local tokenize:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  models.example.local transfer parameters:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          remote_port: 1
        model: stable
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: stable
        X-Request-Id: UUID
      name: stable/server:8000
      request: POST models.example.local/v1/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 200
  models.example.local unknown model:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  models.example.local wrong key:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: chat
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
        model: stable
      headers:
        Accept-Encoding: identity
        Authorization: Bearer wrong
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: stable
        X-Request-Id: UUID
      name: stable/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: stable
      X-Request-Id: UUID
    status: 200
objects:
  Deployment canary:
    annotations:
      gangway.dev/pod-defaults: "10"
      gangway.dev/weights: 36721be7f33f1f39/1111111111111111111111111111111111111111
      gangway.dev/weights-format: Auto/
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: canary
    spec:
      progressDeadlineSeconds: 3000
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          gangway.dev/vllmservice: canary
      strategy:
        rollingUpdate:
          maxSurge: 0
          maxUnavailable: 1
        type: RollingUpdate
      template:
        metadata:
          labels:
            gangway.dev/vllmservice: canary
        spec:
          containers:
          - args:
            - /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111
            - --served-model-name
            - canary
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
            env:
            - name: MODEL_PATH
              value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111
            - name: HF_HUB_OFFLINE
              value: "1"
            - name: HF_MODULES_CACHE
              value: /gangway/scratch/modules
            - name: VLLM_CACHE_ROOT
              value: /gangway/caches/Qwen--Qwen3-8B/vllm
            - name: SGLANG_DG_CACHE_DIR
              value: /gangway/caches/Qwen--Qwen3-8B/deep_gemm
            - name: TORCHINDUCTOR_CACHE_DIR
              value: /gangway/caches/Qwen--Qwen3-8B/inductor
            - name: TRITON_CACHE_DIR
              value: /gangway/caches/Qwen--Qwen3-8B/triton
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
            - '{"cache_folder":"caches","folder_suffix":"","format":"","include":[],"mistral_suffix":"-mistral","model":"Qwen/Qwen3-8B","model_folder":"weights/Qwen--Qwen3-8B","revision":"1111111111111111111111111111111111111111","task":"ToPod"}'
            env:
            - name: MODEL_PATH
              value: /gangway/volume/weights/Qwen--Qwen3-8B/1111111111111111111111111111111111111111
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
            - --node=shared-alias/llm/$(POD_NAME)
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
  HTTPRoute canary:
    annotations:
      gangway.dev/alias-weight: "0"
      gangway.dev/model-aliases: '{"chat":"canary"}'
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: canary
    spec:
      hostnames:
      - models.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: shared-alias
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: canary
          port: 8000
          weight: 1
        filters:
        - cors:
            allowHeaders:
            - '*'
            allowMethods:
            - '*'
            allowOrigins:
            - https://page.example
            exposeHeaders:
            - '*'
            maxAge: 5
          type: CORS
        matches:
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: canary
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
  HTTPRoute stable:
    annotations:
      gangway.dev/alias-weight: "100"
      gangway.dev/model-aliases: '{"chat":"stable"}'
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: stable
    spec:
      hostnames:
      - models.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: shared-alias
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: stable
          port: 8000
          weight: 1
        filters:
        - cors:
            allowHeaders:
            - '*'
            allowMethods:
            - '*'
            allowOrigins:
            - https://page.example
            exposeHeaders:
            - '*'
            maxAge: 5
          type: CORS
        matches:
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: stable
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
  Job canary-weights-HASH:
    annotations:
      gangway.dev/weights-engine-format: Auto
      gangway.dev/weights-failures: "0"
      gangway.dev/weights-settings: 84e457d943021b9c
      gangway.dev/weights-source: 36721be7f33f1f39
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/weights-of: canary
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
            batch.kubernetes.io/job-name: canary-weights-HASH
            controller-uid: UUID
            gangway.dev/weights-of: canary
            job-name: canary-weights-HASH
            sidecar.istio.io/inject: "false"
        spec:
          affinity:
            podAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - podAffinityTerm:
                  labelSelector:
                    matchLabels:
                      gangway.dev/vllmservice: canary
                  topologyKey: kubernetes.io/hostname
                weight: 100
          automountServiceAccountToken: false
          containers:
          - command:
            - python3
            - -c
            - a long text with the hash a5a9b95332c6
            - /gangway/volume
            - '{"cache_folder":"caches","folder_suffix":"","format":"Auto","include":[],"mistral_suffix":"-mistral","model":"Qwen/Qwen3-8B","model_folder":"weights/Qwen--Qwen3-8B","revision":"main","task":"Resolve"}'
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
  Pod stable-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: stable-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: stable-0
      modelserving.volcano.sh/name: stable
      modelserving.volcano.sh/revision: 564bf97558
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 68df669cf8
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: stable-0-server-0-0.shared-alias
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: llm:1
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 60
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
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
  PodGroup stable-0:
    annotations:
      scheduling.k8s.io/group-name: stable
    labels:
      modelinfer.volcano.sh/name: stable-0
      modelserving.volcano.sh/group-name: stable-0
      modelserving.volcano.sh/name: stable
      modelserving.volcano.sh/revision: 564bf97558
    spec:
      minMember: 1
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: stable
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  Service canary:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: canary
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
        gangway.dev/vllmservice: canary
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
  Service stable:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: stable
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
        gangway.dev/serving: "true"
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/name: stable
        modelserving.volcano.sh/role: server
      sessionAffinity: None
      type: ClusterIP
