// Package payload locates the fields of an inference request in a single pass over its body, without building a tree.
//
// Servers interpret unusual bodies differently: they may use the first or the last of two duplicate keys, accept a key
// with different capitalization, or accept text before a form. The data plane must not route by one model while the
// server runs another, so a body whose model is ambiguous is an error.
package payload

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/tidwall/gjson"
)

// MaxModel is the maximum length, in bytes, of a model name that a route can match.
const MaxModel = 4096

// MaxDepth is the maximum nesting depth of objects and arrays in a request body.
const MaxDepth = 256

var (
	// ErrSyntax is returned for a body that is neither a JSON object nor a valid multipart form.
	ErrSyntax = errors.New("the request body must be a JSON object in UTF-8, or multipart/form-data")
	// ErrTooDeep is returned for a body that is nested more deeply than MaxDepth.
	ErrTooDeep = fmt.Errorf("the JSON in the request must not be nested more than %d levels deep", MaxDepth)
	// ErrNonFinite is returned for a body with one of the numbers that Python accepts although JSON does not.
	ErrNonFinite = errors.New("the request body must be a JSON object without NaN, Infinity or -Infinity; send a finite number, or omit the field")
	// ErrAmbiguousModel is returned for a body from which different servers could read different model names.
	ErrAmbiguousModel = errors.New(`the request body must contain "model" only once, in lowercase and as plain text`)
)

// Field identifies a top-level field of a JSON request body, or a field of a multipart form.
type Field int

// The request fields that the proxy's filters need.
const (
	Model Field = iota
	Stream
	StreamOptions
	MaxTokens
	MaxCompletionTokens
	MaxOutputTokens
	NPredict
	N
	BestOf
	User
	SafetyIdentifier
	PromptCacheKey
	Tools
	System
	Instructions
	Messages
	Prompt
	Input
	Background
	PreviousResponseID
	Text
	InputIDs
	Inputs
	SamplingParams
	Parameters
	Options
	Echo
	PromptLogprobs
	PromptEmbeds
	UseBeamSearch
	Truncation
	TruncatePromptTokens
	ToolChoice
	ChatTemplate
	ChatTemplateKwargs
	NCmpl
	TokenIDs
	Instances
	Content
	Texts
	Documents
	Items
	Questions
	Text2
	Data2
	Query
	Thinking
	RID
	RequestID
	RoutedDPRank
	DataParallelRank
	BootstrapRoom
	CacheSalt
	ExtraKey
	LoRAPath
	LoRA
	ReasoningEffort
	Reasoning
	MMProcessorKwargs
	ImageData
	AudioData
	VideoData
	Images
)

var names = [...]string{
	Model: "model", Stream: "stream", StreamOptions: "stream_options", MaxTokens: "max_tokens",
	MaxCompletionTokens: "max_completion_tokens", MaxOutputTokens: "max_output_tokens", NPredict: "n_predict", N: "n",
	BestOf: "best_of", User: "user", SafetyIdentifier: "safety_identifier", PromptCacheKey: "prompt_cache_key",
	Tools: "tools", System: "system", Instructions: "instructions", Messages: "messages", Prompt: "prompt", Input: "input",
	Background: "background", Text: "text", InputIDs: "input_ids", Inputs: "inputs", SamplingParams: "sampling_params",
	Parameters: "parameters", Options: "options", PreviousResponseID: "previous_response_id", Echo: "echo",
	PromptLogprobs: "prompt_logprobs", PromptEmbeds: "prompt_embeds", UseBeamSearch: "use_beam_search", Truncation: "truncation",
	TruncatePromptTokens: "truncate_prompt_tokens", ToolChoice: "tool_choice", ChatTemplate: "chat_template",
	ChatTemplateKwargs: "chat_template_kwargs", NCmpl: "n_cmpl", TokenIDs: "token_ids", Instances: "instances", Content: "content",
	Texts: "texts", Documents: "documents", Items: "items", Questions: "questions", Text2: "text_2", Data2: "data_2",
	Query: "query", Thinking: "thinking", RID: "rid", RequestID: "request_id",
	RoutedDPRank: "routed_dp_rank", DataParallelRank: "data_parallel_rank", BootstrapRoom: "bootstrap_room",
	CacheSalt: "cache_salt", ExtraKey: "extra_key", LoRAPath: "lora_path", LoRA: "lora",
	ReasoningEffort: "reasoning_effort", Reasoning: "reasoning", MMProcessorKwargs: "mm_processor_kwargs",
	ImageData: "image_data", AudioData: "audio_data", VideoData: "video_data", Images: "images",
}

