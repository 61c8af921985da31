// Package payload finds the members of a request to a model in one pass over its body, without building a tree.
//
// Servers differ in what they read from an unusual body: the first or the last of two equal keys, a key in another case,
// text before a form. The data plane must not route by one model while the server runs another, so such bodies are errors.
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

// MaxModel is the length of the longest name that a route can match.
const MaxModel = 4096

// MaxDepth is how deep objects and arrays can be nested.
const MaxDepth = 256

var (
	// ErrSyntax says that a body is neither a JSON object nor a form.
	ErrSyntax = errors.New("the request body must be a JSON object in UTF-8, or multipart/form-data")
	// ErrTooDeep says that a body exceeds MaxDepth.
	ErrTooDeep = fmt.Errorf("the JSON in the request must not be nested more than %d levels deep", MaxDepth)
	// ErrAmbiguousModel says that servers could read different models from a body.
	ErrAmbiguousModel = errors.New(`the request body must contain "model" only once, in lowercase and as plain text`)
)

// Field is a top-level member of a JSON object, or a field of a form.
type Field int

// The members that filters need.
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

func (m Field) String() string { return names[m] }

// generic reports whether other APIs can have a member of this name in any case. No route or limit depends on it.
func (m Field) generic() bool { return Text <= m }

// Span is the range of a value in Request.Data. It is zero for a member that is absent.
type Span struct{ Start, End int }

func (s Span) contains(other Span) bool { return s.Start <= other.Start && other.End <= s.End }

// Request is a body and the places of its members.
type Request struct {
	// Data must not be changed.
	Data []byte
	// Form says that Data is multipart/form-data, whose values are plain text.
	Form bool
	// File is the content of the part of a form with that name.
	File Span
	// Model is empty if the member is absent or not a string. It outlives the Data, so it is cut when it is longer than MaxModel.
	Model string
	// Ambiguous names a member that occurs twice or in another case. The last one in lower case counts, as for most servers.
	Ambiguous string
	// ReferencesMedia says that the server has to get an image, a sound or a video from a URL or from its cache.
	ReferencesMedia bool
	// Media are the strings that have an image, a sound, a video or a file, or a link to one, in their order.
	Media []Span
	// Concat makes the Data of an edited copy. The default is slices.Concat.
	Concat func(parts ...[]byte) []byte

	spans [len(names)]Span
	// arrays has the results of Elements for the few members that have any. Copies of the Request share it.
	arrays []array
	// whiteSpace is the number of such bytes outside the strings of JSON.
	whiteSpace int
}

// array is a member, and where its first objects end.
type array struct {
	member Field
	ends   []int
}

// Scan reads a body. Whatever is not declared as a form is read as JSON, as clients are careless about the type.
func Scan(data []byte, contentType string) (*Request, error) {
	const form = "multipart/form-data"
	r := &Request{Data: data, Form: len(contentType) >= len(form) && strings.EqualFold(contentType[:len(form)], form)}
	r.Concat = slices.Concat[[]byte]
	var err error
	if r.Form {
		err = r.scanForm(contentType)
	} else {
		err = r.scanJSON()
	}
	if err != nil {
		return nil, err
	}
	r.Model = r.model()
	return r, nil
}

func (r *Request) model() string {
	name := r.Text(Model)
	if len(name) > MaxModel {
		return name[:MaxModel] + "..."
	}
	return name
}

// record notes the value of a key, if that is a Field.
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
			r.place(Field(m), value, elements)
		}
		break
	}
	return nil
}

// place sets the Span and the Elements of a member.
func (r *Request) place(m Field, value Span, elements []int) {
	r.spans[m] = value
	if r.Elements(m) != nil {
		r.arrays = slices.DeleteFunc(slices.Clone(r.arrays), func(a array) bool { return a.member == m })
	}
	if elements != nil {
		r.arrays = append(slices.Clip(r.arrays), array{m, elements})
	}
}

