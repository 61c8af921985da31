package manifest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/family"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/words"
)

// Flags is a group of engine arguments that were chosen for the same reason.
type Flags struct {
	Reason string
	Args   []string
}

const (
	toolFlag      = engine.ToolParserFlag
	reasoningFlag = engine.ReasoningParserFlag
	noParser      = "none"
)

// chooseFlags chooses the engine's flags. It omits those that Gangway's engine plugin derives from the manifest: the
// model's path, the port and the worker settings.
func (c *Choices) chooseFlags() {
	c.addParallelSizes()
	c.addContext()
	c.addSequences()
	c.addDraftMethod()
	c.adaptToFormat()
	c.addMistralFormat()
	switch c.Model.Task {
	case model.Chat:
		c.addParsers()
	case model.Embedding, model.Reranking:
		c.addPooling()
	case model.Completion:
		c.note("the model has no chat template, so it supports only text completion at /v1/completions; for chat, serve its instruct version")
	case model.Transcription:
		if c.isVLLM() {
			c.note("vLLM needs the vllm[audio] packages to read audio; if the image does not include them, specify one that does with --image")
		}
	}
	if !c.Listener.Gateway.IsGangways() && c.Model.Adapter == nil && (c.Source.IsOwn() || c.ServedName != c.Model.Model) {
		c.add("The model name that clients use in requests.", engine.ServedNameFlag+"="+c.ServedName)
	}
	if family.NeedsRemoteCode(c.Model) && !c.userFlags.Has("--trust-remote-code") {
		pin := "pin --revision and "
		if c.Source.IsOwn() {
			pin = ""
		}
		c.note("the model includes custom Python code, and the engine will probably not start without it; "+
			"if you trust its authors, %send the command with: -- --trust-remote-code", pin)
	}
	if len(c.EngineArgs) > 0 {
		c.Flags = append(c.Flags, Flags{"Flags that you specified.", c.EngineArgs})
	}
}

// add appends engine flags with the reason for them. It skips any flag that the user has already specified, including
// in its --no- form.
func (c *Choices) add(reason string, args ...string) {
	args = slices.DeleteFunc(args, func(arg string) bool {
		name, _, _ := strings.Cut(arg, "=")
		return c.userFlags.Has(name, "--no-"+strings.TrimPrefix(name, "--"))
	})
	if len(args) > 0 {
		c.Flags = append(c.Flags, Flags{reason, args})
	}
}

func (c *Choices) addParallelSizes() {
	if len(c.userFlags.Layout().Sizes) > 0 {
		return
	}
	l := c.Layout
	if l.IsExpertParallel {
		c.addExpertParallel()
	}
	if l.Tensor > 1 {
		reason := "Tensor parallelism splits each layer across the GPUs of one node."
		if l.Tensor > c.GPUsOfPod() {
			reason = "Tensor parallelism splits each layer across all GPUs, because vLLM is not known to support pipeline parallelism for this model."
			if c.speculationRefusesPipeline() {
				reason = "Tensor parallelism splits each layer across all GPUs, because " + sglangLacksPipeline + "."
			}
			c.note("the GPUs exchange data between nodes in every layer, which is slow without RDMA: add your RDMA device plugin's resource to the manifest")
		}
		c.add(reason, fmt.Sprint("--tensor-parallel-size=", l.Tensor))
	}
	if l.Pipeline > 1 {
		reason := "Pipeline parallelism gives each node a subset of the layers."
		if l.Pipeline > l.Nodes {
			reason = "The attention heads and weight blocks do not allow a larger tensor-parallel size, so the layers are split into pipeline stages."
		}
		c.add(reason, fmt.Sprint("--pipeline-parallel-size=", l.Pipeline))
	}
}

func (c *Choices) contextFlag() string {
	if c.isVLLM() {
		return "--max-model-len"
	}
	return "--context-length"
}

// addContext adds the flag for the size of the context window. Without --context-length, SGLang needs no flag, because
// it starts even if its KV cache is smaller than the model's context window.
func (c *Choices) addContext() {
	m := c.Model
	if c.Size.Context > 0 {
		c.add("The size of the context window, in tokens.", fmt.Sprint(c.contextFlag(), "=", c.Size.Context))
		if m.Shape.Context > 0 && c.Size.Context > m.Shape.Context {
			c.note("the model has a context window of %d tokens, so the engine will reject --context-length=%d unless you configure RoPE scaling",
				m.Shape.Context, c.Size.Context)
		}
		return
	}
	isEncoder := (m.Task == model.Embedding || m.Task == model.Reranking) && m.IsOfType("*bert*", "mpnet")
	if c.isVLLM() && !isEncoder && !m.IsOfType("whisper") {
		c.add("vLLM uses the largest context window that fits in memory.", c.contextFlag()+"=auto")
	}
}

// addSequences adds the flags that limit vLLM's concurrent requests or set its batch size, where vLLM would otherwise
// exit. SGLang needs no flag, because it lowers its own limit to the number of requests whose recurrent state fits in
// memory.
func (c *Choices) addSequences() {
	if !c.isVLLM() {
		return
	}
	if flag := c.stepLimit(); flag != "" {
		c.add("With LoRA adapters, vLLM exits unless the speculative tokens of all running requests fit in one batch.", flag)
		if strings.HasPrefix(flag, sequencesFlag) {
			return
		}
	}
	if c.sequences > 0 {
		c.add("The GPUs can hold the state of this many requests. If the limit is much higher, vLLM exits.", fmt.Sprint(sequencesFlag, "=", c.sequences))
	}
}

