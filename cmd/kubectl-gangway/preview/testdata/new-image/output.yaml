objects:
- changes:
  - field: spec.template.roles[prefill].entryTemplate.spec.containers[server].image
    from: registry.example/llm:1
    to: registry.example/llm:2
  errors: []
  forecast:
    created: []
    deleted: []
    desired: 3
    final:
      availableReplicas: 3
      conditions:
      - lastTransitionTime: "2026-10-01T12:01:00Z"
        message: no ServingGroup is waiting for revision llama-7bf9cbdc75
        observedGeneration: 2
        reason: UpToDate
        status: "False"
        type: UpdateInProgress
      - lastTransitionTime: "2026-10-01T12:01:00Z"
        message: 3 of 3 ServingGroups are available
        observedGeneration: 2
        reason: AllGroupsAvailable
        status: "True"
        type: Available
      - lastTransitionTime: "2026-10-01T12:01:00Z"
        message: 3 of 3 ServingGroups are available
        observedGeneration: 2
        reason: AllGroupsAvailable
        status: "False"
        type: Progressing
      - lastTransitionTime: "2026-10-01T12:01:00Z"
        message: the gangs of all ServingGroups are scheduled
        observedGeneration: 2
        reason: GangScheduled
        status: "True"
        type: GangSchedulingReady
      - lastTransitionTime: "2026-10-01T12:01:00Z"
        message: 3 of 3 ServingGroups are available
        observedGeneration: 2
        reason: AllGroupsAvailable
        status: "True"
        type: Ready
      currentReplicas: 3
      currentRevision: llama-7bf9cbdc75
      labelSelector: modelserving.volcano.sh/entry=true,modelserving.volcano.sh/name=llama,modelserving.volcano.sh/role-id=prefill-0
      lastServedRevision: llama-7bf9cbdc75
      observedGeneration: 2
      pluginsRecorded: true
      replicas: 3
      roles:
      - name: prefill
        readyReplicas: 6
        replicas: 6
        updatedReplicas: 6
      - name: decode
        readyReplicas: 3
        replicas: 3
        updatedReplicas: 3
      servingReplicas: 3
      updateRevision: llama-7bf9cbdc75
      updatedReplicas: 3
    kept: []
    minAvailable: 2
    minReady:
      decode: 2
      prefill: 4
    minServing: 2
    notReady: []
    recreated:
    - llama-0-decode-0-0
    - llama-0-decode-0-1
    - llama-0-prefill-0-0
    - llama-0-prefill-1-0
    - llama-1-decode-0-0
    - llama-1-decode-0-1
    - llama-1-prefill-0-0
    - llama-1-prefill-1-0
    - llama-2-decode-0-0
    - llama-2-decode-0-1
    - llama-2-prefill-0-0
    - llama-2-prefill-1-0
    steps:
    - available: 2
      groups:
      - llama-2
      serving: 2
      writes:
      - kind: ControllerRevision
        name: llama-7bf9cbdc75
        reason: Revision
        verb: Create
      - kind: Pod
        name: llama-2-prefill-0-0
        reason: Rollout
        verb: Delete
      - kind: Pod
        name: llama-2-prefill-1-0
        reason: Rollout
        verb: Delete
      - kind: Pod
        name: llama-2-decode-0-0
        reason: Rollout
        verb: Delete
      - kind: Pod
        name: llama-2-decode-0-1
        reason: Rollout
        verb: Delete
      - kind: PodGroup
        name: llama-2
        reason: Rollout
        verb: Delete
    - available: 2
      groups:
      - llama-2
      serving: 2
      writes:
      - kind: PodGroup
        name: llama-2
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-2-prefill-0-0
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-2-prefill-1-0
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-2-decode-0-0
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-2-decode-0-1
        reason: Create
        verb: Create
    - available: 2
      groups:
      - llama-1
      serving: 2
      waitsFor:
      - maxUnavailable
      writes:
      - kind: Pod
        name: llama-1-prefill-0-0
        reason: Rollout
        verb: Delete
      - kind: Pod
        name: llama-1-prefill-1-0
        reason: Rollout
        verb: Delete
      - kind: Pod
        name: llama-1-decode-0-0
        reason: Rollout
        verb: Delete
      - kind: Pod
        name: llama-1-decode-0-1
        reason: Rollout
        verb: Delete
      - kind: PodGroup
        name: llama-1
        reason: Rollout
        verb: Delete
    - available: 2
      groups:
      - llama-1
      serving: 2
      writes:
      - kind: PodGroup
        name: llama-1
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-1-prefill-0-0
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-1-prefill-1-0
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-1-decode-0-0
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-1-decode-0-1
        reason: Create
        verb: Create
    - available: 2
      groups:
      - llama-0
      serving: 2
      waitsFor:
      - maxUnavailable
      writes:
      - kind: Pod
        name: llama-0-prefill-0-0
        reason: Rollout
        verb: Delete
      - kind: Pod
        name: llama-0-prefill-1-0
        reason: Rollout
        verb: Delete
      - kind: Pod
        name: llama-0-decode-0-0
        reason: Rollout
        verb: Delete
      - kind: Pod
        name: llama-0-decode-0-1
        reason: Rollout
        verb: Delete
      - kind: PodGroup
        name: llama-0
        reason: Rollout
        verb: Delete
    - available: 2
      groups:
      - llama-0
      serving: 2
      writes:
      - kind: PodGroup
        name: llama-0
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-0-prefill-0-0
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-0-prefill-1-0
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-0-decode-0-0
        reason: Create
        verb: Create
      - kind: Pod
        name: llama-0-decode-0-1
        reason: Create
        verb: Create
    temporary: []
  kind: ModelServing
  minServing: 2
  name: llama
  namespace: default
  reduced: 0
  result: configured
  serving: 3
  warnings: []
exit code 2
