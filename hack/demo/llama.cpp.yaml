# The first model of the demo. hack/demo/answer.sh links the weights, and completes their path.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: assistant}
spec:
  schedulerName: default-scheduler # One Pod needs no gang.
  gatewayRef: {name: llm, sectionName: http, host: assistant.example.local, paths: [/v1], drainSeconds: 5}
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: server
      replicas: 1
      entryTemplate:
        spec:
          containers:
          - name: server
            image: ghcr.io/ggml-org/llama.cpp:server
            args: [--model, /weights, --alias, assistant, --ctx-size, "4096", --threads, "1"]
            ports: [{name: http, containerPort: 8080}]
            readinessProbe: {httpGet: {path: /health, port: http}, timeoutSeconds: 5}
            resources: {requests: {cpu: 500m, memory: 512Mi}}
            volumeMounts: [{name: weights, mountPath: /weights, readOnly: true}]
          volumes: [{name: weights, hostPath: {path: "REPOSITORY/.cluster/weights"}}]
