metadata:
  labels:
    app: chat
spec:
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions:
          - key: zone
            operator: In
            values:
            - a
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - labelSelector:
          matchLabels:
            app: chat
        topologyKey: kubernetes.io/hostname
  containers:
  - env:
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa-0c32bc936926
    - name: HF_HUB_OFFLINE
      value: "1"
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B--1000/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B--1000/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B--1000/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B--1000/triton
    image: proxy
    name: sidecar
    resources: {}
    volumeMounts:
    - mountPath: /gangway/volume
      name: gangway-weights
      readOnly: true
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /gangway/scratch
      name: gangway-scratch
  - env:
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa-0c32bc936926
    - name: HF_MODULES_CACHE
      value: /gangway/scratch/modules
    - name: VLLM_CACHE_ROOT
      value: /gangway/caches/Qwen--Qwen3-8B--1000/vllm
    - name: SGLANG_DG_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B--1000/deep_gemm
    - name: TORCHINDUCTOR_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B--1000/inductor
    - name: TRITON_CACHE_DIR
      value: /gangway/caches/Qwen--Qwen3-8B--1000/triton
    - name: TOKENIZER
      value: $(MODEL_PATH)/tokenizer
    - name: PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: proxy
    - name: https_proxy
      value: http://me:$(PASSWORD)@proxy.example.com
    - name: SSL_CERT_FILE
      value: /authority/ca.crt
    - name: HF_TOKEN
      valueFrom:
        secretKeyRef:
          key: token
          name: adapters
    - name: HF_HUB_OFFLINE
      value: "false"
    envFrom:
    - configMapRef:
        name: site
    image: vllm/vllm-openai:v0.36.0
    name: engine
    resources:
      limits:
        cpu: "2"
        memory: 500Gi
        nvidia.com/gpu: "8"
    securityContext:
      readOnlyRootFilesystem: true
    volumeMounts:
    - mountPath: /authority
      name: authority
    - mountPath: /templates
      name: templates
    - mountPath: /gangway/volume
      name: gangway-weights
      readOnly: true
    - mountPath: /gangway/caches
      name: gangway-weights
      subPath: caches
    - mountPath: /gangway/scratch
      name: gangway-scratch
  imagePullSecrets:
  - name: registry
  initContainers:
  - env:
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa-0c32bc936926
    - name: PASSWORD
      valueFrom:
        secretKeyRef:
          key: password
          name: proxy
    - name: https_proxy
      value: http://me:$(PASSWORD)@proxy.example.com
    - name: SSL_CERT_FILE
      value: /authority/ca.crt
    - name: HF_HUB_OFFLINE
      value: "0"
    - name: NVIDIA_VISIBLE_DEVICES
      value: void
    envFrom:
    - configMapRef:
        name: site
    - secretRef:
        name: hub
    image: vllm/vllm-openai:v0.36.0
    name: gangway-weights
    resources:
      limits:
        cpu: "2"
        memory: 500Gi
    securityContext:
      readOnlyRootFilesystem: true
    terminationMessagePolicy: FallbackToLogsOnError
    volumeMounts:
    - mountPath: /gangway/volume
      name: gangway-weights
    - mountPath: /authority
      name: authority
  - env:
    - name: MODEL_PATH
      value: /gangway/volume/weights/Qwen--Qwen3-8B/aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa-0c32bc936926
    image: fetch
    name: adapter
    resources: {}
    volumeMounts:
    - mountPath: /gangway/volume
      name: gangway-weights
      readOnly: true
  nodeSelector:
    pool: gpu
  runtimeClassName: nvidia
  schedulerName: volcano
  securityContext:
    fsGroup: 1000
    runAsUser: 1000
  serviceAccountName: reader
  tolerations:
  - key: dedicated
    operator: Exists
  volumes:
  - configMap:
      name: authority
    name: authority
  - configMap:
      name: templates
    name: templates
  - emptyDir: {}
    name: gangway-weights
  - emptyDir: {}
    name: gangway-scratch
