# What serve reads of some popular models, reduced to a few facts. Sizes are in GB, and approximate.
# markers stand for the chat template, in their order there. vllm and sglang are the expected parsers for tools and for
# reasoning, where - is none. task is the expected one, if it is not chat.
# source says where the dimensions in config are from: a published copy of the model's "config.json", or the "defaults" of
# its class in Transformers. Without a source they are from memory, and can differ from those of the real model.
- name: Qwen/Qwen3-8B
  tag: text-generation
  files: {model.safetensors: 16.4}
  config: {model_type: qwen3, architectures: [Qwen3ForCausalLM], num_hidden_layers: 36, vocab_size: 151936, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 4096, intermediate_size: 12288, max_position_embeddings: 40960, head_dim: 128}
  markers: "<tool_call> </think> add_generation_prompt enable_thinking <think> </think>"
  vllm: "hermes qwen3"
  sglang: "qwen qwen3"
- name: Qwen/Qwen3-32B-AWQ
  tag: text-generation
  files: {model.safetensors: 19.3}
  config: {model_type: qwen3, architectures: [Qwen3ForCausalLM], num_hidden_layers: 64, num_attention_heads: 64, num_key_value_heads: 8, hidden_size: 5120, intermediate_size: 25600, max_position_embeddings: 40960, head_dim: 128, quantization_config: {quant_method: awq, group_size: 128}}
  markers: "<tool_call> </think> add_generation_prompt enable_thinking <think> </think>"
  vllm: "hermes qwen3"
  sglang: "qwen qwen3"
- name: Qwen/Qwen3-30B-A3B-Instruct-2507
  tag: text-generation
  files: {model.safetensors: 61.1}
  config: {model_type: qwen3_moe, architectures: [Qwen3MoeForCausalLM], num_hidden_layers: 48, num_attention_heads: 32, num_key_value_heads: 4, hidden_size: 2048, intermediate_size: 6144, max_position_embeddings: 262144, head_dim: 128, moe_intermediate_size: 768}
  markers: "<tool_call> <think> </think> add_generation_prompt"
  vllm: "hermes -"
  sglang: "qwen -"
- name: Qwen/Qwen3-235B-A22B-Thinking-2507-FP8
  tag: text-generation
  files: {model.safetensors: 236.4}
  config: {model_type: qwen3_moe, architectures: [Qwen3MoeForCausalLM], num_hidden_layers: 94, num_attention_heads: 64, num_key_value_heads: 4, hidden_size: 4096, intermediate_size: 12288, max_position_embeddings: 262144, head_dim: 128, moe_intermediate_size: 1536, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}}
  markers: "<tool_call> </think> add_generation_prompt <think>"
  vllm: "hermes deepseek_r1"
  sglang: "qwen deepseek-r1"
- name: Qwen/Qwen3-Coder-30B-A3B-Instruct
  tag: text-generation
  files: {model.safetensors: 61.1}
  config: {model_type: qwen3_moe, architectures: [Qwen3MoeForCausalLM], num_hidden_layers: 48, num_attention_heads: 32, num_key_value_heads: 4, hidden_size: 2048, intermediate_size: 6144, max_position_embeddings: 262144, head_dim: 128, moe_intermediate_size: 768}
  markers: "<tool_call> <function= <parameter= add_generation_prompt"
  vllm: "qwen3_coder -"
  sglang: "qwen3_coder -"
- name: Qwen/Qwen3-Coder-480B-A35B-Instruct-FP8
  tag: text-generation
  files: {model.safetensors: 482.1}
  config: {model_type: qwen3_moe, architectures: [Qwen3MoeForCausalLM], num_hidden_layers: 62, num_attention_heads: 96, num_key_value_heads: 8, hidden_size: 6144, intermediate_size: 8192, max_position_embeddings: 262144, head_dim: 128, moe_intermediate_size: 2560, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}}
  markers: "<tool_call> <function= <parameter= add_generation_prompt"
  vllm: "qwen3_coder -"
  sglang: "qwen3_coder -"
- name: Qwen/Qwen3-Next-80B-A3B-Instruct
  tag: text-generation
  files: {model.safetensors: 162.7}
  config: {model_type: qwen3_next, architectures: [Qwen3NextForCausalLM], num_hidden_layers: 48, num_attention_heads: 16, num_key_value_heads: 2, hidden_size: 2048, intermediate_size: 5120, max_position_embeddings: 262144, head_dim: 256, full_attention_interval: 4, linear_num_key_heads: 16, moe_intermediate_size: 512, linear_num_value_heads: 32, linear_key_head_dim: 128, linear_value_head_dim: 128, linear_conv_kernel_dim: 4, num_experts: 512}
  markers: "<tool_call> add_generation_prompt"
  vllm: "hermes -"
  sglang: "qwen -"
- name: Qwen/Qwen3.5-35B-A3B
  tag: image-text-to-text
  files: {model.safetensors: 71.9}
  config: {model_type: qwen3_5_moe, architectures: [Qwen3_5MoeForConditionalGeneration], vision_config: {num_heads: 16}, text_config: {model_type: qwen3_5_moe_text, num_hidden_layers: 40, num_attention_heads: 16, num_key_value_heads: 2, hidden_size: 2048, intermediate_size: 512, max_position_embeddings: 262144, head_dim: 256, full_attention_interval: 4, linear_num_key_heads: 16, linear_num_value_heads: 32, linear_key_head_dim: 128, linear_value_head_dim: 128, linear_conv_kernel_dim: 4, mamba_ssm_dtype: float32, num_experts: 256, moe_intermediate_size: 512}}
  markers: "<tool_call> <function= <parameter= add_generation_prompt enable_thinking </think> <think>"
  vllm: "qwen3_coder qwen3"
  sglang: "qwen3_coder qwen3"
- name: Qwen/Qwen3-VL-8B-Instruct
  tag: image-text-to-text
  files: {model.safetensors: 17.5}
  config: {model_type: qwen3_vl, architectures: [Qwen3VLForConditionalGeneration], vision_config: {num_heads: 16}, text_config: {model_type: qwen3_vl_text, num_hidden_layers: 36, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 4096, intermediate_size: 12288, max_position_embeddings: 262144, head_dim: 128}}
  markers: "<tool_call> add_generation_prompt"
  vllm: "hermes -"
  sglang: "qwen -"
- name: Qwen/Qwen2.5-7B-Instruct
  tag: text-generation
  files: {model.safetensors: 15.2}
  config: {model_type: qwen2, architectures: [Qwen2ForCausalLM], num_hidden_layers: 28, num_attention_heads: 28, num_key_value_heads: 4, hidden_size: 3584, intermediate_size: 18944, max_position_embeddings: 32768, sliding_window: 131072, use_sliding_window: false}
  markers: "<tool_call> add_generation_prompt"
  vllm: "hermes -"
  sglang: "qwen -"
- name: Qwen/Qwen2.5-72B-Instruct-AWQ
  tag: text-generation
  files: {model.safetensors: 41.6}
  config: {model_type: qwen2, architectures: [Qwen2ForCausalLM], num_hidden_layers: 80, num_attention_heads: 64, num_key_value_heads: 8, hidden_size: 8192, intermediate_size: 29696, max_position_embeddings: 32768, quantization_config: {quant_method: awq, group_size: 128}}
  markers: "<tool_call> add_generation_prompt"
  vllm: "hermes -"
  sglang: "qwen -"
