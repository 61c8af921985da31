"""The compiled operators of Mamba 2, as the recurrence that defines it. The state has the shape (head, channel, N)."""

import torch
from torch import Tensor
from torch.nn import functional

from plaincpu.ops import operator


def advance(state: Tensor, x: Tensor, dt: Tensor, a: Tensor, b: Tensor, c: Tensor) -> Tensor:
    """Adds one token to a state, and returns the output. dt and a have the shape (head, 1)."""
    b, c = (of_group.repeat_interleave(len(x) // len(of_group), dim=0)[:, None] for of_group in (b, c))
    state.copy_(state * (dt * a).exp()[..., None] + (dt * x)[..., None] * b)
    return (state * c).sum(-1)


@operator
def mamba_chunk_scan_fwd_cpu(
    out: Tensor,
    states: Tensor,
    x: Tensor,
    dt: Tensor,
    a: Tensor,
    b: Tensor,
    c: Tensor,
    skip: Tensor,
    gate: None,
    starts: Tensor,
    chunk_states: Tensor | None,
    chunk_starts: Tensor,
) -> None:
    chunk_ends = chunk_starts.tolist()[1:]
    for i, state in enumerate(states):
        for t in range(int(starts[i]), int(starts[i + 1])):
            out[t] = advance(state, x[t], dt[t, :, None], a[:, None], b[t], c[t]) + skip[:, None] * x[t]
            if chunk_states is not None and t + 1 in chunk_ends:
                chunk_states[chunk_ends.index(t + 1)] = state


@operator
def selective_state_update_cpu(
    states: Tensor,
    x: Tensor,
    dt: Tensor,
    a: Tensor,
    b: Tensor,
    c: Tensor,
    skip: Tensor,
    gate: None,
    dt_bias: Tensor,
    softplus: bool,
    sources: Tensor,
    targets: Tensor | None,
    null_block: int,
    out: Tensor,
    *unused: object,
) -> None:
    dt = functional.softplus(dt + dt_bias) if softplus else dt + dt_bias
    for i, source in enumerate(sources.flatten().tolist()):
        state = states[source].clone()
        out[i] = advance(state, x[i], dt[i, :, :1], a[:, :1, 0], b[i], c[i]) + skip * x[i]
        states[source if targets is None else targets.flatten()[i]] = state


@operator
def causal_conv1d_update_cpu_vec(
    x: Tensor,
    states: Tensor,
    weight: Tensor,
    bias: Tensor | None,
    activation: str | None,
    rows: Tensor,
    *unused: object,
) -> Tensor:
    rows = rows.flatten().long()
    inputs = torch.cat([states[rows], x[..., None]], dim=-1)
    states[rows] = inputs[..., 1:]
    out = (inputs * weight).sum(-1) + (0 if bias is None else bias)
    return functional.silu(out) if activation else out
