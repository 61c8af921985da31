package load

import "time"

const (
	// speedSamples is about how many requests the speed remembers.
	speedSamples = 256
	// fasterSamples is about how many fast answers it takes to believe them. A single one may have found an unexpected cache.
	fasterSamples = 4
	// longPrompt is the size from which computing a prompt takes most of the time to its first token.
	longPrompt = 4 << 10
	// A speed that is inherited from a peer counts as one measured prompt of inheritedPrompt bytes. That weight is large enough that a
	// new Pod's first short prompts barely change the speed, and small enough that a few long prompts correct it.
	inheritedPrompt = 32 << 10
)

// promptSpeed measures how fast the servers of one role compute prompts.
type promptSpeed struct {
	// bytes and seconds are fading sums over the prompts of streams. Each prompt is weighted by its size, since the time of a
	// short prompt is mostly that of a pass, whatever the pass computes.
	bytes, seconds float64
	// fastest is in seconds for a byte. It follows the fastest of the answers without a stream.
	fastest float64
	// wholeAnswers is a fading count of those answers. Streams make it fade too, so an outdated fastest loses its say.
	wholeAnswers float64
}

func (s *promptSpeed) addFirstToken(uncached int, took time.Duration) {
	size := float64(uncached)
	s.bytes += size*size - s.bytes/speedSamples
	s.seconds += size*took.Seconds() - s.seconds/speedSamples
	s.wholeAnswers -= s.wholeAnswers / speedSamples
}

// addWholeAnswer takes a time that includes generating the answer. The answers that are fastest for the size of their prompts
// have generated the least, and so come closest to the time for the prompt alone.
func (s *promptSpeed) addWholeAnswer(uncached int, took time.Duration) {
	perByte := took.Seconds() / float64(max(1, uncached))
	s.wholeAnswers += 1 - s.wholeAnswers/speedSamples
	switch {
	case s.wholeAnswers < fasterSamples: // It begins as the mean of the first few.
		s.fastest += (perByte - s.fastest) / s.wholeAnswers
	case perByte < s.fastest:
		s.fastest += (perByte - s.fastest) / fasterSamples
	default:
		s.fastest += s.fastest / speedSamples
	}
}

// bytesPerSecond returns 0 before the first answer. Both measures include other delays, so the faster one is closer to the truth.
func (s *promptSpeed) bytesPerSecond() (speed float64) {
	if s.seconds > 0 {
		speed = s.bytes / s.seconds
	}
	trustsFastest := s.wholeAnswers >= fasterSamples || speed == 0
	if trustsFastest && s.fastest > 0 {
		speed = max(speed, 1/s.fastest)
	}
	return speed
}

// knowsLongPrompts reports whether the speed holds for a long prompt. Short prompts and whole answers show only its lower bound.
func (s *promptSpeed) knowsLongPrompts() bool { return s.bytes >= longPrompt*longPrompt }
