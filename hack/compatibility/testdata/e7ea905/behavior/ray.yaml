# Written by hack/record-release.sh
answers: null
objects:
  Pod llama-ray-0-server-0-0:
    annotations:
      scheduling.k8s.io/group-name: llama-ray-0
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: llama-ray-0
      modelserving.volcano.sh/name: llama-ray
      modelserving.volcano.sh/revision: 8676b65569
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 7d46c6c977
    spec:
      containers:
      - args:
        - |
          ray start --head --port=6379
          nodes='import ray; ray.init("auto", log_to_driver=False); print(sum(n["Alive"] for n in ray.nodes()))'
          until [[ $(python3 -c "$nodes" | tail -n 1) == "$GROUP_SIZE" ]]; do sleep 5; done
          exec vllm serve /models/llama-405b --served-model-name=llama \
            --enable-auto-tool-choice --tool-call-parser=llama3_json \
            --tensor-parallel-size=8 --pipeline-parallel-size=2 --distributed-executor-backend=ray
        command:
        - bash
        - -c
        env:
        - name: ENTRY_ADDRESS
          value: llama-ray-0-server-0-0.ray
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/vllm-ray:v0.36.0
        imagePullPolicy: IfNotPresent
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
            memory: 500Gi
            nvidia.com/gpu: "8"
          requests:
            cpu: "32"
            memory: 500Gi
            nvidia.com/gpu: "8"
        startupProbe:
          failureThreshold: 360
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /models
          name: models
          readOnly: true
        - mountPath: /dev/shm
          name: shm
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
      volumes:
      - name: models
        persistentVolumeClaim:
          claimName: models
          readOnly: true
      - emptyDir:
          medium: Memory
          sizeLimit: 16Gi
        name: shm
  Pod llama-ray-0-server-0-1:
    annotations:
      scheduling.k8s.io/group-name: llama-ray-0
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/group-name: llama-ray-0
      modelserving.volcano.sh/name: llama-ray
      modelserving.volcano.sh/revision: 8676b65569
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 7d46c6c977
    spec:
      containers:
      - args:
        - until ray start --address="$ENTRY_ADDRESS:6379" --block; do sleep 5; done
        command:
        - bash
        - -c
        env:
        - name: ENTRY_ADDRESS
          value: llama-ray-0-server-0-0.ray
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        image: registry.example/vllm-ray:v0.36.0
        imagePullPolicy: IfNotPresent
        name: vllm
        resources:
          limits:
            memory: 500Gi
            nvidia.com/gpu: "8"
          requests:
            cpu: "32"
            memory: 500Gi
            nvidia.com/gpu: "8"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /models
          name: models
          readOnly: true
        - mountPath: /dev/shm
          name: shm
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
      volumes:
      - name: models
        persistentVolumeClaim:
          claimName: models
          readOnly: true
      - emptyDir:
          medium: Memory
          sizeLimit: 16Gi
        name: shm
  Pod llama-ray-1-server-0-0:
    annotations:
      scheduling.k8s.io/group-name: llama-ray-1
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: llama-ray-1
      modelserving.volcano.sh/name: llama-ray
      modelserving.volcano.sh/revision: 8676b65569
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 7d46c6c977
    spec:
      containers:
      - args:
        - |
          ray start --head --port=6379
          nodes='import ray; ray.init("auto", log_to_driver=False); print(sum(n["Alive"] for n in ray.nodes()))'
          until [[ $(python3 -c "$nodes" | tail -n 1) == "$GROUP_SIZE" ]]; do sleep 5; done
          exec vllm serve /models/llama-405b --served-model-name=llama \
            --enable-auto-tool-choice --tool-call-parser=llama3_json \
            --tensor-parallel-size=8 --pipeline-parallel-size=2 --distributed-executor-backend=ray
        command:
        - bash
        - -c
        env:
        - name: ENTRY_ADDRESS
          value: llama-ray-1-server-0-0.ray
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/vllm-ray:v0.36.0
        imagePullPolicy: IfNotPresent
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
            memory: 500Gi
            nvidia.com/gpu: "8"
          requests:
            cpu: "32"
            memory: 500Gi
            nvidia.com/gpu: "8"
        startupProbe:
          failureThreshold: 360
          httpGet:
            path: /health
            port: http
            scheme: HTTP
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 1
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /models
          name: models
          readOnly: true
        - mountPath: /dev/shm
          name: shm
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
      volumes:
      - name: models
        persistentVolumeClaim:
          claimName: models
          readOnly: true
      - emptyDir:
          medium: Memory
          sizeLimit: 16Gi
        name: shm
  Pod llama-ray-1-server-0-1:
    annotations:
      scheduling.k8s.io/group-name: llama-ray-1
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/group-name: llama-ray-1
      modelserving.volcano.sh/name: llama-ray
      modelserving.volcano.sh/revision: 8676b65569
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: 7d46c6c977
    spec:
      containers:
      - args:
        - until ray start --address="$ENTRY_ADDRESS:6379" --block; do sleep 5; done
        command:
        - bash
        - -c
        env:
        - name: ENTRY_ADDRESS
          value: llama-ray-1-server-0-0.ray
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        image: registry.example/vllm-ray:v0.36.0
        imagePullPolicy: IfNotPresent
        name: vllm
        resources:
          limits:
            memory: 500Gi
            nvidia.com/gpu: "8"
          requests:
            cpu: "32"
            memory: 500Gi
            nvidia.com/gpu: "8"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /models
          name: models
          readOnly: true
        - mountPath: /dev/shm
          name: shm
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: volcano
      securityContext: {}
      terminationGracePeriodSeconds: 30
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 300
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 300
      volumes:
      - name: models
        persistentVolumeClaim:
          claimName: models
          readOnly: true
      - emptyDir:
          medium: Memory
          sizeLimit: 16Gi
        name: shm
  PodGroup llama-ray-0:
    annotations:
      scheduling.k8s.io/group-name: llama-ray
    labels:
      modelinfer.volcano.sh/name: llama-ray-0
      modelserving.volcano.sh/group-name: llama-ray-0
      modelserving.volcano.sh/name: llama-ray
      modelserving.volcano.sh/revision: 8676b65569
    spec:
      minMember: 2
      minResources:
        cpu: "64"
        memory: 1000Gi
        nvidia.com/gpu: "16"
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: llama-ray
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 2
  PodGroup llama-ray-1:
    annotations:
      scheduling.k8s.io/group-name: llama-ray
    labels:
      modelinfer.volcano.sh/name: llama-ray-1
      modelserving.volcano.sh/group-name: llama-ray-1
      modelserving.volcano.sh/name: llama-ray
      modelserving.volcano.sh/revision: 8676b65569
    spec:
      minMember: 2
      minResources:
        cpu: "64"
        memory: 1000Gi
        nvidia.com/gpu: "16"
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: llama-ray
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 2
  Service llama-ray-0-server-0-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: llama-ray-0
      modelserving.volcano.sh/name: llama-ray
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: llama-ray-0
        modelserving.volcano.sh/name: llama-ray
        modelserving.volcano.sh/role: server
        modelserving.volcano.sh/role-id: server-0
      sessionAffinity: None
      type: ClusterIP
  Service llama-ray-1-server-0-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: llama-ray-1
      modelserving.volcano.sh/name: llama-ray
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: llama-ray-1
        modelserving.volcano.sh/name: llama-ray
        modelserving.volcano.sh/role: server
        modelserving.volcano.sh/role-id: server-0
      sessionAffinity: None
      type: ClusterIP