- name: Qwen/QwQ-32B
  tag: text-generation
  files: {model.safetensors: 65.5}
  config: {model_type: qwen2, architectures: [Qwen2ForCausalLM], num_hidden_layers: 64, num_attention_heads: 40, num_key_value_heads: 8, hidden_size: 5120, intermediate_size: 27648, max_position_embeddings: 40960}
  markers: "<tool_call> </think> add_generation_prompt <think>"
  vllm: "hermes deepseek_r1"
  sglang: "qwen deepseek-r1"
- name: meta-llama/Llama-3.1-8B-Instruct
  tag: text-generation
  files: {model.safetensors: 16.1, original/consolidated.00.pth: 16.1}
  config: {model_type: llama, architectures: [LlamaForCausalLM], num_hidden_layers: 32, vocab_size: 128256, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 4096, intermediate_size: 14336, max_position_embeddings: 131072}
  markers: "<|start_header_id|> ipython <|python_tag|>"
  gated: true
  vllm: "llama3_json -"
  sglang: "llama3 -"
- name: meta-llama/Llama-3.3-70B-Instruct
  tag: text-generation
  files: {model.safetensors: 141.1}
  config: {model_type: llama, architectures: [LlamaForCausalLM], num_hidden_layers: 80, num_attention_heads: 64, num_key_value_heads: 8, hidden_size: 8192, intermediate_size: 28672, max_position_embeddings: 131072}
  markers: "<|start_header_id|> ipython <|python_tag|>"
  gated: true
  vllm: "llama3_json -"
  sglang: "llama3 -"
- name: meta-llama/Llama-3.1-405B-Instruct
  tag: text-generation
  files: {model.safetensors: 811.7}
  config: {model_type: llama, architectures: [LlamaForCausalLM], num_hidden_layers: 126, num_attention_heads: 128, num_key_value_heads: 8, hidden_size: 16384, intermediate_size: 53248, max_position_embeddings: 131072}
  markers: "<|start_header_id|> ipython <|python_tag|>"
  gated: true
  vllm: "llama3_json -"
  sglang: "llama3 -"
- name: meta-llama/Llama-4-Scout-17B-16E-Instruct
  tag: image-text-to-text
  files: {model.safetensors: 217.3}
  config: {model_type: llama4, architectures: [Llama4ForConditionalGeneration], vision_config: {num_attention_heads: 16}, text_config: {model_type: llama4_text, num_hidden_layers: 48, num_attention_heads: 40, num_key_value_heads: 8, hidden_size: 5120, intermediate_size: 8192, max_position_embeddings: 10485760, head_dim: 128, attention_chunk_size: 8192, num_local_experts: 16}}
  source: config.json
  markers: "<|header_start|> ipython"
  gated: true
  vllm: "llama4_pythonic -"
  sglang: "pythonic -"
- name: NousResearch/Hermes-3-Llama-3.1-8B
  tag: text-generation
  files: {model.safetensors: 16.1}
  config: {model_type: llama, architectures: [LlamaForCausalLM], num_hidden_layers: 32, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 4096, intermediate_size: 14336, max_position_embeddings: 131072}
  markers: "<tool_call> add_generation_prompt"
  vllm: "hermes -"
  sglang: "qwen -"
- name: deepseek-ai/DeepSeek-V3-0324
  tag: text-generation
  files: {model.safetensors: 688.6}
  config: {model_type: deepseek_v3, architectures: [DeepseekV3ForCausalLM], num_hidden_layers: 61, num_attention_heads: 128, num_key_value_heads: 128, hidden_size: 7168, intermediate_size: 18432, max_position_embeddings: 163840, moe_intermediate_size: 2048, n_routed_experts: 256, n_shared_experts: 1, first_k_dense_replace: 3, vocab_size: 129280, kv_lora_rank: 512, qk_rope_head_dim: 64, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}, auto_map: {AutoConfig: configuration.Config}}
  markers: "<｜Assistant｜> <｜tool▁sep｜> ```json"
  vllm: "deepseek_v3 -"
  sglang: "deepseekv3 -"
- name: deepseek-ai/DeepSeek-R1-0528
  tag: text-generation
  files: {model.safetensors: 688.6}
  config: {model_type: deepseek_v3, architectures: [DeepseekV3ForCausalLM], num_hidden_layers: 61, num_attention_heads: 128, num_key_value_heads: 128, hidden_size: 7168, intermediate_size: 18432, max_position_embeddings: 163840, moe_intermediate_size: 2048, n_routed_experts: 256, n_shared_experts: 1, first_k_dense_replace: 3, vocab_size: 129280, kv_lora_rank: 512, qk_rope_head_dim: 64, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}, auto_map: {AutoConfig: configuration.Config}}
  markers: "<｜Assistant｜> <｜tool▁sep｜> ```json </think>"
  vllm: "deepseek_v3 deepseek_r1"
  sglang: "deepseekv3 deepseek-r1"
- name: deepseek-ai/DeepSeek-V3.1
  tag: text-generation
  files: {model.safetensors: 688.6}
  config: {model_type: deepseek_v3, architectures: [DeepseekV3ForCausalLM], num_hidden_layers: 61, num_attention_heads: 128, num_key_value_heads: 128, hidden_size: 7168, intermediate_size: 18432, max_position_embeddings: 163840, moe_intermediate_size: 2048, n_routed_experts: 256, n_shared_experts: 1, first_k_dense_replace: 3, vocab_size: 129280, kv_lora_rank: 512, qk_rope_head_dim: 64, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}, auto_map: {AutoConfig: configuration.Config}}
  markers: "<｜Assistant｜> <｜tool▁sep｜> thinking </think>"
  vllm: "deepseek_v31 deepseek_v3"
  sglang: "deepseekv31 deepseek-v3"
- name: deepseek-ai/DeepSeek-V3.2
  tag: text-generation
  files: {model.safetensors: 689.5}
  config: {model_type: deepseek_v32, architectures: [DeepseekV32ForCausalLM], num_hidden_layers: 61, num_attention_heads: 128, num_key_value_heads: 128, hidden_size: 7168, intermediate_size: 18432, max_position_embeddings: 163840, moe_intermediate_size: 2048, n_routed_experts: 256, n_shared_experts: 1, first_k_dense_replace: 3, vocab_size: 129280, kv_lora_rank: 512, qk_rope_head_dim: 64, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}, auto_map: {AutoConfig: configuration.Config}, index_topk: 2048, index_head_dim: 128, index_n_heads: 64}
  vllm: "deepseek_v32 deepseek_v3"
  sglang: "deepseekv32 deepseek-v3"
- name: deepseek-ai/DeepSeek-R1-Distill-Qwen-32B
  tag: text-generation
  files: {model.safetensors: 65.5}
  config: {model_type: qwen2, architectures: [Qwen2ForCausalLM], num_hidden_layers: 64, num_attention_heads: 40, num_key_value_heads: 8, hidden_size: 5120, intermediate_size: 27648, max_position_embeddings: 131072}
  markers: "<｜Assistant｜> <｜tool▁sep｜> ```json </think> add_generation_prompt <think>"
  vllm: "- deepseek_r1"
  sglang: "- deepseek-r1"
