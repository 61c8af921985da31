package gguf

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/x448/float16"
)

// The tiny model has two heads of 16 rows, which share one head of keys and values.
const width, inner, vocabulary, headSize = 32, 64, 4, 16

// tinyTensors has the name in transformers, and the rows, of each tensor that llama.cpp needs.
var tinyTensors = map[string]struct {
	from          string
	rows, columns int
}{
	"token_embd":        {"model.embed_tokens", vocabulary, width},
	"output_norm":       {"model.norm", 1, width},
	"blk.0.attn_norm":   {"model.layers.0.input_layernorm", 1, width},
	"blk.0.attn_q":      {"model.layers.0.self_attn.q_proj", 2 * headSize, width},
	"blk.0.attn_k":      {"model.layers.0.self_attn.k_proj", headSize, width},
	"blk.0.attn_v":      {"model.layers.0.self_attn.v_proj", headSize, width},
	"blk.0.attn_output": {"model.layers.0.self_attn.o_proj", width, width},
	"blk.0.ffn_norm":    {"model.layers.0.post_attention_layernorm", 1, width},
	"blk.0.ffn_gate":    {"model.layers.0.mlp.gate_proj", inner, width},
	"blk.0.ffn_up":      {"model.layers.0.mlp.up_proj", inner, width},
	"blk.0.ffn_down":    {"model.layers.0.mlp.down_proj", width, inner},
}

// tinyFolder returns a model in the format of SmolLM2, and its weights, which are between -1 and 1.
func tinyFolder(t *testing.T) (fstest.MapFS, map[string][]float32) {
	random := rand.New(rand.NewPCG(1, 2))
	header, weights := map[string]any{"__metadata__": map[string]string{"format": "pt"}}, map[string][]float32{}
	var data []byte
	for name, tensor := range tinyTensors {
		from := len(data)
		for i := range tensor.rows * tensor.columns {
			weight := float32(random.IntN(257)-128) / 128 // bfloat16 has this value exactly.
			if name == "token_embd" && i < blockSize {
				weight = 0 // Such a block has no scale.
			}
			weights[name] = append(weights[name], weight)
			data = binary.LittleEndian.AppendUint16(data, uint16(math.Float32bits(weight)>>16))
		}
		shape := []int{tensor.rows, tensor.columns}
		if tensor.rows == 1 {
			shape = shape[1:]
		}
		header[tensor.from+".weight"] = map[string]any{"dtype": "BF16", "shape": shape, "data_offsets": []int{from, len(data)}}
	}
	text, err := json.Marshal(header)
	if err != nil {
		t.Fatal(err)
	}
	return fstest.MapFS{
		"model.safetensors": {Data: slices.Concat(binary.LittleEndian.AppendUint64(nil, uint64(len(text))), text, data)},
		"config.json": {Data: []byte(`{"max_position_embeddings": 128, "hidden_size": 32, "intermediate_size": 64, "num_hidden_layers": 1,
			"num_attention_heads": 2, "num_key_value_heads": 1, "rms_norm_eps": 1e-05, "rope_theta": 100000, "bos_token_id": 1, "eos_token_id": 3}`)},
		"tokenizer.json": {Data: []byte(`{"added_tokens": [{"id": 1}, {"id": 3}],
			"model": {"vocab": {"<end>": 3, "a": 0, "aa": 2, "<start>": 1}, "merges": ["a a"]}}`)},
		"tokenizer_config.json": {Data: []byte(`{"chat_template": "{{ messages }}"}`)},
	}, weights
}

// reader reads GGUF without the constants of the writer, so that a wrong one is found.
type reader struct {
	*bytes.Reader
	t *testing.T
}

func next[T any](r reader) (value T) {
	if err := binary.Read(r, binary.LittleEndian, &value); err != nil {
		r.t.Fatal(err)
	}
	return value
}

func (r reader) text() string {
	text := make([]byte, next[uint64](r))
	for i := range text {
		text[i] = next[byte](r)
	}
	return string(text)
}

func (r reader) value(kind uint32) any {
	switch kind {
	case 4:
		return next[uint32](r)
	case 5:
		return next[int32](r)
	case 6:
		return next[float32](r)
	case 7:
		return next[bool](r)
	case 8:
		return r.text()
	case 9:
		itemKind := next[uint32](r)
		items := make([]any, next[uint64](r))
		for i := range items {
			items[i] = r.value(itemKind)
		}
		return items
	}
	r.t.Fatalf("a value has the type %d", kind)
	return nil
}

type storedTensor struct {
	Dimensions    uint32
	Columns, Rows uint64
	Type          uint32
	Offset        uint64
}