func (f Field) String() string { return names[f] }

// generic reports whether other APIs may use a field of this name with any capitalization. Such a field does not make a
// request ambiguous, and no route or limit depends on it.
func (f Field) generic() bool { return Text <= f }

// Span is the byte range of a value in Request.Data. It is zero for an absent field.
type Span struct{ Start, End int }

func (s Span) contains(other Span) bool { return s.Start <= other.Start && other.End <= s.End }

// Request is a scanned request body, with the positions of its known fields.
type Request struct {
	// Data is the raw body, without the byte order mark that can precede JSON. It must not be modified.
	Data []byte
	// Form is true if Data is multipart/form-data, whose values are plain text.
	Form bool
	// File is the position of the content of the form part named "file".
	File Span
	// Model is the value of the model field, or empty if the field is absent or not a string. It is kept longer than
	// Data, so a name longer than MaxModel is truncated.
	Model string
	// Ambiguous is the name of a field that occurs twice or with different capitalization, if there is one. Fields for
	// which Field.generic is true do not count. The last lowercase occurrence is used, as in most servers.
	Ambiguous string
	// ReferencesMedia is true if the server has to fetch an image, audio or video from a URL or from its cache.
	ReferencesMedia bool
	// Media are the positions of the strings that contain or link to an image, audio, video or a file, in order of
	// appearance.
	Media []Span
	// Concat allocates and builds the Data of an edited copy. The default is slices.Concat.
	Concat func(parts ...[]byte) []byte

	spans [len(names)]Span
	// arrays holds the results of Elements for the few fields that have any. Copies of the Request share the slice.
	arrays []array
	// whiteSpace is the number of white space bytes outside JSON strings.
	whiteSpace int
}

// array records the offsets at which the objects of an array-valued field end, for up to maxElements objects.
type array struct {
	field Field
	ends  []int
}

// Scan parses a request body and locates its fields. A body that is not declared as a multipart form is parsed as JSON,
// because clients are careless about the Content-Type.
func Scan(data []byte, contentType string) (*Request, error) {
	r := &Request{Data: data, Form: IsForm(contentType)}
	r.Concat = slices.Concat[[]byte]
	var err error
	if r.Form {
		err = r.scanForm(contentType)
	} else {
		r.Data = TrimMark(data)
		err = r.scanJSON()
	}
	if err != nil {
		return nil, err
	}
	r.Model = r.model()
	return r, nil
}

// IsForm reports whether a Content-Type declares a multipart form.
func IsForm(contentType string) bool {
	const form = "multipart/form-data"
	return len(contentType) >= len(form) && strings.EqualFold(contentType[:len(form)], form)
}

func (r *Request) model() string {
	name := r.Text(Model)
	if len(name) > MaxModel {
		return name[:MaxModel] + "..."
	}
	return name
}

// record stores the position of a key's value if the key is a known Field, and detects ambiguous keys.
func (r *Request) record(key []byte, value Span, elements []int) error {
	for m, name := range &names {
		// Servers written in Go ignore the case of keys.
		if len(key) < len(name) || !bytes.EqualFold(key, []byte(name)) {
			continue
		}
		exact := string(key) == name
		if !exact || r.spans[m] != (Span{}) {
			if Field(m) == Model {
				return ErrAmbiguousModel
			}
			if !Field(m).generic() {
				r.Ambiguous = name
			}
		}
		if exact {
			r.setField(Field(m), value, elements)
		}
		break
	}
	return nil
}

