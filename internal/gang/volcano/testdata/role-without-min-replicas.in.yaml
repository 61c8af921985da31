# No replica is required of a role that minRoleReplicas does not name, and never more than the role has.
modelServing:
  metadata: {name: m, namespace: default, uid: 2a}
  spec:
    schedulerName: volcano
    template:
      gangPolicy: {minRoleReplicas: {prefill: 9}}
      roles:
      - name: prefill
        replicas: 2
        entryTemplate: {spec: {containers: [{name: c, image: "i:1", resources: {requests: {cpu: "1"}}}]}}
      - name: decode
        replicas: 2
        entryTemplate: {spec: {containers: [{name: c, image: "i:1", resources: {requests: {cpu: "1"}}}]}}