// Span returns where the value of a member is.
func (r *Request) Span(m Field) Span { return r.spans[m] }

// Raw returns the value of a member as it was sent, or nil.
func (r *Request) Raw(m Field) []byte {
	if s := r.spans[m]; s != (Span{}) {
		return r.Data[s.Start:s.End:s.End]
	}
	return nil
}

// Has reports whether a member is present and not null.
func (r *Request) Has(m Field) bool { return r.Raw(m) != nil && string(r.Raw(m)) != "null" }

// Inner returns a member of an object within a request. Of two with one name that is the last, as for the engines.
func Inner(object gjson.Result, name string) (value gjson.Result) {
	for key, v := range object.ForEach {
		if key.Str == name {
			value = v
		}
	}
	return value
}

// Elements returns where in Raw the first objects of an array end, such as the messages of a chat.
func (r *Request) Elements(m Field) []int {
	for _, a := range r.arrays {
		if a.member == m {
			return a.ends
		}
	}
	return nil
}

// Text returns the value of a member if it is a string.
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

// needsDecoding is false for the bytes that always stand for themselves in a string of JSON.
func needsDecoding(b byte) bool { return b < ' ' || b > '~' || b == '\\' }

// scalar returns a value without its quotes, since vLLM converts strings to the type that it expects.
func (r *Request) scalar(m Field) string {
	return strings.TrimSpace(cmp.Or(r.Text(m), string(r.Raw(m))))
}

// Bool reports whether a server can take a member for true.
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

// Int returns the value of a member if it is a number. It is clamped to 32 bits, so that two can be multiplied.
func (r *Request) Int(m Field) (int64, bool) {
	if r.Raw(m) == nil {
		return 0, false
	}
	f, err := strconv.ParseFloat(strings.ReplaceAll(r.scalar(m), "_", ""), 64)
	if errors.Is(err, strconv.ErrSyntax) || math.IsNaN(f) {
		return 0, false
	}
	return int64(max(min(f, math.MaxInt32), math.MinInt32)), true
}

// Edit gives a member a value, which is JSON, or plain text in a form.
type Edit struct {
	Field Field
	Value []byte
}

// ModelEdit returns the Edit that names another model.
func (r *Request) ModelEdit(name string) Edit {
	if r.Form {
		return Edit{Model, []byte(name)}
	}
	quoted, _ := json.Marshal(name) // It is a string.
	return Edit{Model, quoted}
}

// With returns a copy with the edits. All other bytes stay. An absent member is added to JSON, but not to a form.
func (r *Request) With(edits ...Edit) *Request {
	edited := *r
	for _, edit := range edits {
		edited.apply(edit)
	}
	edited.Model = edited.model()
	return &edited
}

func (r *Request) apply(edit Edit) {
	old, key := r.spans[edit.Field], ""
	if old == (Span{}) {
		if r.Form {
			return
		}
		end := bytes.LastIndexByte(r.Data, '}')
		old, key = Span{end, end}, `,"`+edit.Field.String()+`":`
		if bytes.HasSuffix(bytes.TrimSpace(r.Data[:end]), []byte("{")) {
			key = key[1:]
		}
	}
	r.whiteSpace += whiteSpaceIn(edit.Value) - whiteSpaceIn(r.Raw(edit.Field))
	r.Data = r.Concat(r.Data[:old.Start], []byte(key), edit.Value, r.Data[old.End:])
	value := Span{old.Start + len(key), old.Start + len(key) + len(edit.Value)}
	moved := func(s Span) Span {
		if s.Start > old.Start {
			return Span{s.Start + value.End - old.End, s.End + value.End - old.End}
		}
		return s
	}
	for m, s := range &r.spans {
		r.spans[m] = moved(s)
	}
	r.File = moved(r.File)
	r.place(edit.Field, value, nil)
	r.Media = slices.DeleteFunc(slices.Clone(r.Media), old.contains)
	for i, s := range r.Media {
		r.Media[i] = moved(s)
	}
}
