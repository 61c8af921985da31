# Written by hack/record-release.sh
answers: null
objects:
  Deployment coder:
    annotations:
      gangway.dev/pod-defaults: "10"
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: coder
    spec:
      progressDeadlineSeconds: 3000
      replicas: 1
      revisionHistoryLimit: 10
      selector:
        matchLabels:
          gangway.dev/vllmservice: coder
      strategy:
        rollingUpdate:
          maxSurge: 1
          maxUnavailable: 0
        type: RollingUpdate
      template:
        metadata:
          labels:
            gangway.dev/vllmservice: coder
        spec:
          containers:
          - args:
            - Qwen/Qwen3-8B
            - --served-model-name
            - coder
            - --port
            - "8000"
            - --enable-prompt-tokens-details
            - --dtype
            - auto
            - --max-model-len
            - "32768"
            - --max-num-seqs
            - "32"
            - --shutdown-timeout
            - "120"
            - --enable-auto-tool-choice
            - --tool-call-parser=hermes
            - --reasoning-parser=qwen3
            env:
            - name: XDG_CACHE_HOME
              value: /var/cache/vllm
            - name: GANGWAY_POD_IP
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: status.podIP
            image: vllm/vllm-openai:v0.36.0
            imagePullPolicy: IfNotPresent
            lifecycle:
              preStop:
                exec:
                  command:
                  - python3
                  - -c
                  - |
                    """Gangway: delay SIGTERM until vLLM has no open requests."""

                    import http.client
                    import os
                    import sys
                    import time

                    OPEN = ("vllm:num_requests_running", "vllm:num_requests_waiting")
                    WORK = (
                        "vllm:generation_tokens_total",
                        "vllm:prompt_tokens_total",
                        "vllm:kv_cache_usage_perc",
                        "vllm:gpu_cache_usage_perc",
                    )


                    def read_metrics(port: int) -> list[str]:
                        server = http.client.HTTPConnection(os.environ["GANGWAY_POD_IP"], port, timeout=5)
                        server.request("GET", "/metrics")
                        return server.getresponse().read().decode().splitlines()


                    def drain(port: int, min_seconds: int, max_seconds: int, frozen_seconds: int) -> None:
                        deadline = time.monotonic() + max_seconds
                        time.sleep(min_seconds)
                        last_work, last_progress = None, time.monotonic()
                        while time.monotonic() < min(deadline, last_progress + frozen_seconds):
                            try:
                                lines = read_metrics(port)
                            except ConnectionRefusedError:
                                return  # It still loads, or has ended.
                            except (OSError, http.client.HTTPException):
                                time.sleep(1)  # It may only be busy.
                                continue
                            time.sleep(1)  # This also lets the last tokens reach their clients.
                            if not any(float(line.split()[-1]) for line in lines if line.startswith(OPEN)):
                                return
                            work = [line for line in lines if line.startswith(WORK)]
                            if work != last_work:
                                last_work, last_progress = work, time.monotonic()


                    drain(*map(int, sys.argv[1:]))
                  - "8000"
                  - "5"
                  - "600"
                  - "60"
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
                nvidia.com/gpu: "1"
              requests:
                cpu: "2"
                memory: 16Gi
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
            - mountPath: /dev/shm
              name: dshm
            - mountPath: /var/cache/vllm
              name: vllm-cache
          dnsPolicy: ClusterFirst
          enableServiceLinks: false
          restartPolicy: Always
          schedulerName: default-scheduler
          securityContext: {}
          terminationGracePeriodSeconds: 730
          volumes:
          - name: vllm-cache
            persistentVolumeClaim:
              claimName: models
          - emptyDir:
              medium: Memory
            name: dshm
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
            - --node=production/llm/$(POD_NAME)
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
  HTTPRoute coder:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: coder
    spec:
      hostnames:
      - llm.example.com
      parentRefs:
      - group: gateway.networking.k8s.io
        kind: Gateway
        name: llm
        namespace: production
        sectionName: https
      rules:
      - backendRefs:
        - group: ""
          kind: Service
          name: coder
          port: 8000
          weight: 1
        matches:
        - headers:
          - name: X-Gateway-Model-Name
            type: Exact
            value: coder
          path:
            type: PathPrefix
            value: /v1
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
  Service coder:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      gangway.dev/vllmservice: coder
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
        gangway.dev/vllmservice: coder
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
      - name: tcp-443
        port: 443
        protocol: TCP
        targetPort: 443
      - name: tcp-28080
        port: 28080
        protocol: TCP
        targetPort: 28080
      selector:
        gateway.networking.k8s.io/gateway-class-name: gangway
        gateway.networking.k8s.io/gateway-name: llm
      sessionAffinity: None
      type: LoadBalancer
