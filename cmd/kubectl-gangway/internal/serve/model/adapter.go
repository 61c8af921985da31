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

// Adapter is what the metadata says about a LoRA adapter.
type Adapter struct {
	hub.Name
	Commit string
	// Base is the model that it was trained on. It is zero if the metadata names none on the hub.
	Base hub.Name
	// BaseShape is the shape of Base. It is read only if the adapter is served with another model.
	BaseShape Shape
	// Rank is the least value of vLLM's --max-lora-rank with which it loads.
	Rank int
	// Files are those that the engine reads.
	Files      []string
	NeedsToken bool
	// ChangesEmbeddings says that it also has weights for the first or the last layer.
	ChangesEmbeddings bool

	bytes float64
}

// vllmRanks are the values that --max-lora-rank takes.
var vllmRanks = []int{1, 8, 16, 32, 64, 128, 256, 320, 512}

// UncheckedAdapter returns an adapter whose settings are not read.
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

// DescribeAdapter returns the facts, or why vLLM cannot load the adapter.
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
	targets := r.Config.Get("target_modules").Raw // A list, or a regular expression.
	a.ChangesEmbeddings = strings.Contains(targets, "embed_tokens") || strings.Contains(targets, "lm_head")
	return a, nil
}

// refusedSettings must be off or empty. vLLM does not check trainable_token_indices, but fails at the tensors that it adds.
var refusedSettings = []string{
	"use_dora", "lora_bias", "alora_invocation_tokens", "layer_replication", "use_bdlora", "use_qalora",
	"trainable_token_indices",
}

// unsupportedSetting returns the name of a setting of PEFT for which vLLM refuses an adapter, or "".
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
	for _, name := range refusedSettings {
		if value := config.Get(name); value.Bool() || len(value.Map()) > 0 || value.IsArray() && len(value.Array()) > 0 {
			return name
		}
	}
	return ""
}

// baseOf returns the model from which a repository was made. The configuration of an adapter often has only the folder of
// its training, and the card then has the name.
func baseOf(r *hub.Repository) hub.Name {
	if base := r.Config.Get("base_model_name_or_path").Str; download.IsHubName(base) {
		return hub.Name{Model: base, Revision: name(r.Config.Get("revision"))}
	}
	card := r.Info.Get("cardData.base_model")
	if base := cmp.Or(card.Str, card.Get("0").Str); download.IsHubName(base) {
		return hub.Name{Model: base}
	}
	return hub.Name{}
}

// SetBase records the shape of the model that the adapter was trained on.
func (a *Adapter) SetBase(r *hub.Repository) { a.BaseShape = shapeOf(r.Config) }

// HasTemplate reports whether the adapter was trained with a chat template that its repository has.
func (a *Adapter) HasTemplate() bool { return slices.Contains(a.Files, hub.TemplateFile) }
