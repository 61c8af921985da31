package manifest

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/model"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/weights/initcontainer"
)

const (
	adapterFlag = "--lora-modules"
	rankFlag    = "--max-lora-rank"
	// defaultRank is vLLM's default for --max-lora-rank.
	defaultRank = 16
)

// RoutedNames returns the model names that clients may request: the served name, and the adapters in the engine's
// flags. When the user serves an adapter, its base model is not included, so that the base model and its other adapters
// can be served on the same host.
func (c *Choices) RoutedNames() []string {
	adapters, _ := c.userFlags.Adapters()
	return slices.Concat([]string{c.ServedName}, slices.DeleteFunc(adapters, func(name string) bool { return name == c.ServedName }))
}

// chooseAdapters checks the LoRA adapters against the model, and adds the engine flags that they need. It handles both
// an adapter that the user has named as the model, and adapters in the engine's flags.
func (c *Choices) chooseAdapters() error {
	ownRank, _ := strconv.Atoi(c.userFlagValue(rankFlag))
	rank := 0
	for _, a := range c.Model.Adapters {
		if ownRank > 0 && ownRank < a.Rank {
			return fmt.Errorf("vLLM would reject %s with %s=%d, because the adapter needs %d: remove the flag", a.Model, rankFlag, ownRank, a.Rank)
		}
		rank = max(rank, a.Rank)
		if err := c.compareAdapter(a); err != nil {
			return err
		}
	}
	if c.Model.Adapter != nil {
		return c.serveAdapter(c.Model.Adapter)
	}
	if len(c.RoutedNames()) > 1 {
		c.add("Lets the engine load your LoRA adapters.", engine.EnableAdaptersFlag)
		c.noteLackOfAdapters()
	}
	if rank > defaultRank {
		c.add("The highest rank among your adapters.", fmt.Sprint(rankFlag, "=", rank))
	}
	c.addAdapterEmbeddings()
	return nil
}

// compareAdapter compares the served model with the model that an adapter was trained on, and reports a mismatch as an
// error or a note. vLLM copies an adapter's matrices into buffers that are sized for the served model, so it exits only
// if the matrices are too large. With smaller matrices, it starts and generates nonsense.
func (c *Choices) compareAdapter(a *model.Adapter) error {
	m, base := c.Model, a.Base.Model
	difference, differs := m.Shape.DifferenceTo(a.BaseShape)
	switch {
	case differs:
		problem := fmt.Sprintf("the adapter %s was trained on %s, whose %s is %d, but %s has %d",
			a.Model, base, difference.Name, difference.Other, m.Model, difference.Own)
		fix := fmt.Sprintf("serve it with %s, or use an adapter for %s", base, m.Model)
		if m.Shape.Hidden > 0 && a.BaseShape.Hidden > m.Shape.Hidden && c.isVLLM() {
			return c.rejectOrNote(problem, fix)
		}
		c.note("%s, so the adapter will fail to load or give wrong responses; %s", problem, fix)
	case base != "" && m.Adapter == nil && !c.Source.IsOwn() && !m.IsVersionOf(base):
		c.note("the adapter %s was trained on %s, so its responses may be poor with %s", a.Model, base, m.Model)
	}
	return nil
}

// hasAdapters reports whether the engine will load LoRA adapters.
func (c *Choices) hasAdapters() bool {
	return c.Model.Adapter != nil || len(c.RoutedNames()) > 1 || c.userFlags.Has(engine.EnableAdaptersFlag)
}

// serveAdapter adds the engine flags that serve a, the adapter that the user has named as the model. It returns an
// error if the engine or the user's flags conflict with that.
func (c *Choices) serveAdapter(a *model.Adapter) error {
	switch {
	case !c.isVLLM():
		return fmt.Errorf("%s is a LoRA adapter, and SGLang would serve the base model under the adapter's name: remove --engine", a.Model)
	case c.userFlags.Has(adapterFlag):
		return fmt.Errorf("%s would replace the adapter %s: serve %s, and list all adapters in that flag", adapterFlag, a.Model, c.Model.Model)
	case c.userFlags.Has(engine.ServedNameFlag):
		return errors.New("the engine's --served-model-name would rename the base model: to name the adapter, use --served-name before --")
	case c.ServedName == c.Model.Model || strings.ContainsAny(c.ServedName, "=,{$"):
		return fmt.Errorf("--served-name=%+.100q is not a valid adapter name: use a name that differs from the base model's and contains none of =,{$", c.ServedName)
	}
	c.add("Serves the adapter under its own name.", engine.EnableAdaptersFlag, adapterFlag+"="+c.ServedName+"="+a.Model, fmt.Sprint(rankFlag, "=", a.Rank))
	c.noteLackOfAdapters()
	c.addAdapterEmbeddings()
	c.addAdapterTemplate(a)
	return nil
}

// addAdapterEmbeddings adds vLLM's flag for adapters that modify the model's first or last layer, if there is such an
// adapter. Without the flag, vLLM silently ignores these modifications.
func (c *Choices) addAdapterEmbeddings() {
	if slices.ContainsFunc(c.Model.Adapters, func(a *model.Adapter) bool { return a.ChangesEmbeddings }) && c.runsPinnedVLLM() {
		c.add("An adapter also modifies the first or last layer.", "--enable-lora-embedding-modules")
	}
}

func (c *Choices) addAdapterTemplate(a *model.Adapter) {
	if a.HasTemplate() {
		c.add("The adapter was trained with this chat template.", "--chat-template="+path.Join(initcontainer.AdditionalFolder(a.Model, a.Commit), hub.TemplateFile))
	}
	if a.HasTemplate() && c.Model.HasMistralTokenizer && !c.userFlags.Has("--tokenizer-mode") {
		c.note("Mistral's tokenizer does not accept a chat template; " +
			"if the adapter was trained with a different template than its base model, end the command with: -- --tokenizer-mode=hf")
	}
}

func (c *Choices) noteLackOfAdapters() {
	if c.Model.Shape.Support.LacksAdapters && c.runsPinnedVLLM() {
		c.note("the model will probably not start: vLLM %s does not support adapters for the architecture %s; "+
			"merge the adapter into its base model, and serve the result",
			model.VLLMVersion(), c.Model.Architecture)
	}
}
