"""Which files of a repository to take."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable
from fnmatch import fnmatchcase
from pathlib import PurePosixPath

from .request import File, NeedsUserError, Request, listing

# The formats that vLLM and SGLang load, best first. Mistral publishes its weights a second time as "consolidated",
# and some models have a variant in another precision.
PYTORCH_FORMATS = ["safetensors", "consolidated safetensors", "variant safetensors", "bin", "variant bin", "pt", "pth"]
OTHER_FORMATS = ["gguf", "onnx", "onnx_data", "h5", "msgpack", "ot", "tflite", "ckpt", "nemo"]
OTHER_RUNTIMES = ["original/*", "metal/*", "onnx/*", "openvino/*", "coreml/*"]
TRAINING_STATE = ["runs/*", "checkpoint-*/*", "optimizer.*", "scheduler.pt", "rng_state*.pth", "training_args.bin"]
# A format with a smaller share of another's bytes is no copy of the model. It has a head, a projection or voices.
MIN_SHARE_OF_A_COPY = 0.1
# A file of this size counts as weights, whatever its format.
LARGE_FILE_BYTES = 100_000_000


def matches(file: File, patterns: Iterable[str]) -> bool:
    """As in Hugging Face's own tools, * also matches a slash, and "folder/" means all that is in it."""
    return any(fnmatchcase(file.path, pattern + "*" if pattern.endswith("/") else pattern) for pattern in patterns)


def format_of(file: File) -> str:
    """Returns the format of weights or of the index of their shards, and "" for any other file."""
    name = PurePosixPath(file.path).name
    extension = re.sub(r"\.index(\.\w+)?\.json\Z", "", name).rpartition(".")[2]
    if extension == "safetensors" and name.startswith("consolidated"):
        return "consolidated safetensors"
    if extension in ("safetensors", "bin") and re.search(r"\.(fp16|bf16|fp32)[.-]", name):
        return "variant " + extension
    return extension if extension in PYTORCH_FORMATS + OTHER_FORMATS else ""


def is_weights(file: File) -> bool:
    if file.path.endswith(".json"):
        return False
    return format_of(file) != "" or file.size >= LARGE_FILE_BYTES


def is_enough(files: list[File], request: Request) -> bool:
    """An additional repository may have only a tokenizer, or code."""
    return any(request.is_additional or is_weights(file) for file in files)


def has_consolidated(files: list[File]) -> bool:
    return any(matches(file, ["consolidated*.safetensors"]) for file in files)


def wants_mistral(files: list[File], request: Request) -> bool:
    """vLLM takes Mistral's tokenizer only if it sees Mistral's weights. Without another one, it can render no chat."""
    if request.include or request.format not in ("Auto", "Mistral"):
        return False
    has_mistral_tokenizer = any(matches(file, ["tekken.json", "tokenizer.model.v*"]) for file in files)
    has_other_tokenizer = any(file.path == "tokenizer_config.json" for file in files)
    return request.format == "Mistral" or (has_mistral_tokenizer and not has_other_tokenizer)


def mistral_copy(files: list[File], request: Request) -> list[File]:
    """Returns Mistral's own copy of the model if the engine wants it, and the usual choice would leave it out."""
    if not wants_mistral(files, request) or not has_consolidated(files) or has_consolidated(choose(files, request)):
        return []
    return choose([file for file in files if format_of(file) in ("", "consolidated safetensors")], request)


def choose(files: list[File], request: Request) -> list[File]:
    if request.include:
        chosen = [file for file in files if matches(file, request.include)]
        problem = f"{request.field}.include ({listing(request.include)}) matches no weights of {request.model}"
    else:
        chosen = one_format([file for file in files if not matches(file, OTHER_RUNTIMES + TRAINING_STATE)], request)
        problem = f"{request.model} has no weights in the format of safetensors, PyTorch or GGUF"
    if not is_enough(chosen, request):
        largest = listing(file.path for file in sorted(files, key=lambda file: -file.size))
        raise NeedsUserError(
            "NoWeights", f"{problem}. Name the files in {request.field}.include. The model has: {largest}"
        )
    return chosen


def one_format(files: list[File], request: Request) -> list[File]:
    pytorch_bytes = sum(file.size for file in files if format_of(file) in PYTORCH_FORMATS)
    largest_gguf = max((file.size for file in files if format_of(file) == "gguf"), default=0)
    # A small adapter is often published beside the GGUF files of the merged model.
    is_adapter = request.is_additional and any(file.path == "adapter_config.json" for file in files)
    if pytorch_bytes < largest_gguf * MIN_SHARE_OF_A_COPY and not is_adapter:
        return only_gguf(files, request)
    # Each folder has its own choice: a module of sentence-transformers may lack the format of the top folder.
    folders: dict[PurePosixPath, list[File]] = {}
    for file in files:
        if format_of(file) not in OTHER_FORMATS:
            folders.setdefault(PurePosixPath(file.path).parent, []).append(file)
    return [file for folder in folders.values() for file in without_copies(folder)]


def without_copies(files: list[File]) -> list[File]:
    """Keeps the best of the formats in which one folder has the weights."""
    sizes: Counter[str] = Counter()
    for file in files:
        if format_of(file):
            sizes[format_of(file)] += file.size
    threshold = max(sizes.values(), default=0) * MIN_SHARE_OF_A_COPY
    copies = [name for name in PYTORCH_FORMATS if sizes[name] > threshold][1:]
    if "consolidated safetensors" in copies:
        # This describes the consolidated weights, and an engine that finds it may expect them.
        files = [file for file in files if file.path != "params.json"]
    return [file for file in files if format_of(file) not in copies]


def only_gguf(files: list[File], request: Request) -> list[File]:
    models = [file for file in files if format_of(file) == "gguf" and not matches(file, ["*mmproj*", "*imatrix.gguf"])]
    quantizations = sorted({re.sub(r"-\d+-of-\d+\.gguf\Z", "-*.gguf", file.path) for file in models})
    if len(quantizations) > 1:
        raise NeedsUserError(
            "SeveralQuantizations",
            f"{request.model} has {len(quantizations)} quantizations. "
            f"Name one in {request.field}.include: {listing(quantizations)}",
        )
    return [file for file in files if format_of(file) in ("", "gguf")]
