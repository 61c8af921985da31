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

// Flags are arguments of the engine that have one reason.
type Flags struct {
	Reason string
	Args   []string
}

const (
	toolFlag      = engine.ToolParserFlag
	reasoningFlag = engine.ReasoningParserFlag
	noParser      = "none"
)

// chooseFlags leaves to the engine's plugin what follows from the manifest: the model's path, the port and the workers.
func (c *Choices) chooseFlags() {
	c.addParallelSizes()
	c.addContext()
	c.addSequences()
	c.adaptToFormat()
	c.addMistralFormat()
	switch c.Model.Task {
	case model.Chat:
		c.addParsers()
	case model.Embedding, model.Reranking:
		c.addPooling()
	case model.Completion:
		c.note("the model has no chat template, so it only continues text, at /v1/completions; for chats, serve its instruct version")
	case model.Transcription:
		if c.isVLLM() {
			c.note("vLLM reads audio only with the packages of vllm[audio]; if its image lacks them, name one that has them with --image")
		}
	}
	if !c.Listener.Gateway.IsGangways() && c.Model.Adapter == nil && (c.Source.IsOwn() || c.ServedName != c.Model.Model) {
		c.add("The name in requests.", engine.ServedNameFlag+"="+c.ServedName)
	}
	if family.NeedsRemoteCode(c.Model) && !c.written.Has("--trust-remote-code") {
		pin := "pin --revision and "
		if c.Source.IsOwn() {
			pin = ""
		}
		c.note("the model brings its own Python code, without which the engine will probably not start; "+
			"if you trust its authors, %send the command with: -- --trust-remote-code", pin)
	}
	if len(c.EngineArgs) > 0 {
		c.Flags = append(c.Flags, Flags{"Your own.", c.EngineArgs})
	}
}

// add leaves out the flags that the user has written.
func (c *Choices) add(reason string, args ...string) {
	args = slices.DeleteFunc(args, func(arg string) bool {
		name, _, _ := strings.Cut(arg, "=")
		return c.written.Has(name, "--no-"+strings.TrimPrefix(name, "--"))
	})
	if len(args) > 0 {
		c.Flags = append(c.Flags, Flags{reason, args})
	}
}

