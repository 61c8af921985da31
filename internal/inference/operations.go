// Package inference knows the APIs of engines and providers: what a request asks for, and how a failure is reported.
//
// An engine is no ordinary HTTP server. Some of its paths occupy a GPU and others do not, some requests may be sent twice,
// and a response with status 200 can still fail. Whoever needs to know asks this package, and keeps no list of paths.
package inference

import (
	"net/http"
	"net/url"
	"strings"
	"unicode"

	"github.com/gangway-serving/gangway/internal/inference/payload"
)

// Work is what an operation makes the model do.
type Work int

const (
	// NoWork is for operations that the API server answers alone, also while its engine hangs. They cost no tokens.
	NoWork Work = iota
	// Reads runs the model on the input, and generates no tokens.
	Reads
	// Generates runs the model on the input, and generates an answer.
	Generates
)

// Operation is what a request asks of a model.
type Operation struct {
	// Name is the path without its prefix, such as chat/completions. It is empty for an operation that is not known.
	Name    string
	Dialect Dialect
	Work    Work
	// Repeatable says that a server may get it again although it may have handled it.
	Repeatable bool
	// MayHaveEffects says that a request is repeatable only if [EffectsOf] finds no side effects in its body.
	MayHaveEffects bool

	// Prompt has the members with the text that a server continues, and keeps in its prefix cache.
	Prompt []payload.Field
	// Limits are the places of the greatest number of tokens for an answer. Servers differ in which of them wins.
	Limits []FieldPath
	// Batch has the members that can be a list of prompts, each of which the model runs on. The first that is present counts.
	Batch []payload.Field
	// joinable says that the answer to a batch is a numbered list, so that the answers to its parts can be joined.
	joinable bool
	// Choices is the place of the number of answers to each prompt, or nil.
	Choices *FieldPath
	// SupportsKVTransfer says that vLLM takes and returns kv_transfer_params, by which one server continues the prompt of another.
	SupportsKVTransfer bool
	// UsageOnRequest says that a stream has the usage only if stream_options asks for it.
	UsageOnRequest bool
	// bareRefusals says that an error event with nothing but a message is about a bad request, as in older versions of SGLang.
	bareRefusals bool

	// AtProviders says that an AIService of its Dialect serves it. Other operations could reach the files and settings of its account.
	AtProviders bool
	// Stores says that the server can keep the result, and that previous_response_id can name an earlier one.
	Stores bool
	// ResponseID is the stored response that the path names, or empty.
	ResponseID string
}

// The names of the operations between which the data plane translates.
const (
	Chat        = "chat/completions"
	Responses   = "responses"
	Messages    = "messages"
	CountTokens = "messages/count_tokens"
)

// FieldPath identifies a request field or, with Inner, a field nested in it. Dots in Inner lead further down.
type FieldPath struct {
	Field payload.Field
	Inner string
}

var (
	conversation = []payload.Field{payload.Messages, payload.Input, payload.Prompt}
	// llama.cpp reads all three on each of its paths.
	limits  = []FieldPath{{Field: payload.MaxTokens}, {Field: payload.MaxCompletionTokens}, {Field: payload.NPredict}}
	choices = &FieldPath{Field: payload.N}
	prompts = []payload.Field{payload.Prompt, payload.PromptEmbeds}
	// readInputs are the lists of the operations that embed, classify or score. Each API has its own name for them.
	readInputs = []payload.Field{
		payload.Questions, payload.Documents, payload.Items, payload.Text2, payload.Data2,
		payload.Input, payload.Inputs, payload.Texts, payload.Text, payload.InputIDs, payload.Content,
	}

	chat = Operation{
		Dialect: OpenAI, Work: Generates, Repeatable: true, Prompt: conversation, Limits: limits, Choices: choices, SupportsKVTransfer: true,
		UsageOnRequest: true, AtProviders: true,
	}
	completion = Operation{
		Dialect: OpenAI, Work: Generates, Repeatable: true, Prompt: conversation, Limits: limits, Choices: choices, SupportsKVTransfer: true,
		UsageOnRequest: true, AtProviders: true, Batch: prompts, joinable: true,
	}
	// generation is that of SGLang, of TGI, and of vLLM's simple server.
	generation = Operation{
		Dialect: OpenAI, Work: Generates, Repeatable: true, Prompt: []payload.Field{payload.Text, payload.InputIDs, payload.Inputs, payload.Prompt},
		Limits:       []FieldPath{{payload.SamplingParams, "max_new_tokens"}, {payload.Parameters, "max_new_tokens"}, {Field: payload.MaxTokens}},
		Batch:        []payload.Field{payload.Text, payload.InputIDs},
		Choices:      &FieldPath{payload.SamplingParams, "n"},
		bareRefusals: true,
		joinable:     true,
	}
	// tokenGeneration is vLLM's for prompts that are already tokens.
	tokenGeneration = Operation{
		Dialect: OpenAI, Work: Generates, Repeatable: true, Prompt: []payload.Field{payload.TokenIDs},
		Limits: []FieldPath{{payload.SamplingParams, "max_tokens"}}, Choices: &FieldPath{payload.SamplingParams, "n"}, UsageOnRequest: true,
	}
	// vertexGeneration is SGLang's generation in the envelope of Vertex AI.
	vertexGeneration = Operation{
		Dialect: OpenAI, Work: Generates, Repeatable: true, Batch: []payload.Field{payload.Instances},
		Limits:  []FieldPath{{payload.Parameters, "sampling_params.max_new_tokens"}},
		Choices: &FieldPath{payload.Parameters, "sampling_params.n"},
	}
	free = Operation{Dialect: OpenAI, Repeatable: true}

	responseLimits = []FieldPath{{Field: payload.MaxOutputTokens}}

	// unknown is a POST to another path. It may do anything.
	unknown = Operation{
		Dialect: OpenAI, Work: Generates, Limits: append(responseLimits, limits...),
		Batch: []payload.Field{payload.Prompt, payload.Text, payload.InputIDs},
	}
)

