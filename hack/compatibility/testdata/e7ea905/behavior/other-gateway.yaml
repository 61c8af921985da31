# Written by hack/record-release.sh
answers: null
objects:
  Deployment qwen-demo:
    annotations:
      gangway.dev/pod-defaults: "9"
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: qwen-demo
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
            - --shutdown-timeout
            - "120"
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            image: vllm/vllm-openai:v0.36.0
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
                cpu: "4"
                memory: 16Gi
                nvidia.com/gpu: "1"
              requests:
                cpu: "2"
                memory: 8Gi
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
          terminationGracePeriodSeconds: 135
          volumes:
          - name: model
            persistentVolumeClaim:
              claimName: qwen-model-pvc
              readOnly: true
          - emptyDir:
              medium: Memory
            name: dshm
  HTTPRoute qwen-demo:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: qwen-demo
    spec:
      hostnames:
      - llm.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm-gateway
        namespace: other-gateway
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
            value: /v1
        - path:
            type: PathPrefix
            value: /health
  HTTPRoute split:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: split
    spec:
      hostnames:
      - split.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: other-gateway
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: split
          port: 8000
          weight: 1
        matches:
        - path:
            type: PathPrefix
            value: /v1
  Pod split-0-decode-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: split-0
      volcano.sh/task-spec: decode
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: split-0
      modelserving.volcano.sh/name: split
      modelserving.volcano.sh/revision: 6847666b6b
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-0
      modelserving.volcano.sh/role-template-hash: 54bfd8f949
    spec:
      containers:
      - args:
        - Qwen/Qwen3-0.6B
        - --served-model-name=qwen
        - --enable-auto-tool-choice
        - --tool-call-parser=hermes
        - --reasoning-parser=qwen3
        - --port=8000
        - --enable-prompt-tokens-details
        - --shutdown-timeout=120
        - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_consumer"}
        command:
        - vllm
        - serve
        env:
        - name: ENTRY_ADDRESS
          value: split-0-decode-0-0.other-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        - name: VLLM_NIXL_SIDE_CHANNEL_HOST
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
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
            port: 8000
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            memory: 16Gi
            nvidia.com/gpu: "1"
          requests:
            cpu: "2"
            memory: 16Gi
            nvidia.com/gpu: "1"
        startupProbe:
          failureThreshold: 1800
          httpGet:
            path: /health
            port: 8000
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /dev/shm
          name: dshm
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 160
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
  Pod split-0-prefill-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: split-0
      volcano.sh/task-spec: prefill
    labels:
      gangway.dev/serving: prefill
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: split-0
      modelserving.volcano.sh/name: split
      modelserving.volcano.sh/revision: 6847666b6b
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-0
      modelserving.volcano.sh/role-template-hash: 6b5d89f87
    spec:
      containers:
      - args:
        - Qwen/Qwen3-0.6B
        - --served-model-name=qwen
        - --enable-auto-tool-choice
        - --tool-call-parser=hermes
        - --reasoning-parser=qwen3
        - --port=8000
        - --enable-prompt-tokens-details
        - --shutdown-timeout=120
        - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}
        command:
        - vllm
        - serve
        env:
        - name: ENTRY_ADDRESS
          value: split-0-prefill-0-0.other-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        - name: VLLM_NIXL_SIDE_CHANNEL_HOST
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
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
            port: 8000
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            memory: 16Gi
            nvidia.com/gpu: "1"
          requests:
            cpu: "2"
            memory: 16Gi
            nvidia.com/gpu: "1"
        startupProbe:
          failureThreshold: 1800
          httpGet:
            path: /health
            port: 8000
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /dev/shm
          name: dshm
      dnsPolicy: ClusterFirst
      enableServiceLinks: false
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 160
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
  PodGroup split-0:
    annotations:
      scheduling.k8s.io/group-name: split
    labels:
      modelinfer.volcano.sh/name: split-0
      modelserving.volcano.sh/group-name: split-0
      modelserving.volcano.sh/name: split
      modelserving.volcano.sh/revision: 6847666b6b
    spec:
      minMember: 2
      minResources:
        cpu: "4"
        memory: 32Gi
        nvidia.com/gpu: "2"
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: split
            modelserving.volcano.sh/role: prefill
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: prefill
        subGroupSize: 1
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: split
            modelserving.volcano.sh/role: decode
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: decode
        subGroupSize: 1
  Service qwen-demo:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: qwen-demo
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
        gangway.dev/vllmservice: qwen-demo
      sessionAffinity: None
      type: ClusterIP
  Service split:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: split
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
        modelserving.volcano.sh/name: split
        modelserving.volcano.sh/role: decode
      sessionAffinity: None
      type: ClusterIP