func (c *Choices) addParallelSizes() {
	if len(c.written.Layout().Sizes) > 0 {
		return
	}
	l := c.Layout
	if l.IsExpertParallel {
		c.addExpertParallel()
	}
	if l.Tensor > 1 {
		reason := "Each layer is divided among GPUs of one node."
		if l.Tensor > c.GPUsOfPod() {
			reason = "Each layer is divided among all GPUs, since vLLM has no known pipeline for this model."
			c.note("the GPUs of several nodes exchange data in each layer, which is slow without RDMA: add the resource of your device plugin to the manifest")
		}
		c.add(reason, fmt.Sprint("--tensor-parallel-size=", l.Tensor))
	}
	if l.Pipeline > 1 {
		reason := "Each node has a part of the layers."
		if l.Pipeline > l.Nodes {
			reason = "The heads and the blocks of the weights allow no larger tensor size, so the layers form stages."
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

// addContext needs nothing for SGLang, which starts also if its cache is smaller than the model's context.
func (c *Choices) addContext() {
	m := c.Model
	if c.Size.Context > 0 {
		c.add("The longest request, in tokens.", fmt.Sprint(c.contextFlag(), "=", c.Size.Context))
		if m.Shape.Context > 0 && c.Size.Context > m.Shape.Context {
			c.note("the model states a context of %d tokens, so the engine will refuse --context-length=%d unless you scale its positions", m.Shape.Context, c.Size.Context)
		}
		return
	}
	isEncoder := (m.Task == model.Embedding || m.Task == model.Reranking) && m.IsOfType("*bert*", "mpnet")
	if c.isVLLM() && !isEncoder && !m.IsOfType("whisper") {
		c.add("vLLM takes the longest context that fits.", c.contextFlag()+"=auto")
	}
}

// addSequences needs nothing for SGLang, which lowers its limit to the states that have room.
func (c *Choices) addSequences() {
	if c.sequences > 0 && c.isVLLM() {
		c.add("The state of this many requests has room. With a limit that is much higher, vLLM exits.", fmt.Sprint(sequencesFlag, "=", c.sequences))
	}
}

// addMistralFormat names the format, and does not let vLLM detect it, because the download follows these flags. The user's
// own weights may have another format than the model that they are like, and a bucket allows no --load-format.
func (c *Choices) addMistralFormat() {
	const tokenizer, config, load = "--tokenizer-mode", "--config-format", "--load-format"
	m := c.Model
	switch {
	case !c.isVLLM() || c.Source.IsOwn() || !m.HasMistralTokenizer || c.written.Has(tokenizer, config, load):
	case m.HasMistralWeights:
		c.add("Mistral's own format, as its recipes have it.", tokenizer+"=mistral", config+"=mistral", load+"=mistral")
	case m.ChatTemplate == "":
		c.add("Only Mistral's tokenizer can encode the chats of this model.", tokenizer+"=mistral")
	}
}

func (c *Choices) addParsers() {
	f, known := family.Of(c.Model), family.Parsers{}
	reason, note := "The parsers that you have named.", ""
	switch {
	case f != nil:
		known, note, reason = f.VLLM, f.VLLMNote, "The parsers for "+f.Name+"."
		if !c.isVLLM() {
			known, note = f.SGLang, f.SGLangNote
		}
	case !c.isVLLM():
		known, reason = family.Detected, "SGLang looks for parsers in the chat template."
	}
	ownTools := cmp.Or(c.writtenValue(toolFlag), c.ToolParser)
	c.Tools = cmp.Or(ownTools, known.Tools, noParser)
	c.Reasoning = cmp.Or(c.writtenValue(reasoningFlag), c.ReasoningParser, known.Reasoning, noParser)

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

// noteGuessedParsers notes the parsers that only the chat template suggests, unless the user has chosen them. f is nil for an
// unknown family.
func (c *Choices) noteGuessedParsers(f *family.Family, chosen family.Parsers) {
	if f == nil || !f.IsGuessFor(c.Model) {
		return
	}
	var flags []string
	if chosen.Tools != "" && c.ToolParser == "" && !c.written.Has(toolFlag) {
		flags = append(flags, "--tool-parser")
	}
	if chosen.Reasoning != "" && c.ReasoningParser == "" && !c.written.Has(reasoningFlag) {
		flags = append(flags, "--reasoning-parser")
	}
	if len(flags) > 0 {
		c.note("the parsers for %s are guessed from the chat template; if the model's page names others, set %s", f.Name, words.Join(flags))
	}
}

// noteTools says why the tool calls of a family may not work. f is nil for an unknown one.
func (c *Choices) noteTools(f *family.Family) {
	switch {
	case f == nil && c.isVLLM():
		c.note("the chat template shows no known format of tool calls, so requests with tools will fail; if the model has one, name it with --tool-parser")
	case f == nil:
		c.note("the chat template shows no known format of tool calls, so they will fail unless SGLang detects one; --tool-parser names it")
	case c.Tools == noParser:
		c.note("%s has no parser for the tool calls of %s, so requests with tools will fail; --tool-parser names one", c.Engine, f.Name)
	case c.isVLLM() && f.VLLMTemplate != "" && !c.written.Has("--chat-template"):
		// A path that an image lacks would keep the engine from starting, so it is not added.
		c.note("for the tool calls of %s, vLLM recommends a template of its own; with its image for NVIDIA, end the command with: "+
			"-- --chat-template=/vllm-workspace/examples/%s", f.Name, f.VLLMTemplate)
	}
}

// qwen3Reranker makes vLLM score by the tokens "no" and "yes", as that model is trained to.
const qwen3Reranker = `--hf-overrides={"architectures":["Qwen3ForSequenceClassification"],"classifier_from_token":["no","yes"],"is_original_qwen3_reranker":true}`

func (c *Choices) addPooling() {
	m := c.Model
	reason := fmt.Sprintf("The model is for %s, and writes no text.", m.Task)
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
		c.note("this reranker is a language model, whose scores are right only with the prompt of its card: " +
			"see the engine's documentation for its --chat-template and further flags, and add them after --")
	}
}
