"""Paged causal attention in plain PyTorch, for prompts, cached prefixes and decoding alike."""

import math

import torch
from vllm.v1.attention.backends.cpu_attn import TorchSDPABackend, TorchSDPABackendImpl, TorchSDPAMetadata


class Backend(TorchSDPABackend):
    @classmethod
    def validate_head_size(cls, head_size: int) -> None:
        """Accepts every size."""

    @staticmethod
    def get_impl_cls() -> type["Attention"]:
        return Attention

    @staticmethod
    def get_kv_cache_shape(num_blocks: int, block_size: int, num_kv_heads: int, head_size: int) -> tuple[int, ...]:
        return 2, num_blocks, block_size, num_kv_heads, head_size  # Keys, then values.


class Attention(TorchSDPABackendImpl):
    def forward(
        self,
        layer: object,
        query: torch.Tensor,
        key: torch.Tensor,
        value: torch.Tensor,
        kv_cache: torch.Tensor,
        attn_metadata: TorchSDPAMetadata | None,
        *args: object,
        **kwargs: object,
    ) -> torch.Tensor:
        step = attn_metadata
        if step is None:  # vLLM is warming up.
            return query
        slots = kv_cache.flatten(1, 2)
        slots[0, step.slot_mapping] = key.view(-1, self.num_kv_heads, self.head_size)
        slots[1, step.slot_mapping] = value.view(-1, self.num_kv_heads, self.head_size)

        assert step.query_start_loc is not None
        assert step.block_tables is not None
        assert step.prefill_block_tables is not None
        assert step.seq_lens is not None
        queries = torch.split(query.view(-1, self.num_heads, self.head_size), step.query_start_loc.diff().tolist())
        tables = [*step.prefill_block_tables, *step.block_tables]
        sequences = zip(queries, tables, step.seq_lens, strict=True)
        return torch.cat([self.attend(new, kv_cache, table, length) for new, table, length in sequences]).flatten(1)

    def attend(self, new: torch.Tensor, kv_cache: torch.Tensor, table: torch.Tensor, length: int) -> torch.Tensor:
        """Returns the attention of the last tokens of a sequence, whose blocks in the cache the table lists."""
        blocks = table[: math.ceil(length / kv_cache.shape[2])].long()
        keys, values = kv_cache[:, blocks].flatten(1, 2)[:, :length].transpose(1, 2)
        positions = torch.arange(length)
        visible = positions <= positions[length - len(new) :, None]
        return torch.nn.functional.scaled_dot_product_attention(
            new.transpose(0, 1)[None], keys[None], values[None], attn_mask=visible, scale=self.scale, enable_gqa=True
        )[0].transpose(0, 1)
