// Package model derives the facts that decide how a model is served, such as its task and its memory needs, from the
// metadata of its repository.
//
// The metadata is untrusted input. The derived facts are bounded numbers and identifiers, so they are safe to print.
// The one exception is the chat template, which is only searched.
package model

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
)

// Model describes a model, as derived from its repository's metadata, along with the adapters and the draft model that
// are served with it.
type Model struct {
	hub.Name
	Commit string
	Task   Task
	// Types holds the distinct model_type values of the model and of its nested language model.
	Types []string
	// Architecture is the model's class in the Transformers library, such as Qwen3ForCausalLM.
	Architecture string
	// Format is the quantization method of the weights, such as awq, or "" if the configuration names none.
	Format string
	// ChatTemplate is the text of the model's chat templates. It is empty if the model has no template, or if it could
	// not be read.
	ChatTemplate string
	Shape        Shape
	Experts      Experts
	Tables       Tables
	// Adapter is set if the user asked to serve a LoRA adapter. The Model then describes the adapter's base model.
	Adapter *Adapter
	// Adapters lists the LoRA adapters to load: Adapter if it is set, or else the adapters on the Hugging Face Hub that
	// the engine's flags name.
	Adapters []*Adapter
	// Draft is the draft model for speculative decoding. It is nil unless the engine's flags name a draft model on the
	// Hugging Face Hub.
	Draft *Draft
	// Speculation describes the model's speculative decoding, including methods that do not need a draft model.
	Speculation Speculation
	// Base is the repository from which this model was derived, according to its configuration or model card.
	Base string
	// Additional lists the other repositories to download: adapters, the draft model and a separate tokenizer.
	Additional []Additional
	// NotOnHub lists the repository names in the engine's flags that were not found on the Hugging Face Hub. They may
	// be relative directory paths.
	NotOnHub []string
	Needs    Needs

	// FileBytes is the size of one copy of the weight files. MemoryBytes is the memory that the weights use once they
	// are loaded.
	FileBytes, MemoryBytes float64
	// HasMistralTokenizer and HasMistralWeights are true if the repository contains a tokenizer or weights in Mistral's
	// own format.
	HasMistralTokenizer, HasMistralWeights bool
	// HasOwnCode is true if the configuration refers to custom Python code through auto_map.
	HasOwnCode bool
	// NeedsToken is true if the repository is gated or private. IsLocked is true if only its summary and file list
	// could be read, because the user has no token.
	NeedsToken, IsLocked bool
	// IsSizeEstimated and IsTemplateUnknown are set for a local directory that contains only some of the model's files:
	// the first if the weights are missing, and the second if both the chat template and the tokenizer are missing.
	IsSizeEstimated, IsTemplateUnknown bool
}

var identifier = regexp.MustCompile(`^\w[-.\w]{0,63}$`)

// identifierOf returns a JSON string if it is a short identifier that is safe to print, and "" otherwise.
func identifierOf(value gjson.Result) string { return identifier.FindString(value.Str) }

// Describe derives a Model from a repository's metadata, or returns an error that explains why the engines cannot serve
// the repository. A non-empty task overrides the task that the metadata suggests.
func Describe(r *hub.Repository, task Task) (*Model, error) {
	if err := checkFormat(r); err != nil {
		return nil, err
	}
	if r.Config.Get("speculators_config").IsObject() {
		return nil, fmt.Errorf("%s is a draft model for speculative decoding: serve the model that it was trained for, and end the command with: "+
			"-- --spec-model=%[1]s --spec-tokens=3", r.Model)
	}
	config := r.Config
	if r.IsLocked {
		config = r.Info.Get("config") // The Hub's summary includes the architecture, but not the dimensions.
	}
	m := &Model{
		Name: r.Name, Commit: r.Commit, ChatTemplate: r.ChatTemplate, NeedsToken: r.NeedsToken, IsLocked: r.IsLocked,
		Base:                baseOf(r).Model,
		Architecture:        identifierOf(config.Get("architectures.0")),
		Format:              identifierOf(quantizationOf(config).Get("quant_method")),
		Shape:               shapeOf(config),
		Needs:               needsOf(config),
		FileBytes:           weightBytes(r),
		HasMistralTokenizer: hasFile(r, "tekken.json") || hasFile(r, "tokenizer.model.v*"),
		HasMistralWeights:   hasFile(r, mistralWeights) && r.Has("params.json"),
		HasOwnCode:          config.Get("auto_map").Exists(),
	}
	m.Experts = expertsOf(config, m.Shape)
	for _, part := range []gjson.Result{config, languageModel(config)} {
		if t := identifierOf(part.Get("model_type")); t != "" && !slices.Contains(m.Types, t) {
			m.Types = append(m.Types, t)
		}
	}
	if r.IsFolder {
		if err := m.completeFolder(r); err != nil {
			return nil, err
		}
	}
	if m.FileBytes == 0 {
		return nil, noWeightsError(r)
	}
	m.MemoryBytes = loadedBytes(r, m.FileBytes)
	m.Tables = tablesOf(config, m.MemoryBytes)
	m.Task = cmp.Or(task, taskOf(r, m))
	if m.Task == "" {
		return nil, fmt.Errorf("%s is not a model for chat, completion, embedding, reranking or transcription (its model card lists %s, "+
			"and its architecture is %s): if the engine can serve it anyway, add --task",
			r.Model, cmp.Or(identifierOf(r.Info.Get("pipeline_tag")), "nothing"), cmp.Or(m.Architecture, "unknown"))
	}
	return m, nil
}

