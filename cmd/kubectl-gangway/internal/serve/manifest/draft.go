package manifest

import (
	"cmp"
	"fmt"

	"github.com/gangway-serving/gangway/internal/engine"
)

// compareDraft returns an error if the model and its draft model cannot work together, and adds notes about possible
// incompatibilities.
func (c *Choices) compareDraft(flags engine.Draft) error {
	m, d := c.Model, c.Model.Draft
	if flags.Method == engine.MethodLookup || flags.Method == engine.MethodOther {
		return nil
	}
	if difference, differs := m.Shape.DifferenceTo(d.Shape); differs && d.Method == engine.MethodMTP && d.Shape.MTPLayers > 0 {
		c.noteLikelyFailure(fmt.Sprintf("the engine loads only the MTP layers of the draft model %s, whose %s does not match %s", d.Model, difference.Name, m.Model),
			"remove the draft model, and set "+c.userFlags.Engine.DraftMethodArgument(engine.MethodMTP))
		return nil
	}
	if err := c.compareDraftMethod(flags); err != nil {
		return err
	}
	// If the flags specify the wrong method, continue with the method that the user has been advised to set.
	method := cmp.Or(d.Method, flags.Method)
	notes := len(c.Notes)
	if err := c.compareDraftSizes(method); err != nil {
		return err
	}
	if trained := d.Target.Model; trained != "" && len(c.Notes) == notes && !c.Source.IsOwn() && !m.IsVersionOf(trained) {
		c.note("the draft model %s was trained for %s, so %s may accept few of its tokens", d.Model, trained, m.Model)
	}
	if !c.isVLLM() {
		c.noteDraftFormat(method)
		return c.extendDraftContext()
	}
	if served := cmp.Or(c.context(), m.Shape.Context); method == engine.MethodDraftModel && d.Shape.Context > 0 && d.Shape.Context < served {
		c.note("vLLM reduces the context window to the %d tokens of the draft model %s; to keep the full context window, use a draft model that supports it",
			d.Shape.Context, d.Model)
	}
	return nil
}

func (c *Choices) compareDraftMethod(flags engine.Draft) error {
	d := c.Model.Draft
	isEAGLE := func(method engine.DraftMethod) bool {
		return method == engine.MethodEAGLE || method == engine.MethodMTP
	}
	if d.Method == "" || flags.Method == "" || d.Method == flags.Method || !c.isVLLM() && isEAGLE(d.Method) && isEAGLE(flags.Method) {
		return nil
	}
	fix := "set " + c.userFlags.Engine.DraftMethodArgument(d.Method)
	if flags.MethodName == "" {
		c.noteLikelyFailure(fmt.Sprintf("vLLM infers the method %s from the name %s, but that is a draft model for %s", flags.Method, d.Model, d.Method), fix)
		return nil
	}
	problem := fmt.Sprintf("%s is a draft model for the method %s, and not for %s", d.Model, d.Method, flags.MethodName)
	// vLLM validates the method only for some architectures. An EAGLE-3 head fails on its input size instead.
	if c.isVLLM() && (d.Method == engine.MethodEAGLE3 || d.Method == engine.MethodDFlash || d.Method == engine.MethodDSpark) {
		return c.rejectOrNote(problem, fix)
	}
	c.noteLikelyFailure(problem, fix)
	return nil
}

func (c *Choices) compareDraftSizes(method engine.DraftMethod) error {
	m, d := c.Model, c.Model.Draft
	differs := func(a, b int) bool { return a > 0 && b > 0 && a != b }
	fix := "use a draft model that was trained for " + m.Model
	vocabularies := fmt.Sprintf("the draft model %s has a vocabulary of %d tokens, but %s has %d", d.Model, d.Shape.Vocabulary, m.Model, m.Shape.Vocabulary)
	hasOtherVocabulary := differs(d.Shape.Vocabulary, m.Shape.Vocabulary)

	var problem string
	// A mismatch is certain to fail for these methods, because their heads have a fixed input size. Other methods have
	// architectures that adapt to their input.
	isCertain := method == engine.MethodEAGLE3 || method == engine.MethodDFlash
	switch {
	case method == "":
	case method == engine.MethodDraftModel:
		if hasOtherVocabulary {
			return c.rejectOrNote(vocabularies, "use a draft model with the same vocab_size, or an EAGLE-3 draft model that was trained for "+m.Model)
		}
	case differs(d.Target.Hidden, m.Shape.Hidden):
		problem = fmt.Sprintf("the draft model %s expects a hidden size of %d, but %s has %d", d.Model, d.Target.Hidden, m.Model, m.Shape.Hidden)
	case m.Shape.IsKnown() && d.Target.LastLayer > m.Shape.Layers:
		problem = fmt.Sprintf("the draft model %s reads layer %d, but %s has only %d layers", d.Model, d.Target.LastLayer, m.Model, m.Shape.Layers)
		isCertain = isCertain && c.isVLLM() // SGLang reads the layer numbers from other configuration keys.
	case hasOtherVocabulary:
		problem, isCertain = vocabularies, false
	}
	switch {
	case problem == "":
	case isCertain:
		return c.rejectOrNote(problem, fix)
	default:
		c.noteLikelyFailure(problem, fix)
	}
	return nil
}

// noteDraftFormat adds a note if SGLang will not recognize an EAGLE draft model. Unlike vLLM, SGLang loads an EAGLE
// head only if its configuration names one of SGLang's own classes.
func (c *Choices) noteDraftFormat(method engine.DraftMethod) {
	d := c.Model.Draft
	isHead := method == engine.MethodEAGLE || method == engine.MethodEAGLE3
	if isHead && d.IsOfSpeculators || isHead && d.Architecture == "LlamaForCausalLM" {
		c.noteLikelyFailure(fmt.Sprintf("SGLang does not recognize %s as an EAGLE draft model in this format", d.Model),
			"use a version for SGLang, whose architecture is LlamaForCausalLMEagle3 or similar, or omit --engine")
	}
}

// extendDraftContext lets SGLang use a draft model with a shorter context window than the model's. SGLang gives the
// draft model the model's context window, and by default exits if the draft model declares a shorter one. The longer
// window cannot make responses wrong, because the model verifies each token.
func (c *Choices) extendDraftContext() error {
	d := c.Model.Draft
	served := cmp.Or(c.context(), c.Model.Shape.SGLangContext)
	if !d.Shape.IsKnown() || served > 0 && d.Shape.SGLangContext >= served {
		return nil
	}
	c.setEnv(longerContextVariable, "1", fmt.Sprintf("The draft model states a context window of only %d tokens.", d.Shape.SGLangContext))
	if !engine.IsOn(c.envValue(longerContextVariable)) && served > 0 {
		return c.rejectOrNote(fmt.Sprintf("the draft model %s has a context window of %d tokens, but the model has %d", d.Model, d.Shape.SGLangContext, served),
			fmt.Sprintf("remove --env=%s, or add --context-length=%d", longerContextVariable, d.Shape.SGLangContext))
	}
	return nil
}
