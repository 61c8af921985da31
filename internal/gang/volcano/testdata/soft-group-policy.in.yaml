# Without a rolePolicy, the subgroups have the soft groupPolicy: Volcano ignores that of the gang for them.
modelServing:
  metadata: {name: m, namespace: default, uid: 2a}
  spec:
    schedulerName: volcano
    template:
      networkTopology:
        groupPolicy: {mode: soft}
      roles:
      - name: prefill
        entryTemplate: {spec: {containers: [{name: c, image: "i:1"}]}}
