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
            - --node=data-parallel/llm/$(POD_NAME)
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
  HTTPRoute deepseek:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: deepseek
    spec:
      hostnames:
      - deepseek.example.local
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: data-parallel
        sectionName: http
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: deepseek
          port: 8000
          weight: 1
        matches:
        - path:
            type: PathPrefix
            value: /v1
  Job deepseek-weights-HASH:
    annotations:
      gangway.dev/weights-engine-format: Auto
      gangway.dev/weights-failures: "0"
      gangway.dev/weights-settings: c3e57ade4aafe91b
      gangway.dev/weights-source: 2a57dae9a1f2e6f0
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/weights-of: deepseek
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
            batch.kubernetes.io/job-name: deepseek-weights-HASH
            controller-uid: UUID
            gangway.dev/weights-of: deepseek
            job-name: deepseek-weights-HASH
            sidecar.istio.io/inject: "false"
        spec:
          affinity:
            podAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - podAffinityTerm:
                  labelSelector:
                    matchLabels:
                      modelserving.volcano.sh/name: deepseek
                  topologyKey: kubernetes.io/hostname
                weight: 100
          automountServiceAccountToken: false
          containers:
          - command:
            - python3
            - -c
            - a long text with the hash a5a9b95332c6
            - /gangway/volume
            - '{"cache_folder":"caches","folder_suffix":"","format":"Auto","include":[],"mistral_suffix":"-mistral","model":"deepseek-ai/DeepSeek-V3.1","model_folder":"weights/deepseek-ai--DeepSeek-V3.1","revision":"main","task":""}'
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
          - name: gangway-weights
            persistentVolumeClaim:
              claimName: models
      ttlSecondsAfterFinished: 2147483647
  Pod deepseek-0-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: deepseek-0
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: deepseek-0
      modelserving.volcano.sh/name: deepseek
      modelserving.volcano.sh/revision: 7b5c57b798
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 6b7b5c4774
    spec:
      containers:
      - args:
        - --data-parallel-size=16
        - --data-parallel-multi-port-external-lb
        - --enable-expert-parallel
        - --enable-auto-tool-choice
        - --tool-call-parser=deepseek_v31
        - --reasoning-parser=deepseek_v3
        - --served-model-name=deepseek-ai/DeepSeek-V3.1
        - --port=8000
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --distributed-timeout-seconds=1800
        - --data-parallel-size-local=8
        - --enable-prompt-tokens-details
        - --shutdown-timeout=20
        command:
        - sh
        - -c
        - until getent hosts "$ENTRY_ADDRESS"; do sleep 2; done; exec "$@"
        - wait-for-entry
        - vllm
        - serve
        - $(MODEL_PATH)
        env:
        - name: ENTRY_ADDRESS
          value: deepseek-0-server-0-0.data-parallel
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        - name: MODEL_PATH
          value: /gangway/volume/weights/deepseek-ai--DeepSeek-V3.1/1111111111111111111111111111111111111111
        - name: HF_HUB_OFFLINE
          value: "1"
        - name: HF_MODULES_CACHE
          value: /gangway/scratch/modules
        - name: VLLM_CACHE_ROOT
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/vllm
        - name: SGLANG_DG_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
        - name: TORCHINDUCTOR_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/inductor
        - name: TRITON_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/triton
        - name: VLLM_ENGINE_READY_TIMEOUT_S
          value: "3600"
        - name: FLASHINFER_WORKSPACE_BASE
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/flashinfer/9c2c676be323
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
        - containerPort: 8001
          protocol: TCP
        - containerPort: 8002
          protocol: TCP
        - containerPort: 8003
          protocol: TCP
        - containerPort: 8004
          protocol: TCP
        - containerPort: 8005
          protocol: TCP
        - containerPort: 8006
          protocol: TCP
        - containerPort: 8007
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 9256
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            nvidia.com/gpu: "8"
          requests:
            nvidia.com/gpu: "8"
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /health
            port: 9256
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
        - |-
          import sys, traceback
          try:
              exec(sys.argv.pop(1), {"__name__": "__main__"})
          except Exception:
              traceback.print_exc()
        - a long text with the hash 2cffeda59726
        - /gangway/caches/deepseek-ai--DeepSeek-V3.1
        - $(GANGWAY_NODE_NAME)
        env:
        - name: ENTRY_ADDRESS
          value: deepseek-0-server-0-0.data-parallel
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        name: gangway-caches
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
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
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
      - name: gangway-weights
        persistentVolumeClaim:
          claimName: models
      - emptyDir: {}
        name: gangway-scratch
  Pod deepseek-0-server-0-1:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: deepseek-0
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/group-name: deepseek-0
      modelserving.volcano.sh/name: deepseek
      modelserving.volcano.sh/revision: 7b5c57b798
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 6b7b5c4774
    spec:
      containers:
      - args:
        - --data-parallel-size=16
        - --data-parallel-multi-port-external-lb
        - --enable-expert-parallel
        - --enable-auto-tool-choice
        - --tool-call-parser=deepseek_v31
        - --reasoning-parser=deepseek_v3
        - --served-model-name=deepseek-ai/DeepSeek-V3.1
        - --port=8000
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --distributed-timeout-seconds=1800
        - --data-parallel-size-local=8
        - --enable-prompt-tokens-details
        - --shutdown-timeout=20
        command:
        - sh
        - -c
        - until getent hosts "$ENTRY_ADDRESS"; do sleep 2; done; exec "$@"
        - wait-for-entry
        - vllm
        - serve
        - $(MODEL_PATH)
        env:
        - name: ENTRY_ADDRESS
          value: deepseek-0-server-0-0.data-parallel
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        - name: MODEL_PATH
          value: /gangway/volume/weights/deepseek-ai--DeepSeek-V3.1/1111111111111111111111111111111111111111
        - name: HF_HUB_OFFLINE
          value: "1"
        - name: HF_MODULES_CACHE
          value: /gangway/scratch/modules
        - name: VLLM_CACHE_ROOT
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/vllm
        - name: SGLANG_DG_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
        - name: TORCHINDUCTOR_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/inductor
        - name: TRITON_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/triton
        - name: VLLM_ENGINE_READY_TIMEOUT_S
          value: "3600"
        - name: FLASHINFER_WORKSPACE_BASE
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/flashinfer/9c2c676be323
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
        - containerPort: 8001
          protocol: TCP
        - containerPort: 8002
          protocol: TCP
        - containerPort: 8003
          protocol: TCP
        - containerPort: 8004
          protocol: TCP
        - containerPort: 8005
          protocol: TCP
        - containerPort: 8006
          protocol: TCP
        - containerPort: 8007
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 9256
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            nvidia.com/gpu: "8"
          requests:
            nvidia.com/gpu: "8"
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /health
            port: 9256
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
        - |-
          import sys, traceback
          try:
              exec(sys.argv.pop(1), {"__name__": "__main__"})
          except Exception:
              traceback.print_exc()
        - a long text with the hash 2cffeda59726
        - /gangway/caches/deepseek-ai--DeepSeek-V3.1
        - $(GANGWAY_NODE_NAME)
        env:
        - name: ENTRY_ADDRESS
          value: deepseek-0-server-0-0.data-parallel
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        name: gangway-caches
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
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
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
      - name: gangway-weights
        persistentVolumeClaim:
          claimName: models
      - emptyDir: {}
        name: gangway-scratch
  Pod deepseek-1-server-0-0:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: deepseek-1
      volcano.sh/task-spec: server
    labels:
      gangway.dev/serving: "true"
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: deepseek-1
      modelserving.volcano.sh/name: deepseek
      modelserving.volcano.sh/revision: 7b5c57b798
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 6b7b5c4774
    spec:
      containers:
      - args:
        - --data-parallel-size=16
        - --data-parallel-multi-port-external-lb
        - --enable-expert-parallel
        - --enable-auto-tool-choice
        - --tool-call-parser=deepseek_v31
        - --reasoning-parser=deepseek_v3
        - --served-model-name=deepseek-ai/DeepSeek-V3.1
        - --port=8000
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --distributed-timeout-seconds=1800
        - --data-parallel-size-local=8
        - --enable-prompt-tokens-details
        - --shutdown-timeout=20
        command:
        - sh
        - -c
        - until getent hosts "$ENTRY_ADDRESS"; do sleep 2; done; exec "$@"
        - wait-for-entry
        - vllm
        - serve
        - $(MODEL_PATH)
        env:
        - name: ENTRY_ADDRESS
          value: deepseek-1-server-0-0.data-parallel
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        - name: MODEL_PATH
          value: /gangway/volume/weights/deepseek-ai--DeepSeek-V3.1/1111111111111111111111111111111111111111
        - name: HF_HUB_OFFLINE
          value: "1"
        - name: HF_MODULES_CACHE
          value: /gangway/scratch/modules
        - name: VLLM_CACHE_ROOT
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/vllm
        - name: SGLANG_DG_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
        - name: TORCHINDUCTOR_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/inductor
        - name: TRITON_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/triton
        - name: VLLM_ENGINE_READY_TIMEOUT_S
          value: "3600"
        - name: FLASHINFER_WORKSPACE_BASE
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/flashinfer/9c2c676be323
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
        - containerPort: 8001
          protocol: TCP
        - containerPort: 8002
          protocol: TCP
        - containerPort: 8003
          protocol: TCP
        - containerPort: 8004
          protocol: TCP
        - containerPort: 8005
          protocol: TCP
        - containerPort: 8006
          protocol: TCP
        - containerPort: 8007
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 9256
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            nvidia.com/gpu: "8"
          requests:
            nvidia.com/gpu: "8"
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /health
            port: 9256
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
        - |-
          import sys, traceback
          try:
              exec(sys.argv.pop(1), {"__name__": "__main__"})
          except Exception:
              traceback.print_exc()
        - a long text with the hash 2cffeda59726
        - /gangway/caches/deepseek-ai--DeepSeek-V3.1
        - $(GANGWAY_NODE_NAME)
        env:
        - name: ENTRY_ADDRESS
          value: deepseek-1-server-0-0.data-parallel
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        name: gangway-caches
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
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
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
      - name: gangway-weights
        persistentVolumeClaim:
          claimName: models
      - emptyDir: {}
        name: gangway-scratch
  Pod deepseek-1-server-0-1:
    annotations:
      gangway.dev/drain-hook: "true"
      scheduling.k8s.io/group-name: deepseek-1
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/group-name: deepseek-1
      modelserving.volcano.sh/name: deepseek
      modelserving.volcano.sh/revision: 7b5c57b798
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 6b7b5c4774
    spec:
      containers:
      - args:
        - --data-parallel-size=16
        - --data-parallel-multi-port-external-lb
        - --enable-expert-parallel
        - --enable-auto-tool-choice
        - --tool-call-parser=deepseek_v31
        - --reasoning-parser=deepseek_v3
        - --served-model-name=deepseek-ai/DeepSeek-V3.1
        - --port=8000
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --distributed-timeout-seconds=1800
        - --data-parallel-size-local=8
        - --enable-prompt-tokens-details
        - --shutdown-timeout=20
        command:
        - sh
        - -c
        - until getent hosts "$ENTRY_ADDRESS"; do sleep 2; done; exec "$@"
        - wait-for-entry
        - vllm
        - serve
        - $(MODEL_PATH)
        env:
        - name: ENTRY_ADDRESS
          value: deepseek-1-server-0-0.data-parallel
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        - name: MODEL_PATH
          value: /gangway/volume/weights/deepseek-ai--DeepSeek-V3.1/1111111111111111111111111111111111111111
        - name: HF_HUB_OFFLINE
          value: "1"
        - name: HF_MODULES_CACHE
          value: /gangway/scratch/modules
        - name: VLLM_CACHE_ROOT
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/vllm
        - name: SGLANG_DG_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/deep_gemm
        - name: TORCHINDUCTOR_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/inductor
        - name: TRITON_CACHE_DIR
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/triton
        - name: VLLM_ENGINE_READY_TIMEOUT_S
          value: "3600"
        - name: FLASHINFER_WORKSPACE_BASE
          value: /gangway/caches/deepseek-ai--DeepSeek-V3.1/nodes/$(GANGWAY_NODE_NAME)/flashinfer/9c2c676be323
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
        - containerPort: 8001
          protocol: TCP
        - containerPort: 8002
          protocol: TCP
        - containerPort: 8003
          protocol: TCP
        - containerPort: 8004
          protocol: TCP
        - containerPort: 8005
          protocol: TCP
        - containerPort: 8006
          protocol: TCP
        - containerPort: 8007
          protocol: TCP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 9256
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            nvidia.com/gpu: "8"
          requests:
            nvidia.com/gpu: "8"
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /health
            port: 9256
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
        - |-
          import sys, traceback
          try:
              exec(sys.argv.pop(1), {"__name__": "__main__"})
          except Exception:
              traceback.print_exc()
        - a long text with the hash 2cffeda59726
        - /gangway/caches/deepseek-ai--DeepSeek-V3.1
        - $(GANGWAY_NODE_NAME)
        env:
        - name: ENTRY_ADDRESS
          value: deepseek-1-server-0-0.data-parallel
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        - name: GANGWAY_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        image: vllm/vllm-openai:v0.36.0
        imagePullPolicy: IfNotPresent
        name: gangway-caches
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /gangway/caches
          name: gangway-weights
          subPath: caches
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
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
      - name: gangway-weights
        persistentVolumeClaim:
          claimName: models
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
  PodGroup deepseek-0:
    annotations:
      scheduling.k8s.io/group-name: deepseek
    labels:
      modelinfer.volcano.sh/name: deepseek-0
      modelserving.volcano.sh/group-name: deepseek-0
      modelserving.volcano.sh/name: deepseek
      modelserving.volcano.sh/revision: 7b5c57b798
    spec:
      minMember: 2
      minResources:
        nvidia.com/gpu: "16"
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: deepseek
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 2
  PodGroup deepseek-1:
    annotations:
      scheduling.k8s.io/group-name: deepseek
    labels:
      modelinfer.volcano.sh/name: deepseek-1
      modelserving.volcano.sh/group-name: deepseek-1
      modelserving.volcano.sh/name: deepseek
      modelserving.volcano.sh/revision: 7b5c57b798
    spec:
      minMember: 2
      minResources:
        nvidia.com/gpu: "16"
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: deepseek
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 2
  Service deepseek:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/name: deepseek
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
        modelserving.volcano.sh/name: deepseek
        modelserving.volcano.sh/role: server
      sessionAffinity: None
      type: ClusterIP
  Service deepseek-0-server-0-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: deepseek-0
      modelserving.volcano.sh/name: deepseek
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: deepseek-0
        modelserving.volcano.sh/name: deepseek
        modelserving.volcano.sh/role: server
        modelserving.volcano.sh/role-id: server-0
      sessionAffinity: None
      type: ClusterIP
  Service deepseek-1-server-0-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: deepseek-1
      modelserving.volcano.sh/name: deepseek
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: deepseek-1
        modelserving.volcano.sh/name: deepseek
        modelserving.volcano.sh/role: server
        modelserving.volcano.sh/role-id: server-0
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
