package usage

import (
	"bytes"
	"encoding/binary"
	"math"
	"strings"

	"github.com/gangway-serving/gangway/internal/inference"
)

const (
	// audioTokensPerSecond converts the duration of audio to tokens. It matches what vLLM reports in a Whisper stream,
	// which does not include the duration.
	audioTokensPerSecond = 100
	// usualByteRate is the assumed number of bytes per second of audio. It corresponds to an MP3 file at 128 kbit/s.
	usualByteRate = 16_000
	// minByteRate and maxByteRate bound the byte rate of a WAV file, from telephone to studio quality. The client
	// writes the file's header, so a rate outside this range is replaced by the nearest bound.
	minByteRate, maxByteRate = 8_000, 288_000
)

// likelySeconds estimates the duration of the audio in a multipart form, for response formats that do not report the
// duration. It returns 0 unless the request is a transcription or a translation. file is nil if only the size of the
// form is known.
func likelySeconds(o *inference.Operation, size int64, file []byte) float64 {
	if !strings.HasPrefix(o.Name, "audio/trans") {
		return 0
	}
	return float64(max(1, size)) / float64(byteRate(file))
}

// byteRate returns the number of bytes per second of an audio file. A WAV file states the rate in its fmt chunk, which
// other chunks can precede. Other files get usualByteRate.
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

// audioTokens converts the duration of audio to input tokens. It rounds up to whole seconds, as vLLM and OpenAI do in
// their usage. The transcribed text is not charged separately.
func audioTokens(seconds float64) Tokens {
	return Tokens{Input: int64(min(math.Ceil(seconds)*audioTokensPerSecond, maxCount))}
}
