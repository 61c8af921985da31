package model

import (
	"regexp"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
)

// Task is what clients ask of a model.
type Task string

// The tasks.
const (
	Chat Task = "chat"
	// Completion is that of a language model without a chat template.
	Completion    Task = "completion"
	Embedding     Task = "embedding"
	Reranking     Task = "reranking"
	Transcription Task = "transcription"
)

// Tasks are the names of all tasks.
var Tasks = []string{string(Chat), string(Completion), string(Embedding), string(Reranking), string(Transcription)}

var generativeArchitecture = regexp.MustCompile(`(ForCausalLM|ForConditionalGeneration|LMHeadModel|Chat.*Model|ChatGLMModel)$`)

// taskOf returns "" for a model that has none of the tasks. The card comes first, because one architecture serves several.
func taskOf(r *hub.Repository, m *Model) Task {
	tag := r.Info.Get("pipeline_tag").Str
	isClassifier := strings.HasSuffix(m.Architecture, "ForSequenceClassification")
	switch {
	case tag == "text-ranking", isClassifier && len(r.Config.Get("id2label").Map()) == 1:
		return Reranking
	case m.IsNamed("rerank") && (isClassifier || m.Generates()):
		return Reranking
	case isClassifier, strings.HasSuffix(m.Architecture, "ForCTC"):
		return ""
	case tag == "sentence-similarity", r.Has("modules.json"):
		return Embedding
	case tag == "feature-extraction" && (!m.Generates() || m.IsNamed("embed")):
		// The hub also gives this tag to language models that bring their own code and have no card.
		return Embedding
	case tag == "automatic-speech-recognition" && !strings.HasSuffix(m.Architecture, "ForCausalLM"), m.IsOfType("whisper"):
		return Transcription
	case r.Config.Get("is_encoder_decoder").Bool():
		return ""
	case m.Generates(), m.HasMistralWeights, tag == "text-generation", tag == "image-text-to-text":
		if canChat(r, m) {
			return Chat
		}
		return Completion
	}
	return ""
}

// Generates reports whether the architecture is one that writes text.
func (m *Model) Generates() bool { return generativeArchitecture.MatchString(m.Architecture) }

// canChat is also true for the models whose chats the engines encode without a template.
func canChat(r *hub.Repository, m *Model) bool {
	if m.ChatTemplate != "" || m.IsTemplateUnknown || hasTag(r, "conversational") || r.Has("chat_template.jinja") {
		return true
	}
	isEncodedByEngine := m.HasMistralTokenizer || m.IsOfType("deepseek_v32", "deepseek_v4*", "kimi_k3*", "gpt_oss", "ergo", "inkling*", "qwen4", "qwen4_moe")
	return isEncodedByEngine && !m.IsNamed("-base") || m.IsLocked && m.IsNamed("instruct", "chat", "-it")
}
