package manifest

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/words"
)

// countAdditionalFiles replaces c.Model with a copy whose FileBytes includes the additional repositories, such as a
// draft model or adapters, that are downloaded with the weights.
func (c *Choices) countAdditionalFiles() {
	if c.Source.IsOwn() {
		return
	}
	m := *c.Model
	for _, a := range m.Additional {
		m.FileBytes += a.FileBytes
	}
	c.Model = &m
}

// downloadsOfEngine returns the repositories that the engine must download itself, unless it finds local directories
// with those names. A model with the user's own weights has no spec.weights, so its engine downloads every repository
// that the flags name.
func (c *Choices) downloadsOfEngine() []string {
	if !c.Source.IsOwn() {
		return sets.List(sets.New(c.Model.NotOnHub...))
	}
	names := sets.New(engine.OtherRepositories(c.userFlags.Arguments())...) // These include the repositories that serve could not read.
	for _, a := range c.Model.Additional {
		names.Insert(a.Model)
	}
	return sets.List(names)
}

func (c *Choices) namesModelTwice() bool {
	isModel := func(name string) bool { return strings.EqualFold(name, c.Model.Model) }
	return !c.Source.IsOwn() && slices.ContainsFunc(engine.OtherRepositories(c.userFlags.Arguments()), isModel)
}

// provideAdditional lets the engine download the repositories that the user's flags refer to, unless Gangway downloads
// them. It adds notes about the drawbacks, and about a flag that would hide a downloaded draft model from the engine.
func (c *Choices) provideAdditional() {
	switch downloads := c.downloadsOfEngine(); {
	case c.namesModelTwice() && !c.hasEnv(engine.OfflineVariable):
		c.setEnv(engine.OfflineVariable, "0", "Lets the engine download the repositories that your flags refer to.")
		c.note("your flags refer to the model by name, so the engine downloads it again at every startup, without a token; " +
			"replace that name with $(MODEL_PATH), in single quotes")
	case len(downloads) > 0 && !c.hasEnv(engine.OfflineVariable):
		c.setEnv(engine.OfflineVariable, "0", "Lets the engine download the repositories that your flags refer to.")
		if c.Source.IsOwn() { // For other sources, these are names that were not found on the Hugging Face Hub, and each already has a note.
			c.note("the engine downloads %s at every startup, without a token, so it needs the Hugging Face Hub even after a crash; "+
				"put a gated repository on a volume, and specify its path", words.Join(downloads))
		}
	case len(downloads) == 0 && c.Model.Draft != nil && c.userFlags.Has("--download-dir"):
		c.note("the model will probably not start: --download-dir hides the downloaded draft model from the engine; remove the flag")
	}
}

// noteDraft adds notes if the draft model's layers are unknown, or if the chosen parallelism may not work with the
// draft model.
func (c *Choices) noteDraft() {
	d, l := c.Model.Draft, c.Layout
	if d == nil {
		return
	}
	if !d.Shape.IsKnown() {
		c.note("the layers of the draft model %s are unknown, so its KV cache size is a guess; if it is gated, accept its terms and set HF_TOKEN", d.Model)
	}
	if l.Tensor > 1 && !d.IsUndivided && !d.Shape.DividesAttention(l.Tensor) {
		c.note("the model will probably not start: the attention heads of the draft model %s cannot be divided among %d GPUs; "+
			"choose another draft model, or change --gpus", d.Model, l.Tensor)
	}
	if l.Pipeline > 1 && c.isVLLM() {
		c.note("only some architectures support a draft model with pipeline parallelism; " +
			"if the engine exits, remove the draft model, or use GPUs on which tensor parallelism is enough")
	}
}