- name: moonshotai/Kimi-K2-Instruct
  tag: text-generation
  files: {model.safetensors: 1029.2}
  config: {model_type: kimi_k2, architectures: [DeepseekV3ForCausalLM], num_hidden_layers: 61, num_attention_heads: 64, num_key_value_heads: 64, hidden_size: 7168, intermediate_size: 18432, max_position_embeddings: 163840, moe_intermediate_size: 2048, n_routed_experts: 256, n_shared_experts: 1, first_k_dense_replace: 3, vocab_size: 129280, kv_lora_rank: 512, qk_rope_head_dim: 64, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}, auto_map: {AutoConfig: configuration.Config}}
  markers: "<|tool_calls_section_begin|>"
  vllm: "kimi_k2 -"
  sglang: "kimi_k2 -"
- name: openai/gpt-oss-20b
  tag: text-generation
  files: {model.safetensors: 13.8, original/model.safetensors: 13.8}
  config: {model_type: gpt_oss, architectures: [GptOssForCausalLM], num_hidden_layers: 24, num_attention_heads: 64, num_key_value_heads: 8, hidden_size: 2880, intermediate_size: 2880, max_position_embeddings: 131072, head_dim: 64, sliding_window: 128, layer_types: [sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention], quantization_config: {quant_method: mxfp4}}
  markers: "<|channel|>"
  vllm: "openai -"
  sglang: "gpt-oss gpt-oss"
- name: openai/gpt-oss-120b
  tag: text-generation
  files: {model.safetensors: 65.2}
  config: {model_type: gpt_oss, architectures: [GptOssForCausalLM], num_hidden_layers: 36, num_attention_heads: 64, num_key_value_heads: 8, hidden_size: 2880, intermediate_size: 2880, max_position_embeddings: 131072, head_dim: 64, sliding_window: 128, layer_types: [sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention, sliding_attention, full_attention], quantization_config: {quant_method: mxfp4}}
  markers: "<|channel|>"
  vllm: "openai -"
  sglang: "gpt-oss gpt-oss"
- name: zai-org/GLM-4.5-Air-FP8
  tag: text-generation
  files: {model.safetensors: 112.6}
  config: {model_type: glm4_moe, architectures: [Glm4MoeForCausalLM], num_hidden_layers: 46, num_nextn_predict_layers: 1, num_attention_heads: 96, num_key_value_heads: 8, hidden_size: 4096, intermediate_size: 10944, max_position_embeddings: 131072, head_dim: 128, moe_intermediate_size: 1408, quantization_config: {quant_method: compressed-tensors, config_groups: {group_0: {weights: {group_size: null}}}}}
  markers: "[gMASK] <tool_call> <arg_key> enable_thinking"
  vllm: "glm45 glm45"
  sglang: "glm glm45"
- name: zai-org/GLM-4.7-Flash
  tag: text-generation
  files: {model.safetensors: 62.4}
  config: {model_type: glm4_moe_lite, architectures: [Glm4MoeLiteForCausalLM], first_k_dense_replace: 1, num_hidden_layers: 47, num_attention_heads: 20, num_key_value_heads: 20, hidden_size: 2048, intermediate_size: 10240, max_position_embeddings: 202752, kv_lora_rank: 512, qk_rope_head_dim: 64, moe_intermediate_size: 1536}
  markers: "[gMASK] <tool_call> <arg_key> enable_thinking"
  vllm: "glm47 glm45"
  sglang: "glm47 glm45"
- name: MiniMaxAI/MiniMax-M2
  tag: text-generation
  files: {model.safetensors: 230.1}
  config: {model_type: minimax_m2, architectures: [MiniMaxM2ForCausalLM], rotary_dim: 64, scoring_func: sigmoid, num_hidden_layers: 62, num_attention_heads: 48, num_key_value_heads: 8, hidden_size: 3072, intermediate_size: 1536, max_position_embeddings: 196608, head_dim: 128, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}, auto_map: {AutoConfig: configuration.Config}}
  markers: "<minimax:tool_call> add_generation_prompt <think>"
  vllm: "minimax_m2 minimax_m2"
  sglang: "minimax-m2 minimax-append-think"
- name: mistralai/Devstral-Small-2507
  tag: text-generation
  files: {model.safetensors: 47.1, consolidated.safetensors: 47.1, params.json: 0, tekken.json: 0}
  config: {model_type: mistral, architectures: [MistralForCausalLM], sliding_window: null, num_hidden_layers: 40, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 5120, intermediate_size: 32768, max_position_embeddings: 131072, head_dim: 128}
  vllm: "mistral -"
  sglang: "mistral -"
- name: mistralai/Magistral-Small-2509
  files: {model.safetensors: 48.0, consolidated.safetensors: 48.0, params.json: 0, tekken.json: 0}
  config: {model_type: mistral3, architectures: [Mistral3ForConditionalGeneration], vision_config: {num_attention_heads: 16}, text_config: {model_type: mistral, sliding_window: null, num_hidden_layers: 40, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 5120, intermediate_size: 32768, max_position_embeddings: 131072, head_dim: 128}}
  vllm: "mistral mistral"
  sglang: "mistral mistral"
- name: mistralai/Pixtral-12B-2409
  files: {consolidated.safetensors: 25.4, params.json: 0, tekken.json: 0}
  config: {dim: 5120, vocab_size: 131072, norm_eps: 1.0e-05, rope_theta: 1000000000, n_layers: 40, n_heads: 32, n_kv_heads: 8, head_dim: 128, hidden_dim: 14336, vision_encoder: {num_attention_heads: 16, hidden_size: 1024, num_channels: 3, image_size: 1024, patch_size: 16, intermediate_size: 4096, num_hidden_layers: 24, rope_theta: 10000, image_token_id: 10}}
  configFile: params.json
  vllm: "mistral -"
  sglang: "mistral -"
- name: google/gemma-3-27b-it
  tag: image-text-to-text
  files: {model.safetensors: 54.9}
  config: {model_type: gemma3, architectures: [Gemma3ForConditionalGeneration], vision_config: {num_attention_heads: 16}, text_config: {model_type: gemma3_text, num_hidden_layers: 62, num_attention_heads: 32, num_key_value_heads: 16, head_dim: 128, intermediate_size: 21504, sliding_window: 1024}}
  markers: "<start_of_turn>"
  gated: true
  vllm: "- -"
  sglang: "auto auto"
- name: microsoft/Phi-4-mini-instruct
  tag: text-generation
  files: {model.safetensors: 7.7}
  config: {model_type: phi3, architectures: [Phi3ForCausalLM], num_hidden_layers: 32, num_attention_heads: 24, num_key_value_heads: 8, hidden_size: 3072, intermediate_size: 8192, max_position_embeddings: 131072, sliding_window: 262144, auto_map: {AutoConfig: configuration.Config}}
  markers: "<|tool|>"
  vllm: "phi4_mini_json -"
  sglang: "- -"
- name: ibm-granite/granite-4.0-h-small
  tag: text-generation
  files: {model.safetensors: 64.4}
  config: {model_type: granitemoehybrid, architectures: [GraniteMoeHybridForCausalLM], num_hidden_layers: 40, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 4096, intermediate_size: 768, max_position_embeddings: 131072, mamba_n_heads: 128, layer_types: [mamba, mamba, mamba, mamba, mamba, attention, mamba, mamba, mamba, mamba, mamba, mamba, mamba, mamba, mamba, attention, mamba, mamba, mamba, mamba, mamba, mamba, mamba, mamba, mamba, attention, mamba, mamba, mamba, mamba, mamba, mamba, mamba, mamba, mamba, attention, mamba, mamba, mamba, mamba], mamba_d_head: 64, mamba_d_state: 128, mamba_n_groups: 1, mamba_d_conv: 4, mamba_expand: 2, num_local_experts: 72}
  markers: "<tool_call> add_generation_prompt"
  vllm: "granite4 -"
  sglang: "hermes -"
