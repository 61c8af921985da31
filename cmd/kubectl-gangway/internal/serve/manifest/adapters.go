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
	"github.com/gangway-serving/gangway/internal/words"
)

const (
	adapterPath    = "/mnt/adapter"
	adapterFlag    = "--lora-modules"
	rankFlag       = "--max-lora-rank"
	offlineSetting = "HF_HUB_OFFLINE"
)

// RoutedNames returns the models that clients may ask for. The base model of an adapter is not among them, so that it and
// its other adapters can be served at the same host.
func (c *Choices) RoutedNames() []string {
	adapters, _ := c.written.Adapters()
	return slices.Concat([]string{c.ServedName}, slices.DeleteFunc(adapters, func(name string) bool { return name == c.ServedName }))
}

// chooseAdapters serves the adapter that the user has named as the model, or those in the engine's flags.
func (c *Choices) chooseAdapters() error {
	a := c.Model.Adapter
	if a == nil {
		if len(c.RoutedNames()) > 1 {
			c.add("The engine loads your adapters.", engine.EnableAdaptersFlag)
			c.noteLackOfAdapters()
		}
		return nil
	}
	ownRank, _ := strconv.Atoi(c.writtenValue(rankFlag))
	switch {
	case !c.isVLLM():
		return fmt.Errorf("%s is a LoRA adapter, and SGLang would answer for its name with the base model: remove --engine", a.Model)
	case c.written.Has(adapterFlag):
		return fmt.Errorf("%s would replace the adapter %s: serve %s, and name all adapters in that flag", adapterFlag, a.Model, c.Model.Model)
	case c.written.Has(engine.ServedNameFlag):
		return errors.New("the engine's --served-model-name would name the base model: name the adapter with --served-name, before --")
	case ownRank > 0 && ownRank < a.Rank:
		return fmt.Errorf("vLLM would refuse %s with %s=%d, since it needs %d: remove the flag", a.Model, rankFlag, ownRank, a.Rank)
	case c.ServedName == c.Model.Model || strings.ContainsAny(c.ServedName, "=,{$"):
		return fmt.Errorf("--served-name=%+.100q cannot name an adapter: use another name than its base model has, without any of =,{$", c.ServedName)
	}
	c.Volumes = append(c.Volumes, Volume{Name: "adapter", Path: adapterPath, Source: "emptyDir: {}"})
	c.add("The adapter answers under its own name.", engine.EnableAdaptersFlag, adapterFlag+"="+c.ServedName+"="+adapterPath, fmt.Sprint(rankFlag, "=", a.Rank))
	c.noteLackOfAdapters()
	c.addAdapterParts(a)
	return nil
}

// addAdapterParts names what vLLM would otherwise leave out, and still answer.
func (c *Choices) addAdapterParts(a *model.Adapter) {
	if a.ChangesEmbeddings && c.runsKnownCode() {
		c.add("The adapter also changes the first or the last layer.", "--enable-lora-embedding-modules")
	}
	if a.HasTemplate() {
		c.add("The adapter was trained with this template.", "--chat-template="+path.Join(adapterPath, hub.TemplateFile))
	}
	if a.HasTemplate() && c.Model.HasMistralTokenizer && !c.written.Has("--tokenizer-mode") {
		c.note("Mistral's tokenizer takes no chat template; if the adapter was trained with another one than its base model, end the command with: -- --tokenizer-mode=hf")
	}
}

func (c *Choices) noteLackOfAdapters() {
	if c.Model.Shape.Support.LacksAdapters && c.runsKnownCode() {
		c.note("the model will probably not start: vLLM %s loads no adapters for the architecture %s; merge the adapter into its base model, and serve the result",
			model.VLLMVersion(), c.Model.Architecture)
	}
}

// AdapterCommand downloads the adapter. The engine could do so, but only from its newest commit, again after each crash, and
// with the token in its own environment.
func (c *Choices) AdapterCommand() []string {
	a := c.Model.Adapter
	const script = "import sys, huggingface_hub as hub; hub.snapshot_download(sys.argv[1], revision=sys.argv[2], local_dir=sys.argv[3], allow_patterns=sys.argv[4:])"
	return slices.Concat([]string{"python3", "-c", script, a.Model, a.Commit, adapterPath}, a.Files)
}

// AdapterEnv returns the variables of that download, which reaches the hub as the engine would.
func (c *Choices) AdapterEnv() []Variable {
	own := []Variable{
		{Name: offlineSetting, Value: "0", Reason: "An image may be offline by default."},
		{Name: "HF_HOME", Value: path.Join(adapterPath, ".cache"), Reason: "Any user can write here."},
		{Name: "NVIDIA_VISIBLE_DEVICES", Value: "void", Reason: "The image would give this container all GPUs of the node."},
	}
	isReplaced := func(v Variable) bool {
		return slices.ContainsFunc(own, func(o Variable) bool { return o.Name == v.Name })
	}
	return c.withProxyPassword(slices.Concat(slices.DeleteFunc(slices.Clone(c.Env), isReplaced), own))
}

// allowOtherRepositories lets the engine download the adapters, draft models and tokenizers that the user's flags name.
func (c *Choices) allowOtherRepositories() {
	others := engine.OtherRepositories(c.written.Arguments())
	if len(others) == 0 || c.hasEnv(offlineSetting) {
		return
	}
	c.setEnv(offlineSetting, "0", "The engine downloads what your flags name.")
	c.note("the engine downloads %s at each start, and without a token, so it needs the hub also after a crash", words.Join(others))
}
