# Two copies of a model from the claim named models, each with vLLM and Ray on two nodes. The entry Pod starts Ray and waits
# until all Pods have joined. The vLLM image does not include Ray, so build your own:
#
#   FROM vllm/vllm-openai:v0.36.0
#   RUN uv pip install --system "ray[cgraph]==2.60.0"
apiVersion: workload.serving.volcano.sh/v1alpha1
kind: ModelServing
metadata:
  name: llama-ray
spec:
  replicas: 2
  template:
    roles:
    - name: server
      workerReplicas: 1
      entryTemplate:
        spec:
          containers:
          - name: vllm
            image: registry.example/vllm-ray:v0.36.0
            command: [bash, -c]
            args:
            - |
              ray start --head --port=6379
              nodes='import ray; ray.init("auto", log_to_driver=False); print(sum(n["Alive"] for n in ray.nodes()))'
              until [[ $(python3 -c "$nodes" | tail -n 1) == "$GROUP_SIZE" ]]; do sleep 5; done
              exec vllm serve /models/llama-405b --served-model-name=llama \
                --enable-auto-tool-choice --tool-call-parser=llama3_json \
                --tensor-parallel-size=8 --pipeline-parallel-size=2 --distributed-executor-backend=ray
            ports:
            - {name: http, containerPort: 8000}
            startupProbe:
              httpGet: {path: /health, port: http}
              periodSeconds: 10
              failureThreshold: 360
            readinessProbe:
              httpGet: {path: /health, port: http}
              timeoutSeconds: 5
            resources: &resources
              requests: {cpu: "32", memory: 500Gi}
              limits: {memory: 500Gi, nvidia.com/gpu: "8"}
            volumeMounts: &mounts
            - {name: models, mountPath: /models, readOnly: true}
            - {name: shm, mountPath: /dev/shm}
          volumes: &volumes
          - name: models
            persistentVolumeClaim: {claimName: models, readOnly: true}
          - name: shm
            emptyDir: {medium: Memory, sizeLimit: 16Gi}
      workerTemplate:
        spec:
          containers:
          - name: vllm
            image: registry.example/vllm-ray:v0.36.0
            command: [bash, -c]
            args:
            - until ray start --address="$ENTRY_ADDRESS:6379" --block; do sleep 5; done
            resources: *resources
            volumeMounts: *mounts
          volumes: *volumes