- name: nvidia/NVIDIA-Nemotron-3-Nano-30B-A3B-BF16
  tag: text-generation
  files: {model.safetensors: 63.2}
  config: {model_type: nemotron_h, architectures: [NemotronHForCausalLM], num_hidden_layers: 52, num_attention_heads: 32, num_key_value_heads: 2, hidden_size: 2688, intermediate_size: 1856, max_position_embeddings: 262144, head_dim: 128, mamba_num_heads: 64, hybrid_override_pattern: MEMEM*EMEMEM*EMEMEM*EMEMEM*EMEMEM*EMEMEMEM*EMEMEMEME, auto_map: {AutoConfig: configuration.Config}, mamba_head_dim: 64, ssm_state_size: 128, n_groups: 8, conv_kernel: 4, mamba_ssm_cache_dtype: float32, n_routed_experts: 128, moe_intermediate_size: 1856}
  source: config.json
  markers: "<tool_call> <function= <parameter= add_generation_prompt truncate_history_thinking enable_thinking"
  vllm: "qwen3_coder nemotron_v3"
  sglang: "qwen3_coder nemotron_3"
- name: Qwen/Qwen3.8-Flash-Next-FP8
  tag: image-text-to-text
  files: {model.safetensors: 185.5}
  config: {model_type: qwen4_exp, architectures: [Qwen4ExpForConditionalGeneration], vision_config: {num_heads: 16}, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}, text_config: {model_type: qwen4_exp_text, output_gate_type: sigmoid, partial_rotary_factor: 0.25, num_hidden_layers: 48, num_attention_heads: 24, num_key_value_heads: 2, hidden_size: 2560, max_position_embeddings: 262144, head_dim: 256, full_attention_interval: 4, linear_num_key_heads: 16, linear_num_value_heads: 48, linear_key_head_dim: 128, linear_value_head_dim: 128, linear_conv_kernel_dim: 4, mamba_ssm_dtype: float32, indexer_n_heads: 4, indexer_kv_heads: 1, indexer_head_dim: 128, indexer_budget: 2048, indexer_compress_ratio: 4, num_experts: 512, moe_intermediate_size: 640, shared_expert_intermediate_size: 640, ple_layer_ids: [2], ple_embed_dim: 2560, eos_token_id: 248044}}
  source: config.json
  markers: "<tool_call> <function= <parameter= enable_thinking"
  vllm: "qwen3_coder qwen3"
  sglang: "qwen3_coder qwen3"
- name: XiaomiMiMo/MiMo-V2-Flash
  tag: text-generation
  files: {model.safetensors: 309}
  config: {model_type: mimo_v2_flash, architectures: [MiMoV2FlashForCausalLM], num_hidden_layers: 48, num_attention_heads: 64, num_key_value_heads: 4, hidden_size: 4096, head_dim: 192, max_position_embeddings: 262144, intermediate_size: 16384, v_head_dim: 128, sliding_window: 128, sliding_window_size: 128, attention_chunk_size: 128, swa_num_attention_heads: 64, swa_num_key_value_heads: 8, swa_head_dim: 192, swa_v_head_dim: 128, hybrid_layer_pattern: [0, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0], moe_layer_freq: [0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1], moe_intermediate_size: 2048, n_routed_experts: 256, num_experts_per_tok: 8, vocab_size: 152576, layernorm_epsilon: 1.0e-05, hidden_act: silu, attention_bias: false, n_group: 1, topk_group: 1, norm_topk_prob: true, topk_method: noaux_tc, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}}
  source: config.json
  markers: "<tool_call> <function= <parameter= enable_thinking"
  vllm: "qwen3_xml qwen3"
  sglang: "mimo mimo"
- name: XiaomiMiMo/MiMo-V2.5
  tag: text-generation
  files: {model.safetensors: 311}
  config: {model_type: mimo_v2, architectures: [MiMoV2ForCausalLM], num_hidden_layers: 48, num_attention_heads: 64, num_key_value_heads: 4, hidden_size: 4096, intermediate_size: 16384, max_position_embeddings: 262144, head_dim: 192, v_head_dim: 128, sliding_window: 128, sliding_window_size: 128, attention_chunk_size: 128, swa_num_attention_heads: 64, swa_num_key_value_heads: 8, swa_head_dim: 192, swa_v_head_dim: 128, hybrid_layer_pattern: [0, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0, 1, 1, 1, 1, 1, 0], moe_layer_freq: [0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1], moe_intermediate_size: 2048, n_routed_experts: 256, num_experts_per_tok: 8, vocab_size: 152576, layernorm_epsilon: 1.0e-05, hidden_act: silu, attention_bias: false, n_group: 1, topk_group: 1, norm_topk_prob: true, topk_method: noaux_tc, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}}
  markers: "<tool_call> <function= <parameter= enable_thinking"
  vllm: "mimo mimo"
  sglang: "mimo mimo"
- name: tencent/Hy3-preview
  tag: text-generation
  files: {model.safetensors: 590}
  config: {model_type: hy_v3, architectures: [HYV3ForCausalLM], expert_hidden_dim: 1536, route_norm: true, first_k_dense_replace: 1, num_hidden_layers: 80, num_attention_heads: 64, num_key_value_heads: 8, hidden_size: 4096, head_dim: 128, max_position_embeddings: 262144}
  markers: "<tool_calls> <tool_sep> reasoning_effort"
  vllm: "hy_v3 hy_v3"
  sglang: "hunyuan hunyuan"
- name: tencent/Hy4-preview-FP8
  tag: text-generation
  files: {model.safetensors: 770}
  config: {model_type: hy_v4, architectures: [HYV4ForCausalLM], layer_types: [deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention, deepseek_sparse_attention], num_hidden_layers: 78, num_attention_heads: 64, num_key_value_heads: 64, hidden_size: 6144, intermediate_size: 18432, max_position_embeddings: 262144, q_lora_rank: 2048, kv_lora_rank: 512, qk_nope_head_dim: 192, qk_rope_head_dim: 64, v_head_dim: 256, index_topk: 2048, index_head_dim: 128, indexer_types: [full, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full], n_routed_experts: 256, moe_intermediate_size: 2048}
  markers: "reasoning_effort no_think"
  vllm: "hy_v4 hy_v4"
  sglang: "hunyuan hunyuan"
- name: poolside/Laguna-XS.2
  tag: text-generation
  files: {model.safetensors: 66}
  config: {model_type: laguna, architectures: [LagunaForCausalLM], num_hidden_layers: 40, num_attention_heads: 48, num_key_value_heads: 8, hidden_size: 2048, head_dim: 128, max_position_embeddings: 262144, intermediate_size: 8192, sliding_window: 512, layer_types: [full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention], num_attention_heads_per_layer: [48, 64, 64, 64, 48, 64, 64, 64, 48, 64, 64, 64, 48, 64, 64, 64, 48, 64, 64, 64, 48, 64, 64, 64, 48, 64, 64, 64, 48, 64, 64, 64, 48, 64, 64, 64, 48, 64, 64, 64], num_experts: 256, moe_intermediate_size: 512}
  source: config.json
  markers: "<arg_key> enable_thinking"
  vllm: "poolside_v1 poolside_v1"
  sglang: "poolside_v1 poolside_v1"
