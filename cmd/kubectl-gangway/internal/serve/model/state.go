package model

import (
	"cmp"

	"github.com/tidwall/gjson"
)

// state describes layers that keep the same amount for each sequence, however long it is: Mamba, linear attention, and
// short convolutions. Tensor parallelism divides all of it but the groups.
type state struct {
	layers, heads int
	// recurrent is the count of numbers that sum up the sequence. isFloat32 says that they have more bits than the model.
	recurrent float64
	isFloat32 bool
	// A convolution keeps its inputs of the last steps. It has channels, and in Mamba further ones for each of the groups.
	steps, channels, groups, groupChannels float64
}

func (s state) isZero() bool { return s.recurrent == 0 && s.channels == 0 }

// guessedState is larger than the state of a layer in any known model.
func guessedState(layers int) state {
	return state{layers: layers, recurrent: 5 << 19, isFloat32: true}
}

// stateOf returns the sizes of one layer. It is zero if the configuration states none in known words.
func stateOf(text gjson.Result) state {
	size := func(keys ...string) float64 { return float64(number(text, keys...)) }
	kernel := size("linear_conv_kernel_dim", "linear_attn_config.short_conv_kernel_size", "short_conv_kernel_size", "conv_kernel", "mamba_d_conv", "conv_L_cache")
	s := state{steps: cmp.Or(kernel, 4) - 1}
	mambaHeads, mambaState := size("mamba_num_heads", "mamba_n_heads", "n_mamba_heads"), size("ssm_state_size", "mamba_d_state")
	switch valueHeads := size("linear_num_value_heads"); {
	case valueHeads > 0: // Gated DeltaNet, as in Qwen.
		key, value := size("linear_key_head_dim"), size("linear_value_head_dim")
		s.heads, s.recurrent, s.channels = int(valueHeads), valueHeads*key*value, 2*size("linear_num_key_heads")*key+valueHeads*value
		s.isFloat32 = text.Get("mamba_ssm_dtype").Str == "float32"
	case mambaHeads > 0 && mambaState > 0:
		inner := cmp.Or(mambaHeads*size("mamba_head_dim", "mamba_d_head", "mamba_headdim"), size("mamba_d_ssm"), size("mamba_expand")*size("hidden_size"))
		s.heads, s.recurrent, s.channels = int(mambaHeads), inner*mambaState, inner
		s.groups, s.groupChannels = cmp.Or(size("n_groups", "mamba_n_groups", "mamba_ngroups"), 1), 2*mambaState
		s.isFloat32 = text.Get("model_type").Str == "nemotron_h" && cmp.Or(text.Get("mamba_ssm_cache_dtype").Str, "float32") == "float32"
	case size("linear_attn_config.num_heads", "linear_num_heads", "short_conv_kernel_size") > 0: // Kimi Delta Attention.
		heads := size("linear_attn_config.num_heads", "linear_num_heads", "num_attention_heads")
		headSize := size("linear_attn_config.head_dim", "linear_head_dim", "head_dim")
		s.heads, s.recurrent, s.channels, s.isFloat32 = int(heads), heads*headSize*headSize, 3*heads*headSize, true
	case size("conv_L_cache") > 0:
		s.channels = size("conv_dim", "hidden_size")
	}
	return s
}

// bytes returns the size in one layer on one GPU.
func (s state) bytes(tensorSize int, p Precision) float64 {
	gpus, recurrentBytes := float64(tensorSize), p.Model
	if s.isFloat32 {
		recurrentBytes = 4
	}
	channels := s.channels/gpus + max(s.groups/gpus, 1)*s.groupChannels
	return s.recurrent/gpus*cmp.Or(p.State, recurrentBytes) + s.steps*channels*p.Model
}
