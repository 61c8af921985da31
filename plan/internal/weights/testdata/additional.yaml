containers:
- env:
  - name: MODEL_PATH
    value: /gangway/volume/weights/Qwen--Qwen3-8B/aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa-0c32bc936926
  - name: HF_HUB_OFFLINE
    value: "1"
  - name: HF_MODULES_CACHE
    value: /gangway/scratch/modules
  - name: VLLM_CACHE_ROOT
    value: /gangway/caches/Qwen--Qwen3-8B/vllm
  - name: SGLANG_DG_CACHE_DIR
    value: /gangway/caches/Qwen--Qwen3-8B/deep_gemm
  - name: TORCHINDUCTOR_CACHE_DIR
    value: /gangway/caches/Qwen--Qwen3-8B/inductor
  - name: TRITON_CACHE_DIR
    value: /gangway/caches/Qwen--Qwen3-8B/triton
  - name: HF_HUB_CACHE
    value: /gangway/hub
  image: vllm/vllm-openai
  name: vllm
  resources: {}
  volumeMounts:
  - mountPath: /gangway/hub
    name: gangway-hub
  - mountPath: /gangway/volume
    name: gangway-weights
    readOnly: true
  - mountPath: /gangway/caches
    name: gangway-weights
    subPath: caches
  - mountPath: /gangway/scratch
    name: gangway-scratch
initContainers:
- command:
  - python3
  - -c
  - |
    """Fills a cache of Hugging Face's client with links to downloaded files. additional.go gives the arguments."""

    import json
    import os
    import sys
    from pathlib import Path

    # The engine may have another user.
    os.umask(0)
    for repository in json.loads(sys.argv[2]):
        cached = Path(sys.argv[1], "models--" + repository["model"].replace("/", "--"))
        manifest = Path(repository["folder"] + ".json")
        if not manifest.exists():
            sys.exit(f"{repository['model']} is not on the volume. Annotate the model with gangway.dev/check-weights")
        for file in json.loads(manifest.read_bytes()):
            link = cached / "snapshots" / repository["commit"] / file["path"]
            link.parent.mkdir(parents=True, exist_ok=True)
            link.unlink(missing_ok=True)
            link.symlink_to(Path(repository["folder"], file["path"]))
        # An engine asks for main unless its flags name the revision too.
        for revision in ("main", repository["revision"]):
            ref = cached / "refs" / revision
            ref.parent.mkdir(parents=True, exist_ok=True)
            ref.write_text(repository["commit"])
  - /gangway/hub
  - '[{"commit":"bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb","folder":"/gangway/volume/weights/org--draft/bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb","model":"org/draft","revision":"main"}]'
  env:
  - name: MODEL_PATH
    value: /gangway/volume/weights/Qwen--Qwen3-8B/aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa-0c32bc936926
  - name: NVIDIA_VISIBLE_DEVICES
    value: void
  image: vllm/vllm-openai
  name: gangway-links
  resources: {}
  terminationMessagePolicy: FallbackToLogsOnError
  volumeMounts:
  - mountPath: /gangway/hub
    name: gangway-hub
  - mountPath: /gangway/volume
    name: gangway-weights
    readOnly: true
volumes:
- emptyDir: {}
  name: gangway-hub
- name: gangway-weights
  persistentVolumeClaim:
    claimName: models
- emptyDir: {}
  name: gangway-scratch
