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