- name: IFM/K2-Horizon-7B
  tag: text-generation
  files: {model.safetensors: 18}
  config: {model_type: k2_horizon, architectures: [K2HorizonForCausalLM], vocab_size: 250624, hidden_act: silu, rms_norm_eps: 1.0e-06, layernorm_num_groups: 4, attention_bias: false, attention_gate_func: null, query_key_norm: false, rope_head_dim: 128, rope_parameters: {rope_type: default, rope_theta: 10000000}, num_experts: 0, mova_num_experts: 0, mlp_only_layers: [], decoder_sparse_step: 1, tie_word_embeddings: false, num_hidden_layers: 36, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 4096, intermediate_size: 12288, max_position_embeddings: 524288, head_dim: 128}
  markers: "<ifm|tool_call> <ifm|think>"
  vllm: "k2_horizon k2_horizon"
  sglang: "k2_horizon k2_horizon"
- name: inclusionAI/Ling-3.0-tiny
  tag: text-generation
  files: {model.safetensors: 15.8}
  config: {model_type: bailing_hybrid, architectures: [BailingMoeV3ForCausalLM], use_bias: false, first_k_dense_replace: 1, num_experts_per_tok: 8, moe_shared_expert_intermediate_size: 512, n_group: 8, topk_group: 4, no_kda_lora: true, auto_map: {AutoConfig: configuration.Config}, num_hidden_layers: 24, num_attention_heads: 16, num_key_value_heads: 16, hidden_size: 1536, intermediate_size: 4608, max_position_embeddings: 131072, head_dim: 128, layer_group_size: 4, short_conv_kernel_size: 4, kv_lora_rank: 512, qk_rope_head_dim: 64, num_experts: 128, moe_intermediate_size: 512}
  markers: "<role>ASSISTANT</role> <arg_key> enable_thinking"
  vllm: "ling3 ling3"
  sglang: "ling3 ling3"
- name: LiquidAI/LFM2.5-8B-A1B
  tag: text-generation
  files: {model.safetensors: 17}
  config: {model_type: lfm2_moe, architectures: [Lfm2MoeForCausalLM], num_hidden_layers: 24, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 2048, intermediate_size: 7168, max_position_embeddings: 128000, conv_L_cache: 3, layer_types: [conv, conv, full_attention, conv, conv, conv, full_attention, conv, conv, conv, full_attention, conv, conv, conv, full_attention, conv, conv, conv, full_attention, conv, conv, full_attention, conv, conv], num_experts: 32, moe_intermediate_size: 1792}
  markers: "<|tool_call_start|> <think> </think> add_generation_prompt"
  vllm: "lfm2 qwen3"
  sglang: "lfm2 qwen3"
- name: LiquidAI/LFM2.5-1.2B-Thinking
  tag: text-generation
  files: {model.safetensors: 2.3}
  config: {model_type: lfm2, architectures: [Lfm2ForCausalLM], block_dim: 2048, num_hidden_layers: 16, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 2048, intermediate_size: 12288, max_position_embeddings: 128000, conv_L_cache: 3, conv_dim: 2048, layer_types: [conv, conv, full_attention, conv, conv, full_attention, conv, conv, full_attention, conv, full_attention, conv, full_attention, conv, full_attention, conv]}
  markers: "</think> add_generation_prompt"
  vllm: "lfm2 qwen3"
  sglang: "lfm2 qwen3-thinking"
- name: openbmb/MiniCPM5-1B
  tag: text-generation
  files: {model.safetensors: 2.2}
  config: {model_type: llama, architectures: [LlamaForCausalLM], num_hidden_layers: 24, num_attention_heads: 16, num_key_value_heads: 2, hidden_size: 1536, head_dim: 128, max_position_embeddings: 131072}
  markers: "<function name= <param name= add_generation_prompt enable_thinking </think> <think>"
  vllm: "minicpm5 -"
  sglang: "minicpm5 -"
- name: JetBrains/Mellum2-12B-A2.5B-Thinking
  tag: text-generation
  files: {model.safetensors: 24}
  config: {model_type: mellum, architectures: [MellumForCausalLM], num_hidden_layers: 28, num_attention_heads: 32, num_key_value_heads: 4, hidden_size: 2304, head_dim: 128, max_position_embeddings: 131072, sliding_window: 1024, layer_types: [sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention]}
  markers: "<tool_call>"
  vllm: "hermes qwen3"
  sglang: "qwen qwen3"
- name: JetBrains/Mellum2-12B-A2.5B-Instruct
  tag: text-generation
  files: {model.safetensors: 24}
  config: {model_type: mellum, architectures: [MellumForCausalLM], num_hidden_layers: 28, num_attention_heads: 32, num_key_value_heads: 4, hidden_size: 2304, head_dim: 128, max_position_embeddings: 131072, sliding_window: 1024, layer_types: [sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention]}
  markers: "<tool_call>"
  vllm: "hermes -"
  sglang: "qwen -"
- name: CohereLabs/North-Mini-Code-1.0
  tag: text-generation
  files: {model.safetensors: 61}
  config: {model_type: cohere2_moe, architectures: [Cohere2MoeForCausalLM], num_hidden_layers: 49, num_attention_heads: 32, num_key_value_heads: 4, max_position_embeddings: 500000, hidden_size: 2048, head_dim: 128, sliding_window: 4096, layer_types: [full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, full_attention]}
  markers: "reasoning"
  vllm: "- -"
  sglang: "cohere_command4 cohere_command4"
- name: meta-models/Muse-Glimmer-30B
  tag: image-text-to-text
  files: {model.safetensors: 59.6}
  config: {model_type: muse_glimmer, architectures: [MuseGlimmerForConditionalGeneration], vision_config: {}, text_config: {model_type: muse_glimmer_text, num_hidden_layers: 52, num_attention_heads: 32, num_key_value_heads: 2, hidden_size: 6656, intermediate_size: 19968, max_position_embeddings: 131072, head_dim: 128, sliding_window: 2048}}
  source: defaults
  markers: "<atem:function_calls>"
  vllm: "muse_glimmer muse_glimmer"
  sglang: "muse muse"
- name: internlm/Intern-S1-FP8
  tag: image-text-to-text
  files: {model.safetensors: 241}
  config: {architectures: [InternS1ForConditionalGeneration], downsample_ratio: 0.5, projector_hidden_act: gelu, model_type: interns1, vision_config: {hidden_size: 3200, intermediate_size: 12800, num_hidden_layers: 45, num_channels: 3, hidden_act: gelu, norm_type: rms_norm, layer_norm_eps: 1.0e-06, layer_scale_init_value: 0.1, attention_bias: false, use_qk_norm: true, use_mask_token: false, use_mean_pooling: true, use_absolute_position_embeddings: true, num_attention_heads: 25, image_size: [448, 448], patch_size: [14, 14]}, text_config: {model_type: qwen3_moe, architectures: [Qwen3MoeForCausalLM], num_hidden_layers: 94, num_attention_heads: 64, num_key_value_heads: 4, hidden_size: 4096, intermediate_size: 12288, max_position_embeddings: 65536, head_dim: 128, moe_intermediate_size: 1536}}
  markers: "default_thinking_sys <|action_start|> enable_thinking"
  vllm: "internlm deepseek_r1"
  sglang: "interns1 interns1"