func (s storedTensor) values(t *testing.T, data []byte) (values []float32) {
	r := reader{bytes.NewReader(data[s.Offset:]), t}
	for uint64(len(values)) < s.Columns*s.Rows {
		if s.Type == 0 {
			values = append(values, next[float32](r))
			continue
		}
		scale := float16.Frombits(next[uint16](r)).Float32()
		for _, quantized := range next[[32]int8](r) {
			values = append(values, scale*float32(quantized))
		}
	}
	return values
}

func parse(t *testing.T, model []byte) (metadata map[string]any, tensors map[string]storedTensor, data []byte) {
	r := reader{bytes.NewReader(model), t}
	if begin := next[[8]byte](r); string(begin[:]) != "GGUF\x03\x00\x00\x00" {
		t.Fatalf("the file begins with %q", begin)
	}
	metadata, tensors = map[string]any{}, map[string]storedTensor{}
	tensorCount, keyCount := next[uint64](r), next[uint64](r)
	for range keyCount {
		key := r.text()
		metadata[key] = r.value(next[uint32](r))
	}
	for range tensorCount {
		name := r.text()
		tensors[name] = next[storedTensor](r)
	}
	return metadata, tensors, model[(len(model)-r.Len()+31)/32*32:]
}

func TestConversionKeepsTheModel(t *testing.T) {
	folder, weights := tinyFolder(t)
	model, err := FromSmolLM2(folder)
	if err != nil {
		t.Fatal(err)
	}
	metadata, tensors, data := parse(t, model)

	for key, want := range map[string]any{
		"general.architecture":                   "llama",
		"llama.context_length":                   uint32(128),
		"llama.embedding_length":                 uint32(width),
		"llama.feed_forward_length":              uint32(inner),
		"llama.block_count":                      uint32(1),
		"llama.attention.head_count":             uint32(2),
		"llama.attention.head_count_kv":          uint32(1),
		"llama.attention.layer_norm_rms_epsilon": float32(1e-5),
		"llama.rope.freq_base":                   float32(100000),
		"tokenizer.ggml.tokens":                  []any{"a", "<start>", "aa", "<end>"},
		"tokenizer.ggml.token_type":              []any{int32(1), int32(3), int32(1), int32(3)},
		"tokenizer.ggml.merges":                  []any{"a a"},
		"tokenizer.ggml.bos_token_id":            uint32(1),
		"tokenizer.ggml.eos_token_id":            uint32(3),
		"tokenizer.ggml.add_bos_token":           false,
		"tokenizer.chat_template":                "{{ messages }}",
	} {
		if !reflect.DeepEqual(metadata[key], want) {
			t.Errorf("%s is %#v, want %#v", key, metadata[key], want)
		}
	}

	if len(tensors) != len(tinyTensors) {
		t.Errorf("the file has %d tensors, want %d", len(tensors), len(tinyTensors))
	}
	for name, source := range tinyTensors {
		stored := tensors[name+".weight"]
		want := storedTensor{Dimensions: 2, Columns: uint64(source.columns), Rows: uint64(source.rows), Type: 8, Offset: stored.Offset / 32 * 32}
		tolerance := 0.6 / 127 // Half a step, and the error of the scale.
		if source.rows == 1 {
			want.Type, tolerance = 0, 0
		}
		if stored != want {
			t.Fatalf("%s is %+v, want %+v", name, stored, want)
		}
		for i, got := range stored.values(t, data) {
			row, column := i/source.columns, i%source.columns
			if strings.HasSuffix(name, "attn_q") || strings.HasSuffix(name, "attn_k") {
				// The rows of a head come from its rows 0, 8, 1, 9 and so on.
				inHead := row % headSize
				row += inHead/2 + inHead%2*headSize/2 - inHead
			}
			want := weights[name][row*source.columns+column]
			if isClose := math.Abs(float64(got-want)) <= tolerance; !isClose {
				t.Fatalf("weight %d of %s is %g, want %g", i, name, got, want)
			}
		}
	}
}

func TestConversionNamesWhatItCannotRead(t *testing.T) {
	replace := func(from, to string) func([]byte) []byte {
		return func(content []byte) []byte { return bytes.ReplaceAll(content, []byte(from), []byte(to)) }
	}
	for want, damage := range map[string]func([]byte) []byte{
		"the header is cut off":               func(content []byte) []byte { return content[:20] },
		".weight is cut off":                  func(content []byte) []byte { return content[:len(content)-1] },
		"has the type BOOL instead of BF16":   replace(`"BF16"`, `"BOOL"`),
		"tensor model.norm.weight is missing": replace("model.norm", "model.else"),
	} {
		folder, _ := tinyFolder(t)
		folder["model.safetensors"].Data = damage(folder["model.safetensors"].Data)
		if _, err := FromSmolLM2(folder); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
