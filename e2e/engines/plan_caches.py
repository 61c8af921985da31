"""plan_caches.py FILE: lets vLLM build models without weights, and writes the sizes of their caches to a file.

The input is a list of {"file": name, "config": {...}, "args": [...]}. The result has a Plan for each.
An entry whose args have --spec-model=NAME also has "draft", the configuration of that draft model.
"""

import argparse
import functools
import gc
import json
import os
import sys
import tempfile
import traceback
from pathlib import Path
from typing import Any, TypedDict
from unittest import mock

import torch

import without_gpu


class Plan(TypedDict, total=False):
    """The sizes are the bytes on one GPU that has all layers."""

    error: str
    isListed: bool
    token: float
    windowToken: float
    state: float
    request: int
    block: int


def attention_backend(_platform: object, /, _selected: object, attn_selector_config: Any, **_more: object) -> str:  # noqa: ANN401
    """Returns a backend for NVIDIA's GPUs whose module needs no compiled library."""
    backends = "vllm.v1.attention.backends."
    if attn_selector_config.use_mla and attn_selector_config.use_sparse:
        return backends + "mla.flashmla_sparse.FlashMLASparseBackend"
    if attn_selector_config.use_mla:
        return backends + "mla.triton_mla.TritonMLABackend"
    return backends + "triton_attn.TritonAttentionBackend"


def plan_as_for_a_gpu(directory: str) -> None:
    """Takes back what the platform for the CPU changes in types, block sizes and scheduling."""
    from vllm.config import VllmConfig, set_current_vllm_config
    from vllm.distributed import parallel_state
    from vllm.platforms import Platform, current_platform
    from vllm.v1.worker.workspace import init_workspace_manager

    os.environ["VLLM_KIMI_K3_GEMM_AR"] = "0"
    for name, value in {
        "supported_dtypes": [torch.bfloat16, torch.float16, torch.float32],
        "supported_quantization": [],
        "uses_standalone_cpu_model_runner": mock.Mock(return_value=False),
        "check_and_update_config": mock.Mock(),
        "update_block_size_for_backend": vars(Platform)["update_block_size_for_backend"],
        "get_attn_backend_cls": classmethod(attention_backend),
        "num_compute_units": mock.Mock(return_value=132),
    }.items():
        setattr(type(current_platform), name, value)
    for name in ["cuda.Event", "cuda.Stream", "Event", "Stream"]:
        mock.patch("torch." + name, without_gpu.Anything(name, (), {})).start()
    mock.patch.object(torch.ops._C, "gelu_new", create=True).start()
    mock.patch("vllm.config.model.processor_has_attr", return_value=False).start()
    # Quantized layers choose their kernels when they are built. The type of the cache follows the format all the same.
    mock.patch.object(VllmConfig, "_get_quantization_config", return_value=None).start()
    init_workspace_manager(torch.device("meta"))
    experts = "vllm.model_executor.layers.fused_moe.unquantized_fused_moe_method.select_unquantized_moe_backend"
    mock.patch(experts, return_value=(mock.MagicMock(), mock.MagicMock())).start()
    mock.patch("torch.accelerator.empty_cache").start()
    mock.patch("torch.accelerator.current_device_index", return_value=0).start()
    with set_current_vllm_config(VllmConfig()):
        parallel_state.init_distributed_environment(1, 0, f"file://{directory}/ranks", 0, "gloo")
        parallel_state.initialize_model_parallel(1, 1)


def write_model(directory: Path, file: str, config: dict[str, Any]) -> None:
    """Writes a configuration that needs no code of its repository."""
    from transformers import CONFIG_MAPPING, AutoConfig, PreTrainedConfig
    from vllm.transformers_utils.config import _CONFIG_REGISTRY

    def with_parts(self: PreTrainedConfig, **members: Any) -> None:  # noqa: ANN401
        if text := members.get("text_config"):
            members["text_config"] = AutoConfig.for_model(**text)
            members["vision_config"] = PreTrainedConfig(**members["vision_config"])
        PreTrainedConfig.__init__(self, **members)

    kind = config.get("model_type")
    if kind and kind not in CONFIG_MAPPING and kind not in _CONFIG_REGISTRY:
        AutoConfig.register(kind, type(kind, (PreTrainedConfig,), {"model_type": kind, "__init__": with_parts}))
    config.pop("auto_map", None)
    (directory / file).write_text(json.dumps({"dtype": "bfloat16"} | config))
    if file == "params.json":
        (directory / "consolidated.safetensors").write_bytes(b"\2\0\0\0\0\0\0\0{}")  # It marks Mistral's format.


def build_draft(config: Any) -> None:  # noqa: ANN401
    """Builds the layers that propose tokens, with the configuration that vLLM's speculators give them."""
    from vllm.config import get_layers_from_vllm_config, replace, set_current_vllm_config
    from vllm.model_executor.layers.attention_layer_base import AttentionLayerBase
    from vllm.model_executor.model_loader.utils import initialize_model

    speculation = config.speculative_config
    if not speculation or speculation.draft_model_config is config.model_config:
        return
    own_layers = set(get_layers_from_vllm_config(config, AttentionLayerBase))
    if speculation.method == "draft_model":
        alone = replace(config, model_config=speculation.draft_model_config, quant_config=None)
        with set_current_vllm_config(alone):
            initialize_model(alone, prefix="draft_model")
    else:
        initialize_model(config, model_config=speculation.draft_model_config)
    for name, layer in get_layers_from_vllm_config(config, AttentionLayerBase).items():
        layer.is_draft_layer = name not in own_layers