- name: google/diffusiongemma-26B-A4B-it
  tag: image-text-to-text
  files: {model.safetensors: 52}
  config: {model_type: diffusion_gemma, architectures: [DiffusionGemmaForBlockDiffusion], vision_config: {num_attention_heads: 16}, text_config: {model_type: diffusion_gemma_text, num_hidden_layers: 30, num_attention_heads: 16, num_key_value_heads: 8, hidden_size: 2816, intermediate_size: 2112, max_position_embeddings: 262144, head_dim: 256, global_head_dim: 512, num_global_key_value_heads: 2, attention_k_eq_v: true, sliding_window: 1024, layer_types: [sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention], enable_moe_block: true, num_experts: 128, top_k_experts: 8, moe_intermediate_size: 704, hidden_size_per_layer_input: 0}}
  markers: "<|channel> enable_thinking"
  vllm: "gemma4 gemma4"
  sglang: "gemma4 gemma4"
- name: Qwen/Qwen3.8-27B
  tag: image-text-to-text
  files: {model.safetensors: 55.6}
  config: {model_type: qwen3_5, architectures: [Qwen3_5ForConditionalGeneration], vision_config: {num_heads: 16}, text_config: {model_type: qwen3_5_text, num_hidden_layers: 64, mtp_num_hidden_layers: 1, num_attention_heads: 24, num_key_value_heads: 4, hidden_size: 5120, intermediate_size: 17408, max_position_embeddings: 262144, head_dim: 256, full_attention_interval: 4, linear_num_key_heads: 16, linear_num_value_heads: 48, linear_key_head_dim: 128, linear_value_head_dim: 128, linear_conv_kernel_dim: 4, mamba_ssm_dtype: float32}}
  markers: "<tool_call> <function= <parameter= enable_thinking"
  vllm: "qwen3_coder qwen3"
  sglang: "qwen3_coder qwen3"
- name: nvidia/Qwen3.6-27B-NVFP4
  tag: image-text-to-text
  files: {model.safetensors: 22}
  config: {model_type: qwen3_5, architectures: [Qwen3_5ForConditionalGeneration], vision_config: {num_heads: 16}, text_config: {model_type: qwen3_5_text, num_hidden_layers: 64, num_attention_heads: 24, num_key_value_heads: 4, hidden_size: 5120, intermediate_size: 17408, max_position_embeddings: 262144, head_dim: 256, full_attention_interval: 4, linear_num_key_heads: 16, linear_num_value_heads: 48, linear_key_head_dim: 128, linear_value_head_dim: 128, linear_conv_kernel_dim: 4, mamba_ssm_dtype: float32}, quantization_config: {quant_method: modelopt}}
  source: config.json
  markers: "<tool_call> <function= <parameter= enable_thinking"
  vllm: "qwen3_coder qwen3"
  sglang: "qwen3_coder qwen3"
- name: Qwen/Qwen3.5-122B-A10B
  tag: image-text-to-text
  files: {model.safetensors: 250.2}
  config: {model_type: qwen3_5_moe, architectures: [Qwen3_5MoeForConditionalGeneration], vision_config: {num_heads: 16}, text_config: {model_type: qwen3_5_moe_text, num_hidden_layers: 48, num_attention_heads: 32, num_key_value_heads: 2, hidden_size: 3072, max_position_embeddings: 262144, head_dim: 256, full_attention_interval: 4, linear_num_key_heads: 16, linear_num_value_heads: 64, linear_key_head_dim: 128, linear_value_head_dim: 128, linear_conv_kernel_dim: 4, mamba_ssm_dtype: float32, num_experts: 256, moe_intermediate_size: 1024, shared_expert_intermediate_size: 1024}}
  source: config.json
  markers: "<tool_call> <function= <parameter= enable_thinking"
  vllm: "qwen3_coder qwen3"
  sglang: "qwen3_coder qwen3"
- name: nvidia/Qwen3.8-2.4T-A95B-NVFP4
  tag: text-generation
  files: {model.safetensors: 1450}
  config: {model_type: qwen3_5_moe_text, architectures: [Qwen3_5MoeForCausalLM], num_hidden_layers: 92, num_attention_heads: 64, num_key_value_heads: 4, hidden_size: 8192, max_position_embeddings: 262144, head_dim: 256, full_attention_interval: 4, linear_num_key_heads: 16, linear_num_value_heads: 128, linear_key_head_dim: 128, linear_value_head_dim: 128, linear_conv_kernel_dim: 4, mamba_ssm_dtype: float32, num_experts: 512, moe_intermediate_size: 2048, shared_expert_intermediate_size: 2048, quantization_config: {quant_method: modelopt, quant_algo: NVFP4}}
  source: config.json
  markers: "<tool_call> <function= <parameter= enable_thinking"
  vllm: "qwen3_coder qwen3"
  sglang: "qwen3_coder qwen3"
- name: nvidia/NVIDIA-Nemotron-3.5-Lightning-30B-A3B-BF16
  tag: text-generation
  files: {model.safetensors: 65.8}
  config: {model_type: nemotron_h, architectures: [NemotronHForCausalLM], num_hidden_layers: 52, num_attention_heads: 32, num_key_value_heads: 2, hidden_size: 2688, intermediate_size: 1856, max_position_embeddings: 1048576, head_dim: 128, mamba_num_heads: 64, mamba_head_dim: 64, ssm_state_size: 128, n_groups: 8, conv_kernel: 4, mamba_ssm_cache_dtype: float32, n_routed_experts: 128, moe_intermediate_size: 1856, layers_block_type: [mamba, moe, mamba, moe, mamba, attention, moe, mamba, moe, mamba, moe, mamba, attention, moe, mamba, moe, mamba, moe, mamba, attention, moe, mamba, moe, mamba, moe, mamba, attention, moe, mamba, moe, mamba, moe, mamba, attention, moe, mamba, moe, mamba, moe, mamba, moe, mamba, attention, moe, mamba, moe, mamba, moe, mamba, moe, mamba, moe]}
  source: config.json
  markers: "<tool_call> <function= <parameter= add_generation_prompt truncate_history_thinking enable_thinking"
  vllm: "qwen3_coder nemotron_v3"
  sglang: "qwen3_coder nemotron_3"
- name: google/gemma-4-26B-A4B-it
  tag: image-text-to-text
  files: {model.safetensors: 51.6}
  config: {model_type: gemma4, architectures: [Gemma4ForConditionalGeneration], vision_config: {num_attention_heads: 16}, text_config: {model_type: gemma4_text, num_hidden_layers: 30, num_attention_heads: 16, num_key_value_heads: 8, hidden_size: 2816, intermediate_size: 2112, max_position_embeddings: 262144, head_dim: 256, global_head_dim: 512, num_global_key_value_heads: 2, attention_k_eq_v: true, sliding_window: 1024, layer_types: [sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention], enable_moe_block: true, num_experts: 128, top_k_experts: 8, moe_intermediate_size: 704, hidden_size_per_layer_input: 0}}
  source: config.json
  markers: "<|channel> enable_thinking"
  vllm: "gemma4 gemma4"
  sglang: "gemma4 gemma4"
