apiVersion: batch/v1
kind: Job
metadata:
  annotations:
    gangway.dev/weights-engine-format: HuggingFace
    gangway.dev/weights-failures: "0"
    gangway.dev/weights-source: 603015f02acc1303
  creationTimestamp: "2026-01-02T03:04:05Z"
  labels:
    app.kubernetes.io/managed-by: gangway
    gangway.dev/weights-of: qwen
  name: qwen-weights-17b788
  namespace: team
  ownerReferences:
  - apiVersion: ""
    kind: ModelServing
    name: qwen
    uid: uid
spec:
  backoffLimit: 0
  template:
    metadata:
      annotations:
        linkerd.io/inject: disabled
      labels:
        gangway.dev/weights-of: qwen
        sidecar.istio.io/inject: "false"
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
        - SCRIPT
        - /gangway/volume
        - '{"cache_folder":"caches","folder_suffix":"-0c32bc936926","format":"HuggingFace","include":["*.bin","*.json"],"mistral_suffix":"-mistral","model":"Qwen/Qwen3-8B","model_folder":"weights/Qwen--Qwen3-8B","revision":"main","task":""}'
        env:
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
        - name: HF_TOKEN
          valueFrom:
            secretKeyRef:
              key: token
              name: adapters
        envFrom:
        - configMapRef:
            name: site
        - secretRef:
            name: hub
        - prefix: GANGWAY_SECRET_
          secretRef:
            name: hub
        image: vllm/vllm-openai:v0.36.0
        name: download
        resources:
          limits:
            cpu: "2"
            memory: 8Gi
          requests:
            cpu: 250m
            memory: 512Mi
        securityContext:
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /gangway/volume
          name: gangway-weights
        - mountPath: /authority
          name: authority
        - mountPath: /templates
          name: templates
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry
      nodeSelector:
        pool: gpu
      restartPolicy: Never
      runtimeClassName: nvidia
      securityContext:
        fsGroup: 1000
        runAsUser: 1000
      serviceAccountName: reader
      tolerations:
      - key: dedicated
        operator: Exists
      - effect: NoSchedule
        key: nvidia.com/gpu
        operator: Exists
      volumes:
      - name: gangway-weights
        persistentVolumeClaim:
          claimName: models
      - configMap:
          name: authority
        name: authority
      - configMap:
          name: templates
        name: templates
  ttlSecondsAfterFinished: 2147483647
status: {}
