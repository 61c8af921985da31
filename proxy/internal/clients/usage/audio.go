package usage

import (
	"bytes"
	"encoding/binary"
	"math"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
)

const (
	// audioTokensPerSecond is what a sound counts as. vLLM reports as many in a stream of Whisper, which has no duration.
	audioTokensPerSecond = 100
	// usualByteRate is that of an MP3 with 128 kbit/s.
	usualByteRate = 16_000
	// A client writes the header of its WAV file, so only the rates from a telephone's to a studio's are believed.
	minByteRate, maxByteRate = 8_000, 288_000
)

// likelySeconds estimates the duration of the sound in a form, for the formats of answers that do not have it. It returns 0 for a
// request that is no transcription or translation. The file is nil if only the size of the form is known.
func likelySeconds(o *inference.Operation, size int64, file []byte) float64 {
	if !strings.HasPrefix(o.Name, "audio/trans") {
		return 0
	}
	return float64(max(1, size)) / float64(byteRate(file))
}

// byteRate returns the bytes for a second of a sound. A WAV file has them in its chunk fmt, which other chunks can precede.
func byteRate(file []byte) uint32 {
	const firstChunk, chunkHeader, rateOffset, maxChunks = 12, 8, 16, 16
	if !bytes.HasPrefix(file, []byte("RIFF")) {
		return usualByteRate
	}
	for at, n := int64(firstChunk), 0; n < maxChunks && at+rateOffset+4 <= int64(len(file)); n++ {
		chunk := file[at:]
		if bytes.HasPrefix(chunk, []byte("fmt ")) {
			return min(max(binary.LittleEndian.Uint32(chunk[rateOffset:]), minByteRate), maxByteRate)
		}
		size := int64(binary.LittleEndian.Uint32(chunk[4:]))
		at += chunkHeader + size + size%2
	}
	return usualByteRate
}

// audioTokens counts each second that has begun, as vLLM and OpenAI do in their usage. The text costs nothing more.
func audioTokens(seconds float64) Tokens {
	return Tokens{Input: int64(min(math.Ceil(seconds)*audioTokensPerSecond, maxCount))}
}