// operations has the paths of OpenAI, Anthropic, vLLM, SGLang, llama.cpp, TGI and Ollama.
var operations = []struct {
	names string
	Operation
}{
	{Chat, chat},
	{"completions", completion},
	{Responses, Operation{
		Dialect: OpenAI, Work: Generates, MayHaveEffects: true, Prompt: conversation, Limits: responseLimits, SupportsKVTransfer: true, AtProviders: true,
		Stores: true,
	}},
	{"responses/compact", Operation{Dialect: OpenAI, Work: Generates, MayHaveEffects: true, Prompt: conversation, AtProviders: true, Stores: true}},
	{"responses/input_tokens", Operation{Dialect: OpenAI, Repeatable: true, AtProviders: true, Stores: true}},
	{"embeddings rerank moderations audio/speech", Operation{Dialect: OpenAI, Work: Reads, Repeatable: true, Batch: readInputs, AtProviders: true}},
	{"audio/transcriptions audio/translations", Operation{Dialect: OpenAI, Work: Generates, Repeatable: true, Limits: limits, AtProviders: true}},
	{"images/generations images/edits", Operation{Dialect: OpenAI, Work: Generates, Repeatable: true, AtProviders: true}},

	{Messages, Operation{Dialect: Anthropic, Work: Generates, Repeatable: true, Prompt: conversation, Limits: limits, SupportsKVTransfer: true, AtProviders: true}},
	{CountTokens, Operation{Dialect: Anthropic, Repeatable: true, AtProviders: true}},

	// Behind /invocations, vLLM and SGLang have a chat or a completion, and vLLM also embeddings.
	{"invocations", Operation{
		Dialect: OpenAI, Work: Generates, Repeatable: true, Prompt: conversation, Limits: limits, Batch: prompts, Choices: choices, UsageOnRequest: true,
		joinable: true,
	}},
	{"completion", Operation{Dialect: OpenAI, Work: Generates, Repeatable: true, Prompt: conversation, Limits: limits, Batch: prompts, joinable: true}},
	{"infill chat", Operation{Dialect: OpenAI, Work: Generates, Repeatable: true, Prompt: conversation, Limits: limits}},
	{"chat/completions/batch", Operation{
		Dialect: OpenAI, Work: Generates, Repeatable: true, Limits: limits, Batch: []payload.Field{payload.Messages}, joinable: true,
	}},
	{"generate generate_stream", generation},
	{"inference/v1/generate", tokenGeneration},
	{"vertex_generate", vertexGeneration},
	// Each instance of llama.cpp's /predict is a request to any of its other paths.
	{"predict", Operation{Dialect: OpenAI, Work: Generates, Limits: unknown.Limits, Batch: []payload.Field{payload.Instances}}},
	{"embedding embed encode pooling classify score reranking", Operation{Dialect: OpenAI, Work: Reads, Repeatable: true, Batch: readInputs}},
	// These score labels, for which they generate at most one token.
	{"generative_scoring decisions systemone", Operation{Dialect: OpenAI, Work: Reads, Repeatable: true, Batch: readInputs}},

	// These convert between requests, text and tokens.
	{"tokenize detokenize apply-template chat/completions/input_tokens parse_function_call separate_reasoning", free},
	{"chat/completions/render completions/render responses/render chat/render chat/completions/derender completions/derender", free},
	{"messages/render", Operation{Dialect: Anthropic, Repeatable: true}},
	{"ping", free},
	// These act on a session or an answer whose tokens other requests pay for.
	{"open_session close_session chat/completions/control", Operation{Dialect: OpenAI}},

	{"api/chat api/generate", Operation{Dialect: Ollama, Work: Generates, Repeatable: true, Prompt: conversation, Limits: []FieldPath{{payload.Options, "num_predict"}}}},
	{"api/embed", Operation{Dialect: Ollama, Work: Reads, Repeatable: true, Batch: readInputs}},
	{"api/show", Operation{Dialect: Ollama, Repeatable: true}},
}

