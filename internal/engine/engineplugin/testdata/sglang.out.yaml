- entryTemplate:
    spec:
      containers:
      - args:
        - --served-model-name=org/model
        - --port=30000
        - --host=0.0.0.0
        - --enable-cache-report
        - --enable-metrics
        - --disaggregation-mode=prefill
        - --disaggregation-transfer-backend=mooncake_tcp
        command:
        - sglang
        - serve
        - $(MODEL_PATH)
        env:
        - name: MC_TCP_MAX_QUEUED_TRANSFERS_PER_PEER
          value: "65535"
        - name: SGLANG_MOONCAKE_MAX_TRANSFER_BATCH_INDICES
          value: "64"
        image: lmsysorg/sglang:v1.0.1
        name: sglang
        ports:
        - containerPort: 30000
          name: http
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 30000
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 10
        resources: {}
        startupProbe:
          failureThreshold: 1800
          httpGet:
            path: /health
            port: 30000
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 10
        volumeMounts:
        - mountPath: /dev/shm
          name: dshm
      enableServiceLinks: false
      terminationGracePeriodSeconds: 130
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
  name: prefill
- entryTemplate:
    spec:
      containers:
      - args:
        - --tensor-parallel-size
        - "2"
        - --nccl-init-addr
        - $(ENTRY_ADDRESS):5000
        - --served-model-name=org/model
        - --port=30000
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --dist-timeout=1800
        - --host=0.0.0.0
        - --enable-cache-report
        - --enable-metrics
        - --disaggregation-mode=decode
        - --disaggregation-transfer-backend=mooncake
        command:
        - python3
        - -m
        - sglang.launch_server
        - --model-path=$(MODEL_PATH)
        image: lmsysorg/sglang:v1.0.1
        name: sglang
        ports:
        - containerPort: 30000
          name: http
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health
            port: 30000
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 10
        resources:
          limits:
            rdma/ib: "1"
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /health
            port: 30000
            scheme: HTTP
          periodSeconds: 1
          successThreshold: 1
          timeoutSeconds: 10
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
        - --tensor-parallel-size
        - "2"
        - --nccl-init-addr
        - $(ENTRY_ADDRESS):5000
        - --served-model-name=org/model
        - --nnodes=$(GROUP_SIZE)
        - --node-rank=$(WORKER_INDEX)
        - --dist-timeout=1800
        - --host=0.0.0.0
        - --enable-cache-report
        - --enable-metrics
        - --disaggregation-mode=decode
        - --disaggregation-transfer-backend=mooncake
        command:
        - python3
        - -m
        - sglang.launch_server
        - --model-path=$(MODEL_PATH)
        image: lmsysorg/sglang:v1.0.1
        name: worker
        resources:
          limits:
            rdma/ib: "1"
        volumeMounts:
        - mountPath: /dev/shm
          name: dshm
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