func (r *Request) setField(m Field, value Span, elements []int) {
	r.spans[m] = value
	if r.Elements(m) != nil {
		r.arrays = slices.DeleteFunc(slices.Clone(r.arrays), func(a array) bool { return a.field == m })
	}
	if elements != nil {
		r.arrays = append(slices.Clip(r.arrays), array{m, elements})
	}
}

// Span returns the position of a field's value in Data. It is zero if the field is absent.
func (r *Request) Span(m Field) Span { return r.spans[m] }

// Raw returns a field's value exactly as it was sent, or nil if the field is absent.
func (r *Request) Raw(m Field) []byte {
	if s := r.spans[m]; s != (Span{}) {
		return r.Data[s.Start:s.End:s.End]
	}
	return nil
}

// Has reports whether a field is present and not null.
func (r *Request) Has(m Field) bool { return r.Raw(m) != nil && string(r.Raw(m)) != "null" }

// Inner returns the named field of an object nested in a request. If the name occurs more than once, the last value
// wins, as it does in the engines.
func Inner(object gjson.Result, name string) (value gjson.Result) {
	for key, v := range object.ForEach {
		if key.Str == name {
			value = v
		}
	}
	return value
}

// Elements returns the offsets in Raw at which the objects of an array field end, for example the messages of a chat.
// Only the first maxElements objects are recorded.
func (r *Request) Elements(m Field) []int {
	for _, a := range r.arrays {
		if a.field == m {
			return a.ends
		}
	}
	return nil
}

// Text returns the decoded value of a string field, or "" if the field is absent or not a string.
func (r *Request) Text(m Field) string {
	raw := r.Raw(m)
	if r.Form {
		return string(raw)
	}
	if len(raw) < 2 || raw[0] != '"' {
		return ""
	}
	if inner := raw[1 : len(raw)-1]; !slices.ContainsFunc(inner, needsDecoding) {
		return string(inner)
	}
	var text string
	if json.Unmarshal(raw, &text) != nil {
		return ""
	}
	return text
}

// needsDecoding reports whether a byte in a JSON string requires the full decoder. It is false for bytes that always
// stand for themselves.
func needsDecoding(b byte) bool { return b < ' ' || b > '~' || b == '\\' }

// scalar returns a field's value without quotes, because vLLM converts strings to the type that it expects.
func (r *Request) scalar(m Field) string {
	return strings.TrimSpace(cmp.Or(r.Text(m), string(r.Raw(m))))
}

// Bool reports whether a server could interpret a field's value as true. That includes values such as "yes" and 1.
func (r *Request) Bool(m Field) bool {
	switch strings.ToLower(r.scalar(m)) {
	case "true", "t", "yes", "y", "on":
		return true
	case "", "false":
		return false
	}
	n, _ := r.Int(m)
	return n == 1
}

// Int returns a field's value if it is a number, quoted or not. The result is clamped to 32 bits, so that two results
// can be multiplied without overflow.
func (r *Request) Int(m Field) (int64, bool) {
	if r.Raw(m) == nil {
		return 0, false
	}
	return parseInt(r.scalar(m))
}

// Int is like Request.Int, but for any JSON value.
func Int(value []byte) (int64, bool) {
	if len(value) == 0 {
		return 0, false
	}
	text := string(value)
	if value[0] == '"' {
		text = strings.TrimSpace(nameOf(value))
	}
	return parseInt(text)
}

func parseInt(text string) (int64, bool) {
	f, err := strconv.ParseFloat(strings.ReplaceAll(text, "_", ""), 64)
	if errors.Is(err, strconv.ErrSyntax) || math.IsNaN(f) {
		return 0, false
	}
	return int64(max(min(f, math.MaxInt32), math.MinInt32)), true
}