- name: google/gemma-4-E4B-it
  tag: image-text-to-text
  files: {model.safetensors: 16}
  config: {model_type: gemma4, architectures: [Gemma4ForConditionalGeneration], vision_config: {num_attention_heads: 12}, text_config: {model_type: gemma4_text, num_hidden_layers: 42, num_attention_heads: 8, num_key_value_heads: 2, hidden_size: 2560, intermediate_size: 10240, max_position_embeddings: 131072, head_dim: 256, global_head_dim: 512, sliding_window: 512, num_kv_shared_layers: 18, layer_types: [sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, sliding_attention, full_attention]}}
  markers: "<|channel> enable_thinking"
  vllm: "gemma4 gemma4"
  sglang: "gemma4 gemma4"
- name: deepseek-ai/DeepSeek-V4-Flash
  tag: text-generation
  files: {model.safetensors: 159.6}
  config: {model_type: deepseek_v4, architectures: [DeepseekV4ForCausalLM], num_hidden_layers: 43, num_attention_heads: 64, num_key_value_heads: 1, hidden_size: 4096, max_position_embeddings: 1048576, head_dim: 512, qk_rope_head_dim: 64, q_lora_rank: 1024, o_groups: 8, o_lora_rank: 1024, sliding_window: 128, compress_ratios: [0, 0, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 128, 4, 0], index_topk: 512, index_head_dim: 128, index_n_heads: 64, n_routed_experts: 256, n_shared_experts: 1, moe_intermediate_size: 2048, vocab_size: 129280, num_hash_layers: 3, expert_dtype: fp4, quantization_config: {quant_method: fp8, weight_block_size: [128, 128], scale_fmt: ue8m0}}
  source: config.json
  vllm: "deepseek_v4 deepseek_v4"
  sglang: "deepseekv4 deepseek-v4"
- name: zai-org/GLM-5.1
  tag: text-generation
  files: {model.safetensors: 1507}
  config: {model_type: glm_moe_dsa, architectures: [GlmMoeDsaForCausalLM], num_hidden_layers: 78, num_attention_heads: 64, num_key_value_heads: 64, hidden_size: 6144, intermediate_size: 12288, max_position_embeddings: 202752, q_lora_rank: 2048, kv_lora_rank: 512, qk_nope_head_dim: 192, qk_rope_head_dim: 64, v_head_dim: 256, index_topk: 2048, index_head_dim: 128, index_n_heads: 32, n_routed_experts: 256, n_shared_experts: 1, moe_intermediate_size: 2048, first_k_dense_replace: 3, vocab_size: 154880}
  source: config.json
  markers: "[gMASK] <tool_call> <arg_key> enable_thinking"
  vllm: "glm47 glm45"
  sglang: "glm47 glm45"
- name: nvidia/GLM-5.3-NVFP4
  tag: text-generation
  files: {model.safetensors: 465}
  config: {model_type: glm_moe_dsa, architectures: [GlmMoeDsaForCausalLM], num_hidden_layers: 78, num_attention_heads: 64, num_key_value_heads: 64, hidden_size: 6144, intermediate_size: 12288, max_position_embeddings: 1048576, q_lora_rank: 2048, kv_lora_rank: 512, qk_nope_head_dim: 192, qk_rope_head_dim: 64, v_head_dim: 256, index_topk: 2048, index_head_dim: 128, index_n_heads: 32, n_routed_experts: 256, n_shared_experts: 1, moe_intermediate_size: 2048, first_k_dense_replace: 3, vocab_size: 154880, index_topk_freq: 4, index_skip_topk_offset: 3, indexer_types: [full, full, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared, full, shared, shared, shared], quantization_config: {quant_method: modelopt, quant_algo: NVFP4, kv_cache_scheme: {dynamic: false, num_bits: 8, type: float}, config_groups: {group_0: {weights: {num_bits: 4, type: float, group_size: 16}}}}}
  source: config.json
  markers: "[gMASK] <tool_call> <arg_key> enable_thinking"
  vllm: "glm47 glm45"
  sglang: "glm47 glm45"
- name: zai-org/GLM-5.3-Flash
  tag: image-text-to-text
  files: {model.safetensors: 328.6}
  config: {model_type: glm5_next, architectures: [Glm5NextForConditionalGeneration], vision_config: {}, text_config: {model_type: glm5_next_text, mhc: true, mla_use_nope: true, scoring_func: sigmoid, topk_method: noaux_tc, indexer_rope_interleave: true, num_nextn_predict_layers: 1, num_hidden_layers: 45, num_attention_heads: 64, num_key_value_heads: 64, hidden_size: 4096, intermediate_size: 12288, max_position_embeddings: 1048576, kv_lora_rank: 512, qk_rope_head_dim: 0, index_topk: 2048, index_head_dim: 128, index_kpool: 16, layer_types: [linear_attention, linear_attention, linear_attention, indexed_attention, linear_attention, linear_attention, linear_attention, indexed_attention, linear_attention, linear_attention, linear_attention, indexed_attention, linear_attention, linear_attention, linear_attention, indexed_attention, linear_attention, linear_attention, linear_attention, indexed_attention, linear_attention, linear_attention, linear_attention, indexed_attention, linear_attention, linear_attention, linear_attention, indexed_attention, linear_attention, linear_attention, linear_attention, indexed_attention, linear_attention, linear_attention, linear_attention, indexed_attention, linear_attention, linear_attention, linear_attention, indexed_attention, linear_attention, linear_attention, linear_attention, indexed_attention, linear_attention], linear_num_heads: 64, linear_head_dim: 128, linear_conv_kernel_dim: 4, n_routed_experts: 288, moe_intermediate_size: 2048}, quantization_config: {quant_method: fp8, weight_block_size: [128, 128]}}
  source: defaults
  markers: "[gMASK] <tool_call> <arg_key> enable_thinking"
  vllm: "glm47 glm45"
  sglang: "glm47 glm45"
- name: moonshotai/Kimi-K3
  tag: image-text-to-text
  files: {model.safetensors: 1561}
  config: {model_type: kimi_k3, architectures: [KimiK3ForConditionalGeneration], vision_config: {}, text_config: {model_type: kimi_linear, num_hidden_layers: 93, num_attention_heads: 96, num_key_value_heads: 96, hidden_size: 7168, intermediate_size: 33792, max_position_embeddings: 1048576, q_lora_rank: 1536, kv_lora_rank: 512, qk_nope_head_dim: 128, qk_rope_head_dim: 64, v_head_dim: 128, mla_use_nope: true, num_experts: 896, num_experts_per_token: 16, moe_intermediate_size: 3072, first_k_dense_replace: 1, linear_attn_config: {num_heads: 96, head_dim: 128, short_conv_kernel_size: 4, use_full_rank_gate: true, full_attn_layers: [4, 8, 12, 16, 20, 24, 28, 32, 36, 40, 44, 48, 52, 56, 60, 64, 68, 72, 76, 80, 84, 88, 92, 93], kda_layers: [1, 2, 3, 5, 6, 7, 9, 10, 11, 13, 14, 15, 17, 18, 19, 21, 22, 23, 25, 26, 27, 29, 30, 31, 33, 34, 35, 37, 38, 39, 41, 42, 43, 45, 46, 47, 49, 50, 51, 53, 54, 55, 57, 58, 59, 61, 62, 63, 65, 66, 67, 69, 70, 71, 73, 74, 75, 77, 78, 79, 81, 82, 83, 85, 86, 87, 89, 90, 91]}}}
  source: config.json
  vllm: "kimi_k3 kimi_k3"
  sglang: "kimi_k3 kimi_k3"
