"""A plugin that lets vLLM's build for CUDA run on the CPU, without any of its compiled operators.

The command line, the API server, the scheduler, the prefix cache and the handling of signals are vLLM's own.
"""


def platform_class() -> str:
    return "plaincpu.platform.PlainCpu"


def register_model() -> None:
    """Saves a third of a start: to inspect a class that it knows only by name, vLLM starts another Python."""
    # vLLM loads this module while it is itself being imported.
    from vllm.model_executor.models import ModelRegistry
    from vllm.model_executor.models.qwen2 import Qwen2ForCausalLM

    ModelRegistry.register_model(Qwen2ForCausalLM.__name__, Qwen2ForCausalLM)
