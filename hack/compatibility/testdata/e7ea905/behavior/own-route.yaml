# Written by hack/record-release.sh
answers:
  own.example.local adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  own.example.local chat:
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
        model: chat
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local completion:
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
        model: chat
        prompt: Hello
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local embedding:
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
        model: chat
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/embeddings
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local failure of the engine:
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
        model: chat
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Fail-With: "500"
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/chat/completions
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: chat
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Fail-With: "500"
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 500
  own.example.local forwarded:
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
        model: chat
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local health:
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
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: GET own.example.local/health
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local message:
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
        model: chat
      headers:
        Accept-Encoding: gzip
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      X-Request-Id: UUID
    status: 200
  own.example.local metrics:
    headers:
      Content-Type: text/plain; charset=utf-8
      X-Content-Type-Options: nosniff
      X-Request-Id: UUID
    status: 404
  own.example.local models:
    body:
      data:
      - id: model-of-the-engine
        object: model
      object: list
    calls:
    - headers:
        Accept-Encoding: gzip
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: GET own.example.local/v1/models
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local no JSON:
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
    - body: '{"model": '
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local no model:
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
    - body:
        messages:
        - content: Hello
          role: user
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local preflight:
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
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: OPTIONS own.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local refusal of the engine:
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
        model: chat
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Fail-With: "400"
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  own.example.local response:
    body:
      id: resp_gwID
      model: chat
      object: response
      status: completed
    calls:
    - body:
        input: Hello
        model: chat
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/responses
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  own.example.local stream:
    body: |+
      data: {"model": "chat", "choices": [{"index": 0, "delta": {"content": "Hi"}, "finish_reason": "stop"}]}

      data: [DONE]

    calls:
    - body:
        messages:
        - content: Hello
          role: user
        model: chat
        stream: true
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      X-Request-Id: UUID
    status: 200
  own.example.local tokenize:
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
        model: chat
        prompt: Hello
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/tokenize
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local transfer parameters:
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
        model: chat
        prompt: Hello
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local unknown model:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: unknown
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        messages:
        - content: Hello
          role: user
        model: unknown
      headers:
        Accept-Encoding: gzip
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  own.example.local wrong key:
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
        model: chat
      headers:
        Accept-Encoding: gzip
        Authorization: Bearer wrong
        Content-Type: application/json
        Plugin: ran
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: own.example.local
        X-Forwarded-Proto: http
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST own.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
objects:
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
            - --node=own-route/llm/$(POD_NAME)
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
  HTTPRoute chat:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: chat
    spec:
      hostnames:
      - chat.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: own-route
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: chat
          port: 8080
          weight: 1
        matches:
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: chat
          path:
            type: PathPrefix
            value: /v1
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: chat
          path:
            type: PathPrefix
            value: /health
  Pod chat-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: chat-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: chat-0
      modelserving.volcano.sh/name: chat
      modelserving.volcano.sh/revision: 7f5584ff85
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 75c856f9d5
    spec:
      containers:
      - args:
        - --hf-repo
        - Qwen/Qwen2.5-1.5B-Instruct-GGUF
        - --alias
        - chat
        - --ctx-size
        - "4096"
        - --threads
        - "1"
        env:
        - name: ENTRY_ADDRESS
          value: chat-0-server-0-0.own-route
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: ghcr.io/ggml-org/llama.cpp:server
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: server
        ports:
        - containerPort: 8080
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
          requests:
            cpu: 500m
            memory: 1536Mi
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
  Pod chat-0-server-1-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: chat-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: chat-0
      modelserving.volcano.sh/name: chat
      modelserving.volcano.sh/revision: 7f5584ff85
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-1
      modelserving.volcano.sh/role-template-hash: 75c856f9d5
    spec:
      containers:
      - args:
        - --hf-repo
        - Qwen/Qwen2.5-1.5B-Instruct-GGUF
        - --alias
        - chat
        - --ctx-size
        - "4096"
        - --threads
        - "1"
        env:
        - name: ENTRY_ADDRESS
          value: chat-0-server-1-0.own-route
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: ghcr.io/ggml-org/llama.cpp:server
        imagePullPolicy: IfNotPresent
        lifecycle:
          preStop:
            sleep:
              seconds: 30
        name: server
        ports:
        - containerPort: 8080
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
          requests:
            cpu: 500m
            memory: 1536Mi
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
  PodGroup chat-0:
    annotations:
      scheduling.k8s.io/group-name: chat
    labels:
      modelinfer.volcano.sh/name: chat-0
      modelserving.volcano.sh/group-name: chat-0
      modelserving.volcano.sh/name: chat
      modelserving.volcano.sh/revision: 7f5584ff85
    spec:
      minMember: 2
      minResources:
        cpu: "1"
        memory: 3Gi
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: chat
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 2
        name: server
        subGroupSize: 1
  Service chat:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: chat
    spec:
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      ports:
      - name: http
        port: 8080
        protocol: TCP
        targetPort: 8080
      selector:
        gangway.dev/serving: "true"
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/name: chat
        modelserving.volcano.sh/role: server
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
