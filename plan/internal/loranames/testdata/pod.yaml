containers:
- args:
  - org/m
  - --served-model-name
  - m
  - --enable-lora
  env:
  - name: MODEL_PATH
    value: /gangway/volume/weights/org--m/COMMIT
  - name: HF_HUB_OFFLINE
    value: "1"
  - name: HF_MODULES_CACHE
    value: /gangway/scratch/modules
  - name: VLLM_CACHE_ROOT
    value: /gangway/caches/org--m/vllm
  - name: SGLANG_DG_CACHE_DIR
    value: /gangway/caches/org--m/deep_gemm
  - name: TORCHINDUCTOR_CACHE_DIR
    value: /gangway/caches/org--m/inductor
  - name: TRITON_CACHE_DIR
    value: /gangway/caches/org--m/triton
  - name: VLLM_LORA_RESOLVER_CACHE_DIR
    value: /adapters
  - name: PYTHONPATH
    value: /gangway/scratch/plugins
  - name: GANGWAY_BASE_MODEL_NAMES
    value: org/m /gangway/volume/weights/org--m/COMMIT
  image: vllm/vllm-openai:v0.36.0
  name: vllm
  resources: {}
  volumeMounts:
  - mountPath: /gangway/volume
    name: gangway-weights
    readOnly: true
  - mountPath: /gangway/caches
    name: gangway-weights
    subPath: caches
  - mountPath: /gangway/scratch
    name: gangway-scratch
  - mountPath: /vllm-workspace/org/m
    name: gangway-weights
    readOnly: true
    subPath: weights/org--m/COMMIT
  workingDir: /vllm-workspace
initContainers:
- command:
  - python3
  - -c
  - |-
    import pathlib, sys
    folder = pathlib.Path(sys.argv[2])
    info = folder / "gangway_adapters-1.dist-info"
    info.mkdir(parents=True, exist_ok=True)
    (folder / "gangway_adapters.py").write_text(sys.argv[1])
    (info / "METADATA").write_text("Metadata-Version: 2.1\nName: gangway-adapters\nVersion: 1\n")
    (info / "entry_points.txt").write_text("[vllm.general_plugins]\nlora_filesystem_resolver = gangway_adapters:register\n")
  - |
    """A plugin of vLLM that finds the adapters that name their base model in another way than the command line does."""

    from __future__ import annotations

    import os

    from vllm.lora.request import LoRARequest
    from vllm.lora.resolver import LoRAResolverRegistry
    from vllm.plugins.lora_resolvers.filesystem_resolver import FilesystemResolver, register_filesystem_resolver


    class OtherNames(FilesystemResolver):  # type: ignore[misc]
        async def resolve_lora(self, base_model_name: str, lora_name: str) -> LoRARequest | None:
            for name in os.environ["GANGWAY_BASE_MODEL_NAMES"].split():
                request = await super().resolve_lora(name, lora_name) if name != base_model_name else None
                if request:
                    return request
            return None


    # The entry point has the name of vLLM's own, so that VLLM_PLUGINS allows both or neither. vLLM imports both, and then
    # calls one of them.
    register = register_filesystem_resolver
    if folder := os.environ.get("VLLM_LORA_RESOLVER_CACHE_DIR"):
        LoRAResolverRegistry.register_resolver("Gangway", OtherNames(folder))
  - /gangway/scratch/plugins
  image: vllm/vllm-openai:v0.36.0
  name: gangway-adapters
  resources: {}
  terminationMessagePolicy: FallbackToLogsOnError
  volumeMounts:
  - mountPath: /gangway/scratch
    name: gangway-scratch
volumes:
- name: gangway-weights
  persistentVolumeClaim:
    claimName: models
- emptyDir: {}
  name: gangway-scratch
