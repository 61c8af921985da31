package gguf

import (
	"encoding/binary"
	"math"
	"slices"

	"github.com/x448/float16"
)

// blockSize is the number of weights that share a scale. The length of a row must be a multiple of it.
const blockSize = 32

// quantize returns weights in the format Q8_0: for each block a scale as float16, and each weight as a signed byte.
// On the CPU, llama.cpp computes several times faster with it than with bfloat16.
func quantize(weights []float32) []byte {
	data := make([]byte, 0, len(weights)/blockSize*(2+blockSize))
	for block := range slices.Chunk(weights, blockSize) {
		var largest, inverse float32
		for _, weight := range block {
			largest = max(largest, weight, -weight)
		}
		scale := largest / math.MaxInt8
		if scale > 0 {
			inverse = 1 / scale
		}
		data = binary.LittleEndian.AppendUint16(data, float16.Fromfloat32(scale).Bits())
		for _, weight := range block {
			data = append(data, byte(int8(math.Round(float64(weight*inverse)))))
		}
	}
	return data
}
