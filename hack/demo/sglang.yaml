# The first model of the demo with ENGINE=sglang. hack/demo/answer.sh links the weights, and replaces REPOSITORY.
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata: {name: assistant}
spec:
  gatewayRef: {name: llm, sectionName: http, host: assistant.example.local, paths: [/v1]}
  rolloutStrategy:
    rollingUpdateConfiguration: {maxSurge: 1, maxUnavailable: 0}
  template:
    roles:
    - name: server
      replicas: 1
      entryTemplate:
        spec:
          containers:
          - name: sglang
            image: lmsysorg/sglang:v1.0.1
            command: [sglang, serve, /weights]
            args: [--served-model-name=assistant, --host=0.0.0.0]
            ports: [{name: http, containerPort: 30000}]
            readinessProbe: {httpGet: {path: /health, port: http}, timeoutSeconds: 10}
            resources: {limits: {nvidia.com/gpu: 1}}
            volumeMounts: [{name: weights, mountPath: /weights, readOnly: true}]
          volumes: [{name: weights, hostPath: {path: "REPOSITORY/.cluster/weights"}}]
