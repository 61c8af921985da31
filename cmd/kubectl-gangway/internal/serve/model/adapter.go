package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// Adapter describes a LoRA adapter, as derived from its repository's metadata.
type Adapter struct {
	hub.Name
	Commit string
	// Base is the model that the adapter was trained on. It is zero if the metadata does not name a model on the
	// Hugging Face Hub.
	Base hub.Name
	// BaseShape holds the dimensions of Base. It is read only if the adapter is served with a model other than Base.
	BaseShape Shape
	// Rank is the smallest value of vLLM's --max-lora-rank with which the adapter loads.
	Rank int
	// Files lists the files in the adapter's repository that the engine reads.
	Files      []string
	NeedsToken bool
	// ChangesEmbeddings is true if the adapter also targets the input embeddings or the output layer (lm_head).
	ChangesEmbeddings bool

	bytes float64
}

// vllmRanks are the values that vLLM accepts for --max-lora-rank.
var vllmRanks = []int{1, 8, 16, 32, 64, 128, 256, 320, 512}

// UncheckedAdapter describes a LoRA adapter without reading its rank or checking whether vLLM supports its settings. It
// returns an error if the repository has no adapter weights.
func UncheckedAdapter(r *hub.Repository) (*Adapter, error) {
	a := &Adapter{Name: r.Name, Commit: r.Commit, Base: baseOf(r), NeedsToken: r.NeedsToken}
	formats := []string{"adapter_model.safetensors", "adapter_model.bin"}
	format := slices.IndexFunc(formats, r.Has)
	if format < 0 {
		return nil, fmt.Errorf("%s has no %s in its root directory: use a LoRA adapter repository that contains this file", r.Model, formats[0])
	}
	a.Files, a.bytes = []string{"adapter_config.json", formats[format]}, float64(max(r.Files[formats[format]], 0))
	for _, optional := range []string{hub.TemplateFile, "added_tokens.json"} {
		if r.Has(optional) {
			a.Files = append(a.Files, optional)
		}
	}
	return a, nil
}

// DescribeAdapter describes a LoRA adapter, or returns an error that explains why vLLM cannot load it.
func DescribeAdapter(r *hub.Repository) (*Adapter, error) {
	if r.IsLocked {
		return nil, fmt.Errorf("%s is a gated LoRA adapter, so its rank and base model cannot be read: accept its terms, and set HF_TOKEN", r.Model)
	}
	a, err := UncheckedAdapter(r)
	if err != nil {
		return nil, err
	}
	const merge = "merge the adapter into its base model with PEFT's merge_and_unload, and serve the result"
	if setting := unsupportedSetting(r.Config); setting != "" {
		return nil, fmt.Errorf("vLLM cannot load %s because of %s in its adapter_config.json: %s", r.Model, setting, merge)
	}
	rank := r.Config.Get("r").Int()
	for _, ofModule := range r.Config.Get("rank_pattern").Map() {
		rank = max(rank, ofModule.Int())
	}
	i := slices.IndexFunc(vllmRanks, func(allowed int) bool { return int64(allowed) >= rank })
	if rank < 1 || i < 0 {
		return nil, fmt.Errorf("%s has rank %d, but vLLM supports ranks 1 to %d: %s", r.Model, rank, slices.Max(vllmRanks), merge)
	}
	a.Rank = vllmRanks[i]
	targets := r.Config.Get("target_modules").Raw // The value is either a list or a regular expression.
	a.ChangesEmbeddings = strings.Contains(targets, "embed_tokens") || strings.Contains(targets, "lm_head")
	return a, nil
}

// rejectedSettings are the PEFT adapter settings that must be false or empty for vLLM to load an adapter. vLLM does not
// check trainable_token_indices, but it fails on the tensors that this setting adds.
var rejectedSettings = []string{
	"use_dora", "lora_bias", "alora_invocation_tokens", "layer_replication", "use_bdlora", "use_qalora",
	"trainable_token_indices",
}

// unsupportedSetting returns the name of a setting in adapter_config.json that makes vLLM reject the adapter, or "" if
// there is none.
func unsupportedSetting(config gjson.Result) string {
	isOtherThan := func(value gjson.Result, allowed ...string) bool {
		return value.Str != "" && !slices.Contains(allowed, strings.ToLower(value.Str))
	}
	switch {
	case isOtherThan(config.Get("peft_type"), "lora"):
		return "peft_type"
	case isOtherThan(config.Get("bias"), "none"):
		return "bias"
	case isOtherThan(config.Get("init_lora_weights"), "gaussian", "eva", "orthogonal", "mica", "lora_ga"):
		return "init_lora_weights"
	case slices.ContainsFunc(config.Get("modules_to_save").Array(), func(m gjson.Result) bool { return isOtherThan(m, "classifier", "score") }):
		return "modules_to_save"
	}
	for _, name := range rejectedSettings {
		if value := config.Get(name); value.Bool() || len(value.Map()) > 0 || value.IsArray() && len(value.Array()) > 0 {
			return name
		}
	}
	return ""
}

// baseOf returns the model from which a repository was derived, or the zero Name. It falls back to the model card,
// because an adapter's configuration often names only the local directory that was used in training.
func baseOf(r *hub.Repository) hub.Name {
	if base := r.Config.Get("base_model_name_or_path").Str; download.IsHubName(base) {
		return hub.Name{Model: base, Revision: identifierOf(r.Config.Get("revision"))}
	}
	card := r.Info.Get("cardData.base_model")
	if base := cmp.Or(card.Str, card.Get("0").Str); download.IsHubName(base) {
		return hub.Name{Model: base}
	}
	return hub.Name{}
}

// SetBase records the dimensions of the model that the adapter was trained on. r is that model's repository.
func (a *Adapter) SetBase(r *hub.Repository) { a.BaseShape = shapeOf(r.Config) }

// HasTemplate reports whether the adapter's repository includes the chat template that the adapter was trained with.
func (a *Adapter) HasTemplate() bool { return slices.Contains(a.Files, hub.TemplateFile) }
