# minMember is 0: the scheduler places each Pod on its own.
modelServing:
  metadata: {name: m, namespace: default, uid: 2a}
  spec:
    schedulerName: volcano
    template:
      gangPolicy: {minRoleReplicas: {}}
      roles:
      - name: prefill
        entryTemplate: {spec: {containers: [{name: c, image: "i:1"}]}}
