# Written by hack/record-release.sh
- name: adapter
  outcomes:
    adapters: {}
    no-plugin: {}
    ranks: {}
    service: {}
    sglang-pair: {}
    user: {}
    vllm-pair: {}
    weights: {}
    workers:
      replaced:
      - workers-0-server-0-0
      - workers-0-server-0-1
  patch:
  - op: add
    path: /spec/gatewayRef/models/-
    value: sql
- name: alias
  outcomes:
    adapters: {}
    no-plugin: {}
    ranks: {}
    service: {}
    sglang-pair: {}
    user: {}
    vllm-pair: {}
    weights: {}
    workers: {}
  patch:
  - op: add
    path: /spec/gatewayRef/aliases
    value:
    - chat
- name: replicas
  outcomes:
    adapters:
      added:
      - adapters-2-server-0-0
    no-plugin:
      added:
      - no-plugin-1-server-0-0
      - no-plugin-2-server-0-0
    ranks:
      added:
      - ranks-1-server-0-0
      - ranks-2-server-0-0
    service: {}
    sglang-pair:
      added:
      - sglang-pair-1-decode-0-0
      - sglang-pair-1-prefill-0-0
      - sglang-pair-2-decode-0-0
      - sglang-pair-2-prefill-0-0
    user:
      added:
      - user-1-server-0-0
      - user-2-server-0-0
    vllm-pair:
      added:
      - vllm-pair-1-decode-0-0
      - vllm-pair-1-prefill-0-0
      - vllm-pair-2-decode-0-0
      - vllm-pair-2-prefill-0-0
    weights:
      added:
      - weights-1-server-0-0
      - weights-2-server-0-0
    workers:
      added:
      - workers-1-server-0-0
      - workers-1-server-0-1
      - workers-2-server-0-0
      - workers-2-server-0-1
  patch:
  - op: add
    path: /spec/replicas
    value: 3
- name: flag
  outcomes:
    adapters:
      replaced:
      - adapters-0-server-0-0
      - adapters-1-server-0-0
    no-plugin:
      replaced:
      - no-plugin-0-server-0-0
    ranks:
      replaced:
      - ranks-0-server-0-0
    sglang-pair:
      replaced:
      - sglang-pair-0-prefill-0-0
    user:
      replaced:
      - user-0-server-0-0
    vllm-pair:
      replaced:
      - vllm-pair-0-prefill-0-0
    weights:
      replaced:
      - weights-0-server-0-0
    workers:
      replaced:
      - workers-0-server-0-0
      - workers-0-server-0-1
  patch:
  - op: add
    path: /spec/template/roles/0/entryTemplate/spec/containers/0/args/-
    value: --trust-remote-code
- name: image-in-place
  outcomes:
    adapters:
      restarted:
      - adapters-0-server-0-0
      - adapters-1-server-0-0
    no-plugin:
      restarted:
      - no-plugin-0-server-0-0
    ranks:
      restarted:
      - ranks-0-server-0-0
    user:
      restarted:
      - user-0-server-0-0
    weights:
      restarted:
      - weights-0-server-0-0
    workers:
      restarted:
      - workers-0-server-0-0
      - workers-0-server-0-1
  patch:
  - op: add
    path: /spec/rolloutStrategy
    value:
      type: ServingGroupRollingUpdate
      updateMethod: InPlace
  - op: replace
    path: /spec/template/roles/0/entryTemplate/spec/containers/0/image
    value: vllm/vllm-openai:v0.36.0
- name: image-of-decode-in-place
  outcomes:
    sglang-pair:
      restarted:
      - sglang-pair-0-decode-0-0
  patch:
  - op: add
    path: /spec/rolloutStrategy/updateMethod
    value: InPlace
  - op: replace
    path: /spec/template/roles/1/entryTemplate/spec/containers/0/image
    value: lmsysorg/sglang:v1.0.2
- name: flag-of-decode
  outcomes:
    sglang-pair:
      replaced:
      - sglang-pair-0-decode-0-0
    vllm-pair:
      replaced:
      - vllm-pair-0-decode-0-0
  patch:
  - op: add
    path: /spec/template/roles/1/entryTemplate/spec/containers/0/args/-
    value: --trust-remote-code
- name: replicas-of-decode
  outcomes:
    sglang-pair:
      added:
      - sglang-pair-0-decode-1-0
    vllm-pair:
      added:
      - vllm-pair-0-decode-1-0
  patch:
  - op: add
    path: /spec/template/roles/1/replicas
    value: 2
- name: flag-of-service
  outcomes:
    service:
      rollsOut: true
  patch:
  - op: add
    path: /spec/extraArgs/-
    value: --trust-remote-code
