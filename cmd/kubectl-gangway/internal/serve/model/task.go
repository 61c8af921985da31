package model

import (
	"regexp"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
)

// Task is the kind of inference that a model is served for, such as chat or embedding.
type Task string

// These are the tasks that the serve command supports.
const (
	Chat Task = "chat"
	// Completion is the task of a language model that has no chat template.
	Completion    Task = "completion"
	Embedding     Task = "embedding"
	Reranking     Task = "reranking"
	Transcription Task = "transcription"
)

// Tasks lists the valid values of Task as strings.
var Tasks = []string{string(Chat), string(Completion), string(Embedding), string(Reranking), string(Transcription)}

var generativeArchitecture = regexp.MustCompile(`(ForCausalLM|ForConditionalGeneration|LMHeadModel|Chat.*Model|ChatGLMModel)$`)

// taskOf infers a model's task from its metadata, or returns "" if no supported task applies. The model card is
// consulted first, because one architecture can serve several tasks.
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
		// The Hub also gives this tag to language models that have custom code and no model card.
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

// Generates reports whether the model's architecture generates text.
func (m *Model) Generates() bool { return generativeArchitecture.MatchString(m.Architecture) }

// canChat reports whether a model is likely to support chat requests. That includes models without a chat template
// whose conversations the engines encode with built-in code.
func canChat(r *hub.Repository, m *Model) bool {
	if m.ChatTemplate != "" || m.IsTemplateUnknown || hasTag(r, "conversational") || r.Has("chat_template.jinja") {
		return true
	}
	isEncodedByEngine := m.HasMistralTokenizer || m.IsOfType("deepseek_v32", "deepseek_v4*", "kimi_k3*", "gpt_oss", "ergo", "inkling*", "qwen4", "qwen4_moe")
	return isEncodedByEngine && !m.IsNamed("-base") || m.IsLocked && m.IsNamed("instruct", "chat", "-it")
}
