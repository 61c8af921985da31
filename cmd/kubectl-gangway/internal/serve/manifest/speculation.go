package manifest

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/sizing"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/engine/images"
	"github.com/gangway-serving/gangway/internal/spec/weightsmount"
)

const (
	// usualDraftTokens is the number of speculative tokens that is assumed if neither the flags nor the draft model
	// specify one.
	usualDraftTokens = 3
	batchFlag        = "--max-num-batched-tokens"
	// longerContextVariable lets SGLang run a model, including a draft model, beyond its stated context window.
	longerContextVariable = "SGLANG_ALLOW_OVERWRITE_LONGER_CONTEXT_LEN"
)

// IsModelItself reports whether the draft model in the engine's flags is the served model.
func (o *Options) IsModelItself(draft string, m *model.Model) bool {
	isVariable := !engine.IsReadable(draft) && !strings.Contains(draft, "/")
	usesModelPath := strings.Contains(strings.Join(o.EngineArgs, " "), engine.Reference(weightsmount.EnvModelPath))
	return isVariable && usesModelPath || strings.EqualFold(draft, m.Model)
}

// speculation returns the user's flags for speculative decoding, with the method that the engine will use.
func (c *Choices) speculation() engine.Draft {
	flags, _ := c.userFlags.Draft() // The command has already failed if this returns an error.
	switch d := c.Model.Draft; {
	case c.IsModelItself(flags.Model, c.Model) && (flags.Method == engine.MethodEAGLE || flags.MethodName == "" && c.isVLLM()):
		flags.Method = engine.MethodMTP
	case flags.MethodName != "" || d == nil:
	case c.isVLLM():
		flags.Method = vllmDetectedMethod(d)
	default:
		flags.Method = d.Method // addDraftMethod passes this method to SGLang.
	}
	return flags
}

// vllmDetectedMethod returns the speculative decoding method that vLLM infers for a draft model if no flag sets one.
// vLLM recognizes EAGLE heads only by their repository name.
func vllmDetectedMethod(d *model.Draft) engine.DraftMethod {
	if d.Method == engine.MethodDFlash || d.Method == engine.MethodDSpark || d.Method == engine.MethodMTP {
		return d.Method
	}
	name := strings.ToLower(d.Model)
	if strings.Contains(name, "eagle-") {
		return engine.MethodEAGLE
	}
	for _, method := range []engine.DraftMethod{engine.MethodEAGLE3, engine.MethodDFlash, engine.MethodDSpark} {
		if strings.Contains(name, string(method)) {
			return method
		}
	}
	return engine.MethodDraftModel
}

// chooseSpeculation validates the flags for speculative decoding. If they enable it, c.Model is replaced with a copy
// whose Speculation field reflects them.
func (c *Choices) chooseSpeculation(settings sizing.Settings) error {
	flags := c.speculation()
	if flags.Model == "" && flags.MethodName == "" && (!flags.HasTokens || !c.isVLLM()) {
		return nil
	}
	m := *c.Model
	m.Speculation = model.Speculation{
		Tokens:        cmp.Or(flags.Tokens, c.defaultDraftTokens(flags)),
		UsesOwnLayers: flags.Method == engine.MethodMTP && (m.Draft == nil || m.Draft.Shape.MTPLayers > 0),
	}
	if !flags.ReusesState {
		m.Speculation.ExtraStates = m.Speculation.Tokens
	}
	c.Model = &m
	c.noteMissingDraftFlags(flags)
	if err := c.checkDraftFlags(flags, settings); err != nil || m.Draft == nil {
		return err
	}
	return c.compareDraft(flags)
}

// defaultDraftTokens returns the number of speculative tokens that the engine uses if no flag sets it.
func (c *Choices) defaultDraftTokens(flags engine.Draft) int {
	switch d := c.Model.Draft; {
	case d != nil && d.Tokens > 0:
		return d.Tokens
	case c.isVLLM():
		return usualDraftTokens
	}
	steps, _ := strconv.ParseUint(c.userFlagValue("--speculative-num-steps"), 10, 16)
	ofMethod := map[engine.DraftMethod]int{engine.MethodDFlash: 16, engine.MethodLookup: 12}[flags.Method]
	return cmp.Or(ofMethod, cmp.Or(int(steps), usualDraftTokens)+1) // SGLang also counts the token that the model has sampled.
}

// rejectOrNote returns an error for a problem that makes the pinned engine version exit. With another image, or with
// weights or settings that serve has not read, the outcome is not certain, so it only adds a note.
func (c *Choices) rejectOrNote(problem, fix string) error {
	isPinned := c.runsPinnedVLLM() || !c.isVLLM() && (c.Image == "" || images.Find(c.Image) == images.SGLang)
	if isPinned && !c.Source.IsOwn() && !c.userFlags.HasConfigFile() && !c.userFlags.Has("--hf-overrides", "--hf-config-path", "--json-model-override-args") {
		return fmt.Errorf("the engine would exit, because %s: %s", problem, fix)
	}
	c.noteLikelyFailure(problem, fix)
	return nil
}

// noteLikelyFailure adds a note for a problem that will probably make the engine exit.
func (c *Choices) noteLikelyFailure(problem, fix string) {
	c.note("the model will probably not start: %s; %s", problem, fix)
}