def keep_checkpoints(config: Any) -> None:  # noqa: ANN401
    """Restores the checkpoint state of Gated DeltaNet layers, which only the CPU kernel loses with speculation."""
    from vllm.model_executor.layers.mamba.gdn import qwen_gdn_linear_attn as gdn

    if config.speculative_config and config.cache_config.enable_prefix_caching:
        for layer in config.compilation_config.static_forward_context.values():
            if type(layer).__module__ == gdn.__name__:
                layer._checkpoint_alignment = gdn.FLA_CHUNK_SIZE


def plan(directory: str, args: list[str]) -> Plan:
    from vllm.config import get_layers_from_vllm_config, set_current_vllm_config
    from vllm.distributed import get_tp_group
    from vllm.engine.arg_utils import EngineArgs
    from vllm.model_executor.layers.attention_layer_base import AttentionLayerBase
    from vllm.model_executor.model_loader.utils import initialize_model
    from vllm.platforms import current_platform
    from vllm.utils.torch_utils import set_default_torch_dtype
    from vllm.v1.attention.backends.utils import get_supported_kv_cache_layouts, resolve_kv_cache_layout
    from vllm.v1.core import kv_cache_planning as planning
    from vllm.v1.worker.gpu.attn_utils import get_kv_cache_layer_configs

    common = ["--model", directory, "--skip-tokenizer-init", "--language-model-only", "--enforce-eager"]
    common += ["--async-scheduling", "--distributed-executor-backend=mp", '-cc={"custom_ops": ["none"]}']
    # This checks the parallel sizes against the heads and the architecture. The layers check the rest.
    config = EngineArgs.from_cli_args(parser().parse_args(common + args)).create_engine_config()
    get_tp_group().world_size = config.parallel_config.tensor_parallel_size
    with set_current_vllm_config(config), set_default_torch_dtype(config.model_config.dtype):
        with torch.device("meta"):
            initialize_model(config)
            build_draft(config)
        keep_checkpoints(config)
        current_platform.update_block_size_for_backend(config)
        layers = get_kv_cache_layer_configs(config)
        result = sizes_of(list(layers.values()))
        model, registry = config.model_config, config.model_config.registry
        result["isListed"] = registry._normalize_arch(model.architectures[0], model) in registry.models
        if not layers:
            return result
        modules = get_layers_from_vllm_config(config, AttentionLayerBase).values()
        layouts = get_supported_kv_cache_layouts({module.get_attn_backend() for module in modules})
        resolve_kv_cache_layout(config, [[layout.name for layout in layouts]], layers.values())
        groups = planning.get_global_kv_cache_groups(config, [layers])
        builder = planning.get_kv_cache_config_builder(config)
        result["block"] = planning._pool_bytes_per_block_from_builder(builder, config, groups)
        result["request"] = planning._max_memory_usage_bytes_from_groups(builder, config, groups)
    return result


@functools.cache
def parser() -> argparse.ArgumentParser:
    from vllm.engine.arg_utils import EngineArgs
    from vllm.utils.argparse_utils import FlexibleArgumentParser

    with_flags: argparse.ArgumentParser = EngineArgs.add_cli_args(FlexibleArgumentParser())
    return with_flags


def sizes_of(layers: list[Any]) -> Plan:
    """Adds up what the layers keep, without the padding of their pages."""
    sizes: Plan = {"token": 0, "windowToken": 0, "state": 0}
    for layer in layers:
        kind, page = layer.manager_cls.__name__, layer.spec.unpadded_page_size_bytes
        if kind == "FullAttentionManager":
            sizes["token"] += page / layer.spec.block_size
        elif kind in ["SlidingWindowManager", "DFlashSlidingWindowManager", "ChunkedLocalAttentionManager"]:
            sizes["windowToken"] += page / layer.spec.block_size
        elif kind == "MambaManager":
            sizes["state"] += page
    return sizes


@functools.cache  # Several models have the same configuration.
def answer(text: str) -> Plan:
    question = json.loads(text)
    config, args = question["config"], question["args"]
    if "auto_map" in config and "head_dim" in config:
        # The class of the repository would keep this size, which the class of Transformers can replace.
        args += ["--hf-overrides", json.dumps({"head_dim": config["head_dim"]})]
    with tempfile.TemporaryDirectory() as directory:
        try:
            write_model(Path(directory), question["file"], config)
            for i, arg in enumerate(args):
                if arg.startswith("--spec-model="):
                    # The directory keeps the repository's name, from which vLLM infers the method.
                    draft = Path(directory, arg.removeprefix("--spec-model="))
                    draft.mkdir(parents=True)
                    write_model(draft, "config.json", question["draft"])
                    args[i] = f"--spec-model={draft}"
            return plan(directory, args)
        except Exception:
            return {"error": traceback.format_exc(limit=-3)}


def main(file: str) -> None:
    gc.disable()  # Looking for garbage among the layers would take much of the time, and they have no weights.
    without_gpu.install()
    with tempfile.TemporaryDirectory() as directory:
        plan_as_for_a_gpu(directory)
        Path(file).write_text(json.dumps([answer(json.dumps(question)) for question in json.load(sys.stdin)]))


if __name__ == "__main__":
    main(*sys.argv[1:])
