// Package family knows how the families of models write tool calls and reasoning, and what else they need to work.
//
// An architecture does not tell the family: Qwen3, Qwen3-Coder and DeepSeek's distills share one, and fine-tunes have any
// name. The chat template does, because it spells out the format that the model was trained on. So the table looks for
// markers in the template, and uses types and names where a family has no marker, or the template cannot be read.
package family

import (
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
)

// Family is a group of chat models with the same output format.
type Family struct {
	Name string
	// VLLM and SGLang are the parsers of each engine.
	VLLM, SGLang Parsers
	// VLLMNote and SGLangNote are what those must know who run the family with that engine.
	VLLMNote, SGLangNote string
	// VLLMTemplate is a file in vLLM's examples, with which its documentation runs the tool calls of the family.
	VLLMTemplate string

	includes condition
}

// Parsers are the values of --tool-call-parser and --reasoning-parser. One is empty if the engine has or needs none.
type Parsers struct{ Tools, Reasoning string }

// Detected lets SGLang look for the parsers in the chat template.
var Detected = Parsers{Tools: "auto", Reasoning: "auto"}

// IsGuessFor reports whether nothing but the chat template puts a model into the family. A new family often borrows the tags of an
// older family, and still needs parsers of its own.
func (f *Family) IsGuessFor(m *model.Model) bool {
	withoutTemplate := *m
	withoutTemplate.ChatTemplate = ""
	return f.includes(&model.Model{ChatTemplate: m.ChatTemplate}) && !f.includes(&withoutTemplate)
}

// Of returns the first family that includes a model, or nil.
func Of(m *model.Model) *Family {
	for i := range Table {
		if Table[i].includes(m) {
			return &Table[i]
		}
	}
	return nil
}

// NeedsRemoteCode reports whether a model starts only with --trust-remote-code. Many repositories still have code for an
// architecture that Transformers has taken in since.
func NeedsRemoteCode(m *model.Model) bool {
	isBuiltIn := m.IsOfType("deepseek_v2", "deepseek_v3", "deepseek_v32", "falcon", "minimax_m2", "nemotron_h", "phi3")
	return m.HasOwnCode && !isBuiltIn
}

type condition func(*model.Model) bool

// has requires all markers in the chat template.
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

// alwaysThinks reports whether the template opens each answer with <think>. The mere tag says nothing: templates of models
// that never think have it too, to remove the reasoning from earlier turns.
func alwaysThinks(m *model.Model) bool {
	start := strings.LastIndex(m.ChatTemplate, "add_generation_prompt")
	if start < 0 {
		return false
	}
	prompt := m.ChatTemplate[start:]
	return strings.Contains(prompt, "<think>") && !strings.Contains(prompt, "</think>")
}
