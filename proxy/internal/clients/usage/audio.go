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
// request that is no transcription or translation. The form is nil if only its size is known.
func likelySeconds(o *inference.Operation, size int64, form []byte) float64 {
	if !strings.HasPrefix(o.Name, "audio/trans") {
		return 0
	}
	const rateOffset = 12
	rate := uint32(usualByteRate)
	if _, format, _ := bytes.Cut(form, []byte("WAVEfmt ")); len(format) >= rateOffset+4 {
		rate = min(max(binary.LittleEndian.Uint32(format[rateOffset:]), minByteRate), maxByteRate)
	}
	return float64(max(1, size)) / float64(rate)
}

// audioTokens counts each second that has begun, as vLLM and OpenAI do in their usage. The text costs nothing more.
func audioTokens(seconds float64) Tokens {
	return Tokens{Input: int64(min(math.Ceil(seconds)*audioTokensPerSecond, maxCount))}
}
