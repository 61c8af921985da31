- entryTemplate:
    spec:
      containers:
      - args:
        - org/model
        - --port=8000
        - --enable-prompt-tokens-details
        - --shutdown-timeout=120
        - --kv-transfer-config={"kv_connector":"NixlConnector","kv_role":"kv_producer","kv_connector_extra_config":{"backends":["LIBFABRIC"]}}
        command:
        - vllm
        - serve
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
        resources:
          limits:
            vpc.amazonaws.com/efa: "4"
        startupProbe:
          failureThreshold: 1800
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
      dnsPolicy: ClusterFirstWithHostNet
      enableServiceLinks: false
      hostNetwork: true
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
        - org/model
        - --data-parallel-size=2
        - --kv-transfer-config.kv_connector_extra_config.kv_lease_duration=60
        - --port=8000
        - --enable-prompt-tokens-details
        - --shutdown-timeout=120
        - --kv-transfer-config.kv_connector=NixlConnector
        - --kv-transfer-config.kv_role=kv_consumer
        - --kv-transfer-config.kv_connector_extra_config.backends=["LIBFABRIC"]
        command:
        - vllm
        - serve
        env:
        - name: VLLM_NIXL_SIDE_CHANNEL_HOST
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: status.podIP
        - name: USER
          value: vllm
        - name: XDG_CACHE_HOME
          value: /var/cache/vllm
        - name: HOME
          value: /var/cache/vllm
        - name: VLLM_ENGINE_READY_TIMEOUT_S
          value: "3600"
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
        resources:
          limits:
            vpc.amazonaws.com/efa: "4"
        startupProbe:
          failureThreshold: 1800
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
        - mountPath: /var/cache/vllm
          name: vllm-cache
      enableServiceLinks: false
      securityContext:
        runAsUser: 1000
      terminationGracePeriodSeconds: 130
      volumes:
      - emptyDir:
          medium: Memory
        name: dshm
      - emptyDir: {}
        name: vllm-cache
  name: decode
