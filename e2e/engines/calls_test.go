package engines

import (
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/internal/testing/enginerecordings"
)

// parts are the repeated parts of the calls. Each answer is as long as its limit, because the random models never end one.
var parts = strings.NewReplacer(
	"{M,", `{"model":"`+modelName+`",`,
	"MESSAGES", `[{"role":"user","content":"we go up to it"}]`,
	"PROMPTS", `["we go up to it as he is","so do we","it is up to us to go on as we do"]`,
	"PROMPT", `"we go up to it as he is"`,
	"STREAM", `"stream":true,"stream_options":{"include_usage":true}`,
	"QUESTION", `"is it so"`,
	"LEVELS", `"type":"score","question":"is it so","levels":["no","so"]`,
	"CHOICE", `{"type":"choice","instructions":"is it so","criteria":{"no":null,"so":null}}`,
)

// callsFor returns the paths and bodies of the calls to an engine whose model has a task.
func callsFor(e enginerecordings.Engine, task string) (all []string) {
	for _, text := range calls[task][e] {
		all = append(all, parts.Replace(text))
	}
	return all
}

var (
	// commonCalls work on all engines. Those with STREAM are as the data plane sends them, with its request for the usage.
	commonCalls = []string{
		`/v1/chat/completions {M,"messages":MESSAGES,"max_tokens":4}`,
		`/v1/chat/completions {M,"messages":MESSAGES,"max_tokens":4,STREAM}`,
		`/v1/chat/completions {M,"messages":MESSAGES,"max_tokens":20,"n":3}`,
		`/v1/chat/completions {M,"messages":MESSAGES,"max_tokens":4,"n":2,STREAM}`,
		`/v1/completions {M,"prompt":PROMPT,"max_tokens":4}`,
		`/v1/completions {M,"prompt":PROMPT,"max_tokens":4,STREAM}`,
		`/v1/completions {M,"prompt":PROMPTS,"max_tokens":20}`,
		`/v1/completions {M,"prompt":PROMPTS,"max_tokens":3,STREAM}`,
		`/v1/completions {M,"prompt":[[70,71,72],[73,74]],"max_tokens":20,"n":2}`,
		`/v1/responses {M,"input":PROMPT,"max_output_tokens":4}`,
		`/v1/responses {M,"input":PROMPT,"max_output_tokens":4,"stream":true}`,
		`/v1/messages {M,"messages":MESSAGES,"max_tokens":4}`,
		`/v1/messages {M,"messages":MESSAGES,"max_tokens":4,"stream":true}`,
		`/v1/messages/count_tokens {M,"messages":MESSAGES}`,
		// These show which usage a client gets that has not asked for the final one.
		`/v1/chat/completions {M,"messages":MESSAGES,"max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true}}`,
		`/v1/chat/completions {M,"messages":MESSAGES,"max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true,"include_usage":true}}`,
		`/v1/completions {M,"prompt":PROMPT,"max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true}}`,
		`/v1/completions {M,"prompt":PROMPT,"max_tokens":2,"stream":true,"stream_options":{"continuous_usage_stats":true,"include_usage":true}}`,
	}
	// pythonCalls work on vLLM and SGLang.
	pythonCalls = []string{
		`/invocations {M,"messages":MESSAGES,"max_tokens":4}`,
		`/invocations {M,"prompt":PROMPTS,"max_tokens":3,STREAM}`,
		`/tokenize {M,"prompt":PROMPT}`,
		`/detokenize {M,"tokens":[70,71]}`,
	}
	embeddingCalls = []string{
		`/v1/embeddings {M,"input":PROMPT}`,
		`/v1/embeddings {M,"input":PROMPTS}`,
	}
	scoringCalls = []string{
		`/score {M,"text_1":QUESTION,"text_2":PROMPTS}`,
		`/v1/score {M,"queries":QUESTION,"documents":PROMPTS}`,
		`/rerank {M,"query":QUESTION,"documents":PROMPTS}`,
		`/v1/rerank {M,"query":QUESTION,"documents":PROMPTS}`,
		`/v2/rerank {M,"query":QUESTION,"documents":PROMPTS,"top_n":1}`,
	}
)

