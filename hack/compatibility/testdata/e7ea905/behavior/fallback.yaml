# Written by hack/record-release.sh
answers:
  models.example.local adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Gangway-Model: large
      X-Request-Id: UUID
    status: 404
  models.example.local chat:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: large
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
        model: large
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: large
        X-Request-Id: UUID
      name: large/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: large
      X-Request-Id: UUID
    status: 200
  models.example.local completion:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: large
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        model: large
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: large
        X-Request-Id: UUID
      name: large/server:8000
      request: POST models.example.local/v1/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: large
      X-Request-Id: UUID
    status: 200
  models.example.local embedding:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: large
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        input: Hello
        model: large
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: large
        X-Request-Id: UUID
      name: large/server:8000
      request: POST models.example.local/v1/embeddings
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: large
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
        model: large
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: large
        X-Request-Id: UUID
      name: large/server:8000
      request: POST models.example.local/v1/chat/completions
    - body:
        max_tokens: 9
        messages:
        - content: Hello
          role: user
        model: small
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: small
        X-Request-Id: UUID
      name: small/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: large
      X-Request-Id: UUID
    status: 500
  models.example.local forwarded:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: large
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
        model: large
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: large
        X-Request-Id: UUID
      name: large/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: large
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
      model: large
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
        model: large
      headers:
        Accept-Encoding: identity
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: large
        X-Request-Id: UUID
      name: large/server:8000
      request: POST models.example.local/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      Vary: Origin
      X-Gangway-Model: large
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
        id: large
        object: model
        owned_by: gangway
      - created: 0
        id: small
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
        model: large
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "400"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: large
        X-Request-Id: UUID
      name: large/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: large
      X-Request-Id: UUID
    status: 400
  models.example.local response:
    body:
      id: resp_gwID
      model: large
      object: response
      status: completed
    calls:
    - body:
        input: Hello
        model: large
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: large
        X-Request-Id: UUID
      name: large/server:8000
      request: POST models.example.local/v1/responses
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: large
      X-Request-Id: UUID
    status: 200
  models.example.local sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Gangway-Model: large
      X-Request-Id: UUID
    status: 404
  models.example.local stream:
    body: |+
      data: {"model": "large", "choices": [{"index": 0, "delta": {"content": "Hi"}, "finish_reason": "stop"}]}

      data: [DONE]

    calls:
    - body:
        messages:
        - content: Hello
          role: user
        model: large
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
        X-Gateway-Model-Name: large
        X-Request-Id: UUID
      name: large/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      Vary: Origin
      X-Gangway-Model: large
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
      model: large
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          remote_port: 1
        model: large
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: large
        X-Request-Id: UUID
      name: large/server:8000
      request: POST models.example.local/v1/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: large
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
      model: large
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
        model: large
      headers:
        Accept-Encoding: identity
        Authorization: Bearer wrong
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: large
        X-Request-Id: UUID
      name: large/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Gangway-Model: large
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
            - --node=fallback/llm/$(POD_NAME)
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
  HTTPRoute large:
    annotations:
      gangway.dev/fallback: small
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: large
    spec:
      hostnames:
      - models.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: fallback
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: large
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
            value: large
          path:
            type: PathPrefix
            value: /v1
  HTTPRoute small:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: small
    spec:
      hostnames:
      - models.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: fallback
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: small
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
            value: small
          path:
            type: PathPrefix
            value: /v1
  Pod large-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: large-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: large-0
      modelserving.volcano.sh/name: large
      modelserving.volcano.sh/revision: 564bf97558
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 68df669cf8
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: large-0-server-0-0.fallback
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
  Pod small-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: small-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: small-0
      modelserving.volcano.sh/name: small
      modelserving.volcano.sh/revision: 564bf97558
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 68df669cf8
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: small-0-server-0-0.fallback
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
  PodGroup large-0:
    annotations:
      scheduling.k8s.io/group-name: large
    labels:
      modelinfer.volcano.sh/name: large-0
      modelserving.volcano.sh/group-name: large-0
      modelserving.volcano.sh/name: large
      modelserving.volcano.sh/revision: 564bf97558
    spec:
      minMember: 1
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: large
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  PodGroup small-0:
    annotations:
      scheduling.k8s.io/group-name: small
    labels:
      modelinfer.volcano.sh/name: small-0
      modelserving.volcano.sh/group-name: small-0
      modelserving.volcano.sh/name: small
      modelserving.volcano.sh/revision: 564bf97558
    spec:
      minMember: 1
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: small
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  Service large:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: large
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
        modelserving.volcano.sh/name: large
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
  Service small:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: small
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
        modelserving.volcano.sh/name: small
        modelserving.volcano.sh/role: server
      sessionAffinity: None
      type: ClusterIP
