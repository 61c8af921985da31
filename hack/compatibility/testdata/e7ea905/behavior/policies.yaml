# Written by hack/record-release.sh
answers:
  chat.example.local adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local chat:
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
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Ratelimit-Limit-Requests: "600"
      X-Ratelimit-Limit-Tokens: "100000"
      X-Ratelimit-Remaining-Requests: TIMED
      X-Ratelimit-Remaining-Tokens: TIMED
      X-Ratelimit-Reset-Requests: TIMED
      X-Ratelimit-Reset-Tokens: TIMED
      X-Request-Id: UUID
    status: 200
  chat.example.local completion:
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
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Ratelimit-Limit-Requests: "600"
      X-Ratelimit-Limit-Tokens: "100000"
      X-Ratelimit-Remaining-Requests: TIMED
      X-Ratelimit-Remaining-Tokens: TIMED
      X-Ratelimit-Reset-Requests: TIMED
      X-Ratelimit-Reset-Tokens: TIMED
      X-Request-Id: UUID
    status: 200
  chat.example.local embedding:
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
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/embeddings
    headers:
      Content-Type: application/json
      X-Ratelimit-Limit-Requests: "600"
      X-Ratelimit-Limit-Tokens: "100000"
      X-Ratelimit-Remaining-Requests: TIMED
      X-Ratelimit-Remaining-Tokens: TIMED
      X-Ratelimit-Reset-Requests: TIMED
      X-Ratelimit-Reset-Tokens: TIMED
      X-Request-Id: UUID
    status: 200
  chat.example.local failure of the engine:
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
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: chat
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Ratelimit-Limit-Requests: "600"
      X-Ratelimit-Limit-Tokens: "100000"
      X-Ratelimit-Remaining-Requests: TIMED
      X-Ratelimit-Remaining-Tokens: TIMED
      X-Ratelimit-Reset-Requests: TIMED
      X-Ratelimit-Reset-Tokens: TIMED
      X-Request-Id: UUID
    status: 500
  chat.example.local forwarded:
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
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Ratelimit-Limit-Requests: "600"
      X-Ratelimit-Limit-Tokens: "100000"
      X-Ratelimit-Remaining-Requests: TIMED
      X-Ratelimit-Remaining-Tokens: TIMED
      X-Ratelimit-Reset-Requests: TIMED
      X-Ratelimit-Reset-Tokens: TIMED
      X-Request-Id: UUID
    status: 200
  chat.example.local health:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local message:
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
        Accept-Encoding: identity
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      X-Ratelimit-Limit-Requests: "600"
      X-Ratelimit-Limit-Tokens: "100000"
      X-Ratelimit-Remaining-Requests: TIMED
      X-Ratelimit-Remaining-Tokens: TIMED
      X-Ratelimit-Reset-Requests: TIMED
      X-Ratelimit-Reset-Tokens: TIMED
      X-Request-Id: UUID
    status: 200
  chat.example.local metrics:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local models:
    body:
      data:
      - created: 0
        id: chat
        object: model
        owned_by: gangway
      object: list
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  chat.example.local no JSON:
    body:
      error:
        code: unreadable_body
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  chat.example.local no model:
    body:
      error:
        code: missing_model
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  chat.example.local preflight:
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
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: OPTIONS chat.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Ratelimit-Limit-Requests: "600"
      X-Ratelimit-Limit-Tokens: "100000"
      X-Ratelimit-Remaining-Requests: TIMED
      X-Ratelimit-Remaining-Tokens: TIMED
      X-Ratelimit-Reset-Requests: TIMED
      X-Ratelimit-Reset-Tokens: TIMED
      X-Request-Id: UUID
    status: 200
  chat.example.local refusal of the engine:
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
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "400"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      X-Ratelimit-Limit-Requests: "600"
      X-Ratelimit-Limit-Tokens: "100000"
      X-Ratelimit-Remaining-Requests: TIMED
      X-Ratelimit-Remaining-Tokens: TIMED
      X-Ratelimit-Reset-Requests: TIMED
      X-Ratelimit-Reset-Tokens: TIMED
      X-Request-Id: UUID
    status: 400
  chat.example.local response:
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
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/responses
    headers:
      Content-Type: application/json
      X-Ratelimit-Limit-Requests: "600"
      X-Ratelimit-Limit-Tokens: "100000"
      X-Ratelimit-Remaining-Requests: TIMED
      X-Ratelimit-Remaining-Tokens: TIMED
      X-Ratelimit-Reset-Requests: TIMED
      X-Ratelimit-Reset-Tokens: TIMED
      X-Request-Id: UUID
    status: 200
  chat.example.local sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local stream:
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
        stream_options:
          include_usage: true
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      X-Ratelimit-Limit-Requests: "600"
      X-Ratelimit-Limit-Tokens: "100000"
      X-Ratelimit-Remaining-Requests: TIMED
      X-Ratelimit-Remaining-Tokens: TIMED
      X-Ratelimit-Reset-Requests: TIMED
      X-Ratelimit-Reset-Tokens: TIMED
      X-Request-Id: UUID
    status: 200
  chat.example.local tokenize:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local transfer parameters:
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
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: chat.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: chat
        X-Request-Id: UUID
      name: chat/server:8080
      request: POST chat.example.local/v1/completions
    headers:
      Content-Type: application/json
      X-Ratelimit-Limit-Requests: "600"
      X-Ratelimit-Limit-Tokens: "100000"
      X-Ratelimit-Remaining-Requests: TIMED
      X-Ratelimit-Remaining-Tokens: TIMED
      X-Ratelimit-Reset-Requests: TIMED
      X-Ratelimit-Reset-Tokens: TIMED
      X-Request-Id: UUID
    status: 200
  chat.example.local unknown model:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  chat.example.local wrong key:
    body:
      error:
        code: invalid_api_key
        type: invalid_request_error
    headers:
      Content-Type: application/json
      Www-Authenticate: Bearer
      X-Request-Id: UUID
    status: 401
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
            - --node=policies/llm/$(POD_NAME)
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
        namespace: policies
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
          value: chat-0-server-0-0.policies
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
          value: chat-0-server-1-0.policies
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