// addMistralFormat adds vLLM's flags for Mistral's tokenizer and weight format. It names the format instead of letting
// vLLM detect it, because the download selects files by these flags. It skips the user's own weights: they may have a
// different format than the --like model, and a bucket does not allow another --load-format.
func (c *Choices) addMistralFormat() {
	const tokenizer, config, load = "--tokenizer-mode", "--config-format", "--load-format"
	m := c.Model
	switch {
	case !c.isVLLM() || c.Source.IsOwn() || !m.HasMistralTokenizer || c.userFlags.Has(tokenizer, config, load):
	case m.HasMistralWeights:
		c.add("Uses Mistral's own format, as Mistral's recipes do.", tokenizer+"=mistral", config+"=mistral", load+"=mistral")
	case m.ChatTemplate == "":
		c.add("Only Mistral's tokenizer can encode chat messages for this model.", tokenizer+"=mistral")
	}
}

func (c *Choices) addParsers() {
	f, known := family.Of(c.Model), family.Parsers{}
	reason, note := "The parsers that you specified.", ""
	switch {
	case f != nil:
		known, note, reason = f.VLLM, f.VLLMNote, "The parsers for "+f.Name+"."
		if !c.isVLLM() {
			known, note = f.SGLang, f.SGLangNote
		}
	case !c.isVLLM():
		known, reason = family.Detected, "SGLang detects the parsers from the chat template."
	}
	ownTools := cmp.Or(c.userFlagValue(toolFlag), c.ToolParser)
	c.Tools = cmp.Or(ownTools, known.Tools, noParser)
	c.Reasoning = cmp.Or(c.userFlagValue(reasoningFlag), c.ReasoningParser, known.Reasoning, noParser)

	var args []string
	if c.Tools != noParser {
		if c.isVLLM() {
			args = append(args, engine.VLLMAutoToolsFlag)
		}
		args = append(args, toolFlag+"="+c.Tools)
	}
	if c.Reasoning != noParser {
		args = append(args, reasoningFlag+"="+c.Reasoning)
	}
	c.add(reason, args...)

	if note != "" {
		c.note("%s", note)
	}
	if ownTools == "" {
		c.noteTools(f)
	}
	c.noteGuessedParsers(f, known)
}

// noteGuessedParsers adds a note if the parsers were guessed from the chat template alone, unless the user has
// specified them. f is nil for an unknown family.
func (c *Choices) noteGuessedParsers(f *family.Family, chosen family.Parsers) {
	if f == nil || !f.IsGuessFor(c.Model) {
		return
	}
	var flags []string
	if chosen.Tools != "" && c.ToolParser == "" && !c.userFlags.Has(toolFlag) {
		flags = append(flags, "--tool-parser")
	}
	if chosen.Reasoning != "" && c.ReasoningParser == "" && !c.userFlags.Has(reasoningFlag) {
		flags = append(flags, "--reasoning-parser")
	}
	if len(flags) > 0 {
		c.note("the parsers for %s are guessed from the chat template; if the model card specifies different parsers, set %s", f.Name, words.Join(flags))
	}
}

// noteTools adds a note if tool calls may not work for the model's family. f is nil for an unknown family.
func (c *Choices) noteTools(f *family.Family) {
	switch {
	case f == nil && c.isVLLM():
		c.note("the chat template does not use a known tool-call format, so requests with tools will fail; if the model supports tool calling, set --tool-parser")
	case f == nil:
		c.note("the chat template does not use a known tool-call format, so tool calls will fail unless SGLang detects the format; to choose a parser, set --tool-parser")
	case c.Tools == noParser:
		c.note("%s has no tool-call parser for %s, so requests with tools will fail; to choose a parser, set --tool-parser", c.Engine, f.Name)
	case c.isVLLM() && f.VLLMTemplate != "" && !c.userFlags.Has("--chat-template"):
		// Only suggest the flag, because the engine would not start if the image lacks this path.
		c.note("for tool calling with %s, vLLM recommends its own chat template; if you use vLLM's NVIDIA image, end the command with: "+
			"-- --chat-template=/vllm-workspace/examples/%s", f.Name, f.VLLMTemplate)
	}
}

// qwen3Reranker is the flag that makes vLLM score documents by the tokens "no" and "yes", as Qwen3's reranker is
// trained to do.
const qwen3Reranker = `--hf-overrides={"architectures":["Qwen3ForSequenceClassification"],"classifier_from_token":["no","yes"],"is_original_qwen3_reranker":true}`

func (c *Choices) addPooling() {
	m := c.Model
	reason := fmt.Sprintf("The model is for %s and does not generate text.", m.Task)
	isLanguageModel := m.Task == model.Reranking && m.Generates()
	switch {
	case isLanguageModel && c.isVLLM() && m.Architecture == "Qwen3ForCausalLM":
		c.add(reason, "--runner=pooling", qwen3Reranker)
	case c.isVLLM():
		c.add(reason, "--runner=pooling")
	case !isLanguageModel:
		c.add(reason, "--is-embedding")
	}
	if isLanguageModel {
		c.note("this reranker is a language model, and its scores are correct only with the prompt from its model card: " +
			"find the --chat-template and other required flags in the engine's documentation, and add them after --")
	}
}
