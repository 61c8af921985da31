"""list_architectures.py FILE: writes what kubectl gangway serve knows of vLLM's architectures, formats and parsers."""

import ast
import importlib.util
import inspect
import json
import sys
from pathlib import Path

import without_gpu

# The members of a configuration for which serve needs the defaults. Makers of models leave out what equals them.
DIMENSIONS = [
    "num_attention_heads",
    "num_key_value_heads",
    "head_dim",
    "global_head_dim",
    "hidden_size",
    "max_position_embeddings",
    "sliding_window",
    "use_sliding_window",
    "attention_chunk_size",
]
# These declare a pipeline, and vLLM's check of their configuration then refuses it.
REFUSES_PIPELINE = {"NemotronLabsDiffusionModel"}


def classes_in(module: str) -> dict[str, ast.ClassDef]:
    """Reads the classes that a module or a package has for NVIDIA's GPUs, without importing it."""
    import vllm

    path = Path(vllm.__file__).parent.joinpath(*module.split(".")[1:])
    files = [*path.glob("common/*.py"), *path.glob("nvidia/*.py")] if path.is_dir() else [path.with_suffix(".py")]
    nodes = [node for file in files for node in ast.parse(file.read_text()).body]
    return {node.name: node for node in nodes if isinstance(node, ast.ClassDef)}


def ancestors_of(name: str, classes: dict[str, ast.ClassDef]) -> set[str]:
    bases = {ast.unparse(base) for base in classes[name].bases}
    return bases.union(*(ancestors_of(base, classes) for base in bases if base in classes))


def traits_in_source(module: str, name: str) -> list[str]:
    """A class that cannot be imported counts as able to do only what its source declares."""
    ancestors = ancestors_of(name, classes_in(module))
    traits = {
        "state": bool(ancestors & {"IsHybrid", "IsAttentionFree"}),
        "noPipeline": "SupportsPP" not in ancestors,
        "noAdapters": "SupportsLoRA" not in ancestors,
    }
    return [trait for trait, applies in traits.items() if applies]


def traits_of(name: str) -> list[str]:
    from vllm.model_executor.models import ModelRegistry

    model = ModelRegistry.models[name]
    traits = []
    if model.module_name.startswith("vllm.models."):
        package = importlib.util.find_spec(".".join(model.module_name.split(".")[:3]))
        assert package and package.origin
        if any("def get_kv_cache_config" in file.read_text() for file in Path(package.origin).parent.rglob("*.py")):
            traits.append("ownCache")
    try:
        if model.load_model_cls().__module__.endswith("_stub"):
            raise ImportError("vLLM has only a placeholder for the CPU")
        info = model.inspect_model_cls()
    except Exception as e:
        print(f"{name} cannot be imported here: {e!r}")
        return traits + traits_in_source(model.module_name, model.class_name)
    if info.is_hybrid or info.is_attention_free:
        traits.append("state")
    if info.attn_type == "encoder_only" or (info.is_pooling_model and info.default_seq_pooling_type == "CLS"):
        traits.append("noCache")
    if not info.supports_pp or name in REFUSES_PIPELINE:
        traits.append("noPipeline")
    if not info.supports_lora:
        traits.append("noAdapters")
    return traits


def period_of(kinds: list[str]) -> list[str]:
    """Returns the shortest start of a list whose repetition gives the list."""
    return next(kinds[:n] for n in range(1, len(kinds) + 1) if kinds[n:] == kinds[:-n])


def defaults(architectures: set[str]) -> dict[str, object]:
    """Returns them by the model_type of the language model."""
    from transformers import CONFIG_MAPPING
    from transformers.models.auto import modeling_auto as auto

    classes = auto.MODEL_FOR_CAUSAL_LM_MAPPING_NAMES | auto.MODEL_FOR_IMAGE_TEXT_TO_TEXT_MAPPING_NAMES
    found: dict[str, object] = {}
    for model_type in [t for t, name in classes.items() if name in architectures]:
        text = CONFIG_MAPPING[model_type]().get_text_config()
        # The signature has no value that follows from other members.
        parameters = inspect.signature(type(text).__init__).parameters
        values = {k: parameters[k].default for k in DIMENSIONS if k in parameters}
        values = {k: v for k, v in values.items() if isinstance(v, int)}
        kinds = getattr(text, "layer_types", None) or []
        if len(set(kinds)) > 1 and len(period_of(kinds)) <= len(kinds) / 2:
            values["repeated_layer_types"] = period_of(kinds)
        if values:
            found[text.model_type] = values
    return found


def main(file: str) -> None:
    without_gpu.install()
    import vllm
    from vllm.config import engram, model
    from vllm.model_executor.layers import quantization
    from vllm.model_executor.models import registry
    from vllm.reasoning import ReasoningParserManager
    from vllm.tool_parsers import ToolParserManager

    drafts = registry._SPECULATIVE_DECODING_MODELS.keys() - registry._TEXT_GENERATION_MODELS.keys()
    architectures = set(registry._VLLM_MODELS) - drafts
    formats = ["awq", "compressed-tensors", "fbgemm_fp8", "fp8", "gptq", "modelopt", "modelopt_fp4", "mxfp4", "torchao"]
    tables: dict[str, dict[str, object]] = {
        "architectures": {name: traits_of(name) for name in sorted(architectures)},
        "removedAfter": registry._PREVIOUSLY_SUPPORTED_MODELS,
        "leastCapability": {n: quantization.get_quantization_config(n).get_min_capability() / 10 for n in formats},
        "defaults": defaults(architectures),
    }
    members: dict[str, object] = {
        "comment": "Generated by go test ./e2e/engines -run TestServeKnowsTheArchitectures -update. DO NOT EDIT.",
        "version": vllm.__version__,
        "suffixes": [suffix for suffix, _ in model.iter_architecture_defaults()],
        "withoutFloat16": sorted(model._FLOAT16_NOT_SUPPORTED_MODELS),
        "formats": sorted(quantization.QUANTIZATION_METHODS),
        "deprecatedFormats": sorted(quantization.DEPRECATED_QUANTIZATION_METHODS),
        "toolParsers": sorted(ToolParserManager.list_registered()),
        "reasoningParsers": sorted(ReasoningParserManager.list_registered()),
        "withTables": sorted(engram._NGRAM_LAYER_FIELDS),
    }
    # Each entry has its own line, so that the changes of a new version can be read.
    parts = [f'"{name}": {json.dumps(value)}' for name, value in members.items()]
    for name, table in tables.items():
        entries = ",\n".join(f'  "{key}": {json.dumps(table[key])}' for key in sorted(table))
        parts.append(f'"{name}": {{\n{entries}\n}}')
    Path(file).write_text("{\n" + ",\n".join(parts) + "\n}\n")


if __name__ == "__main__":
    main(*sys.argv[1:])
