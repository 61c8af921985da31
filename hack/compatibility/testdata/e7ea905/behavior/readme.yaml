# Written by hack/record-release.sh
answers: null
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
            - --node=readme/llm/$(POD_NAME)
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
  HTTPRoute qwen:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: qwen
    spec:
      hostnames:
      - llm.example.com
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: readme
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: qwen
          port: 8000
          weight: 1
        matches:
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: qwen
          path:
            type: PathPrefix
            value: /v1
  Job qwen-weights-HASH:
    annotations:
      gangway.dev/weights-engine-format: Auto
      gangway.dev/weights-failures: "0"
      gangway.dev/weights-settings: 2584eb216d023195
      gangway.dev/weights-source: 36721be7f33f1f39
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/weights-of: qwen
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
            batch.kubernetes.io/job-name: qwen-weights-HASH
            controller-uid: UUID
            gangway.dev/weights-of: qwen
            job-name: qwen-weights-HASH
            sidecar.istio.io/inject: "false"
        spec:
          affinity:
            podAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - podAffinityTerm:
                  labelSelector:
                    matchLabels:
                      modelserving.volcano.sh/name: qwen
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
  Pod qwen-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: qwen-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: qwen-0
      modelserving.volcano.sh/name: qwen
      modelserving.volcano.sh/revision: 64b4657488
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 596b787fb8
    spec:
      containers:
      - args:
        - --max-model-len=auto
        - --enable-auto-tool-choice
        - --tool-call-parser=hermes
        - --reasoning-parser=qwen3
        - --served-model-name=qwen
        - --port=8000
        - --enable-prompt-tokens-details
        - --shutdown-timeout=120
        command:
        - vllm
        - serve
        - $(MODEL_PATH)
        env:
        - name: ENTRY_ADDRESS
          value: qwen-0-server-0-0.readme
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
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
            nvidia.com/gpu: "1"
          requests:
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
        - mountPath: /gangway/volume
          name: gangway-weights
          readOnly: true
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
        - mountPath: /gangway/scratch
          name: gangway-scratch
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
        - name: ENTRY_ADDRESS
          value: qwen-0-server-0-0.readme
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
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
      - emptyDir: {}
        name: gangway-weights
      - emptyDir: {}
        name: gangway-scratch
  Pod qwen-1-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: qwen-1
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: qwen-1
      modelserving.volcano.sh/name: qwen
      modelserving.volcano.sh/revision: 64b4657488
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 596b787fb8
    spec:
      containers:
      - args:
        - --max-model-len=auto
        - --enable-auto-tool-choice
        - --tool-call-parser=hermes
        - --reasoning-parser=qwen3
        - --served-model-name=qwen
        - --port=8000
        - --enable-prompt-tokens-details
        - --shutdown-timeout=120
        command:
        - vllm
        - serve
        - $(MODEL_PATH)
        env:
        - name: ENTRY_ADDRESS
          value: qwen-1-server-0-0.readme
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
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
            nvidia.com/gpu: "1"
          requests:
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
        - mountPath: /gangway/volume
          name: gangway-weights
          readOnly: true
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
        - mountPath: /gangway/scratch
          name: gangway-scratch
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
        - name: ENTRY_ADDRESS
          value: qwen-1-server-0-0.readme
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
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
      - emptyDir: {}
        name: gangway-weights
      - emptyDir: {}
        name: gangway-scratch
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
  PodGroup qwen-0:
    annotations:
      scheduling.k8s.io/group-name: qwen
    labels:
      modelinfer.volcano.sh/name: qwen-0
      modelserving.volcano.sh/group-name: qwen-0
      modelserving.volcano.sh/name: qwen
      modelserving.volcano.sh/revision: 64b4657488
    spec:
      minMember: 1
      minResources:
        nvidia.com/gpu: "1"
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: qwen
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  PodGroup qwen-1:
    annotations:
      scheduling.k8s.io/group-name: qwen
    labels:
      modelinfer.volcano.sh/name: qwen-1
      modelserving.volcano.sh/group-name: qwen-1
      modelserving.volcano.sh/name: qwen
      modelserving.volcano.sh/revision: 64b4657488
    spec:
      minMember: 1
      minResources:
        nvidia.com/gpu: "1"
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: qwen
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
  Service qwen:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: qwen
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
        modelserving.volcano.sh/name: qwen
        modelserving.volcano.sh/role: server
      sessionAffinity: None
      type: ClusterIP
