package family

// These conditions are shared by several rows of Table.
var (
	deepSeekV3 = ofType("deepseek_v3", "deepseek_v32")
	kimi       = either(has("<|tool_calls_section_begin|>"), ofType("kimi_k2*"))
	mistral    = either(has("[TOOL_CALLS]"), mistralTokenizer)
	lfm        = either(has("<|tool_call_start|>"), ofType("lfm2*"))
	// xmlCalls matches models that write tool calls as <function=NAME><parameter=KEY>. jsonCalls matches models that
	// write them as JSON inside <tool_call>.
	xmlCalls  = has("<function=", "<parameter=")
	jsonCalls = either(all(has("<tool_call>"), not(has("<arg_key>"))), all(noTemplate, ofType("qwen2", "qwen3*")))
)

// Table lists the known families, with the parsers that the model makers' recipes and the engines' documentation
// recommend. The first matching row wins, so special cases come before general ones.
var Table = []Family{
	{
		Name: "gpt-oss", includes: ofType("gpt_oss"),
		VLLM: Parsers{Tools: "openai"}, SGLang: Parsers{"gpt-oss", "gpt-oss"}, // vLLM selects its reasoning parser itself.
		// vLLM needs no such note, because it ships with the vocabulary.
		SGLangNote: "SGLang downloads the gpt-oss vocabulary from openaipublic.blob.core.windows.net at every startup; " +
			"if the Pods cannot reach that host, mount a copy and set TIKTOKEN_ENCODINGS_BASE",
	},

	{
		Name: "Kimi K3", includes: ofType("kimi_k3*"),
		VLLM: Parsers{"kimi_k3", "kimi_k3"}, SGLang: Parsers{"kimi_k3", "kimi_k3"},
	},
	{
		Name: "Kimi K2 with thinking", includes: all(kimi, either(has("<think>"), named("thinking"), ofType("kimi_k25"))),
		VLLM: Parsers{"kimi_k2", "kimi_k2"}, SGLang: Parsers{"kimi_k2", "kimi_k2"},
	},
	{
		Name: "Kimi K2", includes: kimi,
		VLLM: Parsers{Tools: "kimi_k2"}, SGLang: Parsers{Tools: "kimi_k2"},
	},

	{
		Name: "GigaChat 3", includes: named("gigachat3"),
		VLLM: Parsers{Tools: "gigachat3"}, SGLang: Detected,
	},
	{
		Name: "DeepSeek V4.1", includes: ofType("deepseek_v41*"),
		VLLM: Parsers{"deepseek_v41", "deepseek_v41"}, SGLang: Parsers{"deepseekv41", "deepseek-v41"},
	},
	{
		Name: "DeepSeek V4", includes: ofType("deepseek_v4*"),
		VLLM: Parsers{"deepseek_v4", "deepseek_v4"}, SGLang: Parsers{"deepseekv4", "deepseek-v4"},
	},
	{
		// Exclude V3.2-Exp, which has the same model type but uses V3.1's template.
		Name: "DeepSeek V3.2", includes: all(ofType("deepseek_v32"), not(has("<｜tool▁sep｜>")), not(named("-exp"))),
		VLLM: Parsers{"deepseek_v32", "deepseek_v3"}, SGLang: Parsers{"deepseekv32", "deepseek-v3"},
	},
	{
		// Earlier versions have no switch for thinking, and put a tool call's arguments in a code block.
		Name: "DeepSeek V3.1", includes: all(deepSeekV3, either(all(has("thinking"), not(has("```json"))), named("v3.1", "v3.2"))),
		VLLM: Parsers{"deepseek_v31", "deepseek_v3"}, SGLang: Parsers{"deepseekv31", "deepseek-v3"},
		VLLMTemplate: "tool_chat_template_deepseekv31.jinja",
	},
	{
		Name: "DeepSeek R1", includes: all(deepSeekV3, either(has("<｜Assistant｜>", "</think>"), named("r1"))),
		VLLM: Parsers{"deepseek_v3", "deepseek_r1"}, SGLang: Parsers{"deepseekv3", "deepseek-r1"},
		VLLMTemplate: "tool_chat_template_deepseekr1.jinja",
	},
	{
		Name: "DeepSeek V3", includes: all(deepSeekV3, either(has("<｜tool▁sep｜>"), named("deepseek"))),
		VLLM: Parsers{Tools: "deepseek_v3"}, SGLang: Parsers{Tools: "deepseekv3"},
		VLLMTemplate: "tool_chat_template_deepseekv3.jinja",
	},
	{
		// These models have the Qwen or Llama architecture. They get no tool parser, because their template never shows
		// the tools to the model.
		Name: "the distills of DeepSeek R1", includes: either(has("<｜Assistant｜>", "</think>"), named("r1-distill", "r1-0528-qwen")),
		VLLM: Parsers{Reasoning: "deepseek_r1"}, SGLang: Parsers{Reasoning: "deepseek-r1"},
	},

	{
		Name: "MiniMax M3", includes: either(has("<mm:think>"), ofType("minimax_m3*")),
		VLLM: Parsers{"minimax_m3", "minimax_m3"}, SGLang: Parsers{"minimax-m3", "minimax-m3"},
	},
	{
		Name: "MiniMax M2", includes: either(has("<minimax:tool_call>"), ofType("minimax_m2")),
		VLLM: Parsers{"minimax_m2", "minimax_m2"}, SGLang: Parsers{"minimax-m2", "minimax-append-think"},
	},

	{
		// Unlike GLM-4.5, these models write tool calls without line breaks.
		Name:     "GLM-4.7 and GLM-5",
		includes: either(has("[gMASK]", "'<tool_call>' + tc.name"), ofType("glm4_moe_lite", "glm_moe_dsa", "glm5*"), all(ofType("glm*"), named("glm-4.7"))),
		VLLM:     Parsers{"glm47", "glm45"}, SGLang: Parsers{"glm47", "glm45"},
	},
	{
		Name: "GLM-4.5", includes: either(has("[gMASK]", "<arg_key>"), ofType("glm4_moe", "glm4v_moe")),
		VLLM: Parsers{"glm45", "glm45"}, SGLang: Parsers{"glm", "glm45"},
	},

	{
		// Exclude the first Magistral (2506), which has no special tokens for thinking. vLLM's reasoning parser does
		// not start without them.
		Name: "Mistral with reasoning", includes: all(mistralTokenizer, either(has("[THINK]"), named("magistral", "reasoning")), not(named("2506"))),
		VLLM: Parsers{"mistral", "mistral"}, SGLang: Parsers{"mistral", "mistral"},
	},
	{
		Name: "Mistral", includes: mistral,
		VLLM: Parsers{Tools: "mistral"}, SGLang: Parsers{Tools: "mistral"},
	},

	{
		Name: "DiffusionGemma", includes: ofType("diffusion_gemma*"),
		VLLM: Parsers{"gemma4", "gemma4"}, SGLang: Parsers{"gemma4", "gemma4"},
		VLLMNote: "vLLM reserves a lot of memory for each DiffusionGemma sequence; to avoid running out of memory, vLLM's recipe uses: -- --max-num-seqs=4",
	},
	{
		Name: "Gemma 4", includes: ofType("gemma4*"),
		VLLM: Parsers{"gemma4", "gemma4"}, SGLang: Parsers{"gemma4", "gemma4"},
	},
	{
		Name: "FunctionGemma", includes: has("<start_function_call>"),
		VLLM: Parsers{Tools: "functiongemma"}, VLLMTemplate: "tool_chat_template_functiongemma.jinja",
	},
	{
		Name: "Seed-OSS", includes: either(has("<seed:tool_call>"), ofType("seed_oss")),
		VLLM: Parsers{"seed_oss", "seed_oss"},
	},
	{
		Name: "Step 5", includes: ofType("step5*"),
		VLLM: Parsers{"step5", "step5"}, SGLang: Parsers{"step5", "step5"},
	},
	{
		Name: "Step 3.5", includes: ofType("step3p5*", "step3p7*"),
		VLLM: Parsers{"step3p5", "step3p5"}, SGLang: Parsers{"step3p5", "step3p5"},
	},
	{
		Name: "Step 3", includes: ofType("step3_vl", "step3_text"),
		VLLM: Parsers{"step3", "step3"}, SGLang: Detected,
	},
	{
		Name: "Hy4", includes: ofType("hy_v4*"),
		VLLM: Parsers{"hy_v4", "hy_v4"}, SGLang: Parsers{"hunyuan", "hunyuan"},
	},
	{
		Name: "Hy3", includes: ofType("hy_v3*"),
		VLLM: Parsers{"hy_v3", "hy_v3"}, SGLang: Parsers{"hunyuan", "hunyuan"},
	},
	{
		Name: "Hunyuan A13B", includes: ofType("hunyuan_v1_moe"),
		VLLM: Parsers{"hunyuan_a13b", "hunyuan_a13b"},
	},
	{
		Name: "ERNIE 5.5", includes: ofType("ernie5_5*"),
		SGLang: Parsers{"ernie55", "ernie55"},
	},
	{
		Name: "ERNIE 4.5 with thinking", includes: all(ofType("ernie4_5*"), has("<tool_call>", "<think>")),
		VLLM: Parsers{"ernie45", "ernie45"},
	},
	{
		Name: "LongCat", includes: has("<longcat_tool_call>"),
		VLLM: Parsers{Tools: "longcat"},
	},
	{
		Name: "Olmo 3 Think", includes: all(ofType("olmo3"), either(alwaysThinks, named("think"))),
		VLLM: Parsers{"olmo3", "olmo3"},
	},
	{
		Name: "Olmo 3", includes: ofType("olmo3"),
		VLLM: Parsers{Tools: "olmo3"},
	},
	{
		// Only the name identifies these models, because the templates of the variants that never think contain the
		// same tags.
		Name: "LFM2.5 Thinking", includes: all(lfm, named("thinking")),
		VLLM: Parsers{"lfm2", "qwen3"}, SGLang: Parsers{"lfm2", "qwen3-thinking"},
	},
	{
		Name: "LFM2.5-8B-A1B", includes: all(lfm, named("lfm2.5-8b-a1b")),
		VLLM: Parsers{"lfm2", "qwen3"}, SGLang: Parsers{"lfm2", "qwen3"},
	},
	{
		Name: "LFM2", includes: lfm,
		VLLM: Parsers{Tools: "lfm2"}, SGLang: Parsers{Tools: "lfm2"},
	},
	{
		Name: "Apertus", includes: ofType("apertus"),
		VLLM: Parsers{Tools: "apertus"}, SGLang: Parsers{Tools: "apertus2509"}, VLLMTemplate: "tool_chat_template_apertus.jinja",
	},
	{
		Name: "Intern-S1", includes: has("default_thinking_sys", "<|action_start|>"),
		VLLM: Parsers{"internlm", "deepseek_r1"}, SGLang: Parsers{"interns1", "interns1"},
	},
	{
		Name: "InternLM 2", includes: ofType("internlm2"),
		VLLM: Parsers{Tools: "internlm"}, VLLMTemplate: "tool_chat_template_internlm2_tool.jinja",
	},
	{
		Name: "Phi-4-mini", includes: all(ofType("phi*"), has("<|tool|>")),
		VLLM: Parsers{Tools: "phi4_mini_json"}, VLLMTemplate: "tool_chat_template_phi4_mini.jinja",
	},
	{
		Name: "Laguna", includes: ofType("laguna"),
		VLLM: Parsers{"poolside_v1", "poolside_v1"}, SGLang: Parsers{"poolside_v1", "poolside_v1"},
	},
	{
		Name: "K2-Horizon", includes: either(has("<ifm|tool_call>"), ofType("k2_horizon")),
		VLLM: Parsers{"k2_horizon", "k2_horizon"}, SGLang: Parsers{"k2_horizon", "k2_horizon"},
	},
	{
		Name: "Ling 3", includes: either(has("<role>ASSISTANT</role>", "<arg_key>", "enable_thinking"), ofType("bailing_moe_v3*")),
		VLLM: Parsers{"ling3", "ling3"}, SGLang: Parsers{"ling3", "ling3"},
	},
	{
		Name: "MiniCPM5", includes: has("<function name=", "<param name="),
		VLLM: Parsers{Tools: "minicpm5"}, SGLang: Parsers{Tools: "minicpm5"},
	},
	{
		Name: "Muse Glimmer", includes: ofType("muse_glimmer*"),
		VLLM: Parsers{"muse_glimmer", "muse_glimmer"}, SGLang: Parsers{"muse", "muse"},
	},
	{
		Name: "Muse Spark", includes: ofType("muse_spark*"),
		VLLM: Parsers{"muse", "muse"}, SGLang: Parsers{"muse", "muse"},
	},
	{
		Name: "Inkling 2", includes: ofType("inkling2*"),
		VLLM: Parsers{"inkling", "inkling"}, SGLang: Parsers{"inkling2", "inkling"},
	},
	{
		Name: "Inkling", includes: ofType("inkling*"),
		VLLM: Parsers{"inkling", "inkling"}, SGLang: Parsers{"inkling", "inkling"},
	},
	{
		Name: "Beam", includes: ofType("beam"),
		VLLM: Parsers{"beam", "beam"}, SGLang: Detected,
	},
	{
		Name: "Ergo", includes: ofType("ergo"),
		VLLM: Parsers{"ergo", "ergo"}, SGLang: Detected,
	},
	{
		Name: "Flint", includes: ofType("flint"),
		VLLM: Parsers{"glm47", "glm47"}, SGLang: Detected,
	},
	{
		Name: "Ripple", includes: ofType("ricursive"),
		VLLM: Parsers{"ripple", "ripple"}, SGLang: Detected,
	},
	{
		Name: "dots3", includes: ofType("dots3_note*"),
		VLLM: Parsers{"dots", "qwen3"}, SGLang: Detected,
	},
	{
		Name: "PLaMo 3", includes: all(ofType("plamo3"), has("<|plamo:begin_")),
		VLLM: Parsers{"plamo3", "plamo3"}, SGLang: Detected,
	},
	{
		Name: "Holo2", includes: all(ofType("qwen3_vl*"), named("holo2")),
		VLLM: Parsers{"hermes", "holo2"}, SGLang: Detected,
	},
	{
		Name: "Command A+ and North", includes: ofType("cohere2_moe"),
		SGLang: Parsers{"cohere_command4", "cohere_command4"},
		VLLMNote: "vLLM's parsers for this model require the cohere-melody package; " +
			"if your image includes it, add --tool-parser=cohere_command4 --reasoning-parser=cohere_command4",
	},

	{
		Name: "ZAYA1", includes: has("<zyphra_tool_call>"),
		VLLM: Parsers{"zaya", "zaya"}, SGLang: Parsers{"zyphra_xml", "qwen3"},
	},
	{
		Name: "MiMo-V2-Flash", includes: ofType("mimo_v2_flash"),
		VLLM: Parsers{"qwen3_xml", "qwen3"}, SGLang: Parsers{"mimo", "mimo"},
	},
	{
		Name: "MiMo-V2.5", includes: ofType("mimo_v2*"),
		VLLM: Parsers{"mimo", "mimo"}, SGLang: Parsers{"mimo", "mimo"},
	},
	{
		Name: "Granite with thinking", includes: all(xmlCalls, has("truncate_history_thinking", "defer_loading")),
		VLLM:   Parsers{"granite_toolcall_parser", "granite_thinking_parser"},
		SGLang: Parsers{"granite_toolcall_parser", "granite_thinking_parser"},
	},
	{
		Name: "Nemotron 3", includes: all(xmlCalls, either(has("truncate_history_thinking"), ofType("nemotron*"))),
		VLLM: Parsers{"qwen3_coder", "nemotron_v3"}, SGLang: Parsers{"qwen3_coder", "nemotron_3"},
	},
	{
		// The model type qwen4_exp is not listed here. It belongs to Qwen3.8-Flash-Next, which uses Qwen3.5's format.
		Name: "Qwen4", includes: ofType("qwen4", "qwen4_moe"),
		VLLM: Parsers{"qwen4", "qwen4"}, SGLang: Parsers{"qwen4", "qwen4"},
	},
	{
		Name: "Qwen3.5", includes: either(all(xmlCalls, either(has("enable_thinking"), alwaysThinks)), all(noTemplate, ofType("qwen3_5*", "qwen4_exp*"))),
		VLLM: Parsers{"qwen3_coder", "qwen3"}, SGLang: Parsers{"qwen3_coder", "qwen3"},
	},
	{
		Name: "Qwen3-Coder", includes: either(xmlCalls, all(noTemplate, ofType("qwen3*"), named("coder"))),
		VLLM: Parsers{Tools: "qwen3_coder"}, SGLang: Parsers{Tools: "qwen3_coder"},
	},

	{
		Name: "Granite 4", includes: all(ofType("granite*"), jsonCalls),
		VLLM: Parsers{Tools: "granite4"}, SGLang: Parsers{Tools: "hermes"},
	},
	{
		Name: "Granite 3", includes: all(ofType("granite*"), has("tools")),
		VLLM: Parsers{Tools: "granite"},
	},
	{
		Name: "Mellum2 Thinking", includes: all(ofType("mellum"), named("thinking")),
		VLLM: Parsers{"hermes", "qwen3"}, SGLang: Parsers{"qwen", "qwen3"},
	},
	{
		// This model never thinks, so it must not get the qwen3 reasoning parser, whatever its template mentions.
		Name: "Mellum2", includes: all(ofType("mellum"), named("instruct")),
		VLLM: Parsers{Tools: "hermes"}, SGLang: Parsers{Tools: "qwen"},
	},
	{
		Name: "Qwen3 Thinking and QwQ", includes: all(jsonCalls, either(alwaysThinks, all(named("thinking", "qwq"), not(has("enable_thinking"))))),
		VLLM: Parsers{"hermes", "deepseek_r1"}, SGLang: Parsers{"qwen", "deepseek-r1"},
	},
	{
		Name: "Qwen3", includes: all(jsonCalls, either(has("enable_thinking"), all(noTemplate, ofType("qwen3*"), not(named("instruct"))))),
		VLLM: Parsers{"hermes", "qwen3"}, SGLang: Parsers{"qwen", "qwen3"},
	},
	{
		// These models must not get the qwen3 reasoning parser, which would treat a whole response without </think> as
		// reasoning.
		Name: "Qwen Instruct and Hermes", includes: jsonCalls,
		VLLM: Parsers{Tools: "hermes"}, SGLang: Parsers{Tools: "qwen"},
	},

	{
		// These models have the Llama or Qwen architecture, and write their tool calls as a JSON list.
		Name: "xLAM", includes: named("xlam"),
		VLLM: Parsers{Tools: "xlam"},
	},
	{
		Name: "Llama 4", includes: ofType("llama4*"),
		VLLM: Parsers{Tools: "llama4_pythonic"}, SGLang: Parsers{Tools: "pythonic"},
		VLLMTemplate: "tool_chat_template_llama4_pythonic.jinja",
	},
	{
		Name:     "Llama 3.1 to 3.3",
		includes: either(has("<|start_header_id|>", "ipython"), has("<|python_tag|>"), all(noTemplate, named("llama-3.1", "llama-3.2", "llama-3.3"))),
		VLLM:     Parsers{Tools: "llama3_json"}, SGLang: Parsers{Tools: "llama3"},
	},

	{
		Name: "models that always think", includes: alwaysThinks,
		VLLM: Parsers{Reasoning: "deepseek_r1"}, SGLang: Parsers{Reasoning: "deepseek-r1"},
	},
}
