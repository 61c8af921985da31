# Written by hack/record-release.sh
answers: null
objects:
  Pod gang-kubernetes-0-decode-0-0:
    annotations: null
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: gang-kubernetes-0
      modelserving.volcano.sh/name: gang-kubernetes
      modelserving.volcano.sh/revision: d58f64885
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-0
      modelserving.volcano.sh/role-template-hash: 7b89f9df95
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: gang-kubernetes-0-decode-0-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources:
          limits:
            nvidia.com/gpu: "1"
          requests:
            cpu: "1"
            memory: 1Gi
            nvidia.com/gpu: "1"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: default-scheduler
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
  Pod gang-kubernetes-0-decode-1-0:
    annotations: null
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: gang-kubernetes-0
      modelserving.volcano.sh/name: gang-kubernetes
      modelserving.volcano.sh/revision: d58f64885
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-1
      modelserving.volcano.sh/role-template-hash: 7b89f9df95
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: gang-kubernetes-0-decode-1-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources:
          limits:
            nvidia.com/gpu: "1"
          requests:
            cpu: "1"
            memory: 1Gi
            nvidia.com/gpu: "1"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: default-scheduler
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
  Pod gang-kubernetes-0-prefill-0-0:
    annotations: null
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: gang-kubernetes-0
      modelserving.volcano.sh/name: gang-kubernetes
      modelserving.volcano.sh/revision: d58f64885
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-0
      modelserving.volcano.sh/role-template-hash: 7b89f9df95
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: gang-kubernetes-0-prefill-0-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources:
          limits:
            nvidia.com/gpu: "1"
          requests:
            cpu: "1"
            memory: 1Gi
            nvidia.com/gpu: "1"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: default-scheduler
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
  Pod gang-kubernetes-0-prefill-1-0:
    annotations: null
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: gang-kubernetes-0
      modelserving.volcano.sh/name: gang-kubernetes
      modelserving.volcano.sh/revision: d58f64885
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-1
      modelserving.volcano.sh/role-template-hash: 7b89f9df95
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: gang-kubernetes-0-prefill-1-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources:
          limits:
            nvidia.com/gpu: "1"
          requests:
            cpu: "1"
            memory: 1Gi
            nvidia.com/gpu: "1"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
      dnsPolicy: ClusterFirst
      enableServiceLinks: true
      preemptionPolicy: PreemptLowerPriority
      priority: 0
      restartPolicy: Always
      schedulerName: default-scheduler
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
  Pod gang-queue-0-decode-0-0:
    annotations:
      scheduling.k8s.io/group-name: gang-queue-0
      volcano.sh/task-spec: decode
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: gang-queue-0
      modelserving.volcano.sh/name: gang-queue
      modelserving.volcano.sh/revision: 87d777c84
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-0
      modelserving.volcano.sh/role-template-hash: 7b5bc5fd7b
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: gang-queue-0-decode-0-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources:
          limits:
            nvidia.com/gpu: "1"
          requests:
            cpu: "1"
            memory: 1Gi
            nvidia.com/gpu: "1"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod gang-queue-0-decode-1-0:
    annotations:
      scheduling.k8s.io/group-name: gang-queue-0
      volcano.sh/task-spec: decode
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: gang-queue-0
      modelserving.volcano.sh/name: gang-queue
      modelserving.volcano.sh/revision: 87d777c84
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-1
      modelserving.volcano.sh/role-template-hash: 7b5bc5fd7b
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: gang-queue-0-decode-1-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources:
          limits:
            nvidia.com/gpu: "1"
          requests:
            cpu: "1"
            memory: 1Gi
            nvidia.com/gpu: "1"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod gang-queue-0-prefill-0-0:
    annotations:
      scheduling.k8s.io/group-name: gang-queue-0
      volcano.sh/task-spec: prefill
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: gang-queue-0
      modelserving.volcano.sh/name: gang-queue
      modelserving.volcano.sh/revision: 87d777c84
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-0
      modelserving.volcano.sh/role-template-hash: 7b5bc5fd7b
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: gang-queue-0-prefill-0-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources:
          limits:
            nvidia.com/gpu: "1"
          requests:
            cpu: "1"
            memory: 1Gi
            nvidia.com/gpu: "1"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod gang-queue-0-prefill-1-0:
    annotations:
      scheduling.k8s.io/group-name: gang-queue-0
      volcano.sh/task-spec: prefill
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: gang-queue-0
      modelserving.volcano.sh/name: gang-queue
      modelserving.volcano.sh/revision: 87d777c84
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-1
      modelserving.volcano.sh/role-template-hash: 7b5bc5fd7b
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: gang-queue-0-prefill-1-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources:
          limits:
            nvidia.com/gpu: "1"
          requests:
            cpu: "1"
            memory: 1Gi
            nvidia.com/gpu: "1"
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod recovery-group-0-server-0-0:
    annotations:
      scheduling.k8s.io/group-name: recovery-group-0
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: recovery-group-0
      modelserving.volcano.sh/name: recovery-group
      modelserving.volcano.sh/revision: 547c7d89f6
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: recovery-group-0-server-0-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod recovery-group-0-server-0-1:
    annotations:
      scheduling.k8s.io/group-name: recovery-group-0
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/group-name: recovery-group-0
      modelserving.volcano.sh/name: recovery-group
      modelserving.volcano.sh/revision: 547c7d89f6
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: recovery-group-0-server-0-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod rollout-canary-0-server-0-0:
    annotations:
      scheduling.k8s.io/group-name: rollout-canary-0
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: rollout-canary-0
      modelserving.volcano.sh/name: rollout-canary
      modelserving.volcano.sh/revision: 66674749dd
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: "5584599584"
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: rollout-canary-0-server-0-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod rollout-canary-1-server-0-0:
    annotations:
      scheduling.k8s.io/group-name: rollout-canary-1
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: rollout-canary-1
      modelserving.volcano.sh/name: rollout-canary
      modelserving.volcano.sh/revision: 66674749dd
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: "5584599584"
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: rollout-canary-1-server-0-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod rollout-canary-2-server-0-0:
    annotations:
      scheduling.k8s.io/group-name: rollout-canary-2
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: rollout-canary-2
      modelserving.volcano.sh/name: rollout-canary
      modelserving.volcano.sh/revision: 66674749dd
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: "5584599584"
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: rollout-canary-2-server-0-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod rollout-canary-3-server-0-0:
    annotations:
      scheduling.k8s.io/group-name: rollout-canary-3
      volcano.sh/task-spec: server
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: rollout-canary-3
      modelserving.volcano.sh/name: rollout-canary
      modelserving.volcano.sh/revision: 66674749dd
      modelserving.volcano.sh/role: server
      modelserving.volcano.sh/role-id: server-0
      modelserving.volcano.sh/role-template-hash: "5584599584"
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: rollout-canary-3-server-0-0.without-gateway
        - name: GROUP_SIZE
          value: "1"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-decode-0-0:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: decode
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-0
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-decode-0-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-decode-0-1:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: decode
    labels:
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-0
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-decode-0-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-decode-1-0:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: decode
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-1
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-decode-1-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-decode-1-1:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: decode
    labels:
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-1
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-decode-1-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-decode-2-0:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: decode
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-2
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-decode-2-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-decode-2-1:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: decode
    labels:
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-2
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-decode-2-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-decode-3-0:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: decode
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-3
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-decode-3-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-decode-3-1:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: decode
    labels:
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-3
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-decode-3-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-prefill-0-0:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: prefill
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-0
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-prefill-0-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-prefill-0-1:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: prefill
    labels:
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-0
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-prefill-0-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-prefill-1-0:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: prefill
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-1
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-prefill-1-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-prefill-1-1:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: prefill
    labels:
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-1
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-prefill-1-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-prefill-2-0:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: prefill
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-2
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-prefill-2-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-prefill-2-1:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: prefill
    labels:
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-2
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-prefill-2-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-prefill-3-0:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: prefill
    labels:
      modelserving.volcano.sh/entry: "true"
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-3
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-prefill-3-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "0"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        ports:
        - containerPort: 8000
          protocol: TCP
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  Pod sample-0-prefill-3-1:
    annotations:
      scheduling.k8s.io/group-name: sample-0
      volcano.sh/task-spec: prefill
    labels:
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-3
      modelserving.volcano.sh/role-template-hash: d87fc4564
    spec:
      containers:
      - env:
        - name: ENTRY_ADDRESS
          value: sample-0-prefill-3-0.without-gateway
        - name: GROUP_SIZE
          value: "2"
        - name: WORKER_INDEX
          value: "1"
        image: registry.example/llm:1
        imagePullPolicy: IfNotPresent
        name: server
        resources: {}
        terminationMessagePath: /dev/termination-log
        terminationMessagePolicy: FallbackToLogsOnError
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
  PodGroup gang-queue-0:
    annotations:
      scheduling.k8s.io/group-name: gang-queue
    labels:
      modelinfer.volcano.sh/name: gang-queue-0
      modelserving.volcano.sh/group-name: gang-queue-0
      modelserving.volcano.sh/name: gang-queue
      modelserving.volcano.sh/revision: 87d777c84
    spec:
      minMember: 2
      minResources:
        cpu: "2"
        memory: 2Gi
        nvidia.com/gpu: "2"
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: gang-queue
            modelserving.volcano.sh/role: prefill
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: prefill
        subGroupSize: 1
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: gang-queue
            modelserving.volcano.sh/role: decode
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: decode
        subGroupSize: 1
  PodGroup recovery-group-0:
    annotations:
      scheduling.k8s.io/group-name: recovery-group
    labels:
      modelinfer.volcano.sh/name: recovery-group-0
      modelserving.volcano.sh/group-name: recovery-group-0
      modelserving.volcano.sh/name: recovery-group
      modelserving.volcano.sh/revision: 547c7d89f6
    spec:
      minMember: 2
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: recovery-group
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 2
  PodGroup rollout-canary-0:
    annotations:
      scheduling.k8s.io/group-name: rollout-canary
    labels:
      modelinfer.volcano.sh/name: rollout-canary-0
      modelserving.volcano.sh/group-name: rollout-canary-0
      modelserving.volcano.sh/name: rollout-canary
      modelserving.volcano.sh/revision: 66674749dd
    spec:
      minMember: 1
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: rollout-canary
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  PodGroup rollout-canary-1:
    annotations:
      scheduling.k8s.io/group-name: rollout-canary
    labels:
      modelinfer.volcano.sh/name: rollout-canary-1
      modelserving.volcano.sh/group-name: rollout-canary-1
      modelserving.volcano.sh/name: rollout-canary
      modelserving.volcano.sh/revision: 66674749dd
    spec:
      minMember: 1
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: rollout-canary
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  PodGroup rollout-canary-2:
    annotations:
      scheduling.k8s.io/group-name: rollout-canary
    labels:
      modelinfer.volcano.sh/name: rollout-canary-2
      modelserving.volcano.sh/group-name: rollout-canary-2
      modelserving.volcano.sh/name: rollout-canary
      modelserving.volcano.sh/revision: 66674749dd
    spec:
      minMember: 1
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: rollout-canary
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  PodGroup rollout-canary-3:
    annotations:
      scheduling.k8s.io/group-name: rollout-canary
    labels:
      modelinfer.volcano.sh/name: rollout-canary-3
      modelserving.volcano.sh/group-name: rollout-canary-3
      modelserving.volcano.sh/name: rollout-canary
      modelserving.volcano.sh/revision: 66674749dd
    spec:
      minMember: 1
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: rollout-canary
            modelserving.volcano.sh/role: server
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 1
        name: server
        subGroupSize: 1
  PodGroup sample-0:
    annotations:
      scheduling.k8s.io/group-name: sample
    labels:
      modelinfer.volcano.sh/name: sample-0
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/revision: 6d76d4547d
    spec:
      minMember: 8
      queue: default
      subGroupPolicy:
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: sample
            modelserving.volcano.sh/role: prefill
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 2
        name: prefill
        subGroupSize: 2
      - labelSelector:
          matchLabels:
            modelserving.volcano.sh/name: sample
            modelserving.volcano.sh/role: decode
        matchLabelKeys:
        - modelserving.volcano.sh/role-id
        minSubGroups: 2
        name: decode
        subGroupSize: 2
  Service recovery-group-0-server-0-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: recovery-group-0
      modelserving.volcano.sh/name: recovery-group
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
        modelserving.volcano.sh/group-name: recovery-group-0
        modelserving.volcano.sh/name: recovery-group
        modelserving.volcano.sh/role: server
        modelserving.volcano.sh/role-id: server-0
      sessionAffinity: None
      type: ClusterIP
  Service sample-0-decode-0-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-0
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: sample-0
        modelserving.volcano.sh/name: sample
        modelserving.volcano.sh/role: decode
        modelserving.volcano.sh/role-id: decode-0
      sessionAffinity: None
      type: ClusterIP
  Service sample-0-decode-1-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-1
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: sample-0
        modelserving.volcano.sh/name: sample
        modelserving.volcano.sh/role: decode
        modelserving.volcano.sh/role-id: decode-1
      sessionAffinity: None
      type: ClusterIP
  Service sample-0-decode-2-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-2
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: sample-0
        modelserving.volcano.sh/name: sample
        modelserving.volcano.sh/role: decode
        modelserving.volcano.sh/role-id: decode-2
      sessionAffinity: None
      type: ClusterIP
  Service sample-0-decode-3-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/role: decode
      modelserving.volcano.sh/role-id: decode-3
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: sample-0
        modelserving.volcano.sh/name: sample
        modelserving.volcano.sh/role: decode
        modelserving.volcano.sh/role-id: decode-3
      sessionAffinity: None
      type: ClusterIP
  Service sample-0-prefill-0-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-0
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: sample-0
        modelserving.volcano.sh/name: sample
        modelserving.volcano.sh/role: prefill
        modelserving.volcano.sh/role-id: prefill-0
      sessionAffinity: None
      type: ClusterIP
  Service sample-0-prefill-1-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-1
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: sample-0
        modelserving.volcano.sh/name: sample
        modelserving.volcano.sh/role: prefill
        modelserving.volcano.sh/role-id: prefill-1
      sessionAffinity: None
      type: ClusterIP
  Service sample-0-prefill-2-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-2
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: sample-0
        modelserving.volcano.sh/name: sample
        modelserving.volcano.sh/role: prefill
        modelserving.volcano.sh/role-id: prefill-2
      sessionAffinity: None
      type: ClusterIP
  Service sample-0-prefill-3-0:
    annotations: null
    labels:
      app.kubernetes.io/managed-by: gangway
      modelserving.volcano.sh/group-name: sample-0
      modelserving.volcano.sh/name: sample
      modelserving.volcano.sh/role: prefill
      modelserving.volcano.sh/role-id: prefill-3
    spec:
      clusterIP: None
      internalTrafficPolicy: Cluster
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      publishNotReadyAddresses: true
      selector:
        modelserving.volcano.sh/entry: "true"
        modelserving.volcano.sh/group-name: sample-0
        modelserving.volcano.sh/name: sample
        modelserving.volcano.sh/role: prefill
        modelserving.volcano.sh/role-id: prefill-3
      sessionAffinity: None
      type: ClusterIP
