# On the local cluster, a fake engine stands in for this image.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: echo}
spec:
  minReadySeconds: 60
  gatewayRef: {name: llm, sectionName: http, host: echo.example.local, paths: [/v1], drainSeconds: 1}
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: server
      entryTemplate:
        spec:
          containers:
          - name: server
            image: registry.example/llm:1
            args: [--model, echo]
            env: [{name: MODELSERVER_FAIL_CHATS, value: "0"}]
            ports: [{name: http, containerPort: 8000}]
            readinessProbe: {httpGet: {path: /health, port: http}, periodSeconds: 1, timeoutSeconds: 5}
            resources: {requests: {cpu: 100m, memory: 64Mi}}
