package gguf

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"math"
)

// safetensors is a file of weights from Hugging Face: the length of a header, the header as JSON, and the data.
type safetensors struct {
	header map[string]struct {
		Dtype   string `json:"dtype"`
		Shape   []int  `json:"shape"`
		Offsets [2]int `json:"data_offsets"`
	}
	data []byte
}

func parseSafetensors(content []byte) (*safetensors, error) {
	const lengthSize = 8
	if len(content) < lengthSize || binary.LittleEndian.Uint64(content) > uint64(len(content)-lengthSize) {
		return nil, errors.New("the header is cut off")
	}
	headerEnd := lengthSize + binary.LittleEndian.Uint64(content)
	s := &safetensors{data: content[headerEnd:]}
	return s, json.Unmarshal(content[lengthSize:headerEnd], &s.header)
}

// tensor returns the values of a tensor of bfloat16, row by row, and the length of a row.
func (s *safetensors) tensor(name string) (values []float32, columns int, err error) {
	t := s.header[name]
	from, to := t.Offsets[0], t.Offsets[1]
	switch {
	case len(t.Shape) == 0:
		return nil, 0, fmt.Errorf("the tensor %s is missing", name)
	case t.Dtype != "BF16":
		return nil, 0, fmt.Errorf("the tensor %s has the type %s instead of BF16", name, t.Dtype)
	case from < 0 || from > to || to > len(s.data):
		return nil, 0, fmt.Errorf("the tensor %s is cut off", name)
	}
	values = make([]float32, (to-from)/2)
	for i := range values {
		// A bfloat16 is the upper half of a float32.
		values[i] = math.Float32frombits(uint32(binary.LittleEndian.Uint16(s.data[from+2*i:])) << 16)
	}
	return values, t.Shape[len(t.Shape)-1], nil
}