- name: MiniMaxAI/MiniMax-M3
  tag: image-text-to-text
  files: {model.safetensors: 854}
  config: {model_type: minimax_m3_vl, architectures: [MiniMaxM3SparseForConditionalGeneration], vision_config: {}, text_config: {num_hidden_layers: 60, num_attention_heads: 64, num_key_value_heads: 4, hidden_size: 6144, intermediate_size: 3072, max_position_embeddings: 1048576, head_dim: 128, num_local_experts: 128, sparse_attention_config: {use_sparse_attention: true, sparse_index_dim: 128, sparse_num_index_heads: 4, sparse_topk_blocks: 16, sparse_block_size: 128, sparse_attention_freq: [0, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1]}}}
  source: defaults
  markers: "<mm:think>"
  vllm: "minimax_m3 minimax_m3"
  sglang: "minimax-m3 minimax-m3"
- name: tiiuae/Falcon-H1-7B-Instruct
  tag: text-generation
  files: {model.safetensors: 15.2}
  config: {model_type: falcon_h1, architectures: [FalconH1ForCausalLM], num_hidden_layers: 44, num_attention_heads: 12, num_key_value_heads: 2, hidden_size: 3072, intermediate_size: 12288, max_position_embeddings: 262144, head_dim: 128, mamba_d_ssm: 3072, mamba_n_heads: 24, mamba_d_head: 128, mamba_d_state: 256, mamba_n_groups: 1, mamba_d_conv: 4}
  markers: "<|im_start|>"
  vllm: "- -"
  sglang: "auto auto"
- name: google/gemma-2-9b-it
  tag: text-generation
  files: {model.safetensors: 18.5}
  config: {model_type: gemma2, architectures: [Gemma2ForCausalLM], num_hidden_layers: 42, num_attention_heads: 16, num_key_value_heads: 8, hidden_size: 3584, intermediate_size: 14336, max_position_embeddings: 8192, head_dim: 256, sliding_window: 4096}
  markers: "<start_of_turn>"
  vllm: "- -"
  sglang: "auto auto"
- name: mistralai/Mistral-7B-Instruct-v0.1
  tag: text-generation
  files: {model.safetensors: 14.5}
  config: {model_type: mistral, architectures: [MistralForCausalLM], num_hidden_layers: 32, num_attention_heads: 32, num_key_value_heads: 8, hidden_size: 4096, intermediate_size: 14336, max_position_embeddings: 32768, sliding_window: 4096}
  markers: "[INST]"
  vllm: "- -"
  sglang: "auto auto"
- name: HuggingFaceTB/SmolLM2-135M-Instruct
  tag: text-generation
  files: {model.safetensors: 0.27}
  config: {model_type: llama, architectures: [LlamaForCausalLM], num_hidden_layers: 30, num_attention_heads: 9, num_key_value_heads: 3, hidden_size: 576, intermediate_size: 1536, max_position_embeddings: 8192}
  markers: "<|im_start|>"
  vllm: "- -"
  sglang: "auto auto"
- name: openai-community/gpt2
  tag: text-generation
  files: {model.safetensors: 0.55}
  config: {model_type: gpt2, architectures: [GPT2LMHeadModel], n_layer: 12, n_head: 12, n_embd: 768, n_positions: 1024}
  task: completion
- name: sentence-transformers/all-MiniLM-L6-v2
  tag: sentence-similarity
  files: {model.safetensors: 0.09, modules.json: 0, pytorch_model.bin: 0.09}
  config: {model_type: bert, architectures: [BertModel], num_hidden_layers: 6, num_attention_heads: 12, num_key_value_heads: 12, hidden_size: 384, intermediate_size: 1536, max_position_embeddings: 512}
  task: embedding
- name: sentence-transformers/all-mpnet-base-v2
  tag: sentence-similarity
  files: {model.safetensors: 0.44, modules.json: 0}
  config: {model_type: mpnet, architectures: [MPNetForMaskedLM], num_hidden_layers: 12, num_attention_heads: 12, hidden_size: 768, intermediate_size: 3072, max_position_embeddings: 514}
  task: embedding
- name: Qwen/Qwen3-Embedding-0.6B
  tag: feature-extraction
  files: {model.safetensors: 1.19, modules.json: 0}
  config: {model_type: qwen3, architectures: [Qwen3ForCausalLM], num_hidden_layers: 28, num_attention_heads: 16, num_key_value_heads: 8, hidden_size: 1024, intermediate_size: 3072, max_position_embeddings: 32768, head_dim: 128}
  markers: "<tool_call> </think> add_generation_prompt enable_thinking <think> </think>"
  task: embedding
- name: BAAI/bge-reranker-v2-m3
  tag: text-classification
  files: {model.safetensors: 2.27}
  config: {model_type: xlm-roberta, architectures: [XLMRobertaForSequenceClassification], num_hidden_layers: 24, num_attention_heads: 16, num_key_value_heads: 16, hidden_size: 1024, intermediate_size: 4096, max_position_embeddings: 8194, id2label: {"0": LABEL_0}, torch_dtype: float32}
  task: reranking
- name: Qwen/Qwen3-Reranker-0.6B
  tag: text-ranking
  files: {model.safetensors: 1.19}
  config: {model_type: qwen3, architectures: [Qwen3ForCausalLM], num_hidden_layers: 28, num_attention_heads: 16, num_key_value_heads: 8, hidden_size: 1024, intermediate_size: 3072, max_position_embeddings: 32768, head_dim: 128}
  markers: "<tool_call> </think> add_generation_prompt enable_thinking <think> </think>"
  task: reranking
- name: openai/whisper-large-v3
  tag: automatic-speech-recognition
  files: {model.safetensors: 3.09, model.fp32-00001-of-00002.safetensors: 4.99, pytorch_model.bin: 3.09}
  config: {model_type: whisper, architectures: [WhisperForConditionalGeneration], encoder_layers: 32, encoder_attention_heads: 20, max_source_positions: 1500, is_encoder_decoder: true, decoder_layers: 32, decoder_attention_heads: 20, d_model: 1280, max_target_positions: 448}
  task: transcription
- name: HuggingFaceTB/SmolVLM-256M-Instruct
  tag: image-text-to-text
  source: config.json
  files: {model.safetensors: 0.513}
  config: {model_type: idefics3, architectures: [Idefics3ForConditionalGeneration], text_config: {model_type: llama, num_hidden_layers: 30, num_attention_heads: 9, num_key_value_heads: 3, hidden_size: 576, intermediate_size: 1536, max_position_embeddings: 8192, head_dim: 64}, vision_config: {}}
  markers: "add_generation_prompt"
  vllm: "- -"
  sglang: "auto auto"
- name: openai/whisper-tiny
  tag: automatic-speech-recognition
  source: config.json
  files: {model.safetensors: 0.151}
  config: {model_type: whisper, architectures: [WhisperForConditionalGeneration], encoder_layers: 4, encoder_attention_heads: 6, max_source_positions: 1500, is_encoder_decoder: true, decoder_layers: 4, decoder_attention_heads: 6, d_model: 384, max_target_positions: 448}
  task: transcription