var byName = func() map[string]*Operation {
	all := map[string]*Operation{}
	for _, o := range Operations() {
		all[o.Name] = &o
	}
	return all
}()

// Operations returns all that are known, except those on a stored response.
func Operations() (all []Operation) {
	for _, row := range operations {
		for row.Name = range strings.FieldsSeq(row.names) {
			all = append(all, row.Operation)
		}
	}
	return all
}

// Of returns the operation of a request. path can have escapes.
//
// The end of a path names the operation, since servers can have a prefix of their own. Only at the root or after a version
// such as /v1 is that certain: /v1/threads/ID/messages is no chat. Elsewhere it is therefore neither repeated nor free.
// The method does not matter for these names: SGLang also generates at PUT.
func Of(method, path string) Operation {
	path = strings.TrimRight(decodePath(path), "/")
	o, prefix := longestName(path)
	if stored, at, ok := storedResponse(method, path); ok && (o == nil || method != http.MethodPost) {
		prefix, o = at, new(stored)
	}
	switch {
	case o != nil && isRoot(prefix):
		return *o
	case o != nil:
		uncertain := *o
		uncertain.Repeatable, uncertain.Work = false, max(o.Work, Reads)
		uncertain.MayHaveEffects, uncertain.joinable = false, false
		return uncertain
	case method == http.MethodPost:
		return unknown
	}
	return Operation{Dialect: OpenAI}
}

// maxSegments is the length of the longest names in the table.
const maxSegments = 3

// longestName returns the operation with the longest name that ends a path, or nil, and the prefix before that name.
func longestName(path string) (found *Operation, prefix string) {
	before := path
	for range maxSegments {
		before, _ = cutLast(before)
		if o := byName[strings.TrimPrefix(path[len(before):], "/")]; o != nil {
			found, prefix = o, before
		}
	}
	return found, prefix
}

// decodePath returns a path as the engines read it: without escapes, also those of slashes.
func decodePath(escaped string) string {
	decoded, err := url.PathUnescape(escaped)
	if err != nil {
		decoded = escaped
	}
	// The routes of vLLM and SGLang are regular expressions of Python, whose $ also matches before a final line feed.
	if end := strings.IndexFunc(decoded, unicode.IsControl); end >= 0 {
		decoded = decoded[:end]
	}
	return decoded
}

// storedResponse returns the operation on the response that a path names, and the prefix of that path.
func storedResponse(method, path string) (o Operation, prefix string, ok bool) {
	name := "responses/{id}"
	before, id := cutLast(path)
	if id == "cancel" || id == "input_items" {
		name += "/" + id
		before, id = cutLast(before)
	} else if method == http.MethodPost {
		return o, "", false
	}
	prefix, ok = strings.CutSuffix(before, "/responses")
	return Operation{Name: name, Dialect: OpenAI, Repeatable: true, ResponseID: id}, prefix, ok
}

// cutLast cuts a path at its last slash.
func cutLast(path string) (before, last string) {
	i := strings.LastIndexByte(path, '/')
	return path[:max(i, 0)], path[i+1:]
}

// isRoot reports whether the paths of an API begin after a prefix.
func isRoot(prefix string) bool {
	_, last := cutLast(prefix)
	return prefix == "" || last == "v1" || last == "v2"
}

// Known reports whether the path is one of an engine or a provider.
func (o *Operation) Known() bool { return o.Name != "" }