// noteMissingDraftFlags adds notes about incomplete or contradictory speculative decoding flags. They are not errors,
// because a configuration file or the model's own directory can supply what is missing. Earlier releases also accepted
// such commands, and repeating one must still leave its model unchanged.
func (c *Choices) noteMissingDraftFlags(flags engine.Draft) {
	m := c.Model
	hasDefaultTokens := flags.Method == engine.MethodDSpark || flags.Method == engine.MethodOther
	if c.isVLLM() && !flags.HasTokens && !hasDefaultTokens {
		c.noteLikelyFailure("vLLM requires a number of speculative tokens", fmt.Sprintf("add %s=%d after --", engine.VLLMDraftTokensFlag, usualDraftTokens))
	}
	switch flags.Method {
	case engine.MethodDraftModel, engine.MethodEAGLE, engine.MethodEAGLE3, engine.MethodDFlash:
		if flags.Model == "" {
			c.noteLikelyFailure(fmt.Sprintf("the method %s needs a draft model, but the flags name none", flags.MethodName), "add one that was trained for "+m.Model)
		}
	case engine.MethodMTP:
		// For the model types in the IsOfType call below, vLLM assumes that MTP layers exist without reading their
		// count.
		if m.Draft == nil && (flags.Model == "" || c.IsModelItself(flags.Model, m)) && m.Shape.IsKnown() && m.Shape.MTPLayers == 0 &&
			!m.IsOfType("mimo_v2*", "longcat*", "step*", "minimax_m3*", "dots3*") {
			c.noteLikelyFailure("the configuration of "+m.Model+" lists no layers for multi-token prediction (MTP)",
				"use a draft model, or "+c.userFlags.Engine.DraftMethodArgument(engine.MethodLookup))
		}
	case engine.MethodLookup:
		if flags.Model != "" {
			c.note("the method %s does not use the draft model %s; remove one of the two flags", flags.MethodName, flags.Model)
		}
	default:
	}
	switch {
	case flags.MethodName != "" || flags.Method != "":
	case !c.isVLLM():
		c.note("SGLang ignores the draft model without %s; add that flag after --, with the algorithm from the draft's model card", engine.SGLangDraftMethodFlag)
	case flags.Model == "":
		c.noteLikelyFailure("the flags set a number of speculative tokens, but no method or draft model", "add "+engine.VLLMDraftMethodFlag+" or --spec-model after --")
	}
}

// checkDraftFlags checks the combinations of flags that the engines reject, whichever draft model is used.
func (c *Choices) checkDraftFlags(flags engine.Draft, settings sizing.Settings) error {
	stepTokens := settings.Sequences * (flags.Tokens + 1)
	switch {
	case flags.MethodName != "" && flags.Method == "" && engine.IsReadable(flags.MethodName):
		return c.rejectOrNote(fmt.Sprintf("it does not support the speculative method %+.40q", flags.MethodName),
			"use the method from the draft's model card, such as "+c.userFlags.Engine.DraftMethodArgument(engine.MethodEAGLE3))
	case settings.Pipeline > 1 && c.speculationRefusesPipeline():
		return c.rejectOrNote(sglangLacksPipeline, "use only tensor parallelism, or remove the speculative flags")
	case !c.hasAdapters():
	case !c.isVLLM() && flags.Method == engine.MethodDraftModel:
		return c.rejectOrNote("SGLang does not support LoRA adapters with the algorithm STANDALONE", "use an EAGLE3 draft model, or NGRAM")
	case c.isVLLM() && settings.BatchTokens > 0 && settings.BatchTokens < stepTokens:
		return c.rejectOrNote("with LoRA adapters, the speculative tokens of all running requests must fit in one batch",
			fmt.Sprintf("raise %s to %d, or lower %s", batchFlag, stepTokens, sequencesFlag))
	}
	return nil
}

// speculationRefusesPipeline reports whether speculative decoding rules out pipeline parallelism, which happens only
// with SGLang. It mirrors SGLang's check_pipeline_parallel_compat.
func (c *Choices) speculationRefusesPipeline() bool {
	isExempt := c.userFlagValue(engine.SGLangModeFlag) == string(engine.Prefill) || engine.IsOn(c.envValue("SGLANG_ENABLE_PP_SPEC"))
	return !c.isVLLM() && c.speculation().Method != "" && !isExempt
}

// addDraftMethod turns on speculative decoding in SGLang, which does not infer the algorithm from the draft model.
func (c *Choices) addDraftMethod() {
	if flags := c.speculation(); !c.isVLLM() && flags.MethodName == "" && flags.Method != "" {
		c.add("Without an algorithm, SGLang ignores the draft model.", engine.SGLang.DraftMethodArgument(flags.Method))
	}
}

// stepLimit returns the argument that makes the speculative tokens of all running requests fit in one batch, which vLLM
// requires with LoRA adapters. It returns "" if no argument is needed.
func (c *Choices) stepLimit() string {
	// Assume the smallest of vLLM's default batch sizes, because vLLM also uses it on some large GPUs, such as the
	// A100. With any of vLLM's defaults, a batch holds 8 tokens per request.
	const smallestBatch, tokensOfRequest = 2048, 8
	if c.Model.Speculation.Tokens == 0 || !c.hasAdapters() {
		return ""
	}
	settings, _ := c.readSettings() // chooseSize has already failed if this returns an error.
	each, batch := c.Model.Speculation.Tokens+1, cmp.Or(settings.BatchTokens, smallestBatch)
	sequences := cmp.Or(settings.Sequences, c.sequences, c.Layout.DefaultSequences())
	usesDefaults := settings.Sequences+settings.BatchTokens+c.sequences == 0
	switch {
	case sequences*each <= batch, usesDefaults && each <= tokensOfRequest:
		return ""
	case settings.Sequences > 0:
		return fmt.Sprint(batchFlag, "=", max(sequences*each, c.Layout.BatchTokens()))
	}
	return fmt.Sprint(sequencesFlag, "=", max(batch/each, 1))
}
