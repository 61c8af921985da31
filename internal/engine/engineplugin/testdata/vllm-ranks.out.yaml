- entryTemplate:
    spec:
      containers:
      - args:
        - --data-parallel-size=4
        - --data-parallel-hybrid-lb
        - --api-server-count=1
        - --served-model-name=org/model
        - --port=9000
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --distributed-timeout-seconds=1800
        - --data-parallel-size-local=2
        - --enable-prompt-tokens-details
        - --shutdown-timeout=20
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
        - name: VLLM_ENGINE_READY_TIMEOUT_S
          value: "3600"
        image: vllm/vllm-openai:v0.36.0
        name: vllm
        ports:
        - containerPort: 9000
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 9000
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources: {}
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /health
            port: 9000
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
        - --data-parallel-size=4
        - --data-parallel-hybrid-lb
        - --api-server-count=1
        - --served-model-name=org/model
        - --port=9000
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --distributed-timeout-seconds=1800
        - --data-parallel-size-local=2
        - --enable-prompt-tokens-details
        - --shutdown-timeout=20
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
        - name: VLLM_ENGINE_READY_TIMEOUT_S
          value: "3600"
        image: vllm/vllm-openai:v0.36.0
        name: vllm
        ports:
        - containerPort: 9000
          name: http
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 9000
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources: {}
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /health
            port: 9000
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
- entryTemplate:
    spec:
      containers:
      - args:
        - --data-parallel-size=4
        - --data-parallel-multi-port-external-lb
        - --enable-expert-parallel
        - --served-model-name=org/model
        - --port=8000
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --distributed-timeout-seconds=1800
        - --data-parallel-size-local=2
        - --enable-prompt-tokens-details
        - --shutdown-timeout=20
        - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_consumer"}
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
        name: vllm
        ports:
        - containerPort: 8000
          name: http
        - containerPort: 8001
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 9256
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources: {}
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /health
            port: 9256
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
  name: decode
  workerReplicas: 1
  workerTemplate:
    spec:
      containers:
      - args:
        - --data-parallel-size=4
        - --data-parallel-multi-port-external-lb
        - --enable-expert-parallel
        - --served-model-name=org/model
        - --port=8000
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --master-addr=$(ENTRY_ADDRESS)
        - --distributed-timeout-seconds=1800
        - --data-parallel-size-local=2
        - --enable-prompt-tokens-details
        - --shutdown-timeout=20
        - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_consumer"}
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
        name: vllm
        ports:
        - containerPort: 8000
          name: http
        - containerPort: 8001
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 9256
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources: {}
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /health
            port: 9256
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
