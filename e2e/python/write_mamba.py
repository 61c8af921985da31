"""write_mamba.py DIR: writes a random Nemotron with two layers of Mamba and one of attention.

DIR/answer.json has a prompt, and what transformers answers to it.
"""

import json
import sys
from pathlib import Path

import torch
from transformers import NemotronHConfig, NemotronHForCausalLM

from write_models import WIDTH, WORDS, new_tokenizer

PROMPT = " to be or no to be"

if __name__ == "__main__":
    directory, tokenizer = Path(sys.argv[1]), new_tokenizer()
    torch.manual_seed(1)
    model = NemotronHForCausalLM(
        NemotronHConfig(
            vocab_size=len(tokenizer),
            hidden_size=WIDTH,
            intermediate_size=WIDTH,
            layers_block_type=["mamba", "attention", "mamba", "mlp"],
            num_attention_heads=4,
            num_key_value_heads=2,
            head_dim=16,
            # The state is as large as that of a real model, so that the cache has room for only some sequences.
            mamba_num_heads=128,
            mamba_head_dim=64,
            ssm_state_size=128,
            n_groups=2,
            max_position_embeddings=2048,
            initializer_range=0.3,
            eos_token_id=tokenizer.eos_token_id,
            bos_token_id=None,
        )
    )
    with torch.no_grad():
        is_word = torch.isin(torch.arange(len(tokenizer)), torch.tensor(tokenizer.convert_tokens_to_ids(WORDS)))
        model.lm_head.weight *= 4 * is_word[:, None]
    prompt = torch.tensor([tokenizer.encode(PROMPT)])
    answer = model.generate(prompt, max_new_tokens=6, do_sample=False)[0, prompt.shape[1] :]
    tokenizer.save_pretrained(directory)
    model.save_pretrained(directory)
    (directory / "answer.json").write_text(json.dumps({"prompt": PROMPT, "answer": tokenizer.decode(answer)}))
