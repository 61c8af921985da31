package demand

import "slices"

// Guess is the Size that is assumed for a server about which nothing is known. It is the lower of vLLM's two defaults
// on GPUs.
var Guess = Size{Slots: 256, Origin: Assumed}

// MaxSlots is the maximum number of slots that a server can have. It equals the upper limit for requestsPerServer.
const MaxSlots = 100_000

// Size is the concurrency limit of a server or a replica: the number of sequences that it can run at once. The zero
// value means that the size has not been determined yet.
type Size struct {
	Slots  int    `json:"slots,omitempty"`
	Origin Origin `json:"origin,omitempty"`
	// IsMean is true if Slots is the mean over servers of different sizes.
	IsMean bool `json:"mean,omitempty"`
	// Traffic is the traffic pattern for which a measured size is valid. It is zero if the KV cache was the limiting
	// factor. The size is then valid as long as it is consistent with the KV cache usage.
	Traffic Traffic `json:"traffic,omitzero"`
}

// Traffic characterizes the sequences that a server is running.
type Traffic struct {
	// Pace is the number of output tokens per second for one sequence. Prompt is the number of prompt tokens that the
	// server processes per output token.
	Pace   float64 `json:"pace,omitempty"`
	Prompt float64 `json:"prompt,omitempty"`
}

// IsKnown reports whether the Size is set, and is not merely assumed.
func (s Size) IsKnown() bool { return s.Slots > 0 && s.Origin != Assumed }

// Part returns the Size of each of n data-parallel ranks that divide s equally, rounded up.
func (s Size) Part(n int) Size {
	s.Slots = (s.Slots + n - 1) / n
	return s
}

// Origin identifies how a Size was determined. Its values are stored in Leases.
type Origin string

// These origins are the engine flags that specify a size.
const (
	VLLMFlag     Origin = "--max-num-seqs"
	SGLangFlag   Origin = "--max-running-requests"
	LlamaCppFlag Origin = "--parallel"
)

// These are the origins other than engine flags. Describe explains each of them.
const (
	Assumed     Origin = "assumed"
	VLLMDefault Origin = "default"
	Reported    Origin = "reported"
	Measured    Origin = "measured"
	QueueLimit  Origin = "queue"
)

// IsFlag reports whether the origin is an engine flag, which the control plane can read from the Pod spec.
func (o Origin) IsFlag() bool { return o == VLLMFlag || o == SGLangFlag || o == LlamaCppFlag }

// Describe returns a phrase that explains the origin. In a status message, the phrase follows the number of slots and a
// comma.
func (o Origin) Describe() string {
	switch o {
	case VLLMFlag, SGLangFlag, LlamaCppFlag:
		return "from " + string(o)
	case VLLMDefault:
		return "the default of vLLM"
	case Reported:
		return "as the engine reports"
	case Measured:
		return "as measured under load"
	case QueueLimit:
		return "from requestsPerServer of the queue"
	default:
		return "a guess, because neither a flag nor the engine states a size"
	}
}

// rank orders origins by reliability. It is higher for an origin that better reflects the engine's actual behavior.
func (o Origin) rank() int {
	return slices.Index([]Origin{Assumed, LlamaCppFlag, SGLangFlag, VLLMFlag, VLLMDefault, Reported, Measured}, o)
}

// MeanSize returns the mean Size of several servers, with the most reliable of their origins. Assumed sizes count only
// if no size is known.
func MeanSize(servers []Size) Size {
	var mean Size
	sum, known := 0, 0
	for _, s := range servers {
		if s.Origin.rank() > mean.Origin.rank() {
			mean = s
		}
		if s.IsKnown() {
			sum += s.Slots
			known++
		}
	}
	if known > 0 {
		mean.Slots = (sum + known/2) / known
		mean.IsMean = slices.ContainsFunc(servers, func(s Size) bool { return s.IsKnown() && s.Slots != mean.Slots })
	}
	return mean
}

// BetterSize chooses between two estimates for the same servers. It returns the Size with the more reliable origin, or
// the smaller Size if the origins are the same.
func BetterSize(a, b Size) Size {
	isSmallerPeer := b.Origin == a.Origin && b.Slots < a.Slots
	if isSmallerPeer || b.Origin.rank() > a.Origin.rank() {
		return b
	}
	return a
}

// sizeCorrectionSamples is the number of consecutive samples for which a measured size must be slightly wrong before it
// is corrected.
const sizeCorrectionSamples = 60

// SizeSmoother suppresses small fluctuations in a measured Size, because every change is written to a Lease and to two
// statuses. The zero value is ready for use.
type SizeSmoother struct {
	reported Size
	// wrongFor counts the consecutive samples that differed from reported by more than a tenth.
	wrongFor int
}

// Add records the next sample, and returns the Size to report.
func (s *SizeSmoother) Add(sample Size) Size {
	low, high := min(sample.Slots, s.reported.Slots), max(sample.Slots, s.reported.Slots)
	s.wrongFor++
	if 10*(high-low) <= high {
		s.wrongFor = 0
	}
	bothAreMeasured := sample.Origin == Measured && s.reported.Origin == Measured
	isFarOff := high > low+low/2+1
	if !bothAreMeasured || isFarOff || s.wrongFor >= sizeCorrectionSamples {
		s.reported, s.wrongFor = sample, 0
	}
	return s.reported
}
