// Package model turns the metadata of a repository into the facts that decide how it is served.
//
// Metadata is the text of strangers. The facts are numbers within limits and identifiers, so they are safe to print. The
// one exception is the chat template, which is only searched.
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

// Model is what the metadata says about a model.
type Model struct {
	hub.Name
	Commit string
	Task   Task
	// Types are the values of model_type: that of the model, and that of the language model in it.
	Types []string
	// Architecture is its class in Transformers, such as Qwen3ForCausalLM.
	Architecture string
	// Format is that of quantized weights, such as awq, or "".
	Format string
	// ChatTemplate is empty if the model has none, or if it could not be read.
	ChatTemplate string
	Shape        Shape
	Experts      Experts
	Tables       Tables
	// Adapter is the one that the user has asked for, if this is its base model.
	Adapter *Adapter
	// Adapters has that adapter, or else the adapters that the engine's flags name on the hub.
	Adapters []*Adapter
	// Draft is nil unless the engine's flags name a draft on the hub.
	Draft *Draft
	// Speculation also covers the methods that need no Draft.
	Speculation Speculation
	// Base is the model from which this one was made, according to its model card.
	Base string
	// Additional has the repositories of the adapters, of the draft and of another tokenizer.
	Additional []Additional
	// NotOnHub has the names in the engine's flags that the hub does not show. They may be relative folders.
	NotOnHub []string
	Needs    Needs

	// FileBytes is the size of one copy of the weights, and MemoryBytes what they take once they are loaded.
	FileBytes, MemoryBytes float64
	// HasMistralTokenizer and HasMistralWeights say which parts of Mistral's own format the repository has.
	HasMistralTokenizer, HasMistralWeights bool
	// HasOwnCode says that the configuration names Python code of the repository.
	HasOwnCode bool
	// NeedsToken and IsLocked are those of the repository.
	NeedsToken, IsLocked bool
	// IsSizeEstimated and IsTemplateUnknown say that a local folder has only a part of the model's files.
	IsSizeEstimated, IsTemplateUnknown bool
}

var identifier = regexp.MustCompile(`^\w[-.\w]{0,63}$`)

// name returns a value if it is an identifier, and "" otherwise.
func name(value gjson.Result) string { return identifier.FindString(value.Str) }

// Describe returns the facts, or why the engines cannot serve the repository. task overrides that of the metadata.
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
		config = r.Info.Get("config") // The summary repeats the architecture, but no sizes.
	}
	m := &Model{
		Name: r.Name, Commit: r.Commit, ChatTemplate: r.ChatTemplate, NeedsToken: r.NeedsToken, IsLocked: r.IsLocked,
		Base:                baseOf(r).Model,
		Architecture:        name(config.Get("architectures.0")),
		Format:              name(quantizationOf(config).Get("quant_method")),
		Shape:               shapeOf(config),
		Needs:               needsOf(config),
		FileBytes:           weightBytes(r),
		HasMistralTokenizer: hasFile(r, "tekken.json") || hasFile(r, "tokenizer.model.v*"),
		HasMistralWeights:   hasFile(r, mistralWeights) && r.Has("params.json"),
		HasOwnCode:          config.Get("auto_map").Exists(),
	}
	m.Experts = expertsOf(config, m.Shape)
	for _, part := range []gjson.Result{config, languageModel(config)} {
		if t := name(part.Get("model_type")); t != "" && !slices.Contains(m.Types, t) {
			m.Types = append(m.Types, t)
		}
	}
	if r.IsFolder {
		if err := m.completeFolder(r); err != nil {
			return nil, err
		}
	}
	if m.FileBytes == 0 {
		return nil, lacksWeights(r)
	}
	m.MemoryBytes = loadedBytes(r, m.FileBytes)
	m.Tables = tablesOf(config, m.MemoryBytes)
	m.Task = cmp.Or(task, taskOf(r, m))
	if m.Task == "" {
		return nil, fmt.Errorf("%s is not a model for chat, completion, embedding, reranking or transcription (its model card lists %s, "+
			"and its architecture is %s): if the engine can serve it anyway, add --task",
			r.Model, cmp.Or(name(r.Info.Get("pipeline_tag")), "nothing"), cmp.Or(m.Architecture, "unknown"))
	}
	return m, nil
}

// completeFolder guesses what the files that a user has not copied to a folder would say.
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

// checkFormat refuses the repositories that hold something else than a whole model for the engines.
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

// baseModel returns the name of the model from which a repository was made, or words for it.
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
	isMatch, _ := path.Match(pattern, file) // The patterns are constants.
	return isMatch
}

// IsNamed reports whether the name of the repository contains one of some words in lower case.
func (m *Model) IsNamed(words ...string) bool {
	own := strings.ToLower(path.Base(m.Model))
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(own, word) })
}

// IsVersionOf reports whether the model is another repository's model, or a copy or a quantized version of it. Such versions
// name their original in the model card, or add a suffix to its name.
func (m *Model) IsVersionOf(repository string) bool {
	own, other := strings.ToLower(path.Base(m.Model)), strings.ToLower(path.Base(repository))
	return strings.EqualFold(m.Base, repository) || formatSuffix.ReplaceAllString(own, "") == formatSuffix.ReplaceAllString(other, "")
}

// formatSuffix matches the end of a name from the first word that describes the format of the weights.
var formatSuffix = regexp.MustCompile(`[-_.](fp\d+|bf16|(nv|mx)fp\d|int\d|w\d+a\d+|\dbit|awq|gptq|bnb|unsloth|quantized)\b.*`)

// IsOfType reports whether one of its Types matches one of some patterns, such as qwen3*.
func (m *Model) IsOfType(patterns ...string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		return slices.ContainsFunc(m.Types, func(t string) bool { return matches(pattern, t) })
	})
}
