# Draft models, in the format of models.yaml. Their dimensions are from memory, and can differ from those of the real models.
- name: RedHatAI/Qwen3-8B-speculator.eagle3
  files: {model.safetensors: 2.04}
  config: {architectures: [Eagle3Speculator], speculators_model_type: eagle3, draft_vocab_size: 32000, speculators_config: {algorithm: eagle3, proposal_methods: [{speculative_tokens: 3}], verifier: {name_or_path: Qwen/Qwen3-8B}}, transformer_layer_config: {model_type: llama, hidden_act: silu, rms_norm_eps: 0.000001, rope_theta: 1000000, num_hidden_layers: 1, num_attention_heads: 32, num_key_value_heads: 8, head_dim: 128, hidden_size: 4096, intermediate_size: 12288, max_position_embeddings: 40960, vocab_size: 151936}}
- name: org/qwen3-8b-eagle3-for-sglang
  files: {model.safetensors: 0.8}
  config: {model_type: llama, architectures: [LlamaForCausalLMEagle3], num_hidden_layers: 1, num_attention_heads: 32, num_key_value_heads: 8, head_dim: 128, hidden_size: 4096, intermediate_size: 12288, max_position_embeddings: 2048, vocab_size: 151936, draft_vocab_size: 32000}
- name: z-lab/Qwen3-8B-DFlash-b16
  files: {model.safetensors: 2.1}
  config: {model_type: qwen3, architectures: [DFlashDraftModel], num_hidden_layers: 5, num_attention_heads: 32, num_key_value_heads: 8, head_dim: 128, hidden_size: 4096, intermediate_size: 12288, max_position_embeddings: 40960, vocab_size: 151936, block_size: 16, dflash_config: {mask_token_id: 151669, target_layer_ids: [1, 9, 17, 25, 33]}}
- name: Qwen/Qwen3-0.6B
  files: {model.safetensors: 1.5}
  config: {model_type: qwen3, architectures: [Qwen3ForCausalLM], num_hidden_layers: 28, num_attention_heads: 16, num_key_value_heads: 8, head_dim: 128, hidden_size: 1024, intermediate_size: 3072, max_position_embeddings: 40960, vocab_size: 151936}
- name: meta-llama/Llama-3.2-1B-Instruct
  files: {model.safetensors: 2.5}
  config: {model_type: llama, architectures: [LlamaForCausalLM], num_hidden_layers: 16, num_attention_heads: 32, num_key_value_heads: 8, head_dim: 64, hidden_size: 2048, intermediate_size: 8192, max_position_embeddings: 131072, vocab_size: 128256}
- name: yuhuili/EAGLE-LLaMA3.1-Instruct-8B
  files: {pytorch_model.bin: 1.55}
  config: {model_type: llama, architectures: [LlamaForCausalLM], num_hidden_layers: 1, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 4096, intermediate_size: 14336, max_position_embeddings: 2048, vocab_size: 128256}
- name: org/qwen-27b-dflash
  files: {model.safetensors: 3.46}
  config: {model_type: qwen3, architectures: [DFlashDraftModel], num_hidden_layers: 5, num_attention_heads: 32, num_key_value_heads: 8, head_dim: 128, hidden_size: 5120, intermediate_size: 17408, max_position_embeddings: 262144, vocab_size: 248320, block_size: 16, dflash_config: {mask_token_id: 248070, target_layer_ids: [1, 16, 31, 46, 61]}}
- name: org/qwen-27b-sliding-dflash
  files: {model.safetensors: 3.46}
  config: {model_type: qwen3, architectures: [DFlashDraftModel], num_hidden_layers: 5, num_attention_heads: 32, num_key_value_heads: 8, head_dim: 128, hidden_size: 5120, intermediate_size: 17408, max_position_embeddings: 262144, vocab_size: 248320, block_size: 16, use_sliding_window: true, sliding_window: 2048, layer_types: [sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention], dflash_config: {mask_token_id: 248070, target_layer_ids: [1, 16, 31, 46, 61]}}
- name: org/qwen-35b-dflash
  files: {model.safetensors: 0.95}
  config: {model_type: qwen3, architectures: [DFlashDraftModel], num_hidden_layers: 8, num_attention_heads: 32, num_key_value_heads: 8, head_dim: 128, hidden_size: 2048, intermediate_size: 6144, max_position_embeddings: 262144, vocab_size: 248320, block_size: 16, dflash_config: {mask_token_id: 248070, target_layer_ids: [1, 10, 19, 28, 37]}}
- name: Qwen/Qwen3.5-0.8B
  files: {model.safetensors: 1.75}
  config: {model_type: qwen3_5, architectures: [Qwen3_5ForConditionalGeneration], vision_config: {num_heads: 16}, text_config: {model_type: qwen3_5_text, num_hidden_layers: 24, mtp_num_hidden_layers: 1, num_attention_heads: 8, num_key_value_heads: 2, hidden_size: 1024, intermediate_size: 3584, max_position_embeddings: 262144, head_dim: 256, full_attention_interval: 4, linear_num_key_heads: 16, linear_num_value_heads: 16, linear_key_head_dim: 128, linear_value_head_dim: 128, linear_conv_kernel_dim: 4, mamba_ssm_dtype: float32}}
- name: org/gpt-oss-20b-eagle3
  files: {model.safetensors: 1.7}
  config: {model_type: llama, architectures: [LlamaForCausalLMEagle3], num_hidden_layers: 1, num_attention_heads: 64, num_key_value_heads: 8, head_dim: 64, hidden_size: 2880, intermediate_size: 2880, max_position_embeddings: 131072, vocab_size: 201088, draft_vocab_size: 64000}
- name: org/gemma-3-27b-eagle3
  files: {model.safetensors: 1.7}
  config: {model_type: llama, architectures: [LlamaForCausalLMEagle3], num_hidden_layers: 1, num_attention_heads: 32, num_key_value_heads: 8, head_dim: 128, hidden_size: 5376, intermediate_size: 21504, max_position_embeddings: 131072, vocab_size: 262208, draft_vocab_size: 32000}
- name: org/lfm-350m
  files: {model.safetensors: 0.7}
  config: {model_type: lfm2, architectures: [Lfm2ForCausalLM], block_dim: 1024, num_hidden_layers: 16, num_attention_heads: 16, num_key_value_heads: 8, hidden_size: 1024, intermediate_size: 6656, max_position_embeddings: 128000, conv_L_cache: 3, conv_dim: 1024, layer_types: [conv, conv, full_attention, conv, conv, full_attention, conv, conv, full_attention, conv, full_attention, conv, full_attention, conv, full_attention, conv]}