var calls = map[string]map[enginerecordings.Engine][]string{
	enginerecordings.Generation: {
		enginerecordings.VLLM: slices.Concat(commonCalls, pythonCalls, []string{
			`/v1/chat/completions/batch {M,"messages":[MESSAGES,MESSAGES,MESSAGES],"max_tokens":4}`,
			`/inference/v1/generate {M,"token_ids":[70,71,72],"sampling_params":{"max_tokens":4,"n":2}}`,
			`/inference/v1/generate {M,"token_ids":[70,71,72],"sampling_params":{"max_tokens":4},STREAM}`,
			`/generative_scoring {M,"query":QUESTION,"items":PROMPTS,"label_token_ids":[70,71]}`,
			`/v1/chat/completions/render {M,"messages":MESSAGES,"max_tokens":4}`,
			`/v1/completions/render {M,"prompt":PROMPT,"max_tokens":4}`,
			`/v1/messages/render {M,"messages":MESSAGES,"max_tokens":4}`,
			`/v1/responses/render {M,"input":PROMPT,"max_output_tokens":4}`,
			`/v1/chat/completions/derender {M,"generate_response":{"output_mode":"tokens","choices":[{"index":0,"token_ids":[70,71]}]},"prompt_tokens":9}`,
			`/v1/completions/derender {M,"generate_responses":[{"output_mode":"tokens","choices":[{"index":0,"token_ids":[70,71]}]}],"prompt_tokens":[9]}`,
			`/ping {}`,
		}),
		enginerecordings.SGLang: slices.Concat(commonCalls, pythonCalls, []string{
			`/generate {"text":PROMPT,"sampling_params":{"max_new_tokens":4}}`,
			`/generate {"text":PROMPTS,"sampling_params":{"max_new_tokens":2},"stream":true}`,
			`/generate {"input_ids":[[70,71,72],[73,74]],"sampling_params":{"max_new_tokens":4,"n":2}}`,
			`/vertex_generate {"instances":[{"text":PROMPT},{"text":QUESTION}],"parameters":{"sampling_params":{"max_new_tokens":4,"n":2}}}`,
			`/vertex_generate {"instances":[{"text":PROMPT},{"text":QUESTION}],"parameters":{"sampling_params":{"max_new_tokens":2},"stream":true}}`,
			`/api/chat {M,"messages":MESSAGES,"options":{"num_predict":4},"stream":false}`,
			`/api/generate {M,"prompt":PROMPT,"options":{"num_predict":4},"stream":false}`,
			// These streams have no counts, so their prompts are estimated from the size of the body.
			`/api/chat {M,"messages":MESSAGES,"options":{"num_predict":64}}`,
			`/api/generate {M,"prompt":PROMPT,"options":{"num_predict":64}}`,
			`/v1/score {M,"query":QUESTION,"items":PROMPTS,"label_token_ids":[70,71]}`,
			`/v1/decisions {M,"input":PROMPT,"questions":[{"id":"a",LEVELS},{"id":"b",LEVELS}]}`,
			`/v1/systemone {M,"state":PROMPT,"questions":{"a":CHOICE,"b":CHOICE}}`,
			`/api/show {"model":"llm"}`,
			`/parse_function_call {"text":PROMPT,"tool_call_parser":"qwen","tools":[]}`,
			`/separate_reasoning {"text":PROMPT,"reasoning_parser":"qwen3"}`,
			`/open_session {"capacity_of_str_len":100,"session_id":"a"}`,
			`/close_session {"session_id":"a"}`,
		}),
		enginerecordings.LlamaCpp: slices.Concat(commonCalls, []string{
			`/chat/completions {M,"messages":MESSAGES,"max_tokens":20,"n_cmpl":2}`,
			`/responses {M,"input":PROMPT,"max_output_tokens":4}`,
			`/completion {"prompt":PROMPT,"n_predict":4}`,
			`/completion {"prompt":[PROMPT,QUESTION],"n_predict":2,"stream":true}`,
			`/completions {"prompt":[PROMPT,QUESTION],"n_predict":4}`,
			`/predict {"instances":[{"@requestFormat":"chatCompletions","messages":MESSAGES,"max_tokens":4},{"@requestFormat":"/v1/completions","prompt":PROMPT,"max_tokens":4}]}`,
			`/tokenize {"content":PROMPT}`,
			`/detokenize {"tokens":[70,71]}`,
			`/apply-template {"messages":MESSAGES}`,
		}),
	},
	enginerecordings.Embedding: {
		enginerecordings.VLLM: slices.Concat(embeddingCalls, []string{
			`/v2/embed {M,"texts":PROMPTS}`,
			`/pooling {M,"input":PROMPTS}`,
			`/invocations {M,"input":PROMPT}`,
		}),
		enginerecordings.SGLang: slices.Concat(embeddingCalls, []string{
			`/v2/embed {M,"texts":PROMPTS}`,
			`/encode {"text":PROMPTS}`,
			`/classify {"text":PROMPTS}`,
			`/v1/rerank {"query":QUESTION,"documents":PROMPTS}`,
			`/v1/rerank {"query":QUESTION,"documents":PROMPTS,"top_n":1}`,
		}),
		enginerecordings.LlamaCpp: slices.Concat(embeddingCalls, []string{
			`/embedding {"content":PROMPT}`,
			`/embeddings {"input":PROMPTS}`,
		}),
	},
	enginerecordings.Classification: {
		enginerecordings.VLLM: slices.Concat(scoringCalls, []string{`/classify {M,"input":PROMPTS}`}),
		enginerecordings.LlamaCpp: {
			`/rerank {"query":QUESTION,"documents":PROMPTS}`,
			`/reranking {"query":QUESTION,"texts":PROMPTS}`,
			`/v1/rerank {"query":QUESTION,"documents":PROMPTS,"top_n":1}`,
			`/v1/reranking {"query":QUESTION,"documents":PROMPTS}`,
		},
	},
}
