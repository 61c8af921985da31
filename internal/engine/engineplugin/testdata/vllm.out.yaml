- entryTemplate:
    spec:
      containers:
      - args:
        - --tensor-parallel-size=16
        - --served-model-name
        - chat
        - org/model
        - --port=8000
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --distributed-timeout-seconds=1800
        - --enable-prompt-tokens-details
        - --shutdown-timeout=20
        - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}
        command:
        - vllm
        - serve
        - $(MODEL_PATH)
        env:
        - name: VLLM_NIXL_SIDE_CHANNEL_HOST
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        image: vllm/vllm-openai:v0.36.0
        name: vllm
        ports:
        - containerPort: 8000
          name: http
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 8000
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources: {}
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /health
            port: 8000
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
        volumeMounts:
        - mountPath: /dev/shm
          name: dshm
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
  name: prefill
  workerReplicas: 1
  workerTemplate:
    spec:
      containers:
      - args:
        - --tensor-parallel-size=16
        - --served-model-name
        - chat
        - org/model
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --headless
        - --distributed-timeout-seconds=1800
        - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer"}
        command:
        - sh
        - -c
        - until getent hosts "$ENTRY_ADDRESS"; do sleep 2; done; exec "$@"
        - wait-for-entry
        - vllm
        - serve
        - $(MODEL_PATH)
        env:
        - name: VLLM_NIXL_SIDE_CHANNEL_HOST
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        image: vllm/vllm-openai:v0.36.0
        name: vllm
        resources: {}
        volumeMounts:
        - mountPath: /dev/shm
          name: dshm
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
- entryTemplate:
    spec:
      containers:
      - image: exporter
        name: exporter
        ports:
        - containerPort: 9400
          name: http
        resources: {}
      - args:
        - -tp
        - "2"
        - -n
        - "2"
        - --api-server-count=2
        - --kv_transfer_config.kv_role
        - kv_both
        - --served-model-name
        - chat
        - org/model
        - --port=8200
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --distributed-timeout-seconds=1800
        - --enable-prompt-tokens-details
        - --shutdown-timeout=50
        - --kv-transfer-config.kv_connector=NixlConnector
        command:
        - vllm
        - serve
        - $(MODEL_PATH)
        env:
        - name: VLLM_NIXL_SIDE_CHANNEL_HOST
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: VLLM_ENGINE_READY_TIMEOUT_S
          value: "3600"
        image: vllm/vllm-openai:v0.36.0
        name: server
        ports:
        - containerPort: 8200
        readinessProbe:
          httpGet:
            path: /v1/models
            port: 8200
        resources: {}
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /v1/models
            port: 8200
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 5
      enableServiceLinks: false
      hostIPC: true
      terminationGracePeriodSeconds: 60
  name: decode
  workerReplicas: 1
  workerTemplate:
    spec:
      containers:
      - image: exporter
        name: exporter
        ports:
        - containerPort: 9400
          name: http
        resources: {}
      - args:
        - -tp
        - "2"
        - -n
        - "2"
        - --api-server-count=2
        - --kv_transfer_config.kv_role
        - kv_both
        - --served-model-name
        - chat
        - org/model
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --headless
        - --distributed-timeout-seconds=1800
        - --kv-transfer-config.kv_connector=NixlConnector
        - --api-server-count=0
        command:
        - sh
        - -c
        - until getent hosts "$ENTRY_ADDRESS"; do sleep 2; done; exec "$@"
        - wait-for-entry
        - vllm
        - serve
        - $(MODEL_PATH)
        env:
        - name: VLLM_NIXL_SIDE_CHANNEL_HOST
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: VLLM_ENGINE_READY_TIMEOUT_S
          value: "3600"
        image: vllm/vllm-openai:v0.36.0
        name: server
        resources: {}
      enableServiceLinks: false
      hostIPC: true
      terminationGracePeriodSeconds: 60
- entryTemplate:
    spec:
      containers:
      - image: router
        name: router
        resources: {}
  name: router
