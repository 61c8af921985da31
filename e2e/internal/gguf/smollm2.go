package gguf

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"
)

// llamaConfig is a model's config.json.
type llamaConfig struct {
	Context       uint32  `json:"max_position_embeddings"`
	Embedding     uint32  `json:"hidden_size"`
	FeedForward   uint32  `json:"intermediate_size"`
	Blocks        uint32  `json:"num_hidden_layers"`
	Heads         uint32  `json:"num_attention_heads"`
	KeyValueHeads uint32  `json:"num_key_value_heads"`
	Epsilon       float32 `json:"rms_norm_eps"`
	RopeTheta     float32 `json:"rope_theta"`
	FirstToken    uint32  `json:"bos_token_id"`
	LastToken     uint32  `json:"eos_token_id"`
}

// FromSmolLM2 converts a folder from Hugging Face, and quantizes its matrices. It knows only what SmolLM2 has: Llama's
// architecture with tied embeddings, one file of bfloat16, and that model's byte-level tokenizer.
func FromSmolLM2(folder fs.FS) ([]byte, error) {
	var config llamaConfig
	if err := readJSON(folder, "config.json", &config); err != nil {
		return nil, err
	}
	f := &file{}
	f.set("general.architecture", typeString, "llama")
	f.set("llama.context_length", typeUint32, config.Context)
	f.set("llama.embedding_length", typeUint32, config.Embedding)
	f.set("llama.feed_forward_length", typeUint32, config.FeedForward)
	f.set("llama.block_count", typeUint32, config.Blocks)
	f.set("llama.attention.head_count", typeUint32, config.Heads)
	f.set("llama.attention.head_count_kv", typeUint32, config.KeyValueHeads)
	f.set("llama.attention.layer_norm_rms_epsilon", typeFloat32, config.Epsilon)
	f.set("llama.rope.freq_base", typeFloat32, config.RopeTheta)
	if err := f.addTokenizer(folder, config); err != nil {
		return nil, err
	}
	if err := f.addWeights(folder, config); err != nil {
		return nil, fmt.Errorf("read model.safetensors: %w", err)
	}
	return f.bytes(), nil
}

func readJSON(folder fs.FS, name string, into any) error {
	content, err := fs.ReadFile(folder, name)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(content, into); err != nil {
		return fmt.Errorf("read %s: %w", name, err)
	}
	return nil
}

func (f *file) addTokenizer(folder fs.FS, config llamaConfig) error {
	var tokenizer struct {
		Special []struct {
			ID int `json:"id"`
		} `json:"added_tokens"`
		Model struct {
			Vocabulary map[string]int `json:"vocab"`
			Merges     []string       `json:"merges"`
		} `json:"model"`
	}
	if err := readJSON(folder, "tokenizer.json", &tokenizer); err != nil {
		return err
	}
	var chat struct {
		Template string `json:"chat_template"`
	}
	if err := readJSON(folder, "tokenizer_config.json", &chat); err != nil {
		return err
	}
	tokens := make([]string, len(tokenizer.Model.Vocabulary))
	for text, id := range tokenizer.Model.Vocabulary {
		tokens[id] = text
	}
	types := slices.Repeat([]int32{tokenNormal}, len(tokens))
	for _, special := range tokenizer.Special {
		types[special.ID] = tokenControl
	}
	f.set("tokenizer.ggml.model", typeString, "gpt2")
	f.set("tokenizer.ggml.pre", typeString, "smollm")
	f.set("tokenizer.ggml.tokens", typeArray, typeString, uint64(len(tokens)), tokens)
	f.set("tokenizer.ggml.token_type", typeArray, typeInt32, uint64(len(types)), types)
	f.set("tokenizer.ggml.merges", typeArray, typeString, uint64(len(tokenizer.Model.Merges)), tokenizer.Model.Merges)
	f.set("tokenizer.ggml.bos_token_id", typeUint32, config.FirstToken)
	f.set("tokenizer.ggml.eos_token_id", typeUint32, config.LastToken)
	f.set("tokenizer.ggml.add_bos_token", typeBool, false) // The template writes it.
	f.set("tokenizer.chat_template", typeString, chat.Template)
	return nil
}

// renaming has the names of a tensor in llama.cpp and in transformers.
type renaming struct {
	to, from string
	// rotatedHeads is the number of heads in a matrix whose results get the rotary embedding.
	rotatedHeads uint32
}

func renamings(config llamaConfig) []renaming {
	// Without a tensor for the output, llama.cpp uses the embeddings.
	all := []renaming{{"token_embd", "model.embed_tokens", 0}, {"output_norm", "model.norm", 0}}
	for i := range config.Blocks {
		to, from := fmt.Sprintf("blk.%d.", i), fmt.Sprintf("model.layers.%d.", i)
		all = append(all,
			renaming{to + "attn_norm", from + "input_layernorm", 0},
			renaming{to + "attn_q", from + "self_attn.q_proj", config.Heads},
			renaming{to + "attn_k", from + "self_attn.k_proj", config.KeyValueHeads},
			renaming{to + "attn_v", from + "self_attn.v_proj", 0},
			renaming{to + "attn_output", from + "self_attn.o_proj", 0},
			renaming{to + "ffn_norm", from + "post_attention_layernorm", 0},
			renaming{to + "ffn_gate", from + "mlp.gate_proj", 0},
			renaming{to + "ffn_up", from + "mlp.up_proj", 0},
			renaming{to + "ffn_down", from + "mlp.down_proj", 0},
		)
	}
	return all
}

func (f *file) addWeights(folder fs.FS, config llamaConfig) error {
	content, err := fs.ReadFile(folder, "model.safetensors")
	if err != nil {
		return err
	}
	weights, err := parseSafetensors(content)
	if err != nil {
		return err
	}
	for _, r := range renamings(config) {
		values, columns, err := weights.tensor(r.from + ".weight")
		if err != nil {
			return err
		}
		if r.rotatedHeads > 0 {
			values = interleaveRows(values, columns, int(r.rotatedHeads))
		}
		rows := len(values) / columns
		if rows == 1 {
			f.addTensor(r.to+".weight", columns, values) // llama.cpp needs norms as float32.
		} else {
			f.addEncoded(r.to+".weight", columns, rows, tensorQ8, quantize(values))
		}
	}
	return nil
}

// interleaveRows alternates the rows of the two halves of each head. transformers rotates each result together with the
// one that is half a head further, and llama.cpp rotates neighbours.
func interleaveRows(matrix []float32, columns, heads int) []float32 {
	result := make([]float32, 0, len(matrix))
	for head := range slices.Chunk(matrix, len(matrix)/heads) {
		first, second := head[:len(head)/2], head[len(head)/2:]
		for at := 0; at < len(first); at += columns {
			result = append(result, first[at:at+columns]...)
			result = append(result, second[at:at+columns]...)
		}
	}
	return result
}
