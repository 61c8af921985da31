package model

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/gangway-serving/gangway/cmd/kubectl-gangway/internal/serve/hub"
	"github.com/gangway-serving/gangway/internal/engine"
	"github.com/gangway-serving/gangway/internal/weights/download"
)

// Draft is the small model that proposes tokens in speculative decoding. A field is zero if the model's metadata does not provide it.
type Draft struct {
	Model       string
	Shape       Shape
	MemoryBytes float64
	// IsUndivided is true if tensor parallelism does not split the draft model across GPUs.
	IsUndivided bool
	// Method is the speculative decoding method that the draft model was trained for.
	Method engine.DraftMethod
	// Tokens is the number of speculative tokens that the engines propose per step by default.
	Tokens int
	// IsOfSpeculators is true if the draft model's configuration is in the format of the Speculators library.
	IsOfSpeculators bool
	// Architecture is the draft model's class in the Transformers library.
	Architecture string
	Target       Target
}

// Target describes what a draft model requires of the target model, which verifies the proposed tokens.
type Target struct {
	// Model is the repository for which the draft model was trained.
	Model string
	// Hidden is the size of the hidden states that the draft model reads.
	Hidden int
	// LastLayer is the deepest layer whose output the draft model reads, counted from 1.
	LastLayer int
}

// Speculation describes how speculative decoding affects the KV cache. It is zero without speculative decoding.
type Speculation struct {
	// Tokens is the number of tokens that are proposed in each step.
	Tokens int
	// ExtraStates is the number of additional recurrent states that a running request keeps for its speculative tokens.
	ExtraStates int
	// UsesOwnLayers is true if the model proposes tokens with its own multi-token prediction (MTP) layers.
	UsesOwnLayers bool
}

// AddDraft sets a repository as the draft model for speculative decoding, or returns an error if the repository cannot
// be used for that.
func (m *Model) AddDraft(r *hub.Repository, isUndivided bool) error {
	if err := checkFormat(r); err != nil {
		return err
	}
	bytes := weightBytes(r)
	if bytes == 0 {
		return noWeightsError(r)
	}
	config := r.Config
	if r.IsLocked {
		config = r.Info.Get("config")
	}
	d := &Draft{Model: r.Model, MemoryBytes: loadedBytes(r, bytes), IsUndivided: isUndivided, Architecture: identifierOf(config.Get("architectures.0"))}
	layers := config.Get("transformer_layer_config")
	d.IsOfSpeculators = layers.IsObject()
	if !d.IsOfSpeculators {
		layers = config
	}
	d.Shape = shapeOf(layers)
	d.Method, d.Target = methodOf(config, d), targetOf(config, d.Shape)
	d.Tokens = number(config, "n_predict", "block_size", "dflash_config.block_size", "dspark_block_size")
	m.Draft = d
	m.Needs = m.Needs.And(needsOf(r.Config))
	return m.add(Additional{Name: r.Name, FileBytes: bytes, NeedsToken: r.NeedsToken})
}

// methodOf returns the speculative decoding method that a draft model was trained for, or "" if its configuration does
// not identify one. For example, an EAGLE head can look like an ordinary model with one layer.
func methodOf(config gjson.Result, d *Draft) engine.DraftMethod {
	const deepestHead = 8
	declared := strings.ToLower(cmp.Or(config.Get("speculators_model_type").Str, config.Get("speculators_config.algorithm").Str, d.Architecture))
	switch {
	case strings.Contains(declared, "xpress"), declared == "peagle":
		return ""
	case strings.Contains(declared, "dspark"):
		return engine.MethodDSpark
	case strings.Contains(declared, "dflash"):
		return engine.MethodDFlash
	case strings.Contains(declared, "eagle3"):
		return engine.MethodEAGLE3
	case config.Get("draft_vocab_size").Exists() && strings.Contains(strings.ToLower(d.Model), "eagle3"):
		return engine.MethodEAGLE3 // The heads published by EAGLE's authors declare an ordinary model's architecture.
	case strings.Contains(declared, "eagle"):
		return engine.MethodEAGLE
	case strings.HasPrefix(declared, "gemma4") && strings.Contains(declared, "assistant"):
		return engine.MethodMTP
	case !d.Shape.Support.IsListed || d.Shape.Layers <= deepestHead:
		return ""
	case d.Shape.MTPLayers > 0: // If a complete model with MTP layers is used as a draft model, the engines load only its MTP layers.
		return engine.MethodMTP
	}
	return engine.MethodDraftModel
}

func targetOf(config gjson.Result, s Shape) Target {
	t := Target{Hidden: cmp.Or(number(config, "target_hidden_size", "backbone_hidden_size"), s.Hidden)}
	if verifier := config.Get("speculators_config.verifier.name_or_path").Str; download.IsHubName(verifier) {
		t.Model = verifier
	}
	// In the lists under the first two keys, layer 0 is the embeddings. Under the other two keys, layer 0 is the first
	// layer after the embeddings.
	for key, offset := range map[string]int{
		"eagle_aux_hidden_state_layer_ids": 0, "aux_hidden_state_layer_ids": 0, "dflash_config.target_layer_ids": 1, "target_layer_ids": 1,
	} {
		for _, id := range config.Get(key).Array() {
			t.LastLayer = max(t.LastLayer, number(id, "@this")+offset)
		}
	}
	return t
}

// aboutMTP matches the configuration keys that describe layers for multi-token prediction.
var aboutMTP = regexp.MustCompile(`nextn|mtp`)

// mtpLayers returns the number of multi-token prediction (MTP) layers, or 0 if the configuration mentions none. It
// assumes one layer if the configuration mentions MTP without a count.
func mtpLayers(config gjson.Result) int {
	for _, part := range []gjson.Result{languageModel(config), config} {
		for _, key := range []string{"num_nextn_predict_layers", "mtp_num_hidden_layers", "num_mtp_layers"} {
			if part.Get(key).Exists() {
				return min(number(part, key), maxLayers)
			}
		}
		if aboutMTP.MatchString(part.Get("@keys").Raw) {
			return 1
		}
	}
	return 0
}

// WithoutSpeculation returns a shallow copy of the model with speculative decoding turned off.
func (m *Model) WithoutSpeculation() *Model {
	plain := *m
	plain.Draft, plain.Speculation = nil, Speculation{}
	return &plain
}

// Divides reports whether the engines accept a tensor-parallel size for both the model and its draft model.
func (m *Model) Divides(tensorSize int) bool {
	return m.Shape.Divides(tensorSize) && (m.Draft == nil || m.Draft.IsUndivided || m.Draft.Shape.DividesAttention(tensorSize))
}
