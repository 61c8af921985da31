package model

import (
	"cmp"

	"github.com/tidwall/gjson"
)

// state describes recurrent layers, which store a fixed amount per sequence regardless of its length: Mamba, linear
// attention and short convolutions. Tensor parallelism splits the state evenly across GPUs, except that each GPU holds
// at least one whole Mamba group.
type state struct {
	layers, heads int
	// recurrent is the number of values that summarize a sequence. isFloat32 is true if they are stored as float32
	// instead of the model's data type.
	recurrent float64
	isFloat32 bool
	// A convolution stores its inputs from the last few tokens. steps is the number of those tokens, and channels is
	// the size of each input. Mamba adds groupChannels channels for each of its groups.
	steps, channels, groups, groupChannels float64
}

func (s state) isZero() bool { return s.recurrent == 0 && s.channels == 0 }

// guessedState returns a fallback for recurrent layers whose dimensions are unknown. It is larger than a layer's state
// in any known model.
func guessedState(layers int) state {
	return state{layers: layers, recurrent: 5 << 19, isFloat32: true}
}

// stateOf returns the dimensions of one layer's recurrent state. The result's isZero method is true if the
// configuration does not specify them with recognized keys.
func stateOf(text gjson.Result) state {
	size := func(keys ...string) float64 { return float64(number(text, keys...)) }
	kernel := size("linear_conv_kernel_dim", "linear_attn_config.short_conv_kernel_size", "short_conv_kernel_size", "conv_kernel", "mamba_d_conv", "conv_L_cache")
	s := state{steps: cmp.Or(kernel, 4) - 1}
	mambaHeads, mambaState := size("mamba_num_heads", "mamba_n_heads", "n_mamba_heads"), size("ssm_state_size", "mamba_d_state")
	switch valueHeads := size("linear_num_value_heads"); {
	case valueHeads > 0: // These are Gated DeltaNet layers, as in Qwen.
		key, value := size("linear_key_head_dim"), size("linear_value_head_dim")
		s.heads, s.recurrent, s.channels = int(valueHeads), valueHeads*key*value, 2*size("linear_num_key_heads")*key+valueHeads*value
		s.isFloat32 = text.Get("mamba_ssm_dtype").Str == "float32"
	case mambaHeads > 0 && mambaState > 0:
		inner := cmp.Or(mambaHeads*size("mamba_head_dim", "mamba_d_head", "mamba_headdim"), size("mamba_d_ssm"), size("mamba_expand")*size("hidden_size"))
		s.heads, s.recurrent, s.channels = int(mambaHeads), inner*mambaState, inner
		s.groups, s.groupChannels = cmp.Or(size("n_groups", "mamba_n_groups", "mamba_ngroups"), 1), 2*mambaState
		s.isFloat32 = text.Get("model_type").Str == "nemotron_h" && cmp.Or(text.Get("mamba_ssm_cache_dtype").Str, "float32") == "float32"
	case size("linear_attn_config.num_heads", "linear_num_heads", "short_conv_kernel_size") > 0: // These are Kimi Delta Attention layers.
		heads := size("linear_attn_config.num_heads", "linear_num_heads", "num_attention_heads")
		headSize := size("linear_attn_config.head_dim", "linear_head_dim", "head_dim")
		s.heads, s.recurrent, s.channels, s.isFloat32 = int(heads), heads*headSize*headSize, 3*heads*headSize, true
	case size("conv_L_cache") > 0:
		s.channels = size("conv_dim", "hidden_size")
	}
	return s
}

// bytes returns the size of one sequence's recurrent state in one layer on one GPU.
func (s state) bytes(tensorSize int, p Precision) float64 {
	gpus, recurrentBytes := float64(tensorSize), p.Model
	if s.isFloat32 {
		recurrentBytes = 4
	}
	channels := s.channels/gpus + max(s.groups/gpus, 1)*s.groupChannels
	return s.recurrent/gpus*cmp.Or(p.State, recurrentBytes) + s.steps*channels*p.Model
}
