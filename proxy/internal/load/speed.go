package load

import "time"

const (
	// speedSamples is roughly the number of requests that the moving average of the prefill speed covers.
	speedSamples = 256
	// fasterSamples is roughly how many fast non-streaming responses are needed before their speed is trusted. A single
	// fast response may be due to an unexpected cache hit.
	fasterSamples = 4
	// longPrompt is the prompt size in bytes from which computing the prompt dominates the time to first token.
	longPrompt = 4 << 10
	// A speed that is inherited from a peer counts as one measured prompt of inheritedPrompt bytes. That weight is large enough that a
	// new Pod's first short prompts barely change the speed, and small enough that a few long prompts correct it.
	inheritedPrompt = 32 << 10
)

// promptSpeed measures how fast the servers of one role compute prompts.
type promptSpeed struct {
	// bytes and seconds are exponentially decaying sums over the prompts of streaming requests. Each prompt is weighted
	// by its size, because a short prompt's time is mostly the fixed cost of a forward pass.
	bytes, seconds float64
	// fastest tracks the lowest times of non-streaming responses, in seconds per byte of prompt.
	fastest float64
	// wholeResponses is a decaying count of the non-streaming responses. It also decays with each stream, so that the
	// fastest field stops being used once its value is outdated.
	wholeResponses float64
}

func (s *promptSpeed) addFirstToken(uncached int, took time.Duration) {
	size := float64(uncached)
	s.bytes += size*size - s.bytes/speedSamples
	s.seconds += size*took.Seconds() - s.seconds/speedSamples
	s.wholeResponses -= s.wholeResponses / speedSamples
}

// addWholeResponse records the duration of a non-streaming response, which includes generating the output. The
// responses that are fastest for their prompt size have generated the least output, so their durations come closest to
// the time for processing the prompt alone.
func (s *promptSpeed) addWholeResponse(uncached int, took time.Duration) {
	perByte := took.Seconds() / float64(max(1, uncached))
	s.wholeResponses += 1 - s.wholeResponses/speedSamples
	switch {
	case s.wholeResponses < fasterSamples: // Start with the mean of the first few samples.
		s.fastest += (perByte - s.fastest) / s.wholeResponses
	case perByte < s.fastest:
		s.fastest += (perByte - s.fastest) / fasterSamples
	default:
		s.fastest += s.fastest / speedSamples
	}
}

// bytesPerSecond returns the estimated prefill speed, or 0 before the first response. The streaming and non-streaming
// measurements both include other delays, so the faster measurement is closer to the truth.
func (s *promptSpeed) bytesPerSecond() (speed float64) {
	if s.seconds > 0 {
		speed = s.bytes / s.seconds
	}
	trustsFastest := s.wholeResponses >= fasterSamples || speed == 0
	if trustsFastest && s.fastest > 0 {
		speed = max(speed, 1/s.fastest)
	}
	return speed
}

// knowsLongPrompts reports whether the measured speed is valid for long prompts. Short prompts and non-streaming
// responses give only a lower bound.
func (s *promptSpeed) knowsLongPrompts() bool { return s.bytes >= longPrompt*longPrompt }