// completeFolder handles a local directory that contains only some of the model's files. It estimates the size of
// missing weights from the configuration, and records whether the chat template is unknown.
func (m *Model) completeFolder(r *hub.Repository) error {
	hasTokenizer := r.Has("tokenizer.json") || r.Has("tokenizer.model") || r.Has("vocab.json") || m.HasMistralTokenizer
	m.IsTemplateUnknown = m.ChatTemplate == "" && !hasTokenizer
	if m.FileBytes == 0 {
		m.FileBytes, m.IsSizeEstimated = estimatedBytes(r.Config), true
	}
	if m.FileBytes == 0 {
		return fmt.Errorf("the directory %s has no weights, and their size cannot be calculated from its config.json: "+
			"add the weights or model.safetensors.index.json to the directory", r.Model)
	}
	return nil
}

// checkFormat returns an error if a repository is not a complete model that the engines can load, such as a LoRA
// adapter or a GGUF or MLX conversion.
func checkFormat(r *hub.Repository) error {
	hasConfig := r.Has("config.json") || r.Has("params.json")
	switch {
	case r.IsAdapter():
		return fmt.Errorf("%s is a LoRA adapter: specify a complete model, such as %s", r.Model, baseModel(r))
	case weightBytes(r) == 0 && (hasFile(r, "*.gguf") || hasTag(r, "gguf")):
		return fmt.Errorf("%s has only GGUF files, which are for llama.cpp: serve %s, or an FP8 or AWQ version of it", r.Model, baseModel(r))
	case r.Info.Get("library_name").Str == "mlx":
		return fmt.Errorf("%s is in Apple's MLX format: serve %s, or an FP8 or AWQ version of it", r.Model, baseModel(r))
	case !hasConfig:
		return fmt.Errorf("%s has neither config.json nor params.json in its root directory, so the engines cannot load it: use a model in the Transformers format",
			r.Model)
	}
	return nil
}

// baseModel returns the name of a repository's base model for use in messages, or "its base model" if the name is
// unknown.
func baseModel(r *hub.Repository) string {
	return cmp.Or(baseOf(r).Model, "its base model")
}

func hasTag(r *hub.Repository, tag string) bool {
	return slices.ContainsFunc(r.Info.Get("tags").Array(), func(t gjson.Result) bool { return t.Str == tag })
}

func hasFile(r *hub.Repository, pattern string) bool {
	for file := range r.Files {
		if matches(pattern, file) {
			return true
		}
	}
	return false
}

func matches(pattern, file string) bool {
	isMatch, _ := path.Match(pattern, file) // The patterns are constants, so they are known to be valid.
	return isMatch
}

// IsNamed reports whether the last segment of the repository's name contains any of the given words, ignoring case. The
// words must be lowercase.
func (m *Model) IsNamed(words ...string) bool {
	own := strings.ToLower(path.Base(m.Model))
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(own, word) })
}

// IsVersionOf reports whether the model appears to be the given repository's model, a copy of it, or a quantized
// version of it. Such versions either name the original in their model card, or add a format suffix to its name. The
// model card counts only for a quantized model, because a fine-tuned model also names its base there.
func (m *Model) IsVersionOf(repository string) bool {
	own, other := strings.ToLower(path.Base(m.Model)), strings.ToLower(path.Base(repository))
	return m.Format != "" && strings.EqualFold(m.Base, repository) || formatSuffix.ReplaceAllString(own, "") == formatSuffix.ReplaceAllString(other, "")
}

// formatSuffix matches the part of a model name that begins with a weight format, such as "-fp8-dynamic" or "-awq".
var formatSuffix = regexp.MustCompile(`[-_.](fp\d+|bf16|(nv|mx)fp\d|int\d|w\d+a\d+|\dbit|awq|gptq|bnb|unsloth|quantized)\b.*`)

// IsOfType reports whether any of the model's Types matches any of the glob patterns, such as qwen3*.
func (m *Model) IsOfType(patterns ...string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		return slices.ContainsFunc(m.Types, func(t string) bool { return matches(pattern, t) })
	})
}
