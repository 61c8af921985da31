// Package family identifies a model's family, which determines the parsers for its tool calls and reasoning, and any
// other settings that it needs.
//
// The architecture does not identify the family: Qwen3, Qwen3-Coder and DeepSeek's distills share one architecture, and
// fine-tunes can have any name. The chat template does, because it spells out the format that the model was trained on.
// The table therefore looks for markers in the template. It uses model types and names where a family has no marker, or
// where the template cannot be read.
package family

import (
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

// Family is a group of chat models with the same output format.
type Family struct {
	Name string
	// VLLM and SGLang are the parsers to use with each engine.
	VLLM, SGLang Parsers
	// VLLMNote and SGLangNote are caveats to show to a user who runs the family on that engine.
	VLLMNote, SGLangNote string
	// VLLMTemplate is the chat template file, from vLLM's examples, that vLLM's documentation uses for the family's
	// tool calls.
	VLLMTemplate string

	includes condition
}

// Parsers holds the values of --tool-call-parser and --reasoning-parser. A field is empty if the engine has no such
// parser for the family, or does not need one.
type Parsers struct{ Tools, Reasoning string }

// Detected makes SGLang detect both parsers from the chat template.
var Detected = Parsers{Tools: "auto", Reasoning: "auto"}

// IsGuessFor reports whether a model matches the family only by its chat template. Such a match is uncertain, because a
// new family often borrows the tags of an older family but still needs its own parsers.
func (f *Family) IsGuessFor(m *model.Model) bool {
	withoutTemplate := *m
	withoutTemplate.ChatTemplate = ""
	return f.includes(&model.Model{ChatTemplate: m.ChatTemplate}) && !f.includes(&withoutTemplate)
}

// Of returns the first family in Table that matches a model, or nil.
func Of(m *model.Model) *Family {
	for i := range Table {
		if Table[i].includes(m) {
			return &Table[i]
		}
	}
	return nil
}

// NeedsRemoteCode reports whether a model requires --trust-remote-code to start. Containing code is not enough, because
// many repositories still ship code for an architecture that Transformers has since added.
func NeedsRemoteCode(m *model.Model) bool {
	isBuiltIn := m.IsOfType("deepseek_v2", "deepseek_v3", "deepseek_v32", "falcon", "minimax_m2", "nemotron_h", "phi3")
	return m.HasOwnCode && !isBuiltIn
}

type condition func(*model.Model) bool

// has returns a condition that matches a model whose chat template contains all of the markers.
func has(markers ...string) condition {
	return func(m *model.Model) bool {
		return !slices.ContainsFunc(markers, func(marker string) bool { return !strings.Contains(m.ChatTemplate, marker) })
	}
}

func ofType(patterns ...string) condition {
	return func(m *model.Model) bool { return m.IsOfType(patterns...) }
}

func named(words ...string) condition {
	return func(m *model.Model) bool { return m.IsNamed(words...) }
}

func all(conditions ...condition) condition {
	return func(m *model.Model) bool {
		return !slices.ContainsFunc(conditions, func(c condition) bool { return !c(m) })
	}
}

func either(conditions ...condition) condition {
	return func(m *model.Model) bool {
		return slices.ContainsFunc(conditions, func(c condition) bool { return c(m) })
	}
}

func not(c condition) condition { return func(m *model.Model) bool { return !c(m) } }

func noTemplate(m *model.Model) bool { return m.ChatTemplate == "" }

func mistralTokenizer(m *model.Model) bool { return m.HasMistralTokenizer }

// alwaysThinks reports whether the chat template begins every response with <think>. The presence of the tag alone is
// not enough: the templates of models that never think also contain it, to strip the reasoning from earlier turns.
func alwaysThinks(m *model.Model) bool {
	start := strings.LastIndex(m.ChatTemplate, "add_generation_prompt")
	if start < 0 {
		return false
	}
	prompt := m.ChatTemplate[start:]
	return strings.Contains(prompt, "<think>") && !strings.Contains(prompt, "</think>")
}
