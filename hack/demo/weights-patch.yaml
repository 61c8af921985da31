# A JSON patch that gives both roles of a sample for prefill and decode the weights of the demo, and their name.
- {op: replace, path: /spec/template/roles/0/entryTemplate/spec/containers/0/command/2, value: /weights}
- {op: replace, path: /spec/template/roles/0/entryTemplate/spec/containers/0/args/0, value: --served-model-name=assistant}
- op: add
  path: /spec/template/roles/0/entryTemplate/spec/containers/0/volumeMounts
  value: [{name: weights, mountPath: /weights, readOnly: true}]
- op: add
  path: /spec/template/roles/0/entryTemplate/spec/volumes
  value: [{name: weights, hostPath: {path: REPOSITORY/.cluster/weights}}]
- {op: replace, path: /spec/template/roles/1/entryTemplate/spec/containers/0/command/2, value: /weights}
- {op: replace, path: /spec/template/roles/1/entryTemplate/spec/containers/0/args/0, value: --served-model-name=assistant}
- op: add
  path: /spec/template/roles/1/entryTemplate/spec/containers/0/volumeMounts
  value: [{name: weights, mountPath: /weights, readOnly: true}]
- op: add
  path: /spec/template/roles/1/entryTemplate/spec/volumes
  value: [{name: weights, hostPath: {path: REPOSITORY/.cluster/weights}}]
