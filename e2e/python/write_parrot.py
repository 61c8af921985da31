"""write_parrot.py DIR: trains a Qwen2 of two layers until it recites one answer with reasoning and two tool calls.

The answer has the format of Qwen3, so an engine's real parsers can be tested at the speed of the random model. The
model gives it to the question "weather" with the tool weather. Other prompts get nonsense.
"""

import json
import sys
from pathlib import Path

import torch
from tokenizers import AddedToken, Regex, Tokenizer, decoders, models, pre_tokenizers, trainers
from transformers import AutoTokenizer, PreTrainedTokenizerFast, Qwen2Config, Qwen2ForCausalLM


def tool_call(city: str) -> str:
    call = {"name": "weather", "arguments": {"city": city}}
    return f"\n<tool_call>\n{json.dumps(call, ensure_ascii=False)}\n</tool_call>"


QUESTION = "weather"
ANSWER = "<think>\nI need both cities.\n</think>\n\nLet me look them up." + tool_call("Rome") + tool_call("Tromsø")
TEMPLATE = """\
{%- if tools %}{{ '<|im_start|>system\\nTools:' }}
{%- for t in tools %}{{ ' ' + t.function.name }}{% endfor %}{{ '<|im_end|>\\n' }}{% endif -%}
{%- for m in messages -%}
{{ '<|im_start|>' + m.role + '\\n' }}{{ m.content or '' }}
{%- for c in m.tool_calls or [] -%}
{{ '\\n<tool_call>\\n{"name": "' + c.function.name + '", "arguments": ' }}
{{- c.function.arguments | tojson }}{{ '}\\n</tool_call>' }}
{%- endfor -%}
{{ '<|im_end|>\\n' }}
{%- endfor -%}
{%- if add_generation_prompt %}{{ '<|im_start|>assistant\\n' }}{% endif -%}"""
MARKS = ["<think>", "</think>", "<tool_call>", "</tool_call>"]
# This is how Qwen2 splits a text. The engines load the tokenizer as one of Qwen2, whatever its file says.
WORDS = (
    r"(?i:'s|'t|'re|'ve|'m|'ll|'d)|[^\r\n\p{L}\p{N}]?\p{L}+|\p{N}"
    r"| ?[^\s\p{L}\p{N}]+[\r\n]*|\s*[\r\n]+|\s+(?!\S)|\s+"
)
# Most text takes a token for each byte, and the instructions of a coding agent must fit.
CONTEXT = 65536


def new_tokenizer() -> PreTrainedTokenizerFast:
    """Has a token for each word of the answer in ASCII. Other characters take several, and so several events."""
    bpe = Tokenizer(models.BPE())
    bpe.pre_tokenizer = pre_tokenizers.Sequence(
        [pre_tokenizers.Split(Regex(WORDS), "isolated"), pre_tokenizers.ByteLevel(False, use_regex=False)]
    )
    bpe.decoder = decoders.ByteLevel()
    text = ANSWER.encode("ascii", "ignore").decode()
    for mark in MARKS:
        text = text.replace(mark, "\0")
    trainer = trainers.BpeTrainer(initial_alphabet=pre_tokenizers.ByteLevel.alphabet(), show_progress=False)
    bpe.train_from_iterator(text.split("\0"), trainer)
    bpe.add_tokens([AddedToken(mark, normalized=False) for mark in MARKS])
    return PreTrainedTokenizerFast(
        tokenizer_object=bpe,
        eos_token="<|im_end|>",
        additional_special_tokens=["<|im_start|>"],
        chat_template=TEMPLATE,
    )


def train(model: Qwen2ForCausalLM, tokenizer: PreTrainedTokenizerFast) -> None:
    prompt = tokenizer.apply_chat_template(
        [{"role": "user", "content": QUESTION}],
        tools=[{"type": "function", "function": {"name": "weather"}}],
        add_generation_prompt=True,
        tokenize=False,
    )
    asked, answered = tokenizer.encode(prompt), tokenizer.encode(ANSWER + tokenizer.eos_token)
    tokens, wanted = torch.tensor([asked + answered[:-1]]), torch.tensor(answered)
    optimizer = torch.optim.AdamW(model.parameters(), lr=4e-3)
    for _ in range(1000):
        logits = model(tokens).logits[0, -len(answered) :]
        losses = torch.nn.functional.cross_entropy(logits, wanted, reduction="none")
        if losses.max() < 0.1:  # Each token has a chance of over 90%, so rounding cannot change the answer.
            return
        torch.autograd.backward(losses.mean())
        optimizer.step()
        optimizer.zero_grad()
    raise SystemExit("the model has not learnt its answer")


def main(out: Path) -> None:
    tokenizer = new_tokenizer()
    torch.manual_seed(1)
    config = Qwen2Config(
        vocab_size=len(tokenizer),
        hidden_size=64,
        intermediate_size=128,
        num_hidden_layers=2,
        num_attention_heads=4,
        num_key_value_heads=2,
        max_position_embeddings=CONTEXT,
        tie_word_embeddings=False,
        eos_token_id=tokenizer.eos_token_id,
        bos_token_id=None,
    )
    tokenizer.save_pretrained(out)
    config.save_pretrained(out)
    model = Qwen2ForCausalLM(config)
    train(model, AutoTokenizer.from_pretrained(out))
    model.save_pretrained(out)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
