# Written by hack/record-release.sh
answers:
  member adapter:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  member chat:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: tuned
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
        model: tuned
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: tuned
        X-Request-Id: UUID
      name: tuned/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Request-Id: UUID
    status: 200
  member completion:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: tuned
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        model: tuned
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: tuned
        X-Request-Id: UUID
      name: tuned/server:8000
      request: POST models.example.local/v1/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Request-Id: UUID
    status: 200
  member embedding:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: tuned
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        input: Hello
        model: tuned
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: tuned
        X-Request-Id: UUID
      name: tuned/server:8000
      request: POST models.example.local/v1/embeddings
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Request-Id: UUID
    status: 200
  member failure of the engine:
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
        model: tuned
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "500"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: tuned
        X-Request-Id: UUID
      name: tuned/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Request-Id: UUID
    status: 500
  member forwarded:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: tuned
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
        model: tuned
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: tuned
        X-Request-Id: UUID
      name: tuned/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Request-Id: UUID
    status: 200
  member health:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  member message:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: tuned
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
        model: tuned
      headers:
        Accept-Encoding: identity
        Anthropic-Version: "2023-06-01"
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: tuned
        X-Request-Id: UUID
      name: tuned/server:8000
      request: POST models.example.local/v1/messages
    headers:
      Content-Type: application/json
      Request-Id: UUID
      Vary: Origin
      X-Request-Id: UUID
    status: 200
  member metrics:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  member models:
    body:
      data:
      - created: 0
        id: open
        object: model
        owned_by: gangway
      - created: 0
        id: tuned
        object: model
        owned_by: gangway
      object: list
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  member no JSON:
    body:
      error:
        code: unreadable_body
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  member no model:
    body:
      error:
        code: missing_model
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  member preflight:
    headers:
      Access-Control-Allow-Methods: POST
      Access-Control-Allow-Origin: https://page.example
      Access-Control-Expose-Headers: '*'
      Access-Control-Max-Age: "5"
      Vary: Origin
      X-Request-Id: UUID
    status: 200
  member refusal of the engine:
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
        model: tuned
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        Fail-With: "400"
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: tuned
        X-Request-Id: UUID
      name: tuned/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Request-Id: UUID
    status: 400
  member response:
    body:
      id: resp_gwID
      model: tuned
      object: response
      status: completed
    calls:
    - body:
        input: Hello
        model: tuned
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: tuned
        X-Request-Id: UUID
      name: tuned/server:8000
      request: POST models.example.local/v1/responses
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Request-Id: UUID
    status: 200
  member sleep:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  member stream:
    body: |+
      data: {"model": "tuned", "choices": [{"index": 0, "delta": {"content": "Hi"}, "finish_reason": "stop"}]}

      data: [DONE]

    calls:
    - body:
        messages:
        - content: Hello
          role: user
        model: tuned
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
        X-Gateway-Model-Name: tuned
        X-Request-Id: UUID
      name: tuned/server:8000
      request: POST models.example.local/v1/chat/completions
    headers:
      Content-Type: text/event-stream
      Vary: Origin
      X-Request-Id: UUID
    status: 200
  member tokenize:
    body:
      error:
        code: path_closed
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  member transfer parameters:
    body:
      choices:
      - finish_reason: stop
        index: 0
        message:
          content: Hi
      model: tuned
      usage:
        completion_tokens: 1
        prompt_tokens: 3
        total_tokens: 4
    calls:
    - body:
        kv_transfer_params:
          remote_port: 1
        model: tuned
        prompt: Hello
      headers:
        Accept-Encoding: identity
        Content-Type: application/json
        User-Agent: Go-http-client/1.1
        X-Forwarded-For: 127.0.0.1
        X-Forwarded-Host: models.example.local
        X-Forwarded-Proto: http
        X-Gateway-Model-Name: tuned
        X-Request-Id: UUID
      name: tuned/server:8000
      request: POST models.example.local/v1/completions
    headers:
      Content-Type: application/json
      Vary: Origin
      X-Request-Id: UUID
    status: 200
  member unknown model:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  member wrong key:
    body:
      error:
        code: invalid_api_key
        type: invalid_request_error
    headers:
      Content-Type: application/json
      Www-Authenticate: Bearer
      X-Request-Id: UUID
    status: 401
  outsider adapter:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider chat:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider completion:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider embedding:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider failure of the engine:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider forwarded:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider health:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider message:
    body:
      error:
        code: model_not_found
        type: not_found_error
      request_id: UUID
      type: error
    headers:
      Content-Type: application/json
      Request-Id: UUID
      X-Request-Id: UUID
    status: 404
  outsider metrics:
    body:
      error:
        code: route_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider models:
    body:
      data:
      - created: 0
        id: open
        object: model
        owned_by: gangway
      object: list
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 200
  outsider no JSON:
    body:
      error:
        code: unreadable_body
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  outsider no model:
    body:
      error:
        code: missing_model
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 400
  outsider preflight:
    headers:
      Access-Control-Allow-Methods: POST
      Access-Control-Allow-Origin: https://page.example
      Access-Control-Expose-Headers: '*'
      Access-Control-Max-Age: "5"
      Vary: Origin
      X-Request-Id: UUID
    status: 200
  outsider refusal of the engine:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider response:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider sleep:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider stream:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider tokenize:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider transfer parameters:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider unknown model:
    body:
      error:
        code: model_not_found
        type: invalid_request_error
    headers:
      Content-Type: application/json
      X-Request-Id: UUID
    status: 404
  outsider wrong key:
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
            - --node=private/llm/$(POD_NAME)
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
  HTTPRoute open:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: open
    spec:
      hostnames:
      - models.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: private
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: open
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
            value: open
          path:
            type: PathPrefix
            value: /v1
  HTTPRoute tuned:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: tuned
    spec:
      hostnames:
      - models.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: private
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: tuned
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
            value: tuned
          path:
            type: PathPrefix
            value: /v1
  Pod open-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: open-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: open-0
      modelserving.volcano.sh/name: open
      modelserving.volcano.sh/revision: 564bf97558
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 68df669cf8
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: open-0-server-0-0.private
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
  Pod tuned-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: tuned-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: tuned-0
      modelserving.volcano.sh/name: tuned
      modelserving.volcano.sh/revision: 564bf97558
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 68df669cf8
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: tuned-0-server-0-0.private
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
  PodGroup open-0:
    annotations:
      scheduling.k8s.io/group-name: open
    labels:
      modelinfer.volcano.sh/name: open-0
      modelserving.volcano.sh/group-name: open-0
      modelserving.volcano.sh/name: open
      modelserving.volcano.sh/revision: 564bf97558
    spec:
      minMember: 1
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: open
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  PodGroup tuned-0:
    annotations:
      scheduling.k8s.io/group-name: tuned
    labels:
      modelinfer.volcano.sh/name: tuned-0
      modelserving.volcano.sh/group-name: tuned-0
      modelserving.volcano.sh/name: tuned
      modelserving.volcano.sh/revision: 564bf97558
    spec:
      minMember: 1
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: tuned
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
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
  Service open:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: open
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
        modelserving.volcano.sh/name: open
        modelserving.volcano.sh/role: server
      sessionAffinity: None
      type: ClusterIP
  Service tuned:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: tuned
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
        modelserving.volcano.sh/name: tuned
        modelserving.volcano.sh/role: server
      sessionAffinity: None
      type: ClusterIP
