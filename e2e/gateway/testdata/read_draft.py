"""Reads a draft by its name on the hub, with the configuration and the loader that vLLM uses on a GPU."""

import os
import sys

from vllm.config import LoadConfig, ModelConfig, ParallelConfig, SpeculativeConfig
from vllm.model_executor.model_loader.default_loader import DefaultModelLoader

draft = SpeculativeConfig(
    model="org/draft",
    method="draft_model",
    num_speculative_tokens=2,
    target_model_config=ModelConfig(os.environ["MODEL_PATH"]),
    target_parallel_config=ParallelConfig(),
).draft_model_config
tensors = dict(DefaultModelLoader(LoadConfig()).get_all_weights(draft, None))
sys.stderr.write(f"The draft has {len(tensors)} tensors\n")
